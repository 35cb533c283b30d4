# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Flux's substitution of `${NAME}` after a build. Source: fluxcd/pkg `kustomize/kustomize_varsub.go` (Flux 2.7)."""

from __future__ import annotations

import os
import re
from collections.abc import Iterator, Mapping
from functools import cache

from ....module_utils._kube.api.documents import Document
from ....module_utils._kube.api.findings import NOTE, WARNING, Finding
from ....module_utils._kube.api.objects import mapping
from ....module_utils._kube.results.workload import subject_of
from ..policy.field import closest
from ..policy.model import VARIABLE_MISSING
from .model import CONFIGURATION_FILE, BuildError, Release, Variables
from .programs import MAX_OUTPUT_MIB
from .repository import parse_mapping
from .values import leaves

_SWITCH = "kustomize.toolkit.fluxcd.io/substitute"
_SEPARATOR = re.compile(r"^---\n", re.MULTILINE)
_COUNTER = re.compile(r"\d|(?<![A-Z])[A-Z](?![A-Z])")  # a digit, or a letter on its own
# A default ends at the first brace that closes no other variable. The last alternative finds what is not evaluated.
_VARIABLE = re.compile(r"\$\$|\$\{([_A-Za-z]\w*)(?::?[=-]((?:\$\{[^{}$]*\}|\$(?![{$])|[^}$])*))?\}|\$\{", re.ASCII)


def substitute(output: str, variables: Variables) -> str:
    """Return the output of kustomize with the variables replaced.

    A variable that the cluster may define stays as it is, and so does a string function such as `${NAME/a/b}`. One with
    a default gets that.
    """
    size = 0

    def replace(match: re.Match[str]) -> str:
        nonlocal size
        name, default = match.groups()
        size += len(variables.values.get(name, ""))
        if size > MAX_OUTPUT_MIB << 20:
            raise BuildError(f"its variables expand to more than {MAX_OUTPUT_MIB} MiB")
        if match[0] == "$$":
            return "$"
        if name is None:
            return match[0]
        if name not in variables.values and not variables.complete and not default:
            return f"${{{name}}}"
        return variables.values.get(name) or _VARIABLE.sub(replace, default or "")

    if not variables.are_substituted:
        return output
    documents = _SEPARATOR.split(output)
    return "---\n".join(text if _is_disabled(text) else _VARIABLE.sub(replace, text) for text in documents)


def undefined_findings(
    output: str, documents: Mapping[int, Document], variables: Variables, release: Release
) -> Iterator[Finding]:
    """Yield a warning for each variable that looks misspelled, and a note for any other that Flux certainly removes.

    `documents` are those of `output` after the substitution, by their number. A name that has a default, or that the
    cluster may define, is probably meant, unless one slip of the hand separates it from a defined one.
    """
    defined = {*variables.values, *variables.hidden_names}
    own = (
        f"{release.subject.title} ({os.path.normpath(release.subject.file)})"
        if release.is_declared
        else CONFIGURATION_FILE
    )
    fields_of = cache(_fields_of_variables)

    @cache
    def intended(name: str, is_removed: bool) -> str:
        slips = (other for other in sorted(defined) if _is_slip(name, other))
        return next(slips, "") or (closest(name, defined, cutoff=0.85) if is_removed else "")

    for number, text in enumerate(_SEPARATOR.split(output), start=1):
        used = {(match[1], match[2] is not None) for match in _VARIABLE.finditer(text) if match[1]}
        undefined = sorted(use for use in used if use[0] not in defined)
        if not undefined or number not in documents or _is_disabled(text):
            continue
        subject = subject_of(documents[number], release.namespace)
        for name, has_default in undefined:
            is_removed = variables.complete and not has_default
            if similar := intended(name, is_removed):
                severity, fix = (
                    WARNING,
                    f"did you mean {similar}? It is defined in {variables.origins.get(similar, own)}",
                )
            elif is_removed and subject.kind != "Secret":  # There, it may be a part of a password.
                severity, fix = NOTE, f"define it in postBuild, or write $${{{name}}} to keep the text"
            else:
                continue
            effect = "Flux inserts its default" if has_default else "Flux replaces it with nothing"
            doubt = "" if variables.complete else ", unless the cluster defines it"
            message = f"the variable {name} is not defined, so {effect}{doubt}"
            yield Finding(VARIABLE_MISSING, severity, subject, message, fix, fields_of(text).get(name, ""))


def _is_slip(name: str, other: str) -> bool:
    """Return whether two names differ in case, in one letter, or in the order of two. `DB_A` and `DB_B` do not."""
    first, second = name.upper(), other.upper()
    if first == second:
        return True
    if min(len(first), len(second)) < 4 or _COUNTER.sub("", first) == _COUNTER.sub("", second):
        return False
    while first[:1] == second[:1]:
        first, second = first[1:], second[1:]
    is_swapped = first[:2] == second[1::-1] and first[2:] == second[2:]
    return is_swapped or first[1:] in (second, second[1:]) or first == second[1:]


def _fields_of_variables(document: str) -> dict[str, str]:
    """Return for each variable the first field that uses it."""
    fields: dict[str, str] = {}
    for leaf in leaves(parse_mapping(document.encode())):
        for name in re.findall(r"\$\{(\w+)", leaf.value):
            steps = (f".{key}" if key.isidentifier() else f"[{key}]" for key in leaf.keys)
            fields.setdefault(name, "".join(steps).lstrip("."))
    return fields


def _is_disabled(document: str) -> bool:
    metadata = mapping(parse_mapping(document.encode()).get("metadata")) if _SWITCH in document else {}
    return any(mapping(metadata.get(key)).get(_SWITCH) == "disabled" for key in ("annotations", "labels"))
