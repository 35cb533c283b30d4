#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: etcd_key_files
short_description: Keys that a host makes for itself, and the certificates beside them
description:
  - Makes the keys that the host lacks (EC P-256) with ssh-keygen, and tells their public halves and the certificates.
  - Writes the certificates that it is given. It is the part of M(quorum.kube.etcd_certificates) that runs on the host.
requirements:
  - ssh-keygen
options:
  files:
    description: Pairs of a key and a certificate.
    type: list
    elements: dict
    required: true
    suboptions:
      certificate:
        description: Path of the certificate.
        type: path
        required: true
      key:
        description: Path of the key. Its mode becomes 0600.
        type: path
        required: true
      owner:
        description: The user that may read the key.
        type: str
        default: root
  certificates:
    description: New certificates by their path.
    type: dict
    default: {}
  ca_path:
    description: Where the authority's certificates are.
    type: path
    required: true
  ca:
    description: New text of that file. Empty leaves it alone.
    type: str
    default: ""
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
attributes:
  diff_mode:
    support: none
    details:
      - Keys are not shown.
author:
  - The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Make the key and tell its public half
  quorum.kube.etcd_key_files:
    ca_path: /etc/etcd/pki/ca.crt
    files:
      - certificate: /etc/etcd/pki/server.crt
        key: /etc/etcd/pki/server.key
        owner: etcd
"""

RETURN = r"""
files:
  description: For each pair the text of its certificate and its public key; each is empty when there is none.
  returned: success
  type: list
  elements: dict
  contains:
    certificate:
      description: The certificate.
      type: str
    public_key:
      description: The public half of the key.
      type: str
ca:
  description: The authority's certificates as they were before.
  returned: success
  type: str
"""

import os
import pwd

from ..module_utils._host.files import set_permissions
from ..module_utils._host.host import Host
from ..module_utils._host.ssh_keygen import new_key
from ..module_utils._kube.api.errors import InputError, Problem
from ..module_utils._module import Params, Result, run

KIND = ["-t", "ecdsa", "-b", "256", "-m", "PEM"]

ARGUMENT_SPEC = {
    "files": {
        "type": "list",
        "elements": "dict",
        "required": True,
        "options": {
            "certificate": {"type": "path", "required": True},
            "key": {"type": "path", "required": True, "no_log": False},
            "owner": {"type": "str", "default": "root"},
        },
    },
    "certificates": {"type": "dict", "default": {}},
    "ca_path": {"type": "path", "required": True},
    "ca": {"type": "str", "default": ""},
}


def public_key(host: Host, key: str) -> str:
    """The public half of a key; empty when the file holds no key."""
    if not host.exists(key):
        return ""
    code, out, dummy = host.run(["ssh-keygen", "-e", "-m", "PKCS8", "-P", "", "-f", host.path(key)])
    return "" if code else str(out)


def make_key(host: Host, key: str, owner: str) -> None:
    """A new key is in its place, whole and readable for its owner alone."""
    os.makedirs(host.path(os.path.dirname(key)), mode=0o755, exist_ok=True)
    with new_key(host, key, *KIND) as made:
        protect(host, made, owner)
        os.replace(host.path(made), host.path(key))


def protect(host: Host, key: str, owner: str) -> bool:
    try:
        uid = int(owner) if owner.isdecimal() else pwd.getpwnam(owner).pw_uid
    except KeyError:
        if host.check_mode:  # the role creates the user first
            return True
        raise InputError([Problem("owner", repr(owner), "a user of this host")]) from None
    return set_permissions(host, key, 0o600, uid)


def pair(host: Host, file: dict[str, str]) -> tuple[bool, dict[str, str]]:
    """Whether the key changed, or would; and the pair. ssh-keygen reads no key of ours that others could read."""
    changed = host.exists(file["key"]) and protect(host, file["key"], file["owner"])
    public = public_key(host, file["key"])
    if not public:
        changed = True
        if not host.check_mode:
            make_key(host, file["key"], file["owner"])
            public = public_key(host, file["key"])
    return changed, {"certificate": host.read(file["certificate"]), "public_key": public}


def work(host: Host, params: Params) -> Result:
    new = dict(params["certificates"])
    if params["ca"]:
        new[params["ca_path"]] = params["ca"]
    before = host.read(params["ca_path"])
    found = [pair(host, file) for file in params["files"]]
    if not host.check_mode:
        for path, text in new.items():
            host.write(path, text)
    return {
        "changed": bool(new) or any(changed for changed, dummy in found),
        "files": [there for dummy, there in found],
        "ca": before,
    }


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
