# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Where a host gets the etcd binaries."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._etcd.install import (
    BINARIES,
    CHECKSUMS,
    STAGING_DIR,
    Source,
    plan_install,
)

GITHUB = "https://github.com/etcd-io/etcd/releases/download/v3.6.14"
PINNED = CHECKSUMS["etcd-v3.6.14-linux-amd64"]


@pytest.mark.parametrize(
    ("source", "apt", "expected"),
    [
        (Source("packages"), True, {"packages": ["etcd-server=3.6.14-*", "etcd-client=3.6.14-*"], "apt": True}),
        (Source("packages"), False, {"packages": ["etcd-3.6.14"], "apt": False}),
        (Source("packages", packages=["store"]), True, {"packages": ["store=3.6.14-*"], "apt": True}),
        (Source("local", "/opt", remote=True), True, {"path": "/opt/etcd-v3.6.14", "binaries": BINARIES}),
        (
            Source("local", "/opt"),
            True,
            {"staging_dir": STAGING_DIR, "path": f"{STAGING_DIR}/etcd-v3.6.14", "binaries": BINARIES},
        ),
    ],
)
def test_packages_and_directories(source, apt, expected):
    assert expected == plan_install(source, "3.6.14", "x86_64", apt)


@pytest.mark.parametrize(
    ("mirror", "architecture", "url", "checksum"),
    [
        ("", "x86_64", f"{GITHUB}/etcd-v3.6.14-linux-amd64.tar.gz", PINNED),
        ("", "aarch64", f"{GITHUB}/etcd-v3.6.14-linux-arm64.tar.gz", f"{GITHUB}/SHA256SUMS"),
        ("https://mirror/a.tgz", "x86_64", "https://mirror/a.tgz", PINNED),
        ("https://mirror/a.tgz", "s390x", "https://mirror/a.tgz", "https://mirror/SHA256SUMS"),
    ],
)
def test_a_pinned_checksum_wins_over_the_published_list(mirror, architecture, url, checksum):
    plan = plan_install(Source(url=mirror), "3.6.14", architecture, apt=True)

    assert (url, f"sha256:{checksum}") == (plan["url"], plan["checksum"])
