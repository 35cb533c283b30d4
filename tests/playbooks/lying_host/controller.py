# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the real playbooks on the four simulated hosts of answers.py."""

from __future__ import annotations

import json
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import yaml
from ansible_collections.quorum.kube.tests.playbooks.lying_host.answers import (
    ADDRESSES,
    ETCD_VERSION,
    PASSWORD,
    ROOT,
    SECRET,
    VERSION,
    VOLUMES,
)
from ansible_collections.quorum.kube.tests.playbooks.lying_host.harm import harm

HERE = Path(__file__).resolve().parent
# A liar is the first of its group, and so runs the tasks with run_once.
GROUPS = {
    "kube_control_plane": ["master-1"],
    "kube_node": ["node-1"],
    "kube_load_balancer": ["lb-1", "master-1"],
    "etcd": ["etcd-1", "master-1"],
}
SOURCES = (
    *(f"kubernetes-v{VERSION}/{name}" for name in ("kubeadm", "kubelet", "kubectl")),
    *(f"etcd-v{ETCD_VERSION}/{name}" for name in ("etcd", "etcdctl", "etcdutl")),
    "containerd-v2.4.2/containerd",
    "cni-plugins-v1.10.0/bridge",
    "crictl-v1.37.0/crictl",
)
REPOSITORIES = {
    "kube_addons": ["local-path"],
    "kube_backup_repository": f"rest:https://user:{SECRET}@backup.example.com/cluster",
    "kube_backup_repository_env": {"AWS_SECRET_ACCESS_KEY": SECRET},
    "kube_backup_repository_password": f"{SECRET} of the repository",
    "kube_volume_repository": "rest:https://nodes:login-of-the-nodes@backup.example.com/nodes",
}
# What the controller's restic lists in each repository. tests/kubernetes/test_volumes.py runs the real one.
SNAPSHOTS = [{"id": "ab" * 32, "time": "2026-01-02T03:04:05Z", "paths": [volume["path"] for volume in VOLUMES]}]
LAUNCHER = [sys.executable, "-P", str(HERE / "launcher.py")]
CONFIG = "[defaults]\ninject_facts_as_vars = false\n"
SERVERS = {}  # by project
AT_ONCE = (
    "certificates --limit=master-1,node-1",
    "site",
    "upgrade",
    "maintenance",
    "remove_node -ekube_remove_node=node-1 --skip-tags=haproxy,keepalived,hosts,ssh_trust",
    "reset -ekube_confirm=reset:example",
)
RUNS = (
    "reset -ekube_confirm=reset:example",  # first, because it reads the most of each host's identity
    *(run for run in AT_ONCE if not run.startswith("reset")),
    "add_node -ekube_add_node=node-1",
    "certificates -esimulated_state=foreign -ekube_confirm=certificates:example --limit=master-1,node-1",
    "rebalance -ekube_rebalance=shop",
    "site --tags=kubeadm --limit=node-1",
    "site --tags=kubeadm -esimulated_state=joined",
    "site -esimulated_state=moving --tags=endpoint --skip-tags=status",
    "backup -e@repositories.json",
    "discover",
    "restore -ekube_restore_from=saved.vault -ekube_confirm=restore:example",
    "volume_restore -e@repositories.json",
    "site -e@repositories.json --tags=backup_repository",
    "status -ekube_status_fail_on=never",  # The simulated hosts have problems, and their report is the last task.
    "unmanage -ekube_confirm=unmanage:example -ekube_unmanaged=coredns",
    "etcd_backup",
    "etcd_maintenance",
    "etcd_remove -ekube_etcd_remove=master-1",
    "etcd_restore -eetcd_restore_snapshot={{inventory_dir}}/snapshot.db -ekube_confirm=etcd_restore:example",
    "etcd_rotate_ca",
    "etcd_upgrade",
    "failover_test -ekube_failover_test_hard=true",
    "load_balancer -ekube_ha_mode=external",
)


def prepare_project(directory):
    """Return a project with an etcd CA and a backup. Of Ansible's settings, it has only the required ones."""
    project = directory / "project"
    for name in SOURCES:
        (project / "programs" / name).parent.mkdir(parents=True, exist_ok=True)
        (project / "programs" / name).write_text("program")
    index = {"architecture": "x86_64", "system": "debian 12", "packages": [], "checksums": {}}
    (project / "programs/bundle.json").write_text(json.dumps(index))
    variables = {
        "ansible_become": False,
        "container_runtime_cni_version": "1.10.0",
        "container_runtime_crictl_version": "1.37.0",
        "container_runtime_version": "2.4.2",
        "kube_cluster_name": "example",
        "kube_preflight_ignore": ["even-members"],
        "etcd_version": ETCD_VERSION,
        "kube_service_subnet": "10.96.0.0/16",
        "kube_ha_address": "10.0.0.100",
        "kube_ha_name": "api.example.com",
        "kube_network": "routed",
        "kube_source": "local",
        "kube_source_dir": str(project / "programs"),
        "kube_version": VERSION,
    }
    hosts = {
        group: {"hosts": {name: {"ansible_host": ADDRESSES[name]} for name in names}} for group, names in GROUPS.items()
    }
    (project / "hosts.yml").write_text(yaml.safe_dump({"all": {"vars": variables, "children": hosts}}))
    (directory / "compiled").mkdir(exist_ok=True)
    (directory / "ansible_collections/quorum").mkdir(parents=True)
    (directory / "ansible_collections/quorum/kube").symlink_to(ROOT)
    (project / "ansible.cfg").write_text(CONFIG)
    (project / "password").write_text(PASSWORD)
    (project / "repositories.json").write_text(json.dumps(REPOSITORIES))
    (directory / "bin").mkdir()
    (directory / "bin/restic").write_text(f"#!/bin/sh\necho '{json.dumps(SNAPSHOTS)}'\n")
    (directory / "bin/restic").chmod(0o755)
    (project / "snapshot.db").write_text("snapshot")
    (project / ".etcd-ca/example").mkdir(parents=True)
    request = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 3650 -subj /CN=etcd"
    subprocess.run(f"{request} -keyout ca.key -out ca.crt".split(), cwd=project / ".etcd-ca/example", check=True)
    process, received = run(project, "quorum.kube.backup")
    assert ([], 0) == (harm(project, received), process.returncode), errors(process)
    next(project.rglob("*.vault")).rename(project / "saved.vault")
    return project.rename(directory / "prepared")


def new_project(prepared):
    """Return a new copy of the project, which has an etcd CA and a backup."""
    shutil.rmtree(prepared.with_name("project"), ignore_errors=True)
    return shutil.copytree(prepared, prepared.with_name("project"))


def run(project, *arguments, forks=False, **environment):
    """Return the process, and everything that the hosts have received."""
    log = project.parent / "log"
    log.write_text("")
    env = {name: value for name, value in os.environ.items() if not name.startswith("ANSIBLE_")}
    env.update(
        ANSIBLE_COLLECTIONS_PATH=str(project.parent),
        ANSIBLE_CONNECTION_PLUGINS=str(HERE / "connection"),
        ANSIBLE_INTERNAL_POLL_INTERVAL="0.01",
        ANSIBLE_MODULE_COMPRESSION="ZIP_STORED",
        ANSIBLE_PIPELINING="true",
        PATH=f"{project.parent}/bin:{os.environ['PATH']}",
        PYTHONPATH=str(HERE / "site"),
        QUORUM_ANSIBLE_CACHE=str(project.parent / "compiled"),
        ANSIBLE_VAULT_PASSWORD_FILE=str(project / "password"),
    )
    env.update(environment)
    if not forks:
        env["IN_PROCESS"] = "yes"
    argv = ["-ihosts.yml", "-csimulated", f"-esimulated_log={log}", *arguments]
    config = project / "ansible.cfg"
    is_usual = config.exists() and config.read_text() == CONFIG and "ANSIBLE_" not in " ".join(environment)
    if "IN_PROCESS" in env and is_usual:
        process = run_on_server(project, argv, env)
    else:
        options = {"input": "", "capture_output": True, "text": True}
        process = subprocess.run([*LAUNCHER, *argv], env=env, cwd=project, check=False, **options)
    return process, [json.loads(line) for line in log.read_text().splitlines()]


def run_on_server(project, arguments, env):
    if project not in SERVERS:
        pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE}
        SERVERS[project] = subprocess.Popen([*LAUNCHER, "--serve"], env=env, cwd=project, text=True, **pipes)
    files = {name: project.with_name(name) for name in ("stdout", "stderr")}
    request = {"arguments": arguments, "env": env, "cwd": project, **files}
    print(json.dumps(request, default=str), file=SERVERS[project].stdin, flush=True)
    code = int(SERVERS[project].stdout.readline())
    return subprocess.CompletedProcess(arguments, code, *(path.read_text() for path in files.values()))


def stop_servers():
    while SERVERS:
        SERVERS.popitem()[1].communicate()


def errors(process):
    return "\n".join(re.findall(r"(?m)^(?:fatal|failed|.ERROR).*", process.stdout + process.stderr))
