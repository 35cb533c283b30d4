# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What Argo CD makes of a directory: its overrides, its tool, and its files. Source: Argo CD 3.6, `reposerver`."""

from __future__ import annotations

import os
import re
from collections.abc import Iterator
from fnmatch import fnmatchcase
from typing import Any

from .....module_utils._input.yaml_text import parse_yaml
from .....module_utils._kube.api.objects import Object, items, mapping
from ..files import CHART_FILE, KUSTOMIZATION_FILES
from ..model import Unavailable
from ..repository import parse_mapping
from .declaration import Declaration

OVERRIDES = (
    *("commonAnnotations", "components", "images", "namePrefix", "nameSuffix", "namespace", "patches", "replicas"),
)
"""The settings of `kustomize` that have the same name in a kustomization."""
# The fields of a source that the gate reads from `.argocd-source.yaml`, by their spelling in lowercase.
_FIELDS = {
    field.casefold(): field
    for field in (
        *OVERRIDES,
        *("code", "commonLabels", "directory", "exclude", "extVars", "fileParameters", "forceString", "helm"),
        *("ignoreMissingValueFiles", "include", "jsonnet", "kustomize", "libs", "name", "options", "parameters"),
        *("patch", "plugin", "recurse", "releaseName", "skipCrds", "target", "tlas", "value", "valueFiles", "values"),
        "valuesObject",
    )
}
_TOOLS = ("directory", "helm", "kustomize")
_SPECIAL = re.compile(r"[{}\[\]\\]")  # in a glob, besides * and ?


def with_source_files(source: Object, path: str, declaration: Declaration) -> Object:
    """Apply the files with which a directory changes its own parameters. Argo CD Image Updater writes them."""
    for name in (".argocd-source.yaml", f".argocd-source-{declaration.subject.name}.yaml"):
        content = declaration.repository.read(os.path.join(path, name))
        if any(document.message for document in parse_yaml(content, allows_duplicates=True)):
            declaration.gap = Unavailable(f"{name} is unreadable", "correct it")
        overrides = parse_mapping(content)
        for key in _misspelled(overrides):  # Argo CD ignores the case of these keys.
            declaration.gap = Unavailable(f"{name} has the field {key}", f"write {_FIELDS[key.casefold()]}")
        source = _merge_patch(source, {tool: overrides[tool] for tool in overrides.keys() & {*_TOOLS, "plugin"}})
    return source


def _misspelled(value: object) -> Iterator[str]:
    for item in items(value):
        yield from _misspelled(item)
    for key, child in mapping(value).items():
        # Argo CD Image Updater writes forcestring.
        if _FIELDS.get(key.casefold(), key) != key and key != "forcestring":
            yield key
        elif key not in ("commonAnnotations", "commonLabels", "valuesObject"):
            yield from _misspelled(child)


def _merge_patch(value: object, patch: Any) -> Any:
    """Apply a JSON merge patch (RFC 7386)."""
    if not isinstance(patch, dict):
        return patch
    merged = {**mapping(value), **{key: _merge_patch(mapping(value).get(key), child) for key, child in patch.items()}}
    return {key: child for key, child in merged.items() if key not in patch or child is not None}


def tool_of(source: Object, path: str) -> str:
    """Return `directory`, `helm` or `kustomize`. Settings that are not empty choose it, or else the last file name.

    Source: `ExplicitType` of `ApplicationSource`, and `util/app/discovery/discovery.go`.
    """
    found = []
    for name in sorted(next(os.walk(path), ("", [], []))[2], reverse=True):
        if name in KUSTOMIZATION_FILES:
            found.append("kustomize")
        elif name.endswith(CHART_FILE):
            found.append("helm")
    found.append("directory")
    return next((tool for tool in found if _has_content(source.get(tool))), found[0])


def _has_content(value: object) -> bool:
    return any(map(_has_content, value.values())) if isinstance(value, dict) else bool(value)


def may_be_included(name: str, include: str, exclude: str) -> bool:
    """Apply the globs of a directory. The gate knows `*`, `?`, and a list such as `{a.yaml,b/*}`.

    Any other syntax, such as `*.{yaml,yml}`, excludes nothing, and includes what a star in its place would.
    """
    if any(fnmatchcase(name, pattern) for pattern in _alternatives(exclude)):
        return False
    start, *_inner, end = _SPECIAL.split(include) if _SPECIAL.search(include) else ("", "")
    return any(fnmatchcase(name, pattern) for pattern in _alternatives(include or "*") or [f"{start}*{end}"])


def _alternatives(pattern: str) -> list[str]:
    is_list = pattern.startswith("{") and pattern.endswith("}")
    alternatives = pattern[1:-1].split(",") if is_list else [pattern]
    return [] if any(map(_SPECIAL.search, alternatives)) else alternatives
