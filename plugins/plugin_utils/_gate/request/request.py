# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Load everything that the options refer to: manifests, cluster, policy and report paths."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from functools import cache, partial
from os.path import abspath, dirname, expanduser, isdir
from pathlib import Path
from typing import TYPE_CHECKING, Any, NamedTuple

from ....module_utils._base.errors import InputError, Problem, ProblemCollector
from ....module_utils._input.manifest_options import ManifestInput, parse_bytes
from ....module_utils._input.manifests import ENCRYPTED
from ....module_utils._input.snapshot import ClusterInput, fetch_live, read_cluster, read_crds
from ....module_utils._kube.api.apply_methods import CLIENT_SIDE, MANIFEST, SERVER_SIDE
from ....module_utils._kube.api.documents import DEFINITION, Document, Documents
from ....module_utils._kube.api.exports import without_past_and_derived
from ....module_utils._kube.api.findings import Finding
from ....module_utils._kube.api.objects import items
from ....module_utils._kube.api.stored_object import KeptField
from ....module_utils._kube.api.versions import (
    NEWEST,
    NEWEST_MINOR,
    OLDEST_MINOR,
    FeatureGates,
    default_feature_gates,
    is_too_new,
    known_version,
    parse_feature_gates,
)
from ....module_utils._kube.api.workloads import WorkloadKey
from ....module_utils._kube.kubelet.cgroups import NodeMemory
from ....module_utils._kube.lint.framework.creators import Lookup
from ....module_utils._kube.results.gate import ABSENT, GATED, NO_MANIFEST, PRESENT
from ....module_utils._kube.scheduling.cluster.owners import without_replaced_pods
from ....module_utils._kube.scheduling.cluster.pod_answers import PodAnswer
from ....module_utils._kube.scheduling.cluster.snapshot import Snapshot, namespaced_name
from ....module_utils._kube.scheduling.scaling.planned_nodes import with_daemon_pods
from ....module_utils._kube.validation.custom.catalog import CRD
from ..policy.model import Policy
from ..releases.budget import Budget
from ..releases.files import CHART_FILE, Selection, checkout_of, git_root, has_alternatives, rendered_namespace
from ..releases.model import RELEASE_NAME, Build, Chart
from .baseline import Baseline, read_baseline
from .configuration import Configuration, read_configuration
from .helm_output import without_tests
from .kustomize import HOW_TO_BUILD, build, find_kustomizations
from .option_problems import (
    chart_problems,
    drain_problems,
    fetch_problems,
    method_problems,
    subnet_problems,
    subnet_warnings,
    unrendered_problems,
)
from .options import GateOptions
from .report_files import ReportFile, parse_reports

if TYPE_CHECKING:
    from ..releases.repository import Repository


class _Manifests(NamedTuple):
    """The files as they are written. Without `has_releases`, they are one release."""

    manifests: ManifestInput = ManifestInput(Documents([], [], {}), default_feature_gates(), {}, "")
    has_releases: bool = False
    excluded: Sequence[str] = ()  # by the repository itself


class Request(NamedTuple):
    """The loaded input of the gate. `cluster` lacks the running pods that the manifests replace.

    If the input is more than one release of plain manifests, `builds` has each release of the `repository`.
    """

    options: GateOptions
    manifests: ManifestInput
    cluster: ClusterInput | None
    node: NodeMemory
    policy: Policy
    reports: Sequence[ReportFile]
    selection: Selection
    budget: Budget
    baseline: Baseline | None = None
    repository: Repository | None = None
    builds: Sequence[Build] = ()
    failures: Sequence[Finding] = ()  # of the build
    is_built: bool = False  # by helm, jsonnet or kustomize
    is_substituted: bool = False  # Flux replaces the variables.
    crds: Sequence[Document] = ()
    warnings: Sequence[str] = ()
    configuration: Configuration = Configuration()
    clusters: Mapping[str, tuple[ClusterInput, FeatureGates]] = {}  # of the entry points, by their snapshot
    skipped_files: Mapping[str, str] = {}  # with the reason
    undeployed: Sequence[str] = ()  # the paths of the releases that neither Flux nor Argo CD deploys
    guesses_namespace: bool = False  # of a chart, because the user has named none
    kept: Mapping[WorkloadKey, Sequence[KeptField]] | None = None  # what `as_stored` has added, once it has run
    lookups: Mapping[tuple[str, str, str], Lookup] = {}  # of `with_lookups`
    pod_answers: Mapping[WorkloadKey, PodAnswer] = {}

    @property
    def snapshot(self) -> Snapshot:
        return self.cluster.snapshot if self.cluster else Snapshot(())

    @property
    def knows_version(self) -> bool:
        """Whether the user or the cluster has named the version of Kubernetes."""
        return bool(self.options.manifests.kubernetes_version or self.snapshot.version)

    def for_snapshot(self, file: str) -> Request:
        """Return the request with the cluster of an entry point. A cluster in the options replaces all of these."""
        if file not in self.clusters:
            return self
        cluster, gates = self.clusters[file]
        return self._replace(cluster=cluster, manifests=self.manifests._replace(gates=gates))

    def with_pod_answers(self, answers: Mapping[WorkloadKey, PodAnswer]) -> Request:
        """Return the request with the results of the dry runs of pods. The simulation reads them in the snapshot."""
        if not (answers and self.cluster):
            return self._replace(pod_answers=answers)
        snapshot = self.snapshot.copy()
        snapshot.pod_answers = answers
        return self._replace(cluster=self.cluster._replace(snapshot=snapshot), pod_answers=answers)

    def with_schedule(self, **changes: Any) -> Request:
        """Return the request with other `ScheduleOptions`."""
        return self._replace(options=self.options._replace(schedule=self.options.schedule._replace(**changes)))

    def with_documents(self, documents: list[Document]) -> Request:
        """Return the request with other manifests."""
        loaded = self.manifests.documents._replace(documents=documents)
        return self._replace(manifests=self.manifests._replace(documents=loaded))

    @property
    def is_final(self) -> bool:
        """Whether no unknown kustomization can complete the manifests."""
        only_templates = bool(self.options.manifests.templates) and not self.options.manifests.src
        return self.options.state != GATED or self.options.kustomize or self.is_built or only_templates


def read_request(options: GateOptions, problems: Iterable[Problem] = ()) -> Request:
    """Load the input. Raise one `InputError` with its problems and the given ones, before contacting a cluster."""
    collector, budget = ProblemCollector(), Budget()
    collector.problems += problems
    warnings: list[str] = []
    if is_too_new(wanted := options.manifests.kubernetes_version or ""):
        warnings = known_version(wanted)[1]
        options = options._replace(manifests=options.manifests._replace(kubernetes_version=str(NEWEST)))
    memory = collector.collect(lambda: parse_bytes("node_memory", options.node_memory), None)
    swap = collector.collect(lambda: parse_bytes("node_swap", options.node_swap), None)
    policy = collector.collect(lambda: _read_policy(options.policy), None)
    if policy and options.policy_test and not policy.test_cases:
        collector.problems.append(Problem("policy_test", "the policy has no case", "test cases in the policy"))
    cluster = None if options.state == ABSENT else _read_cluster(options, collector)
    configuration = collector.collect(lambda: _read_configuration(options), Configuration())
    clusters = {} if cluster else _read_entry_clusters(options, configuration, collector)
    other_inputs = [*options.cluster.snapshot, *configuration.snapshots]
    other_inputs += filter(None, [options.chart_cache, configuration.file])
    exclude = [*options.exclude, *configuration.exclude]
    selection = Selection(options.manifests.src, options.listed_directories, exclude, other_inputs)
    selection.named.update(options.template_files)
    manifests, has_releases, excluded = collector.collect(
        lambda: _read_manifests(options, cluster, selection, budget, configuration), _Manifests()
    )
    baseline = collector.collect(lambda: read_baseline(options.baseline) if options.baseline else None, None)
    reports = parse_reports(options.report, _input_files(options, manifests.documents), collector)
    crds: Sequence[Document] = collector.collect(lambda: read_crds(options.crds), [])
    if options.dry_run == "server" and options.state == GATED and not options.cluster.live:
        collector.problems.append(Problem("dry_run", "server without a live cluster", "access to one, and no snapshot"))
    collector.problems += (*chart_problems(options), *drain_problems(options), *fetch_problems(options, selection))
    collector.problems += (*method_problems(options), *subnet_problems(options))
    collector.raise_if_any()

    if cluster:
        cluster = fetch_live(cluster, warns_of_forbidden=False)  # The result names those that it needs.
        version = options.manifests.kubernetes_version
        if not version:
            version, warnings = known_version(cluster.snapshot.version)
        warnings += cluster.warnings
        manifests = manifests._replace(gates=parse_feature_gates(version, options.manifests.feature_gates))
    targets = [cluster] if cluster else [target for target, _gates in clusters.values()]
    warnings += subnet_warnings(options, (target.snapshot for target in targets))
    node = NodeMemory(memory, swap)
    request = Request(
        options,
        manifests,
        cluster,
        node,
        policy or Policy(),
        reports,
        selection,
        budget,
        baseline,
        crds=crds,
        warnings=warnings,
        configuration=configuration,
        clusters=clusters,
        guesses_namespace=options.infers_namespace,
    )
    if has_releases:
        request = _with_builds(request)
    else:
        request = as_one_release(request)._replace(skipped_files=dict.fromkeys(selection.skipped, NO_MANIFEST))
    reasons = dict.fromkeys(excluded, f"{configuration.file} excludes it")
    reasons.update((file, ENCRYPTED) for file in selection.encrypted if file in request.skipped_files)
    return request._replace(skipped_files={**request.skipped_files, **reasons})


def as_one_release(request: Request) -> Request:
    """Return the request with the objects that the cluster gets, and without the running pods that they replace."""
    options, manifests, cluster = request.options, request.manifests, request.cluster
    documents = manifests.documents.documents
    if options.state == GATED:
        # A comment does not make the files of a plain directory a chart, and kubectl applies all their objects.
        is_plain = options.apply_method in (None, CLIENT_SIDE, MANIFEST, SERVER_SIDE)
        if not request.is_built:  # A build has only the tests that something runs.
            documents = without_tests(documents, request.selection.found(documents) if is_plain else ())
        if options.infers_namespace and (namespace := rendered_namespace(documents)):
            manifests = manifests._replace(namespace=namespace)
    if options.create_namespace and documents and (cluster or options.state == PRESENT):
        documents = [*documents, *_new_namespace(manifests, request.snapshot)]
    if cluster:
        objects = [document.value for document in without_past_and_derived(documents)]
        snapshot = with_daemon_pods(cluster.snapshot, manifests.gates, objects, manifests.namespace)
        snapshot = without_replaced_pods(snapshot, objects, manifests.namespace, manifests.template_paths)
        cluster = cluster._replace(snapshot=snapshot)
    return request._replace(manifests=manifests, cluster=cluster).with_documents(documents)


def _with_builds(request: Request) -> Request:
    from ..releases.builds import confinement_warnings
    from ..releases.discovery.environments import Builder
    from ..releases.discovery.search import Discovery
    from ..releases.helm import Capabilities
    from ..releases.remote.cache import Cache, cache_directory
    from ..releases.remote.hosts import Hosts
    from ..releases.repository import Repository

    options, manifests = request.options, request.manifests
    documents = (*request.crds, *manifests.documents.documents)
    crds = [document.value for document in documents if document.value["kind"] == CRD]

    @cache
    def capabilities(snapshot: str) -> Capabilities:
        target = request.for_snapshot(snapshot)
        return Capabilities.of(
            target.manifests.gates,
            [*target.snapshot.of(CRD), *crds],
            target.knows_version,
            target.snapshot.is_complete(CRD),
        )

    chart = _named_chart(options)
    hosts, own_sources = Hosts(options.allowed_hosts, options.mirrors), request.configuration.own_sources
    with Cache(cache_directory(options.chart_cache), options.fetch, hosts, request.budget) as sources:
        readable = list(chart.files) if chart else []
        if options.kustomize:
            readable += {checkout_of(dirname(abspath(file))) for file in request.selection.kustomizations}
        repository = Repository(
            request.selection,
            manifests.documents,
            request.budget,
            sources,
            _checkouts(request, chart),
            own_sources,
            readable,
            options.trusts_repository,
        )
        with repository.resources:
            secret_values = request.configuration.secret_values
            builder = Builder(repository, capabilities, manifests.namespace, secret_values, options.infers_namespace)
            discovery = Discovery(repository, builder, manifests.namespace, online=options.kustomize)
            builds, skipped_files, undeployed = discovery.run(chart, request.configuration.entry_points)
    if not builds:
        raise InputError([Problem("src", "no release", "manifests, a kustomization or a chart")])
    warnings = [*request.warnings, *sources.warnings, *confinement_warnings(builds, repository)]
    return request._replace(
        repository=repository, builds=builds, skipped_files=skipped_files, undeployed=undeployed, warnings=warnings
    )


def _checkouts(request: Request, chart: Chart | None) -> list[str]:
    """Return the checkouts in which the gate follows the paths of a cluster's directory, or of an app of apps."""
    selection = request.selection
    checkouts = [checkout_of(chart.path)] if chart else []
    if (
        selection.kustomizations
        or selection.charts
        or selection.declares_releases(request.manifests.documents.documents)
    ):
        checkouts += filter(None, (git_root(abspath(directory)) for directory in selection.directories))
    return checkouts


def _named_chart(options: GateOptions) -> Chart | None:
    if not options.chart:
        return None
    files = [abspath(expanduser(file)) for file in options.values_files]
    values = [entry for entry in options.values if not isinstance(entry, str)]
    arguments = [f"--set={value}" for value in options.set_values]
    name = options.release_name or RELEASE_NAME
    return Chart(abspath(expanduser(options.chart)), name, files, values, arguments, is_named=True)


def _new_namespace(manifests: ManifestInput, snapshot: Snapshot) -> list[Document]:
    """Return the Namespace of the release, unless the cluster or the manifests have it."""
    name, values = manifests.namespace, (each.value for each in manifests.documents.documents)
    known = [*snapshot.of("Namespace"), *(each for each in values if each["kind"] == "Namespace")]
    if any(namespaced_name(each)[1] == name for each in known):
        return []
    return [Document({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}}, DEFINITION, 1, None)]


def _read_configuration(options: GateOptions) -> Configuration:
    if options.state != GATED:
        if options.config:
            raise InputError([Problem("config", f"state is {options.state}", "gated")])
        return Configuration()
    directories = [*filter(isdir, map(expanduser, options.manifests.src)), *options.listed_directories]
    return read_configuration(options.config, directories)


def _read_entry_clusters(
    options: GateOptions, configuration: Configuration, collector: ProblemCollector
) -> dict[str, tuple[ClusterInput, FeatureGates]]:
    """Return the cluster of each snapshot that an entry point names, with the rules of its version."""

    def read(file: str) -> tuple[ClusterInput, FeatureGates]:
        cluster = read_cluster(options.cluster._replace(snapshot=[file]))
        version = options.manifests.kubernetes_version or known_version(cluster.snapshot.version)[0]
        return cluster, parse_feature_gates(version, options.manifests.feature_gates)

    clusters = {}
    for file in configuration.snapshots:
        if cluster := collector.collect(partial(read, file), None):
            clusters[file] = cluster
    return clusters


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
        "drain": bool(options.drain),
        "rollout": schedule.rollout,
        "scheduler_config": source.scheduler_config is not None,
        "scores": schedule.scores,
        "snapshot_complete": source.snapshot_complete,
        "survive": schedule.survive is not None,
    }
    expected = "snapshot, cluster_objects, or access to a live cluster"
    collector.problems += (Problem(name, "requires a cluster", expected) for name in is_set if is_set[name])
    return None


def _read_manifests(
    options: GateOptions,
    cluster: ClusterInput | None,
    selection: Selection,
    budget: Budget,
    configuration: Configuration,
) -> _Manifests:
    """To apply them, all files must be the manifests of one release."""
    if unrendered := list(unrendered_problems(options, selection)):
        raise InputError(unrendered)
    source = options.manifests
    if cluster and not source.kubernetes_version:
        source = source._replace(kubernetes_version=known_version(cluster.snapshot.version)[0])
        if cluster.live:  # Its version is still unknown, so only report the feature gates that no version accepts.
            source = source._replace(feature_gates=dict(filter(_is_never_valid, (source.feature_gates or {}).items())))
    parts = [*(items(source.definition) or [source.definition]), *(template.content for template in source.templates)]
    budget.count_input(DEFINITION, sum(len(part) for part in parts if isinstance(part, (str, bytes))))

    excluded: list[str] = []

    def select(files: list[str]) -> list[str]:
        excluded.extend(filter(Selection((), (), configuration.exclude).is_excluded, files))
        files = selection.without_charts(files) if options.state == GATED else selection.without_excluded(files)
        budget.count_files([*files, *selection.chart_files])
        return files

    manifests = source.read(lambda _value: True, options.processes, select, keeps_duplicates=options.state == GATED)
    if options.state == GATED:
        manifests = manifests._replace(documents=selection.manifests(manifests.documents))
        documents = manifests.documents.documents
        needs_programs = options.chart or selection.charts or selection.kustomizations or configuration.entry_points
        needs_programs = needs_programs or selection.helmfiles
        if needs_programs or selection.declares_releases(documents) or has_alternatives(selection.found(documents)):
            return _Manifests(manifests, True, excluded)
    found = find_kustomizations(manifests.documents)
    if found and options.kustomize:
        manifests = manifests._replace(documents=build(manifests.documents, found))
    problems = list(_unrendered_charts(source.src, manifests.documents))
    if found and not options.kustomize:
        problems += (Problem(str(each.file), "the kustomization is not built", HOW_TO_BUILD) for each in found)
    # An empty input usually means that an earlier step of the pipeline has failed.
    elif not (manifests.documents.documents or manifests.documents.unreadable or options.needs_no_manifests):
        option = "src" if source.definition is None else "definition"
        problems.append(Problem("template" if source.templates else option, "no object", "at least one manifest"))
    if problems:
        raise InputError(problems)
    return _Manifests(manifests, False, excluded)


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
        if file.name == CHART_FILE and not any(map(file.is_relative_to, reported)):
            reported.append(file.parent)
            places = (f"src[{index}]" for index, path in enumerate(src) if file.is_relative_to(expanduser(path)))
            found = f"{file.parent} is an unrendered Helm chart ({file.name})"
            yield Problem(next(places, "src"), found, "manifests; install a chart with Helm or kube_addons")


def _input_files(options: GateOptions, loaded: Documents) -> Iterator[str]:
    yield from (document.file for document in loaded.documents)
    yield from (str(entry["file"]) for entry in loaded.unreadable)
    yield from (each for each in (options.policy, options.cluster.scheduler_config) if isinstance(each, str))
    yield from options.cluster.snapshot
    yield from options.crds
    yield from options.values_files
    yield from options.template_files
