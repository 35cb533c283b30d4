# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keep a pod on the control plane nodes, because its node can read its Secrets and get its token."""

from __future__ import annotations

from typing import Any

from .._kubelet.kubelet_flags import UNINITIALIZED_TAINT

_CONTROL_PLANE = "node-role.kubernetes.io/control-plane"


def control_plane_tolerations() -> list[dict[str, str]]:
    """Return the `tolerations`. A cloud controller in kube_addons, which removes the second taint, can come later."""
    return [{"key": key, "operator": "Exists", "effect": "NoSchedule"} for key in (_CONTROL_PLANE, UNINITIALIZED_TAINT)]


def control_plane_affinity() -> dict[str, Any]:
    """Return the `nodeAffinity`. No kubelet may give its Node that label (admission plugin NodeRestriction)."""
    term = {"matchExpressions": [{"key": _CONTROL_PLANE, "operator": "Exists"}]}
    return {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [term]}}
