# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations


class ModuleDocFragment:
    DOCUMENTATION = r"""
options:
  node_name: {type: str, required: true, description: Name of the Node.}
  address: {type: str, required: true, description: IP address of the node.}
  before_days: {type: int, default: 90, description: Days before its expiry from which a certificate is due.}
  cluster_configuration:
    description: Fields of the ClusterConfiguration. C(certificateValidityPeriod) and C(encryptionAlgorithm) apply.
    type: dict
    default: {}
"""
