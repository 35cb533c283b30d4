# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The words with which the text report and the page describe the capacity of a cluster."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from ....module_utils._base.text import plural
from ....module_utils._kube.results.capacity import NOT_CHECKED, Capacity, Harm, NodeCapacity, loss_text
from ....module_utils._kube.results.schedule import NO, UNKNOWN, YES
from ....module_utils._kube.scheduling.plans.obstacles import listed
from ....module_utils._kube.scheduling.plans.removals import TIGHT, one_or_count
from ....module_utils._kube.scheduling.scaling.usage import DeviceUsage, Usage
from ....module_utils._kube.scheduling.simulation.successors import Reason

MAX_ROWS = 20  # on one screen
MAX_NAMED = 5
MAX_KINDS = 4  # on one screen
_EFFECTS = {
    Harm.DOWN: "stay down",
    Harm.DOWN_UNTIL_DELETION: "be down until you delete the Node",
    Harm.WITHOUT_DATA: "start without data",
}


def headings(capacity: Capacity) -> list[str]:
    """Return the headings of the two answers."""
    subject = "it" if capacity.unit == "node" else f"its {capacity.unit}"
    more = f" with {capacity.survive - 1} more" if capacity.survive > 1 else ""
    return [f"if {subject} fails{more}", "removable?"]


def answers(node: NodeCapacity, names_all: bool = False) -> list[tuple[str, str]]:
    """Return the text and the style of the two answers. A node that has to stay is no fault."""
    loss = loss_text(node.remarks, node.services, None) if names_all else node.if_it_fails
    removal = (", " if node.reason.startswith(TIGHT) else ": ").join(filter(None, (node.can_go, node.reason)))
    style = {YES: "good", NO: "", UNKNOWN: "warning", NOT_CHECKED: "dim"}[node.can_go]
    return [(loss, _style(node)), (removal, style)]


def device_cells(capacity: Capacity, node: NodeCapacity) -> list[tuple[str, str]]:
    """Return the text and the style for each of `Capacity.devices`, such as `3 of 7, 1 failed`."""
    usages = map(node.devices.get, capacity.devices)
    return [(_device_text(each), "warning" if each.failed else "") if each else ("-", "dim") for each in usages]


def _device_text(usage: DeviceUsage) -> str:
    return f"{usage.requested} of {usage.allocatable}" + (f", {usage.failed} failed" if usage.failed else "")


def _style(node: NodeCapacity) -> str:
    """A service that is down looks worse than one that loses a replica."""
    if node.harm >= Harm.WITHOUT_DATA or (node.survives == NO and not (node.services or node.tight)):
        return "error"
    if node.survives == NOT_CHECKED:
        return "dim"
    return "warning" if node.services or node.tight or node.survives != YES else "good"


def in_order(capacity: Capacity) -> list[NodeCapacity]:
    """Return the nodes by name. If they do not fit on a screen, the worst come first, and then the fullest."""
    if len(capacity.nodes) <= MAX_ROWS:
        return list(capacity.nodes)
    return sorted(
        capacity.nodes, key=lambda node: (_danger(node), max(node.cpu_percent, node.memory_percent)), reverse=True
    )


def worst_first(capacity: Capacity) -> list[NodeCapacity]:
    """Return the endangered nodes, and then the others by name."""
    return sorted(capacity.nodes, key=_danger, reverse=True)


def _danger(node: NodeCapacity) -> tuple[int, ...]:
    """The worst harm counts first, and then the number of workloads that suffer it."""
    count = sum(outage.harm == node.harm for outage in node.services)
    return _style(node) == "error", node.harm, count, len(node.stranded), node.survives != YES, node.tight


def verdict(capacity: Capacity) -> str:
    """Return what follows "the cluster", such as `survives the loss of any node`, and what the worst loss does."""
    harmful = [node for node in worst_first(capacity) if _effects(node)]
    if not harmful:
        return _room(capacity)
    worst, others = harmful[0], f" with {capacity.survive - 1} more" if capacity.survive > 1 else ""
    name = worst.name if capacity.unit == "node" else f"{capacity.unit} {worst.domain}"
    case = "at worst, " if any(node.domain != worst.domain for node in harmful) else ""
    link = ", but " if capacity.survives else "; " if case else ": "
    text = f"{_room(capacity)}{link}{case}if {name} fails{others}, {', and '.join(_effects(worst))}"
    if rest := sorted({each for node in harmful for each in _without_data(node)}.difference(_without_data(worst))):
        text += f"; after another failure, {listed(rest, MAX_NAMED)} would {_EFFECTS[Harm.WITHOUT_DATA]}"
    return text


def _without_data(node: NodeCapacity) -> list[str]:
    return ["/".join(outage.workload[1:]) for outage in node.services if outage.loses_data]


def _effects(node: NodeCapacity) -> list[str]:
    """Return a clause for each grave effect of one loss."""
    by_effect: dict[str, list[str]] = {effect: [] for effect in (*_EFFECTS.values(), "fail")}
    for outage in node.services:
        if effect := "fail" if outage.reason is Reason.JOB_FAILS else _EFFECTS.get(outage.harm):
            by_effect[effect].append("/".join(outage.workload[1:]))
    by_effect[_EFFECTS[Harm.WITHOUT_DATA]] = _without_data(node)  # also those that are down first
    return [
        f"{plural(len(names), 'Job' if effect == 'fail' else 'service') if names[1:] else names[0]} would {effect}"
        for effect, names in by_effect.items()
        if names
    ]


def is_harmless(capacity: Capacity) -> bool:
    """Return whether the verdict is good news without a but."""
    return capacity.survives and verdict(capacity) == _room(capacity)


def _room(capacity: Capacity) -> str:
    unit, count = capacity.unit, capacity.survive
    loss = unit if count == 1 else plural(count, unit)
    if capacity.survives:
        return f"survives the loss of any {loss}"
    if capacity.stranded:
        return f"has no node for {one_or_count(capacity.stranded)}"
    needed = {node.domain for node in capacity.nodes if node.survives == NO}
    if needed and all(_is_only_tight(node) for node in capacity.nodes if node.survives == NO):
        return f"may not survive the loss of {'a ' if count == 1 else ''}{loss}, because its capacity is tight"
    if not needed:
        return f"is not known to survive the loss of any {loss}"
    if count > 1:
        return f"does not survive every loss of {loss}"
    return f"depends on {len(needed)} of its {plural(len({node.domain for node in capacity.nodes} - {''}), unit)}"


def _is_only_tight(node: NodeCapacity) -> bool:
    return node.tight and node.harm < Harm.DOWN


def _kind_name(kind: Usage) -> str:
    if not kind.has_devices:
        return f"{plural(len(kind.nodes), 'node')} without devices"
    return f"{len(kind.nodes)} nodes like {kind.nodes[0]}" if kind.nodes[1:] else kind.nodes[0]


def _kind_sentence(kind: Usage) -> str:
    parts = [f"{each.requested} of {each.allocatable} {name}" for name, each in kind.devices.items()]
    parts += [f"{kind.cpu_percent}% of the CPU", f"{kind.memory_percent}% of the memory"]
    sentence = f"On {_kind_name(kind)}, pods request {listed(parts, len(parts))}."
    for name, each in kind.devices.items():
        most = f", at most {each.most_free} on one node" if each.most_free < each.free else ""
        sentence += f" Free: {each.free} {name}{most}."
    return sentence


def _has_kinds(capacity: Capacity) -> bool:
    return any(kind.devices for kind in capacity.kinds) or len({kind.has_devices for kind in capacity.kinds}) > 1


def summary(capacity: Capacity, names_all: bool = False) -> Iterator[str]:
    """Yield the sentences about the whole cluster. `Capacity.command` follows the last one."""
    cluster = f"Without {listed(capacity.removed, MAX_NAMED)}, the cluster" if capacity.removed else "The cluster"
    requests = f"{capacity.cpu_percent}% of its CPU and {capacity.memory_percent}% of its memory"
    if _has_kinds(capacity):
        yield f"{cluster} {verdict(capacity)}."
        yield from map(_kind_sentence, capacity.kinds[: None if names_all else MAX_KINDS])
        if capacity.kinds[MAX_KINDS:] and not names_all:
            yield f"-v shows {plural(len(capacity.kinds) - MAX_KINDS, 'more kind')} of nodes."
    else:
        yield f"{cluster} {verdict(capacity)}. Pods request {requests}."
    if capacity.counted:
        yield f"That counts {capacity.counted}; if the cluster has more, save it with `kubectl gate snapshot`."
    count, too = len(capacity.removable), ", too" if capacity.removed else ""
    if count:
        together = " together" if count > 1 else ""
        but = f", but not also {capacity.refusal}" if capacity.refusal else ""
        yield f"{listed(capacity.removable, MAX_NAMED)} can be removed{together}{too}{but}. To check that:"
    else:
        is_certain = all(node.can_go == NO for node in capacity.nodes)
        yield f"No {'other ' if too else ''}node {'can be removed' if is_certain else 'is known to be removable'}."


def page_entry(capacity: Capacity) -> dict[str, Any]:
    """Return what `page/capacity.js` shows."""
    rows = [
        {
            **node._asdict(),
            "stranded": len(node.stranded),
            "services": [],
            "remarks": [],
            "devices": _meters(node.devices),
            "answers": answers(node, names_all=True),
        }
        for node in worst_first(capacity)
    ]
    return {
        **capacity._asdict(),
        "nodes": rows,
        "unit": capacity.unit,
        "headings": headings(capacity),
        "summary": list(summary(capacity, names_all=True)),
        "kinds": [
            {**kind._asdict(), "nodes": _kind_name(kind), "devices": _meters(kind.devices)}
            for kind in capacity.kinds[:MAX_KINDS]
            if _has_kinds(capacity)
        ],
    }


def _meters(devices: Mapping[str, DeviceUsage]) -> list[tuple[str, int, str]]:
    return [
        (name, 100 * each.requested // max(each.allocatable, 1), _device_text(each)) for name, each in devices.items()
    ]
