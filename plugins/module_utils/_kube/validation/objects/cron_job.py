# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate a CronJob (kubernetes `pkg/apis/batch/validation/validation.go` ValidateCronJobCreate)."""

from __future__ import annotations

from collections.abc import Iterator

from ...api.names import byte_length, max_len_error
from ...api.objects import Object
from ...api.time_zones import TIME_ZONES
from ..context import ValidationContext
from ..field import json_value
from ..label_selectors import format_selector
from ..metadata import object_name, validate_object_meta
from .cron_schedule import schedule_errors
from .job import validate_job_spec
from .workload import validate_workload_annotations

_MAX_NAME_BYTES = 52


def validate_cron_job(context: ValidationContext, cron_job: Object) -> None:
    errors, spec = context.errors, cron_job.get("spec") or {}
    name, schedule = object_name(cron_job), spec.get("schedule")
    validate_object_meta(context, cron_job)
    if not schedule:
        context.declarative.required("spec.schedule")
    errors.optional_format("spec.schedule", schedule, schedule_errors)
    if schedule and "TZ" in schedule and context.gates.has("time zones in schedules are rejected"):
        errors.invalid("spec.schedule", schedule, "cannot use TZ or CRON_TZ in schedule, use timeZone field instead")
    errors.non_negative("spec.startingDeadlineSeconds", spec.get("startingDeadlineSeconds"))
    if spec.get("timeZone") is not None:
        errors.invalid_each("spec.timeZone", json_value(spec["timeZone"]), _time_zone_errors(spec["timeZone"]))
    errors.enum("spec.concurrencyPolicy", spec.get("concurrencyPolicy") or "Allow", ("Allow", "Forbid", "Replace"))
    _validate_job_template(context, spec.get("jobTemplate") or {})
    errors.non_negative("spec.successfulJobsHistoryLimit", spec.get("successfulJobsHistoryLimit"))
    errors.non_negative("spec.failedJobsHistoryLimit", spec.get("failedJobsHistoryLimit"))
    if byte_length(name) > _MAX_NAME_BYTES:
        errors.invalid("metadata.name", name, max_len_error(_MAX_NAME_BYTES))


def _time_zone_errors(zone: str) -> Iterator[str]:
    """Some systems have each zone once more in the directories `posix` and `right`."""
    if not zone:
        yield "timeZone must be nil or non-empty string"
    elif zone.lower() == "local":
        yield "timeZone must be an explicit time zone as defined in https://www.iana.org/time-zones"
        if zone != "Local":
            yield f"unknown time zone {zone}"
    elif zone.removeprefix("posix/").removeprefix("right/") not in TIME_ZONES:
        yield f"unknown time zone {zone}"


def _validate_job_template(context: ValidationContext, template: Object) -> None:
    spec, path = template.get("spec") or {}, "spec.jobTemplate.spec"
    validate_job_spec(context, spec, path, is_template=True)
    validate_workload_annotations(context, template, "spec.jobTemplate.metadata.annotations")
    if spec.get("selector") is not None:
        detail = "`selector` will be auto-generated"
        context.errors.invalid(f"{path}.selector", format_selector(spec["selector"]), detail)
    if spec.get("manualSelector"):
        context.errors.unsupported(f"{path}.manualSelector", True, ("nil", "false"))
