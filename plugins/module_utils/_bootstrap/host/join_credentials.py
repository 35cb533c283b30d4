# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module kubeadm_join_credentials: create or revoke what a host needs to join a cluster."""

from __future__ import annotations

import json
import os

from ..._base.data import Params, Result
from ..._base.errors import InputError, Problem
from ..._base.unmanaged import ADMISSION_POLICIES
from ..._certificates.host.files import sign_kubelet_client
from ..._certificates.renewal import Settings
from ..._kubeadm.host.cluster_state import SHARED_CERTS, ca_cert_hash
from ..._kubeadm.host.kubectl import run_kubectl
from ..._kubeadm.paths import ADMIN_CONF, PKI, STACKED_ETCD_MANIFEST
from ..._linux.files import read_exact
from ..._linux.host import Host
from ..._nodes.host.membership import remove_predecessors, update_cert_sans
from ..._security.security import FILES
from ..._settings.files import CONFIG_FILES
from .etcd_urls import require_tls_urls

AUTOMATIC_TAINTS = ("node.kubernetes.io/", "node.cloudprovider.kubernetes.io/")


def work(host: Host, params: Params) -> Result:
    bin_dir, description = params["bin_dir"], f"quorum.kube: {params['name']}"
    if host.check_mode:
        return {"changed": True, "token": "", "ca_cert_hash": ca_cert_hash(host), "shared_certs": []}
    if params["state"] == "absent":
        return {"changed": revoke_tokens(host, bin_dir, description)}
    if params["delete_node"] and (params["control_plane"] or not is_tainted(host, params["name"])):
        run_kubectl(
            host, ADMIN_CONF, ["delete", "node", params["name"], "--ignore-not-found", "--wait=false"], check=True
        )
    result = {"changed": True, "ca_cert_hash": ca_cert_hash(host)}
    if not params["control_plane"]:
        pem = sign_kubelet_client(host, Settings(params["name"], params["address"], before_days=0))
        credentials = {"ca_cert": host.read(f"{PKI}/ca.crt"), "pem": pem}
        return {**result, "kubelet_credentials": credentials, "shared_certs": []}
    if params["cert_sans"]:
        update_cert_sans(host, added=params["cert_sans"])
    if host.exists(STACKED_ETCD_MANIFEST):
        require_tls_urls(host, may_enforce=ADMISSION_POLICIES not in params["unmanaged"])
        remove_predecessors(host, params["name"], params["address"], params["api_servers"])
    create = ["kubeadm", "token", "create", "--ttl=30m", "--description", description]
    return {**result, "token": run_as_admin(host, bin_dir, create).splitlines()[-1], "shared_certs": shared_certs(host)}


def is_tainted(host: Host, name: str) -> bool:
    """Return whether a person has tainted the Node. A worker must not shed that by claiming an incomplete join."""
    get = ["get", "node", name, "--ignore-not-found", "--output=jsonpath={.spec.taints[*].key}"]
    keys = run_kubectl(host, ADMIN_CONF, get, check=True).stdout.split()
    return any(not key.startswith(AUTOMATIC_TAINTS) for key in keys)


def revoke_tokens(host: Host, bin_dir: str, description: str) -> bool:
    """Delete the tokens with this description, and return whether there were any."""
    output = run_as_admin(host, bin_dir, ["kubeadm", "token", "list", "-o", "json"])
    token_ids = []
    while output:  # kubeadm prints a stream of objects, not a list
        entry, end = json.JSONDecoder().raw_decode(output)
        output = output[end:].lstrip()
        if entry.get("description") == description:
            token_ids.append(entry["token"].split(".")[0])
    if token_ids:
        run_as_admin(host, bin_dir, ["kubeadm", "token", "delete", *token_ids])
    return bool(token_ids)


def shared_certs(host: Host) -> list[dict[str, str]]:
    """Return the files that `kubeadm init --upload-certs` would store in the cluster, and the components' own."""
    config_files = [file.path for file in CONFIG_FILES.values()]
    return [
        {"path": path, "content": content, "mode": "0644" if path.endswith((".crt", ".pub")) else "0600"}
        for path in (*(f"{PKI}/{name}" for name in SHARED_CERTS), *FILES.values(), *config_files)
        if (content := read_exact(host, path)) is not None
    ]


def run_as_admin(host: Host, bin_dir: str, argv: list[str]) -> str:
    """Return the output of kubeadm with the admin kubeconfig. Raise InputError if it fails."""
    result = host.run([os.path.join(bin_dir, argv[0]), *argv[1:], "--kubeconfig", ADMIN_CONF])
    if result.rc:
        raise InputError([Problem(" ".join(argv[:3]), result.error, "a reachable API server that accepts admin.conf")])
    return result.stdout.strip()
