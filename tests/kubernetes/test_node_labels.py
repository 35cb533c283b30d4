# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`node_labels` against a real API server."""

from __future__ import annotations

import json
import os
import subprocess
import sys
import tempfile
import threading
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any, NamedTuple

import pytest
import urllib3
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError, Problem
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import FeatureGates, parse_feature_gates
from ansible_collections.quorum.kube.plugins.module_utils._kube.nodes.declarations import DeclarationParser
from ansible_collections.quorum.kube.plugins.module_utils._kube_api.api_reader import StatusError
from ansible_collections.quorum.kube.plugins.module_utils._kube_api.node_labels import NodeReconciler
from ansible_collections.quorum.kube.plugins.module_utils._kube_api.transport import UnreachableError
from ansible_collections.quorum.kube.plugins.module_utils._linux.host import Host
from ansible_collections.quorum.kube.plugins.module_utils._nodes.host.labels import work
from ansible_collections.quorum.kube.plugins.modules import node_labels
from ansible_collections.quorum.kube.plugins.modules.node_labels import ARGUMENT_SPEC
from ansible_collections.quorum.kube.tests.kubernetes.binaries import Binaries
from ansible_collections.quorum.kube.tests.kubernetes.client import Client
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import ControlPlane, must
from ansible_collections.quorum.kube.tests.kubernetes.reader import wait_for_permission
from ansible_collections.quorum.kube.tests.kubernetes.shared_plane import blank_plane
from ansible_collections.quorum.kube.tests.unit.plugins.fake_host import FakeHost

pytestmark = pytest.mark.filterwarnings("ignore:Unverified HTTPS request")

SHOWN = "a node that kubectl get nodes shows"
RECORD = "node-labels.quorum.kube/inventory"
NOT_READY = {"key": "node.kubernetes.io/not-ready", "effect": "NoExecute", "timeAdded": "2026-01-01T00:00:00Z"}
CONTROL_PLANE = {"key": "node-role.kubernetes.io/control-plane", "effect": "NoSchedule"}
LEGACY_TAINT = {"key": "node-role.kubernetes.io/master", "effect": "NoSchedule"}
DEDICATED = {"key": "dedicated", "value": "db", "effect": "NoSchedule"}
Manifest = dict[str, Any]


@pytest.fixture(scope="module")
def plane(binaries: Binaries) -> Iterator[ControlPlane]:
    with blank_plane(binaries, scheduler=False) as running:
        running.write_kubeconfig()
        yield running


@pytest.fixture
def client(plane: ControlPlane) -> Iterator[Client]:
    """Yield the client, and delete all nodes afterwards."""
    yield plane.client
    must(plane.client.request("DELETE", "/api/v1/nodes"))


def create(client: Client, name: str, taints: tuple[Manifest, ...] = (), **labels: str) -> Manifest:
    manifest = {
        "apiVersion": "v1",
        "kind": "Node",
        "metadata": {"name": name, "labels": {"kubernetes.io/hostname": name, **labels}},
        "spec": {"taints": list(taints)},
    }
    return must(client.create(manifest))


def node(client: Client, name: str) -> Manifest:
    return must(client.request("GET", f"/api/v1/nodes/{name}"))


def patch(client: Client, name: str, body: Manifest) -> Manifest:
    kind = "application/merge-patch+json"
    return must(client.request("PATCH", f"/api/v1/nodes/{name}", body, content_type=kind))


def labels(client: Client, name: str) -> dict[str, str]:
    found = dict(node(client, name)["metadata"]["labels"])
    del found["kubernetes.io/hostname"]
    return found


def taints(client: Client, name: str) -> list[Manifest]:
    return list(node(client, name)["spec"].get("taints") or ())


class Output(NamedTuple):
    result: dict[str, Any]
    warnings: list[str]
    diff: Any


def run(plane: ControlPlane, *, check: bool = False, **options: Any) -> Output:
    """Run the module in this process, with defaults for all other options."""
    defaults = {name: option.get("default") for name, option in ARGUMENT_SPEC.items()} | {"owner": "inventory"}
    nodes = options.pop("nodes", None)
    if nodes is not None:
        suboptions = ARGUMENT_SPEC["nodes"]["options"]
        nodes = [{**dict.fromkeys(suboptions), **entry} for entry in nodes]
    warnings: list[str] = []
    host = Host(
        warn=warnings.append, tmpdir=tempfile.gettempdir, atomic_move=os.replace, check_mode=check, diff_mode=True
    )
    result = dict(work(host, {**defaults, "kubeconfig": str(plane.kubeconfig), "nodes": nodes, **options}))
    diff = result.pop("diff")
    return Output(result, warnings, diff)


def problems(plane: ControlPlane, **options: Any) -> list[str]:
    with pytest.raises(InputError) as raised:
        run(plane, **options)
    return [str(problem) for problem in raised.value.problems]


def test_a_change_that_harms_a_running_pod_is_rehearsed(plane: ControlPlane, client: Client) -> None:
    create(client, "n")
    room = {"status": {"allocatable": {"pods": "110"}, "capacity": {"pods": "110"}}}
    must(client.request("PATCH", "/api/v1/nodes/n/status", room, content_type="application/merge-patch+json"))
    patch(client, "n", {"spec": {"taints": []}})
    run(plane, name="n", labels={"disk": "ssd"})
    spec = {"nodeName": "n", "nodeSelector": {"disk": "ssd"}, "containers": [{"name": "c", "image": "i"}]}
    must(client.request("POST", "/api/v1/namespaces/default/pods", {"metadata": {"name": "db"}, "spec": spec}))
    tainted = {"name": "n", "labels": {"disk": "ssd"}, "taints": ["db:NoExecute"]}
    evicted = "node n: default/db would be evicted, because of the taint db:NoExecute"

    (removed,) = problems(plane, name="n", disruptions="fail")
    assert removed.startswith(
        "node n: default/db could not start again: 0/1 nodes are available: 1 node(s) didn't match"
    )
    assert [evicted] == [line.partition(" (expected")[0] for line in problems(plane, **tainted, disruptions="fail")]
    assert ({"disk": "ssd"}, []) == (labels(client, "n"), taints(client, "n"))
    assert [] == run(plane, **tainted, check=True, disruptions="fail", new_nodes=["n"]).warnings
    assert [evicted] == run(plane, **tainted, disruptions="warn").warnings
    assert ["db"] == [taint["key"] for taint in taints(client, "n")]


def test_the_pod_of_a_daemon_set_does_not_block_the_control_plane_taint(plane: ControlPlane, client: Client) -> None:
    create(client, "vm")
    room = {"status": {"allocatable": {"pods": "110"}, "capacity": {"pods": "110"}}}
    must(client.request("PATCH", "/api/v1/nodes/vm/status", room, content_type="application/merge-patch+json"))
    patch(client, "vm", {"spec": {"taints": []}})
    owner = {"apiVersion": "apps/v1", "kind": "DaemonSet", "name": "agent", "uid": "1", "controller": True}
    metadata = {"name": "agent", "ownerReferences": [owner]}
    spec = {"nodeName": "vm", "containers": [{"name": "c", "image": "i"}]}
    must(client.request("POST", "/api/v1/namespaces/default/pods", {"metadata": metadata, "spec": spec}))
    key = "node-role.kubernetes.io/control-plane"

    (warning,) = run(plane, name="vm", taints=[f"{key}:NoSchedule"], disruptions="fail").warnings

    assert warning.startswith("node vm: default/agent would keep running")
    assert [key] == [taint["key"] for taint in taints(client, "vm")]


def test_b1_an_undeclared_label_is_removed_and_unmanaged_ones_stay(plane: ControlPlane, client: Client) -> None:
    create(client, "n", existing="1")
    run(plane, name="n", labels={"a": "1", "b": "2"})
    assert {"existing": "1", "a": "1", "b": "2"} == labels(client, "n")

    output = run(plane, name="n", labels={"a": "1"})

    assert {"existing": "1", "a": "1"} == labels(client, "n")
    assert {
        "before_header": "n",
        "after_header": "n",
        "before": f'label b=2\nannotation {RECORD}={{"labels":["a","b"]}}\n',
        "after": f'annotation {RECORD}={{"labels":["a"]}}\n',
    } == output.diff
    assert output.result["changed"]


def test_b7_a_second_run_changes_nothing_and_check_mode_predicts_the_first(plane: ControlPlane, client: Client) -> None:
    create(client, "n")
    desired = {"labels": {"a": "1"}, "annotations": {"example.com/b": "two words"}, "taints": [DEDICATED]}
    before = node(client, "n")

    dry_run = run(plane, check=True, name="n", **desired)
    assert before == node(client, "n")
    done = run(plane, name="n", **desired)
    after = node(client, "n")
    again = run(plane, name="n", **desired)

    assert [True, True, False] == [output.result["changed"] for output in (dry_run, done, again)]
    assert dry_run.diff == done.diff
    assert {"before": "", "after": ""} == again.diff
    assert after == node(client, "n")
    for part in ("labels", "annotations", "taints"):
        assert dry_run.result[part] == done.result[part] == again.result[part]
    assert [DEDICATED] == taints(client, "n")


def test_b3_restricted_and_role_keys_are_set_by_an_administrator(plane: ControlPlane, client: Client) -> None:
    create(client, "n")
    desired = {
        "node-role.kubernetes.io/infra": "",
        "node-restriction.kubernetes.io/x": "1",
        "topology.kubernetes.io/zone": "a",
    }

    run(plane, name="n", labels=desired)

    assert desired == labels(client, "n")


def test_an_unmanaged_key_is_reported_and_unchanged(plane: ControlPlane, client: Client) -> None:
    create(client, "n", (DEDICATED, NOT_READY), equal="1", other="existing")
    desired = {"equal": "1", "other": "declared", "new": "x"}

    output = run(plane, name="n", labels=desired, taints=["dedicated=web:NoSchedule"], conflicts="keep")

    assert [
        {"node": "n", "kind": "label", "key": "equal", "wanted": "1", "found": "1", "owner": ""},
        {"node": "n", "kind": "label", "key": "other", "wanted": "declared", "found": "existing", "owner": ""},
        {"node": "n", "kind": "taint", "key": "dedicated:NoSchedule", "wanted": "web", "found": "db", "owner": ""},
    ] == output.result["conflicts"]
    assert "the label equal of n is unmanaged and stays unchanged" in output.warnings
    assert 'the label other of n is unmanaged and stays unchanged: "existing", not "declared"' in output.warnings
    run(plane, name="n")
    assert {"equal": "1", "other": "existing"} == labels(client, "n")
    assert [DEDICATED, NOT_READY] == taints(client, "n")
    assert RECORD not in node(client, "n")["metadata"].get("annotations", {})


def test_by_default_only_another_value_fails_and_before_any_change(plane: ControlPlane, client: Client) -> None:
    create(client, "a")
    create(client, "n", disk="hdd")

    expected = (
        'node n: label disk: "hdd" is unmanaged (expected the declared "ssd", managed by this owner; '
        "that needs conflicts: take (playbooks: node_labels_conflicts))"
    )
    assert [expected] == problems(plane, nodes=[{"name": name, "labels": {"disk": "ssd"}} for name in "an"])
    assert [{}, {"disk": "hdd"}] == [labels(client, name) for name in "an"]
    run(plane, name="n", labels={"disk": "hdd", "new": "x"})
    assert {"disk": "hdd", "new": "x"} == labels(client, "n")


def test_conflicts_can_fail_or_be_adopted(plane: ControlPlane, client: Client) -> None:
    create(client, "n", key="existing")

    (problem,) = problems(plane, name="n", labels={"key": "existing", "new": "x"}, conflicts="fail")
    assert problem.startswith('node n: label key: "existing" is unmanaged')
    assert {"key": "existing"} == labels(client, "n")
    run(plane, name="n", labels={"key": "declared"}, conflicts="take")
    assert {"key": "declared"} == labels(client, "n")
    output = run(plane, name="n", labels={"key": "mine"}, owner="other", conflicts="take")
    assert ["inventory"] == [conflict["owner"] for conflict in output.result["conflicts"]]
    assert {"key": "declared"} == labels(client, "n")


def test_two_owners_have_separate_records(plane: ControlPlane, client: Client) -> None:
    create(client, "n")
    run(plane, name="n", labels={"a": "1"})
    run(plane, name="n", labels={"b": "1"}, owner="storage")

    run(plane, name="n", state="absent")

    assert {"b": "1"} == labels(client, "n")
    assert ["node-labels.quorum.kube/storage"] == list(node(client, "n")["metadata"]["annotations"])


def test_unmanaged_taints_keep_their_order_and_fields(plane: ControlPlane, client: Client) -> None:
    create(client, "n", (NOT_READY,))

    run(plane, name="n", taints=[DEDICATED, {"key": "dedicated", "value": "db", "effect": "NoExecute"}])
    assert [NOT_READY, DEDICATED, {**DEDICATED, "effect": "NoExecute"}] == taints(client, "n")
    run(plane, name="n", taints=["dedicated=web:NoSchedule"])
    assert [NOT_READY, {**DEDICATED, "value": "web"}] == taints(client, "n")
    run(plane, name="n")
    assert [NOT_READY] == taints(client, "n")


def test_b6_untainting_the_control_plane_on_off_and_on(plane: ControlPlane, client: Client) -> None:
    create(client, "m", (CONTROL_PLANE, NOT_READY, LEGACY_TAINT))
    absent = ["node-role.kubernetes.io/control-plane:NoSchedule", "node-role.kubernetes.io/master"]

    for _round in range(2):
        run(plane, name="m", absent_taints=absent)
        assert [NOT_READY] == taints(client, "m")
        assert not run(plane, name="m", absent_taints=absent).result["changed"]
        run(plane, name="m")
        assert [NOT_READY, CONTROL_PLANE, LEGACY_TAINT] == taints(client, "m")


def test_a_concurrent_change_is_preserved(plane: ControlPlane, client: Client, monkeypatch: pytest.MonkeyPatch) -> None:
    create(client, "n")
    sent = []
    original = NodeReconciler.patch

    def interfere(self: NodeReconciler, name: str, body: Manifest) -> Manifest:
        sent.append(body)
        if len(sent) < 3:
            found = taints(client, "n")
            added = {**NOT_READY, "key": f"node.kubernetes.io/added-{len(sent)}"}
            patch(client, "n", {"spec": {"taints": [*found, added]}})
        return original(self, name, body)

    monkeypatch.setattr(NodeReconciler, "patch", interfere)
    run(plane, name="n", taints=[DEDICATED])

    assert 3 == len(sent)
    assert ["node.kubernetes.io/added-1", "node.kubernetes.io/added-2", "dedicated"] == [
        taint["key"] for taint in taints(client, "n")
    ]


def test_a_patch_with_a_lost_response_counts_as_a_change(
    plane: ControlPlane, client: Client, monkeypatch: pytest.MonkeyPatch
) -> None:
    create(client, "n")
    original = NodeReconciler.patch
    lost = []

    def lose(self: NodeReconciler, name: str, body: Manifest) -> Manifest:
        response = original(self, name, body)
        if not lost:
            lost.append(response)
            raise UnreachableError("the server", urllib3.exceptions.ProtocolError("Connection aborted."))
        return response

    monkeypatch.setattr(NodeReconciler, "patch", lose)
    output = run(plane, name="n", labels={"a": "1"})

    assert 1 == len(lost)
    assert output.result["changed"]
    assert {"a": "1"} == labels(client, "n")


def test_an_unavailable_server_is_retried(plane: ControlPlane, client: Client, monkeypatch: pytest.MonkeyPatch) -> None:
    create(client, "n")
    original = NodeReconciler.patch
    failures = []

    def away(self: NodeReconciler, name: str, body: Manifest) -> Manifest:
        if len(failures) < 2:
            failures.append(name)
            raise StatusError(503, "Service Unavailable")
        return original(self, name, body)

    monkeypatch.setattr(NodeReconciler, "patch", away)
    run(plane, name="n", labels={"a": "1"})

    assert ["n", "n"] == failures
    assert {"a": "1"} == labels(client, "n")


def test_a_node_that_is_deleted_meanwhile_is_named(
    plane: ControlPlane, client: Client, monkeypatch: pytest.MonkeyPatch
) -> None:
    for name in ("gone", "n"):
        create(client, name)
    original = NodeReconciler.reconcile_all

    def delete(self: NodeReconciler, *arguments: Any) -> Any:
        must(client.request("DELETE", "/api/v1/nodes/gone"))
        return original(self, *arguments)

    monkeypatch.setattr(NodeReconciler, "reconcile_all", delete)
    output = run(plane, nodes=[{"name": name, "labels": {"a": "1"}} for name in ("gone", "n")])

    assert output.result["failed"]
    assert output.result["msg"].startswith('node gone: 404 Not Found: nodes "gone" not found')
    assert {"a": "1"} == labels(client, "n")


def test_the_module_itself_through_ansible(plane: ControlPlane, client: Client) -> None:
    create(client, "n", equal="1")
    options = {"name": "n", "owner": "test", "labels": {"a": "1", "equal": "1"}, "kubeconfig": str(plane.kubeconfig)}
    run_module = [sys.executable, "-m", "ansible", "adhoc", "localhost", "-i", "localhost,", "-c", "local", "--diff"]
    run_module += ["-e", f"ansible_python_interpreter={sys.executable}", "-m", "quorum.kube.node_labels"]
    environment = {name: value for name, value in os.environ.items() if not name.startswith("K8S_AUTH_")}
    environment["ANSIBLE_STDOUT_CALLBACK"] = "ansible.builtin.minimal"

    ran = subprocess.run(
        [*run_module, "-a", json.dumps(options)],
        env=environment,
        capture_output=True,
        text=True,
        check=False,
        stdin=subprocess.DEVNULL,
    )
    result = json.loads(ran.stdout[ran.stdout.index("=> ") + 3 :])

    assert 0 == ran.returncode
    assert "+label a=1" in ran.stdout
    assert (True, {"kubernetes.io/hostname": "n", "equal": "1", "a": "1"}) == (result["changed"], result["labels"])
    assert "the label equal of n is unmanaged" in " ".join(
        ran.stdout.split() + ran.stderr.split() + result.get("warnings", [])
    )


def test_many_writers_lose_nothing(plane: ControlPlane, client: Client) -> None:
    create(client, "n")
    owners = [f"owner-{number}" for number in range(6)]
    threads = [
        threading.Thread(
            target=run, args=(plane,), kwargs={"name": "n", "owner": owner, "taints": [f"{owner}:NoSchedule"]}
        )
        for owner in owners
    ]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()

    assert owners == sorted(taint["key"] for taint in taints(client, "n"))


def test_all_problems_are_reported_before_the_first_patch(plane: ControlPlane, client: Client) -> None:
    create(client, "n")
    found = problems(
        plane,
        nodes=[
            {"name": "n", "labels": {"good": "1", "bad key": "1", "number": 1, "value": "a b"}},
            {"name": "n", "taints": ["nonsense", {"key": "a", "effect": "Never"}]},
        ],
        owner="a b",
    )

    assert 7 == len(found), found
    assert "nodes[0] (n).labels[number]: 1 (expected a string; quote it)" in found
    assert {} == labels(client, "n")


def test_label_validation_agrees_with_the_server(plane: ControlPlane, client: Client) -> None:
    """The module validates before it connects, so it has the words of the newest version."""

    def problems_in(version: FeatureGates, labels: dict[str, str]) -> list[Problem]:
        parser = DeclarationParser(version)
        parser.labels(labels, "labels")
        return parser.problems

    gates = parse_feature_gates(plane.version, None)
    create(client, "n")
    values = ["", "a", "a b", "-a", "a" * 63, "a" * 64, "ä", "true", "1.5", "a_b-c.d", "a/b"]
    keys = ["a", "", "a b", "example.com/a", "/a", "example.com/", "Ex.com/a", "a/b/c", "a" * 63, "a" * 64]
    for key, value in [(key, "v") for key in keys] + [("k", value) for value in values]:
        body = {"metadata": {"labels": {key: value}}}
        kind = "application/merge-patch+json"
        response = client.request("PATCH", "/api/v1/nodes/n", body, content_type=kind, dryRun="All")
        try:
            run(plane, check=True, name="n", labels={key: value})
            reported = []
        except InputError as error:
            reported = list(error.problems)
        actual = [f"labels: {cause['message']}" for cause in response.causes]
        if not gates.has("repeated errors are reported once"):
            actual = list(dict.fromkeys(actual))

        assert actual == [f"{each.place}: {each.found}" for each in problems_in(gates, {key: value})]
        assert (len(actual), problems_in(FeatureGates(), {key: value})) == (len(reported), reported)


def test_a_wrong_name_differs_from_an_unjoined_node(plane: ControlPlane, client: Client) -> None:
    create(client, "node-1.example.com")
    address = {"status": {"addresses": [{"type": "InternalIP", "address": "10.0.0.9"}]}}
    create(client, "worker-9")
    must(client.request("PATCH", "/api/v1/nodes/worker-9/status", address, content_type="application/merge-patch+json"))

    found = problems(
        plane,
        nodes=[{"name": "node-1"}, {"name": "w9", "address": "10.0.0.9"}, {"name": "worker-8", "address": "10.0.0.8"}],
    )
    skipped = run(plane, nodes=[{"name": "worker-9", "labels": {"a": "1"}}, {"name": "worker-8"}], unjoined="skip")

    assert [
        "node node-1: no such node, but node-1.example.com (expected the name node-1.example.com)",
        "node w9: no such node; 10.0.0.9 is the node worker-9 (expected the name worker-9)",
        f"node worker-8: it has not joined the cluster; similar names: worker-9 (expected {SHOWN})",
    ] == found
    assert ["worker-8"] == skipped.result["unjoined"]
    assert ["node worker-8: it has not joined the cluster"] == skipped.warnings
    assert {"a": "1"} == labels(client, "worker-9")


def test_a_node_that_joins_meanwhile_is_waited_for(plane: ControlPlane, client: Client) -> None:
    late = threading.Timer(1.5, lambda: run_client(plane, "late"))
    late.start()
    try:
        run(plane, name="late", labels={"a": "1"}, wait=20)
    finally:
        late.join()

    assert {"a": "1"} == labels(client, "late")


def test_a_wrong_name_is_not_waited_for(plane: ControlPlane, client: Client, monkeypatch: pytest.MonkeyPatch) -> None:
    create(client, "node-1.example.com")
    monkeypatch.setattr(time, "sleep", lambda _seconds: pytest.fail("the module waits"))

    found = problems(plane, nodes=[{"name": "node-1"}, {"name": "late"}], wait=60)

    assert 2 == len(found)


@pytest.mark.parametrize(
    "keys",
    [{"labels": {"a": "1"}}, {"annotations": {}}, {"taints": ["db:NoSchedule"]}, {"absent_taints": ["db"]}],
    ids=lambda keys: next(iter(keys)),
)
def test_absent_refuses_a_list_of_keys_because_it_would_remove_all(plane: ControlPlane, keys: Manifest) -> None:
    found = problems(plane, name="n", state="absent", **keys)

    assert [f"{next(iter(keys))}: set with state: absent"] == [line.partition(" (expected")[0] for line in found]


def test_absent_takes_the_list_of_nodes_that_present_has(plane: ControlPlane, client: Client) -> None:
    create(client, "n")
    nodes = [{"name": "n", "labels": {"a": "1"}}]
    run(plane, nodes=nodes)

    run(plane, nodes=nodes, state="absent")

    assert {} == labels(client, "n")


def test_a_task_without_an_owner_is_refused(tmp_path: Path) -> None:
    result = FakeHost(tmp_path).run_module(node_labels, name="n", labels={"a": "1"})

    assert "missing required arguments: owner" in result["msg"]


def test_an_empty_list_selects_no_node(plane: ControlPlane, client: Client) -> None:
    create(client, "n")
    run(plane, name="n", labels={"a": "1"})

    for state in ("present", "absent"):
        output = run(plane, nodes=[], state=state)
        assert {"changed": False, "nodes": [], "conflicts": [], "unjoined": []} == output.result

    assert {"a": "1"} == labels(client, "n")


def run_client(plane: ControlPlane, name: str) -> None:
    """Create a node over a new connection, because a connection serves only one thread."""
    client = plane.new_client()
    create(client, name)
    client.close()


def test_absent_without_names_applies_to_all_nodes(plane: ControlPlane, client: Client) -> None:
    for name in ("a", "b", "c"):
        create(client, name, (CONTROL_PLANE,))
    run(
        plane,
        nodes=[
            {"name": name, "labels": {"x": "1"}, "absent_taints": ["node-role.kubernetes.io/control-plane"]}
            for name in "ab"
        ],
    )
    before = node(client, "c")

    output = run(plane, state="absent")

    assert ["a", "b"] == [entry["name"] for entry in output.result["nodes"]]
    assert before == node(client, "c")
    for name in "ab":
        assert ({}, [CONTROL_PLANE]) == (labels(client, name), taints(client, name))
    assert not run(plane, state="absent").result["changed"]


def test_a_malformed_record_fails_before_the_first_patch(plane: ControlPlane, client: Client) -> None:
    create(client, "n")
    patch(client, "n", {"metadata": {"annotations": {RECORD: "{"}}})

    found = problems(plane, name="n", labels={"a": "1"})

    assert 1 == len(found)
    assert f"node n: metadata.annotations[{RECORD}]: {{ (expected an ownership record" in found[0]


def test_one_rejected_patch_does_not_stop_the_others(plane: ControlPlane, client: Client) -> None:
    """A user who may patch one node of two."""
    for name in ("allowed", "denied"):
        create(client, name)
    group = "rbac.authorization.k8s.io"
    rules = [
        {"apiGroups": [""], "resources": ["nodes"], "verbs": ["list", "get"]},
        {"apiGroups": [""], "resources": ["nodes"], "verbs": ["patch"], "resourceNames": ["allowed"]},
    ]
    reference = {"apiGroup": group, "kind": "ClusterRole", "name": "labeler"}
    for path, body in (
        ("clusterroles", {"kind": "ClusterRole", "rules": rules}),
        (
            "clusterrolebindings",
            {
                "kind": "ClusterRoleBinding",
                "roleRef": reference,
                "subjects": [{"kind": "User", "name": "labeler", "apiGroup": group}],
            },
        ),
    ):
        manifest = {"apiVersion": f"{group}/v1", "metadata": {"name": "labeler"}, **body}
        must(client.request("POST", f"/apis/{group}/v1/{path}", manifest))
    wait_for_permission(client, "labeler", "patch", "nodes", "allowed")

    nodes = [{"name": name, "labels": {"a": "1"}} for name in ("denied", "allowed")]
    output = run(plane, nodes=nodes, impersonate_user="labeler")

    assert output.result["failed"] and output.result["changed"]
    assert output.result["msg"].startswith('node denied: 403 Forbidden: nodes "denied" is forbidden')
    assert ({"a": "1"}, {}) == (labels(client, "allowed"), labels(client, "denied"))
