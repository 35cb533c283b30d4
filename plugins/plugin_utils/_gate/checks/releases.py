# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check each release of a repository, and merge the results."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import chain
from typing import Any

from ....module_utils._input.processes import parallel_map
from ....module_utils._kube.api.apply_methods import FLUX_HELM
from ....module_utils._kube.api.documents import Document, Documents
from ....module_utils._kube.api.findings import NOTE, Finding, Subject, sort_findings
from ....module_utils._kube.api.objects import Object, field_at, mappings
from ....module_utils._kube.api.scopes import CLUSTER_SCOPED
from ....module_utils._kube.lint.support.admission import POLICY
from ....module_utils._kube.results.gate import GateResult, ReleaseResult
from ....module_utils._kube.scheduling.cluster.snapshot import Snapshot
from ....module_utils._kube.validation.custom.catalog import CRD
from ..policy.model import DROPPED, NOT_BUILT, NOT_CHECKED
from ..releases.files import identity, is_manifest
from ..releases.model import Build, Files, Kustomization
from ..releases.places import Places
from ..releases.repository import Repository
from ..releases.values import Values, ValuesOfBuilds
from ..request.build_errors import short_error
from ..request.helm_output import document_key
from ..request.request import Request, as_one_release
from .chart_values import with_value
from .guesses import Check, without_absences, without_guesses
from .proposals import proposal_for
from .providers import Providers
from .references import References
from .shared_room import SharedRoom, check_together, checked_alone, groups_of
from .undeployed import undeployed_findings
from .unread_values import unread_findings

OBJECTS_PER_PROCESS = 100  # Fewer do not pay for the fork.


def check_releases(request: Request, repository: Repository, check: Check, check_locally: Check) -> GateResult:
    """Return one result with the findings of all releases. Each finding names its release.

    `check_locally` sends no dry run.
    """
    builds = request.builds
    providers = Providers(builds, has_cluster=bool(request.cluster or request.clusters))
    uses_flux = any(".fluxcd.io/" in build.release.subject.api_version for build in builds)
    local_policies = _local_policies(builds, request.snapshot)
    undeployed = undeployed_findings(request, repository)
    references = References(builds, repository, request.snapshot)
    all_values = ValuesOfBuilds(repository)
    sizes = [len(build.documents.documents) for build in builds]
    processes = min(request.options.processes, sum(sizes) // OBJECTS_PER_PROCESS)

    def check_group(members: Sequence[int]) -> SharedRoom | None:
        target = request.for_snapshot(builds[members[0]].release.snapshot)
        if not target.cluster:
            return None
        singles = {index: _release_request(target, builds[index], (), uses_flux) for index in members}
        provided = [value for value in providers.beside(members[0]) if value["kind"] in CLUSTER_SCOPED]
        cluster = target.cluster._replace(snapshot=_with_objects(target.snapshot, provided))
        return check_together(target._replace(cluster=cluster), singles, check_locally)

    groups = groups_of(builds) if request.cluster or request.clusters else []
    checked = zip(groups, parallel_map(check_group, groups, processes), strict=True)
    rooms = {index: room for members, room in checked if room for index in members}

    def check_objects(index: int, build: Build, failures: Sequence[Finding]) -> GateResult:
        target = request.for_snapshot(build.release.snapshot)
        single = _release_request(target, build, providers.beside(index), uses_flux)
        single = single._replace(failures=[*failures, *references.findings(build)])
        result = without_absences(check(single), build.unknown_names) if build.unknown_names else check(single)
        if index in rooms:
            result = rooms[index].for_release(index, result)
        result = result._replace(findings=without_guesses(result, build, single, check))
        if not single.is_built:
            return result
        return result._replace(findings=list(_located(result, build, repository, all_values.of(builds[index]))))

    def check_one(index: int) -> GateResult:
        build = builds[index]
        failures = [*_failures(build, repository), *undeployed.get(index, ()), *build.findings]
        if values := all_values.of(build):
            failures += unread_findings(build, values, repository)
        if local_policies[index]:
            failures.append(_local_policies_finding(local_policies[index]))
        result = check_objects(index, build, failures)
        findings = [*result.findings, *_dropped_findings(build)]
        if build.upgrade:
            findings += _new_in_upgrade(check_objects(index, _as_upgrade(build, build.upgrade), ()).findings, findings)
        result = result._replace(findings=[finding._replace(release=build.release.name) for finding in findings])
        workloads = [workload._replace(environment=build.release.environment) for workload in result.workloads]
        return result._replace(releases=[_release_result(build, result, request, repository)], workloads=workloads)

    largest_first = sorted(range(len(builds)), key=lambda index: sizes[index], reverse=True)
    results = dict(zip(largest_first, parallel_map(check_one, largest_first, processes), strict=True))
    in_order = [results[index] for index in range(len(builds))]
    alone = checked_alone(builds, in_order, {index: room.first for index, room in rooms.items()})
    return _merged(in_order)._replace(checked_alone=alone)


def _failures(build: Build, repository: Repository) -> list[Finding]:
    if not build.failure:
        return []
    return [build.failure._replace(message=short_error(build.failure.message, repository.shown))]


def _as_upgrade(build: Build, objects: Documents) -> Build:
    """An upgrade often keeps what `lookup` finds of the installation, so an empty value may be no error."""
    guess = build.release.guess or ("an upgrade in which lookup finds nothing" if build.uses_lookup else "")
    return build._replace(release=build.release._replace(guess=guess), documents=objects, upgrade=None)


def _new_in_upgrade(of_upgrade: Sequence[Finding], of_installation: Sequence[Finding]) -> list[Finding]:
    def key(finding: Finding) -> tuple[object, ...]:
        return finding.rule, finding.severity, finding.is_waived, finding.object.title, finding.field, finding.message

    known = set(map(key, of_installation))
    new = [finding for finding in of_upgrade if key(finding) not in known]
    return [finding._replace(message=f"{finding.message} (when Helm upgrades it)") for finding in new]


def _local_policies(builds: Sequence[Build], snapshot: Snapshot) -> list[list[Document]]:
    """Return for each build its admission policies that the cluster lacks, and that not every other build has, too."""
    new = [_new_policies(build, snapshot) for build in builds]
    names = [set(policies) for policies, build in zip(new, builds, strict=True) if build.documents.documents]
    everywhere = set.intersection(*names) if names else set()
    return [[policy for name, policy in policies.items() if name not in everywhere] for policies in new]


def _new_policies(build: Build, snapshot: Snapshot) -> dict[str, Document]:
    """Return by name the admission policies of a release whose validations the cluster does not have."""

    def expressions(policy: Object | None) -> list[object]:
        return [validation.get("expression") for validation in mappings(field_at(policy, "spec.validations"))]

    policies = {}
    for document in build.documents.documents:
        if document.value["kind"] == POLICY:
            name = identity(document.value)[2]
            if expressions(document.value) != expressions(snapshot.by_name(POLICY).get(name)):
                policies[name] = document
    return policies


def _local_policies_finding(policies: Sequence[Document]) -> Finding:
    """Return the note for the first policy. It has a field, because a server-side dry run settles notes without one."""
    first, *others = policies
    which = f"this policy and {len(others)} more" if others else "this policy"
    message = f"the other releases are not checked against {which}, because they may go to other clusters"
    subject = Subject.from_object(first.value, first.source)
    return Finding("admission-not-checked", NOTE, subject, message, field="spec")


def _dropped_findings(build: Build) -> Iterator[Finding]:
    """Yield a note for each resource that the output lacks, except the configurations of built-in plugins."""
    for document in build.dropped:
        if is_manifest(document.value) and document.value.get("apiVersion") != "builtin":
            subject = Subject.from_object(document.value, document.source)
            yield Finding(DROPPED, NOTE, subject, "the kustomization drops this resource, so it is not checked")


def _release_result(build: Build, result: GateResult, request: Request, repository: Repository) -> ReleaseResult:
    """Return the entry of a release. A baseline or a policy can tolerate a failed build, but it is not checked."""
    release = build.release
    is_deployed = release.is_declared or release.entry is not None
    entry = ReleaseResult(release.name, len(result.documents), environment=release.environment, is_deployed=is_deployed)
    causes = [*_failures(build, repository), *(finding for finding in result.findings if finding.rule == NOT_CHECKED)]
    if not causes:
        return entry
    cause = causes[0]
    return entry._replace(
        not_checked="it does not build" if cause.rule == NOT_BUILT else cause.message,
        fix=cause.fix,
        proposal=proposal_for(build, causes, repository),
        is_optional=request.configuration.may_stay_unchecked(release),
    )


def _release_request(request: Request, build: Build, provided: Sequence[Object], uses_flux: bool) -> Request:
    """Return the request for one release. `provided` are the objects that it can expect from the others."""
    release, options = build.release, request.options
    is_plain = isinstance(release.source, Files) and not release.is_declared
    # --server-side describes kubectl, and Helm 4 applies on the server anyway.
    options = options._replace(
        apply_method=release.apply_method or options.apply_method,
        create_namespace=release.create_namespace if release.is_declared else options.create_namespace,
        infers_namespace=options.infers_namespace and is_plain,
    )
    namespace = release.namespace or request.manifests.namespace
    cluster = request.cluster
    if cluster and provided:
        cluster = cluster._replace(snapshot=_with_objects(cluster.snapshot, provided))
    crds = [Document(value, "", 1, None) for value in provided if value["kind"] == CRD]
    return as_one_release(
        request._replace(
            options=options,
            manifests=request.manifests._replace(documents=build.documents, namespace=namespace),
            cluster=cluster,
            builds=(),
            crds=[*crds, *request.crds],
            is_built=not isinstance(release.source, Files) or release.source.jsonnet is not None,
            is_substituted=_is_substituted(build, uses_flux),
        )
    )


def _is_substituted(build: Build, uses_flux: bool) -> bool:
    """Return whether Flux replaces the variables that are left in the objects."""
    release = build.release
    if isinstance(release.source, Kustomization) and release.source.variables is not None:
        return True
    return release.apply_method == FLUX_HELM or (uses_flux and not release.is_declared)


def _with_objects(snapshot: Snapshot, objects: Sequence[Object]) -> Snapshot:
    """Return a copy of the snapshot with those of the objects that it lacks."""
    kinds = {value["kind"] for value in objects}
    stored = {identity(value) for kind in kinds for value in snapshot.of(kind)}
    result = snapshot.copy()
    for value in objects:
        if identity(value) not in stored:
            result.add(value)
    return result


def _located(result: GateResult, build: Build, repository: Repository, values: Values | None) -> Iterator[Finding]:
    """Yield the findings with the place to edit."""
    if not result.findings:
        return
    places = Places(build, repository)
    documents = {document_key(document): document for document in result.documents}
    for finding in result.findings:
        document = documents.get(document_key(finding.object))
        if not document:
            yield finding
            continue
        located = finding._replace(source=places.of(document, finding.field, finding.message))
        yield with_value(located, document, values, repository) if values else located


def _merged(results: Sequence[GateResult]) -> GateResult:
    """Join the lists and add the counts. Everything else is taken from the first result."""
    first = results[0]
    joined: dict[str, Any] = {}
    for name, value in first._asdict().items():
        if type(value) in (list, tuple):
            joined[name] = list(chain.from_iterable(getattr(result, name) for result in results))
    joined["findings"] = sort_findings(joined["findings"])
    joined["nodes"] = sorted(set(joined["nodes"]))
    skipped_kinds: Counter[str] = Counter()
    for result in results:
        skipped_kinds.update(result.skipped_kinds)
    return first._replace(**joined, skipped_kinds=dict(sorted(skipped_kinds.items())))
