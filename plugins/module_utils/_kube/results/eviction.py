# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The eviction prediction for the pods of one node."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple, Optional

from ..._base.errors import InputError, Problem
from ..api.objects import Object, mapping, mappings
from ..api.versions import FeatureGates
from ..api.workloads import pod_templates
from ..kubelet import eviction
from ..kubelet.admission import CONDITIONS, rejection_message
from ..kubelet.eviction import SIGNAL_RESOURCES, SIGNALS, DiskLayout, RunningPod, is_critical
from ..kubelet.messages import eviction_message, local_storage_message
from ..kubelet.oom import oom_score_adj
from ..kubelet.thresholds import Threshold
from ..kubelet.usage import parse_usage, usage_from_summary
from ..resources.defaulting import default_pod_spec
from ..resources.qos import QOS_CLASSES, qos_class
from ..resources.resource_lists import containers, init_containers, is_sidecar
from .qos import decoding_errors


class PodMessage(NamedTuple):
    """A pod with the status message that the kubelet gives it and, in the eviction order, the reason for its rank."""

    pod: RunningPod
    message: str
    reason: str = ""


class OomScore(NamedTuple):
    """The oom_score_adj of a container."""

    namespace: str
    name: str
    container: str
    role: str
    oom_score_adj: int


class EvictionResult(NamedTuple):
    """The prediction for a node. The module eviction_info documents the fields."""

    over_limits: list[PodMessage]
    order: list[PodMessage]
    never_evicted: list[RunningPod]
    threshold_order: list[str]
    oom_scores: list[OomScore]
    threshold: Optional[Threshold]
    admission: list[PodMessage]

    def as_dict(self) -> dict[str, Any]:
        """Return the result of eviction_info."""
        return {
            "over_limits": [_entry(each.pod, message=each.message) for each in self.over_limits],
            "order": [_entry(each.pod, reason=each.reason, message=each.message) for each in self.order],
            "never_evicted": [_entry(pod) for pod in self.never_evicted],
            "threshold_order": self.threshold_order,
            "oom_scores": [score._asdict() for score in self.oom_scores],
            "threshold": self.threshold.as_dict() if self.threshold else {},
            "admission": [_entry(each.pod, admitted=not each.message, message=each.message) for each in self.admission],
        }


class NodePods:
    """Collects the active pods of a node with their usage, and the problems in that input."""

    def __init__(self, gates: FeatureGates, namespace: str = "default") -> None:
        self.pods: list[RunningPod] = []
        self.problems: list[Problem] = []
        self.gates = gates
        self._namespace = namespace

    def add_with_usage(self, entries: Sequence[object]) -> None:
        """Add the entries of the option `pods`."""
        for index, entry in enumerate(entries):
            place = f"pods[{index}]"
            if not isinstance(entry, Mapping) or not isinstance(entry.get("pod"), Mapping):
                self.problems.append(Problem(place, "no pod found", "a mapping with pod and usage"))
                continue
            pods = list(self._parse(entry["pod"], f"{place}.pod"))
            if not pods:  # Report problems in the usage anyway.
                parse_usage(entry.get("usage"), {}, f"{place}.usage", self.problems)
            for pod in pods:
                usage = parse_usage(entry.get("usage"), pod.spec, f"{place}.usage", self.problems)
                self.pods.append(pod._replace(usage=usage))

    def add_with_summary(self, documents: Sequence[Object], summary: object) -> None:
        """Add Pod objects, and look up their usage in the kubelet's stats summary."""
        entries = mapping(summary).get("pods")
        if not isinstance(entries, list):
            self.problems.append(Problem("stats_summary", "no list of pods found", "the kubelet's /stats/summary"))
            return
        refs = [(mapping(entry.get("podRef")), entry) for entry in mappings(entries)]
        by_name = {(ref.get("namespace"), ref.get("name")): entry for ref, entry in refs}
        for number, document in enumerate(documents, 1):
            for pod in self._parse(document, f"pod {number}"):
                stats = by_name.get((pod.namespace, pod.name))
                usage = usage_from_summary(stats, pod.spec) if stats else None
                self.pods.append(pod._replace(usage=usage, summary=stats))

    def predict(
        self,
        signal: Optional[str],
        signals: Sequence[str],
        layout: DiskLayout,
        memory: Optional[int],
        threshold: Optional[Threshold] = None,
        conditions: Sequence[str] = (),
    ) -> EvictionResult:
        """Return the prediction for a node with `memory` bytes, or raise an `InputError` with all problems."""
        choices = [("signal", signal, SIGNALS)] if signal is not None else []
        choices += [(f"signals[{index}]", name, SIGNALS) for index, name in enumerate(signals)]
        choices += [(f"conditions[{index}]", name, CONDITIONS) for index, name in enumerate(conditions)]
        for place, name, valid in choices:
            if name not in valid:
                self.problems.append(Problem(place, f'unknown value "{name}"', f"one of {', '.join(valid)}"))
        if self.problems:
            raise InputError(self.problems)
        admission = [PodMessage(pod, rejection_message(pod, conditions, self.gates)) for pod in self.pods]
        return EvictionResult(
            over_limits=list(self._over_limits(layout.dedicated_image_fs or layout.split_image_fs)),
            order=list(self._order(signal, layout, threshold.message if threshold else "")) if signal else [],
            never_evicted=[pod for pod in self.pods if is_critical(pod)],
            threshold_order=eviction.threshold_order(signals),
            oom_scores=list(self._oom_scores(memory)) if memory else [],
            threshold=threshold,
            admission=admission if conditions else [],
        )

    def _parse(self, document: Object, place: str) -> Iterator[RunningPod]:
        refs = [ref for ref in pod_templates({"kind": "Pod", **document}, namespace=self._namespace) if ref.is_pod]
        if not refs:
            self.problems.append(Problem(place, f"{document.get('kind')} found", "a Pod"))
        for ref in refs:
            errors, status = decoding_errors(ref), mapping(ref.owner.get("status"))
            self.problems.extend(Problem(place, error, "a value of the field's type") for error in errors)
            if not errors and status.get("phase") not in ("Succeeded", "Failed"):
                spec = default_pod_spec(ref.spec, self.gates)
                qos = status["qosClass"] if status.get("qosClass") in QOS_CLASSES else qos_class(spec, self.gates)
                yield RunningPod(ref.namespace, ref.name, spec, ref.metadata, usage=None, qos_class=qos)

    def _over_limits(self, has_image_fs: bool) -> Iterator[PodMessage]:
        for pod in self.pods:
            message = local_storage_message(pod.spec, pod.summary, has_image_fs, self.gates) if pod.summary else ""
            if message and not is_critical(pod):
                yield PodMessage(pod, message)

    def _order(self, signal: str, layout: DiskLayout, threshold: str) -> Iterator[PodMessage]:
        for pod, _key, reason in eviction.eviction_order(self.pods, signal, layout, self.gates):
            message = eviction_message(pod.name, pod.spec, pod.summary, SIGNAL_RESOURCES[signal], self.gates, threshold)
            yield PodMessage(pod, message, reason)

    def _oom_scores(self, memory: int) -> Iterator[OomScore]:
        for pod in self.pods:
            roles = [(each, "sidecar" if is_sidecar(each) else "init") for each in init_containers(pod.spec)]
            for container, role in roles + [(each, "container") for each in containers(pod.spec)]:
                score = oom_score_adj(container, pod.spec, pod.qos_class, memory, self.gates, sidecar=role == "sidecar")
                yield OomScore(pod.namespace, pod.name, container.get("name") or "", role, score)


def _entry(pod: RunningPod, **fields: object) -> dict[str, Any]:
    return {"namespace": pod.namespace, "name": pod.name, **fields}
