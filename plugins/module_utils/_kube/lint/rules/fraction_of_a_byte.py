# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A fractional number of bytes, such as 512m instead of 512Mi. The message is kube-apiserver's."""

from __future__ import annotations

from ...api.findings import FRAGILE
from ...api.objects import mapping
from ...validation.server_warnings.values import fractional_bytes
from ..framework.context import CheckContext
from ..framework.rule import OBJECT, TRAP, Diagnostic, Diagnostics, Rule


def check(context: CheckContext) -> Diagnostics:
    for workload in context.decoded_workloads:
        for path, container in workload.containers:
            resources = mapping(container.get("resources"))
            limits, requests = mapping(resources.get("limits")), mapping(resources.get("requests"))
            if workload.ref.is_pod:  # Requests default to limits in a Pod, but not in a template.
                requests = {**limits, **requests}
            for kind, values in (("limits", limits), ("requests", requests)):
                for name in ("memory", "ephemeral-storage"):
                    if name in values and (message := fractional_bytes(values[name], context.gates)):
                        field = f"{path}.resources.{kind}[{name}]"
                        yield Diagnostic(workload, FRAGILE, field, message, value=values[name])


RULE = Rule("fraction-of-a-byte", scope=OBJECT, check=check, group=TRAP)
