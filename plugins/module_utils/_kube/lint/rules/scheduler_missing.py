# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A schedulerName of which neither the cluster nor the release shows a sign. Such a pod gets no event."""

from __future__ import annotations

import re
from collections.abc import Iterator

from ...api.edits import REMOVE, Edit, either
from ...api.findings import FRAGILE
from ...api.objects import field_at, items, mapping, mappings, text
from ..framework.context import CheckContext
from ..framework.objects import Object, name_of
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.messages import did_you_mean, misspelled_name

DEFAULT = "default-scheduler"
MANAGED = ("gke.io/",)  # These profiles run on a control plane that the cluster does not show.


def check(context: CheckContext) -> Diagnostics:
    unserved = [
        workload
        for key, workload in context.by_key.items()
        if key in context.forecasts and not context.forecasts[key].has_profile
    ]
    if not (unserved and context.snapshot and context.is_complete("Pod")):
        return
    pods = [*context.snapshot.of("Pod"), *(pod for own in context.snapshot.replaced.values() for pod in own)]
    in_use = sorted({DEFAULT, *(text(field_at(pod, "spec.schedulerName")) for pod in pods if _was_tried(pod))})
    programs = [(name_of(pod), mapping(pod.get("spec"))) for pod in pods if not _is_default_scheduler(pod)]
    programs += [(workload.name, workload.spec) for workload in context.workloads]
    for workload in unserved:
        name = workload.pod_info.scheduler_name
        if name in in_use or name.startswith(MANAGED):
            continue
        similar = misspelled_name(name, in_use) or (DEFAULT if name in ("default", "kube-scheduler") else "")
        if similar or not any(_may_be_scheduler(name, *program) for program in programs):
            message = (
                f"the cluster shows no sign of a scheduler named {name}{did_you_mean(similar)}: no running pod uses "
                "it, and none looks like it. Without it, the pods stay Pending and get no event"
            )
            field = workload.field("schedulerName")
            change = Edit(f"set it to {similar}" if similar else "remove schedulerName", {field: similar or REMOVE})
            fix = either(change, "install that scheduler", "pass the scheduler_config that has this profile")
            yield Diagnostic(workload, FRAGILE, field, message, fix)


def _was_tried(pod: Object) -> bool:
    reasons = [condition.get("reason") for condition in mappings(field_at(pod, "status.conditions"))]
    return bool(field_at(pod, "spec.nodeName")) or "Unschedulable" in reasons


def _is_default_scheduler(pod: Object) -> bool:
    return field_at(pod, "metadata.namespace") == "kube-system" and name_of(pod).startswith("kube-scheduler-")


def _may_be_scheduler(wanted: str, name: str, spec: Object) -> bool:
    """A program with `sched` in its image can serve any name. Airflow's scheduler, for one, has it only in its name."""
    if any("sched" in word for word in _programs(spec)):
        return True
    stem = re.sub(r"[-.]?scheduler", "", wanted)
    return "sched" in name and stem in name and text(spec.get("schedulerName")) != wanted


def _programs(spec: Object) -> Iterator[str]:
    for container in mappings(spec.get("containers")):
        yield text(container.get("image"))
        yield text(next(iter(items(container.get("command"))), ""))


RULE = Rule("scheduler-missing", scope=RELEASE, check=check)
