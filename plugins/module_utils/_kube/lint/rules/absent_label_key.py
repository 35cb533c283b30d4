# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A key in matchLabelKeys or mismatchLabelKeys that is not a label of the pod."""

from __future__ import annotations

from ...api.findings import DEAD
from ...api.objects import items, mapping
from ..framework.context import CheckContext
from ..framework.objects import REVISION_KEYS
from ..framework.rule import OBJECT, TRAP, Diagnostic, Diagnostics, Rule


def check(context: CheckContext) -> Diagnostics:
    for workload in context.decoded_with("affinity", "topologySpreadConstraints"):
        # Controllers add the revision labels and the labels of Jobs later.
        labels = {*mapping(workload.ref.metadata.get("labels")), *REVISION_KEYS, "pod-template-generation"}
        terms = [(term.field, term.value) for term in workload.pod_terms()]
        for path, term in [*terms, *workload.indexed("topologySpreadConstraints")]:
            for name in ("matchLabelKeys", "mismatchLabelKeys"):
                for index, key in enumerate(items(term.get(name))):
                    if key and key not in labels and "job" not in key:
                        message = f"the pod has no label {key}, so the key is ignored"
                        yield Diagnostic(workload, DEAD, f"{path}.{name}[{index}]", message, value=key)


RULE = Rule("absent-label-key", scope=OBJECT, check=check, group=TRAP)
