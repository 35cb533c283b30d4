# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The objects of metrics-server. Its flags and permissions are those that sigs.k8s.io/metrics-server 0.9 documents."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Mapping
from typing import Any, Optional

from .._base.minors import DEFAULT, metrics_server_version
from .placement import control_plane_affinity, control_plane_tolerations

Object = Mapping[str, Any]

NAME = "metrics-server"
API_SERVICE = "v1beta1.metrics.k8s.io"
SELECTOR = {"k8s-app": NAME}

_MANAGED = {"app.kubernetes.io/managed-by": "quorum.kube"}
_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"
_CHECKSUM = "quorum.kube/checksum"
_PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution"
_SECRET = f"{NAME}-tls"
_RBAC = "rbac.authorization.k8s.io"
_READ = ["get", "list", "watch"]


def image(cluster: Object, kubernetes: str = "") -> str:
    """Return the image for a ClusterConfiguration and a Kubernetes version, by default that of the collection.

    Another repository has no subdirectory, as for CoreDNS.
    """
    major, minor = map(int, (kubernetes or DEFAULT).split(".")[:2])
    name = f"{NAME}:{metrics_server_version((major, minor))}"
    repository = cluster.get("imageRepository") or "registry.k8s.io"
    return f"{repository}/{NAME}/{name}" if repository == "registry.k8s.io" else f"{repository}/{name}"


def objects(cluster: Object, tls: Mapping[str, str], reference: str = "") -> list[Object]:
    """Return all objects for a ClusterConfiguration. `tls` is the data of the Secret. The APIService comes last.

    `reference` replaces the image's name, to add its digest.
    """
    scrape = [
        {"apiGroups": [""], "resources": ["nodes/metrics"], "verbs": ["get"]},
        {"apiGroups": [""], "resources": ["nodes", "pods"], "verbs": _READ},
    ]
    read = [{"apiGroups": ["metrics.k8s.io"], "resources": ["nodes", "pods"], "verbs": _READ}]
    # The roles edit and admin include view.
    for_viewers = {f"{_RBAC}/aggregate-to-view": "true"}
    service = {"selector": SELECTOR, "ports": [{"name": "https", "port": 443, "targetPort": "https"}]}
    api = {
        "group": "metrics.k8s.io",
        "version": "v1beta1",
        "groupPriorityMinimum": 100,
        "versionPriority": 100,
        "service": {"name": NAME, "namespace": "kube-system"},
        # Any node can join the Service with a mirror pod. If it could serve this API's discovery, it would declare
        # the category "nodes" or "configmap", and so choose what `kubectl get` returns to an administrator.
        "caBundle": tls.get("ca.crt", ""),
    }
    return [
        _object("v1", "ServiceAccount", NAME),
        _object(f"{_RBAC}/v1", "ClusterRole", f"system:{NAME}", rules=scrape),
        _object(f"{_RBAC}/v1", "ClusterRole", "system:aggregated-metrics-reader", for_viewers, rules=read),
        _binding(f"system:{NAME}", "ClusterRole", f"system:{NAME}"),
        _binding(f"{NAME}:system:auth-delegator", "ClusterRole", "system:auth-delegator"),
        _binding(f"{NAME}-auth-reader", "Role", "extension-apiserver-authentication-reader"),
        _object("v1", "Secret", _SECRET, type="kubernetes.io/tls", data=tls),
        _object("v1", "Service", NAME, spec=service),
        _object("apps/v1", "Deployment", NAME, spec=_deployment(reference or image(cluster))),
        _object("apiregistration.k8s.io/v1", "APIService", API_SERVICE, spec=api),
    ]


def is_managed(item: Object) -> bool:
    """Return whether an object is the collection's. `kubectl apply` of another manifest keeps its label."""
    metadata = item["metadata"]
    return _MANAGED.items() <= metadata.get("labels", {}).items() and _APPLIED not in metadata.get("annotations", {})


def checksum(item: Object) -> str:
    """Return what identifies the version of an object. Manual changes, such as larger requests, do not affect it."""
    return str(item["metadata"].get("annotations", {}).get(_CHECKSUM))


def _object(api_version: str, kind: str, name: str, labels: Optional[Object] = None, **fields: Any) -> Object:
    labels = labels or SELECTOR
    digest = hashlib.sha256(json.dumps([kind, name, labels, fields], sort_keys=True).encode()).hexdigest()[:16]
    metadata = {"name": name, "labels": {**labels, **_MANAGED}, "annotations": {_CHECKSUM: digest}}
    namespace = {} if kind.startswith(("APIService", "Cluster")) else {"namespace": "kube-system"}
    return {"apiVersion": api_version, "kind": kind, "metadata": {**metadata, **namespace}, **fields}


def _binding(name: str, kind: str, role: str) -> Object:
    subjects = [{"kind": "ServiceAccount", "name": NAME, "namespace": "kube-system"}]
    reference = {"apiGroup": _RBAC, "kind": kind, "name": role}
    return _object(f"{_RBAC}/v1", f"{kind}Binding", name, roleRef=reference, subjects=subjects)


def _deployment(image_name: str) -> Object:
    container = {
        "name": NAME,
        "image": image_name,
        # Without --kubelet-insecure-tls, it verifies the kubelets with the cluster CA.
        "args": [
            "--tls-cert-file=/tls/tls.crt",
            "--tls-private-key-file=/tls/tls.key",
            "--secure-port=10250",
            "--kubelet-preferred-address-types=InternalIP",
            "--kubelet-use-node-status-port",
            "--metric-resolution=15s",
        ],
        "ports": [{"name": "https", "containerPort": 10250}],
        "resources": {"requests": {"cpu": "100m", "memory": "200Mi"}},  # enough for 100 nodes
        "readinessProbe": {"httpGet": {"path": "/readyz", "port": "https", "scheme": "HTTPS"}, "periodSeconds": 5},
        "livenessProbe": {"httpGet": {"path": "/livez", "port": "https", "scheme": "HTTPS"}, "failureThreshold": 6},
        "securityContext": {
            "allowPrivilegeEscalation": False,
            "capabilities": {"drop": ["ALL"]},
            "readOnlyRootFilesystem": True,
            "runAsNonRoot": True,
            "runAsUser": 1000,
            "seccompProfile": {"type": "RuntimeDefault"},
        },
        "volumeMounts": [{"name": "tls", "mountPath": "/tls", "readOnly": True}],
    }
    other_node = {"labelSelector": {"matchLabels": SELECTOR}, "topologyKey": "kubernetes.io/hostname"}
    pod = {
        "serviceAccountName": NAME,
        "priorityClassName": "system-cluster-critical",
        "tolerations": control_plane_tolerations(),
        "affinity": {
            "nodeAffinity": control_plane_affinity(),  # The pod's node can read its key.
            "podAntiAffinity": {_PREFERRED: [{"weight": 100, "podAffinityTerm": other_node}]},
        },
        "containers": [container],
        "volumes": [{"name": "tls", "secret": {"secretName": _SECRET}}],
    }
    template = {"metadata": {"labels": SELECTOR}, "spec": pod}
    return {"replicas": 2, "selector": {"matchLabels": SELECTOR}, "template": template}
