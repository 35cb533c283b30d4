# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Volumes as the add-on local-path makes them."""

from __future__ import annotations

from ansible_collections.quorum.kube.plugins.module_utils._backup.volumes import DEFAULT_PARENT, claim_of, volume_name


def directory(claim, number, parent=DEFAULT_PARENT):
    return f"{parent}/pvc-{number:08}-0000-4000-8000-000000000000_{claim.replace('/', '_')}"


DB, FILES = directory("shop/db", 1), directory("shop/files", 2)


def persistent_volume(path, node="n1"):
    namespace, name = claim_of(path).split("/")
    rule = {"key": "kubernetes.io/hostname", "operator": "In", "values": [node]}
    return {
        "apiVersion": "v1",
        "kind": "PersistentVolume",
        "metadata": {
            "name": volume_name(path),
            "annotations": {"pv.kubernetes.io/provisioned-by": "rancher.io/local-path"},
            "creationTimestamp": "2027-01-01T00:00:00Z",
        },
        "spec": {
            "accessModes": ["ReadWriteOnce"],
            "capacity": {"storage": "1Gi"},
            "claimRef": {"namespace": namespace, "name": name},
            "local": {"path": path},
            "nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchExpressions": [rule]}]}},
        },
        "status": {"phase": "Bound"},
    }


def hand_made(claim="shop/uploads"):
    """Return a volume as in a tutorial, without a node."""
    namespace, name = claim.split("/")
    spec = {"claimRef": {"namespace": namespace, "name": name}, "hostPath": {"path": "/mnt/data"}}
    return {"kind": "PersistentVolume", "metadata": {"name": "task-pv"}, "spec": spec, "status": {"phase": "Bound"}}
