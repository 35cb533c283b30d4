# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plan of add_node."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.hostvars import read_inventory
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.topology import parse_topology
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.nodes.addition import plan_addition

GROUPS = {"kube_control_plane": ["m1"], "kube_node": ["n1", "n2", "n3"], "kube_load_balancer": ["m1", "n3"]}
HOSTS = ("m1", "n1", "n2", "n3")


def plan(names, in_run=HOSTS, negated=(), **settings):
    variables = {"kube_ha_address": "10.0.0.100", "kube_ha_name": "api", "kube_add_node": names, **settings}
    hostvars = {name: {**variables, "ansible_host": f"10.0.0.{number}"} for number, name in enumerate(HOSTS, 1)}
    return plan_addition(parse_topology(read_inventory(hostvars, GROUPS))[0], in_run, negated)


def test_the_plan_names_each_new_worker_once_and_counts_the_others():
    assert (
        [
            "n2: set up the host, and join the cluster as a worker node",
            "2 other hosts: update /etc/hosts, the routes and the SSH keys",
            "n1: not contacted, so it cannot reach the new pods until the next site",
        ],
        ["n2"],
        "",
        [],
    ) == plan("n2, n2,", in_run=("m1", "n2", "n3"), negated=("n1",))


@pytest.mark.parametrize(
    ("settings", "expected"),
    [
        ({"kube_addons": ["local-path", "traefik"], "kube_data_dir": "/data"}, ["local-path"]),
        ({"kube_addons": ["local-path"]}, []),
        ({"kube_addons": [{"name": "local-path", "src": "own.yml"}], "kube_data_dir": "/data"}, []),
    ],
)
def test_local_path_learns_the_data_directory_of_a_new_node(settings, expected):
    assert expected == plan("n2", **settings).addons


@pytest.mark.parametrize(
    ("settings", "expected"),
    [
        ({"kube_unmanaged": ["hosts", "ssh_trust"], "kube_network": "none"}, "nothing to update"),
        ({"kube_unmanaged": ["hosts", "ssh_trust"]}, "update the routes"),
        ({"kube_unmanaged": ["ssh_trust"], "kube_network": "none"}, "update /etc/hosts"),
        ({"kube_unmanaged": ["hosts"], "kube_firewall": "manage"}, "update the routes, the SSH keys and the firewall"),
    ],
)
def test_the_plan_names_no_unmanaged_part(settings, expected):
    assert f"3 other hosts: {expected}" == plan("n2", kube_adopted=True, **settings).lines[1]


@pytest.mark.parametrize(
    ("arguments", "expected"),
    [
        ({"names": ""}, ["not set"]),
        (
            {"names": "n9,m1,n3"},
            [
                "n9 is not in the inventory",
                "m1 is in kube_control_plane and kube_load_balancer",
                "n3 is in kube_load_balancer",
            ],
        ),
        ({"names": "n2", "in_run": ("n2",)}, ["it excludes 3 hosts"]),
        ({"names": "n2", "in_run": ("m1", "n1", "n3"), "negated": ("n2",)}, ["it negates n2"]),
        ({"names": "n2", "kube_bootstrap": "none"}, ["none"]),
    ],
)
def test_all_problems_are_reported_at_once(arguments, expected):
    with pytest.raises(InputError) as error:
        plan(**arguments)

    assert expected == [problem.found for problem in error.value.problems]
