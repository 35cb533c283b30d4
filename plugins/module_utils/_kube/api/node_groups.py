# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The node groups of Cluster Autoscaler, which it publishes only as text in a ConfigMap.

Source: kubernetes/autoscaler cluster-autoscaler/clusterstate. The text is YAML since 1.30, and prose in older versions.
"""

from __future__ import annotations

import re
from typing import Any

from .objects import Object, field_at, text

API_VERSION, NODE_GROUP = "quorum.kube/v1", "NodeGroup"
STATUS_NAMESPACE, STATUS_NAME = "kube-system", "cluster-autoscaler-status"

_NAME = re.compile(r"^[ -]*[Nn]ame: +[\"']?([^\s\"']+)", re.MULTILINE)
_NUMBER = re.compile(r"\b(cloudProviderTarget|maxSize)(?:=|: )([0-9]{1,9})\b")


def node_groups(config_map: Object) -> list[dict[str, Any]]:
    """Return a NodeGroup with `size` and `maxSize` for each group in the status, or none for another ConfigMap."""
    if field_at(config_map, "metadata.name") != STATUS_NAME:
        return []
    _head, *parts = _NAME.split(text(field_at(config_map, "data.status")))
    groups = []
    for name, section in zip(parts[::2], parts[1::2]):
        numbers = {key: int(value) for key, value in _NUMBER.findall(section)}
        sizes = {"size": numbers.get("cloudProviderTarget", 0), "maxSize": numbers.get("maxSize", 0)}
        groups.append({"apiVersion": API_VERSION, "kind": NODE_GROUP, "metadata": {"name": name}, **sizes})
    return groups
