#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: api_server_update
short_description: "Internal: adapt an API server to hosts that have joined or left the cluster"
description:
  - Changes the ConfigMap C(kubeadm-config) first, and then the local API server. Run it on one node at a time.
  - Only other etcd endpoints cause a restart, and only while another API server is ready, if there is any.
options:
  node_name: {type: str, description: Name of the Node. Required with O(removed_sans).}
  api_servers: {type: list, elements: dict, required: true, description: Hosts with C(name) and C(address).}
  etcd_endpoints:
    description:
      - URLs of an external etcd. A new one is added only if a healthy member responds there.
      - Has no effect if C(apiServer.extraArgs) in C(kubeadm-config) sets C(etcd-servers).
    type: list
    elements: str
    default: []
  removed_sans: {type: list, elements: str, default: [], description: Names and addresses that the certificate loses.}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.attributes.internal
attributes:
  diff_mode:
    support: none
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Remove a former node from the certificate
  quorum.kube.internal.api_server_update:
    node_name: master-2
    api_servers: [{name: master-2, address: 172.19.170.184}]
    removed_sans: [master-1, 172.19.170.183]
"""

RETURN = r"""
restarted: {type: bool, returned: success, description: Whether the etcd endpoints of the API server have changed.}
"""

from ...module_utils._base.errors import InputError, Problem
from ...module_utils._base.x509 import alternative_names
from ...module_utils._etcd.members import health_error
from ...module_utils._kubeadm.host import control_plane
from ...module_utils._kubeadm.host.cluster_state import PKI, host_lock
from ...module_utils._linux.host import Host
from ...module_utils._module import Params, Result, run
from ...module_utils._nodes.host.membership import API_MANIFEST, Hosts, etcd_client, update_cert_sans
from ...module_utils._nodes.membership import etcd_servers, with_etcd_servers

ARGUMENT_SPEC = {
    "node_name": {"type": "str"},
    "api_servers": {"type": "list", "elements": "dict", "required": True},
    "etcd_endpoints": {"type": "list", "elements": "str", "default": []},
    "removed_sans": {"type": "list", "elements": "str", "default": []},
}


def work(host: Host, params: Params) -> Result:
    with host_lock(host):
        reissued = remove_sans(host, params["node_name"], params["removed_sans"])
        restarted = set_etcd_endpoints(host, params["etcd_endpoints"], params["api_servers"])
    return {"changed": reissued or restarted, "restarted": restarted}


def remove_sans(host: Host, node_name: str, removed: list[str]) -> bool:
    if not removed:
        return False
    configured = update_cert_sans(host, removed=removed)
    issued = not set(removed).isdisjoint(alternative_names(host.read(f"{PKI}/apiserver.crt")))
    if issued and not host.check_mode:
        control_plane.reissue_api_certificate(host, node_name, removed=removed)
    return configured or issued


def set_etcd_endpoints(host: Host, desired: list[str], api_servers: Hosts) -> bool:
    manifest, client = host.read(API_MANIFEST), etcd_client(host, [])
    current = etcd_servers(manifest)
    # In check mode, new members do not run yet.
    urls = [url for url in desired if url in current or host.check_mode or not health_error(*client.status(url))]
    if not desired or set(urls) == set(current):
        return False
    config = control_plane.cluster_configuration(host)
    overridden = any(arg["name"] == "etcd-servers" for arg in config.get("apiServer", {}).get("extraArgs", []))
    if overridden or "external" not in config["etcd"]:
        return False
    if host.check_mode:
        return True
    # An empty etcd would look like a cluster from which everything was deleted.
    clusters = {url: status.cluster_id for url in {*current, *urls} if (status := client.status(url).status)}
    if len(set(clusters.values())) != 1 or clusters.keys().isdisjoint(urls):
        expected = f"healthy members of the cluster at {', '.join(current)}; see quorum.kube.etcd_status"
        raise InputError([Problem("etcd endpoints", ", ".join(desired), expected)])
    wait_for_another_server(host, api_servers)
    # From 1.35, kubeadm fills httpEndpoints with a copy of the endpoints, unless it is set.
    control_plane.patch_cluster_configuration(host, {"etcd": {"external": {"endpoints": urls, "httpEndpoints": None}}})
    old = control_plane.component_processes(host, "kube-apiserver")
    host.write(API_MANIFEST, with_etcd_servers(manifest, urls), 0o600)
    control_plane.wait_for_component(host, "kube-apiserver", old)
    return True


def wait_for_another_server(host: Host, api_servers: Hosts) -> None:
    address, port = control_plane.local_api_server(host) or ("", 0)
    others = [server["address"] for server in api_servers if server["address"] != address]

    def error() -> str:
        errors = [control_plane.api_error(host, other, port, "kubernetes") for other in others]
        return "; ".join(errors) if all(errors) else ""

    control_plane.wait_for(host, "the other API servers", "one that is ready", error)


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
