# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A NetworkPolicy in a cluster whose pod network ignores it."""

from __future__ import annotations

from ...api.findings import DEAD
from ...api.objects import mapping, mappings, text
from ...api.policy_role import POLICY_ROLE
from ..framework.context import CheckContext
from ..framework.objects import Object
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule

# An agent that filters the traffic of pods mounts a host path that contains one of these.
AGENT_PATHS = ("bpf", "cni", "modules", "netns", "nri", "openvswitch", "xtables")
FIX = "use a pod network that enforces policies, such as Calico or Cilium"


def check(context: CheckContext) -> Diagnostics:
    policies = context.of_kind("NetworkPolicy", "networking.k8s.io")
    if policies and (cause := _cause(context)):
        is_inventory = str(context.pod_network).endswith("-without-policy")
        fix = f"set kube_network_policy: true, or {FIX}" if is_inventory else FIX
        for policy in policies:
            yield Diagnostic(policy, DEAD, "spec", f"the NetworkPolicy has no effect: {cause}", fix)


def _cause(context: CheckContext) -> str:
    if str(context.pod_network).endswith("-without-policy"):
        return "kube_network_policy: false allows all connections between pods"
    # The service of the built-in pod network is no DaemonSet. Its permissions show that it runs.
    if not context.is_complete("ClusterRoleBinding") or context.exists("ClusterRoleBinding", "", POLICY_ROLE):
        return ""
    # Without kubeadm's kube-proxy, this may be a distribution with a built-in agent, such as k3s.
    agents = [key for key, value in context.after_apply("DaemonSet", "apps").items() if _is_network_agent(value)]
    if context.is_complete("DaemonSet") and agents == [("kube-system", "kube-proxy")]:
        return "the cluster has no network DaemonSet besides kube-proxy"
    return ""


def _is_network_agent(daemon_set: Object) -> bool:
    spec = mapping(mapping(mapping(daemon_set.get("spec")).get("template")).get("spec"))
    paths = (text(mapping(volume.get("hostPath")).get("path")) for volume in mappings(spec.get("volumes")))
    return bool(spec.get("hostNetwork")) and any(part in path for path in paths for part in AGENT_PATHS)


RULE = Rule("network-policy-not-enforced", scope=RELEASE, check=check)
