# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An Ingress, route, webhook or APIService that refers to a Service or a Service port that does not exist."""

from __future__ import annotations

from ...api.findings import DEAD
from ...api.objects import mapping, mappings
from ..framework.context import CheckContext
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.absence import unless_created
from ..support.backends import backends
from ..support.messages import did_you_mean, misspelled_name, not_found, similar_name


def check(context: CheckContext) -> Diagnostics:
    services, certain = context.after_apply("Service"), context.is_complete("Service")
    distinct = {each._replace(field=""): each for each in reversed(backends(context))}
    for user, field, namespace, name, port, is_optional in reversed(distinct.values()):
        names = context.names("Service", namespace)
        if service := services.get((namespace, name)):
            spec = mapping(service.get("spec"))
            ports = [each.get("name" if isinstance(port, str) else "port") for each in mappings(spec.get("ports"))]
            if port and port not in ports and spec.get("type") != "ExternalName":
                listed = ", ".join(str(each) for each in ports if each) or "none"
                message = f"Service {name} has no port {port}, so requests fail (its ports: {listed})"
                yield Diagnostic(user, DEAD, f"{field}.port", message, "use a port of the Service, not of its pods")
        elif name and (certain or names) and name not in names:
            typo = misspelled_name(name, names)
            hint = did_you_mean(typo or similar_name(name, names))
            message = f"{not_found('Service', namespace, name, certain)}{hint}; without it, requests fail"
            fix, note = "add the Service, or correct the name", not typo and (is_optional or not certain)
            found = Diagnostic(user, DEAD, f"{field}.name", message, fix, note)
            yield unless_created(context, found, "Service", namespace, name)


RULE = Rule("backend-missing", scope=RELEASE, check=check)
