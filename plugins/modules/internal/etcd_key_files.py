#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: etcd_key_files
short_description: "Internal: create private keys on a host"
description: The remote half of M(quorum.kube.internal.etcd_certificates). Generates EC P-256 keys and writes
  certificates.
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
faults: {type: list, elements: str, returned: success, description: What was wrong with the keys.}
public_keys: {type: dict, returned: success, description: PEM public key for each name in O(owners). Empty if missing.}
certificates: {type: dict, returned: success, description: PEM certificate for the same names and V(ca).}
"""


from ...module_utils._etcd.host.key_files import work
from ...module_utils._module import run

ARGUMENT_SPEC = {
    "directory": {"type": "path", "required": True},
    "owners": {"type": "dict", "default": {}},
    "certificates": {"type": "dict", "default": {}},
}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
