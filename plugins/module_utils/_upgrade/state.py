# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the module upgrade_info reads for the plan of an upgrade."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import NamedTuple


class NodeState(NamedTuple):
    """The host of a node."""

    binaries: Mapping[str, str]  # the versions of kubeadm, kubelet and kubectl
    files: Mapping[str, str]  # the manifests and the kubelet's configuration, by path
    edited_flags: Mapping[str, Sequence[str]]  # by component: those that kubeadm would not generate
    errors: Mapping[str, str]  # by component
    deprecated_apis: Sequence[Mapping[str, str]]  # the labels of apiserver_requested_deprecated_apis
    containerd: str
    has_cgroup_v2: bool
    free_bytes: int  # of the fullest disk that an upgrade writes to
    disk_bytes: int  # the size of that disk
    disk_path: str = "/var/lib"  # a directory on it
    admission_error: str = ""  # of a dry run that creates a pod
    generated_manifests: Mapping[str, str] = {}  # by component: what kubeadm would write for the running version
    stray_manifests: Mapping[str, str] = {}  # by path: the component of which it is a second copy, or ""
    dry_runs: str = ""  # `DryRuns` as JSON, from the node that returns the objects
    kubelet_config: str = ""  # the text of config.yaml
