# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The action `run_plan`."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from ansible import constants
from ansible.plugins.action import ActionBase

from ...module_utils._adoption.parts import KUBERNETES_PARTS
from ...module_utils._base.errors import Problem
from ...module_utils._identity.identity import UNMANAGED
from ...module_utils._kubeadm.versions import old_cluster_problem
from ...plugin_utils._cluster.identity import Expected, as_line, cluster_ca, parse_identity
from ...plugin_utils._cluster.inventory.findings import ERROR, PreflightFinding, downgrade_ignored
from ...plugin_utils._cluster.inventory.hostvars import cluster_hosts
from ...plugin_utils._cluster.inventory.variables.definitions import parse_variable
from ...plugin_utils._run.lock.holder import lease_seconds, this_run
from ...plugin_utils._run.output import escapes_message, show, warn
from ...plugin_utils._run.reset import PARTS, Reset, selected_parts
from ...plugin_utils._values.plain import plain

ARGUMENT_SPEC = {
    "playbook": {"type": "str", "required": True},
    "excluded": {"type": "list", "elements": "dict", "default": []},
    "confirm": {"type": "str", "default": ""},
    "on_error": {"type": "str", "choices": ["fail", "warn"], "default": "fail"},
}
SETTINGS = ("kube_bootstrap", "kube_break_lock", "kube_cluster_name", "kube_preflight_ignore", "kube_unmanaged")
# The playbooks that rewrite what a rollback restores: the manifests, and the files of the kubelet.
STOPPED_BY_ROLLBACK = ("certificates", "etcd_restore", "etcd_rotate_ca", "kubeadm", "maintenance", "site", "unmanage")
# Only site takes a part over. The others here write to no such part, or go by the record instead of the inventory.
ALLOW_TAKEOVER = ("adopt", "backup", "backup_repository", "etcd_backup", "reset", "site", "unmanage")
JOIN_NODES = ("add_node", "kubeadm", "restore", "site")


class ActionModule(ActionBase):
    """Decides on the controller. It must work with an inventory that preflight rejects, because reset does."""

    _supports_check_mode = True
    _requires_connection = False

    @escapes_message
    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        result: dict[str, Any] = super().run(tmp, task_vars)
        dummy, options = self.validate_argument_spec(ARGUMENT_SPEC)
        variables, playbook = task_vars or {}, str(options["playbook"])
        groups, hosts = variables["groups"], plain(variables["ansible_play_hosts_all"])
        control_plane = cluster_hosts(groups, ["kube_control_plane"])
        settings, errors = _settings(variables["hostvars"], [*control_plane, *hosts][0])
        if errors:
            return {**result, "failed": True, "msg": "\n".join(errors)}
        name, results = settings["kube_cluster_name"], _results(variables["hostvars"], hosts, options["excluded"])
        identities = {host: parse_identity(each["identity"]) for host, each in results.items()}

        ca_cert_hash = cluster_ca(name, control_plane, identities)
        nodes, unmanaged = cluster_hosts(groups, ["kube_control_plane", "kube_node"]), settings["kube_unmanaged"]
        # Another tool has set up the whole cluster, so this run records nothing.
        roles = {identity.node_role for identity in identities.values()} - {""}
        rescues = playbook == "certificates" and settings["kube_bootstrap"] == "kubeadm" and roles == {UNMANAGED}
        expected = Expected(
            name,
            ca_cert_hash,
            allows_rollback=playbook not in STOPPED_BY_ROLLBACK,
            allows_other_role=playbook == "reset",
            allows_unmanaged=settings["kube_bootstrap"] == "none" or playbook in ("adopt", "unmanage") or rescues,
            allows_takeover=playbook in ALLOW_TAKEOVER,
            joins_nodes=playbook in JOIN_NODES,
            unmanaged=unmanaged,
            adopted=_adopted_hosts(variables["hostvars"], nodes) if unmanaged else [],
        )
        is_known = bool(ca_cert_hash) or results.keys() >= set(control_plane)
        findings = expected.findings(identities, set(control_plane), set(cluster_hosts(groups, ["kube_node"])))
        findings = downgrade_ignored(settings["kube_preflight_ignore"], findings)
        for finding in findings:
            is_fatal = finding.severity == ERROR and options["on_error"] == "fail"
            (errors.append if is_fatal else warn)(as_line(finding))
        if settings["kube_bootstrap"] == "kubeadm" and options["on_error"] == "fail":
            # Without parsing it, because reset accepts an invalid one.
            desired = str(variables["hostvars"][[*control_plane, *hosts][0]].get("kube_version", ""))
            running = [identities[host].version for host in control_plane if host in identities]
            if not errors and (problem := old_cluster_problem(playbook, desired, running)):
                errors.append(str(problem))
        if playbook == "add_node":
            errors += map(str, _addition_problems(expected, [host for host in hosts if host not in results]))
        if playbook in ("kubeadm", "site") and is_known and not ca_cert_hash:
            errors += map(str, _new_cluster_problems(unmanaged))
        if playbook in unmanaged and options["on_error"] == "fail":
            warn(f"kube_unmanaged has {playbook}, so this run changes nothing where that applies")
        parts = selected_parts(variables["ansible_run_tags"], variables["ansible_skip_tags"])
        reset = Reset(name, hosts, parts, control_plane, cluster_hosts(groups, ["etcd"]), results)
        if playbook == "reset" and not errors:
            show("\n".join(reset.lines()), color=constants.COLOR_CHANGED)
            errors += map(str, reset.problems(None if self._task.check_mode else options["confirm"]))
        if errors:
            return {**result, "failed": True, "msg": "\n".join(errors)}

        # A node has the CA itself. Without word from the whole control plane, a recorded hash stays.
        checked = [host for host in hosts if host in results]
        writes_records = playbook not in ("reset", "unmanage") and not rescues
        records = {
            host: {"name": name, "ca_cert_hash": "" if host in nodes else ca_cert_hash, "inventory_name": host}
            for host in checked
        }
        return {
            **result,
            "changed": False,
            "holder": this_run(playbook),
            "lease_seconds": lease_seconds(variables["hostvars"][host] for host in {*control_plane, *hosts}),
            "break_lock": settings["kube_break_lock"],
            "checked": checked,
            "rejected": [finding.host for finding in findings if finding.severity == ERROR],
            "unchecked": [host for host in cluster_hosts(groups) if host not in results],
            "expected": expected._asdict(),
            "ignored": settings["kube_preflight_ignore"],
            "records": {
                host: record
                for host, record in records.items()
                if is_known and writes_records and record != results[host].get("record")
            },
            "unmanaged_records": {
                host: expected.parts(host)
                for host in checked
                if identities[host].node_role and list(identities[host].unmanaged) != expected.parts(host)
            },
            "rescues": rescues,
            "awaits_ca": not ca_cert_hash and not set(checked) <= set(nodes),
            "has_all_parts": len(parts) == len(PARTS),
            "last_keys": reset.last_keys if playbook == "reset" else [],
        }


def _addition_problems(cluster: Expected, silent_hosts: list[str]) -> Iterator[Problem]:
    if not cluster.ca_cert_hash:
        found = f"no node that responds has the cluster {cluster.name}"
        yield Problem("kube_control_plane", found, "a running cluster; quorum.kube.site creates one")
    for host in silent_hosts:
        yield Problem("kube_add_node", f"{host} does not respond", "a running host; see the warning of preflight")


def _new_cluster_problems(unmanaged: list[str]) -> Iterator[Problem]:
    if parts := ", ".join(part for part in unmanaged if part in KUBERNETES_PARTS):
        found = f"{parts}, but no cluster exists, and a new one would lack their secure defaults"
        yield Problem("kube_unmanaged", found, "none of these; for the previous cluster, run quorum.kube.restore")


def _adopted_hosts(hostvars: Mapping[str, Any], nodes: list[str]) -> list[str]:
    """An invalid value counts as false here. The topology rejects it."""
    adopted = []
    for host in nodes:
        values = {"kube_adopted": plain(hostvars[host].get("kube_adopted", False))}
        if parse_variable(host, values, "kube_adopted", []):
            adopted.append(host)
    return adopted


def _settings(hostvars: Mapping[str, Any], host: str) -> tuple[dict[str, Any], list[str]]:
    """Return the settings of a control plane node, and their errors."""
    findings: list[PreflightFinding] = []
    values = {name: plain(hostvars[host][name]) for name in SETTINGS if name in hostvars[host]}
    settings = {name: parse_variable(host, values, name, findings) for name in SETTINGS}
    return settings, [str(Problem(finding.variable, finding.found, finding.expected)) for finding in findings]


def _results(hostvars: Mapping[str, Any], hosts: list[str], excluded: list[Any]) -> dict[str, Mapping[str, Any]]:
    """Return the results of the hosts that have responded."""
    results = {result["item"]: result for result in plain(excluded)}
    for host in hosts:
        variables = hostvars[host]
        results[host] = plain(variables.get("__identity", {}))
        if results[host].get("skipped"):
            probe = variables.get("__preflight_probe", {})
            results[host] = {key: plain(probe[key]) for key in ("identity", "record") if key in probe}
    return {host: result for host, result in results.items() if "identity" in result}
