# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module node_certificates: get or renew the certificates of a node."""

from __future__ import annotations

from ..._base.data import Params, Result, as_data
from ..._base.errors import InputError, Problem
from ..._kubeadm.host.cluster_state import ca_cert_hash, host_lock
from ..._kubeadm.host.components import components
from ..._kubeadm.paths import PKI
from ..._linux.host import Host
from ..._linux.services import Service
from ..expiry import Kind, kind
from ..renewal import Settings, parse_settings
from . import renewal as certificate_renewal
from .files import sign_kubelet_client
from .reader import certificates
from .timer import SERVICE


def inspect(host: Host, settings: Settings) -> Result:
    started, found = host.clock.time(), tuple(certificates(host, settings.validity_seconds))
    return {
        "certificates": as_data(found),
        "renewal": as_data(certificate_renewal.inspect(host, settings)),
        "etcd_due": [entry.path for entry in found if kind(entry.path) is Kind.ETCD and settings.selects(entry)],
        "unhealthy": [component.name for component in components(host) if component.error],
        "ca_cert_hash": ca_cert_hash(host),
        "clock": {"started": started, "ended": host.clock.time()},
    }


def work(host: Host, params: Params) -> Result:
    settings, step = parse_settings(params)._replace(renew_all=params["renew_all"]), params["step"]
    if step == "inspect" or host.check_mode:
        return inspect(host, settings)
    if step == "sign":
        if ca_cert_hash(host) != params["ca_cert_hash"]:
            raise InputError([Problem(f"{PKI}/ca.crt", f"not the CA of {settings.node_name}", "the same cluster")])
        return {"kubelet_pem": sign_kubelet_client(host, settings)}
    with host_lock(host):
        renewal = certificate_renewal.inspect(host, settings)
        certificate_renewal.issue(host, settings, renewal, params["kubelet_pem"])
        if step == "renew":
            certificate_renewal.activate(host, settings, renewal)
            Service(host, SERVICE).systemctl(["reset-failed"])
    return {"changed": bool(renewal.due or renewal.restart), "renewal": as_data(renewal)}
