# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module upgrade_info: get the versions and the configuration of a node, and the objects of its cluster."""

from __future__ import annotations

import json
import re
import shutil
from functools import partial
from typing import Any

from ..._base.data import Params, Result
from ..._base.log_text import safe_json
from ..._container_runtime.host.runtime import kubernetes_versions, read_version
from ..._drain import snapshot
from ..._drain.drain import has_managed_cordon, is_ready
from ..._drain.host.admission import pods_on, try_replacements
from ..._drain.host.dry_run import admission_error
from ..._kubeadm.host import configuration
from ..._kubeadm.host.components import components
from ..._kubeadm.host.control_plane import cluster_configuration
from ..._kubeadm.host.kubectl import kubectl
from ..._kubeadm.host.listing import list_items
from ..._kubeadm.paths import KUBELET_CONFIG, manifest_path
from ..._kubeadm.static_pods import API_SERVER, COMPONENTS, defined_component, edited_flags, manifest_tag
from ..._kubeadm.versions import has_minor_of, parse_version
from ..._linux.host import Host
from ..state import NodeState

_DISKS = ("/var/lib", "/var/lib/containerd")
FILES = (
    *map(manifest_path, (*COMPONENTS, "etcd")),
    "/etc/default/kubelet",
    "/etc/quorum.kube/kubelet.conf.d/*.conf",
    "/etc/sysconfig/kubelet",
    "/etc/systemd/system/kubelet.service.d/*.conf",
    "/var/lib/kubelet/kubeadm-flags.env",
)
RESOURCES = ",".join(snapshot.RESOURCES.values()) + (
    ",limitranges,resourcequotas,daemonsets.apps,cronjobs.batch,horizontalpodautoscalers.autoscaling,"
    "ingresses.networking.k8s.io,networkpolicies.networking.k8s.io,"
    "mutatingwebhookconfigurations,validatingwebhookconfigurations"
)
CONFIG_MAPS = ("kubeadm-config", "kubelet-config", "kube-proxy")
SETTLE_SECONDS = 60


def read_objects(host: Host) -> list[Any]:
    """Return the objects. The node of an interrupted run gets some time to become Ready."""

    def get(*args: str) -> list[Any]:
        return list_items(partial(kubectl, host), *args)

    host.poll(lambda: all(map(is_ready, filter(has_managed_cordon, get("nodes")))), bool, SETTLE_SECONDS, interval=2)
    config_maps = get("configmaps", *CONFIG_MAPS, "--namespace=kube-system", "--ignore-not-found")
    return [*get(RESOURCES, "--all-namespaces"), *config_maps]


def generate_manifests(host: Host, params: Params, version: str) -> dict[str, str]:
    """Return the manifests that the installed kubeadm generates from the cluster's configuration."""
    tag = manifest_tag(host.read(manifest_path(API_SERVER)))
    if not has_minor_of(tag, parse_version(version)):
        return {}  # An interrupted upgrade has just generated them.
    cluster = {**cluster_configuration(host), "kubernetesVersion": tag}
    return configuration.generate_manifests(host, params["node_name"], cluster, f"{params['bin_dir']}/kubeadm")


def read_stray_manifests(host: Host) -> dict[str, str]:
    """Return the other files that the kubelet reads: all whose name does not start with a dot, whatever the suffix."""
    paths = (path for path in host.glob(manifest_path("*").removesuffix(".yaml")) if path not in FILES)
    return {path: defined_component(text) for path in paths if (text := host.read(path))}


def read_deprecated_apis(host: Host) -> list[dict[str, str]]:
    """Return the deprecated APIs that clients have used since this API server started."""
    metrics = kubectl(host, "get", "--raw=/metrics")
    series = re.findall(r"^apiserver_requested_deprecated_apis\{(.*)\}", metrics, re.MULTILINE)
    return [dict(re.findall(r'(\w+)="([^"]*)"', labels)) for labels in series]


def work(host: Host, params: Params) -> Result:
    binaries = kubernetes_versions(host, params["bin_dir"])
    errors = {component.name: component.error for component in components(host)}
    has_api = errors.get(API_SERVER) == ""
    disks = {path: shutil.disk_usage(host.path(path)) for path in filter(host.exists, _DISKS)}
    fullest = min(disks, key=lambda path: disks[path].free)
    generated = generate_manifests(host, params, binaries["kubeadm"]) if has_api else {}
    objects = read_objects(host) if has_api and params["objects"] else []
    evicted = pods_on(objects, params["drained_nodes"]) if params["drained_nodes"] else []
    # An unmanaged one need not have the source of Kubernetes.
    containerd = host.which("containerd", prefer=[params["bin_dir"]]) or f"{params['bin_dir']}/containerd"
    node = NodeState(
        binaries=binaries,
        files={path: host.read(path) for pattern in FILES for path in host.glob(pattern)},
        edited_flags={name: edited_flags(host.read(manifest_path(name)), text) for name, text in generated.items()},
        errors=errors,
        deprecated_apis=read_deprecated_apis(host) if has_api else [],
        containerd=read_version(host, containerd, "--version"),
        has_cgroup_v2=host.exists("/sys/fs/cgroup/cgroup.controllers"),
        free_bytes=disks[fullest].free,
        disk_bytes=disks[fullest].total,
        disk_path=fullest,
        admission_error=admission_error(host) if has_api and params["objects"] else "",
        generated_manifests=generated,
        kubelet_config=host.read(KUBELET_CONFIG),
        stray_manifests=read_stray_manifests(host),
        dry_runs=try_replacements(host, evicted, objects).to_json() if evicted else "",
    )
    # As text, because Ansible would inspect each of millions of values.
    return {"node": node._asdict(), "objects": safe_json(json.dumps(objects))}
