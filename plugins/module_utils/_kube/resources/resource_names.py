# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Resource names and their categories.

Source: Kubernetes `pkg/apis/core/helper/helpers.go` and component-helpers `resource/helpers.go` (1.28 - 1.38).
"""

from __future__ import annotations

from ..api.names import label_key_errors
from ..api.versions import FeatureGates

CPU, MEMORY, EPHEMERAL_STORAGE, PODS = "cpu", "memory", "ephemeral-storage", "pods"
HUGEPAGES = "hugepages-"
PIDS, SWAP = "pids", "swap"


def is_hugepages(name: str) -> bool:
    """Return whether the resource is huge pages of any size."""
    return name.startswith(HUGEPAGES)


def is_native(name: str) -> bool:
    """Return whether Kubernetes itself defines the resource (IsNativeResource)."""
    return "/" not in name or "kubernetes.io/" in name


def is_extended(name: str, gates: FeatureGates) -> bool:
    """Return whether this is an extended resource, which needs a valid name in quotas (IsExtendedResourceName)."""
    return not is_native(name) and not name.startswith("requests.") and not label_key_errors(f"requests.{name}", gates)


def is_overcommit_allowed(name: str) -> bool:
    """Return whether the limit may exceed the request."""
    return is_native(name) and not is_hugepages(name)


def is_pod_level(name: str, gates: FeatureGates) -> bool:
    """Return whether `spec.resources` supports the resource (IsSupportedPodLevelResource)."""
    return name in (CPU, MEMORY) or (is_hugepages(name) and gates.has("pod level hugepages"))


def is_limit_only(name: str, gates: FeatureGates) -> bool:
    """Return whether the resource has neither requests nor totals (IsLimitOnlyResource)."""
    return name in (PIDS, SWAP) and gates.has("pids and swap are only limits")
