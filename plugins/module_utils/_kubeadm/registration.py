# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What kubeadm takes from the inventory only when a node joins (cmd/kubeadm/app/phases/kubelet/flags.go, 1.34)."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping

from .._base.errors import Problem
from .._base.x509 import common_name
from .config import ETCD_FILES
from .paths import PKI

_FLAG = re.compile(r"""--([\w-]+)=([^\s"']+)""")
_ENDPOINT = re.compile(r"""^containerRuntimeEndpoint: ["']?([^\s"']*)""", re.MULTILINE)
_ETCD_MODES = {ETCD_FILES["caFile"]: "external", f"{PKI}/etcd/ca.crt": "stacked"}
_REJOIN = "restore it, or run quorum.kube.remove_node with the old value, and add the node again"
_FIXES = {"kube_etcd": "restore it; only a new cluster can have the other kind"}


def joined_values(flags_file: str, config_file: str, api_manifest: str, certificate: str) -> dict[str, str]:
    """Return the variables as kubeadm's files and the kubelet's client certificate have them."""
    flags, endpoint = dict(_FLAG.findall(flags_file)), _ENDPOINT.search(config_file)
    return {
        "kube_etcd": _ETCD_MODES.get(dict(_FLAG.findall(api_manifest)).get("etcd-cafile", ""), ""),
        "kube_node_ip": flags.get("node-ip", "").split(",")[0],
        "kube_node_name": common_name(certificate).partition("system:node:")[2],
        "kubeadm_cri_socket": flags.get("container-runtime-endpoint", endpoint[1] if endpoint else ""),
    }


def registration_problems(joined: Mapping[str, str], desired: Mapping[str, str]) -> Iterator[Problem]:
    """Yield the variables that differ. An empty value is unknown."""
    for name, old in joined.items():
        new = desired.get(name, "")
        if old and new and old.replace("/var/run/", "/run/") != new.replace("/var/run/", "/run/"):
            yield Problem(name, new, f"{old}, with which the node has joined; {_FIXES.get(name, _REJOIN)}")
