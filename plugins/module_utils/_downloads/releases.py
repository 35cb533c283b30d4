# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The release archives: where their projects publish them, and their checksums."""

from __future__ import annotations

import re
from typing import NamedTuple

from .._base.errors import InputError, Problem
from .pins import PINS

ARCHITECTURES = {"x86_64": "amd64", "aarch64": "arm64", "ppc64le": "ppc64le", "riscv64": "riscv64", "s390x": "s390x"}

FILE_HOSTS = ("dl.k8s.io", "github.com", "raw.githubusercontent.com")
STATIC_BELOW_GLIBC = (2, 34)
"""The default archive of containerd needs the symbols of this glibc (kubesphere/kubekey#3244)."""
_DIGEST_LENGTHS = {"sha256": 64, "sha512": 128}


class Platform(NamedTuple):
    """What selects the binaries of a host: its `uname -m`, and whether it gets the static build of containerd."""

    machine: str
    static: bool = False

    @property
    def architecture(self) -> str:
        """The name in Go, which archives and images use."""
        return ARCHITECTURES.get(self.machine, self.machine)

    @property
    def name(self) -> str:
        """The value of `kube_source_platform`, such as `arm64` or `amd64-static`."""
        return f"{self.architecture}-static" if self.static else self.architecture


PLATFORMS = {
    platform.name: platform for machine in ARCHITECTURES for platform in (Platform(machine), Platform(machine, True))
}


def needs_static(glibc: str) -> bool:
    """Return whether a host needs the static containerd. `glibc` is as in `getconf GNU_LIBC_VERSION`, or ""."""
    version = tuple(map(int, re.findall(r"\d+", glibc)))
    return bool(version) and version < STATIC_BELOW_GLIBC


class Project(NamedTuple):
    """The layout of a project's releases, and the variables that select a version and override its checksum."""

    url: str
    checksum_file: str  # in the directory of the archive
    algorithm: str
    prefix: str  # of the binaries in the archive
    version_variable: str
    checksum_variable: str


PROJECTS = {
    "cni-plugins": Project(
        "https://github.com/containernetworking/plugins/releases/download/v{version}/cni-plugins-linux-{arch}-v{version}.tgz",
        "{name}.sha256",
        "sha256",
        "",
        "container_runtime_cni_version",
        "container_runtime_checksums",
    ),
    "containerd": Project(
        "https://github.com/containerd/containerd/releases/download/v{version}/containerd{static}-{version}-linux-{arch}.tar.gz",
        "{name}.sha256sum",
        "sha256",
        "bin/",
        "container_runtime_version",
        "container_runtime_checksums",
    ),
    "crictl": Project(
        "https://github.com/kubernetes-sigs/cri-tools/releases/download/v{version}/crictl-v{version}-linux-{arch}.tar.gz",
        "{name}.sha256",
        "sha256",
        "",
        "container_runtime_crictl_version",
        "container_runtime_checksums",
    ),
    "etcd": Project(
        "https://github.com/etcd-io/etcd/releases/download/v{version}/etcd-v{version}-linux-{arch}.tar.gz",
        "SHA256SUMS",
        "sha256",
        "etcd-v{version}-linux-{arch}/",
        "etcd_version",
        "etcd_archive_checksum",
    ),
    # The Kubernetes changelog lists the checksums of the archives, but not of single binaries.
    "kubernetes": Project(
        "https://dl.k8s.io/release/v{version}/kubernetes-node-linux-{arch}.tar.gz",
        "{name}.sha512",
        "sha512",
        "kubernetes/node/bin/",
        "kube_version",
        "kubeadm_checksums",
    ),
}


class Archive(NamedTuple):
    """A release archive. `digest` is empty if it must be read from `checksum_url`."""

    project: Project
    name: str  # the last two parts of the URL, which include the version
    url: str
    prefix: str
    algorithm: str
    digest: str
    checksum_url: str


def release_archive(project: str, version: str, machine: str, static: bool = False, checksum: str = "") -> Archive:
    """Return the archive for a host. `machine` and `static` are those of its Platform.

    `checksum` is ALGORITHM:DIGEST or ALGORITHM:URL, and replaces the pinned or published one. Raise InputError if it
    or the version has another form.
    """
    layout = PROJECTS[project]
    if not re.fullmatch(r"\d+\.\d+\.\d+[\w.+-]*", version):
        raise InputError([Problem(layout.version_variable, repr(version), "a version without v, such as 1.2.3")])
    fields = {"version": version, "arch": ARCHITECTURES.get(machine, machine), "static": "-static" if static else ""}
    url = layout.url.format(**fields)
    directory, dummy, file = url.rpartition("/")
    name, algorithm = f"v{version}/{file}", layout.algorithm
    digest = PINS.get(name, "").removeprefix(f"{algorithm}:")
    checksum_url = f"{directory}/{layout.checksum_file.format(name=file)}"
    if checksum:
        algorithm, dummy, value = checksum.partition(":")
        is_url = value.startswith(("http://", "https://"))
        digest, checksum_url = ("", value) if is_url else (value.lower(), "")
        if algorithm not in _DIGEST_LENGTHS or not (is_url or _is_digest(digest, algorithm)):
            expected = "sha256: or sha512:, and then the digest or the URL of a checksum file"
            raise InputError([Problem(layout.checksum_variable, repr(checksum), expected)])
    return Archive(layout, name, url, layout.prefix.format(**fields), algorithm, digest, checksum_url)


def published_digest(text: str, archive: Archive) -> str:
    """Return the archive's digest in a checksum file, which is a bare digest or the output of sha256sum; or ""."""
    file = archive.url.rpartition("/")[2]
    for digest, *names in filter(None, map(str.split, text.splitlines())):
        is_listed = not names or names[0].lstrip("*").rpartition("/")[2] == file
        if is_listed and _is_digest(digest.lower(), archive.algorithm):
            return digest.lower()
    return ""


def _is_digest(text: str, algorithm: str) -> bool:
    return bool(re.fullmatch(f"[0-9a-f]{{{_DIGEST_LENGTHS[algorithm]}}}", text))
