# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The last line says what was not checked, and the pods of an unknown operator make a check incomplete."""

from __future__ import annotations

import json
import re

import pytest
import yaml
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.cel.test_missing_runtime import policy
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.updates import app, node, resource

CONFIG = resource("v1", "ConfigMap", "settings")
TEMPLATE = {"spec": {"containers": [{"name": "a", "image": "a:1", "resources": {"requests": {"cpu": "1"}}}]}}
GPUS = {"limits": {"nvidia.com/gpu": 8}}
TRAIN_JOB = resource("trainer.kubeflow.org/v1alpha1", "TrainJob", "tune", spec={"trainer": {"resourcesPerNode": GPUS}})
CLONE_SET = resource("apps.kruise.io/v1alpha1", "CloneSet", "web", spec={"template": TEMPLATE})


def webhooks(kind, name, plural):
    rule = {"apiGroups": ["*"], "apiVersions": ["*"], "operations": ["CREATE"], "resources": [plural]}
    hooks = [{"name": name, "rules": [rule]}]
    return resource("admissionregistration.k8s.io/v1", f"{kind}WebhookConfiguration", name, webhooks=hooks)


@pytest.fixture
def check(kubectl_gate):
    """Return a function that returns the exit code and the lines of the report."""

    def run(manifests, cluster=(), flags="", files=None, path="app"):
        files = {"app/all.yml": yaml.safe_dump_all(manifests), **(files or {})}
        if cluster is not None:
            files["cluster.yml"] = yaml.safe_dump_all([node("n1"), *cluster])
            flags += " --snapshot cluster.yml"
        code, output, errors = kubectl_gate(f"-f {path} {flags}", files)
        return code, (output + errors).splitlines()

    return run


@pytest.mark.parametrize(
    ("manifest", "cluster", "says"), [(app(), None, True), (app(), [], False), (CONFIG, None, False)]
)
def test_without_a_cluster_the_last_line_says_that_no_pod_was_scheduled(check, manifest, cluster, says):
    code, lines = check([manifest], cluster)

    assert (0, says) == (code, "; scheduling not checked without a cluster" in lines[-1])


def test_the_last_line_names_the_webhooks_that_match_and_the_option_that_asks_them(check):
    cluster = [
        webhooks("Validating", "objects.example.com", "deployments"),
        webhooks("Mutating", "mesh.example.com", "pods"),
        webhooks("Validating", "routes.example.com", "ingresses"),
    ]

    code, lines = check([app()], cluster)

    asked = "mesh.example.com, objects.example.com; ask the API server with --live --dry-run=server"
    assert (0, f"{asked})") == (code, lines[-1].partition("; webhooks not asked: ")[2])


@pytest.mark.parametrize(
    ("reference", "release", "cluster", "says"),
    [
        ({"name": "settings"}, [], [], True),
        ({"name": "settings"}, [], None, False),
        ({"name": "settings"}, [CONFIG], [], False),
        ({"name": "settings"}, [], [CONFIG], False),
        ({"name": "settings", "optional": True}, [], [], False),
        ({"name": "kube-root-ca.crt"}, [], [], False),
    ],
    ids=["outside", "no cluster", "in the release", "in the snapshot", "optional", "in every namespace"],
)
def test_the_last_line_names_a_config_map_that_the_snapshot_lacks(check, reference, release, cluster, says):
    code, lines = check([app(pod={"volumes": [{"name": "settings", "configMap": reference}]}), *release], cluster)

    assert (0, says) == (code, "without the live cluster" in lines[-1])
    assert says == lines[-1].endswith("; ConfigMap default/settings not checked without the live cluster)")


def test_the_last_line_names_a_pod_whose_placement_is_unknown(check):
    volumes = [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]

    code, lines = check([app(pod={"volumes": volumes})])

    assert (0, "Deployment default/web)") == (code, lines[-1].partition("; not fully checked: ")[2])


@pytest.mark.parametrize("manifest", [TRAIN_JOB, CLONE_SET], ids=["amounts", "template"])
def test_unchecked_pods_make_only_a_check_against_a_cluster_incomplete(check, manifest):
    (code, lines), (code_alone, lines_alone) = check([manifest]), check([manifest], None)

    assert (3, 0) == (code, code_alone)
    assert re.match(rf"gate: incomplete .*; pods not checked for {manifest['kind']} default/\w+; fix: ", lines[-1])
    assert lines_alone[-1].endswith("; pods not checked for 1 object)")


@pytest.mark.parametrize(("file", "flags"), [("app/.kubectl-gate.yaml", ""), ("policy.yml", "--policy policy.yml")])
def test_the_line_in_the_fix_accepts_the_kinds(check, file, flags):
    line = check([TRAIN_JOB, CLONE_SET])[1][-1].split("`")[1]

    code, lines = check([TRAIN_JOB, CLONE_SET], flags=flags, files={file: line})

    assert "unchecked_kinds: [CloneSet.apps.kruise.io, TrainJob.trainer.kubeflow.org]" == line
    assert (0, True) == (code, lines[-1].endswith("; pods not checked for 2 objects, as configured)"))


def test_the_fix_starts_with_the_option_that_checks_the_pods(check):
    fix = check([TRAIN_JOB, CLONE_SET])[1][-1].partition("; fix: ")[2]
    option = "--pod-template-paths CloneSet=spec.template"

    assert fix.startswith(f"to check the pods of CloneSet, pass {option}; to accept unchecked pods, put ")
    assert 0 == check([CLONE_SET], flags=option)[0]
    assert "; fix: to accept unchecked pods, put " in check([TRAIN_JOB])[1][-1]


def test_the_fix_keeps_the_accepted_kinds_and_names_only_a_file_that_is_read(check):
    files = {"policy.yml": "unchecked_kinds: [CloneSet, TrainJob.example.com]"}

    code, lines = check([TRAIN_JOB, CLONE_SET], flags="--policy policy.yml", files=files, path="app/all.yml")

    line = "unchecked_kinds: [CloneSet, TrainJob.example.com, TrainJob.trainer.kubeflow.org]"
    assert (3, True) == (code, lines[-1].endswith(f"put `{line}` into the policy)"))


def test_a_resource_name_is_no_kind(check):
    code, lines = check([TRAIN_JOB], files={"app/.kubectl-gate.yaml": "unchecked_kinds: [trainjobs]"})

    assert (2, True) == (code, "unchecked_kinds[0]" in lines[-1] and "a kind such as TrainJob" in lines[-1])


def test_a_baseline_does_not_accept_unchecked_pods(check):
    check([TRAIN_JOB], flags="--report baseline.json")

    assert 3 == check([TRAIN_JOB], flags="--baseline baseline.json")[0]


def test_the_json_report_has_the_gap(check):
    report = json.loads("".join(check([TRAIN_JOB], flags="-o json")[1]))

    assert ("incomplete", ["pods"]) == (report["status"], [each["name"] for each in report["gaps"]])
    assert [("TrainJob", "")] == [(each["kind"], each["path"]) for each in report["unchecked_templates"]]


@pytest.mark.parametrize(("path", "expected"), [("spec.template", 0), ("spec.tempalte", 3)])
def test_only_a_path_that_finds_a_template_completes_the_check(check, path, expected):
    assert expected == check([CLONE_SET], flags=f"--pod-template-paths CloneSet={path}")[0]


def test_the_proposed_option_has_the_paths_of_all_objects(check):
    small = resource("example.com/v1", "Grid", "small", spec={"head": TEMPLATE})
    large = resource("example.com/v1", "Grid", "large", spec={"head": TEMPLATE, "workers": [{"template": TEMPLATE}]})

    option = "--pod-template-paths 'Grid=[spec.head,spec.workers[*].template]'"
    assert f"pods not checked: Grid default/small and 1 more; pass {option}" in check([small, large])[1]


@pytest.mark.parametrize(
    ("api_version", "kind", "spec"),
    [
        ("backup.example.com/v1", "Vault", {"claim": {"resources": {"requests": {"storage": "10Gi"}}}}),
        ("pki.example.com/v1", "Signer", {"limits": {"certificates": 100}}),
        ("helm.cattle.io/v1", "HelmChart", {"set": {"resources": GPUS}}),
        ("example.com/v1", "Addon", {"chart": "web", "values": {"resources": GPUS, "extra": TEMPLATE}}),
        ("kyverno.io/v1", "PolicyException", {"pattern": TEMPLATE}),
        ("example.com/v1", "SizingPolicy", {"limits": {"cpu": 4}}),
        ("karpenter.sh/v1", "NodeClaim", {"resources": {"requests": {"cpu": 4}}}),
        ("example.com/v1", "NodePool", {"limits": {"cpu": 400}}),
        ("gateway.envoyproxy.io/v1alpha1", "EnvoyProxy", {"container": {"resources": {"limits": {"cpu": 1}}}}),
    ],
)
def test_storage_values_policies_node_pools_and_known_operators_have_no_unchecked_pods(check, api_version, kind, spec):
    code, lines = check([resource(api_version, kind, "a", spec=spec)])

    assert (0, False) == (code, "pods not checked" in lines[-1])


def test_the_webhooks_for_the_pods_of_an_operator_are_named_without_an_option(check):
    cluster = [webhooks("Mutating", "mesh.example.com", "pods")]

    code, lines = check([CLONE_SET], cluster, "--pod-template-paths CloneSet=spec.template")

    assert (0, "mesh.example.com)") == (code, lines[-1].partition("; webhooks not asked: ")[2])


def test_a_policy_that_denies_the_template_of_an_operator_is_a_warning(check):
    lines = check([CLONE_SET], policy("", "pods"), "--pod-template-paths CloneSet=spec.template -o json")[1]

    (finding,) = (each for each in json.loads("".join(lines))["findings"] if each["rule"] == "admission-denied")
    assert ("warning", True) == (finding["severity"], "the operator does not correct it" in finding["message"])
