# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A StatefulSet whose spec.serviceName does not exist, which the API server does not check."""

from __future__ import annotations

import re

from ...api.findings import DEAD
from ...api.objects import text
from ..framework.context import CheckContext
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.absence import unless_created
from ..support.messages import did_you_mean, misspelled_name, not_found, similar_name


def check(context: CheckContext) -> Diagnostics:
    certain = context.is_complete("Service")
    for obj in context.of_kind("StatefulSet"):
        if (name := text(obj.spec.get("serviceName"))) and not context.exists("Service", obj.namespace, name):
            names = context.names("Service", obj.namespace)
            typo = misspelled_name(name, names)
            hint = did_you_mean(typo or similar_name(name, names))
            message = f"{not_found('Service', obj.namespace, name, certain)}{hint}; the pods need it for DNS names"
            fix = "add a headless Service (clusterIP: None) that selects the pods, or correct spec.serviceName"
            # The field was required until 1.33, so charts with other Services often fill it in and never use it.
            is_unused = bool(names) and not typo and not _is_used_in_dns_names(context, obj.namespace, name)
            found = Diagnostic(obj, DEAD, "spec.serviceName", message, fix, note=not certain or is_unused)
            yield unless_created(context, found, "Service", obj.namespace, name)


def _is_used_in_dns_names(context: CheckContext, namespace: str, name: str) -> bool:
    """Return whether a setting contains a name such as `db-0.db` or `$(POD_NAME).db`."""
    settings = [each.spec for each in context.workloads if each.namespace == namespace]
    settings += [each.value for each in context.of_kind("ConfigMap") if each.namespace == namespace]
    return bool(re.search(rf"[\d)}}]\.{re.escape(name)}(?![\w-])", str(settings)))


RULE = Rule("governing-service-missing", scope=RELEASE, check=check)
