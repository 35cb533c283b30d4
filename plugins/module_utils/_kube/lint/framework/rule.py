# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The interface of a lint rule."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any, Callable, NamedTuple, Optional, Union

from ...api.findings import Skipped
from .context import CheckContext
from .objects import InputObject, Workload

OBJECT = "object"  # The problem is visible in a single object. affinity_info and the gate run these rules.
RELEASE = "release"  # The rule expects all manifests that are deployed together. Only the gate runs these rules.

TRAP = "trap"  # The group of the small OBJECT rules.


class Diagnostic(NamedTuple):
    """A problem that a rule has found."""

    target: Union[InputObject, Workload]
    certainty: str
    field: str
    message: str
    fix: str = ""
    note: bool = False  # It depends on objects that the gate was not given.
    value: Any = None  # The offending value, for the object's `warnings`.
    finding_only: bool = False  # Omit it from `warnings`.
    skipped: Optional[Skipped] = None
    scheduler_message: str = ""  # set if `message` has a plainer cause in its place


Diagnostics = Iterator[Diagnostic]


class Rule(NamedTuple):
    """A lint rule. Findings and policies refer to it by its `group` if it has one, and otherwise by its `id`."""

    id: str
    scope: str
    check: Callable[[CheckContext], Diagnostics]
    group: str = ""
