# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The named add-ons with upstream's real manifests: through a mirror, in a bundle, and in the gate.

Calico is missing, because no Go module has its manifest.
"""

from __future__ import annotations

import os
import re
import shutil
import subprocess
from pathlib import Path
from typing import NamedTuple
from urllib.parse import urlsplit

import pytest
import yaml
from ansible_collections.quorum.kube.plugins.module_utils._base.minors import DEFAULT, MINORS, OLDEST_SUPPORTED
from ansible_collections.quorum.kube.plugins.module_utils._container_runtime.host.images import archive_images
from ansible_collections.quorum.kube.plugins.module_utils._downloads.pins import PINS
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.addons.install import preview
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.addons.named import Site, resolve
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.images import container_images
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.variables.addons import parse_addons
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.variables.named_addons import NAMED_ADDONS
from ansible_collections.quorum.kube.tests.offline import servers, test_bundle
from ansible_collections.quorum.kube.tests.offline.conftest import Registry
from ansible_collections.quorum.kube.tests.offline.servers import ARCH, ASSETS
from ansible_collections.quorum.kube.tests.offline.test_bundle import UNPINNED
from ansible_collections.quorum.kube.tests.unit.plugins.fake_host import FakeHost

NAMES = ["local-path", "metallb", "traefik"]
ENTRIES = ["local-path", {"name": "metallb", "values": {"addresses": ["192.0.2.20-192.0.2.29"]}}, "traefik"]
IMAGES = {image for name in NAMES for image in NAMED_ADDONS[name].images}
WITH_MANIFEST = [NAMED_ADDONS[name] for name in NAMES if NAMED_ADDONS[name].url]
FILES = {f"{addon.sha256}.yaml" for addon in WITH_MANIFEST}
UPSTREAM, NO_SERVER = "raw.githubusercontent.com", "http://127.0.0.1:1"
SUPPORTED = [row.kubernetes for minor, row in MINORS.items() if minor >= OLDEST_SUPPORTED]


class Preview(NamedTuple):
    """What the action has printed, and the directory of the controller's cache."""

    output: str
    cache: Path

    @property
    def accepted(self):
        return re.findall(r"add-on (\S+): would be installed", self.output)

    @property
    def cached(self):
        return {path.name for path in self.cache.glob("quorum.kube/manifests/*")}

    @property
    def unverified(self):
        return set(re.findall(r"the image (\S+) is not verified", self.output))


def upstream_manifest(addon):
    version, name = urlsplit(addon.url).path.split("/")[3], addon.url.rpartition("/")[2]
    [path] = ASSETS["addon-manifests"].glob(f"*-{version}/{name}")
    return path


def publish_manifests(www):
    for addon in WITH_MANIFEST:
        path = www / urlsplit(addon.url).path[1:]
        path.parent.mkdir(parents=True)
        shutil.copyfile(upstream_manifest(addon), path)


def run_action(directory, mirror, bundle_dir="", **variables):
    """Run the action in check mode, for a cluster that does not exist. The mirror of the images is never asked."""
    variables["kube_mirrors"] = {UPSTREAM: mirror, "_default": "https://images.example.com"}
    variables["kube_mirror_allow_http"] = True
    options = {"addons": ENTRIES, "kubeconfig": str(directory / "missing"), "kubernetes_version": DEFAULT}
    task = {"quorum.kube.internal.addons": {**options, "bundle_dir": str(bundle_dir)}}
    play = {"hosts": "localhost", "gather_facts": False, "vars": variables, "tasks": [task]}
    (directory / "play.yml").write_text(yaml.safe_dump([play]))
    # The controller's own proxy would replace kube_http_proxy.
    env = {name: value for name, value in os.environ.items() if not name.lower().endswith("_proxy")}
    env["XDG_CACHE_HOME"] = str(directory / "cache")
    argv = ["ansible-playbook", "--inventory=localhost,", "--check", "play.yml"]
    done = subprocess.run(argv, env=env, cwd=directory, input="", capture_output=True, text=True, check=False)
    return Preview(" ".join((done.stdout + done.stderr).split()), directory / "cache")


@pytest.fixture(scope="module")
def mirrored(tmp_path_factory):
    """The first run of the action. Its mirror has stopped since."""
    directory = tmp_path_factory.mktemp("mirrored")
    publish_manifests(directory / "www")
    with servers.web_server(directory / "www") as url:
        return run_action(directory, url)


def test_the_manifests_come_through_a_mirror(mirrored):
    assert NAMES == mirrored.accepted, mirrored.output


def test_the_controller_keeps_each_manifest_under_its_checksum(mirrored):
    assert FILES == mirrored.cached


def test_each_image_that_a_mirror_chooses_is_a_warning(mirrored):
    assert IMAGES - PINS.keys() == mirrored.unverified


def test_a_second_run_needs_no_server(mirrored):
    second = run_action(mirrored.cache.parent, NO_SERVER)

    assert NAMES == second.accepted, second.output


def test_the_manifests_come_through_the_proxy(tmp_path):
    """A proxy gets the whole URL as the path, so a web server with such a directory stands for one."""
    publish_manifests(tmp_path / "www/http:/mirror.invalid")

    with servers.web_server(tmp_path / "www") as url:
        result = run_action(tmp_path, "http://mirror.invalid", kube_http_proxy=url)

    assert NAMES == result.accepted, result.output


def test_a_mirror_with_other_content_is_rejected_and_nothing_is_kept(tmp_path):
    publish_manifests(www := tmp_path / "www")
    for path in www.rglob("*.yaml"):
        path.write_text(path.read_text().replace("image: ", "image: forged."))

    with servers.web_server(www) as url:
        result = run_action(tmp_path, url)

    assert re.search(r"the add-on local-path: the manifest: \S+ it has the checksum", result.output), result.output
    assert set() == result.cached


class Bundle(NamedTuple):
    directory: Path
    second_run: str


@pytest.fixture(scope="module")
def bundle(tmp_path_factory):
    """Run the playbook twice. The binaries and the images are stand-ins, and all servers have stopped since."""
    directory, storage = tmp_path_factory.mktemp("bundle"), tmp_path_factory.mktemp("registry")
    www, version = directory / "www", UNPINNED["kubernetes"]
    images = [*servers.kubeadm_images(version), servers.METRICS_SERVER, *IMAGES]
    archives = dict.fromkeys(images, ASSETS["images"] / "pause.tar")
    publish_manifests(www)
    with servers.registry(storage, archives) as address, servers.web_server(www) as url:
        registry = Registry(address, (storage / "ca.crt").read_text(), (storage / "digest").read_text())
        variables = {
            **test_bundle.publish_platform(www, ARCH),
            **test_bundle.cluster_variables(registry, url, directory, version),
            "kube_version": version,
            "etcd_version": UNPINNED["etcd"],
            "container_runtime_version": UNPINNED["containerd"],
            "container_runtime_cni_version": UNPINNED["cni-plugins"],
            "kube_addons": ENTRIES,
            "kube_image_digests": dict.fromkeys(images, registry.digest),
            "offline_bundle_extra_images": [],
            "offline_bundle_with_packages": False,
        }
        variables["kube_mirrors"][UPSTREAM] = url
        group = {"hosts": {"m1": {"ansible_host": "192.0.2.1"}}, "vars": variables}
        (directory / "hosts.yml").write_text(yaml.safe_dump({"kube_control_plane": group}))
        env = {"XDG_CACHE_HOME": str(directory / "cache")}
        first = test_bundle.run_playbook(directory, env)
        assert first.returncode == 0, first.stdout + first.stderr
        return Bundle(directory / "bundle", test_bundle.run_playbook(directory, env).stdout)


def test_a_bundle_has_the_manifests(bundle):
    assert FILES == set(os.listdir(bundle.directory / "manifests"))


def test_a_bundle_has_all_images_of_the_addons(bundle):
    host, archives = FakeHost(bundle.directory), bundle.directory.glob("images-v*/*")

    images = {name for path in archives for name in archive_images(host, f"/{path.relative_to(bundle.directory)}")}

    assert IMAGES == {image for image in images if not image.startswith("registry.k8s.io/")}


def test_a_second_run_changes_nothing_in_the_bundle(bundle):
    assert re.search(r"changed=0 +unreachable=0 +failed=0", bundle.second_run), bundle.second_run


@pytest.fixture(scope="module")
def offline(bundle, tmp_path_factory):
    """A run of the action with the bundle and an empty cache."""
    return run_action(tmp_path_factory.mktemp("offline"), NO_SERVER, bundle.directory)


def test_with_a_bundle_the_action_needs_no_cache_and_no_server(offline):
    assert NAMES == offline.accepted, offline.output


def test_the_images_of_a_bundle_are_no_warning(offline):
    assert set() == offline.unverified


@pytest.fixture
def site(tmp_path):
    """Has the manifests where a bundle has them."""
    (tmp_path / "manifests").mkdir()
    for addon in WITH_MANIFEST:
        shutil.copyfile(upstream_manifest(addon), tmp_path / f"manifests/{addon.sha256}.yaml")
    return Site(NAMES, data_dirs={"m1": "/data"}, bundle_dir=str(tmp_path))


@pytest.mark.parametrize("version", SUPPORTED)
def test_the_gate_accepts_the_addons_in_each_supported_version(site, version):
    """`upgrade` relies on this, and does not check them."""
    assert NAMES == [addon.name for addon, _outcome in preview(parse_addons(ENTRIES), version, site)]


@pytest.mark.parametrize("addon", parse_addons(ENTRIES), ids=NAMES)
def test_the_listed_images_are_those_of_the_objects_and_of_the_helper(site, addon):
    objects = list(resolve(addon, site).definition)
    objects += [
        yaml.safe_load(value["data"]["helperPod.yaml"])
        for value in objects
        if value["metadata"]["name"] == "local-path-config"
    ]

    assert set(NAMED_ADDONS[addon.name].images) == {image for value in objects for image in container_images(value)}
