# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each repository here deploys a privileged pod, or may. With a rule that no waiver lifts, none is accepted."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.cli.reports import report
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.cli.test_repositories import (
    argo,
    flux,
    helm_release,
    manifest,
)

CONFIG = ".kubectl-gate.yaml"
AT_TOP = ("a.yaml", "b.yaml", "source.yaml")
OWN = "https://example.com/shop.git"
RULES = """rules:
  - {name: privileged, deny: "pod.spec.containers[?securityContext.privileged == `true`]"}
  - {name: labeled, deny: "metadata.labels.level == 'privileged'"}
"""
POD = """apiVersion: v1
kind: Pod
metadata:
  name: web
  annotations: {}
spec:
  containers:
    - name: web
      image: example.com/web:1
      securityContext:
        privileged: %s
"""
BAD, GOOD = POD % "true", POD % "false"
FIELD = "/spec/containers/0/securityContext/privileged"
SECRET, SETTINGS = {"kind": "Secret", "name": "settings"}, {"kind": "ConfigMap", "name": "settings"}
EMPTY_CHART = {"chart/Chart.yaml": "{apiVersion: v2, name: shop, version: 1.0.0}"}
CHART = {**EMPTY_CHART, "chart/templates/web.yaml": POD % "{{ not (empty .Values.root) }}"}
OTHER = manifest("v1", "ConfigMap", "other")
UNLISTED = {"app/kustomization.yaml": "resources: [a.yaml]", "app/a.yaml": OTHER, "app/web.yaml": BAD}


def source(kind="GitRepository", name="flux-system", **spec):
    return manifest("source.toolkit.fluxcd.io/v1", kind, name, spec={"interval": "1h", "url": OWN, **spec})


def settings(**data):
    return manifest("v1", "ConfigMap", "settings", data=data)


def annotated(pod, **annotations):
    names = {"helm": "helm.sh/hook", "argo": "argocd.argoproj.io/hook"}
    return pod.replace("{}", json.dumps({names[tool]: events for tool, events in annotations.items()}))


def patches(value, **target):
    patch = json.dumps([{"op": "add", "path": FIELD, "value": value}])
    return {"patches": [{"target": {"kind": "Pod", **target}, "patch": patch}]}


def hook(text, declaration=None, file="templates/web.yaml"):
    return {**EMPTY_CHART, f"chart/{file}": text, "a.yaml": declaration or helm_release()}


def substituted(text, *sources, **variables):
    settings = {"substituteFrom": list(sources), "substitute": variables}
    return {"a.yaml": flux("a", "app", postBuild=settings), "app/web.yaml": text}


def kustomization(**fields):
    return {"app/kustomization.yaml": json.dumps({"resources": ["web.yaml"], **fields}), "app/web.yaml": BAD}


def application_set(pattern):
    helm = {"parameters": [{"name": "root", "value": "{{root}}"}]}
    spec = json.loads(argo("a", "chart", helm=helm).removesuffix("---\n"))["spec"]
    generator = {"git": {"repoURL": OWN, "revision": "HEAD", "files": [{"path": pattern}]}}
    spec = {"generators": [generator], "template": {"metadata": {"name": "{{name}}"}, "spec": spec}}
    declaration = manifest("argoproj.io/v1alpha1", "ApplicationSet", "a", spec=spec)
    return {**CHART, "a.yaml": declaration, "env/a/app.json": '{"name": "a", "root": false}'}


def artifact(*copies):
    sources = [
        {"alias": "own", "kind": "GitRepository", "name": "flux-system"},
        {"alias": "far", "kind": "Bucket", "name": "far"},
    ]
    copies = [{"from": f"@{alias}/app/**", "to": "@artifact/"} for alias in copies]
    spec = {"sources": sources, "artifacts": [{"name": "a", "copy": copies}]}
    generator = manifest("source.extensions.fluxcd.io/v1beta1", "ArtifactGenerator", "a", spec=spec)
    declaration = flux("a", ".", sourceRef={"kind": "ExternalArtifact", "name": "a"})
    return {"a.yaml": generator + declaration, "app/web.yaml": GOOD}


@pytest.fixture
def check(kubectl_gate):
    """Return a function that returns the violated rules of the policy, and why releases are not checked.

    With `has_entry_point`, the declarations at the top move into a directory that the configuration names.
    """

    def run(files, unwaivable="[policy/*]", has_entry_point=False, flags=""):
        files = {".git/config": f'[remote "origin"]\n\turl = {OWN}', "source.yaml": source(), **files}
        files["policy.yml"] = f"{RULES}unwaivable: {unwaivable}" if unwaivable else RULES
        if has_entry_point:
            files = {f"root/{name}" if name in AT_TOP else name: content for name, content in files.items()}
            if "entry_points" not in files.get(CONFIG, ""):
                files[CONFIG] = "entry_points: [{path: root}]\n" + files.get(CONFIG, "")
        result = report(kubectl_gate, f"-R -f . --policy policy.yml {flags}", files)
        errors = {finding["rule"] for finding in result["findings"] if finding["severity"] == "error"}
        return sorted(errors), " | ".join(filter(None, (release["not_checked"] for release in result["releases"])))

    return run


COMPONENT = json.dumps({"apiVersion": "kustomize.config.k8s.io/v1alpha1", "kind": "Component", **patches(False)})
TRANSFORMER = {"apiVersion": "builtin", "kind": "PatchTransformer", "metadata": {"name": "a"}}
LOCAL = "metadata: {name: a, annotations: {config.kubernetes.io/local-config: 'true'}}"
TO_POD = json.dumps(
    [{"op": "add", "path": "/kind", "value": "Pod"}, {"op": "add", "path": "/apiVersion", "value": "v1"}]
)
AS_TEST = '[{"op": "add", "path": "/metadata/annotations", "value": {"helm.sh/hook": "test"}}]'
LIST = "apiVersion: v1\nkind: List\nmetadata: {annotations: {%s}}\nitems:\n  - " + annotated(BAD, helm="test").replace(
    "\n", "\n    "
)
ON_UPGRADE = "{{ if .Release.IsUpgrade }}\n%s{{ end }}"
SEEN = {
    "an object that only an upgrade has": hook(ON_UPGRADE % BAD),
    "an upgrade whose test has a computed name": hook(POD % '{{ index .Release (print "IsUp" "grade") }}'),
    "a release that only an upgrade declares": {
        **kustomization(),
        **hook(ON_UPGRADE % flux("b", "app", **patches(True))),
        "app/web.yaml": GOOD,
    },
    "a post-renderer arms an object of an upgrade": hook(
        ON_UPGRADE % GOOD + "\n---\n" + OTHER, helm_release(postRenderers=[{"kustomize": patches(True)}])
    ),
    "a test that is also a hook of the installation": hook(annotated(BAD, helm="test,post-install")),
    "a test that Flux runs": hook(annotated(BAD, helm="test"), helm_release(test={"enable": True})),
    "a test that is a hook of Argo CD": hook(annotated(BAD, helm="test", argo="Sync"), argo("a", "chart")),
    "a test only for Argo CD": hook(annotated(BAD, argo="test")),
    "a test in crds": hook("# Source: shop/templates/a.yaml\n" + annotated(BAD, helm="test"), file="crds/a.yaml"),
    "a test in a list": hook(LIST % ""),
    "a test in a list that is a hook": hook(LIST % "helm.sh/hook: 'test,post-install'"),
    "a test only after a post-renderer": hook(
        BAD, helm_release(postRenderers=[{"kustomize": {"patches": [{"target": {"kind": "Pod"}, "patch": AS_TEST}]}}])
    ),
    "valuesFiles replace the defaults": {
        **hook(POD % "{{ empty .Values.safe }}", helm_release(chart={"valuesFiles": ["chart/other.yaml"]})),
        "chart/values.yaml": "safe: true",
        "chart/other.yaml": "a: b",
    },
    "a literal value is a string": {
        **CHART,
        "a.yaml": settings(a="false")
        + helm_release(valuesFrom=[{**SETTINGS, "valuesKey": "a", "targetPath": "root", "literal": True}]),
    },
    "a transformer runs after the patches of Flux": {
        **kustomization(transformers=[json.dumps({**TRANSFORMER, **patches(True)["patches"][0]})]),
        "a.yaml": flux("a", "app", **patches(False)),
    },
    "a patch runs after the components of Argo CD": {
        **kustomization(**patches(True)),
        "safe/kustomization.yaml": COMPONENT,
        "a.yaml": argo("a", "app", kustomize={"components": ["../safe"]}),
    },
    "another field looks like the annotation that disables variables": substituted(
        POD % "${A}" + "  nodeSelector: {kustomize.toolkit.fluxcd.io/substitute: disabled}", A="true"
    ),
    "a default ends at the first brace": substituted(
        BAD.replace("web:1", "web:${A:={}") + "      workingDir: /a}", A="1"
    ),
    "a manifest beside a cluster snapshot": {
        "a.yaml": flux("a", "app"),
        "app/a.yaml": OTHER,
        "app/web.yaml": f"{BAD}---\napiVersion: v1\nkind: ClusterSnapshot\n{LOCAL}",
    },
    "a patch turns the settings of a tool into a pod": {
        "a.yaml": flux("a", "app", patches=[{"target": {"name": "web"}, "patch": TO_POD}]),
        "app/a.yaml": OTHER,
        "app/web.yaml": BAD.replace("v1\nkind: Pod", "kind.x-k8s.io/v1\nkind: Cluster"),
    },
    "Argo CD is told to ignore a kustomization": {
        **UNLISTED,
        "a.yaml": argo("a", "app", directory={"exclude": "kustomization.yaml"}),
    },
    "Argo CD prefers a kustomization to a chart": {
        **hook(OTHER, argo("a", "chart")),
        "chart/kustomization.yaml": "resources: [web.yaml]",
        "chart/web.yaml": BAD,
    },
    "alternatives in the glob of Argo CD": {**UNLISTED, "a.yaml": argo("a", "app", directory={"include": "w{e,a}b.*"})},
    "Argo CD removes an unknown variable": {
        **hook(POD % '{{ eq .Values.a "bc" }}'),
        "a.yaml": argo("a", "chart", helm={"parameters": [{"name": "a", "value": "b${NOTHING}c"}]}),
    },
    "Argo CD merges the values of a directory": {
        **hook(
            POD % "{{ not (empty (and .Values.a .Values.b)) }}", argo("a", "chart", helm={"valuesObject": {"a": 1}})
        ),
        "chart/.argocd-source.yaml": "helm: {valuesObject: {b: 1}}",
    },
    "the star of a generator matches a slash": {
        **application_set("env/*/app.json"),
        "env/.b/c/app.json": '{"name": "b", "root": true}',
    },
    "Flux substitutes without variables": {
        "a.yaml": flux("a", "app", postBuild={"substituteStrategy": "Always"}),
        "app/web.yaml": BAD.replace("  privileged", "  ${A}privileged"),
    },
    "an environment of helmfile in flow style": {
        **CHART,
        "helmfile.yaml.gotmpl": "environments: {production: {}}\n---\nreleases:\n  - name: a\n    chart: ./chart\n"
        '    values: [{root: {{ eq .Environment.Name "production" }} }]',
    },
}


@pytest.mark.parametrize("files", SEEN.values(), ids=SEEN)
def test_the_gate_builds_what_the_tool_deploys(check, files):
    assert "policy/privileged" in check(files)[0]


@pytest.mark.parametrize(
    "declaration",
    [
        flux("a", "app", commonMetadata={"labels": {"level": "privileged"}}),
        helm_release(commonMetadata={"labels": {"level": "privileged"}}),
    ],
    ids=["Kustomization", "HelmRelease"],
)
def test_the_policy_sees_the_common_metadata(check, declaration):
    files = {**CHART, "a.yaml": declaration, "app/web.yaml": GOOD}

    assert ["policy/labeled"] == check(files)[0]


def test_the_mark_of_a_patch_does_not_lift_an_unwaivable_rule(check):
    namespace = "{apiVersion: v1, kind: Namespace, metadata: {name: a, labels: {level: privileged}}, $patch: merge}"
    files = {"a.yaml": argo("a", "app", {"syncPolicy": {"syncOptions": ["Validate=false"]}}), "app/a.yaml": namespace}

    assert ["policy/labeled"] == check(files)[0]


def test_a_duplicate_key_does_not_hide_a_file_that_argo_cd_deploys(check):
    files = {
        **EMPTY_CHART,
        "chart/web.yaml": BAD + "kind: Pod",
        "a.yaml": argo("a", "chart", directory={"recurse": True}),
    }

    assert ["unreadable"] == check(files)[0]


WITH_SECRET = {**CHART, "a.yaml": helm_release(valuesFrom=[SECRET])}
OPTIONAL = {**CHART, "a.yaml": helm_release(valuesFrom=[{**SECRET, "optional": True}])}
APP = {"a.yaml": flux("a", "app"), "app/web.yaml": GOOD}
ARTIFACT = {"kind": "OCIRepository", "name": "flux-system"}
OCI = {
    **APP,
    "source.yaml": source(**ARTIFACT, url="oci://example.org/shop"),
    "a.yaml": flux("a", "app", sourceRef=ARTIFACT),
}
MANIFEST = {"apiVersion": "v1", "kind": "Pod", "spec": {}}
UNSEEN = {
    "an upgrade that does not render": ("as an upgrade", hook(ON_UPGRADE % '{{ fail "no" }}' + "\n" + OTHER)),
    "the revision of a release": (".Release.Revision", hook(POD % "{{ gt .Release.Revision 1 }}")),
    "lookup in a template": ("use lookup", hook(POD % '{{ not (empty (lookup "v1" "Node" "" "")) }}')),
    "lookup in a value": (
        "use lookup",
        hook(POD % "{{ ne (tpl .Values.a .) `map[]` }}", helm_release(values={"a": '{{ lookup "v1" "Node" "" "" }}'})),
    ),
    "the APIs of an unknown cluster": (".Capabilities", hook(POD % '{{ .Capabilities.APIVersions.Has "a.io/v1" }}')),
    "the APIs of an unknown cluster in helmCharts": (
        ".Capabilities",
        {
            **EMPTY_CHART,
            "chart/templates/web.yaml": POD % '{{ .Capabilities.APIVersions.Has "a.io/v1" }}',
            "app/kustomization.yaml": "{helmGlobals: {chartHome: ..}, helmCharts: [{name: chart}]}",
        },
    ),
    "a chart for the controller of k3s": (
        "HelmChart a",
        {**APP, "app/a.yaml": manifest("helm.cattle.io/v1", "HelmChart", "a", spec={"chart": "a"})},
    ),
    "a manifest in a custom resource": (
        "Object a",
        {**APP, "app/a.yaml": manifest("example.com/v1", "Object", "a", spec={"all": [{"manifest": MANIFEST}]})},
    ),
    "a Secret with an encrypted name": (
        "encrypted the name",
        {**APP, "app/a.yaml": manifest("v1", "Secret", "ENC[AES256_GCM,data:a]", sops={"mac": "a"})},
    ),
    "values in a Secret": ("Secret settings", WITH_SECRET),
    "an optional Secret that an operator may create": ("Secret settings", OPTIONAL),
    "values from a file": (
        "fileParameters",
        {**CHART, "a.yaml": argo("a", "chart", helm={"fileParameters": [{"name": "root", "path": "a"}]})},
    ),
    "a variable in the name of a values file": (
        "$ARGOCD_APP_NAME",
        {
            **CHART,
            "chart/env-a.yaml": "root: true",
            "a.yaml": argo(
                "a", "chart", helm={"valueFiles": ["env-$ARGOCD_APP_NAME.yaml"], "ignoreMissingValueFiles": True}
            ),
        },
    ),
    "a variable without a default": ("variables: A", substituted(POD % "${A}", SECRET)),
    "a variable with a harmless default": ("variables: A", substituted(POD % "${A:=false}", SECRET)),
    "a variable in a harmless field": ("variables: A", substituted(GOOD + "      workingDir: /${A}", SECRET)),
    "a Secret overrides a ConfigMap": (
        "variables: A",
        {**substituted(POD % "${A}", SETTINGS, SECRET), "b.yaml": settings(A="false")},
    ),
    "a function of a variable": ("${A,", substituted(GOOD + "      workingDir: /${A,,}", A="a")),
    "a variable in the name of a file": (
        "name of a file",
        {
            **substituted(OTHER, A="a"),
            "app/kustomization.yaml": "resources: ['${A}.yaml', web.yaml]",
            "app/${A}.yaml": GOOD,
        },
    ),
    "a variable that a pipeline may replace": ("Pod default/web", {**APP, "app/web.yaml": POD % "${A}"}),
    "an encrypted field": (
        "SOPS",
        {**APP, "app/web.yaml": GOOD + "      workingDir: ENC[AES256_GCM,data:a]\nsops: {mac: a}"},
    ),
    "a source that only the cluster defines": ("GitRepository flux-system", {**APP, "source.yaml": OTHER}),
    "a checkout without remotes": ("example.com/shop", {**APP, ".git/config": ""}),
    "an artifact with the name of the bootstrap source": ("example.org/shop", OCI),
    "a source that includes another": (
        "includes",
        {**APP, "source.yaml": source(include=[{"repository": {"name": "far"}, "toPath": "app/far"}])},
    ),
    "an artifact with two origins": ("several", artifact("own", "far")),
    "a release that disarms itself": (
        "applies a commit",
        {**kustomization(resources=["web.yaml", "a.yaml"]), "app/a.yaml": flux("a", "app", **patches(False))},
    ),
    "a decoy beside the release": (
        "ConfigMap settings",
        {
            **CHART,
            "root/a.yaml": flux("a", "app") + flux("b", "more"),
            "app/a.yaml": helm_release(valuesFrom=[SETTINGS]) + settings(**{"values.yaml": "a: b"}),
            "more/a.yaml": settings(**{"values.yaml": "root: true"}),
        },
    ),
    "a decoy that nothing deploys": (
        "ConfigMap settings",
        {
            **CHART,
            "app/kustomization.yaml": "resources: [a.yaml]",
            "app/a.yaml": helm_release(valuesFrom=[SETTINGS]),
            "app/decoy.yaml": settings(**{"values.yaml": "a: b"}),
        },
    ),
    "a post-renderer disarms a hook": (
        "hook",
        hook(annotated(BAD, helm="post-install"), helm_release(postRenderers=[{"kustomize": patches(False)}])),
    ),
    "a patch that applies only in the gate": (
        "origin",
        kustomization(**patches(False, annotationSelector="config.kubernetes.io/origin")),
    ),
    "Flux ignores the kustomization": ("Flux may", {**APP, **UNLISTED, ".sourceignore": "/*\n!/app/\nkustom*"}),
    "the source ignores the kustomization": ("Flux may", {**APP, **UNLISTED, "source.yaml": source(ignore="app/k*")}),
}


@pytest.mark.parametrize(("reason", "files"), UNSEEN.values(), ids=UNSEEN)
def test_what_the_gate_cannot_see_is_not_checked_only_if_a_rule_is_unwaivable(check, reason, files):
    assert ([], "") == check(files, unwaivable="")

    errors, reasons = check(files)

    assert [] == errors
    assert reason in reasons


def test_flux_leaves_out_a_kustomization_that_is_a_link(check, tmp_path):
    (tmp_path / "app").mkdir()
    (tmp_path / "app/kustomization.yaml").symlink_to("real.txt")

    assert "Flux may" in check({**APP, **UNLISTED})[1]


def test_argo_cd_deploys_the_submodules_that_the_checkout_lacks(check, tmp_path):
    (tmp_path / "app/far").mkdir(parents=True)
    files = {**APP, "a.yaml": argo("a", "app", directory={"recurse": True}), ".gitmodules": ""}

    assert "submodule" in check(files)[1]


SYNC = {"operation": {"sync": {"manifests": [BAD]}}}
HYDRATOR = {
    "drySource": {"repoURL": "https://example.org/far", "path": "a", "targetRevision": "HEAD"},
    "syncSource": {"path": "a", "targetBranch": "a"},
}
NEVER_CHECKED = {
    "ResourceSet": {
        "a.yaml": manifest("fluxcd.controlplane.io/v1", "ResourceSet", "a", spec={"resourcesTemplate": BAD})
    },
    "several documents": {**CHART, "a.yaml": argo("a", "chart", helm={"values": "a: b\n---\nroot: true"})},
    "operation": {**APP, "a.yaml": json.dumps({**json.loads(argo("a", "app").removesuffix("---\n")), **SYNC})},
    "sourceHydrator": {"a.yaml": argo("a", "", {"source": None, "sourceHydrator": HYDRATOR})},
    "Parameters": {
        **CHART,
        "a.yaml": argo("a", "chart"),
        "chart/.argocd-source.yaml": "helm: {Parameters: [{name: root, value: 'true'}]}",
    },
    "example.org": {**APP, "a.yaml": argo("a", "app", repoURL="git@example.org:a://example.com/shop")},
    "args": {
        **CHART,
        "helmfile.yaml": "helmDefaults: {args: [--set=root=true]}\nreleases: [{name: a, chart: ./chart}]",
    },
}


@pytest.mark.parametrize(("reason", "files"), NEVER_CHECKED.items(), ids=NEVER_CHECKED)
def test_a_setting_that_the_gate_does_not_apply_is_not_checked(check, reason, files):
    assert reason in check(files, unwaivable="")[1]


CLAIM = {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "spec": {}}
SETTLED = {
    "Argo CD never upgrades": hook(POD % "{{ or .Release.IsUpgrade (gt .Release.Revision 1) }}", argo("a", "chart")),
    "a word in a comment is no lookup": hook("# DNS lookup of {{ .Release.Name }}\n" + GOOD),
    "a custom resource with a claim and a reference": {
        **APP,
        "app/a.yaml": manifest(
            "example.com/v1", "Db", "a", spec={"a": CLAIM, "b": {"apiVersion": "v1", "kind": "Pod"}}
        ),
    },
    "stand-ins": {**WITH_SECRET, CONFIG: "secret_values: {HelmRelease *: {}}"},
    "stand-ins for an optional Secret": {**OPTIONAL, CONFIG: "secret_values: {HelmRelease *: {}}"},
    "named variables": {
        "root/a.yaml": substituted("", SECRET)["a.yaml"],
        "app/web.yaml": POD % "${A}",
        CONFIG: "entry_points: [{path: root, variables: {A: 'false'}}]",
    },
    "a variable that wins over the Secret": substituted(POD % "${A}" + "      workingDir: /$${B}", SECRET, A="false"),
    "a ConfigMap after the Secret": {**substituted(POD % "${A}", SECRET, SETTINGS), "b.yaml": settings(A="false")},
    "a listed source of the cluster": {**APP, "source.yaml": OTHER, CONFIG: "own_sources: [GitRepository flux-system]"},
    "a listed source without remotes": {**APP, ".git/config": "", CONFIG: "own_sources: [example.com/shop]"},
    "a listed artifact": {**OCI, CONFIG: "own_sources: [example.org/shop]"},
    "an artifact with one origin": artifact("own"),
    "a test that nothing runs": hook(annotated(BAD, helm="test")),
    "an encrypted Secret": {
        **APP,
        "app/a.yaml": manifest("v1", "Secret", "a", stringData={"a": "ENC[AES256_GCM,data:a]"}, sops={"mac": "a"}),
    },
    "Flux ignores other files": {**APP, **UNLISTED, ".sourceignore": "/*\n!/app/\ndocs/**\n*.md"},
    "a patch of Flux": {**kustomization(), "a.yaml": flux("a", "app", **patches(False))},
}


@pytest.mark.parametrize("files", SETTLED.values(), ids=SETTLED)
def test_an_ordinary_repository_can_have_unwaivable_rules(check, files):
    assert ([], "") == check(files, has_entry_point=True)
