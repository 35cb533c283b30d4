# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Options and OpenSSH access that the modules of the role `ssh_trust` share."""

from __future__ import annotations

import os
import pwd
import re
from collections.abc import Mapping
from typing import Any, NamedTuple, Optional

from ..._base.errors import InputError, Problem
from ..._base.managed_block import SplitFile, remove_block
from ..._linux.files import read_exact
from ..._linux.host import Host
from ..ssh_lines import Identity, parse_identities
from ..sshd import Settings, login_problems, parse_settings
from ..trust import DEFAULT_MESH, MESHES, Trust, parse_trust

MARKER = "ssh_trust"
DROP_IN_HEADER = "# Ansible managed: quorum.kube ssh_trust"
NEXT_SUFFIX = ".next"  # of the new key during a rotation

HOST_OPTIONS = {
    "name": {"type": "str", "required": True},
    "aliases": {"type": "list", "elements": "str", "default": []},
    "addresses": {"type": "list", "elements": "str", "required": True},
    "port": {"type": "int"},
    "control_plane": {"type": "bool", "default": False},
}
PAIR_OPTIONS = {"source": {"type": "str", "required": True}, "target": {"type": "str", "required": True}}
OPTIONS: dict[str, Any] = {
    "cluster": {"type": "str", "default": ""},
    "hostname": {"type": "str", "default": ""},
    "hosts": {"type": "list", "elements": "dict", "options": HOST_OPTIONS, "default": []},
    "mesh": {"type": "str", "choices": list(MESHES), "default": DEFAULT_MESH},
    "pairs": {"type": "list", "elements": "dict", "options": PAIR_OPTIONS, "default": []},
    "authorized_from_addresses": {"type": "bool", "default": True},
    "user": {"type": "str", "default": ""},
    "login_user": {"type": "str", "default": "root"},
    "key_file": {"type": "str", "default": "", "no_log": False},
}
IDENTITY_OPTIONS = {
    "name": {"type": "str", "required": True},
    "public_keys": {"type": "list", "elements": "str", "default": []},
    "host_keys": {"type": "list", "elements": "str", "default": [], "no_log": False},
    "port": {"type": "int"},
}
IDENTITIES = {"type": "list", "elements": "dict", "options": IDENTITY_OPTIONS, "default": []}


class TrustOptions(NamedTuple):
    """The parsed options that all modules share."""

    user: pwd.struct_passwd
    key_file: str  # relative to the home directory
    trust: Optional[Trust]  # None with `state: absent`
    identities: dict[str, Identity]

    @property
    def key_path(self) -> str:
        return os.path.join(self.user.pw_dir, self.key_file)


def parse_options(host: Host, params: Mapping[str, Any]) -> TrustOptions:
    """Return the shared options. Raise InputError if they are invalid or the module does not run as root."""
    if os.geteuid() != 0:
        raise InputError([Problem("remote user", f"UID {os.geteuid()}", "root; set become: true")])
    name = params["user"] or _default_user(host, params["login_user"])
    key_file = params["key_file"] or f".ssh/quorum_{params['cluster']}"
    try:
        user = pwd.getpwnam(name)
    except KeyError:
        problem = Problem("ssh_trust_user", f"no user {name!r} on this host", "a user that every host has")
        raise InputError([problem]) from None
    trust = None
    if params.get("state") != "absent":
        trust = parse_trust(params["cluster"], params["hosts"], params["mesh"], params["pairs"], params["hostname"])
    if os.path.isabs(key_file) or ".." in key_file.split("/"):
        raise InputError(
            [Problem("ssh_trust_key_file", repr(key_file), "a relative path in the user's home directory")]
        )
    return TrustOptions(user, key_file, trust, parse_identities(params.get("identities", ())))


def _default_user(host: Host, login_user: str) -> str:
    """Prefer root, which is the same for all operators."""
    return login_user if login_user != "root" and login_problems(sshd_settings(host, "root"), "root") else "root"


def read_block(host: Host, path: str) -> SplitFile:
    """Return a file split at the role's managed block. A missing file counts as empty."""
    return remove_block(read_exact(host, path) or "", MARKER, path)


def includes_drop_ins(config: SplitFile, directory: str) -> bool:
    """Return whether an unmanaged line of ssh_config or sshd_config includes the files in `directory`."""
    include = re.compile(rf"\s*Include\s+.*{re.escape(directory)}/\*", re.IGNORECASE)
    return any(include.match(line.text) for line in config.outside)


def sshd_settings(host: Host, user: str) -> Settings:
    """Return the effective sshd settings for a user. If `sshd -T` fails, warn and return no settings."""
    if host.which("sshd") is None:
        raise InputError([Problem("sshd", "not installed on this host", "the OpenSSH server")])
    result = host.run(["sshd", "-T", "-C", f"user={user},host=localhost,addr=127.0.0.1"])
    if result.error:
        host.warn(f"cannot get the sshd settings: {result.error}")
        return {}
    return parse_settings(result.stdout)


def check_key_size(key_type: str, bits: int) -> None:
    """Raise InputError for a weak key."""
    if key_type == "rsa" and bits < 3072:
        raise InputError([Problem("ssh_trust_key_bits", str(bits), "3072 or more")])
