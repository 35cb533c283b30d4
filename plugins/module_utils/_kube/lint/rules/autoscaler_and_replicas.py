# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A workload that sets spec.replicas although an autoscaler manages it."""

from __future__ import annotations

from ...api.edits import REMOVE, edit
from ...api.findings import STYLE
from ..framework.context import CheckContext
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.applying import remove_replicas
from ..support.autoscalers import autoscalers_by_target


def check(context: CheckContext) -> Diagnostics:
    for target, autoscaler in autoscalers_by_target(context).items():
        workload = context.by_key.get(target)
        if workload and (replicas := workload.owner.spec.get("replicas")):  # For zero, see autoscaler-disabled.
            message = f"{autoscaler.obj} manages the replicas, but every apply resets them to {replicas}"
            fix = edit(remove_replicas(context, workload.owner), "spec.replicas", REMOVE)
            yield Diagnostic(workload, STYLE, "spec.replicas", message, fix)


RULE = Rule("autoscaler-and-replicas", scope=RELEASE, check=check)
