# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the stored configuration of a cluster, and compare it and this control plane node with the inventory."""

from __future__ import annotations

import json
from collections.abc import Iterable
from functools import cached_property
from typing import Any, NamedTuple

from ..._base.errors import InputError, Problem
from ..._base.unmanaged import CONTROL_PLANE_DEFAULTS
from ..._base.x509 import alternative_names
from ..._kube.api.scheduler_record import ANNOTATION, NAMESPACE, scheduler_record
from ..._kubeadm.fields import NAMED_LISTS, Change, Path, flatten, with_changes
from ..._kubeadm.host import configuration
from ..._kubeadm.host.cluster_state import recorded_parts
from ..._kubeadm.host.components import has_signed_kubelet
from ..._kubeadm.host.documents import convert_together, parse_yaml
from ..._kubeadm.host.kubectl import kubectl, run_kubectl
from ..._kubeadm.node_defaults import with_controller_manager_flags
from ..._kubeadm.paths import ADMIN_CONF, PKI, manifest_path
from ..._linux.host import Host
from ..._security.plan import CERTIFICATE, CLAIM, KUBE_PROXY, KUBEADM_CONFIG
from ..._security.security import DIRECTORY, FILES, POD_SECURITY, edited_features
from ..._system_pods.addons import enabled_addons
from .. import request as requests
from ..manifests import command_of, manifest_changes, manifest_repairs
from ..request import SECTIONS, Request
from .running import process_difference

SYSTEM = "--namespace=kube-system"
RECORD = "quorum-kube-settings"
"""A ConfigMap of its own, because `kubeadm upgrade` replaces that of kube-proxy."""
CLUSTER_KEY, PROXY_KEY = "ClusterConfiguration", "KubeProxyConfiguration"
PREVIOUS_PROXY_KEY = "previous-kube-proxy"
"""Exists from before a change of kube-proxy until its rollout has begun."""


def restart_marker(component: str) -> str:
    """Return the file that exists from before a change of a static pod until its new process is healthy."""
    return f"{DIRECTORY}/restart-due-{component}"


class PodUpdate(NamedTuple):
    """The manifest of a static pod, the one that kubeadm would generate, and the settings in which they differ."""

    pod: dict[str, Any]
    generated: dict[str, Any]
    changes: list[Change]


class Comparison:
    """Reads each part when it is first needed. Raises InputError for an invalid request, or OSError without an API."""

    def __init__(self, host: Host, node_name: str, request: Request) -> None:
        self.host, self.node_name, self.request = host, node_name, request
        self._updates: dict[str, PodUpdate] = {}

    @cached_property
    def _objects(self) -> dict[str, Any]:
        names = [f"configmap/{name}" for name in ("kubeadm-config", "kube-proxy", RECORD)]
        get = [
            "get",
            SYSTEM,
            *names,
            f"namespace/{NAMESPACE}",
            "--ignore-not-found",
            "--output=json",
            "--request-timeout=10s",
        ]
        try:
            output = kubectl(self.host, *get)
        except OSError:  # A setting may keep the local API server from starting.
            output = run_kubectl(self.host, ADMIN_CONF, get, timeout=30, check=True).stdout
        return {item["metadata"]["name"]: item for item in json.loads(output or "{}").get("items", ())}

    def stored(self, name: str, key: str) -> str:
        """Return a text in one of the ConfigMaps, or ""."""
        return str(self._objects.get(name, {}).get("data", {}).get(key, ""))

    def owned(self, key: str) -> set[Path]:
        """Return the fields that an earlier inventory has set."""
        return set(map(tuple, json.loads(self.stored(RECORD, key) or "[]")))

    @cached_property
    def _current_cluster(self) -> dict[str, Any]:
        if not (text := self.stored("kubeadm-config", CLUSTER_KEY)):
            raise InputError([Problem("ConfigMap kubeadm-config", "missing", "its content from a backup")])
        convert_together(self.host, [text, self.stored("kube-proxy", "config.conf")])
        cluster = parse_yaml(self.host, text)
        try:
            flatten(cluster)
        except InputError as error:  # Otherwise the user would search the inventory.
            named = [problem._replace(place=f"ConfigMap kubeadm-config: {problem.place}") for problem in error.problems]
            raise InputError(named) from None
        return cluster

    @cached_property
    def cluster_changes(self) -> list[Change]:
        features = {feature: self.host.exists(path) for feature, path in FILES.items()}
        defaults = requests.cluster_defaults(self.request, features, has_signed_kubelet(self.host))
        paths = self.owned(CLUSTER_KEY) | self._missing_defaults
        return requests.cluster_changes(self._current_cluster, self.request, paths, defaults)

    @property
    def _missing_defaults(self) -> set[Path]:
        """The flags that a takeover adds. Beside an unmanaged kubelet, nothing else writes them to the manifest."""
        if not (self.request.manages_defaults and CONTROL_PLANE_DEFAULTS in recorded_parts(self.host)):
            return set()
        return flatten(with_controller_manager_flags(self._current_cluster)).keys() - flatten(self._current_cluster)

    @cached_property
    def cluster(self) -> dict[str, Any]:
        """The ClusterConfiguration with the changes."""
        return with_changes(self._current_cluster, self.cluster_changes)

    @property
    def working_proxy(self) -> str:
        """The configuration with which kube-proxy runs, or "" if it is missing, unmanaged or turned off."""
        if not self.request.manages_proxy or KUBE_PROXY not in enabled_addons(self.cluster):
            return ""
        return self.stored(RECORD, PREVIOUS_PROXY_KEY) or self.stored("kube-proxy", "config.conf")

    @cached_property
    def _current_proxy(self) -> dict[str, Any]:
        return parse_yaml(self.host, self.working_proxy)

    @cached_property
    def proxy_changes(self) -> list[Change]:
        owned = self.owned(PROXY_KEY)
        if not (self.working_proxy and (owned or self.request.proxy_fields())):
            return []
        return requests.proxy_changes(self._current_proxy, self.request, owned)

    @property
    def proxy(self) -> dict[str, Any]:
        """The KubeProxyConfiguration with the changes."""
        return with_changes(self._current_proxy, self.proxy_changes)

    @property
    def _paths(self) -> set[Path]:
        return requests.cluster_paths(self.request) | self.owned(CLUSTER_KEY)

    @property
    def certificate_changes(self) -> list[Change]:
        issued = alternative_names(self.host.read(f"{PKI}/apiserver.crt"))
        return requests.certificate_changes(issued, self.cluster, self._paths)

    @cached_property
    def _generated(self) -> dict[str, str]:
        generated = configuration.generate_manifests(self.host, self.node_name, self.cluster)
        convert_together(self.host, [*generated.values(), *(self.host.read(manifest_path(name)) for name in generated)])
        return generated

    def pod_update(self, component: str) -> PodUpdate:
        """Compare a static pod in the settings that the inventory has or had, and in the edits that do not stay."""
        if component not in self._updates:
            self._updates[component] = self._compare_pod(component)
        return self._updates[component]

    def _compare_pod(self, component: str) -> PodUpdate:
        def in_section(paths: Iterable[Path]) -> set[Path]:
            return {path[1:] for path in paths if path[0] == SECTIONS[component] and path[1] in NAMED_LISTS}

        text = self.host.read(manifest_path(component))
        if not (text.strip() and self._generated[component]):  # The module kubeadm restores a lost manifest.
            return PodUpdate({}, {}, [])
        pod, generated = parse_yaml(self.host, text), parse_yaml(self.host, self._generated[component])
        owned = in_section(self._paths)
        found = manifest_changes(pod, generated, owned)
        if not self.request.manages_defaults:
            return PodUpdate(pod, generated, found)
        known = owned | {change.path for change in found}
        repairs = manifest_repairs(pod, generated, in_section(flatten(self.cluster)))
        return PodUpdate(pod, generated, found + [change for change in repairs if change.path not in known])

    def process_difference(self, component: str) -> str:
        """Return how the running process differs from its manifest and its managed files, or ""."""
        pod, admission = self.pod_update(component).pod, FILES[POD_SECURITY]
        files = list(self.request.files(component))
        # With an edited file, the component may not start again.
        if f"--admission-control-config-file={admission}" in (command_of(pod) if pod else ()):
            files += [] if edited_features({admission: self.host.read(admission)}) else [admission]
        is_compared = pod and (files or self.request.manages_defaults)
        return process_difference(self.host, component, pod, files) if is_compared else ""

    def outdated_files(self, component: str) -> dict[str, str]:
        """Return the new text of the component's files that differ. A file that is no longer requested stays."""
        return {path: text for path, text in self.request.files(component).items() if self.host.read(path) != text}

    def needs_restart(self, component: str) -> bool:
        """Return whether a static pod has other settings than requested, or may not have loaded them."""
        is_marked = self.host.exists(restart_marker(component))
        has_changes = self.outdated_files(component) or self.pod_update(component).changes
        return bool(is_marked or has_changes or self.process_difference(component))

    @property
    def is_scheduler_recorded(self) -> bool:
        """Whether the gate finds the requested profiles in the cluster."""
        annotations = self._objects.get(NAMESPACE, {}).get("metadata", {}).get("annotations", {})
        return bool(annotations.get(ANNOTATION, "") == scheduler_record(self.request.scheduler_config))

    @property
    def claims(self) -> dict[str, set[Path]]:
        """The fields to record before any node changes, so that a later run can take each of them off again."""
        claims_proxy = self.request.manages_proxy and not self._proxy_is_due
        proxy = {PROXY_KEY: requests.proxy_paths(self.request)} if claims_proxy else {}
        return {key: paths for key, paths in {CLUSTER_KEY: self._paths, **proxy}.items() if paths != self.owned(key)}

    @property
    def _proxy_is_due(self) -> bool:
        return bool(self.working_proxy and (self.proxy_changes or self.stored(RECORD, PREVIOUS_PROXY_KEY)))

    def due_steps(self) -> list[str]:
        """Return the names of the steps that this node or its cluster needs."""
        has_dropped_fields = self._paths != requests.cluster_paths(self.request)
        due = {
            CLAIM: self.claims,
            CERTIFICATE: self.certificate_changes,
            **{name: self.needs_restart(name) for name in SECTIONS},
            KUBEADM_CONFIG: self.cluster_changes or has_dropped_fields or not self.is_scheduler_recorded,
            KUBE_PROXY: self._proxy_is_due,
        }
        return [step for step, reason in due.items() if reason]
