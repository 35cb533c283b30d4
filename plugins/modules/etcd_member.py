#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: etcd_member
short_description: A host that is a voting member of a cluster of etcd, or a member that is none any more
description:
  - V(present) brings the host on which the module runs into a cluster that runs. It is added as a learner, started,
    and promoted when it is in sync. A member that was at this host before and is dead is removed first.
  - V(absent) removes the member that O(member) names. When it leads, another one takes over first.
  - Members are known by their identity and their exact peer URL, never by a part of a name or of an address.
  - A change that would cost the cluster its quorum is refused with the numbers, before anything is done.
  - A call that was killed can be made again and goes on where it stopped.
  - Run V(present) on one host at a time (C(throttle) 1). etcd takes one learner at a time.
options:
  state:
    description: Whether there is to be such a member.
    type: str
    choices: [present, absent]
    default: present
  member:
    description: The member that leaves, by its name, its exact peer URL or its identity. For O(state=absent).
    type: str
    default: ""
  data_dir:
    description: The data directory of the host's own member.
    type: path
    default: /var/lib/etcd
  initial_file:
    description: The file of variables that the unit reads at the first start. It is written when the host joins.
    type: path
    default: /etc/etcd/initial.env
  name:
    description: Name of the unit that is started.
    type: str
    default: etcd
  files:
    description: The files that the unit takes in when it starts, the same as for M(quorum.kube.etcd_service).
    type: list
    elements: path
    default: []
  timeout:
    description: Seconds for each wait. The cluster accepts the member, the member starts, its data is in sync.
    type: int
    default: 120
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.etcd
attributes:
  diff_mode:
    support: none
    details:
      - RV(steps) tells what is done.
seealso:
  - module: quorum.kube.etcd_cluster_info
  - module: quorum.kube.etcd_service
author:
  - The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Bring the host into the cluster
  quorum.kube.etcd_member:
    members: "{{ etcd_members }}"
    own: "{{ inventory_hostname }}"
  throttle: 1

- name: Remove the member that burnt down
  quorum.kube.etcd_member:
    members: "{{ etcd_members }}"
    member: https://172.19.170.185:2380
    state: absent
  run_once: true
"""

RETURN = r"""
steps:
  description: What was needed, in its order.
  returned: always
  type: list
  elements: str
  sample: [remove 91bc3c398fb3c146, "add https://172.19.170.185:2380"]
led_by:
  description: The member that has taken the leadership over, when the one that left had it.
  returned: changed
  type: str
  sample: master-2
log:
  description: The unit's last lines in the journal.
  returned: failure
  type: list
  elements: str
"""

import os
from collections.abc import Mapping
from typing import Any, NamedTuple

from ..module_utils._clients.etcd import Endpoint, NoAnswerError, RefusedError
from ..module_utils._clients.etcd_cluster import OPTIONS, EtcdCluster, credentials, own_peer_url, read
from ..module_utils._etcd.members import Members, by_peer_url
from ..module_utils._etcd.membership import MembershipChange, MembershipView, initial_cluster, plan_join, plan_removal
from ..module_utils._etcd.versions import parse_version
from ..module_utils._host.etcd_restart import LINES, RestartError, Watch, begin, hand_over
from ..module_utils._host.host import Host
from ..module_utils._host.services import Service, fingerprint_files
from ..module_utils._kube.api.errors import InputError, Problem
from ..module_utils._module import Params, Result, run

ADD = "/v3/cluster/member/add"
REMOVE = "/v3/cluster/member/remove"
PROMOTE = "/v3/cluster/member/promote"
NOT_YET = ("unhealthy cluster", "not enough started members", "in sync with leader", "leader changed", "no leader")

ARGUMENT_SPEC = {
    **OPTIONS,
    "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
    "member": {"type": "str", "default": ""},
    "data_dir": {"type": "path", "default": "/var/lib/etcd"},
    "initial_file": {"type": "path", "default": "/etc/etcd/initial.env"},
    "name": {"type": "str", "default": "etcd"},
    "files": {"type": "list", "elements": "path", "default": []},
    "timeout": {"type": "int", "default": 120},
}


class Joining(NamedTuple):
    """The host that joins."""

    name: str
    url: str
    has_data: bool


def view(cluster: EtcdCluster) -> MembershipView:
    """What is decided by; an InputError when nobody tells who the members are."""
    if cluster.members is None:
        reasons = "; ".join(cluster.reasons) or "no member was asked"
        raise InputError([Problem("members", f"nobody tells who the members are: {reasons}", "a cluster that runs")])
    statuses = {one.member.id: one.status for one in cluster.told if one.status}
    healthy = {one.member.id for one in cluster.told if not one.ailment}
    versions = [version for status in statuses.values() if (version := parse_version(status.version))]
    return MembershipView(cluster.members, healthy, set(statuses), min(versions, default=None))


def endpoint(params: Params, cluster: EtcdCluster, but: str = "") -> Endpoint:
    """A voting member in health, the leader if possible: it knows of every change at once."""
    well = [
        one
        for one in cluster.told
        if not one.ailment and not one.member.learner and one.member.client_urls and one.member.id != but
    ]
    if not well:
        raise RestartError("no other voting member is in health")
    chosen = max(well, key=lambda one: one.member.id == cluster.leader)
    return Endpoint(chosen.member.client_urls[0], credentials(params), seconds=10)


def insist(host: Host, where: Endpoint, path: str, body: Mapping[str, Any], seconds: float) -> dict[str, Any]:
    """The answer, once the cluster agrees: for some seconds after a change or a start it does not yet."""
    end = host.clock.monotonic() + seconds
    while True:
        try:
            return where.call(path, body)
        except RefusedError as error:
            if host.clock.monotonic() > end or not any(reason in str(error) for reason in NOT_YET):
                raise RestartError(str(error)) from error
        except NoAnswerError as error:
            if host.clock.monotonic() > end:
                raise RestartError(str(error)) from error
        host.clock.sleep(0.5)


def add(host: Host, params: Params, joiner: Joining, cluster: EtcdCluster) -> None:
    """The cluster knows the host as a learner, and the host knows the cluster it starts into."""
    if cluster.members and by_peer_url(cluster.members.members, joiner.url) is None:
        where = endpoint(params, cluster)
        insist(host, where, ADD, {"peerURLs": [joiner.url], "isLearner": True}, params["timeout"])


def initial_settings(known: Members, joiner: Joining) -> str:
    """The variables of etcd's environment that let a new member look for the cluster, not found one."""
    return (
        f"ETCD_INITIAL_ADVERTISE_PEER_URLS={joiner.url}\n"
        f"ETCD_INITIAL_CLUSTER={initial_cluster(known.members, joiner.name, joiner.url)}\n"
        "ETCD_INITIAL_CLUSTER_STATE=existing\n"
    )


def start(host: Host, params: Params, joiner: Joining, cluster: EtcdCluster) -> None:
    found = endpoint(params, cluster).members(linearizable=True)
    host.write(params["initial_file"], initial_settings(found, joiner))
    name = params["name"]
    complaint = Service(host, name).systemctl(["daemon-reload", "enable"])
    if complaint:
        raise RestartError(complaint)
    files = fingerprint_files(host, params["files"])
    begin(host, name, "start")
    missing = Watch(host, params, name).healthy(params["timeout"])
    if missing:
        raise RestartError(f"it waits for {', '.join(missing)}")
    Service(host, name).save_fingerprint(files)


def promote(host: Host, params: Params, joiner: Joining, cluster: EtcdCluster) -> None:
    where = endpoint(params, cluster)
    own = by_peer_url(where.members(linearizable=True).members, joiner.url)
    if own is None:
        raise RestartError(f"the cluster does not know {joiner.url} any more")
    insist(host, where, PROMOTE, {"ID": str(int(own.id, 16))}, params["timeout"])


def remove(host: Host, params: Params, identity: str, cluster: EtcdCluster) -> str:
    """Nobody has this identity any more; returns who leads instead when it led."""
    leaver = next((one for one in cluster.told if one.member.id == identity), None)
    heir = hand_over(host, params, cluster, leaver) if leaver else ""
    try:
        insist(host, endpoint(params, cluster, but=identity), REMOVE, {"ID": str(int(identity, 16))}, params["timeout"])
    except RestartError as error:
        if "member not found" not in str(error):
            raise
    return heir


def carried_out(host: Host, params: Params, steps: list[MembershipChange], joiner: Joining) -> str:
    """Every step is done; the cluster is asked anew before each, since the one before has changed it."""
    heir = ""
    for step in steps:
        cluster = read(params)
        if step.verb == "remove":
            heir = remove(host, params, step.what, cluster) or heir
        elif step.verb == "add":
            add(host, params, joiner, cluster)
        elif step.verb == "start":
            start(host, params, joiner, cluster)
        else:
            promote(host, params, joiner, cluster)
    return heir


def planned(params: Params, joiner: Joining) -> list[MembershipChange]:
    if params["state"] == "present":
        return plan_join(view(read(params)), joiner.name, joiner.url, joiner.has_data)
    return plan_removal(view(read(params)), params["member"])


def mistakes(params: Params, joiner: Joining) -> list[Problem]:
    if params["state"] == "absent" and not params["member"]:
        return [Problem("member", "empty", "the name, the peer URL or the identity of the member that leaves")]
    if params["state"] == "present" and not joiner.url:
        return [Problem("own", repr(params["own"]), "the name of one of the members")]
    return []


def work(host: Host, params: Params) -> Result:
    joiner = Joining(
        params["own"], own_peer_url(params), os.path.isdir(host.path(os.path.join(params["data_dir"], "member")))
    )
    problems = mistakes(params, joiner)
    if problems:
        raise InputError(problems)
    steps = planned(params, joiner)
    result: dict[str, Any] = {"changed": bool(steps), "steps": [" ".join(step) for step in steps]}
    if host.check_mode or not steps:
        return result
    try:
        return {**result, "led_by": carried_out(host, params, steps, joiner)}
    except RestartError as error:
        log = Service(host, params["name"]).journal(LINES) if params["state"] == "present" else []
        said = f"{params['own'] or params['member']}: {error}"
        return {**result, "failed": True, "msg": "\n".join([said, *log]), "log": log}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
