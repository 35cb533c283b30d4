# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module git_ignore, with the real Git."""

from __future__ import annotations

import subprocess

import pytest
from ansible_collections.quorum.kube.plugins.modules import git_ignore

PATHS = ["/project/secrets/etcd-*.db", "/project/admin.conf", "/project/missing/ca.key"]


@pytest.mark.parametrize("rules", ["*.log", "*.log\n"])
def test_H6_git_adds_everything_but_the_secrets(host, rules):
    host.write("/project/.gitignore", rules)
    for name in ("site.yml", "run.log", "admin.conf", "secrets/etcd-1.db"):
        host.write(f"/project/{name}", "")

    changed = [host.run_module(git_ignore, paths=PATHS, check_mode=mode)["changed"] for mode in (True, False, False)]

    argv = ["sh", "-c", "git init -q && git add . && git ls-files"]
    assert [".gitignore", "site.yml"] == subprocess.check_output(argv, cwd=host.file("/project"), text=True).split()
    assert ([True, True, False], "*\n") == (changed, host.read("/project/secrets/.gitignore"))
