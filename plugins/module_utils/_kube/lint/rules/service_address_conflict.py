# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A node port or cluster IP that another Service has.

Node ports are allocated by number, for all protocols (Kubernetes pkg/registry/core/service/storage, 1.28 - 1.38).
"""

from __future__ import annotations

from ...api.edits import REMOVE, Edit, either
from ...api.findings import BLOCKED
from ...api.objects import integer, items, mapping, text
from ..framework.context import CheckContext
from ..framework.objects import Object, indexed
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule


def check(context: CheckContext) -> Diagnostics:
    kept = context.kept("Service").items()
    owners = {address: key for key, service in kept for address in _addresses(mapping(service.get("spec")))}
    for service in context.of_kind("Service", ""):
        key = service.namespace, service.name
        for address, field in _addresses(service.spec).items():
            if context.by_identity[service.identity] is service and (owner := owners.setdefault(address, key)) != key:
                message = (
                    f"the API server rejects the Service: {address} is already allocated to Service {'/'.join(owner)}"
                )
                fields = ["spec.clusterIP", "spec.clusterIPs"] if "clusterIP" in field else [field]
                omission = Edit("omit the field to get a free one", dict.fromkeys(fields, REMOVE))
                yield Diagnostic(service, BLOCKED, field, message, either("choose another one", omission))


def _addresses(spec: Object) -> dict[str, str]:
    """Return the field of each address, such as `node port 30080`."""
    ports = {f"{path}.nodePort": port.get("nodePort") for path, port in indexed(spec, "ports", "spec")}
    ports["spec.healthCheckNodePort"] = spec.get("healthCheckNodePort")
    ips = {f"spec.clusterIPs[{index}]": ip for index, ip in enumerate(items(spec.get("clusterIPs")))}
    ips["spec.clusterIP"] = spec.get("clusterIP")
    return {
        **{f"node port {port}": field for field, port in ports.items() if integer(port)},
        **{f"cluster IP {ip}": field for field, ip in ips.items() if text(ip) not in ("", "None")},
    }


RULE = Rule("service-address-conflict", scope=RELEASE, check=check)
