# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A named targetPort that the pods lack. A number needs no containerPort (Kubernetes pkg/api/pod FindPort)."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from ...api.findings import DEAD
from ...api.objects import mappings, text
from ...resources.resource_lists import containers, init_containers, is_sidecar
from ..framework.context import CheckContext
from ..framework.objects import Workload, indexed
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.messages import first_and_more
from ..support.selectors import service_selectors


def check(context: CheckContext) -> Diagnostics:
    for service, selector in service_selectors(context):
        workloads = context.select(service.namespace, selector)
        if not workloads or context.existing_pods.select(service.namespace, selector):
            continue
        for path, port in indexed(service.spec, "ports", "spec"):
            target, protocol = port.get("targetPort"), text(port.get("protocol")) or "TCP"
            if isinstance(target, str) and not target.isdigit() and (target, protocol) not in _named_ports(workloads):
                names = ", ".join(sorted({"/".join(each) for each in _named_ports(workloads)})) or "none"
                message = f"no container of {first_and_more(workloads)} has a {protocol} port named {target}"
                fix = "set targetPort to the name or number of a container port"
                yield Diagnostic(service, DEAD, f"{path}.targetPort", f"{message} (named ports: {names})", fix)


def _named_ports(workloads: Iterable[Workload]) -> Iterator[tuple[str, str]]:
    for workload in workloads:
        for container in [*containers(workload.spec), *filter(is_sidecar, init_containers(workload.spec))]:
            for port in mappings(container.get("ports")):
                if port.get("name"):
                    yield text(port["name"]), text(port.get("protocol")) or "TCP"


RULE = Rule("service-port-missing", scope=RELEASE, check=check)
