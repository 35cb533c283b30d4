# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The declaration and the build of add-ons. tests/kubernetes/test_addons.py installs them."""

from __future__ import annotations

import hashlib
import os

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.addons import records
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.addons.build import (
    ENFORCE,
    addon_images,
    build_addon,
)
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.addons.health import read_health
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.variables.addons import Addon, parse_addons

OBJECT = "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}"


def test_all_problems_are_reported_at_once_without_secrets():
    entries = [
        ["hunter2"],
        {"src": "a.yml", "stat": "absent"},
        {"name": "a", "chart": "oci://r.example/a", "src": "https://u:hunter2@r.example/a.yml", "values": "hunter2"},
        {"name": "a", "pod_security": "baseline", "version": 1.2},
        {"name": "b", "namespace": "n", "pod_security": "baseline", "chart": "b", "version": "1"},
        {"name": "c", "namespace": "n", "pod_security": "restricted", "definition": ["hunter2"]},
        {"name": "gone", "state": "absent"},
    ]
    with pytest.raises(InputError) as error:
        parse_addons(entries)

    found = [each.found for each in error.value.problems]
    assert "hunter2" not in str(error.value)
    assert found.pop(3).startswith("a: src is https://")
    assert [
        "entry 1: a list",
        "entry 2: unknown key 'stat'",
        "entry 2: no name",
        "a: values is a string",
        "a: src and chart",
        "a: a remote chart without version",
        "a: version is a number",
        "a: an unknown name without a source",
        "a: version without chart",
        "a: pod_security without namespace",
        "a: the name appears twice",
        "b: version of a local chart",
        "c: definition is a list",
        "c: pod_security is restricted",
    ] == found


def namespace(name, **labels):
    return {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name, "labels": labels}}


@pytest.mark.parametrize(
    ("settings", "expected"),
    [
        ({}, {"a": None, "b": "baseline", "default": None}),
        ({"network": True}, {"a": "privileged", "b": "baseline", "default": None}),
        ({"namespace": "b", "pod_security": "restricted"}, {"a": None, "b": "restricted", "default": None}),
        (
            {"namespace": "c", "pod_security": "baseline"},
            {"a": None, "b": "baseline", "c": "baseline", "default": None},
        ),
    ],
)
def test_the_levels_of_the_namespaces(settings, expected):
    objects = [namespace("a"), namespace("b", **{ENFORCE: "baseline"}), namespace("default")]
    with build_addon(Addon("x", definition=objects, **settings), "1.34.3") as built:
        metadata = [each.value["metadata"] for each in built.documents]

    assert expected == {each["name"]: each["labels"].get(ENFORCE) for each in metadata}


@pytest.mark.parametrize(
    ("content", "message"),
    [
        ("# empty", "no object"),
        ("a: [", "a Kubernetes object"),
        (f"{OBJECT}\n---\na: [", "a Kubernetes object"),
        (OBJECT.replace("name", "generateName"), "without a name"),
    ],
)
def test_a_damaged_source_is_no_reason_to_delete_objects(tmp_path, content, message):
    (tmp_path / "a.yml").write_text(content)

    with pytest.raises(InputError, match=message), build_addon(Addon("x", src=[str(tmp_path)]), "1.34.3"):
        pass


def test_the_images_of_present_addons_have_a_registry_and_a_tag():
    spec = {"initContainers": [{"image": "busybox"}], "containers": [{"image": "a/b:1"}, {"image": "r.example:5/c"}]}
    custom = {"apiVersion": "a.test/v1", "kind": "App", "metadata": {"name": "a"}, "spec": {"roles": [{"pod": spec}]}}
    addons = [Addon("a", definition=[custom]), Addon("b", src=["/nope"], state="absent")]

    assert ["docker.io/a/b:1", "docker.io/busybox:latest", "r.example:5/c:latest"] == addon_images(addons, ["1.34.3"])


def test_status_only_warns_if_the_controller_cannot_reach_the_api():
    warning = "the add-ons were not checked: the controller cannot connect to 127.0.0.1: Connection refused"

    assert ((), (), [warning], (), "") == read_health([{"name": "a", "state": "present"}], "/nope", ("127.0.0.1", 1))


def test_an_object_is_dropped_unless_it_has_data_or_is_still_wanted_in_any_version():
    kinds = ("CustomResourceDefinition", "Namespace", "PersistentVolume", "PersistentVolumeClaim")
    with_data = [records.Reference("v1", kind, "", "a") for kind in kinds]
    pool = records.Reference("a.test/v1", "Pool", "shop", "a")
    others = [pool._replace(**{field: "b/v1"}) for field in pool._fields]

    assert others == records.dropped([*with_data, pool, *others], [pool._replace(api_version="a.test/v2")])


def test_a_damaged_record_stops_the_run(monkeypatch):
    secret = records.Record().as_secret("a")
    monkeypatch.setattr(records, "list_objects", lambda *_arguments: [{**secret, "data": {"record": "e30="}}])

    with pytest.raises(InputError, match="kube-system/quorum-kube-addon-a: not a record"):
        records.read_records(None)


@pytest.fixture
def chart(host, monkeypatch):
    """Return a local chart. Its helm prints the file /version, and a new object each time."""
    monkeypatch.setenv("PATH", f"{host.path('/usr/sbin')}:{os.environ['PATH']}")
    host.add_script("helm", '[ "$1" != version ] || exec cat version', f"echo '{OBJECT}' | sed s/a}}/a$$}}/")
    host.write("/version", "v4.2.0")
    host.write("/chart/templates/a.yaml", "old")
    return Addon("a", "shop", chart=host.path("/chart"))


def test_a_chart_changes_with_each_input_but_not_with_its_random_values(host, chart):
    def digest(version="1.34.3", **changes):
        with build_addon(chart._replace(**changes), version) as built:
            return built.digest

    digests = [
        digest(),
        digest("1.35.4"),
        digest(values={"a": 1}),
        digest(pod_security="baseline"),
        digest(network=True),
    ]
    assert digests[0] == digest()
    host.write("/chart/templates/a.yaml", "new")
    assert 6 == len({*digests, digest()})


def test_a_chart_needs_helm_4(host, chart):
    host.write("/version", "v3.19.0")

    with pytest.raises(InputError, match="Helm 4 or newer"), build_addon(chart, "1.34.3"):
        pass


def test_only_the_namespace_of_an_addon_gets_its_level_and_exists_once():
    config_map = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a"}}
    addon = Addon("x", "a", pod_security="baseline", network=True)

    for objects in ([config_map], [namespace("a"), config_map]):
        with build_addon(addon._replace(definition=objects), "1.34.3") as built:
            labels = [document.value["metadata"].get("labels") for document in built.documents]
        assert [{ENFORCE: "baseline"}, None] == labels


def test_a_checksum_pins_the_objects_of_src_but_not_their_format(tmp_path):
    """The test spells out the canonical form, because inventories have checksums of it."""
    canonical = '{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "%s"}}'
    checksum = "sha256:" + hashlib.sha256(f"{canonical % 'a'}\n{canonical % 'b'}".encode()).hexdigest()
    addon = Addon("x", "shop", src=[str(tmp_path)], definition=[namespace("own")], checksum=checksum)
    other = "{metadata: {name: b}, kind: ConfigMap, apiVersion: v1}  # a comment"

    (tmp_path / "a.yml").write_text(f"{other}\n---\n{OBJECT}")
    with build_addon(addon, "1.34.3") as built:
        assert 4 == len(built.documents)

    (tmp_path / "a.yml").write_text(f"{other}\n---\n{OBJECT.replace('ConfigMap', 'Secret')}")
    with pytest.raises(InputError, match=f"checksum of x: sha256:.*expected {checksum}"), build_addon(addon, "1.34.3"):
        pass


@pytest.mark.parametrize(
    ("entry", "message"),
    [
        ({"src": "a", "checksum": "md5:0"}, "checksum is 'md5:0'"),
        ({"chart": "a", "checksum": "sha256:0"}, "checksum without src or a remote chart"),
        ({"chart": "oci://u:hunter2@r.example/a", "version": "1"}, "a login in an oci:// URL"),
        ({"chart": "http://localhost:1@a.example/a.tgz", "checksum": "sha256:0"}, "http:// and a login"),
    ],
)
def test_a_checksum_or_a_login_that_is_useless_or_unprotected_is_rejected(entry, message):
    with pytest.raises(InputError, match=message):
        parse_addons([{"name": "a", **entry}])


@pytest.mark.parametrize("url", ["http://charts.example", "HTTP://localhost.example"])
def test_a_chart_without_tls_needs_a_checksum(url):
    for source in ({"repo": url, "chart": "a", "version": "1"}, {"chart": f"{url}/a.tgz"}):
        with pytest.raises(InputError, match="a chart with http://"):
            parse_addons([{"name": "a", **source}])
        assert parse_addons([{"name": "a", "checksum": "sha256:0", **source}])
