# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An object that the manifests define more than once."""

from __future__ import annotations

from ...api.findings import FRAGILE, STYLE
from ...api.objects import mapping
from ..framework.context import CheckContext
from ..framework.objects import Identity, InputObject
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule


def check(context: CheckContext) -> Diagnostics:
    seen: dict[Identity, InputObject] = {}
    for obj in context.objects:
        # Helm runs hooks one after another and may delete them in between.
        is_hook = "helm.sh/hook" in mapping(obj.metadata.get("annotations"))
        if obj.name and not is_hook and (first := seen.setdefault(obj.identity, obj)) is not obj:
            same = first.value == obj.value
            content = "the same content" if same else "different content; the one applied last wins"
            message = f"{obj} is also in {first.subject.file}, document {first.subject.document}, with {content}"
            yield Diagnostic(obj, STYLE if same else FRAGILE, "metadata.name", message, "remove one of the definitions")


RULE = Rule("duplicate-object", scope=RELEASE, check=check)
