# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""With a preset, preflight warns about the registries of add-ons that have no mirror."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.hostvars import read_inventory
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.topology import parse_topology
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.preflight.checks.addons import unmirrored_registries
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.preflight.context import PreflightContext
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.preflight.engine import HOST_CHECKS
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.preflight.role_options import role_options

GROUPS = {"kube_control_plane": ["m1"], "kube_node": ["n1"]}


def pod(image):
    return {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "a"}, "spec": {"containers": [{"image": image}]}}


WEB = {"name": "web", "definition": [pod("nginx")]}


def warnings(addon=WEB, **settings):
    variables = {"kube_mirrors": "daocloud", "kube_addons": [addon], **settings}
    hostvars = {"m1": {**variables, "ansible_host": "10.0.0.1"}, "n1": {**variables, "ansible_host": "10.0.0.2"}}
    topology = parse_topology(read_inventory(hostvars, GROUPS, extra=role_options()))[0]
    findings = unmirrored_registries(PreflightContext(topology, {name: {"interfaces": []} for name in hostvars}))
    return [f"{finding.severity}: {finding.found}; {finding.fix}" for finding in findings]


def test_preflight_has_the_check():
    assert unmirrored_registries in HOST_CHECKS


def test_one_warning_for_all_hosts_names_the_preset_that_helps():
    assert [
        (
            "warning: no mirror of docker.io, which has images of web; "
            "add daocloud-workloads to the list, or another mirror; see docs/mirrors.md"
        )
    ] == warnings()


def test_the_images_of_a_named_addon_count():
    assert warnings("calico")[0].startswith("warning: no mirror of quay.io, which has images of calico;")


def test_the_files_of_an_addon_count(tmp_path):
    (tmp_path / "pod.yml").write_text(json.dumps(pod("r.test/a")))

    assert [
        (
            "warning: no mirror of r.test, which has images of web; "
            "add a mirror; if the hosts reach the registry itself, add r.test: https://r.test"
        )
    ] == warnings({"name": "web", "src": str(tmp_path)})


def test_the_files_of_a_kustomization_do_not_count_because_it_can_rename_images(tmp_path):
    (tmp_path / "pod.yml").write_text(json.dumps(pod("nginx")))
    (tmp_path / "kustomization.yaml").write_text("resources: [pod.yml]")

    assert [] == warnings({"name": "web", "src": str(tmp_path)})


@pytest.mark.parametrize(
    "inventory",
    [
        {"kube_mirrors": ["daocloud", "daocloud-workloads"]},
        {"kube_mirrors": ["daocloud", {"_default": "https://m.test"}]},
        {"kube_mirrors": {"registry.k8s.io": "https://m.test"}},
        {"kube_mirrors": "invalid"},
        {"kube_source": "local"},
        {"kube_unmanaged": ["container_runtime"], "kube_adopted": True},
        {"addon": {**WEB, "state": "absent"}},
        {"addon": {"name": "web", "src": "/missing"}},
        {"addon": {"name": "web", "chart": "oci://r.test/web", "version": "1.0.0"}},
    ],
    ids=str,
)
def test_no_warning_unless_a_node_is_known_to_pull_past_a_preset(inventory):
    assert [] == warnings(**inventory)
