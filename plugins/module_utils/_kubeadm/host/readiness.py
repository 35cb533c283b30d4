# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ask the API about the host's own Node."""

from __future__ import annotations

from ..._linux.host import Host
from .kubectl import get_raw


def is_node_ready(host: Host, node_name: str) -> bool:
    """Return whether the Node is Ready. It is not if the kubelet's kubeconfig gets no answer."""
    try:
        conditions = get_raw(host, f"/api/v1/nodes/{node_name}", "kubelet")["status"].get("conditions", ())
    except (OSError, ValueError):
        return False
    return any(entry["type"] == "Ready" and entry["status"] == "True" for entry in conditions)
