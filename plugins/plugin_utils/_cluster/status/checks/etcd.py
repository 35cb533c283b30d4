# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks of the etcd members and their backups."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from typing import Any

from .....module_utils._backup.repository import UploadHealth
from .....module_utils._certificates.expiry import describe
from .....module_utils._etcd.membership import rebuild_command
from .....module_utils._etcd.urls import peer_url
from .....module_utils._kubeadm.drift import RESTORED
from .....module_utils._kubeadm.paths import PKI, STACKED_ETCD_MANIFEST
from .....module_utils._kubeadm.static_pods import API_SERVER
from .....module_utils._kubeadm.stopped import STOPPED_FIX, STOPPED_MANIFESTS
from .....module_utils._nodes.membership import removal_command
from ...etcd.table import etcd_table, unhealthy_table
from ..causes import QUORUM, WRITES, Fault, Part, on_hosts
from ..context import StatusContext, hosts_by_error

MAX_QUOTA_PERCENT = 85
MAX_BACKUP_AGE_SECONDS = 7 * 24 * 3600
REPAIR = "see docs/etcd.md"
FREE_SPACE = "run quorum.kube.etcd_maintenance"
NOSPACE, CORRUPT = "alarm:NOSPACE", "alarm:CORRUPT"
"""The last field of an alarm in a member's status, such as `memberID:5 alarm:NOSPACE`."""
# What etcd logs about its data, and the errors of the system with which intact data causes the same lines.
_ABOUT_DATA = re.compile(r"(?i)\b(wal|walpb|snap|snapshot|database|db|bbolt|page|freepages|tocommit|bootstrapped)\b")
_OF_THE_SYSTEM = re.compile(r"no space left|read-only|permission denied|too many open files|locked|\bflags?\b")


def summary(context: StatusContext) -> Iterator[str]:
    """Yield the header lines about the members and the newest backup, if the run includes a member."""
    if (view := _best_view(context)) and view["reachable"]:
        quorum = view["quorum"]
        yield f"etcd: {quorum['healthy']} of {quorum['voters']} members healthy, leader {view['leader'] or 'none'}"
    if ages := [(host.backup["age_seconds"], host.name) for host in context.hosts if "age_seconds" in host.backup]:
        seconds, name = min(ages)
        yield f"last good etcd backup: {age_text(seconds)} ago on {name}"


def member_table(context: StatusContext) -> list[str]:
    """Return the table of the members, or no lines if none responds."""
    view = _best_view(context)
    if not view or not view["reachable"]:
        return []
    expiries = {member["name"]: _first_expiry(context, member["name"]) for member in view["members"]}
    return etcd_table(view["members"], expiries)


def unhealthy_member_table(context: StatusContext) -> list[str]:
    """Return the short table of the unhealthy members, or no lines if there is none, or if none responds."""
    view = _best_view(context)
    return unhealthy_table(view["members"]) if view and view["reachable"] else []


def _first_expiry(context: StatusContext, member: str) -> str:
    certificates = [
        entry
        for host in context.inspected_hosts([context.host_name(member)])
        for entry in host.health.certificates
        if entry.path.startswith(("/etc/etcd/pki/", f"{PKI}/etcd/"))
    ]
    return describe(min(certificates, key=lambda entry: entry.seconds_left)) if certificates else "-"


def cluster_backup_summary(context: StatusContext) -> Iterator[str]:
    """Yield the header line about the newest backup of the whole cluster."""
    if uploads := _upload_ages(context):
        seconds, name = min(uploads)
        yield f"last good backup in the repository: {age_text(seconds)} ago from {name}"
    if context.backup_age_seconds is not None:
        yield f"last cluster backup: {age_text(context.backup_age_seconds)} ago"
    elif context.kubeadm_nodes and not uploads:
        yield "last cluster backup: none on this controller; run quorum.kube.backup"


def _lost_manifests(context: StatusContext) -> Iterator[Fault]:
    """Report a stacked member that the kubelet cannot run."""
    for host in context.inspected_hosts(context.topology["control_plane"]):
        for entry in host.health.drift:
            if (entry.kind, entry.place) == (RESTORED, STACKED_ETCD_MANIFEST):
                down = [Part("etcd", host.name)]
                if len(context.topology["etcd_members"]) < 3:
                    down.append(Part(QUORUM))
                found = f"{entry.place} on {host.name} {entry.found}"
                fix = "quorum.kube.site restores it"
                yield Fault(found, fix, tuple(down), is_cause=True, hosts=[host.name], subjects=[entry.place])


def members(context: StatusContext) -> Iterator[Fault]:
    """Report a lost quorum, unhealthy members, alarms, and differences from the inventory."""
    yield from _lost_manifests(context)
    view = _best_view(context)
    if view is None:
        return
    if not view["reachable"]:
        found = f"no etcd member responds: {'; '.join(dict.fromkeys(view['errors']))}"
        logs = (context.static_pod_log("etcd", member["name"]) for member in context.topology["etcd_members"])
        yield Fault(found, REPAIR, (Part(QUORUM),), next(filter(None, logs), ""), subjects=[QUORUM])
        return
    listed = {member["name"] or member["peer_urls"][0]: member for member in view["members"]}
    responding = sum(bool(member["status"]) and not member["learner"] for member in listed.values())
    if not view["leader"] or responding < view["quorum"]["needed"]:
        counts = f"{responding} of {view['quorum']['voters']} members respond"
        yield Fault(f"etcd has lost its quorum: {counts}", REPAIR, (Part(QUORUM),), subjects=[QUORUM])
    errors = ((member["health_error"].strip(), name) for name, member in listed.items() if not member["healthy"])
    for error, names in hosts_by_error(errors).items():
        found, hosts = f"etcd on {', '.join(names)} is unhealthy: {error}", [*map(context.host_name, names)]
        alarm = error.rpartition(" ")[2]
        if alarm == NOSPACE:  # The members still respond, and serve reads.
            yield Fault(found, FREE_SPACE, (Part(WRITES),), hosts=hosts)
        elif alarm == CORRUPT:
            yield Fault(found, REPAIR, on_hosts("etcd", hosts), is_cause=True, hosts=hosts)
        else:
            log = "" if listed[names[0]]["status"] else context.static_pod_log("etcd", hosts[0])
            fix = "correct the cause" if log else "read its log, and check that the members reach each other"
            fix = member_fix(context, hosts[0], fix, log)
            yield Fault(found, fix, on_hosts("etcd", hosts), log, is_cause=bool(log), hosts=hosts)
    yield from _membership(context, listed)


def member_fix(context: StatusContext, name: str, fix: str, log: str) -> str:
    """Return the fix of a member that is down. Offer a rebuild only with a quorum, and if its log blames its data."""
    view, declared = _best_view(context), [member["name"] for member in context.topology["etcd_members"]]
    has_quorum = view and 0 < view["quorum"]["needed"] <= view["quorum"]["healthy"]
    blames_data = _ABOUT_DATA.search(log) and not _OF_THE_SYSTEM.search(log)
    if not (name in declared and has_quorum and blames_data):
        return f"{fix}; keep its data, and {REPAIR}"
    if context.topology["etcd_mode"] == "stacked":
        command = f"quorum.kube.remove_node -e kube_remove_node={name}, and then quorum.kube.site"
    else:
        command = rebuild_command(name)
    return f"{fix}; if its data is lost or damaged, run {command}"


def _membership(context: StatusContext, listed: Mapping[str, Mapping[str, Any]]) -> Iterator[Fault]:
    declared = {peer_url(member["address"]): member["name"] for member in context.topology["etcd_members"]}
    hosts = {host.name for host in context.hosts}
    voting = {url for member in listed.values() if not member["learner"] for url in member["peer_urls"]}
    for url, name in declared.items():
        if url not in voting:
            found = f"{name} is not a voting member of etcd"
            yield Fault(found, "run quorum.kube.site", hosts=[name], subjects=["membership"])
    for name, member in listed.items():
        if declared.keys().isdisjoint(member["peer_urls"]):
            is_dead_host = context.kubeadm_nodes and not member["status"] and name not in hosts
            fix = f"if it is off, run {removal_command(name)}" if is_dead_host else "add it, or see docs/etcd.md"
            yield Fault(f"the etcd member {name} is not in the inventory", fix, hosts=[name], subjects=["membership"])


def quota(context: StatusContext) -> Iterator[Fault]:
    """Report a database that will soon raise the alarm NOSPACE, which stops all writes."""
    for host in context.hosts:
        if (percent := host.health.etcd_quota_percent) > MAX_QUOTA_PERCENT:
            found = f"etcd on {host.name} uses {percent}% of its quota"
            yield Fault(found, FREE_SPACE, (Part(WRITES),), is_symptom=True, hosts=[host.name])


def backups(context: StatusContext) -> Iterator[Fault]:
    """Report backups that are missing, fail or are overdue."""
    errors = []
    for host in context.hosts:
        age = f" (last good one: {age_text(host.backup['age_seconds'])} ago)" if "age_seconds" in host.backup else ""
        not_checked = [f"not checked: {host.backup.get('msg')}"] if host.backup else []
        errors += [(problem + age, host.name) for problem in host.backup.get("problems", not_checked)]
    for error, names in hosts_by_error(errors).items():
        yield Fault(f"etcd backup on {', '.join(names)}: {error}", "run quorum.kube.etcd_backup", hosts=names)


def repository(context: StatusContext) -> Iterator[Fault]:
    """Report backups that do not arrive in kube_backup_repository."""
    yield from upload_faults("backup to the repository", {host.name: host.health.uploads for host in context.hosts})


def upload_faults(subject: str, by_host: Mapping[str, UploadHealth | None]) -> Iterator[Fault]:
    """Yield one fault for each error of a scheduled backup, with all hosts that have it."""
    errors = []
    for name, uploads in by_host.items():
        if uploads and uploads.problem:
            age = "" if uploads.age_seconds is None else f" (last good one: {age_text(uploads.age_seconds)} ago)"
            errors.append((uploads.problem + age, name))
    for error, names in hosts_by_error(errors).items():
        found = f"{subject} from {', '.join(names)}: {error}"
        yield Fault(found, "run quorum.kube.site --tags backup_repository", hosts=names)


def _upload_ages(context: StatusContext) -> list[tuple[int, str]]:
    hosts = ((host.health.uploads, host.name) for host in context.inspected_hosts(context.topology["control_plane"]))
    return [(uploads.age_seconds, name) for uploads, name in hosts if uploads and uploads.age_seconds is not None]


def cluster_backup(context: StatusContext) -> Iterator[Fault]:
    """Report that the newest backup of the whole cluster is old, unless the repository has the backups."""
    if (seconds := context.backup_age_seconds or 0) > MAX_BACKUP_AGE_SECONDS and not _upload_ages(context):
        yield Fault(f"the last cluster backup is {age_text(seconds)} old", "run quorum.kube.backup")


def stopped_control_plane(context: StatusContext) -> Iterator[Fault]:
    """Report a control plane that an interrupted playbook has left stopped."""
    if names := [host.name for host in context.hosts if host.health.control_plane_stopped]:
        found = f"the control plane on {', '.join(names)} is stopped, with its manifests in {STOPPED_MANIFESTS}"
        yield Fault(found, STOPPED_FIX, on_hosts(API_SERVER, names), is_cause=True, hosts=names)


def _best_view(context: StatusContext) -> Mapping[str, Any] | None:
    """Return the result of etcd_cluster_info from the larger side of a network partition."""
    views = (host.etcd for host in context.hosts if "quorum" in host.etcd)
    return max(views, key=lambda view: (view["quorum"]["healthy"], view["leader"], view["reachable"]), default=None)


def age_text(seconds: int) -> str:
    """Return whole minutes, hours or days."""
    minutes, hours = seconds // 60, seconds // 3600
    return f"{hours // 24} days" if hours >= 48 else f"{hours} h" if hours >= 2 else f"{minutes} min"
