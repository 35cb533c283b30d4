# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module kubeadm_objects: restore the add-ons, and configure them and kubeadm-config for the loss of a node."""

from __future__ import annotations

import json
from collections.abc import Mapping
from typing import Any, Optional

from ..._base import unmanaged as parts
from ..._base.change_classes import in_place, restart
from ..._base.data import Params, Result
from ..._base.host.timeouts import duration
from ..._base.minors import OLDEST_SUPPORTED
from ..._kubeadm.config import deep_merge
from ..._kubeadm.host.control_plane import cluster_configuration, patch_cluster_configuration
from ..._kubeadm.host.kubectl import WAIT_SECONDS, get_raw, kubectl
from ..._kubeadm.node_defaults import with_controller_manager_flags
from ..._kubeadm.paths import API_MANIFEST
from ..._kubeadm.static_pods import manifest_tag
from ..._kubeadm.versions import is_before
from ..._linux.host import Host
from ..._network_policy.host.access import set_policy_access
from ..._security.host.admission_policies import NODE_RECORDS, NODE_RECORDS_NAME, enforce_policy, set_tenant_policies
from ..._security.host.security import default_level, record_default_level
from .. import metrics_server
from ..addons import COREDNS, KUBE_PROXY, SECTIONS, enabled_addons
from ..dns import POLICY_API, POLICY_NAME, Change, Dns, admission_policy, find_dns
from . import addons, kube_proxy
from .addons import NAMESPACE, get
from .rollout import restore_limits, wait_for_rollout

DNS_OBJECTS = ("deployment/coredns", "daemonset/coredns", "service/kube-dns")


def update_cluster_configuration(host: Host, current: Mapping[str, Any]) -> bool:
    """Add the missing flags of kube-controller-manager. Return whether there are any."""
    desired = with_controller_manager_flags(current)
    if desired != current and not host.check_mode:
        patch_cluster_configuration(host, {"controllerManager": desired["controllerManager"]})
    return desired != current


def policy_changes(host: Host) -> list[Change]:
    """Return the missing objects of the admission policy. API servers have their kinds since 1.36."""
    served = {entry["kind"] for entry in get_raw(host, f"/apis/{POLICY_API}", seconds=WAIT_SECONDS)["resources"]}
    desired = {item["kind"]: item for item in admission_policy() if item["kind"] in served}
    existing = get(host, *(f"{kind}/{POLICY_NAME}" for kind in desired)) if desired else []
    return [Change(None, item) for kind, item in desired.items() if all(kind != other["kind"] for other in existing)]


def scale_down(host: Host, timeout: int) -> bool:
    """Scale the Deployment to 0 unless that would interrupt DNS. Return whether it is done."""

    def is_safe(dns: Optional[Dns]) -> bool:
        return dns is not None and not dns.needs_deployment

    if not is_safe(host.poll(lambda: find_dns(get(host, *DNS_OBJECTS)), is_safe, timeout, interval=2)):
        host.warn(
            f"the DaemonSet coredns is not ready after {duration(timeout)}, so the Deployment keeps running; "
            "see kubectl --namespace=kube-system describe pods --selector=k8s-app=kube-dns, and repeat the run"
        )
        return False
    kubectl(host, "scale", NAMESPACE, "deployment/coredns", "--replicas=0")
    return True


def _cost(place: str) -> str:
    """Return what the change of an object costs, such as "DaemonSet kube-proxy"."""
    kind, _space, name = place.partition(" ")
    has_rollout = kind in addons.ROLLOUT_KINDS and name in SECTIONS
    return str(restart(name, "on all nodes") if has_rollout else in_place())


def _update_admission(host: Host, manages_policies: bool) -> list[str]:
    """Record the managed level of Pod Security, and apply the policy for nodes. Return the objects that change."""
    changed = ["Namespace kube-system"] if record_default_level(host) else []
    if manages_policies and enforce_policy(host, NODE_RECORDS_NAME, NODE_RECORDS):
        changed.append(f"ValidatingAdmissionPolicy {NODE_RECORDS_NAME}")
    return changed


def _has_metrics_server(host: Host) -> bool:
    """Return whether the collection's metrics-server has an object. Its Secret is never the last one to go."""
    items = [item for item in metrics_server.objects({}, tls={}) if item["kind"] != "Secret"]
    existing = get(host, *(f"{item['kind']}/{item['metadata']['name']}" for item in items))
    return any(map(metrics_server.is_managed, existing))


def work(host: Host, params: Params) -> Result:
    # An upgrade passes through these versions. They lack some of the APIs, and kubeadm-config has another format.
    if is_before(manifest_tag(host.read(API_MANIFEST)), OLDEST_SUPPORTED):
        return {}
    result = dict(_update(host, params))
    if params["find_metrics_server"]:
        result["has_metrics_server"] = _has_metrics_server(host)
    return result


def _update(host: Host, params: Params) -> Result:
    stored, requested = cluster_configuration(host), params["cluster_configuration"]
    unmanaged, changed = params["unmanaged"], restore_limits(host)
    if parts.CONTROL_PLANE_DEFAULTS not in unmanaged and update_cluster_configuration(host, stored):
        changed.append("ConfigMap kubeadm-config")
    # kubeadm-config gets the inventory's switches only after this module.
    cluster = deep_merge(stored, {section: requested.get(section) or {} for section in SECTIONS.values()})
    enabled, rollouts, repairs = enabled_addons(cluster, unmanaged), set(), []
    for addon in enabled:
        found = addons.compare(host, addon, cluster, params["kube_proxy_configuration"])
        repairs += [entry for entry in found if entry.repaired]
        if not host.check_mode and addons.restore(host, addon, found):
            rollouts.add(addon)
    changed += [entry.place for entry in repairs]
    changed += _update_admission(host, parts.ADMISSION_POLICIES not in unmanaged)
    policies = set_tenant_policies(host, params["tenant_policies"], default_level(host))
    changed += policies
    if params["policy_nodes"] is not None:
        changed += set_policy_access(host, params["policy_nodes"])
    if KUBE_PROXY in enabled and kube_proxy.set_timeouts(host):
        changed.append("DaemonSet kube-proxy")
        rollouts.add(KUBE_PROXY)
    if KUBE_PROXY in rollouts and not host.check_mode:
        wait_for_rollout(host, KUBE_PROXY, params["timeout"])
    dns = find_dns([*get(host, *DNS_OBJECTS), *get(host, "nodes")]) if COREDNS in enabled else None
    changes = dns.changes() + policy_changes(host) if dns else []
    if not host.check_mode:
        for change in changes:
            verb = "replace" if change.before else "create"
            kubectl(host, verb, "--filename=-", "--validate=false", stdin=json.dumps(change.after))
    changed += map(str, changes)
    if dns and COREDNS in rollouts:
        wait_for_rollout(host, COREDNS, params["timeout"])
    if dns and dns.deployment["spec"]["replicas"] and (host.check_mode or scale_down(host, params["timeout"])):
        changed.append("Deployment coredns")
    diff = {
        "before": "".join(f"{entry.place} {entry.found}\n" for entry in repairs),
        "after": "".join(f"{entry.place} is restored\n" for entry in repairs),
    }
    names, found_in = list(dict.fromkeys(changed)), {**policies, **{entry.place: entry.found for entry in repairs}}
    lines = [[f"{name} {found_in.get(name, 'is missing or differs')}", _cost(name)] for name in names]
    result = {"changed": bool(changed), "objects": names, "differences": lines}
    return {**result, "diff": diff} if repairs else result
