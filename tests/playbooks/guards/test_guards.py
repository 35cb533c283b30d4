# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The guards in playbooks and roles. The real playbooks run on three control plane nodes and a worker.

A case in the YAML files has:

run              the playbook and its arguments
control_plane    the number of these nodes, if it is not three
workers          the number of these nodes, if it is not one
etcd             the number of hosts that are only etcd members, if the control plane does not run etcd
hooks            the keys of kube_hooks. Each is the step `hook NAME NODE`
answers          by a pattern for `HOST MODULE DETAILS`: fields of the result, or `fails`, `is down` or `is locked`
steps            all that disrupts or destroys, in its order, with its hosts; m1 is master-1
error            a part of the message, if the run must fail
goes_on_after    if present, each step fails in turn, and must stop the run unless it is listed here
golden           the file in golden/calls that has all calls of the run, with their options; see calls.py
quick            true for the few cases that `make test` runs
"""

from __future__ import annotations

import json
import subprocess
from pathlib import Path

import pytest
import yaml
from ansible_collections.quorum.kube.plugins.filter.internal.plain_kubeconfig import plain_kubeconfig
from ansible_collections.quorum.kube.tests.playbooks.guards.calls import describe_calls
from ansible_collections.quorum.kube.tests.playbooks.guards.golden import differences
from ansible_collections.quorum.kube.tests.playbooks.lying_host.answers import CA_HASH, ROOT, b64
from ansible_collections.quorum.kube.tests.playbooks.lying_host.controller import errors, run
from ansible_collections.quorum.kube.tests.playbooks.scale.cluster import create_project

MARKS = {"golden": pytest.mark.golden, "quick": pytest.mark.quick}
CASES = [
    pytest.param(case, id=f"{path.stem}: {name}", marks=[mark for key, mark in MARKS.items() if key in case])
    for path in sorted(Path(__file__).parent.glob("*.yml"))
    for name, case in yaml.load(path.read_bytes(), yaml.CSafeLoader).items()
]
HOOK = [{"ansible.builtin.command": "{{ kube_hook.name }} {{ kube_hook.node_name }}"}]


def write_cluster(project, control_plane, etcd, hooks=(), workers=1):
    variables = yaml.safe_load((project / "hosts.yml").read_bytes())["all"]["vars"]
    groups = {
        "kube_control_plane": {f"master-{n}": {"ansible_host": f"10.0.0.{n}"} for n in range(1, control_plane + 1)},
        "kube_node": {f"node-{n}": {"ansible_host": f"10.0.0.{10 - n}"} for n in range(1, workers + 1)},
    }
    if etcd:
        groups["etcd"] = {f"etcd-{n}": {"ansible_host": f"10.0.0.{4 + n}"} for n in range(1, etcd + 1)}
    if hooks:
        variables["kube_hooks"] = dict.fromkeys(hooks, "hooks/hook.yml")
        (project / "hooks").mkdir()
        (project / "hooks/hook.yml").write_text(json.dumps(HOOK))
    children = {group: {"hosts": hosts} for group, hosts in groups.items()}
    (project / "hosts.yml").write_text(json.dumps({"all": {"vars": variables, "children": children}}))
    (project / ".etcd-ca/example/cluster-id").write_text("1\n")
    (project / "done").mkdir()


@pytest.mark.parametrize("case", CASES)
def test_the_hosts_get_only_these_steps(controller, case):
    write_cluster(
        controller, case.get("control_plane", 3), case.get("etcd", 0), case.get("hooks", ()), case.get("workers", 1)
    )
    faults = {
        "answers": case.get("answers", {}),
        "each_step_fails": "goes_on_after" in case,
        "golden": "golden" in case,
    }

    process = run(controller, *f"quorum.kube.{case['run']}".split(), FAULTS=json.dumps(faults))[0]

    record = json.loads((controller / "record.json").read_text())
    assert {"steps": case["steps"], "goes_on_after": case.get("goes_on_after", [])} == record, errors(process)
    assert ("error" in case) == bool(process.returncode), errors(process)
    assert case.get("error", "") in errors(process)
    if "golden" in case:
        path, calls = f"calls/{case['golden']}.txt", json.loads((controller / "calls.json").read_text())
        assert not (diff := differences(path, {path: describe_calls(calls, controller)})), diff


def test_site_opens_ports_first_and_closes_them_last_if_only_a_worker_has_work(controller, tmp_path):
    write_cluster(controller, 3, 0)
    (create_project(tmp_path / "other", 4) / ".kube").rename(controller / ".kube")  # for its kubeconfig
    faults = json.dumps({"answers": {"node-1 survey firewall": {"changed": True}}, "each_step_fails": False})

    process = run(controller, "quorum.kube.site", "-ekube_firewall=manage", FAULTS=faults)[0]

    steps = [step for step in json.loads((controller / "record.json").read_text())["steps"] if "lock" not in step]
    assert ["n1 - firewall openings", "n1 - firewall exclusive openings"] == steps, errors(process)
    assert 0 == process.returncode, errors(process)


@pytest.mark.parametrize("arguments", ["add_node -ekube_add_node=node-1 --tags=firewall", "site"])
def test_the_first_worker_names_the_pods_that_need_the_only_node(controller, arguments):
    write_cluster(controller, 1, 0)
    owner = {"kind": "DaemonSet", "name": "ingress", "controller": True}
    metadata = {"name": "ingress-a", "namespace": "shop", "ownerReferences": [owner]}
    objects = [
        {"kind": "Node", "metadata": {"name": "master-1"}},
        {"kind": "Pod", "metadata": metadata, "spec": {"nodeName": "master-1", "containers": [{"name": "a"}]}},
    ]
    answers = {
        "node-1 host_info": {"roles": {"kubeadm": {"state": "clean"}}},
        "master-1 membership_info": {"snapshot": json.dumps(objects)},
    }
    faults = json.dumps({"answers": answers, "each_step_fails": False})

    process = run(controller, *f"quorum.kube.{arguments} --check".split(), FAULTS=faults)[0]

    assert "DaemonSet shop/ingress: ingress-a would not return to master-1" in process.stdout, errors(process)
    assert 0 == process.returncode, errors(process)


def test_a_control_plane_node_that_is_lost_after_the_survey_postpones_a_setting(controller, tmp_path):
    write_cluster(controller, 3, 0)
    (create_project(tmp_path / "other", 4) / ".kube").rename(controller / ".kube")  # for its kubeconfig
    answers = {
        "master-3 survey hosts_file": {"changed": True},
        "master-3 (hosts_file|ping)": "is down",
        ".* control_plane_settings_info": {"state": {"due": ["kube-apiserver"]}},
    }

    process = run(controller, "quorum.kube.site", FAULTS=json.dumps({"answers": answers, "each_step_fails": False}))[0]

    steps = json.loads((controller / "record.json").read_text())["steps"]
    assert [] == [step for step in steps if "control_plane_settings" in step]
    assert "master-3 is not checked" in process.stdout, errors(process)


def test_a_refusal_for_a_dead_host_points_to_no_other_task(controller):
    write_cluster(controller, 3, 0)
    faults = json.dumps({"answers": {"master-3 ": "is down"}, "each_step_fails": False})
    environment = {"FAULTS": faults, "ANSIBLE_STDOUT_CALLBACK": "quorum.kube.concise"}

    process = run(controller, "quorum.kube.maintenance", "--check", **environment)[0]

    assert process.stdout.endswith("; see the error above\n"), process.stdout


@pytest.mark.parametrize("arguments", ["reset", "remove_node -ekube_remove_node=node-1"], ids=["reset", "remove_node"])
def test_the_plan_of_a_removal_names_the_files_that_stay(controller, arguments):
    write_cluster(controller, 3, 0)
    answers = {"node-1 (cluster_identity|membership_info)": {"own_files": ["/var/lib/kubelet/config.json"]}}
    faults = json.dumps({"answers": answers, "each_step_fails": False})

    process = run(controller, *f"quorum.kube.{arguments} --check".split(), FAULTS=faults)[0]

    assert "the host's own files stay: /var/lib/kubelet/config.json\n" in process.stdout, errors(process)
    calls = json.loads((controller / "calls.json").read_text())
    assert "node-1" in [call["host"] for call in calls if call["options"].get("with_own_files")]


def test_site_ends_with_one_problem_for_a_worker_that_is_switched_off(controller, tmp_path):
    write_cluster(controller, 1, 0)
    (create_project(tmp_path / "other", 2) / ".kube").rename(controller / ".kube")  # for its kubeconfig
    faults = json.dumps({"answers": {"node-1 ": "is down"}, "each_step_fails": False})

    process = run(controller, "quorum.kube.site", FAULTS=faults, ANSIBLE_STDOUT_CALLBACK="quorum.kube.concise")[0]

    title, cause, *_advice, last = process.stdout.partition("\nonly ")[2].splitlines()
    assert "1 of 2 nodes have the changes of this run; down before it began: node-1" == title
    assert cause.startswith("  node-1 is unreachable: ")
    assert last.endswith("; see the error above")
    assert "Wait a minute" not in process.stdout
    assert 0 != process.returncode


@pytest.mark.parametrize(
    ("arguments", "fault", "expected"),
    [
        pytest.param([], {}, ["n1 - cluster_identity unmanaged"], id="complete"),
        pytest.param(["--skip-tags=hosts"], {}, [], id="with tags"),
        pytest.param([], {"node-1 (survey )?hosts_file": "fails"}, [], id="after a failure"),
    ],
)
def test_only_a_complete_site_records_a_takeover(controller, tmp_path, arguments, fault, expected):
    write_cluster(controller, 1, 0)
    (create_project(tmp_path / "other", 2) / ".kube").rename(controller / ".kube")  # for its kubeconfig
    identity = {"node_role": "worker node", "unmanaged": ["hosts", "ssh_trust"]}
    faults = json.dumps({"answers": {"node-1 host_info": {"identity": identity}, **fault}, "each_step_fails": False})

    process = run(controller, "quorum.kube.site", '-e{"kube_unmanaged": ["ssh_trust"]}', *arguments, FAULTS=faults)[0]

    steps = json.loads((controller / "record.json").read_text())["steps"]
    assert "site takes over these unmanaged parts:\n  hosts on node-1:" in process.stdout, errors(process)
    assert expected == [step for step in steps if "lock" not in step], errors(process)
    assert bool(fault) == bool(process.returncode), errors(process)


@pytest.mark.parametrize(
    "arguments",
    ["maintenance", "upgrade", "remove_node -ekube_remove_node=node-1", "site --skip-tags=kubeadm_kubeconfig"],
)
def test_a_plan_names_the_hooks_and_check_mode_runs_none(controller, arguments):
    write_cluster(controller, 3, 0, ["before_drain"])
    answers = {
        ".* nodes_info": {"due_hooks": {"master-2": "after_uncordon"}},
        "node-1 (survey )?kubelet_update": {"current": False, "pending": "rolling", "differences": [["a", "b"]]},
    }
    faults = json.dumps({"answers": answers, "each_step_fails": False})

    process = run(controller, *f"quorum.kube.{arguments} --check".split(), FAULTS=faults)[0]

    assert 0 == process.returncode, errors(process)
    assert f"  before_drain: {controller}/hooks/hook.yml" in process.stdout
    assert "master-2 continues with the hook after_uncordon" in process.stdout
    assert "Run the hook before_drain" not in process.stdout
    assert "Run the hook after_uncordon" not in process.stdout


def admin_kubeconfig(project, days):
    """Return a kubeconfig of the simulated cluster, whose client certificate lasts so many days."""
    ca = project / ".etcd-ca/example"
    argv = ["openssl", "req", "-x509", "-subj", "/CN=admin", "-key", ca / "ca.key", "-days", str(days)]
    user = {"client-certificate-data": b64(subprocess.check_output(argv)), "client-key-data": b64("key")}
    cluster = {"certificate-authority-data": b64((ca / "ca.crt").read_bytes())}
    text = json.dumps({"clusters": [{"name": "c", "cluster": cluster}], "users": [{"name": "u", "user": user}]})
    return plain_kubeconfig(text, "https://10.0.0.100:8443")


@pytest.mark.parametrize(("days", "expected"), [(1, "of the node"), (700, "saved")], ids=["outdated", "lasts longer"])
def test_certificates_replaces_only_an_outdated_kubeconfig_on_the_controller(controller, days, expected):
    write_cluster(controller, 3, 0)
    kubeconfigs = {"saved": admin_kubeconfig(controller, days), "of the node": admin_kubeconfig(controller, 365)}
    path = controller / ".kube/example.conf"
    path.parent.mkdir(exist_ok=True)
    path.write_text(kubeconfigs["saved"])
    answers = {
        ".* node_certificates_info": {"ca_cert_hash": CA_HASH},
        ".* slurp": {"content": b64(kubeconfigs["of the node"])},
    }
    faults = json.dumps({"answers": answers, "each_step_fails": False})

    process = run(controller, "quorum.kube.certificates", FAULTS=faults)[0]

    assert 0 == process.returncode, errors(process)
    assert kubeconfigs[expected] == path.read_text()


def test_the_example_asks_ceph_from_a_control_plane_node(controller):
    write_cluster(controller, 3, 0)
    hooks = {"kube_hooks": {"after_uncordon": str(ROOT / "examples/platform/hooks/wait-for-ceph.yml")}}
    faults = json.dumps({"answers": {".* hook": {"stdout": "HEALTH_OK"}}, "each_step_fails": False})

    process = run(controller, "quorum.kube.maintenance", "--limit=node-1", f"-e{json.dumps(hooks)}", FAULTS=faults)[0]

    steps = json.loads((controller / "record.json").read_text())["steps"]
    kubectl = "/usr/local/bin/kubectl --kubeconfig=/etc/kubernetes/admin.conf"
    assert 0 == process.returncode, errors(process)
    assert [f"m1 - hook {kubectl}"] == [step.partition(" --namespace")[0] for step in steps if "ceph health" in step]
