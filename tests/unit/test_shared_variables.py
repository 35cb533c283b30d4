# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Variables that cross files have a writer. Many reads have a default, so a wrong name would only skip work."""

from __future__ import annotations

import re
from collections import defaultdict
from pathlib import Path

import yaml
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.preflight.role_options import role_options

ROOT = Path(__file__).resolve().parents[2]
PLAYBOOKS = ROOT / "playbooks"
WORD = re.compile(r"\w+")


def written(value):
    """Yield the variables and run-time groups that plays or tasks set."""
    if isinstance(value, list):
        for entry in value:
            yield from written(entry)
    elif isinstance(value, dict):
        for key, entry in value.items():
            if key in ("register", "loop_var", "index_var"):
                yield entry
            elif key in ("vars", "ansible.builtin.set_fact"):
                yield from entry
            elif key in ("ansible.builtin.add_host", "ansible.builtin.group_by"):
                yield from re.findall(r"'(__\w+)\\?'", str(value))
            else:
                yield from written(entry)


def read_sources():
    """Return what each file of playbooks/ and each role sets, and the words that it uses."""
    writes, words = defaultdict(set), defaultdict(set)
    roles = (path for part in ("handlers", "tasks", "vars") for path in ROOT.glob(f"roles/*/{part}/**/*.yml"))
    for path in (*PLAYBOOKS.rglob("*.yml"), *roles):
        top, *parts = path.relative_to(ROOT).parts
        source = f"roles/{parts[0]}" if top == "roles" else "/".join(parts)
        text = path.read_text(encoding="utf-8")
        content = yaml.load(text, yaml.CSafeLoader)
        writes[source].update(content if isinstance(content, dict) else written(content))
        words[source].update(WORD.findall(re.sub(r"(?m)^ *#.*|__pycache__|quorum\.kube\.[\w.]+", "", text)))
    return writes, words


WRITES, WORDS = read_sources()


def writers(name):
    return {source for source, names in WRITES.items() if name in names}


def shared():
    """Return the names that a file uses but does not set, apart from the options of roles."""
    names = set().union(*(words - WRITES[source] for source, words in WORDS.items())) - role_options().keys()
    return {name for name in names if name.startswith("__") or writers(name)}


def test_every_shared_variable_has_a_writer():
    assert [] == sorted(name for name in shared() if not writers(name))


def test_no_playbook_reads_a_private_variable_of_a_role():
    private = [name for name in shared() if name.startswith("__")]

    assert [] == [name for name in private if any(source.startswith("roles/") for source in writers(name))]


def test_preflight_knows_every_role_variable_that_a_playbook_sets():
    unknown = set()
    for name, option in role_options().items():
        playbooks = {source for source in writers(name) if source.endswith(".yml")}
        if playbooks and f"vars/{option.role}.yml" not in playbooks:
            unknown.add(name)

    # The inventory's values of these take effect in the playbooks etcd_backup and site.
    assert {"etcd_backup_now", "haproxy_extra_config", "kubeadm_init_confirm"} == unknown
