#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The documentation of the action `user_kubeconfig`, which runs on the controller."""

from __future__ import annotations

DOCUMENTATION = r"""
module: user_kubeconfig
short_description: "Internal: issue a short-lived kubeconfig for one person"
description: Generates a key on the controller, and has the cluster sign it through a CertificateSigningRequest.
options:
  kubeconfig: {type: path, required: true, description: Kubeconfig of an administrator.}
  cluster_name: {type: str, required: true, description: Name of the cluster in the new kubeconfig.}
  user: {type: str, required: true, description: Name of the person.}
  groups: {type: list, elements: str, default: [], description: Groups of the person.}
  valid_hours: {type: int, required: true, description: Validity of the certificate.}
  dest: {type: str, default: "", description: File to write. By default C(CLUSTER-USER.conf) beside O(kubeconfig).}
  timeout: {type: float, default: 60, description: Seconds to wait for the certificate.}
attributes:
  diff_mode:
    support: none
  idempotent:
    support: none
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.attributes.internal
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Issue a kubeconfig
  quorum.kube.internal.user_kubeconfig:
    kubeconfig: inventory/.kube/example.conf
    cluster_name: example
    user: alice
    valid_hours: 8
"""

RETURN = r"""
path: {type: str, returned: success, description: The new file.}
"""
