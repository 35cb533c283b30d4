# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks of each host's services, resources, clock, certificates and SSH logins."""

from __future__ import annotations

import re
from collections.abc import Iterator

from .....module_utils._base import clocks
from .....module_utils._base.unmanaged import KUBELET, part_of_program
from .....module_utils._certificates.certificate import YEAR
from .....module_utils._certificates.expiry import RENEW, describe, expiring, is_due
from .....module_utils._status.health import UnitHealth
from ...identity import Expected, as_line, cluster_ca, parse_identity
from ...preflight.checks.connection import SSH_PORT, login_fix, ssh_fix
from ..causes import HOST, POD, Fault, Part, on_hosts
from ..certificates import parts_that_need
from ..context import EXCLUDED, StatusContext, hosts_by_error
from .etcd import member_fix

MAX_DISK_PERCENT = 85
"""Above it, the kubelet evicts pods by default (imagefs.available<15%)."""
MAX_MEMORY_PERCENT = 95
FREE_SPACE = "free some space, see docs/guides/troubleshooting.md"
ETCD_DATA_DIR = "/var/lib/etcd"


def unchecked(context: StatusContext) -> Iterator[Fault]:
    """Report the hosts of this run whose state is unknown."""
    ready = {node.name for node in context.cluster.nodes if not node.not_ready_reason}
    for host in context.hosts:
        if host.unknown_reason in ("", EXCLUDED):
            continue
        found = f"{host.name} is {host.unknown_reason}"
        declared = next((entry for entry in context.topology["hosts"] if entry["name"] == host.name), {})
        _variable, fix = login_fix(host.error)
        if fix:
            yield Fault(found, fix, hosts=[host.name])
        elif not host.is_unreachable:
            yield Fault(found, "correct that error, and run quorum.kube.status again", hosts=[host.name])
        elif fix := ssh_fix(host.error, declared.get("ssh_address", host.name), declared.get("ssh_port", SSH_PORT)):
            yield Fault(found, fix, hosts=[host.name])  # The host runs, so it explains nothing.
        elif declared.get("node_name") in ready:
            fix = "its node is still ready, so check its sshd and the route to it"
            yield Fault(found, fix, (Part("sshd", host.name),), hosts=[host.name])
        else:
            fix = "if it is off, start it; if it is lost, see docs/nodes.md"
            yield Fault(found, fix, (Part(HOST, host.name),), hosts=[host.name])


def units(context: StatusContext) -> Iterator[Fault]:
    """Report a unit that is missing, has failed, keeps crashing, does not run, or would not start at boot."""
    for host in context.inspected_hosts():
        required = list(_required_units(context, host.name))
        for name in required:
            if not host.unit(name):
                found = f"{name} is not installed on {host.name}, or masked"
                fix = f"run systemctl unmask {name} there, and then quorum.kube.site"
                fix = context.fix(part_of_program(name), host.name, fix)
                yield Fault(found, fix, (Part(name, host.name),), is_cause=True, hosts=[host.name], subjects=[name])
        for unit in host.health.units:
            if unit.name not in required and not unit.name.startswith("quorum-kube-"):
                continue
            for fault in _unit_faults(context, host.name, unit):
                yield fault._replace(hosts=[host.name], subjects=[unit.name])
            if not unit.enabled:
                fix = f"run systemctl enable {unit.name} there"
                found = f"{unit.name} on {host.name} is disabled and does not start at boot"
                yield Fault(found, fix, hosts=[host.name], subjects=[f"{unit.name} at boot"])


def _unit_faults(context: StatusContext, host: str, unit: UnitHealth) -> Iterator[Fault]:
    place, down = f"{unit.name} on {host}", (Part(unit.name, host),)
    start = f"run systemctl start {unit.name} there"
    journal = f"see journalctl --unit={unit.name} there"
    if not unit.permanent:
        if unit.active == "failed":
            fix = f"correct the cause, and {start}" if unit.log else journal
            yield Fault(f"the last run of {place} failed", fix, log=unit.log)
    elif unit.crashing or unit.log:
        found = f"{place} keeps crashing" if unit.crashing else f"{place} is {unit.text}"
        fix = "run quorum.kube.site" if unit.edited_files else "correct the cause, and run quorum.kube.site"
        fix = context.fix(part_of_program(unit.name), host, fix) if unit.log or unit.edited_files else journal
        is_etcd = unit.name == "etcd"  # It waits for a quorum, and does not exit without one.
        if is_etcd:
            fix = _owner_fix(unit) or member_fix(context, host, fix, "" if unit.edited_files else unit.log)
        yield Fault(found, fix, down, unit.log, is_cause=is_etcd)
    elif unit.active == "activating":
        yield Fault(f"{place} is {unit.text}", f"see what it waits for with journalctl --unit={unit.name}", down)
    elif unit.active not in ("active", "reloading"):
        yield Fault(f"{place} is {unit.text}", start, down, is_cause=True)
    if unit.suspended:
        yield Fault(f"{place} is suspended", f"run systemctl kill --signal=CONT {unit.name}", down, is_cause=True)


def _owner_fix(etcd: UnitHealth) -> str:
    """Return the fix if etcd may not open a file, or "". No text of the log, which a host controls, gets into it."""
    denied = re.search(r"(/\S*): permission denied", etcd.log)
    if not denied or etcd.edited_files:
        return ""
    if f"{denied[1]}/".startswith(f"{ETCD_DATA_DIR}/"):
        return f"run chown -R etcd:etcd {ETCD_DATA_DIR} and systemctl start etcd there"
    return "if its log names its own data or key, run chown -R etcd:etcd on that, and systemctl start etcd there"


def configuration(context: StatusContext) -> Iterator[Fault]:
    """Report a managed file that was edited or deleted, which may break its service only at the next start."""
    for host in context.hosts:
        for unit in host.health.units:
            if part_of_program(unit.name) in context.unmanaged(host.name):
                continue
            names = (unit.name, POD) if unit.name == "containerd" else (unit.name,)
            parts, fix = tuple(Part(name, host.name) for name in names), "quorum.kube.site restores it"
            for path in unit.edited_files:
                found = f"{path} on {host.name} has changed since the last run"
                yield Fault(found, fix, log=unit.log, hosts=[host.name], subjects=[path], can_break=parts)


def _required_units(context: StatusContext, name: str) -> Iterator[str]:
    topology = context.topology
    if topology["mode"] == "keepalived" and name in topology["load_balancers"]:
        yield from ("haproxy", "keepalived")
    if topology["external_lb_proxies"].get(name):
        yield "haproxy"
    if topology["etcd_mode"] == "external" and name in topology["etcd"]:
        yield "etcd"
    if name in context.kubeadm_nodes:
        yield from ("containerd", "kubelet")
        if topology["network"] != "none":
            yield "quorum-kube-routes"
        if topology["network_policy"]:
            yield "quorum-kube-network-policy"
    if name in topology["backup_senders"]:
        yield "quorum-kube-backup.timer"
    if name in topology["volume_senders"]:
        yield "quorum-kube-backup-volumes.timer"
    if topology["expose_metrics"]:
        yield from ("quorum-kube-metrics", "quorum-kube-metrics-collector.timer")


def identities(context: StatusContext) -> Iterator[Fault]:
    """Report the hosts that are not what the inventory says, and those in the middle of an upgrade step."""
    found = {host.name: parse_identity(host.health.identity._asdict()) for host in context.inspected_hosts()}
    name, control_plane = context.topology["cluster_name"], context.topology["control_plane"]
    unmanaged = context.topology["unmanaged"]
    adopted = [host for host in found if set(context.unmanaged(host)) == set(unmanaged)]
    ca_cert_hash = cluster_ca(name, control_plane, found)
    expected = Expected(name, ca_cert_hash, allows_unmanaged=True, unmanaged=unmanaged, adopted=adopted)
    for finding in expected.findings(found, set(control_plane), set(context.topology["nodes"])):
        yield Fault(as_line(finding), hosts=[finding.host], subjects=[f"{finding.check} {finding.variable}"])


def data_dir(context: StatusContext) -> Iterator[Fault]:
    """Report that the mounts of kube_data_dir are not in effect, or would not be after the next boot."""
    for host in context.hosts:
        for problem in host.health.data_dir_problems:
            yield Fault(f"kube_data_dir on {host.name}: {problem.text}", hosts=[host.name], subjects=problem.subjects)


def resources(context: StatusContext) -> Iterator[Fault]:
    """Report a file system that is almost full or read-only, and a host that is almost out of memory."""
    for host in context.hosts:
        for disk in host.health.file_systems:
            place = f"the file system of {disk.path} on {host.name}"
            if disk.read_only:
                found = f"{place} is read-only"
                fix = "look for an error of the disk with dmesg"
                yield Fault(found, fix, hosts=[host.name], subjects=[disk.path])
            if disk.used_percent > MAX_DISK_PERCENT:
                found = f"{place} is {disk.used_percent}% full"
                yield Fault(found, FREE_SPACE, hosts=[host.name], subjects=[disk.path])
            if disk.inodes_percent > MAX_DISK_PERCENT:
                found = f"{place} uses {disk.inodes_percent}% of its inodes"
                yield Fault(found, "find the files with du --inodes", hosts=[host.name], subjects=[disk.path])
        if host.health.memory_used_percent > MAX_MEMORY_PERCENT:
            found = f"{host.name} uses {host.health.memory_used_percent}% of its memory"
            yield Fault(found, "see docs/guides/qos.md", hosts=[host.name], subjects=["memory"])


def volatile_directories(context: StatusContext) -> Iterator[Fault]:
    """Report etcd's data and backups on a tmpfs."""
    for host in context.hosts:
        for path in host.health.volatile_directories:
            found = f"{path} on {host.name} is in memory, so the next boot loses it"
            yield Fault(found, "choose a directory on a disk", hosts=[host.name], subjects=[path])


def swap(context: StatusContext) -> Iterator[Fault]:
    """Report swap on a node, unless its kubelet accepts it."""
    if "swap" in context.topology["preflight_ignore"]:
        return
    for host in context.inspected_hosts(context.kubeadm_nodes):
        if host.health.swap:
            fix = context.fix(KUBELET, host.name, "run quorum.kube.site")
            yield Fault(f"{host.name} has swap, so its kubelet cannot restart", fix, hosts=[host.name])
        if sources := ", ".join(host.health.swap_at_boot):
            found = f"the next boot of {host.name} enables swap, so its kubelet will not start"
            yield Fault(found, f"remove {sources}", hosts=[host.name], subjects=host.health.swap_at_boot)


def clock_skew(context: StatusContext) -> Iterator[Fault]:
    """Report a clock that certainly differs from the others."""
    if "clock" in context.topology["preflight_ignore"]:
        return
    for name, skew in context.skewed_clocks.items():
        yield Fault(f"the clock of {name} is {skew}", clocks.FIX, hosts=[name])


def certificates(context: StatusContext) -> Iterator[Fault]:
    """Report certificates that have expired or are due for renewal."""
    before_days, managed = context.topology["certificate_renew_before_days"], bool(context.kubeadm_nodes)
    skewed = context.skewed_clocks
    for host in context.hosts:
        invalid = {entry.path for entry in host.health.certificates if not entry.valid}
        for expiry in expiring(host.health.certificates, before_days, managed):
            found = f"on {host.name}, the certificate {expiry.found}"
            fix = "first correct the clock of that host" if host.name in skewed else expiry.fix
            names = (name for path in expiry.paths if path in invalid for name in parts_that_need(path))
            parts = tuple(Part(name, host.name) for name in names)
            yield Fault(found, fix, hosts=[host.name], subjects=expiry.paths, can_break=parts)
    if admin := context.admin_certificate:
        validities = (entry.next_validity_seconds for host in context.hosts for entry in host.health.certificates)
        if is_due(admin._replace(next_validity_seconds=min(validities, default=YEAR)), before_days):
            fix = RENEW if managed else "replace it"
            yield Fault(f"on the controller, the kubeconfig {admin.path} {describe(admin)}", fix, subjects=[admin.path])


def logins(context: StatusContext) -> Iterator[Fault]:
    """Report the SSH logins that fail, and those that the mesh excludes."""
    for host in context.hosts:
        errors = ((result, target) for target, result in host.logins.items() if result != "ok")
        for error, targets in hosts_by_error(errors).items():
            found = f"{host.name} cannot log in to {', '.join(targets)}: {error}"
            fix = f"if a key is rejected, run quorum.kube.ssh_trust; otherwise see ssh -v {targets[0]} on {host.name}"
            yield Fault(found, fix, on_hosts("sshd", targets), is_symptom=True, hosts=[host.name], peers=targets)
        if names := ", ".join(host.unexpected_logins):
            found = f"{host.name} accepts SSH logins from {names}, which the mesh excludes"
            fix = "run quorum.kube.ssh_trust"
            yield Fault(found, fix, hosts=[host.name], subjects=["mesh"], peers=host.unexpected_logins)
