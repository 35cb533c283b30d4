# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The options that describe the target cluster."""

from __future__ import annotations


class ModuleDocFragment:
    DOCUMENTATION = r"""
options:
  snapshot:
    description: Files, directories and globs with the objects of the cluster, such as the output of
      M(quorum.kube.snapshot) or C(kubectl get nodes,pods,pv,pvc,storageclasses,namespaces,priorityclasses,pdb -A -o
      yaml).
    type: list
    elements: path
    default: []
  cluster_objects:
    description: Objects of the cluster, in addition to O(snapshot) or instead of it.
    type: list
    elements: dict
    default: []
  snapshot_complete:
    description:
      - Whether O(snapshot) and O(cluster_objects) contain every object of the cluster.
      - If V(false), and they contain no object of a kind, each result that depends on that kind is V(unknown).
    type: bool
    default: false
  live:
    description:
      - Whether to list the objects of a live cluster. Nothing is written.
      - Defaults to V(true) if a connection option such as O(kubeconfig) is set, but neither O(snapshot) nor
        O(cluster_objects). Without connection options, V(true) uses the environment.
      - You must be allowed to list nodes and pods. If you may not list another kind, each result that depends on that
        kind is V(unknown). If a check of M(quorum.kube.manifest) needs the kind, that module's status is V(incomplete).
    type: bool
  scheduler_config:
    description:
      - A KubeSchedulerConfiguration, as a mapping or a path. Supports profiles, disabled plugins, weights, added
        affinity, default constraints, scoring strategies and ignored resources.
      - The default is the C(kube_scheduler_config) that the playbooks have installed in the cluster.
      - Without a configuration, the result is V(unknown) for a pod with a scheduler other than V(default-scheduler).
    type: raw
"""
