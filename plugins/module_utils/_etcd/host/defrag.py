# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module etcd_defrag: defragment etcd members and clear the NOSPACE alarm."""

from __future__ import annotations

from ..._base.data import Params, Result
from ..._base.errors import InputError, Problem
from ..._linux.host import Host
from ..defrag import Step, blocking_errors, list_databases, plan_defrag
from ..members import decimal_id, parse_status
from .client import EtcdClient, EtcdError, RejectedError


def run_step(host: Host, client: EtcdClient, step: Step, timeout: int) -> None:
    """Run a step and wait until all members have recovered. Raise EtcdError."""
    url = step.member.client_urls[0]
    if step.verb == "compact":
        revision = parse_status(client.call(url, "/v3/maintenance/status", timeout=timeout)).revision
        try:
            client.call(url, "/v3/kv/compaction", {"revision": str(revision), "physical": True}, timeout)
        except RejectedError as error:
            if "has been compacted" not in str(error):
                raise
    elif step.verb == "defragment":
        client.call(url, "/v3/maintenance/defragment", timeout=timeout)
    else:
        request = {"action": "DEACTIVATE", "memberID": decimal_id(step.member.id), "alarm": "NOSPACE"}
        client.call(url, "/v3/maintenance/alarm", request, timeout)
    errors = host.poll(lambda: blocking_errors(client.read_cluster()), lambda errors: not errors, timeout, interval=0.3)
    if errors:
        raise EtcdError(f"{'; '.join(errors)} (expected all members healthy before the next step)")


def work(host: Host, params: Params) -> Result:
    client = EtcdClient.from_options(params)
    cluster = client.read_cluster()
    if errors := blocking_errors(cluster):
        raise InputError([Problem("members", "; ".join(errors), "all members healthy")])
    before = list_databases(cluster)
    steps = plan_defrag(before, params["min_unused_percent"], params["min_reclaimed_bytes"])
    result = {"changed": bool(steps), "steps": list(map(str, steps))}
    done: list[str] = []
    if not host.check_mode:
        for step in steps:
            try:
                run_step(host, client, step, params["timeout"])
            except EtcdError as error:
                return {**result, "failed": True, "msg": f"{step}: {error}; completed: {', '.join(done) or 'nothing'}"}
            done.append(str(step))
    after = {db.member.id: db.size for db in (list_databases(client.read_cluster()) if done else before)}
    sizes = {str(db.member): {"before": db.size, "after": after.get(db.member.id, 0)} for db in before}
    return {**result, "sizes": sizes}
