# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The permissions that status expects are those that a real API server grants by default."""

from __future__ import annotations

import json

from ansible_collections.quorum.kube.plugins.module_utils._verification import permissions
from ansible_collections.quorum.kube.tests.unit.plugins.fake_host import FakeHost

NEEDS_THE_MODE_NODE = "system:node:NAME"  # test_effects.py has a server with that mode.


def test_a_new_api_server_lacks_only_what_kubeadm_grants(control_plane, binaries, tmp_path):
    host, binary = FakeHost(tmp_path), binaries.kube_apiserver.with_name("kubectl")
    host.add_script("kubectl", f'exec {binary} "$@" --kubeconfig={control_plane.write_kubeconfig()} --cache-dir=cache')
    reviews = permissions.access_reviews([])
    create = ("create", "--filename=-", "--validate=false", "--output=jsonpath={.status.allowed} ")
    allowed = host.run(["kubectl", *create], stdin=json.dumps(reviews)).stdout.split()

    subjects = {line.split()[0] for line in permissions.denied(reviews, allowed)}

    assert {"system:nodes", "system:bootstrappers:kubeadm:default-node-token"} == subjects - {NEEDS_THE_MODE_NODE}
    assert [] == list(permissions.granted(reviews, allowed))
