# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Short ways to write nodes, pods and predictions."""

from __future__ import annotations

from typing import Any

from ansible_collections.quorum.kube.plugins.module_utils._kube.api.documents import Document
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import parse_feature_gates
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.workloads import pod_templates
from ansible_collections.quorum.kube.plugins.module_utils._kube.results.schedule import predict_each
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.cluster.node_set import node_numbers
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.cluster.snapshot import Snapshot
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.results.scheduler import Scheduler
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.scoring import scores_by_node

Manifest = dict[str, Any]

HOSTNAME, ZONE = "kubernetes.io/hostname", "topology.kubernetes.io/zone"
AMPLE = {"cpu": "64", "memory": "256Gi", "ephemeral-storage": "1Ti", "pods": "110"}


def node(
    name: str, *, labels: dict[str, str] | None = None, taints: Any = (), cordoned: bool = False, **offer: str
) -> Manifest:
    """A node with ample room unless its offer is given; `cpu="2", memory="4Gi"` and the like."""
    allocatable = {"pods": "110", **offer} if offer else AMPLE
    spec: Manifest = {"taints": [taint(text) for text in taints]} if taints else {}
    if cordoned:
        spec["unschedulable"] = True
    return {
        "apiVersion": "v1",
        "kind": "Node",
        "metadata": {"name": name, "labels": labels or {}},
        "spec": spec,
        "status": {"allocatable": allocatable},
    }


def taint(text: str) -> Manifest:
    """`key=value:Effect`, as kubectl writes it."""
    pair, effect = text.rsplit(":", 1)
    key, _equals, value = pair.partition("=")
    return {"key": key, "value": value, "effect": effect}


def pod(
    name: str = "asked",
    *,
    on: str = "",
    labels: dict[str, str] | None = None,
    namespace: str = "default",
    requests: dict[str, str] | None = None,
    **spec: Any,
) -> Manifest:
    """A pod of one container; `on` puts it on a node."""
    resources = {"resources": {"requests": requests}} if requests else {}
    full: Manifest = {"containers": [{"name": "c", "image": "i", **resources}], **spec}
    if on:
        full["nodeName"] = on
    metadata = {"name": name, "namespace": namespace, "labels": labels or {}}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": full}


def new_scheduler(
    objects: list[Manifest], *, version: str | None = None, complete: bool = True, **options: Any
) -> Scheduler:
    gates = parse_feature_gates(version, options.get("feature_gates"))
    profiles = options.get("profiles")
    return Scheduler(Snapshot(objects, complete=complete), options.get("manifests", ()), gates, profiles)


def predict_pods(incoming: Manifest, objects: list[Manifest], **options: Any) -> list[Manifest]:
    """Return the result of every pod of a workload that differs."""
    return predictions(new_scheduler(objects, **options), [incoming])


def predictions(scheduler: Scheduler, manifests: list[Manifest]) -> list[Manifest]:
    """Return the `results` of the module for these manifests."""
    documents = [Document(manifest, "definition", 1, None) for manifest in manifests]
    workloads = [(document, template) for document in documents for template in pod_templates(document.value)]
    return [placement.as_dict() for placement in predict_each(scheduler, workloads)]


def predict_pod(incoming: Manifest, objects: list[Manifest], **options: Any) -> Manifest:
    """Return the result of a pod."""
    (found,) = predict_pods(incoming, objects, **options)
    return found


def rejections(incoming: Manifest, objects: list[Manifest], **options: Any) -> dict[str, str]:
    """Every node that is rejected, with its reasons joined; a node that isn't named is feasible."""
    found = predict_pod(incoming, objects, **options)
    names = sorted(entry["metadata"]["name"] for entry in objects if entry["kind"] == "Node")

    assert sorted([*found["feasible"], *found["reasons"]]) == names

    return {name: ", ".join(reasons) for name, reasons in found["reasons"].items()}


def scores(incoming: Manifest, objects: list[Manifest], **options: Any) -> dict[str, dict[str, int]]:
    """Return the plugin scores of every feasible node, normalized and weighted."""
    scheduler = new_scheduler(objects, **options)
    (found,) = (found for ref in pod_templates(incoming) for found in scheduler.predict(ref))
    return scores_by_node(found.cycle, list(node_numbers(found.fit.feasible)))
