# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The entries and the objects of the named add-ons. Small manifests stand for upstream's; tests/offline has those."""

from __future__ import annotations

import hashlib
import json
import os
import stat
import subprocess

import pytest
import yaml
from ansible_collections.quorum.kube.plugins.filter.internal.addon_downloads import addon_downloads
from ansible_collections.quorum.kube.plugins.filter.internal.network_addons import network_addons
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._bundle.bundle import Index
from ansible_collections.quorum.kube.plugins.module_utils._downloads.mirrors import Downloads
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.addons.install import preview
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.addons.named import Site, resolve
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.variables.addons import parse_addons
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.variables.named_addons import NAMED_ADDONS

METALLB = {"name": "metallb", "values": {"addresses": ["192.0.2.8/30", "192.0.2.20"]}}
CONTROL_PLANE = "node-role.kubernetes.io/control-plane"
TRAEFIK, DIGEST = NAMED_ADDONS["traefik"].images[0], "sha256:" + "0" * 64


def manifest(kind, name, **fields):
    return {"apiVersion": "v1", "kind": kind, "metadata": {"name": name}, **fields}


def workload(kind, name, /, **container):
    return manifest(
        kind, name, spec={"template": {"metadata": {}, "spec": {"containers": [{"image": "a", **container}]}}}
    )


def calico_node():
    variables = [{"name": "IP"}, {"name": "CALICO_IPV4POOL_VXLAN", "value": "Never"}]
    value = workload("DaemonSet", "calico-node", name="calico-node", env=variables)
    steps = [{"name": name, "image": "a", "env": [{"name": "SLEEP"}]} for name in ("upgrade-ipam", "install-cni")]
    value["spec"]["template"]["spec"]["initContainers"] = steps
    return value


UPSTREAM = {
    "calico": [calico_node()],
    "local-path": [
        manifest("StorageClass", "local-path"),
        manifest("ConfigMap", "local-path-config", data={"helperPod.yaml": "spec: {containers: [{image: busybox}]}"}),
        {
            **workload("Deployment", "local-path-provisioner", env=[]),
            "metadata": {"name": "local-path-provisioner", "namespace": "local-path-storage"},
        },
    ],
    "metallb": [workload("DaemonSet", "speaker", args=[])],
}


@pytest.fixture(autouse=True)
def cache(tmp_path, monkeypatch):
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path))
    (directory := tmp_path / "quorum.kube/manifests").mkdir(parents=True)
    for name, objects in UPSTREAM.items():
        content = yaml.safe_dump_all(objects).encode()
        sha256 = hashlib.sha256(content).hexdigest()
        (directory / f"{sha256}.yaml").write_bytes(content)
        monkeypatch.setitem(NAMED_ADDONS, name, NAMED_ADDONS[name]._replace(sha256=sha256))


def made(entry, kind, live=(), **site):
    """Return the add-on's object of a kind, in a cluster that has the objects `live`."""
    site = Site(live=lambda _version, wanted: [value for value in live if value["kind"] == wanted], **site)
    return next(value for value in resolve(parse_addons([entry])[0], site).definition if value["kind"] == kind)


@pytest.mark.parametrize(("version", "expected"), [("1.34.9", "v3.32.4"), ("1.35.0", "v3.33.1")])
def test_calico_is_the_newest_that_supports_the_cluster(tmp_path, version, expected):
    downloads = addon_downloads(["calico"], [version])
    (tmp_path / "bundle.json").write_text('{"architecture": "x86_64", "system": "", "packages": [], "checksums": {}}')

    with pytest.raises(InputError, match=f"no .*quay.io/calico/node:{expected}"):
        resolve(parse_addons(["calico"])[0], Site(bundle_dir=str(tmp_path), kubernetes_version=version))

    assert {expected} == {image.partition(":")[2] for image in downloads["images"]}
    assert [expected] == [url.split("/")[5] for url in downloads["manifests"]]


def traefik(**values):
    return {"name": "traefik", "values": values}


def container(value):
    return value["spec"]["template"]["spec"]["containers"][0]


@pytest.mark.parametrize(
    ("entry", "found", "expected"),
    [
        ("nginx", "nginx: an unknown name without a source", "one of calico, local-path, metallb, traefik;"),
        ({"name": "metalb", "values": {"a": 1}}, "metalb: an unknown name without a source", "one of calico"),
        ({"name": "traefik", "values": {"port": 1}}, "traefik: unknown value 'port'", "acme_email or args"),
        ({"name": "calico", "values": {"mtu": 1}}, "calico: unknown value 'mtu'", "no values"),
        ({"name": "traefik", "values": {"args": "--a"}}, "traefik: args is another value", "a list of flags"),
        ({"name": "traefik", "values": {"version": "3.8.0"}}, "traefik: version is '3.8.0'", "3.7.x; for another"),
        ({"name": "traefik", "values": {"version": 3.7}}, "traefik: version is 3.7", "3.7.x"),
        ({"name": "traefik", "values": {"nginx": "both"}}, "traefik: nginx is 'both'", "true or false"),
        (traefik(acme_email="admin"), "traefik: acme_email is 'admin'", "one email address"),
        (traefik(acme_email=None, node="a"), "traefik: acme_email is None", "one email address"),
        (traefik(node="a"), "traefik: node without acme_email", "both, or neither"),
        (traefik(acme_email="a@example.com", node=["a"]), "traefik: node is ['a']", "a name"),
        (
            traefik(acme_email="a@example.com", args=["--certificatesResolvers.le.acme.eab.hmacEncoded=secret"]),
            "traefik: args has --certificatesResolvers.le.acme.eab.hmacEncoded",
            "--certificatesresolvers.default.acme.*",
        ),
        ({"name": "traefik", "namespace": "a"}, "traefik: namespace without a source", "only name, values and state"),
        ("metallb", "metallb: no addresses", "{name: metallb, values: {addresses: [...]}}, as in docs/addons.md"),
        ({"name": "metallb", "values": {"addresses": []}}, "metallb: addresses is []", "addresses, subnets or ranges"),
        ({"name": "metallb", "values": {"addresses": "::2-::1"}}, "metallb: addresses is '::2-::1'", "addresses"),
        ({"name": "metallb", "values": {"addresses": "1.1.1.1-2::"}}, "metallb: addresses is '1.1.1.1-2::'", "addr"),
    ],
    ids=str,
)
def test_a_mistake_is_one_error_that_says_what_is_known(entry, found, expected):
    with pytest.raises(InputError) as error:
        parse_addons([entry])

    assert [(found, expected)] == [(one.found, one.expected[: len(expected)]) for one in error.value.problems]


@pytest.mark.parametrize(
    "entry",
    [{"name": "traefik", "src": "own.yml"}, {"name": "metallb", "state": "absent"}, {**METALLB, "state": "absent"}],
    ids=str,
)
def test_an_entry_with_a_source_or_without_presence_stays_as_it_is(entry):
    addon = parse_addons([entry])[0]

    assert addon is resolve(addon, Site())


def test_the_pod_networks_are_found_in_each_form():
    own = {"name": "cni", "src": "a.yml", "network": True}

    assert ["calico", own] == network_addons(["calico", "traefik", own, {**own, "name": "old", "state": "absent"}])


def test_calico_gets_the_subnet_a_tunnel_to_each_node_and_the_address_of_the_node():
    assert [
        {"name": "IP"},
        {"name": "CALICO_IPV4POOL_CIDR", "value": "10.9.0.0/16"},
        {"name": "CALICO_IPV4POOL_VXLAN", "value": "Always"},
        {"name": "IP_AUTODETECTION_METHOD", "value": "kubernetes-internal-ip"},
    ] == container(made("calico", "DaemonSet", pod_subnet="10.9.0.0/16"))["env"]


def test_calico_leaves_the_plugins_of_the_host_alone():
    installer = made("calico", "DaemonSet")["spec"]["template"]["spec"]["initContainers"][1]

    assert [{"name": "SLEEP"}, {"name": "SKIP_CNI_BINARIES", "value": "host-local,loopback,portmap"}] == installer[
        "env"
    ]


def test_volumes_lie_below_the_data_directory_of_a_node_that_has_one():
    config = made("local-path", "ConfigMap", data_dirs={"a": "", "b": "/data"})["data"]["config.json"]

    assert [
        {"node": "DEFAULT_PATH_FOR_NON_LISTED_NODES", "paths": ["/opt/local-path-provisioner"]},
        {"node": "b", "paths": ["/data/local-path"]},
    ] == json.loads(config)["nodePathMap"]


def test_new_volumes_have_the_type_that_waits_for_a_lost_directory():
    assert "local" == made("local-path", "StorageClass")["metadata"]["annotations"]["defaultVolumeType"]


@pytest.mark.parametrize(("path", "mode"), [("volumes", 0o700), ("volumes/pvc-1_shop_data", 0o777)])
def test_a_volume_is_open_to_its_pod_in_a_directory_that_only_root_can_enter(tmp_path, path, mode):
    (tmp_path / "volumes").mkdir(mode=0o755)
    environment = {**os.environ, "VOL_DIR": str(tmp_path / "volumes/pvc-1_shop_data")}

    subprocess.run(["sh", "-c", made("local-path", "ConfigMap")["data"]["setup"]], env=environment, check=True)

    assert mode == stat.S_IMODE((tmp_path / path).stat().st_mode)


@pytest.mark.parametrize(("directory", "restarts"), [("", False), ("/data", True)])
def test_the_provisioner_restarts_only_for_a_new_directory(directory, restarts):
    grown = made("local-path", "Deployment", data_dirs={"new": directory})

    assert restarts == (grown != made("local-path", "Deployment"))


def test_a_node_may_get_a_volume_by_its_name_and_list_none():
    rules = made("local-path", "ClusterRole")["rules"]

    assert [{"apiGroups": [""], "resources": ["persistentvolumes"], "verbs": ["get"]}] == rules


def test_the_provisioner_runs_only_on_the_control_plane():
    pod = made("local-path", "Deployment")["spec"]["template"]["spec"]
    required = pod["affinity"]["nodeAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"]

    assert [{"matchExpressions": [{"key": CONTROL_PLANE, "operator": "Exists"}]}] == required["nodeSelectorTerms"]
    assert {"key": CONTROL_PLANE, "operator": "Exists", "effect": "NoSchedule"} in pod["tolerations"]


def test_the_helper_pods_have_an_account_of_their_own_without_a_token():
    account, variables = made("local-path", "ServiceAccount"), container(made("local-path", "Deployment"))["env"]

    assert [{"name": "SERVICE_ACCOUNT_NAME", "value": "local-path-helper"}] == variables
    assert {"name": "local-path-helper", "namespace": "local-path-storage"} == account["metadata"]
    assert account["automountServiceAccountToken"] is False


def test_the_helper_has_the_image_that_a_bundle_gets():
    helper = yaml.safe_load(made("local-path", "ConfigMap")["data"]["helperPod.yaml"])

    assert helper["spec"]["containers"][0]["image"] in addon_downloads(["local-path"], ["1.37.2"])["images"]


def test_a_bundle_gets_the_manifests_that_upstream_has():
    named = NAMED_ADDONS["local-path"]

    assert {named.url: named.sha256} == addon_downloads(["local-path", "traefik"], ["1.37.2"])["manifests"]


@pytest.mark.parametrize(("name", "kind"), [("local-path", "StorageClass"), ("traefik", "IngressClass")])
@pytest.mark.parametrize(
    ("other", "value", "is_default"), [("a", "true", False), ("a", "false", True), ("", "true", True)]
)
def test_a_class_is_the_default_unless_another_one_is(name, kind, other, value, is_default):
    annotations = {f"{kind.lower()}.kubernetes.io/is-default-class": value}
    live = [{"kind": kind, "metadata": {"name": other or name, "annotations": annotations}}]

    assert is_default == (annotations.keys() <= made(name, kind, live)["metadata"].get("annotations", {}).keys())


def test_a_storage_class_with_the_beta_annotation_stays_the_default():
    annotations = {"storageclass.beta.kubernetes.io/is-default-class": "true"}
    live = [{"kind": "StorageClass", "metadata": {"name": "old", "annotations": annotations}}]

    assert ["defaultVolumeType"] == list(made("local-path", "StorageClass", live)["metadata"]["annotations"])


def test_metallb_gets_ranges():
    assert ["192.0.2.8-192.0.2.11", "192.0.2.20-192.0.2.20"] == made(METALLB, "IPAddressPool")["spec"]["addresses"]


@pytest.mark.parametrize(
    ("label", "taints", "expected"),
    [(CONTROL_PLANE, [], ["--ignore-exclude-lb"]), (CONTROL_PLANE, [{"key": CONTROL_PLANE}], []), ("worker", [], [])],
)
def test_metallb_uses_the_control_plane_if_that_runs_pods(label, taints, expected):
    node = {"kind": "Node", "metadata": {"labels": {label: ""}}, "spec": {"taints": taints}}

    assert expected == container(made(METALLB, "DaemonSet", [node]))["args"]


@pytest.mark.parametrize(("names", "expected"), [(["traefik"], None), (["traefik", "metallb"], "LoadBalancer")])
def test_traefik_gets_an_address_only_with_metallb(names, expected):
    assert expected == made("traefik", "Service", names=names)["spec"].get("type")


def test_the_flags_of_the_inventory_come_last():
    entry = {"name": "traefik", "values": {"args": ["--accesslog"]}}

    assert "--accesslog" == container(made(entry, "DaemonSet"))["args"][-1]


@pytest.mark.parametrize(("bundle_dir", "expected"), [("", f"{TRAEFIK}@{DIGEST}"), ("/srv/bundle", TRAEFIK)])
def test_a_pinned_image_has_its_digest_unless_a_bundle_supplies_it(bundle_dir, expected):
    downloads = Downloads(image_digests={TRAEFIK: DIGEST})

    assert expected == container(made("traefik", "DaemonSet", downloads=downloads, bundle_dir=bundle_dir))["image"]


def test_a_bundle_without_the_images_is_refused_at_once(tmp_path):
    (tmp_path / "bundle.json").write_text(Index("x86_64", "debian 12", [], {}).as_text())

    with pytest.raises(InputError, match=f"no {TRAEFIK} .* run quorum.kube.bundle again"):
        made("traefik", "DaemonSet", bundle_dir=str(tmp_path))


@pytest.mark.parametrize("version", ["3.7.99", "v3.7.99"])
def test_traefik_runs_the_version_of_the_inventory(version):
    assert "docker.io/library/traefik:v3.7.99" == container(made(traefik(version=version), "DaemonSet"))["image"]


def test_a_bundle_gets_the_version_of_the_inventory():
    assert ["docker.io/library/traefik:v3.7.99"] == addon_downloads([traefik(version="3.7.99")], ["1.37.2"])["images"]


def test_a_bundle_is_searched_for_the_version_of_the_inventory(tmp_path):
    (tmp_path / "bundle.json").write_text(Index("x86_64", "debian 12", [], {}).as_text())

    with pytest.raises(InputError, match=r"no docker.io/library/traefik:v3.7.99 "):
        made(traefik(version="3.7.99"), "DaemonSet", bundle_dir=str(tmp_path))


def classes(entry, live=()):
    objects = resolve(parse_addons([entry])[0], Site(live=lambda _version, _kind: live)).definition
    return {value["metadata"]["name"]: value for value in objects if value["kind"] == "IngressClass"}


@pytest.mark.parametrize(
    ("values", "expected"),
    [({}, ["traefik"]), ({"nginx": False}, ["traefik"]), ({"nginx": True}, ["traefik", "nginx"])],
)
def test_traefik_has_the_class_nginx_only_on_request(values, expected):
    assert expected == list(classes(traefik(**values)))


def test_the_class_nginx_is_not_a_second_default():
    assert "annotations" not in classes(traefik(nginx=True))["nginx"]["metadata"]


def test_traefik_serves_only_its_own_class_nginx():
    controller = classes(traefik(nginx=True))["nginx"]["spec"]["controller"]
    flags = container(made(traefik(nginx=True), "DaemonSet"))["args"]

    assert "k8s.io/ingress-nginx" != controller
    assert f"--providers.kubernetesingressnginx.controllerclass={controller}" in flags


def test_the_class_nginx_publishes_no_external_name():
    flags = container(made(traefik(nginx=True), "DaemonSet"))["args"]

    assert "--providers.kubernetesingressnginx.disablesvcexternalname=true" in flags


def test_the_class_nginx_of_another_controller_is_refused():
    other = manifest("IngressClass", "nginx", spec={"controller": "k8s.io/ingress-nginx"})

    with pytest.raises(InputError, match=r"the IngressClass nginx belongs to k8s\.io/ingress-nginx"):
        classes(traefik(nginx=True), [other])


def test_a_second_run_accepts_its_own_class_nginx():
    first = classes(traefik(nginx=True))

    assert first == classes(traefik(nginx=True), list(first.values()))


@pytest.mark.parametrize("nginx", [False, True])
def test_in_traefik_the_gate_only_notes_that_it_does_not_compile_the_policies(nginx):
    ((_addon, outcome),) = preview(parse_addons([traefik(nginx=nginx)]), "1.37.2", Site())

    found = [(each.severity, each.object.kind) for each in outcome.findings]
    assert [("note", "ValidatingAdmissionPolicy")] * (2 if nginx else 1) == found
