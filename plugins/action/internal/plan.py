# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The action `plan`: pass what the hosts have registered to the pure plan of an operation, and show it."""

from __future__ import annotations

import json
import shlex
import time
from collections.abc import Mapping
from typing import TYPE_CHECKING, Any, NamedTuple

from ansible import constants
from ansible.module_utils.parsing.convert_bool import boolean
from ansible.plugins.action import ActionBase

from ...module_utils._base.data import as_data
from ...module_utils._base.errors import InputError, Problem
from ...module_utils._base.unmanaged import SSH_TRUST
from ...module_utils._drain.drain import due_hook, has_managed_cordon
from ...module_utils._upgrade.state import NodeState
from ...plugin_utils._cluster.adoption.unmanage import UnmanagePlan, plan_unmanage, require_confirmation, summarize
from ...plugin_utils._cluster.certificates.plan import plan_renewal, problems, render
from ...plugin_utils._cluster.certificates.rescue import Rescue
from ...plugin_utils._cluster.inventory.findings import ERROR, PreflightFinding
from ...plugin_utils._cluster.inventory.hostvars import REMOVED_GROUP, cluster_hosts, read_inventory
from ...plugin_utils._cluster.inventory.topology import Topology, parse_topology
from ...plugin_utils._cluster.inventory.variables.confirmation import confirmation_problems
from ...plugin_utils._cluster.inventory.variables.definitions import parse_variable
from ...plugin_utils._cluster.inventory.variables.hooks import describe_hooks
from ...plugin_utils._cluster.nodes.addition import AdditionPlan, addons_before_join, plan_addition, tainted_host
from ...plugin_utils._cluster.nodes.context import failure
from ...plugin_utils._cluster.preflight.table import summary, table
from ...plugin_utils._cluster.status.changes import PLANNED_HOSTS
from ...plugin_utils._cluster.topology_fact import topology
from ...plugin_utils._cluster.upgrade.context import UpgradeContext
from ...plugin_utils._cluster.upgrade.plan import describe, describe_defaults
from ...plugin_utils._run.command_line import login_options, password_options
from ...plugin_utils._run.limit import parse_limit
from ...plugin_utils._run.output import escapes_message, show, warn
from ...plugin_utils._run.reset import Remains, describe_result, selected_parts
from ...plugin_utils._run.result import RunResult
from ...plugin_utils._run.survey.parts import Part
from ...plugin_utils._run.survey.plan import new_host_kind, plan_site
from ...plugin_utils._values.plain import plain

# The plans with a drain load all rules of the gate, so only the operations that need them import them.
if TYPE_CHECKING:
    from ...plugin_utils._cluster.maintenance.plan import HostUpdates, MaintenancePlan
    from ...plugin_utils._cluster.nodes.removal import RemovalPlan


class Request(NamedTuple):
    """The variables of the task, and its options."""

    variables: Mapping[str, Any]
    results: str
    quiet: bool
    check_mode: bool
    verbose: bool

    def registered(self, name: str) -> dict[str, Any]:
        """Return a variable of each host of the play; {} if the host has none."""
        hostvars = self.variables["hostvars"]
        return {str(host): plain(hostvars[host].get(name, {})) for host in self.variables["ansible_play_hosts_all"]}

    def probes(self) -> list[Any]:
        """Return the results of the loop that the first host has run over its delegates."""
        return list(plain(self.variables[self.results]["results"]))

    def parsed_topology(self, **more_groups: list[str]) -> Topology:
        """Return the parsed inventory."""
        groups = {**self.variables["groups"], **more_groups}
        return parse_topology(read_inventory(self.variables["hostvars"], groups))[0]


def _add_node(request: Request) -> dict[str, Any]:
    in_run = set(plain(request.variables["ansible_play_hosts_all"]))
    return _show(plan_addition(request.parsed_topology(), in_run, parse_limit(request.variables).negated))


def _certificates(request: Request) -> dict[str, Any]:
    results, cluster = request.registered(request.results), plain(request.variables["__topology"])
    states = {str(host): results[host] for host in request.variables["ansible_play_hosts"]}
    plan = plan_renewal(states, cluster)
    if plan.steps or not request.quiet:
        only_due = request.quiet or not request.check_mode
        show(render(states, cluster, plan, time.time(), only_due=only_due, verbose=request.verbose))
    if lines := [str(problem) for problem in problems(states, cluster, plan)]:
        return {"failed": True, "msg": "\n".join(lines)}
    return {**as_data(plan), "changed": any(plan)}


def _rescue(request: Request) -> dict[str, Any]:
    variables, results = request.variables, request.registered(request.results)
    own, findings = variables["hostvars"][next(iter(results))], list[PreflightFinding]()
    names = ("kube_certificate_renew_before_days", "kube_cluster_name", "kube_preflight_ignore", "kube_confirm")
    values = {name: plain(own[name]) for name in names if name in own}
    before_days, cluster, ignored, confirm = (parse_variable("", values, name, findings) for name in names)
    if findings:
        raise InputError([Problem(finding.variable, finding.found, finding.expected) for finding in findings])
    rescue = Rescue(results, cluster_hosts(variables["groups"], ["kube_control_plane"]), before_days, ignored)
    show(rescue.render(time.time(), only_due=not request.check_mode, verbose=request.verbose))
    if errors := list(rescue.problems()):
        raise InputError(errors)
    unconfirmed = confirmation_problems(confirm, "certificates", cluster)
    if rescue.plan.steps and unconfirmed and not variables["ansible_check_mode"]:
        command = ["ansible-playbook", *(f"--inventory={path}" for path in variables["ansible_inventory_sources"])]
        if variables.get("ansible_limit"):
            command.append(f"--limit={variables['ansible_limit']}")
        command += [*login_options(), *password_options()]
        command += ["quorum.kube.certificates", "-e", f"kube_confirm=certificates:{cluster}"]
        advice = f"Another tool has set up this cluster. Nothing has changed. To continue, run: {shlex.join(command)}"
        return {"failed": True, "msg": f"{unconfirmed[0]}\n{advice}"}
    nodes = [state["node_name"] for state in results.values()]
    return {**as_data(rescue.plan), "nodes": nodes, "changed": bool(rescue.plan.steps)}


def _drains(request: Request) -> dict[str, Any]:
    from ...plugin_utils._cluster.nodes.setting_drains import plan_drains

    plan = plan_drains(request.parsed_topology(), request.probes(), plain(request.variables["__site"]["drained"]))
    show("\n".join(plan.lines), color=constants.COLOR_CHANGED)
    return {"hosts": plan.hosts}


def _taint(request: Request) -> dict[str, Any]:
    from ...plugin_utils._cluster.nodes.first_taint import plan_taint

    variables = request.variables
    host = plain((variables.get("__addition") or variables["__site"])["tainted"])
    plan = plan_taint(request.parsed_topology(), request.probes(), host, variables)
    if plan.lines:
        show("\n".join(plan.lines), color=constants.COLOR_CHANGED)
    if plan.refusal:
        return {"failed": True, "msg": plan.refusal}
    if plan.warning:
        warn(plan.warning)
    return {"hosts": []}


def _maintenance(request: Request) -> dict[str, Any]:
    from ...plugin_utils._cluster.maintenance.plan import plan_maintenance

    hostvars = request.variables["hostvars"]
    updates = {str(name): _updates(hostvars[name]) for name in request.variables["ansible_play_hosts_all"]}
    cluster = request.parsed_topology()
    plan = plan_maintenance(cluster, request.probes(), updates)
    return _show(plan, cluster.hooks if set(plan.hosts) & set(plan.nodes) else {})


def _updates(variables: Mapping[str, Any]) -> HostUpdates:
    from ...plugin_utils._cluster.maintenance.plan import HostUpdates

    result = plain(variables.get("__updates", {"msg": "unreachable, or a task has failed"}))
    if "packages" not in result:
        return HostUpdates(error=failure(result))
    return HostUpdates(result["packages"], result["reboot_required"], bool(variables.get("container_runtime_pending")))


def _remove_node(request: Request) -> dict[str, Any]:
    from ...plugin_utils._cluster.nodes.removal import plan_removal

    before = request.parsed_topology()
    if len(request.variables["ansible_play_hosts_all"]) < len(before.hosts):
        raise InputError([Problem("--limit", "it excludes hosts", "none, because every host knows the removed ones")])
    after = request.parsed_topology(**{REMOVED_GROUP: before.settings["kube_remove_node"]})
    plan = plan_removal(before, after, request.probes())
    hooks = {name: path for name, path in before.hooks.items() if name == "before_drain"}
    # A removal without work has failed. Its hosts can be missing from the inventory.
    return {**_show(plan, hooks if plan.drained_nodes else {}), "changed": True}


def _show(
    plan: AdditionPlan | RemovalPlan | MaintenancePlan | UnmanagePlan, hooks: Mapping[str, str] | None = None
) -> dict[str, Any]:
    show("\n".join([*plan.lines, *describe_hooks(hooks or {})]), color=constants.COLOR_CHANGED)
    return {**plan._asdict(), "changed": bool(plan.hosts), PLANNED_HOSTS: plan.hosts}


def _site(request: Request) -> dict[str, Any]:
    results, variables = request.registered(request.results), request.variables
    surveys = {str(host): results[host] for host in variables["ansible_play_hosts"]}
    parts = [Part(**row) for row in variables["__parts"]]
    identities = [*plain(variables["ssh_trust_identities"]).values()]
    edits = plain(variables.get("__preflight", {}).get("edits", []))
    manages_ssh_trust = SSH_TRUST not in variables["__topology"]["unmanaged"]
    new_hosts = _new_hosts(variables)
    creates_cluster = all(host in new_hosts for host in variables["__topology"]["control_plane"])
    is_growing = new_hosts and not creates_cluster
    why_skipped = _why_without_survey(variables)
    plan = plan_site(surveys, parts, identities, edits, manages_ssh_trust, why_skipped, new_hosts)
    hooks = plain(variables["__topology"]["hooks"]) if plan.has_differences and not plan.refusal else {}
    lines = [*plan.lines, *describe_hooks(hooks, "each running node whose kubelet or containerd changes")]
    show("\n".join(lines), color=constants.COLOR_CHANGED)
    has_work = plan.has_differences or any(len(plan.converged.get(host, ())) < len(parts) for host in surveys)
    changes_ownership = bool(variables["__run"]["unmanaged_records"])
    is_harmless = all(survey.get("is_harmless") for survey in surveys.values())
    return {
        "converged": plan.converged,
        "has_work": has_work or changes_ownership,
        "is_harmless": is_harmless and not edits and not changes_ownership,
        "refusal": plan.refusal,
        "drained": list(plan.drained),
        "new_hosts": list(new_hosts),
        "creates_cluster": creates_cluster,
        "tainted": tainted_host(request.parsed_topology(), new_hosts, surveys) if is_growing else "",
        "addons": addons_before_join(request.parsed_topology(), new_hosts) if is_growing else [],
    }


def _new_hosts(variables: Mapping[str, Any]) -> dict[str, str]:
    """Return what each new host of the run becomes."""
    kinds = {}
    for host in variables["ansible_play_hosts"]:
        probe = variables["hostvars"][host].get("__preflight_probe")
        if probe and (kind := new_host_kind(probe, variables["__topology"]["by_name"][host]["groups"])):
            kinds[str(host)] = kind
    return kinds


def _why_without_survey(variables: Mapping[str, Any]) -> str:
    """Return the reason for which plays/survey.yml would skip its survey."""
    if "__restore" in variables:
        return "a restore"
    if variables.get("__preflight", {}).get("endpoint_change"):
        return "a new API endpoint"
    return "a new cluster"


def _unmanage(request: Request) -> dict[str, Any]:
    cluster = request.parsed_topology()
    result = _show(plan_unmanage(cluster, request.registered(request.results)))
    if not request.variables["ansible_check_mode"]:
        require_confirmation(cluster)
    return result


def _unmanaged(request: Request) -> dict[str, Any]:
    return RunResult("\n".join(summarize(request.parsed_topology(), request.registered(request.results)))).deliver()


def _volume_restore(request: Request) -> dict[str, Any]:
    from ...plugin_utils._cluster.backup.volume_plan import plan_volume_restore
    from ...plugin_utils._cluster.backup.volume_storage import VolumeStorage

    probes = request.probes()
    if "volumes" not in probes[-1]:
        expected = "a working API server; see quorum.kube.status"
        raise InputError([Problem(probe["item"], failure(probe), expected) for probe in probes])
    variables = request.variables
    storage = VolumeStorage(
        plain(variables["__topology"]), variables["hostvars"], plain(variables["__run"]["restored"])
    )
    outside_limit = set(cluster_hosts(variables["groups"])).difference(variables["ansible_play_hosts_all"])
    context = storage.context(probes[-1]["volumes"], "__node_volumes")
    context = context._replace(users=probes[-1]["users"], outside_limit=outside_limit)
    plan = plan_volume_restore(context, request.check_mode, show)
    return {"volumes": plan.as_dict(), "changed": bool(plan.downloads), PLANNED_HOSTS: list(plan.downloads)}


def _was_reset(request: Request) -> dict[str, Any]:
    """Read no topology, because reset works with an inventory that preflight rejects."""
    variables, run = request.variables, plain(request.variables["__run"])
    done = plain(variables["ansible_play_hosts"])
    failed = [host for host in plain(variables["ansible_play_hosts_all"]) if host not in done]
    own = request.registered("kube_reset_images")
    nodes = cluster_hosts(variables["groups"], ["kube_control_plane", "kube_node"], only=done)
    with_images = [host for host in nodes if not boolean(str(own[host]), strict=False)]
    etcd, control_plane = (cluster_hosts(variables["groups"], [group]) for group in ("etcd", "kube_control_plane"))
    remains = Remains(etcd, run["last_keys"], with_images, nodes, control_plane)
    parts = selected_parts(variables["ansible_run_tags"], variables["ansible_skip_tags"])
    lines = describe_result(run["expected"]["name"], parts, done, failed, remains)
    return RunResult("\n".join(lines), needs_attention=bool(failed)).deliver()


def _upgrade(request: Request) -> dict[str, Any]:
    from ...plugin_utils._cluster.upgrade.checks import check_upgrade

    context = _upgrade_context(request)
    hops, findings, notes = check_upgrade(context)
    failed = any(finding.severity == ERROR for finding in findings)
    if hops:
        objects = request.registered("__upgrade_objects").get(context.topology["control_plane"][-1], {})
        lines = [describe(context, hops), *describe_defaults(context, objects), *notes]
        if any(hop.hosts for hop in hops):
            lines += describe_hooks(context.topology["hooks"], "each drain")
        show("\n".join(lines) + "\n\n")
    color = constants.COLOR_ERROR if failed else constants.COLOR_WARN if findings else constants.COLOR_OK
    show(table(findings), color=color)
    if failed:
        return {"failed": True, "msg": summary(findings)}
    cordoned = {node["metadata"]["name"] for node in context.of_kind("Node") if has_managed_cordon(node)}
    if context.topology["hooks"]:  # plays/due_hooks.yml uncordons these, after their hook.
        cordoned -= {node["metadata"]["name"] for node in context.of_kind("Node") if due_hook(node)}
    return {
        "changed": any(hop.hosts for hop in hops),
        "hops": [hop.as_dict(context) for hop in hops],
        "cordoned": [name for name in context.node_names.values() if name in cordoned],
        "cluster_configuration": context.cluster_configuration,
    }


def _upgrade_context(request: Request) -> UpgradeContext:
    infos, views = request.registered(request.results), request.registered("__upgrade_etcd")
    cluster = topology(request.variables["hostvars"], request.variables["groups"])
    # A worker could forge kubeadm-config, which selects the images of the control plane.
    objects = (info.get("objects", "[]") for host, info in infos.items() if host in cluster["control_plane"])
    parsed = request.parsed_topology()
    has_mirrors = any(host.settings["kube_mirrors"] for host in parsed.hosts)
    return UpgradeContext(
        topology=cluster,
        nodes={host: NodeState(**info["node"]) for host, info in infos.items() if "node" in info},
        failures={host: info["msg"] for host, info in infos.items() if "msg" in info and not info.get("skipped")},
        objects=[item for text in objects for item in json.loads(text)],
        etcd=next((view for view in views.values() if "members" in view), {}),
        addons=parsed.settings["kube_addons"] if cluster["addons"] else (),
        has_pins_or_mirrors=has_mirrors or bool(parsed.settings["kube_image_digests"]),
    )


OPERATIONS = {
    "add_node": _add_node,
    "certificates": _certificates,
    "drains": _drains,
    "maintenance": _maintenance,
    "remove_node": _remove_node,
    "rescue": _rescue,
    "site": _site,
    "taint": _taint,
    "unmanage": _unmanage,
    "unmanaged": _unmanaged,
    "upgrade": _upgrade,
    "volume_restore": _volume_restore,
    "was_reset": _was_reset,
}
ARGUMENT_SPEC = {
    "operation": {"type": "str", "choices": list(OPERATIONS), "required": True},
    "results": {"type": "str", "default": ""},
    "quiet": {"type": "bool", "default": False},
}


class ActionModule(ActionBase):
    """Reports a change only in check mode, in which the playbook stops after the plan."""

    _supports_check_mode = True
    _requires_connection = False

    @escapes_message
    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        result: dict[str, Any] = super().run(tmp, task_vars)
        dummy, options = self.validate_argument_spec(ARGUMENT_SPEC)
        check_mode, verbose = bool(self._task.check_mode), self._display.verbosity > 0
        request = Request(task_vars or {}, options["results"], options["quiet"], check_mode, verbose)
        try:
            plan = OPERATIONS[options["operation"]](request)
        except InputError as error:
            return {**result, "failed": True, "msg": str(error)}
        return {**result, **plan, "changed": self._task.check_mode and plan.get("changed", False)}
