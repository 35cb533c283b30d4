# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The options of the `manifest` action."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import Any, NamedTuple

from ....module_utils._input.manifest_options import ARGUMENT_SPEC, ManifestOptions
from ....module_utils._input.schedule_options import SCHEDULE_ARGUMENT_SPEC, read_schedule_options
from ....module_utils._input.snapshot import ClusterOptions
from ....module_utils._kube.api.apply_methods import MANIFEST, SERVER_SIDE, ApplyMethod
from ....module_utils._kube.results.gate import ABSENT, GATED, PRESENT
from ....module_utils._kube.results.schedule import ScheduleOptions
from ....module_utils._kube.validation.service_network import families_of_subnets
from ....module_utils._kube_api.access import ClusterAccess

DETAILS = ["eviction", "findings", "objects", "placements", "pods", "rollouts", "survival"]
"""The return values that grow with the input."""

POD_NETWORKS = ["none", "routed", "routed-without-policy", "vxlan", "vxlan-without-policy"]
_K8S_ARGUMENT_SPEC: dict[str, dict[str, Any]] = {
    "delete_options": {
        "type": "dict",
        "options": {
            "gracePeriodSeconds": {"type": "int"},
            "preconditions": {"type": "dict"},
            "propagationPolicy": {"type": "str", "choices": ["Background", "Foreground", "Orphan"]},
        },
    },
    "wait_sleep": {"type": "int", "default": 2},
    "wait_timeout": {"type": "int", "default": 300},
}
GATE_ARGUMENT_SPEC: dict[str, dict[str, Any]] = {
    **ARGUMENT_SPEC,
    **SCHEDULE_ARGUMENT_SPEC,
    **_K8S_ARGUMENT_SPEC,
    "allowed_hosts": {"type": "list", "elements": "str", "default": []},
    "baseline": {"type": "path"},
    "chart": {"type": "path"},
    "chart_cache": {"type": "path"},
    "config": {"type": "path"},
    "create_namespace": {"type": "bool", "default": False},
    "crds": {"type": "list", "elements": "path", "default": []},
    "definition": {"type": "raw", "aliases": ["resource_definition"]},
    "drain": {"type": "list", "elements": "str", "default": []},
    "drain_batch": {"type": "int", "default": 1},
    "drain_remove": {"type": "bool", "default": False},
    "dry_run": {"type": "str", "choices": ["none", "server"], "default": "none"},
    "exclude": {"type": "list", "elements": "str", "default": []},
    "fail_on_warnings": {"type": "bool", "default": False},
    "fetch": {"type": "bool", "default": False},
    "kustomize": {"type": "bool", "default": False},
    "mirrors": {"type": "dict", "default": {}},
    "mode": {"type": "str", "choices": ["each", "sequence"], "default": "sequence"},
    "node_memory": {"type": "str"},
    "node_swap": {"type": "str"},
    "pod_network": {"type": "str", "choices": POD_NETWORKS},
    "policy": {"type": "raw"},
    "policy_test": {"type": "bool", "default": False},
    "release_name": {"type": "str"},
    "report": {"type": "list", "elements": "raw", "default": []},
    "return_values": {"type": "list", "elements": "str", "choices": DETAILS, "default": DETAILS},
    "server_side": {"type": "bool", "default": False},
    "server_side_apply": {
        "type": "dict",
        "options": {"field_manager": {"type": "str"}, "force_conflicts": {"type": "bool"}},
    },
    "service_subnet": {"type": "str"},
    "set_values": {"type": "list", "elements": "str", "default": []},
    "state": {"type": "str", "choices": [ABSENT, GATED, PRESENT], "default": GATED},
    "template": {"type": "raw"},
    "values": {"type": "raw", "default": []},
    "wait": {"type": "bool", "default": True},
}


class GateOptions(NamedTuple):
    """The values of `GATE_ARGUMENT_SPEC`."""

    manifests: ManifestOptions
    cluster: ClusterOptions
    schedule: ScheduleOptions
    allowed_hosts: Sequence[str]
    baseline: str | None
    chart: str | None
    chart_cache: str | None
    config: str | None
    create_namespace: bool
    crds: Sequence[str]
    delete_options: Mapping[str, Any] | None
    drain: Sequence[str]
    drain_batch: int
    drain_remove: bool
    dry_run: str
    exclude: Sequence[str]
    fail_on_warnings: bool
    fetch: bool
    kustomize: bool
    mirrors: Mapping[str, str]
    node_memory: str | None
    node_swap: str | None
    pod_network: str | None
    policy: Any
    policy_test: bool
    release_name: str | None
    report: Sequence[Any]
    server_side: bool
    service_subnet: str | None
    set_values: Sequence[str]
    state: str
    values: Sequence[str | Mapping[str, Any]]
    wait: bool
    wait_sleep: int
    wait_timeout: int
    apply_method: ApplyMethod | None = None  # None if only the objects can show how they are applied.
    infers_namespace: bool = False  # The user has named none, so the output of Helm may show it.
    listed_directories: Sequence[str] = ()  # Without -R, kubectl-gate puts their own files into `src`.
    trusts_repository: bool = False  # Only kubectl-gate has this flag.
    is_thorough: bool = False  # With `kubectl-gate -v`, every node of a capacity table is checked for removal.
    processes: int = 1  # Only kubectl-gate forks. Ansible's workers have threads.
    mask: Callable[[str], str] | None = None  # In a task, it replaces the secrets that Ansible knows.

    @property
    def has_manifests(self) -> bool:
        """Whether an option names manifests or a chart."""
        return (
            bool(self.manifests.src or self.manifests.templates or self.chart) or self.manifests.definition is not None
        )

    @property
    def values_files(self) -> list[str]:
        """The paths among the `values`."""
        return [entry for entry in self.values if isinstance(entry, str)]

    @property
    def template_files(self) -> list[str]:
        """The files that the option `template` has rendered."""
        return [template.file for template in self.manifests.templates]

    @property
    def asks_for_capacity(self) -> bool:
        """Whether the option `survive` is about the cluster itself."""
        return self.schedule.survive is not None and not self.has_manifests

    @property
    def needs_no_manifests(self) -> bool:
        """Whether the gate has other work than to check manifests."""
        asks_about_nodes = bool(self.drain) or self.schedule.survive is not None
        return self.policy_test or (asks_about_nodes and not self.has_manifests)

    @property
    def service_families(self) -> frozenset[str]:
        """The IP families of `service_subnet`; none if it is not set or invalid."""
        return families_of_subnets((self.service_subnet or "").split(","))

    def with_access(self, access: ClusterAccess) -> GateOptions:
        """Return the options with a way to the cluster that is already open."""
        return self._replace(cluster=self.cluster._replace(access=access))

    @classmethod
    def from_params(cls, params: Mapping[str, Any]) -> GateOptions:
        return cls(
            manifests=ManifestOptions.from_params(params),
            cluster=ClusterOptions.from_params(
                params, live_by_default=params["state"] == PRESENT or params["dry_run"] == "server"
            ),
            schedule=read_schedule_options(params),
            apply_method=_apply_method(params),
            **{name: params[name] for name in cls._fields if name in GATE_ARGUMENT_SPEC},
        )


def _apply_method(params: Mapping[str, Any]) -> ApplyMethod | None:
    """Return the way of applying that the options name. A mere check need not name one."""
    settings = params["server_side_apply"]
    if params["state"] == GATED and settings is None and not params["server_side"]:
        return None
    method, settings = SERVER_SIDE if params["server_side"] else MANIFEST, settings or {}
    if settings.get("field_manager"):
        method = method._replace(manager=settings["field_manager"])
    if settings.get("force_conflicts") is not None:
        method = method._replace(forces_conflicts=settings["force_conflicts"])
    return method
