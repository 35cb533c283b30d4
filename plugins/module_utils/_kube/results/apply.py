# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The results of applying manifests and waiting for their rollout."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple, Optional

from ..api.findings import Subject


class ApiError(NamedTuple):
    """The Status with which the API server rejects an object."""

    message: str
    code: int = 0
    details: Mapping[str, Any] = {}
    on_update: bool = False
    unknown_kind: Optional[tuple[str, str]] = None  # API group and kind, if the server does not serve them.
    may_have_acted: bool = False

    @classmethod
    def for_unknown_result(cls, cause: str) -> ApiError:
        """Return the error for a write that may have taken effect."""
        return cls(f"the request failed, and the state of the object is unknown: {cause}", may_have_acted=True)

    @classmethod
    def for_unknown_kind(cls, manifest: Mapping[str, Any]) -> ApiError:
        """Return the error for a kind that is not served, in the words of kubectl."""
        version, kind = str(manifest.get("apiVersion")), manifest["kind"]
        message = f'no matches for kind "{kind}" in version "{version}"'
        return cls(message, 404, unknown_kind=(version.rpartition("/")[0], kind))


class ObjectResult(NamedTuple):
    """What happened to one manifest, or would happen in a dry run."""

    subject: Subject
    manifest: Mapping[str, Any]
    changed: bool = False
    method: str = ""
    result: Mapping[str, Any] = {}
    diff: Mapping[str, Any] = {}
    warnings: Sequence[str] = ()
    error: Optional[ApiError] = None
    dependency: str = ""  # The object of the same input that the API server did not see yet.
    assumed: bool = False  # The dry run could not test it, because its namespace does not exist yet.
    is_new: bool = False  # The dry run has found no such object.
    is_current: bool = False  # The dry run has returned exactly what is stored, also its managers.
    is_skipped: bool = False  # The cluster went away before its turn.

    def as_dict(self) -> dict[str, Any]:
        """Return an entry of `applied`."""
        outcome = {"changed": self.changed, "method": self.method, "result": self.result}
        return {**self.subject.as_dict(), **outcome, "error": self.error.message if self.error else ""}


class RolloutStatus(NamedTuple):
    """The progress of a workload."""

    done: bool
    text: str
    failed: bool = False


class UnreadyPod(NamedTuple):
    """A pod that is not ready. `message` comes from the scheduler, `explanation` from the gate."""

    value: Mapping[str, Any]
    name: str
    phase: str
    node: str
    message: str
    containers: list[str]
    explanation: str
    suggestions: list[str]


class RolloutFailure(NamedTuple):
    """A workload that failed or did not become ready in time."""

    subject: Subject
    status: RolloutStatus
    conditions: list[str]
    events: list[str]
    pods: list[UnreadyPod]

    def as_dict(self) -> dict[str, Any]:
        """Return an entry of `hanging`."""
        state = {"progress": self.status.text, "conditions": self.conditions, "events": self.events}
        pods = [{key: each for key, each in pod._asdict().items() if key != "value"} for pod in self.pods]
        return {**self.subject.as_dict(), **state, "pods": pods}
