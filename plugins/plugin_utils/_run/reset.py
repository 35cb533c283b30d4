# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide whether a reset may start, and where it must save the cluster's keys."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from ...module_utils._backup.volumes import DATA_SUBDIRECTORY, DEFAULT_PARENT
from ...module_utils._base.errors import Problem
from ...module_utils._etcd.quorum import Voters
from .._cluster.identity import own_files_lines
from .._cluster.inventory.findings import abbreviate
from .._cluster.inventory.variables.confirmation import confirmation_problems
from .._cluster.inventory.variables.named_addons import ACME_DIR

PARTS = (
    "node_labels",
    "backup_repository",
    "host_metrics",
    "kubeadm",
    "container_runtime",
    "external_lb",
    "keepalived",
    "haproxy",
    "etcd",
    "firewall",
    "offline_bundle",
    "ssh_trust",
    "hosts",
)
"""The tags of the playbook reset, in its order."""


class Remains(NamedTuple):
    """The hosts that keep something after a reset."""

    etcd: Collection[str]
    keys: Collection[str]
    images: Collection[str]
    volumes: Collection[str]
    audit_log: Collection[str]


def selected_parts(tags: Collection[str], skipped_tags: Collection[str]) -> list[str]:
    """Return what the run removes. An unknown tag can be that of an import, which selects everything."""
    is_partial = set(tags) <= set(PARTS)
    return [part for part in PARTS if (part in tags or not is_partial) and part not in skipped_tags]


def describe_result(
    name: str, parts: Sequence[str], done: Sequence[str], failed: Sequence[str], remains: Remains
) -> list[str]:
    """Return the last lines of a reset that has succeeded on the hosts `done`, with what it leaves there on purpose."""
    removed = f"the cluster {name}" if len(parts) == len(PARTS) else ", ".join(parts) or "nothing"
    lines = [f"reset has removed {removed} from {abbreviate(done)}"]
    if failed:
        lines.append(f"not reset: {abbreviate(failed)}; correct the error, and repeat the run")
    data = "any old data and snapshots of etcd, with all Secrets (/var/lib/etcd.*, /var/backups/etcd)"
    keys = "the key of the cluster CA, and those of the Secrets (/var/backups/quorum.kube)"
    images = "the container images, unless you add -e kube_reset_images=true"
    volumes = f"any local-path volumes ({DEFAULT_PARENT}, or {DATA_SUBDIRECTORY} in kube_data_dir)"
    staying = []
    for part, hosts, content in (
        ("etcd", remains.etcd, data),
        ("kubeadm", remains.keys, keys),
        ("kubeadm", remains.audit_log, "any audit log of the API server (/var/log/kube-audit)"),
        ("kubeadm", remains.volumes, volumes),
        ("kubeadm", remains.volumes, f"any certificates and keys of your sites ({ACME_DIR})"),
        ("container_runtime", remains.images, images),
    ):
        if part in parts and (own := [host for host in done if host in hosts]):
            staying.append(f"  {abbreviate(own)}: {content}")
    if staying:
        lines += ["this stays on the disks, so erase them before you give a host away; see docs/nodes.md:", *staying]
    if "container_runtime" in parts and (nodes := [host for host in done if host in remains.volumes]):
        lines.append(f"until the next boot, IP forwarding and the other kernel settings stay on {abbreviate(nodes)}")
    return lines


class Reset(NamedTuple):
    """A reset of `hosts`. `results` are those of cluster_identity, also from excluded hosts, if they have responded."""

    name: str
    hosts: Sequence[str]
    parts: Sequence[str]
    control_plane: Sequence[str]
    etcd: Sequence[str]
    results: Mapping[str, Mapping[str, Any]]

    @property
    def last_keys(self) -> list[str]:
        """The hosts that have the keys, unless one that stays has them, too."""
        owners = [host for host in self.control_plane if self.results.get(host, {}).get("has_keys") is True]
        return owners if "kubeadm" in self.parts and set(owners) <= set(self.hosts) else []

    def lines(self) -> Iterator[str]:
        """Yield the plan for people."""
        yield f"reset removes from the cluster {self.name}: {', '.join(self.parts)}"
        for host in self.hosts:
            note = ": has the last keys, which stay in /var/backups/quorum.kube" if host in self.last_keys else ""
            yield f"  {host}{note if host in self.results else ': does not respond, so it is not reset'}"
            if "kubeadm" in self.parts:
                yield from (f"    {line}" for line in own_files_lines(self.results.get(host, {})))

    def problems(self, confirm: str | None) -> Iterator[Problem]:
        """Yield what prevents the reset. `confirm` is None if it needs no confirmation."""
        if confirm is not None:
            yield from confirmation_problems(confirm, "reset", self.name)
        yield from self._quorum_problems("external", self.etcd, {"etcd"})
        yield from self._quorum_problems("stacked", self.control_plane, {"kubeadm", "container_runtime"})

    def _quorum_problems(self, kind: str, members: Sequence[str], stopping_parts: set[str]) -> Iterator[Problem]:
        running = [host for host in members if self.results.get(host, {}).get("etcd") == kind]
        leaving = [host for host in running if host in self.hosts]
        if stopping_parts.isdisjoint(self.parts) or set(members) <= set(self.hosts):
            return
        # kubeadm removes its member from the cluster. Any other member only stops.
        removed = len(leaving) if kind == "stacked" and "kubeadm" in self.parts else 0
        before, after = Voters(len(members), len(running)), Voters(len(members) - removed, len(running) - len(leaving))
        if before.spare >= 0 > after.spare:
            expected = "a quorum: start the other members, or run quorum.kube.remove_node; or reset all members at once"
            yield Problem(", ".join(leaving), f"etcd would lose its quorum: now {before}; then {after}", expected)
