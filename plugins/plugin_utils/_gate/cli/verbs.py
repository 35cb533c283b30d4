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
from itertools import chain
from typing import TYPE_CHECKING, NamedTuple
from urllib.parse import quote

from ....module_utils._base.errors import InputError, Problem
from ....module_utils._base.text import plural
from ....module_utils._input.snapshot import ClusterInput, ClusterOptions, read_cluster
from ....module_utils._kube.api.objects import Object, fields_at
from ....module_utils._kube.api.versions import FeatureGates, known_version, parse_feature_gates
from ....module_utils._kube.scheduling.cluster.snapshot import Snapshot, namespaced_name
from ....module_utils._kube_api.access import ClusterAccess
from ....module_utils._kube_api.api_reader import ApiReader, ListForbiddenError, StatusError, Unread, as_lists
from ....module_utils._kube_api.snapshot_writer import write_pages
from ....module_utils._kube_api.usage_reader import event_pages, kubelet_stats, usage_pages
from ..why.answers import Answer, as_json, as_text
from ..why.audit import audit
from ..why.links.certificates import NodeAddresses
from ..why.logs import with_logs
from ..why.records import Records
from ..why.state import ClusterState
from ..why.targets import explain
from .arguments import parse_verb
from .gaps import file_gaps, live_gaps

if TYPE_CHECKING:
    from ....module_utils._kube_api.client import Client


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
    answer = _why_in_files(flags, target) if flags.snapshot else _why_in_cluster(flags, target)
    width = shutil.get_terminal_size((100, 0)).columns
    text = as_json(answer) if flags.output == "json" else as_text(answer, width, flags.verbose)
    return Output(text, has_problems=answer.has_problems)


def _connect(flags: Namespace) -> tuple[Client, ApiReader, str]:
    """Return the client, its reader, and the default namespace of the context."""
    from ....module_utils._kube_api.kube_api import connect, kubectl_access

    with connect(kubectl_access(flags.kubeconfig, flags.context)) as client:
        return client, ApiReader(client.get), client.context.namespace or "default"


def _why_in_files(flags: Namespace, target: str) -> Answer:
    cluster = _read_options(flags, None)
    snapshot, warnings = cluster.snapshot, list[str]()
    if snapshot.of("Node") and not snapshot.is_complete("Pod"):  # No answer would mean anything.
        raise InputError([Problem("snapshot", "no pods", "nodes and pods, as kubectl gate snapshot saves them")])
    state = ClusterState(snapshot, _gates(snapshot.version, warnings), cluster.profiles)
    answer = _answer(state, flags, target, "default")
    return answer._replace(not_read=[*answer.not_read, *file_gaps(snapshot, answer), *warnings])


def _why_in_cluster(flags: Namespace, target: str) -> Answer:
    client, reader, default = _connect(flags)
    profiles, unread, warnings = _read_options(flags, client).profiles, Unread(), list[str]()
    now = partial(datetime.now, timezone.utc)
    try:
        lists = as_lists(chain(reader.snapshot_pages(unread, True), usage_pages(reader, unread, True)))
    except ListForbiddenError as error:
        namespace = flags.namespace or default
        unread = {"Node": f"{error.problems[0].found}, so there are no plans, and only this namespace counts"}
        snapshot = _namespace_snapshot(reader, namespace, unread, error)
        state = Records(snapshot, _gates("", warnings), now(), _kubectl(flags), namespace)
    else:
        version = reader.version()
        state = ClusterState(
            Snapshot(lists, version=version),
            _gates(version, warnings),
            profiles,
            kubectl=_kubectl(flags),
            read_kubelet=cache(partial(kubelet_stats, reader, warnings=warnings)),
            now=now(),
        )
    node_addresses = None if flags.no_handshakes else partial(_node_addresses, reader)
    answer = _answer(state, flags, target, default, node_addresses)
    if not flags.no_logs:
        answer = with_logs(answer, client.get_text, StatusError)
    return answer._replace(not_read=[*live_gaps(unread, answer), *answer.not_read, *warnings])


def _node_addresses(reader: ApiReader, pod: Object) -> list[str]:
    """Read the Pod again, because a snapshot has no addresses. The gate's role may list pods, but not get one."""
    namespace, name = namespaced_name(pod)
    pages = reader.pages(
        f"/api/v1/namespaces/{quote(namespace, safe='')}/pods", {"fieldSelector": f"metadata.name={name}"}
    )
    try:
        return [str(ip) for each in chain(*pages) for _path, ip in fields_at(each, "", "status.hostIPs[].ip")]
    except (StatusError, InputError):
        return []  # The answer then names the certificates under "Not checked".


def _read_options(flags: Namespace, client: Client | None) -> ClusterInput:
    access = ClusterAccess({}, client)
    cluster = read_cluster(
        ClusterOptions(flags.snapshot or (), (), False, flags.scheduler_config, bool(client), access)
    )
    if files := cluster.unreadable:
        raise InputError([Problem(f"snapshot: {file['file']}", file["message"], "cluster objects") for file in files])
    return cluster


def _namespace_snapshot(reader: ApiReader, namespace: str, unread: Unread, forbidden: ListForbiddenError) -> Snapshot:
    """Raise `forbidden`, the error for the whole cluster, if the user may not even list the pods of the namespace."""
    pages = chain(reader.namespace_pages(namespace, unread), event_pages(reader, unread, True, namespace))
    try:
        return Snapshot(as_lists(pages))
    except ListForbiddenError:
        raise forbidden from None


def _answer(
    state: Records, flags: Namespace, target: str, default_namespace: str, node_addresses: NodeAddresses | None = None
) -> Answer:
    if target:
        namespace = "" if flags.all_namespaces else flags.namespace or default_namespace
        return explain(state, target, namespace, flags.verbose, node_addresses)
    return audit(state, state.namespace or flags.namespace or "")


def _kubectl(flags: Namespace) -> list[str]:
    options = {"kubeconfig": flags.kubeconfig, "context": flags.context}
    return ["kubectl", *(f"--{name}={value}" for name, value in options.items() if value)]


def _gates(version: str, warnings: list[str]) -> FeatureGates:
    known, unknown = known_version(version)
    warnings += unknown
    return parse_feature_gates(known, None)


def _snapshot(flags: Namespace) -> Output:
    """A file is replaced only when it is complete, and only its owner may read it."""
    client, reader, _namespace = _connect(flags)
    time = datetime.now(timezone.utc).isoformat(timespec="seconds")
    if flags.file == "-":
        summary = write_pages(reader, sys.stdout.buffer, time, flags.with_messages, client.context.name)
        sys.stdout.buffer.flush()
        return Output("", summary.warnings)
    directory = os.path.dirname(flags.file) or "."
    if not os.path.isdir(directory) or (os.path.exists(flags.file) and not os.path.isfile(flags.file)):
        raise InputError([Problem("snapshot", f"cannot write {flags.file}", "a file in an existing directory")])
    with tempfile.TemporaryDirectory(prefix=".snapshot-", dir=directory) as temporary:
        with tempfile.NamedTemporaryFile(dir=temporary, delete=False) as file:
            summary = write_pages(reader, file, time, flags.with_messages, client.context.name)
        os.replace(file.name, flags.file)
    nodes, pods = plural(summary.counts["Node"], "node"), plural(summary.counts["Pod"], "pod")
    return Output(f"Saved {nodes} and {pods} of Kubernetes {summary.version}.\n", summary.warnings)
