# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A Service without a pod to send anything to."""

from __future__ import annotations

from collections.abc import Iterator

from ...api.findings import DEAD, Finding
from ...api.objects import string_map
from ...api.selectors import selector_from_labels, selector_text
from ..context import CheckContext
from ..rule import Check
from ..support.near_matches import near_miss

RULE = "service-selects-nothing"
FIX = "make spec.selector equal to labels of the pods that are meant"


def _run(view: CheckContext) -> Iterator[Finding]:
    for entry in view.of("Service"):
        labels = string_map(entry.spec.get("selector"))
        if entry.group or not labels or entry.spec.get("type") == "ExternalName":
            continue
        selector = selector_from_labels(labels)
        if not view.is_selected(entry.namespace, selector):
            near = near_miss(view, entry.namespace, selector)
            message = f"no pod has {selector_text(selector)}, so that the Service has no endpoint{near}"
            note = not view.is_certain(entry.namespace, selector)
            yield Finding.from_certainty(RULE, DEAD, entry.subject, message, FIX, "spec.selector", note=note)


CHECK = Check(RULE, _run)
