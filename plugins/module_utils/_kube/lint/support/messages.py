# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Phrases and hints that several rules use in their messages."""

from __future__ import annotations

from bisect import bisect
from collections.abc import Sequence
from difflib import get_close_matches

from ...api.cel import INSTALL_RUNTIME, NO_RUNTIME
from ...api.selectors import Selector, selector_text
from ..framework.context import CheckContext
from ..framework.objects import InputObject

ASK_THE_SERVER = "ask the API server with a server-side dry run"
# These limits keep the cost of a hint independent of the size of the input.
_MAX_NAMESPACES = 20
_NEIGHBORS = 2
_MAX_CANDIDATES = 50
_MIN_TYPO_LENGTH = 3


def first_and_more(names: Sequence[object]) -> str:
    """Return "Pod a" or "Pod a and 2 more"."""
    return f"{names[0]} and {len(names) - 1} more" if len(names) > 1 else str(names[0])


def not_found(kind: str, namespace: str, name: str, certain: bool) -> str:
    """Return the phrase for a missing object. Unless `certain`, the cluster may have it."""
    qualified = f"{namespace}/{name}" if namespace else name
    return f"{kind} {qualified} {'does not exist' if certain else 'is not in the manifests'}"


def did_you_mean(name: str) -> str:
    """Return a suffix that suggests the name, if there is one."""
    return f' (did you mean "{name}"?)' if name else ""


def namespace_fix(obj: InputObject, namespace: str) -> str:
    """Return the fix for an object that may miss a namespace only because the gate has put it into `default`, or ""."""
    if obj.namespace == "default" != namespace and not obj.metadata.get("namespace"):
        return f"pass -n {namespace} if you apply it there, or set metadata.namespace in {obj}"
    return ""


def similar_name(name: str, sorted_names: Sequence[str], cutoff: float = 0.6) -> str:
    """Return the most similar of the alphabetical neighbors of a name, or an empty string."""
    index = bisect(sorted_names, name)
    neighbors = sorted_names[max(0, index - _NEIGHBORS) : index + _NEIGHBORS]
    return next(iter(get_close_matches(name, neighbors, n=1, cutoff=cutoff)), "")


def misspelled_name(name: str, sorted_names: Sequence[str]) -> str:
    """Return the name that differs only by a typing error, or an empty string. Names that differ in digits do not."""
    index = bisect(sorted_names, name)
    candidates = sorted_names[max(0, index - _MAX_CANDIDATES) : index + _MAX_CANDIDATES]
    return next((each for each in candidates if is_typo(name, each)), "")


def is_typo(one: str, other: str) -> bool:
    """Return whether one character is added, removed or replaced, or two adjacent ones are swapped."""
    if min(len(one), len(other)) < _MIN_TYPO_LENGTH or abs(len(one) - len(other)) > 1:
        return False
    start = next((index for index, pair in enumerate(zip(one, other)) if pair[0] != pair[1]), min(len(one), len(other)))
    left, right = one[start:], other[start:]
    is_swap = left[:2] == right[1::-1] and left[2:] == right[2:]
    is_edit = is_swap or left[1:] in (right[1:], right) or left == right[1:]
    return one != other and is_edit and not (left[:1] + right[:1]).isdigit()


def misspelled_label(context: CheckContext, namespace: str, selector: Selector) -> bool:
    """Return whether a workload matches the selector except for a typing error in one value."""
    for requirement in selector or ():
        rest = tuple(each for each in selector or () if each is not requirement)
        values = context.pods.values(namespace, rest, requirement.key)[0]
        if any(misspelled_name(value, values) for value in requirement.values):
            return True
    return False


def no_pod_matches(context: CheckContext, namespace: str, selector: Selector, effect: str) -> str:
    """Return the message for a selector without matches. It names the workload that comes closest."""
    return without_pods(context, namespace, selector, effect) + _closest_workload(context, namespace, selector)


def without_pods(context: CheckContext, namespace: str, selector: Selector, effect: str, place: str = "") -> str:
    """Return the sentence which says that a selector has no matches, in some `place`, and what follows from that."""
    labels = selector_text(selector) or "the empty selector"
    if context.may_match_later(namespace, selector):
        return f"no known pod{place} matches {labels}; without one, {effect}"
    return f"no pod{place} matches {labels}, so {effect}"


def _closest_workload(context: CheckContext, namespace: str, selector: Selector) -> str:
    for requirement in selector or ():
        rest = tuple(each for each in selector or () if each is not requirement)
        values, workloads = context.pods.values(namespace, rest, requirement.key)
        for value in requirement.values:
            similar = values[0] if rest and len(values) == 1 else similar_name(value, values)
            similar = misspelled_name(value, values) or similar
            if similar and similar != value:
                return f"; {workloads[similar]} has {requirement.key}={similar}"
    if missing := context.pods.missing_one_label(namespace, selector):
        return f"; {missing[0]} has no label {missing[1]}"
    for other in context.pods.namespaces[:_MAX_NAMESPACES]:
        if matches := context.pods.select(other, selector):
            return f"; {matches[0]} matches, but is in namespace {other}"
    return ""


def ask_the_server(reason: str) -> str:
    """Return the fix for something that the gate has not evaluated for this reason."""
    return INSTALL_RUNTIME if reason == NO_RUNTIME else ASK_THE_SERVER
