# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Render the option `template` of `manifest`, which has the forms of `kubernetes.core.k8s` (6.2)."""

from __future__ import annotations

import os
from collections.abc import Iterator, Mapping
from functools import partial
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleError, AnsibleFileNotFound
from ansible.module_utils.common.arg_spec import ArgumentSpecValidator
from ansible.plugins.action import ActionBase
from ansible.template import trust_as_template

from ...module_utils._base.errors import InputError, Problem, ProblemCollector
from ...module_utils._input.manifests import RenderedTemplate
from .._values.option_values import type_problems
from .._values.plain import plain
from .._values.type_names import type_name

_STRING, _FLAG = {"type": "str"}, {"type": "bool"}
_OF_LOOKUP = {
    "comment_end_string": _STRING,
    "comment_start_string": _STRING,
    "trim_blocks": _FLAG,
    "variable_end_string": _STRING,
    "variable_start_string": _STRING,
}
_NOT_OF_LOOKUP = {"block_end_string": _STRING, "block_start_string": _STRING, "lstrip_blocks": _FLAG}
_ENTRY_SPEC = {"path": _STRING, "newline_sequence": _STRING, **_OF_LOOKUP, **_NOT_OF_LOOKUP}
_LOOKUP = "query('ansible.builtin.template', __path, **__options)[0]"


def render_templates(action: ActionBase, option: Any) -> list[RenderedTemplate]:
    """Return what each template renders. Raise one `InputError` with all problems."""
    collector = ProblemCollector()
    rendered = [collector.collect(partial(_render, action, *entry), None) for entry in _entries(option)]
    collector.raise_if_any()
    return list(filter(None, rendered))


def _entries(option: Any) -> Iterator[tuple[str, Any]]:
    if isinstance(option, list):
        yield from ((f"template[{index}]", entry) for index, entry in enumerate(option))
    else:
        yield "template", option


def _settings(place: str, entry: Any) -> dict[str, Any]:
    """Return the path and the options of Jinja that an entry sets."""
    given = {"path": entry} if isinstance(entry, str) else entry
    if not isinstance(given, Mapping):
        raise InputError([Problem(place, type_name(entry), "a path, or a mapping with path")])
    expected = f"one of {', '.join(sorted(_ENTRY_SPEC))}"
    problems = [Problem(name, "no such key", expected) for name in given if name not in _ENTRY_SPEC]
    problems += type_problems(_ENTRY_SPEC, given)
    if not given.get("path"):
        problems.append(Problem("path", "not set", "the path of a template"))
    if problems:
        raise InputError([problem._replace(place=f"{place}.{problem.place}") for problem in problems])
    settings = ArgumentSpecValidator(_ENTRY_SPEC).validate(dict(given)).validated_parameters
    return {name: value for name, value in settings.items() if value is not None}


def _render(action: ActionBase, place: str, entry: Any) -> RenderedTemplate:
    settings = _settings(place, entry)
    path, search_path = settings.pop("path"), action._task.get_search_path()
    settings.pop("newline_sequence", None)  # YAML reads all line breaks alike.
    try:
        file = str(action._loader.path_dwim_relative_stack(search_path, "templates", path))
    except AnsibleFileNotFound:
        file = ""
    if not os.path.isfile(file):
        expected = "a file in templates/ of the role or the playbook, or a path from the playbook's directory"
        raise InputError([Problem(place, f"{path} matches no file", expected)])
    name = os.path.relpath(file) if Path(file).is_relative_to(Path.cwd()) else file
    try:
        if settings.keys() <= _OF_LOOKUP.keys():
            arguments = {"__path": file, "__options": settings}
            content = action._templar.evaluate_expression(trust_as_template(_LOOKUP), local_variables=arguments)
        else:  # The lookup cannot pass these options to Jinja.
            directories = [os.path.join(top, below) for top in search_path for below in ("templates", "")]
            templar = action._templar.copy_with_new_env(searchpath=[os.path.dirname(file), *directories])
            source = trust_as_template(action._loader.get_text_file_contents(file))
            content = templar.template(source, escape_backslashes=False, overrides=settings)
    except AnsibleError as error:
        raise InputError([Problem(name, str(error).rstrip("."), "a template that Ansible can render")]) from None
    return RenderedTemplate(name, plain(content))
