# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module unmanage_info: find what the collection has left on a host, and in its cluster."""

from __future__ import annotations

import json

from ...._base.data import Params, Result
from ...._kubeadm.host.components import has_signed_kubelet
from ...._kubeadm.host.kubectl import get_raw, kubectl
from ...._linux.host import Host
from ...._system_pods.dns import POLICY_API, Object
from ...._system_pods.host.addons import NAMESPACE
from ..objects import is_dns_daemon_set, removals, unfinished_nodes
from ..traces import MARKED, MARKS, NAMED

RESTORE_DNS = "run CoreDNS as the Deployment of kubeadm again, and delete its DaemonSet"
_RESOURCES = (
    *("apiservices", "clusterrolebindings", "clusterroles", "configmaps", "daemonsets", "deployments"),
    *("namespaces", "nodes", "rolebindings", "secrets", "serviceaccounts", "services"),
)


def find_paths(host: Host) -> list[str]:
    """Return the paths that have the collection's name or its mark."""
    paths = {path for pattern in NAMED for path in host.glob(pattern)}
    for pattern in MARKED:
        paths.update(path for path in host.glob(pattern) if any(mark in host.read(path) for mark in MARKS))
    return sorted(paths)


def read_objects(host: Host) -> list[Object]:
    """Return the objects of each kind that a playbook writes, in kube-system or without a namespace.

    The admission policies come first, bindings before their policies, because they can undo a change of the others.
    """
    served = {entry["name"] for entry in get_raw(host, f"/apis/{POLICY_API}")["resources"]}
    policies = sorted((name for name in served if "admissionpolic" in name and "/" not in name), reverse=True)
    return list(
        json.loads(kubectl(host, "get", NAMESPACE, ",".join([*policies, *_RESOURCES]), "--output=json"))["items"]
    )


def describe(objects: list[Object]) -> list[str]:
    """Return one line for each change that the objects need."""
    lines = list(map(str, removals(objects)))
    return [*lines, RESTORE_DNS] if any(map(is_dns_daemon_set, objects)) else lines


def work(host: Host, params: Params) -> Result:
    result: Result = {"paths": find_paths(host), "requests_certificate": has_signed_kubelet(host)}
    if not params["cluster"]:
        return result
    objects = read_objects(host)
    return {**result, "objects": describe(objects), "unfinished_nodes": unfinished_nodes(objects)}
