# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Load everything that the options refer to: manifests, cluster, policy and report paths."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from os.path import expanduser
from pathlib import Path
from typing import Any, NamedTuple

from ...module_utils._input.manifest_options import ManifestInput, parse_bytes
from ...module_utils._input.snapshot import ClusterInput, fetch_live, read_cluster, read_crds
from ...module_utils._kube.api.documents import DEFINITION, Document, Documents
from ...module_utils._kube.api.errors import InputError, Problem, ProblemCollector
from ...module_utils._kube.api.versions import NEWEST_MINOR, OLDEST_MINOR, default_feature_gates, parse_feature_gates
from ...module_utils._kube.kubelet.cgroups import NodeMemory
from ...module_utils._kube.results.gate import ABSENT, GATED
from ...module_utils._kube.scheduling.cluster.owners import without_replaced_pods
from ...module_utils._kube.scheduling.cluster.snapshot import Snapshot, namespaced_name
from ..policy.model import Policy
from .kustomize import HOW_TO_BUILD, Kustomization, approximate, build, find_kustomizations
from .options import GateOptions
from .report_files import ReportFile, parse_reports

_Manifests = tuple[ManifestInput, Sequence[Kustomization]]
_NO_MANIFESTS: _Manifests = ManifestInput(Documents([], [], {}), default_feature_gates(), {}, ""), ()


class Request(NamedTuple):
    """The loaded input of the gate. `cluster` lacks the running pods that the manifests replace."""

    options: GateOptions
    manifests: ManifestInput
    cluster: ClusterInput | None
    node: NodeMemory
    policy: Policy
    reports: Sequence[ReportFile]
    unbuilt: Sequence[Kustomization]
    crds: Sequence[Document] = ()

    @property
    def snapshot(self) -> Snapshot:
        return self.cluster.snapshot if self.cluster else Snapshot(())

    def is_final(self, file: str) -> bool:
        """Return whether no unknown kustomization can complete the manifests of a file."""
        return (
            self.options.state != GATED or self.options.kustomize or any(each.contains(file) for each in self.unbuilt)
        )


def read_request(options: GateOptions, problems: Iterable[Problem] = ()) -> Request:
    """Load the input. Raise one `InputError` with its problems and the given ones, before contacting a cluster."""
    collector = ProblemCollector()
    collector.problems += problems
    memory = collector.collect(lambda: parse_bytes("node_memory", options.node_memory), None)
    swap = collector.collect(lambda: parse_bytes("node_swap", options.node_swap), None)
    policy = collector.collect(lambda: _read_policy(options.policy), None)
    if policy and options.policy_test and not policy.test_cases:
        collector.problems.append(Problem("policy_test", "the policy has no case", "test cases in the policy"))
    cluster = None if options.state == ABSENT else _read_cluster(options, collector)
    manifests, unbuilt = collector.collect(lambda: _read_manifests(options, cluster), _NO_MANIFESTS)
    reports = parse_reports(options.report, _input_files(options, manifests.documents), collector)
    crds: Sequence[Document] = collector.collect(lambda: read_crds(options.crds), [])
    if options.dry_run == "server" and options.state == GATED and not options.cluster.live:
        collector.problems.append(Problem("dry_run", "server without a live cluster", "access to one, and no snapshot"))
    collector.problems += _chart_problems(options)
    collector.raise_if_any()

    if cluster:
        cluster = fetch_live(cluster)
        version = options.manifests.kubernetes_version or _known_version(cluster)
        manifests = manifests._replace(gates=parse_feature_gates(version, options.manifests.feature_gates))
    if options.chart:
        from ..releases.helm import render

        snapshot = cluster.snapshot if cluster else Snapshot(())
        built = render(options.chart, options.values, manifests.namespace, manifests.gates, snapshot)
        manifests.documents.documents.extend(built.documents)
        manifests.documents.unreadable.extend(built.unreadable)
    if cluster:
        if options.create_namespace:
            manifests.documents.documents.extend(_new_namespace(manifests, cluster.snapshot))
        objects = (document.value for document in manifests.documents.documents)
        cluster = cluster._replace(snapshot=without_replaced_pods(cluster.snapshot, objects, manifests.namespace))
    return Request(
        options, manifests, cluster, NodeMemory(memory, swap), policy or Policy(), reports, unbuilt, crds=crds
    )


def _chart_problems(options: GateOptions) -> Iterator[Problem]:
    if options.values and not options.chart:
        yield Problem("values", "requires a chart", "chart")
    if options.chart and options.state != GATED:
        yield Problem("chart", f"state is {options.state}", "gated, because only Helm can install a chart")


def _new_namespace(manifests: ManifestInput, snapshot: Snapshot) -> list[Document]:
    """Return the Namespace of the release, unless the cluster or the manifests have it."""
    name, values = manifests.namespace, (each.value for each in manifests.documents.documents)
    known = [*snapshot.of("Namespace"), *(each for each in values if each["kind"] == "Namespace")]
    if any(namespaced_name(each)[1] == name for each in known):
        return []
    return [Document({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}}, DEFINITION, 1, None)]


def _read_policy(source: Any) -> Policy:
    if source is None:
        return Policy()
    from ..policy.parser import read_policy

    return read_policy(source)


def _read_cluster(options: GateOptions, collector: ProblemCollector) -> ClusterInput | None:
    source, schedule = options.cluster, options.schedule
    if schedule.survive is not None and schedule.survive < 1:
        collector.problems.append(Problem("survive", str(schedule.survive), "a positive integer"))
    if source.snapshot or source.cluster_objects or source.live:
        return collector.collect(lambda: read_cluster(source), None)
    is_set = {
        "rollout": schedule.rollout,
        "scheduler_config": source.scheduler_config is not None,
        "scores": schedule.scores,
        "snapshot_complete": source.snapshot_complete,
        "survive": schedule.survive is not None,
    }
    expected = "snapshot, cluster_objects, or access to a live cluster"
    collector.problems += (Problem(name, "requires a cluster", expected) for name in is_set if is_set[name])
    return None


def _read_manifests(options: GateOptions, cluster: ClusterInput | None) -> _Manifests:
    """Return the manifests, and the kustomizations among them that were not built."""
    source = options.manifests
    if cluster and not source.kubernetes_version:
        source = source._replace(kubernetes_version=_known_version(cluster))
        if cluster.live:  # Its version is still unknown, so only report the feature gates that no version accepts.
            source = source._replace(feature_gates=dict(filter(_is_never_valid, (source.feature_gates or {}).items())))
    manifests = source.read(lambda _value: True, options.processes)
    if found := find_kustomizations(manifests.documents):
        manifests = manifests._replace(
            documents=(build if options.kustomize else approximate)(manifests.documents, found)
        )
    unbuilt = [] if options.kustomize else found
    problems = list(_unrendered_charts(source.src, manifests.documents))
    if unbuilt and (options.state != GATED or not manifests.documents.documents):  # Never apply an approximation.
        problems += (Problem(str(each.file), "the kustomization is not built", HOW_TO_BUILD) for each in unbuilt)
    # An empty input usually means that an earlier step of the pipeline has failed.
    elif not (manifests.documents.documents or manifests.documents.unreadable or options.policy_test or options.chart):
        option = "src" if source.definition is None else "definition"
        problems.append(Problem(option, "no object", "at least one manifest"))
    if problems:
        raise InputError(problems)
    return manifests, unbuilt


def _known_version(cluster: ClusterInput) -> str | None:
    """Return the API server's version without a vendor suffix, if the gate supports it."""
    match = re.match(r"1\.([0-9]{1,3})(\.[0-9]{1,4})?", cluster.snapshot.version)
    return match[0] if match and OLDEST_MINOR <= int(match[1]) <= NEWEST_MINOR else None


def _is_never_valid(feature_gate: tuple[str, Any]) -> bool:
    for minor in range(OLDEST_MINOR, NEWEST_MINOR + 1):
        with suppress(InputError):
            parse_feature_gates(f"1.{minor}", dict([feature_gate]))
            return False
    return True


def _unrendered_charts(src: Sequence[str], loaded: Documents) -> Iterator[Problem]:
    """Yield a problem for each top-level Helm chart among the files."""
    reported: list[Path] = []
    for file in map(Path, sorted({str(entry["file"]) for entry in loaded.unreadable})):
        if file.name == "Chart.yaml" and not any(map(file.is_relative_to, reported)):
            reported.append(file.parent)
            places = (f"src[{index}]" for index, path in enumerate(src) if file.is_relative_to(expanduser(path)))
            found = f"{file.parent} is an unrendered Helm chart ({file.name})"
            yield Problem(next(places, "src"), found, f"a file with the output of `helm template {file.parent}`")


def _input_files(options: GateOptions, loaded: Documents) -> Iterator[str]:
    yield from (document.file for document in loaded.documents)
    yield from (str(entry["file"]) for entry in loaded.unreadable)
    yield from (each for each in (options.policy, options.cluster.scheduler_config) if isinstance(each, str))
    yield from options.cluster.snapshot
    yield from options.crds
