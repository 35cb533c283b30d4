# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate the restart policy and the restart rules (KEP-5307, KEP-5532) of a container.

Upstream: kubernetes `pkg/apis/core/validation/validation.go` validateContainerRestartPolicy,
validateInitContainerRestartPolicy.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from ...api.objects import Object
from ..context import ValidationContext
from ..field import indexed, json_value

_MAX_RULES = 20
_MAX_EXIT_CODES = 255
_POLICY_REQUIRED = "must specify restartPolicy when restart rules are used"


def validate_restart_policy(context: ValidationContext, container: Object, path: str) -> None:
    gates, policy, rules = context.gates, container.get("restartPolicy"), container.get("restartPolicyRules") or ()
    if policy is None and not rules:
        return
    if gates.enabled("ContainerRestartRules"):
        _validate_policy_and_rules(context, policy, rules, path)
    elif policy is not None and not gates.has("restart policies of containers are listed"):
        context.errors.forbidden(f"{path}.restartPolicy", "may not be set for non-init containers")


def validate_init_restart_policy(context: ValidationContext, container: Object, path: str) -> None:
    gates, policy, rules = context.gates, container.get("restartPolicy"), container.get("restartPolicyRules") or ()
    if not gates.enabled("SidecarContainers"):
        return
    if not gates.enabled("ContainerRestartRules"):
        if not gates.has("restart policies of containers are listed"):
            context.errors.enum(f"{path}.restartPolicy", policy, ("Always",))
    elif policy is None:
        if rules and gates.has("rules of init containers need a policy"):
            context.errors.required(f"{path}.restartPolicy", _POLICY_REQUIRED)
    elif rules and policy == "Always" and not gates.enabled("RestartAllContainersOnContainerExits"):
        detail = "restartPolicyRules are not allowed for init containers with restart policy Always"
        context.errors.forbidden(f"{path}.restartPolicyRules", detail)
    else:
        _validate_policy_and_rules(context, policy, rules, path)


def _validate_policy_and_rules(context: ValidationContext, policy: Any, rules: Sequence[Any], path: str) -> None:
    if policy is None:
        context.errors.required(f"{path}.restartPolicy", _POLICY_REQUIRED)
    context.errors.enum(f"{path}.restartPolicy", policy, ("Always", "Never", "OnFailure"))
    _validate_length(context, rules, _MAX_RULES, f"{path}.restartPolicyRules")
    for rule, item_path in indexed(rules, f"{path}.restartPolicyRules"):
        _validate_rule(context, rule, item_path)


def _validate_rule(context: ValidationContext, rule: Object, path: str) -> None:
    action, exit_codes = rule.get("action") or "", rule.get("exitCodes")
    can_restart_all = context.gates.enabled("RestartAllContainersOnContainerExits")
    actions = ("Restart", "RestartAllContainers") if can_restart_all else ("Restart",)
    if action not in actions:
        supported = actions if context.gates.has("restarts of all containers are listed") else ("Restart",)
        context.errors.unsupported(f"{path}.action", json_value(action), supported)
    if exit_codes is None:
        context.errors.required(f"{path}.exitCodes", "must be specified")
    else:
        context.errors.enum(f"{path}.exitCodes.operator", exit_codes.get("operator") or "", ("In", "NotIn"))
        _validate_length(context, exit_codes.get("values") or (), _MAX_EXIT_CODES, f"{path}.exitCodes.values")


def _validate_length(context: ValidationContext, items: Sequence[Any], limit: int, path: str) -> None:
    if context.gates.has("restart rules are counted"):
        context.errors.max_items(path, items, limit)
    elif len(items) > limit:
        context.errors.too_long(path, limit)  # up to 1.35, upstream calls the items bytes
