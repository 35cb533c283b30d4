# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The action `git_ignore`."""

from __future__ import annotations

from fnmatch import fnmatchcase
from pathlib import Path
from typing import Any

from ansible.plugins.action import ActionBase

from ...plugin_utils._run.output import escapes_message, warn

ARGUMENT_SPEC = {"paths": {"type": "list", "elements": "path", "required": True}}


class ActionModule(ActionBase):
    """Edits the `.gitignore` files on the controller."""

    _supports_check_mode = True
    _requires_connection = False

    @escapes_message
    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        result: dict[str, Any] = super().run(tmp, task_vars)
        dummy, options = self.validate_argument_spec(ARGUMENT_SPEC)
        patterns: dict[Path, list[str]] = {}
        for path in (Path(self._loader.path_dwim(text)) for text in options["paths"]):
            patterns.setdefault(path.parent / ".gitignore", []).append(path.name)
        written = [str(path) for path, names in patterns.items() if self._add_rules(path, names)]
        return {**result, "changed": bool(written), "written": written}

    def _add_rules(self, path: Path, patterns: list[str]) -> bool:
        """Append the missing rules to a `.gitignore`. Return whether it changes."""
        try:
            if not path.parent.exists():
                return False
            text = path.read_text(encoding="utf-8", errors="replace") if path.exists() else ""
            rules = missing_rules(patterns, [entry.name for entry in path.parent.iterdir()], text.splitlines())
            if rules and not self._task.check_mode:
                with path.open("a", encoding="utf-8") as file:
                    file.write(("\n" if text and not text.endswith("\n") else "") + "\n".join(rules) + "\n")
        except OSError as error:  # secrets are often mounted read-only
            advice = "make sure that Git ignores the secrets next to it"
            warn(f"cannot write {path}: {error.strerror}; {advice}")
            return False
        return bool(rules)


def missing_rules(patterns: list[str], entries: list[str], rules: list[str]) -> list[str]:
    """Return the lines to add to the `rules` of a directory with these entries."""
    if "*" in rules:
        return []
    if all(any(fnmatchcase(entry, pattern) for pattern in patterns) for entry in entries):
        return ["*"]
    return [f"/{pattern}" for pattern in patterns if f"/{pattern}" not in rules]
