# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The add-ons against the real API server and controllers, with the real helm and kustomize. No kubelet runs."""

from __future__ import annotations

import base64
import contextlib
import functools
import gzip
import http.server
import json
import os
import subprocess
import sys
import threading
import time
from pathlib import Path

import pytest
import yaml
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._kube_api.access import ClusterAccess
from ansible_collections.quorum.kube.plugins.module_utils._kube_api.kube_api import connect, list_objects
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.addons import cluster as cluster_module
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.addons import install, release_policy
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.addons.checks import AddonError
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.addons.cluster import Cluster
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.addons.health import read_health
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.addons.install import Installer
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.addons.named import Site, resolve
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.variables.addons import parse_addons
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.apply.rollout import wait_for_rollouts
from ansible_collections.quorum.kube.tests.kubernetes.client import Client
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import must
from ansible_collections.quorum.kube.tests.kubernetes.faults import node
from ansible_collections.quorum.kube.tests.kubernetes.shared_plane import blank_plane

FETCH = Path(__file__).resolve().parents[1] / "assets" / "fetch"
POLICIES = "/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies"
ENFORCE = "pod-security.kubernetes.io/enforce"


@pytest.fixture(scope="module")
def plane(binaries):
    """The node keeps its taint not-ready, as in a cluster without a pod network."""
    programs = subprocess.check_output([FETCH, "helm", "kustomize"], text=True).splitlines()
    with blank_plane(binaries, scheduler=False) as running, pytest.MonkeyPatch.context() as patch:
        patch.setenv("PATH", os.pathsep.join([*programs, os.environ["PATH"]]))
        running.start_controllers("deployment", "replicaset", "serviceaccount", "clusterrole-aggregation")
        must(running.client.create(node("one", "4", "east")))
        taints = [{"key": "node.kubernetes.io/not-ready", "effect": "NoSchedule"}]
        must(running.client.replace({**must(running.client.get(node("one", "4", "east"))), "spec": {"taints": taints}}))
        yield running


@contextlib.contextmanager
def installer_of(plane, check=False, timeout=60):
    kubeconfig = str(plane.kubeconfig)
    with connect(ClusterAccess.from_params({"kubeconfig": kubeconfig})) as client:
        yield Installer(Cluster(client, kubeconfig, timeout), check)


def run(plane, *entries, check=False, timeout=60):
    """Return the verb and the changed objects of each add-on."""
    with installer_of(plane, check, timeout) as installer:
        addons = [resolve(addon, Site()) for addon in parse_addons(list(entries))]
        outcomes = [installer.install(each) if each.is_present else installer.remove(each.name) for each in addons]
    return [(each.verb, sorted(change.subject.title for change in each.changes)) for each in outcomes]


def get(plane, path):
    response = plane.client.request("GET", path)
    return response.body if response.accepted else None


def eventually(read):
    for _attempt in range(600):
        if value := read():
            return value
        time.sleep(0.2)
    raise AssertionError("kube-controller-manager does not act")


def names(plane, namespace, resource):
    found = get(plane, f"/api/v1/namespaces/{namespace}/{resource}")["items"]
    return [each["metadata"]["name"] for each in found if "deletionTimestamp" not in each["metadata"]]


def manifest(kind, name, version="v1", **fields):
    return {"apiVersion": version, "kind": kind, "metadata": {"name": name}, **fields}


def config(name, value="1"):
    return manifest("ConfigMap", name, data={"a": value})


def claim():
    spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    return manifest("PersistentVolumeClaim", "data", spec=spec)


def deployment(replicas=1, **spec):
    template = {"metadata": {"labels": {"a": "b"}}, "spec": {"containers": [{"name": "c", "image": "web:1"}], **spec}}
    spec = {"replicas": replicas, "selector": {"matchLabels": {"a": "b"}}, "template": template}
    return manifest("Deployment", "web", "apps/v1", spec=spec)


def crd(group, scope="Namespaced"):
    version = {"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": {"type": "object"}}}
    spec = {"group": group, "scope": scope, "names": {"kind": "Pool", "plural": "pools"}, "versions": [version]}
    return manifest("CustomResourceDefinition", f"pools.{group}", "apiextensions.k8s.io/v1", spec=spec)


def has_crd(plane, group):
    found = get(plane, f"/apis/apiextensions.k8s.io/v1/customresourcedefinitions/pools.{group}")
    return bool(found) and "deletionTimestamp" not in found["metadata"]


def write(directory, files):
    for name, content in files.items():
        (directory / name).parent.mkdir(parents=True, exist_ok=True)
        (directory / name).write_text(content if isinstance(content, str) else yaml.safe_dump(content))
    return str(directory)


def test_an_addon_is_installed_repaired_pruned_and_removed_but_keeps_its_data(plane):
    secret = manifest("Secret", "login", stringData={"password": "x"})
    objects = [manifest("Pool", "p", "life.test/v1"), crd("life.test"), claim(), secret, config("old"), deployment(0)]
    addon = {"name": "life", "namespace": "life", "pod_security": "restricted", "definition": objects}
    pool, definition = "Pool life/p", "CustomResourceDefinition pools.life.test"
    core = ["Deployment life/web", "Namespace life", "PersistentVolumeClaim life/data", pool, "Secret life/login"]
    installed = [("installed", ["ConfigMap life/old", definition, *core])]

    assert (installed, None) == (run(plane, addon, check=True), get(plane, "/api/v1/namespaces/life"))
    assert installed == run(plane, addon)
    assert "restricted" == get(plane, "/api/v1/namespaces/life")["metadata"]["labels"][ENFORCE]
    assert [("", [])] == run(plane, addon)

    path = "/api/v1/namespaces/life/configmaps/old"
    must(plane.client.replace({**get(plane, path), "data": {"a": "by hand"}}))
    assert ([("updated", ["ConfigMap life/old"])], {"a": "1"}) == (run(plane, addon), get(plane, path)["data"])

    smaller = {**addon, "definition": [objects[0], config("new")]}
    changes = [("updated", ["ConfigMap life/new", "ConfigMap life/old", "Deployment life/web", "Secret life/login"])]
    assert (changes, ["old"]) == (run(plane, smaller, check=True), names(plane, "life", "configmaps"))
    assert (changes, ["new"]) == (run(plane, smaller), names(plane, "life", "configmaps"))

    absent = {"name": "life", "state": "absent"}
    assert [("removed", ["ConfigMap life/new", pool])] == run(plane, absent)
    assert [("", [])] == run(plane, absent)
    assert (["data"], True) == (names(plane, "life", "persistentvolumeclaims"), has_crd(plane, "life.test"))
    assert "Active" == get(plane, "/api/v1/namespaces/life")["status"]["phase"]


@pytest.mark.parametrize(
    ("bad", "reason"),
    [
        (deployment(), "no node fits. On one: taint node.kubernetes.io/not-ready"),
        (deployment(0, restartPolicy="Sometimes"), "Sometimes"),
        (manifest("Pool", "p", "unknown.test/v1"), 'no matches for kind "Pool"'),
    ],
)
def test_a_rejected_addon_changes_nothing(plane, bad, reason):
    with pytest.raises(AddonError, match="nothing of it was applied") as error:
        run(plane, {"name": "bad", "namespace": "bad", "definition": [config("fine"), bad]})

    assert reason in str(error.value)
    assert None is get(plane, "/api/v1/namespaces/bad")
    assert "quorum-kube-addon-bad" not in names(plane, "kube-system", "secrets")


def test_a_new_order_is_an_update_and_a_field_of_another_manager_only_a_warning(plane):
    def addon(*names):
        containers = [{"name": "c", "image": "web:1", "env": [{"name": name, "value": "1"} for name in names]}]
        return {"name": "order", "namespace": "order", "definition": [deployment(0, containers=containers)]}

    path = "/apis/apps/v1/namespaces/order/deployments/web"
    run(plane, addon("A", "B"))
    patch = {"spec": {"template": {"spec": {"tolerations": [{"key": "a", "operator": "Exists"}]}}}}
    must(plane.client.request("PATCH", path, patch, "application/merge-patch+json", fieldManager="by-hand"))

    with installer_of(plane) as installer:
        outcome = installer.install(*parse_addons([addon("B", "A")]))

    assert ["warning"] == [finding.severity for finding in outcome.findings if finding.rule == "apply-keeps-field"]
    stored = get(plane, path)
    assert ["B", "A"] == [variable["name"] for variable in stored["spec"]["template"]["spec"]["containers"][0]["env"]]
    assert "quorum.kube/order" in [entry["manager"] for entry in stored["metadata"]["managedFields"]]


def test_addons_share_a_namespace_and_hand_over_an_object(plane):
    first = {"name": "first", "namespace": "shared", "pod_security": "privileged"}
    first["definition"] = [crd("shared.test", "Cluster"), config("moves")]
    second = {"name": "second", "namespace": "shared", "definition": [manifest("Pool", "p", "shared.test/v1")]}

    assert ("installed", ["Namespace shared", "Pool shared/p"]) == run(plane, first, second, check=True)[1]
    run(plane, first, second)
    assert [("", []), ("", [])] == run(plane, first, second)

    run(plane, {**second, "definition": [*second["definition"], config("moves")]}, {"name": "first", "state": "absent"})
    assert ["moves"] == names(plane, "shared", "configmaps")

    run(plane, {**second, "namespace": "elsewhere"})
    assert ([], True) == (names(plane, "shared", "configmaps"), bool(get(plane, "/apis/shared.test/v1/pools/p")))


def test_an_update_keeps_a_dropped_object_that_another_addon_has(plane):
    giver = {"name": "giver", "namespace": "both", "definition": [config("own"), config("common")]}
    taker = {"name": "taker", "namespace": "both", "definition": [config("common")]}
    run(plane, giver, taker)

    run(plane, {**giver, "definition": [config("own")]})

    assert ["common", "own"] == names(plane, "both", "configmaps")


def test_a_pod_network_passes_without_ready_nodes_and_each_run_reports_why_it_is_not_ready(plane):
    addon = {"name": "cni", "namespace": "cni", "network": True, "definition": [deployment(hostNetwork=True)]}
    with pytest.raises(AddonError, match=r"(?s)applied, but is not ready.*Deployment cni/web"):
        run(plane, addon, timeout=1)
    assert "privileged" == get(plane, "/api/v1/namespaces/cni")["metadata"]["labels"][ENFORCE]

    pods = eventually(lambda: plane.client.list("Pod", namespace="cni"))
    waiting = {"waiting": {"reason": "ImagePullBackOff", "message": "no such image"}}
    status = {"containerStatuses": [{"name": "c", "image": "web:1", "ready": False, "state": waiting}]}
    must(plane.client.replace({**pods[0], "apiVersion": "v1", "kind": "Pod", "status": status}, "status"))
    with pytest.raises(AddonError, match="container c: ImagePullBackOff: no such image"):
        run(plane, addon, timeout=1)

    run(plane, {"name": "fine", "definition": config("fine")})
    declared = [{"name": name, "state": "present"} for name in ("cni", "fine", "new")]
    host, port = plane.client.address.removeprefix("https://").split(":")
    health = read_health(declared, str(plane.kubeconfig), (host, int(port)))
    pod = f"pod {pods[0]['metadata']['name']}: container c: ImagePullBackOff: no such image"
    assert ["fine"] == health.ready
    assert [
        f"the add-on cni is not ready: Deployment cni/web: 0 of 1 pods are available; {pod}",
        "the add-on cni has an incomplete installation or update; run quorum.kube.addons",
        "the add-on new is not installed; run quorum.kube.addons",
    ] == [str(fault) for fault in health.problems]
    unlisted = read_health(declared[:1], str(plane.kubeconfig), (host, int(port))).warnings
    assert 1 == sum("the add-on fine is still installed" in line for line in unlisted)


def test_an_addon_waits_for_the_webhook_of_an_earlier_one(plane, monkeypatch):
    rule = {"apiGroups": ["hook.test"], "apiVersions": ["v1"], "operations": ["CREATE", "UPDATE"], "resources": ["*"]}
    webhook = {"name": "a.hook.test", "clientConfig": {"url": "https://127.0.0.1:1"}, "rules": [rule]}
    webhook.update(sideEffects="None", admissionReviewVersions=["v1"])
    configuration = manifest(
        "ValidatingWebhookConfiguration", "a", "admissionregistration.k8s.io/v1", webhooks=[webhook]
    )
    run(plane, {"name": "hook", "definition": [crd("hook.test"), configuration]})
    pools = {"name": "pools", "definition": manifest("Pool", "p", "hook.test/v1")}
    with pytest.raises(AddonError, match="failed calling webhook"):
        run(plane, pools, timeout=0)

    path = "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations/a"
    monkeypatch.setattr(cluster_module.time, "sleep", lambda _seconds: plane.client.request("DELETE", path))
    assert [("installed", ["Pool default/p"])] == run(plane, pools)


def test_a_failed_update_deletes_nothing_and_the_next_run_knows_all_objects(plane):
    addon = {"name": "slow", "namespace": "slow", "network": True, "definition": [config("old")]}
    run(plane, addon)

    with pytest.raises(AddonError, match="is not ready"):
        run(plane, {**addon, "definition": [config("new"), deployment()]}, timeout=0)
    assert ["new", "old"] == names(plane, "slow", "configmaps")

    changes = ["ConfigMap slow/new", "Deployment slow/web"]
    assert [("updated", changes)] == run(plane, addon)


def test_the_error_of_the_api_server_lacks_the_value_of_a_secret(plane):
    with pytest.raises(AddonError) as error:
        run(plane, {"name": "typed", "definition": manifest("Secret", "typed", stringData={"pin": 739146})})

    assert "739146" not in str(error.value)


def test_a_kustomization_with_an_aggregated_role_does_not_change_twice(plane, tmp_path):
    role = manifest("ClusterRole", "all", "rbac.authorization.k8s.io/v1", rules=[])
    role["aggregationRule"] = {
        "clusterRoleSelectors": [{"matchLabels": {"kubernetes.io/bootstrapping": "rbac-defaults"}}]
    }
    files = {"kustomization.yaml": {"resources": ["role.yaml"], "namePrefix": "k-"}, "role.yaml": role}
    addon = {"name": "kustomized", "src": write(tmp_path, files)}

    assert [("installed", ["ClusterRole k-all"])] == run(plane, addon)
    eventually(lambda: get(plane, "/apis/rbac.authorization.k8s.io/v1/clusterroles/k-all").get("rules"))
    assert [("", [])] == run(plane, addon)


def chart(directory):
    hook = config("hook-{{ .Release.Revision }}")
    hook["metadata"]["annotations"] = {"helm.sh/hook": "pre-install,pre-upgrade"}
    optional = yaml.safe_dump_all([claim(), config("optional"), crd("templated.{{ .Release.Name }}.test")])
    files = {
        "Chart.yaml": {"apiVersion": "v2", "name": "shop", "version": "1.0.0"},
        "values.yaml": {"storage": True},
        "crds/pools.yaml": crd(f"{directory.name}.test"),
        "templates/hook.yaml": hook,
        "templates/optional.yaml": f"{{{{ if .Values.storage }}}}\n{optional}{{{{ end }}}}",
        "templates/secret.yaml": manifest("Secret", "login", stringData={"password": "{{ randAlphaNum 20 }}"}),
        "templates/web.yaml": deployment(0),
    }
    return write(directory, files)


def test_helm_runs_the_hooks_of_a_chart_only_for_a_change_and_deletes_no_data(plane, tmp_path):
    addon = {"name": "shop", "namespace": "shop", "pod_security": "baseline", "chart": chart(tmp_path / "shop")}
    assert ("installed", None) == (run(plane, addon, check=True)[0][0], get(plane, "/api/v1/namespaces/shop"))
    run(plane, addon)
    secret = "/api/v1/namespaces/shop/secrets/login"
    password = get(plane, secret)["data"]
    assert [("", [])] == run(plane, addon)

    must(plane.client.request("DELETE", secret))
    assert [("updated", ["Secret shop/login"])] == run(plane, addon)
    assert (password, ["hook-1", "optional"]) == (get(plane, secret)["data"], names(plane, "shop", "configmaps"))

    smaller = {**addon, "values": {"storage": False}}
    assert [("updated", ["ConfigMap shop/optional", "Secret shop/login"])] == run(plane, smaller)
    assert (["hook-1", "hook-2"], [("", [])]) == (names(plane, "shop", "configmaps"), run(plane, smaller))
    assert (["data"], True) == (names(plane, "shop", "persistentvolumeclaims"), has_crd(plane, "templated.shop.test"))

    run(plane, addon, {"name": "other", "namespace": "shop", "definition": config("optional")})
    run(plane, smaller)
    assert "optional" in names(plane, "shop", "configmaps")
    run(plane, {"name": "shop", "state": "absent"})
    assert (["data"], []) == (names(plane, "shop", "persistentvolumeclaims"), names(plane, "shop", "secrets"))
    assert (True, True) == (has_crd(plane, "shop.test"), has_crd(plane, "templated.shop.test"))
    assert "baseline" == get(plane, "/api/v1/namespaces/shop")["metadata"]["labels"][ENFORCE]


@contextlib.contextmanager
def refusing_updates(plane, namespace, resource, name):
    """Let a webhook that is down refuse each update of this resource in the namespace, but no deletion."""
    rule = {"apiGroups": [""], "apiVersions": ["v1"], "operations": ["UPDATE"], "resources": [resource]}
    webhook = {"name": "a.down.test", "clientConfig": {"url": "https://127.0.0.1:1"}, "rules": [rule]}
    webhook.update(sideEffects="None", admissionReviewVersions=["v1"])
    webhook["namespaceSelector"] = {"matchLabels": {"kubernetes.io/metadata.name": namespace}}
    version, path = "admissionregistration.k8s.io/v1", f"/api/v1/namespaces/{namespace}/{resource}/{name}"
    configurations = f"/apis/{version}/validatingwebhookconfigurations"
    configuration = manifest("ValidatingWebhookConfiguration", namespace, version, webhooks=[webhook])
    must(plane.client.request("POST", configurations, configuration))
    try:
        eventually(lambda: "a.down.test" in plane.client.request("PUT", path, get(plane, path), dryRun="All").message)
        yield
    finally:
        must(plane.client.request("DELETE", f"{configurations}/{namespace}"))


def test_an_installed_addon_whose_dry_run_fails_is_not_reported_as_unchanged(plane):
    addon = {"name": "unseen", "namespace": "unseen", "definition": [config("settings")]}
    run(plane, addon)
    path = "/api/v1/namespaces/unseen/configmaps/settings"
    must(plane.client.replace({**get(plane, path), "data": {"a": "by hand"}}))

    with refusing_updates(plane, "unseen", "configmaps", "settings"), pytest.raises(AddonError, match="webhook"):
        run(plane, addon, timeout=0)


def test_helm_does_not_run_if_a_dropped_claim_cannot_be_protected(plane, tmp_path):
    optional = f"{{{{ if not .Values.stateless }}}}\n{yaml.safe_dump(claim())}{{{{ end }}}}"
    write(tmp_path, {"templates/claim.yaml": optional})
    addon = {"name": "exposed", "namespace": "exposed", "chart": small_chart(tmp_path)}
    run(plane, addon)

    refusal = pytest.raises(AddonError, match="cannot protect its volumes")
    with refusing_updates(plane, "exposed", "persistentvolumeclaims", "data"), refusal:
        run(plane, {**addon, "values": {"stateless": True}}, timeout=5)

    assert ["data"] == names(plane, "exposed", "persistentvolumeclaims")


def release_of(secret):
    return json.loads(gzip.decompress(base64.b64decode(base64.b64decode(secret["data"]["release"]))))


def with_release(secret, release):
    data = base64.b64encode(base64.b64encode(gzip.compress(json.dumps(release).encode()))).decode()
    return {**secret, "data": {"release": data}}


def tenant_of(plane, namespace):
    """Return a client that may write all Secrets of a new namespace, as with the ClusterRole `edit`."""
    rbac, place = "rbac.authorization.k8s.io/v1", {"name": "tenant", "namespace": namespace}
    must(plane.client.create(manifest("Namespace", namespace)))
    rules = [{"apiGroups": [""], "resources": ["secrets"], "verbs": ["*"]}]
    binding = {"roleRef": {"kind": "Role", "name": "tenant"}, "subjects": [{"kind": "ServiceAccount", **place}]}
    for kind, version, fields in (("ServiceAccount", "v1", {}), ("Role", rbac, {"rules": rules})):
        must(plane.client.create({**manifest(kind, "", version, **fields), "metadata": place}))
    must(plane.client.create({**manifest("RoleBinding", "", rbac, **binding), "metadata": place}))
    path = f"/api/v1/namespaces/{namespace}/serviceaccounts/tenant/token"
    token = must(plane.client.request("POST", path, {"spec": {}}))["status"]["token"]
    host, port = plane.client.address.removeprefix("https://").split(":")
    tenant = Client(host, int(port), token)
    eventually(lambda: tenant.request("GET", f"/api/v1/namespaces/{namespace}/secrets").accepted)
    return contextlib.closing(tenant)


def small_chart(directory):
    files = {"Chart.yaml": {"apiVersion": "v2", "name": "app", "version": "1.0.0"}}
    return write(directory, {**files, "templates/app.yaml": config("app", "{{ .Values.a | default 1 }}x")})


def test_a_tenant_cannot_choose_what_the_administrator_applies_or_deletes(plane, tmp_path, monkeypatch):
    monkeypatch.setenv("HELM_DRIVER", "configmap")
    addon = {"name": "app", "namespace": "tenant", "chart": small_chart(tmp_path)}
    secrets = "/api/v1/namespaces/tenant/secrets"
    path = f"{secrets}/sh.helm.release.v1.app.v1"
    with tenant_of(plane, "tenant") as tenant:
        run(plane, addon)
        stored = get(plane, path)
        release = release_of(stored)
        role = manifest("ClusterRole", "forged", "rbac.authorization.k8s.io/v1")
        forged = with_release(stored, {**release, "manifest": f"{release['manifest']}\n---\n{json.dumps(role)}"})
        labels = stored["metadata"]["labels"]

        def copy(**changes):
            return {**forged, "type": "Opaque", "metadata": {"name": "any", "labels": {**labels, **changes}}}

        attempts = [
            tenant.replace(forged),
            tenant.replace({**forged, "metadata": {**stored["metadata"], "labels": {}}}),
            tenant.request("POST", secrets, copy(version="2")),
            tenant.request("DELETE", path),
            tenant.request("DELETE", secrets),
        ]
        assert [True] * 5 == ["only an administrator may change it" in attempt.message for attempt in attempts]
        must(tenant.request("POST", secrets, copy(name="own-release")))
    assert [("", [])] == run(plane, addon)

    # If the policy has had a gap, the record still knows the manifest.
    must(plane.client.replace(forged))
    for entry in (addon, {**addon, "values": {"a": 2}}):
        with pytest.raises(AddonError, match="differs from the one that was installed"):
            run(plane, entry)
    assert None is get(plane, "/apis/rbac.authorization.k8s.io/v1/clusterroles/forged")

    run(plane, {"name": "app", "state": "absent"})
    assert (["any"], None) == (names(plane, "tenant", "secrets"), get(plane, f"{POLICIES}/quorum-kube-addon-app"))


def test_a_release_that_a_tenant_could_have_written_is_not_used(plane, tmp_path, monkeypatch):
    addon = {"name": "early", "namespace": "early", "chart": small_chart(tmp_path)}
    secrets, refusal = "/api/v1/namespaces/early/secrets", "was not protected.*--selector=owner=helm,name=early"
    planted = {**manifest("Secret", ""), "metadata": {"name": "any", "labels": {"owner": "helm", "name": "early"}}}
    with tenant_of(plane, "early") as tenant:
        must(tenant.request("POST", secrets, planted))
        with pytest.raises(AddonError, match=refusal):
            run(plane, addon, check=True)
        must(tenant.request("DELETE", secrets))

        def plant_first(*arguments, policy_objects=release_policy.policy_objects):
            must(tenant.request("POST", secrets, planted))
            return policy_objects(*arguments)

        with monkeypatch.context() as patch:
            patch.setattr(release_policy, "policy_objects", plant_first)
            with pytest.raises(AddonError, match=refusal):
                run(plane, addon)
        with pytest.raises(AddonError, match=refusal):
            run(plane, addon, check=True)
        must(plane.client.request("DELETE", secrets))
        run(plane, addon)

        must(plane.client.request("DELETE", f"{POLICIES}/quorum-kube-addon-early"))
        eventually(lambda: tenant.request("POST", secrets, planted, dryRun="All").accepted)
        with pytest.raises(AddonError, match=refusal):
            run(plane, addon)
        must(plane.client.request("DELETE", secrets))
        assert "updated" == run(plane, addon)[0][0]
        assert not tenant.request("POST", secrets, planted).accepted


def test_an_upgrade_by_an_administrator_is_reverted_and_a_chart_can_become_manifests(plane, tmp_path):
    addon = {"name": "manual", "namespace": "manual", "chart": small_chart(tmp_path)}
    run(plane, addon)
    command = ["helm", "upgrade", "-nmanual", f"--kubeconfig={plane.kubeconfig}", "--set=a=2", "manual", tmp_path]
    subprocess.run(command, check=True, capture_output=True)

    assert [("updated", ["ConfigMap manual/app"])] == run(plane, addon)
    assert {"a": "1x"} == get(plane, "/api/v1/namespaces/manual/configmaps/app")["data"]
    with pytest.raises(AddonError, match="its release is in the namespace manual"):
        run(plane, {**addon, "namespace": "other"})

    run(plane, {"name": "manual", "namespace": "manual", "definition": config("app")})
    assert ([], None) == (names(plane, "manual", "secrets"), get(plane, f"{POLICIES}/quorum-kube-addon-manual"))


def test_a_chart_from_a_repository_is_installed_after_an_interrupted_run(plane, tmp_path):
    job = manifest(
        "Job", "migrate", "batch/v1", spec={"template": deployment(restartPolicy="Never")["spec"]["template"]}
    )
    job["metadata"]["annotations"] = {"helm.sh/hook": "pre-install,pre-upgrade"}
    job["spec"]["template"]["spec"]["tolerations"] = [{"operator": "Exists"}]
    source = chart(tmp_path / "remote")
    write(tmp_path, {"remote/templates/job.yaml": f"{{{{ if .Values.hangs }}}}\n{yaml.safe_dump(job)}{{{{ end }}}}"})
    for arguments in (["package", source], ["repo", "index", "."]):
        subprocess.run(["helm", *arguments], cwd=tmp_path, check=True, capture_output=True)
    handler = functools.partial(http.server.SimpleHTTPRequestHandler, directory=tmp_path)
    with http.server.HTTPServer(("127.0.0.1", 0), handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        repo = f"http://127.0.0.1:{server.server_port}"
        addon = {"name": "remote", "namespace": "remote", "chart": "shop", "repo": repo, "version": "1.0.0"}
        with pytest.raises(InputError, match=r"helm upgrade: .*migrate"):
            run(plane, {**addon, "values": {"hangs": True}}, timeout=3)
        # A killed Helm leaves this status, in the label and in the release.
        stored = get(plane, "/api/v1/namespaces/remote/secrets/sh.helm.release.v1.remote.v1")
        release = release_of(stored)
        release["info"]["status"] = stored["metadata"]["labels"]["status"] = "pending-install"
        must(plane.client.replace(with_release(stored, release)))

        assert "updated" == run(plane, addon)[0][0]
        assert [("", [])] == run(plane, addon)
        server.shutdown()


def test_no_verbosity_shows_the_data_of_a_secret(plane, tmp_path):
    def play(password, *flags, name="login", kubeconfig=plane.kubeconfig):
        secret = manifest("Secret", name, stringData={"a": f"hunter-{password}"})
        addons = [{"name": "quiet", "definition": [secret, config("quiet", f"setting-{password}")]}]
        options = {"addons": addons, "kubeconfig": str(kubeconfig), "kubernetes_version": plane.version}
        tasks = [{"quorum.kube.internal.addons": options}]
        write(tmp_path, {"play.yml": [{"hosts": "localhost", "gather_facts": False, "tasks": tasks}]})
        argv = [sys.executable, "-m", "ansible.cli.playbook", "-vvv", "--diff", *flags, tmp_path / "play.yml"]
        result = subprocess.run(argv, input="", capture_output=True, text=True, check=False)
        output = result.stdout + result.stderr
        assert [] == [text for text in ("hunter", base64.b64encode(b"hunter").decode()) if text in output], output
        return result.returncode, output

    code, output = play(0, "--check", kubeconfig=tmp_path / "no-cluster-yet")
    assert (0, True) == (code, "add-on quiet: would be installed" in output), output
    assert 0 == play(1)[0]
    code, output = play(2, "--check")
    expected = ("Secret default/login", "setting-1", "setting-2")
    assert (0, []) == (code, [text for text in expected if text not in output]), output
    code, output = play(3, name="IN VALID")
    assert (2, True) == (code, "the add-on quiet: it is rejected" in output and "IN VALID" in output), output


def test_a_new_connection_forgets_a_kind_that_the_cluster_has_lost(plane):
    """A cluster also keeps its address through an upgrade, and through reset and site."""

    def listed():
        with connect(ClusterAccess.from_params({"kubeconfig": str(plane.kubeconfig)})) as client:
            return list_objects(client, "lost.test/v1", "Box")

    definitions = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"
    version = {"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": {"type": "object"}}}
    spec = {
        "group": "lost.test",
        "scope": "Cluster",
        "names": {"kind": "Box", "plural": "boxes"},
        "versions": [version],
    }
    must(plane.client.request("POST", definitions, {"metadata": {"name": "boxes.lost.test"}, "spec": spec}))
    eventually(lambda: get(plane, "/apis/lost.test/v1"))
    must(plane.client.request("POST", "/apis/lost.test/v1/boxes", manifest("Box", "a", "lost.test/v1")))
    eventually(listed)
    must(plane.client.request("DELETE", f"{definitions}/boxes.lost.test"))
    eventually(lambda: "lost.test" not in json.dumps(get(plane, "/apis")))

    assert [] == listed()


def test_a_name_takes_over_nothing_that_no_run_has_installed(plane):
    foreign = manifest("IngressClass", "traefik", "networking.k8s.io/v1", spec={"controller": "a.test/b"})
    classes = "/apis/networking.k8s.io/v1/ingressclasses"
    must(plane.client.request("POST", classes, foreign))

    with pytest.raises(AddonError, match="already has IngressClass traefik, which no run has installed"):
        run(plane, "traefik")

    must(plane.client.request("DELETE", f"{classes}/traefik"))


def test_the_cluster_remembers_the_node_of_traefik_and_status_reports_its_lack_of_a_pod(plane):
    """No controller of DaemonSets runs, so the test writes the status that one without a node has."""
    [addon] = parse_addons([{"name": "traefik", "values": {"acme_email": "a@example.com"}}])
    path = "/apis/apps/v1/namespaces/traefik/daemonsets/traefik"
    with installer_of(plane, timeout=0) as installer, contextlib.suppress(AddonError):
        installer.install(resolve(addon, Site(only_pod_node="one")))
    daemon_set = get(plane, path)
    must(plane.client.request("PUT", f"{path}/status", {**daemon_set, "status": {"observedGeneration": 1}}))

    with connect(ClusterAccess.from_params({"kubeconfig": str(plane.kubeconfig)})) as client:
        grown = resolve(addon, Site(live=functools.partial(list_objects, client)))
    assert resolve(addon, Site(only_pod_node="one")) == grown
    host, port = plane.client.address.removeprefix("https://").split(":")
    health = read_health([{"name": "traefik", "state": "present"}], str(plane.kubeconfig), (host, int(port)))
    assert str(health.problems[0]).startswith("the add-on traefik has no pod, because its node one is gone")

    site = manifest("Ingress", "web", "networking.k8s.io/v1", spec={"rules": [{"host": "web.test"}]})
    must(plane.client.request("POST", "/apis/networking.k8s.io/v1/namespaces/default/ingresses", site))
    arguments = [{"name": "traefik", "state": "present"}], str(plane.kubeconfig), (host, int(port))
    assert "" == read_health(*arguments).sites
    assert "certificates of sites: 1 of 1 host not checked" == read_health(*arguments, with_sites=True).sites
    must(plane.client.request("DELETE", "/apis/networking.k8s.io/v1/namespaces/default/ingresses/web"))

    run(plane, {"name": "traefik", "state": "absent"})


def test_a_name_replaces_no_pod_network(plane):
    status = "/api/v1/nodes/one/status"
    before = get(plane, status)["status"]
    ready = {**before, "conditions": [{"type": "Ready", "status": "True"}]}
    calico = parse_addons(["calico"])[0]._replace(namespace="calico", definition=[config("calico")])
    must(plane.client.request("PUT", status, {**get(plane, status), "status": ready}))

    with installer_of(plane) as installer, pytest.raises(AddonError, match="already has a pod network"):
        installer.install(calico)

    must(plane.client.request("PUT", status, {**get(plane, status), "status": before}))


@pytest.mark.parametrize(("reason", "rounds"), [("Pulling", 3), ("Failed", 1)])
def test_only_a_pull_extends_the_wait(plane, monkeypatch, reason, rounds):
    """The pull ends in the second round, and the pod has one more to start."""
    namespace, waits = f"slow-{reason.lower()}", []

    def report(reason, second):
        pod = eventually(lambda: get(plane, f"/api/v1/namespaces/{namespace}/pods")["items"])[0]["metadata"]
        subject = {"kind": "Pod", "namespace": namespace, "name": pod["name"], "uid": pod["uid"]}
        fields = {"involvedObject": subject, "reason": reason, "lastTimestamp": f"2027-01-01T00:00:0{second}Z"}
        event = manifest("Event", f"event-{9 - second}", **fields)
        must(plane.client.request("POST", f"/api/v1/namespaces/{namespace}/events", event))

    def wait(*arguments):
        report("Pulled" if waits else reason, len(waits))
        waits.append(wait_for_rollouts(*arguments))
        return waits[-1]

    monkeypatch.setattr(install, "wait_for_rollouts", wait)
    monkeypatch.setattr(install, "PULL_FACTOR", 600)
    objects = [deployment(tolerations=[{"operator": "Exists"}])]

    with pytest.raises(AddonError, match="is not ready"):
        run(plane, {"name": namespace, "namespace": namespace, "definition": objects}, timeout=1)

    assert rounds == len(waits)


@pytest.mark.parametrize(
    ("name", "is_named", "crashes_since", "expected"),
    [
        ("wrong-flag", True, "second", "undo the change(?s:.*)has crashed 3 times"),
        ("own-program", False, "second", "is not ready"),
        ("undone", True, "first", "is not ready"),
    ],
)
def test_only_a_new_pod_in_the_update_of_a_name_ends_the_wait(
    plane, monkeypatch, name, is_named, crashes_since, expected
):
    """No pod becomes ready. The first release is an installation, which waits even for a pod that crashes."""
    path, seen = f"/api/v1/namespaces/{name}/pods", set()
    crashed = {"name": "c", "image": "web:1", "restartCount": 2, "state": {"terminated": {"exitCode": 1}}}

    def install_release(release):
        def new_pods():
            return [pod for pod in get(plane, path)["items"] if pod["metadata"]["name"] not in seen]

        def wait(*arguments):
            pod = eventually(new_pods)[0]
            seen.add(pod["metadata"]["name"])
            if release == crashes_since:
                pod["status"]["containerStatuses"] = [crashed]
                must(plane.client.request("PUT", f"{path}/{pod['metadata']['name']}/status", pod))
            return wait_for_rollouts(*arguments)

        monkeypatch.setattr(install, "wait_for_rollouts", wait)
        objects = [deployment(tolerations=[{"operator": "Exists"}], hostname=release)]
        addon = parse_addons([{"name": name, "namespace": name, "definition": objects}])[0]
        with installer_of(plane, timeout=1) as installer:
            installer.install(addon._replace(is_named=is_named))

    with pytest.raises(AddonError, match="is not ready"):
        install_release("first")
    with pytest.raises(AddonError, match=expected):
        install_release("second")
