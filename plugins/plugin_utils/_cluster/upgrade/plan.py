# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Derive what is left of an upgrade from the versions on the hosts."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from ....module_utils._base.log_text import one_line
from ....module_utils._base.minors import MINORS
from ....module_utils._base.text import table
from ....module_utils._base.unmanaged import COREDNS, KUBE_PROXY, KUBERNETES_PARTS
from ....module_utils._etcd.upgrade import PREREQUISITES
from ....module_utils._etcd.versions import NEWEST
from ....module_utils._kubeadm.versions import Version, supported
from ....module_utils._security.host.admission_policies import NODE_RECORDS_NAME
from ....module_utils._system_pods.dns import POLICY_NAME
from .context import UNKNOWN, UpgradeContext, version_of

_DNS_SERVICE, _DNS_POLICY = "Service kube-dns", f"MutatingAdmissionPolicy {POLICY_NAME}"
# The objects that the module kubeadm_objects changes, and the first versions that can have some of them.
_DEFAULTS = {
    "ConfigMap kubeadm-config": "kube-controller-manager gets the flags that detect a dead node sooner",
    "DaemonSet coredns": "CoreDNS runs on every node",
    "DaemonSet kube-proxy": "kube-proxy replaces a dead connection to the API sooner",
    "Deployment coredns": "it is scaled to 0 once the DaemonSet is ready",
    "Namespace kube-system": "an annotation records the default level of Pod Security",
    _DNS_POLICY: "kubeadm cannot reset the traffic distribution of kube-dns",
    _DNS_SERVICE: "pods prefer the CoreDNS of their own node",
    f"ValidatingAdmissionPolicy {NODE_RECORDS_NAME}": "a node cannot edit the annotations of quorum.kube",
}
_SINCE = {_DNS_SERVICE: (1, 34), _DNS_POLICY: (1, 36)}


class Hop(NamedTuple):
    """The upgrade to one version of the path. The lists have the hosts that need it, in order."""

    version: Version
    etcd: Version  # of a stacked etcd afterward; otherwise UNKNOWN
    etcd_patch: str  # the version that all stacked members need before that, or ""
    static_pods: list[str]
    kubelets: list[str]  # of control plane nodes
    workers: list[str]

    @property
    def hosts(self) -> list[str]:
        return list(dict.fromkeys(self.static_pods + self.kubelets + self.workers))

    def as_dict(self, context: UpgradeContext) -> dict[str, Any]:
        """Return the hop for the playbook. No kubelet may be newer than any API server, so all of these go first."""
        control_plane = context.topology["control_plane"]
        steps = (
            ("etcd", self.static_pods if self.etcd_patch else []),
            ("control_plane", self.static_pods),
            ("kubelet", self.kubelets),
        )
        # An interrupted run may have ended before the add-ons of the version that the control plane runs.
        is_running = any(self.version in context.static_pod_versions(host) for host in control_plane)
        # Pods keep running while the static pods of their node restart. Only a new kubelet needs a drain.
        turns = [{"step": step, "host": host, "drains": step == "kubelet"} for step, hosts in steps for host in hosts]
        return {
            "version": str(self.version),
            "etcd_tag": self.etcd_patch and f"{self.etcd_patch}-0",
            "hosts": self.hosts,
            "preflight": self.static_pods == control_plane,
            "turns": turns,
            "control_plane": control_plane if self.kubelets or is_running or self.version == context.target else [],
            "workers": self.workers,
        }


def upgrade_path(context: UpgradeContext) -> list[Version]:
    """Return a version for each minor version up to the target. Prefer one that the control plane already has."""
    tested = [minor.kubernetes for minor in MINORS.values()]
    control_plane = {host: node for host, node in context.nodes.items() if host in context.topology["control_plane"]}
    present = context._replace(nodes=control_plane).versions()
    candidates = [*map(version_of, tested + context.topology["upgrade_via"]), *sorted(present)]
    by_minor = {version.minor: version for version in candidates}
    return [*(by_minor[minor] for minor in range(context.oldest.minor + 1, context.target.minor)), context.target]


def plan_hops(context: UpgradeContext) -> Iterator[Hop]:
    """Yield at least one hop. It has no hosts if the cluster is up to date."""
    control_plane = context.topology["control_plane"]
    members = {host: min(context.static_pod_versions(host, ["etcd"])) for host in control_plane}
    pinned = version_of((context.cluster_configuration.get("etcd", {}).get("local") or {}).get("imageTag", ""))
    etcd = min(members.values())
    for version in upgrade_path(context):
        previous = etcd
        if etcd != UNKNOWN:
            etcd = max(etcd, version_of(MINORS[version[:2]].etcd) if pinned == UNKNOWN else pinned)
        needs_patch = previous[:2] in NEWEST and previous < PREREQUISITES.get(etcd[:2], UNKNOWN)
        static_pods = [
            host
            for host in control_plane
            if _needs(context.static_pod_versions(host), version)
            or (version == context.target and members[host] < pinned)
        ]
        nodes = _kubelet_hosts(context, version)
        yield Hop(
            version=version,
            etcd=etcd,
            etcd_patch=str(NEWEST[previous[:2]]) if needs_patch else "",
            static_pods=static_pods,
            kubelets=[host for host in nodes if host in control_plane],
            workers=[host for host in nodes if host not in control_plane],
        )


def _kubelet_hosts(context: UpgradeContext, version: Version) -> list[str]:
    """Return the hosts that need the step `kubelet`. On an adopted node, new packages do not prove that it has run."""
    hosts = []
    for host, running in context.running_kubelets().items():
        installed = context.binary_versions(host)
        awaits_restart = installed == {version} and running.minor == version.minor and running < version
        if awaits_restart or _needs(installed, version):
            hosts.append(host)
    # Only that step, on a control plane node, updates kubeadm-config.
    control_plane = context.topology["control_plane"]
    if (
        version == context.target
        and UNKNOWN < context.stored_version < version
        and set(hosts).isdisjoint(control_plane)
    ):
        hosts.append(control_plane[0])
    return hosts


def _has_one_node(context: UpgradeContext) -> bool:
    return len(context.of_kind("Node")) == 1


def _needs(installed: set[Version], version: Version) -> bool:
    return any(current < version for current in installed)


def describe(context: UpgradeContext, hops: Sequence[Hop]) -> str:
    """Return the plan for people."""
    if not any(hop.hosts for hop in hops):
        return f"all nodes of this run have Kubernetes {context.target}"
    members = {member["status"].get("version", "?") for member in context.etcd.get("members", ())}
    rows = [
        [
            str(hop.version),
            "external" if hop.etcd == UNKNOWN else ", then ".join(filter(None, (hop.etcd_patch, str(hop.etcd)))),
            MINORS[hop.version[:2]].coredns,
            MINORS[hop.version[:2]].pause,
            ", ".join(hop.static_pods) or "done",
            ", ".join(hop.kubelets + hop.workers) or "done",
        ]
        for hop in hops
    ]
    runtimes = sorted({node.containerd for node in context.nodes.values()})
    start = min(context.versions() - {context.target}, default=context.target)
    lines = [
        "upgrade: " + " -> ".join(map(str, [start, *(hop.version for hop in hops)])),
        *table(("Kubernetes", "etcd", "CoreDNS", "pause", "static pods", "kubelets"), rows),
        f"etcd runs {', '.join(sorted(members))}; containerd stays at {', '.join(runtimes)}",
    ]
    if _has_one_node(context):
        lines.append("the only node is drained once for each version, and its pods are down until its kubelet is back")
    else:
        batch = context.topology["batch"]
        lines.append(f"each version drains control plane nodes one at a time, and worker nodes in batches of {batch}")
    if addons := " and ".join(part for part in (COREDNS, KUBE_PROXY) if part in context.topology["unmanaged"]):
        lines.append(f"kubeadm also upgrades the unmanaged {addons}, and resets edits of their pod templates")
    return "\n".join(lines)


def describe_defaults(context: UpgradeContext, preview: Mapping[str, Any]) -> list[str]:
    """Return the defaults of the collection that the upgrade sets too, with a heading; nothing if the cluster has all.

    `preview` is the result of kubeadm_objects in check mode, on the cluster as it is now.
    """
    if not supported(context.target) or set(KUBERNETES_PARTS) <= set(context.topology["unmanaged"]):
        return []
    if not isinstance(preview.get("objects"), list):
        return ["the upgrade also sets the defaults of CoreDNS, kube-proxy and admission, which could not be compared"]
    names = [str(name) for name in preview["objects"]]
    if COREDNS not in context.topology["unmanaged"]:
        names += [name for name, since in _SINCE.items() if context.oldest[:2] < since <= context.target[:2]]
    lines = [one_line(f"  {name}: {_DEFAULTS.get(name, 'it is created or updated')}") for name in dict.fromkeys(names)]
    return ["the upgrade also sets these defaults, as site would:", *lines] if lines else []
