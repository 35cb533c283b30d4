# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The options with which a schedule is asked for, and the answer to them."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from .._kube.results.schedule import ScheduleRequest, is_around_pods, schedule_report
from .manifest_options import REQUIRED_ONE_OF as MANIFESTS_REQUIRED
from .manifest_options import ManifestInput, read_input
from .snapshot import SNAPSHOT_ARGUMENT_SPEC, SNAPSHOT_REQUIRED_ONE_OF, ClusterInput, read_snapshot

SCHEDULE_ARGUMENT_SPEC: dict[str, dict[str, Any]] = {
    **SNAPSHOT_ARGUMENT_SPEC,
    "mode": {"type": "str", "choices": ["each", "sequence"], "default": "each"},
    "scores": {"type": "bool", "default": False},
    "survive": {"type": "int"},
    "survive_key": {"type": "str", "default": "kubernetes.io/hostname", "no_log": False},
    "rollout": {"type": "bool", "default": False},
}
REQUIRED_ONE_OF = [*MANIFESTS_REQUIRED, *SNAPSHOT_REQUIRED_ONE_OF]


def asked(params: Mapping[str, Any], manifests: ManifestInput, cluster: ClusterInput) -> ScheduleRequest:
    """The question that these options ask of the manifests and the cluster."""
    return ScheduleRequest(
        manifests=manifests.documents,
        snapshot=cluster.snapshot,
        gates=manifests.gates,
        template_paths=manifests.template_paths,
        namespace=manifests.namespace,
        profiles=cluster.profiles,
        in_turn=params["mode"] == "sequence",
        scores=params["scores"],
        survive=params["survive"],
        survive_key=params["survive_key"],
        rollout=params["rollout"],
    )


def schedule(params: Mapping[str, Any]) -> dict[str, Any]:
    """What a module with these parameters returns; `warnings` where a part of a cluster could not be read."""
    cluster = read_snapshot(params)
    found = read_input(params, is_around_pods)
    documents = found.documents._replace(unreadable=[*cluster.unreadable, *found.documents.unreadable])
    told = schedule_report(asked(params, found._replace(documents=documents), cluster))
    return {**told, "warnings": cluster.warnings} if cluster.warnings else told
