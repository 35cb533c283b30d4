# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide whether an upgrade may start."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ....module_utils._drain.drain import has_managed_cordon, is_ready
from ....module_utils._drain.replacements import EXPECTED, DryRuns
from ....module_utils._drain.snapshot import drain_snapshot
from ....module_utils._etcd.urls import peer_url
from ....module_utils._kubeadm.allocatable import eviction_threshold
from ....module_utils._kubeadm.versions import OLDEST, Version, is_known
from ....module_utils._upgrade.state import NodeState
from ..inventory.findings import ERROR, INVENTORY, WARNING, PreflightFinding, downgrade_ignored
from ..nodes.rehearsal import Rehearsal, rehearse_rollout
from . import objects, requirements, settings
from .context import CLUSTER, UNKNOWN, Findings, UpgradeContext, load_mapping, version_of
from .plan import Hop, plan_hops

CHECK = "upgrade"
GIB_PER_HOP = 1.5  # packages, binaries, and images both packed and unpacked
MAX_HOPS = 4  # playbooks/upgrade.yml has plays for that many
MAX_KUBELET_SKEW = 3  # kubernetes.io/releases/version-skew-policy
MIN_EXTERNAL_ETCD = Version(3, 5, 24)  # cmd/kubeadm/app/constants, 1.34.3 to 1.37.2
_REPAIR = "repair it (see quorum.kube.status), or run quorum.kube.remove_node"


def check_upgrade(context: UpgradeContext) -> tuple[list[Hop], list[PreflightFinding], Sequence[str]]:
    """Return the plan, all findings with the errors first, and notes on the drains and on later versions.

    There is no plan unless the running versions allow one.
    """
    if findings := list(_control_plane(context)) or list(_versions(context)):
        return [], [*_failed_workers(context), *findings], ()
    hops = list(plan_hops(context))
    findings = [*_failed_workers(context), *_nodes(context)]
    notes = []
    if any(hop.hosts for hop in hops):
        rehearsal = _rehearse(context, hops)
        notes = [*rehearsal.notes, *requirements.notes(context)]
        findings += [
            *_etcd(context, hops),
            *_hosts(context, hops),
            *requirements.findings(context),
            *_drains(context, rehearsal),
            *settings.removed_settings(context),
            *settings.edited_manifests(context),
            *settings.edited_kubelets(context, {host for hop in hops for host in hop.kubelets + hop.workers}),
            *settings.stray_manifests(context),
            *objects.gate_findings(context),
            *objects.addon_findings(context),
            *objects.removed_apis(context),
        ]
    findings = downgrade_ignored(context.topology["preflight_ignore"], list(dict.fromkeys(findings)))
    return hops, sorted(findings, key=lambda finding: finding.severity != ERROR), notes


def _control_plane(context: UpgradeContext) -> Findings:
    if context.topology["bootstrap"] != "kubeadm":
        yield PreflightFinding(
            CHECK, INVENTORY, "kube_bootstrap", "none", "kubeadm", "use the tool that created the cluster"
        )
        return
    expected = "a healthy control plane node"
    for host in context.topology["control_plane"]:
        if host in context.failures:
            yield PreflightFinding(CHECK, host, "host", context.failures[host], expected, _REPAIR)
        elif host not in context.nodes:
            yield PreflightFinding(CHECK, host, "--limit", "excluded", "all control plane nodes", "add the host")
        else:
            errors = context.nodes[host].errors.items()
            yield from (
                PreflightFinding(CHECK, host, name, error, expected, _REPAIR) for name, error in errors if error
            )


def _failed_workers(context: UpgradeContext) -> Findings:
    for host, error in context.failures.items():
        if host not in context.topology["control_plane"]:
            fix = f"repair it, or upgrade it later: --limit '!{host}'"
            yield PreflightFinding(CHECK, host, "host", error, "a reachable node", fix)


def _versions(context: UpgradeContext) -> Findings:
    newest = max(context.versions())
    for host in context.nodes:
        versions = context.binary_versions(host)
        if host in context.topology["control_plane"]:
            versions |= context.static_pod_versions(host)
        if UNKNOWN in versions:
            fix = "check kube_source, or run quorum.kube.site with the running version first"
            yield PreflightFinding(CHECK, host, "Kubernetes", "a binary or manifest is missing", "a complete node", fix)
        elif max(versions).minor > context.target.minor:
            found = f"{context.target}, but the node has {max(versions)}"
            fix = "correct it; only a restore returns to an older minor version"
            yield PreflightFinding(CHECK, host, "kube_version", found, "no older minor version", fix)
        elif max(versions) > context.target:
            found, fix = f"{context.target}, but the node has {max(versions)}", f"set it to {newest} or newer"
            yield PreflightFinding(CHECK, host, "kube_version", found, "no downgrade", fix)
        elif not is_known(min(versions)):
            expected = "{}.{} or newer".format(*OLDEST)
            yield PreflightFinding(CHECK, host, "Kubernetes", str(min(versions)), expected, "run kubeadm upgrade")
        elif context.target.minor > (farthest := min(versions).minor + MAX_HOPS):
            found, fix = f"{context.target}, but the node has {min(versions)}", f"upgrade to 1.{farthest} first"
            yield PreflightFinding(
                CHECK, host, "kube_version", found, f"at most {MAX_HOPS} minor versions in one run", fix
            )


def _nodes(context: UpgradeContext) -> Findings:
    nodes = {node["metadata"]["name"]: node for node in context.of_kind("Node")}
    for host, name in context.node_names.items():
        node = nodes.pop(name, {})
        if not is_ready(node):
            yield PreflightFinding(CHECK, host, "Node", "not Ready" if node else "missing", "a Ready node", _REPAIR)
        elif node["spec"].get("unschedulable") and not has_managed_cordon(node):
            found, fix = (
                "cordoned by another user; it would be drained and stay cordoned",
                f"run kubectl uncordon {name}",
            )
            yield PreflightFinding("upgrade-cordon", host, "Node", found, "a schedulable node", fix)
    for name, node in nodes.items():
        version = version_of(node["status"]["nodeInfo"]["kubeletVersion"])
        if version != context.target:
            severity = ERROR if context.target.minor - version.minor > MAX_KUBELET_SKEW else WARNING
            found, expected = (
                f"not in this run, so it keeps {version}",
                f"at most {MAX_KUBELET_SKEW} minor versions behind",
            )
            yield PreflightFinding(CHECK, name, "Node", found, expected, "repeat the run with this host", severity)
            if context.has_pins_or_mirrors:
                found = "it pulls the new kube-proxy and CoreDNS by their tags, so no pin applies"
                fix = "add this host to the run, or see docs/threat_model.md#mirrors"
                yield PreflightFinding(CHECK, name, "kube_image_digests", found, "verified images", fix, WARNING)


def _etcd(context: UpgradeContext, hops: list[Hop]) -> Findings:
    def error(found: str, expected: str, fix: str) -> PreflightFinding:
        return PreflightFinding(CHECK, CLUSTER, "etcd", found, expected, fix)

    etcd = context.etcd
    if not etcd.get("healthy"):
        found = "; ".join(etcd.get("unhealthy") or etcd.get("errors") or ["no member in this run has a leader"])
        yield error(found, "all members healthy", "see quorum.kube.status")
        return
    declared = {peer_url(member["address"]) for member in context.topology["etcd_members"]}
    for member in etcd["members"]:
        if member["learner"] or declared.isdisjoint(member["peer_urls"]):
            found = f"{member['name']} is {'a learner' if member['learner'] else 'not in the inventory'}"
            yield error(found, "only the voting members of the inventory", "see docs/etcd.md")
    oldest = min(version_of(member["status"]["version"]) for member in etcd["members"])
    if context.topology["etcd_mode"] == "external" and oldest < MIN_EXTERNAL_ETCD:
        yield error(str(oldest), f"{MIN_EXTERNAL_ETCD} or newer", "run quorum.kube.etcd_upgrade first")
    # 3.7 cannot replay the WAL of 3.5, so 3.6 has to run until its first snapshot (docs/etcd.md).
    if hop := next((hop for hop in hops if hop.etcd.minor > oldest.minor + 1), None):
        fix = f"stop before Kubernetes 1.{hop.version.minor} or set an older imageTag, and continue a day later"
        yield error(f"{oldest} would become {hop.etcd}", "one minor version of etcd per run", fix)
    # From 1.36, kubeadm writes flags that 3.5 rejects (kubernetes/kubernetes#135701), so no node could join.
    if hops[-1].etcd[:2] == (3, 5) and context.target.minor >= 36:
        fix = "remove etcd.local.imageTag from the ConfigMap kubeadm-config and the inventory, or raise it"
        yield error(f"{hops[-1].etcd} with Kubernetes {context.target}", "3.6 or newer", fix)
    if hops[-1].etcd[:2] >= (3, 7):
        flags = settings.extra_args(context.cluster_configuration.get("etcd", {}).get("local"))
        for name in (name for name, _value in flags if name.startswith("experimental-")):
            fix = "replace it in etcd.local.extraArgs of the ConfigMap kubeadm-config"
            yield error(f"--{name}, which etcd 3.7 has removed", "a plain flag or a feature gate", fix)


def _hosts(context: UpgradeContext, hops: list[Hop]) -> Findings:
    kubelet = context.configuration("kubelet-config", "kubelet")
    for host, node in context.nodes.items():
        free, needed = _usable_bytes(node, kubelet) / 2**30, GIB_PER_HOP * sum(host in hop.hosts for hop in hops)
        if free < needed:
            found = f"{free:.1f} GiB free until the kubelet evicts pods"
            yield PreflightFinding("upgrade-disk", host, node.disk_path, found, f"{needed:g} GiB", "free some space")


def _usable_bytes(node: NodeState, kubelet: Mapping[str, Any]) -> int:
    """Return the free space above the threshold of DiskPressure, which all nodes would reach at once in staging."""
    signal = "imagefs.available"
    thresholds = dict(kubelet.get("evictionHard") or {})
    if not thresholds or kubelet.get("mergeDefaultEvictionSettings"):
        thresholds.setdefault(signal, "15%")
    for _path, text in sorted(node.files.items()):  # The kubelet merges its drop-ins in this order.
        thresholds.update(load_mapping(text).get("evictionHard") or {})
    reserved = eviction_threshold({"evictionHard": thresholds}, signal, node.disk_bytes * 1000)
    return max(0, node.free_bytes - reserved // 1000)


def _rehearse(context: UpgradeContext, hops: list[Hop]) -> Rehearsal:
    """Rehearse one drain of each node, although each version of the path drains it again."""
    if not context.of_kind("Node"):
        return Rehearsal()
    names = context.node_names
    nodes = {host: names[host] for hop in hops for host in hop.kubelets + hop.workers}
    # A worker node could forge them.
    sent = (context.nodes[host].dry_runs for host in context.topology["control_plane"])
    dry_runs = DryRuns.from_json(next(filter(None, sent), ""))
    return rehearse_rollout(drain_snapshot(context.objects, str(context.oldest)), dry_runs, context.topology, nodes)


def _drains(context: UpgradeContext, rehearsal: Rehearsal) -> Findings:
    for host in context.topology["control_plane"]:
        if error := context.nodes[host].admission_error:
            severity = WARNING if context.topology["drain_force"] is True else ERROR
            found, expected = f"the API cannot create pods: {error}", "new pods in place of the evicted ones"
            yield PreflightFinding(CHECK, CLUSTER, "Pod", found, expected, "repair or delete the webhook", severity)
    for each in rehearsal.findings:
        yield PreflightFinding(CHECK, CLUSTER, each.object.title, each.message, EXPECTED, each.fix, each.severity)
