# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A name that is used in hostnames but is not a DNS label. The message is kube-apiserver's."""

from __future__ import annotations

from ...api.findings import FRAGILE
from ...api.names import dns1123_label_errors
from ..framework.context import BUILT_IN_GROUPS, CheckContext
from ..framework.rule import OBJECT, TRAP, Diagnostic, Diagnostics, Rule

KINDS = ("CronJob", "Deployment", "Job", "Pod", "ReplicaSet", "ReplicationController")
MESSAGE = "this is used in {}, which can result in surprising behavior; a DNS label is recommended: [{}]"


def check(context: CheckContext) -> Diagnostics:
    for obj in context.decoded_objects:
        if (
            obj.name
            and obj.kind in KINDS
            and obj.group in BUILT_IN_GROUPS
            and (errors := dns1123_label_errors(obj.name))
        ):
            use = "the Pod's hostname" if obj.kind == "Pod" else "Pod names and hostnames"
            yield Diagnostic(obj, FRAGILE, "metadata.name", MESSAGE.format(use, " ".join(errors)), value=obj.name)


RULE = Rule("long-name", scope=OBJECT, check=check, group=TRAP)
