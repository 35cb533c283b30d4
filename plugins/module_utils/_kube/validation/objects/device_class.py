# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate a DeviceClass or DeviceTaintRule, and the parts that claims share with them.

Upstream: kubernetes 1.37 `pkg/apis/resource/validation/validation.go`; k8s.io/apimachinery `pkg/api/validate`.
"""

from __future__ import annotations

from collections.abc import Iterator

from ...api.names import caseless_subdomain_errors, dns1123_label_errors, dns1123_subdomain_errors
from ...api.objects import Object
from ..context import ValidationContext
from ..field import OMITTED, go_json
from ..metadata import validate_declarative_meta, validate_object_meta
from ..pod.volume_sources import validate_driver_name
from .admission_rules import NOT_COMPILED

MAX_ITEMS = 32
_MAX_BYTES = 10 * 1024


def validate_device_class(context: ValidationContext, device_class: Object) -> None:
    spec = device_class.get("spec") or {}
    if context.gates.has("device errors match declarative validation"):
        validate_declarative_meta(context, device_class)
    else:
        validate_object_meta(context, device_class)
    validate_device_selectors(context, spec, "spec")
    for config, path in context.declarative.bounded(spec.get("config"), "spec.config", MAX_ITEMS):
        validate_device_config(context, config, path)
    name = spec.get("extendedResourceName")
    if name is not None and context.gates.enabled("DRAExtendedResource"):
        context.declarative.invalid_each("spec.extendedResourceName", name, _extended_resource_errors(context, name))


def _extended_resource_errors(context: ValidationContext, name: str) -> Iterator[str]:
    if not context.is_declarative:
        if not context.options.is_extended_resource(name):
            yield "must be a valid extended resource name"
        return
    if "/" not in name:
        yield "a name must be a domain-prefixed path, such as 'example.com/my-prop'"
    if "kubernetes.io/" in name:
        yield 'must not have "kubernetes.io/" domain'
    if name.startswith("requests."):
        yield 'must not have "requests." prefix'
    yield from context.label_key_errors(f"requests.{name}")


def validate_device_selectors(context: ValidationContext, parent: Object, path: str) -> None:
    for selector, item_path in context.declarative.bounded(parent.get("selectors"), f"{path}.selectors", MAX_ITEMS):
        if selector.get("cel") is None:
            context.errors.required(f"{item_path}.cel")
        else:
            context.errors.max_bytes(f"{item_path}.cel.expression", selector["cel"].get("expression") or "", _MAX_BYTES)
            context.errors.skip(f"{item_path}.cel.expression", NOT_COMPILED)


def validate_device_config(context: ValidationContext, config: Object, path: str) -> None:
    opaque, path = config.get("opaque"), f"{path}.opaque"
    if opaque is None:
        context.errors.required(path)
        return
    driver, parameters = opaque.get("driver") or "", opaque.get("parameters")
    if context.is_declarative:
        context.declarative.required_format(f"{path}.driver", driver, caseless_subdomain_errors)
        if len(driver) > 63:
            context.declarative.add("Too long", f"{path}.driver", OMITTED, "may not be more than 63 characters")
    else:
        validate_driver_name(context, driver, f"{path}.driver")
    if parameters is None:
        context.errors.required(f"{path}.parameters")
    elif isinstance(parameters, dict):
        context.errors.max_bytes(f"{path}.parameters", go_json(parameters), _MAX_BYTES)
    else:
        context.errors.invalid(f"{path}.parameters", "<value omitted>", "must be a valid JSON object")


def taint_effects(context: ValidationContext) -> list[str]:
    return ["NoExecute", "NoSchedule", *(["None"] if context.gates.has("device taints may have no effect") else [])]


def validate_device_taint_rule(context: ValidationContext, rule: Object) -> None:
    errors, spec, path = context.errors, rule.get("spec") or {}, "spec.deviceSelector"
    selector, taint = spec.get("deviceSelector") or {}, spec.get("taint") or {}
    if selector.get("driver") is not None:
        validate_driver_name(context, selector["driver"], f"{path}.driver")
    if pool := selector.get("pool"):
        errors.max_bytes(f"{path}.pool", pool, 253)
        for segment in pool.split("/"):
            errors.check_format(f"{path}.pool", segment, dns1123_subdomain_errors)
    elif pool is not None:
        errors.required(f"{path}.pool")
    errors.check_format(f"{path}.device", selector.get("device"), dns1123_label_errors)
    if selector.get("all") is not None and context.gates.has("device taints can select all"):
        for name in ("driver", "pool", "device"):
            if selector.get(name) is not None:
                context.deferred.forbidden(f"{path}.{name}", "may not be set when all is set")
        if not selector["all"]:
            context.deferred.invalid(f"{path}.all", False, "must not be equal to false")
    errors.check_format("spec.taint.key", taint.get("key") or "", context.label_key_errors)
    errors.check_format("spec.taint.value", taint.get("value"), context.label_value_errors)
    context.declarative.required_enum("spec.taint.effect", taint.get("effect"), taint_effects(context))
