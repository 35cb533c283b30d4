# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The lookup `template`."""

from __future__ import annotations

DOCUMENTATION = r"""
name: template
short_description: "Internal: render a template without copying all variables"
description:
  - P(ansible.builtin.template#lookup) makes a deep copy of all variables, which include lists of all hosts.
  - This lookup calls it with variables that need no copy. The collection's templates change none.
options:
  _terms: {type: list, elements: str, required: true, description: Files in the role's C(templates).}
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Show the configuration
  ansible.builtin.debug:
    msg: "{{ lookup('quorum.kube.internal.template', 'haproxy.cfg.j2') }}"
"""

RETURN = r"""
_raw: {type: list, elements: str, description: The rendered text of each file.}
"""

from typing import Any

from ansible.plugins.loader import lookup_loader
from ansible.plugins.lookup import LookupBase


class _SharedVariables(dict[str, Any]):
    def __deepcopy__(self, memo: object) -> dict[str, Any]:
        return dict(self)


class LookupModule(LookupBase):
    def run(self, terms: list[str], variables: dict[str, Any] | None = None, **kwargs: Any) -> Any:
        builtin = lookup_loader.get("ansible.builtin.template", loader=self._loader, templar=self._templar)
        return builtin.run(terms, _SharedVariables(variables or {}), **kwargs)
