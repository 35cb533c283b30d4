# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks of what leaves a working cluster open to strangers, or lets its API servers disagree."""

from __future__ import annotations

from collections.abc import Iterator

from ..context import StatusContext, group_by_error


def exposures(context: StatusContext) -> Iterator[str]:
    """Report a kubelet that needs no login, and keys that every user of a node can read."""
    for host in context.inspected_hosts(context.kubeadm_nodes):
        if host.health.kubelet_open:
            fix = "restore authentication and authorization in /var/lib/kubelet/config.yaml, and restart it"
            yield f"the kubelet on {host.name} lets everybody run commands in its pods; {fix}"
        if paths := " ".join(host.health.readable_secrets):
            yield f"every user of {host.name} can read keys of the cluster; run there: chmod 600 {paths}"


def api_servers(context: StatusContext) -> Iterator[str]:
    """Report a flag that the running API servers do not share. A client reaches any of them."""
    values: dict[str, list[tuple[str, str]]] = {}
    for host in context.inspected_hosts(context.topology["control_plane"]):
        for flag, value in host.health.api_server_flags:
            values.setdefault(flag, []).append((value or "the default", host.name))
    for flag, by_host in values.items():
        if len(groups := list(group_by_error(by_host))) > 1:
            found = "; ".join(f"{value} on {names}" for value, names in groups)
            yield f"the API servers differ in --{flag}: {found}; compare the files in /etc/kubernetes/manifests"
