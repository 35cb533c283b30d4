# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks of what breaks a service or a pod only when it starts again."""

from __future__ import annotations

from collections.abc import Iterator

from ..context import StatusContext, group_by_error

RESTORE = "before the next restart, run quorum.kube.site; for what remains, see docs/status.md"


def files(context: StatusContext) -> Iterator[str]:
    """Report the binaries, keys and data that a running program has loaded, but could not load again."""
    for host in context.hosts:
        for damage, paths, fix in (
            ("missing or empty", host.health.missing_files, RESTORE),
            ("missing or not executable", host.health.missing_binaries, "run quorum.kube.site before the next restart"),
            ("not the key of its certificate", host.health.damaged_keys, RESTORE),
            ("not readable for the user of etcd", host.health.inaccessible_files, "run chown etcd:etcd on them"),
        ):
            if paths:
                yield f"{damage} on {host.name}: {', '.join(paths)}; {fix}"
        if host.health.etcd_unit_differs:
            yield f"etcd.service on {host.name} is edited or outdated; run quorum.kube.etcd when all members are up"


def shared_files(context: StatusContext) -> Iterator[str]:
    """Report CA certificates, service account keys and encryption keys that differ between nodes."""
    copies: dict[str, list[tuple[str, str]]] = {}
    for host in context.inspected_hosts(context.kubeadm_nodes):
        for path, checksum in host.health.shared_files:
            copies.setdefault(path, []).append((checksum, host.name))
    for path, checksums in copies.items():
        if len(groups := [group[1] for group in group_by_error(checksums)]) > 1:
            yield f"{path} on {groups[0]} differs from that on {' and on '.join(groups[1:])}; copy the original to all"


def objects(context: StatusContext) -> Iterator[str]:
    """Report lost objects and permissions. Pods keep their volumes and watches, so they stay ready."""
    restored = {entry.place for host in context.hosts for entry in host.health.drift}  # security.drift has these
    missing = [name for name in context.cluster.missing_objects if name not in restored]
    if missing and context.kubeadm_nodes:
        yield f"missing in kube-system: {', '.join(missing)}; see docs/status.md"
    for denied in context.cluster.denied:
        yield f"{denied}; restore the ClusterRole and its binding, see docs/status.md"
    for error, names in group_by_error((host.health.corefile_error, host.name) for host in context.hosts):
        if error:
            found = f"CoreDNS on {names} cannot load the ConfigMap coredns, so it cannot start again: {error}"
            yield f"{found}; correct it with kubectl -n kube-system edit configmap coredns"


def unloaded_files(context: StatusContext) -> Iterator[str]:
    """Warn about settings that a service has not loaded yet."""
    for host in context.hosts:
        for service, paths in group_by_error((service, path) for service, path in host.health.unloaded_files):
            yield f"changed since {service} started on {host.name}: {paths}; restart it to test the change"
