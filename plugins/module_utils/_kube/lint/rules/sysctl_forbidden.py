# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A sysctl for which the kubelet rejects the pod (Kubernetes pkg/kubelet/sysctl/allowlist.go, 1.28 - 1.38)."""

from __future__ import annotations

from collections.abc import Iterator
from functools import cache
from itertools import chain

from ...api.edits import REMOVE, Edit, either
from ...api.findings import FRAGILE, IMPOSSIBLE
from ...api.objects import mapping, text
from ...api.sysctls import is_namespaced, is_safe, normalize_sysctl
from ..framework.context import CheckContext
from ..framework.objects import Object, indexed
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule


def check(context: CheckContext) -> Diagnostics:
    allowed = cache(lambda: _used_by_running_pods(context))
    for workload in context.workloads_with("securityContext"):
        for path, name in _sysctls(workload.spec):
            field, rejection = workload.field(path), f'SysctlForbidden: forbidden sysctl: "{name}" not allowlisted'
            removal = {field.removesuffix(".name"): REMOVE}
            if not is_namespaced(name, context.gates, host_users=workload.spec.get("hostUsers") is not False):
                message = f"every kubelet rejects the pod, because the sysctl applies to the whole node: {rejection}"
                fix = either(Edit("remove the sysctl, and set it on the nodes", removal))
                yield Diagnostic(workload, IMPOSSIBLE, field, message, fix)
            elif not is_safe(name, context.gates) and name not in allowed():
                message = f"a kubelet with the default configuration rejects the pod: {rejection}"
                fix = either(
                    Edit("remove the sysctl", removal), "check that the kubelets list it in allowedUnsafeSysctls"
                )
                yield Diagnostic(workload, FRAGILE, field, message, fix)


def _sysctls(spec: Object) -> Iterator[tuple[str, str]]:
    for path, sysctl in indexed(spec.get("securityContext"), "sysctls", "securityContext"):
        if name := text(sysctl.get("name")):
            yield f"{path}.name", normalize_sysctl(name)


def _used_by_running_pods(context: CheckContext) -> set[str]:
    """No API object shows the configuration of a kubelet, but a running pod proves that it allows a sysctl."""
    pods = chain(context.snapshot.of("Pod"), *context.snapshot.replaced.values()) if context.snapshot else ()
    running = (pod for pod in pods if mapping(pod.get("status")).get("phase") == "Running")
    return {name for pod in running for _path, name in _sysctls(mapping(pod.get("spec")))}


RULE = Rule("sysctl-forbidden", scope=RELEASE, check=check)
