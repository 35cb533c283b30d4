#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: kubeadm_objects
short_description: "Internal: configure the add-ons and kubeadm-config for the loss of a node"
description:
  - Requires a control plane node whose API server is ready.
  - Runs CoreDNS on every node. Scales the Deployment of kubeadm to 0 as soon as the DaemonSet answers queries.
  - Shortens the time that kube-proxy waits on a dead connection to the API. C(kubeadm upgrade) reverts that.
  - Adds the default flags of kube-controller-manager to the ConfigMap C(kubeadm-config), which joins and upgrades read.
  - Records the default Pod Security level in a label of the namespace C(kube-system), where the gate reads it.
options:
  policy_nodes:
    description: Nodes that may read what they need to enforce NetworkPolicy. If unset, that stays as it is.
    type: list
    elements: str
  timeout: {type: int, default: 120, description: Seconds to wait for each DaemonSet.}
attributes:
  diff_mode:
    support: none
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.attributes.internal
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Run CoreDNS on every node
  quorum.kube.internal.kubeadm_objects:
"""

RETURN = r"""
objects: {type: list, elements: str, returned: success, description: The changed objects., sample: [DaemonSet coredns]}
"""

import json
from typing import Optional

from ...module_utils._addons.dns import POLICY_API, POLICY_NAME, Change, Dns, Object, admission_policy, find_dns
from ...module_utils._addons.host import kube_proxy
from ...module_utils._base.host.timeouts import duration
from ...module_utils._kubeadm.host.control_plane import cluster_configuration, kubectl, patch_cluster_configuration
from ...module_utils._kubeadm.node_defaults import with_controller_manager_flags
from ...module_utils._linux.host import Host
from ...module_utils._module import Params, Result, run
from ...module_utils._network_policy.host.access import set_policy_access
from ...module_utils._security.host.security import record_default_level

ARGUMENT_SPEC = {
    "policy_nodes": {"type": "list", "elements": "str"},
    "timeout": {"type": "int", "default": 120},
}
NAMESPACE = "--namespace=kube-system"
DNS_OBJECTS = ("deployment/coredns", "daemonset/coredns", "service/kube-dns")


def get(host: Host, *names: str) -> list[Object]:
    """Return those of the objects KIND/NAME that exist."""
    found = json.loads(kubectl(host, "get", NAMESPACE, "--ignore-not-found", "--output=json", *names) or "{}")
    return list(found.get("items", [found])) if found else []


def update_cluster_configuration(host: Host) -> bool:
    """Add the missing flags of kube-controller-manager. Return whether there are any."""
    current = cluster_configuration(host)
    desired = with_controller_manager_flags(current)
    if desired != current and not host.check_mode:
        patch_cluster_configuration(host, {"controllerManager": desired["controllerManager"]})
    return desired != current


def policy_changes(host: Host) -> list[Change]:
    """Return the missing objects of the admission policy. API servers have their kinds since 1.36."""
    served = {entry["kind"] for entry in json.loads(kubectl(host, "get", f"--raw=/apis/{POLICY_API}"))["resources"]}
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


def wait_for_kube_proxy(host: Host, timeout: int) -> None:
    """Wait for the rollout. It can stop at a node that is down, which must not fail the run."""
    try:
        kubectl(host, "rollout", "status", *kube_proxy.DAEMON_SET, timeout=timeout)
    except OSError:
        host.warn(f"kube-proxy is not rolled out after {duration(timeout)}; it continues when all nodes are Ready")


def work(host: Host, params: Params) -> Result:
    changed = ["ConfigMap kubeadm-config"] if update_cluster_configuration(host) else []
    if record_default_level(host):
        changed.append("Namespace kube-system")
    if params["policy_nodes"] is not None:
        changed += set_policy_access(host, params["policy_nodes"])
    if kube_proxy.set_timeouts(host):
        changed.append("DaemonSet kube-proxy")
        if not host.check_mode:
            wait_for_kube_proxy(host, params["timeout"])
    dns = find_dns([*get(host, *DNS_OBJECTS), *get(host, "nodes")])
    changes = dns.changes() + policy_changes(host) if dns else []
    for change in [] if host.check_mode else changes:
        verb = "replace" if change.before else "create"
        kubectl(host, verb, "--filename=-", "--validate=false", stdin=json.dumps(change.after))
    changed += map(str, changes)
    if dns and dns.deployment["spec"]["replicas"] and (host.check_mode or scale_down(host, params["timeout"])):
        changed.append("Deployment coredns")
    return {"changed": bool(changed), "objects": changed}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
