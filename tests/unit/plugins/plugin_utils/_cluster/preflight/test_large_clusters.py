# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The work of preflight on the controller must not grow with the square of the number of hosts."""

from __future__ import annotations

import pickle

from ansible.module_utils.common.arg_spec import ArgumentSpecValidator
from ansible_collections.quorum.kube.plugins.modules.internal import host_info
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.hostvars import read_inventory
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.topology import parse_topology
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.preflight.probes import host_options

SITE = {
    "kube_cluster_name": "example",
    "kube_ha_mode": "keepalived",
    "kube_ha_address": "10.1.0.1",
    "kube_ha_name": "api",
}


def inventory(count, **variables):
    hostvars = {f"n{n}": {**SITE, **variables, "ansible_host": f"10.0.0.{n}"} for n in range(1, count + 1)}
    return read_inventory(hostvars, {"kube_control_plane": ["n1"], "kube_node": list(hostvars)[1:]})


def test_all_hosts_share_the_exceptions_of_the_proxy():
    site = inventory(50, kube_http_proxy="http://proxy:3128")

    downloads = [options["downloads"] for options in host_options(site).values()]

    expected = parse_topology(site)[0].no_proxy
    validated = ArgumentSpecValidator(host_info.ARGUMENT_SPEC).validate({"downloads": downloads[-1]})
    assert expected == validated.validated_parameters["downloads"]["no_proxy"]
    assert len(pickle.dumps(downloads)) < 2 * len(pickle.dumps(expected))
