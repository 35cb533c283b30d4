# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reconcile the labels, annotations and taints of a cluster's nodes: one list, then one patch per outdated node."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from typing import NamedTuple, Optional

from .._base.errors import InputError, Problem
from .._kube.api.objects import Object, text
from .._kube.nodes.declarations import DesiredNode
from .._kube.nodes.missing import find_missing
from .._kube.nodes.ownership import Plan, apply_patch, has_record, plan_patch
from .._linux.host import Host
from .api_reader import StatusError
from .client import Client, Resource
from .kube_api import list_objects
from .session import may_have_acted
from .transport import UnreachableError

_ATTEMPTS = 10
_MAX_BACKOFF_SECONDS = 2.0
_NODES = Resource("v1", "nodes", is_namespaced=False)
_CONFLICT = 409

Rehearse = Callable[[Sequence[tuple[Object, Object]]], None]
"""Gets each node that changes, before and after its patch."""


class NodeLabelsOptions(NamedTuple):
    """The options of the module node_labels. Empty `nodes` with `absent` selects all nodes."""

    nodes: Sequence[DesiredNode]
    record_key: str
    absent: bool
    conflicts: str
    skip_unjoined: bool
    wait_seconds: int
    workers: int


class NodeResult(NamedTuple):
    """A node as it is after its plan, or would be in check mode."""

    node: Object
    plan: Plan
    changed: bool
    problem: Optional[Problem] = None

    @property
    def name(self) -> str:
        return text(self.node["metadata"].get("name"))


class NodeReconciler:
    """Reads and patches nodes."""

    def __init__(self, host: Host, client: Client, options: NodeLabelsOptions) -> None:
        self._host = host
        self._client = client
        self._options = options

    def run(self, rehearse: Optional[Rehearse] = None) -> tuple[list[NodeResult], dict[str, Problem]]:
        """Return a result for each node, and the unjoined nodes. A rejected patch does not stop the others.

        Raise InputError before the first patch if a name or a record is wrong, or if the options forbid a conflict or
        an unjoined node. `rehearse` can raise it, too.
        """
        options, desired_nodes = self._options, self._options.nodes
        timeout = 0 if options.absent or self._host.check_mode else options.wait_seconds
        nodes = self._host.poll(self._read, self._is_wait_over, timeout, interval=1)
        if options.absent:
            names = [desired.name for desired in desired_nodes] or list(nodes)
            desired_nodes = [DesiredNode(name) for name in names if has_record(nodes.get(name, {}), options.record_key)]
        missing = find_missing(desired_nodes, nodes)
        problems = [*missing.misnamed.values(), *(() if options.skip_unjoined else missing.unjoined.values())]
        joined = [desired for desired in desired_nodes if desired.name in nodes]
        for desired in joined:
            problems += self._ownership_problems(nodes[desired.name], desired)
        if problems:
            raise InputError(problems)
        if rehearse:
            planned = ((nodes[each.name], self._plan(nodes[each.name], each).patch) for each in joined)
            rehearse([(node, apply_patch(node, patch)) for node, patch in planned if patch])
        return self.reconcile_all(nodes, joined), missing.unjoined

    def reconcile_all(self, nodes: Mapping[str, Object], desired_nodes: Sequence[DesiredNode]) -> list[NodeResult]:
        with ThreadPoolExecutor(self._options.workers) as pool:
            return list(pool.map(lambda desired: self._reconcile(nodes[desired.name], desired), desired_nodes))

    def get(self, name: str) -> Object:
        return dict(self._client.get(_NODES.path(name=name), {}))

    def patch(self, name: str, body: Object) -> Object:
        """Send a patch once. It names a resourceVersion, so another attempt needs a new plan."""
        path, content_type = _NODES.path(name=name), "application/merge-patch+json"
        return dict(self._client.request("PATCH", path, {}, body, content_type, repeats=False).value)

    def _read(self) -> dict[str, Object]:
        """Return the only desired node if it exists, or else all nodes."""
        if len(self._options.nodes) == 1:
            name = self._options.nodes[0].name
            if node := self._client.find(_NODES.path(name=name)):
                return {name: node}
        return {node["metadata"]["name"]: node for node in list_objects(self._client, "v1", "Node")}

    def _is_wait_over(self, nodes: Mapping[str, Object]) -> bool:
        missing = find_missing(self._options.nodes, nodes)
        return bool(missing.misnamed) or not missing.unjoined

    def _plan(self, node: Object, desired: DesiredNode) -> Plan:
        return plan_patch(node, desired.declaration, self._options.record_key, take=self._options.conflicts == "take")

    def _ownership_problems(self, node: Object, desired: DesiredNode) -> list[Problem]:
        try:
            plan = self._plan(node, desired)
        except InputError as error:
            return list(error.problems)
        problems, mode = [], self._options.conflicts
        for conflict in plan.conflicts:
            if mode == "fail" or (mode == "fail_if_different" and conflict.found != conflict.wanted):
                place = f"node {desired.name}: {conflict.kind} {conflict.key}"
                state = f"managed by {conflict.owner}" if conflict.owner else "unmanaged"
                way = (
                    "one owner for the key" if conflict.owner else "conflicts: take (playbooks: node_labels_conflicts)"
                )
                expected = f'the declared "{conflict.wanted}", managed by this owner; that needs {way}'
                problems.append(Problem(place, f'"{conflict.found}" is {state}', expected))
        return problems

    def _reconcile(self, node: Object, desired: DesiredNode) -> NodeResult:
        first_plan = plan = self._plan(node, desired)
        if plan.patch is None or self._host.check_mode:
            return NodeResult(apply_patch(node, plan.patch), plan, changed=plan.patch is not None)
        failure = ""
        for attempt in range(_ATTEMPTS):
            if attempt:
                self._host.clock.sleep(min(_MAX_BACKOFF_SECONDS, 0.05 * 2**attempt))
            try:
                if attempt:
                    node = self.get(desired.name)
                    plan = self._plan(node, desired)
                if plan.patch is None:  # another client made the same change, or the response to the patch was lost
                    return NodeResult(node, first_plan, changed=bool(failure))
                updated = self.patch(desired.name, plan.patch)
                return NodeResult(updated, plan, changed=True, problem=self._verify(updated, desired))
            except StatusError as error:
                if error.status == _CONFLICT:
                    continue
                failure = str(error)
                if not may_have_acted(error):
                    break
            except UnreachableError as error:
                failure = error.problems[0].found
            except InputError as error:
                return NodeResult(node, first_plan, changed=False, problem=error.problems[0])
        failure = failure or f"other clients changed it during each of {_ATTEMPTS} attempts"
        problem = Problem(f"node {desired.name}", failure, "a successful patch")
        return NodeResult(node, first_plan, changed=False, problem=problem)

    def _verify(self, node: Object, desired: DesiredNode) -> Optional[Problem]:
        plan = self._plan(node, desired)
        if plan.patch is None:
            return None
        found = f"the API server accepted the patch but did not apply {', '.join(plan.after or plan.before)}"
        return Problem(f"node {desired.name}", found, "a node that keeps the change; check the admission webhooks")
