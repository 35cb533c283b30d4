# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What kubeadm takes from the inventory only when a node joins (cmd/kubeadm/app/phases/kubelet/flags.go, 1.34)."""

from __future__ import annotations

import re

from .._base.parameters import parse_address
from .._base.x509 import common_name
from .._net.families import canonical_subnets
from .config import ETCD_FILES
from .paths import PKI

PACKAGES, ARCHIVES = "packages", "urls or local"

_FLAG = re.compile(r"""--([\w-]+)=([^\s"']+)""")
_ENDPOINT = re.compile(r"""^containerRuntimeEndpoint: ["']?([^\s"']*)""", re.MULTILINE)
_ETCD_MODES = {ETCD_FILES["caFile"]: "external", f"{PKI}/etcd/ca.crt": "stacked"}


def joined_values(flags_file: str, config_file: str, manifests: str, certificate: str) -> dict[str, str]:
    """Return the variables as kubeadm's files and the kubelet's client certificate have them; "" if they are unknown.

    `manifests` is the text of the static pods of kube-apiserver and kube-controller-manager.
    """
    flags, endpoint = dict(_FLAG.findall(flags_file)), _ENDPOINT.search(config_file)
    control_plane = dict(_FLAG.findall(manifests))
    # With `::` or `0.0.0.0`, the kubelet chooses an address of that family itself.
    address = parse_address(flags.get("node-ip", "").split(",")[0])
    return {
        "kube_etcd": _ETCD_MODES.get(control_plane.get("etcd-cafile", ""), ""),
        "kube_node_ip": str(address) if address and not address.is_unspecified else "",
        "kube_node_name": common_name(certificate).partition("system:node:")[2],
        "kube_pod_subnet": canonical_subnets(control_plane.get("cluster-cidr", "")),
        "kube_service_subnet": canonical_subnets(control_plane.get("service-cluster-ip-range", "")),
        "kubeadm_cri_socket": flags.get("container-runtime-endpoint", str(endpoint[1]) if endpoint else ""),
    }


def joined_second_address(flags_file: str) -> str:
    """Return the second address in the kubelet's `--node-ip`, or ""."""
    return str(dict(_FLAG.findall(flags_file)).get("node-ip", "").partition(",")[2])
