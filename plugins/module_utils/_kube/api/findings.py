# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The findings of the gate and their severity scale."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any, NamedTuple, Optional

ERROR, WARNING, NOTE = "error", "warning", "note"
SEVERITIES = (ERROR, WARNING, NOTE)

# The certainty of the harm determines the severity.
IMPOSSIBLE = "impossible"  # The pod can never run, on any node.
BLOCKED = "blocked"  # With the current objects, a pod start, a rollout or a drain never finishes.
FRAGILE = "fragile"  # It works until something small changes.
DEAD = "dead"  # The setting has no effect.
STYLE = "style"  # It works, but is rarely intended.
SEVERITY_OF: Mapping[str, str] = {IMPOSSIBLE: ERROR, BLOCKED: ERROR, FRAGILE: WARNING, DEAD: WARNING, STYLE: NOTE}

# Why the pods that a finding is about stay pending.
NO_NODE = "no node"  # The scheduler finds none.
NO_NEW_NODE = "no new node"  # The scheduler finds none, and no autoscaler adds one.

# What the gate has skipped.
CEL = "cel"  # CEL rules, because their runtime is not installed
CEL_RULE = "cel rule"  # one that the runtime cannot evaluate, for example because it depends on the user
PODS = "pods"  # all pods of a custom resource
WEBHOOK = "webhook"  # or a mutating policy; only the API server can run them


class Subject(NamedTuple):
    """The object that a finding is about. `line` is None if the object was not read from text."""

    kind: str
    api_version: str
    namespace: str
    name: str
    file: str = ""
    document: int = 1
    line: Optional[int] = None

    @classmethod
    def from_object(cls, value: Mapping[str, Any], source: Mapping[str, Any], namespace: str = "") -> Subject:
        """Return the subject of an API object. `namespace` applies if the object has none."""
        metadata = value.get("metadata")
        metadata = metadata if isinstance(metadata, Mapping) else {}
        return cls(
            kind=str(value.get("kind") or ""),
            api_version=str(value.get("apiVersion") or ""),
            namespace=str(metadata.get("namespace") or namespace),
            name=str(metadata.get("name") or metadata.get("generateName") or ""),
            file=str(source.get("file") or ""),
            document=source.get("document") or 1,
            line=source.get("line"),
        )

    @property
    def title(self) -> str:
        """A name for messages, such as `Deployment shop/web`."""
        namespace = f"{self.namespace}/" if self.namespace else ""
        return f"{self.kind or '(no kind)'} {namespace}{self.name or '(no name)'}"

    def as_dict(self) -> dict[str, Any]:
        """Return the keys that identify an object in module results."""
        return {
            "kind": self.kind,
            "api_version": self.api_version,
            "namespace": self.namespace,
            "name": self.name,
            "source": {"file": self.file, "document": self.document, "line": self.line},
        }


class Place(NamedTuple):
    """A file, and a line of it if that is known."""

    file: str
    line: Optional[int]


class Waiver(NamedTuple):
    """An exemption from a finding. `until` is its last valid day, as `YYYY-MM-DD`."""

    reason: str
    until: str
    expired: bool = False


class Skipped(NamedTuple):
    """A check that the gate has not made for some objects, or `for_pods` of these objects.

    `name` is that of the webhook, or the kind of the custom resource as `Kind.group`.
    """

    what: str
    objects: tuple[Subject, ...]
    name: str = ""
    for_pods: bool = False
    by_operator: bool = False  # An operator builds these pods, so no dry run can send one.

    @property
    def is_gap(self) -> bool:
        """Whether it makes a check incomplete. An apply only warns."""
        return self.what in (CEL, PODS)


class Finding(NamedTuple):
    """The result of a check: what is wrong, where, and how to fix it.

    `source` is the template or patch to edit, if the object was built. `release` is set if the gate has found releases.
    If `source` is a value or the declaration of a chart, `template` is the place in the chart that writes the field.
    `pending` is NO_NODE for a policy rule that finds no node, and NO_NEW_NODE if an autoscaler refuses to add one.
    """

    rule: str
    severity: str
    object: Subject
    message: str
    fix: str = ""
    field: str = ""
    certainty: str = ""
    waived: Optional[Waiver] = None
    source: Optional[Place] = None
    release: str = ""
    pending: str = ""
    template: Optional[Place] = None
    scheduler_message: str = ""  # set if `message` has a plainer cause in its place
    is_fatal: bool = False  # The user has asked to fail on this warning.
    is_gap: bool = False  # The user has asked a question that the gate cannot answer.
    skipped: Optional[Skipped] = None

    @classmethod
    def from_certainty(
        cls, rule: str, certainty: str, subject: Subject, message: str, fix: str, field: str = "", *, note: bool = False
    ) -> Finding:
        """Return a finding with the severity of its certainty. Set `note` if it depends on unknown objects."""
        return cls(rule, NOTE if note else SEVERITY_OF[certainty], subject, message, fix, field, certainty)

    @property
    def full_message(self) -> str:
        """The message, followed by the scheduler's own sentence if that is not part of it."""
        if not self.scheduler_message:
            return self.message
        return f"{self.message.rstrip('.')}. The scheduler reports: {self.scheduler_message}"

    @property
    def is_waived(self) -> bool:
        return self.waived is not None and not self.waived.expired

    @property
    def is_skipped_check(self) -> bool:
        """Whether it makes a check incomplete, but does not prevent an apply."""
        return self.skipped is not None and self.skipped.is_gap and not self.is_waived

    @property
    def is_blocking(self) -> bool:
        """Whether the finding prevents the manifests from being applied."""
        return (self.severity == ERROR or self.is_fatal) and not self.is_waived

    def as_dict(self) -> dict[str, Any]:
        """Return an entry of `findings`."""
        return {
            "rule": self.rule,
            "severity": self.severity,
            "certainty": self.certainty,
            "object": self.object.as_dict(),
            "field": self.field,
            "message": self.full_message,
            "fix": str(self.fix),
            "waived": None if self.waived is None else self.waived._asdict(),
        }


def sort_findings(findings: Iterable[Finding]) -> list[Finding]:
    """Return the findings without duplicates, sorted by severity (errors first), source, rule and field."""
    rank = {severity: index for index, severity in enumerate(SEVERITIES)}
    return sorted(
        dict.fromkeys(findings),
        key=lambda each: (rank[each.severity], each.object.file, each.object.document, each.rule, each.field),
    )
