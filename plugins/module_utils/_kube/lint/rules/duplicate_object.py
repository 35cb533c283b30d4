# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An object that the manifests define more than once."""

from __future__ import annotations

import posixpath
import re

from ...api.findings import FRAGILE, STYLE
from ...api.objects import field_at, mapping
from ..framework.context import CheckContext
from ..framework.objects import Identity, InputObject
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule

# The fields in which a class names the program behind it.
IMPLEMENTATIONS = ("driver", "driverName", "handler", "provisioner", "spec.controller", "spec.controllerName")


def check(context: CheckContext) -> Diagnostics:
    seen: dict[Identity, InputObject] = {}
    by_file: dict[str, set[Identity]] = {}
    for obj in context.objects:
        by_file.setdefault(obj.document.source["file"], set()).add(obj.identity)
    for obj in context.objects:
        # Helm runs hooks one after another and may delete them in between.
        is_hook = "helm.sh/hook" in mapping(obj.metadata.get("annotations"))
        if obj.name and not is_hook and (first := seen.setdefault(obj.identity, obj)) is not obj:
            same = first.value == obj.value
            content = "the same content" if same else "different content; the one applied last wins"
            message = f"{obj} is also in {first.subject.file}, document {first.subject.document}, with {content}"
            note = not (same or context.is_applied) and _are_alternatives(first, obj, by_file)
            fix = "apply only one of the files" if note else "remove one of the definitions"
            yield Diagnostic(obj, STYLE if same else FRAGILE, "metadata.name", message, fix, note)


def _are_alternatives(first: InputObject, second: InputObject, by_file: dict[str, set[Identity]]) -> bool:
    """Return whether one file replaces the other and is named after it, like `app.yaml` and `app-openshift.yaml`.

    Different labels or selectors suggest a copy that was not renamed instead. Classes with different implementations
    are meant for different platforms, whatever their files are called.
    """
    files = first.subject.file, second.subject.file
    fewer, more = sorted((by_file[file] for file in files), key=len)
    if not fewer <= more:
        return False
    if files[0] != files[1] and first.kind.endswith("Class") and _implementation(first) != _implementation(second):
        return True
    short, long = sorted((re.split(r"[-_.]", posixpath.basename(file))[:-1] for file in files), key=len)
    is_named_alike = short != long and short[:2] == long[: len(short[:2])]
    labels, other_labels = ((each.metadata.get("labels"), each.spec.get("selector")) for each in (first, second))
    return bool(short) and is_named_alike and labels == other_labels


def _implementation(obj: InputObject) -> list[object]:
    return [field_at(obj.value, path) for path in IMPLEMENTATIONS]


RULE = Rule("duplicate-object", scope=RELEASE, check=check)
