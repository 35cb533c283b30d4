# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The scheduling options of schedule_info and manifest."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Optional

from .._kube.api.apply_methods import ApplyMethod
from .._kube.results.schedule import ScheduleOptions, ScheduleRequest
from .._kube.scheduling.profiles import check_configuration
from .manifest_options import ManifestInput
from .snapshot import SNAPSHOT_ARGUMENT_SPEC, ClusterInput

SCHEDULE_ARGUMENT_SPEC: dict[str, dict[str, Any]] = {
    **SNAPSHOT_ARGUMENT_SPEC,
    "mode": {"type": "str", "choices": ["each", "sequence"], "default": "each"},
    "scores": {"type": "bool", "default": False},
    "survive": {"type": "int"},
    "survive_key": {"type": "str", "default": "kubernetes.io/hostname", "no_log": False},
    "rollout": {"type": "bool", "default": False},
}


def read_schedule_options(params: Mapping[str, Any]) -> ScheduleOptions:
    """Return the scheduling options of a module."""
    sequence = params["mode"] == "sequence"
    return ScheduleOptions(sequence, params["scores"], params["survive"], params["survive_key"], params["rollout"])


def schedule_request(
    manifests: ManifestInput, cluster: ClusterInput, options: ScheduleOptions, method: Optional[ApplyMethod] = None
) -> ScheduleRequest:
    """Combine the inputs of a prediction. Raise InputError if this version rejects the scheduler's configuration."""
    if cluster.scheduler_config is not None:
        check_configuration(cluster.scheduler_config, manifests.gates)
    return ScheduleRequest(
        manifests.documents,
        cluster.snapshot,
        manifests.gates,
        manifests.template_paths,
        manifests.namespace,
        cluster.profiles,
        options,
        method,
    )
