# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate the probes and lifecycle hooks of a container.

Upstream: kubernetes `pkg/apis/core/validation/validation.go` validateProbe, validateHandler, validateLifecycle.
"""

from __future__ import annotations

from collections.abc import Sequence

from ...api.objects import Object
from ..context import ValidationContext
from ..field import json_value
from ..formats import http_header_name_errors, port_number_or_name_errors

PROBES = ("livenessProbe", "readinessProbe", "startupProbe")
HANDLERS = (*PROBES, "lifecycle.postStart", "lifecycle.preStop")
_STANDARD_SIGNALS = (
    "SIGABRT SIGALRM SIGBUS SIGCHLD SIGCLD SIGCONT SIGFPE SIGHUP SIGILL SIGINT SIGIO SIGIOT SIGKILL SIGPIPE SIGPOLL "
    "SIGPROF SIGPWR SIGQUIT SIGRTMAX SIGRTMIN SIGSEGV SIGSTKFLT SIGSTOP SIGSYS SIGTERM SIGTRAP SIGTSTP SIGTTIN "
    "SIGTTOU SIGURG SIGUSR1 SIGUSR2 SIGVTALRM SIGWINCH SIGXCPU SIGXFSZ"
)
_REALTIME_SIGNALS = [f"SIGRTMIN+{n}" for n in range(1, 16)] + [f"SIGRTMAX-{n}" for n in range(1, 15)]
_STOP_SIGNALS = {"linux": sorted(_STANDARD_SIGNALS.split() + _REALTIME_SIGNALS), "windows": ["SIGKILL", "SIGTERM"]}


def validate_lifecycle_and_probes(context: ValidationContext, container: Object, path: str) -> None:
    if container.get("lifecycle"):
        _validate_lifecycle(context, container["lifecycle"], f"{path}.lifecycle")
    for field in PROBES:
        if container.get(field) is not None:
            _validate_probe(context, container[field], f"{path}.{field}", is_readiness=field == "readinessProbe")


def _validate_probe(context: ValidationContext, probe: Object, path: str, is_readiness: bool) -> None:
    _validate_handler(context, probe, path, ("exec", "httpGet", "tcpSocket", "grpc"))
    for name in ("initialDelaySeconds", "timeoutSeconds", "periodSeconds", "successThreshold", "failureThreshold"):
        if name in probe:
            context.errors.non_negative(f"{path}.{name}", probe[name])
    seconds = probe.get("terminationGracePeriodSeconds")
    if seconds is not None and seconds <= 0:
        context.errors.invalid(f"{path}.terminationGracePeriodSeconds", seconds, "must be greater than 0")
    if is_readiness and seconds is not None:
        context.errors.invalid(f"{path}.terminationGracePeriodSeconds", seconds, "must not be set for readinessProbes")
    if not is_readiness and (probe.get("successThreshold") or 1) != 1:
        context.errors.invalid(f"{path}.successThreshold", probe["successThreshold"], "must be 1")


def _validate_lifecycle(context: ValidationContext, lifecycle: Object, path: str) -> None:
    sleep = ["sleep"] if context.gates.enabled("PodLifecycleSleepAction") else []
    for hook in ("postStart", "preStop"):
        if lifecycle.get(hook) is not None:
            _validate_handler(context, lifecycle[hook], f"{path}.{hook}", ("exec", "httpGet", "tcpSocket", *sleep))
    if lifecycle.get("stopSignal") is not None and context.gates.enabled("ContainerStopSignals"):
        if context.spec.get("os") is None:
            context.errors.forbidden(f"{path}.stopSignal", "may not be set for containers with empty `spec.os.name`")
        elif context.os_name in _STOP_SIGNALS:
            context.errors.enum(f"{path}.stopSignal", lifecycle["stopSignal"], _STOP_SIGNALS[context.os_name])


def _validate_handler(context: ValidationContext, handler: Object, path: str, actions: Sequence[str]) -> None:
    fields = [field for field in actions if handler.get(field) is not None]
    if fields:
        _ACTIONS[fields[0]](context, handler[fields[0]], f"{path}.{fields[0]}")
    else:
        context.errors.required(path, "must specify a handler type")
    for field in fields[1:]:
        context.errors.forbidden(f"{path}.{field}", "may not specify more than 1 handler type")


def _validate_exec(context: ValidationContext, action: Object, path: str) -> None:
    context.errors.required_fields(path, action, "command")


def _validate_port(context: ValidationContext, action: Object, path: str) -> None:
    port = action.get("port")
    context.errors.check_format(f"{path}.port", port if port == "" else port or 0, port_number_or_name_errors)


def _validate_http_get(context: ValidationContext, action: Object, path: str) -> None:
    _validate_port(context, action, path)
    scheme = action.get("scheme") or "HTTP"
    context.errors.enum(f"{path}.scheme", scheme, ("HTTP", "HTTPS"))
    for item in action.get("httpHeaders") or ():
        context.errors.check_format(f"{path}.httpHeaders", (item or {}).get("name") or "", http_header_name_errors)
    protocol = action.get("protocol")
    if protocol is None or not context.gates.enabled("H2CContainerProbe"):
        return
    if protocol not in ("HTTP1", "HTTP2"):
        context.errors.unsupported(f"{path}.protocol", json_value(protocol), ("HTTP1", "HTTP2"))
    elif protocol == "HTTP2" and scheme != "HTTP":
        context.errors.invalid(f"{path}.protocol", json_value(protocol), "is only supported with HTTP (H2C)")
    elif protocol == "HTTP2" and action.get("host"):
        context.errors.invalid(f"{path}.host", action["host"], 'must be empty when `protocol` is "HTTP2"')


def _validate_grpc(context: ValidationContext, action: Object, path: str) -> None:
    _validate_port(context, action, path)
    if context.gates.enabled("GRPCContainerProbeTLS"):
        context.errors.enum(f"{path}.mode", action.get("mode"), ("Plaintext", "TLS"))


def _validate_sleep(context: ValidationContext, action: Object, path: str) -> None:
    seconds, maximum = action.get("seconds") or 0, context.grace_period_seconds
    minimum = 0 if context.gates.enabled("PodLifecycleSleepActionAllowZero") else 1
    if minimum <= seconds <= maximum:
        return
    if context.gates.enabled("PodLifecycleSleepActionAllowZero"):
        detail = f"must be non-negative and less than terminationGracePeriodSeconds ({maximum})"
    else:
        detail = f"must be greater than 0 and less than terminationGracePeriodSeconds ({maximum})"
        if context.gates.has("zero sleep errors name the feature gate"):
            detail += ". Enable AllowPodLifecycleSleepActionZeroValue feature gate for zero sleep."
    context.errors.invalid(path, seconds, detail)


_ACTIONS = {
    "exec": _validate_exec,
    "grpc": _validate_grpc,
    "httpGet": _validate_http_get,
    "sleep": _validate_sleep,
    "tcpSocket": _validate_port,
}
