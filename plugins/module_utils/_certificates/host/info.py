# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module node_certificates_info: get the certificates of a node, and what a renewal would do."""

from __future__ import annotations

from ..._base.data import Params, Result, as_data
from ..._kubeadm.host.cluster_state import ca_cert_hash
from ..._kubeadm.host.components import components
from ..._linux.host import Host
from ..expiry import Kind, kind
from ..renewal import Settings, parse_settings
from . import renewal as certificate_renewal
from .reader import certificates


def work(host: Host, params: Params) -> Result:
    settings = parse_settings(params)._replace(renew_all=params["renew_all"])
    return report(host, settings, certificate_renewal.inspect(host, settings))


def report(host: Host, settings: Settings, renewal: certificate_renewal.Renewal) -> Result:
    """Return what the plan of a renewal reads about a host."""
    started, found = host.clock.time(), tuple(certificates(host, settings.validity_seconds))
    return {
        "certificates": as_data(found),
        "renewal": as_data(renewal),
        "etcd_due": [entry.path for entry in found if kind(entry.path) is Kind.ETCD and settings.selects(entry)],
        "unhealthy": [component.name for component in components(host) if component.error],
        "ca_cert_hash": ca_cert_hash(host),
        "clock": {"started": started, "ended": host.clock.time()},
    }
