#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: etcd_certificates
short_description: "Internal: issue and renew the certificates of a host"
description:
  - The host generates missing private keys, and the controller signs their public keys.
  - Renews a certificate that expires soon, has other SANs or usages, has another issuer, or does not match its key.
    The key stays, so a renewal is atomic.
requirements: [cryptography on the controller, ssh-keygen on the host]
options:
  ca_cert: {type: path, required: true, description: CA bundle on the controller. The host trusts all its certificates.}
  ca_key_content: {type: str, required: true, description: PEM key of the CA that signs. It is never written to disk.}
  ca_passphrase: {type: str, default: "", description: Passphrase of the CA key.}
  directory: {type: path, required: true, description: Directory of the keys and certificates on the host.}
  member: {type: dict, description: Entry of C(etcd_members). Omit it to issue the API server's client certificate.}
  cert_sans: {type: list, elements: str, default: [], description: Additional SANs of O(member).}
  valid_days: {type: int, default: 365, description: Lifetime of a new certificate. It never outlives the CA.}
  renew_days: {type: int, default: 90, description: Remaining lifetime below which a certificate is renewed.}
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
- name: Issue the API server's client certificate
  quorum.kube.internal.etcd_certificates:
    ca_cert: /srv/etcd-ca/ca.crt
    ca_key_content: "{{ lookup('ansible.builtin.file', '/srv/etcd-ca/ca.key') }}"
    directory: /etc/kubernetes/etcd
"""

RETURN = r"""
issued: {type: dict, returned: success, description: "C(reasons), C(serial) and C(expires) of each new certificate."}
ca_written: {type: bool, returned: success, description: Whether the CA bundle of the host changed.}
"""
