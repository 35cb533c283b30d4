# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Point the findings of a chart to the values that a person edits."""

from __future__ import annotations

import os
import re
from collections.abc import Sequence

from ....module_utils._kube.api.documents import Document
from ....module_utils._kube.api.edits import field_keys, value_at
from ....module_utils._kube.api.findings import Finding, Place
from ....module_utils._kube.api.objects import mapping
from ..policy.model import CHANGE_THE_OBJECT
from ..releases.files import identity, is_below
from ..releases.repository import Repository
from ..releases.values import Leaf, Origin, Values, leaves, read_paths

MAX_SCALARS = 16  # A finding about a larger part of an object has no single value.
_KEY = re.compile(r"([ -]*+)\"?([\w./-]+)\"?:(?:\s|$)")


def with_value(finding: Finding, document: Document, values: Values, repository: Repository) -> Finding:
    """Return the finding at the value that causes it, with its template as the second place, if that value is clear."""
    template = finding.source or Place(document.file, None)
    shown = template._replace(file=_template_name(template.file, values, repository))
    if values.chart.remote or shown != template:  # The repository does not have this template.
        finding = finding._replace(source=values.declaration, template=shown)
    if not (keys := field_keys(finding.field)):
        return finding
    key, block = _template_block(template, repository)
    if block and "{{" not in block:
        is_configured = any(not layer.is_default for layer in values.layers)
        if finding.fix and is_configured:
            return finding._replace(fix=f"{finding.fix} (in the template: no value sets this field)")
        return finding
    read = read_paths(block)
    origin = values.trace(_scalars(finding, document), read, _names(document, keys))
    if not origin and len(set(read)) == 1 and key in keys and block.count("\n") < 4 and "toYaml" in block:
        origin = Origin((*read[0], *keys[_after_last(keys, key) :]))  # The value is not set.
    if not origin:
        return finding
    fix = f"change the value {origin.name}"
    if finding.fix:  # It is about the field, not about the scalar that has led to the value.
        end = _after_last(origin.keys, keys[-1]) if keys[-1] in origin.keys else len(origin.keys)
        name = Origin(origin.keys[:end]).name
        if finding.fix.startswith(CHANGE_THE_OBJECT):
            fix = f"change the value {name}{finding.fix.removeprefix(CHANGE_THE_OBJECT)}"
        else:
            fix = f"{finding.fix} (in the values: {name})"
    if origin.place and origin.place.line:
        return finding._replace(fix=fix, source=origin.place, template=shown)
    return finding._replace(fix=fix)


def _template_name(file: str, values: Values, repository: Repository) -> str:
    """Name a downloaded template as Helm does, such as `web/templates/service.yaml`. The cache differs by machine."""
    chart = values.chart
    if not (is_below(file, chart.path) and is_below(chart.path, repository.cache.directory)):
        return file
    rest = os.path.relpath(file, chart.path)
    if os.path.isfile(chart.path):  # The names in an archive start with that of its chart.
        return os.path.basename(file) if rest == os.curdir else rest
    return os.path.join(chart.remote.name if chart.remote else os.path.basename(chart.path), rest)


def _after_last(keys: Sequence[str], key: str) -> int:
    return len(keys) - keys[::-1].index(key)


def _template_block(place: Place | None, repository: Repository) -> tuple[str, str]:
    """Return the key at a line of a template, and the text that writes its value. Both are empty if it is unknown."""
    if not (place and place.line):
        return "", ""
    lines = repository.read_text(place.file).splitlines()
    start = place.line - 1
    first = _KEY.match(lines[start]) if start < len(lines) else None
    if not first or first[2] == "kind":
        return "", ""
    end = start + 1
    while end < len(lines) and not ((other := _KEY.match(lines[end])) and len(other[1]) <= len(first[1])):
        end += 1
    if start and re.match(r"\s*\{\{-? *with ", lines[start - 1]):
        start -= 1
    # These actions belong to the next key.
    while end > start + 1 and re.match(r"\s*\{\{-? *(end|else|if|with)\b[^{]*$", lines[end - 1]):
        end -= 1
    return first[2], "\n".join(lines[start:end])


def _scalars(finding: Finding, document: Document) -> list[Leaf]:
    """Return the scalars that may cause a finding. Requests and limits are checked against each other."""
    keys = field_keys(finding.field)
    found = list(leaves(value_at(document.value, finding.field), tuple(keys)))
    if found and "resources" in keys:
        outer = keys[: keys.index("resources") + 1]
        found += leaves(value_at(document.value, "".join(f"[{key}]" for key in outer)), tuple(outer))
    words = set(re.findall(r"[\w./-]+", finding.message.removeprefix(f"{finding.field}: ")))
    named = [leaf for leaf in found if leaf.keys[-1] in words] or [leaf for leaf in found if leaf.value in words]
    return named[:MAX_SCALARS] or (found if len(found) <= MAX_SCALARS else [])


def _names(document: Document, keys: Sequence[str]) -> set[str]:
    """Return the words in the names of the object and of the list items on a path, such as a container."""
    names = {identity(document.value)[2]}
    value = document.value
    for key in keys:
        value = value_at(value, f"[{key}]")
        if key.isdigit():
            names.add(str(mapping(value).get("name") or ""))
    return (names | {word for name in names for word in name.split("-")}) - {""}
