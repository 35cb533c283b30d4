# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module ssh_trust_peers: manage the authorized keys, known hosts and SSH client settings of a host."""

from __future__ import annotations

from typing import Any, Optional

from ..._base.data import Params, Result
from ..._base.errors import InputError
from ..._base.managed_block import SplitFile, insert_block, join_lines
from ..._linux.files import FileChanges, acting_as
from ..._linux.host import Host
from .. import ssh_lines
from ..sshd import authorized_keys_path, key_file_problems
from .openssh import DROP_IN_HEADER, MARKER, TrustOptions, includes_drop_ins, parse_options, read_block, sshd_settings

KNOWN_HOSTS = "/etc/ssh/ssh_known_hosts"
CLIENT_CONFIG = "/etc/ssh/ssh_config"
DROP_INS = "/etc/ssh/ssh_config.d"
DROP_IN = f"{DROP_INS}/50-quorum-kube.conf"


def with_content(file: SplitFile, content: list[str]) -> Optional[str]:
    """Return the text with new content in its block. Omit an empty block, and return None for an empty file."""
    return insert_block(file.outside, MARKER, content, file.position) if content else join_lines(file.outside) or None


def stage_client_files(host: Host, options: TrustOptions, from_addresses: bool) -> FileChanges:
    """Stage the known hosts, the drop-in, and an Include line if ssh_config has none."""
    changes, trust = FileChanges(host), options.trust
    targets = trust.targets if trust else ()
    known_hosts = read_block(host, KNOWN_HOSTS)
    identities = ssh_lines.with_stored_host_keys(targets, options.identities, known_hosts.content)
    changes.stage(KNOWN_HOSTS, with_content(known_hosts, ssh_lines.known_hosts(targets, identities)))
    lines = ssh_lines.client_config(trust, options.user.pw_name, f"~/{options.key_file}", identities) if trust else []
    if trust and from_addresses:
        lines += ssh_lines.bind_config(trust, options.user.pw_name)
    changes.stage(DROP_IN, "\n".join([DROP_IN_HEADER, *lines, ""]) if lines else None)
    config = read_block(host, CLIENT_CONFIG)
    include = [f"Include {DROP_INS}/*.conf"] if lines and not includes_drop_ins(config, DROP_INS) else []
    if text := with_content(config._replace(position=0), include):
        changes.stage(CLIENT_CONFIG, text)
    return changes


def work(host: Host, params: Params) -> Result:
    """Write the files in /etc/ssh as root, and the authorized keys as their user."""
    options = parse_options(host, params)
    user, trust, identities = options.user, options.trust, options.identities
    key_options, from_addresses = params["authorized_options"], params["authorized_from_addresses"]
    ssh_lines.check_options(key_options)
    settings = sshd_settings(host, user.pw_name)
    if trust and trust.sources and (problems := key_file_problems(settings, user.pw_name, user.pw_dir)):
        raise InputError(problems)
    path = authorized_keys_path(settings, user.pw_name, user.pw_dir) or f"{user.pw_dir}/.ssh/authorized_keys"
    system, home = stage_client_files(host, options, from_addresses), FileChanges(host)
    with acting_as(user):
        file = read_block(host, path)
        lines = ssh_lines.authorized_keys(trust, identities, file.content, key_options, from_addresses) if trust else []
        home.stage(path, with_content(file, lines), mode=0o600)
    written = system.apply(directory_mode=0o755)
    with acting_as(user):
        written.update(home.apply(directory_mode=0o700))
    result: dict[str, Any] = {"changed": bool(system.changed or home.changed), "diff": system.diff + home.diff}
    if written:
        result["written"] = written
    if trust:
        result["not_contacted"] = [peer.name for peer in trust.hosts if peer.name not in identities]
    return result
