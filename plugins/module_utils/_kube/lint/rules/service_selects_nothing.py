# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A Service whose selector matches no pod."""

from __future__ import annotations

from ...api.findings import DEAD
from ..framework.context import CheckContext
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.messages import no_pod_matches
from ..support.selectors import service_selectors


def check(context: CheckContext) -> Diagnostics:
    for service, selector in service_selectors(context):
        if not context.matches_any_pod(service.namespace, selector):
            message = no_pod_matches(context, service.namespace, selector, "the Service has no endpoints")
            fix = "set spec.selector to labels of the pod template"
            note = context.may_match_later(service.namespace, selector)
            yield Diagnostic(service, DEAD, "spec.selector", message, fix, note)


RULE = Rule("service-selects-nothing", scope=RELEASE, check=check)
