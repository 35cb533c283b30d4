# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Findings about an object that is missing, unless an operator creates it."""

from __future__ import annotations

from typing import Optional

from ...api.findings import ERROR, FRAGILE, SEVERITY_OF
from ..framework.context import CheckContext
from ..framework.rule import Diagnostic


def unless_created(
    context: CheckContext, diagnostic: Diagnostic, kind: str, namespace: str, name: Optional[str] = None
) -> Diagnostic:
    """Lower the severity by one step if a custom resource may create the object, and name that resource."""
    creator = context.creators.possible_creator(kind, namespace, name)
    if creator is None or creator is diagnostic.target or diagnostic.note:
        return diagnostic
    guess = diagnostic._replace(message=f"{diagnostic.message}; {creator} may create it")
    is_error = SEVERITY_OF[diagnostic.certainty] == ERROR
    return guess._replace(certainty=FRAGILE) if is_error else guess._replace(note=True)
