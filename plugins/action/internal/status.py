# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The action `status`."""

from __future__ import annotations

import json
import time
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleActionFail
from ansible.plugins.action import ActionBase

from ...module_utils._base.errors import InputError
from ...plugin_utils._cluster.backup.archive import newest_backup_age
from ...plugin_utils._cluster.inventory.hostvars import REMOVED_GROUP, cluster_hostvars
from ...plugin_utils._cluster.inventory.nodes import declared_nodes
from ...plugin_utils._cluster.status.certificates import read_admin_certificate
from ...plugin_utils._cluster.status.cluster import as_dict, faults, how_to_use, problems_by_check, render
from ...plugin_utils._cluster.status.comparison import (
    Problem,
    api_failure,
    as_problems,
    compare,
    failure,
    is_working,
    without_new_nodes,
)
from ...plugin_utils._cluster.status.context import AddonHealth, Lock, StatusContext, host_status
from ...plugin_utils._cluster.status.outages import known_outages
from ...plugin_utils._cluster.status.unready_workers import (
    PLAYBOOKS,
    addon_failure,
    down_failure,
    unready_failure,
    unready_workers,
)
from ...plugin_utils._cluster.status.verification import Changes, changes_of
from ...plugin_utils._cluster.topology_fact import TopologyFact, topology
from ...plugin_utils._run.lock.holder import describe, has_ended, this_run
from ...plugin_utils._run.output import escapes_message, warn
from ...plugin_utils._run.result import RunResult
from ...plugin_utils._values.plain import plain

OPTIONS = ("host", "excluded", "haproxy", "logins", "etcd", "backup", "effects")
FAILING_STATES = {"never": (), "problem": ("problem",), "warning": ("problem", "warning")}


class ActionModule(ActionBase):
    """Shows the results that the hosts of this run have registered."""

    _supports_check_mode = True
    _requires_connection = False

    @escapes_message
    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        result: dict[str, Any] = super().run(tmp, task_vars)
        string_list = {"type": "list", "elements": "str", "default": []}
        stage = {"type": "str", "choices": ["before", "after"]}
        spec = {**dict.fromkeys(OPTIONS, string_list), "stage": stage, "baseline": {"type": "raw"}}
        dummy, options = self.validate_argument_spec({**spec, "joins_nodes": {"type": "bool", "default": False}})
        joins_nodes = options.pop("joins_nodes")
        stage, before = options.pop("stage"), plain(options.pop("baseline"))
        variables = task_vars or {}
        hostvars = cluster_hostvars(variables)
        cluster = topology(hostvars, variables["groups"])
        names = [host["name"] for host in cluster["hosts"]]
        failed = set(variables["ansible_play_hosts_all"]) - set(variables["ansible_play_hosts"])
        results = {name: self._results(hostvars[name], {**options, "start": ["__identity"]}) for name in names}
        for name in set(names) - set(variables["ansible_play_hosts"]):
            if "health" in results[name].get("host", {}):  # It is from an earlier play, and no longer true.
                results[name] = {}
        hosts, now = [host_status(name, results[name], name in failed) for name in names], time.time()
        admin = read_admin_certificate(cluster["kubeconfig"], now)
        age = newest_backup_age(Path(cluster["backup_dir"]), cluster["cluster_name"], now)
        declared = declared_nodes(hostvars, variables["groups"])
        context = StatusContext(cluster, hosts, now, admin, declared, age, check_mode=self._task.check_mode)
        context = context._replace(is_own_run=stage is None)  # Only the playbook status has no stage.
        context = context._replace(lost_claims=plain(variables.get("__restore", {}).get("volumes", {}).get("lost", [])))
        if cluster["addons"] and context.cluster.nodes:
            # The certificate of a site must not fail another run.
            context = context._replace(addons=self._addon_health(cluster, variables, with_sites=context.is_own_run))
        if stage == "before":
            workers = unready_workers(context) if variables["__run"]["holder"]["playbook"] in PLAYBOOKS else []
            return {**result, "changed": False, **self._before(context, joins_nodes), "unready_workers": workers}
        own_holder = plain(variables["__run"]["holder"]) if stage else None
        context = context._replace(lock=self._other_lock(context, own_holder))
        report = as_dict(context)
        text, needs_attention = render(context, self._display.verbosity > 0), report["state"] != "healthy"
        if cluster["status_json"]:
            self._write(Path(cluster["status_json"]).expanduser(), report)
        fail_on = cluster["status_fail_on"] or ("problem" if context.is_own_run else "never")
        is_failing = report["state"] in FAILING_STATES[fail_on]
        message = f"the cluster has a {report['state']}; see above" if is_failing else ""
        # With a problem, its fix is the next step. Only the owner of a new cluster has yet to find the kubeconfig.
        is_new = variables.get("__site", {}).get("creates_cluster")
        usage = how_to_use(context) if is_new or not report["problems"] else ""
        if stage == "after":
            result.update(self._after(context, before, variables))
            result["failure"] = result["failure"] or message
            next_step = usage if variables["__run"]["holder"]["playbook"] in ("restore", "site") else ""
            result.update(text=text, needs_attention=needs_attention, next_step=next_step)
        else:
            result.update(RunResult(text, needs_attention, message, usage).deliver())
        return {**result, "changed": False, "problems": report["problems"]}

    @staticmethod
    def _before(context: StatusContext, joins_nodes: bool) -> dict[str, Any]:
        result: dict[str, Any] = {"has_regressions": any(host.health.regressions for host in context.hosts)}
        result["down"] = known_outages(context, faults(context))
        # Without the API, the checks miss the problems that a repair would then seem to have caused.
        if context.kubeadm_nodes and not context.cluster.nodes:
            warn("the API does not respond, so this run cannot compare the problems before and after it")
            return {**result, "baseline": None, "is_working": False}
        problems = as_problems(problems_by_check(context))
        if joins_nodes:
            problems = without_new_nodes(context, problems)
        baseline = [problem._asdict() for problem in sorted(problems)]
        return {**result, "baseline": baseline, "is_working": bool(context.kubeadm_nodes) and is_working(problems)}

    @staticmethod
    def _other_lock(context: StatusContext, own_holder: dict[str, Any] | None) -> Lock | None:
        """Return the lock of another run. Only the control plane keeps one, so the word of a worker does not count."""
        holders = [holder for host in context.hosts for holder in host.other_lock_holders]
        holders += [host.health.lock_holder for host in context.inspected_hosts(context.topology["control_plane"])]
        for holder in holders:
            if isinstance(holder, dict) and holder != own_holder:
                return Lock(describe(holder), has_ended(holder, this_run("status")))
        return None

    @staticmethod
    def _after(context: StatusContext, before: Any, variables: dict[str, Any]) -> dict[str, Any]:
        removed = variables["groups"].get(REMOVED_GROUP, ())
        baseline = None if before is None else {Problem(**entry) for entry in before}
        worse = compare(context, baseline, problems_by_check(context), removed)
        playbook = variables["__run"]["holder"]["playbook"]
        regression = failure(context, worse, playbook)
        if not regression and "baseline" in variables.get("__before", {}):
            regression = api_failure(context)
        workers = plain(variables.get("__before", {}).get("unready_workers", []))
        unready = unready_failure(context, faults(context), workers) if workers else ""
        addons = addon_failure(context) if playbook in ("addons", "site") and not context.check_mode else ""
        down = down_failure(context, workers, playbook)
        return {
            "is_worse": bool(regression),
            "may_recover": bool(unready) and changes_of(variables) is Changes.ANY,
            "failure": "\n".join(filter(None, (regression, addons, unready, down))),
            "regressions": list(worse),
        }

    def _addon_health(self, cluster: TopologyFact, variables: dict[str, Any], with_sites: bool = False) -> AddonHealth:
        # The Kubernetes client is slow to import.
        from ...plugin_utils._cluster.addons.health import not_checked, read_health
        from ...plugin_utils._run.tunnel.route import api_proxy

        server = cluster["name"] if cluster["mode"] == "none" else cluster["address"]
        kubeconfig, endpoint = cluster["kubeconfig"], (server, cluster["port"])
        ssh_hosts = {}
        if with_sites:
            for host in cluster["hosts"]:
                ssh_hosts[host["node_name"]] = str(
                    variables["hostvars"][host["name"]].get("ansible_host", host["name"])
                )
        try:
            with api_proxy(self, variables, {"kubeconfig": kubeconfig}) as proxy:
                return read_health(cluster["addons"], kubeconfig, endpoint, proxy, with_sites, ssh_hosts)
        except InputError as error:
            return not_checked(f"{error.problems[0].place}: {error.problems[0].found}")

    @staticmethod
    def _write(path: Path, report: dict[str, Any]) -> None:
        try:
            path.write_text(json.dumps(report, indent=2) + "\n", encoding="utf-8")
        except OSError as error:
            raise AnsibleActionFail(f"kube_status_json: {path}: {error.strerror} (expected a writable file)") from None

    @staticmethod
    def _results(variables: Any, options: dict[str, list[str]]) -> dict[str, Any]:
        """Return, for each option, the host's first registered result that was not skipped."""
        registered: dict[str, Any] = {}
        for option, names in options.items():
            values = (plain(variables[name]) for name in names if name in variables)
            value = next((value for value in values if not value.get("skipped")), None)
            if value is not None:
                registered[option] = value
        return registered
