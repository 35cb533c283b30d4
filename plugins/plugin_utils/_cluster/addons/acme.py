# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Let Traefik's own ACME client get the certificates of the sites. Source: Traefik 3.7, `pkg/provider/acme`.

Its pods share neither challenges nor certificates, so the DaemonSet selects one node, and thus also stores the choice.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import Any

from ....module_utils._base.errors import InputError, Problem
from ....module_utils._kube.api.objects import NO_SCHEDULE, Object, field_at, mapping
from ....module_utils._kube.scheduling.cluster.node import CONTROL_PLANE_KEYS
from ..inventory.variables.named_addons import ACME_DIR, ACME_FLAG, ACME_LABEL, ACME_RESOLVER, BUSYBOX, TRAEFIK

_SETTINGS = "traefik-acme"  # the optional Secret with variables and files
_NODE_ANNOTATION = "quorum.kube/acme-node"


def bound_node(workload: Object) -> str:
    """Return the Node to which `add_acme` has bound a workload, or ""."""
    return str(mapping(field_at(workload, "metadata.annotations")).get(_NODE_ANNOTATION, ""))


def choose_node(values: Mapping[str, Any], only_pod_node: str, live: Callable[[str, str], Sequence[Object]]) -> str:
    """Return the Node in `values`, or else that of the last run while it exists, or else the only one that runs pods.

    Return "" without `acme_email`. Raise `InputError` if the user must choose.
    """
    if "acme_email" not in values:
        return ""
    if "node" in values:
        return str(values["node"])
    last = ""
    for daemon_set in live("apps/v1", "DaemonSet"):
        if (daemon_set["metadata"]["namespace"], daemon_set["metadata"]["name"]) == (TRAEFIK, TRAEFIK):
            last = bound_node(daemon_set)
    if any(node["metadata"]["name"] == last for node in live("v1", "Node")):
        return last
    if only_pod_node:
        return only_pod_node
    found = f"not set, and Traefik's node {last} is gone" if last else "not set, but acme_email needs a single node"
    raise InputError([Problem("values.node of traefik", found, "the name of the node to which your DNS names point")])


def add_acme(daemon_set: dict[str, Any], values: Mapping[str, Any], node: str, has_metallb: bool) -> None:
    """Bind Traefik's DaemonSet to the node, and add the flags and the volumes of the client."""
    daemon_set["metadata"]["annotations"] = {_NODE_ANNOTATION: node}
    template = daemon_set["spec"]["template"]
    template["metadata"]["labels"][ACME_LABEL] = "true"
    pod, container = template["spec"], template["spec"]["containers"][0]
    term = {"matchFields": [{"key": "metadata.name", "operator": "In", "values": [node]}]}
    pod["affinity"] = {
        "nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [term]}}
    }
    # A cluster's first node can get this taint when a second one joins.
    pod["tolerations"] = [{"key": CONTROL_PLANE_KEYS[0], "operator": "Exists", "effect": NO_SCHEDULE}]
    pod["volumes"] = [
        {"name": "certificates", "hostPath": {"path": ACME_DIR, "type": "DirectoryOrCreate"}},
        {"name": "secret", "secret": {"secretName": _SETTINGS, "optional": True}},
    ]
    certificates = {"name": "certificates", "mountPath": ACME_DIR}
    owner = "{runAsUser}:{runAsGroup}".format(**pod["securityContext"])
    root = {"runAsNonRoot": False, "runAsUser": 0, "capabilities": {"drop": ["ALL"], "add": ["CHOWN"]}}
    pod["initContainers"] = [
        {
            "name": "chown",  # The kubelet creates the directory for root, and fsGroup does not apply to a hostPath.
            "image": BUSYBOX,
            "command": ["chown", "-Rh", owner, ACME_DIR],
            "resources": container["resources"],
            "securityContext": {**container["securityContext"], **root},
            "volumeMounts": [certificates],
        }
    ]
    container["volumeMounts"] = [certificates, {"name": "secret", "mountPath": f"/etc/{_SETTINGS}", "readOnly": True}]
    container["envFrom"] = [{"secretRef": {"name": _SETTINGS, "optional": True}}]
    container["args"] += _flags(values, has_metallb)


def _flags(values: Mapping[str, Any], has_metallb: bool) -> list[str]:
    options = [f"email={values['acme_email']}", f"storage={ACME_DIR}/acme.json"]
    if not any(flag.lower().startswith(f"{ACME_FLAG}dnschallenge") for flag in values.get("args", ())):
        options.append("httpchallenge.entrypoint=web")
        if has_metallb:  # A new pod orders at once, but MetalLB announces the address only when that pod is ready.
            options.append("httpchallenge.delay=20s")
    return [
        "--log.level=INFO",  # At the default level, a renewal can fail without a line.
        f"--entrypoints.websecure.http.tls.certresolver={ACME_RESOLVER}",
        *(ACME_FLAG + option for option in options),
    ]
