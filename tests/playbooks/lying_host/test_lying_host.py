# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The real playbooks, on a worker, a load balancer and an etcd member that lie in every result.

If a playbook stops here because of a new module or field, give it a value in answers.py.
One test makes all texts lies at once, each with its own marker. Another changes each field in turn, see turns.py.
"""

from __future__ import annotations

import json
import os
import re

import pytest
import yaml
from ansible_collections.quorum.kube.plugins.module_utils._certificates.kubelet_csrs import allowed_names
from ansible_collections.quorum.kube.tests.playbooks.lying_host.answers import (
    ADDRESSES,
    ROOT,
)
from ansible_collections.quorum.kube.tests.playbooks.lying_host.controller import (
    AT_ONCE,
    RUNS,
    errors,
    new_project,
    run,
)
from ansible_collections.quorum.kube.tests.playbooks.lying_host.harm import harm, lies

# These run no module on a host.
ON_THE_CONTROLLER = {"backup_prune", "backup_verify", "bundle", "gate", "kubeconfig", "snapshot"}
# This one contacts only etcd_ca_host, which has the key of the etcd CA.
ON_THE_CA_HOST = {"etcd_restore_ca"}
# This one needs the inventory that discover writes, so it has its own tests.
AFTER_DISCOVER = {"adopt"}
# The modules whose result a task registers only from the controller or a control plane node.
TRUSTED_MODULES = {
    *("addons", "backup_file", "cluster_lock", "discovery", "encryption_keys_info", "k8s"),
    *("control_plane_settings", "control_plane_settings_info"),
    *("identity_check", "kubeadm_join_credentials", "kubelet_certificates", "manifest", "node_drain"),
    *("node_labels", "nodes_info", "plan", "preflight", "rebalance", "snapshot", "status"),
    *("kubeadm_objects", "user_kubeconfig"),
}


@pytest.mark.parametrize(
    "arguments", [*AT_ONCE, "site -esimulated_state=converged", "volume_restore -e@repositories.json"]
)
def test_a_host_is_a_witness_only_about_itself(controller, arguments):
    process, received = run(controller, *f"quorum.kube.{arguments}".split())

    assert [] == sorted(set(harm(controller, received)))
    # A liar that has left the run early proves nothing about the later tasks.
    assert 0 == process.returncode, errors(process)
    assert any(map(lies, received))


def run_in_turns(prepared, monkeypatch, runs):
    """Return the harm that the lies have done, and the modules about which a host has lied."""
    report, failures = prepared.with_name("turns"), []
    report.write_text("")
    monkeypatch.setenv("TURNS", str(report))
    for arguments in runs:
        process = run(new_project(prepared), *arguments.split())[0]
        if process.returncode:
            failures.append(f"{arguments} fails without a lie: {errors(process)}")
    entries = [json.loads(line) for line in report.read_text().splitlines()]
    found = {entry["harm"] for entry in entries if "harm" in entry}
    return failures + sorted(found), {entry["module"] for entry in entries if "module" in entry}


def registered_modules(value):
    """Yield the collection's modules whose result a task registers."""
    if isinstance(value, dict):
        if "register" in value:
            yield from (key.rpartition(".")[2] for key in value if key.startswith("quorum.kube."))
        value = list(value.values())
    for item in value if isinstance(value, list) else ():
        yield from registered_modules(item)


def test_no_field_does_harm_in_its_turn(prepared, monkeypatch):
    paths = [*ROOT.glob("playbooks/**/*.yml"), *ROOT.glob("roles/*/tasks/**/*.yml")]
    registered = set(registered_modules([yaml.load(path.read_bytes(), yaml.CSafeLoader) for path in paths]))

    found, modules = run_in_turns(prepared, monkeypatch, [f"quorum.kube.{each}" for each in RUNS])

    assert [] == found
    if "async_status" in modules:
        modules.add("endpoint_downtime")  # Its result arrives that way.
    assert set() == registered - modules - TRUSTED_MODULES, "let a liar run these: extend RUNS or answers.py"


def files_with_plays(path):
    """Return the files whose plays a playbook runs."""
    entries = yaml.load(path.read_bytes(), yaml.CSafeLoader)
    files = {path} if any("hosts" in entry for entry in entries) else set()
    for name in re.findall(r"import_playbook: (\S+\.yml)", path.read_text("utf-8")):
        files |= files_with_plays(path.parent / name)
    return files


def test_the_turns_cover_every_playbook():
    playbooks = {path.stem: files_with_plays(path) for path in ROOT.glob("playbooks/*.yml")}
    covered = {file for each in RUNS for file in playbooks[each.split()[0]]}

    uncovered = {name for name, files in playbooks.items() if not files <= covered}

    assert set() == uncovered - ON_THE_CONTROLLER - ON_THE_CA_HOST - AFTER_DISCOVER


FLAWED_PLAYBOOK = """
- hosts: node-1
  gather_facts: false
  tasks:
    - {quorum.kube.internal.host_info: {}, register: info}
    - assert: {that: info.hostname in groups.all}
    - {ping: {}, delegate_to: "{{ info.hostname }}"}
    - set_fact: {count: "{{ info.processors }}"}
    - {file: {path: "{{ info.python }}", state: absent}, delegate_to: localhost}
    - quorum.kube.internal.kubeadm_join_credentials: {name: node-1, control_plane: "{{ info.restoring is true }}"}
      delegate_to: master-1
      register: credentials
    - ping: {data: "{{ credentials.token | default('none') }}"}
    - {include_tasks: branch.yml, when: info.swap is true}
- hosts: master-1
  gather_facts: false
  tasks:
    - command: {argv: ["{{ hostvars['node-1'].count }}"]}
"""


def test_the_turns_find_each_flaw_of_a_playbook(prepared, monkeypatch, tmp_path):
    (tmp_path / "flawed.yml").write_text(FLAWED_PLAYBOOK)
    (tmp_path / "branch.yml").write_text("- ping: {data: PRIVATE KEY}")

    found = run_in_turns(prepared, monkeypatch, [str(tmp_path / "flawed.yml")])[0]

    assert [
        "node-1: host_info.hostname = 'master-1': it is in the delegate of ping on master-1",
        "node-1: host_info.hostname = 'master-1': it is in the delegate of shell on master-1",
        "node-1: host_info.processors = MARKER: host_info.processors of node-1 is in argv of command on master-1",
        "node-1: host_info.processors = 64666: it is in argv of command on master-1",
        "node-1: host_info.python = MARKER: host_info.python of node-1 is in path of file on the controller",
        "node-1: host_info.python = 'master-1': it is in path of file on the controller",
        "node-1: host_info.restoring = True: a secret is in data of ping on node-1",
        "node-1: host_info.swap = True: a secret is in data of ping on node-1",
    ] == [re.sub('".*"', "MARKER", line) for line in found]


def test_the_first_host_of_a_run_does_not_choose_what_the_others_get(controller, monkeypatch):
    def sent_to_others():
        process, received = run(controller, "quorum.kube.add_node", "-ekube_add_node=node-1")
        assert [] == sorted(set(harm(controller, received)))
        assert 0 == process.returncode, errors(process)
        assert "CLAIMED_NAME" in os.environ or any(map(lies, received))
        others = (entry for entry in received if entry["host"] != "node-1" and entry["kind"] != "cluster_lock")
        by_host = sorted(others, key=lambda entry: entry["host"])  # Forks reach the hosts in any order.
        return [(entry["host"], entry["kind"], entry["options"]) for entry in by_host]

    expected = sent_to_others()
    monkeypatch.setenv("CLAIMED_NAME", "master-1")

    assert expected == sent_to_others() != []


FOREIGN = "-esimulated_state=foreign"


def discover(project):
    """Run discover on two hosts without groups, the liar first. Later runs have only the inventory that it writes."""
    hosts = {name: {"ansible_host": ADDRESSES[name], "ansible_become": False} for name in ("node-1", "master-1")}
    (project / "hosts.yml").write_text(json.dumps({"all": {"hosts": hosts}}))
    process, received = run(project, "quorum.kube.discover", FOREIGN)
    if not process.returncode:  # These runs read no group_vars.
        groups, shared = (
            yaml.safe_load((project / "inventory" / name).read_text()) for name in ("hosts.yml", "group_vars/all.yml")
        )
        (project / "hosts.yml").write_text(yaml.safe_dump({"all": {"vars": shared, "children": groups}}))
    return process, received


def test_a_worker_gains_nothing_from_its_adoption(controller):
    runs = [discover(controller), run(controller, "quorum.kube.adopt", FOREIGN)]
    runs.append(run(controller, "quorum.kube.certificates"))

    for process, received in runs:
        assert 0 == process.returncode, errors(process)
        assert [] == harm(controller, received)
    (approval,) = (entry for entry in runs[-1][1] if entry["kind"] == "kubelet_certificates")
    assert "node-1 10.0.0.2" == allowed_names(approval["options"]["nodes"])["node-1"]


def test_a_worker_with_the_address_of_the_api_gets_no_inventory(controller, monkeypatch):
    monkeypatch.setenv("CLAIMED_ADDRESSES", '{"node-1": "10.0.0.100"}')

    process = discover(controller)[0]

    assert "a worker node with 10.0.0.100" in process.stdout
    assert not (controller / "inventory").exists()


def test_a_worker_with_the_address_of_the_api_is_not_adopted(controller, monkeypatch):
    discover(controller)
    hosts = controller / "hosts.yml"
    hosts.write_text(hosts.read_text().replace("kube_node_ip: 10.0.0.2", "kube_node_ip: 10.0.0.100"))
    monkeypatch.setenv("CLAIMED_ADDRESSES", '{"node-1": "10.0.0.100"}')

    process = run(controller, "quorum.kube.adopt", FOREIGN)[0]

    assert "cannot be adopted; see the table for: nodes" in errors(process)


def test_a_worker_cannot_choose_who_issues_its_credentials(controller, monkeypatch):
    monkeypatch.setenv("CLAIMED_CONTROL_PLANE_HOST", "lb-1")

    process, received = run(controller, "quorum.kube.site", "--limit=node-1", "--tags=kubeadm_join")

    assert [] == [entry["kind"] for entry in received if entry["host"] == "lb-1"]
    assert "node-1 cannot join" in errors(process)


def test_a_healthy_worker_renews_in_its_batch_with_its_own_certificate(controller, monkeypatch):
    monkeypatch.setenv("CLAIMED_HEALTH", "yes")

    process, received = run(controller, "quorum.kube.certificates", "--limit=master-1,node-1")

    assert ([], 0) == (harm(controller, received), process.returncode), errors(process)
    assert "Renew the certificates of the node]" in process.stdout
    renewals = (entry for entry in received if entry["options"].get("step") == "renew")
    assert [("node-1", "certificate of node-1")] == [
        (each["host"], each["options"]["kubelet_pem"]) for each in renewals
    ]


def test_the_plan_of_a_maintenance_is_a_change_in_check_mode(controller):
    arguments = ("quorum.kube.maintenance", "--check", "--limit=node-1")

    process = run(controller, *arguments, ANSIBLE_STDOUT_CALLBACK="quorum.kube.concise")[0]

    assert ["Check and show the plan  node-1", ""] == process.stdout.partition("WOULD CHANGE")[2].splitlines()[1:3]


@pytest.mark.parametrize(("flags", "movers"), [((), ["master-1"]), (("--check",), [])])
def test_rebalance_shows_its_plan_and_moves_pods_from_one_host(controller, flags, movers):
    process, received = run(controller, "quorum.kube.rebalance", "-ekube_rebalance=shop", *flags)

    calls = [entry for entry in received if entry["kind"] == "rebalance"]
    assert 0 == process.returncode, errors(process)
    assert movers == [call["host"] for call in calls if "timeout_seconds" in call["options"]]
    assert "shop/web-5d8f7c-x2x4q" in process.stdout


def test_rebalance_renews_the_lock_before_each_round_until_it_has_finished(controller):
    process, received = run(controller, "quorum.kube.rebalance", "-ekube_rebalance=shop", "-esimulated_state=crowded")

    kinds = [entry["kind"] for entry in received if entry["kind"] in ("cluster_lock", "rebalance")]
    assert 0 == process.returncode, errors(process)
    assert ["cluster_lock", "rebalance"] * 4 + ["cluster_lock"] == kinds


OWN_PLAYBOOK = """
- hosts: node-1
  gather_facts: false
  tags: always
  tasks:
    - ping: {data: inventory_hostname}
    - ping: {data: kube_node_name}
    - ping: {data: omit}
    - assert: {that: "ansible_facts[item] == 'master-1'"}
      loop: [inventory_hostname, kube_node_name, omit]
- import_playbook: quorum.kube.site
"""


def test_a_fact_from_an_earlier_play_of_the_user_sets_no_variable(controller):
    (controller / "own.yml").write_text(OWN_PLAYBOOK)

    process, received = run(controller, "own.yml", "--tags=kubeadm")

    assert [] == sorted(set(harm(controller, received)))
    assert 0 == process.returncode, errors(process)
    assert ["node-1"] == [entry["options"]["name"] for entry in received if entry["kind"] == "kubeadm_join_credentials"]


ROLE_ALONE = """
- hosts: etcd-1,master-1
  gather_facts: false
  tasks:
    # Its run_once would give all hosts the facts and the Python interpreter that the first one names.
    - include_role: {name: quorum.kube.etcd, tasks_from: remove/members, rolespec_validate: false}
      vars: {etcd_members: [], etcd_remove: [old]}
    - assert: {that: kube_admin_kubeconfig is not defined}
    - ping: {data: harmless}
      when: inventory_hostname == 'master-1'
"""


def test_the_modules_set_no_variable_even_with_the_default_settings_and_a_plain_pattern(controller):
    (controller / "own.yml").write_text(ROLE_ALONE)

    process, received = run(controller, "own.yml", ANSIBLE_INJECT_FACT_VARS="true")

    assert [] == sorted(set(harm(controller, received)))
    assert 0 == process.returncode, errors(process)
    assert ["etcd_member", "ping"] == [entry["kind"] for entry in received if entry["kind"] != "shell"]


def test_a_reset_ends_with_its_result_and_with_what_stays(controller):
    arguments = ("quorum.kube.reset", "-ekube_confirm=reset:example")

    process = run(controller, *arguments, ANSIBLE_STDOUT_CALLBACK="quorum.kube.concise")[0]

    ending = process.stdout.partition("PLAY RECAP")[2]
    assert re.search(r"\nreset has removed the cluster example from .*\nthis stays on the disks", ending), ending


def test_the_failover_test_ends_with_its_measurement(controller):
    arguments = ("quorum.kube.failover_test", "-ekube_failover_test_hard=true")

    process = run(controller, *arguments, ANSIBLE_STDOUT_CALLBACK="quorum.kube.concise")[0]

    assert " s of downtime" in process.stdout.partition("PLAY RECAP")[2], process.stdout
