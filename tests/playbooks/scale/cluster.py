# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the real playbooks on a simulated cluster, with the settings of examples/private-cloud, and counts the cost."""

from __future__ import annotations

import json
import os
import re
import subprocess
import sys
from collections import Counter
from pathlib import Path
from typing import NamedTuple

import yaml
from ansible_collections.quorum.kube.plugins.filter.internal.plain_kubeconfig import plain_kubeconfig
from ansible_collections.quorum.kube.tests.playbooks.lying_host.answers import ROOT, b64
from ansible_collections.quorum.kube.tests.playbooks.scale.converged import (
    CA_DIRECTORY,
    CONTROL_PLANE,
    KUBECONFIG,
    NEW,
    VIP,
)

EXAMPLE = ROOT / "examples/private-cloud"


class Cost(NamedTuple):
    """What a run has cost the controller. The counters are by host."""

    output: str
    forks: Counter
    calls: Counter  # of modules
    sent: Counter  # bytes of their options
    fork_seconds: Counter
    main_seconds: float
    megabytes: int  # of the largest process
    modules: Counter  # the calls by module

    @property
    def has_changed(self):
        return bool(re.search(r"\bchanged=[1-9]", self.output))

    @property
    def lines(self):
        return len(self.output.splitlines())

    @property
    def seconds(self):
        return self.main_seconds + self.fork_seconds.total()

    @property
    def seconds_per_worker(self):
        """The mean CPU time of a worker's forks, and their share of the main process."""
        workers = [host for host in self.forks if host not in CONTROL_PLANE]
        share = sum(self.forks[host] for host in workers) / self.forks.total()
        return (sum(self.fork_seconds[host] for host in workers) + share * self.main_seconds) / len(workers)


def create_project(directory: Path, count: int, *, new_worker: bool = False) -> Path:
    """Write the files of a controller that has set up `count` hosts. `new_worker` adds a blank one."""
    workers = [f"node-{number}" for number in range(1, count - len(CONTROL_PLANE) + 1)] + [NEW] * new_worker
    addresses = {
        name: f"10.0.{index // 250}.{index % 250 + 1}" for index, name in enumerate([*CONTROL_PLANE, *workers])
    }
    groups = {
        group: {"hosts": {name: {"ansible_host": addresses[name]} for name in names}}
        for group, names in {"kube_control_plane": CONTROL_PLANE, "kube_node": workers}.items()
    }
    variables = yaml.safe_load((EXAMPLE / "inventory/group_vars/all.yml").read_bytes())
    variables.update(kube_ha_address=VIP, kube_pod_subnet="10.128.0.0/12", container_runtime_cni_version="1.10.0")
    for path in ("ansible_collections/quorum", "compiled", "done", CA_DIRECTORY, KUBECONFIG.parent):
        (directory / path).mkdir(parents=True)
    (directory / "ansible_collections/quorum/kube").symlink_to(ROOT)
    (directory / "hosts.json").write_text(json.dumps({"all": {"vars": variables, "children": groups}}))

    request = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 3650 -subj /CN=etcd"
    argv = f"{request} -keyout ca.key -out ca.crt".split()
    subprocess.run(argv, cwd=directory / CA_DIRECTORY, check=True, capture_output=True)
    (directory / CA_DIRECTORY / "cluster-id").write_text("1\n")
    certificate = b64((directory / CA_DIRECTORY / "ca.crt").read_bytes())
    user = {"name": "u", "user": {"client-certificate-data": certificate, "client-key-data": b64("key")}}
    cluster = {"name": "c", "cluster": {"certificate-authority-data": certificate}}
    kubeconfig = json.dumps({"clusters": [cluster], "users": [user]})
    (directory / KUBECONFIG).write_text(plain_kubeconfig(kubeconfig, f"https://{VIP}:8443"))
    for path in (CA_DIRECTORY, KUBECONFIG.parent):
        (directory / path / ".gitignore").write_text("*\n")
    return directory


def run(project: Path, *arguments: str, cached: bool = False, forks: bool = True) -> Cost:
    """Run ansible-playbook, which must succeed. `cached` adds caches that save time but change no count.

    Without `forks`, Ansible runs the tasks in its main process, so only the calls are counted.
    """
    log = project / "log"
    log.write_text("")
    env = {name: value for name, value in os.environ.items() if not name.startswith(("ANSIBLE_", "QUORUM_ANSIBLE_"))}
    env.update(
        ANSIBLE_COLLECTIONS_PATH=str(project),
        ANSIBLE_CONFIG=str(EXAMPLE / "ansible.cfg"),
        ANSIBLE_CONNECTION_PLUGINS=str(ROOT / "tests/playbooks/lying_host/connection"),
        QUORUM_ANSIBLE_CACHE=str(project / "compiled") if cached else "",
    )
    if not forks:
        env["IN_PROCESS"] = "yes"
    program = ROOT / "tests/playbooks/scale/measured_playbook.py"
    argv = [sys.executable, "-P", program, "-ihosts.json", "-csimulated", f"-esimulated_log={log}", *arguments]
    pipes = {"stdout": subprocess.PIPE, "stderr": subprocess.STDOUT}
    process = subprocess.run(argv, env=env, cwd=project, input="", text=True, check=False, **pipes)
    if process.returncode:
        raise AssertionError(f"{' '.join(arguments)} has failed:\n{process.stdout[-6000:]}")
    totals = {name: Counter() for name in ("forks", "calls", "sent", "fork_seconds", "main_seconds")}
    entries = [json.loads(line) for line in log.read_text().splitlines()]
    for entry in entries:
        for name, counter in totals.items():
            if name in entry:
                counter[entry["host"]] += entry[name]
    main_seconds, kibibytes = totals.pop("main_seconds").total(), max(entry.get("kibibytes", 0) for entry in entries)
    modules = Counter(entry["module"] for entry in entries if "module" in entry)
    return Cost(
        process.stdout, **totals, main_seconds=main_seconds, megabytes=kibibytes * 1024 // 10**6, modules=modules
    )
