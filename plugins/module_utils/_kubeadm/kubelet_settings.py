# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a new drop-in means for a running kubelet.

The kubelet applies it to config.yaml as a JSON merge patch (kubernetes/kubernetes cmd/kubelet/app/server.go, 1.34).
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from typing import NamedTuple

from .._base.errors import Problem
from .allocatable import MAX_PODS
from .config import deep_merge
from .fields import Change, Document, Fields, changes, flatten, value_text

VARIABLE = "kubeadm_kubelet_configuration"
_FLAG_FILES = "/etc/default/kubelet, /etc/sysconfig/kubelet or /var/lib/kubelet/kubeadm-flags.env"

# The managers assign CPUs and memory to containers, and reject a saved state that does not fit their settings.
_MANAGER_DEFAULTS = {
    "cpuManagerPolicy": "none",
    "memoryManagerPolicy": "None",
    "topologyManagerPolicy": "none",
    "topologyManagerScope": "container",
}
_MANAGER_FIELDS = (*_MANAGER_DEFAULTS, "cpuManagerPolicyOptions", "reservedMemory", "topologyManagerPolicyOptions")
_RESERVED_CPUS = (("kubeReserved", "cpu"), ("reservedSystemCPUs",), ("systemReserved", "cpu"))
_FIXED_DEFAULTS = {"cgroupRoot": "", "cgroupsPerQOS": True}
_FIXED = {
    **dict.fromkeys(("cgroupDriver", "cgroupRoot", "cgroupsPerQOS"), "running pods cannot move to other cgroups"),
    **dict.fromkeys(("healthzBindAddress", "healthzPort"), "kubeadm expects the same on all nodes"),
    "containerRuntimeEndpoint": "its runtime has the running pods",
    "providerID": "only a new Node gets it",
    "registerWithTaints": "only a new Node gets them; use kube_node_taints",
    "serverTLSBootstrap": "the API servers may verify the certificates of the kubelets",
    "staticPodPath": "kubeadm writes the control plane there",
}


def flag_name(field: str) -> str:
    """Return the flag that overrides a top-level field, such as max-pods for maxPods."""
    return re.sub(r"(?<=[a-z])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z]{2})", "-", field).lower()


class KubeletChange(NamedTuple):
    """`base` is config.yaml, which kubeadm writes; `old` and `new` are drop-ins."""

    base: Document
    old: Document
    new: Document

    def _with(self, drop_in: Document) -> Fields:
        return flatten(deep_merge({**_FIXED_DEFAULTS, **_MANAGER_DEFAULTS, **self.base}, drop_in))

    @property
    def pod_limit(self) -> Document:
        """The field maxPods if it changes, also because the drop-in loses it."""
        return {change.name: change.new or MAX_PODS for change in self.changes if change.name == "maxPods"}

    @property
    def changes(self) -> list[Change]:
        """The fields in which the kubelet gets another value."""
        before, after = self._with(self.old), self._with(self.new)
        return changes(before, after, {*before, *after})

    @property
    def needs_drain(self) -> bool:
        """Whether the node must have no pods, and lose the state of the managers."""
        cpus = _RESERVED_CPUS if self._with(self.new).get(("cpuManagerPolicy",)) == "static" else ()
        return any(change.path[0] in _MANAGER_FIELDS or change.path in cpus for change in self.changes)

    @property
    def expected_effects(self) -> list[str]:
        """The checks that say nothing about this change. Pods can cause pressure, too, but not a new threshold."""
        has_threshold = any(
            change.path[0].startswith("eviction") or "Reserved" in change.name for change in self.changes
        )
        return ["restarts"] * self.needs_drain + ["pressure"] * (not has_threshold)

    def overridden(self, node_name: str, flags: Mapping[str, str]) -> Iterator[Problem]:
        """Yield the changes that would have no effect, because the kubelet prefers these flags to its files."""
        for change in self.changes:
            flag = flag_name(change.path[0])
            if change.new is not None and flags.get(flag, value_text(change.new)) != value_text(change.new):
                found = f"{value_text(change.new)}, but the kubelet runs with --{flag}={flags[flag]}"
                expected = f"no such flag; remove it from {_FLAG_FILES}, and restart the kubelet"
                yield Problem(f"{VARIABLE} of {node_name}: {change.name}", found, expected)

    def problems(self, node_name: str) -> Iterator[Problem]:
        """Yield the changes that a running node cannot make. It can always return to what it has joined with."""
        for change in self.changes:
            is_joined_value = change.new == self.base.get(change.name)
            is_switch = change.name == "serverTLSBootstrap" and (change.new or not change.old)
            if change.name in _FIXED and not (is_joined_value or is_switch):
                expected = f"{value_text(change.old)}, as on the node: {_FIXED[change.name]}"
                yield Problem(f"{VARIABLE} of {node_name}: {change.name}", value_text(change.new), expected)

    def inherited(self) -> list[str]:
        """Return the fields that the drop-in loses, but whose value config.yaml has too."""
        old, kept, after = flatten(self.old), flatten(self.new), flatten(deep_merge(self.base, self.new))
        return [".".join(path) for path in sorted(old.keys() - kept.keys()) if not changes(old, after, [path])]
