# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module ssh_trust_revoked_keys: revoke SSH keys on a host."""

from __future__ import annotations

from ..._base.data import Params, Result
from ..._base.errors import InputError, Problem
from ..._base.managed_block import insert_block, join_lines
from ..._linux.files import FileChanges, acting_as, read_exact, set_permissions
from ..._linux.host import Host
from ..ssh_lines import obsolete_keys, revoked_keys
from ..sshd import Settings, authorized_keys_path, revoked_keys_path
from .openssh import DROP_IN_HEADER, MARKER, includes_drop_ins, parse_options, read_block, sshd_settings

SERVER_CONFIG = "/etc/ssh/sshd_config"
DROP_INS = "/etc/ssh/sshd_config.d"
DROP_IN = f"{DROP_INS}/00-quorum-kube.conf"


def stage_server_config(host: Host, path: str, settings: Settings, *, present: bool) -> FileChanges:
    """Stage or remove the RevokedKeys setting. Raise InputError if an unmanaged setting names another file."""
    changes, config = FileChanges(host), read_block(host, SERVER_CONFIG)
    current = revoked_keys_path(settings)
    if present and current and not config.content and not host.exists(DROP_IN):
        if current != path:
            fix = "set ssh_trust_revoked_keys_path to the existing file, or remove the setting"
            raise InputError([Problem("sshd: RevokedKeys", current, f"{path}; {fix}")])
        return changes
    line, use_drop_in = f"RevokedKeys {path}", includes_drop_ins(config, DROP_INS)
    changes.stage(DROP_IN, f"{DROP_IN_HEADER}\n{line}\n" if present and use_drop_in else None)
    if present and not use_drop_in:
        changes.stage(SERVER_CONFIG, insert_block(config.outside, MARKER, [line], 0))
    else:
        changes.stage(SERVER_CONFIG, join_lines(config.outside))
    return changes


def reload_sshd(host: Host) -> None:
    """Reload sshd if it runs as a service. A socket-activated sshd reads its configuration when it starts."""
    for unit in ("ssh.service", "sshd.service"):
        if host.run(["systemctl", "is-active", "--quiet", unit]).rc == 0:
            host.run(["systemctl", "reload", unit], check=True)
            host.clock.sleep(1)
            return


def apply_server_config(host: Host, changes: FileChanges) -> None:
    """Write the configuration and reload sshd. If sshd rejects it, restore the files and raise InputError."""
    if not changes.changed or host.check_mode:
        return
    backup = {path: read_exact(host, path) for path in changes.changed}
    changes.apply()
    sshd = host.which("sshd", prefer=["/usr/sbin", "/usr/local/sbin"])
    if error := host.run([sshd or "sshd", "-t"]).error:
        rollback = FileChanges(host)
        for path, text in backup.items():
            rollback.stage(path, text)
        rollback.apply()
        raise InputError([Problem("sshd -t", error, "a valid configuration; the previous one was restored")])
    reload_sshd(host)


def work(host: Host, params: Params) -> Result:
    """Enable or disable revocation.

    sshd rejects every key if it cannot read the RevokedKeys file, so the file is written first and removed last.
    """
    options, path = parse_options(host, params), params["path"]
    user, trust, identities = options.user, options.trust, options.identities
    settings = sshd_settings(host, user.pw_name)
    file, keys = read_block(host, path), FileChanges(host)
    config = stage_server_config(host, path, settings, present=trust is not None)
    lines, repaired = [], False
    if trust:
        authorized_path = authorized_keys_path(settings, user.pw_name, user.pw_dir)
        with acting_as(user):
            authorized = read_block(host, authorized_path).content if authorized_path else []
        obsolete = obsolete_keys(trust, identities, authorized)
        lines = revoked_keys(trust, identities, file.content, obsolete, params["keys"])
        keys.stage(path, insert_block(file.outside, MARKER, lines, file.position))
        repaired = host.exists(path) and set_permissions(host, path, 0o644)
        keys.apply()
        apply_server_config(host, config)
    else:
        keys.stage(path, join_lines(file.outside) or None)
        apply_server_config(host, config)
        keys.apply()
    changed = bool(repaired or keys.changed or config.changed)
    return {
        "changed": changed,
        "diff": keys.diff + config.diff,
        "revoked": len(lines),
        "reloaded": bool(config.changed),
    }
