# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What playbooks compute themselves, through the real template engine."""

from __future__ import annotations

import os
import re
import subprocess
import sys
from collections import Counter
from itertools import product
from pathlib import Path

import pytest
import yaml
from ansible.parsing.dataloader import DataLoader
from ansible.playbook import Playbook
from ansible.template import Templar, trust_as_template
from ansible.vars.manager import VariableManager
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.variables.definitions import VARIABLES

PLAYBOOKS = Path(__file__).resolve().parents[2] / "playbooks"
IMPORT = "ansible.builtin.import_playbook"


def plays(name):
    """Return the plays that the file itself has."""
    return [entry for entry in entries(name) if IMPORT not in entry]


def entries(name):
    return yaml.safe_load((PLAYBOOKS / f"{name}.yml").read_text(encoding="utf-8"))


def imports(path, outer=()):
    """Yield each file that a playbook imports at any depth, with its variables. The outer ones win, as in Ansible."""
    for entry in yaml.safe_load(path.read_bytes()):
        if IMPORT in entry:
            file = path.parent / templated(entry[IMPORT], {"ansible_check_mode": False})
            variables = {**entry.get("vars", {}), **dict(outer)}
            yield file.resolve().relative_to(PLAYBOOKS).as_posix(), variables
            yield from imports(file, variables)


def templated(text, variables):
    return Templar(loader=DataLoader(), variables=variables).template(trust_as_template(text))


@pytest.mark.parametrize(
    ("playbook", "variable"),
    [
        ("plays/etcd", "kube_etcd_serial"),
        ("plays/haproxy", "kube_load_balancer_serial"),
        ("plays/keepalived", "kube_load_balancer_serial"),
    ],
)
def test_the_inventory_sets_the_batch_size(playbook, variable):
    first, second = plays(playbook)[0], next(play for play in plays(playbook) if "serial" in play)
    site = {"groups": {"kube_control_plane": ["m1"]}, "hostvars": {"m1": {}}}

    # Ansible has no hostvars for the first play of a run.
    assert "serial" not in first
    assert "100%" == templated(second["serial"], site)
    assert 1 == templated(second["serial"], {**site, "hostvars": {"m1": {variable: 1}}})
    assert 2 == templated(second["serial"], {**site, "hostvars": {"m1": {variable: 1}}, variable: 2})


@pytest.mark.parametrize(
    ("result", "expected"),
    [
        pytest.param(
            {"downtime": 0.64, "failed_count": 3, "connections": 310},
            "measured 0.64 s of downtime, and 3 of 310 connections failed",
            id="measured",
        ),
        pytest.param({"msg": "no connection"}, "returned no result", id="lost"),
    ],
)
def test_the_failover_test_reports_the_result_of_its_client(result, expected):
    site = {"__topology": {"address": "10.77.0.100"}, "__active": ["m1"], "__new": ["m2"], "__client": "n1"}
    texts = plays("failover_test")[0]["tasks"][-1]["vars"]
    measured = trust_as_template(texts["__measured"])

    assert f"10.77.0.100 moved from m1 to m2; the client on n1 {expected}" == templated(
        texts["__summary"], {**site, "__failover_result": result, "__measured": measured}
    )


def test_reset_removes_the_etcd_record_of_this_cluster():
    """The role etcd does not create a cluster while a record with its name exists."""
    role = next(
        task
        for task in plays("plays/reset")[0]["tasks"]
        if task.get("ansible.builtin.include_role", {}).get("name") == "quorum.kube.etcd"
    )
    play_vars = {name: trust_as_template(text) for name, text in plays("plays/reset")[0]["vars"].items()}

    assert "example" == templated(role["vars"]["etcd_cluster_name"], {**play_vars, "kube_cluster_name": "example"})


@pytest.mark.parametrize(
    ("variables", "expected"),
    [
        pytest.param({"inventory_hostname": "m1"}, [], id="a member"),
        pytest.param({"inventory_hostname": "lb"}, ["lb"], id="a load balancer that claims to be one"),
        pytest.param({"inventory_hostname": "m1", "__reset_hosts": ["m1"]}, ["m1"], id="remove_node"),
    ],
)
def test_only_the_reset_of_a_member_deletes_the_etcd_record(variables, expected):
    values = next(task["vars"] for task in plays("plays/reset")[0]["tasks"] if "etcd_source" in task.get("vars", {}))
    site = {"groups": {"kube_control_plane": ["m1"]}, "__is_member": trust_as_template(values["__is_member"])}

    assert expected == templated(values["etcd_remove"], {**site, **variables})


@pytest.mark.parametrize(
    ("variables", "expected"),
    [
        ({}, True),
        ({"ansible_limit": "etcd,m2"}, True),
        ({"ansible_limit": "etcd"}, False),
        ({"ansible_limit": "etcd", "etcd_restore_unreadable_secrets": "true"}, True),
    ],
)
def test_a_limit_does_not_skip_the_test_of_the_encryption_keys(variables, expected):
    task = plays("etcd_restore")[0]["pre_tasks"][-1]
    site = {"groups": {"all": ["e1", "m1", "m2"], "etcd": ["e1"]}, "__topology": {"control_plane": ["m1", "m2"]}}
    site.update({name: trust_as_template(text) for name, text in task["vars"].items()})

    assert expected is templated(f"{{{{ {task['ansible.builtin.assert']['that']} }}}}", {**site, **variables})


def test_the_lease_of_a_run_follows_its_slowest_host(tmp_path):
    (tmp_path / "ansible_collections/quorum").mkdir(parents=True)
    (tmp_path / "ansible_collections/quorum/kube").symlink_to(PLAYBOOKS.parent)
    (tmp_path / "hosts").write_text("[kube_control_plane]\nm1\n[kube_node]\nn1 kube_timeout_factor=2\n")
    task = {"quorum.kube.internal.identity_check": {"playbook": "site"}, "run_once": True}
    (tmp_path / "site.yml").write_text(yaml.safe_dump([{"hosts": "all", "gather_facts": False, "tasks": [task]}]))
    env = {name: value for name, value in os.environ.items() if not name.startswith("ANSIBLE_")}
    env.update(ANSIBLE_COLLECTIONS_PATH=str(tmp_path))
    argv = [sys.executable, "-m", "ansible.cli.playbook", "--inventory=hosts", "-v", "site.yml"]

    output = subprocess.run(argv, env=env, cwd=tmp_path, input="", capture_output=True, text=True, check=False).stdout

    assert '"lease_seconds": 7200' in output


@pytest.mark.parametrize("setting", ["cluster_name", "source"])
def test_reset_has_the_defaults_of_the_topology(setting):
    assert VARIABLES[f"kube_{setting}"].default == templated(plays("plays/reset")[0]["vars"][f"__{setting}"], {})


def test_site_continues_without_an_unreachable_control_plane_node_but_not_without_a_failed_one(tmp_path):
    hosts = {
        name: {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}
        for name in ("m1", "m3", "n1")
    }
    hosts["m2"] = {"ansible_host": "127.0.0.1", "ansible_port": 1}
    facts = {"__preflight": {}, "__topology": {"control_plane": ["m1", "m2", "m3"]}}
    step = {"import_tasks": str(PLAYBOOKS / "tasks/topology.yml")}
    site = [
        {"name": "m2 is down", "hosts": "all", "tasks": [{"raw": "true"}]},
        {"name": "m1 fails", "hosts": "all", "tasks": [step, {"fail": {}, "when": "inventory_hostname == 'm1'"}]},
        {"name": "etcd", "hosts": "m*", "tasks": [step]},
        {"name": "kubeadm", "hosts": "all", "tasks": [step]},
    ]
    (tmp_path / "hosts.yml").write_text(yaml.safe_dump({"all": {"hosts": hosts, "vars": facts}}))
    (tmp_path / "site.yml").write_text(yaml.safe_dump([{**play, "gather_facts": False} for play in site]))
    argv = [sys.executable, "-m", "ansible.cli.playbook", "--inventory=hosts.yml", "site.yml"]

    # ansible-test provides Ansible through PYTHONPATH, and its other variables change the output.
    env = {name: value for name, value in os.environ.items() if not name.startswith("ANSIBLE_")}

    output = subprocess.run(argv, env=env, cwd=tmp_path, input="", capture_output=True, text=True, check=False).stdout

    stops = re.findall(r"fatal: \[(\w+)\].*stops before \W+(\w+).*control plane: (.*?)\.", output)
    assert [("m3", "etcd", "m1"), ("n1", "etcd", "m1")] == stops, output


ETCD_ROLE_STUB = {
    "members": [
        {"raw": "{{ removal | default('true') }}", "run_once": True, "register": "etcd_removal"},
        {"set_fact": {"etcd_removal": {"results": [{"removed_peer_urls": ["https://10.77.0.1:2380"]}]}}},
    ],
    "decommission": [{"debug": {"msg": "decommissioned {{ inventory_hostname }}"}}],
}


def run_etcd_remove(directory, down, *arguments):
    """Run the playbook with a role that changes nothing. Return its success and the decommissioned hosts."""
    collection = directory / "ansible_collections/quorum/kube"
    (collection / "roles/etcd/tasks/remove").mkdir(parents=True)
    (collection / "plugins").symlink_to(PLAYBOOKS.parent / "plugins")
    for name, tasks in ETCD_ROLE_STUB.items():
        (collection / f"roles/etcd/tasks/remove/{name}.yml").write_text(yaml.safe_dump(tasks))
    hosts = {
        f"m{number}": {"kube_node_ip": f"10.77.0.{number}", "ansible_host": f"127.0.0.{number}", "ansible_port": 1}
        for number in (1, 2, 3)
    }
    for name in hosts.keys() - down:
        hosts[name].update(ansible_connection="local", ansible_python_interpreter=sys.executable)
    site = {"ansible_become": False, "kube_ha_address": "10.77.0.100", "kube_ha_name": "api.example.com"}
    # Only its own plays: the lock and the record would be written on this machine.
    (directory / "etcd_remove.yml").write_text(yaml.safe_dump(plays("etcd_remove")))
    for name in ("tasks", "vars"):
        (directory / name).symlink_to(PLAYBOOKS / name)
    (directory / "hosts.yml").write_text(yaml.safe_dump({"kube_control_plane": {"hosts": hosts, "vars": site}}))
    argv = [sys.executable, "-m", "ansible.cli.playbook", "--inventory=hosts.yml", "etcd_remove.yml"]
    env = {name: value for name, value in os.environ.items() if not name.startswith("ANSIBLE_")}
    env["ANSIBLE_COLLECTIONS_PATH"] = str(directory)

    result = subprocess.run(
        [*argv, *arguments], env=env, cwd=directory, input="", capture_output=True, text=True, check=False
    )

    assert "PLAY RECAP" in result.stdout, result.stderr
    return result.returncode == 0, re.findall(r'"decommissioned (\w+)"', result.stdout)


@pytest.mark.parametrize(
    ("down", "arguments"),
    [
        pytest.param(set(), ["-e", "kube_etcd_remove=m1,m2,m3"], id="all members"),
        pytest.param(set(), ["-e", "kube_etcd_remove=m2,m3", "--limit=m2,m3"], id="the others are excluded"),
        pytest.param({"m2", "m3"}, ["-e", "kube_etcd_remove=m1"], id="the others are down"),
        pytest.param({"m2"}, ["-e", "kube_etcd_remove=m1 removal=false"], id="the quorum would be lost"),
    ],
)
def test_a_host_keeps_its_keys_and_data_unless_its_member_was_removed(tmp_path, down, arguments):
    assert (False, []) == run_etcd_remove(tmp_path, down, *arguments)


@pytest.mark.parametrize("member", ["m1", "https://10.77.0.1:2380"])
def test_a_dead_first_member_can_be_removed(tmp_path, member):
    assert (True, ["m1"]) == run_etcd_remove(tmp_path, {"m1"}, "-e", f"kube_etcd_remove={member}")


def policy_of(play):
    return {key: play[key] for key in ("any_errors_fatal", "max_fail_percentage", "serial") if key in play}


def test_each_play_that_must_reach_all_its_hosts_has_the_same_policy():
    """The next test shows what it does."""
    fatal = [*product(["etcd_rotate_ca"], [0, 2, 3]), *product(["etcd_restore"], [0, 1, 2]), ("plays/upgrade_hop", 0)]

    policies = [policy_of(plays(playbook)[index]) for playbook, index in fatal]

    assert [{"any_errors_fatal": True, "max_fail_percentage": 0}] * len(fatal) == policies


def test_no_error_policy_is_a_template():
    """A task inherits the text of such a value, which Ansible takes for true."""
    paths = [*PLAYBOOKS.rglob("*.yml"), *PLAYBOOKS.parent.glob("roles/*/tasks/**/*.yml")]

    values = {value for path in paths for value in re.findall(r"any_errors_fatal: (\S+)", path.read_text("utf-8"))}

    assert {"true", "false"} == values


@pytest.mark.parametrize(
    ("playbook", "index"), [("etcd_rotate_ca", 0), ("etcd_rotate_ca", 1), ("plays/upgrade_hop", 1)]
)
def test_o13_a_run_ends_when_a_host_is_lost(tmp_path, playbook, index):
    """With any_errors_fatal alone, Ansible counts an unreachable host twice, and then starts the next batch or play."""
    play = plays(playbook)[index]
    policy = policy_of(play)
    guards = [task for task in play["tasks"] if "ansible.builtin.assert" in task] if "serial" in play else []
    if "tasks/next_batch.yml" in str(play["tasks"][0]):
        guards, policy["serial"] = entries("tasks/next_batch"), 1
    work = [{"raw": "true"}, {"debug": {"msg": "changed {{ inventory_hostname }}"}}]
    site = [{"hosts": "m1,m2", **policy, "vars": {"__hop": {}}, "tasks": guards + work}, {"hosts": "m3", "tasks": work}]
    hosts = "m1 ansible_host=127.0.0.1 ansible_port=1\nm2 ansible_connection=local\nm3 ansible_connection=local\n"
    (tmp_path / "hosts").write_text(hosts)
    (tmp_path / "site.yml").write_text(yaml.safe_dump([{**entry, "gather_facts": False} for entry in site]))
    argv = [sys.executable, "-m", "ansible.cli.playbook", "--inventory=hosts", "site.yml"]
    env = {name: value for name, value in os.environ.items() if not name.startswith("ANSIBLE_")}

    output = subprocess.run(argv, env=env, cwd=tmp_path, input="", capture_output=True, text=True, check=False).stdout

    assert (True, []) == ("[m1]: UNREACHABLE" in output, re.findall(r'"changed (\w+)"', output)), output


@pytest.mark.parametrize("failure", ["ansible_host=127.0.0.1 ansible_port=1", "ansible_connection=local step=false"])
def test_maintenance_completes_the_batch_of_a_failed_host_and_starts_no_other(tmp_path, failure):
    play = next(play for play in plays("maintenance") if "serial" in play)
    guard = {"import_tasks": str(PLAYBOOKS / play["tasks"][-1]["ansible.builtin.import_tasks"])}
    work = [{"raw": "{{ step | default('true') }}"}, {"debug": {"msg": "changed {{ inventory_hostname }}"}}]
    topology = {"batch": 2, "control_plane": ["m1"], "etcd": [], "load_balancers": ["lb"]}
    site = [
        {"hosts": "all", "tasks": [{"set_fact": {"__topology": topology}}]},
        {**play, "become": False, "vars_files": [], "tasks": [*work, guard]},
        {"hosts": "all", "tasks": work},
    ]
    (tmp_path / "ansible_collections/quorum").mkdir(parents=True)
    (tmp_path / "ansible_collections/quorum/kube").symlink_to(PLAYBOOKS.parent)
    hosts = [
        f"{name} {failure if name == 'n2' else 'ansible_connection=local'}"
        for name in ("m1", "n1", "lb", "n2", "n3", "n4")
    ]
    (tmp_path / "hosts").write_text("\n".join(["[__maintenance]", *hosts]))
    (tmp_path / "site.yml").write_text(yaml.safe_dump([{**entry, "gather_facts": False} for entry in site]))
    argv = [sys.executable, "-m", "ansible.cli.playbook", "--inventory=hosts", "site.yml"]
    env = {name: value for name, value in os.environ.items() if not name.startswith("ANSIBLE_")}
    env["ANSIBLE_COLLECTIONS_PATH"] = str(tmp_path)

    output = subprocess.run(argv, env=env, cwd=tmp_path, input="", capture_output=True, text=True, check=False).stdout

    assert ["m1", "n1", "lb", "n3"] == re.findall(r'"changed (\w+)"', output), output


WITHOUT_CHANGES_ON_HOSTS = [
    "backup_prune",
    "backup_verify",
    "bundle",
    "discover",
    "etcd_restore_ca",
    "gate",
    "kubeconfig",
    "node_labels",
    "preflight",
    "snapshot",
    "status",
]
BEFORE_THE_RUN = ["ansible_settings", "download"]  # The second one only fills a cache.
WITHOUT_DISRUPTION = [
    "backup",
    "etcd_backup",
    "hosts",
    "ssh_trust",
]


@pytest.mark.parametrize("name", sorted({path.stem for path in PLAYBOOKS.glob("*.yml")} - {*WITHOUT_CHANGES_ON_HOSTS}))
def test_every_playbook_checks_its_hosts_and_locks_once_if_it_disrupts(name):
    steps = entries("plays/restore" if name == "restore" else name)
    steps = [step for step in steps if step.get("name") != "Plan the addition"]  # It runs on the controller.
    files = [(Path(step.get(IMPORT, "play")).stem, step.get("vars", {})) for step in steps]
    first, *others = (entry for entry in files if entry[0] not in (*WITHOUT_CHANGES_ON_HOSTS, *BEFORE_THE_RUN))

    if name in WITHOUT_DISRUPTION:
        assert ("begin", {"__playbook": name, "__lock": False}) == first
    elif name == "unmanage":  # The status would miss what it removes. Its last play removes the lock's directory.
        assert [("begin", {"__playbook": name}), ("end", {})] == [entry for entry in files if entry[0] != "play"]
    else:
        assert ("begin", name, True) == (first[0], first[1]["__playbook"], first[1].get("__lock", True))
        assert (name in ("add_node", "site")) == ("__probed" in first[1])
        # One measures the endpoint itself, one ends the cluster, and one writes only the files of volumes.
        if name in ("reset", "volume_restore"):
            assert ("play" if name == "reset" else "volumes_left") == others.pop()[0]  # It only shows the result.
        last, arguments = others.pop()
        assert ("end" if name in ("failover_test", "reset", "volume_restore") else "verify") == last
        has_baseline = name != "restore" and "plays/baseline.yml" in dict(imports(PLAYBOOKS / f"{name}.yml"))
        assert last == "end" or has_baseline or "__required_effects" in arguments


@pytest.mark.parametrize("path", sorted(PLAYBOOKS.glob("*.yml")), ids=lambda path: path.stem)
def test_no_playbook_imports_a_second_frame(path):
    """It would unlock the cluster in the middle of the run, or need plays that never run."""
    counts = Counter(file for file, _variables in imports(path))

    assert [] == [file for file in ("plays/begin.yml", "plays/verify.yml", "plays/end.yml") if counts[file] > 1]


@pytest.mark.parametrize("name", sorted({path.stem for path in PLAYBOOKS.glob("*.yml")} - {"gate"}))
def test_each_playbook_ends_with_a_result(name):
    """The gate's last task prints its report."""
    files = [f"{name}.yml", *(file for file, _variables in imports(PLAYBOOKS / f"{name}.yml"))]
    text = "".join((PLAYBOOKS / file).read_text(encoding="utf-8") for file in files)

    assert re.search(
        r"internal\.(result|status):\n(?! +stage: before)|: (unmanaged|was_reset|prune|result|write)\n", text
    )


def test_site_has_no_play_that_can_never_run():
    """With hooks, and with a worker node that waits for each kind of change, all plays have hosts."""
    pending = {group: ["n1"] for group in ("__kubelet_pending", "__renewal_pending", "__runtime_pending")}
    cluster = {
        "ansible_check_mode": False,
        "groups": {"kube_control_plane": ["m1"], "kube_node": ["n1"], **pending},
        "hostvars": {"m1": {"kube_hooks": {"before_drain": "hook.yml"}}},
    }
    loader = DataLoader()

    site = Playbook.load(str(PLAYBOOKS / "site.yml"), VariableManager(loader), loader).get_plays()

    hosts = [(play.name, Templar(loader, {**play.vars, **cluster}).template(play.hosts)) for play in site]
    assert [] == [name for name, pattern in hosts if pattern in ("!all", [])]


def test_a_restore_does_not_run_the_gate():
    """With kube_gate_src in the inventory, a finding would stop it before the pods have started."""
    assert "gate.yml" not in dict(imports(PLAYBOOKS / "restore.yml"))


def test_a_restore_takes_no_baseline():
    """Otherwise it would accept the problems that an interrupted restore has left."""
    baselines = [variables for file, variables in imports(PLAYBOOKS / "restore.yml") if file == "plays/baseline.yml"]

    assert [True, True] == [variables["__skips_baseline"] for variables in baselines]


@pytest.mark.parametrize(
    ("expected", "variables"),
    [
        pytest.param(True, {}, id="a running cluster"),
        pytest.param(False, {"__run": {"expected": {"ca_cert_hash": ""}}}, id="a new cluster"),
        pytest.param(False, {"__restore": {}}, id="a restore"),
        pytest.param(False, {"__preflight": {"endpoint_change": {"old": "10.0.0.100"}}}, id="a new endpoint"),
    ],
)
def test_the_survey_runs_only_if_nothing_changes_the_hosts_before_the_roles(expected, variables):
    task = next(task for task in plays("plays/survey")[0]["tasks"] if "quorum.kube.internal.survey" in task)
    running = {"__run": {"expected": {"ca_cert_hash": "sha256:a"}}, "__preflight": {"endpoint_change": None}}

    assert expected == all(templated(f"{{{{ {condition} }}}}", {**running, **variables}) for condition in task["when"])


@pytest.mark.parametrize(
    ("expected", "runs_workloads", "variables"),
    [
        pytest.param(True, True, {"tainted_control_plane": ["m1"]}, id="its taint is in the way"),
        pytest.param(True, True, {"new_nodes": ["m1"]}, id="a new node needs the record of its taint"),
        pytest.param(False, True, {"untainted_control_plane": ["m1"]}, id="an earlier run has removed its taint"),
        pytest.param(True, False, {"untainted_control_plane": ["m1"]}, id="it gets its taint back"),
        pytest.param(True, False, {"has_label_records": True}, id="a label is left to remove"),
        pytest.param(False, True, {}, id="an adopted node without the taint stays as it is"),
        pytest.param(False, False, {"tainted_control_plane": ["m1"], "new_nodes": ["m1"]}, id="it keeps its taint"),
    ],
)
def test_site_lets_the_control_plane_run_workloads_without_any_declared_label(expected, runs_workloads, variables):
    play = plays("plays/node_labels")[0]
    absent = [{"key": "node-role.kubernetes.io/control-plane"}] if runs_workloads else []
    values = {
        **{name: trust_as_template(text) for name, text in play["vars"].items()},
        "node_labels_nodes": [{"name": "m1", "labels": {}, "annotations": {}, "taints": [], "absent_taints": absent}],
        "node_labels_new_nodes": variables.get("new_nodes", []),
        "ansible_play_hosts_all": ["m1", "n1"],
        "hostvars": {"m1": {}, "n1": {"kubeadm_node_list": {"has_label_records": False, **variables}}},
    }

    assert expected == templated("{{ __needs_update }}", values)


@pytest.mark.parametrize(
    ("expected", "enabled", "objects"),
    [
        pytest.param(True, True, {"has_metrics_server": False}, id="on"),
        pytest.param(True, False, {"has_metrics_server": True}, id="left to remove"),
        pytest.param(True, False, {}, id="unknown"),
        pytest.param(False, False, {"has_metrics_server": False}, id="off and absent"),
    ],
)
def test_metrics_server_costs_a_call_unless_it_is_off_and_absent(expected, enabled, objects):
    tasks = entries("../roles/kubeadm/tasks/cluster")
    task = next(task for task in tasks if "quorum.kube.internal.metrics_server" in task)
    variables = {"kubeadm_metrics_server": enabled, "__kubeadm_objects": objects}

    assert expected == templated(f"{{{{ {task['when']} }}}}", variables)


@pytest.mark.parametrize(("workers", "expected"), [(["n1"], None), (["n1", "n2"], ["n1"])])
def test_add_node_changes_the_taint_of_another_node_only_if_that_was_the_only_one(workers, expected):
    entry = next(entry for entry in entries("add_node") if entry.get(IMPORT) == "plays/node_labels.yml")
    groups = {"kube_control_plane": ["m1"], "kube_node": workers, "__added": ["n1"]}

    assert expected == templated(entry["vars"]["__scope"], {"groups": groups})


@pytest.mark.parametrize(
    ("expected", "groups", "kubelets", "variables"),
    [
        pytest.param(True, [], ["m1"], {}, id="the only node"),
        pytest.param(False, [], ["m1", "n1"], {}, id="beside a worker node"),
        pytest.param(True, ["kube_node"], ["m1", "n1"], {}, id="in kube_node"),
        pytest.param(False, ["kube_node"], ["m1", "n1"], {"kube_control_plane_schedulable": False}, id="turned off"),
    ],
)
def test_a_control_plane_node_joins_without_its_taint_only_if_it_runs_workloads(expected, groups, kubelets, variables):
    topology = {"by_name": {"m1": {"groups": groups}}, "kubelets": kubelets}
    values = {"__topology": topology, "inventory_hostname": "m1", **variables}

    assert expected == templated(entries("vars/kubeadm")["kubeadm_schedulable"], values)


@pytest.mark.parametrize(
    ("peers", "expected"),
    [pytest.param([{"name": "lb"}], "listen http", id="a load balancer"), pytest.param([], "", id="a local haproxy")],
)
def test_only_a_load_balancer_has_the_extra_configuration_while_the_endpoint_changes(peers, expected):
    task = next(task for task in entries("tasks/add_endpoint") if "haproxy_extra_config" in task.get("vars", {}))
    variables = {"inventory_hostname": "lb", "hostvars": {"lb": {"haproxy_extra_config": "listen http"}}}

    assert expected == templated(task["vars"]["haproxy_extra_config"], {**variables, "__change": {"peers": peers}})
