# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The cordons of the playbook rebalance. It never lifts any other."""

from __future__ import annotations

import json
from collections.abc import Collection

from ..._base.errors import InputError, Problem
from ..._drain.drain import has_managed_cordon
from ..._drain.host.node import Node
from ..._kube.api.objects import Object, field_at, mapping, mappings
from ..._kube.api.snapshot_fields import MOVE_ANNOTATION
from ..._kube.scheduling.results.changes import CORDON_TAINT
from ..._kubeadm.host.kubectl import WAIT_SECONDS, get_raw, kubectl
from ..._linux.host import Host

FIELD_MANAGER = "quorum.kube-rebalance"


def is_own_cordon(node: Object) -> bool:
    """Return whether a Node has the mark, and no other program has set its cordon since.

    `kubectl uncordon` leaves the mark. The owner of the field shows whether a person has cordoned the node again.
    """
    entries = mappings(field_at(node, "metadata.managedFields"))
    owners = [
        entry.get("manager") for entry in entries if field_at(entry, "fieldsV1.f:spec.f:unschedulable") is not None
    ]
    return _is_marked(node) and FIELD_MANAGER in owners and not has_managed_cordon(node)


def lift_cordons(host: Host) -> dict[str, bool]:
    """Remove all marks, also those of an interrupted run. Return for each such node whether it was uncordoned."""
    marked = list(filter(_is_marked, get_raw(host, "/api/v1/nodes", seconds=60)["items"]))
    if not host.check_mode:
        for node in marked:
            _patch(host, node, False)
    return {node["metadata"]["name"]: is_own_cordon(node) for node in marked}


def set_cordons(host: Host, before: Collection[str], after: Collection[str]) -> None:
    """Change the cordons, the new ones first, and wait for their taints, which topology spread constraints read.

    Raise InputError if another program has cordoned one of the nodes, or if no controller sets the taints.
    """
    for name in sorted(set(after) - set(before)):
        node = Node(host, name).read()
        if node["spec"].get("unschedulable"):
            raise InputError([Problem(name, "another program has just cordoned it", "the cluster of the plan")])
        _patch(host, node, True)
    for name in sorted(set(before) - set(after)):
        _patch(host, Node(host, name).read(), False)

    def lagging() -> list[str]:
        nodes = (Node(host, name).read() for name in sorted({*before, *after}))
        return [
            node["metadata"]["name"] for node in nodes if _has_taint(node) != bool(node["spec"].get("unschedulable"))
        ]

    if names := host.poll(lagging, lambda found: not found, WAIT_SECONDS, interval=1):
        found = f"the taint {CORDON_TAINT} does not follow the cordon"
        raise InputError([Problem(", ".join(names), found, "a running kube-controller-manager")])


def _is_marked(node: Object) -> bool:
    return MOVE_ANNOTATION in mapping(field_at(node, "metadata.annotations"))


def _has_taint(node: Object) -> bool:
    return any(taint.get("key") == CORDON_TAINT for taint in mappings(node["spec"].get("taints")))


def _patch(host: Host, node: Object, cordoned: bool) -> None:
    """Use one request, so that an interrupted run cannot leave a cordon without its mark."""
    patch: dict[str, object] = {"metadata": {"annotations": {MOVE_ANNOTATION: "true" if cordoned else None}}}
    if cordoned or is_own_cordon(node):
        patch["spec"] = {"unschedulable": cordoned or None}
    flags = ("--type=merge", f"--field-manager={FIELD_MANAGER}", f"--patch={json.dumps(patch)}")
    kubectl(host, "patch", f"node/{node['metadata']['name']}", *flags)
