# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An inventory with the add-on local-path."""

from __future__ import annotations

from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.topology_fact import topology


def cluster(m1=(), n1=(), **shared):
    """Return the topology and the hostvars of the control plane node m1 and the worker n1."""
    common = {"kube_cluster_name": "example", "kube_addons": ["local-path"], **shared}
    hostvars = {
        "m1": {**common, "ansible_host": "10.0.0.1", **dict(m1)},
        "n1": {**common, "ansible_host": "10.0.0.2", **dict(n1)},
    }
    return topology(hostvars, {"all": ["m1", "n1"], "kube_control_plane": ["m1"], "kube_node": ["n1"]}), hostvars
