#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: ssh_trust_revoked_keys
short_description: Have a host's sshd refuse keys that were revoked
description:
  - Keeps a file of revoked keys and has sshd read it.
  - Such a key does not log in to this host, whoever's authorized keys it may stand in.
  - Keys that stand in the block of M(quorum.kube.ssh_trust_peers) but that no host of O(hosts) has any more
    are revoked, which is why this module runs before that one. So are O(keys).
  - sshd refuses every key when it cannot read the file. The file is therefore complete and readable before
    sshd is told of it. sshd's configuration is checked before sshd is reloaded and taken back when it is wrong,
    and the file goes last.
author:
  - The quorum.kube authors (@quorum-kube)
options:
  state:
    description: Whether keys are revoked, or sshd knows nothing of it.
    type: str
    choices: [present, absent]
    default: present
  keys:
    description: Public keys that are revoked in any case.
    type: list
    elements: str
    default: []
  path:
    description: The file of revoked keys, in lines. Where sshd already reads a file of such lines, give that one.
    type: path
    default: /etc/ssh/quorum_kube_revoked_keys
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.ssh_trust
  - quorum.kube.ssh_trust.identities
"""

EXAMPLES = r"""
- name: Revoke the keys of hosts that are gone
  quorum.kube.ssh_trust_revoked_keys:
    cluster: guide
    own: "{{ inventory_hostname }}"
    hosts: "{{ ssh_trust_hosts }}"
    identities: "{{ identities }}"
"""

RETURN = r"""
revoked:
  description: How many keys are revoked.
  returned: always
  type: int
  sample: 1
reloaded:
  description: Whether sshd was told to read its configuration again.
  returned: always
  type: bool
"""

import os
import re

from ..module_utils._host.files import FileChanges, acting_as, read_exact
from ..module_utils._host.host import Host
from ..module_utils._host.ssh_trust import IDENTITIES, MARKER, OPTIONS, require_root, sshd_settings, trust_of, user_of
from ..module_utils._hosts.managed_block import Fenced, insert_block, lines_of, remove_block, text_of
from ..module_utils._hosts.ssh_lines import PublicKey, dropped_keys, parse_identities, parse_key
from ..module_utils._hosts.sshd import authorized_keys_path, revoked_keys_path
from ..module_utils._hosts.trust import Trust
from ..module_utils._kube.api.errors import InputError, Problem
from ..module_utils._module import Params, Result, run

SERVER_CONFIG = "/etc/ssh/sshd_config"
DROP_INS = "/etc/ssh/sshd_config.d"
DROP_IN = f"{DROP_INS}/00-quorum-kube.conf"

ARGUMENT_SPEC = {
    **OPTIONS,
    "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
    "identities": IDENTITIES,
    "keys": {"type": "list", "elements": "str", "default": [], "no_log": False},
    "path": {"type": "path", "default": "/etc/ssh/quorum_kube_revoked_keys"},
}


def named_keys(params: Params) -> list[PublicKey]:
    lines = params["keys"]
    parsed = [(line, parse_key(line)) for line in lines]
    problems = [
        Problem(f"keys[{i}]", repr(line), "a public key") for i, (line, key) in enumerate(parsed) if key is None
    ]
    if problems:
        raise InputError(problems)
    return [key for _line, key in parsed if key is not None]


def gone_keys(host: Host, params: Params, trust: Trust, settings: dict[str, list[str]]) -> list[PublicKey]:
    """The keys in our block of the authorized keys that no host has any more."""
    user = user_of(params)
    path = authorized_keys_path(settings, user.pw_name, user.pw_dir)
    with acting_as(user):
        inside = remove_block(lines_of(read_exact(host, path) or ""), MARKER, path).inside if path else ()
    identities = parse_identities(params["identities"])
    return dropped_keys(trust, identities, [line.body for line in inside])


def revoked_lines(host: Host, params: Params, trust: Trust, settings: dict[str, list[str]], found: Fenced) -> list[str]:
    """What is revoked already and what is now, but no key that a host of this run has: that is in use again."""
    used = {key for identity in parse_identities(params["identities"]).values() for key in identity.keys}
    before = [key for key in (parse_key(line.body) for line in found.inside) if key is not None]
    keys = {*before, *gone_keys(host, params, trust, settings)} - used
    clash = used.intersection(named_keys(params))
    if clash:
        places = [Problem("keys", str(key), "a key that no host of the mesh has") for key in sorted(clash)]
        raise InputError(places)
    return sorted(map(str, {*keys, *named_keys(params)}))


def want_server_config(
    host: Host, edits: FileChanges, path: str, settings: dict[str, list[str]], present: bool
) -> None:
    """Notes the setting by which sshd reads the file, unless sshd reads it already on another's behalf."""
    line = f"RevokedKeys {path}"
    main = remove_block(lines_of(read_exact(host, SERVER_CONFIG) or ""), MARKER, SERVER_CONFIG)
    reads_drop_ins = any(
        re.match(rf"\s*Include\s+.*{re.escape(DROP_INS)}/\*", row.text, re.IGNORECASE) for row in main.outside
    )
    foreign = revoked_keys_path(settings)
    if present and foreign == path and not main.inside and read_exact(host, DROP_IN) is None:
        return
    if present and foreign not in (None, path) and not main.inside and read_exact(host, DROP_IN) is None:
        raise InputError([Problem("sshd: RevokedKeys", str(foreign), f"{path}; give that path, or remove the setting")])
    edits.stage(DROP_IN, f"# Ansible managed: quorum.kube ssh_trust\n{line}\n" if present and reads_drop_ins else None)
    in_main = present and not reads_drop_ins
    text = text_of(insert_block(main.outside, MARKER, [line], 0) if in_main else main.outside)
    edits.stage(SERVER_CONFIG, text)


def reload_sshd(host: Host) -> None:
    """A running sshd reads its configuration again; one that systemd starts for each connection reads it anyway."""
    systemctl = host.which("systemctl")
    for unit in ("ssh.service", "sshd.service") if systemctl else ():
        if host.run([systemctl, "is-active", "--quiet", unit])[0] == 0:
            host.run([systemctl, "reload", unit], check=True)
            host.clock.sleep(1)
            return


def apply_server_config(host: Host, edits: FileChanges) -> bool:
    """The configuration is in place and sshd has read it; one that sshd refuses is taken back."""
    if not edits.changed or host.check_mode:
        return bool(edits.changed)
    before = {path: read_exact(host, path) for path in edits.changed}
    edits.apply()
    sshd = host.which("sshd", prefer=["/usr/sbin", "/usr/local/sbin"])
    code, _output, error = host.run([sshd or "sshd", "-t"])
    if code != 0:
        back = FileChanges(host)
        for path, text in before.items():
            back.stage(path, text)
        back.apply()
        raise InputError([Problem("sshd -t", error.strip(), "a configuration that sshd takes; it is as it was before")])
    reload_sshd(host)
    return True


def readable(host: Host, path: str) -> bool:
    """The file can be read by everyone and written by root alone; true when that had to be put right."""
    if not host.exists(path) or os.stat(host.path(path)).st_mode & 0o777 == 0o644:
        return False
    if not host.check_mode:
        os.chmod(host.path(path), 0o644)
    return True


def work(host: Host, params: Params) -> Result:
    """sshd refuses the revoked keys, or has nothing of ours in its configuration."""
    path, present = params["path"], params["state"] == "present"
    require_root()
    trust = trust_of(params) if present else None
    settings = sshd_settings(host, params["user"]) or {}
    found = remove_block(lines_of(read_exact(host, path) or ""), MARKER, path)
    files, server = FileChanges(host), FileChanges(host)
    lines = revoked_lines(host, params, trust, settings, found) if trust else []
    files.stage(
        path, text_of(insert_block(found.outside, MARKER, lines, found.at) if present else found.outside) or None
    )
    want_server_config(host, server, path, settings, present)
    mended = readable(host, path) if present else False
    if present:
        files.apply()
    reloaded = apply_server_config(host, server)
    if not present:
        files.apply()
    changed = mended or reloaded or bool(files.changed)
    return {"changed": changed, "diff": [*files.diff, *server.diff], "revoked": len(lines), "reloaded": reloaded}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
