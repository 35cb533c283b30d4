# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A StatefulSet whose spec.serviceName does not exist, which the API server does not check."""

from __future__ import annotations

from ...api.findings import DEAD
from ...api.objects import text
from ..framework.context import CheckContext
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.messages import did_you_mean, not_found, similar_name


def check(context: CheckContext) -> Diagnostics:
    certain = context.knows_all("Service")
    for obj in context.of_kind("StatefulSet"):
        if (name := text(obj.spec.get("serviceName"))) and not context.exists("Service", obj.namespace, name):
            hint = did_you_mean(similar_name(name, context.names("Service", obj.namespace)))
            message = f"{not_found('Service', obj.namespace, name, certain)}{hint}; the pods need it for DNS names"
            fix = "add a headless Service (clusterIP: None) that selects the pods, or correct spec.serviceName"
            yield Diagnostic(obj, DEAD, "spec.serviceName", message, fix, note=not certain)


RULE = Rule("governing-service-missing", scope=RELEASE, check=check)
