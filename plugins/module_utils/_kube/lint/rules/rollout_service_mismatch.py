# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An Argo Rollout whose Service selects a label that its pod template lacks.

Source: Argo Rollouts 1.9 `pkg/apis/rollouts/validation/validation_references.go` ValidateService.
"""

from __future__ import annotations

from ...api.findings import BLOCKED
from ...api.objects import field_at, string_map
from ...api.operators import ARGO, ROLLOUT, ROLLOUT_HASH
from ..framework.context import CheckContext
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.references import references


def check(context: CheckContext) -> Diagnostics:
    workloads = [*context.workloads, *context.derived_workloads]
    rollouts = [each for each in workloads if (each.owner.group, each.kind) == (ARGO, ROLLOUT)]
    services = context.after_apply("Service") if rollouts else {}
    for rollout in rollouts:
        for field, _link, target, _value in references(rollout.owner):
            service = services.get((target.namespace, target.name)) if target.kind == "Service" else None
            selector = string_map(field_at(service, "spec.selector"))
            lacking = [
                f"{key}={value}"
                for key, value in selector.items()
                if key != ROLLOUT_HASH and rollout.labels.get(key) != value
            ]
            if lacking:
                cause = f"Service {target.name} selects {','.join(lacking)}, which the pod template lacks"
                message = f"the Rollout is degraded (InvalidSpec) and starts no new pod: {cause}"
                fix = "select only labels of the pod template; the controller adds the revision to the selector"
                yield Diagnostic(rollout.owner, BLOCKED, field, message, fix)


RULE = Rule("rollout-service-mismatch", scope=RELEASE, check=check)
