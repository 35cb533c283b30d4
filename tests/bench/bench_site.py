# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare the time of a first and a second run of site with those of an earlier commit, on five real hosts.

Runs against a lab of its own, which it removes afterward. QUORUM_BENCH_BASE selects another commit.
"""

from __future__ import annotations

import os
import re
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from progress import say

CHECKOUT = Path(__file__).resolve().parents[2]
BASE = os.environ.get("QUORUM_BENCH_BASE", "e525c41")
ENV = {**os.environ, "QUORUM_LAB_NAME": "bench", "QUORUM_LAB_SUBNET": "172.19.199.0/24"}
LIMITS = {"first run": 0.8, "run without changes": 0.35}
ROUNDS = 2


def lab(command: str) -> str:
    return subprocess.check_output([CHECKOUT / "molecule/lab/lab", command], env=ENV, text=True).strip()


def time_site(collections: Path, *, changes: bool) -> float:
    """Return the seconds of a run with the settings of the commit's example."""
    secrets = [f"-ekube_admin_kubeconfig={collections}/admin.conf", f"-eetcd_ca_dir={collections}/etcd-ca"]
    command = ["ansible-playbook", "-i", "inventory", "-i", lab("connection"), *secrets, "site.yml"]
    project = collections / "ansible_collections/quorum/kube/examples/private-cloud"
    env = {**ENV, "ANSIBLE_COLLECTIONS_PATH": f"{collections}:{ENV['ANSIBLE_COLLECTIONS_PATH']}"}
    started = time.monotonic()
    run = subprocess.run(command, cwd=project, env=env, input="", capture_output=True, text=True, check=False)
    seconds = time.monotonic() - started
    if run.returncode or changes != bool(re.search("changed=[1-9]", run.stdout)):
        raise SystemExit(f"{run.stdout[-6000:]}{run.stderr}\nsite has failed, or changed something in a second run")
    say(f"{seconds:.1f} s, {len(run.stdout.splitlines())} lines")
    return seconds


def measure(commit: str) -> tuple[float, float]:
    """Return the seconds of the first run on blank hosts, and the median of the later ones."""
    say(f"site of {commit}")
    with tempfile.TemporaryDirectory() as directory:
        root = Path(directory)
        archive = ["git", "archive", "--prefix=ansible_collections/quorum/kube/", commit]
        subprocess.run(["tar", "-x"], input=subprocess.check_output(archive, cwd=CHECKOUT), cwd=root, check=True)
        try:
            for command in ("down", "programs", "up"):
                lab(command)
            first = time_site(root, changes=True)
            return first, statistics.median(time_site(root, changes=False) for _round in range(ROUNDS))
        finally:
            lab("down")


def main() -> int:
    passed = []
    for (title, limit), old, new in zip(LIMITS.items(), measure(BASE), measure("HEAD"), strict=True):
        passed.append(new / old <= limit)
        verdict = "ok" if passed[-1] else "TOO LONG"
        print(f"{title}: {new:.0f} s against {old:.0f} s of {BASE}: {new / old:.2f} (at most {limit}) {verdict}")
    return 0 if all(passed) else 1


if __name__ == "__main__":
    sys.exit(main())
