# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The bound volumes that no node reaches after a removal."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from typing import NamedTuple

from ....module_utils._base.errors import Problem
from ....module_utils._base.log_text import excerpt
from ....module_utils._drain.force import Force, force_hint, key_of
from ....module_utils._kube.api.objects import Object, field_at, text
from ....module_utils._kube.api.versions import parse_feature_gates
from ....module_utils._kube.api.volumes import claim_names, is_local_path
from ....module_utils._kube.scheduling.cluster.node_data import claimed_volumes
from ....module_utils._kube.scheduling.cluster.node_set import node_names
from ....module_utils._kube.scheduling.cluster.snapshot import Snapshot, namespaced_name
from ....module_utils._kube.scheduling.results.scheduler import Scheduler
from .rehearsal import Objects


class LostVolumes(NamedTuple):
    """The refusals by the name of the PersistentVolume, and the lines of the plan for the other losses."""

    problems: dict[str, Problem]
    lines: list[str]


def lost_volumes(objects: Objects, removed: Collection[str], dead: Collection[str], force: Force) -> LostVolumes:
    """Refuse each loss that a live node can still prevent, unless `force` covers it. The names are those of Nodes.

    A backup lifts no refusal, because it can be restored only on a node of the same name.
    """
    lost, force = LostVolumes({}, []), force.with_dependents(objects)
    for claim, volume, nodes in _stranded(objects, removed):
        (kind, namespace, name), volume_name = key_of(claim), key_of(volume)[2]
        path = text(field_at(volume, "spec.local.path") or field_at(volume, "spec.hostPath.path"))
        place, where = f"{kind} {namespace}/{name}", f" at {excerpt(path)}" if path else ""
        found = f"no node but {', '.join(nodes)} reaches its volume {volume_name}{where}"
        if set(nodes) <= set(dead) or _is_given_up(objects, claim, force):
            line = f"warning: {place}: the cluster loses its data, because {found}"
            if is_local_path(volume):
                line += "; if it was saved, quorum.kube.volume_restore restores it on a host that joins under that name"
            lost.lines.append(line)
        else:
            expected = f"a removal that loses no data; copy the data, and delete the claim; {force_hint(namespace)}"
            lost.problems[volume_name] = Problem(place, found, expected)
    return lost


def _stranded(objects: Objects, removed: Collection[str]) -> Iterator[tuple[Object, Object, list[str]]]:
    """Yield each claim with its volume and that volume's nodes, if all of these are removed."""
    snapshot = Snapshot(
        item for item in objects if item["kind"] in ("Node", "PersistentVolume", "PersistentVolumeClaim")
    )
    cluster = Scheduler(snapshot, (), parse_feature_gates(None, None)).cluster
    claims = {namespaced_name(claim): claim for claim in snapshot.of("PersistentVolumeClaim")}
    for name, claim, nodes in claimed_volumes(cluster):
        if claim and not nodes & ~cluster.with_names(removed):
            yield claims[claim], cluster.volume_documents[name], node_names(nodes, cluster.names)


def _is_given_up(objects: Objects, claim: Object, force: Force) -> bool:
    """Whoever gives up all workloads that use a claim gives up the claim, too."""
    _kind, namespace, name = key_of(claim)
    pods = (item for item in objects if item["kind"] == "Pod" and key_of(item)[1] == namespace)
    users = [key_of(pod) for pod in pods if name in claim_names(pod)]
    return all(map(force.covers, users or [key_of(claim)]))
