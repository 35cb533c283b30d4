# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""On a real cluster, the dry run shows whether a rollout starts, and a user's rights decide what is checked."""

from __future__ import annotations

import json
import sys

import pytest
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import must
from ansible_collections.quorum.kube.tests.kubernetes.reader import wait_for_permission
from ansible_collections.quorum.kube.tests.kubernetes.shared_plane import blank_plane
from ansible_collections.quorum.kube.tests.kubernetes.tasks import Tasks
from ansible_collections.quorum.kube.tests.kubernetes.test_applying import COMMAND
from ansible_collections.quorum.kube.tests.kubernetes.test_controllers import settle, unfinished
from ansible_collections.quorum.kube.tests.kubernetes.test_manifest_edits import Deployer
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.checks.test_past import PROBE, rule
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.gated import CHECKOUT
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.updates import app, node, resource


@pytest.fixture(scope="module")
def cluster(binaries, tmp_path_factory):
    with blank_plane(binaries) as plane, Tasks() as tasks:
        plane.start_controllers("deployment", "replicaset")
        for name in ("n1", "n2"):
            must(plane.client.create(node(name)))
        yield Deployer(plane, tmp_path_factory.mktemp("kubectl"), tasks)


def gate(cluster, manifest, *flags):
    return cluster.run([sys.executable, "-m", COMMAND, "-f", "-", *flags], manifest, check=False)


def test_the_dry_run_shows_whether_a_rollout_starts(cluster):
    """No checksum covers the `sizeLimit`, because the API server rewrites it."""

    def web(size="1Gi", **container):
        volumes = [{"name": "tmp", "emptyDir": {"sizeLimit": size}}]
        return app(2, "100m", pod={"volumes": volumes, **rule("podAntiAffinity", "web")}, container=container)

    variables = [{"name": "A", "value": "1"}]
    assert cluster.deploy(web(env=variables))["passed"]
    settle(cluster.client, lambda: not unfinished(cluster.client), 1)
    edits = [web("1024Mi", env=variables), web("2Gi", env=variables), web(env=variables, **PROBE), web()]

    assert [True, False, False, False] == [cluster.deploy(each)["passed"] for each in edits]
    assert [0, 1, 1, 1] == [gate(cluster, each, "--dry-run=server").returncode for each in edits]
    assert [0, 0, 1, 1] == [gate(cluster, each, "--live").returncode for each in edits]
    assert 1 == cluster.stored(web())["metadata"]["generation"]


def test_a_forbidden_kind_makes_a_check_incomplete_but_lets_an_apply_pass(cluster, tmp_path):
    config = resource("v1", "ConfigMap", "settings")
    cluster.run(["kubectl", "create", "clusterrole", "few", "--verb=get,list,create,patch", "--resource=no,po,cm"])
    cluster.run(["kubectl", "create", "clusterrolebinding", "few", "--clusterrole=few", "--user=few"])
    wait_for_permission(cluster.client, "few", "list", "nodes")
    access = json.loads(cluster.kubeconfig.read_text())
    access["users"][0]["user"]["as"] = "few"
    (tmp_path / "config").write_text(json.dumps(access))
    as_user, saved = f"--kubeconfig={tmp_path / 'config'}", tmp_path / "cluster.json"
    saved.write_text(cluster.run([sys.executable, "-m", COMMAND, "snapshot", as_user]).stdout)
    kinds = "namespaces, resourcequotas, validatingadmissionpolicies, validatingadmissionpolicybindings"
    line = f"not checked: you may not list {kinds}; fix: bind the ClusterRole quorum-kube-reader"

    for source in (as_user, f"--snapshot={saved}"):
        done = gate(cluster, config, source)
        assert (3, "", True) == (done.returncode, done.stderr, line in done.stdout.splitlines()[-1]), done.stdout
    applied = cluster.deploy(config, impersonate_user="few")
    assert (True, True, True) == (applied["passed"], applied["changed"], line in applied["msg"])

    cluster.run(["kubectl", "apply", "-f", str(CHECKOUT / "examples" / "gate" / "reader-role.yml")])
    cluster.run(["kubectl", "create", "clusterrolebinding", "all", "--clusterrole=quorum-kube-reader", "--user=few"])
    wait_for_permission(cluster.client, "few", "list", "namespaces")
    assert 0 == gate(cluster, config, as_user).returncode
