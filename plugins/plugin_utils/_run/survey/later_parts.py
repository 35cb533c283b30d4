# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The lines of the plan for the modules that the survey cannot run, because they depend on what the roles change."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from ....module_utils._base.change_classes import Difference, in_place, restart
from ....module_utils._kube.nodes.declarations import RECORD_PREFIX
from .differences import MALFORMED, differences
from .plan import difference_lines
from .walk import Call, Outcome

_IN_PLACE = str(in_place())


def later_lines(host: str, call: Call, result: Mapping[str, Any]) -> list[str]:
    """Return the text for the result of a call in diff mode."""
    found: dict[str, list[Difference]] = {}
    try:
        for place, difference in _differences(host, call, result):
            found.setdefault(place, []).append(difference)
    except MALFORMED:
        return []
    return difference_lines(found)


def _differences(host: str, call: Call, result: Mapping[str, Any]) -> Iterator[tuple[str, Difference]]:
    module = call.action.rpartition(".")[2]
    if module == "node_labels":
        for diff in result["diff"]:
            yield from ((str(diff["after_header"]), found) for found in _of_node(diff["before"], diff["after"]))
    elif module == "metrics_server":
        for name in result["objects"]:
            cost = str(restart("metrics-server")) if name.startswith("Deployment/") else _IN_PLACE
            text, cost = ("is missing or differs", cost) if call.options["enabled"] else ("is obsolete", "deletes it")
            yield "the cluster", Difference(f"{name.replace('/', ' ')} {text}", cost)
    elif module == "kubeadm_objects":
        yield from (("the cluster", found) for found in differences([Outcome(call, result)], {}))
    elif module == "network_policy_service":
        if call.options["enabled"]:
            text = "the service that enforces NetworkPolicy is missing, stopped or outdated"
            yield host, Difference(text, str(restart("it")))
        else:
            yield host, Difference("it enforces NetworkPolicy", "removes the service and its rules")
    elif isinstance(result["diff"], Mapping):
        for line in result["diff"]["prepared"].splitlines():
            yield host, Difference(f"the pod network has lost {line.removeprefix('missing: ')}", _IN_PLACE)
    else:
        service = Difference("the service of the pod network is stopped, disabled or outdated", _IN_PLACE)
        yield from ((host, found) for found in differences([Outcome(call, result)], {}) or [service])


def _of_node(before: str, after: str) -> Iterator[Difference]:
    """The lines have the syntax of kubectl, such as `label disk=ssd`. An annotation can hold a secret."""
    for verb, text in (("loses", before), ("gets", after)):
        for line in text.splitlines():
            if line.startswith("annotation ") and not line.startswith(f"annotation {RECORD_PREFIX}"):
                yield Difference(f"{verb} the {line.partition('=')[0]}", _IN_PLACE)
            elif verb == "gets" and line.startswith("taint ") and line.endswith(":NoExecute"):
                yield Difference(f"{verb} the {line}", "evicts the pods that do not tolerate it")
            elif line.startswith(("label ", "taint ")):
                yield Difference(f"{verb} the {line}", _IN_PLACE)
