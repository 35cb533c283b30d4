# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The options that describe the target cluster: a snapshot or a live cluster, and its scheduler configuration."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from typing import Any, NamedTuple, Optional

from .._base.errors import InputError, Problem, ProblemCollector
from .._base.stored import check_version
from .._kube.api.documents import Document, Documents
from .._kube.api.snapshot_fields import API_VERSION, KIND
from .._kube.scheduling.cluster.snapshot import Snapshot
from .._kube.scheduling.framework import Profile
from .._kube_api.access import ACCESS_ARGUMENT_SPEC, ClusterAccess, with_variables
from .manifests import load_interned

SNAPSHOT_ARGUMENT_SPEC: dict[str, dict[str, Any]] = {
    "snapshot": {"type": "list", "elements": "path", "default": []},
    "cluster_objects": {"type": "list", "elements": "dict", "default": []},
    "snapshot_complete": {"type": "bool", "default": False},
    "scheduler_config": {"type": "raw"},
    "live": {"type": "bool"},
    **ACCESS_ARGUMENT_SPEC,
}
SNAPSHOT_REQUIRED_ONE_OF = [("snapshot", "cluster_objects", "live", "kubeconfig", "context", "host")]


class ClusterOptions(NamedTuple):
    """The values of `SNAPSHOT_ARGUMENT_SPEC`."""

    snapshot: Sequence[str]
    cluster_objects: Sequence[Mapping[str, Any]]
    snapshot_complete: bool
    scheduler_config: Any
    live: bool
    access: ClusterAccess

    @classmethod
    def from_params(cls, params: Mapping[str, Any], live_by_default: bool = False) -> ClusterOptions:
        files, objects, live = params["snapshot"], params["cluster_objects"], params["live"]
        access = ClusterAccess.from_params(params)
        if live is None:
            live = not (files or objects) and (access.is_set or live_by_default)
        return cls(files, objects, params["snapshot_complete"], params["scheduler_config"], live, access)


class ClusterInput(NamedTuple):
    """The target cluster. If it is `live`, its snapshot is empty until `fetch_live` reads it."""

    snapshot: Snapshot
    profiles: Optional[dict[str, Profile]]
    unreadable: list[dict[str, Any]]
    warnings: list[str]
    live: bool
    access: ClusterAccess
    scheduler_config: Optional[Mapping[str, Any]] = None  # the source of `profiles`


def read_cluster(options: ClusterOptions) -> ClusterInput:
    """Read the options and their files without contacting a cluster. Raise one InputError with all problems."""
    collector = ProblemCollector()
    config = collector.collect(lambda: _read_config(options.scheduler_config), None)
    profiles = None if config is None else collector.collect(lambda: _parse_profiles(config), None)
    files = collector.collect(lambda: _load(options.snapshot, "snapshot"), Documents([], [], {}))
    offline = " and ".join(name for name in ("snapshot", "cluster_objects") if getattr(options, name))
    if options.live and offline:
        collector.problems.append(Problem("live", f"true together with {offline}", "a live cluster or a snapshot"))
    elif options.live:
        from .._kube_api.transport import check_access

        given, client = options.access
        collector.collect(lambda: check_access(client.options if client else with_variables(given)), None)
    objects = [*(document.value for document in files.documents), *options.cluster_objects]
    for header in (each for each in objects if each.get("kind") == KIND):
        check_version("snapshot", header.get("apiVersion", API_VERSION), [API_VERSION])
    collector.problems += _cut_short((f"snapshot: {each.file}", each.value) for each in files.documents)
    collector.problems += _cut_short(("cluster_objects", each) for each in options.cluster_objects)
    snapshot = Snapshot(objects, complete=options.snapshot_complete)
    if not snapshot.of("Node"):  # probably because of the unreadable files
        for entry in files.unreadable:
            place = f"snapshot: {entry['file']}" + ("" if entry["line"] is None else f":{entry['line']}")
            collector.problems.append(Problem(place, entry["message"], "cluster objects, including the nodes"))
    collector.raise_if_any()
    return ClusterInput(snapshot, profiles, files.unreadable, [], options.live, options.access, config)


def _cut_short(objects: Iterable[tuple[str, Mapping[str, Any]]]) -> list[Problem]:
    """Return a problem for each place whose objects have the opening of a snapshot, but not its header."""
    unfinished: Counter[str] = Counter()
    for place, value in objects:
        if value.get("kind") == KIND:
            unfinished[place] += 1 if value.get("opening") else -1
    found, expected = "the snapshot was cut short", "all output of kubectl gate snapshot; save it again"
    return [Problem(place, found, expected) for place, count in unfinished.items() if count > 0]


def fetch_live(cluster: ClusterInput, warns_of_forbidden: bool = True) -> ClusterInput:
    """Return a live cluster with its current objects, and any other cluster unchanged."""
    if not cluster.live:
        return cluster
    from .._kube_api.kube_api import live_objects

    lists, warnings, version, forbidden = live_objects(cluster.access)
    snapshot = Snapshot(lists, cluster.snapshot.complete, version)
    snapshot.forbidden = frozenset(forbidden)
    warnings = [each for each in warnings if warns_of_forbidden or each not in forbidden.values()]
    return cluster._replace(snapshot=snapshot, warnings=warnings)


def read_crds(paths: Sequence[str]) -> list[Document]:
    """Return the CRDs in the files of the option `crds`. Raise InputError if a path has none."""
    crds, problems = [], []
    for path in paths:
        documents, unreadable, _skipped = _load([path], "crds")
        found = [each for each in documents if each.value.get("kind") == "CustomResourceDefinition"]
        if not found:
            cause = "".join(f" ({entry['file']}: {entry['message']})" for entry in unreadable[:1])
            problems.append(Problem("crds", f"{path} has no CRD{cause}", "CustomResourceDefinitions"))
        crds += found
    if problems:
        raise InputError(problems)
    return crds


def _load(paths: Sequence[str], option: str) -> Documents:
    """Load files, and report wrong paths under the name of the option."""
    try:
        return load_interned(paths)
    except InputError as error:
        problems = [problem._replace(place=problem.place.replace("src", option, 1)) for problem in error.problems]
        raise InputError(problems) from None


def _read_config(config: Any) -> Optional[Mapping[str, Any]]:
    if config is None:
        return None
    if isinstance(config, str):
        documents, unreadable, _skipped = _load([config], "scheduler_config")
        problems = [Problem(f"{entry['file']}:{entry['line']}", entry["message"], "a mapping") for entry in unreadable]
        if len(documents) != 1 and not problems:
            problems = [Problem("scheduler_config", f"{len(documents)} documents", "one KubeSchedulerConfiguration")]
        if problems:
            raise InputError(problems)
        config = {"apiVersion": "", **documents[0].value}  # Only a mapping may leave it out.
    if not isinstance(config, Mapping):
        raise InputError([Problem("scheduler_config", f"a {type(config).__name__}", "a mapping or the path of a file")])
    return config


def _parse_profiles(config: Mapping[str, Any]) -> dict[str, Profile]:
    from .._kube.scheduling.profiles import parse_profiles

    return parse_profiles(config)
