# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Start a pod on the path that a user's next pod takes. A static pod and a dry run each skip most of that path.

A copy of the node's CoreDNS needs no further image. It becomes ready only through the controllers, admission, the
scheduler and the kubelet, and once it has reached the API's Service with its token and kube-root-ca.crt.
That pod is pinned and tolerates everything, so a second, plain one shows that the scheduler finds a node by itself.
"""

from __future__ import annotations

import re
from contextlib import suppress
from typing import Any, Optional

from ..._base.crash_log import MAX_LENGTH
from ..._base.host.timeouts import IF_SLOW, duration, scaled
from ..._base.log_text import excerpt
from ..._kubeadm.host.kubectl import create_raw, get_raw, kubectl
from ..._kubeadm.host.pods import running_pods
from ..._linux.host import Host
from ..checks import pressures

_LABEL = "quorum.kube/check"
_SYSTEM = "namespaces/kube-system"
_LIFETIME_SECONDS = 180
_ADDED_VOLUME = "kube-api-access-"  # Admission adds it for the token.
_FREE_PODS = 5  # All control plane nodes can check at once.
# CoreDNS logs the errors of its API client at the level INFO, and those of the Corefile without one.
_LOGGED_ERROR = re.compile(r"^\S+ std\w+ F (.*(?:\[FATAL\]|[Ff]ailed to |Error during parsing).*)", re.MULTILINE)
# What kube-scheduler says about nodes that tenants have cordoned or filled (pkg/scheduler/framework/plugins, 1.34).
_ANTI_AFFINITY = "existing pods anti-affinity"
_OF_TENANTS = ("were unschedulable", "Too many pods", "Insufficient ", _ANTI_AFFINITY)


class Workload:
    """A Deployment on this control plane node, and a plain one.

    Call `error` until it returns "" or `seconds` have passed, and then `delete`.
    """

    def __init__(self, host: Host, node_name: str, name: str, seconds: float) -> None:
        self._host, self._node_name, self._name = host, node_name, name
        self._wait = duration(seconds)
        self._exists = self._has_started = False
        self._plain_name = f"{name}-plain"
        self._plain_spec: dict[str, Any] = {}
        self._owner: dict[str, str] = {}
        self._awaits_plain_pod: Optional[bool] = None

    def error(self) -> str:
        """Return why the pod is not ready. If the node cannot take it, warn and return "". Raise OSError."""
        if not self._exists:
            model = self._running_coredns()
            if model is None:
                return self._skip("no CoreDNS pod runs on it that the test could copy")
            if reason := self._obstacle():
                return self._skip(reason)
            self._create(model["spec"])
        pods = self._list("/api/v1", "pods", f"labelSelector={_LABEL}={self._name}")
        # The plain pod comes second, so that it cannot take the last place on this node.
        if self._awaits_plain_pod is None and any(pod["spec"].get("nodeName") for pod in pods):
            self._create_plain_pod()
        if any(_condition(pod, "Ready").get("status") == "True" for pod in pods):
            self._has_started = False
            return self._plain_pod_error() if self._awaits_plain_pod else ""
        if any(pod["status"].get("phase") == "Failed" for pod in pods) and (reason := self._obstacle()):
            return self._skip(reason)
        if any(_ANTI_AFFINITY in _reported_error(pod) for pod in pods):  # It can cover all nodes, and all namespaces.
            return self._skip("the anti-affinity of another pod keeps new pods away")
        self._has_started = any(pod["status"].get("phase") == "Running" for pod in pods)
        return f"a new Deployment gets no ready pod within {self._wait}: {self._evidence(self._name, pods)}"

    def is_excused(self) -> bool:
        """After the last error, warn and return True if it says nothing about the cluster's settings."""
        with suppress(OSError, ValueError, LookupError):
            reason = self._obstacle()
            if self._has_started and self._list("/apis/networking.k8s.io/v1", "networkpolicies", "limit=1"):
                reason = "a NetworkPolicy in kube-system may keep the pod from the API"
            if reason:
                self._skip(reason)
                return True
        return False

    def delete(self) -> None:
        """Delete each object, because the garbage collector may be what does not work."""
        selector = f"--selector={_LABEL} in ({self._name},{self._plain_name})"
        flags = ("--namespace=kube-system", selector, "--request-timeout=10s")
        with suppress(OSError):
            kubectl(self._host, "delete", "deployments,replicasets,pods,jobs", *flags, "--wait=false")

    def _skip(self, reason: str) -> str:
        skipped = f"skipped the check workload, which starts a test pod on {self._node_name}"
        self._host.warn(f"{skipped}, because {reason}; this is no error, and the other checks still run")
        return ""

    def _list(self, api: str, resource: str, query: str) -> list[Any]:
        return list(get_raw(self._host, f"{api}/{_SYSTEM}/{resource}?{query}")["items"])

    def _running_coredns(self) -> Optional[Any]:
        fields = f"spec.nodeName={self._node_name},status.phase=Running,spec.serviceAccountName=coredns"
        pods = self._list("/api/v1", "pods", f"labelSelector=k8s-app=kube-dns&fieldSelector={fields}")
        return next((pod for pod in pods if not pod["spec"].get("hostNetwork")), None)

    def _obstacle(self) -> str:
        """Tenants can cause these. The pod requests nothing, so it fits on any other node without preemption."""
        node = get_raw(self._host, f"/api/v1/nodes/{self._node_name}")
        if found := pressures(node):
            return f"it reports {', '.join(found)}"
        others = [pod for pod in running_pods(self._host) if not pod.name.startswith(f"kube-system/{self._name}-")]
        return "it runs maxPods pods" if len(others) >= _max_pods(node) else ""

    def _create(self, model: dict[str, Any]) -> None:
        """The owner is a Job without pods that expires, so the cluster itself cleans up after a killed run."""
        self.delete()
        labels, pod = {_LABEL: self._name}, _pod_spec(model, self._node_name)
        metadata = {"generateName": f"{self._name}-", "labels": labels}
        timer = {
            "parallelism": 0,
            "activeDeadlineSeconds": int(scaled(_LIFETIME_SECONDS)),
            "ttlSecondsAfterFinished": 0,
            "template": {"spec": {**pod, "restartPolicy": "Never"}},
        }
        job = create_raw(self._host, f"/apis/batch/v1/{_SYSTEM}/jobs", {"metadata": metadata, "spec": timer})
        self._owner = {
            "apiVersion": "batch/v1",
            "kind": "Job",
            **{key: job["metadata"][key] for key in ("name", "uid")},
        }
        self._plain_spec = _plain_pod_spec(pod, self._plain_name)
        self._create_deployment(self._name, pod)
        self._exists = True

    def _create_deployment(self, name: str, pod: dict[str, Any]) -> None:
        labels = {_LABEL: name}
        deployment = {
            "metadata": {"generateName": f"{name}-", "labels": labels, "ownerReferences": [self._owner]},
            "spec": {"selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels}, "spec": pod}},
        }
        create_raw(self._host, f"/apis/apps/v1/{_SYSTEM}/deployments", deployment)

    def _create_plain_pod(self) -> None:
        has_room = self._has_room()
        if has_room:
            self._create_deployment(self._plain_name, self._plain_spec)
        self._awaits_plain_pod = has_room

    def _has_room(self) -> bool:
        """Return whether one of the first nodes without a taint has room. Otherwise, a pod could preempt another."""
        nodes = get_raw(self._host, "/api/v1/nodes?limit=200")["items"]
        for node in list(filter(_is_open, nodes))[:3]:
            fields = f"spec.nodeName={node['metadata']['name']},status.phase!=Succeeded,status.phase!=Failed"
            pods = get_raw(self._host, f"/api/v1/pods?fieldSelector={fields}")["items"]
            if len(pods) + _FREE_PODS <= _max_pods(node):
                return True
        return False

    def _plain_pod_error(self) -> str:
        pods = self._list("/api/v1", "pods", f"labelSelector={_LABEL}={self._plain_name}")
        if any(pod["spec"].get("nodeName") for pod in pods):
            return ""
        cause = self._evidence(self._plain_name, pods)
        if any(reason in cause for reason in _OF_TENANTS) or not self._has_room():
            self._host.warn("nothing has checked that a plain pod gets a node, because nodes are cordoned or full")
            return ""
        return f"a new Deployment without tolerations or affinity gets no node within {self._wait}: {cause}"

    def _evidence(self, name: str, pods: list[Any]) -> str:
        """Quote an error about the pod of a Deployment. Without one, say how far the pod has come."""
        if not pods:
            replica_sets = self._list("/apis/apps/v1", "replicasets", f"labelSelector={_LABEL}={name}")
            refusal = _condition(replica_sets[0], "ReplicaFailure").get("message") if replica_sets else ""
            return refusal or f"it has no pod yet; see the log of kube-controller-manager; {IF_SLOW}"
        pod = pods[0]
        paths = self._host.glob(f"/var/log/pods/kube-system_{pod['metadata']['name']}_*/*/*.log")
        if errors := _LOGGED_ERROR.findall("".join(map(self._host.read, paths))):
            return f"the log of its CoreDNS has: {excerpt(errors[-1], MAX_LENGTH)}"
        return _reported_error(pod) or f"{_progress(pod)}; {IF_SLOW}"


def _pod_spec(model: dict[str, Any], node_name: str) -> dict[str, Any]:
    """Leave out what admission has added to the model, its priority, its requests and its host ports."""

    def without_token(entries: list[Any]) -> list[Any]:
        return [entry for entry in entries if not entry["name"].startswith(_ADDED_VOLUME)]

    source = model["containers"][0]
    container = {
        **{key: source[key] for key in ("name", "image", "command", "args", "env", "securityContext") if key in source},
        "imagePullPolicy": "IfNotPresent",
        "ports": [{**port, "hostPort": 0} for port in source.get("ports", ())],
        "resources": {**source.get("resources", {}), "requests": {"cpu": "0", "memory": "0"}},
        "volumeMounts": without_token(source.get("volumeMounts", [])),
    }
    if "readinessProbe" in source:
        container["readinessProbe"] = {**source["readinessProbe"], "initialDelaySeconds": 0, "periodSeconds": 1}
    on_the_node = {"matchFields": [{"key": "metadata.name", "operator": "In", "values": [node_name]}]}
    kept = ("dnsConfig", "dnsPolicy", "imagePullSecrets", "securityContext", "serviceAccountName")
    return {
        **{key: model[key] for key in kept if key in model},
        "affinity": {
            "nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [on_the_node]}}
        },
        "containers": [container],
        "terminationGracePeriodSeconds": 0,
        "tolerations": [{"operator": "Exists"}],
        "volumes": without_token(model.get("volumes", [])),
    }


def _plain_pod_spec(pinned: dict[str, Any], name: str) -> dict[str, Any]:
    """The kubelet waits for a Secret that does not exist, so it pulls no image and creates no sandbox."""
    spec = {key: value for key, value in pinned.items() if key not in ("affinity", "tolerations")}
    container = {**spec["containers"][0], "volumeMounts": [{"name": "missing", "mountPath": "/missing"}]}
    return {**spec, "containers": [container], "volumes": [{"name": "missing", "secret": {"secretName": name}}]}


def _is_open(node: Any) -> bool:
    effects = {taint["effect"] for taint in node["spec"].get("taints", ())}
    is_ready = _condition(node, "Ready").get("status") == "True"
    return is_ready and not node["spec"].get("unschedulable") and effects <= {"PreferNoSchedule"}


def _max_pods(node: Any) -> int:
    return int(node["status"]["allocatable"]["pods"].replace("k", "000"))  # The API writes 1000 as 1k.


def _condition(item: Any, name: str) -> dict[str, str]:
    return next((entry for entry in item["status"].get("conditions", ()) if entry["type"] == name), {})


def _reported_error(pod: Any) -> str:
    """Return the error that kube-scheduler or the kubelet has written into the status of a pod, or ""."""
    if not pod["spec"].get("nodeName"):
        return _condition(pod, "PodScheduled").get("message", "")
    for container in pod["status"].get("containerStatuses", ()):
        if container["restartCount"]:
            return "its CoreDNS has exited"
        waiting = container["state"].get("waiting")
        if waiting and waiting.get("reason") != "ContainerCreating":
            return ": ".join(waiting[key] for key in ("reason", "message") if key in waiting)
    return str(pod["status"].get("message", ""))


def _progress(pod: Any) -> str:
    if not pod["spec"].get("nodeName"):
        return "the pod has no node yet; see the log of kube-scheduler"
    if pod["status"].get("phase") == "Running":
        return "the pod runs, but is not ready yet"
    return "the pod has not started yet; see journalctl --unit=kubelet"
