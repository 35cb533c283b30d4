#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: etcd_host_info
short_description: "Internal: get the problems that prevent a host from running etcd"
description: Checks the settings and the host, and plans the flags. Contacts no other host.
options:
  version: {type: str, description: Desired version of etcd. Omit it to get only RV(present) and RV(held).}
  members: {type: list, elements: dict, default: [], description: Name and address of each member.}
  member_name: {type: str, default: "", description: Name of this host in O(members).}
  allow_even_members: {type: bool, default: false, description: Whether to accept an even number of members.}
  rebuild: {type: bool, default: false, description: Whether to accept a WAL without data.}
  upgrade_allowed: {type: bool, default: false, description: Whether to accept a change of the minor version.}
  source: {type: dict, default: {}, description: "C(kind), C(directory) and C(packages)."}
  settings: {type: dict, default: {}, description: Unprefixed role variables that become flags.}
  ca_cert: {type: str, default: "", description: PEM bundle of the CA. Empty if it does not exist yet.}
  bin_dir: {type: path, default: /usr/local/bin, description: Directory of the binaries.}
  data_dir: {type: path, default: /var/lib/etcd, description: Data directory.}
  wal_dir: {type: str, default: "", description: WAL directory if it is outside O(data_dir).}
  client_dir: {type: path, default: /etc/kubernetes/etcd, description: Directory of the API server's certificate.}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.info_module
  - quorum.kube.attributes.internal
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Get the installed parts of etcd
  quorum.kube.internal.etcd_host_info:
  register: etcd_host
"""

RETURN = r"""
present: {type: dict, returned: always, description: "Whether C(member), C(unit), C(backup) and C(client) files exist."}
unmanaged_units: {type: list, elements: str, returned: always, description: Backup units of another tool.}
held: {type: list, elements: str, returned: always, description: Packages of etcd that are held.}
unheld: {type: list, elements: str, returned: always, description: Installed packages of etcd that are not held.}
problems: {type: list, elements: str, returned: with O(version), description: One message per problem.}
binaries: {type: dict, returned: with O(version), description: Version of each binary in O(bin_dir).}
installed: {type: bool, returned: with O(version), description: Whether all binaries have O(version).}
packages: {type: list, elements: str, returned: with O(version), description: Packages to install.}
flags: {type: list, elements: str, returned: with O(version), description: Flags of etcd. Empty for invalid settings.}
managed: {type: bool, returned: with O(version), description: Whether the role has configured a member here.}
has_user: {type: bool, returned: with O(version), description: Whether the user etcd exists.}
has_directories: {type: bool, returned: with O(version), description: Whether only etcd can access its directories.}
has_data: {type: bool, returned: with O(version), description: Whether O(data_dir) contains the data of a member.}
restoring: {type: bool, returned: with O(version), description: Whether a restore has staged a snapshot here.}
data_owner: {type: str, returned: with O(version), description: Member and cluster that wrote the data.}
"""


from ...module_utils._etcd.host.info import work
from ...module_utils._kubeadm.paths import ETCD_CLIENT_DIR
from ...module_utils._module import run

ARGUMENT_SPEC = {
    "version": {"type": "str"},
    "members": {"type": "list", "elements": "dict", "default": []},
    "member_name": {"type": "str", "default": ""},
    "allow_even_members": {"type": "bool", "default": False},
    "rebuild": {"type": "bool", "default": False},
    "upgrade_allowed": {"type": "bool", "default": False},
    "source": {"type": "dict", "default": {}},
    "settings": {"type": "dict", "default": {}},
    "ca_cert": {"type": "str", "default": ""},
    "bin_dir": {"type": "path", "default": "/usr/local/bin"},
    "data_dir": {"type": "path", "default": "/var/lib/etcd"},
    "wal_dir": {"type": "str", "default": ""},
    "client_dir": {"type": "path", "default": ETCD_CLIENT_DIR},
}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
