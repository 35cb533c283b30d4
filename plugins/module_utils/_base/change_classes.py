# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How a setting changes on a running cluster: in place, with a restart, with a drain, or never.

Each definition of a variable or a field has one class. Refusals, drains, the plan of `site` and the documentation all
read it from there.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from fnmatch import fnmatchcase
from typing import NamedTuple, Optional

IN_PLACE, RESTART, DRAIN, NEVER = "in place", "restart", "drain", "never"
BY_FIELD, LATER, RUN = "by field", "later", "run"

# Each continues "A change ...", and is followed by the subject.
_PHRASES = {
    IN_PLACE: "applies in place",
    RESTART: "restarts ",
    DRAIN: "drains the node and restarts ",
    NEVER: "is refused, because ",
    BY_FIELD: "depends on the field",
    LATER: "applies only to ",
    RUN: "affects only what a playbook does",
}


class ChangeClass(NamedTuple):
    """`subject` is what restarts, or the reason of a refusal. `note` is its way out, or else a side effect."""

    kind: str
    subject: str = ""
    note: str = ""

    def __str__(self) -> str:
        return _PHRASES[self.kind] + self.subject + (f"; {self.note}" if self.note else "")


class Difference(NamedTuple):
    """A line of a plan, such as "maxPods 110 → 150" and "restarts the kubelet". The cost can be unknown, and empty.

    `kind` is that of the change class, for decisions. A line that can cost a drain must have it.
    """

    text: str
    cost: str = ""
    kind: str = ""

    @classmethod
    def of(cls, text: str, change_class: ChangeClass) -> Difference:
        """Return the line for a setting of this class."""
        return cls(text, str(change_class), change_class.kind)


class FieldClasses(NamedTuple):
    """The classes of the fields in a free-form setting.

    `patterns` has names with dots and shell wildcards, separated by spaces. A name covers all fields below it, and the
    first class that matches wins. Every other field gets `default`.
    """

    patterns: Mapping[ChangeClass, str]
    default: ChangeClass

    def of(self, path: Sequence[str]) -> ChangeClass:
        """Return the class of a field, such as ("kubeReserved", "cpu")."""
        name = ".".join(path)
        for change_class, patterns in self.patterns.items():
            if any(fnmatchcase(f"{name}.", f"{pattern}.*") for pattern in patterns.split()):
                return change_class
        return self.default


def in_place(note: str = "") -> ChangeClass:
    """No process restarts. A reload counts as in place."""
    return ChangeClass(IN_PLACE, note=note)


def restart(component: str, note: str = "") -> ChangeClass:
    """The component restarts, on one control plane node or one batch of worker nodes at a time. Pods keep running."""
    return ChangeClass(RESTART, component, note)


def drain(component: str, note: str = "") -> ChangeClass:
    """The node loses its pods first, because those that run would keep the old value, or be harmed by the new one."""
    return ChangeClass(DRAIN, component, note)


def never(reason: str, way_out: str) -> ChangeClass:
    """The run stops before it changes the cluster."""
    return ChangeClass(NEVER, reason, way_out)


def parse_class(description: str) -> Optional[ChangeClass]:
    """Return the class in the last sentence of a role's option, such as "A change restarts etcd.", or None."""
    for kind, phrase in _PHRASES.items():
        if match := re.search(rf"\bA change {phrase}([^;]*)(?:; (.+))?\.$", description):
            return ChangeClass(kind, match[1], match[2] or "")
    return None
