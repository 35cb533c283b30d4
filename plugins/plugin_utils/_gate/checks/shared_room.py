# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The releases that one root deploys to one cluster share its nodes and quotas, so their pods are placed together."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Callable, Mapping, Sequence
from typing import NamedTuple

from ....module_utils._base.errors import InputError
from ....module_utils._kube.api.documents import Document, Documents
from ....module_utils._kube.api.findings import Finding, Subject, sort_findings
from ....module_utils._kube.api.scopes import CLUSTER_SCOPED
from ....module_utils._kube.api.stored_object import KeptField
from ....module_utils._kube.api.workloads import WorkloadKey
from ....module_utils._kube.results.gate import CheckedAlone, GateResult
from ....module_utils._kube.scheduling.cluster.snapshot import in_namespace
from ..policy.model import NEEDS_NEW_NODE, SEPARATES, WAITS_FOR_JOB
from ..releases.files import identity
from ..releases.model import DEFAULT_VALUES, PARENT_NOT_BUILT, UNUSED, Build, Chart
from ..request.findings import LACK_OF_ROOM
from ..request.request import Request, as_one_release
from .stored_objects import as_stored

# The rules whose findings depend on the other pods of the cluster.
_OF_ROOM = frozenset([*LACK_OF_ROOM, NEEDS_NEW_NODE, "preempts", "quota-exceeded", "rollout-exceeds-quota"]).union(
    [SEPARATES, WAITS_FOR_JOB, "affinity-selects-nothing", "claim-of-one-node", "claim-shared", "host-port-conflict"]
)
_WITHOUT_EFFECT = ("ClusterRole", "ClusterRoleBinding", "CustomResourceDefinition", "Role", "RoleBinding")
_WITH_PODS = ("CronJob", "DaemonSet", "Deployment", "Pod", "StatefulSet")


class SharedRoom(NamedTuple):
    """The `result` of a group of releases as one, and the index of the release that has each object."""

    result: GateResult
    owners: Mapping[WorkloadKey, int]
    first: int  # It gets the findings about the cluster.

    def for_release(self, index: int, alone: GateResult) -> GateResult:
        """Return the result of one release with the group's placements and findings about room."""
        joint = self.result
        findings = [each for each in alone.findings if not (_is_of_room(each) and self._covers(each.object))]
        findings += (each for each in joint.findings if self.owners.get(_key(each.object), self.first) == index)
        reports = {(each.template.key, each.template.path): each for each in joint.workloads}
        return alone._replace(
            findings=sort_findings(findings),
            workloads=[reports.get((each.template.key, each.template.path), each) for each in alone.workloads],
            rollouts=[each for each in joint.rollouts if self.owners.get(each.template.key) == index],
            survival=joint.survival if index == self.first else [],
        )

    def _covers(self, subject: Subject) -> bool:
        return subject.kind == "Node" or _key(subject) in self.owners


def groups_of(builds: Sequence[Build]) -> list[list[int]]:
    """Return the indexes of the releases that are known to go to the same cluster, if there are several.

    Two releases with the same workload are alternatives. Those whose values are in doubt come last, so that they take
    no room from the others.
    """
    roots = {build.release.environment for build in builds if build.release.is_declared}
    groups = defaultdict(list)
    for index, build in enumerate(builds):
        release = build.release
        is_deployed = release.environment in roots and release.guess not in (DEFAULT_VALUES, PARENT_NOT_BUILT, UNUSED)
        if is_deployed and build.documents.documents:
            groups[release.environment, release.destination, release.snapshot].append(index)
    found = []
    for members in groups.values():
        own = {index: _workloads(builds[index]) for index in members}
        counts = Counter(key for keys in own.values() for key in keys)
        unique = [index for index in members if all(counts[key] == 1 for key in own[index])]
        if len(unique) > 1:
            found.append(sorted(unique, key=lambda index: _is_in_doubt(builds[index])))
    return found


def check_together(
    base: Request, singles: Mapping[int, Request], check: Callable[[Request], GateResult]
) -> SharedRoom | None:
    """Check the releases as one, on the cluster of `base`. Return None if they are too large for that."""
    documents: dict[WorkloadKey, Document] = {}
    owners = {}
    kept: dict[WorkloadKey, Sequence[KeptField]] = {}
    for index, single in singles.items():
        stored = as_stored(single)  # Each release has its own tool.
        kept.update(stored.kept or {})
        for document in stored.manifests.documents.documents:
            value = document.value
            if value["kind"] not in _WITHOUT_EFFECT:
                value = value if value["kind"] in CLUSTER_SCOPED else in_namespace(value, stored.manifests.namespace)
                documents[identity(value)], owners[identity(value)] = document._replace(value=value), index
    request = base._replace(
        options=base.options._replace(apply_method=None, create_namespace=False, infers_namespace=False),
        manifests=base.manifests._replace(documents=Documents(list(documents.values()), [], {})),
        builds=(),
        is_built=True,
        is_substituted=any(single.is_substituted for single in singles.values()),
        kept=kept,
    )
    try:
        result = check(as_one_release(request))
    except InputError:
        return None
    return SharedRoom(result._replace(findings=list(filter(_is_of_room, result.findings))), owners, min(singles))


def checked_alone(builds: Sequence[Build], results: Sequence[GateResult], rooms: Mapping[int, int]) -> CheckedAlone:
    """Count what has placed pods on the same nodes without knowing of each other. `rooms` has each member's group."""
    by_snapshot: dict[str, Counter[int]] = defaultdict(Counter)
    for index, result in enumerate(results):
        if any(workload.placements for workload in result.workloads):
            by_snapshot[builds[index].release.snapshot][rooms.get(index, index)] += 1
    sizes = [size for rivals in by_snapshot.values() if len(rivals) > 1 for size in rivals.values()]
    return CheckedAlone(sizes.count(1), len(sizes) - sizes.count(1))


def _is_of_room(finding: Finding) -> bool:
    return finding.rule in _OF_ROOM or bool(finding.pending)


def _key(subject: Subject) -> WorkloadKey:
    return subject.kind, subject.namespace, subject.name


def _workloads(build: Build) -> set[WorkloadKey]:
    values = (document.value for document in build.documents.documents)
    return {identity(value, build.release.namespace) for value in values if value["kind"] in _WITH_PODS}


def _is_in_doubt(build: Build) -> bool:
    source = build.release.source
    return bool(build.release.doubt or (isinstance(source, Chart) and source.lacks))
