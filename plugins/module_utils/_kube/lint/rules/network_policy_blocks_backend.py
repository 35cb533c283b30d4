# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A webhook, an Ingress, a route or a monitor whose pods have ingress policies that allow no client on its port."""

from __future__ import annotations

from collections.abc import Iterator

from ...api.findings import FRAGILE
from ...api.objects import Object, mapping, mappings, text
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
    if not policies:
        return
    services = context.after_apply("Service")
    reported = set()
    for backend in (*backends(context), *_of_monitors(context)):
        spec = mapping(services.get((backend.namespace, backend.name), {}).get("spec"))
        target = target_port(spec, backend.port)
        if not target:
            continue
        for workload in service_workloads(context, backend.namespace, spec):
            if workload not in policies or workload.is_job or workload.spec.get("hostNetwork"):
                continue
            aliases = frozenset(port_aliases([workload.spec], target))
            if not aliases or (workload, aliases) in reported:
                continue
            if any(_allows_port(policy, aliases) for _name, policy in policies[workload]):
                continue
            reported.add((workload, aliases))
            first_name, _policy = policies[workload][0]
            cause = f"{POLICY} {first_name} does not allow port {target} of {workload}"
            message = f"unless another policy allows them, requests to Service {backend.name} fail: {cause}"
            fix = f"add an ingress rule for port {target} of the pods"
            yield Diagnostic(backend.user, FRAGILE, backend.field, message, fix, note=has_other_policies(context))


def _allows_port(policy: Object, aliases: frozenset[Port]) -> bool:
    """Return whether the spec of a policy lets any client reach a port, which `aliases` has by number and name."""
    for rule in mappings(policy.get("ingress")):
        entries = mappings(rule.get("ports"))
        if not entries:  # A rule without ports allows all.
            return True
        if any(covers(entry, port) for entry in entries for port in (*aliases, MESH_TUNNEL)):
            return True
    return False


def _of_monitors(context: CheckContext) -> Iterator[Backend]:
    for monitor in service_monitors(context):
        for path, endpoint in indexed(monitor.obj.spec, "endpoints", "spec"):
            if port := text(endpoint.get("port")):
                yield from (Backend(monitor.obj, f"{path}.port", *key, port) for key in monitor.selected)


RULE = Rule("network-policy-blocks-backend", scope=RELEASE, check=check)
