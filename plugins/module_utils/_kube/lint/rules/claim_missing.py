# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A volume whose PersistentVolumeClaim does not exist."""

from __future__ import annotations

from ...api.findings import BLOCKED
from ..framework.context import CheckContext
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.absence import unless_created
from ..support.claims import CLAIM, claim_references, claim_template_names
from ..support.messages import not_found


def check(context: CheckContext) -> Diagnostics:
    # A StatefulSet generates claims named <template>-<StatefulSet>-<ordinal>.
    stateful_sets, certain = context.of_kind("StatefulSet"), context.is_complete(CLAIM)
    generated = {(obj.namespace, f"{name}-{obj.name}") for obj in stateful_sets for name in claim_template_names(obj)}
    for workload, field, name in claim_references(context):
        namespace = workload.namespace
        if (namespace, name.rpartition("-")[0]) not in generated and not context.exists(CLAIM, namespace, name):
            message = f"{not_found(CLAIM, namespace, name, certain)}; without it, the pods stay Pending"
            found = Diagnostic(
                workload, BLOCKED, field, message, "add the claim, or correct claimName", note=not certain
            )
            yield unless_created(context, found, CLAIM, namespace, name)


RULE = Rule("claim-missing", scope=RELEASE, check=check)
