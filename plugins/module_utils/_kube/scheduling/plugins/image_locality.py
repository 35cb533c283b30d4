# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""ImageLocality: prefer nodes that already have the images of the pod (plugins/imagelocality)."""

from __future__ import annotations

from collections.abc import Sequence

from ..cluster.node_set import node_count, node_numbers
from ..framework import MAX_NODE_SCORE, CycleState, PluginScores, ScorePlugin

MIN_BYTES = 23 << 20
MAX_BYTES_PER_IMAGE = 1000 << 20


def score(cycle: CycleState, numbers: Sequence[int]) -> PluginScores:
    scores = cycle.cached(_scores)
    return [scores.get(number, 0) for number in numbers] if scores else 0


def _scores(cycle: CycleState) -> dict[int, int]:
    cluster, images, gates = cycle.cluster, cycle.pod_info.images, cycle.gates
    # Image volumes count since 1.36, and raise the upper bound since 1.37.
    with_volumes = gates.enabled("ImageVolume") and gates.has("image volumes have an image score")
    volumes = [volume.image for volume in cycle.pod_info.volumes if volume.image] if with_volumes else []
    sums: dict[int, int] = {}
    for image in (*images, *volumes):
        has_tag = image.rfind(":") > image.rfind("/")
        size, nodes = cluster.images.get(image if has_tag else f"{image}:latest", (0, 0))
        scaled_size = int(size * (node_count(nodes) / len(cluster.nodes)))
        if not scaled_size:
            continue
        for number in node_numbers(nodes):
            sums[number] = sums.get(number, 0) + scaled_size
    count = len(images) + (len(volumes) if gates.has("image volumes divide the image score") else 0)
    span = MAX_BYTES_PER_IMAGE * count - MIN_BYTES
    return {number: MAX_NODE_SCORE * min(max(total - MIN_BYTES, 0), span) // span for number, total in sums.items()}


SCORE = ScorePlugin("ImageLocality", 1, score)
