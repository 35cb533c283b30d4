# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""S3-02 to S3-06: the real playbooks, on a worker, a load balancer and an etcd member that lie in every result.

If a playbook stops here because of a new module or field, give it a value in answers.py.
All texts are lies at once, each with its own marker. tests/fuzz/hosts.py changes the other values in turn.
"""

from __future__ import annotations

import json
import os
import re
import subprocess
import sys
from pathlib import Path

import pytest
import yaml
from ansible_collections.quorum.kube.tests.unit.lying_host.answers import ADDRESSES, LIARS, ROOT, SECRET, VERSION

HERE = Path(__file__).resolve().parent
GROUPS = {"kube_control_plane": "master-1", "kube_node": "node-1", "kube_load_balancer": "lb-1", "etcd": "etcd-1"}
SOURCES = (
    *(f"kubernetes-v{VERSION}/{name}" for name in ("kubeadm", "kubelet", "kubectl")),
    "containerd-v2.4.2/containerd",
    "cni-plugins-v1.10.0/bridge",
)
# ansible-playbook with the lab's caches. It imports the answers once, instead of in the process of each task.
# runpy.run_path would replace sys.argv[0], by which the caches recognize the program.
LAUNCHER = f"""
import pathlib, runpy, sys, answers
sys.argv[0] = "ansible-playbook"
exec(pathlib.Path({str(ROOT / "molecule/lab/controller/sitecustomize.py")!r}).read_text("utf-8"), {{}})
runpy.run_module("ansible.cli.playbook", run_name="__main__")
"""
RUNS = (
    "certificates --limit=master-1,node-1",
    "site",
    "upgrade",
    "maintenance",
    "remove_node -ekube_remove_node=node-1 --skip-tags=haproxy,keepalived,hosts,ssh_trust",
    "reset -ekube_reset_confirm=guide",
)
# The options through which a text of one host may reach another, because the module only compares it.
COMPARED = {("node_certificates", "ca_cert_hash")}


@pytest.fixture(scope="module", name="controller")
def controller_directory(tmp_path_factory):
    """Return a project with Ansible's default settings, in which facts override variables."""
    directory = tmp_path_factory.mktemp("controller")
    project = directory / "project"
    for name in SOURCES:
        (project / "programs" / name).parent.mkdir(parents=True, exist_ok=True)
        (project / "programs" / name).write_text("program")
    index = {"architecture": "x86_64", "system": "debian 12", "packages": [], "checksums": {}}
    (project / "programs/bundle.json").write_text(json.dumps(index))
    variables = {
        "ansible_become": False,
        "container_runtime_cni_version": "1.10.0",
        "container_runtime_version": "2.4.2",
        "kube_cluster_name": "guide",
        "kube_ha_address": "10.0.0.100",
        "kube_ha_name": "api.example.com",
        "kube_network": "routed",
        "kube_source": "local",
        "kube_source_dir": str(project / "programs"),
        "kube_version": VERSION,
    }
    hosts = {group: {"hosts": {name: {"ansible_host": ADDRESSES[name]}}} for group, name in GROUPS.items()}
    (project / "hosts.yml").write_text(yaml.safe_dump({"all": {"vars": variables, "children": hosts}}))
    (directory / "compiled").mkdir(exist_ok=True)
    (directory / "ansible_collections/quorum").mkdir(parents=True)
    (directory / "ansible_collections/quorum/kube").symlink_to(ROOT)
    return project


def run(project, *arguments):
    """Return the process, and everything that the hosts have received."""
    log = project.parent / "log"
    log.write_text("")
    env = {name: value for name, value in os.environ.items() if not name.startswith("ANSIBLE_")}
    env.update(
        ANSIBLE_COLLECTIONS_PATH=str(project.parent),
        ANSIBLE_CONNECTION_PLUGINS=str(HERE),
        ANSIBLE_INTERNAL_POLL_INTERVAL="0.01",
        ANSIBLE_MODULE_COMPRESSION="ZIP_STORED",
        ANSIBLE_PIPELINING="true",
        QUORUM_ANSIBLE_CACHE=str(project.parent / "compiled"),
        PYTHONPATH=os.pathsep.join([str(HERE), *filter(None, [os.environ.get("PYTHONPATH")])]),
    )
    argv = [sys.executable, "-c", LAUNCHER, "-ihosts.yml", "-csimulated", f"-esimulated_log={log}"]
    process = subprocess.run(
        [*argv, *arguments], env=env, cwd=project, input="", capture_output=True, text=True, check=False
    )
    return process, [json.loads(line) for line in log.read_text().splitlines()]


def lies(value):
    return re.findall(r"LIE:([\w-]+):([\w.]*)", json.dumps(value))


def harm(project, received):
    """Yield each lie that has left its host, and each secret that has reached a liar."""
    for entry in received:
        host, kind = entry["host"], entry["kind"]
        if host not in ADDRESSES:
            yield f"{kind} ran on {host}"
        for option, value in {**entry["options"], "the command": entry["command"]}.items():
            text, place = json.dumps(value), f"{option} of {kind} on {host}"
            if (kind, option) not in COMPARED:
                yield from (f"{field} of {liar} is in {place}" for liar, field in lies(value) if liar != host)
            if host in LIARS and re.search(f"{SECRET}|PRIVATE KEY|certificate of (?!node-1)", text):
                yield f"a secret is in {place}"
            if "TEMPLATED" in text:
                yield f"a template of a host was rendered for {place}"
        if host in LIARS and (kind == "kubeadm_join_credentials" or "admin.conf" in json.dumps(entry)):
            yield f"{host} was treated as a control plane node by {kind}"
    for path in [*project.parent.glob("LIE*"), *project.rglob("*")]:
        content = path.read_text(errors="replace") if path.is_file() else ""
        yield from (f"{field} of {liar} is in {path}" for liar, field in lies([str(path), content]))


def errors(process):
    return "\n".join(re.findall(r"(?m)^(?:fatal|failed|.ERROR).*", process.stdout + process.stderr))


@pytest.mark.parametrize("arguments", RUNS)
def test_s3_02_s3_03_s3_04_s3_06_a_host_is_a_witness_only_about_itself(controller, arguments):
    process, received = run(controller, *f"quorum.kube.{arguments}".split())

    assert [] == sorted(set(harm(controller, received)))
    # A liar that has left the run early proves nothing about the later tasks.
    assert 0 == process.returncode, errors(process)
    assert any(map(lies, received))


def test_s3_05_the_first_host_of_a_run_does_not_choose_what_the_others_get(controller, monkeypatch):
    def sent_to_others():
        process, received = run(controller, "quorum.kube.kubeadm", "--limit=node-1")
        assert [] == sorted(set(harm(controller, received)))
        assert 0 == process.returncode, errors(process)
        others = (entry for entry in received if entry["host"] != "node-1" and entry["kind"] != "cluster_lock")
        return [(entry["host"], entry["kind"], entry["options"]) for entry in others]

    expected = sent_to_others()
    monkeypatch.setenv("CLAIMED_NAME", "master-1")

    assert expected == sent_to_others() != []


def test_s3_03_a_worker_cannot_choose_who_issues_its_credentials(controller, monkeypatch):
    monkeypatch.setenv("CLAIMED_CONTROL_PLANE_HOST", "lb-1")

    process, received = run(controller, "quorum.kube.kubeadm", "--limit=node-1", "--tags=kubeadm_join")

    assert [] == [entry["kind"] for entry in received if entry["host"] == "lb-1"]
    assert "node-1 cannot join" in errors(process)


LATE = {"simulated_down": "{{ inventory_hostname == 'node-1' and __run is not defined }}"}


@pytest.mark.parametrize(
    ("identity", "argument", "expected"),
    [
        pytest.param({"name": "prod"}, f"-e{json.dumps(LATE)}", "prod with CA sha256:a", id="late"),
        pytest.param(
            {"ca_cert_hash": "sha256:" + "b" * 64}, f"-e{json.dumps(LATE)}", "guide with CA sha256:b", id="CA"
        ),
        pytest.param({"name": "prod"}, "--limit=master-1", "prod with CA sha256:a", id="excluded delegate"),
    ],
)
def test_g6_a_foreign_host_that_has_missed_the_check_gets_no_other_module(
    controller, monkeypatch, identity, argument, expected
):
    monkeypatch.setenv("IDENTITIES", json.dumps({"node-1": identity}))

    process, received = run(controller, "quorum.kube.hosts", "-ehosts_update_excluded_hosts=true", argument)

    assert {"shell", "cluster_identity"} == {entry["kind"] for entry in received if entry["host"] == "node-1"}
    assert f"node-1: the host belongs to the cluster {expected}" in errors(process)
    assert "(expected the cluster guide with CA sha256:a" in errors(process)


@pytest.mark.parametrize(
    ("name", "variables", "skipped"),
    [
        pytest.param("guide", LATE, set(), id="late"),
        pytest.param("prod", {**LATE, "kube_preflight_ignore": ["other-cluster"]}, set(), id="ignored"),
        pytest.param("guide", {"simulated_down": "{{ inventory_hostname == 'node-1' }}"}, {"node-1"}, id="down"),
    ],
)
def test_g6_a_run_continues_after_a_host_has_missed_the_check(controller, monkeypatch, name, variables, skipped):
    monkeypatch.setenv("IDENTITIES", json.dumps({"node-1": {"name": name}}))

    received = run(controller, "quorum.kube.hosts", f"-e{json.dumps(variables)}")[1]

    assert ADDRESSES.keys() - skipped == {entry["host"] for entry in received if entry["kind"] == "hosts_file"}


OWN_PLAYBOOK = """
- hosts: "{{ groups | quorum.kube.cluster_hosts(['etcd', 'kube_control_plane']) }}"
  gather_facts: false
  tasks:
    # Its run_once would give all hosts the Python interpreter that the first one names.
    - include_role: {name: quorum.kube.etcd, tasks_from: remove/members, rolespec_validate: false}
      vars: {etcd_members: [], etcd_remove: [old]}
    - assert: {that: kube_admin_kubeconfig is not defined}
    - ping: {data: harmless}
# This loads the topology while all is well.
- import_playbook: quorum.kube.node_labels
- hosts: node-1
  gather_facts: false
  tasks:
    - ping: {data: FACT}
- import_playbook: quorum.kube.PLAYBOOK
"""


@pytest.mark.parametrize(
    ("fact", "playbook"), [("inventory_hostname", "kubeadm"), ("kube_node_name", "node_labels"), ("omit", "reset")]
)
def test_s3_02_other_tasks_keep_their_facts_but_these_set_no_variable_of_the_collection(controller, fact, playbook):
    (controller / "own.yml").write_text(OWN_PLAYBOOK.replace("FACT", fact).replace("PLAYBOOK", playbook))

    process, received = run(controller, "own.yml")

    assert [] == sorted(set(harm(controller, received)))
    assert f"node-1: {fact}: a fact that the host has returned" in errors(process)
    assert ["etcd_member", "ping", "ping"] == [entry["kind"] for entry in received if entry["kind"] != "shell"][:3]


@pytest.mark.parametrize("path", sorted(ROOT.glob("playbooks/*.yml")), ids=lambda path: path.stem)
def test_s3_02_every_playbook_discards_facts_from_its_first_play_on(path):
    hosts = [play["hosts"] for play in yaml.safe_load(path.read_text(encoding="utf-8")) if "hosts" in play]
    remote = [pattern for pattern in hosts if pattern != "localhost"]

    assert not remote or "quorum.kube.cluster_hosts" in remote[0]
