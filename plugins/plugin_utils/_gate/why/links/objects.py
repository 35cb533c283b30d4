# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What is wrong with one object that is no workload and no node. The audit and the chain both ask here."""

from __future__ import annotations

from collections.abc import Container, Iterable, Iterator

from .....module_utils._kube.api.findings import Finding
from .....module_utils._kube.api.objects import Object, field_at, fields_at, items, mapping, mappings, text
from .....module_utils._kube.api.operators import GATEWAY_API
from .....module_utils._kube.api.volumes import claim_names
from .....module_utils._kube.api.workloads import WorkloadKey
from .....module_utils._kube.kubelet.statuses import with_message
from .....module_utils._kube.lint.support.ingresses import TRAEFIK, caution, ingress_class
from .....module_utils._kube.scheduling.cluster.pod import is_terminal
from .....module_utils._kube.scheduling.plans.obstacles import listed
from ..answers import HINT, Entry
from ..claims import CLAIM, claim_failure
from ..containers import FINALIZER_FIX, TERMINATING
from ..controllers import IDLE
from ..messages import fix_for
from ..records import STARTUP, Records, is_deleted, key_of, parse_time
from ..state import ClusterState
from ..volume_data import with_data_loss
from .findings import NO_PODS_RULE, PORT_RULE, LinkFindings, hints, is_certain
from .services import addresses, controller_services, missing_address, missing_endpoints

BROKEN_LINK, CONDITION = "broken-link", "condition"
# An object works only if its conditions of these types are true.
_REQUIRED = (
    "AbleToScale",
    "Accepted",
    "Available",
    "Established",
    "Programmed",
    "Ready",
    "ResolvedRefs",
    "ScalingActive",
)
# These do not break it, but explain it.
_REMARKABLE = (("DisruptionAllowed", "False"), ("FileSystemResizePending", "True"), ("ScalingLimited", "True"))
_DELIBERATE = ("ScalingDisabled", "TooFewReplicas")  # reasons


def object_entries(
    state: Records, findings: LinkFindings, key: WorkloadKey, verbose: bool = False, ports: Container[str] | None = None
) -> list[Entry]:
    """Return the problems of an object, and then its hints. Of a Service, only the `ports` with these paths count."""
    document = state.document(*key)
    if is_deleted(document):
        return [terminating(state, document)]
    found = [each for each in findings.on(key) if each.rule != NO_PODS_RULE]
    if ports is not None:
        found = [each for each in found if each.rule != PORT_RULE or each.field.rpartition(".")[0] in ports]
    certain = [each for each in found if is_certain(each, document)]
    entries = list(_facts(state, findings, document))
    entries += (Entry(BROKEN_LINK, key, each.message, fix=_fix(state, findings, key, each)) for each in certain)
    entries += hints([each for each in found if each not in certain], verbose, key)
    entries.sort(key=lambda entry: not entry.is_problem)
    failing = failing_conditions(document)
    if failing and entries and entries[0].is_problem:
        entries[0] = entries[0].with_details(failing)
    elif failing:
        summary, fix = failing[0][0].lower() + failing[0][1:], fix_for(state, failing[0])
        entries.insert(0, Entry(CONDITION, key, summary, failing[1:], fix, is_problem=not state.is_new(document)))
    elif key[0] == "HTTPRoute" and not any(entry.is_problem for entry in entries):
        entries[:0] = _unserved_route(state, document)
    return entries


def failing_conditions(document: Object) -> list[str]:
    """Return a line for each condition that shows that an object does not work.

    A controller may leave its conditions on a route that has got another parent since.
    """
    names = {text(parent.get("name")) for parent in mappings(field_at(document, "spec.parentRefs"))}
    parents = (
        each
        for each in mappings(field_at(document, "status.parents"))
        if text(field_at(each, "parentRef.name")) in names
    )
    conditions = [
        each for part in (document.get("status"), *parents) for each in mappings(field_at(part, "conditions"))
    ]
    failing = (each for each in conditions if each.get("type") in _REQUIRED and str(each.get("status")) != "True")
    return list(dict.fromkeys(_quote(each) for each in failing if each.get("reason") not in _DELIBERATE))


def other_conditions(document: Object) -> list[str]:
    """Return a line for each condition that explains an object which works, at least in part."""
    lines = []
    for condition in mappings(field_at(document, "status.conditions")):
        is_remarkable = (condition.get("type"), condition.get("status")) in _REMARKABLE
        if is_remarkable or condition.get("reason") in _DELIBERATE:
            lines.append(_quote(condition))
    for listener in mappings(field_at(document, "status.listeners")):
        lines += (f"Listener {listener.get('name')}: {line}" for line in failing_conditions({"status": listener}))
    return lines


def terminating(state: Records, document: Object) -> Entry:
    """Return the entry of an object that has been deleted, but still exists."""
    key, since = key_of(document), text(field_at(document, "metadata.deletionTimestamp"))
    finalizers, fix = items(field_at(document, "metadata.finalizers")), FINALIZER_FIX
    details: list[str] = []
    cause = f"it waits for the finalizer {listed(finalizers)}"
    users = claim_users(state, key)
    if key[0] == "Namespace":
        cause, details, fix = _namespace_leftovers(state, document) or (cause, details, fix)
    elif users:
        cause, fix = (
            f"the pod {listed(key_of(pod)[2] for pod in users)} still uses it",
            "delete that pod, or its workload",
        )
    elif "kubernetes.io/pv-protection" in finalizers and field_at(document, "status.phase") == "Bound":
        claim = mapping(field_at(document, "spec.claimRef"))
        cause, fix = f"the claim {claim.get('namespace')}/{claim.get('name')} is still bound to it", "delete that claim"
    is_overdue = state.now is None or not state.is_within(parse_time(since), STARTUP)
    is_problem = is_overdue or not all(map(is_deleted, users))
    entry = Entry(TERMINATING, key, f"it is terminating since {since}: {cause}", details, fix, is_problem=is_problem)
    return with_data_loss(state, document, entry) if users else entry


def deleted_claims(state: Records, pods: Iterable[Object]) -> list[Entry]:
    """Return the problems of the claims that have been deleted while these Pods use them."""
    names = {(key_of(pod)[1], name) for pod in pods if not is_terminal(pod) for name in claim_names(pod)}
    claims = (state.document("PersistentVolumeClaim", *name) for name in sorted(names))
    entries = (terminating(state, claim) for claim in claims if is_deleted(claim))
    return [entry for entry in entries if entry.is_problem]


def claim_users(state: Records, key: WorkloadKey) -> list[Object]:
    """Return the Pods that have not ended and name a claim. An object of another kind has none."""
    pods = state.labeled("Pod", key[1], {}) if key[0] == "PersistentVolumeClaim" else []
    return [pod for pod in pods if key[2] in claim_names(pod) and not is_terminal(pod)]


def gateways_of(route: Object) -> list[WorkloadKey]:
    """Return the Gateways among the parents of a route."""
    parents = (mapping(each) for _path, each in fields_at(route, "", "spec.parentRefs[]"))
    own = [
        each
        for each in parents
        if (each.get("group", GATEWAY_API), each.get("kind", "Gateway")) == (GATEWAY_API, "Gateway")
    ]
    return [("Gateway", text(each.get("namespace")) or key_of(route)[1], text(each.get("name"))) for each in own]


def _fix(state: Records, findings: LinkFindings, key: WorkloadKey, finding: Finding) -> str:
    """In a cluster, a backend that only another namespace has is more often misplaced than missing."""
    names = [each.name for each in findings.backends_of(key) if finding.field == f"{each.field}.name"]
    others = [namespace for _kind, namespace, name in state.objects("Service") if name in names]
    if key[0] == "Ingress" and others:
        return f"an Ingress reaches only Services of its own namespace: move it to {listed(others)}, or {finding.fix}"
    return str(finding.fix)


def _facts(state: Records, findings: LinkFindings, document: Object) -> Iterator[Entry]:
    """Yield what only a running cluster shows."""
    key = key_of(document)
    if key[0] == "Service":
        yield from missing_address(state, document)
        yield from missing_endpoints(state, findings, document)
    elif key[0] == "Ingress":
        yield from _unserved_ingress(state, document)
    elif key[0] == "PersistentVolumeClaim":
        yield from _claim(state, document)
    elif key[0] == "PersistentVolume" and field_at(document, "status.phase") == "Failed":
        yield Entry(CLAIM, key, with_message("it could not be reclaimed", field_at(document, "status.message")))
    elif key[0] == "PersistentVolume" and field_at(document, "status.phase") == "Released":
        fix = "to give it and its data to a claim, replace its spec.claimRef with the namespace and name of that claim"
        yield Entry(
            IDLE, key, "it is Released: its claim was deleted, and no other can bind it", fix=fix, is_problem=False
        )


def _unserved_ingress(state: Records, ingress: Object) -> Iterator[Entry]:
    """Not every controller publishes an address. The rule `reference-missing` checks `ingressClassName`."""
    key, name = key_of(ingress), ingress_class(ingress)
    if addresses(ingress) or not state.knows_all("IngressClass"):
        return
    classes = {own[2]: field_at(each, "spec.controller") for own, each in state.objects("IngressClass").items()}
    if name in classes and not controller_services(state, ("IngressClass", "", name)):
        summary = f"hint: it has no address, and no controller of its class {name} was found, so perhaps none serves it"
        fix = "check that a controller for that class runs"
        if others := [other for other in classes if other != name]:
            fix += f", or {_class_fix(state, ingress, others)}"
        yield Entry(HINT, key, summary, fix=fix, is_problem=False)
    elif field_at(ingress, "spec.ingressClassName"):
        return
    elif not classes:
        summary = "no controller serves it: it has no address, and the cluster has no IngressClass"
        fix = "install an ingress controller, and set spec.ingressClassName to its class"
        yield Entry(BROKEN_LINK, key, summary, fix=fix, is_problem=not state.is_new(ingress))
    elif name not in classes and (name or TRAEFIK not in classes.values()):  # It also serves those without a class.
        summary = "hint: it has no address and names no existing class, so probably no controller serves it"
        yield Entry(HINT, key, summary, fix=_class_fix(state, ingress, list(classes)), is_problem=False)


def _class_fix(state: Records, ingress: Object, names: list[str]) -> str:
    """Prefer the classes whose controller was found. The labels do not reveal every controller."""
    served = [name for name in names if controller_services(state, ("IngressClass", "", name))]
    doubt = "" if served else ", if its controller runs (none was found)"
    classes = (state.document("IngressClass", "", name) for name in served or names)
    return f"set spec.ingressClassName to {' or '.join(served or names)}{doubt}{caution(ingress, classes)}"


def _unserved_route(state: Records, route: Object) -> Iterator[Entry]:
    gateways = gateways_of(route)
    if gateways and not field_at(route, "status.parents"):
        fix = f"check that the controller of the Gateway {listed(name for _kind, _namespace, name in gateways)} runs"
        yield Entry(
            CONDITION, key_of(route), "no controller has accepted it", fix=fix, is_problem=not state.is_new(route)
        )


def _claim(state: Records, document: Object) -> Iterator[Entry]:
    key, warnings = key_of(document), state.warnings_of(document)
    if isinstance(state, ClusterState) and (entry := claim_failure(state, state.cluster.storage.claims[key[1:]])):
        yield entry
    elif field_at(document, "status.phase") in ("Lost", "Pending") and warnings:
        yield state.with_events(Entry(CLAIM, key, "it has no volume"), warnings)
    elif field_at(document, "status.phase") == "Pending":
        summary = "it has no volume yet. With WaitForFirstConsumer, it gets one when a pod that uses it gets a node"
        yield state.with_events(Entry(IDLE, key, summary, is_problem=False), state.events_of(document))


def _namespace_leftovers(state: Records, namespace: Object) -> tuple[str, list[str], str] | None:
    """Return the cause, the details and the fix. Source: pkg/controller/namespace/deletion."""
    conditions = mappings(field_at(namespace, "status.conditions"))
    active = {text(each.get("type")): each for each in conditions if each.get("status") == "True"}
    down = [key[2] for key, each in state.objects("APIService").items() if failing_conditions(each)]
    fixes = {  # the most specific first
        "NamespaceDeletionDiscoveryFailure": f"repair or delete the APIService {listed(down) or 'that is unavailable'}",
        "NamespaceFinalizersRemaining": f"{FINALIZER_FIX}, and from those objects, not from the namespace",
    }
    names = [name for name in dict.fromkeys([*fixes, *active]) if name in active]
    if not names:
        return None
    cause, *details = (with_message(name, active[name].get("message")) for name in names)
    return cause, details, fixes.get(names[0], "find out why those objects are not deleted")


def _quote(condition: Object) -> str:
    reason = f" ({condition['reason']})" if condition.get("reason") else ""
    return with_message(
        f"Condition {condition.get('type')} is {condition.get('status')}{reason}", condition.get("message")
    )
