# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The input of the plan and of its checks."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

import yaml

from ....module_utils._kubeadm.config import as_v1beta4
from ....module_utils._kubeadm.paths import manifest_path
from ....module_utils._kubeadm.static_pods import COMPONENTS, manifest_tag
from ....module_utils._kubeadm.versions import Version, parse_version
from ....module_utils._upgrade.state import NodeState
from ..inventory.findings import PreflightFinding
from ..inventory.variables.addons import Addon
from ..topology_fact import TopologyFact

Findings = Iterator[PreflightFinding]
CLUSTER = "cluster"
"""The `host` of a finding about the cluster's objects."""
UNKNOWN = Version(0, 0, 0)


def version_of(text: str) -> Version:
    """Parse a version or an image tag. Return UNKNOWN for anything else."""
    return parse_version(text) or UNKNOWN


def load_mapping(text: str) -> dict[str, Any]:
    """Return the mapping in a YAML text, or an empty one for any other text."""
    try:
        value = yaml.safe_load(text)
    except yaml.YAMLError:
        return {}
    return value if isinstance(value, dict) else {}


class UpgradeContext(NamedTuple):
    """A cluster before its upgrade. Hosts outside --limit are in neither `nodes` nor `failures`."""

    topology: TopologyFact
    nodes: Mapping[str, NodeState]  # by host
    failures: Mapping[str, str]  # why a host could not be inspected
    objects: Sequence[Mapping[str, Any]]
    etcd: Mapping[str, Any]  # the result of etcd_cluster_info
    addons: Sequence[Addon] = ()
    has_pins_or_mirrors: bool = False

    @property
    def target(self) -> Version:
        return version_of(self.topology["version"])

    @property
    def oldest(self) -> Version:
        return min(self.versions())

    @property
    def node_names(self) -> dict[str, str]:
        """The name of the Node of each inspected host."""
        return {host["name"]: host["node_name"] for host in self.topology["hosts"] if host["name"] in self.nodes}

    @property
    def cluster_configuration(self) -> dict[str, Any]:
        return as_v1beta4(self.configuration("kubeadm-config", "ClusterConfiguration"))

    @property
    def stored_version(self) -> Version:
        """The version in kubeadm-config."""
        return version_of(self.cluster_configuration.get("kubernetesVersion", ""))

    def configuration(self, config_map: str, key: str) -> dict[str, Any]:
        """Return the YAML document in a ConfigMap of kube-system; empty if it is missing."""
        found = (item for item in self.of_kind("ConfigMap") if item["metadata"]["name"] == config_map)
        return load_mapping(next((item.get("data", {}).get(key, "") for item in found), ""))

    def of_kind(self, kind: str) -> list[Mapping[str, Any]]:
        """Return the objects of a kind."""
        return [item for item in self.objects if item["kind"] == kind]

    def static_pod_versions(self, host: str, components: Sequence[str] = COMPONENTS) -> set[Version]:
        """Return the versions in the manifests of a control plane node."""
        return {version_of(manifest_tag(self.nodes[host].files.get(manifest_path(name), ""))) for name in components}

    def binary_versions(self, host: str) -> set[Version]:
        """Return the versions of kubeadm, kubelet and kubectl."""
        return set(map(version_of, self.nodes[host].binaries.values()))

    def running_kubelets(self) -> dict[str, Version]:
        """Return the version in the Node of each inspected host."""
        infos = {node["metadata"]["name"]: node["status"].get("nodeInfo", {}) for node in self.of_kind("Node")}
        return {
            host: version_of(infos.get(name, {}).get("kubeletVersion", "")) for host, name in self.node_names.items()
        }

    def versions(self) -> set[Version]:
        """Return all Kubernetes versions on the inspected hosts."""
        groups = (
            *map(self.binary_versions, self.nodes),
            *map(self.static_pod_versions, self.topology["control_plane"]),
        )
        return {version for group in groups for version in group}
