# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the rules for manifests find on the objects of a cluster.

Only the rules in these tables run. The others are about applying a release, need a field that a snapshot drops, or
predict what the status of a pod shows for certain.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Sequence
from functools import cached_property

from .....module_utils._kube.api.findings import ERROR, NOTE, Finding, sort_findings
from .....module_utils._kube.api.objects import Object, field_at, fields_at, mapping, text
from .....module_utils._kube.api.operators import GATEWAY_API
from .....module_utils._kube.api.workloads import WORKLOADS, WorkloadKey
from .....module_utils._kube.lint.engine import RULES, to_finding
from .....module_utils._kube.lint.framework.context import CheckContext
from .....module_utils._kube.lint.framework.objects import CONTROLLER_LABELS, REVISION_KEYS
from .....module_utils._kube.lint.framework.rule import TRAP
from .....module_utils._kube.lint.replacements import stored_context, template_of
from .....module_utils._kube.lint.support.backends import Backend, backends
from .....module_utils._kube.lint.support.ports import declared_ports
from .....module_utils._kube.scheduling.cluster.owners import without_replaced_pods
from .....module_utils._kube.scheduling.cluster.pod import is_terminal
from .....module_utils._kube.scheduling.simulation.forecasts import Forecast
from .....module_utils._kube.validation.admission.matching import labels_of
from .....module_utils._kube_api.api_reader import KINDS
from ..answers import HINT, Entry
from ..controllers import NO_PODS, missing_pods
from ..records import Records, key_of, workload_of
from ..schedulers import waits_for_other_scheduler
from ..state import ClusterState

WEBHOOKS = ("MutatingWebhookConfiguration", "ValidatingWebhookConfiguration")
NO_PODS_RULE, PORT_RULE = "service-selects-nothing", "service-port-missing"
_ANNOTATION_RULE = "ingress-annotation-ignored"
BREAKING = {
    "autoscaler-without-requests": ("HorizontalPodAutoscaler",),
    "autoscaler-without-target": ("HorizontalPodAutoscaler",),
    "backend-missing": ("APIService", "HTTPRoute", "Ingress", *WEBHOOKS),
    _ANNOTATION_RULE: ("Ingress",),
    "reference-missing": ("Gateway", "HTTPRoute", "Ingress"),
    "reference-not-granted": ("HTTPRoute",),
    "route-not-attached": ("HTTPRoute",),
    PORT_RULE: ("Service",),
    NO_PODS_RULE: ("Service",),
    "target-under-two-autoscalers": ("HorizontalPodAutoscaler",),
}
"""For each rule, the kinds of objects that do not work if it finds something."""
LINK_HINTS = (
    *("autoscaler-bounds", "autoscaler-selects-other-pods", "budget-allows-no-disruption", "budget-selects-nothing"),
    *("budget-without-scale", "ingress-route-conflict", "network-policy-blocks-backend", "network-policy-blocks-dns"),
    *("network-policy-matches-nothing", "network-policy-not-enforced", "selector-misspelled"),
    *("service-selects-other-pods", "webhook-blocks-own-pods"),
)
TEMPLATE_HINTS = (
    *("absent-label-key", "affinity-selects-nothing", "anti-affinity-selects-nothing", "container-never-starts"),
    *("empty-node-term", "empty-pod-resources", "everything-repels", "fraction-of-a-byte", "generated-name-invalid"),
    *("governing-service-missing", "governing-service-without-names", "job-never-completes", "kubelet-rejects-pod"),
    *("limit-range-changes-class", "retired-label", "scheduler-missing"),
    *("limit-unreachable", "memory-not-requested", "network-policy-blocks-dns", "node-name-beside-selection"),
    *("node-selection-contradiction", "null-selector", "number-of-gt-and-lt", "ordinal-waits-for-later"),
    *("preference-never-matches", "probe-port-missing", "qos-class-lost", "spread-misses-own-pod"),
    *("spread-over-everything", "spread-selects-nothing", "storage-limit-covers-pod", "sysctl-forbidden"),
    *("toleration-of-empty-value", "topology-key-without-node"),
)
MAX_HINTS = 3
# These notes are about what the cluster does now, not about what it may lack.
_SHOWN_NOTES = ("network-policy-blocks-dns", "qos-class-lost")
_LINKING_KINDS = (
    *("APIService", "ClusterRoleBinding", "Gateway", "HTTPRoute", "HorizontalPodAutoscaler", "Ingress"),
    *("MutatingAdmissionPolicyBinding", "NetworkPolicy", "PodDisruptionBudget", "RoleBinding", "Service"),
    *("ValidatingAdmissionPolicyBinding", *WEBHOOKS),
)
_VERSIONS = {kind: version for version, kind in KINDS} | dict.fromkeys(("Gateway", "HTTPRoute"), f"{GATEWAY_API}/v1")


class LinkFindings:
    """The findings on all objects but workloads. The rules see the pods as they run, with injected containers.

    Without `with_hints`, only the `BREAKING` rules run.
    """

    def __init__(self, state: Records, with_hints: bool) -> None:
        self._state = state
        self._rules = [*BREAKING, *LINK_HINTS] if with_hints else list(BREAKING)

    def on(self, key: WorkloadKey) -> Sequence[Finding]:
        """Return the findings on an object, the gravest first."""
        return self._findings.get(key, ()) if key[0] in _LINKING_KINDS else ()

    def backends_of(self, key: WorkloadKey) -> Sequence[Backend]:
        """Return the references of an Ingress, a route, a webhook or an APIService to its Services."""
        return self._backends.get(key, ()) if key[0] in BREAKING["backend-missing"] else ()

    @cached_property
    def needed_services(self) -> set[WorkloadKey]:
        """The Services without which requests to another object fail."""
        found = (backend for own in self._backends.values() for backend in own if not backend.is_optional)
        return {("Service", backend.namespace, backend.name) for backend in found}

    @cached_property
    def _context(self) -> CheckContext:
        state = self._state
        objects = [_as_manifest(each) for kind in _LINKING_KINDS for each in state.snapshot.of(kind)]
        others = state.snapshot.filtered(lambda document: document.get("kind") != "Pod")
        return stored_context([*objects, *_running_workloads(state)], others, state.gates)

    @cached_property
    def _backends(self) -> dict[WorkloadKey, list[Backend]]:
        by_user: dict[WorkloadKey, list[Backend]] = {}
        for backend in backends(self._context):
            by_user.setdefault(backend.user.identity[1:], []).append(backend)
        return by_user

    @cached_property
    def _findings(self) -> dict[WorkloadKey, list[Finding]]:
        by_object: dict[WorkloadKey, list[Finding]] = {}
        for finding in _run(self._context, self._rules):
            key = finding.object.kind, finding.object.namespace, finding.object.name
            if not self._is_about_unread_namespace(key, finding):
                by_object.setdefault(key, []).append(finding)
        return by_object

    def _is_about_unread_namespace(self, key: WorkloadKey, finding: Finding) -> bool:
        """For the rules, a kind is complete in all namespaces or in none."""
        if not self._state.namespace:
            return False
        references = fields_at(self._state.document(*key), "", "spec.parentRefs[]", "spec.rules[].backendRefs[]")
        foreign = [path for path, each in references if mapping(each).get("namespace") not in (None, key[1])]
        return finding.field.startswith(tuple(foreign))


def is_certain(finding: Finding, document: Object) -> bool:
    """Return whether a finding proves that an object does not work.

    A process may listen on a port that only a dropped field names. A controller that has given an Ingress an address
    serves it, whatever its class.
    """
    if finding.severity == NOTE or finding.object.kind not in BREAKING.get(finding.rule, ()):
        return False
    if finding.rule == _ANNOTATION_RULE:  # A site may well work without a redirect, but not without its login.
        return finding.severity == ERROR
    if finding.rule == PORT_RULE:
        return bool(text(dict(fields_at(document, "", "spec.ports[].targetPort")).get(finding.field)))
    return finding.field != "spec.ingressClassName" or not field_at(document, "status.loadBalancer.ingress")


def template_hints(state: Records, workload: WorkloadKey, pod: Object, verbose: bool) -> list[Entry]:
    """Return the hints on the pod template of a workload. If that is unknown, one of its pods stands for it."""
    stored = state.document(*workload)
    if workload[0] != "Pod" and _has_template(stored):
        manifest, snapshot = _as_manifest(stored), without_replaced_pods(state.snapshot, [stored], workload[1])
    elif pod:
        manifest, snapshot = _pod_manifest(pod), state.snapshot
    else:
        return []
    rules, forecasts = list(TEMPLATE_HINTS), {}
    if any(entry.topic == NO_PODS for entry in missing_pods(state, workload)):  # Otherwise `irreplaceable` says that.
        rules.append("limit-range-refuses")
    if isinstance(state, ClusterState) and waits_for_other_scheduler(state, workload):
        forecasts[key_of(manifest)] = Forecast(has_profile=False)
    context = stored_context([manifest], snapshot, state.gates, forecasts=forecasts)
    return hints(_run(context, rules), verbose, subject=workload)


def hints(findings: Sequence[Finding], verbose: bool, subject: WorkloadKey) -> list[Entry]:
    """Return an entry for each finding. Unless `verbose`, only for a few of the gravest."""
    if not verbose:
        errors = [each for each in findings if each.severity == ERROR]
        findings = errors or [each for each in findings if each.severity != NOTE or each.rule in _SHOWN_NOTES]
    fixes = {_statement(finding): str(finding.fix) for finding in findings}
    entries = [Entry(HINT, subject, statement, fix=fix).as_hint() for statement, fix in fixes.items()]
    return entries if verbose else entries[:MAX_HINTS]


def _statement(finding: Finding) -> str:
    """These messages say nothing without their field."""
    if finding.rule in (TRAP, "retired-label"):
        return f"{finding.field}: {finding.message}"
    return finding.message


def _run(context: CheckContext, rules: Collection[str]) -> list[Finding]:
    return sort_findings(to_finding(rule, found) for rule in RULES if rule.id in rules for found in rule.check(context))


def _running_workloads(state: Records) -> Iterator[Object]:
    """Yield a workload once for each variant of its pods, and with its own template if it has no pod."""
    variants: dict[tuple[WorkloadKey, frozenset[object]], Object] = {}
    for pod in state.snapshot.of("Pod"):
        if not is_terminal(pod):
            labels = (each for each in labels_of(pod).items() if each[0] not in CONTROLLER_LABELS - REVISION_KEYS)
            ports = declared_ports(mapping(pod.get("spec")))
            variants.setdefault((workload_of(pod), frozenset((*labels, *ports))), pod)
    covered = set()
    for (workload, _variant), pod in variants.items():
        stored = state.document(*workload)
        if workload[0] in _VERSIONS and field_at(stored, "spec.template"):
            covered.add(workload)
            yield _as_manifest({**stored, "spec": {**stored["spec"], "template": template_of(pod)}})
        else:
            yield _pod_manifest(pod)
    yield from (_as_manifest(each) for each in stored_templates(state) if key_of(each) not in covered)


def stored_templates(state: Records) -> Iterable[Object]:
    """Return the workloads whose pod template is known."""
    return (each for kind in WORKLOADS if kind != "Pod" for each in state.snapshot.of(kind) if _has_template(each))


def template_in(workload: Object) -> Object:
    """Return the pod template of a built-in workload, or an empty mapping."""
    kind = WORKLOADS.get(text(workload.get("kind")))
    return mapping(field_at(workload, ".".join(kind.path))) if kind else {}


def _has_template(workload: Object) -> bool:
    """The ReplicaSets of a Deployment have one only in an export."""
    is_revision = workload.get("kind") == "ReplicaSet" and field_at(workload, "metadata.ownerReferences")
    return bool(template_in(workload)) and not is_revision


def _pod_manifest(pod: Object) -> Object:
    _kind, namespace, name = key_of(pod)
    template = template_of(pod)
    metadata = {**template["metadata"], "name": name, "namespace": namespace}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": template["spec"]}


def _as_manifest(stored: Object) -> Object:
    """An item of a typed list has no version, and the rules must not take the object for an export."""
    kind, namespace, name = key_of(stored)
    metadata = {"name": name, "namespace": namespace, "labels": labels_of(stored)}
    metadata["annotations"] = dict(mapping(field_at(stored, "metadata.annotations")))
    fields = {field: value for field, value in stored.items() if field != "status"}
    return {"apiVersion": _VERSIONS.get(kind, "v1"), **fields, "metadata": metadata}
