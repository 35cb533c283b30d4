# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Updates and claims with their outcomes. tests/kubernetes/test_controllers.py runs them on the real controllers."""

from __future__ import annotations

from typing import Any, NamedTuple

Manifest = dict[str, Any]
HOSTNAME = "kubernetes.io/hostname"


def resource(api_version: str, kind: str, name: str, **fields: Any) -> Manifest:
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": name}, **fields}


def node(name: str, **labels: str) -> Manifest:
    """Return a node with 4 CPUs."""
    metadata = {"name": name, "labels": {HOSTNAME: name, **labels}}
    return resource("v1", "Node", name, metadata=metadata, status={"allocatable": {"cpu": "4", "pods": "110"}})


def app(replicas: int | None = 1, cpu: str = "1", name: str = "web", kind: str = "Deployment", **more: Any) -> Manifest:
    """Return a workload. `pod` and `container` add to the template, `rolling` is its rollingUpdate."""
    container = {"name": "c", "image": "app:2", "resources": {"requests": {"cpu": cpu}}, **more.get("container", {})}
    template = {"metadata": {"labels": {"app": name}}, "spec": {"containers": [container], **more.get("pod", {})}}
    spec: Manifest = {"selector": {"matchLabels": {"app": name}}, "template": template}
    if replicas is not None and kind != "DaemonSet":
        spec["replicas"] = replicas
    if "rolling" in more:
        spec["strategy" if kind == "Deployment" else "updateStrategy"] = {"rollingUpdate": more["rolling"]}
    return resource("apps/v1", kind, name, spec=spec)


def old(*args: Any, **more: Any) -> Manifest:
    """Return `app` with the previous image."""
    return app(*args, **{**more, "container": {**more.get("container", {}), "image": "app:1"}})


def pod_of(workload: Manifest, number: int, on: str = "n1", waiting: str = "") -> Manifest:
    """Return a pod of a workload. It is ready unless its container has a reason for `waiting`."""
    name, template = workload["metadata"]["name"], workload["spec"]["template"]
    owner = {"kind": workload["kind"], "name": name, "controller": True}
    metadata = {**template["metadata"], "name": f"{name}-{number}", "ownerReferences": [owner]}
    status: Manifest = {"phase": "Running", "conditions": [{"type": "Ready", "status": str(not waiting)}]}
    if waiting:
        status["containerStatuses"] = [{"name": "c", "state": {"waiting": {"reason": waiting}}}]
    return resource("v1", "Pod", name, metadata=metadata, spec={**template["spec"], "nodeName": on}, status=status)


def quota(**hard: str) -> Manifest:
    return resource("v1", "ResourceQuota", "team", spec={"hard": hard})


def claim(name: str = "data", size: str = "1Gi", **spec: Any) -> Manifest:
    defaults = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": size}}}
    return resource("v1", "PersistentVolumeClaim", name, spec={**defaults, **spec})


def volume(name: str = "disk", **spec: Any) -> Manifest:
    source = {"csi": {"driver": "disk.example.com", "volumeHandle": name}}
    defaults = {"accessModes": ["ReadWriteOnce"], "capacity": {"storage": "1Gi"}, **source}
    return resource("v1", "PersistentVolume", name, spec={**defaults, **spec})


def storage_class(name: str, provisioner: str = "kubernetes.io/no-provisioner", **fields: Any) -> Manifest:
    return resource("storage.k8s.io/v1", "StorageClass", name, provisioner=provisioner, **fields)


class Update(NamedTuple):
    """What runs on one node, the release, and the rule of its only error, if it fails."""

    before: list[Manifest]
    release: list[Manifest]
    error: str = ""


PORT = {"ports": [{"containerPort": 80, "hostPort": 80}]}
SURGE, ONE_DOWN = {"maxSurge": 1, "maxUnavailable": 0}, {"maxSurge": 0, "maxUnavailable": 1}
UPDATES = {
    "quota-for-a-surge-pod": Update([quota(pods="4"), old(3)], [app(3)]),
    "no-quota-for-a-surge-pod": Update([quota(pods="3"), old(3)], [app(3)], "rollout-exceeds-quota"),
    "quota-without-surge": Update([quota(pods="3"), old(3)], [app(3, rolling=ONE_DOWN)]),
    "unchanged-in-a-full-quota": Update([quota(pods="3"), app(3)], [app(3)]),
    "others-use-the-quota": Update(
        [quota(pods="3"), old(1, "500m"), old(name="db")], [app(3, "500m")], "quota-exceeded"
    ),
    "quota-in-the-release": Update(
        [quota(pods="2"), old(), old(name="db")], [quota(pods="2"), app()], "rollout-exceeds-quota"
    ),
    "quota-with-a-larger-old-pod": Update([quota(cpu="2500m"), old(1, "2")], [app(1, "1")], "rollout-exceeds-quota"),
    "quota-with-a-smaller-old-pod": Update([quota(cpu="3"), old(1, "1")], [app(1, "2")]),
    "both-shrink-in-a-full-quota": Update(
        [quota(cpu="2"), old(), old(name="db")], [app(1, "500m"), app(1, "500m", "db")], "rollout-exceeds-quota"
    ),
    "one-frees-the-quota-for-the-other": Update(
        [quota(cpu="2"), old(), old(name="db")], [app(1, "500m"), app(1, "500m", "db", rolling=ONE_DOWN)]
    ),
    "both-take-turns-in-the-quota": Update([quota(pods="3"), old(), old(name="db")], [app(), app(name="db")]),
    "stateful-set-in-a-lowered-quota": Update(
        [quota(cpu="3"), old(3, kind="StatefulSet")],
        [quota(cpu="2"), app(3, "500m", kind="StatefulSet")],
        "rollout-exceeds-quota",
    ),
    "more-and-smaller-pods": Update(
        [quota(cpu="3"), old(1, "2")], [app(3, "500m", rolling={"maxSurge": 1, "maxUnavailable": 3})]
    ),
    "no-share-of-a-lowered-quota": Update(
        [quota(cpu="3"), old(1, "0"), old(1, "2", "db")], [quota(cpu="1"), app(1, "0")]
    ),
    "quota-with-a-daemon-set-surge": Update(
        [quota(pods="1"), old(kind="DaemonSet")], [app(kind="DaemonSet", rolling=SURGE)], "rollout-exceeds-quota"
    ),
    "daemon-set-host-port-with-surge": Update(
        [old(kind="DaemonSet", container=PORT)],
        [app(kind="DaemonSet", container=PORT, rolling=SURGE)],
        "rollout-needs-free-domain",
    ),
    "daemon-set-host-port-without-surge": Update(
        [old(kind="DaemonSet", container=PORT)], [app(kind="DaemonSet", container=PORT)]
    ),
    "replicas-stay": Update([old(3)], [app(1, "2", "batch"), app(None)], "unschedulable"),
    "scaling-down-frees-room": Update([app(3)], [app(1, "3", "batch"), app(1)]),
    "full-node": Update([old(1, "3")], [app(1, "3")], "rollout-stuck"),
    "unchanged-on-a-full-node": Update([app(1, "3")], [app(1, "3000m")]),
    "one-unavailable": Update([old(4)], [app(4)]),
    "larger-old-pod": Update([old(1, "3500m")], [app(1, "1")], "rollout-stuck"),
    "smaller-old-pod": Update([old(1, "1")], [app(1, "3")]),
    "shrinking-frees-room": Update([old(1, "3")], [app(1, "3", "batch"), app(1, "1")]),
    "others-of-the-release": Update([old(1, "2"), app(name="db")], [app(1, "2"), app(name="db")], "rollout-stuck"),
    "host-port": Update([old(container=PORT)], [app(container=PORT)], "rollout-stuck"),
    "stateful-set": Update([old(2, "2", kind="StatefulSet")], [app(2, "2", kind="StatefulSet")]),
}

DEFAULT_CLASS = storage_class(
    "standard", metadata={"name": "standard", "annotations": {"storageclass.kubernetes.io/is-default-class": "true"}}
)


def binding(name: str, of_volume: Manifest, named: bool = True, **of_claim: Any) -> list[Manifest]:
    """Return a class, a volume and a claim, all with the same name."""
    spec = {"storageClassName": name, **({"volumeName": name} if named else {}), **of_claim}
    return [storage_class(name), volume(name, **{"storageClassName": name, **of_volume}), claim(name, **spec)]


# In a cluster with DEFAULT_CLASS: the objects, and why the claim does not bind.
BINDINGS = [
    (binding("named", {}), ""),
    (binding("matching", {}, named=False), ""),
    (binding("empty-class", {"storageClassName": ""}, storageClassName=""), ""),
    (binding("class-without-object", {"storageClassName": "manual"}, named=False, storageClassName="manual"), ""),
    (binding("reserved", {"claimRef": {"namespace": "default", "name": "reserved"}}, size="2Gi"), ""),
    (binding("default-class", {"storageClassName": ""}, storageClassName=None), "storageClassName does not match"),
    (binding("small", {}, size="2Gi"), "requested PV is too small"),
    (binding("block", {"volumeMode": "Block"}), "incompatible volumeMode"),
    (binding("shared", {}, accessModes=["ReadWriteMany"]), "incompatible accessMode"),
    (binding("attributes", {}, volumeAttributesClassName="fast"), "volumeAttributesClassName does not match"),
    (binding("taken", {"claimRef": {"namespace": "default", "name": "other"}}), "already bound to a different claim"),
    (binding("released", {"claimRef": {"namespace": "default", "name": "released", "uid": "1"}}), "already bound"),
    (binding("no-volume", {}, volumeName="other"), 'volume "other" does not exist'),
    (binding("no-class", {}, named=False, storageClassName="fast"), "StorageClass fast does not exist"),
    (binding("selector", {}, named=False, selector={"matchLabels": {"a": "b"}}), "no available volume matches"),
    (binding("large", {}, named=False, size="2Gi", storageClassName=""), "no storage class is set"),
]
