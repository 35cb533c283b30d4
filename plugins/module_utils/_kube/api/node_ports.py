# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The range of node ports, which only the command line of kube-apiserver shows."""

from __future__ import annotations

import re
from collections.abc import Iterable
from typing import Optional

from .objects import Object, field_at, fields_at, mapping, text

NODE_PORT_RANGE = "snapshot.quorum.kube/node-port-range"
DEFAULT_NODE_PORTS = range(30000, 32768)
_FLAG = "--service-node-port-range"
_RANGE = re.compile(r"(\d{1,5})(?:([-+])(\d{1,5}))?", re.ASCII)  # apimachinery `util/net/port_range.go`


def node_port_record(pod: Object) -> str:
    """Return the annotation `NODE_PORT_RANGE` for a pod of the cluster's own API server, and "" for any other."""
    metadata = mapping(pod.get("metadata"))
    if field_at(metadata, "labels.component") != "kube-apiserver" or metadata.get("namespace") != "kube-system":
        return ""
    words = [
        text(word) for _path, word in fields_at(pod, "", "spec.containers[].command[]", "spec.containers[].args[]")
    ]
    if not words or not words[0].endswith("kube-apiserver"):  # It is pruned, or a script hides the flags.
        return text(mapping(metadata.get("annotations")).get(NODE_PORT_RANGE))
    values = re.findall(rf"{_FLAG}[= ](\S*)", " ".join(words))
    return str(values[-1]) if values else f"{DEFAULT_NODE_PORTS[0]}-{DEFAULT_NODE_PORTS[-1]}"


def node_port_range(pods: Iterable[Object]) -> Optional[range]:
    """Return the range on which all API servers among the pods agree, or None."""
    records = set(filter(None, map(node_port_record, pods)))
    match = _RANGE.fullmatch(records.pop()) if len(records) == 1 else None
    if match is None:
        return None
    first, number = int(match[1]), int(match[3] or 0)
    return range(first, (number if match[2] == "-" else first + number) + 1) or None
