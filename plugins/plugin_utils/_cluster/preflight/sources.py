# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What each host must be able to download: the option `sources` of the module host_info."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ....module_utils._base.unmanaged import CONTAINER_RUNTIME
from ..inventory.topology import ClusterHost, Topology
from .role_settings import role_values

_NETWORK_SETTINGS = ("kube_http_proxy", "kube_mirror_ca", "kube_mirrors")


def host_sources(topology: Topology, host: ClusterHost, has_local_proxy: bool) -> dict[str, Any]:
    """Return the archives, images and packages of a host. Omit what depends on an invalid setting."""
    if any(host.settings[name] is None for name in _NETWORK_SETTINGS):
        return {}
    sources: dict[str, Any] = {}
    if host.name in topology.kubeadm_nodes and CONTAINER_RUNTIME not in topology.unmanaged(host):
        sources["kernel_modules"] = True  # No bundle has them.
    if topology.settings["kube_source"] in ("packages", "urls"):
        sources |= _downloads(topology, host, has_local_proxy)
    return sources


def _downloads(topology: Topology, host: ClusterHost, has_local_proxy: bool) -> dict[str, Any]:
    source, version = topology.settings["kube_source"], topology.settings["kube_version"]
    sources: dict[str, Any] = {"archives": [], "images": [], "packages": {}, "source": source}
    is_load_balancer = topology.uses_keepalived and host.name in topology.load_balancers
    roles = []
    if is_load_balancer or has_local_proxy:
        roles.append("haproxy")
    if is_load_balancer:
        roles.append("keepalived")
    for role in roles:
        if values := role_values(topology, host, role, "package"):
            sources["packages"][f"/usr/sbin/{role}"] = values["package"]
    if host.name in topology.backup_senders or host.name in topology.volume_senders:
        sources["packages"]["restic"] = "restic"
    if topology.etcd_mode == "external" and host.name in topology.etcd:
        _add_etcd(sources, role_values(topology, host, "etcd", "version", "archive_checksum", "bin_dir", "packages"))
    if version and host.name in topology.kubeadm_nodes:
        names = ("version", "cni_version", "checksums", "oci_runtime", "package", "cni_package")
        runtime = role_values(topology, host, "container_runtime", *names, "image_archives", "environment", "settings")
        kubeadm = role_values(topology, host, "kubeadm", "checksums", "cluster_configuration")
        if runtime and kubeadm:
            if CONTAINER_RUNTIME not in topology.unmanaged(host):
                _add_runtime(sources, runtime)
            _add_node(sources, version, runtime, kubeadm)
        if topology.network != "none" or topology.network_addons:
            sources["packages"]["nft"] = "nftables"
    return sources


def _archive(project: str, version: str, checksum: Any, *command: str) -> dict[str, Any]:
    return {"project": project, "version": version, "checksum": str(checksum or ""), "command": list(command)}


def _add_etcd(sources: dict[str, Any], etcd: Mapping[str, Any] | None) -> None:
    if etcd and sources["source"] == "packages":
        sources["etcd_packages"] = {"names": etcd["packages"], "version": etcd["version"]}
    elif etcd:
        binary = f"{etcd['bin_dir']}/etcd"
        sources["archives"].append(_archive("etcd", etcd["version"], etcd["archive_checksum"], binary, "--version"))


def _add_runtime(sources: dict[str, Any], runtime: Mapping[str, Any]) -> None:
    bridge, checksums = "/opt/cni/bin/bridge", runtime["checksums"]
    if sources["source"] == "packages":
        sources["packages"] |= {"/usr/bin/containerd": runtime["package"], bridge: runtime["cni_package"]}
    else:
        sources["oci_runtime"] = runtime["oci_runtime"]
        sources["archives"] += [
            _archive("containerd", runtime["version"], checksums.get("containerd"), "/usr/local/bin/containerd", "-v"),
            _archive("cni-plugins", runtime["cni_version"], checksums.get("cni-plugins"), bridge),
        ]


def _add_node(sources: dict[str, Any], version: str, runtime: Mapping[str, Any], kubeadm: Mapping[str, Any]) -> None:
    if sources["source"] == "packages":
        sources["packages"] |= {f"/usr/bin/{name}": f"{name}={version}" for name in ("kubeadm", "kubectl", "kubelet")}
    else:
        checksum = kubeadm["checksums"].get(version)
        sources["archives"].append(_archive("kubernetes", version, checksum, "/usr/local/bin/kubelet", "--version"))
    # With these, containerd gets its images in a way that preflight cannot test.
    has_own_proxy = any("proxy" in name.lower() for name in runtime["environment"])
    if not (runtime["image_archives"] or has_own_proxy or "registry" in str(runtime["settings"])):
        repository = kubeadm["cluster_configuration"].get("imageRepository") or "registry.k8s.io"
        sources["images"].append(f"{repository}/kube-proxy:v{version}")
