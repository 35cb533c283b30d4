# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The verbs `kubectl gate why` and `kubectl gate snapshot`. Both only read a cluster."""

from __future__ import annotations

import os
import shutil
import sys
import tempfile
from argparse import Namespace
from collections.abc import Sequence
from datetime import datetime, timezone
from functools import cache, partial
from typing import NamedTuple
from urllib.parse import quote

from ....module_utils._base.errors import InputError, Problem
from ....module_utils._base.text import plural
from ....module_utils._input.snapshot import ClusterOptions, read_cluster
from ....module_utils._kube.api.snapshot_messages import EVENT
from ....module_utils._kube.api.versions import FeatureGates, known_version, parse_feature_gates
from ....module_utils._kube.api.workloads import WORKLOADS
from ....module_utils._kube.scheduling.cluster.snapshot import Snapshot, namespaced_name
from ....module_utils._kube_api.access import ClusterAccess
from ....module_utils._kube_api.api_reader import ApiReader, ListForbiddenError
from ....module_utils._kube_api.snapshot_writer import write_pages
from ....module_utils._kube_api.usage_reader import POD_METRICS, event_pages, kubelet_stats, usage_pages
from ..why.answers import Answer, as_json, as_text
from ..why.audit import audit
from ..why.records import Records
from ..why.state import ClusterState
from ..why.targets import explain, explain_statuses
from .arguments import parse_verb

_NEEDED_KINDS = {"PodDisruptionBudget": "PodDisruptionBudgets", POD_METRICS: "memory usage"}


class Output(NamedTuple):
    """What a verb prints on standard output, its warnings, and whether it has found a problem."""

    text: str
    warnings: Sequence[str] = ()
    has_problems: bool = False


def run_verb(verb: str, argv: Sequence[str]) -> Output:
    """Run `why` or `snapshot`. Raise InputError or OSError if that is impossible, and SystemExit for invalid flags."""
    flags = parse_verb(verb, argv)
    if verb == "snapshot":
        return _snapshot(flags)
    target = "/".join(flags.target)
    if target and "/" not in target:  # An error would take a bare name such as `report` for a flag.
        target = f"pod/{target}"
    answer = _why(flags, target)
    width = shutil.get_terminal_size((100, 0)).columns
    text = as_json(answer) if flags.output == "json" else as_text(answer, width, flags.verbose)
    return Output(text, has_problems=answer.has_problems)


def _connect(flags: Namespace) -> tuple[ApiReader, str]:
    """Return the reader and the default namespace of the context."""
    from .connection import Connection, StatusError
    from .kubeconfig import read_context

    context = read_context(flags.kubeconfig, flags.context)
    return ApiReader(Connection(context).get, StatusError), context.namespace or "default"


def _why(flags: Namespace, target: str) -> Answer:
    reader, default = (None, "default") if flags.snapshot else _connect(flags)
    access = ClusterAccess({}, reader)
    cluster = read_cluster(
        ClusterOptions(flags.snapshot or (), (), False, flags.scheduler_config, bool(reader), access)
    )
    if cluster.unreadable:
        files = cluster.unreadable
        raise InputError([Problem(f"snapshot: {file['file']}", file["message"], "cluster objects") for file in files])
    if reader is None:
        snapshot = cluster.snapshot
        if snapshot.of("Node") and not snapshot.is_complete("Pod"):  # No answer would mean anything.
            raise InputError([Problem("snapshot", "no pods", "nodes and pods, as kubectl gate snapshot saves them")])
        not_read: list[str] = []
        state = ClusterState(snapshot, _gates(snapshot.version, not_read), cluster.profiles)
    else:
        try:
            lists, not_read, version = reader.live_objects(with_messages=True)
        except ListForbiddenError as error:
            return _only_statuses(reader, target, flags.namespace or default, _kubectl(flags), error)
        for _version, kind, page in usage_pages(reader, not_read, with_messages=True):
            lists.append({"kind": f"{kind}List", "items": page})
        state = ClusterState(
            Snapshot(lists, version=version),
            _gates(version, not_read),
            cluster.profiles,
            kubectl=_kubectl(flags),
            read_kubelet=cache(partial(kubelet_stats, reader, warnings=not_read)),
            now=datetime.now(timezone.utc),
        )
    if target:
        answer = explain(state, target, "" if flags.all_namespaces else flags.namespace or default, flags.verbose)
    else:
        _check_namespace(state.snapshot, flags.namespace)
        answer = audit(state, flags.namespace or "")
    if reader is None:
        not_read[:0] = _gaps(state.snapshot, is_audit=not target, has_problems=answer.has_problems)
    return answer._replace(not_read=_merged(not_read))


def _kubectl(flags: Namespace) -> list[str]:
    options = {"kubeconfig": flags.kubeconfig, "context": flags.context}
    return ["kubectl", *(f"--{name}={value}" for name, value in options.items() if value)]


def _gaps(snapshot: Snapshot, is_audit: bool, has_problems: bool) -> list[str]:
    """Return what a file lacks. An export of kubectl has the messages of its objects, but often no events."""
    lacking = [name for kind, name in _NEEDED_KINDS.items() if not snapshot.is_complete(kind)]
    if is_audit and not any(map(snapshot.is_complete, ("DaemonSet", "Deployment", "StatefulSet"))):
        lacking.insert(0, "workloads")
    if has_problems and snapshot.header and not snapshot.header.get("messages"):
        lacking.append("messages (save it with --with-messages)")
    elif has_problems and not snapshot.header and not snapshot.is_complete(EVENT):
        lacking.append("events")
    return [f"the snapshot has no {' or '.join(lacking)}"] if lacking else []


def _check_namespace(snapshot: Snapshot, name: str | None) -> None:
    """Otherwise a typing error would look like a healthy namespace."""
    if not name or name in snapshot.by_name("Namespace"):
        return
    if not any(namespaced_name(document)[0] == name for kind in WORKLOADS for document in snapshot.of(kind)):
        found = (
            "the cluster has no namespace" if snapshot.is_complete("Namespace") else "no workload is in the namespace"
        )
        raise InputError([Problem("-n", f"{found} {name}", "an existing one")])


def _only_statuses(
    reader: ApiReader, target: str, namespace: str, kubectl: Sequence[str], forbidden: ListForbiddenError
) -> Answer:
    try:
        pages = reader.pages(f"/api/v1/namespaces/{quote(namespace, safe='')}/pods", {})
        pods = [{"kind": "Pod", **pod} for page in pages for pod in page]
    except reader.error:
        raise forbidden from None
    not_read = [f"{forbidden.problems[0].found}, so there are no plans, and only this namespace counts"]
    events = [event for page in event_pages(reader, not_read, True, namespace) for event in page]
    records = Records(events, datetime.now(timezone.utc), kubectl)
    return explain_statuses(pods, records, target, namespace, _gates("", []))._replace(not_read=not_read)


def _gates(version: str, warnings: list[str]) -> FeatureGates:
    known, unknown = known_version(version)
    warnings += unknown
    return parse_feature_gates(known, None)


def _merged(warnings: Sequence[str]) -> list[str]:
    """A narrow role may lack dozens of kinds. Name them in one phrase."""
    prefix, suffix = "cannot list ", ": 403 Forbidden"
    forbidden = [warning for warning in warnings if warning.startswith(prefix) and suffix in warning]
    names = ", ".join(warning.removeprefix(prefix).partition(suffix)[0] for warning in forbidden)
    others = [warning for warning in warnings if warning not in forbidden]
    return [prefix + names + suffix, *others] if names else others


def _snapshot(flags: Namespace) -> Output:
    """A file is replaced only when it is complete, and only its owner may read it."""
    reader, _namespace = _connect(flags)
    time = datetime.now(timezone.utc).isoformat(timespec="seconds")
    if flags.file == "-":
        summary = write_pages(reader, sys.stdout.buffer, time, flags.with_messages)
        sys.stdout.buffer.flush()
        return Output("", summary.warnings)
    directory = os.path.dirname(flags.file) or "."
    if not os.path.isdir(directory) or (os.path.exists(flags.file) and not os.path.isfile(flags.file)):
        raise InputError([Problem("snapshot", f"cannot write {flags.file}", "a file in an existing directory")])
    with tempfile.TemporaryDirectory(prefix=".snapshot-", dir=directory) as temporary:
        with tempfile.NamedTemporaryFile(dir=temporary, delete=False) as file:
            summary = write_pages(reader, file, time, flags.with_messages)
        os.replace(file.name, flags.file)
    nodes, pods = plural(summary.counts["Node"], "node"), plural(summary.counts["Pod"], "pod")
    return Output(f"Saved {nodes} and {pods} of Kubernetes {summary.version}.\n", summary.warnings)
