# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Test whether a node reaches Services."""

from __future__ import annotations

import ipaddress

from ..._kubeadm.paths import CA_CERT, KUBELET_CONF
from ..._linux.host import Host
from ..._net.host.https import HttpClient, tls_context

_ATTEMPTS = 4  # A dead API server remains an endpoint for some seconds.


def service_error(host: Host, service_subnet: str) -> str:
    """Return why a node cannot connect to the Service kubernetes, which has the subnet's first address, or ""."""
    if not (service_subnet and host.exists(KUBELET_CONF)):
        return ""
    address, errors = str(ipaddress.ip_network(service_subnet, strict=False)[1]), list[OSError]()
    while len(errors) < _ATTEMPTS:
        try:
            # Without the rules, the connection can leave the cluster, where a transparent proxy may accept it.
            HttpClient(address, 443, tls_context(host.path(CA_CERT))).request("/version", timeout=2)
        except OSError as error:  # noqa: PERF203
            errors.append(error)
        else:
            return ""
    return f"{address}: {errors[-1].strerror or errors[-1]}"
