# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`kubectl gate why` and `kubectl gate snapshot` on a real API server, with few permissions."""

from __future__ import annotations

import json
import stat

import pytest
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.cli import command
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import must
from ansible_collections.quorum.kube.tests.kubernetes.reader import GROUP, reader_token, wait_for_permission
from ansible_collections.quorum.kube.tests.kubernetes.shared_plane import blank_plane
from ansible_collections.quorum.kube.tests.kubernetes.test_live import node

SECRET = "battery-staple"
ENDED = {"reason": "OOMKilled", "exitCode": 137, "message": SECRET}


@pytest.fixture(scope="module")
def plane(binaries):
    with blank_plane(binaries, scheduler=False) as running:
        client = running.client
        must(client.create(node("small", "1")))
        env = [{"name": "JAVA_OPTS", "value": f"-Dkey={SECRET} -Xmx2g"}, {"name": "KEY", "value": SECRET}]
        container = {
            "name": "c",
            "image": "i",
            "env": env,
            "args": [SECRET],
            "resources": {"limits": {"memory": "1Gi"}},
        }
        spec = {"nodeName": "small", "containers": [container]}
        pod = must(client.create({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "java"}, "spec": spec}))
        ended = {"name": "c", "image": "i", "imageID": "", "ready": True, "restartCount": 1}
        pod["status"].update(phase="Running", containerStatuses=[{**ended, "lastState": {"terminated": ENDED}}])
        must(client.replace(pod, "status"))
        involved = {"kind": "Pod", "namespace": "default", "name": "java", "uid": pod["metadata"]["uid"]}
        event = {"metadata": {"name": "java"}, "involvedObject": involved, "type": "Warning", "reason": "Unhealthy"}
        must(client.request("POST", "/api/v1/namespaces/default/events", {**event, "message": SECRET}))
        yield running


def token_for(plane, name, resources, kind="ClusterRole"):
    """Return the token of an account that may only list these resources. A Role limits that to `default`."""
    client, metadata = plane.client, {"name": name, "namespace": "default"}
    must(client.create({"apiVersion": "v1", "kind": "ServiceAccount", "metadata": metadata}))
    path = f"/apis/{GROUP}/v1/{'clusterrole' if kind == 'ClusterRole' else 'namespaces/default/role'}"
    rules = [{"apiGroups": [""], "resources": resources, "verbs": ["list"]}]
    must(client.request("POST", f"{path}s", {"metadata": metadata, "rules": rules}))
    binding = {"roleRef": {"kind": kind, "name": name}, "subjects": [{"kind": "ServiceAccount", **metadata}]}
    must(client.request("POST", f"{path}bindings", {"metadata": metadata, **binding}))
    wait_for_permission(client, f"system:serviceaccount:default:{name}", "list", "pods", namespace="default")
    return must(client.request("POST", f"/api/v1/namespaces/default/serviceaccounts/{name}/token", {}))["status"][
        "token"
    ]


def why(capsys, *arguments):
    code = command.run(["why", "-ojson", *arguments])
    answer = json.loads(capsys.readouterr().out)
    return code, answer["entries"], answer["not_read"]


def test_the_documented_role_suffices_and_a_snapshot_gives_the_same_answer(plane, tmp_path, capsys):
    access, path = f"--kubeconfig={plane.write_kubeconfig(reader_token(plane.client))}", tmp_path / "cluster.json"

    code, entries, not_read = why(capsys, access)

    assert (1, ["cannot read the metrics API: 404 Not Found"]) == (code, not_read)
    assert "-Xmx2g in JAVA_OPTS" in entries[0]["summary"]
    assert 0 == command.run(["snapshot", str(path), access])
    assert capsys.readouterr().out.startswith("Saved 1 node and 1 pod of Kubernetes 1.")
    assert (False, 0o600) == (SECRET in path.read_text(), stat.S_IMODE(path.stat().st_mode))
    assert f"Event Unhealthy: {SECRET}" == entries[0]["details"][-1]
    assert 0 == command.run(["snapshot", str(path), "--with-messages", access])
    capsys.readouterr()
    assert entries == why(capsys, f"--snapshot={path}")[1]
    assert "nodes/proxy: 403 Forbidden" in why(capsys, "node/small", access)[2][-1]


def test_it_names_what_it_may_not_read_and_goes_on(plane, capsys):
    kubeconfig = plane.write_kubeconfig(token_for(plane, "narrow", ["nodes", "pods"]))

    code, entries, not_read = why(capsys, f"--kubeconfig={kubeconfig}")

    assert (1, "oom-killed") == (code, entries[0]["topic"])
    assert "poddisruptionbudgets" in not_read[0]


def test_a_user_of_one_namespace_learns_what_the_status_shows(plane, capsys):
    kubeconfig = plane.write_kubeconfig(token_for(plane, "tenant", ["events", "pods"], "Role"))

    code, entries, not_read = why(capsys, "java", f"--kubeconfig={kubeconfig}")

    assert (1, ["oom-killed"]) == (code, [entry["topic"] for entry in entries])
    assert f"Event Unhealthy: {SECRET}" == entries[0]["details"][-1]
    assert not_read[0].startswith("cannot list nodes: 403 Forbidden, so there are no plans")
