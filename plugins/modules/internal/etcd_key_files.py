#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: etcd_key_files
short_description: "Internal: create private keys on a host"
description: The remote half of M(quorum.kube.internal.etcd_certificates). Generates EC P-256 keys and writes certificates.
requirements: [ssh-keygen]
options:
  directory: {type: path, required: true, description: Directory of the files C(NAME.key) and C(NAME.crt).}
  owners: {type: dict, default: {}, description: Maps the name of each required key to the only user who may read it.}
  certificates: {type: dict, default: {}, description: Maps names to the PEM certificates to write.}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.attributes.internal
attributes:
  diff_mode:
    support: none
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Generate the server key
  quorum.kube.internal.etcd_key_files:
    directory: /etc/etcd/pki
    owners: {server: etcd}
"""

RETURN = r"""
public_keys: {type: dict, returned: success, description: PEM public key for each name in O(owners). Empty if missing.}
certificates: {type: dict, returned: success, description: PEM certificate for the same names and V(ca).}
"""

import os
import pwd

from ...module_utils._base.errors import InputError, Problem
from ...module_utils._linux.files import repair_directories, set_permissions
from ...module_utils._linux.host import Host
from ...module_utils._linux.ssh_keygen import new_key
from ...module_utils._module import Params, Result, run

ARGUMENT_SPEC = {
    "directory": {"type": "path", "required": True},
    "owners": {"type": "dict", "default": {}},
    "certificates": {"type": "dict", "default": {}},
}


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
    directory, changed, public_keys = params["directory"], bool(params["certificates"]), {}
    changed |= repair_directories(host, f"{directory}/ca.crt")
    for name, owner in params["owners"].items():
        key_changed, public_keys[name] = ensure_key(host, f"{directory}/{name}.key", owner)
        changed |= key_changed
    if not host.check_mode:
        for name, pem in params["certificates"].items():
            host.write(f"{directory}/{name}.crt", pem)
    certificates = {name: host.read(f"{directory}/{name}.crt") for name in [*public_keys, "ca"]}
    return {"changed": changed, "public_keys": public_keys, "certificates": certificates}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
