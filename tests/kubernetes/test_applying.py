# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The gate rejects what the real kubectl and kube-apiserver reject with each way of applying, and its fixes work."""

from __future__ import annotations

import json
import os
import re
import shlex
import subprocess
import sys
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.apply_methods import CLIENT_SIDE, SERVER_SIDE
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.documents import Document
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.findings import Finding
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.objects import fields_at
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.snapshot_fields import prune_object
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import FeatureGates, parse_feature_gates
from ansible_collections.quorum.kube.plugins.module_utils._kube.lint.engine import run_rules
from ansible_collections.quorum.kube.plugins.module_utils._kube.lint.framework.context import CheckContext
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.cluster.snapshot import Snapshot
from ansible_collections.quorum.kube.tests.kubernetes import faults
from ansible_collections.quorum.kube.tests.kubernetes.binaries import Binaries
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import ControlPlane, must
from ansible_collections.quorum.kube.tests.kubernetes.outcomes import Manifest, resource_path
from ansible_collections.quorum.kube.tests.kubernetes.shared_plane import blank_plane
from ansible_collections.quorum.kube.tests.kubernetes.tasks import Tasks
from ansible_collections.quorum.kube.tests.kubernetes.test_custom_resources import CRDS, TIMEOUT_SECONDS, definition

COMMAND = "ansible_collections.quorum.kube.plugins.plugin_utils._gate.cli"
METHODS = {"client-side": (CLIENT_SIDE, []), "server-side": (SERVER_SIDE, ["--server-side"])}
RECREATE, ON_DELETE = {"strategy": {"type": "Recreate"}}, {"updateStrategy": {"type": "OnDelete"}}
SCALE = "scale {} --replicas=5"
# The kind, the first spec, a command of someone else, and the next spec.
UPDATES = {
    "the replicas after scaling": ("Deployment", {"replicas": 2}, SCALE, {"replicas": 2}),
    "the current replicas after scaling": ("Deployment", {"replicas": 2}, SCALE, {"replicas": 5}),
    "no replicas after scaling": ("Deployment", {"replicas": 2}, SCALE, {}),
    "no replicas": ("Deployment", {"replicas": 6}, "", {}),
    "no replicas in a StatefulSet": ("StatefulSet", {"replicas": 6}, "", {}),
    "never any replicas": ("Deployment", {}, SCALE, {}),
    "an image that was changed by hand": ("Deployment", {}, "set image {} web=other", {}),
    "a label that was added by hand": ("Deployment", {}, "label {} team=a", {}),
    "Recreate after the default": ("Deployment", {}, "", RECREATE),
    "Recreate after a written strategy": ("Deployment", {"strategy": {"rollingUpdate": {"maxSurge": 1}}}, "", RECREATE),
    "no surge": ("Deployment", {}, "", {"strategy": {"rollingUpdate": {"maxSurge": 0, "maxUnavailable": "100%"}}}),
    "OnDelete after the default": ("StatefulSet", {}, "", ON_DELETE),
    "OnDelete with null": ("StatefulSet", {}, "", {"updateStrategy": {"type": "OnDelete", "rollingUpdate": None}}),
}
GATED_FIELDS = {
    "hostUsers": False,
    "hostnameOverride": "a",
    "resources": {"limits": {"cpu": "1"}},
    "securityContext": {"seLinuxChangePolicy": "Recursive", "supplementalGroupsPolicy": "Strict"},
    "os": {"name": "linux"},
    "volumes": [{"name": "a", "image": {"reference": "a"}}],
}
GATED_CONTAINER_FIELDS = {
    "lifecycle": {"preStop": {"sleep": {"seconds": 1}}, "stopSignal": "SIGINT"},
    "resizePolicy": [{"resourceName": "cpu", "restartPolicy": "NotRequired"}],
    "securityContext": {"cgroupOptions": {"mountMode": "ReadOnly"}},
}


def workload(kind: str, name: str, spec: Manifest, pod: Manifest | None = None, **container: Any) -> Manifest:
    containers = [{"name": "web", "image": "web", **container}]
    template = {"metadata": {"labels": {"app": name}}, "spec": {"containers": containers, **(pod or {})}}
    selector = {"matchLabels": {"app": name}}
    return {
        "apiVersion": "apps/v1",
        "kind": kind,
        "metadata": {"name": name},
        "spec": {"selector": selector, "template": template, **spec},
    }


def config_map(size: int, character: str = "x") -> Manifest:
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a"}, "data": {"a": character * size}}


def thing(**spec: Any) -> Manifest:
    return {"apiVersion": "applying.example.com/v1", "kind": "Thing", "metadata": {"name": "a"}, "spec": spec}


CRD = definition("applying.example.com", {"size": {"type": "integer"}, "mode": {"type": "string", "default": "a"}})
LARGEST = 261980
CREATIONS = {
    "the largest ConfigMap": config_map(LARGEST),
    "one byte more": config_map(LARGEST + 1),
    "characters that JSON escapes": config_map(50000, "<"),
    "a repeated variable": workload("Deployment", "a", {}, env=[{"name": "A"}, {"name": "A"}]),
    "a repeated port": workload(
        "Deployment", "a", {}, ports=[{"containerPort": 1}, {"containerPort": 1, "protocol": "TCP"}]
    ),
    "one port for two protocols": workload(
        "Deployment", "a", {}, ports=[{"containerPort": 1}, {"containerPort": 1, "protocol": "UDP"}]
    ),
    "a repeated pull secret": workload("Deployment", "a", {}, {"imagePullSecrets": [{"name": "a"}, {"name": "a"}]}),
    "a repeated host alias": workload("Deployment", "a", {}, {"hostAliases": [{"ip": "10.0.0.1"}, {"ip": "10.0.0.1"}]}),
    "an unknown field": workload("Deployment", "a", {}, resource={}),
    "an unknown field that is null": workload("Deployment", "a", {}, resource=None),
    "null in a custom resource": thing(size=None),
    "null for a default": thing(mode=None),
}


class Cluster:
    """A control plane with its kubectl."""

    def __init__(self, plane: ControlPlane, directory: Path) -> None:
        self.client, self.kubeconfig = plane.client, plane.write_kubeconfig()
        self.gates: FeatureGates = parse_feature_gates(plane.version, None)
        path = f"{plane.binaries.kube_apiserver.parent}{os.pathsep}{os.environ['PATH']}"
        self._environment = {
            **os.environ,
            "KUBECACHEDIR": str(directory),
            "KUBECONFIG": str(self.kubeconfig),
            "PATH": path,
        }

    def run(self, command: list[str], *manifests: Manifest, check: bool = True) -> subprocess.CompletedProcess[str]:
        text = "\n---\n".join(map(json.dumps, manifests))
        return subprocess.run(command, input=text, env=self._environment, capture_output=True, text=True, check=check)

    def apply(self, manifest: Manifest, *flags: str, check: bool = True) -> subprocess.CompletedProcess[str]:
        return self.run(["kubectl", "apply", "--filename=-", *flags], manifest, check=check)

    def findings(self, manifest: Manifest, method: str) -> list[Finding]:
        """Check a manifest against what a snapshot has of the stored object."""
        stored = self.client.request("GET", f"{resource_path(self.client, manifest)}/{manifest['metadata']['name']}")
        snapshot = Snapshot([CRD, *([prune_object(stored.body)] if stored.accepted else [])])
        documents = [Document(manifest, "", 1, None)]
        context = CheckContext(documents, snapshot, self.gates, decoded=documents, apply_method=METHODS[method][0])
        return run_rules(context).findings


@pytest.fixture(scope="module")
def cluster(binaries: Binaries, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Cluster]:
    with blank_plane(binaries, scheduler=False) as plane:
        must(plane.client.create(faults.NODES[0]))
        must(plane.client.request("POST", CRDS, CRD))
        deadline = time.monotonic() + TIMEOUT_SECONDS
        while not resource_path(plane.client, thing()):
            assert time.monotonic() < deadline, "the CRD is not established"
            time.sleep(0.05)
        yield Cluster(plane, tmp_path_factory.mktemp("kubectl"))


@pytest.mark.parametrize("method", METHODS)
@pytest.mark.parametrize("case", CREATIONS)
def test_a_new_object(cluster: Cluster, case: str, method: str) -> None:
    errors = [each for each in cluster.findings(CREATIONS[case], method) if each.is_blocking]

    applied = cluster.apply(CREATIONS[case], "--dry-run=server", *METHODS[method][1], check=False)

    assert bool(applied.returncode) == bool(errors), (applied.stderr[:300], errors)


@pytest.mark.parametrize("method", METHODS)
@pytest.mark.parametrize("case", UPDATES)
def test_an_update(cluster: Cluster, case: str, method: str) -> None:
    kind, first, command, second = UPDATES[case]
    name, flags = f"{method}-{list(UPDATES).index(case)}", METHODS[method][1]
    cluster.apply(workload(kind, name, first), *flags)
    if command:
        cluster.run(["kubectl", *command.format(f"{kind}/{name}").split()])
    manifest = workload(kind, name, second)
    findings, replicas = cluster.findings(manifest, method), cluster.client.get(manifest).body["spec"]["replicas"]

    applied = cluster.apply(manifest, *flags, check=False)

    assert bool(applied.returncode) == any(each.is_blocking for each in findings), (applied.stderr, findings)
    is_reset = cluster.client.get(manifest).body["spec"]["replicas"] == 1 < replicas
    assert is_reset == any(each.rule == "replicas-reset" for each in findings)
    for finding in (each for each in findings if each.rule == "apply-keeps-field"):
        cluster.run(shlex.split(finding.fix.removeprefix("first run: ")))
        cluster.apply(manifest, *flags)


def service(name: str, port: int) -> Manifest:
    spec = {"ports": [{"name": "http", "port": port}]}
    return {"apiVersion": "v1", "kind": "Service", "metadata": {"name": name}, "spec": spec}


@pytest.mark.parametrize("method", METHODS)
@pytest.mark.parametrize(("by_hand", "port"), [(80, 81), (81, 80), (81, 81)])
def test_a_port_that_was_changed_by_hand(cluster: Cluster, by_hand: int, port: int, method: str) -> None:
    name, flags = f"{method}-{by_hand}-{port}", METHODS[method][1]
    cluster.apply(service(name, 80), *flags)
    patch = [{"op": "replace", "path": "/spec/ports/0/port", "value": by_hand}]
    cluster.run(["kubectl", "patch", "service", name, "--type=json", f"--patch={json.dumps(patch)}"])
    errors = [each for each in cluster.findings(service(name, port), method) if each.is_blocking]

    applied = cluster.apply(service(name, port), *flags, check=False)

    assert bool(applied.returncode) == bool(errors), (applied.stderr, errors)


@pytest.mark.parametrize("ca_bundle", ["", "YQ==", "Yg==", None])
def test_a_ca_bundle_that_a_controller_has_injected(cluster: Cluster, ca_bundle: str | None) -> None:
    def configuration(bundle: str | None) -> Manifest:
        client = {"url": "https://example.com", **({} if bundle is None else {"caBundle": bundle})}
        webhook = {"name": "a.example.com", "admissionReviewVersions": ["v1"], "sideEffects": "None"}
        head = {"apiVersion": "admissionregistration.k8s.io/v1", "kind": "MutatingWebhookConfiguration"}
        return {**head, "metadata": {"name": "a"}, "webhooks": [{**webhook, "clientConfig": client}]}

    cluster.apply(configuration("YQ=="), "--server-side", "--field-manager=injector")
    errors = [each for each in cluster.findings(configuration(ca_bundle), "server-side") if each.is_blocking]

    applied = cluster.apply(configuration(ca_bundle), "--server-side", "--dry-run=server", check=False)

    assert bool(applied.returncode) == bool(errors), (applied.stderr, errors)


@pytest.mark.parametrize("method", METHODS)
def test_the_replicas_stay_after_the_documented_step(cluster: Cluster, method: str) -> None:
    name, flags = f"{method}-handover", METHODS[method][1]
    manifest = workload("Deployment", name, {})
    cluster.apply(workload("Deployment", name, {"replicas": 6}), *flags)
    if flags:
        cluster.apply({**manifest, "spec": {"replicas": 6}}, *flags, "--field-manager=handover")
    else:
        editor = "KUBE_EDITOR=sed -i /replicas:/d"
        cluster.run(["env", editor, "kubectl", "apply", "edit-last-applied", f"deployment/{name}"])

    assert "replicas-reset" not in [each.rule for each in cluster.findings(manifest, method)]
    cluster.apply(manifest, *flags)
    assert 6 == cluster.client.get(manifest).body["spec"]["replicas"]


def test_the_dropped_fields(cluster: Cluster) -> None:
    strategy = {"updateStrategy": {"rollingUpdate": {"maxUnavailable": 2}}}
    manifest = workload("StatefulSet", "gated", strategy, GATED_FIELDS, **GATED_CONTAINER_FIELDS)
    paths = [*GATED_FIELDS, "containers[].resizePolicy", "containers[].lifecycle.stopSignal", "volumes[].image"]
    paths += [
        "containers[].lifecycle.preStop.sleep",
        "containers[].securityContext.cgroupOptions",
        *(f"securityContext.{each}" for each in GATED_FIELDS["securityContext"]),
    ]
    paths = [f"spec.template.spec.{each}" for each in paths if each != "volumes"] + [
        "spec.updateStrategy.rollingUpdate.maxUnavailable"
    ]

    stored = must(cluster.client.create(manifest, dry_run=True))

    dropped = {each for each in paths if not list(fields_at(stored, "", each))}
    found = [
        each
        for each in cluster.findings(manifest, "client-side")
        if re.match("field-dropped|trap unknown-field", f"{each.rule} {each.message}")
    ]
    assert dropped
    assert dropped == {each.field.replace("[0]", "[]") for each in found}


SECRET = {
    "apiVersion": "v1",
    "kind": "Secret",
    "metadata": {"name": "db"},
    "stringData": {"password": "battery-staple"},
}
RELEASE = [
    {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "new"}},
    {**config_map(1), "metadata": {"name": "good", "namespace": "new"}},
    {
        "apiVersion": "v1",
        "kind": "Service",
        "metadata": {"name": "bad"},
        "spec": {"clusterIP": "10.9.9.9", "ports": [{"port": 80}]},
    },
    {**SECRET, "immutable": True, "stringData": {"password": "battery-horse"}, "typ": "Opaque"},
]


@pytest.mark.parametrize("method", METHODS)
def test_the_command_adds_the_response_of_a_dry_run(cluster: Cluster, method: str) -> None:
    cluster.apply(SECRET)

    done = cluster.run(
        [sys.executable, "-m", COMMAND, "-f-", "-ojson", "--dry-run=server", *METHODS[method][1]], *RELEASE, check=False
    )

    refused = [each for each in json.loads(done.stdout or "{}").get("findings", ()) if each["rule"] == "refused"]
    assert (1, ["bad", "db"]) == (done.returncode, [each["object"]["name"] for each in refused]), done.stderr
    assert "10.9.9.9" in refused[0]["message"]
    assert "battery" not in refused[1]["message"]
    assert not cluster.client.get(RELEASE[0]).accepted


def test_the_action_adds_the_response_of_a_dry_run(cluster: Cluster) -> None:
    options = {
        "definition": RELEASE[:3],
        "kubeconfig": str(cluster.kubeconfig),
        "dry_run": "server",
        "server_side": True,
        "state": "gated",
    }
    with Tasks() as tasks:
        result = tasks.run("quorum.kube.manifest", options)

    assert ["bad"] == [each["object"]["name"] for each in result.get("findings", ()) if each["rule"] == "refused"], (
        result
    )
    assert not (result["changed"] or cluster.client.get(RELEASE[0]).accepted)
