# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the user's playbooks through which a run reaches those of the collection. Ansible keeps only the innermost."""

from __future__ import annotations

import os
import re
from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from importlib import import_module
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleError
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar

from .._values.collection import COLLECTION_DIR
from .output import warn

_KEYWORDS = ("import_playbook", "ansible.builtin.import_playbook", "ansible.legacy.import_playbook")


def importing_playbooks(arguments: Iterable[str], loader: DataLoader, templar: Templar) -> list[Path]:
    """Return the playbooks of the command line, and each one on a way from them to the collection."""

    def ways(path: Path, inherited: Mapping[str, Any]) -> Iterator[list[Path]]:
        if path.resolve().is_relative_to(COLLECTION_DIR / "playbooks"):
            yield []
            return
        for entry in loader.load_from_file(str(path), trusted_as_template=True):
            for name in (entry[keyword] for keyword in _KEYWORDS if keyword in entry):
                own = {**inherited, **(entry.get("vars") or {})}
                variables = {**own, **templar.available_variables, "playbook_dir": str(path.parent)}
                try:
                    rendered = templar.copy_with_new_env(available_variables=variables).template(name)
                except AnsibleError:
                    rendered = ""
                if imported := _find(str(rendered), path.parent):
                    yield from ([path, *way] for way in ways(imported, own))
                else:
                    warn(f"{path}: cannot check {name} for variables that belong beside the inventory")

    tops = [path for name in arguments if (path := _find(name, Path.cwd()))]
    nested = [path for top in tops for way in ways(top, {}) for path in way]
    return [*(top for top in tops if not top.resolve().is_relative_to(COLLECTION_DIR / "playbooks")), *nested]


def _find(name: str, directory: Path) -> Path | None:
    """As in Ansible, NAMESPACE.COLLECTION.NAME comes before a path."""
    candidates = [Path(os.path.normpath(directory / name.strip()))]
    if match := re.fullmatch(r"(\w+\.\w+)\.([\w.]+?)(\.ya?ml)?", name):
        with suppress(ImportError):
            stem = Path(import_module(f"ansible_collections.{match[1]}").__path__[0], "playbooks", *match[2].split("."))
            candidates = [stem.with_suffix(".yml"), stem.with_suffix(".yaml"), *candidates]
    return next((path for path in candidates if path.is_file()), None)
