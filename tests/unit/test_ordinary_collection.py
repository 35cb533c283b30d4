# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The collection uses Ansible and never changes it. DEVELOPMENT.md lists the private names that it needs."""

from __future__ import annotations

import ast
import re
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]
# No other file can refer to Ansible, so none needs to be parsed.
PLUGINS = [
    path
    for path in sorted(ROOT.glob("plugins/**/*.py"))
    if re.search(r"ansible|ActionModule|sys\.modules", path.read_text("utf-8"))
]
MAY_USE_PRIVATE_NAMES = ("plugins/action/", "plugins/callback/", "plugins/lookup/", "plugins/plugin_utils/_run/")


def root_name(node):
    """Return `a` for `a.b[0].c`."""
    while isinstance(node, (ast.Attribute, ast.Subscript)):
        node = node.value
    return node.id if isinstance(node, ast.Name) else ""


def imported_names(tree):
    """Return the names that a file imports from Ansible or from another collection."""
    names = set()
    for node in ast.walk(tree):
        if isinstance(node, ast.ImportFrom) and (node.module or "").startswith("ansible") and not node.level:
            names.update(alias.asname or alias.name for alias in node.names)
        elif isinstance(node, ast.Import):
            names.update(alias.asname or alias.name.split(".")[0] for alias in node.names if "ansible" in alias.name)
    return names


def patches(source):
    """Return each expression to which the source assigns, and that belongs to Ansible or to another collection."""
    tree = ast.parse(source)
    foreign, found = imported_names(tree), []
    for node in ast.walk(tree):
        if isinstance(node, (ast.Attribute, ast.Subscript)) and not isinstance(node.ctx, ast.Load):
            target = node
        elif isinstance(node, ast.Call) and ast.unparse(node.func) in ("setattr", "delattr", "patch.object"):
            target = node.args[0]
        else:
            continue
        if root_name(target) in foreign or ast.unparse(target).startswith("sys.modules["):
            found.append(ast.unparse(target))
    return found


def private_names(source):
    """Return the names with an underscore that a file which imports Ansible uses or overrides."""
    tree = ast.parse(source)
    names = set()
    for node in ast.walk(tree):
        if isinstance(node, ast.Attribute):
            names.add(node.attr)
        elif isinstance(node, ast.ClassDef) and node.name == "ActionModule":
            names.update(ast.unparse(line.targets[0]) for line in node.body if isinstance(line, ast.Assign))
        elif isinstance(node, ast.ImportFrom) and (node.module or "").startswith("ansible.") and not node.level:
            names.update([*node.module.split("."), *(alias.name for alias in node.names)])
    return {name for name in names if re.fullmatch(r"_[a-z]\w*", name)}


def own_names(source):
    """Return the methods and attributes that the source defines."""
    names = {"_asdict", "_fields", "_make", "_replace"}  # of NamedTuple
    for node in ast.walk(ast.parse(source)):
        if isinstance(node, ast.FunctionDef) and f"super().{node.name}(" not in source:
            names.add(node.name)
        elif isinstance(node, ast.Attribute) and isinstance(node.ctx, ast.Store) and ast.unparse(node.value) == "self":
            names.add(node.attr)
    return names - {"_last_task_banner", "_play"}  # The default callback reads these.


def uses_ansible(path):
    """Return whether the file imports Ansible, or has a plugin class of its own."""
    source = path.read_text("utf-8")
    return bool(imported_names(ast.parse(source))) or "class ActionModule" in source


def used_private_names():
    """Return the private names of Ansible by file."""
    inherited = own_names((ROOT / "plugins/plugin_utils/_run/host_action.py").read_text("utf-8"))
    found = {}
    for path in filter(uses_ansible, PLUGINS):
        source = path.read_text("utf-8")
        found[str(path.relative_to(ROOT))] = private_names(source) - own_names(source) - inherited
    return found


def test_no_plugin_assigns_to_ansible_or_to_another_collection():
    found = {str(path.relative_to(ROOT)): patches(path.read_text("utf-8")) for path in PLUGINS}

    assert {} == {path: targets for path, targets in found.items() if targets}


@pytest.mark.parametrize(
    "source",
    [
        "from ansible.plugins.action import ActionBase\nActionBase._transfer_file = print",
        "import ansible.constants\nansible.constants.DEFAULT_STRATEGY = 'linear'",
        "def run():\n    from ansible_collections.kubernetes.core import client as k8s\n    setattr(k8s, 'get', print)",
    ],
)
def test_a_patch_is_found(source):
    assert 1 == len(patches(source))


def test_private_names_of_ansible_stay_in_the_layer_that_knows_ansible():
    users = [path for path, names in used_private_names().items() if names]

    assert [] == [
        path for path in users if not path.startswith((*MAY_USE_PRIVATE_NAMES, "plugins/module_utils/_module"))
    ]


def test_import_linter_sees_every_file():
    """It skips a directory without __init__.py whose parent has one, and then enforces no layer there."""
    directories = {path.parent for path in PLUGINS}
    regular = {directory for directory in directories if (directory / "__init__.py").exists()}

    assert [] == [directory for directory in directories - regular if regular.intersection(directory.parents)]
