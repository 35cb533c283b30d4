# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A built-in object as admission sees it: decoded into Go structs, with defaults, and encoded again.

Upstream (1.28 - 1.38): kubernetes `pkg/apis/*/v*/defaults.go`, and the JSON tags in k8s.io/api.
"""

from __future__ import annotations

import re
from base64 import b64encode
from collections.abc import Mapping
from typing import Any, Callable

from ...api.objects import NAMESPACE_NAME, Object, mapping, mappings, text
from ...api.quantity import parse_quantity
from ..schema.check import fields_of

KINDS: Mapping[str, str] = {
    "ClusterRole": "",
    "ClusterRoleBinding": "",
    "ConfigMap": "",
    "CronJob": "",
    "CustomResourceDefinition": "conversion listKind singular",
    "DaemonSet": "",
    "Deployment": "",
    "HorizontalPodAutoscaler": "behavior metrics",
    "Ingress": "",
    "Job": "backoffLimit completions manualSelector podReplacementPolicy selector",
    "Namespace": "finalizers",
    "NetworkPolicy": "",
    "PersistentVolumeClaim": "finalizers",
    "Pod": "enableServiceLinks preemptionPolicy priority",
    "PodDisruptionBudget": "",
    "ReplicaSet": "",
    "Role": "",
    "RoleBinding": "",
    "Secret": "",
    "Service": "clusterIP clusterIPs ipFamilies ipFamilyPolicy sessionAffinityConfig",
    "ServiceAccount": "",
    "StatefulSet": "maxUnavailable persistentVolumeClaimRetentionPolicy",
}
"""The kinds whose defaults are known, each with the names of the fields that are not."""
SET_BY_SERVER = "creationTimestamp divisor generation managedFields resizePolicy resourceVersion status uid"

_MODE = {"defaultMode": 0o644}
_HISTORY = {"revisionHistoryLimit": 10}
_CONTAINER = {"resources": {}, "terminationMessagePath": "/dev/termination-log", "terminationMessagePolicy": "File"}
_DEFAULTS: Mapping[str, Object] = {
    "AzureDiskVolumeSource": {"cachingMode": "ReadWrite", "fsType": "ext4", "kind": "Shared", "readOnly": False},
    "ConfigMapVolumeSource": _MODE,
    "Container": _CONTAINER,
    "ContainerPort": {"protocol": "TCP"},
    "CronJobSpec": {
        "concurrencyPolicy": "Allow",
        "failedJobsHistoryLimit": 1,
        "successfulJobsHistoryLimit": 3,
        "suspend": False,
    },
    "DaemonSetSpec": {**_HISTORY, "updateStrategy": {}},
    "DeploymentSpec": {**_HISTORY, "progressDeadlineSeconds": 600, "replicas": 1, "strategy": {}},
    "DownwardAPIVolumeSource": _MODE,
    "GRPCAction": {"service": ""},
    "HTTPGetAction": {"path": "/", "scheme": "HTTP"},
    "HorizontalPodAutoscalerSpec": {"minReplicas": 1},
    "HostPathVolumeSource": {"type": ""},
    "ISCSIVolumeSource": {"iscsiInterface": "default"},
    "JobTemplateSpec": {"metadata": {}},
    "Namespace": {"spec": {}},
    "NetworkPolicyPort": {"protocol": "TCP"},
    "ObjectFieldSelector": {"apiVersion": "v1"},
    "PersistentVolumeClaim": {"apiVersion": "v1", "kind": "PersistentVolumeClaim"},
    "PersistentVolumeClaimSpec": {"volumeMode": "Filesystem"},
    "PodSpec": {
        "dnsPolicy": "ClusterFirst",
        "restartPolicy": "Always",
        "schedulerName": "default-scheduler",
        "securityContext": {},
        "terminationGracePeriodSeconds": 30,
    },
    "PodTemplateSpec": {"metadata": {}},
    "Probe": {"failureThreshold": 3, "periodSeconds": 10, "successThreshold": 1, "timeoutSeconds": 1},
    "ProjectedVolumeSource": _MODE,
    "RBDVolumeSource": {"keyring": "/etc/ceph/keyring", "pool": "rbd", "user": "admin"},
    "ReplicaSetSpec": {"replicas": 1},
    "RoleRef": {"apiGroup": "rbac.authorization.k8s.io"},
    "RollingUpdateDaemonSet": {"maxSurge": 0, "maxUnavailable": 1},
    "RollingUpdateDeployment": {"maxSurge": "25%", "maxUnavailable": "25%"},
    "RollingUpdateStatefulSetStrategy": {"partition": 0},
    "ScaleIOVolumeSource": {"fsType": "xfs", "storageMode": "ThinProvisioned"},
    "Secret": {"type": "Opaque"},
    "SecretVolumeSource": _MODE,
    "ServiceAccountTokenProjection": {"expirationSeconds": 3600},
    "ServicePort": {"protocol": "TCP"},
    "ServiceSpec": {"sessionAffinity": "None", "type": "ClusterIP"},
    "StatefulSetSpec": {
        **_HISTORY,
        "podManagementPolicy": "OrderedReady",
        "replicas": 1,
        "serviceName": "",
        "updateStrategy": {},
    },
}
# These are no pointers, so false and 0 are the same as no value.
_OMITTED_IF_ZERO = frozenset(["hostIPC", "hostNetwork", "hostPID", "hostPort", "initialDelaySeconds"]).union(
    ["failureThreshold", "minReadySeconds", "nodePort", "paused", "periodSeconds", "publishNotReadyAddresses"],
    ["readOnly", "stdin", "stdinOnce", "successThreshold", "targetPort", "timeoutSeconds", "tty"],
)
_IMAGE = re.compile(r"([-\w.]+(:\d+)?/)?[a-z0-9][-a-z0-9._/]*(:(?P<tag>\w[-\w.]*))?(?P<digest>@\w+:\w+)?", re.ASCII)
_KEPT_IF_EMPTY = ("ingressClassName", "runtimeClassName", "storageClassName")


def as_decoded(value: Any, type_code: str) -> Any:
    """Return a copy with defaults and canonical quantities, and without unknown and empty fields.

    The value must have the type, a code of `schema/check.py`.
    """
    if type_code[0] == "[":
        return [as_decoded(item, type_code[1:]) for item in value]
    if type_code[0] == "{":
        return {key: as_decoded(item, type_code[1:]) for key, item in value.items()}
    if type_code == "q":
        return parse_quantity(value or 0).rounded_to_milli().canonical()
    if not type_code[0].isupper():
        return "" if value is None else value
    types = fields_of(type_code)
    fields = {name: each for name, each in mapping(value).items() if name in types and _is_set(name, each, types[name])}
    fields = {**_DEFAULTS.get(type_code, {}), **fields}
    if type_code in _DERIVED:
        fields = {**_DERIVED[type_code](fields), **fields}
    return {name: as_decoded(each, types[name]) for name, each in _completed(type_code, fields).items()}


def _is_set(name: str, value: Any, type_code: str) -> bool:
    if value is None or value == "":
        return value == "" and name in _KEPT_IF_EMPTY
    return bool(value) or not (name in _OMITTED_IF_ZERO or type_code[0] in "[{")


def _completed(type_name: str, fields: dict[str, Any]) -> Object:
    if type_name == "Secret" and (plain := fields.pop("stringData", None)):
        encoded = {key: b64encode(text(each).encode(errors="replace")).decode() for key, each in plain.items()}
        fields["data"] = {**fields.get("data", {}), **encoded}
    elif type_name == "Namespace" and (name := fields.get("metadata", {}).get("name")):
        labels = {**mapping(fields["metadata"].get("labels")), NAMESPACE_NAME: name}
        fields["metadata"] = {**fields["metadata"], "labels": labels}
    elif type_name == "PodSpec" and (name := fields.get("serviceAccountName") or fields.get("serviceAccount")):
        fields.update(serviceAccount=name, serviceAccountName=name)
    elif type_name == "Job":
        once = {"completionMode": "NonIndexed", "parallelism": 1, "suspend": False}
        fields["spec"] = {**once, **{key: each for key, each in fields.get("spec", {}).items() if each is not None}}
    return fields


def _pull_policy(container: Object) -> Object:
    """An image that cannot be parsed has no tag, not even the default `latest`."""
    image = _IMAGE.fullmatch(text(container.get("image")))
    is_latest = image and (image["tag"] == "latest" or not (image["tag"] or image["digest"]))
    return {"imagePullPolicy": "Always" if is_latest else "IfNotPresent"}


def _strategy(strategy: Object) -> Object:
    return (
        {}
        if strategy.get("type", "RollingUpdate") != "RollingUpdate"
        else {"type": "RollingUpdate", "rollingUpdate": {}}
    )


def _service(spec: Object) -> Object:
    is_external = spec["type"] in ("LoadBalancer", "NodePort") or (
        spec["type"] == "ClusterIP" and "externalIPs" in spec
    )
    return {
        **({"allocateLoadBalancerNodePorts": True} if spec["type"] == "LoadBalancer" else {}),
        **({"externalTrafficPolicy": "Cluster"} if is_external else {}),
        **({"internalTrafficPolicy": "Cluster"} if spec["type"] != "ExternalName" else {}),
    }


_DERIVED: Mapping[str, Callable[[Object], Object]] = {
    "Container": _pull_policy,
    "DaemonSetUpdateStrategy": _strategy,
    "DeploymentStrategy": _strategy,
    "NetworkPolicySpec": lambda spec: {
        "podSelector": {},
        "policyTypes": ["Ingress", "Egress"] if list(mappings(spec.get("egress"))) else ["Ingress"],
    },
    "ServicePort": lambda port: {"targetPort": port.get("port", 0)},
    "ServiceSpec": _service,
    "StatefulSetUpdateStrategy": lambda strategy: {} if "type" in strategy else _strategy(strategy),
    "Subject": lambda each: {"apiGroup": "rbac.authorization.k8s.io"} if each.get("kind") in ("Group", "User") else {},
    "Volume": lambda volume: {} if len(volume) > 1 else {"emptyDir": {}},
}
