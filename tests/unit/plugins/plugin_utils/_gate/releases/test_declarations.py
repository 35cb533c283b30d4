# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What each field of Flux and Argo CD makes of a release. These tests start no program."""

from __future__ import annotations

import json
import os

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._input.manifests import load
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.apply_methods import (
    ARGO_CD,
    ARGO_CD_SERVER_SIDE,
    FLUX,
    FLUX_HELM,
)
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.releases.budget import Budget
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.releases.declarations.declared import declared_by
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.releases.files import Selection
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.releases.model import RemoteChart, Variables
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.releases.overrides import with_overrides
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.releases.remote.cache import Cache
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.releases.remote.hosts import Hosts
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.releases.repository import Repository
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.releases.variables import substitute
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.cli.servers import write
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.cli.test_repositories import (
    WEB,
    application_set,
    argo,
    flux,
    helm_release,
    manifest,
)

FILES = {"app/web.yaml": WEB, "chart/Chart.yaml": "", "overlay/kustomization.yaml": ""}
URL = "https://example.com/shop.git"
BOOTSTRAP_ARTIFACT = {"kind": "OCIRepository", "name": "flux-system"}
SOURCES = "source.toolkit.fluxcd.io/v1"


@pytest.fixture
def declared(tmp_path, monkeypatch):
    """Return a function that returns the releases of some objects."""
    monkeypatch.chdir(tmp_path)

    def releases(objects, files=None):
        write(tmp_path, {**FILES, "a.yaml": objects, **(files or {})})
        loaded, budget = load(["a.yaml", "app"]), Budget()
        cache = Cache(str(tmp_path / "cache"), False, Hosts(), budget)
        repository = Repository(Selection(["."], (), ()), loaded, budget, cache)
        return declared_by(loaded.documents, loaded.documents, repository)

    return releases


def relative(paths):
    return list(map(os.path.relpath, paths))


def config_map(name, **data):
    return manifest("v1", "ConfigMap", name, data=data)


@pytest.mark.parametrize(
    ("expected", "text", "complete"),
    [
        ("1", "${A}", True),
        ("1", "${A}", False),
        ("1", "${A:=b}", False),
        ("b", "${B:=b}", True),
        ("b", "${B:=b}", False),
        ("b", "${EMPTY:-b}", True),
        ("1", "${B:=${A}}", True),
        ("", "${B}", True),
        ("${B}", "${B}", False),
        ("${B}", "${B:=}", False),
        ("${A} $A", "$${A} $A", True),
        ("${A/1/2}", "${A/1/2}", True),
    ],
)
def test_the_substitution_of_flux(expected, text, complete):
    assert expected == substitute(text, Variables({"A": "1", "EMPTY": ""}, complete))


def test_flux_substitutes_nothing_without_variables_or_where_it_is_disabled():
    disabled = "metadata:\n  annotations:\n    kustomize.toolkit.fluxcd.io/substitute: disabled\na: ${A}\n---\n"

    assert "${A:=b}" == substitute("${A:=b}", Variables({}, True))
    assert "b" == substitute("${A:=b}", Variables({}, False))
    assert f"{disabled}a: 1" == substitute(disabled + "a: ${A}", Variables({"A": "1"}, True))


@pytest.mark.parametrize(
    ("expected", "kind", "others"),
    [
        (Variables({"A": "ab", "B": "inline"}, True), "ConfigMap", config_map("a", A="a\nb", B="c")),
        (Variables({"B": "inline"}, False), "ConfigMap", ""),
        (Variables({"B": "inline"}, False), "ConfigMap", manifest("v1", "ConfigMap", "a", data={"A": "b"}, sops={})),
        (Variables({"B": "inline"}, False), "Secret", manifest("v1", "Secret", "a", data={"A": "Yg=="})),
    ],
    ids=["a ConfigMap", "a missing one", "an encrypted one", "a Secret"],
)
def test_the_variables_of_a_kustomization(declared, expected, kind, others):
    settings = {"substitute": {"B": "inline"}, "substituteFrom": [{"kind": kind, "name": "a"}]}

    (release,) = declared(flux("a", "app", postBuild=settings) + others)

    assert expected == release.source.variables._replace(hidden_names=(), origins={})


def test_the_settings_of_a_kustomization(declared):
    settings = {"components": ["a"], "images": [{"name": "a"}], "namePrefix": "a", "nameSuffix": "b", "patches": [{}]}

    (release,) = declared(flux("a", "/app/", targetNamespace="shop", **settings))

    assert ("Kustomization a (app)", FLUX) == (release.name, release.apply_method)
    assert ({**settings, "namespace": "shop"}, None, True) == release.source[1:4]


@pytest.mark.parametrize(
    ("reason", "objects"),
    [
        ("its path needs variables: A, B", flux("a", "${A}/${B}")),
        ("its source is remote: Bucket a", flux("a", "app", sourceRef={"kind": "Bucket", "name": "a"})),
        ("its source is remote: OCIRepository a", flux("a", "app", sourceRef={"kind": "OCIRepository", "name": "a"})),
        ("its source is remote: another repository", flux("a", ".", sourceRef={"kind": "GitRepository", "name": "a"})),
        (
            "its source is remote: Bucket flux-system",
            flux("a", "app", sourceRef={"kind": "Bucket", "name": "flux-system"}),
        ),
        ("its source is remote: OCIRepository flux-system", flux("a", ".", sourceRef=BOOTSTRAP_ARTIFACT)),
        ("its source is remote: OCIRepository flux-system", flux("a", "gone", sourceRef=BOOTSTRAP_ARTIFACT)),
        ("its source is remote: OCIRepository flux-system", flux("a", "etc", sourceRef=BOOTSTRAP_ARTIFACT)),
        (
            "its source is remote: oci://a",
            flux("a", ".", sourceRef=BOOTSTRAP_ARTIFACT)
            + manifest(SOURCES, *BOOTSTRAP_ARTIFACT.values(), spec={"url": "oci://a"}),
        ),
        ("its source is remote: HelmRepository flux-system", helm_release("HelmRepository")),
        ("it names no source", flux("a", "app", sourceRef={})),
        ("its path gone does not exist", flux("a", "gone")),
        (
            "it has a templatePatch",
            manifest("argoproj.io/v1alpha1", "ApplicationSet", "a", spec={"generators": [], "templatePatch": "a"}),
        ),
        (
            "its generator list has settings that the gate does not apply",
            application_set({"list": {"template": {}}}, "a", "app"),
        ),
        (
            "its generator list has settings that the gate does not apply",
            application_set({"list": {}, "selector": {}}, "a", "app"),
        ),
    ],
)
def test_a_source_that_cannot_be_built(declared, reason, objects):
    assert [reason] == [release.source.reason for release in declared(objects)]


@pytest.mark.parametrize(
    ("expected", "changes"),
    [
        ("Kustomization a (app)", {}),
        ("Kustomization a", {"name": "other"}),
        ("Kustomization a", {"origin": "@git/app"}),
        ("Kustomization a", {"target": "@artifact/other/"}),
        ("Kustomization a", {"kind": "Bucket"}),
    ],
)
def test_a_path_in_an_artifact_is_local_only_if_it_is_copied_from_git(declared, expected, changes):
    settings = {"name": "b", "origin": "@git/app/**", "target": "@artifact/web/", "kind": "GitRepository", **changes}
    spec = {
        "sources": [{"alias": "git", "kind": settings["kind"], "name": "a"}],
        "artifacts": [{"name": settings["name"], "copy": [{"from": settings["origin"], "to": settings["target"]}]}],
    }
    objects = manifest("source.extensions.fluxcd.io/v1beta1", "ArtifactGenerator", "a", spec=spec)
    objects += flux("a", "web", sourceRef={"kind": "ExternalArtifact", "name": "b"})

    assert [expected] == [release.name for release in declared(objects)]


def test_a_patch_declares_nothing(declared):
    assert [] == declared(manifest("kustomize.toolkit.fluxcd.io/v1", "Kustomization", "a", spec={"path": "app"}))


@pytest.mark.parametrize(
    ("expected", "spec"),
    [
        (("shop", "", False), {}),
        (("prod-shop", "prod", True), {"targetNamespace": "prod", "install": {"createNamespace": True}}),
        (("web", "prod", False), {"targetNamespace": "prod", "releaseName": "web"}),
        (("a" * 52, "a" * 52, False), {"targetNamespace": "a" * 52}),
    ],
)
def test_the_name_and_namespace_of_a_helm_release(declared, expected, spec):
    (release,) = declared(helm_release(**spec))

    assert (*expected, FLUX_HELM) == (
        release.source.name,
        release.namespace,
        release.create_namespace,
        release.apply_method,
    )


def test_the_values_of_a_helm_release(declared):
    entries = [
        {"kind": "ConfigMap", "name": "a"},
        {"kind": "ConfigMap", "name": "a", "valuesKey": "empty"},
        {"kind": "ConfigMap", "name": "a", "valuesKey": "number", "targetPath": "b.c", "optional": True},
        {"kind": "ConfigMap", "name": "a", "valuesKey": "quoted", "targetPath": "d"},
        {"kind": "ConfigMap", "name": "encrypted"},
        {"kind": "Secret", "name": "a"},
    ]
    chart = {"valuesFiles": ["/chart/a.yaml"], "ignoreMissingValuesFiles": True}
    objects = helm_release(chart=chart, values={"a": 2}, valuesFrom=entries)
    objects += config_map("a", **{"values.yaml": "a: 1", "empty": "", "number": "1", "quoted": "'1'"})
    objects += manifest("v1", "ConfigMap", "encrypted", data={"values.yaml": "a: 3"}, sops={})
    objects += manifest("v1", "Secret", "a", data={"values.yaml": "a: 4"})

    source = declared(objects)[0].source

    assert (["chart/a.yaml"], True) == (relative(source.files), source.ignores_missing_files)
    assert [{"a": 1}, {"a": 2}] == source.values
    assert ["--set=b.c=1", "--set-string=d=1"] == source.arguments
    assert "ConfigMap encrypted or Secret a" == source.secrets


def chart_reference(kind, **spec):
    reference = {"chartRef": {"kind": kind, "name": "a"}}
    release = manifest("helm.toolkit.fluxcd.io/v2", "HelmRelease", "a", spec=reference)
    return release + manifest(SOURCES, kind, "a", spec=spec)


@pytest.mark.parametrize(
    ("expected", "objects"),
    [
        (
            ("oci://a/b", "web", "1.0.0+1"),
            chart_reference("OCIRepository", url="oci://a/b/web", ref={"tag": "1.0.0_1"}),
        ),
        (
            ("oci://a", "web", "1.x", "sha256:1"),
            chart_reference(
                "OCIRepository", url="oci://a/web", ref={"tag": "2", "semver": "1.x", "digest": "sha256:1"}
            ),
        ),
        (
            ("https://a", "web", "1"),
            chart_reference("HelmChart", chart="web", version="1", sourceRef={"kind": "HelmRepository", "name": "b"})
            + manifest(SOURCES, "HelmRepository", "b", spec={"url": "https://a/"}),
        ),
        (("https://a", "web", "1"), argo("a", "", repoURL="https://a/", chart="web", targetRevision="1")),
        (("oci://a/b", "web", "1"), argo("a", "", repoURL="a/b", chart="web", targetRevision="1")),
        (("oci://a", "web", "", "sha256:1"), argo("a", ".", repoURL="oci://a/web", targetRevision="sha256:1")),
    ],
)
def test_a_remote_chart(declared, expected, objects):
    assert [RemoteChart(*expected)] == [release.source.remote for release in declared(objects)]


@pytest.mark.parametrize(
    ("expected", "options"),
    [
        ((ARGO_CD, False), []),
        ((ARGO_CD, True), ["CreateNamespace=true"]),
        ((ARGO_CD_SERVER_SIDE, False), ["ServerSideApply=true"]),
        ((ARGO_CD_SERVER_SIDE, False), ["Replace=true"]),
    ],
)
def test_the_sync_options_of_an_application(declared, expected, options):
    spec = {"destination": {"namespace": "shop"}, "syncPolicy": {"syncOptions": options}}

    (release,) = declared(argo("a", "app", spec))

    assert ("shop", *expected) == (release.namespace, release.apply_method, release.create_namespace)


def test_each_source_of_an_application_is_a_release(declared):
    sources = [{"repoURL": URL, "path": "app", "ref": "a"}, {"repoURL": URL, "ref": "b"}, {"path": "overlay"}]

    sources += [{"repoURL": "https://a", "chart": "b", "ref": "c"}, {"repoURL": "oci://a/b"}]

    releases = declared(argo("a", "chart", {"sources": sources}))

    assert ["Application a (app)", "Application a (overlay)", "Application a", "Application a"] == [
        release.name for release in releases
    ]


def test_the_helm_settings_of_an_application(declared):
    parameters = [{"name": "a", "value": "b,c"}, {"name": "d", "value": "{1,2}", "forceString": True}]
    helm = {
        "fileParameters": [{"name": "a"}],
        "ignoreMissingValueFiles": True,
        "parameters": [*parameters, {"name": "e", "value": "$ARGOCD_ENV_A"}],
        "releaseName": "web",
        "skipCrds": True,
        "skipSchemaValidation": True,
        "valueFiles": ["a.yaml", "/app/web.yaml", "https://name:hunter2@example.com/a.yaml"],
        "values": "a: 1",
        "valuesObject": {"a": 2},
    }

    chart = declared(argo("a", "chart", helm=helm))[0].source

    assert ("web", ["chart/a.yaml", "app/web.yaml"], [{"a": 2}]) == (chart.name, relative(chart.files), chart.values)
    assert ["--set=a=b\\,c", "--set-string=d={1,2}", "--set=e=$ARGOCD_ENV_A"] == chart.arguments[:3]
    assert ["--include-crds=false", "--skip-schema-validation"] == chart.arguments[3:]
    assert "$ARGOCD_ENV_A" == chart.unknown
    assert chart.unread_values.reason.endswith(": https://name:xxxxx@example.com/a.yaml")
    assert chart.ignores_missing_files


def test_the_setting_kustomize_wins_over_a_chart(declared):
    (release,) = declared(argo("a", "chart", kustomize={"namespace": "a"}), {"chart/kustomization.yaml": ""})

    assert {"namespace": "a"} == release.source.overrides


def test_an_application_without_helm_settings(declared):
    chart = declared(argo("a", "chart"))[0].source

    assert ("a", [], [], [], "", False) == (*chart[1:6], chart.ignores_missing_files)


@pytest.mark.parametrize(
    ("expected", "settings"),
    [
        ({"labels": [{"pairs": {"a": "b"}, "includeSelectors": True}]}, {"commonLabels": {"a": "b"}}),
        (
            {"labels": [{"pairs": {"a": "b"}, "includeSelectors": False}]},
            {"commonLabels": {"a": "b"}, "labelWithoutSelector": True},
        ),
        ({"images": [{"name": "a:1/b", "newName": "a:1/b"}]}, {"images": ["a:1/b"]}),
        ({"images": [{"name": "a", "newName": "b", "newTag": "1", "digest": "c:2"}]}, {"images": ["a=b:1@c:2"]}),
        ({"replicas": [{"name": "a", "count": 2}]}, {"replicas": [{"name": "a", "count": "2"}, {"count": "b"}]}),
        *(
            ({key: "a"}, {key: "a"})
            for key in ("commonAnnotations", "components", "namePrefix", "nameSuffix", "namespace", "patches")
        ),
    ],
)
def test_the_kustomize_settings_of_an_application(declared, expected, settings):
    assert expected == declared(argo("a", "overlay", kustomize=settings))[0].source.overrides


@pytest.mark.parametrize(
    ("expected", "settings"),
    [
        (["app/web.yaml"], {}),
        (["app/db/db.yaml", "app/web.yaml"], {"recurse": True}),
        (["app/db/db.yaml"], {"recurse": True, "include": "{db/*,other.yaml}"}),
        (["app/web.yaml"], {"recurse": True, "exclude": "db/*"}),
    ],
)
def test_the_directory_settings_of_an_application(declared, expected, settings):
    files = {"app/db/db.yaml": WEB, "app/README.md": ""}

    assert expected == relative(declared(argo("a", "app", directory=settings), files)[0].source.files)


def test_the_files_of_a_directory_override_its_application(declared):
    files = {
        "chart/.argocd-source.yaml": json.dumps({"helm": {"releaseName": "b", "values": "a: 1"}, "path": "app"}),
        "chart/.argocd-source-a.yaml": "helm: {releaseName: c}",
    }

    chart = declared(argo("a", "chart", helm={"skipCrds": True}), files)[0].source

    assert ("c", [], [{"a": 1}], ["--include-crds=false"]) == chart[1:5]


def test_a_generator_passes_over_hidden_directories_and_files(declared):
    generator = {"git": {"repoURL": URL, "directories": [{"path": "env/*"}]}}
    files = {"env/My_App/a": "", "env/.hidden/a": "", "env/file": ""}

    releases = declared(application_set(generator, "{{path.basenameNormalized}}", "{{path}}"), files)

    assert ["Application my-app (env/My_App)"] == [release.name for release in releases]


def in_namespace(text, namespace):
    value = json.loads(text.removesuffix("---\n"))
    return json.dumps({**value, "metadata": {**value["metadata"], "namespace": namespace}}) + "\n---\n"


@pytest.mark.parametrize(("reference", "expected"), [({}, "oci://shop"), ({"namespace": "other"}, "oci://other")])
def test_a_reference_means_the_namespace_of_its_object_unless_it_names_one(declared, reference, expected):
    objects = in_namespace(flux("a", ".", sourceRef={"kind": "OCIRepository", "name": "a", **reference}), "shop")
    for namespace in ("first", "shop", "other"):
        objects += in_namespace(manifest(SOURCES, "OCIRepository", "a", spec={"url": f"oci://{namespace}"}), namespace)

    assert [f"its source is remote: {expected}"] == [release.source.reason for release in declared(objects)]


def test_a_helm_release_without_a_target_installs_into_its_own_namespace(declared):
    assert ["shop"] == [release.namespace for release in declared(in_namespace(helm_release(), "shop"))]


@pytest.mark.parametrize("field", ["patchesJson6902", "patchesStrategicMerge"])
def test_a_removed_field_of_flux_leaves_its_release_unchecked(declared, field):
    assert field in declared(flux("a", "app", **{field: [{}]}))[0].gap.reason


def test_later_values_do_not_repair_invalid_ones_and_a_secret_is_no_optional_config_map(declared):
    entries = [{"kind": "ConfigMap", "name": "a", "valuesKey": key} for key in ("invalid", "valid")]
    entries += [{"kind": "ConfigMap", "name": "a", "valuesKey": "open", "targetPath": "b"}]
    entries += [{"kind": "ConfigMap", "name": "b", "optional": True}]
    objects = config_map("a", invalid="[1]", valid="a: 1", open="'1") + manifest("v1", "Secret", "b")

    source = declared(helm_release(valuesFrom=entries) + objects)[0].source

    assert "invalid of ConfigMap a is not a mapping" == source.unread_values.reason
    assert (["--set=b='1"], "") == (source.arguments, source.secrets)


@pytest.mark.parametrize(
    ("helm", "has_gap"),
    [
        ({"parameters": [{"Name": "a"}]}, True),
        ({"parameters": [{"name": "a", "forcestring": True}]}, False),
        ({"valuesObject": {"Name": "a"}}, False),
    ],
)
def test_a_field_of_argo_cd_in_another_case_leaves_its_release_unchecked(declared, helm, has_gap):
    (release,) = declared(argo("a", "chart"), {"chart/.argocd-source.yaml": json.dumps({"helm": helm})})

    assert has_gap == bool(release.gap)


def test_a_null_in_the_file_of_a_directory_removes_a_value(declared):
    files = {"chart/.argocd-source.yaml": "helm: {valuesObject: {a: null}}"}

    assert [{"b": None}] == declared(argo("a", "chart", helm={"valuesObject": {"a": 1, "b": None}}), files)[
        0
    ].source.values


def test_a_file_of_a_directory_that_is_a_link_out_of_the_checkout_is_not_read(declared, tmp_path, tmp_path_factory):
    outside = tmp_path_factory.mktemp("outside") / "a.yaml"
    outside.write_text("{helm: {releaseName: outside}, name: outside}")
    (tmp_path / "chart").mkdir()
    (tmp_path / "chart/.argocd-source.yaml").symlink_to(outside)
    generator = {"git": {"repoURL": URL, "files": [{"path": "chart/.argocd-source.yaml"}]}}

    releases = declared(argo("a", "chart") + application_set(generator, "{{name}}", "app"))

    assert ["a"] == [release.source.name for release in releases]


def test_a_matrix_has_two_generators_and_a_boolean_is_in_lowercase(declared):
    elements = {"list": {"elements": [{"flag": True}]}}
    sets = [application_set({"matrix": {"generators": [elements] * count}}, "{{flag}}", "app") for count in (2, 3)]

    assert ["Application true (app)", "ApplicationSet all (app)"] == [declared(objects)[0].name for objects in sets]


@pytest.mark.parametrize(
    ("key", "own", "added", "expected"),
    [
        ("components", ["a"], ["b"], ["a", "b"]),
        ("labels", [{"pairs": {}}], [{}], [{"pairs": {}}, {}]),
        ("commonAnnotations", {"a": "1", "b": "1"}, {"b": "2"}, {"a": "1", "b": "2"}),
        ("replicas", [{"name": "a"}], [{"name": "b"}], [{"name": "a"}, {"name": "b"}]),
        ("images", [{"name": "a", "digest": "1"}], [{"name": "a", "newTag": "2"}], [{"name": "a", "newTag": "2"}]),
        ("images", [{"name": "a", "newTag": "1"}], [{"name": "a", "digest": "2"}], [{"name": "a", "digest": "2"}]),
        ("images", [{"name": "a", "newTag": "1"}], [{"name": "a"}], [{"name": "a", "newTag": "1"}]),
        ("namespace", "a", "b", "b"),
    ],
)
def test_flux_and_argo_cd_add_their_settings_to_those_of_a_kustomization(key, own, added, expected):
    assert {key: expected} == with_overrides({key: own}, {key: added})
