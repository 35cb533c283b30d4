# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Flux's substitution of `${NAME}` after a build. Source: fluxcd/pkg `kustomize/kustomize_varsub.go` (Flux 2.7)."""

from __future__ import annotations

import re

from ....module_utils._kube.api.objects import mapping
from .model import NAME_THE_VARIABLES, BuildError, Unavailable, Variables
from .programs import MAX_OUTPUT_MIB
from .repository import parse_mapping

_SWITCH = "kustomize.toolkit.fluxcd.io/substitute"
# A default ends at the first brace that closes no other variable. The last alternative finds what is not evaluated.
_VARIABLE = re.compile(r"\$\$|\$\{([_A-Za-z]\w*)(?::?[=-]((?:\$\{[^{}$]*\}|\$(?![{$])|[^}$])*))?\}|\$\{", re.ASCII)


def substitute(output: str, variables: Variables) -> tuple[str, list[Unavailable]]:
    """Return the output of kustomize with the variables replaced, and why Flux may get another text.

    A variable that the cluster may define stays as it is, and so does a string function such as `${NAME/a/b}`. One with
    a default gets that, because an author can choose a name that no cluster defines. Flux inserts plain text, and a
    carriage return in it starts a new line, so an unknown variable in any field can rewrite its whole object.
    """
    size = 0
    unknown: set[str] = set()
    unseen: list[Unavailable] = []

    def replace(match: re.Match[str]) -> str:
        nonlocal size
        name, default = match.groups()
        size += len(variables.values.get(name, ""))
        if size > MAX_OUTPUT_MIB << 20:
            raise BuildError(f"its variables expand to more than {MAX_OUTPUT_MIB} MiB")
        if match[0] == "$$":
            return "$"
        if name is None:
            if not unseen:
                start = re.sub(r"(?s)(\$\{\w*[^\w\s]?).*", r"\1", match.string[match.start() : match.end() + 64])
                unseen.append(Unavailable(f"the gate does not evaluate {start}...}}", "use a plain variable, or $$"))
            return match[0]
        is_missing = name not in variables.values and not variables.complete
        if is_missing or name in variables.overridable:
            unknown.add(name)
        if is_missing and not default:
            return f"${{{name}}}"
        return variables.values.get(name) or _VARIABLE.sub(replace, default or "")

    if variables.complete and not variables.values and not variables.always:
        return output, []
    documents = re.split(r"^---\n", output, flags=re.MULTILINE)
    result = "---\n".join(text if _is_disabled(text) else _VARIABLE.sub(replace, text) for text in documents)
    if unknown:
        unseen.append(
            Unavailable(f"the cluster may set its variables: {', '.join(sorted(unknown))}", NAME_THE_VARIABLES)
        )
    return result, unseen


def _is_disabled(document: str) -> bool:
    metadata = mapping(parse_mapping(document.encode()).get("metadata")) if _SWITCH in document else {}
    return any(mapping(metadata.get(key)).get(_SWITCH) == "disabled" for key in ("annotations", "labels"))
