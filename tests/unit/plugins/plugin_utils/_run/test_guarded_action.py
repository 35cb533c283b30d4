# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a module may do outside --limit and on a late host, and what its result may set."""

from __future__ import annotations

import pytest
from ansible.errors import AnsibleActionFail
from ansible.parsing.dataloader import DataLoader
from ansible.playbook.task import Task
from ansible.plugins.action import ActionBase
from ansible.plugins.action.normal import ActionModule as NormalAction
from ansible.template import Templar
from ansible_collections.quorum.kube.plugins.action.internal import survey
from ansible_collections.quorum.kube.plugins.plugin_utils._run.host_action import HostAction
from ansible_collections.quorum.kube.plugins.plugin_utils._run.limit import Limit, limit_errors, parse_limit
from ansible_collections.quorum.kube.plugins.plugin_utils._run.survey.walk import Call

GROUPS = {"all": ["m1", "m2", "n1", "localhost"], "kube_node": ["n1"], "empty": []}
OWN = {"identity": {"name": "example", "ca_cert_hash": "sha256:" + "a" * 64, "pending_rollback": False}}
FOREIGN = {"identity": {**OWN["identity"], "name": "prod"}}
RUN = {"unchecked": ["m2"], "expected": {"name": "example", "ca_cert_hash": "", "allows_rollback": True}, "ignored": []}


@pytest.mark.parametrize(
    ("limit", "expected"),
    [
        ("", Limit()),
        ("kube_node", Limit(("m1", "m2"))),
        ("m*,!m2", Limit(("m2", "n1"), ("m2",))),
        ("!kube_node,!empty", Limit(("n1",), ("n1",))),
        ("!n11", Limit(unmatched=("n11",))),
    ],
)
def test_a_limit_excludes_and_negates(tmp_path, monkeypatch, limit, expected):
    monkeypatch.setattr("ansible.constants.HOST_PATTERN_MISMATCH", "warning")  # ansible-test makes it an error.
    (tmp_path / "limit").write_text(limit.replace(",", "\n"))

    for text in {limit, limit and f"@{tmp_path}/limit"}:
        variables = {"groups": GROUPS, "ansible_limit": text}
        assert expected == parse_limit(variables)
        assert len(expected.unmatched) == len(list(limit_errors(variables)))


@pytest.mark.parametrize(
    ("module", "options", "may_run"),
    [
        ("endpoint_probe", {}, True),
        ("internal.kubeadm_info", {}, True),
        ("internal.node_drain", {}, True),
        ("internal.endpoint_downtime", {}, True),
        ("internal.cluster_identity", {}, True),
        ("internal.cluster_identity", {"record": {}}, False),
        ("internal.kubeadm_endpoint", {"step": "verify"}, True),
        ("internal.kubeadm_endpoint", {"step": "node"}, False),
        ("internal.node_certificates", {"step": "sign"}, True),
        ("internal.node_certificates", {"step": "renew"}, False),
        ("internal.control_plane_settings", {"step": "sign"}, False),
        ("internal.api_server_update", {}, False),
        ("internal.kubeadm", {"command": "reset"}, False),
    ],
)
def test_an_excluded_host_only_serves_and_a_negated_one_gets_nothing(module, options, may_run):
    limit = Limit(excluded=("excluded", "negated"), negated=("negated",))

    objections = [limit.objection(host, f"quorum.kube.{module}", options) for host in ("in", "excluded", "negated")]

    assert [True, may_run, False] == [not objection for objection in objections]


@pytest.fixture
def execute(monkeypatch):
    """Return a function that runs a module for n1. It returns the result, and the modules that have reached a host."""

    def run(variables, replies=(), module="swap", options=None, **keywords):
        sent = []

        def send(_action, module_name=None, **_others):
            sent.append(module_name.rpartition(".")[2])
            return dict(replies).get(sent[-1], {})

        monkeypatch.setattr(ActionBase, "_execute_module", send)
        action = new_action(HostAction, **keywords)
        variables = {"inventory_hostname": "n1", "groups": GROUPS, **variables}
        return action._execute_module(f"quorum.kube.internal.{module}", options or {}, variables), sent

    return run


def new_action(kind, **keywords):
    loader = DataLoader()
    return kind(Task.load({"action": "ping", **keywords}), None, None, loader, Templar(loader=loader), None)


@pytest.mark.parametrize(("limit", "sent"), [("n1,m1", ["swap"]), ("n1", []), ("!m1", [])])
def test_the_limit_applies_to_the_delegate_and_not_to_the_host_of_the_task(execute, limit, sent):
    result, received = execute({"ansible_limit": limit}, delegate_to="m1")

    assert (sent, not sent) == (received, result.get("failed", False))


@pytest.mark.parametrize(
    ("host", "delegate", "identity", "ignored", "sent"),
    [
        pytest.param("m2", None, OWN, [], ["cluster_identity", "swap"], id="of this cluster"),
        pytest.param("m2", None, FOREIGN, [], ["cluster_identity"], id="of another cluster"),
        pytest.param("m2", None, {"msg": "no Python"}, [], ["cluster_identity"], id="of an unknown cluster"),
        pytest.param("m2", None, FOREIGN, ["other-cluster"], ["cluster_identity", "swap"], id="ignored"),
        pytest.param("n1", "m2", FOREIGN, [], ["cluster_identity"], id="a late delegate"),
        pytest.param("m2", "n1", FOREIGN, [], ["swap"], id="the checked delegate of a late host"),
    ],
)
def test_a_late_host_is_checked_first(execute, host, delegate, identity, ignored, sent):
    variables = {"inventory_hostname": host, "__run": {**RUN, "ignored": ignored}}

    result, received = execute(variables, {"cluster_identity": identity}, delegate_to=delegate)

    assert (sent, "swap" not in sent) == (received, result.get("failed", False))


@pytest.mark.parametrize(("options", "fails"), [({}, False), ({"record": {}}, True), ({"save_keys": True}, True)])
def test_a_late_host_of_another_cluster_may_only_tell_its_identity(execute, options, fails):
    variables = {"inventory_hostname": "m2", "__run": RUN}

    result, received = execute(variables, {"cluster_identity": FOREIGN}, "cluster_identity", options)

    assert (["cluster_identity"], fails) == (received, result.get("failed", False))


@pytest.mark.parametrize("run_once", [False, True])
def test_a_result_sets_no_variable_but_the_python_of_its_own_host(execute, run_once):
    python = {"discovered_interpreter_python": "/python"}
    reply = dict.fromkeys(("value", "node", "index", "ansible_loop", "ansible_loop_var", "ansible_index_var"), "m1")
    reply.update(ansible_stats={}, ansible_facts={**python, "kube_version": "1"})

    result = execute({}, {"swap": reply}, run_once=run_once, loop_control={"loop_var": "node", "index_var": "index"})[0]

    assert {"value": "m1", **({} if run_once else {"ansible_facts": python})} == result


@pytest.mark.parametrize("results", [None, [], [{}, {}], ["text"], {"a": {}}])
def test_a_survey_needs_one_result_for_each_call(monkeypatch, results):
    monkeypatch.setattr(ActionBase, "_execute_module", lambda *_arguments, **_options: {"results": results})
    action = new_action(survey.ActionModule)
    action._variables = {}

    with pytest.raises(survey.AnsibleActionFail, match="one result for each call"):
        action._execute([Call("quorum.kube.internal.config_files", {})])


@pytest.mark.parametrize(
    "call",
    [
        Call("quorum.kube.internal.config_files", {}, delegate="m1"),
        Call("quorum.kube.internal.git_ignore", {}, delegate="m1"),
        Call("quorum.kube.internal.kubeadm_upgrade", {}),
        Call("ansible.builtin.slurp", {"src": __file__}),
        Call("ansible.builtin.slurp", {"src": __file__}, delegate="m1"),
        Call("ansible.builtin.slurp", {"src": "/missing"}, delegate="localhost"),
    ],
)
def test_a_call_that_the_survey_cannot_make_counts_as_work(call):
    assert [{"failed": True}] == new_action(survey.ActionModule)._execute([call])


@pytest.mark.parametrize(("delegate", "limit"), [("m1", "n1"), (None, "")], ids=["an excluded delegate", "a late host"])
def test_the_module_and_the_options_of_the_task_itself_are_guarded_too(monkeypatch, delegate, limit):
    monkeypatch.setattr(ActionBase, "_execute_module", lambda *_arguments, **_options: FOREIGN)
    action = new_action(HostAction, action="quorum.kube.internal.cluster_identity", delegate_to=delegate)
    action._task.args = {"record": {}}
    variables = {"inventory_hostname": "m2", "groups": GROUPS, "ansible_limit": limit, "__run": {**RUN}}

    assert action._execute_module(task_vars=variables)["failed"]


@pytest.fixture
def passed(monkeypatch):
    """Return a function that runs a task. It returns the options and the environment of its module."""
    monkeypatch.setattr(
        NormalAction, "run", lambda action, *_arguments: {"task": (action._task.args, action._task.environment)}
    )
    monkeypatch.setenv("https_proxy", "controller:3128")

    def run(module, variables, args=(), **keywords):
        action = new_action(HostAction, action=f"quorum.kube.internal.{module}", **keywords)
        action._task.args = dict(args)
        return action.run(task_vars=variables)["task"]

    return run


PROXY = {"kube_http_proxy": "http://user:secret@hosts:3128"}


@pytest.mark.parametrize(
    ("variables", "delegate", "expected"),
    [(PROXY, None, "http://hosts:3128"), (PROXY, "localhost", "http://controller:3128"), ({}, None, "")],
)
def test_a_download_gets_the_proxy_of_its_host_in_the_options(passed, variables, delegate, expected):
    options, environment = passed("release_binaries", variables, delegate_to=delegate)

    assert (expected, bool(expected)) == (options["downloads"]["proxy"]["url"], bool(options["downloads"]["no_proxy"]))
    assert not environment


def test_an_invalid_mirror_stops_only_a_download(passed):
    variables = {"kube_mirrors": "unknown"}

    assert [{}, {"state": "absent"}] == [
        passed("swap", variables)[0],
        passed("packages", variables, {"state": "absent"})[0],
    ]
    with pytest.raises(AnsibleActionFail, match="kube_mirrors: 'unknown'"):
        passed("packages", variables)


@pytest.mark.parametrize(("options", "expected"), [({}, False), ({"crictl": {"version": "1.37.0"}}, True)])
def test_the_runtime_is_read_without_the_mirrors_unless_it_may_need_crictl(passed, options, expected):
    assert expected == ("downloads" in passed("container_runtime_info", {}, options)[0])


def test_a_mirror_without_tls_needs_the_variable(passed):
    variables = {"kube_mirrors": {"github.com": "http://mirror.test"}}

    with pytest.raises(AnsibleActionFail, match=r"plain HTTP to mirror\.test"):
        passed("release_binaries", variables)
    assert passed("release_binaries", {**variables, "kube_mirror_allow_http": True})[0]["downloads"]["allow_http"]


def test_a_pull_gets_only_valid_pins(passed):
    pins = {"registry.test/pause:1": "sha256:" + "a" * 64}

    assert pins == passed("kubeadm_images", {"kube_image_digests": pins})[0]["downloads"]["image_digests"]
    with pytest.raises(AnsibleActionFail, match="kube_image_digests: 'pause': 'a'"):
        passed("kubeadm_images", {"kube_image_digests": {"pause": "a"}})


def test_each_module_gets_the_timeout_factor(passed):
    assert [2] == [float(value) for entry in passed("swap", {"kube_timeout_factor": 2})[1] for value in entry.values()]
