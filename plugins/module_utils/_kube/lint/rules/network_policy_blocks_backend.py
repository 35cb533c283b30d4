# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A webhook, an Ingress, a route or a monitor whose pods have ingress policies that allow no client on its port."""

from __future__ import annotations

from collections.abc import Iterator

from ...api.findings import FRAGILE
from ...api.objects import mapping, mappings, text
from ..framework.context import CheckContext
from ..framework.objects import indexed
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.backends import Backend, backends
from ..support.monitors import service_monitors
from ..support.network_policies import POLICY, covers, has_other_policies, policies_by_workload
from ..support.ports import Port, port_aliases, target_port
from ..support.selectors import service_workloads

MESH_TUNNEL = Port(15008, "TCP")  # In Istio's ambient mode, all requests arrive here.


def check(context: CheckContext) -> Diagnostics:
    policies = policies_by_workload(context, "ingress")
    services = context.after_apply("Service") if policies else {}
    reported = set()
    for user, field, namespace, name, port, _is_optional in (
        (*backends(context), *_of_monitors(context)) if policies else ()
    ):
        spec = mapping(services.get((namespace, name), {}).get("spec"))
        target = target_port(spec, port)
        for workload in service_workloads(context, namespace, spec) if target else ():
            aliases = port_aliases([workload.spec], target) if target and workload in policies else set()
            key = workload, frozenset(aliases)
            if not aliases or workload.is_job or workload.spec.get("hostNetwork") or key in reported:
                continue
            rules = [rule for _name, each in policies[workload] for rule in mappings(each.get("ingress"))]
            entries = [mappings(rule.get("ports")) for rule in rules]
            if all(entries) and not any(
                covers(entry, each) for listed in entries for entry in listed for each in (*aliases, MESH_TUNNEL)
            ):
                reported.add(key)
                cause = f"{POLICY} {policies[workload][0][0]} does not allow port {target} of {workload}"
                message = f"unless another policy allows them, requests to Service {name} fail: {cause}"
                fix = f"add an ingress rule for port {target} of the pods"
                yield Diagnostic(user, FRAGILE, field, message, fix, note=has_other_policies(context))


def _of_monitors(context: CheckContext) -> Iterator[Backend]:
    for monitor in service_monitors(context):
        for path, endpoint in indexed(monitor.obj.spec, "endpoints", "spec"):
            if port := text(endpoint.get("port")):
                yield from (Backend(monitor.obj, f"{path}.port", *key, port) for key in monitor.selected)


RULE = Rule("network-policy-blocks-backend", scope=RELEASE, check=check)
