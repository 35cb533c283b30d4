# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a cluster has recorded about its objects: their events, and how long ago something happened."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from contextlib import suppress
from datetime import datetime, timedelta, timezone
from typing import NamedTuple

from ....module_utils._base.text import plural
from ....module_utils._kube.api.objects import Object, field_at, int_or_default, mapping, text
from ....module_utils._kube.api.snapshot_messages import explains, prune_event
from ....module_utils._kube.api.workloads import WorkloadKey
from ....module_utils._kube.kubelet.statuses import with_message
from ....module_utils._kube.scheduling.cluster.snapshot import namespaced_name
from ....module_utils._kube.scheduling.simulation.evictions import MIRROR
from .answers import Entry

STARTUP = timedelta(minutes=3)
"""How long a new pod may take to become ready, if nothing has failed."""
MAX_EVENTS = 4
_NEVER = datetime.min.replace(tzinfo=timezone.utc)
# The status of a pod says the same as these events, and is more recent.
_REDUNDANT = ("BackOff", "FailedScheduling")


class Event(NamedTuple):
    """An event. `message` is empty in a snapshot without messages, and `time` is that of the last occurrence."""

    reason: str
    message: str
    is_warning: bool
    container: str
    occurrences: int
    time: datetime | None
    uid: str  # of its object


class Records:
    """The events of a cluster, the time at which it was read if that is known, and the start of each command for it."""

    def __init__(self, events: Iterable[Object], now: datetime | None, kubectl: Sequence[str] = ("kubectl",)) -> None:
        self.now, self.kubectl = now, kubectl
        self.events: dict[WorkloadKey, list[Event]] = {}
        for document in map(prune_event, filter(explains, events)):
            subject = mapping(document.get("involvedObject"))
            key = text(subject.get("kind")), *namespaced_name({"metadata": subject})
            self.events.setdefault(key, []).append(_parse_event(document))
        for own in self.events.values():
            own.sort(key=lambda event: event.time or _NEVER, reverse=True)

    def events_of(self, document: Object, *reasons: str) -> list[Event]:
        """Return the events of an object, the latest first, by default for all reasons.

        Those of an earlier object with the same name do not count. The kubelet has its own UID for a static pod, and
        uses the name for its node.
        """
        metadata, (namespace, name) = mapping(document.get("metadata")), namespaced_name(document)
        uids = ("", name, metadata.get("uid"), mapping(metadata.get("annotations")).get(MIRROR))
        events = self.events.get((text(document.get("kind")), namespace, name), ())
        own = [event for event in events if event.uid in uids or "uid" not in metadata]
        return [event for event in own if event.reason in reasons] if reasons else own

    def warnings_of(self, document: Object) -> list[Event]:
        """Return the warnings of an object that add something to its status, the latest first."""
        return [event for event in self.events_of(document) if event.is_warning and event.reason not in _REDUNDANT]

    def is_within(self, time: datetime | None, period: timedelta) -> bool:
        """Return whether something has happened in the last `period`, or may have because a time is unknown."""
        return time is None or self.now is None or self.now - time <= period

    def is_new(self, document: Object) -> bool:
        """Return whether an object is known to be younger than `STARTUP`."""
        created = parse_time(field_at(document, "metadata.creationTimestamp"))
        return bool(created and self.now) and self.is_within(created, STARTUP)

    def quote(self, event: Event) -> str:
        """Return a line such as `Event Unhealthy (6 times, last 2 minutes ago): Liveness probe failed`."""
        facts = [f"{event.occurrences} times"] if event.occurrences > 1 else []
        if event.time and self.now:
            minutes = max(self.now - event.time, timedelta()) // timedelta(minutes=1)
            facts.append(("last " if facts else "") + (f"{plural(minutes, 'minute')} ago" if minutes else "just now"))
        return with_message(f"Event {event.reason}" + (f" ({', '.join(facts)})" if facts else ""), event.message)

    def with_events(self, entry: Entry, events: Iterable[Event]) -> Entry:
        """Add the first of these events for each reason to the details, unless the entry quotes one of that reason."""
        shown, by_reason = " ".join([entry.summary, *entry.details]), dict[str, list[Event]]()
        for event in events:
            by_reason.setdefault(event.reason, []).append(event)
        others = [own[0] for own in by_reason.values() if not any(_is_quoted(event, shown) for event in own)]
        return entry._replace(details=[*entry.details, *map(self.quote, others[:MAX_EVENTS])])


def parse_time(value: object) -> datetime | None:
    """Parse a timestamp of the API, or return None."""
    with suppress(ValueError):
        time = datetime.fromisoformat(text(value))
        return time if time.tzinfo else None
    return None


def _is_quoted(event: Event, shown: str) -> bool:
    """The kubelet copies the message of a container to an event, after the word "Error"."""
    return with_message("", event.message.removeprefix("Error: ") or event.reason).removeprefix(": ") in shown


def _parse_event(document: Object) -> Event:
    path = text(field_at(document, "involvedObject.fieldPath"))  # such as spec.containers{app}
    return Event(
        reason=text(document.get("reason")),
        message=text(document.get("message")),
        is_warning=document.get("type") == "Warning",
        container=path.partition("{")[2].removesuffix("}"),
        occurrences=int_or_default(document.get("count")),
        time=parse_time(document.get("lastTimestamp")),
        uid=text(field_at(document, "involvedObject.uid")),
    )
