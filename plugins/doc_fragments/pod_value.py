# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The options of the filters and tests that read one pod or workload."""

from __future__ import annotations


class ModuleDocFragment:
    DOCUMENTATION = r"""
options:
  _input:
    description: A pod or workload.
    type: dict
    required: true
  kubernetes_version:
    description: Kubernetes version whose rules apply, such as V(1.33). By default, the newest supported version.
    type: str
  feature_gates:
    description: Feature gates that differ from the defaults of the version, as a mapping of names to booleans.
    type: dict
  pod_template_paths:
    description: Paths to the pod templates of custom resources, by kind.
    type: dict
"""
