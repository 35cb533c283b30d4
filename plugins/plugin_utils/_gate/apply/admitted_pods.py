# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find what admission has changed in a pod. A webhook can add secrets, so only the fields of the checks are kept."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from ....module_utils._kube.api.objects import Object, field_at, items, mapping, mappings, string_map, text
from ....module_utils._kube.api.snapshot_fields import redacted_strings
from ....module_utils._kube.api.workloads import PodTemplateRef
from ....module_utils._kube.lint.framework.objects import CONTROLLER_LABELS
from ....module_utils._kube.resources.resource_lists import LIMITS, REQUESTS, quantities, resource_list
from ....module_utils._kube.scheduling.cluster.pod_answers import CONTAINER_LISTS, PodAnswer, by_name
from ....module_utils._kube.scheduling.cluster.terms import PREFERRED, REQUIRED
from ....module_utils._kube.scheduling.results.admission import DEFAULT_TOLERATIONS

_POD_FIELDS = (
    *("activeDeadlineSeconds", "affinity", "hostNetwork", "nodeName", "nodeSelector", "overhead", "preemptionPolicy"),
    *("priority", "priorityClassName", "resourceClaims", "resources", "runtimeClassName", "schedulerName"),
    *("schedulingGates", "securityContext", "topologySpreadConstraints"),
)
_CONTAINER_FIELDS = ("image", "ports", "resources", "restartPolicy", "securityContext")
_ONLY_FOR_CHECKS = ("activeDeadlineSeconds", "image", "securityContext")  # They affect neither the class nor the nodes.
_PROBES = ("livenessProbe", "readinessProbe", "startupProbe")  # A policy may require them.
_NODE_SELECTION = ("affinity", "nodeName", "nodeSelector", "tolerations")
_NOUNS = {"initContainers": "init container", "containers": "container"}
_EVICTION_KEYS = [toleration["key"] for toleration in DEFAULT_TOLERATIONS]


def admitted_answer(template: PodTemplateRef, predicted: Object, stored: Object, pod: Object) -> PodAnswer:
    """Compare the returned `pod` with the `predicted` spec. `stored` is the template's spec after its own dry run."""
    written, returned = template.spec, _without_label_keys(mapping(pod.get("spec")))
    if template.kind == "DaemonSet":
        returned = _unpinned(returned, stored)
    predicted = {"preemptionPolicy": "PreemptLowerPriority", **predicted}
    fields = [name for name in _POD_FIELDS if _differs(name, predicted, returned)]
    if "priorityClassName" in fields and "priority" not in fields and not written.get("priorityClassName"):
        fields.remove("priorityClassName")  # The model has the priority of the default class, but not its name.
    updates: dict[str, Any] = {name: returned.get(name) for name in fields}
    changes = [f"changes {name}" for name in fields if name not in _ONLY_FOR_CHECKS]
    for field in CONTAINER_LISTS:
        containers = list(_containers(field, written, predicted, returned, changes))
        if containers != list(items(written.get(field))):
            updates.update({field: containers, "resources": returned.get("resources")})
    if (tolerations := _tolerations(written, predicted, returned)) != list(items(written.get("tolerations"))):
        updates["tolerations"] = tolerations
        changes.append("changes tolerations")
    if claims := _added_claims(template, returned):
        updates["volumes"] = [*items(written.get("volumes")), *claims]
        changes += (f"adds the volume {volume['name']}" for volume in claims)
    selection = {name: stored.get(name) for name in _NODE_SELECTION if _differs(name, written, stored)}
    own_labels, labels = string_map(template.metadata.get("labels")), string_map(field_at(pod, "metadata.labels"))
    added = {key: value for key, value in labels.items() if own_labels.get(key) != value}
    return PodAnswer(
        written=written,
        spec=_updated(written, updates),
        stored=_updated(written, selection),
        labels={key: value for key, value in added.items() if key not in CONTROLLER_LABELS},
        changes=changes,
    )


def _containers(
    field: str, written: Object, predicted: Object, returned: Object, changes: list[str]
) -> Iterator[Object]:
    """Yield the containers in their new order, which decides about the requests of sidecars. Add to the `changes`."""
    own, expected, admitted = (by_name(spec.get(field)) for spec in (written, predicted, returned))
    changes += (f"removes the {_NOUNS[field]} {name}" for name in own if name not in admitted)
    for name, container in admitted.items():
        if name in own:
            keys = [key for key in _CONTAINER_FIELDS if _differs(key, expected[name], container)]
            changes += (f"changes {key} of the {_NOUNS[field]} {name}" for key in keys if key not in _ONLY_FOR_CHECKS)
            yield _updated(own[name], {key: container.get(key) for key in keys})
        else:
            changes.append(f"adds the {_NOUNS[field]} {name}")
            kept = {key: container[key] for key in ("name", "imagePullPolicy", *_CONTAINER_FIELDS) if key in container}
            yield {**kept, **{key: redacted_strings(container[key]) for key in _PROBES if key in container}}


def _tolerations(written: Object, predicted: Object, returned: Object) -> list[Object]:
    """Flags of the API server set the seconds of the default tolerations, so these are no change."""
    expected, admitted = (_plain(spec.get("tolerations") or []) for spec in (predicted, returned))
    kept = [each for each in mappings(written.get("tolerations")) if _plain(each) in admitted]
    added = (each for each in admitted if each not in expected)
    return [*kept, *(each for each in added if not (each.get("key") in _EVICTION_KEYS and "tolerationSeconds" in each))]


def _added_claims(template: PodTemplateRef, returned: Object) -> list[Object]:
    """Of all volumes, only a PersistentVolumeClaim restricts the nodes."""
    claim_templates = mappings(field_at(template.owner, "spec.volumeClaimTemplates"))
    own = {*by_name(template.spec.get("volumes")), *(field_at(each, "metadata.name") for each in claim_templates)}
    volumes = by_name(returned.get("volumes"))
    return [volume for name, volume in volumes.items() if name not in own and "persistentVolumeClaim" in volume]


def _unpinned(spec: Object, stored: Object) -> Object:
    """Undo the node affinity with which the pod of a DaemonSet was sent. What a webhook has added to it stays."""
    affinity = mapping(spec.get("affinity"))
    of_nodes = mapping(affinity.get("nodeAffinity"))
    terms = mappings(mapping(of_nodes.get(REQUIRED)).get("nodeSelectorTerms"))
    added = [{"matchExpressions": term["matchExpressions"]} for term in terms if term.get("matchExpressions")]
    own = mapping(field_at(stored, "affinity.nodeAffinity")).get(REQUIRED)
    of_nodes = _updated(of_nodes, {REQUIRED: {"nodeSelectorTerms": added} if added else own})
    return {**spec, "affinity": {**affinity, "nodeAffinity": of_nodes}}


def _without_label_keys(spec: Object) -> Object:
    """Undo the merge of `matchLabelKeys` into the selectors. The simulation repeats it with the labels of each pod."""
    affinity = dict(mapping(spec.get("affinity")))
    for kind in affinity.keys() & {"podAffinity", "podAntiAffinity"}:
        required = list(map(_unmerged, mappings(affinity[kind].get(REQUIRED))))
        weighted = mappings(affinity[kind].get(PREFERRED))
        preferred = [{**each, "podAffinityTerm": _unmerged(each["podAffinityTerm"])} for each in weighted]
        affinity[kind] = {REQUIRED: required, PREFERRED: preferred}
    constraints = list(map(_unmerged, mappings(spec.get("topologySpreadConstraints"))))
    return {**spec, "affinity": affinity, "topologySpreadConstraints": constraints}


def _unmerged(term: Object) -> Object:
    merged = [(key, "In") for key in items(term.get("matchLabelKeys"))]
    merged += ((key, "NotIn") for key in items(term.get("mismatchLabelKeys")))
    if not (expressions := items(field_at(term, "labelSelector.matchExpressions"))):
        return term
    kept = [each for each in expressions if (text(each.get("key")), each.get("operator")) not in merged]
    return {**term, "labelSelector": {**term["labelSelector"], "matchExpressions": kept}}


def _differs(name: str, first: Object, second: Object) -> bool:
    one, other = first.get(name) or None, second.get(name) or None
    if one == other:
        return False
    if name == "overhead":
        return resource_list(one) != resource_list(other)
    if name == "resources":
        return _amounts(mapping(one)) != _amounts(mapping(other))
    return bool((_plain(one) or None) != (_plain(other) or None))


def _amounts(resources: Object) -> tuple[object, ...]:
    requests, limits = (quantities(mapping(resources.get(kind))) for kind in (REQUESTS, LIMITS))
    return requests, limits, list(items(resources.get("claims")))


def _plain(value: Any) -> Any:
    """Return a value without the empty fields, which the API server omits."""
    if isinstance(value, Mapping):
        fields = {name: _plain(field) for name, field in value.items()}
        return {name: field for name, field in fields.items() if field not in (None, "", [], {})}
    return list(map(_plain, value)) if isinstance(value, list) else value


def _updated(value: Object, updates: Object) -> Object:
    """Return an object with other values of some fields. None removes a field."""
    if not updates:
        return value
    return {name: field for name, field in {**value, **updates}.items() if field is not None}
