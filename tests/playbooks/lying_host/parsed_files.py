# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lets ansible-playbook parse each YAML file of the collection only once, which saves a quarter of a run."""

from __future__ import annotations

from pathlib import Path

from ansible.module_utils._internal._datatag import AnsibleTagHelper
from ansible.parsing.dataloader import DataLoader

OWN = tuple(f"{Path(__file__).resolve().parents[3] / part}/" for part in ("playbooks", "roles"))
PARSED = {}  # by path, and by whether its templates are trusted
_load = DataLoader.load_from_file


def parse(path, is_trusted):
    if (path, is_trusted) not in PARSED:
        PARSED[path, is_trusted] = _load(DataLoader(), path, unsafe=True, trusted_as_template=is_trusted)
    return PARSED[path, is_trusted]


def copied(node):
    """Copy the containers with their tags. All other values are immutable."""
    if isinstance(node, dict):
        return AnsibleTagHelper.tag_copy(node, {key: copied(value) for key, value in node.items()})
    if isinstance(node, list):
        return AnsibleTagHelper.tag_copy(node, [copied(value) for value in node])
    return node


def load_from_file(loader, file_name, *, unsafe=False, trusted_as_template=False, **options):
    path = loader.path_dwim(file_name)
    if (path, trusted_as_template) not in PARSED and not str(Path(path).resolve()).startswith(OWN):
        return _load(loader, file_name, unsafe=unsafe, trusted_as_template=trusted_as_template, **options)
    content = parse(path, trusted_as_template)
    return content if unsafe else copied(content)


def install():
    DataLoader.load_from_file = load_from_file
