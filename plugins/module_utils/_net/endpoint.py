# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Evaluate a series of connections to an API endpoint."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from statistics import median
from typing import Any, NamedTuple, Optional

from .._base.parameters import parse_address

OK = "ok"
TIMEOUT = "timeout"
REFUSED = "refused"
RESET = "reset"
UNREACHABLE = "unreachable"


class Backend(NamedTuple):
    """An API server behind a load balancer."""

    name: str
    address: str
    port: int


class Attempt(NamedTuple):
    """The result of one connection. `kind` is `ok` or the type of failure; `certificate` is set if it was verified."""

    kind: str
    milliseconds: float
    detail: str = ""
    certificate: Optional[dict[str, Any]] = None


class BackendResult(NamedTuple):
    """The result of a direct connection to a backend. It is `local` if this host has its address."""

    name: str
    address: str
    port: int
    local: bool
    kind: str
    detail: str = ""


def parse_backends(items: Iterable[Mapping[str, Any]]) -> list[Backend]:
    """Convert the backends of a role variable. The default port is 6443."""
    return [Backend(str(item["name"]), str(item["address"]), int(item.get("port", 6443))) for item in items]


def subject_alt_names(certificate: Mapping[str, Any]) -> list[str]:
    """Return the SANs of a certificate from `SSLSocket.getpeercert`."""
    return [value for _kind, value in certificate.get("subjectAltName", ())]


def verify_hostname(sans: Sequence[str], host: str) -> bool:
    """Return whether the SANs cover `host`, like VerifyHostname in Go's crypto/x509, which Kubernetes clients use.

    An IP address must be listed as such, a wildcard matches only the first label, and the common name never counts.
    """
    if address := parse_address(host.strip("[]")):
        return address in map(parse_address, sans)
    labels = host.lower().rstrip(".").split(".")
    patterns = [san.lower().rstrip(".").split(".") for san in sans if not parse_address(san)]
    return "" not in labels and (labels in patterns or (len(labels) > 1 and ["*", *labels[1:]] in patterns))


def certificate_summary(attempts: Iterable[Attempt], names: Sequence[str]) -> dict[str, Any]:
    """Describe the first verified certificate, and which of the names it covers."""
    certificate = next((attempt.certificate for attempt in attempts if attempt.certificate), {})
    sans = subject_alt_names(certificate)
    covers = {name: verify_hostname(sans, name) for name in names if certificate}
    return {"verified": bool(certificate), "names": sans, "expires": certificate.get("notAfter", ""), "covers": covers}


def count_errors(attempts: Sequence[Attempt]) -> dict[str, int]:
    """Return the number of failures by kind, the most frequent first."""
    return dict(Counter(sorted(attempt.kind for attempt in attempts if attempt.kind != OK)).most_common())


def latency(attempts: Sequence[Attempt]) -> dict[str, float]:
    """Return the minimum, median and maximum milliseconds of the successful attempts, if there are any."""
    times = [attempt.milliseconds for attempt in attempts if attempt.kind == OK]
    if not times:
        return {}
    return {"min": round(min(times), 1), "median": round(median(times), 1), "max": round(max(times), 1)}


def diagnose(attempts: Sequence[Attempt], backends: Sequence[BackendResult]) -> tuple[str, str]:
    """Return the state of the endpoint and a message.

    Timeouts are a hairpin failure (kubernetes/kubeadm#1685) only if nothing else explains them: this host is a healthy
    backend, no backend drops direct connections, and some connections succeed unless this is the only healthy backend.
    """
    errors = count_errors(attempts)
    failed, timeouts, total = sum(errors.values()), errors.get(TIMEOUT, 0), len(attempts)
    if not failed:
        return "healthy", f"{total} of {total} succeed"
    healthy = [backend for backend in backends if backend.kind == OK]
    unhealthy = [backend for backend in backends if backend.kind != OK]
    if backends and not healthy:
        return "unready", f"{failed} of {total} fail: no API server responds{_direct_results(backends)}"
    local = next((backend for backend in healthy if backend.local), None)
    backend_drops = any(backend.kind in (TIMEOUT, UNREACHABLE) for backend in unhealthy)
    if local and timeouts and not backend_drops and (timeouts < total or len(healthy) == 1):
        del errors[TIMEOUT]
        share = "the only healthy backend" if len(healthy) == 1 else f"one of {len(healthy)} healthy backends"
        others = f"; also {_format_errors(errors)}" if errors else ""
        return "hairpin", (
            f"{timeouts} of {total} fail: hairpin. This host ({local.address}) is {share}, and its kernel drops "
            f"the connections that the load balancer sends back to it{others}{_direct_results(unhealthy)}"
        )
    message = f"{failed} of {total} fail: {_format_errors(errors)}{_direct_results(backends)}"
    if local and timeouts == total:
        message += " (or the load balancer pins all connections of this host to itself)"
    return "down" if failed == total else "partial", message


def _format_errors(errors: Mapping[str, int]) -> str:
    return ", ".join(f"{count} x {kind}" for kind, count in errors.items())


def _direct_results(backends: Sequence[BackendResult]) -> str:
    results = ", ".join(f"{backend.name} {backend.detail or backend.kind}" for backend in backends)
    return f"; direct connections: {results}" if backends else ""
