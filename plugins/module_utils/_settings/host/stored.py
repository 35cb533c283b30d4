# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare a control plane node and the add-ons with kubeadm-config, which has the settings of the last run."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Iterator
from functools import cached_property

from ..._base.unmanaged import CONTROL_PLANE_DEFAULTS, KUBE_PROXY
from ..._kubeadm.drift import KEPT, OVERRIDE, RESTORED, Drift
from ..._kubeadm.fields import Change, Path, flatten
from ..._kubeadm.host.configuration import document_problems
from ..._kubeadm.host.documents import is_damaged
from ..._kubeadm.paths import manifest_path
from ..._kubeadm.static_pods import COMPONENTS
from ..._linux.host import Host
from ..._net.families import canonical_subnets
from ..._system_pods.addons import enabled_addons
from ..._system_pods.host.addons import compare
from ..hand_edits import weakened_fields
from ..manifests import edited_fields, hand_edits
from ..request import Request
from .state import CLUSTER_KEY, PROXY_KEY, Comparison

# What kubeadm sets in a KubeProxyConfiguration (cmd/kubeadm/app/componentconfigs/kubeproxy.go, 1.34), and the role.
_PROXY_DEFAULTS = ("apiVersion", "bindAddress", "clientConnection.kubeconfig", "clusterCIDR", "kind", "mode")
_PROXY = "ConfigMap kube-proxy"
# kubeadm reads values as kube-proxy does. It also rejects an unknown field, about which kube-proxy only warns
# (loadConfig in cmd/kube-proxy/app/options.go, 1.34).
_UNREADABLE_VALUE = re.compile("cannot unmarshal|time: |quantities must match")
_CANNOT_START = "keeps the next pod of kube-proxy from starting"


class StoredComparison(Comparison):
    """A comparison without an inventory."""

    def __init__(self, host: Host, unmanaged: Collection[str] = ()) -> None:
        request = Request(
            manages_defaults=CONTROL_PLANE_DEFAULTS not in unmanaged, manages_proxy=KUBE_PROXY not in unmanaged
        )
        super().__init__(host, "any", request)
        self._unmanaged = unmanaged

    @cached_property
    def cluster_changes(self) -> list[Change]:
        fields = flatten(self._current_cluster) if self.request.manages_defaults else {}
        return [Change(path, fields[path], None) for path in weakened_fields(fields) if path not in self._paths]

    @property
    def _paths(self) -> set[Path]:
        return self.owned(CLUSTER_KEY)

    def control_plane_drift(self) -> Iterator[Drift]:
        """Yield the differences of kubeadm-config, the static pods and their processes."""
        if self.cluster_changes:
            names = ", ".join(change.name for change in self.cluster_changes)
            yield Drift(RESTORED, "ConfigMap kubeadm-config", f"turns a protection off with {names}")
        for name in COMPONENTS:
            pod, generated, repairs = self.pod_update(name)
            if not pod:
                continue
            repaired = {change.path for change in repairs}
            kept = [change for change in hand_edits(pod, generated) if change.path not in repaired]
            if repairs:
                yield Drift(RESTORED, manifest_path(name), _describe(repairs))
            elif difference := self.process_difference(name):
                yield Drift(RESTORED, f"the process of {name}", difference)
            if found := _describe(kept, edited_fields(pod, generated)):
                yield Drift(KEPT, manifest_path(name), found)

    def addon_drift(self) -> Iterator[Drift]:
        """Yield the differences of kube-proxy and CoreDNS."""
        for addon in enabled_addons(self.cluster, self._unmanaged):
            for entry in compare(self.host, addon, self.cluster, {}):
                yield Drift(RESTORED if entry.repaired else KEPT, entry.place, entry.found)
        if self.working_proxy:
            yield from self._proxy_drift()

    def _proxy_drift(self) -> Iterator[Drift]:
        try:
            fields = flatten(self._current_proxy)
        except OSError:
            if not is_damaged(self.host, self.working_proxy):
                raise
            yield Drift(OVERRIDE, _PROXY, f"{_CANNOT_START}: config.conf is not YAML with a kind")
            return
        edited = {".".join(path) for path, value in fields.items() if value and value not in ("0", "0s")}
        pod_subnet = canonical_subnets(self.cluster.get("networking", {}).get("podSubnet", ""))
        if fields and canonical_subnets(str(fields.get(("clusterCIDR",), ""))) != pod_subnet:
            yield Drift(KEPT, _PROXY, "differs in clusterCIDR")
        if names := sorted(edited - {*_PROXY_DEFAULTS, *map(".".join, self.owned(PROXY_KEY))}):
            found = f"also has {', '.join(names)}"
            problems = document_problems(self.host, _PROXY, self._current_proxy)
            if problems and _UNREADABLE_VALUE.search(problems[0].found):
                yield Drift(OVERRIDE, _PROXY, f"{found}, and {_CANNOT_START}: {problems[0].found}")
            else:
                yield Drift(KEPT, _PROXY, found)


def _describe(changes: Iterable[Change], other_fields: Iterable[str] = ()) -> str:
    names: dict[str, list[str]] = {"lacks": [], "also has": [], "differs in": list(other_fields)}
    for (kind, name), old, new in changes:
        prefix = {"extraArgs": "--", "extraEnvs": "the variable ", "extraVolumes": "the volume "}[kind]
        names["lacks" if old is None else "also has" if new is None else "differs in"].append(prefix + name)
    return " and ".join(f"{verb} {', '.join(found)}" for verb, found in names.items() if found)
