# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbook bundle, with the real binaries in the layouts of their projects' download servers."""

from __future__ import annotations

import filecmp
import hashlib
import os
import platform
import re
import subprocess
import tarfile
from urllib.parse import quote

import pytest
import yaml
from ansible_collections.quorum.kube.plugins.module_utils._container_runtime.host.images import archive_images
from ansible_collections.quorum.kube.plugins.module_utils._downloads.releases import ARCHITECTURES
from ansible_collections.quorum.kube.tests.offline import servers
from ansible_collections.quorum.kube.tests.offline.servers import ASSETS, PASSWORD, USERNAME, VERSIONS, run
from ansible_collections.quorum.kube.tests.unit.plugins.fake_host import FakeHost

ARCH = ARCHITECTURES[platform.machine()]
BINARIES = {
    "kubernetes": ["kubeadm", "kubectl", "kubelet"],
    "etcd": ["etcd", "etcdctl", "etcdutl"],
    "containerd": ["containerd", "containerd-shim-runc-v2", "ctr"],
    "cni-plugins": ["bridge", "host-local", "loopback", "portmap"],
}
PACKAGES = ["haproxy", "keepalived", "nftables", "runc"]


def sha256(path):
    with path.open("rb") as file:
        return "sha256:" + hashlib.file_digest(file, "sha256").hexdigest()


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
        },
    }


def publish_packages(www, url):
    """Serve empty packages that depend on dpkg, which this machine has. Return the environment that selects them."""
    entries = []
    for name in [*PACKAGES, "dpkg"]:
        control = f"Package: {name}\nVersion: 1:1\nArchitecture: all\nMaintainer: test\nDescription: test\n"
        control += "" if name == "dpkg" else "Depends: dpkg\n"
        (www / name / "DEBIAN").mkdir(parents=True, mode=0o755)
        (www / name / "DEBIAN/control").write_text(control)
        run("dpkg-deb", "--build", www / name, path := www / f"{name}.deb")
        entries.append(f"{control}Filename: {path.name}\nSize: {path.stat().st_size}\nSHA256: {sha256(path)[7:]}\n")
    (www / "Packages").write_text("\n".join(entries))
    (www / "sources.list").write_text(f"deb [trusted=yes] {url} ./\n")
    (www / "apt.conf").write_text(f'Dir::Etc "{www}";\n')
    return {"APT_CONFIG": str(www / "apt.conf")}


@pytest.fixture
def playbook(registry, tmp_path):
    """Return a function that runs the playbook for a cluster whose host is unreachable."""
    (www := tmp_path / "www").mkdir()
    mirror = f"https://{USERNAME}:{quote(PASSWORD, safe='')}@{registry.address}"
    with servers.web_server(www) as url:
        variables = {
            **publish_releases(www),
            "kube_mirrors": {"dl.k8s.io": url, "github.com": url, "_default": mirror},
            "kube_mirror_allow_http": True,
            "kube_mirror_ca": registry.ca_cert,
            # These replace the pins of the collection, because the images are stand-ins.
            "kube_image_digests": dict.fromkeys([*servers.kubeadm_images(), servers.METRICS_SERVER], registry.digest),
            "kube_ha_address": "192.0.2.100",
            "kube_ha_name": "api.example.com",
            "kube_source_dir": str(tmp_path / "bundle"),
            "offline_bundle_extra_images": ["docker.io/web:1"],
        }
        group = {"hosts": {"m1": {"ansible_host": "192.0.2.1"}}, "vars": variables}
        (tmp_path / "hosts.yml").write_text(yaml.safe_dump({"kube_control_plane": group}))
        env = {**os.environ, **publish_packages(www, url)}

        def run_playbook(*arguments):
            argv = ["ansible-playbook", "--inventory=hosts.yml", "quorum.kube.bundle", *arguments]
            return subprocess.run(argv, env=env, cwd=tmp_path, input="", capture_output=True, text=True, check=False)

        yield run_playbook


def test_the_playbook_verifies_and_collects_everything_once(playbook, tmp_path):
    bundle = tmp_path / "bundle"

    forged = playbook("-e", f"etcd_archive_checksum=sha256:{'0' * 64}")
    assert re.search("bytes have the checksum", forged.stdout), forged.stdout + forged.stderr
    assert [ASSETS["kubernetes"].name] == os.listdir(bundle)

    resumed = playbook()
    assert resumed.returncode == 0, resumed.stdout + resumed.stderr
    of_cluster = (path.name for project, path in ASSETS.items() if project != "helm")
    assert {"bundle.json", "packages.tar", *of_cluster} == set(os.listdir(bundle))
    for project, names in BINARIES.items():
        assert names == filecmp.cmpfiles(ASSETS[project], bundle / ASSETS[project].name, names, shallow=False)[0]
    with tarfile.open(bundle / "packages.tar") as archive:
        assert ["dpkg", *PACKAGES, "Packages"] == [name.partition("_")[0] for name in archive.getnames()]
    host, archives = FakeHost(tmp_path), bundle.glob("images-v*/*")
    images = {name for path in archives for name in archive_images(host, f"/{path.relative_to(tmp_path)}")}
    of_kubeadm = (name for name in servers.kubeadm_images() if "/etcd:" not in name)
    assert {"docker.io/library/web:1", servers.METRICS_SERVER, *of_kubeadm} == images

    assert re.search(r"changed=0 +unreachable=0 +failed=0", playbook().stdout)
