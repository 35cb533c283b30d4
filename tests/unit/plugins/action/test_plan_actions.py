# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The actions `plan` and `survey`: which results of the hosts reach a plan, and when it stops the playbook."""

from __future__ import annotations

import json
from types import SimpleNamespace

import pytest
from ansible import context
from ansible.errors import AnsibleConnectionFailure, AnsibleError
from ansible.playbook.task import Task
from ansible.utils.context_objects import CLIArgs
from ansible.utils.display import Display
from ansible_collections.quorum.kube.plugins.action.internal import plan, survey
from ansible_collections.quorum.kube.plugins.module_utils._drain.drain import CORDON_ANNOTATION
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._cluster.certificates import test_plan as renewals
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._cluster.nodes import test_first_taint as taints
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._cluster.nodes import test_node_plans as nodes
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._cluster.upgrade import (
    test_upgrade_plan as upgrades,
)
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_host import error


def plan_nodes(controller, operation, hosts=tuple(nodes.ADDRESSES), check_mode=False, **variables):
    task_vars = {
        "hostvars": nodes.hostvars(**variables),
        "groups": nodes.GROUPS,
        "ansible_play_hosts_all": list(hosts),
        "probes": {"results": nodes.probes()},
    }
    return controller.run(plan, task_vars, operation=operation, results="probes", check_mode=check_mode)


@pytest.mark.parametrize("check_mode", [False, True])
def test_a_removal_needs_all_hosts_and_its_plan_is_a_change_only_in_check_mode(controller, check_mode):
    result = plan_nodes(controller, "remove_node", check_mode=check_mode, kube_remove_node="n2")
    limited = plan_nodes(controller, "remove_node", ["m1", "m2", "m3", "n2"], check_mode, kube_remove_node="n2")

    assert (check_mode, ["m1", "m2", "m3", "n1"]) == (result["changed"], result["staying_nodes"])
    assert "--limit: it excludes hosts" == error(limited)


@pytest.mark.parametrize(
    ("variables", "expected"),
    [
        ({}, "n1: unreachable, or a task has failed"),
        ({"__updates": {"msg": "apt is locked"}}, "n1: apt is locked"),
        ({"__updates": {"packages": [], "reboot_required": False}}, []),
        ({"__updates": {"packages": [], "reboot_required": True}}, ["n1"]),
        ({"__updates": {"packages": [], "reboot_required": False}, "container_runtime_pending": True}, ["n1"]),
    ],
)
def test_a_maintenance_does_not_take_a_host_without_a_result_for_up_to_date(controller, variables, expected):
    result = plan_nodes(controller, "maintenance", ["n1"], check_mode=True, **variables)

    assert expected == (error(result) or result["hosts"])
    assert (expected == ["n1"]) == result.get("changed", False)


@pytest.mark.parametrize(
    ("ahead", "expected"), [(0, ""), (999, "m1: its clock differs from the controller's by 999 s")]
)
def test_a_renewal_shows_its_plan_and_stops_at_a_problem(controller, ahead, expected):
    variables = {
        "hostvars": {"m1": {"state": {**renewals.state(due=["a"], ahead=ahead), "certificates": []}}, "m2": {}},
        "ansible_play_hosts_all": ["m1", "m2"],
        "ansible_play_hosts": ["m1"],
        "__topology": {**renewals.TOPOLOGY, "certificate_renew_before_days": 30, "kubeconfig": "/nope"},
    }

    assert expected == error(controller.run(plan, variables, operation="certificates", results="state", quiet=True))
    assert ["plan:", "  m1: renew a"] == controller.lines[-2:]


@pytest.mark.parametrize(
    ("options", "verbosity", "expected"),
    [
        pytest.param({}, 0, ["/due.crt"], id="a renewal"),
        pytest.param({"check_mode": True}, 0, ["/due.crt", "/fresh.crt"], id="--check"),
        pytest.param({}, 1, ["/due.crt", "/fresh.crt"], id="-v"),
        pytest.param({"quiet": True, "check_mode": True}, 0, ["/due.crt"], id="site --check"),
    ],
)
def test_a_run_lists_only_the_certificates_that_are_due(controller, monkeypatch, options, verbosity, expected):
    monkeypatch.setattr(Display(), "verbosity", verbosity)
    seconds = {"/due.crt": 60, "/fresh.crt": 10**8}
    files = [{"path": path, "seconds_left": left, "lifetime_seconds": 10**8} for path, left in seconds.items()]
    variables = {
        "hostvars": {"m1": {"state": {**renewals.state(due=["/due.crt"]), "certificates": files}}},
        **dict.fromkeys(("ansible_play_hosts", "ansible_play_hosts_all"), ("m1",)),
        "__topology": {**renewals.TOPOLOGY, "certificate_renew_before_days": 30, "kubeconfig": "/nope"},
    }

    controller.run(plan, variables, operation="certificates", results="state", **options)

    assert expected == [line.split()[1] for line in controller.lines if line.startswith("  m1  ")]


def plan_upgrade(controller, objects=(), inventory=(), **results):
    """The first host of the play is a worker node, and m1 returns the objects of the cluster."""
    context = upgrades.cluster("1.33.9", objects=objects)
    settings = {"kube_version": "1.33.9", "kube_ha_address": "10.0.0.100", "kube_ha_name": "api.example.com"}
    settings.update(inventory)
    hostvars = {
        name: {**settings, "ansible_host": address, "info": {"node": context.nodes[name]._asdict()}}
        for name, address in upgrades.ADDRESSES.items()
    }
    by_name = {item["metadata"]["name"]: item for item in context.objects}
    hostvars["m1"]["info"]["objects"], hostvars["m2"]["__upgrade_etcd"] = json.dumps([*by_name.values()]), context.etcd
    for name, result in results.items():
        hostvars[name]["info"].update(result)
    groups = {"all": list(hostvars), "kube_control_plane": upgrades.CONTROL_PLANE, "kube_node": upgrades.WORKERS}
    variables = {"hostvars": hostvars, "groups": groups, "ansible_play_hosts_all": list(reversed(hostvars))}
    return controller.run(plan, variables, operation="upgrade", results="info")


@pytest.mark.parametrize(
    "inventory", [{}, {"kube_mirrors": "daocloud"}, {"kube_image_digests": {"r.test/a:1": f"sha256:{'0' * 64}"}}]
)
def test_an_upgrade_warns_that_no_pin_applies_to_a_node_outside_the_run(controller, inventory):
    status = {"nodeInfo": {"kubeletVersion": "v1.33.4"}}

    plan_upgrade(controller, [{"kind": "Node", "metadata": {"name": "other"}, "spec": {}, "status": status}], inventory)

    assert bool(inventory) == ("kube_image_digests" in "".join(controller.lines))


def test_a_worker_node_cannot_forge_the_configuration_of_an_upgrade(controller):
    forged = {"objects": json.dumps([upgrades.kubeadm_config(imageRepository="evil")])}

    result = plan_upgrade(controller, [upgrades.kubeadm_config(imageRepository="own")], n1=forged)

    assert {"imageRepository": "own"} == result["cluster_configuration"]


@pytest.mark.parametrize(
    ("result", "is_refused"),
    [
        pytest.param({"msg": "no route"}, True, id="a failed host"),
        pytest.param({"msg": "the condition is false", "skipped": True}, False, id="a skipped task"),
        pytest.param({"node": upgrades.node(stray_manifests={"a.yaml": ""})._asdict()}, False, id="a warning"),
    ],
)
def test_only_an_error_stops_an_upgrade(controller, result, is_refused):
    assert is_refused == plan_upgrade(controller, n1=result).get("failed", False)


def test_an_upgrade_lifts_only_its_own_cordons_on_its_own_nodes(controller):
    objects = [
        {"kind": "Node", "metadata": {"name": name, "annotations": {CORDON_ANNOTATION: ""}}, "status": upgrades.READY}
        | {"spec": {"unschedulable": True}}
        for name in ("n2", "other")
    ]

    assert ["n2"] == plan_upgrade(controller, objects)["cordoned"]


@pytest.fixture
def run_survey(controller, monkeypatch, tmp_path):
    """Return a function that surveys a role with one task, in a run with --check."""
    monkeypatch.setattr(Task, "get_variable_manager", lambda _task: SimpleNamespace(extra_vars={}))

    def run(task, host_variables=(), **part):
        for name, text in (("defaults", "{}"), ("tasks", f"- {{name: task, register: state, {task}}}")):
            (tmp_path / name).mkdir(exist_ok=True)
            (tmp_path / name / "main.yml").write_text(text)
        variables = {"hostvars": {"m1": dict(host_variables)}, "ansible_check_mode": True, **dict(host_variables)}
        return controller.run(survey, variables, parts=[{"name": "part", "role": str(tmp_path), **part}])

    return run


WRITE = "quorum.kube.internal.config_files: {files: []}"


def test_a_survey_runs_an_action_only_in_check_mode(run_survey, tmp_path):
    result = run_survey(f"quorum.kube.internal.git_ignore: {{paths: ['{tmp_path}/key']}}", hands_on=["state"])

    assert ({"part": "task"}, True) == (result["work"], result["registered"]["state"]["changed"])
    assert not (tmp_path / ".gitignore").exists()


@pytest.mark.parametrize(
    ("keywords", "part", "work"),
    [
        pytest.param("when: not ansible_check_mode", {}, "task", id="it takes the course of a real run"),
        pytest.param("when: true", {"applies": False}, "", id="the part does not apply"),
        pytest.param("vars: {own: 1}", {}, "task (both the role and the host set own)", id="an ambiguous variable"),
    ],
)
def test_the_work_that_a_survey_finds(controller, run_survey, keywords, part, work):
    controller.replies = [{"results": [{"changed": True}]}]

    result = run_survey(f"{WRITE}, {keywords}", {"own": 2}, **part)

    assert ({"part": work}, {}) == (result["work"], result["registered"])


def test_a_survey_that_is_off_or_fails_does_not_report_that_there_is_no_work(controller, run_survey):
    controller.replies = [AnsibleError("wrong password"), AnsibleConnectionFailure("no route")]

    assert {"changed": False, "why_off": "kube_survey is false"} == run_survey(WRITE, {"kube_survey": False})
    assert {"failed": True, "msg": "wrong password"} == run_survey(WRITE)
    with pytest.raises(AnsibleConnectionFailure):
        run_survey(WRITE)


def test_a_survey_runs_each_call_where_its_task_would(controller, run_survey, tmp_path):
    (tmp_path / "key").write_text("a")
    read = f"ansible.builtin.slurp: {{src: '{tmp_path}/key'}}, delegate_to: localhost"

    result = run_survey(read, hands_on=["state"])

    assert ({"part": ""}, "YQ==", []) == (result["work"], result["registered"]["state"]["content"], controller.sent)


@pytest.mark.parametrize("reply", [{"changed": False}, {"failed": True}], ids=str)
def test_a_survey_gets_the_keys_of_etcd_in_its_batch_and_lets_the_action_decide(controller, run_survey, reply):
    controller.replies = [{"results": [reply]}]
    options = "{ca_cert: /missing/ca.crt, ca_key_content: s3cr3t, directory: /pki}"

    result = run_survey(f"quorum.kube.internal.etcd_certificates: {options}")

    assert {"part": "task"} == result["work"]
    assert "internal.etcd_key_files" in str(controller.sent)
    assert "s3cr3t" not in str(controller.sent)


def test_a_module_that_reports_no_change_on_the_host_is_no_work(controller, run_survey):
    controller.replies = [{"results": [{"changed": False}]}]

    assert ({"part": ""}, 1) == (run_survey(WRITE)["work"], len(controller.sent))


@pytest.mark.parametrize(
    ("work", "differences", "has_work"), [("", [], False), ("", [["a", "b"]], True), ("Authorize", [], True)]
)
def test_a_site_is_verified_if_a_role_has_work_or_anything_differs(controller, work, differences, has_work):
    registered = {"ssh_trust_key_state": {"identity": {"port": 22}}}
    variables = {
        "hostvars": {
            "m1": {"survey": {"work": {"ssh_trust": work}, "differences": differences, "registered": registered}}
        },
        "ansible_play_hosts": ["m1"],
        "ansible_play_hosts_all": ["m1"],
        "__parts": [{"name": "ssh_trust"}],
        "__topology": {"control_plane": ["m1"], "hooks": {}, "unmanaged": []},
        "__run": {"unmanaged_records": {}},
        "ssh_trust_identities": {"m1": {"name": "m1", "public_keys": [], "host_keys": [], "port": 22}},
    }

    assert has_work == controller.run(plan, variables, operation="site", results="survey")["has_work"]


@pytest.mark.parametrize(("control_plane", "creates_cluster"), [(["m1"], True), (["m1", "m2"], False)])
def test_site_creates_the_cluster_if_all_control_plane_nodes_are_new(controller, control_plane, creates_cluster):
    hosts = {"control_plane": control_plane, "by_name": {"m1": {"groups": ["kube_control_plane"]}}}
    variables = {
        "hostvars": {"m1": {"survey": {"skipped": True}, "__preflight_probe": {"identity": {}}}},
        "groups": {"all": ["m1"], "kube_control_plane": ["m1"]},
        **dict.fromkeys(("ansible_play_hosts", "ansible_play_hosts_all"), ("m1",)),
        "__parts": [],
        "__topology": {**hosts, "hooks": {}, "unmanaged": []},
        "__run": {"unmanaged_records": {}},
        "ssh_trust_identities": {},
    }

    assert creates_cluster == controller.run(plan, variables, operation="site", results="survey")["creates_cluster"]


def rescue_result(name, **renewal):
    node = {"certificates": [], "node_name": name, "is_control_plane": name == "m1", "validity_days": 365.0}
    return {**renewals.state(**renewal), **node, "algorithm": "RSA-2048", "previous_algorithm": "RSA-2048"}


def plan_rescue(controller, confirm="certificates:kubernetes", hosts=("m1", "n1"), check_mode=False, **results):
    results = {"m1": rescue_result("m1", due=["a"], expired=True), "n1": rescue_result("node-1"), **results}
    variables = {
        "hostvars": {name: {"info": result, "kube_confirm": confirm} for name, result in results.items()},
        "groups": {"kube_control_plane": ["m1"], "kube_node": ["n1"]},
        "ansible_play_hosts_all": list(hosts),
        "ansible_check_mode": check_mode,
        "ansible_inventory_sources": ["/my hosts"],
    }
    return controller.run(plan, variables, operation="rescue", results="info")


def test_a_rescue_needs_no_variable_but_its_confirmation(controller):
    result = plan_rescue(controller)

    assert ["issue m1", "renew m1"] == ["{step} {host}".format(**step) for step in result["steps"]]
    assert ["m1", "node-1"] == result["nodes"]


@pytest.mark.parametrize(("previous", "change"), [("RSA-2048", ""), ("RSA-4096", " instead of RSA-4096")])
def test_the_plan_of_a_rescue_describes_the_new_certificates(controller, previous, change):
    plan_rescue(controller, m1={**rescue_result("m1", due=["a"]), "previous_algorithm": previous})

    assert f"The new certificates from m1 last 365 days, and have RSA-2048 keys{change}." in controller.lines
    assert "set certificateValidityPeriod" in "".join(controller.lines)


@pytest.mark.parametrize("confirm", ["", "yes", "kubernetes", "reset:kubernetes", "certificates:other"])
def test_an_unconfirmed_rescue_names_the_command(controller, confirm):
    assert plan_rescue(controller, confirm)["msg"].endswith(
        "run: ansible-playbook '--inventory=/my hosts' quorum.kube.certificates -e kube_confirm=certificates:kubernetes"
    )


def test_the_command_of_a_rescue_logs_in_as_this_run_did(controller, monkeypatch):
    arguments = {"remote_user": "ubuntu", "private_key_file": "/key", "become_ask_pass": True}
    monkeypatch.setattr(context, "CLIARGS", CLIArgs(arguments))

    assert " -u ubuntu --private-key /key -K quorum.kube.certificates " in plan_rescue(controller, "")["msg"]


@pytest.mark.parametrize("options", [{"check_mode": True}, {"m1": rescue_result("m1")}], ids=["check mode", "no work"])
def test_a_rescue_that_changes_nothing_needs_no_confirmation(controller, options):
    assert "" == error(plan_rescue(controller, "", **options))


@pytest.mark.parametrize(
    ("options", "expected"),
    [
        ({"hosts": ["n1"]}, "--limit: it excludes the control plane"),
        ({"n1": {"unreachable": True, "msg": "timeout"}}, "n1: timeout"),
        ({"n1": rescue_result("m1")}, "n1: it has an API server"),
        ({"m1": rescue_result("other")}, "m1: it has no API server from kubeadm"),
        ({"n1": rescue_result("n1", problems=[{"place": "a", "found": "b", "expected": "c"}])}, "n1: a: b"),
        ({"n1": rescue_result("n1", due=["a"], ahead=900)}, "n1: its clock differs from the controller's by 900 s"),
    ],
)
def test_a_rescue_does_not_start_with_a_problem(controller, options, expected):
    assert expected == error(plan_rescue(controller, **options))


@pytest.mark.parametrize(
    ("result", "harmless", "expected"),
    [
        pytest.param({"changed": True}, True, True, id="work of a harmless part"),
        pytest.param({"changed": True}, False, False, id="work of another part"),
        pytest.param({"differences": [["a", "b"]]}, False, False, id="a difference that a later play resolves"),
    ],
)
def test_a_survey_is_harmless_only_if_all_other_parts_are_current(controller, run_survey, result, harmless, expected):
    controller.replies = [{"results": [result]}]

    assert expected == run_survey(WRITE, harmless=harmless)["is_harmless"]


HARMLESS = {"work": {}, "is_harmless": True}
EDIT = {"text": "etcd_version 3.6.1 → 3.6.2", "cost": "restarts etcd", "kind": "restart", "hosts": ["m1"]}


@pytest.mark.parametrize(
    ("other", "more", "expected"),
    [
        pytest.param(HARMLESS, {}, True, id="harmless on all hosts"),
        pytest.param({**HARMLESS, "is_harmless": False}, {}, False, id="other work on one host"),
        pytest.param({"failed": True}, {}, False, id="a host without a survey"),
        pytest.param(HARMLESS, {"__preflight": {"edits": [EDIT]}}, False, id="an edit that preflight has found"),
        pytest.param(HARMLESS, {"__run": {"unmanaged_records": {"m1": []}}}, False, id="a takeover"),
    ],
)
def test_a_site_is_harmless_only_if_all_its_changes_are_known_to_be(controller, other, more, expected):
    variables = {
        "hostvars": {"m1": {"survey": HARMLESS}, "n1": {"survey": other}},
        "ansible_play_hosts": ["m1", "n1"],
        "ansible_play_hosts_all": ["m1", "n1"],
        "__parts": [],
        "__topology": {"control_plane": ["m1"], "hooks": {}, "unmanaged": ["ssh_trust"]},
        "__run": {"unmanaged_records": {}},
        "ssh_trust_identities": {},
        **more,
    }

    assert expected == controller.run(plan, variables, operation="site", results="survey")["is_harmless"]


def growing(workers=("vm-2",), excluded=(), **settings):
    """vm-2 is blank, and joins the cluster of vm-1."""
    names = list(dict.fromkeys(["vm-1", *workers]))
    settings = {"kube_add_node": "vm-2", "survey": {"skipped": True}, **settings}
    hostvars = {name: {**settings, "ansible_host": f"10.0.0.{name[-1]}"} for name in names}
    hostvars["vm-2"]["__preflight_probe"] = {"identity": {}}
    hosts = {"control_plane": ["vm-1"], "by_name": {"vm-2": {"groups": ["kube_node"]}}}
    return {
        "hostvars": hostvars,
        "groups": {"all": names, "kube_control_plane": ["vm-1"], "kube_node": list(workers)},
        **dict.fromkeys(("ansible_play_hosts", "ansible_play_hosts_all"), tuple(sorted({*names} - {*excluded}))),
        "__parts": [],
        "__topology": {**hosts, "hooks": {}, "unmanaged": []},
        "__run": {"unmanaged_records": {}},
        "ssh_trust_identities": {},
    }


@pytest.mark.parametrize("operation", ["add_node", "site"])
def test_the_plan_for_the_first_worker_has_the_taint_of_the_only_node(controller, operation):
    assert "vm-1" == controller.run(plan, growing(), operation=operation, results="survey")["tainted"]


@pytest.mark.parametrize(
    "inventory",
    [
        {"workers": ["vm-1", "vm-2"]},
        {"workers": ["vm-2", "vm-3"]},
        {"kube_control_plane_schedulable": True},
        {"kube_control_plane_schedulable": False},
        {"excluded": ["vm-1"]},
    ],
    ids=str,
)
def test_a_plan_names_no_taint_that_stays_as_it_is(controller, inventory):
    assert "" == controller.run(plan, growing(**inventory), operation="site", results="survey")["tainted"]


@pytest.mark.parametrize("earlier_plan", ["__addition", "__site"])
def test_the_plan_of_a_forced_taint_names_the_pods_and_warns(controller, earlier_plan):
    probes = {"results": taints.probes(taints.DATABASE)}
    variables = {**growing(kube_drain_force=True), earlier_plan: {"tainted": "vm-1"}, "probes": probes}

    controller.run(plan, variables, operation="taint", results="probes")

    assert [taints.TAINT, taints.STUCK_DATABASE] == controller.lines
    assert [
        (
            "with the control plane taint, vm-1 takes no new pod of StatefulSet default/db; "
            "to keep it for your pods, add it to kube_node, and run site"
        )
    ] == controller.warnings


def end_of_reset(controller, tags=("all",), done=("m1", "n1"), **settings):
    variables = {
        "hostvars": {"m1": settings, "n1": settings},
        "groups": {"kube_control_plane": ["m1"], "kube_node": ["n1"]},
        "ansible_play_hosts": list(done),
        "ansible_play_hosts_all": ["m1", "n1"],
        "ansible_run_tags": list(tags),
        "ansible_skip_tags": [],
        "__run": {"expected": {"name": "example"}, "last_keys": ["m1"]},
    }
    controller.run(plan, variables, operation="was_reset")
    return controller.lines


def test_a_reset_says_what_stays_on_the_disks(controller):
    assert [
        "reset has removed the cluster example from m1, n1",
        "this stays on the disks, so erase them before you give a host away; see docs/nodes.md:",
        "  m1: any old data and snapshots of etcd, with all Secrets (/var/lib/etcd.*, /var/backups/etcd)",
        "  m1: the key of the cluster CA, and those of the Secrets (/var/backups/quorum.kube)",
        "  m1: any audit log of the API server (/var/log/kube-audit)",
        "  m1, n1: any local-path volumes (/opt/local-path-provisioner, or local-path in kube_data_dir)",
        "  m1, n1: any certificates and keys of your sites (/var/lib/traefik-acme)",
        "  m1, n1: the container images, unless you add -e kube_reset_images=true",
        "until the next boot, IP forwarding and the other kernel settings stay on m1, n1",
    ] == end_of_reset(controller)


def test_a_reset_of_some_parts_names_them(controller):
    assert ["reset has removed haproxy from m1, n1"] == end_of_reset(controller, ["haproxy"])


def test_a_reset_claims_nothing_about_a_host_that_has_failed(controller):
    assert [
        "reset has removed the cluster example from n1",
        "not reset: m1; correct the error, and repeat the run",
        "this stays on the disks, so erase them before you give a host away; see docs/nodes.md:",
        "  n1: any local-path volumes (/opt/local-path-provisioner, or local-path in kube_data_dir)",
        "  n1: any certificates and keys of your sites (/var/lib/traefik-acme)",
        "until the next boot, IP forwarding and the other kernel settings stay on n1",
    ] == end_of_reset(controller, done=["n1"], kube_reset_images="true")
