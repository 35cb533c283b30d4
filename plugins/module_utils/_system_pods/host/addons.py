# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Let kubeadm render kube-proxy and CoreDNS, compare them with the cluster, and restore them."""

from __future__ import annotations

import json
import os
from collections.abc import Mapping
from typing import Any

from ..._kubeadm.config import KUBE_PROXY as KUBE_PROXY_API
from ..._kubeadm.config import proxy_mode
from ..._kubeadm.host.configuration import config_flag, node_configuration
from ..._kubeadm.host.documents import as_json, json_documents
from ..._kubeadm.host.kubectl import WAIT_SECONDS, kubectl
from ..._linux.host import Host
from ..addons import (
    COREDNS,
    KUBE_PROXY,
    MISSING,
    Difference,
    Objects,
    by_name,
    cannot_start,
    differences,
    is_replaced,
)
from ..dns import Object

NAMESPACE = "--namespace=kube-system"
ROLLOUT_KINDS = frozenset(("ConfigMap", "DaemonSet", "Deployment", "ServiceAccount"))
_BUILT_IN_NETWORK = "/etc/quorum.kube/pods.conflist"
_APPS = {COREDNS: "kube-dns", KUBE_PROXY: "kube-proxy"}


def get(host: Host, *names: str) -> list[Object]:
    """Return those of the objects KIND/NAME that exist."""
    found = json.loads(kubectl(host, "get", NAMESPACE, "--ignore-not-found", "--output=json", *names) or "{}")
    return list(found.get("items", [found])) if found else []


def compare(host: Host, addon: str, cluster: Mapping[str, Any], proxy: Mapping[str, Any]) -> list[Difference]:
    """Return the differences of an add-on. `proxy` has the fields for a lost KubeProxyConfiguration."""
    if not (rendered := _render(host, addon, cluster, proxy)):
        return []
    live = by_name(get(host, *dict.fromkeys([*map("/".join, rendered), f"DaemonSet/{addon}"])))
    has_built_in_network = host.exists(_BUILT_IN_NETWORK)
    if is_replaced(addon, live, has_built_in_network):
        return [Difference("DaemonSet", addon, "is left to another program")]
    if addon == KUBE_PROXY and not (live.get(("ConfigMap", addon), {}).get("data") or {}).get("config.conf"):
        rendered = _render(host, addon, cluster, {**proxy, "mode": proxy.get("mode") or _mode_in_kernel(host)})
    found = list(differences(rendered, live, is_broken=False))
    if any(entry.kind in ("DaemonSet", "Deployment") and not entry.repaired for entry in found):
        pods = get(host, "pods", f"--selector=k8s-app={_APPS[addon]}")
        # Cilium's users also turn kube-proxy off with a nodeSelector that no node has.
        if cannot_start(pods) and (pods or has_built_in_network or addon == COREDNS):
            return list(differences(rendered, live, is_broken=True))
    return found


def restore(host: Host, addon: str, found: list[Difference]) -> bool:
    """Write the repairs. Return whether the pods of the add-on get replaced."""
    repairs = [entry for entry in found if entry.repaired]
    # Pods last, or they would wait for the kubelet's next attempt.
    for entry in sorted(repairs, key=lambda entry: entry.kind in ("DaemonSet", "Deployment")):
        verb = ["create"] if entry.found == MISSING else ["replace"]
        if verb == ["replace"] and entry.kind.endswith("Binding"):
            verb.append("--force")  # Its role cannot change.
        kubectl(host, *verb, "--filename=-", "--validate=false", stdin=json.dumps(entry.repaired))
    kinds = {entry.kind for entry in repairs}
    # The tokens of running pods belong to the deleted ServiceAccount, and a crashing pod would wait for minutes.
    if kinds & {"ConfigMap", "ServiceAccount"} and get(host, f"daemonset/{addon}"):
        kubectl(host, "rollout", "restart", NAMESPACE, f"daemonset/{addon}")
    return bool(kinds & ROLLOUT_KINDS)


def _render(host: Host, addon: str, cluster: Mapping[str, Any], proxy: Mapping[str, Any]) -> Objects:
    config = [node_configuration(host, "any"), cluster]
    if addon == KUBE_PROXY:
        mode = proxy_mode(proxy.get("mode", ""), os.uname().release)
        config.append({**proxy, "apiVersion": KUBE_PROXY_API, "kind": "KubeProxyConfiguration", "mode": mode})
    argv = ["kubeadm", "init", "phase", "addon", addon, "--print-manifest", config_flag(host, config)]
    text = host.run(argv, timeout=WAIT_SECONDS, check=True).stdout
    return by_name(json_documents(as_json(host, text, check=True).stdout)) if text else {}


def _mode_in_kernel(host: Host) -> str:
    """Return the mode whose rules the node has, or "". Those of another mode than the restored one would stay."""
    if host.exists("/sys/class/net/kube-ipvs0"):
        return "ipvs"
    return "iptables" if ":KUBE-SERVICES " in host.run(["iptables-save", "-t", "nat"]).stdout else ""
