# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the inventory requests for the control plane and kube-proxy, and how that differs from a running cluster.

As with `kubectl apply`, the cluster records the fields that the inventory has set. Such a field returns to its default
when the inventory drops it, or the run fails if it cannot change. All other fields stay, whoever has set them.
"""

from __future__ import annotations

import hashlib
import json
from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from .._base.change_classes import NEVER, ChangeClass, never
from .._base.errors import Problem, RefusalError
from .._kubeadm.config import deep_merge
from .._kubeadm.field_classes import CLUSTER_FIELDS, PROXY_FIELDS
from .._kubeadm.fields import SANS, Change, Document, Fields, Path, changes, flatten, value_text
from .._kubeadm.node_defaults import with_api_server_flags, with_controller_manager_flags
from .._kubeadm.paths import PKI
from .._kubeadm.static_pods import COMPONENTS
from .._net.families import canonical_address, canonical_subnets
from .._security.security import cluster_with_features, with_cis_defaults
from .files import CONFIG_FILES
from .hand_edits import weakened_fields

SECTIONS = dict(zip(COMPONENTS, ("apiServer", "controllerManager", "scheduler")))
CLUSTER_VARIABLE, PROXY_VARIABLE = "kubeadm_cluster_configuration", "kubeadm_kube_proxy_configuration"

# The module api_server_update changes these, and leaves out members that are not healthy yet.
_ETCD_ENDPOINTS = ("etcd", "external", "endpoints")
_SUBNETS: Mapping[Path, str] = {
    ("networking", "podSubnet"): "kube_pod_subnet",
    ("networking", "serviceSubnet"): "kube_service_subnet",
}
# Other variables determine these, so they have no default to return to.
_DERIVED_FIELDS = {*_SUBNETS, ("clusterName",), ("controlPlaneEndpoint",), ("kubernetesVersion",), ("etcd", "external")}
_DERIVED_FLAGS = ("advertise-address", "cluster-cidr", "etcd-servers", "secure-port", "service-cluster-ip-range")
# kubeadm writes these into kubeadm-config (cmd/kubeadm/app/apis/kubeadm/v1beta4/defaults.go).
_KUBEADM_DEFAULTS = {
    "certificatesDir": PKI,
    "imageRepository": "registry.k8s.io",
    "networking": {"dnsDomain": "cluster.local"},
}

# kube-proxy gives these a default if they are missing, but not if they are 0 or false (its v1alpha1/defaults.go, 1.34).
_PROXY_POINTERS = {
    ("conntrack", "maxPerCore"),
    ("conntrack", "min"),
    ("iptables", "localhostNodePorts"),
    ("iptables", "masqueradeBit"),
    ("nftables", "masqueradeBit"),
    ("oomScoreAdj",),
}


class Request(NamedTuple):
    """The variables of the role kubeadm with these names. `node_sans` always stay in a certificate."""

    cluster_configuration: Document = {}
    kube_proxy_configuration: Document = {}
    proxy_mode: str = ""
    cert_sans: Sequence[str] = ()
    node_sans: Sequence[str] = ()
    pod_subnet: str = ""
    service_subnet: str = ""
    scheduler_config: Document = {}
    authentication_config: Document = {}
    manages_defaults: bool = True  # Otherwise only the requested fields change, and every edit by hand stays.
    manages_proxy: bool = True

    @property
    def checksum(self) -> str:
        """Equal for equal requests."""
        return hashlib.sha256(json.dumps(self, sort_keys=True).encode()).hexdigest()[:16]

    def files(self, component: str) -> dict[str, str]:
        """Return the text of the component's configuration file by its path, if the inventory has one."""
        config = {"kube-apiserver": self.authentication_config, "kube-scheduler": self.scheduler_config}.get(component)
        return {CONFIG_FILES[component].path: CONFIG_FILES[component].text(config)} if config else {}

    def cluster_fields(self) -> dict[Path, Any]:
        """Return the requested fields of the ClusterConfiguration. Raise InputError if they contradict each other."""
        fields = {**flatten(self.cluster_configuration), **flatten({"apiServer": {SANS: list(self.cert_sans)}})}
        for component, file in CONFIG_FILES.items():
            if self.files(component):
                if (flag := (SECTIONS[component], "extraArgs", file.flag)) in fields:
                    place = f"{CLUSTER_VARIABLE}: {'.'.join(flag)}"
                    raise RefusalError([Problem(place, value_text(fields[flag]), f"either this or {file.variable}")])
                fields.update(flatten({SECTIONS[component]: file.section}))
        return {path: value for path, value in fields.items() if path != _ETCD_ENDPOINTS}

    def proxy_fields(self) -> dict[Path, Any]:
        """Return the requested fields of the KubeProxyConfiguration."""
        return flatten(deep_merge({"mode": self.proxy_mode or None}, self.kube_proxy_configuration))


def cluster_defaults(request: Request, features: Mapping[str, bool], signed_kubelets: bool) -> dict[Path, Any]:
    """Return the fields that a new cluster with these security features gets from the role."""
    cluster: Document = {
        "kind": "ClusterConfiguration",
        "apiServer": {SANS: list(request.node_sans)},
        **_KUBEADM_DEFAULTS,
    }
    kubelet = {"kind": "KubeletConfiguration", "serverTLSBootstrap": signed_kubelets}
    if request.manages_defaults:
        cluster = with_cis_defaults([with_api_server_flags(with_controller_manager_flags(cluster)), kubelet])[0]
    return flatten(cluster_with_features(cluster, features))


def cluster_changes(current: Document, request: Request, owned: Collection[Path], defaults: Fields) -> list[Change]:
    """Return the changes of a ClusterConfiguration, including those that `fixed_problems` rejects."""
    fields, requested = flatten(current), request.cluster_fields()
    for path, subnet in zip(_SUBNETS, (request.pod_subnet, request.service_subnet)):
        if subnet and canonical_subnets(fields.get(path, subnet)) != canonical_subnets(subnet):
            requested.setdefault(path, subnet)
    weakened = weakened_fields(fields) if request.manages_defaults else ()
    found = changes(fields, {**defaults, **requested}, {*requested, *owned, *weakened})
    return [change for change in found if change.old or change.new]  # kubeadm omits what is empty or false


def proxy_changes(current: Document, request: Request, owned: Collection[Path]) -> list[Change]:
    """Return the changes of a KubeProxyConfiguration, in which 0 and a missing value can differ."""
    requested = request.proxy_fields()
    found = changes(flatten(current), requested, {*requested, *owned})
    found = [change for change in found if change != (("mode",), "iptables", None)]  # the default
    # An upgrade omits some empty fields, but none of those whose default is not empty.
    omitted = set(owned) - _PROXY_POINTERS
    return [change for change in found if change.old is not None or change.new or change.path not in omitted]


def cluster_paths(request: Request) -> set[Path]:
    """Return the requested fields of the ClusterConfiguration that have a default."""
    fields = request.cluster_fields()
    return {path for path in fields if path[:2] not in _DERIVED_FIELDS and path[-1] not in _DERIVED_FLAGS}


def proxy_paths(request: Request) -> set[Path]:
    """Return the requested fields of the KubeProxyConfiguration that have a default."""
    return request.proxy_fields().keys() - {("clientConnection", "kubeconfig"), ("clusterCIDR",)}


def fixed_problems(cluster: Sequence[Change], proxy: Sequence[Change]) -> Iterator[Problem]:
    """Yield the changes that a running cluster cannot make, each with the reason."""
    found = [
        *((_SUBNETS.get(c.path, f"{CLUSTER_VARIABLE}: {c.name}"), c, _class_of(c)) for c in cluster),
        *((f"{PROXY_VARIABLE}: {c.name}", c, PROXY_FIELDS.of(c.path)) for c in proxy),
    ]
    for place, change, (kind, reason, way_out) in found:
        if kind == NEVER:
            expected = f"{value_text(change.old)}, as in the cluster: {reason}; {way_out}"
            yield Problem(place, value_text(change.new), expected)


def _class_of(change: Change) -> ChangeClass:
    if change.path in (("dns", "disabled"), ("proxy", "disabled")) and change.new is None:
        return never("it would run beside its replacement", "to let kubeadm run this add-on again, set it to false")
    return CLUSTER_FIELDS.of(change.path)


def certificate_changes(issued: Collection[str], cluster: Document, paths: Collection[Path]) -> list[Change]:
    """Return the SANs among `paths` in which a certificate differs from the ClusterConfiguration."""
    names = (cluster.get("apiServer") or {}).get(SANS) or ()
    desired: Fields = {(SANS, canonical_address(name)): True for name in names}
    managed = {(SANS, canonical_address(path[2])) for path in paths if path[:2] == ("apiServer", SANS)}
    return changes({(SANS, name): True for name in issued}, desired, managed)
