# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The manifests and their target cluster, indexed for the lint rules."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from functools import cached_property
from typing import Optional

from ...._base.errors import InputError
from ...api.apply_methods import CLIENT_SIDE, ApplyMethod, default_method, method_for
from ...api.documents import Document
from ...api.objects import NAMESPACE_NAME, PodTerm, mapping, string_map
from ...api.operator_pods import with_operator_pods
from ...api.selectors import EVERYTHING, Selector, selects
from ...api.snapshot_fields import is_partial
from ...api.stored_object import KeptField
from ...api.versions import FeatureGates, default_feature_gates
from ...api.workloads import WORKLOADS, TemplatePaths, WorkloadKey, api_group, is_workload, pod_templates
from ...resources.limit_ranges import LimitRange, parse_limit_range
from ...scheduling.cluster.cache import Cluster
from ...scheduling.cluster.injection import Injection
from ...scheduling.cluster.node import parse_node
from ...scheduling.cluster.node_set import NodeSet
from ...scheduling.cluster.pod import is_terminal
from ...scheduling.cluster.pod_answers import PodAnswer
from ...scheduling.cluster.snapshot import Snapshot, in_namespace, namespaced_name
from ...scheduling.cluster.storage import Storage
from ...scheduling.cluster.terms import pod_selector
from ...scheduling.cluster.updates import Updates
from ...scheduling.cluster.volume_controller import CLAIM, CLASS, VOLUME, apply_storage
from ...scheduling.results.admission import Admission
from ...scheduling.simulation.forecasts import Forecast
from ...scheduling.simulation.rollouts import RolloutResult
from ...scheduling.simulation.survival import Survival
from ...validation.custom.catalog import Catalog, CustomResult
from ...validation.schema.check import SchemaCache
from .creators import Creators, Lookup
from .label_index import Labeled, LabelIndex
from .objects import CONTROLLER_LABELS, PATCH, POD_NAME, InputObject, Object, Workload, catalog_of

ByName = dict[tuple[str, str], Object]  # by namespace and name

# All other API groups of Kubernetes end in .k8s.io.
BUILT_IN_GROUPS = frozenset(["", "apps", "autoscaling", "batch", "extensions", "policy"])


class CheckContext:
    """Everything that a rule can look up. An object of the manifests replaces its namesake in the cluster.

    `decoded` are the documents that kube-apiserver can decode: it serves their version, and all field types are right.
    `rollouts`, `survival` and `forecasts` are the results of the simulations, if they ran.
    `pod_network` is the value of `kube_network`, if it is known. With `is_applied`, the gate applies the manifests.
    `apply_method` is the way in which they are applied, if the caller knows it. With `is_built`, the gate has built
    them, so a label of Helm is only left over.
    With `is_pruned`, the documents come from a snapshot, so they lack some fields.
    The documents are those of `after_apply`, and `kept` has the fields that it has added to each workload.
    `lookups` has the ConfigMaps and Secrets about which a live cluster was asked, by kind, namespace and name.
    `pod_answers` has the results of the dry runs of pods.
    """

    def __init__(
        self,
        documents: Sequence[Document],
        snapshot: Optional[Snapshot] = None,
        gates: Optional[FeatureGates] = None,
        *,
        template_paths: Optional[TemplatePaths] = None,
        namespace: str = "default",
        schemas: Optional[SchemaCache] = None,
        decoded: Iterable[Document] = (),
        rollouts: Sequence[RolloutResult] = (),
        survival: Sequence[Survival] = (),
        forecasts: Optional[Mapping[WorkloadKey, Forecast]] = None,
        pod_network: Optional[str] = None,
        catalog: Optional[Catalog] = None,
        is_applied: bool = False,
        apply_method: Optional[ApplyMethod] = None,
        is_built: bool = False,
        is_pruned: bool = False,
        kept: Optional[Mapping[WorkloadKey, Sequence[KeptField]]] = None,
        lookups: Optional[Mapping[tuple[str, str, str], Lookup]] = None,
        pod_answers: Optional[Mapping[WorkloadKey, PodAnswer]] = None,
    ) -> None:
        self.snapshot = snapshot
        self.gates = gates or default_feature_gates()
        self.schemas = schemas or SchemaCache()
        self.rollouts = {rollout.template.key: rollout for rollout in rollouts if not rollout.is_unknown}
        self.catalog = catalog or catalog_of(documents, snapshot, self.gates)
        self.survival = survival
        self.forecasts = forecasts or {}
        self.pod_network = pod_network
        self.is_applied = is_applied
        self.apply_method = apply_method
        self._is_built = is_built
        self.is_pruned = is_pruned
        self.kept_fields = kept or {}
        self.lookups = lookups or {}
        self.pod_answers = pod_answers or {}
        self.objects: list[InputObject] = []
        self.workloads: list[Workload] = []
        self.derived_workloads: list[Workload] = []  # An operator builds their pods, so only their labels count.
        self.decoded_objects: list[InputObject] = []
        self.decoded_workloads: list[Workload] = []
        self._malformed: list[Workload] = []  # Validation reports their type errors; here only their labels count.
        self._by_kind: dict[str, list[InputObject]] = {}
        self._by_name: dict[str, list[InputObject]] = {}
        self._workloads_by_name: dict[str, tuple[list[str], dict[str, Workload]]] = {}
        self._mentions: dict[str, Counter[str]] = {}
        self._names: dict[str, dict[str, list[str]]] = {}
        self._existing: dict[str, ByName] = {}
        self._admitted: dict[Workload, Object] = {}
        self._methods: dict[InputObject, ApplyMethod] = {}
        self._domain_counts: dict[tuple[str, NodeSet], int] = {}
        manifests = (document.value for document in documents)
        self.updates = Updates(snapshot or Snapshot(()), manifests, namespace, apply_method)
        decoded_ids = {id(document) for document in decoded}
        if template_paths is None:
            template_paths = with_operator_pods({}, (document.value for document in documents), namespace)
        for document in documents:
            self._add(InputObject(document, namespace, self.catalog), template_paths, id(document) in decoded_ids)
        # The last of several duplicates wins, as when they are applied.
        self.by_identity = {obj.identity: obj for obj in self.objects}
        self.by_key = {workload.key: workload for workload in self.workloads}
        if is_pruned:  # kube-apiserver has stored them.
            self.decoded_workloads = self.workloads

    def _add(self, obj: InputObject, paths: TemplatePaths, decoded: bool) -> None:
        refs = pod_templates(obj.value, paths, obj.namespace) if is_workload(obj.value, paths) else ()
        workloads = [Workload(obj, self.updates.scaled(ref), self.gates) for ref in refs if not ref.is_derived]
        if decoded:
            self.decoded_objects.append(obj)
            self.decoded_workloads += workloads
        if PATCH in obj.value:
            return
        self.objects.append(obj)
        self._by_kind.setdefault(obj.kind, []).append(obj)
        self._by_name.setdefault(obj.name, []).append(obj)
        self.derived_workloads += [Workload(obj, ref, self.gates) for ref in refs if ref.is_derived]
        for workload in workloads:
            is_built_in = obj.is_built_in and obj.kind in WORKLOADS
            value, schema = (obj.value, obj.kind) if is_built_in else (workload.spec, "PodSpec")
            (self.workloads if self.has_valid_types(value, schema) else self._malformed).append(workload)

    def has_valid_types(self, value: Object, schema: str) -> bool:
        """Return whether all fields of a value have the types of a schema, such as `PodSpec`."""
        return not self.schemas.of(value, schema)[0]

    def of_kind(self, kind: str, group: Optional[str] = None) -> list[InputObject]:
        """Return the objects of a kind in the manifests, by default of any API group."""
        return [obj for obj in self._by_kind.get(kind, ()) if group in (None, obj.group)]

    def workloads_with(self, *fields: str) -> list[Workload]:
        """Return the workloads whose pod spec has one of the fields."""
        return [workload for workload in self.workloads if not workload.spec.keys().isdisjoint(fields)]

    def decoded_with(self, *fields: str) -> list[Workload]:
        """Return the decoded workloads whose pod spec has one of the fields."""
        return [workload for workload in self.decoded_workloads if not workload.spec.keys().isdisjoint(fields)]

    def workloads_and_patches_with(self, *fields: str) -> list[Workload]:
        """Return `workloads_with`, and the decoded patches that set any of the fields."""
        return self.workloads_with(*fields) + [each for each in self.decoded_with(*fields) if PATCH in each.owner.value]

    def names(self, kind: str, namespace: str) -> Sequence[str]:
        """Return the sorted names of the objects of a kind in a namespace that the manifests create."""
        if kind not in self._names:
            self._names[kind] = {}
            for obj in sorted(self.of_kind(kind), key=lambda obj: obj.name):
                self._names[kind].setdefault(obj.namespace, []).append(obj.name)
        names, created = self._names[kind].get(namespace, ()), self.creators.names(kind, namespace)
        return sorted(created.union(names)) if created else names

    def named(self, name: str) -> Sequence[InputObject]:
        """Return the objects of the manifests that have a name, of any kind and in any namespace."""
        return self._by_name.get(name, ())

    def workloads_by_name(self, namespace: str) -> tuple[list[str], dict[str, Workload]]:
        """Return the sorted names of the workloads in a namespace, and the workload of each name."""
        if namespace not in self._workloads_by_name:
            by_name = {workload.name: workload for workload in self.pods.select(namespace, EVERYTHING)}
            self._workloads_by_name[namespace] = sorted(by_name), by_name
        return self._workloads_by_name[namespace]

    def is_mentioned(self, namespace: str, name: str) -> bool:
        """Return whether a name is a word in several objects of a namespace, so that a program may look it up."""
        if namespace not in self._mentions:
            texts = (str(obj.value) for obj in self.objects if obj.namespace == namespace)
            self._mentions[namespace] = Counter(word for each in texts for word in set(re.findall(r"[\w-]+", each)))
        return self._mentions[namespace][name] > 1

    def existing(self, kind: str) -> ByName:
        """Return the objects of a kind in the cluster."""
        if kind not in self._existing:
            self._existing[kind] = {}
            values = self.snapshot.of(kind) if self.snapshot else []
            is_cluster_scoped = bool(values) and self.catalog.is_cluster_scoped(values[0])
            for value in values:
                namespace, name = namespaced_name(value)
                self._existing[kind]["" if is_cluster_scoped else namespace, name] = value
        return self._existing[kind]

    def stored(self, obj: InputObject) -> Optional[Object]:
        """Return the object of the cluster that a manifest updates, or None if it is new or unknown."""
        value = self.existing(obj.kind).get((obj.namespace, obj.name))
        if value and is_partial(value):
            return None
        return value if value and ("apiVersion" not in value or api_group(value) == obj.group) else None

    @cached_property
    def has_admission(self) -> bool:
        """Whether a webhook or an admission policy can apply to the release."""
        kinds = ("MutatingAdmissionPolicy", "MutatingWebhookConfiguration", "ValidatingWebhookConfiguration")
        policies = self.after_apply("ValidatingAdmissionPolicy", "admissionregistration.k8s.io")
        return bool(policies) or any(map(self.existing, kinds))

    def method_of(self, obj: InputObject) -> ApplyMethod:
        """Return how an object is applied."""
        if obj not in self._methods:
            self._methods[obj] = method_for(obj.value, self.stored(obj), self.apply_method, self._default_method)
        return self._methods[obj]

    @cached_property
    def _default_method(self) -> ApplyMethod:
        return CLIENT_SIDE if self._is_built else default_method(obj.value for obj in self.objects)

    def kept(self, kind: str, group: str = "") -> ByName:
        """Return the objects of a kind in the cluster that the manifests do not replace."""
        return {key: value for key, value in self.existing(kind).items() if (group, kind, *key) not in self.by_identity}

    def after_apply(self, kind: str, group: str = "") -> ByName:
        """Return the objects of a kind in the manifests and the cluster."""
        return {**self.existing(kind), **{(obj.namespace, obj.name): obj.value for obj in self.of_kind(kind, group)}}

    def custom_objects(self, kind: str, group: str) -> ByName:
        """Like `after_apply`, for a kind whose name other API groups may use, too."""
        return {key: value for key, value in self.after_apply(kind, group).items() if api_group(value) == group}

    def exists(self, kind: str, namespace: str, name: str, group: str = "") -> bool:
        """Return whether the manifests or the cluster contain the object, or an operator is known to create it."""
        is_created = (group, kind, namespace, name) in self.by_identity or name in self.creators.names(kind, namespace)
        return is_created or (namespace, name) in self.existing(kind)

    def is_complete(self, kind: str) -> bool:
        """Return whether the snapshot lists all objects of a kind in the cluster."""
        return self.snapshot is not None and self.snapshot.is_complete(kind)

    def knows_all(self, kind: str, namespace: str = "") -> bool:
        """Return whether the kind is complete, and no operator may create unknown objects of it in the namespace."""
        return self.is_complete(kind) and not self.creators.possible_creator(kind, namespace)

    def creates_namespace(self, namespace: str) -> bool:
        """Return whether the manifests contain the Namespace, and so probably all of its objects."""
        return ("", "Namespace", "", namespace) in self.by_identity

    def knows_limit_ranges(self, namespace: str) -> bool:
        """Return whether all LimitRanges of a namespace are known, as they are if the manifests create it."""
        return self.is_complete("LimitRange") or self.creates_namespace(namespace)

    @cached_property
    def creators(self) -> Creators:
        return Creators(self.objects)

    @cached_property
    def custom_results(self) -> list[tuple[InputObject, CustomResult]]:
        """The CRDs of the manifests, and the custom resources whose schema is known."""
        return [(obj, result) for obj in self.objects if (result := self.catalog.check(obj.value))]

    @cached_property
    def pods(self) -> LabelIndex[Workload]:
        return LabelIndex(self.workloads)

    @cached_property
    def _malformed_pods(self) -> LabelIndex[Workload]:
        return LabelIndex(self._malformed)

    @cached_property
    def existing_pods(self) -> LabelIndex[Labeled]:
        """The pods of the cluster that have not terminated and that the manifests do not replace."""
        replaced = {(obj.namespace, obj.name) for obj in self.of_kind("Pod")}
        return LabelIndex(
            Labeled(namespace, _labels(pod), pod)
            for (namespace, name), pod in self.existing("Pod").items()
            if (namespace, name) not in replaced and not is_terminal(pod)
        )

    def kept_workloads(self, namespaces: Container[str]) -> Iterator[Workload]:
        """Yield the pods and CronJobs in some namespaces of the cluster that the manifests do not replace."""
        for kind, group in (("Pod", ""), ("CronJob", "batch")):
            for (namespace, name), value in self.existing(kind).items():
                is_kept = namespace in namespaces and (group, kind, namespace, name) not in self.by_identity
                if not is_kept or is_terminal(value):
                    continue
                for ref in pod_templates(value):
                    yield Workload(InputObject(Document(value, "", 1, None), namespace, self.catalog), ref, self.gates)

    def select(self, namespace: str, selector: Selector) -> list[Workload]:
        """Return the matching workloads, assuming that the labels which controllers add will match."""
        workloads = self.pods.select(namespace, _without_controller_labels(selector))
        owners = {name.rpartition("-")[0] for each in selector or () if each.key == POD_NAME for name in each.values}
        if owners:
            return [workload for workload in workloads if workload.kind == "StatefulSet" and workload.name in owners]
        return workloads

    def matches_any_pod(self, namespace: str, selector: Selector) -> bool:
        """Return whether a pod of the manifests, even a malformed one, or of the cluster matches."""
        return bool(self.select(namespace, selector)) or self.matches_other_pods(namespace, selector)

    def matches_other_pods(self, namespace: str, selector: Selector) -> bool:
        """Return whether a pod matches that `select` omits: of the cluster, of an operator, or a malformed one."""
        return bool(
            self.existing_pods.select(namespace, selector)
            or self._malformed_pods.select(namespace, _without_controller_labels(selector))
            or self.select_derived(namespace, selector)
        )

    def select_derived(self, namespace: str, selector: Selector) -> list[Workload]:
        """Return the operators' workloads that a selector probably means. Not all of their labels are known."""
        return [each for each in self.derived_workloads if each.namespace == namespace and _may_select(selector, each)]

    def may_match_later(self, namespace: str, selector: Selector) -> bool:
        """Return whether an unknown pod may match, or a known one after it gets another label."""
        return not self.knows_all("Pod", namespace) or self.pods.missing_one_label(namespace, selector) is not None

    def may_be_running(self, workload: Workload) -> bool:
        """Return whether the cluster may already have pods of the workload."""
        if workload.ref.is_pod:
            return (workload.namespace, workload.name) in self.existing("Pod")
        selector = pod_selector(workload.owner.spec.get("selector")) or EVERYTHING
        return bool(self.updates.old_pods(workload.ref) or self.existing_pods.select(workload.namespace, selector))

    def term_namespaces(self, term: PodTerm) -> frozenset[str]:
        """Return the namespaces in which a pod affinity term looks for pods."""
        if term.namespace_selector is None:
            return term.namespaces
        labels = self._namespace_labels
        return term.namespaces.union(name for name in labels if selects(term.namespace_selector, labels[name]))

    def namespace_labels(self, namespace: str) -> dict[str, str]:
        """Return the known labels of a namespace. A manifest does not remove those that others have set."""
        stored, applied = (each.get(("", namespace), {}) for each in (self.existing("Namespace"), self._namespaces))
        return {NAMESPACE_NAME: namespace, **_labels(stored), **_labels(applied)}

    def known_requirements(self, namespace: str, selector: Selector) -> Selector:
        """Return the part of a namespace selector that can be evaluated: without the Namespace, only its name."""
        is_known = ("", namespace) in self._namespaces
        return selector and tuple(each for each in selector if is_known or each.key == NAMESPACE_NAME)

    @cached_property
    def _namespaces(self) -> ByName:
        return self.after_apply("Namespace")

    @cached_property
    def _namespace_labels(self) -> dict[str, dict[str, str]]:
        names = {*self.pods.namespaces, *self._malformed_pods.namespaces, *self.existing_pods.namespaces}
        return {name: self.namespace_labels(name) for name in names}

    @cached_property
    def cluster(self) -> Optional[Cluster]:
        """The nodes without their pods, or None if the nodes are unknown or malformed."""
        if self.snapshot is None or not self.snapshot.of("Node"):
            return None
        nodes = [parse_node(value) for value in self.snapshot.of("Node")]
        if len({node.name for node in nodes}) < len(nodes):
            return None
        try:
            return Cluster(nodes, (), self.snapshot, self.gates)
        except InputError:
            return None

    @cached_property
    def storage(self) -> Storage:
        """The claims and volumes after the manifests are applied, before any pod is scheduled."""
        storage = Storage(self.snapshot.copy() if self.snapshot else Snapshot(()))
        for obj in self.of_kind(CLASS) + self.of_kind("CSIDriver"):
            storage.snapshot.add(obj.value)
        objects = (obj for kind in (CLASS, VOLUME, CLAIM) for obj in self.of_kind(kind))
        apply_storage(storage, [in_namespace(obj.value, obj.namespace) for obj in objects])
        return storage

    def domain_count(self, key: str, nodes: NodeSet) -> int:
        """Return the number of distinct values of a label among the nodes."""
        if (key, nodes) not in self._domain_counts:
            domains = {} if self.cluster is None else self.cluster.domains(key)
            self._domain_counts[key, nodes] = sum(1 for domain in domains.values() if domain & nodes)
        return self._domain_counts[key, nodes]

    @cached_property
    def limit_ranges(self) -> dict[str, list[LimitRange]]:
        """The well-formed LimitRanges by namespace."""
        ranges: dict[str, list[LimitRange]] = {}
        for (namespace, _name), value in self.after_apply("LimitRange").items():
            if self.has_valid_types(value, "LimitRange"):
                ranges.setdefault(namespace, []).append(parse_limit_range(value))
        return ranges

    def admitted_pod(self, workload: Workload) -> Optional[PodAnswer]:
        """Return the answer to the dry run of a pod, if the API server has admitted one."""
        answer = self.pod_answers.get(workload.key)
        return answer if answer and answer.is_admitted and workload.owner.is_built_in else None

    def own_spec(self, workload: Workload) -> Object:
        """Return the pod spec with the resources that a webhook has set in a dry run, but without its containers."""
        answer = self.admitted_pod(workload)
        return answer.with_resources(workload.spec) if answer and answer.changes else workload.spec

    def admitted_spec(self, workload: Workload) -> Object:
        """Return `own_spec` after defaulting and the LimitRanger, Priority and RuntimeClass admission plugins."""
        if workload not in self._admitted:
            self._admitted[workload] = self.admission.admit(self.own_spec(workload), workload.namespace)[0]
        return self._admitted[workload]

    def created_spec(self, workload: Workload) -> Object:
        """Return `admitted_spec` with all that admission has added to the pod in a dry run."""
        answer = self.admitted_pod(workload)
        if not (answer and answer.changes):
            return self.admitted_spec(workload)
        return self.admission.admit(answer.pod_spec(workload.spec), workload.namespace)[0]

    def running_spec(self, workload: Workload) -> Object:
        """Return `created_spec`. Without a dry run, it has what webhooks have added to the pods that run today."""
        if self.admitted_pod(workload):
            return self.created_spec(workload)
        spec = self._injection.spec_of(workload.ref) if self.updates.old_pods(workload.ref) else workload.spec
        if spec is workload.spec or not self.has_valid_types(spec, "PodSpec"):
            return self.admitted_spec(workload)
        return self.admission.admit(spec, workload.namespace)[0]

    @cached_property
    def _injection(self) -> Injection:
        return Injection(self.snapshot or Snapshot(()))

    @cached_property
    def admission(self) -> Admission:
        """The model of the built-in admission plugins, after the release."""
        applied = self.after_apply("LimitRange").items()
        ranges = [in_namespace(each, key[0]) for key, each in applied if self.has_valid_types(each, "LimitRange")]
        priorities = self.after_apply("PriorityClass", "scheduling.k8s.io").values()
        runtimes = self.after_apply("RuntimeClass", "node.k8s.io").values()
        try:
            return Admission(Snapshot([*ranges, *priorities, *runtimes]), self.gates)
        except InputError:  # Validation reports the malformed class.
            return Admission(Snapshot(ranges), self.gates)


def _labels(value: Object) -> dict[str, str]:
    return string_map(mapping(value.get("metadata")).get("labels"))


def _may_select(selector: Selector, workload: Workload) -> bool:
    known = tuple(each for each in selector or () if each.key in workload.labels)
    is_meant = selector == EVERYTHING or known or any(workload.name in each.values for each in selector or ())
    return bool(is_meant) and selects(known, workload.labels)


def _without_controller_labels(selector: Selector) -> Selector:
    return selector and tuple(requirement for requirement in selector if requirement.key not in CONTROLLER_LABELS)
