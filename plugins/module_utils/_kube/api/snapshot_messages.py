# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The events and messages that explain a problem. A message may quote a secret, so a snapshot has them on request."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from .objects import Object, field_at, mapping, mappings, text
from .snapshot_fields import prune_object

EVENT = "Event"
_CONTAINER_STATUSES = ("initContainerStatuses", "containerStatuses")
PREEMPTED, TAINT_EVICTION, _DESCHEDULED = "Preempted", "TaintManagerEviction", "Descheduled"
REMOVAL_REASONS = frozenset([PREEMPTED, TAINT_EVICTION, _DESCHEDULED, "Evicted", "EvictedByVPA", "Preempting"])
"""The events with which a scheduler, a controller or the kubelet records that it has ended a pod."""
# These events have the type Normal, but say what a pod or a claim waits for, or why a container was stopped.
_EXPLAINING_REASONS = REMOVAL_REASONS.union(
    ["ExternalProvisioning", "FailedBinding", "Killing", "NotTriggerScaleUp", "Pulling", "TriggeredScaleUp"]
)


def prune_with_messages(document: Object) -> dict[str, Any]:
    """Return `prune_object` with the messages of the status, of its conditions and of its containers."""
    pruned = prune_object(document)
    status, kept = mapping(document.get("status")), pruned.get("status")
    if kept and kept is not status:
        for original, short in _parts(status, kept):
            if short and original.get("message"):
                short["message"] = original["message"]
    return pruned


def explains(event: Object) -> bool:
    """Return whether an event may explain a problem. Most others report progress.

    Only its message shows that the taint controller has spared a pod (pkg/controller/tainteviction, 1.28 - 1.38).
    """
    if event.get("reason") == TAINT_EVICTION:
        return not text(event.get("message")).startswith("Cancelling deletion")
    return event.get("type") == "Warning" or _reason(event) in _EXPLAINING_REASONS


def prune_event(event: Object, with_message: bool = True) -> dict[str, Any]:
    """Return an Event of the core API with its object, its reason, its count and the time at which it last occurred.

    An eviction also keeps its node. A client of events.k8s.io, such as the scheduler, records the count and the
    time in other fields.
    """
    subject, node = mapping(event.get("involvedObject")), field_at(event, "source.host")
    times = (field_at(event, "series.lastObservedTime"), event.get("lastTimestamp"), event.get("eventTime"))
    fields = {
        "involvedObject": {
            name: subject[name] for name in ("fieldPath", "kind", "name", "namespace", "uid") if name in subject
        },
        "type": event.get("type"),
        "reason": _reason(event),
        "source": {"host": node} if node and event.get("reason") in REMOVAL_REASONS else None,
        "message": event.get("message") if with_message else None,
        "count": field_at(event, "series.count") or event.get("count"),
        "lastTimestamp": next(filter(None, times), None),
    }
    return {"kind": EVENT, **{name: value for name, value in fields.items() if value}}


def _reason(event: Object) -> str:
    """The reason of the descheduler is the name of one of its plugins. If it fails, the type is Warning."""
    is_descheduled = event.get("action") == _DESCHEDULED and event.get("type") == "Normal"
    return _DESCHEDULED if is_descheduled else text(event.get("reason"))


def _parts(status: Object, kept: Any) -> Iterator[tuple[Object, Any]]:
    """Yield each part of a status that can have a message, and what is left of that part."""
    yield status, kept
    conditions = {text(each.get("type")): each for each in mappings(status.get("conditions"))}
    for condition in mappings(kept.get("conditions")):
        yield conditions[text(condition.get("type"))], condition
    for name in _CONTAINER_STATUSES:
        for container, short in zip(mappings(status.get(name)), mappings(kept.get(name))):
            for path in ("state.waiting", "state.terminated", "lastState.terminated"):
                yield mapping(field_at(container, path)), field_at(short, path)
