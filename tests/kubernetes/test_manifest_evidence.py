# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`manifest` says `ok` only for work that the real API server has done, also if that restarts."""

from __future__ import annotations

import json
import time
from concurrent.futures import ThreadPoolExecutor

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.applied_fields import LAST_APPLIED
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import ControlPlane, must
from ansible_collections.quorum.kube.tests.kubernetes.faulty_proxy import FaultyProxy
from ansible_collections.quorum.kube.tests.kubernetes.reader import reader_token, wait_for_permission
from ansible_collections.quorum.kube.tests.kubernetes.tasks import Tasks
from ansible_collections.quorum.kube.tests.kubernetes.test_applying import workload
from ansible_collections.quorum.kube.tests.kubernetes.test_controllers import settle
from ansible_collections.quorum.kube.tests.kubernetes.test_custom_resources import definition
from ansible_collections.quorum.kube.tests.kubernetes.test_manifest import rules_of
from ansible_collections.quorum.kube.tests.kubernetes.test_manifest_client import POLL, make_ready
from ansible_collections.quorum.kube.tests.kubernetes.test_manifest_edits import Deployer, node, simple
from ansible_collections.quorum.kube.tests.kubernetes.test_manifest_releases import job

RESTARTS, OBJECTS = 5, 60


@pytest.fixture(scope="module")
def plane(binaries):
    with ControlPlane(binaries, scheduler=False) as running:
        must(running.client.create(node("n1")))
        yield running


@pytest.fixture(scope="module")
def tasks():
    with Tasks() as running:
        yield running


@pytest.fixture
def cluster(plane, tasks, tmp_path):
    return Deployer(plane, tmp_path, tasks)


@pytest.fixture
def proxy(plane):
    with FaultyProxy(plane) as running:
        yield running


def messages(result, severity="error"):
    return [each["message"] for each in result["findings"] if each["severity"] == severity]


def test_an_object_is_deleted_through_the_version_that_is_served(cluster):
    spec = {"schedule": "@daily", "jobTemplate": {"spec": job("a")["spec"]}}
    cron_job = {**simple("CronJob", "old", spec=spec), "apiVersion": "batch/v1"}
    deployment = workload("Deployment", "old", {})
    thing = {"apiVersion": "old.example.com/v1", "kind": "Thing", "metadata": {"name": "old"}}
    assert cluster.deploy([cron_job, deployment, definition("old.example.com", {}), thing], live=False)["passed"]
    versions = ["batch/v1beta1", "extensions/v1beta1", "old.example.com/v1alpha1"]
    old = [{**each, "apiVersion": version} for each, version in zip([cron_job, deployment, thing], versions)]

    runs = [cluster.deploy(old, state="absent") for _run in range(2)]

    assert ["3 of 3 objects changed", "0 of 3 objects changed"] == [each["msg"].split("; ")[-1] for each in runs]
    assert [404, 404] == [cluster.client.get(each).status for each in (cron_job, deployment)]
    assert [] == must(cluster.client.request("GET", "/apis/old.example.com/v1/things"))["items"]


def test_a_kind_that_its_api_has_never_had_is_not_called_absent(cluster):
    result = cluster.deploy(simple("Deployment", "mistyped"), state="absent")

    assert ['no matches for kind "Deployment" in version "v1"'] == messages(result)
    assert result["msg"].endswith("nothing was deleted")


@pytest.mark.parametrize("pages", ["GET", "GET /configmaps/"])
def test_a_page_with_404_proves_no_absence(cluster, proxy, pages):
    proxy.fail(pages, *[404] * 99)

    result = cluster.deploy(simple("ConfigMap", "anywhere"), state="absent", **proxy.access)

    assert (False, True) == (result["passed"], "404 Not Found" in result["msg"])


def test_a_page_with_404_does_not_end_a_wait(cluster, proxy):
    manifest = workload("Deployment", "healthy", {})
    proxy.fail(POLL, 404, 404, 404, lambda: make_ready(cluster.client, manifest))

    assert cluster.deploy(manifest, wait=True, wait_sleep=0, live=False, **proxy.access)["passed"]


def test_one_list_replaces_the_reads_of_a_dry_run_unless_an_object_changes_after_it(cluster, proxy):
    release = [simple("Secret", f"many-{number}", data={"a": "YQ=="}) for number in range(10)]
    assert cluster.deploy(release, live=False)["passed"]
    release[1]["data"] = release[9]["data"] = {"a": "Yg=="}
    proxy.fail("PATCH many-9", lambda: must(cluster.client.replace({**cluster.stored(release[9]), **release[9]})))

    result = cluster.deploy(release, live=False, check=True, **proxy.access)

    assert ["many-1"] == [each["after"]["metadata"]["name"] for each in result["diff"]]
    assert ["secrets?limit=20", "many-9"] == [each.rpartition("/")[2] for each in proxy.matching("GET /secrets")]


def test_an_object_that_is_being_deleted_is_not_present(cluster):
    manifest = simple("Service", "leaving", spec={"ports": [{"port": 80}]})
    must(cluster.client.create({**manifest, "metadata": {**manifest["metadata"], "finalizers": ["example.com/lb"]}}))
    must(cluster.client.delete(manifest))

    result = cluster.deploy([simple("ConfigMap", "beside"), manifest], live=False)

    expected = "it is being deleted, and only waits for the finalizers example.com/lb; apply it again when it is gone"
    assert ([expected], False) == (messages(result), result["changed"])


def test_a_write_with_a_timeout_has_an_unknown_result(cluster, proxy):
    manifest = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"generateName": "late-"}}
    proxy.fail("POST", None, 504)

    result = cluster.deploy(manifest, live=False, **proxy.access)

    assert result["msg"].endswith("0 of 1 objects changed: 1 unknown, 0 skipped")
    assert "the state of the object is unknown: 504" in messages(result)[0]


@pytest.mark.parametrize(
    ("name", "keys", "is_kept"),
    [("same", ["user", "password"], False), ("changed", ["password"], False), ("others", ["token"], True)],
)
def test_no_old_password_stays_in_the_annotation_of_kubectl(cluster, name, keys, is_kept):
    cluster.apply(simple("Secret", name, stringData={"user": "a", "password": "old"}))
    manifest = simple("Secret", name, stringData=dict.fromkeys(keys, "a"))

    assert cluster.deploy(manifest, live=False)["passed"]

    assert is_kept is (LAST_APPLIED in cluster.stored(manifest)["metadata"].get("annotations", {}))
    assert not cluster.deploy(manifest, live=False)["changed"]


@pytest.mark.parametrize("module", ["manifest", "snapshot"])
def test_a_kubeconfig_that_is_text_is_not_quoted(cluster, tasks, tmp_path, module):
    text = cluster.kubeconfig.read_text()
    options = {"definition": simple("ConfigMap", "a"), "state": "present"}
    if module == "snapshot":
        options = {"path": str(tmp_path / "cluster.json")}

    result = tasks.run(f"quorum.kube.{module}", {**options, "kubeconfig": text})

    assert "from_yaml" in result["msg"]
    assert json.loads(text)["users"][0]["user"]["token"] not in json.dumps(result)


def test_a_job_that_deletes_itself_has_the_result_of_its_events(plane, cluster, proxy):
    plane.start_controllers("job", "ttl-after-finished", "garbagecollector")
    release = [job(name, ttlSecondsAfterFinished=0, backoffLimit=0) for name in ("failed", "succeeded")]

    def pods_of(name):
        return cluster.client.list("Pod", labelSelector=f"job-name={name}")

    def finish():
        for manifest in release:
            name = manifest["metadata"]["name"]
            settle(cluster.client, lambda name=name: pods_of(name), 0)
            pod = {"apiVersion": "v1", "kind": "Pod", **pods_of(name)[0], "status": {"phase": name.title()}}
            must(cluster.client.replace(pod, "status"))
        settle(cluster.client, lambda: not cluster.client.list("Job", "batch/v1"), 0)

    proxy.fail("GET /namespaces/default/jobs?", finish)
    result = cluster.deploy(release, wait=True, wait_sleep=0, live=False, **proxy.access)

    assert ["failed"] == [each["name"] for each in result["hanging"]]
    assert ("BackoffLimitExceeded" in messages(result)[0], []) == (True, rules_of(result, "warning"))

    assert cluster.deploy(job("removed"), live=False)["passed"]
    settle(cluster.client, lambda: pods_of("removed"), 0)
    assert [] == cluster.deploy(job("removed"), state="absent", wait=True)["findings"]
    settle(cluster.client, lambda: not pods_of("removed"), 0)
    plane.stop_controllers()


def test_restarts_do_not_fail_the_apply_of_a_user_with_rbac(plane, cluster):
    token, user = reader_token(plane.client), "system:serviceaccount:default:gate"
    cluster.run(["kubectl", "create", "clusterrolebinding", "admin", "--clusterrole=cluster-admin", f"--user={user}"])
    wait_for_permission(plane.client, user, "patch", "configmaps")
    kubeconfig, interrupted = str(plane.write_kubeconfig(token)), 0

    for run in range(3 * RESTARTS):  # A busy machine may end an apply before its restart.
        release = [simple("ConfigMap", f"run-{run}-{number:02}") for number in range(OBJECTS)]
        with ThreadPoolExecutor() as pool:
            task = pool.submit(cluster.deploy, release, kubeconfig=kubeconfig, live=False)
            while not (task.done() or plane.client.get(release[0]).accepted):
                time.sleep(0.005)
            plane.kill_apiserver()
            interrupted += not task.done()
            plane.restart_apiserver()
        assert task.result()["passed"], task.result()["findings"]
        assert all(plane.client.get(each).accepted for each in release)
        if interrupted == RESTARTS:
            break

    assert RESTARTS == interrupted
