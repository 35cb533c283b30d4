# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare what site and status cost on one real host, in the last commit and in an earlier one.

Runs against a lab of its own, without the lab's caches, and removes it afterward.
QUORUM_BENCH_BASE selects the earlier commit; an empty value measures only the last one.
"""

from __future__ import annotations

import json
import os
import re
import subprocess
import tempfile
from pathlib import Path

from process_cost import cost_of
from progress import say

CHECKOUT = Path(__file__).resolve().parents[2]
BASE = os.environ.get("QUORUM_BENCH_BASE", "ee62b98a")
ENV = {
    "QUORUM_KUBE_PREBUILT": "yes",
    **os.environ,
    "QUORUM_LAB_NAME": "bench",
    "QUORUM_LAB_SUBNET": "172.19.176.0/24",
}
# Outside the subnet of the demo, the lab adds a virtual IP to the inventory.
OWN_ENDPOINT = json.dumps({"kube_ha_mode": "none", "kube_ha_address": "{{ ansible_host }}"})
HOST, LOG = "master-1", "/run/bench.log"
# Replaces the host's cache of bytecode, which each Python imports. A module logs its CPU time and starts of kubectl.
COUNTER = f"""
import atexit, os, subprocess, sys
programs = []

class Popen(subprocess.Popen):
    def __init__(self, args, *more, **options):
        programs.append(os.path.basename(os.fsdecode(args[0])))
        super().__init__(args, *more, **options)

subprocess.Popen = Popen

@atexit.register
def log():
    if "ansible.module_utils.basic" in sys.modules:
        with open("{LOG}", "a") as file:
            print([sum(os.times()[:4]), programs.count("kubectl")], file=file)
"""


def lab(*arguments: str) -> str:
    return subprocess.check_output([CHECKOUT / "molecule/lab/lab", *arguments], env=ENV, input="", text=True).strip()


def on_host(*command: str) -> str:
    return lab("exec", HOST, "--", *command)


def run(root: Path, playbook: str, *, changes: bool) -> dict[str, float]:
    """Return the figures of one run of the collection in `root`, with the settings of its example."""
    env = {
        **ENV,
        "ANSIBLE_COLLECTIONS_PATH": f"{root}:{ENV['ANSIBLE_COLLECTIONS_PATH']}",
        "ANSIBLE_CONFIG": f"{root}/ansible_collections/quorum/kube/examples/one-vm/ansible.cfg",
    }
    on_host("rm", "--force", LOG)
    inventory = [f"-i{root}/hosts.ini", f"-i{lab('connection')}", f"-e{OWN_ENDPOINT}"]
    cost = cost_of(["ansible-playbook", *inventory, f"quorum.kube.{playbook}"], env)
    if cost.code or changes != bool(re.search("changed=[1-9]", cost.output)):
        expected = "with changes" if changes else "without changes"
        raise SystemExit(f"{cost.output[-6000:]}{cost.errors}\nexpected a successful {playbook} {expected}")
    say(f"{playbook}: {cost}")
    calls = [json.loads(line) for line in on_host("cat", LOG).splitlines()]
    return {
        "wall time, s": cost.wall,
        "controller, CPU s": cost.cpu,
        "modules on the host, CPU s": sum(seconds for seconds, _starts in calls),
        "module calls": len(calls),
        "starts of kubectl": sum(starts for _seconds, starts in calls),
        "lines": len((cost.output + cost.errors).splitlines()),
    }


def measure(commit: str) -> dict[str, dict[str, float]]:
    """Return the figures of each run, beginning with a blank host."""
    say(f"the runs of {commit}")
    with tempfile.TemporaryDirectory() as directory:
        root = Path(directory)
        archive = ["git", "archive", "--prefix=ansible_collections/quorum/kube/", commit]
        subprocess.run(["tar", "-x"], input=subprocess.check_output(archive, cwd=CHECKOUT), cwd=root, check=True)
        (root / "hosts.ini").write_text(f"[kube_control_plane]\n{HOST} kube_admin_kubeconfig={root}/admin.conf\n")
        try:
            lab("down")
            lab("programs")
            lab("up", "--hosts", HOST)
            on_host("python3", "-c", f"import lab_bytecode; open(lab_bytecode.__file__, 'w').write({COUNTER!r})")
            runs = {"first site": run(root, "site", changes=True)}
            runs["site without changes"] = run(root, "site", changes=False)
            on_host("rm", "/usr/local/lib/quorum.kube/certificates.pyz")
            runs["site that replaces the program of a timer"] = run(root, "site", changes=True)
            runs["status"] = run(root, "status", changes=False)
            return runs
        finally:
            lab("down")


def main() -> None:
    new = measure("HEAD")
    old = measure(BASE) if BASE else {}
    for title, figures in new.items():
        print(title)
        for name, value in figures.items():
            line = f"  {name:28}{value:5.0f}"
            if before := old.get(title, {}).get(name):
                line += f"   {BASE}:{before:5.0f}   ratio: {value / before:.2f}"
            print(line)


if __name__ == "__main__":
    main()
