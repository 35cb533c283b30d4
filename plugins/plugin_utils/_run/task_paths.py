# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the files that a task of `manifest` names, by the rules of `ansible.builtin.copy`."""

from __future__ import annotations

import glob
import os
from collections.abc import Callable, Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

from ...module_utils._base.errors import Problem
from ...module_utils._kube.api.objects import items
from ...module_utils._kube_api.path_options import CONTENT

_OWN_PLAYBOOKS = Path(__file__).resolve().parents[3] / "playbooks"
_INPUTS = (
    *("baseline", "ca_cert", "chart", "client_cert", "client_key", "config", "crds", "policy", "scheduler_config"),
    *("snapshot", "src", "values"),
)
_FOR_CONTENT = {
    "src": "a path; pass the text of manifests as definition",
    **dict.fromkeys(("policy", "scheduler_config", "values"), "a path, or a mapping from the filter from_yaml"),
}


class TaskPaths:
    """The directories of a task: those of its search path, such as its role, and that of its playbook.

    Relative paths stay relative, to the current directory. So reports show short names, and `escaping_links` still
    knows the checkout of an unpacked archive.
    """

    def __init__(self, search_path: Sequence[str], playbook_dir: str) -> None:
        self._directories: list[str] = []
        for directory in (Path(path).resolve() for path in (*search_path, playbook_dir)):
            if directory.is_relative_to(_OWN_PLAYBOOKS):  # Its user types the paths, and has no files there.
                self._directories.append("")
                continue
            prefix = "" if directory == Path.cwd() else os.path.relpath(directory)
            self._directories += [os.path.join(prefix, "files"), prefix]

    def input(self, path: str) -> str:
        """Return a path or glob in the first directory that has a match, or else in that of the playbook."""
        if not path or path.startswith(("/", "~")):
            return path
        for directory in self._directories:
            if os.path.lexists(candidate := os.path.join(directory, path)):
                return candidate
            if any(glob.iglob(pattern := os.path.join(glob.escape(directory), path), recursive=True)):
                return pattern
        return self.output(path)

    def output(self, path: str) -> str:
        """Return a path in the directory of the playbook."""
        return os.path.join(self._directories[-1], path) if path and not path.startswith("~") else path

    def content_problems(self, arguments: Mapping[str, Any]) -> Iterator[Problem]:
        """Yield a problem for each option that has the content of a file. An error about that path would quote it."""
        for name in (*_INPUTS, "template"):
            given = (entry for entry in items(arguments.get(name)) or [arguments.get(name)] if isinstance(entry, str))
            if any(CONTENT.search(text) and not os.path.lexists(self.input(text)) for text in given):
                yield Problem(name, "text that looks like the content of a file", _FOR_CONTENT.get(name, "a path"))

    def resolve(self, params: Mapping[str, Any]) -> dict[str, Any]:
        """Return the options of `manifest` with the paths found, except `kubeconfig`. Inline content stays."""
        resolved = {name: _with_paths(params[name], self.input) for name in _INPUTS}
        resolved["chart_cache"] = _with_paths(params["chart_cache"], self.output)
        resolved["report"] = [self._report(entry) for entry in params["report"] or ()]
        return {**params, **resolved}

    def _report(self, entry: Any) -> Any:
        if isinstance(entry, dict) and "path" in entry:
            return {**entry, "path": _with_paths(entry["path"], self.output)}
        return _with_paths(entry, self.output)


def _with_paths(value: Any, find: Callable[[str], str]) -> Any:
    if isinstance(value, list):
        return [_with_paths(item, find) for item in value]
    return find(value) if isinstance(value, str) else value
