# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The gate returns each warning of the real kube-apiserver once, in the same words."""

from __future__ import annotations

import subprocess
from itertools import product
from pathlib import Path

import yaml
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import NEWEST_MINOR, FeatureGates
from ansible_collections.quorum.kube.tests.kubernetes.client import Client, Response
from ansible_collections.quorum.kube.tests.kubernetes.generators import Generator
from ansible_collections.quorum.kube.tests.kubernetes.outcomes import (
    Manifest,
    assert_no_difference,
    diagnostics,
    resource_path,
    server_warnings,
    warning_differences,
)

CASES = yaml.safe_load((Path(__file__).parent / "cases" / "warnings.yml").read_text(encoding="utf-8"))
CATEGORY = "objects for warnings"


def differences(response: Response, manifest: Manifest, gates: FeatureGates) -> list[str]:
    found = diagnostics(["api-warning", "fraction-of-a-byte", "long-name", "null-selector"], manifest, gates)
    predicted = [(each.field, each.message) for each in found]
    # This rule knows more places than the server, and reports all labels for every version.
    labels = ((each.field, each.message) for each in diagnostics(["retired-label"], manifest, gates))
    predicted += [each for each in labels if ": ".join(each) in server_warnings(response)]
    assert len(set(predicted)) == len(predicted)
    return warning_differences(response, predicted)


def test_each_warning(client: Client, gates: FeatureGates) -> None:
    cases = {name: {"apiVersion": "v1", **each} for name, each in CASES["objects"].items()}
    for name, pod in CASES["pods"].items():
        template = {**pod, "spec": {"containers": [{"name": "c", "image": "i"}], **pod.get("spec", {})}}
        cases[f"Pod with {name}"] = {"apiVersion": "v1", **template}
        cases[f"PodTemplate with {name}"] = {"apiVersion": "v1", "template": template}
    results = {}
    for name, case in cases.items():
        manifest = {**case, "kind": name.split()[0], "metadata": {"name": "warned", **case.get("metadata", {})}}
        response = client.request(
            "POST", resource_path(client, manifest) or "/none", manifest, dryRun="All", fieldValidation="Ignore"
        )
        if response.accepted:
            results[name] = differences(response, manifest, gates)
        if gates.version.minor == NEWEST_MINOR and "(older)" not in name and not response.warnings:
            results[name] = [f"the case causes no warning: {response.message}"]

    assert_no_difference(CATEGORY, results)


def test_generated_pods_and_workloads(client: Client, gates: FeatureGates, seed: int, count: int) -> None:
    results, warned = {}, 0
    for number in range(seed, seed + max(count // 3, 30)):
        generator = Generator(number, error_rate=0.0)
        manifest = generator.pod() if number % 2 else generator.workload()
        if (response := client.create(manifest, dry_run=True)).accepted:
            results[number] = differences(response, manifest, gates)
            warned += bool(response.warnings)

    assert warned or count < 1000
    assert_no_difference(CATEGORY, results)


def test_tls_secrets(client: Client, gates: FeatureGates, tmp_path: Path) -> None:
    files = {"empty": "", "other": "-----BEGIN OTHER-----\nYQ==\n-----END OTHER-----\n"}
    for index, algorithm in enumerate(["rsa:2048", "ec -pkeyopt ec_paramgen_curve:P-256"] * 2):
        command = f"openssl req -x509 -nodes -subj /CN=a -newkey {algorithm} -keyout key -out crt"
        subprocess.run(command.split(), cwd=tmp_path, check=True, capture_output=True)
        files |= {f"{name} {index}": (tmp_path / name).read_text() for name in ("crt", "key")}
    results = {}
    for certificate, key in product(files, repeat=2):
        secret = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "a"}, "type": "kubernetes.io/tls"}
        secret["stringData"] = {"tls.crt": files[certificate], "tls.key": files[key]}
        results[certificate, key] = differences(client.create(secret, dry_run=True), secret, gates)

    assert_no_difference(CATEGORY, results)
