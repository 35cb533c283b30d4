# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The URLs and checksums of the release archives."""

from __future__ import annotations

from pathlib import Path

import pytest
import yaml
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._downloads.releases import (
    needs_static,
    published_digest,
    release_archive,
)

ROLES = Path(__file__).resolve().parents[5] / "roles"
CONTAINERD = "https://github.com/containerd/containerd/releases/download/v2.4.2/"
DIGEST = "ab" * 32


@pytest.mark.parametrize("machine", ["x86_64", "aarch64"])
@pytest.mark.parametrize(
    ("project", "role", "variable"),
    [
        ("cni-plugins", "container_runtime", "container_runtime_cni_version"),
        ("containerd", "container_runtime", "container_runtime_version"),
        ("crictl", "container_runtime", "container_runtime_crictl_version"),
        ("etcd", "etcd", "etcd_version"),
        ("kubernetes", "kubeadm", "kubeadm_version"),
    ],
)
def test_the_default_versions_have_pinned_checksums(project, role, variable, machine):
    version = yaml.safe_load((ROLES / role / "defaults/main.yml").read_text())[variable]

    # docs/mirrors.md names the one exception, until `make pins` adds its rows.
    assert release_archive(project, version, machine).digest or (project, version) == ("containerd", "2.4.4")
    assert not release_archive(project, "9.0.0", machine).digest


@pytest.mark.parametrize(
    ("glibc", "file"),
    [
        ("glibc 2.28", "containerd-static-2.4.2-linux-amd64.tar.gz"),
        ("glibc 2.34", "containerd-2.4.2-linux-amd64.tar.gz"),
        ("", "containerd-2.4.2-linux-amd64.tar.gz"),
    ],
)
def test_an_old_glibc_gets_the_static_containerd(glibc, file):
    archive = release_archive("containerd", "2.4.2", "x86_64", needs_static(glibc))

    assert (CONTAINERD + file, f"{CONTAINERD}{file}.sha256sum") == (archive.url, archive.checksum_url)


@pytest.mark.parametrize(
    ("checksum", "expected"),
    [(f"sha256:{DIGEST.upper()}", (DIGEST, "")), ("sha256:https://sums.test/all", ("", "https://sums.test/all"))],
)
def test_the_users_checksum_replaces_the_pinned_one(checksum, expected):
    archive = release_archive("kubernetes", "1.37.2", "x86_64", checksum=checksum)

    assert ("sha256", *expected) == (archive.algorithm, archive.digest, archive.checksum_url)


@pytest.mark.parametrize("checksum", [DIGEST, "md5:" + "0" * 32, "sha256:abc", f"sha512:{DIGEST}"])
def test_a_malformed_checksum_names_its_variable(checksum):
    with pytest.raises(InputError, match=r"^etcd_archive_checksum: "):
        release_archive("etcd", "3.6.14", "x86_64", checksum=checksum)


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (f"{DIGEST}\n", DIGEST),
        (f"{'0' * 64}  etcd-v3.7.0-linux-arm64.tar.gz\n\n{DIGEST} *out/etcd-v3.7.0-linux-amd64.tar.gz\n", DIGEST),
        (f"{DIGEST}  another.tar.gz\n", ""),
        ("<html>\nPlease log in\n", ""),
    ],
)
def test_a_checksum_file_is_read_for_the_archives_name(text, expected):
    assert expected == published_digest(text, release_archive("etcd", "3.7.0", "x86_64"))
