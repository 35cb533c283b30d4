# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An Ingress, route, webhook or APIService that refers to a Service or a Service port that does not exist."""

from __future__ import annotations

from functools import cache, partial
from typing import Union

from ...api.findings import DEAD
from ...api.objects import Object, mapping, mappings
from ..framework.context import CheckContext
from ..framework.objects import Workload
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.backends import backends
from ..support.messages import did_you_mean, not_found, similar_name
from ..support.partners import FITS, UNFIT, UNKNOWN, Wanted, named_partner, unless_supplied
from ..support.selectors import kept_service_selectors, selected_workloads, service_selectors


def check(context: CheckContext) -> Diagnostics:
    services, certain = context.after_apply("Service"), context.is_complete("Service")
    distinct = {each._replace(field=""): each for each in reversed(backends(context))}
    used = {("Service", each.namespace, each.name) for each in distinct}
    served = cache(partial(_served, context))
    for user, field, namespace, name, port, is_optional in reversed(distinct.values()):
        names = context.names("Service", namespace)
        if service := services.get((namespace, name)):
            spec = mapping(service.get("spec"))
            ports = _ports(spec, port)
            if port and port not in ports and spec.get("type") != "ExternalName":
                listed = ", ".join(str(each) for each in ports if each) or "none"
                message = f"Service {name} has no port {port}, so requests fail (its ports: {listed})"
                yield Diagnostic(user, DEAD, f"{field}.port", message, "use a port of the Service, not of its pods")
        elif name and name not in names:
            wanted = Wanted("Service", namespace, name, user.name)
            namesake = context.workloads_by_name(namespace)[1].get(name)
            lacks_service = namesake and not (namesake.is_job or namesake in served())
            may_be_created = context.creators.possible_creator("Service", namespace, name)
            kinds = [namesake.kind] if namesake and lacks_service and not may_be_created else []
            partner = named_partner(context, wanted, used, partial(_fit, context, namespace, port), kinds)
            if not (certain or names or partner):
                continue
            hint = partner.hint if partner else did_you_mean(similar_name(name, names))
            message = f"{not_found('Service', namespace, name, certain)}{hint}; without it, requests fail"
            fix, note = "add the Service, or correct the name", not partner and (is_optional or not certain)
            found = Diagnostic(user, DEAD, f"{field}.name", message, fix, note)
            yield unless_supplied(context, found, wanted, partner)


def _served(context: CheckContext) -> set[Workload]:
    """Return the workloads that a Service of the manifests or of the cluster selects."""
    selectors = [(service.namespace, selector) for service, selector in service_selectors(context)]
    selectors += ((namespace, selector) for namespace, _service, selector in kept_service_selectors(context))
    return selected_workloads(context, selectors)


def _ports(spec: Object, wanted: Union[int, str]) -> list[object]:
    return [each.get("name" if isinstance(wanted, str) else "port") for each in mappings(spec.get("ports"))]


def _fit(context: CheckContext, namespace: str, port: Union[int, str], name: str) -> str:
    service = context.by_identity.get(("", "Service", namespace, name))
    if service is None or not port:
        return UNKNOWN
    return FITS if port in _ports(service.spec, port) else UNFIT


RULE = Rule("backend-missing", scope=RELEASE, check=check)
