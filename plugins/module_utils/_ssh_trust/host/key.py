# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module ssh_trust_key: create or rotate the SSH key pair of a host."""

from __future__ import annotations

import os
import pwd
from contextlib import suppress
from typing import Any

from ..._base.data import Params, Result
from ..._base.errors import InputError, Problem
from ..._linux.files import acting_as, read_exact, set_permissions
from ..._linux.host import Host
from ..._linux.ssh_keygen import new_key
from ..ssh_lines import key_owner, parse_key
from ..sshd import Settings, login_problems, port, revoked_keys_path
from .openssh import NEXT_SUFFIX, TrustOptions, check_key_size, parse_options, sshd_settings


def host_keys(host: Host, settings: Settings) -> list[str]:
    """Return the public keys of sshd without their comments."""
    paths = [f"{path}.pub" for path in settings.get("hostkey", ())] or host.glob("/etc/ssh/ssh_host_*_key.pub")
    return sorted(str(key) for path in paths if (key := parse_key(read_exact(host, path) or "")))


def public_key(host: Host, path: str) -> str:
    """Derive the public key. Raise InputError if the private key is damaged or has a passphrase."""
    result = host.run(["ssh-keygen", "-y", "-P", "", "-f", host.path(path)])
    key = parse_key(result.stdout)
    if result.error or key is None:
        error = (result.error or "not a key").splitlines()[-1]
        raise InputError([Problem(path, error, "a private key without a passphrase; remove the file to get a new key")])
    return str(key)


def read_identity(host: Host, options: TrustOptions, settings: Settings) -> dict[str, Any]:
    """Return the keys that the host has now, like the module's `identity`. A damaged pair counts as missing."""
    keys = []
    with acting_as(options.user), suppress(InputError):
        paths = filter(host.exists, (options.key_path, options.key_path + NEXT_SUFFIX))
        keys = [public_key(host, path) for path in paths]
    return {"host_keys": host_keys(host, settings), "port": port(settings), "public_keys": keys}


def ensure_directory(host: Host, path: str, user: pwd.struct_passwd) -> bool:
    """Create or restrict the directory as sshd's StrictModes requires. Return whether it changed."""
    if not os.path.isdir(host.path(path)):
        if not host.check_mode:
            os.makedirs(host.path(path), mode=0o700)
        return True
    stat = os.stat(host.path(path))
    if stat.st_uid != user.pw_uid:
        raise InputError([Problem(path, f"owned by UID {stat.st_uid}", f"the owner {user.pw_name}")])
    return set_permissions(host, path, stat.st_mode & 0o7755)


def create_pair(host: Host, path: str, key_type: str, bits: int, comment: str) -> str:
    """Return the public key of a new pair. The private key appears last, so it is never without its `.pub` file."""
    length = ["-b", str(bits)] if key_type == "rsa" else []
    with new_key(host, path, "-t", key_type, *length, "-C", comment) as temporary:
        os.replace(host.path(f"{temporary}.pub"), host.path(f"{path}.pub"))
        os.replace(host.path(temporary), host.path(path))
    return public_key(host, path)


def repair_pair(host: Host, path: str, key_type: str, comment: str) -> tuple[str, bool]:
    """Repair the mode and the `.pub` file of a private key. Return the public key and whether anything changed."""
    changed = bool(os.stat(host.path(path)).st_mode & 0o077) and set_permissions(host, path, 0o600)
    if changed and host.check_mode:  # ssh-keygen refuses a key that others can read.
        return str(parse_key(read_exact(host, f"{path}.pub") or "") or ""), True
    key = public_key(host, path)
    if str(parse_key(read_exact(host, f"{path}.pub") or "")) != key:
        changed = True
        if not host.check_mode:
            host.write(f"{path}.pub", f"{key} {comment}\n")
    if not key.startswith(f"ssh-{key_type} "):
        host.warn(f"{path} is not an {key_type} key; rotate the keys to change their type")
    return key, changed


def promote(host: Host, path: str) -> bool:
    """Replace the pair with the next one, if any. After an interruption, `repair_pair` updates the `.pub` file."""
    current, successor = host.path(path), host.path(path + NEXT_SUFFIX)
    if not os.path.lexists(successor):
        return False
    if not host.check_mode:
        os.replace(successor, current)
        if os.path.lexists(f"{successor}.pub"):
            os.replace(f"{successor}.pub", f"{current}.pub")
    return True


def remove_pairs(host: Host, options: TrustOptions) -> bool:
    """Remove the pairs whose comment marks them as managed, for any cluster. Return whether there were any."""
    default_paths = host.glob(os.path.join(options.user.pw_dir, ".ssh", "quorum_*"))
    return remove_managed(host, [options.key_path, options.key_path + NEXT_SUFFIX, *default_paths])


def remove_managed(host: Host, candidates: list[str]) -> bool:
    """Remove the managed pairs among these private keys. Return whether there were any."""
    managed = [path for path in candidates if key_owner(read_exact(host, f"{path}.pub") or "")]
    if not host.check_mode:
        for path in managed:
            host.remove(path)
            host.remove(f"{path}.pub")
    return bool(managed)


def work(host: Host, params: Params) -> Result:
    """Create, rotate or remove the key pair, and return the identity of the host."""
    options = parse_options(host, params)
    user, trust, key_path = options.user, options.trust, options.key_path
    if trust is None:
        with acting_as(user):
            return {"changed": remove_pairs(host, options)}
    key_type, bits, stage = params["type"], params["bits"], params["stage"]
    check_key_size(key_type, bits)
    settings = sshd_settings(host, user.pw_name)
    if trust.sources and (problems := login_problems(settings, user.pw_name)):
        raise InputError(problems)
    comment = trust.comment(trust.hostname)
    identity = {"name": trust.hostname, "host_keys": host_keys(host, settings), "port": port(settings)}
    keys, revokes = [], bool(revoked_keys_path(settings)) or not settings
    with acting_as(user):
        if not trust.targets:  # a host that is down may still accept the key of a previous mesh
            changed = remove_managed(host, [key_path, key_path + NEXT_SUFFIX])
            return {"changed": changed, "identity": {**identity, "public_keys": []}, "revokes": revokes}
        changed = ensure_directory(host, os.path.dirname(key_path), user)
        if stage == "promote":
            changed |= promote(host, key_path)
        for path, required in ((key_path, True), (key_path + NEXT_SUFFIX, stage == "next")):
            if os.path.lexists(host.path(path)):
                key, repaired = repair_pair(host, path, key_type, comment)
                keys.append(key)
                changed |= repaired
            elif required:
                changed = True
                if not host.check_mode:
                    keys.append(create_pair(host, path, key_type, bits, comment))
    return {"changed": changed, "identity": {**identity, "public_keys": keys}, "revokes": revokes}
