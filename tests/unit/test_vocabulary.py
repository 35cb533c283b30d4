# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The collection uses the terms of Kubernetes and Ansible. vocabulary.txt lists `pattern  =>  what to write`."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]
DIRECTORIES = ("changelogs", "docs", "examples", "playbooks", "plugins", "roles")
RULES = [line.split("  =>  ") for line in (ROOT / "tests/unit/vocabulary.txt").read_text(encoding="utf-8").splitlines()]
HOST_DATA = {
    # These two strings are data in /var/lib/quorum.kube/kubeadm.json on existing hosts.
    "plugins/module_utils/_kubeadm/host/cluster_state.py": r'"take_back"|"authority"',
    "plugins/plugin_utils/_cluster/adoption/plan.py": '"authority"',
    "plugins/module_utils/_backup/host/upload.py": '"forget"',  # a command of restic
    "plugins/plugin_utils/_cluster/backup/prune.py": '"forget"',
    "docs/backup_repository.md": "restic forget",
    "docs/users.md": "system:masters",  # a group of Kubernetes
    "plugins/plugin_utils/_cluster/certificates/users.py": "system:masters",
}


@pytest.fixture(name="lines", scope="module")
def lines_of_the_collection():
    """Return (file, line number, text) for each line. Hidden files and caches are output of a run."""
    paths = [*ROOT.glob("*.md"), *(path for name in DIRECTORIES for path in (ROOT / name).rglob("*"))]
    names = [path.relative_to(ROOT).as_posix() for path in paths if path.is_file()]
    return [
        (name, number, re.sub(HOST_DATA[name], "", line) if name in HOST_DATA else line)
        for name in names
        if "/." not in name and "__pycache__" not in name
        for number, line in enumerate((ROOT / name).read_text(encoding="utf-8").splitlines(), start=1)
    ]


@pytest.mark.parametrize(("pattern", "replacement"), RULES, ids=[rule[1] for rule in RULES])
def test_no_line_contains_a_refused_word(lines, pattern, replacement):
    search = re.compile(pattern, re.IGNORECASE).search

    assert [] == [f"{name}:{number}: {line}" for name, number, line in lines if search(line)], f"write: {replacement}"
