# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The extra flags of the kubelet: which the inventory may set, and which a registered Node can no longer take.

Source: kubernetes/kubernetes cmd/kubelet/app/options/options.go, and `initialNode` in pkg/kubelet (1.34).
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from .._base.errors import Problem
from .._kubeadm.field_classes import REJOIN
from .._kubeadm.fields import Change, value_text

VARIABLE = "kube_kubelet_extra_flags"
FLAGS = (
    "cloud-provider",
    "housekeeping-interval",
    "image-credential-provider-bin-dir",
    "image-credential-provider-config",
    "provider-id",
    "runtime-cgroups",
    "v",
    "vmodule",
)
"""All supported versions have these. Any other is managed, deprecated, or has a field in the KubeletConfiguration."""
MANAGED_FLAGS = (*FLAGS, "hostname-override")
"""The flags in the systemd drop-in that can differ by node."""
UNINITIALIZED_TAINT = "node.cloudprovider.kubernetes.io/uninitialized"
"""A kubelet with --cloud-provider=external registers with it, and the cloud controller initializes only such nodes."""


def flag_changes(old: Mapping[str, str], new: Mapping[str, str]) -> list[Change]:
    """Return the flags that differ, each with a path such as ("--v",)."""
    names = [name for name in MANAGED_FLAGS if old.get(name) != new.get(name)]
    return [Change((f"--{name}",), old.get(name), new.get(name)) for name in names]


def registration_spec(flags: Mapping[str, str]) -> dict[str, Any]:
    """Return the `taints` and the `providerID` with which a kubelet with these flags creates its Node."""
    spec: dict[str, Any] = {"taints": []}
    if flags.get("cloud-provider") == "external":
        spec["taints"].append({"key": UNINITIALIZED_TAINT, "value": "true", "effect": "NoSchedule"})
    if "provider-id" in flags:
        spec["providerID"] = flags["provider-id"]
    return spec


def registration_problems(node: Mapping[str, Any], changes: Sequence[Change]) -> Iterator[Problem]:
    """Yield the new flags that would have no effect, because the kubelet has created this Node without them."""
    spec, place = node.get("spec", {}), f"{VARIABLE} of {node['metadata']['name']}"
    provider_id = spec.get("providerID")
    awaits_controller = any(taint["key"] == UNINITIALIZED_TAINT for taint in spec.get("taints", ()))
    for change in changes:
        if change.name == "--provider-id" and change.new not in (None, provider_id):
            expected = f"{value_text(provider_id)}, as in its Node: only a new Node gets it; {REJOIN}"
            yield Problem(f"{place}: provider-id", change.new, expected)
        if change.name == "--cloud-provider" and change.new and not (provider_id or awaits_controller):
            expected = f"no such flag: a cloud controller initializes only a new Node; {REJOIN}"
            yield Problem(f"{place}: cloud-provider", change.new, expected)
