# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""containerd pulls through CRI with the files of the module registry_mirrors."""

from __future__ import annotations

import base64
import os
import subprocess
from urllib.parse import quote

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._downloads.mirrors import HOSTS_DIR, Downloads, parse_mirrors
from ansible_collections.quorum.kube.plugins.modules.internal import registry_mirrors
from ansible_collections.quorum.kube.tests.offline.servers import ASSETS, PASSWORD, USERNAME, VERSIONS, containerd
from ansible_collections.quorum.kube.tests.unit.plugins.fake_host import FakeHost

pytestmark = pytest.mark.skipif(os.geteuid() != 0, reason="containerd needs root")
UPSTREAM = "127.0.0.1:1"  # nothing listens there


def test_a_pull_needs_the_ca_and_the_login_and_no_restart(registry, tmp_path_factory):
    host, directory = FakeHost(tmp_path_factory.mktemp("host")), tmp_path_factory.mktemp("cri")
    url = f"https://{USERNAME}:{quote(PASSWORD, safe='')}@{registry.address}"

    with containerd(directory, host.path(HOSTS_DIR)) as address:

        def pulls(mirrors, ca_cert=registry.ca_cert):
            downloads = Downloads(parse_mirrors(mirrors), ca_cert).as_option()
            result = host.run_module(registry_mirrors, downloads=downloads, marker="/marker")
            assert result["changed"], result
            argv = [ASSETS["kubernetes"] / "kubeadm", "config", "images", "pull", f"--cri-socket=unix://{address}"]
            argv += [f"--kubernetes-version=v{VERSIONS['kubernetes']}", f"--image-repository={UPSTREAM}"]
            return subprocess.run(argv, check=False).returncode == 0

        assert not pulls({UPSTREAM: url}, ca_cert="")
        assert not pulls({UPSTREAM: f"https://{USERNAME}:wrong@{registry.address}"})
        assert pulls({UPSTREAM: ["https://127.0.0.1:2", url]})
        assert not pulls({})
        assert pulls({"_default": f"{url}/v2"})

    log = (directory / "log").read_text()
    assert "certificate signed by unknown" in log
    assert "401 Unauthorized" in log
    assert "s3cret" not in log
    assert base64.b64encode(f"{USERNAME}:{PASSWORD}".encode()).decode() not in log
