# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The pods of the custom resources in `operators.CUSTOM_KINDS`."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping
from functools import partial
from math import prod
from typing import Any

from .objects import (
    HOSTNAME,
    Object,
    field_at,
    fields_at,
    int_or_default,
    integer,
    items,
    mapping,
    mappings,
    string_map,
    text,
)
from .operators import ARGO, CUSTOM_KINDS, ROLLOUT, CustomKind, Pods
from .template_paths import PathMatch
from .workloads import PodGroup, PodTemplateRef, TemplatePaths, api_group, template_ref

_REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"
_PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution"
_PODS = {key: each.pods for key, each in CUSTOM_KINDS.items() if each.pods}
_GROUPS = {key: each.group for key, each in CUSTOM_KINDS.items() if each.group}
# The label with the name of the custom resource, for each kind.
_NAME_LABELS = [
    (kind, pods, [key for key, value in pods.labels.items() if value == "{name}"][-1])
    for (_group, kind), pods in _PODS.items()
]


def with_operator_pods(paths: TemplatePaths, manifests: Iterable[Object], namespace: str) -> TemplatePaths:
    """Return the paths, and the kinds of the table with lower precedence. A Rollout may use one of the manifests."""
    deployments = {_key(each, namespace): each for each in manifests if each.get("kind") == "Deployment"}
    derived = {f"{kind}.{group}": partial(_derived_pods, pods) for (group, kind), pods in _PODS.items()}
    groups = {f"{kind}.{group}": partial(_group_pods, read) for (group, kind), read in _GROUPS.items()}
    return {**derived, **groups, f"{ROLLOUT}.{ARGO}": partial(_rollout_pods, deployments), **paths}


def operated_by(labels: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    """Yield the kind and name of the custom resource that a running pod with these labels belongs to."""
    for kind, pods, key in _NAME_LABELS:
        if key in labels and _labels(pods, text(labels[key])).items() <= labels.items():
            yield kind, text(labels[key])


def malformed_counts(manifest: Object) -> Iterator[tuple[str, Any]]:
    """Yield the path and the value of each number of pods that is no integer. The CRD of its operator rejects that."""
    known = CUSTOM_KINDS.get((api_group(manifest), manifest["kind"]), CustomKind())
    for pattern in (*known.counts, *(known.pods.counts if known.pods else ())):
        parent, has_keys, rest = pattern.partition(".*.")
        patterns = [f"{parent}.{key}.{rest}" for key in mapping(field_at(manifest, parent))] if has_keys else [pattern]
        yield from ((path, value) for path, value in fields_at(manifest, "", *patterns) if integer(value) is None)


def _group_pods(read: Callable[[Object], PodGroup], manifest: Object, namespace: str) -> list[PodTemplateRef]:
    """Complete each template as its operator does. A value of the wrong type stays, so that validation reports it."""
    group, refs = read(manifest), []
    group = group._replace(roles=[role for role in group.roles if isinstance(role.template, dict)])
    for role in group.roles:
        ref = template_ref(manifest, namespace, PathMatch(role.path, role.template), role.replicas)
        spec = {**ref.spec, **{name: value for name, value in role.filled.items() if value and not ref.spec.get(name)}}
        if isinstance(volumes := spec.get("volumes"), list):
            names = [volume.get("name") for volume in mappings(volumes)]
            spec["volumes"] = volumes + [each for each in role.filled.get("volumes", ()) if each["name"] not in names]
        metadata, labels = ref.metadata, ref.metadata.get("labels") or {}
        if isinstance(labels, dict):
            metadata = {**metadata, "labels": {**labels, **group.labels, **role.selector}}
        refs.append(ref._replace(metadata=metadata, spec=spec, group=group, role=role))
    return refs


def _key(manifest: Object, namespace: str) -> tuple[str, str]:
    return text(field_at(manifest, "metadata.namespace")) or namespace, text(field_at(manifest, "metadata.name"))


def _labels(pods: Pods, name: str) -> dict[str, str]:
    return {key: value.format(name=name) for key, value in pods.labels.items()}


def _rollout_pods(
    deployments: Mapping[tuple[str, str], Object], rollout: Object, namespace: str
) -> list[PodTemplateRef]:
    spec = mapping(rollout.get("spec"))
    path, template = "spec.template", spec.get("template")
    if name := text(field_at(spec, "workloadRef.name")):
        deployment = deployments.get((_key(rollout, namespace)[0], name))
        path, template = "spec.workloadRef", field_at(deployment, "spec.template")
    if not isinstance(template, dict):
        return []
    ref = template_ref(rollout, namespace, PathMatch(path, template), int_or_default(spec.get("replicas"), 1))
    return [ref._replace(is_derived=bool(name))]


def _derived_pods(pods: Pods, manifest: Object, namespace: str) -> list[PodTemplateRef]:
    """Build the part of the pod that the scheduler reads. The operator's sidecars are left out."""
    if field_at(manifest, "spec.paused") is True or field_at(manifest, "spec.mode") == "DaemonSet":
        return []
    spec: dict[str, Any] = {}
    for field, path in pods.fields.items():
        if value := next(fields_at(manifest, "", path), ("", None))[1]:
            parent, _dot, name = field.rpartition(".")
            (spec.setdefault(parent, {}) if parent else spec)[name] = value
    own = _labels(pods, _key(manifest, namespace)[1])
    labels = {**string_map(spec.pop("labels", None)), **own}
    container: dict[str, Any] = {name: spec.pop(name) for name in ("image", "resources") if name in spec}
    container["name"] = pods.container
    if pods.anti_affinity:
        _add_anti_affinity(spec, mapping(field_at(manifest, pods.anti_affinity)), own)
    template = {"metadata": {"labels": labels}, "spec": {**spec, "containers": [container]}}
    replicas = prod(int_or_default(field_at(manifest, path), 1) for path in pods.counts)
    ref = template_ref(manifest, namespace, PathMatch("spec", template), replicas)
    return [ref._replace(spec_path="spec", is_derived=True)]


def _add_anti_affinity(spec: dict[str, Any], settings: Object, labels: Mapping[str, str]) -> None:
    """CloudNativePG 1.30 `pkg/specs/pods.go` CreateGeneratedAntiAffinity."""
    if settings.get("enablePodAntiAffinity") is False:
        return
    term = {"labelSelector": {"matchLabels": labels}, "topologyKey": text(settings.get("topologyKey")) or HOSTNAME}
    is_required = settings.get("podAntiAffinityType") == "required"
    name, entry = (_REQUIRED, term) if is_required else (_PREFERRED, {"weight": 100, "podAffinityTerm": term})
    terms = mapping(spec.setdefault("affinity", {}).get("podAntiAffinity"))
    spec["affinity"]["podAntiAffinity"] = {**terms, name: [entry, *items(terms.get(name))]}
