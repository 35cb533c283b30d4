# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The input of the status checks."""

from __future__ import annotations

from collections.abc import Container, Iterable, Mapping, Sequence
from functools import cache
from typing import Any, NamedTuple, Union, get_args, get_origin, get_type_hints

from ....module_utils._base import clocks
from ....module_utils._certificates.certificate import Certificate
from ....module_utils._status.health import ClusterHealth, HostHealth, UnitHealth
from ..topology_fact import TopologyFact
from .causes import Fault

API_BACKEND = "kube_api"
EXCLUDED = "excluded from this run"

_field_types = cache(get_type_hints)


class HostStatus(NamedTuple):
    """The state of a host. `unknown_reason` is empty if the host was inspected."""

    name: str
    unknown_reason: str
    health: HostHealth
    clock: clocks.Offset | None
    backends: Mapping[str, Mapping[str, Any]]
    endpoint: Mapping[str, Any]
    logins: Mapping[str, str]
    unexpected_logins: Sequence[str]  # the hosts that can log in to this one, although the mesh excludes them
    etcd: Mapping[str, Any]
    backup: Mapping[str, Any]
    effects: Sequence[Mapping[str, Any]] = ()  # `errors` of the module node_effects, which runs only around a change
    other_views: Sequence[ClusterHealth | None] = ()  # from control plane nodes that --limit excludes
    error: str = ""  # the whole message, if the host was not inspected
    is_unreachable: bool = False
    failed_earlier: bool = False  # Ansible has removed it from this run.
    other_lock_holders: Sequence[Mapping[str, Any] | None] = ()  # as the hosts of `other_views` know it
    was_unreachable: bool = False  # at the start of the run, and ever since

    def unit(self, name: str) -> UnitHealth | None:
        """Return a systemd unit, or None if the host does not have it."""
        return next((unit for unit in self.health.units if unit.name == name), None)

    def pod_log(self, pod: str) -> str:
        """Return the line that explains the last exit of a pod of kube-system on this host, or ""."""
        return next((line for name, line in self.health.pod_logs if name == pod), "")


class AddonHealth(NamedTuple):
    """The names of the add-ons that are ready, and lines about the others."""

    ready: Sequence[str] = ()
    problems: Sequence[Fault] = ()
    warnings: Sequence[str] = ()
    held_up: Sequence[Fault] = ()  # the problems of updates that only wait for a node that is down
    sites: str = ""  # a line on the certificates that traefik serves


class Lock(NamedTuple):
    """The lock of another run. Only its own controller can know that it has ended."""

    holder: str
    has_ended: bool


class StatusContext(NamedTuple):
    """The result of the filter `topology`, and all hosts of the inventory."""

    topology: TopologyFact
    hosts: Sequence[HostStatus]
    now: float = 0  # seconds since the epoch
    admin_certificate: Certificate | None = None  # in the controller's kubeconfig
    declared_nodes: Sequence[Mapping[str, Any]] = ()  # the result of the filter with this name
    backup_age_seconds: int | None = None  # of the newest file from the playbook backup
    addons: AddonHealth = AddonHealth()
    check_mode: bool = False
    lock: Lock | None = None
    is_own_run: bool = False  # of the playbook status, and not the end of another one
    lost_claims: Sequence[str] = ()  # those that the restore of this run has found in no backup

    def inspected_hosts(self, only: Container[str] | None = None) -> list[HostStatus]:
        """Return the hosts on which health_info succeeded, in inventory order."""
        return [host for host in self.hosts if not host.unknown_reason and (only is None or host.name in only)]

    def unmanaged(self, name: str) -> list[str]:
        """Return the parts of `kube_unmanaged` that apply to a host; none if the inventory lacks it."""
        return list(self.topology["by_name"].get(name, {}).get("unmanaged", ()))

    def fix(self, part: str, name: str, if_managed: str) -> str:
        """Return the fix for a fault in a part of a host. No playbook repairs an unmanaged one."""
        return f"repair that by hand, because {part} is unmanaged there" if part in self.unmanaged(name) else if_managed

    def host_name(self, key: str) -> str:
        """Return the inventory's name for the name of a Node or an address; `key` itself if no host has it."""
        return next(
            (host["name"] for host in self.topology["hosts"] if key in (host["node_name"], host["address"])), key
        )

    def host_names(self, keys: Iterable[str]) -> list[str]:
        """Return `host_name` for each key."""
        return [self.host_name(key) for key in keys]

    def static_pod_log(self, component: str, name: str) -> str:
        """Return the line that explains the last exit of a static pod on the host `name`, or ""."""
        logs = (pair for host in self.hosts if host.name == name for pair in host.health.pod_logs)
        return next((line for pod, line in logs if self.is_static_pod(pod, component, name)), "")

    def is_static_pod(self, pod: str, component: str, name: str) -> bool:
        """Return whether a pod is a component on the host `name`. The kubelet appends the name of its Node."""
        return pod.startswith(f"{component}-") and self.host_name(pod.removeprefix(f"{component}-")) == name

    def endpoint_message(self, host: HostStatus) -> str:
        """Return the result of a host's probe. haproxy opens its own connections, so its timeouts are no hairpin."""
        if self.topology["mode"] == "keepalived" and host.endpoint.get("state") == "hairpin":
            return "connections time out"
        return str(host.endpoint.get("message", "-"))

    @property
    def previews_first_run(self) -> bool:
        """Whether this is check mode, and no host of the run belongs to a cluster yet."""
        of_run = [host for host in self.hosts if host.unknown_reason != EXCLUDED]
        return self.check_mode and not any(host.unknown_reason or any(host.health.identity) for host in of_run)

    @property
    def skewed_clocks(self) -> dict[str, str]:
        """The hosts whose clocks certainly differ from the others, and by how much."""
        offsets = {host.name: host.clock for host in self.hosts if host.clock}
        return dict(clocks.skewed(offsets))

    @property
    def kubeadm_nodes(self) -> set[str]:
        """The hosts on which the collection runs a kubelet."""
        topology = self.topology
        return {*topology["control_plane"], *topology["nodes"]} if topology["bootstrap"] == "kubeadm" else set()

    @property
    def cluster(self) -> ClusterHealth:
        """The objects of the first host that could query the API; empty if none could."""
        views = (view for host in self.hosts for view in (host.health.cluster, *host.other_views))
        return next((view for view in views if view and not view.error), ClusterHealth())


def host_status(name: str, results: Mapping[str, Any], failed_earlier: bool = False) -> HostStatus:
    """Combine the module results, by the options of the action `status`. Each may be missing.

    `start` is the result of the run's first module on the host.
    """
    host, start = results.get("host", {}), results.get("start", {})
    if failed_earlier and not host and start.get("unreachable"):  # Ansible does not say why it has removed a host.
        host = start
    servers = results.get("haproxy", {}).get("servers", [])
    health = _from_data(HostHealth, host.get("health", {}))
    excluded = results.get("excluded", {}).get("results", [])
    others = [_from_data(HostHealth, entry["health"]) for entry in excluded if "health" in entry]
    return HostStatus(
        name=name,
        unknown_reason=_unknown_reason(host, failed_earlier),
        health=health,
        clock=clocks.offset(host) if "clock" in host else None,
        backends={server["name"]: server for server in servers if server["backend"] == API_BACKEND},
        endpoint=host.get("endpoint", {}),
        logins=results.get("logins", {}).get("logins", {}),
        unexpected_logins=results.get("logins", {}).get("unexpected_sources", ()),
        # A role may have read the members before the host failed or was lost.
        etcd=results.get("etcd", {}) if host and not host.get("unreachable") else {},
        backup=results.get("backup", {}),
        effects=_effects(results.get("effects", {})),
        other_views=[other.cluster for other in others],
        error=str(host.get("msg", "")),
        is_unreachable=bool(host.get("unreachable")),
        failed_earlier=failed_earlier,
        other_lock_holders=[other.lock_holder for other in others],
        was_unreachable=bool(start.get("unreachable") and host.get("unreachable")),
    )


def _effects(result: Mapping[str, Any]) -> Sequence[Mapping[str, Any]]:
    """A module that has failed without a result has checked nothing, which must not pass for success."""
    if "msg" in result and "errors" not in result:
        return [{"check": "hosts", "error": f"the effects were not checked: {result['msg']}", "is_new": True}]
    return list(result.get("errors", ()))


def _from_data(type_: Any, data: Any) -> Any:
    """Reverse `as_data` for a named tuple, `tuple[T, ...]` or `Optional[T]`."""
    if get_origin(type_) is Union:
        return None if data is None else _from_data(get_args(type_)[0], data)
    if get_origin(type_) is tuple:
        return tuple(_from_data(get_args(type_)[0], entry) for entry in data)
    if hasattr(type_, "_fields"):
        return type_(**{name: _from_data(_field_types(type_)[name], value) for name, value in data.items()})
    return data


def _unknown_reason(result: Mapping[str, Any], failed_earlier: bool) -> str:
    text = str(result.get("msg", ""))
    if result.get("unreachable") and "Host key verification failed" in text:  # A banner comes before it.
        return "unreachable: Host key verification failed"
    message = " ".join(text.partition("\n")[0].split())
    if result.get("unreachable"):
        return f"unreachable: {message.rpartition('over ssh: ')[2]}"
    if "health" in result:
        return ""
    if message or failed_earlier:
        return f"not checked: {message or 'failed or unreachable earlier in this run'}"
    return EXCLUDED


def group_by_error(errors: Iterable[tuple[str, str]]) -> list[tuple[str, str]]:
    """Turn pairs of an error and a host into each error with the names of all its hosts, as one text."""
    return [(error, ", ".join(names)) for error, names in hosts_by_error(errors).items()]


def hosts_by_error(errors: Iterable[tuple[str, str]]) -> dict[str, list[str]]:
    """Turn pairs of an error and a host into the hosts of each error."""
    hosts: dict[str, list[str]] = {}
    for error, host in errors:
        hosts.setdefault(error, []).append(host)
    return hosts
