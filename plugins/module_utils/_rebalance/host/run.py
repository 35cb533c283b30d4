# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the cluster, plan one step, carry it out, and repeat. So each move starts from what is really there."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from functools import partial

from ..._base.data import Params, Result
from ..._base.errors import InputError
from ..._base.host.waits import Waiting
from ..._base.log_text import excerpt, one_line
from ..._drain.modeling import predict
from ..._drain.snapshot import RESOURCES
from ..._kube.api.objects import Object, mappings
from ..._kube.api.snapshot_fields import prune_object, server_version, snapshot_header
from ..._kube.api.versions import known_version, parse_feature_gates
from ..._kube.scheduling.cluster.snapshot import Snapshot
from ..._kube.scheduling.plans.running import RunningCluster
from ..._kube.scheduling.results.changes import CORDON_TAINT
from ..._kube.scheduling.results.scheduler import Scheduler
from ..._kubeadm.host.kubectl import get_raw, kubectl
from ..._kubeadm.host.listing import list_items
from ..._linux.host import Host
from ..steps import Plan, make_plan, selected_workloads
from .cordons import lift_cordons
from .moves import carry_out, try_replacement

ROUND_SECONDS = 150
"""After this time, not counting the first step, no further step starts, so that the playbook can renew the lock."""
_HEADING = "rebalance has finished a step"


def work(host: Host, params: Params) -> Result:
    """Return the plan in check mode, and otherwise what was done. Each start of the module carries out one step."""
    marked, began = lift_cordons(host), host.clock.monotonic()
    lifted = [name for name, was_cordoned in marked.items() if was_cordoned]
    done = [f"{'uncordon' if name in lifted else 'only unmark'} {name} after an interrupted run" for name in marked]
    try:
        running = _read_cluster(host, lifted)
        plan = _plan(host, running, params)
        if host.check_mode:
            return _result([*done, *(line for step in plan.steps for line in step.lines)], plan.unsolved)
        if not plan.steps:
            return _result(done, plan.unsolved)
        carry_out(host, running, plan.steps[0], params["timeout_seconds"], done)
    except (InputError, OSError) as error:
        cause = str(error.strerror or error) if isinstance(error, OSError) else str(error)
        return {"failed": True, "changed": bool(done), "msg": "\n".join(map(one_line, [*done, *cause.splitlines()]))}
    earlier = host.progress.waited.get(_HEADING, 0) if host.progress else 0
    if earlier + host.clock.monotonic() - began > ROUND_SECONDS:
        return {**_result(done, ()), "finished": False}
    raise Waiting(_HEADING, done, {"changed": True, "steps": done})


def _result(steps: Sequence[str], unsolved: Sequence[str]) -> dict[str, object]:
    return {"changed": bool(steps), "steps": list(steps), "unsolved": list(map(excerpt, unsolved)), "finished": True}


def _plan(host: Host, running: RunningCluster, params: Params) -> Plan:
    """Plan again until the API server has shown the replacement of each pod that moves."""
    workloads, tried = selected_workloads(running, params["workloads"]), set[str]()
    while True:
        plan = make_plan(running, workloads, params["only_replica"], first=not host.check_mode)
        untried = {str(move.pod): move.pod for step in plan.steps for move in step.moves if str(move.pod) not in tried}
        if not untried:
            return plan
        for pod in untried.values():
            try_replacement(host, running, pod)
        tried.update(untried)


def _read_cluster(host: Host, uncordoned: Collection[str]) -> RunningCluster:
    """In check mode, the `uncordoned` nodes are still cordoned. Otherwise their taints may remain for a moment."""
    objects = list_items(partial(kubectl, host), ",".join(RESOURCES.values()), "--all-namespaces")
    documents: list[Object] = [snapshot_header(list(RESOURCES), "")]
    for item in objects:
        if item["kind"] == "Node" and item["metadata"]["name"] in uncordoned:
            item["spec"] = {
                "taints": [taint for taint in mappings(item["spec"].get("taints")) if taint["key"] != CORDON_TAINT]
            }
        documents.append(prune_object(item))
    gates = parse_feature_gates(known_version(server_version(get_raw(host, "/version", seconds=60)))[0], None)
    running, omissions = predict(documents, gates, lambda kept: RunningCluster(Scheduler(Snapshot(kept), (), gates)))
    for omission in omissions:
        host.warn(str(omission))
    return running
