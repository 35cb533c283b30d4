# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Pod admission on a node under pressure (Kubernetes `pkg/kubelet/eviction/eviction_manager.go` Admit)."""

from __future__ import annotations

from collections.abc import Sequence

from ..api.objects import NO_SCHEDULE, Taint, Toleration, mappings, text
from ..api.versions import FeatureGates
from ..resources.qos import BEST_EFFORT
from .eviction import RunningPod, is_critical

MEMORY_PRESSURE = "MemoryPressure"
CONDITIONS = ("DiskPressure", MEMORY_PRESSURE, "PIDPressure")
_TAINT = Taint("node.kubernetes.io/memory-pressure", "", NO_SCHEDULE)


def rejection_message(pod: RunningPod, conditions: Sequence[str], gates: FeatureGates) -> str:
    """Return the status message of a pod that the kubelet rejects, or an empty string if it admits the pod."""
    if not conditions or is_critical(pod):
        return ""
    if set(conditions) == {MEMORY_PRESSURE} and (pod.qos_class != BEST_EFFORT or _tolerates_taint(pod, gates)):
        return ""
    return f"The node had condition: [{' '.join(conditions)}]. "


def _tolerates_taint(pod: RunningPod, gates: FeatureGates) -> bool:
    entries = mappings(pod.spec.get("tolerations"))
    tolerations = (Toleration(*(text(entry.get(name)) for name in Toleration._fields)) for entry in entries)
    return any(each.tolerates(_TAINT, gates.enabled("TaintTolerationComparisonOperators")) for each in tolerations)
