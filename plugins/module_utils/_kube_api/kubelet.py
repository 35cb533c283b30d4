# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The stats summaries of a cluster's kubelets, read through the API server's node proxy."""

from __future__ import annotations

import json
from collections.abc import Mapping
from typing import Any, NamedTuple
from urllib.parse import quote

from .._base.errors import InputError, Problem
from .._kube.api.objects import mapping, mappings, text
from .access import ClusterAccess
from .kube_api import ApiError, cluster_version, connect, list_objects


class KubeletStats(NamedTuple):
    """A node with its pods and the kubelet's stats summary. If there is no summary, `error` explains why."""

    name: str
    pods: list[dict[str, Any]]
    memory: str
    pressures: tuple[str, ...]
    summary: Mapping[str, Any]
    error: str = ""


def read_kubelet_stats(access: ClusterAccess, names: list[str]) -> tuple[list[KubeletStats], str]:
    """Return the stats of the named nodes (empty: all) and the server version. Unknown nodes raise an `InputError`."""
    with connect(access) as client:
        nodes = {text(each["metadata"]["name"]): each for each in list_objects(client, "v1", "Node")}
        problems = [
            Problem(f"nodes[{index}]", f"there is no node {name}", f"one of {', '.join(sorted(nodes)) or 'none'}")
            for index, name in enumerate(names)
            if name not in nodes
        ]
        if problems:
            raise InputError(problems)
        stats = [_read_node(client, name, mapping(nodes[name].get("status"))) for name in names or sorted(nodes)]
        return stats, cluster_version(client)


def _read_node(client: Any, name: str, status: Mapping[str, Any]) -> KubeletStats:
    pods = list_objects(client, "v1", "Pod", field_selector=f"spec.nodeName={name}")
    memory = text(mapping(status.get("capacity")).get("memory"))
    conditions = [text(each.get("type")) for each in mappings(status.get("conditions")) if each.get("status") == "True"]
    stats = KubeletStats(name, pods, memory, tuple(each for each in conditions if each.endswith("Pressure")), {})
    try:
        response = client.client.request("get", f"/api/v1/nodes/{quote(name)}/proxy/stats/summary", serialize=False)
        return stats._replace(summary=json.loads(response.data))
    except ApiError as error:
        return stats._replace(error=f"the kubelet does not respond: {error.status} {_status_message(error)}")
    except ValueError:
        return stats._replace(error="the kubelet's response is not a stats summary")


def _status_message(error: Any) -> str:
    try:
        return text(json.loads(error.body)["message"])
    except (KeyError, TypeError, ValueError):
        return text(error.reason)
