# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare the cluster, the name and the role of each host with those in the inventory."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Collection, Container, Iterable, Iterator, Mapping
from typing import Any, NamedTuple

from ...module_utils._base.log_text import excerpt
from ...module_utils._base.unmanaged import HOST_PARTS, PARTS, unmanaged_parts
from ...module_utils._identity.identity import CONTROL_PLANE, UNMANAGED, WORKER, Identity
from .inventory.findings import PreflightFinding

OTHER_CLUSTER, OTHER_HOST, UNMANAGED_NODE = "other-cluster", "other-host", "unmanaged-node"
_INVALID = "(invalid)"


class Expected(NamedTuple):
    """What a run requires of each host. `unmanaged` is `kube_unmanaged`; `adopted` the nodes with `kube_adopted`."""

    name: str
    ca_cert_hash: str
    allows_rollback: bool = False
    allows_other_role: bool = False
    allows_unmanaged: bool = False
    allows_takeover: bool = False
    joins_nodes: bool = False
    unmanaged: Collection[str] = ()
    adopted: Collection[str] = ()

    def parts(self, host: str) -> list[str]:
        """Return the parts that the inventory leaves unmanaged on a host."""
        return unmanaged_parts(self.unmanaged, host in self.adopted)

    def taken_over(self, host: str, identity: Identity) -> list[str]:
        """Return the parts that are unmanaged in the record of a host, but no longer in the inventory."""
        return [part for part in identity.unmanaged if part not in self.parts(host)]

    def findings(
        self, identities: Mapping[str, Identity], control_plane: Container[str], workers: Container[str]
    ) -> list[PreflightFinding]:
        """Report the hosts that the run must not change. The other arguments are the groups of the inventory."""
        findings = list(_other_clusters(self.name, self.ca_cert_hash, identities))
        strangers = {finding.host for finding in findings}
        members = {host: identity for host, identity in identities.items() if host not in strangers}
        findings += _other_names(members)
        if not self.allows_other_role:
            findings += _other_roles(members, control_plane, workers)
        if not self.allows_unmanaged:
            findings += _unmanaged_nodes(members, self.adopted)
        if not self.allows_rollback:
            findings += _pending_rollbacks(identities)
        if not self.allows_takeover:
            findings += _pending_takeovers(self, members)
        if self.joins_nodes:
            findings += _blank_adopted_hosts(self, members)
        return findings


def parse_identity(data: Any) -> Identity:
    """Return what a host has reported, without any text that is not a name or a hash."""
    fields = data if isinstance(data, Mapping) else {}

    def text(name: str, pattern: str) -> str:
        value = fields.get(name) or ""
        return value if isinstance(value, str) and re.fullmatch(pattern, value) else _INVALID

    name, ca_cert_hash = text("name", r"[a-z0-9.-]{0,253}"), text("ca_cert_hash", r"(sha256:[0-9a-f]{64})?")
    inventory_name = text("inventory_name", r"[A-Za-z0-9_.:-]{0,253}")
    node_role = text("node_role", f"|{CONTROL_PLANE}|{WORKER}|{UNMANAGED}")
    version = text("version", r"[\w.+-]{0,128}")
    recorded = fields.get("unmanaged")
    unmanaged = tuple(part for part in PARTS if isinstance(recorded, list | tuple) and part in recorded)
    pending_rollback, adopted = fields.get("pending_rollback") is True, fields.get("adopted") is True
    restored = text("restored", r"[0-9]{8}T[0-9]{6}Z").removeprefix(_INVALID)
    return Identity(
        name, ca_cert_hash, pending_rollback, inventory_name, node_role, version, adopted, unmanaged, restored
    )


def cluster_ca(name: str, control_plane: Iterable[str], identities: Mapping[str, Identity]) -> str:
    """Return the CA certificate hash of most control plane nodes, or "". Other hosts have no vote."""
    voters = (identities[host] for host in control_plane if host in identities)
    votes = Counter(voter.ca_cert_hash for voter in voters if voter.ca_cert_hash and voter.name in ("", name))
    return max(votes, key=votes.__getitem__, default="")


def _other_clusters(name: str, ca_cert_hash: str, identities: Mapping[str, Identity]) -> Iterator[PreflightFinding]:
    """Report the hosts with another name or another CA. A blank host fits every cluster."""
    fix = "check the inventory and the host's address; see docs/guides/troubleshooting.md"
    for host, identity in identities.items():
        has_other_ca = ca_cert_hash and identity.ca_cert_hash not in ("", ca_cert_hash)
        if identity.name not in ("", name) or has_other_ca:
            found = f"the host belongs to {_describe(identity.name, identity.ca_cert_hash)}"
            yield PreflightFinding(OTHER_CLUSTER, host, "kube_cluster_name", found, _describe(name, ca_cert_hash), fix)


def _other_names(identities: Mapping[str, Identity]) -> Iterator[PreflightFinding]:
    """Report a host that an earlier run has seen under another name: an old address, a clone, or a new name."""
    for host, identity in identities.items():
        recorded = identity.inventory_name
        if recorded not in ("", host):
            has_twin = recorded in identities and identities[recorded].inventory_name == recorded
            found = f"the host is {recorded}" + (", or a clone of it" if has_twin else "")
            fix = "correct the address or the name; see docs/guides/troubleshooting.md"
            yield PreflightFinding(OTHER_HOST, host, "ansible_host", found, f"{host}, or a blank host", fix)


def _other_roles(
    identities: Mapping[str, Identity], control_plane: Container[str], workers: Container[str]
) -> Iterator[PreflightFinding]:
    """Report a node whose groups have changed. kubeadm neither promotes nor demotes a node."""
    for host, identity in identities.items():
        role = CONTROL_PLANE if host in control_plane else WORKER if host in workers else ""
        if identity.node_role in (CONTROL_PLANE, WORKER) and identity.node_role != role:
            found = f"the host has joined as a {identity.node_role}"
            expected = f"a {role}, or a blank host" if role else "no node, because it is in neither group of nodes"
            fix = "restore its groups, run quorum.kube.remove_node, and then add it with the new ones"
            yield PreflightFinding(OTHER_HOST, host, "groups", found, expected, fix)


def _unmanaged_nodes(identities: Mapping[str, Identity], adopted: Container[str]) -> Iterator[PreflightFinding]:
    """Report the nodes that another tool has set up. Without a record, the roles cannot know what they replace."""
    for host, identity in identities.items():
        if identity.node_role == UNMANAGED and host in adopted:
            found, fix = "the adoption has not run yet", "run quorum.kube.adopt"
            yield PreflightFinding(UNMANAGED_NODE, host, "kube_adopted", found, "an adopted node", fix)
        elif identity.node_role == UNMANAGED:
            found = "the host has the files of a kubeadm that the collection has not run"
            fix = (
                "to keep its cluster, run quorum.kube.discover and quorum.kube.adopt, "
                "see docs/guides/existing-cluster.md; if the node is obsolete, run kubeadm reset there"
            )
            yield PreflightFinding(
                UNMANAGED_NODE, host, "kube_bootstrap", found, "a blank host, or a managed node", fix
            )


def _pending_takeovers(expected: Expected, identities: Mapping[str, Identity]) -> Iterator[PreflightFinding]:
    """Report the parts that would become managed on the side, without the plan and the drains of site."""
    for host, identity in identities.items():
        if parts := expected.taken_over(host, identity):
            found = f"the inventory manages {', '.join(parts)}, which site has not taken over yet"
            variable = "kube_adopted" if set(parts) <= set(expected.unmanaged) else "kube_unmanaged"
            fix = f"run quorum.kube.site, first with --check for its plan, or restore {variable}"
            yield PreflightFinding("takeover", host, variable, found, "a complete takeover", fix)


def _blank_adopted_hosts(expected: Expected, identities: Mapping[str, Identity]) -> Iterator[PreflightFinding]:
    """Report a host that would have to join without a containerd or a kubelet."""
    for host, identity in identities.items():
        parts = [part for part in expected.parts(host) if part in HOST_PARTS]
        if parts and not (identity.node_role or identity.unmanaged):
            found = f"kube_adopted is true, but the host is no node, and nothing would set up {', '.join(parts)}"
            fix = "set kube_adopted: false for this host, so that it joins as a managed node"
            yield PreflightFinding("not-adopted", host, "kube_adopted", found, "a node of the adoption", fix)


def _pending_rollbacks(identities: Mapping[str, Identity]) -> Iterator[PreflightFinding]:
    """Report upgrade steps that have not ended. Their rollback would undo what another playbook changes until then."""
    for host, identity in identities.items():
        if identity.pending_rollback:
            found, fix = "an upgrade step is running or was interrupted", "wait for it, or repeat quorum.kube.upgrade"
            yield PreflightFinding("rollback", host, "kube_version", found, "no pending rollback", fix)


def as_line(finding: PreflightFinding) -> str:
    """Return a finding of this file as one line."""
    return f"{finding.host}: {finding.found} (expected {finding.expected}); {finding.fix}"


def _describe(name: str, ca_cert_hash: str) -> str:
    return (f"the cluster {name}" if name else "a cluster") + (f" with CA {ca_cert_hash[:19]}" if ca_cert_hash else "")


def own_files_lines(result: Mapping[str, Any], limit: int = 20) -> list[str]:
    """Return the line of a plan about the `own_files` in a module's result, if it has any."""
    paths = [excerpt(str(path)) for path in result.get("own_files", ())]
    more = f", and {len(paths) - limit} more" if len(paths) > limit else ""
    return [f"the host's own files stay: {', '.join(paths[:limit])}{more}"] if paths else []
