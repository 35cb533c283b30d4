# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Why a kubelet rejects a pod that is bound to its node.

Source: Admit in Kubernetes pkg/kubelet/eviction/eviction_manager.go and pkg/kubelet/lifecycle (1.28 - 1.38).
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple, Optional

from ..api.objects import NO_SCHEDULE, Object, Taint, Toleration, int_or_default, mapping, mappings, text
from ..api.versions import FeatureGates
from ..resources.qos import BEST_EFFORT
from ..resources.requests import is_pod_level_set
from .eviction import CRITICAL_PRIORITY, RunningPod, is_critical

MEMORY_PRESSURE = "MemoryPressure"
CONDITIONS = ("DiskPressure", MEMORY_PRESSURE, "PIDPressure")
_TAINT = Taint("node.kubernetes.io/memory-pressure", "", NO_SCHEDULE)
_PRESSURE_TAINTS = {
    "node.kubernetes.io/disk-pressure": "DiskPressure",
    "node.kubernetes.io/pid-pressure": "PIDPressure",
}
EVICTED = "Evicted"
OS_LABEL = "kubernetes.io/os"
_LABEL_MISMATCH = f"Failed to admit pod as the `{OS_LABEL}` label doesn't match node label"
_FIELD_MISMATCH = "Failed to admit pod as the OS field doesn't match node OS"


class Rejection(NamedTuple):
    """The reason and message in the status or events of a pod that does not start. `field` is in the pod spec."""

    reason: str
    message: str
    field: str
    fix: str

    def __str__(self) -> str:
        return f"{self.reason}: {self.message}"


class Kubelet(NamedTuple):
    """What a Node object shows of its kubelet. Empty values and None are unknown, and reject nothing."""

    os: str = ""
    pressure: tuple[str, ...] = ()
    strict_groups: Optional[bool] = None
    unsupported: frozenset[str] = frozenset()  # features of the default runtime handler

    @classmethod
    def from_node(cls, node: Object) -> Kubelet:
        """Parse a Node. Its taints stand for its conditions, which a snapshot omits."""
        metadata, spec, status = (mapping(node.get(part)) for part in ("metadata", "spec", "status"))
        taints = {text(taint.get("key")) for taint in mappings(spec.get("taints"))}
        handlers = {text(each.get("name")): each.get("features") for each in mappings(status.get("runtimeHandlers"))}
        strict = mapping(status.get("features")).get("supplementalGroupsPolicy")
        return cls(
            os=text(mapping(metadata.get("labels")).get(OS_LABEL)),
            pressure=tuple(condition for taint, condition in _PRESSURE_TAINTS.items() if taint in taints),
            strict_groups=strict if isinstance(strict, bool) else None,
            unsupported=frozenset(name for name, value in mapping(handlers.get("")).items() if value is False),
        )

    def rejection(self, spec: Object, labels: Mapping[str, str], gates: FeatureGates) -> Optional[Rejection]:
        """Return the first rejection of an admitted pod, apart from the filters that the scheduler also runs."""
        return next(self._rejections(spec, labels, gates), None)

    def _rejections(self, spec: Object, labels: Mapping[str, str], gates: FeatureGates) -> Iterator[Rejection]:
        if self.pressure and int_or_default(spec.get("priority")) < CRITICAL_PRIORITY:
            message = f"The node had condition: [{' '.join(self.pressure)}]"
            yield Rejection(EVICTED, message, "priorityClassName", "relieve the pressure on the node")
        for wanted, reason, field, mismatch in (
            (labels.get(OS_LABEL), "PodOSSelectorNodeLabelDoesNotMatch", "nodeSelector", _LABEL_MISMATCH),
            (text(mapping(spec.get("os")).get("name")), "PodOSNotSupported", "os.name", _FIELD_MISMATCH),
        ):
            if wanted and self.os not in ("", wanted):
                yield Rejection(reason, mismatch, field, f"set nodeSelector: {{{OS_LABEL}: {wanted}}}")
        if self.os == "windows" and is_pod_level_set(spec, gates):
            message = "pod-level resources are not supported on Windows"
            yield Rejection("PodLevelResourcesNotSupported", message, "resources", "set resources in the containers")
        fix = "remove the field, or upgrade the container runtime and the kernel"
        is_strict = mapping(spec.get("securityContext")).get("supplementalGroupsPolicy") == "Strict"
        if is_strict and self.strict_groups is False and gates.enabled("SupplementalGroupsPolicy"):
            message = "SupplementalGroupsPolicy=Strict is not supported in this node"
            field = "securityContext.supplementalGroupsPolicy"
            yield Rejection("SupplementalGroupsPolicyNotSupported", message, field, fix)
        unsupported = () if spec.get("runtimeClassName") else self.unsupported
        if (
            "userNamespaces" in unsupported
            and spec.get("hostUsers") is False
            and gates.enabled("UserNamespacesSupport")
        ):
            yield Rejection("FailedCreatePodSandBox", "the runtime does not support user namespaces", "hostUsers", fix)
        if "recursiveReadOnlyMounts" not in unsupported:
            return
        for kind in ("initContainers", "containers"):
            mounts = (mount for each in mappings(spec.get(kind)) for mount in mappings(each.get("volumeMounts")))
            if any(mount.get("recursiveReadOnly") == "Enabled" for mount in mounts):
                message = "a volume requested recursive read-only mode, but it is not supported by the runtime"
                yield Rejection("CreateContainerConfigError", message, kind, "set recursiveReadOnly: IfPossible")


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
