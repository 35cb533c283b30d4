# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate a StatefulSet (kubernetes `pkg/apis/apps/validation/validation.go` ValidateStatefulSet)."""

from __future__ import annotations

from ...api.names import dns1123_label_errors
from ...api.objects import Object, integer
from ..context import ValidationContext
from ..field import indexed, json_value, struct_value
from ..int_or_percent import int_or_percent_value, validate_int_or_percent, validate_max_100_percent
from ..label_selectors import format_selector
from ..metadata import validate_object_meta
from ..pod.spec import validate_pod_template_spec, validate_template_metadata
from ..pod.volume_claims import validate_claim_spec
from .workload import validate_long_running, validate_selector, validate_selector_match


def validate_stateful_set(context: ValidationContext, stateful_set: Object) -> None:
    errors, spec = context.errors, stateful_set.get("spec") or {}
    validate_object_meta(context, stateful_set, dns1123_label_errors)
    policy = spec.get("podManagementPolicy") or "OrderedReady"
    if policy not in ("OrderedReady", "Parallel"):
        errors.invalid("spec.podManagementPolicy", json_value(policy), "must be 'OrderedReady' or 'Parallel'")
    _validate_strategy(context, spec.get("updateStrategy") or {}, "spec.updateStrategy")
    for name in ("whenDeleted", "whenScaled"):
        retention = (spec.get("persistentVolumeClaimRetentionPolicy") or {}).get(name) or "Retain"
        errors.enum(f"spec.persistentVolumeClaimRetentionPolicy.{name}", retention, ("Retain", "Delete"))
    if context.gates.has("claim templates of stateful sets are checked"):
        for claim, path in indexed(spec.get("volumeClaimTemplates"), "spec.volumeClaimTemplates"):
            validate_claim_spec(context, claim.get("spec") or {}, f"{path}.spec")
    errors.non_negative("spec.replicas", integer(spec.get("replicas")))
    errors.non_negative("spec.minReadySeconds", spec.get("minReadySeconds"))
    errors.non_negative("spec.ordinals.start", (spec.get("ordinals") or {}).get("start"))
    if context.gates.has("service names of stateful sets are checked"):
        errors.optional_format("spec.serviceName", spec.get("serviceName"), dns1123_label_errors)
    validate_selector(context, spec.get("selector"), "statefulset")
    if validate_selector_match(context, spec):
        template = _effective_template(spec)
        if context.gates.has("templates of stateful sets are checked"):
            validate_pod_template_spec(context, template, "spec.template")
        else:
            context.enter_pod(template, is_template=True)
        validate_template_metadata(context, "spec.template")  # upstream does this twice
    else:
        errors.invalid("spec.selector", format_selector(spec["selector"]), "")
    validate_long_running(context, spec, "StatefulSet")


def _effective_template(spec: Object) -> Object:
    """Return the template with a volume for each claim, and without the host names, which the controller sets."""
    template = spec.get("template") or {}
    pod_spec, claims = template.get("spec") or {}, spec.get("volumeClaimTemplates") or ()
    names = dict.fromkeys(((claim or {}).get("metadata") or {}).get("name") or "" for claim in claims)
    volumes = [{"name": name, "persistentVolumeClaim": {"claimName": name}} for name in names]
    volumes += [volume for volume in pod_spec.get("volumes") or () if ((volume or {}).get("name") or "") not in names]
    return {**template, "spec": {**pod_spec, "hostname": None, "subdomain": None, "volumes": volumes}}


def _validate_strategy(context: ValidationContext, strategy: Object, path: str) -> None:
    strategy_type, rolling_update = strategy.get("type") or "RollingUpdate", strategy.get("rollingUpdate")
    partition, unavailable, struct = 0, None, None
    if rolling_update is not None:
        partition = rolling_update.get("partition") or 0
        if context.gates.enabled("MaxUnavailableStatefulSet"):
            unavailable = rolling_update.get("maxUnavailable")
        struct = {"Partition": partition, "MaxUnavailable": unavailable}
    can_recreate = context.gates.enabled("StatefulSetRecreateStrategy")
    if strategy_type == "RollingUpdate":
        context.errors.non_negative(f"{path}.rollingUpdate.partition", partition)
        if unavailable is not None:
            unavailable_path = f"{path}.rollingUpdate.maxUnavailable"
            validate_int_or_percent(context, unavailable, unavailable_path)
            if not int_or_percent_value(unavailable):
                context.errors.invalid(unavailable_path, json_value(unavailable), "cannot be 0")
            validate_max_100_percent(context, unavailable, unavailable_path)
    elif strategy_type == "OnDelete" or (strategy_type == "Recreate" and can_recreate):
        if rolling_update is not None:
            detail = "only allowed for updateStrategy 'RollingUpdate'"
            context.errors.invalid(f"{path}.rollingUpdate", struct_value(rolling_update, struct), detail)
    else:
        bad_value = struct_value(strategy, {"Type": strategy_type, "RollingUpdate": struct})
        types = "'RollingUpdate', 'OnDelete', or 'Recreate'" if can_recreate else "'RollingUpdate' or 'OnDelete'"
        context.errors.invalid(path, bad_value, f"must be {types}")
