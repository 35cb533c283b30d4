# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The gate agrees with Pod Security admission, for every level and policy version."""

from __future__ import annotations

from itertools import product
from pathlib import Path
from random import Random
from typing import Any

from ansible_collections.quorum.kube.plugins.module_utils._kube.api.snapshot_fields import prune_object
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import NEWEST_MINOR, FeatureGates
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.pod_security.default_level import (
    DEFAULT_LEVEL_LABEL,
)
from ansible_collections.quorum.kube.plugins.module_utils._security.security import admission_file
from ansible_collections.quorum.kube.tests.kubernetes.binaries import Binaries
from ansible_collections.quorum.kube.tests.kubernetes.client import Client, Response
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import ControlPlane, must
from ansible_collections.quorum.kube.tests.kubernetes.outcomes import (
    Manifest,
    assert_no_difference,
    diagnostics,
    server_warnings,
)

LEVELS = ("baseline", "restricted", "privileged")
VERSIONS = ["latest", *(f"v1.{minor}" for minor in (0, 7, 8, *range(18, NEWEST_MINOR + 2)))]
PROFILES = [{"type": "RuntimeDefault"}, {"type": "Unconfined"}, {"type": "Localhost", "localhostProfile": "p"}]
SYSCTLS = (
    "tcp_syncookies",
    "ip_local_reserved_ports",
    "tcp_fin_timeout",
    "tcp_rmem",
    "tcp_notsent_lowat",
    "ip_forward",
)
SHARED = {
    "appArmorProfile": PROFILES,
    "runAsNonRoot": [True, False],
    "runAsUser": [0, 1000],
    "seLinuxOptions": [{"type": "container_engine_t"}, {"type": "spc_t", "user": "u"}, {"role": "r"}, {"level": "s0"}],
    "seccompProfile": PROFILES,
}
OF_CONTAINER = {
    "allowPrivilegeEscalation": [False, True],
    "capabilities": [{"drop": ["ALL"], "add": ["NET_BIND_SERVICE"]}, {"add": ["CHOWN"]}, {"add": ["NET_RAW", "BPF"]}],
    "privileged": [True, False],
    "procMount": ["Default", "Unmasked"],
}
ANNOTATIONS = (
    "container.apparmor.security.beta.kubernetes.io/a",
    "container.seccomp.security.alpha.kubernetes.io/b",
    "seccomp.security.alpha.kubernetes.io/pod",
)
VOLUMES = [{}, {"hostPath": {"path": "/"}}, {"nfs": {"server": "s", "path": "/"}}, {"secret": {"secretName": "s"}}]


def generate(random: Random) -> Manifest:
    """Return the metadata and spec of a pod."""
    share, is_windows = random.choice([0.03, 0.15, 0.3]), random.random() < 0.1

    def some(choices: dict[str, Any]) -> Manifest:
        return {name: random.choice(values) for name, values in choices.items() if random.random() < share}

    def container(name: str, port: int) -> Manifest:
        fields = {
            "ports": [[{"containerPort": port}], [{"containerPort": port, "hostPort": port}]],
            "livenessProbe": [{"tcpSocket": {"port": 1, "host": name}}, {"httpGet": {"port": 1}}],
            "lifecycle": [{"preStop": {"httpGet": {"port": 1, "host": "h"}}}],
        }
        context = {} if is_windows else some(SHARED | OF_CONTAINER)
        return {"name": name, "image": "i", "securityContext": context, **some(fields if port else {})}

    spec: Manifest = {"initContainers": [container("init", 0)], "containers": [container("b", 80), container("a", 443)]}
    if is_windows:
        host_process = {"hostNetwork": True, "securityContext": {"windowsOptions": {"hostProcess": True}}}
        return {"metadata": {}, "spec": {**spec, "os": {"name": "windows"}, **random.choice([{}, host_process])}}
    spec["securityContext"] = some(
        SHARED | {"sysctls": [[{"name": f"net.ipv4.{each}", "value": "1"} for each in SYSCTLS]]}
    )
    spec["volumes"] = [{"name": name, **source} for name, source in some({"x": VOLUMES, "w": VOLUMES}).items()]
    spec |= random.choice(
        [{"hostUsers": False}, some({name: [True] for name in ("hostNetwork", "hostPID", "hostIPC")})]
    )
    annotations = some(dict.fromkeys(ANNOTATIONS, ("unconfined", "runtime/default", "localhost/p")))
    return {"metadata": {"annotations": annotations}, "spec": spec}


def namespace(name: str, labels: dict[str, str]) -> Manifest:
    labels = {f"pod-security.kubernetes.io/{key}": value for key, value in labels.items()}
    return {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name, "labels": labels}}


def differences(response: Response, pod: Manifest, gates: FeatureGates, *cluster: Manifest) -> list[str]:
    actual = [("fragile", each) for each in server_warnings(response) if "PodSecurity" in each]
    actual += [] if response.accepted else [("blocked", response.message.removeprefix('pods "p" is forbidden: '))]
    predicted = [(each.certainty, each.message) for each in diagnostics(["pod-security"], pod, gates, *cluster)]
    return [] if actual == predicted else [f"server: {actual}", f"gate: {predicted}"]


def test_generated_pods(client: Client, gates: FeatureGates, seed: int, count: int) -> None:
    policies = [{"enforce": level, "enforce-version": version} for level in LEVELS[:2] for version in VERSIONS]
    policies += [{"enforce": enforce, "warn": warn} for enforce in LEVELS for warn in LEVELS]
    policies += [{"enforce": "baseline", "enforce-version": "v1.0", "warn-version": "latest"}, {"audit": "restricted"}]
    namespaces = [must(client.create(namespace(f"policy-{index}", each))) for index, each in enumerate(policies)]
    results = {}
    for number in range(seed, seed + max(count // 2, len(namespaces))):
        target, pod = (
            namespaces[number % len(namespaces)],
            {"apiVersion": "v1", "kind": "Pod", **generate(Random(number))},
        )
        pod["metadata"] |= {"name": "p", "namespace": target["metadata"]["name"]}
        response = client.create(pod, dry_run=True)
        if response.status != 422:
            results[number] = differences(response, pod, gates, target)

    assert len(results) > count // 4
    assert_no_difference("pods for Pod Security", results)


def test_the_default_level_of_the_role(binaries: Binaries, gates: FeatureGates, tmp_path: Path) -> None:
    (config := tmp_path / "admission.yaml").write_text(admission_file("baseline"))
    system = namespace("kube-system", {"enforce": "restricted"})
    system["metadata"]["labels"][DEFAULT_LEVEL_LABEL] = "baseline"
    policies = [{}, {"enforce-version": "v1.0"}, *({mode: level} for mode in ("enforce", "warn") for level in LEVELS)]
    results, rejected = {}, set()
    with ControlPlane(binaries, scheduler=False, admission_config=config) as plane:
        client = plane.client
        namespaces = [must(client.create(namespace(f"policy-{index}", each))) for index, each in enumerate(policies)]
        system = prune_object(must(client.request("PUT", "/api/v1/namespaces/kube-system", system)))
        for target, host_pid in product([*namespaces, system], (False, True)):
            name, spec = target["metadata"]["name"], {"hostPID": host_pid, "containers": [{"name": "c", "image": "i"}]}
            pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "p", "namespace": name}, "spec": spec}
            response = client.create(pod, dry_run=True)
            results[f"{name}, {host_pid}"] = differences(response, pod, gates, *namespaces, system)
            rejected |= set() if response.accepted else {name}

    assert {"policy-0"} == rejected & {"policy-0", "kube-system"}
    assert_no_difference("pods for the default level", results)


def test_invalid_labels(client: Client, gates: FeatureGates) -> None:
    manifest = namespace("wrong", {"enforce": "strict", "audit-version": "1.30", "warn": ""})

    causes = [(each["field"], each["message"]) for each in client.create(manifest, dry_run=True).causes]

    assert 3 == len(causes)
    assert causes == [(each.field, each.message) for each in diagnostics(["pod-security"], manifest, gates)]


def test_a_stricter_level_for_existing_pods(client: Client, gates: FeatureGates) -> None:
    before, after = must(client.create(namespace("stricter", {}))), namespace("stricter", {"enforce": "baseline"})
    pods = []
    for name, privileged in (("a", True), ("b", True), ("c", False)):
        containers = [{"name": "c", "image": "i", "securityContext": {"privileged": privileged}}]
        pod = {
            "metadata": {"name": name, "namespace": "stricter"},
            "spec": {"containers": containers, "nodeName": "gone"},
        }
        pods.append(prune_object(must(client.create({"apiVersion": "v1", "kind": "Pod", **pod}))))

    warnings = server_warnings(client.request("PUT", "/api/v1/namespaces/stricter", after))
    for pod in pods:
        must(client.delete(pod))

    (found,) = diagnostics(["pod-security"], after, gates, before, *pods)
    assert warnings == set(found.message.split("; "))
