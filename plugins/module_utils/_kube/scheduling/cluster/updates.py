# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What applying a workload changes in the cluster: the number of its pods, and whether they are replaced."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import Any, Optional

from ...api.applied_fields import last_applied_fields
from ...api.apply_methods import HOOKS, ApplyMethod, default_method, method_for, resets_replicas
from ...api.managers import managers_of
from ...api.objects import Object, field_at, int_or_default, integer, items, mapping, mappings, text
from ...api.operators import KEDA, ROLLOUT
from ...api.placement_fields import ABSENT, PlacementField, placement_fields
from ...api.quantity import QuantityError, parse_quantity
from ...api.selectors import parse_int64
from ...api.snapshot_fields import prune_object
from ...api.template_checksums import changes_omitted_values, is_whole
from ...api.workloads import JOB_KINDS, SCALABLE_KINDS, PodTemplateRef, Role, WorkloadKey, api_group
from .pod import is_terminal, unready_reason
from .snapshot import Snapshot, in_namespace, namespaced_name

AUTOSCALER = "HorizontalPodAutoscaler"
_RECREATED = (*HOOKS, "kustomize.toolkit.fluxcd.io/force")
_APART = frozenset(["post-delete", "postdelete", "pre-install", "pre-upgrade", "presync"])
_WITH_RELEASE = frozenset(["post-install", "post-upgrade", "postsync", "sync"])


class Updates:
    """Compares manifests with a snapshot whose `replaced` pods are set aside.

    The manifests are those of `after_apply`, so a field that they lack is gone.
    `namespace` is the default one. `method` is the way in which the manifests are applied, if the caller knows it.
    """

    def __init__(
        self, snapshot: Snapshot, manifests: Iterable[Object], namespace: str, method: Optional[ApplyMethod] = None
    ) -> None:
        self._snapshot, manifests = snapshot, list(manifests)
        self._given_method, self._default_method = method, default_method(manifests)
        applied = [in_namespace(each, namespace) for each in manifests if each.get("kind") == AUTOSCALER]
        by_name = {namespaced_name(each): each for each in (*snapshot.of(AUTOSCALER), *applied)}
        self._autoscalers = {scale_target(each, key[0]): mapping(each.get("spec")) for key, each in by_name.items()}
        self._maxima = {
            scaled_object_target(document, namespaced_name(document)[0]): most
            for document in (in_namespace(manifest, namespace) for manifest in manifests if is_scaled_object(manifest))
            if (most := int_or_default(field_at(document, "spec.maxReplicaCount")))
        }
        self._by_kind: dict[str, dict[tuple[str, str], Object]] = {}
        self._comparisons: dict[object, tuple[bool, list[Object]]] = {}
        self._finished = {("Job", *namespaced_name(each)) for each in snapshot.of("Job") if _is_finished(each)}

    def old_pods(self, template: PodTemplateRef) -> list[Object]:
        """Return the pods that the workload's controller counts as active (controller_utils.go IsPodActive)."""
        pods = self._pods_of(template)
        return [pod for pod in pods if not (is_terminal(pod) or mapping(pod.get("metadata")).get("deletionTimestamp"))]

    def _pods_of(self, template: PodTemplateRef) -> Sequence[Object]:
        pods = self._snapshot.replaced.get(template.key, ())
        return _by_role(pods, template.group.roles)[template.path] if pods and template.group else pods

    def scaled(self, template: PodTemplateRef) -> PodTemplateRef:
        """Return the template with the number of replicas that run after it is applied.

        Without `spec.replicas`, the current number stays, unless the last manifest has set it. An autoscaler moves any
        number but zero into its range (Kubernetes pkg/controller/podautoscaler reconcileAutoscaler, 1.28 - 1.38).
        A finished Job does not run again.
        """
        if template.group:
            return self._without_completed(template) if template.group.is_batch else template
        if template.key in self._finished and not is_recreated(template.owner):
            return template._replace(replicas=0)
        if template.kind not in SCALABLE_KINDS and template.kind != ROLLOUT:
            return template
        replicas = integer(mapping(template.owner.get("spec")).get("replicas"))
        if replicas is None and resets_replicas(self._method(template), self._stored(template)):
            replicas = 1
        elif replicas is None:
            stored = mapping(self._stored(template).get("spec"))
            replicas = int_or_default(stored.get("replicas"), len(self.old_pods(template)) or 1)
        if replicas and (bounds := self._autoscalers.get(template.key)):
            replicas = min(replicas, int_or_default(bounds.get("maxReplicas"), replicas))
            replicas = max(replicas, int_or_default(bounds.get("minReplicas")), 1)
        return template._replace(replicas=replicas)

    def _without_completed(self, template: PodTemplateRef) -> PodTemplateRef:
        """A job has finished if all its pods have succeeded, and a role if as many have as it has replicas."""
        phases = [field_at(pod, "status.phase") for pod in self._snapshot.replaced.get(template.key, ())]
        own = [field_at(pod, "status.phase") for pod in self._pods_of(template)]
        is_done = set(phases) == {"Succeeded"} or (set(own) == {"Succeeded"} and len(own) >= (template.replicas or 0))
        return template._replace(replicas=0) if is_done and not is_recreated(template.owner) else template

    def maximum(self, template: PodTemplateRef) -> int:
        """Return the most pods that an autoscaler may ask for, or 0 if the workload has none.

        KEDA copies `maxReplicaCount` into a HorizontalPodAutoscaler. Its default of 100 is no statement of the author.
        """
        bounds = self._autoscalers.get(template.key, {})
        return self._maxima.get(template.key) or int_or_default(bounds.get("maxReplicas"))

    def needs_all_pods(self, template: PodTemplateRef) -> bool:
        """Return whether a workload runs, and keeps each pod that a release adds. An autoscaler may remove them."""
        existing = len(self.old_pods(template))
        if not existing or template.kind in JOB_KINDS or template.is_gang or template.replicas == 0:
            return False
        return existing >= (template.replicas or 0) or not self.maximum(template)

    def changes_pods(self, template: PodTemplateRef) -> bool:
        """Return whether the workload has pods, and its controller replaces them, or would if it kept no old ones.

        Without a dry run, False does not prove the opposite: a snapshot omits some fields, and admission adds others.
        """
        return self._comparison(template)[0]

    def current_pods(self, template: PodTemplateRef) -> set[str]:
        """Return the names of the pods that have the template, as far as the snapshot shows."""
        return {namespaced_name(pod)[1] for pod in self._comparison(template)[1]}

    def _comparison(self, template: PodTemplateRef) -> tuple[bool, list[Object]]:
        key = id(template.owner), template.path, template.replicas
        if key not in self._comparisons:
            self._comparisons[key] = self._compare(template)
        return self._comparisons[key]

    def _compare(self, template: PodTemplateRef) -> tuple[bool, list[Object]]:
        if not (pods := self.old_pods(template)):
            return False, []
        if template.role:
            unchanged = [pod for pod in pods if _is_placed_like(pod, template.role)]
            return len(unchanged) < len(pods), unchanged
        removed = self._removed_fields(template)
        changes = self._changes_template(template, removed)
        if changes is False and (updated := self._updated_pods(template)) is not None:
            return len(updated) < len(pods), updated
        metadata = {name: template.metadata.get(name) for name in ("annotations", "labels")}
        spec = {**template.spec, "affinity": None} if template.kind == "DaemonSet" else template.spec  # rewritten
        whole = {"kind": "Pod", "metadata": metadata, "spec": spec}
        pruned = prune_object({**whole, "metadata": {**metadata, "ownerReferences": []}})  # as a controller's pod
        alike = [pod for pod in pods if contains(pod, whole if is_whole(pod) else pruned)]
        if earlier := self._earlier_revision(template, [pod for pod in alike if not _has_any(pod, removed)]):
            return False, earlier
        return (True, []) if changes else (len(alike) < len(pods), alike)

    def _changes_template(self, template: PodTemplateRef, removed: Sequence[PlacementField]) -> Optional[bool]:
        """Return whether the apply changes the stored template, or None if only the pods can show that."""
        wanted, stored = field_at(template.owner, "spec.template"), self._stored(template)
        dry_run = self._snapshot.dry_runs.get(template.key)
        if dry_run and dry_run.template == wanted:  # The trial of a fix may have another one.
            return dry_run.changes
        changes = bool(removed) or changes_omitted_values(stored, mapping(wanted))
        if changes is not False:
            return changes
        kept = field_at(prune_object({"kind": "ReplicaSet", "spec": {"template": wanted}}), "spec.template")
        return False if contains(field_at(stored, "spec.template"), kept) else None

    def _updated_pods(self, template: PodTemplateRef) -> Optional[list[Object]]:
        """Return the pods of the stored template, whatever admission has done to them, if the status shows them."""
        status = mapping(self._stored(template).get("status"))
        if "observedGeneration" not in status:
            return None
        count = int_or_default(status.get("updatedReplicas") or status.get("updatedNumberScheduled"))
        revisions = _by_revision(self.old_pods(template))
        if count and len(revisions) == 1:
            return revisions[0]
        # Of two equally large ones, the revision at which a rollout hangs has pods that are not ready.
        candidates = [pods for pods in revisions if len(pods) == count]
        return max(candidates, key=lambda pods: sum(map(bool, map(unready_reason, pods))), default=None)

    def _removed_fields(self, template: PodTemplateRef) -> list[PlacementField]:
        """Return the placement fields of the stored template that the apply removes, or of which it removes a part."""
        stored, removed = self._stored(template), []
        for field in placement_fields(mapping(field_at(stored, template.spec_path)), template.spec):
            wanted = field.value_in(template.spec)
            if wanted is ABSENT:
                # The apply removes only what a manifest has set. A webhook would add its own field again.
                was_applied = field.is_in(last_applied_fields(stored), template.spec_path)
                if was_applied or field.owners(managers_of(stored), template.spec_path):
                    removed.append(field)
            elif not contains(wanted, field.value):
                removed.append(field)
        return removed

    def _earlier_revision(self, template: PodTemplateRef, alike: Iterable[Object]) -> list[Object]:
        """Return the pods of an earlier revision of a Deployment that looks like the template, if enough are ready.

        The controller then only deletes the other pods (pkg/controller/deployment/rolling.go, 1.28 - 1.38).
        """
        status = mapping(self._stored(template).get("status"))
        is_finished = len(self.old_pods(template)) <= int_or_default(status.get("updatedReplicas"))
        if template.kind != "Deployment" or "observedGeneration" not in status or is_finished:
            return []
        ready = (pod for pod in alike if field_at(pod, "spec.nodeName") and not unready_reason(pod))
        largest: list[Object] = max(_by_revision(ready), key=len, default=[])
        return largest if len(largest) >= (template.replicas or 0) else []

    def looks_unchanged(self, template: PodTemplateRef) -> bool:
        """Return whether the workload runs, and nothing shows that applying it starts a rollout."""
        return bool(self.old_pods(template)) and not self.changes_pods(template)

    def changes_nothing(self, template: PodTemplateRef) -> bool:
        """Return whether a stored workload keeps its template and its number of replicas, even if it has no pod."""
        if field_at(self._stored(template), "spec.replicas") != template.replicas or not self._stored(template):
            return False
        if self.old_pods(template):
            return not self.changes_pods(template)
        return self._changes_template(template, self._removed_fields(template)) is False

    def holds_pods(self, template: PodTemplateRef) -> bool:
        """Return whether all pods run, and their controller uses the template only after one of them is deleted."""
        if not defers_template(template):
            return False
        pods = [spec for pod in self.old_pods(template) if (spec := mapping(pod.get("spec"))).get("nodeName")]
        if pods and template.kind == "DaemonSet":  # It creates pods at once on the nodes that it newly selects.
            stored = mapping(field_at(self._stored(template), "spec.template.spec"))
            names = ("affinity", "nodeSelector", "tolerations") if stored else ("nodeSelector",)  # Pods get more.
            return all(((stored or pods[0]).get(name) or None) == (template.spec.get(name) or None) for name in names)
        return 0 < (template.replicas or 0) <= len(pods)

    def blocking_pods(self, template: PodTemplateRef, replaces: bool = True) -> dict[str, str]:
        """Return the unready pods for which a StatefulSet waits before it replaces, adds or removes any, with states.

        With OrderedReady, the controller stops at the first unready pod, even if that pod is outdated
        (Kubernetes pkg/controller/statefulset/stateful_set_control.go processReplica, 1.28 - 1.38).
        """
        spec, pods, replicas = mapping(template.owner.get("spec")), self.old_pods(template), template.replicas or 0
        is_ordered = template.kind == "StatefulSet" and spec.get("podManagementPolicy") != "Parallel"
        if not is_ordered or field_at(spec, "updateStrategy.type") == "Recreate":
            return {}
        start = int_or_default(field_at(spec, "ordinals.start"))
        wanted = range(start, start + replicas)
        by_ordinal = {parse_int64(namespaced_name(pod)[1].rpartition("-")[2]) or 0: pod for pod in pods}
        unready = {}
        for ordinal, pod in sorted(by_ordinal.items()):
            if ordinal in wanted and (reason := unready_reason(pod)):
                unready[ordinal] = namespaced_name(pod)[1], reason
        if not unready:
            return {}
        adds = any(ordinal not in by_ordinal for ordinal in range(min(unready), wanted.stop))
        removes = any(ordinal not in wanted for ordinal in by_ordinal)
        return dict(unready.values()) if adds or removes or (replaces and self.changes_pods(template)) else {}

    def keeps_pods(self, template: PodTemplateRef) -> bool:
        """Return whether a workload of the cluster needs no new pod, as far as the snapshot shows.

        Unlike `looks_unchanged`, this also notices a removed security setting, request or limit.
        """
        stored, pods = self._stored(template), self.old_pods(template)
        if template.kind in ("Job", "Pod") and is_recreated(template.owner):
            return False
        if self.holds_pods(template):
            return True
        if template.is_pod or template.replicas == 0:
            return bool(stored)
        if template.kind == "CronJob" or len(pods) < (template.replicas or 0) or not self.looks_unchanged(template):
            return False
        previous = _admitted_settings(mapping(field_at(stored, "spec.template.spec") or pods[0].get("spec")))
        return all(previous.get(name) == each for name, each in _admitted_settings(template.spec).items())

    def _method(self, template: PodTemplateRef) -> ApplyMethod:
        return method_for(template.owner, self._stored(template), self._given_method, self._default_method)

    def _stored(self, template: PodTemplateRef) -> Object:
        if template.kind not in self._by_kind:
            self._by_kind[template.kind] = {namespaced_name(each): each for each in self._snapshot.of(template.kind)}
        return self._by_kind[template.kind].get(template.key[1:], {})


def scale_target(autoscaler: Object, namespace: str) -> WorkloadKey:
    """Return the workload that `spec.scaleTargetRef` refers to."""
    target = mapping(mapping(autoscaler.get("spec")).get("scaleTargetRef"))
    return text(target.get("kind")), namespace, text(target.get("name"))


def is_scaled_object(document: Object) -> bool:
    """Return whether an object is a ScaledObject of KEDA."""
    return document.get("kind") == "ScaledObject" and api_group(document) == KEDA


def scaled_object_target(autoscaler: Object, namespace: str) -> WorkloadKey:
    """Return the workload that a ScaledObject scales, by default a Deployment."""
    kind, _namespace, name = scale_target(autoscaler, namespace)
    return kind or "Deployment", namespace, name


def defers_template(template: PodTemplateRef) -> bool:
    """Return whether the controller leaves all running pods alone when the template changes."""
    spec = mapping(template.owner.get("spec"))
    if template.kind in ("DaemonSet", "StatefulSet"):
        partition = int_or_default(field_at(spec, "updateStrategy.rollingUpdate.partition"))
        return field_at(spec, "updateStrategy.type") == "OnDelete" or 0 < (template.replicas or 0) <= partition
    if template.kind == "Deployment":
        return spec.get("paused") is True
    return template.kind in ("ReplicaSet", "ReplicationController")


def is_recreated(manifest: Object) -> bool:
    """Return whether an annotation lets Helm, Argo CD or Flux delete the object before they apply it."""
    return not mapping(field_at(manifest, "metadata.annotations")).keys().isdisjoint(_RECREATED)


def hook_events(manifest: Object) -> set[str]:
    """Return the events, in lowercase, at which Helm or Argo CD runs the object as a hook."""
    annotations = mapping(field_at(manifest, "metadata.annotations"))
    return {event for name in HOOKS for event in text(annotations.get(name)).lower().replace(",", " ").split()}


def is_helm_test(manifest: Object) -> bool:
    """Return whether only `helm test` creates the object. Another event, or a hook of Argo CD, deploys it."""
    is_of_argo_cd = HOOKS[0] in mapping(field_at(manifest, "metadata.annotations"))
    return not is_of_argo_cd and set() < hook_events(manifest) <= {"test", "test-failure", "test-success"}


def runs_apart(manifest: Object) -> bool:
    """Return whether a hook runs only before the release is applied, or after it is deleted."""
    events = hook_events(manifest)
    return bool(events & _APART) and not events & _WITH_RELEASE


def runs_before_update(manifest: Object) -> bool:
    """Return whether a hook runs while the old pods of the release still exist."""
    return bool(hook_events(manifest) & {"pre-upgrade", "presync"})


def _by_role(pods: Iterable[Object], roles: Sequence[Role]) -> dict[str, list[Object]]:
    """Return the pods by the path of their template. One without the labels of a role joins the most likely one."""
    by_path: dict[str, list[Object]] = {role.path: [] for role in roles}
    others: list[Object] = []
    for pod in pods:
        labels = mapping(field_at(pod, "metadata.labels")).items()
        own = next((role for role in roles if role.selector and role.selector.items() <= labels), None)
        (by_path[own.path] if own else others).append(pod)
    for pod in others:
        ranks = [(len(by_path[role.path]) >= role.replicas, not _is_placed_like(pod, role)) for role in roles]
        by_path[roles[ranks.index(min(ranks))].path].append(pod)
    return by_path


def _is_placed_like(pod: Object, role: Role) -> bool:
    """Compare only what decides the node, because an operator rewrites much of the rest."""
    spec = mapping(role.template.get("spec"))
    wanted = {name: spec.get(name) for name in ("affinity", "nodeSelector", "tolerations")}
    containers = [{"resources": each.get("resources")} for each in mappings(spec.get("containers"))]
    return contains(pod.get("spec"), {**wanted, "containers": containers})


def _admitted_settings(spec: Object) -> dict[str, object]:
    """Return the security context and the names of the limits and requests, by container name; "" is the pod."""
    settings: dict[str, object] = {}
    for each in (spec, *mappings(spec.get("initContainers")), *mappings(spec.get("containers"))):
        limits, requests = (set(mapping(field_at(each, f"resources.{name}"))) for name in ("limits", "requests"))
        settings[text(each.get("name"))] = mapping(each.get("securityContext")), limits, limits | requests
    return settings


def _is_finished(job: Object) -> bool:
    conditions = mappings(field_at(job, "status.conditions"))
    return any(each.get("type") in ("Complete", "Failed") and each.get("status") == "True" for each in conditions)


def _by_revision(pods: Iterable[Object]) -> list[list[Object]]:
    revisions: dict[str, list[Object]] = {}
    for pod in pods:
        labels = mapping(field_at(pod, "metadata.labels"))
        revision = labels.get("controller-revision-hash") or labels.get("pod-template-hash")
        revisions.setdefault(text(revision), []).append(pod)
    return list(revisions.values())


def _has_any(pod: Object, fields: Iterable[PlacementField]) -> bool:
    values = ((field.value_in(mapping(pod.get("spec"))), field.value) for field in fields)
    return any(actual is not ABSENT and contains(actual, stored) for actual, stored in values)


def contains(actual: Any, wanted: Any) -> bool:
    """Return whether a value of the cluster has all that a manifest sets. Quantities may be written differently."""
    if isinstance(wanted, dict):
        return all(contains(mapping(actual).get(name), value) for name, value in wanted.items())
    if isinstance(wanted, list):
        return all(any(contains(each, item) for each in items(actual)) for item in wanted)
    if actual == wanted or wanted in (None, "") or not (actual or wanted):
        return True
    try:
        return parse_quantity(actual) == parse_quantity(wanted)
    except QuantityError:
        return False
