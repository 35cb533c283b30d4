# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Deprecated node labels (Kubernetes pkg/api/node/util.go)."""

from __future__ import annotations

from typing import NamedTuple, Optional

from ...api.versions import FeatureGates

_RETIRED_ROLE = "node-role.kubernetes.io/master"


class Deprecation(NamedTuple):
    """The version that deprecated a label, and what replaces it. Either can be empty."""

    since: str
    replacement: str

    def __str__(self) -> str:
        """Return the wording of kube-apiserver."""
        parts = []
        if self.since:
            parts.append(f"deprecated since {self.since}")
        if self.replacement:
            parts.append(f"use {self.replacement} instead")
        return "; ".join(parts)


DEPRECATED_LABELS = {
    "app.kubernetes.io/created-by": Deprecation("v1.9", ""),
    "beta.kubernetes.io/arch": Deprecation("v1.14", '"kubernetes.io/arch"'),
    "beta.kubernetes.io/instance-type": Deprecation("v1.17", '"node.kubernetes.io/instance-type"'),
    "beta.kubernetes.io/os": Deprecation("v1.14", '"kubernetes.io/os"'),
    "failure-domain.beta.kubernetes.io/region": Deprecation("v1.17", '"topology.kubernetes.io/region"'),
    "failure-domain.beta.kubernetes.io/zone": Deprecation("v1.17", '"topology.kubernetes.io/zone"'),
    _RETIRED_ROLE: Deprecation("v1.20", '"node-role.kubernetes.io/control-plane"'),
    "scheduler.alpha.kubernetes.io/preferAvoidPods": Deprecation("v1.22", "Taints and Tolerations"),
}


def deprecation_of(key: str, gates: FeatureGates) -> Optional[Deprecation]:
    """Return what the API server of a version says about a label."""
    if key == _RETIRED_ROLE and not gates.has("retired role label names its version"):
        return DEPRECATED_LABELS[key]._replace(since="")
    return DEPRECATED_LABELS.get(key)
