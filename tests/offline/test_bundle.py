# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbook bundle, with the real binaries in the layouts of their projects' download servers."""

from __future__ import annotations

import filecmp
import hashlib
import io
import json
import os
import re
import subprocess
import tarfile
from functools import partial
from itertools import product
from urllib.parse import quote, urlsplit

import pytest
import yaml
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._bundle.host.bundle import download_image
from ansible_collections.quorum.kube.plugins.module_utils._container_runtime.host.images import archive_images
from ansible_collections.quorum.kube.plugins.module_utils._downloads.mirrors import Downloads, parse_mirrors
from ansible_collections.quorum.kube.plugins.module_utils._downloads.releases import PLATFORMS, release_archive
from ansible_collections.quorum.kube.tests.offline import servers
from ansible_collections.quorum.kube.tests.offline.conftest import Registry
from ansible_collections.quorum.kube.tests.offline.servers import ARCH, ASSETS, PASSWORD, USERNAME, VERSIONS, run
from ansible_collections.quorum.kube.tests.unit.plugins.fake_host import FakeHost

FOREIGN = "arm64" if ARCH == "amd64" else "amd64"
BINARIES = {
    "kubernetes": ["kubeadm", "kubectl", "kubelet"],
    "etcd": ["etcd", "etcdctl", "etcdutl"],
    "containerd": ["containerd", "containerd-shim-runc-v2", "ctr"],
    "cni-plugins": ["bridge", "host-local", "loopback", "portmap"],
}
CRICTL = "1.37.0"
PACKAGES = ["haproxy", "keepalived", "nftables", "runc"]
# The collection's checksums would reject a stand-in for the kubeadm in tools/.
UNPINNED = {**VERSIONS, "kubernetes": VERSIONS["kubernetes"].rpartition(".")[0] + ".99"}


def sha256(path):
    with path.open("rb") as file:
        return "sha256:" + hashlib.file_digest(file, "sha256").hexdigest()


def publish_crictl(www, platform):
    """Serve a stand-in, because the real one may need a build. Return the checksum of its archive."""
    archive = release_archive("crictl", CRICTL, *PLATFORMS[platform])
    write_archive(path := www / urlsplit(archive.url).path[1:], {"crictl": archive.name.encode()})
    return sha256(path)


def publish_releases(www):
    """Return the variables that select these downloads. The pinned checksums are those of the official builds."""

    def pack(project, path, prefix):
        (www / path).parent.mkdir(parents=True, exist_ok=True)
        with tarfile.open(www / path, "w:gz", compresslevel=0, dereference=True) as archive:
            for name in BINARIES[project]:
                archive.add(ASSETS[project] / name, prefix + name)
        return sha256(www / path)

    kubernetes, etcd, runtime, cni = map(VERSIONS.get, BINARIES)
    node_archive = f"release/v{kubernetes}/kubernetes-node-linux-{ARCH}.tar.gz"
    etcd_archive = f"etcd-io/etcd/releases/download/v{etcd}/etcd-v{etcd}-linux-{ARCH}.tar.gz"
    runtime_archive = f"containerd/containerd/releases/download/v{runtime}/containerd-{runtime}-linux-{ARCH}.tar.gz"
    cni_archive = f"containernetworking/plugins/releases/download/v{cni}/cni-plugins-linux-{ARCH}-v{cni}.tgz"
    return {
        "kube_version": kubernetes,
        "kubeadm_checksums": {kubernetes: pack("kubernetes", node_archive, "kubernetes/node/bin/")},
        "etcd_version": etcd,
        "etcd_archive_checksum": pack("etcd", etcd_archive, f"etcd-v{etcd}-linux-{ARCH}/"),
        "container_runtime_version": runtime,
        "container_runtime_cni_version": cni,
        "container_runtime_checksums": {
            "containerd": pack("containerd", runtime_archive, "bin/"),
            "cni-plugins": pack("cni-plugins", cni_archive, "./"),
            "crictl": publish_crictl(www, ARCH),
        },
    }


def publish_packages(www, url, architectures=("all",)):
    """Serve empty packages that depend on dpkg, which this machine has. Return the environment that selects them."""
    entries = []
    for name, architecture in product([*PACKAGES, "dpkg"], architectures):
        control = f"Package: {name}\nVersion: 1:1\nArchitecture: {architecture}\nMaintainer: test\nDescription: test\n"
        control += "" if name == "dpkg" else "Depends: dpkg\n"
        (www / name / "DEBIAN").mkdir(parents=True, exist_ok=True, mode=0o755)
        (www / name / "DEBIAN/control").write_text(control)
        run("dpkg-deb", "--build", www / name, path := www / f"{name}_{architecture}.deb")
        entries.append(f"{control}Filename: {path.name}\nSize: {path.stat().st_size}\nSHA256: {sha256(path)[7:]}\n")
    (www / "Packages").write_text("\n".join(entries))
    (www / "sources.list").write_text(f"deb [trusted=yes] {url} ./\n")
    (www / "apt.conf").write_text(f'Dir::Etc "{www}";\n')
    return {"APT_CONFIG": str(www / "apt.conf")}


def mirror_url(address):
    return f"https://{USERNAME}:{quote(PASSWORD, safe='')}@{address}"


def cluster_variables(registry, url, directory, version=VERSIONS["kubernetes"]):
    images = [*servers.kubeadm_images(version), servers.METRICS_SERVER]
    return {
        "kube_mirrors": {"dl.k8s.io": url, "github.com": url, "_default": mirror_url(registry.address)},
        "container_runtime_crictl_version": CRICTL,
        "kube_mirror_allow_http": True,
        "kube_mirror_ca": registry.ca_cert,
        # These replace the pins of the collection, because the images are stand-ins.
        "kube_image_digests": dict.fromkeys(images, registry.digest),
        "kube_ha_address": "192.0.2.100",
        "kube_ha_name": "api.example.com",
        "kube_source_dir": str(directory / "bundle"),
        "offline_bundle_extra_images": ["docker.io/web:1"],
    }


def run_playbook(directory, env, *arguments):
    argv = ["ansible-playbook", "--inventory=hosts.yml", "quorum.kube.bundle", *arguments]
    env = {**os.environ, **env}
    return subprocess.run(argv, env=env, cwd=directory, input="", capture_output=True, text=True, check=False)


@pytest.fixture
def playbook(registry, tmp_path):
    """Return a function that runs the playbook for a cluster whose host is unreachable."""
    (www := tmp_path / "www").mkdir()
    with servers.web_server(www) as url:
        variables = {**publish_releases(www), **cluster_variables(registry, url, tmp_path)}
        group = {"hosts": {"m1": {"ansible_host": "192.0.2.1"}}, "vars": variables}
        (tmp_path / "hosts.yml").write_text(yaml.safe_dump({"kube_control_plane": group}))
        yield partial(run_playbook, tmp_path, publish_packages(www, url))


def test_the_playbook_verifies_and_collects_everything_once(playbook, tmp_path):
    bundle = tmp_path / "bundle"

    forged = playbook("-e", f"etcd_archive_checksum=sha256:{'0' * 64}")
    assert re.search("bytes have the checksum", forged.stdout), forged.stdout + forged.stderr
    assert [ASSETS["kubernetes"].name] == os.listdir(bundle)

    resumed = playbook()
    assert resumed.returncode == 0, resumed.stdout + resumed.stderr
    of_cluster = (path.name for project, path in ASSETS.items() if project not in ("addon-manifests", "helm"))
    assert {"bundle.json", "packages.tar", f"crictl-v{CRICTL}", *of_cluster} == set(os.listdir(bundle))
    for project, names in BINARIES.items():
        assert names == filecmp.cmpfiles(ASSETS[project], bundle / ASSETS[project].name, names, shallow=False)[0]
    with tarfile.open(bundle / "packages.tar") as archive:
        assert ["dpkg", *PACKAGES, "Packages"] == [name.partition("_")[0] for name in archive.getnames()]
    host, archives = FakeHost(tmp_path), bundle.glob("images-v*/*")
    images = {name for path in archives for name in archive_images(host, f"/{path.relative_to(tmp_path)}")}
    of_kubeadm = (name for name in servers.kubeadm_images() if "/etcd:" not in name)
    assert {"docker.io/library/web:1", servers.METRICS_SERVER, *of_kubeadm} == images

    assert re.search(r"changed=0 +unreachable=0 +failed=0", playbook().stdout)


def write_archive(path, files):
    path.parent.mkdir(parents=True, exist_ok=True)
    with tarfile.open(path, "w") as archive:
        for name, content in files.items():
            member = tarfile.TarInfo(name)
            member.size = len(content)
            archive.addfile(member, io.BytesIO(content))


def read_image(path):
    """Return the files of an OCI archive, and the manifest and the configuration of its image."""
    with tarfile.open(path) as archive:
        files = {member.name: archive.extractfile(member).read() for member in archive if member.isfile()}

    def blob(descriptor):
        return json.loads(files[f"blobs/{descriptor['digest'].replace(':', '/')}"])

    manifest = blob(json.loads(files["index.json"])["manifests"][0])
    return files, manifest, blob(manifest["config"])


@pytest.fixture
def registry_with_indexes(tmp_path_factory):
    """Each image is an index of two architectures. They have the same layer, because nothing runs them."""
    directory = tmp_path_factory.mktemp("registry")
    files, manifest, config = read_image(ASSETS["images"] / "pause.tar")

    def add(kind, value):
        content = json.dumps(value).encode()
        digest = hashlib.sha256(content).hexdigest()
        files[f"blobs/sha256/{digest}"] = content
        return {
            "mediaType": f"application/vnd.oci.image.{kind}.v1+json",
            "digest": f"sha256:{digest}",
            "size": len(content),
        }

    entries = []
    for architecture in (ARCH, FOREIGN):
        platform = {"os": "linux", "architecture": architecture}
        entries.append(
            {**add("manifest", {**manifest, "config": add("config", config | platform)}), "platform": platform}
        )
    index = add("index", {"schemaVersion": 2, "manifests": entries})
    files["index.json"] = json.dumps({"schemaVersion": 2, "manifests": [index]}).encode()
    write_archive(directory / "index.tar", files)
    images = [*servers.kubeadm_images(UNPINNED["kubernetes"]), servers.METRICS_SERVER, "docker.io/library/web:1"]
    with servers.registry(directory, dict.fromkeys(images, directory / "index.tar")) as address:
        yield Registry(address, (directory / "ca.crt").read_text(), (directory / "digest").read_text())


def publish_platform(www, platform):
    """Serve binaries that contain the name of their archive, but a kubeadm that runs here. Return their checksums."""
    checksums = {"crictl": publish_crictl(www, platform)}
    for project, names in BINARIES.items():
        archive = release_archive(project, UNPINNED[project], *PLATFORMS[platform])
        files = {archive.prefix + name: archive.name.encode() for name in names}
        if project == "kubernetes" and platform.startswith(ARCH):
            files[f"{archive.prefix}kubeadm"] = f'#!/bin/sh\nexec {ASSETS[project]}/kubeadm "$@"\n'.encode()
        write_archive(path := www / urlsplit(archive.url).path[1:], files)
        path.with_name(f"{path.name}.sha512").write_text(hashlib.sha512(path.read_bytes()).hexdigest())
        checksums[project] = sha256(path)
    return {
        "kubeadm_checksums": {UNPINNED["kubernetes"]: checksums.pop("kubernetes")},
        "etcd_archive_checksum": checksums.pop("etcd"),
        "container_runtime_checksums": checksums,
    }


def test_one_bundle_serves_the_platforms_of_all_hosts(registry_with_indexes, tmp_path):
    bundle, www, static = tmp_path / "bundle", tmp_path / "www", f"{ARCH}-static"
    platforms = {"m1": FOREIGN, "n1": FOREIGN, "n2": static, "n3": ARCH}
    hosts = {
        name: {"ansible_host": f"192.0.2.{number}", "kube_source_platform": platform, **publish_platform(www, platform)}
        for number, (name, platform) in enumerate(platforms.items(), 1)
    }
    del hosts["n3"]["kube_source_platform"]
    with servers.web_server(www) as url:
        names = ("kube_version", "etcd_version", "container_runtime_version", "container_runtime_cni_version")
        variables = dict(zip(names, map(UNPINNED.get, BINARIES))) | cluster_variables(
            registry_with_indexes, url, tmp_path, UNPINNED["kubernetes"]
        )
        groups = {"kube_control_plane": {"hosts": {"m1": hosts.pop("m1")}}, "kube_node": {"hosts": hosts}}
        (tmp_path / "hosts.yml").write_text(yaml.safe_dump({"all": {"children": groups, "vars": variables}}))
        playbook = partial(run_playbook, tmp_path, publish_packages(www, url, [ARCH, FOREIGN]))

        only_foreign = playbook("--limit=m1")
        assert only_foreign.returncode == 0, only_foreign.stdout + only_foreign.stderr
        assert {FOREIGN, "tools"} == set(os.listdir(bundle))

        result = playbook()
        assert result.returncode == 0, result.stdout + result.stderr
        assert re.search(r"m1 +: ok=\d+ +changed=0", result.stdout), result.stdout

    for directory, name in ((bundle / FOREIGN, FOREIGN), (bundle / static, static), (bundle, ARCH)):
        platform, index = PLATFORMS[name], json.loads((directory / "bundle.json").read_text())
        assert platform == (index["architecture"], index["static"])
        for project, binaries in BINARIES.items():
            archive = release_archive(project, UNPINNED[project], *platform)
            assert archive.name == (directory / f"{project}-v{UNPINNED[project]}" / binaries[-1]).read_text()
        assert platform.architecture in (directory / f"crictl-v{CRICTL}/crictl").read_text()
        architectures = [read_image(path)[2]["architecture"] for path in directory.glob("images-v*/*")]
        assert [platform.architecture] * (len(index["pins"]) + 1) == architectures
        with tarfile.open(directory / "packages.tar") as packages:
            assert {f"{platform.architecture}.deb"} == {name.split("_")[-1] for name in packages.getnames()[:-1]}


def test_an_image_that_exists_only_for_another_architecture_is_rejected(registry, tmp_path):
    host = FakeHost(tmp_path)
    host.add_real_binary("skopeo")
    downloads = Downloads(parse_mirrors({"127.0.0.1:1": mirror_url(registry.address)}), registry.ca_cert)

    with pytest.raises(InputError, match=f"is for the architecture '{ARCH}'"):
        download_image(host, downloads, "127.0.0.1:1/library/web:1", "/bundle/web.tar", FOREIGN)

    assert [] == os.listdir(tmp_path / "bundle")
