# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What rebalance does if the cluster departs from the plan at one exact moment, which no real cluster does on demand.

tests/kubernetes/test_rebalance.py runs real moves.
"""

from __future__ import annotations

import json
from types import SimpleNamespace

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._drain.drain import CORDON_ANNOTATION
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.snapshot_fields import MOVE_ANNOTATION
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.host import kubectl
from ansible_collections.quorum.kube.plugins.module_utils._rebalance.host import run
from ansible_collections.quorum.kube.plugins.module_utils._rebalance.host.cordons import FIELD_MANAGER
from ansible_collections.quorum.kube.plugins.modules.internal import rebalance

CORDON = {"key": "node.kubernetes.io/unschedulable", "effect": "NoSchedule"}


def pod(name, node, is_ready=True, cpu="1", **spec):
    app = name.partition("-")[0]
    owner = {"kind": "ReplicaSet", "name": app, "uid": app, "controller": True}
    metadata = {"name": name, "namespace": "shop", "uid": name, "labels": {"app": app}, "ownerReferences": [owner]}
    spec = {"nodeName": node, "containers": [{"name": "c", "resources": {"requests": {"cpu": cpu}}}], **spec}
    status = {"phase": "Running" if node else "Pending", "conditions": [{"type": "Ready", "status": str(is_ready)}]}
    return {"kind": "Pod", "metadata": metadata, "spec": spec, "status": status}


class Api:
    """Answers kubectl. `on` has what happens just before the next request of a kind: read, patch, try, list, evict."""

    def __init__(self, host):
        self.host, self.log, self.on, self.has_controllers = host, [], {}, True
        self.nodes, self.pods, self.admitted = {}, {}, {}
        for name, cpu in (("a", "2"), ("b", "1")):
            self.add_node(name, cpu)
        self.add(pod("web-1", "a"), pod("web-2", "a"))
        self.after_eviction = [pod("web-3", "b")]

    def add_node(self, name, cpu):
        metadata = {"name": name, "labels": {"kubernetes.io/hostname": name}, "annotations": {}}
        status = {"allocatable": {"cpu": cpu, "pods": "9"}}
        self.nodes[name] = {"kind": "Node", "metadata": metadata, "spec": {}, "status": status}

    def add(self, *pods):
        self.pods.update({item["metadata"]["name"]: item for item in pods})

    def cordon(self, name, manager, *annotations):
        self.nodes[name]["spec"] = {"unschedulable": True, "taints": [CORDON] if self.has_controllers else []}
        fields = [{"manager": manager, "fieldsV1": {"f:spec": {"f:unschedulable": {}}}}]
        self.nodes[name]["metadata"].update(managedFields=fields, annotations=dict.fromkeys(annotations, "true"))

    def run(self, **options):
        return self.host.run_module(rebalance, workloads=["shop"], timeout_seconds=5, **options)

    @property
    def cordoned(self):
        return [name for name, node in self.nodes.items() if node["spec"].get("unschedulable")]

    def __call__(self, _host, _kubeconfig, args, stdin="", **_options):
        return SimpleNamespace(stdout=json.dumps(self._answer(args, args[1].removeprefix("--raw="), stdin)))

    def _answer(self, args, path, stdin):
        if args[0] == "patch":
            return self._patch(path.removeprefix("node/"), json.loads(args[-1].removeprefix("--patch=")))
        if args[0] == "create":
            return self._create(path, json.loads(stdin))
        if "--all-namespaces" in args:
            self._happens("read")
            namespace = {"kind": "Namespace", "metadata": {"name": "shop"}}
            return {"items": [namespace, *self.nodes.values(), *self.pods.values()]}
        if path.endswith("/pods"):
            self._happens("list")
            return {"items": list(self.pods.values())}
        known = {"/version": {"gitVersion": "v1.34.3"}, "/api/v1/nodes": {"items": list(self.nodes.values())}}
        known.update({f"/api/v1/nodes/{name}": node for name, node in self.nodes.items()})
        controller = {"kind": "ReplicaSet", "metadata": {"name": "web", "uid": "web"}}
        return known.get(path) or {**controller, "spec": {"template": {"spec": pod("web-1", "")["spec"]}}}

    def _patch(self, name, patch):
        self._happens("patch")
        if field := patch.get("spec"):
            self.log.append(f"{'cordon' if field['unschedulable'] else 'uncordon'} {name}")
            self.nodes[name]["spec"] = {}
        self.nodes[name]["metadata"]["annotations"].pop(MOVE_ANNOTATION, None)
        if field and field["unschedulable"]:
            self.cordon(name, FIELD_MANAGER, MOVE_ANNOTATION)

    def _create(self, path, body):
        if path.endswith("dryRun=All"):
            self._happens("try")
            return {**body, "spec": {**body["spec"], **self.admitted}}
        self._happens("evict")
        name = body["metadata"]["name"]
        uid = self.pods[name]["metadata"]["uid"]
        if body.get("deleteOptions", {}).get("preconditions", {}).get("uid", uid) != uid:
            raise OSError(None, "Error from server (Conflict)")
        self.log.append(f"evict {name}")
        del self.pods[name]
        self.add(*self.after_eviction)
        return {}

    def _happens(self, kind):
        self.on.pop(kind, lambda: None)()


def failing(message):
    def fail():
        raise OSError(None, message)

    return fail


@pytest.fixture
def api(host, monkeypatch):
    api = Api(host)
    monkeypatch.setattr(kubectl, "run_kubectl", api)
    return api


MOVED = ["moved shop/web-1 from a to b"]


def test_without_a_surprise(api):
    assert (True, []) == (api.run(check_mode=True)["changed"], api.log)
    assert (MOVED, ["cordon a", "evict web-1", "uncordon a"]) == (api.run()["steps"], api.log)


def terminating(document):
    return {**document, "metadata": {**document["metadata"], "deletionTimestamp": "2027-01-01T00:00:00Z"}}


def recreated(document):
    return {**document, "metadata": {**document["metadata"], "uid": "new"}}


BEFORE_THE_EVICTION = {
    "a person cordons the node": ("try", lambda api: api.cordon("a", "kubectl"), "has just cordoned it"),
    "no controller sets the taint": ("try", lambda api: setattr(api, "has_controllers", False), "does not follow"),
    "the pod is no longer ready": (
        "list",
        lambda api: api.add(pod("web-1", "a", False), pod("web-8", "a")),
        "no longer ready",
    ),
    "the other replica is no longer ready": (
        "list",
        lambda api: api.add(pod("web-2", "a", False), pod("db-1", "a")),
        "no longer ready",
    ),
    "the other replica terminates": ("list", lambda api: api.add(terminating(pod("web-2", "a"))), "no longer ready"),
    "another pod gets its name": ("evict", lambda api: api.add(recreated(pod("web-1", "a"))), "(Conflict)"),
}


@pytest.mark.parametrize(("moment", "surprise", "message"), BEFORE_THE_EVICTION.values(), ids=BEFORE_THE_EVICTION)
def test_no_pod_is_evicted_if(api, moment, surprise, message):
    api.on[moment] = lambda: surprise(api)

    assert message in api.run()["msg"]
    assert api.log in ([], ["cordon a", "uncordon a"])


AFTER_THE_EVICTION = {
    "the replacement gets another node": ([pod("web-3", "c")], "has the node c instead of b"),
    "the replacement does not start": ([pod("web-3", "b", False)], "not replaced within"),
    "the old pod stays": ([terminating(pod("web-1", "a")), pod("web-3", "b")], "web-1: Terminating"),
    "another replica stops being ready": ([pod("web-2", "a", False), pod("web-3", "b")], "web-2: Running"),
    "only an old pod on the target becomes ready": ([pod("web-old", "b", cpu="0")], "not replaced within"),
    "only a Pending pod gets another node": ([pod("web-new", "c", cpu="9")], "not replaced within"),
}


@pytest.mark.parametrize(("pods", "message"), AFTER_THE_EVICTION.values(), ids=AFTER_THE_EVICTION)
def test_the_run_stops_and_lifts_its_cordon_if(api, pods, message):
    api.on["list"] = lambda: api.add(pod("web-old", "b", False, "0"), pod("web-new", "", False, "9"))
    api.after_eviction = pods

    assert message in api.run()["msg"]
    assert ["cordon a", "evict web-1", "uncordon a"] == api.log


def test_it_waits_for_the_status_of_a_budget(api):
    api.on["evict"] = failing("Error from server (TooManyRequests)")

    assert MOVED == api.run()["steps"]


def test_it_survives_a_restart_of_the_api_server(api):
    api.on["evict"] = lambda: api.on.update(list=failing("connection refused"))

    assert MOVED == api.run()["steps"]


def test_a_message_of_the_cluster_cannot_control_the_terminal(api):
    api.on["read"] = failing("\x1b[2J")

    assert api.run()["msg"].isprintable()


def test_a_pod_stays_if_the_api_server_rejects_its_replacement(api):
    api.on["try"] = failing("exceeded quota")

    assert ("could not be created again: exceeded quota" in api.run()["unsolved"][0], api.log) == (True, [])


def test_a_pod_stays_if_admission_makes_its_replacement_too_large(api):
    api.admitted = pod("web-1", "", cpu="2")["spec"]

    assert ([], []) == (api.run()["steps"], api.log)


@pytest.mark.parametrize(
    ("node", "message"), [("b", "it has the node b"), ("", "it is still Pending")], ids=["elsewhere", "nowhere"]
)
def test_the_pending_pod_has_to_get_the_predicted_node(api, node, message):
    api.add(pod("new-1", "", False, nodeSelector={"kubernetes.io/hostname": "a"}))
    api.after_eviction += [pod("new-1", node)]

    assert message in api.run()["msg"]


def test_the_cordon_stays_until_a_pod_that_tolerates_it_has_its_node(api):
    fields = {"nodeSelector": {"kubernetes.io/hostname": "a"}, "tolerations": [{"operator": "Exists"}]}
    api.add(pod("new-1", "", False, **fields), pod("rival-1", "", False, nodeSelector=fields["nodeSelector"]))

    def schedule_later():
        if api.host.clock.monotonic() < 2:
            api.on["list"] = schedule_later
        elif api.cordoned:
            api.add(pod("new-1", "a", **fields))

    api.on["evict"] = schedule_later

    assert ([*MOVED, "shop/new-1 has the node a"], []) == (api.run()["steps"], api.cordoned)


@pytest.mark.parametrize(
    ("manager", "annotations", "cordoned"),
    [
        (FIELD_MANAGER, [MOVE_ANNOTATION], []),
        ("kubectl", [MOVE_ANNOTATION], ["b"]),
        (FIELD_MANAGER, [MOVE_ANNOTATION, CORDON_ANNOTATION], ["b"]),
        (FIELD_MANAGER, [], ["b"]),
    ],
    ids=["its own", "that of a person", "that of an upgrade", "one without the mark"],
)
def test_it_lifts_only_its_own_cordon(api, manager, annotations, cordoned):
    api.cordon("b", manager, *annotations)

    planned = [step for step in api.run(check_mode=True)["steps"] if step.startswith("move ")]

    assert (not cordoned, ["b"]) == (bool(planned), api.cordoned)
    assert (True, cordoned) == (api.run()["finished"], api.cordoned)


def test_a_later_cordon_of_a_node_that_it_has_uncordoned_counts(api):
    api.add_node("b", "4")
    api.cordon("b", FIELD_MANAGER, MOVE_ANNOTATION)
    api.add(pod("web-4", "a"), pod("web-5", "a"))
    api.on["evict"] = lambda: api.cordon("b", "kubectl")

    assert (True, 1) == (api.run()["finished"], sum(line.startswith("evict") for line in api.log))


def test_a_person_keeps_a_cordon_by_removing_its_mark(api):
    api.on["evict"] = lambda: api.cordon("a", FIELD_MANAGER)

    assert (MOVED, ["a"]) == (api.run()["steps"], api.cordoned)


def test_the_module_returns_after_each_step_so_that_ctrl_c_stops_the_next(api):
    api.host.on_return = lambda: api.log.append("return")

    assert MOVED == api.run()["steps"]
    assert ["cordon a", "evict web-1", "uncordon a", "return"] == api.log
    assert [f"rebalance has finished a step:\n  {MOVED[0]}"] == api.host.shown


def test_a_round_ends_in_time_for_the_lock(api, monkeypatch):
    monkeypatch.setattr(run, "ROUND_SECONDS", -1)

    assert (False, True) == (api.run()["finished"], api.run()["finished"])


def test_an_owner_reference_selects_no_path(api):
    for item in api.pods.values():
        item["metadata"]["ownerReferences"][0]["name"] = "../../secrets"

    assert ("its owner reference names no workload" in api.run()["unsolved"][0], api.log) == (True, [])
