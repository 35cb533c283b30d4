# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A change of the update strategy that fails, because the default `rollingUpdate` of the stored object stays."""

from __future__ import annotations

from ...api.findings import BLOCKED
from ...api.objects import field_at, mapping
from ..framework.context import CheckContext
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.applying import STRATEGIES, keeps_rolling_update

ERRORS = {
    "Deployment": "Forbidden: may not be specified when strategy `type` is 'Recreate'",
    "StatefulSet": "Invalid value: only allowed for updateStrategy 'RollingUpdate'",
}


def check(context: CheckContext) -> Diagnostics:
    for kind, (path, type_) in STRATEGIES.items():
        for obj in context.of_kind(kind, "apps"):
            strategy, method = mapping(field_at(obj.value, path)), context.method_of(obj)
            if strategy.get("type") != type_ or strategy.get("rollingUpdate") is not None:
                continue
            if keeps_rolling_update(context, obj) and (method.server_side or "rollingUpdate" not in strategy):
                message = f"{ERRORS[kind]} ({method.tool} keeps the value that the API server has set as a default)"
                patch = f'{{"spec":{{"{path.partition(".")[2]}":{{"type":"{type_}","rollingUpdate":null}}}}}}'
                fix = f"first run: kubectl patch {kind.lower()} {obj.name} -n {obj.namespace} -p '{patch}'"
                yield Diagnostic(obj, BLOCKED, f"{path}.rollingUpdate", message, fix)


RULE = Rule("apply-keeps-default", scope=RELEASE, check=check)
