# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module etcd_member: add or remove an etcd member."""

from __future__ import annotations

from typing import Any

from ..._base.data import Params, Result
from ..._base.errors import InputError, Problem
from ..._base.host.timeouts import scaled
from ..._linux.host import Host
from ..cluster import EtcdCluster
from ..members import by_peer_url, decimal_id
from ..membership import START, initial_cluster, membership_view, plan_join, plan_rebuild, plan_removal
from ..paths import INITIAL_ENV
from ..quorum import ADD, PROMOTE, REMOVE
from .client import EtcdClient, EtcdError, RejectedError
from .restart import LocalMember, transfer_leadership

REQUEST_SECONDS = 10
# etcd returns these errors for some seconds after a membership change or a start.
TRANSIENT = ("unhealthy cluster", "not enough started members", "in sync with leader", "leader changed", "no leader")


def voter_url(cluster: EtcdCluster, exclude_id: str = "") -> str:
    """Return the client URL of a healthy voter. Prefer the leader, which sees every change first."""
    voters = cluster.healthy_voters(exclude_id)
    if not voters:
        raise EtcdError("no other voting member is healthy")
    return max(voters, key=lambda entry: entry.member.id == cluster.leader).member.client_urls[0]


def request_change(host: Host, client: EtcdClient, url: str, verb: str, body: dict[str, Any], timeout: int) -> None:
    """Send a membership change, and retry it after connection errors and transient rejections."""
    deadline = host.clock.monotonic() + scaled(timeout)
    while True:
        try:
            client.call(url, f"/v3/cluster/member/{verb}", body, REQUEST_SECONDS)
            return
        except EtcdError as error:
            permanent = isinstance(error, RejectedError) and not any(reason in str(error) for reason in TRANSIENT)
            if permanent or host.clock.monotonic() > deadline:
                raise
        host.clock.sleep(0.5)


def start_member(local: LocalMember, url: str) -> None:
    """Start the local member with the member list of the voter at `url`."""
    client = local.client
    members = client.list_members(url, linearizable=True, timeout=REQUEST_SECONDS).members
    local.host.write(
        INITIAL_ENV,
        f"ETCD_INITIAL_ADVERTISE_PEER_URLS={client.peer_url}\n"
        f"ETCD_INITIAL_CLUSTER={initial_cluster(members, client.member_name, client.peer_url)}\n"
        "ETCD_INITIAL_CLUSTER_STATE=existing\n",
    )
    local.systemctl(["daemon-reload", "enable"])
    fingerprint = local.fingerprint()
    if missing := local.start("start"):
        raise EtcdError(f"the member waits for {', '.join(missing)}")
    local.service.save_fingerprint(fingerprint)


def run_join_step(local: LocalMember, verb: str, timeout: int) -> None:
    """Add, start or promote the local member."""
    host, client = local.host, local.client
    cluster = client.read_cluster()
    url = voter_url(cluster)
    if verb == ADD and not cluster.find(client.peer_url):
        request_change(host, client, url, ADD, {"peerURLs": [client.peer_url], "isLearner": True}, timeout)
    elif verb == START:
        start_member(local, url)
    elif verb == PROMOTE:
        members = client.list_members(url, linearizable=True, timeout=REQUEST_SECONDS).members
        learner = by_peer_url(members, client.peer_url)
        if learner is None:
            raise EtcdError(f"{client.peer_url} is no longer in the member list")
        request_change(host, client, url, PROMOTE, {"ID": decimal_id(learner.id)}, timeout)


def remove_member(host: Host, client: EtcdClient, member_id: str, timeout: int) -> str:
    """Remove a member. Return the name of the new leader if it was the leader."""
    cluster = client.read_cluster()
    leaving = next((entry for entry in cluster.statuses if entry.member.id == member_id), None)
    new_leader = transfer_leadership(host, client, cluster, leaving)
    try:
        request_change(host, client, voter_url(cluster, member_id), REMOVE, {"ID": decimal_id(member_id)}, timeout)
    except RejectedError as error:
        if "member not found" not in str(error):
            raise
    return new_leader


def work(host: Host, params: Params) -> Result:
    client, timeout = EtcdClient.from_options(params), params["timeout"]
    local = LocalMember(host, client, params["bin_dir"], timeout) if params["state"] == "present" else None
    if not (local or params["member"]):
        raise InputError([Problem("member", "empty", "the name, peer URL or ID of the member to remove")])
    view = membership_view(client.read_cluster())
    if local and params["rebuild"]:
        steps = plan_rebuild(view, client.member_name, client.peer_url)
    elif local:
        steps = plan_join(view, client.member_name, client.peer_url, host.exists(f"{params['data_dir']}/member"))
    else:
        steps = plan_removal(view, params["member"])
    result = {"changed": bool(steps), "steps": [" ".join(step) for step in steps], "new_leader": ""}
    removed = [member for member in view.member_list.members if (REMOVE, member.id) in steps]
    result["removed_peer_urls"] = [url for member in removed for url in member.peer_urls]
    if host.check_mode:
        return result
    try:
        for verb, target in steps:
            if verb == REMOVE:
                result["new_leader"] = remove_member(host, client, target, timeout)
            elif local:
                run_join_step(local, verb, timeout)
    except EtcdError as error:
        message = f"{params['member'] or client.member_name}: {error}"
        result.update(local.failure(message) if local else {"failed": True, "msg": message})
    return result
