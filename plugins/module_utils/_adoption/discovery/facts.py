# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the playbooks discover and adopt read of a cluster that the collection has not created."""

from __future__ import annotations

from typing import NamedTuple

TOOLS = {
    "kubespray": ("/etc/kubernetes/kubelet-config.yaml",),
    "KubeKey": ("/usr/local/bin/kube-scripts", "/etc/kubekey"),
    "sealos": ("/etc/systemd/system/image-cri-shim.service", "/etc/kubernetes/manifests/kube-sealos-lvscare.yaml"),
    "kubeasz": ("/opt/kube/bin/kubelet",),
    "k3s": ("/var/lib/rancher/k3s/agent",),
    "RKE2": ("/var/lib/rancher/rke2/agent",),
}
"""The installers whose clusters are not adopted, each with paths that only it creates."""


class HostFacts(NamedTuple):
    """What a host reports about itself. A text is empty if the host does not know it."""

    node_name: str = ""  # in the kubelet's client certificate
    ca_cert_hash: str = ""
    has_kubeadm_files: bool = False
    tool_path: str = ""  # of TOOLS
    record_action: str = ""  # of kubeadm.json
    recorded_cluster: str = ""  # of cluster.json
    addresses: tuple[str, ...] = ()
    address_pairs: tuple[str, ...] = ()  # each address and one of the other family for the same node, with a comma
    servers: tuple[str, ...] = ()  # the URLs in its kubeconfigs, apart from its own API server
    invalid_certificates: tuple[str, ...] = ()  # each path, with when it has expired
    # The running kubelet.
    kubelet_path: str = ""
    kubelet_config: str = ""
    kubelet_kubeconfig: str = ""
    kubelet_package: str = ""
    kubelet_version: str = ""
    cri_socket: str = ""
    node_ip: str = ""  # the first address in that flag
    # The binaries that a command without a path runs.
    kubeadm_path: str = ""
    kubeadm_version: str = ""
    kubectl_path: str = ""
    cni_files: tuple[str, ...] = ()
    # Only of a control plane node.
    api_address: str = ""
    api_port: int = 0
    api_names: tuple[str, ...] = ()  # the names and addresses in the certificate of its API server
    image_tags: tuple[str, ...] = ()  # of kube-apiserver, kube-controller-manager and kube-scheduler
    unhealthy: tuple[str, ...] = ()  # each component, with its error
    missing_keys: tuple[str, ...] = ()
    has_stacked_etcd: bool = False
    pod_subnet: str = ""
    service_subnet: str = ""
    certificate_days: int = 0  # until that of the API server expires
    renewal_job: str = ""  # the path of another tool's timer or cron job that renews certificates
    backup_units: tuple[str, ...] = ()  # the paths of another tool's units with the names of the role etcd's
    load_balancers: tuple[str, ...] = ()  # the programs that run there


class ApiNode(NamedTuple):
    """A Node. Its kubelet can write all but `name`, `is_control_plane` and `is_tainted` (NodeRestriction)."""

    name: str = ""
    address: str = ""
    is_control_plane: bool = False
    is_tainted: bool = False  # as a control plane node
    is_ready: bool = False
    kubelet_version: str = ""
    runtime: str = ""  # such as containerd://1.7.24
    other_address: str = ""  # the first InternalIP that has another family than `address`


class ClusterFacts(NamedTuple):
    """The Nodes, and the fields of kubeadm-config that v1beta3 and v1beta4 have in common."""

    nodes: tuple[ApiNode, ...] = ()
    name: str = ""
    version: str = ""
    endpoint: str = ""
    pod_subnet: str = ""
    service_subnet: str = ""
    dns_domain: str = ""
    image_repository: str = ""
    dns_image_repository: str = ""
    dns_image_tag: str = ""
    etcd_image_repository: str = ""
    etcd_image_tag: str = ""
    certificates_dir: str = ""
    certificate_validity: str = ""  # only in v1beta4
    encryption_algorithm: str = ""  # only in v1beta4
    has_external_etcd: bool = False
    proxy_mode: str = ""  # empty without kube-proxy


def tool_of(path: str) -> str:
    """Return the name of the installer that creates a path of TOOLS, or ""."""
    return next((name for name, paths in TOOLS.items() if path in paths), "")
