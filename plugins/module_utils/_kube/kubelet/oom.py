# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""OOM score adjustments (Kubernetes `pkg/kubelet/qos/policy.go` GetContainerOOMScoreAdjust, 1.28 - 1.38)."""

from __future__ import annotations

from ..api.objects import Object
from ..api.quantity import parse_quantity
from ..api.versions import FeatureGates
from ..resources.qos import BEST_EFFORT, GUARANTEED
from ..resources.requests import aggregate_containers, pod_level_resources
from ..resources.resource_lists import REQUESTS, containers, init_containers, resources_of
from ..resources.resource_names import MEMORY

_GUARANTEED_SCORE, _BEST_EFFORT_SCORE = -997, 1000
NODE_CRITICAL = "system-node-critical"


def oom_score_adj(
    container: Object, spec: Object, qos: str, memory_capacity: int, gates: FeatureGates, *, sidecar: bool = False
) -> int:
    """Return the oom_score_adj of a container in a defaulted pod spec. `memory_capacity` is the node's, in bytes."""
    if spec.get("priorityClassName") == NODE_CRITICAL or qos == GUARANTEED:
        return _GUARANTEED_SCORE
    if qos == BEST_EFFORT:
        return _BEST_EFFORT_SCORE
    share = _pod_level_share(spec, gates)
    score = 1000 - _quotient(1000 * (_memory_request(container) + share), memory_capacity)
    if sidecar and gates.has("sidecar oom score follows the containers"):
        smallest = min((_memory_request(regular) for regular in containers(spec)), default=0)
        score = min(score, 1000 - _quotient(1000 * (smallest + share), memory_capacity))
    if score < 1000 + _GUARANTEED_SCORE:
        return 1000 + _GUARANTEED_SCORE
    return score - 1 if score == _BEST_EFFORT_SCORE else score


def _pod_level_share(spec: Object, gates: FeatureGates) -> int:
    """Return each container's share of the pod-level memory request that the containers do not request."""
    pod_request = pod_level_resources(spec, REQUESTS, gates).get(MEMORY)
    count = len(containers(spec)) + len(init_containers(spec))
    if not pod_request or not count:
        return 0
    requested = aggregate_containers(spec, REQUESTS).get(MEMORY)
    remaining = pod_request.value() - (requested.value() if requested is not None else 0)
    return _quotient(max(remaining, 0) if gates.has("oom score shares cannot be negative") else remaining, count)


def _memory_request(container: Object) -> int:
    return parse_quantity(resources_of(container, REQUESTS).get(MEMORY)).value()


def _quotient(dividend: int, divisor: int) -> int:
    """Divide like Go, which truncates toward zero."""
    quotient = abs(dividend) // divisor
    return quotient if dividend >= 0 else -quotient
