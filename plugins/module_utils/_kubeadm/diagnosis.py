# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the cause of a failure in the logs of kubeadm, the kubelet and the static pods."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import NamedTuple, Optional

STATIC_PODS = ("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler")

_LOG_LINES = 8
_CRASH_LOOP_RESTARTS = 3
_KLOG_ERROR = re.compile(r'[EF]\d{4} \S+ +\d+ \S+\] "?(?:command failed"? err=)?(.+)')
_PREFLIGHT_ERROR = re.compile(r"\[ERROR (\S+?)\]: (.+)")
_PREFLIGHT_PULL_FAILED = re.compile(r"failed to pull image (\S+): ")
_PULL_FAILED = re.compile(r'(?:[Ff]ailed to pull|Back-off pulling) image \\*"([^"\\]+)\\*"')
_NEVER_PULL = re.compile(r'Container image \\*"([^"\\]+)\\*" is not present')
_RUNTIME_ERROR = re.compile(r'(OCI runtime create failed: [^"\\]+)')
_MISSING_SAN = re.compile(r"certificate is valid for (.+?), not (\S+?)[\s\"]*(?:$|\n)")
_INVALID_TOKEN = re.compile(
    r"JWS signature|could not find a JWS|bootstrap token.*expired|invalid bearer token|Unauthorized", re.IGNORECASE
)
_NETWORK_ERROR = re.compile(
    r"(?:i/o timeout|no route to host|connection refused|network is unreachable|no such host|Client\.Timeout"
    r"|context deadline exceeded|EOF)"
)


class Evidence(NamedTuple):
    """The state of a host while kubeadm runs. The pod logs and the endpoint are added after it has failed."""

    output: Sequence[str]
    kubelet_started: bool  # by kubeadm
    kubelet_unit: Mapping[str, str]  # from `systemctl show`
    journal: Sequence[str]  # of the kubelet, since kubeadm started
    pod_logs: Mapping[str, Sequence[str]]
    endpoint: str = ""
    endpoint_error: str = ""


class KubeadmFailure(NamedTuple):
    """The cause in one sentence, and the log lines that show it."""

    cause: str
    log_name: str
    log: list[str]


def unrecoverable(evidence: Evidence) -> Optional[KubeadmFailure]:
    """Return a failure that makes it useless to wait for kubeadm, or None."""
    return _kubelet_crash_loop(evidence) or _missing_image(evidence)


def diagnose(evidence: Evidence) -> KubeadmFailure:
    """Return the most specific cause. Fall back to kubeadm's last error."""
    for detect in (unrecoverable, _runtime_error, _missing_san, _invalid_token, _preflight, _endpoint, _static_pod):
        if failure := detect(evidence):
            return failure
    lines = [line for line in evidence.output if line.strip()]
    errors = [line for line in lines if line.startswith("error")] or lines or ["no output"]
    return KubeadmFailure(f"kubeadm failed: {errors[-1].strip()}", "kubeadm", lines[-_LOG_LINES:])


def preflight_errors(output: Sequence[str]) -> list[tuple[str, str]]:
    """Return the name and the message of each preflight check that failed."""
    return [(match.group(1), match.group(2)) for match in map(_PREFLIGHT_ERROR.search, output) if match]


def _kubelet_crash_loop(evidence: Evidence) -> Optional[KubeadmFailure]:
    # The kubelet always crashes until kubeadm has configured it. A stopped unit still shows these restarts:
    # the count is reset only when kubeadm starts it (systemd src/core/service.c, `flush_n_restarts`).
    unit = evidence.kubelet_unit
    restarts = int(unit.get("NRestarts") or 0)
    crashed = unit.get("SubState", "").startswith(("auto-restart", "failed"))
    if not evidence.kubelet_started or restarts < _CRASH_LOOP_RESTARTS or not crashed:
        return None
    matches = filter(None, map(_KLOG_ERROR.match, evidence.journal))
    errors = list(dict.fromkeys(match.group(1).strip('"') for match in matches))
    # An unreachable API server does not crash the kubelet.
    errors = [error for error in errors if "dial tcp" not in error] or errors
    reason = errors[-1] if errors else f"exit code {unit.get('ExecMainStatus', 'unknown')}"
    cause = f"the kubelet keeps crashing ({restarts + 1} times): {reason}"
    return KubeadmFailure(cause, "kubelet", (errors or list(evidence.journal))[-_LOG_LINES:])


def _missing_image(evidence: Evidence) -> Optional[KubeadmFailure]:
    for lines, log_name in ((evidence.output, "kubeadm"), (evidence.journal, "kubelet")):
        for line in lines:
            match = _PULL_FAILED.search(line) or _NEVER_PULL.search(line) or _PREFLIGHT_PULL_FAILED.search(line)
            if match:
                cause = (
                    f"the image {match.group(1)} is not on the host and cannot be pulled "
                    "(expected it in containerd's namespace k8s.io, or in a reachable registry)"
                )
                return KubeadmFailure(cause, log_name, [entry for entry in lines if match.group(1) in entry][-2:])
    return None


def _runtime_error(evidence: Evidence) -> Optional[KubeadmFailure]:
    matches = [match for match in map(_RUNTIME_ERROR.search, evidence.journal) if match]
    if not matches:
        return None
    # Use the last error of runc or crun, because those during startup can be transient.
    cause = f"the container runtime cannot start containers: {matches[-1].group(1).strip()}"
    return KubeadmFailure(cause, "kubelet", [match.string for match in matches[-2:]])


def _missing_san(evidence: Evidence) -> Optional[KubeadmFailure]:
    for line in reversed([*evidence.journal, *evidence.output]):
        if match := _MISSING_SAN.search(line):
            cause = (
                f"the API server certificate is not valid for {match.group(2)} (only for {match.group(1)}): "
                "restore the original kube_ha_name and kube_ha_address, or renew the certificate"
            )
            return KubeadmFailure(cause, "kubeadm", [line.strip()])
    return None


def _invalid_token(evidence: Evidence) -> Optional[KubeadmFailure]:
    lines = [line for line in evidence.output if _INVALID_TOKEN.search(line)]
    cause = (
        "the cluster has not accepted the bootstrap token; repeat the run to get a new one, "
        "and run quorum.kube.status if that fails too"
    )
    return KubeadmFailure(cause, "kubeadm", lines[-_LOG_LINES:]) if lines else None


def _preflight(evidence: Evidence) -> Optional[KubeadmFailure]:
    errors = preflight_errors(evidence.output)
    cause = "preflight checks failed: " + "; ".join(f"{message.strip()} [{check}]" for check, message in errors)
    lines = [f"{check}: {message}" for check, message in errors]
    return KubeadmFailure(cause, "kubeadm", lines[-_LOG_LINES:]) if errors else None


def _endpoint(evidence: Evidence) -> Optional[KubeadmFailure]:
    lines = [line for line in evidence.output if evidence.endpoint in line and _NETWORK_ERROR.search(line)]
    if not evidence.endpoint_error and not lines:
        return None
    if evidence.endpoint_error:
        found = f"is unreachable from this host: {evidence.endpoint_error}"
    else:
        found = f"accepts connections now, but a request of kubeadm has failed: {_NETWORK_ERROR.findall(lines[-1])[-1]}"
    cause = f"the API endpoint {evidence.endpoint} {found} (expected a load balancer that forwards to an API server)"
    return KubeadmFailure(cause, "kubeadm", (lines or list(evidence.output))[-_LOG_LINES:])


def _static_pod(evidence: Evidence) -> Optional[KubeadmFailure]:
    waited = any("health" in line or "timed out" in line or "deadline" in line for line in evidence.output)
    for name in STATIC_PODS:
        lines = list(evidence.pod_logs.get(name, ()))
        errors = [line for line in lines if re.match(r'[EF]\d{4} |Error:|.*"level":"(?:error|fatal)"', line)]
        if waited and errors:
            cause = f"kubeadm has timed out; the last error in the log of {name} is: {errors[-1].strip()}"
            return KubeadmFailure(cause, name, lines[-_LOG_LINES:])
    return None
