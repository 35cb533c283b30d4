# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The registry that all tests share."""

from __future__ import annotations

from typing import NamedTuple

import pytest
from ansible_collections.quorum.kube.tests.offline import servers


class Registry(NamedTuple):
    address: str
    ca_cert: str
    digest: str  # of each image


@pytest.fixture(scope="session")
def registry(tmp_path_factory):
    """Has the small pause image under each name that a cluster needs."""
    directory = tmp_path_factory.mktemp("registry")
    images = [*servers.kubeadm_images(), servers.METRICS_SERVER, "docker.io/library/web:1"]
    # With another image repository, kubeadm omits the directory of CoreDNS.
    images += [image.replace("/coredns/", "/") for image in images if "/coredns/" in image]
    with servers.registry(directory, dict.fromkeys(images, servers.ASSETS["images"] / "pause.tar")) as address:
        yield Registry(address, (directory / "ca.crt").read_text(), (directory / "digest").read_text())
