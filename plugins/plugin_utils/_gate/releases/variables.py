# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Flux's substitution of `${NAME}` after a build. Source: fluxcd/pkg `kustomize/kustomize_varsub.go` (Flux 2.7)."""

from __future__ import annotations

import re

from .model import BuildError, Variables
from .programs import MAX_OUTPUT_MIB

_DISABLED = re.compile(r"^    kustomize\.toolkit\.fluxcd\.io/substitute: disabled$", re.MULTILINE)
_VARIABLE = re.compile(r"\$\$|\$\{([_A-Za-z]\w*)(?::?[=-]((?:[^{}]|\{[^{}]*\})*))?\}")


def substitute(output: str, variables: Variables) -> str:
    """Return the output of kustomize with the variables replaced.

    A variable that the cluster may define stays as it is, and so does a string function such as `${NAME/a/b}`. One with
    a default gets that, because an author can choose a name that no cluster defines.
    """
    size = 0

    def replace(match: re.Match[str]) -> str:
        nonlocal size
        name, default = match.groups()
        size += len(variables.values.get(name, ""))
        if size > MAX_OUTPUT_MIB << 20:
            raise BuildError(f"its variables expand to more than {MAX_OUTPUT_MIB} MiB")
        if name is None:
            return "$"
        if name not in variables.values and not variables.complete and not default:
            return f"${{{name}}}"
        return variables.values.get(name) or _VARIABLE.sub(replace, default or "")

    if variables.complete and not variables.values:
        return output
    documents = re.split(r"^---\n", output, flags=re.MULTILINE)
    return "---\n".join(text if _DISABLED.search(text) else _VARIABLE.sub(replace, text) for text in documents)
