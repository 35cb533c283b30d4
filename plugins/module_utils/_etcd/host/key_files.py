# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module etcd_key_files: create private keys on a host."""

from __future__ import annotations

import os
import pwd

from ..._base.data import Params, Result
from ..._base.errors import InputError, Problem
from ..._linux.files import repair_directories, set_permissions
from ..._linux.host import Host
from ..._linux.ssh_keygen import new_key


def read_public_key(host: Host, path: str) -> str:
    """Return the PEM public key, or "" if the file contains no private key."""
    result = host.run(["ssh-keygen", "-e", "-m", "PKCS8", "-P", "", "-f", host.path(path)])
    return "" if result.rc else result.stdout


def protect(host: Host, path: str, owner: str) -> bool:
    """Make the file readable only for `owner`. Return whether that is a change."""
    try:
        return set_permissions(host, path, 0o600, pwd.getpwnam(owner).pw_uid)
    except KeyError:
        if host.check_mode:  # the role creates the user first
            return True
        raise InputError([Problem("owners", repr(owner), "a user of this host")]) from None


def ensure_key(host: Host, path: str, owner: str) -> tuple[bool, str]:
    """Generate the key unless it is valid. Return whether it changed, and its public key."""
    if host.exists(path):
        changed = protect(host, path, owner)  # first, because ssh-keygen rejects a key that others can read
        if public_key := read_public_key(host, path):
            return changed, public_key
    if host.check_mode:
        return True, ""
    os.makedirs(host.path(os.path.dirname(path)), mode=0o755, exist_ok=True)
    with new_key(host, path, "-t", "ecdsa", "-b", "256", "-m", "PEM") as temporary:
        protect(host, temporary, owner)
        os.replace(host.path(temporary), host.path(path))
    return True, read_public_key(host, path)


def work(host: Host, params: Params) -> Result:
    directory, public_keys, faults = params["directory"], {}, []
    if repair_directories(host, f"{directory}/ca.crt"):
        faults.append(f"a directory above {directory}/ca.crt has another mode")
    for name, owner in params["owners"].items():
        path = f"{directory}/{name}.key"
        fault = "has another owner or mode, or is damaged" if host.exists(path) else "is missing"
        key_changed, public_keys[name] = ensure_key(host, path, owner)
        if key_changed:
            faults.append(f"{path} {fault}")
    if not host.check_mode:
        for name, pem in params["certificates"].items():
            host.write(f"{directory}/{name}.crt", pem)
    certificates = {name: host.read(f"{directory}/{name}.crt") for name in [*public_keys, "ca"]}
    changed = bool(faults or params["certificates"])
    return {"changed": changed, "faults": faults, "public_keys": public_keys, "certificates": certificates}
