# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Small changes that may make a pod fit: a near label of nodes, the namespace of a partner, or a repelled label."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from difflib import SequenceMatcher
from itertools import islice

from ...api.objects import HOSTNAME, items, mappings, text
from ...api.selectors import selects
from ..cluster.cache import Cluster
from ..cluster.loader import unassigned_pods
from ..cluster.pod import AFFINITY, Pod
from ..cluster.terms import REQUIRED, affinity_of
from ..framework import CycleState
from ..results.changes import PLATFORM_LABELS, Path, SuggestedChange

MAX_NEAR = 3
_SIMILARITY = 0.8
# The values of GOOS and GOARCH, which the kubelet writes to the platform labels.
_PLATFORMS = ("linux", "windows", "386", "amd64", "arm", "arm64", "loong64", "ppc64le", "riscv64", "s390x")


def near_labels(cycle: CycleState) -> Iterator[SuggestedChange]:
    """Yield a correction for each label of the nodeSelector or the required node affinity that no node has."""
    cluster, spec = cycle.cluster, cycle.pod_info.spec
    for key, value in cycle.pod_info.node_selector.items():
        for new_key, new_value in _near_pairs(cluster, key, value):
            patch: dict[Path, object] = {("nodeSelector", key): None, ("nodeSelector", new_key): new_value}
            advice = f"select {new_key}={new_value} instead of {key}={value}, which no node has"
            yield SuggestedChange(advice, f"nodeSelector[{new_key}]", value, new_value, patch)
    required = affinity_of(spec, "nodeAffinity").get(REQUIRED) or {}
    for number, term in enumerate(mappings(required.get("nodeSelectorTerms"))):
        for index, expression in enumerate(mappings(term.get("matchExpressions"))):
            key, values = text(expression.get("key")), list(map(text, items(expression.get("values"))))
            path = ("affinity", "nodeAffinity", REQUIRED, "nodeSelectorTerms", number, "matchExpressions", index)
            field = f"affinity.nodeAffinity.{REQUIRED}.nodeSelectorTerms[{number}].matchExpressions[{index}]"
            if expression.get("operator") != "In":
                continue
            for value in values:
                for new_key, new_value in _near_pairs(cluster, key, value):
                    new_values = [new_value if other == value else other for other in values]
                    after = {**expression, "key": new_key, "values": new_values}
                    advice = f"require {new_key}={new_value} instead of {key}={value}, which no node has"
                    yield SuggestedChange(advice, field, expression, after, {path: after})


def corrections(cycle: CycleState) -> Iterator[SuggestedChange]:
    """Yield the `near_labels`, and for each of the `partners_elsewhere` an affinity that searches its namespace."""
    yield from near_labels(cycle)
    path = ("affinity", AFFINITY, REQUIRED)
    terms = list(mappings(affinity_of(cycle.pod_info.spec, AFFINITY).get(REQUIRED)))
    for pod in partners_elsewhere(cycle):
        after = [{**term, "namespaces": sorted({*items(term.get("namespaces")), pod.namespace})} for term in terms]
        advice = f"add {pod.namespace} to the namespaces of its pod affinity, which then finds {pod}"
        yield SuggestedChange(advice, ".".join(path), None, after, {path: after})


def partners_elsewhere(cycle: CycleState) -> list[Pod]:
    """Return a pod of each namespace that the required affinity should search, because it finds none where it does.

    One pod must match all terms, and the first pod of a group that selects itself needs none (interpodaffinity).
    """
    cluster, pod_info, terms = cycle.cluster, cycle.pod_info, cycle.pod_info.affinity
    if not terms:
        return []
    matcher = cluster.matcher(terms)
    pods = [Pod("", pod_info), *(pod for pod, _number in cluster.pods.with_labels(matcher.index_labels))]
    pods += unassigned_pods(cluster.snapshot, cluster.gates)
    if any(map(matcher.matches, pods)):
        return []
    partners: dict[str, Pod] = {}
    for pod in sorted(pods, key=str):
        if pod.node_name and all(selects(term.selector, pod.pod_info.labels) for term in terms):
            partners.setdefault(pod.namespace, pod)
    return list(partners.values())[:MAX_NEAR]


def is_typo(correction: SuggestedChange) -> bool:
    """Return whether no node should be made to match. Names with digits, such as zones, may differ on purpose."""
    return not any(character.isdigit() for character in str(correction.before))


def repelled_labels(cycle: CycleState) -> list[str]:
    """Return the keys of the pod's labels by which the required anti-affinity of running pods selects it."""
    selecting = cycle.cluster.anti_affinity_terms.selecting(cycle.pod_info)
    keys = (rule.key for entry, counts in selecting if counts.occupied for rule in entry.term.selector or ())
    return sorted(set(keys).intersection(cycle.pod_info.labels))


def _near_pairs(cluster: Cluster, key: str, value: str) -> Iterator[tuple[str, str]]:
    """Another platform or host is never a typing error."""
    if key == HOSTNAME or cluster.with_labels({key: value}):
        return iter(())
    if key in PLATFORM_LABELS:
        return ((key, intended) for intended in _near(value, _PLATFORMS)[:1] if intended in cluster.domains(key))
    keys = [key] if cluster.having(key) else _near(key, {name for node in cluster.nodes for name in node.labels})
    return islice(((name, found) for name in keys for found in _near(value, cluster.domains(name))), MAX_NEAR)


def _near(word: str, words: Collection[str]) -> list[str]:
    """Return the similar words, the most similar first. A short word is similar after one typing error."""
    similarity = {other: SequenceMatcher(None, word.lower(), other.lower()).ratio() for other in words}
    near = [other for other in words if similarity[other] >= _SIMILARITY or _is_one_typo(word.lower(), other.lower())]
    return sorted(near, key=lambda other: (-similarity[other], other))


def _is_one_typo(word: str, other: str) -> bool:
    """Return whether one letter is wrong, or two neighbors are swapped."""
    if len(word) != len(other) or len(word) < 3:
        return False
    wrong = [index for index, (left, right) in enumerate(zip(word, other)) if left != right]
    return len(wrong) == 1 or (len(wrong) == 2 and wrong[1] - wrong[0] == 1 and sorted(word) == sorted(other))
