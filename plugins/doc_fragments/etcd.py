# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Options of the modules that connect to etcd."""

from __future__ import annotations


class ModuleDocFragment:
    DOCUMENTATION = r"""
options:
  members:
    description: All members in the inventory, including excluded hosts. You can pass the role variable C(etcd_members).
    type: list
    elements: dict
    required: true
    suboptions:
      name: {type: str, required: true, description: Name of the member.}
      address: {type: str, required: true, description: Address for clients and peers.}
      addresses: {type: list, elements: str, description: Additional addresses. Ignored.}
      names: {type: list, elements: str, description: Additional DNS names. Ignored.}
  member_name: {type: str, default: "", description: Name of this host in O(members). Empty if it is not a member.}
  ca_cert: {type: path, default: /etc/etcd/pki/ca.crt, description: Certificate of the etcd CA on the host.}
  client_cert: {type: path, default: /etc/etcd/pki/health.crt, description: Client certificate on the host.}
  client_key: {type: path, default: /etc/etcd/pki/health.key, description: Private key of O(client_cert).}
"""
