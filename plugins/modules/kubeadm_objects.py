#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: kubeadm_objects
short_description: "Internal: configure CoreDNS and kubeadm-config to tolerate the loss of a node"
description:
  - Runs CoreDNS on every node. Scales the Deployment of kubeadm to 0 as soon as the DaemonSet answers queries.
  - Adds the default flags of kube-controller-manager to the ConfigMap C(kubeadm-config), which joins and upgrades read.
options:
  kubectl: {type: list, elements: str, required: true, description: Command that runs kubectl as an administrator.}
  timeout: {type: int, default: 120, description: Seconds to wait for the DaemonSet.}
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
  quorum.kube.kubeadm_objects:
    kubectl: [kubectl, --kubeconfig=/etc/kubernetes/admin.conf]
"""

RETURN = r"""
objects: {type: list, elements: str, returned: success, description: The changed objects., sample: [DaemonSet coredns]}
"""

import json
from collections.abc import Sequence
from typing import NamedTuple, Optional

from ..module_utils._cluster.dns import POLICY_API, POLICY_NAME, Change, Dns, Object, admission_policy, find_dns
from ..module_utils._cluster.kubeadm_config import deep_merge
from ..module_utils._cluster.node_defaults import with_controller_manager_flags
from ..module_utils._host.host import Host
from ..module_utils._module import Params, Result, run

ARGUMENT_SPEC = {
    "kubectl": {"type": "list", "elements": "str", "required": True},
    "timeout": {"type": "int", "default": 120},
}
DNS_OBJECTS = ("deployment/coredns", "daemonset/coredns", "service/kube-dns")


class Kubectl(NamedTuple):
    """kubectl in the namespace kube-system. A failure raises OSError."""

    host: Host
    command: Sequence[str]

    def run(self, *args: str, stdin: str = "") -> str:
        argv = [*self.command, "--namespace=kube-system", *args]
        return self.host.run(argv, stdin=stdin, timeout=60, check=True).stdout

    def get(self, *names: str) -> list[Object]:
        found = json.loads(self.run("get", "--ignore-not-found", "--output=json", *names) or '{"items": []}')
        return list(found.get("items", [found]))

    def convert(self, document: str, output: str) -> str:
        """Convert between YAML and JSON. The Python of a host has no YAML parser."""
        args = ("patch", "--local", "--filename=-", "--type=merge", "--patch={}", f"--output={output}")
        return self.run(*args, stdin=document)


def config_changes(kubectl: Kubectl, config_map: Object) -> list[Change]:
    current = json.loads(kubectl.convert(config_map["data"]["ClusterConfiguration"], "json"))
    desired = with_controller_manager_flags(current)
    if desired == current:
        return []
    data = {"ClusterConfiguration": kubectl.convert(json.dumps(desired), "yaml")}
    return [Change(config_map, deep_merge(config_map, {"data": data}))]


def policy_changes(kubectl: Kubectl) -> list[Change]:
    """Return the missing objects of the admission policy. API servers have their kinds since 1.36."""
    served = {entry["kind"] for entry in json.loads(kubectl.run("get", f"--raw=/apis/{POLICY_API}"))["resources"]}
    desired = {item["kind"]: item for item in admission_policy() if item["kind"] in served}
    existing = kubectl.get(*(f"{kind}/{POLICY_NAME}" for kind in desired)) if desired else []
    return [Change(None, item) for kind, item in desired.items() if all(kind != other["kind"] for other in existing)]


def scale_down(host: Host, kubectl: Kubectl, timeout: int) -> bool:
    """Scale the Deployment to 0 unless that would interrupt DNS. Return whether it is done."""

    def is_safe(dns: Optional[Dns]) -> bool:
        return dns is not None and not dns.needs_deployment

    if not is_safe(host.poll(lambda: find_dns(kubectl.get(*DNS_OBJECTS)), is_safe, timeout, interval=2)):
        host.warn(
            f"the DaemonSet coredns is not ready after {timeout} s, so the Deployment keeps running; "
            "see kubectl --namespace=kube-system describe pods --selector=k8s-app=kube-dns, and repeat the run"
        )
        return False
    kubectl.run("scale", "deployment/coredns", "--replicas=0")
    return True


def work(host: Host, params: Params) -> Result:
    kubectl = Kubectl(host, params["kubectl"])
    objects = kubectl.get("configmap/kubeadm-config", *DNS_OBJECTS)
    changes = [change for item in objects if item["kind"] == "ConfigMap" for change in config_changes(kubectl, item)]
    if dns := find_dns(objects):
        changes += dns.changes() + policy_changes(kubectl)
    for change in [] if host.check_mode else changes:
        verb = "replace" if change.before else "create"
        kubectl.run(verb, "--filename=-", "--validate=false", stdin=json.dumps(change.after))
    changed = list(map(str, changes))
    if dns and dns.deployment["spec"]["replicas"] and (host.check_mode or scale_down(host, kubectl, params["timeout"])):
        changed.append("Deployment coredns")
    return {"changed": bool(changed), "objects": changed}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
