# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps of an add-on in their order, with faults that a real API server shows only by accident.

tests/kubernetes/test_addons.py has the real one, and the real Helm.
"""

from __future__ import annotations

import base64
import json
from contextlib import contextmanager
from types import SimpleNamespace

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.documents import DEFINITION, Document
from ansible_collections.quorum.kube.plugins.module_utils._kube.results.apply import ApiError, ObjectResult
from ansible_collections.quorum.kube.plugins.module_utils._kube.results.workload import subject_of
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.addons import cluster as cluster_module
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.addons import health, install, release_policy
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.addons.build import build_addon
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.addons.checks import AddonError
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.addons.cluster import Cluster
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.addons.helm import Release
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.addons.records import TYPE, Record, Reference
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.variables.addons import Addon
from ansible_collections.quorum.kube.tests.unit.plugins.fake_host import FakeClock

NEW, OLD = (Reference("v1", "ConfigMap", "default", name) for name in ("new", "old"))
CLAIM = Reference("v1", "PersistentVolumeClaim", "default", "data")
MANIFESTS = Addon("app", definition=[NEW.manifest])
CHART = MANIFESTS._replace(chart="/chart")
INSTALLED = Record((OLD, CLAIM), "digest", "default", 1)
POLICY = "quorum-kube-addon-app, quorum-kube-addon-app"
NO_WEBHOOK = "failed calling webhook a.test"


def outcome(value, message="", **fields):
    subject = subject_of(Document(value, DEFINITION, 1, None), "default")
    return ObjectResult(subject, value, True, "create", error=ApiError(message) if message else None)._replace(**fields)


def revision(number, status="deployed"):
    return {"name": f"revision-{number}", "labels": {"version": str(number), "status": status}}


class SimulatedCluster:
    """Records each change as an event. The one at the position `failing` fails.

    Attributes:
        history: The revisions of Helm's release.
        denials: What the API server answers to the probe of the release's policy, in turn. The last one repeats.
        dry_run_error: What it answers to the dry run of the add-on.
    """

    client, kubeconfig, timeout, proxy = None, "", 10, ""
    until_webhooks_respond = Cluster.until_webhooks_respond

    def __init__(self):
        self.events, self.failing, self.records, self.history, self.gone = [], None, {}, [], ()
        self.denials, self.dry_run_error = [release_policy._DENIAL], ""

    def run(self, addon):
        installer = install.Installer(self, check_mode=False)
        return installer.install(addon) if addon.is_present else installer.remove(addon.name)

    def params(self, namespace, _manager):
        return {"namespace": namespace, "kubernetes_version": "1.34.3"}

    def applier(self, documents, _params, _owner):
        objects = [document.value for document in documents]
        return SimpleNamespace(
            dry_run=lambda: [outcome(value, self.dry_run_error) for value in objects],
            apply=lambda: self._change("apply", objects),
        )

    def with_admitted_pods(self, request, _plan):
        return request

    def write(self, objects, check_mode=False):
        if check_mode:
            return [outcome(objects[0], self.denials.pop(0) if self.denials[1:] else self.denials[0])]
        return self._change("write", objects)

    def delete(self, references, check_mode):
        objects = [reference.manifest for reference in references]
        return list(map(outcome, objects)) if check_mode else self._change("delete", objects)

    def find(self, reference):
        return {} if reference in self.gone else {"metadata": {"uid": reference.name}}

    def revisions(self, _name, _namespace):
        return self.history

    def _change(self, verb, objects):
        if not objects:
            return []
        event = f"{verb} {', '.join(value['metadata']['name'] for value in objects)}"
        if objects[0].get("type") == TYPE:
            record = Record(**json.loads(base64.b64decode(objects[0]["data"]["record"])))
            words = [name for *_others, name in record.objects]
            words += ["(protected)"] * bool(record.release_namespace) + ["(ready)"] * bool(record.digest)
            event = f"record {' '.join(words)}"
        self.events.append(event)
        return [outcome(value, "refused" if self.failing == len(self.events) - 1 else "") for value in objects]


@pytest.fixture
def cluster(monkeypatch):
    simulated = SimulatedCluster()
    chart = SimpleNamespace(install=lambda *_arguments: simulated.events.append("helm") or Release(3, ""))

    @contextmanager
    def build(addon, *_arguments):
        with build_addon(addon._replace(chart=""), "1.34.3") as built:
            yield built._replace(chart=chart if addon.chart else None)

    monkeypatch.setattr(install, "build_addon", build)
    monkeypatch.setattr(install, "read_records", lambda _client: dict(simulated.records))
    monkeypatch.setattr(install, "cluster_version", lambda _client: "1.34.3")
    monkeypatch.setattr(install, "list_objects", lambda *_arguments: [])
    monkeypatch.setattr(install, "wait_for_rollouts", lambda *_arguments: simulated.events.append("wait") or [])
    for module in (cluster_module, release_policy):
        monkeypatch.setattr(module, "time", FakeClock())
    return simulated


STEPS = {
    "manifests change": (
        MANIFESTS,
        INSTALLED._replace(release_namespace=""),
        ["record old data new", "apply new", "wait", "delete old", "record new (ready)"],
    ),
    "a chart is new": (
        CHART,
        None,
        [
            "record new",
            "record new",
            f"write {POLICY}",
            "record new (protected)",
            "helm",
            "wait",
            "record new (protected) (ready)",
        ],
    ),
    "a chart changes": (
        CHART,
        INSTALLED,
        [
            "record old data new (protected)",
            "write data",
            "helm",
            "wait",
            "delete old",
            "record new (protected) (ready)",
        ],
    ),
    "a chart is removed": (
        CHART._replace(state="absent"),
        INSTALLED,
        ["delete old", "delete revision-2", f"delete {POLICY}", "delete quorum-kube-addon-app"],
    ),
}


@pytest.mark.parametrize(("addon", "record", "expected"), STEPS.values(), ids=STEPS)
def test_the_steps_have_their_order_and_none_follows_a_failed_one(cluster, addon, record, expected):
    cluster.records, cluster.history = ({"app": record}, [revision(2)]) if record else ({}, [])
    cluster.run(addon)
    assert expected == cluster.events

    for position, event in enumerate(expected):
        if event not in ("helm", "wait"):
            cluster.events, cluster.failing = [], position
            with pytest.raises(AddonError, match="refused"):
                cluster.run(addon)
            assert expected[: position + 1] == cluster.events


@pytest.mark.parametrize(
    ("digest", "statuses", "expected"),
    [
        pytest.param("", ["deployed", "pending-upgrade"], ["delete revision-3"], id="of an interrupted run"),
        pytest.param("digest", ["deployed", "pending-upgrade"], [], id="of an administrator's upgrade"),
        pytest.param("", ["pending-install", "failed"], [], id="the last one has ended"),
    ],
)
def test_only_the_pending_revision_of_an_interrupted_run_is_deleted(cluster, digest, statuses, expected):
    cluster.records = {"app": INSTALLED._replace(digest=digest)}
    cluster.history = [revision(number, status) for number, status in enumerate(statuses, 2)]

    cluster.run(CHART)

    assert expected == [event for event in cluster.events if "revision" in event]


def test_a_claim_that_is_gone_is_not_created_again_to_protect_it(cluster):
    cluster.records, cluster.gone = {"app": INSTALLED}, [CLAIM]

    cluster.run(CHART)

    assert "write data" not in cluster.events


def test_a_replacement_of_a_removed_addon_can_drop_their_shared_object(cluster):
    cluster.records = {"app": Record((OLD,), "digest"), "other": Record((OLD,), "digest")}
    installer = install.Installer(cluster, check_mode=False)

    installer.remove("other")
    assert "delete old" not in cluster.events
    installer.install(MANIFESTS)
    assert "delete old" in cluster.events


@pytest.mark.parametrize("answer", ["", "the namespace is being deleted"])
def test_helm_does_not_run_until_the_policy_itself_rejects_the_probe(cluster, answer):
    cluster.records, cluster.denials = {"app": INSTALLED}, [answer]
    with pytest.raises(AddonError, match="does not enforce the policy"):
        cluster.run(CHART)
    assert ["record old data new", f"write {POLICY}"] == cluster.events[-2:]

    cluster.denials = [answer] * 100 + [release_policy._DENIAL]  # 25 s, which is more than the timeout
    assert "updated" == cluster.run(CHART).verb


def test_only_the_owner_of_a_webhook_may_be_applied_while_that_is_down(cluster):
    webhook = Reference("admissionregistration.k8s.io/v1", "ValidatingWebhookConfiguration", "", "a").manifest
    owner = MANIFESTS._replace(definition=[NEW.manifest, webhook])

    for addon, message in ((MANIFESTS, NO_WEBHOOK), (owner, "forbidden")):
        cluster.dry_run_error = message
        with pytest.raises(AddonError, match="nothing of it was applied"):
            cluster.run(addon)
    assert [] == cluster.events

    cluster.dry_run_error = NO_WEBHOOK
    assert "installed" == cluster.run(owner).verb


@pytest.mark.parametrize(
    ("other", "attempts"),
    [
        pytest.param({}, 5, id="until the timeout"),
        pytest.param({"message": "forbidden"}, 1, id="another error"),
        pytest.param({"message": "no such kind", "dependency": "its CRD"}, 5, id="an object that waits for another"),
    ],
)
def test_a_request_is_repeated_only_while_nothing_but_webhooks_fails(cluster, other, attempts):
    results = [[outcome(NEW.manifest, NO_WEBHOOK), outcome(OLD.manifest, **other)]] * 9

    cluster.until_webhooks_respond(results.pop)

    assert attempts == 9 - len(results)


def test_the_last_revision_has_the_highest_number(monkeypatch):
    secrets = [{"metadata": revision(number)} for number in (10, "forged", 9)]
    monkeypatch.setattr(cluster_module, "list_objects", lambda *_arguments, **_options: secrets)

    assert [revision("forged"), revision(9), revision(10)] == Cluster(None, "", 0).revisions("app", "default")


def test_an_addon_whose_workload_is_gone_is_not_ready(monkeypatch):
    workloads = [Reference(version, "Deployment", "default", "web") for version in ("apps/v1", "a.test/v1")]
    monkeypatch.setattr(health, "read_records", lambda _client: {"app": Record((OLD, *workloads), "digest")})
    monkeypatch.setattr(health, "list_objects", lambda *_arguments: [])

    found = health._health(None, [{"name": "app", "state": "present"}, {"name": "old", "state": "absent"}])

    assert ["the add-on app lacks the Deployment default/web; run quorum.kube.addons"] == list(map(str, found.problems))
    assert ([], [], [], [], "") == found._replace(problems=[])


@pytest.mark.parametrize(("check_mode", "is_repaired"), [(False, True), (True, False)])
def test_an_unchanged_chart_is_repaired_from_its_release_without_helm(cluster, monkeypatch, check_mode, is_repaired):
    release = Release(1, json.dumps(OLD.manifest))
    monkeypatch.setattr(install.helm, "stored_release", lambda *_arguments: release)
    with install.build_addon(CHART) as built:
        cluster.records, cluster.history = (
            {"app": Record((OLD,), built.digest, "default", 1, release.digest)},
            [revision(1)],
        )

    install.Installer(cluster, check_mode).install(CHART)

    assert [
        "record old (protected)",
        "apply old",
        "wait",
        "record old (protected) (ready)",
    ] * is_repaired == cluster.events


def test_the_namespaces_of_a_chart_are_applied_before_helm_runs(cluster):
    namespace = Reference("v1", "Namespace", "", "shop").manifest

    cluster.run(CHART._replace(definition=[namespace, NEW.manifest]))

    assert ["apply shop", "helm"] == [event for event in cluster.events if event.startswith(("apply", "helm"))]


def test_a_warning_of_the_api_server_stops_nothing_and_no_error_has_the_value_of_a_secret():
    secret = {**Reference("v1", "Secret", "default", "a").manifest, "data": {"a": "hunter", "b": ""}}
    install._raise_errors("rejected", (), [outcome(secret, warnings=["deprecated"])])

    with pytest.raises(AddonError, match=r"Secret default/a: cannot read \(hidden\) \["):
        install._raise_errors("rejected", (), [outcome(secret, "cannot read hunter")])


def test_the_difference_is_shown_before_the_first_change(cluster):
    cluster.records["app"] = Record((NEW,), "digest")
    installer = install.Installer(cluster, False, announce=lambda _name, found: cluster.events.append(found))

    installer.install(MANIFESTS)

    assert install.Difference("differs in ConfigMap default/new", "applies in place") == cluster.events[0]
