# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Test whether a node reaches Services."""

from __future__ import annotations

from ..._kubeadm.host.pods import proxy_error
from ..._kubeadm.paths import CA_CERT, KUBELET_CONF
from ..._linux.host import Host
from ..._net.families import Subnet, parse_subnets
from ..._net.host.endpoint import has_route
from ..._net.host.https import HttpClient, tls_context

_ATTEMPTS = 4  # A dead API server remains an endpoint for some seconds.
_SYNC_SECONDS = 10  # The pod of kube-proxy is ready before it has written its rules.


def service_error(host: Host, service_subnet: str) -> str:
    """Return why a node cannot connect to the Service kubernetes, which has the first subnet's first address, or ""."""
    if not (service_subnet and host.exists(KUBELET_CONF)):
        return ""
    address, errors = str(parse_subnets(service_subnet)[0][1]), list[OSError]()
    while len(errors) < _ATTEMPTS:
        try:
            # Without the rules, the connection can leave the cluster, where a transparent proxy may accept it.
            HttpClient(address, 443, tls_context(host.path(CA_CERT))).request("/version", timeout=2)
        except OSError as error:  # noqa: PERF203
            errors.append(error)
        else:
            return ""
    return f"{address}: {errors[-1].strerror or errors[-1]}"


def second_family_error(host: Host, service_subnet: str) -> str:
    """Return what a dual-stack node lacks for the Services of the second family, or "".

    No Service of Kubernetes itself has an address of that family, so this reads the kernel, and connects to nothing.
    """
    for subnet in parse_subnets(service_subnet)[1:]:
        if host.exists(KUBELET_CONF):
            stuck = host.poll(lambda: proxy_error(host), lambda error: not error, _SYNC_SECONDS, interval=1)
            if error := stuck or _flushed_rules(host, subnet):
                return f"{error}; read the log of its pod, and delete the pod"
            if not has_route(str(subnet[1])):  # The kernel needs one before the rules of kube-proxy see a packet.
                return f"the host has no route to {subnet}; add one, or a default route of IPv{subnet.version}"
    return ""


def _flushed_rules(host: Host, subnet: Subnet) -> str:
    """In the mode nftables, this chain leads to all Services (pkg/proxy/nftables, 1.37). Other modes lack the table."""
    family = "ip" if subnet.version == 4 else "ip6"
    result = host.run(["nft", "list", "chain", family, "kube-proxy", "services"], timeout=10)
    is_empty = not result.rc and "vmap" not in result.stdout
    return f"the table {family} kube-proxy has lost its rules" if is_empty else ""
