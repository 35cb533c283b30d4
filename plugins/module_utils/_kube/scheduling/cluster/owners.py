# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the workloads that own a running pod."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from typing import Optional

from ...api.objects import Object, field_at, mapping, mappings, text
from ...api.operator_jobs import JOB_SET_NAME, KUBEFLOW_NAME, LEADER_SET_NAME, RAY_CLUSTER
from ...api.operator_pods import operated_by, with_operator_pods
from ...api.operators import ROLLOUT, ROLLOUT_HASH
from ...api.workloads import TemplatePaths, WorkloadKey, api_group, pod_templates
from .snapshot import Snapshot, in_namespace, namespaced_name

_GENERATED = re.compile(r".+-[b-df-hj-np-tv-xz24-9]{5}")  # apimachinery's random suffixes have no vowels.


def without_replaced_pods(
    snapshot: Snapshot, workloads: Iterable[Object], namespace: str, paths: Optional[TemplatePaths] = None
) -> Snapshot:
    """Return a copy with the pods of the workloads moved to `replaced`. The scheduler itself replaces bare pods.

    A custom resource with pod templates, also those of `paths`, may own its pods through other objects of the snapshot.
    """
    replaced: dict[WorkloadKey, WorkloadKey] = {}  # the workload of the manifests, by each owner of its pods
    custom = []
    all_paths = with_operator_pods(paths or {}, (), namespace)
    for workload in workloads:
        key = workload["kind"], *namespaced_name(in_namespace(workload, namespace))
        replaced[key] = key
        if "." in api_group(workload) and any(not ref.is_derived for ref in pod_templates(workload, all_paths)):
            custom.append(key)
    if custom:
        replaced = {**_descendants(snapshot, custom), **replaced}
    return snapshot.set_pods_aside(lambda pod: next(filter(None, map(replaced.get, _all_owners(pod))), None))


def _descendants(snapshot: Snapshot, roots: Sequence[WorkloadKey]) -> dict[WorkloadKey, WorkloadKey]:
    """Return the root of each object that one of the roots controls, directly or through other objects."""
    children: dict[WorkloadKey, list[WorkloadKey]] = {}
    for document in snapshot:
        if document.get("kind") != "Pod":
            for owner in _all_owners(document):
                children.setdefault(owner, []).append((text(document.get("kind")), *namespaced_name(document)))
    found, unseen = {root: root for root in roots}, list(roots)
    for parent in unseen:
        new = [child for child in children.get(parent, ()) if child not in found]
        found.update(dict.fromkeys(new, found[parent]))
        unseen += new
    return found


def ends_by_itself(pod: Object) -> bool:
    """Return whether a pod belongs to a job, or is about to end. The cluster of a RayJob has a generated name."""
    labels = mapping(field_at(pod, "metadata.labels"))
    if field_at(pod, "metadata.deletionTimestamp"):
        return True
    if RAY_CLUSTER in labels:
        return bool(_GENERATED.fullmatch(text(labels[RAY_CLUSTER]))) and "ray.io/serve" not in labels
    is_of_job = any(kind.endswith("Job") for kind, _namespace, _name in owners_of(pod))
    return is_of_job or field_at(pod, "spec.restartPolicy") in ("Never", "OnFailure")


def _all_owners(pod: Object) -> Iterator[WorkloadKey]:
    """Also yield the custom resources that create their pods through Jobs, StatefulSets or a RayCluster."""
    labels, namespace = mapping(field_at(pod, "metadata.labels")), namespaced_name(pod)[0]
    for kind, _namespace, name in owners_of(pod):
        yield kind, namespace, name
        if kind == "RayCluster":
            parent = name.rpartition("-")[0].removesuffix("-raycluster")
            yield from (("RayJob", namespace, parent), ("RayService", namespace, parent))
    for kind, label in (("JobSet", JOB_SET_NAME), ("LeaderWorkerSet", LEADER_SET_NAME), ("MPIJob", KUBEFLOW_NAME)):
        if label in labels:
            yield kind, namespace, text(labels[label])


def has_custom_owner(document: Object) -> bool:
    """Return whether a custom resource owns an object directly. The group of a CRD has a dot, unlike apps and batch."""
    owners = mappings(mapping(document.get("metadata")).get("ownerReferences"))
    return any("." in text(owner.get("apiVersion")).rpartition("/")[0] for owner in owners)


def owners_of(pod: Object) -> Iterator[WorkloadKey]:
    """Yield kind, namespace and name of the pod's controller, and of the workload or custom resource above it.

    A ReplicaSet is named `<deployment>-<template hash>`, and a Job `<cronjob>-<minute>`
    (pkg/controller/deployment/sync.go, pkg/controller/cronjob/utils.go, 1.28 - 1.38).
    """
    metadata = mapping(pod.get("metadata"))
    namespace = text(metadata.get("namespace")) or "default"
    labels = mapping(metadata.get("labels"))
    template_hash = text(labels.get("pod-template-hash"))
    for owner in mappings(metadata.get("ownerReferences")):
        if owner.get("controller") is True:
            kind, name = text(owner.get("kind")), text(owner.get("name"))
            yield kind, namespace, name
            if kind == "ReplicaSet" and template_hash and name.endswith(f"-{template_hash}"):
                yield "Deployment", namespace, name.removesuffix(f"-{template_hash}")
            elif kind == "ReplicaSet" and ROLLOUT_HASH in labels:
                yield ROLLOUT, namespace, name.removesuffix(f"-{labels[ROLLOUT_HASH]}")
            elif kind == "Job" and (match := re.fullmatch(r"(.+)-\d+", name)):
                yield "CronJob", namespace, match[1]
    yield from ((kind, namespace, name) for kind, name in operated_by(labels))
