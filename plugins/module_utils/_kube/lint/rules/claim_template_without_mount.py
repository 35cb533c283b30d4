# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A volumeClaimTemplate that no container uses."""

from __future__ import annotations

from ...api.edits import REMOVE, Edit, either
from ...api.findings import DEAD
from ...api.objects import mappings, text
from ..framework.context import CheckContext
from ..framework.objects import indexed, name_of
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule


def check(context: CheckContext) -> Diagnostics:
    for workload in (each for each in context.workloads if each.kind == "StatefulSet"):
        mounted: set[str] = set()
        for _path, container in workload.containers:
            for kind in ("volumeMounts", "volumeDevices"):
                mounted.update(text(mount.get("name")) for mount in mappings(container.get(kind)))
        for path, template in indexed(workload.owner.spec, "volumeClaimTemplates", "spec"):
            if (name := name_of(template)) and name not in mounted:
                message = f"each pod gets a volume from the template {name}, but no container mounts it"
                fix = either("add it to volumeMounts", Edit("remove the template", {path: REMOVE}))
                yield Diagnostic(workload, DEAD, f"{path}.metadata.name", message, fix)


RULE = Rule("claim-template-without-mount", scope=RELEASE, check=check)
