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

from .._base.change_classes import DRAIN, NEVER, ChangeClass, Difference
from .._base.errors import Problem
from .._kubeadm.config import deep_merge
from .._kubeadm.field_classes import KUBELET_FIELDS, KUBELET_RESTART, MANAGER_RESET
from .._kubeadm.fields import Change, Document, Fields, change_text, changes, flatten, value_text
from .._kubeadm.node_defaults import MAX_PODS

VARIABLE = "kubeadm_kubelet_configuration"
_FLAG_FILES = "/etc/default/kubelet, /etc/sysconfig/kubelet or /var/lib/kubelet/kubeadm-flags.env"

_MANAGER_DEFAULTS = {
    "cpuManagerPolicy": "none",
    "memoryManagerPolicy": "None",
    "topologyManagerPolicy": "none",
    "topologyManagerScope": "container",
}
_RESERVED_CPUS = (("kubeReserved", "cpu"), ("reservedSystemCPUs",), ("systemReserved", "cpu"))
_FIXED_DEFAULTS = {"cgroupRoot": "", "cgroupsPerQOS": True}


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

    def class_of(self, change: Change) -> ChangeClass:
        """Return the class of a field, with the exceptions that depend on the node."""
        if change.path in _RESERVED_CPUS and self._with(self.new).get(("cpuManagerPolicy",)) == "static":
            return MANAGER_RESET
        change_class = KUBELET_FIELDS.of(change.path)
        # A node can always return to what it has joined with.
        is_joined_value = change.new == self.base.get(change.name)
        is_switch = change.name == "serverTLSBootstrap" and (change.new or not change.old)
        return KUBELET_RESTART if change_class.kind == NEVER and (is_joined_value or is_switch) else change_class

    @property
    def needs_drain(self) -> bool:
        """Whether the node must have no pods."""
        return any(self.class_of(change).kind == DRAIN for change in self.changes)

    @property
    def resets_managers(self) -> bool:
        """Whether the node must lose the state of the CPU and memory managers."""
        return MANAGER_RESET in map(self.class_of, self.changes)

    def differences(self) -> Iterator[Difference]:
        """Yield the lines of the plan."""
        for change in self.changes:
            is_limit = change.name == "maxPods"
            shown = Change(change.path, change.old or MAX_PODS, change.new or MAX_PODS) if is_limit else change
            yield Difference.of(change_text(shown), self.class_of(change))

    @property
    def expected_effects(self) -> list[str]:
        """The checks that say nothing about this change. Pods can cause pressure, too, but not a new threshold."""
        has_threshold = any(
            change.path[0].startswith("eviction") or "Reserved" in change.name for change in self.changes
        )
        effects = []
        if self.needs_drain:
            effects.append("restarts")
        if not has_threshold:
            effects.append("pressure")
        return effects

    def overridden(self, node_name: str, flags: Mapping[str, str]) -> Iterator[Problem]:
        """Yield the changes that would have no effect, because the kubelet prefers these flags to its files."""
        for change in self.changes:
            flag = flag_name(change.path[0])
            if change.new is not None and flags.get(flag, value_text(change.new)) != value_text(change.new):
                found = f"{value_text(change.new)}, but the kubelet runs with --{flag}={flags[flag]}"
                expected = f"no such flag; remove it from {_FLAG_FILES}, and restart the kubelet"
                yield Problem(f"{VARIABLE} of {node_name}: {change.name}", found, expected)

    def problems(self, node_name: str) -> Iterator[Problem]:
        """Yield the changes that a running node cannot make."""
        for change in self.changes:
            kind, reason, way_out = self.class_of(change)
            if kind == NEVER:
                expected = f"{value_text(change.old)}, as on the node: {reason}; {way_out}"
                yield Problem(f"{VARIABLE} of {node_name}: {change.name}", value_text(change.new), expected)

    def inherited(self) -> list[str]:
        """Return the fields that the drop-in loses, but whose value config.yaml has too."""
        old, kept, after = flatten(self.old), flatten(self.new), flatten(deep_merge(self.base, self.new))
        return [".".join(path) for path in sorted(old.keys() - kept.keys()) if not changes(old, after, [path])]
