# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide which certificates need attention, and how each is renewed."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from enum import Enum, auto
from typing import NamedTuple, Optional

from .._base.x509 import client_certificate, validity
from .._kubeadm.paths import ADMIN_CONF, ETCD_CLIENT_DIR, KUBELET_CLIENT, KUBELET_CONF, KUBERNETES_DIR, PKI
from .certificate import DAY, YEAR, Certificate

HORIZON_DAYS = 90
"""How many days ahead status reports what no playbook fixes, such as the expiry of a CA."""

API_SERVER = f"{PKI}/apiserver.crt"
ETCD_CLIENT = f"{PKI}/apiserver-etcd-client.crt"
KUBELET_SERVING = "/var/lib/kubelet/pki/kubelet.crt"
KUBELET_SIGNED = "/var/lib/kubelet/pki/kubelet-server-current.pem"
"""With serverTLSBootstrap, the kubelet serves this instead of the self-signed KUBELET_SERVING."""
KUBELET_PORT = 10250
SAVED = f"{KUBERNETES_DIR}/tmp/certificates-"  # noqa: S108
"""With the time appended, the directory of the files that a rescue replaces. kubeadm keeps its backups beside it."""
CONTROL_PLANE = (
    ADMIN_CONF,
    f"{KUBERNETES_DIR}/controller-manager.conf",
    ETCD_CLIENT,
    f"{PKI}/apiserver-kubelet-client.crt",
    API_SERVER,
    f"{PKI}/etcd/healthcheck-client.crt",
    f"{PKI}/etcd/peer.crt",
    f"{PKI}/etcd/server.crt",
    f"{PKI}/front-proxy-client.crt",
    f"{KUBERNETES_DIR}/scheduler.conf",
    f"{KUBERNETES_DIR}/super-admin.conf",
)
"""What `kubeadm certs renew all` replaces (cmd/kubeadm/app/phases/certs/renewal, 1.37)."""


class Kind(Enum):
    """Certificates that are renewed in the same way."""

    CA = auto()
    ETCD = auto()
    ETCD_CA = auto()
    KUBERNETES = auto()
    UNMANAGED = auto()


RENEW = "run quorum.kube.certificates"
_FIXES = {
    Kind.CA: "replace the CA, see docs/certificates.md",
    Kind.ETCD: RENEW,
    Kind.ETCD_CA: "run quorum.kube.etcd_rotate_ca",
    Kind.KUBERNETES: RENEW,
    Kind.UNMANAGED: "renew it with the tool that issued it",
}


class Expiry(NamedTuple):
    """Certificates that are due. `blocks_site` is true if the API is down until they are renewed by hand."""

    found: str
    fix: str
    blocks_site: bool
    paths: tuple[str, ...]


def parse_certificate(path: str, text: str, now: float) -> Optional[Certificate]:
    """Return the certificate in the text of a PEM file or kubeconfig, or None if it has none or is damaged."""
    try:
        not_before, not_after = validity(client_certificate(text) or text)
    except (ValueError, IndexError, StopIteration):
        return None
    return Certificate(path, not_after - now, not_after - not_before)


def kind(path: str, managed: bool = True) -> Kind:
    """Return how a file on a host is renewed. `managed` is whether the collection has set up Kubernetes."""
    is_ca = path.endswith("ca.crt")
    if path.startswith(("/etc/etcd/", f"{ETCD_CLIENT_DIR}/")):
        return Kind.ETCD_CA if is_ca else Kind.ETCD
    if managed and path in (*CONTROL_PLANE, KUBELET_CLIENT, KUBELET_CONF, KUBELET_SERVING, KUBELET_SIGNED):
        return Kind.KUBERNETES
    return Kind.CA if is_ca else Kind.UNMANAGED


def renewal_window(before_days: float, validity_seconds: float) -> float:
    """Return how many seconds before its expiry a certificate is due. A validity below a year shrinks the window."""
    return before_days * DAY * min(validity_seconds / YEAR, 1)


def is_due(certificate: Certificate, before_days: float) -> bool:
    """Return whether a certificate needs to be renewed."""
    if certificate.path in (KUBELET_CLIENT, KUBELET_SIGNED):
        # The kubelet renews it after 70 to 90 % of its lifetime (client-go util/certificate, 1.37).
        window = certificate.lifetime_seconds / 20
    elif kind(certificate.path) in (Kind.CA, Kind.ETCD_CA):
        window = HORIZON_DAYS * DAY
    else:
        window = renewal_window(before_days, certificate.next_validity_seconds)
    return not certificate.valid or certificate.seconds_left < window


def expiring(certificates: Iterable[Certificate], before_days: float, managed: bool) -> Iterator[Expiry]:
    """Yield one entry for all due certificates of a host that have the same fix."""
    due: dict[str, list[Certificate]] = {}
    for certificate in sorted(certificates, key=lambda certificate: certificate.seconds_left):
        if is_due(certificate, before_days):
            due.setdefault(_FIXES[kind(certificate.path, managed)], []).append(certificate)
    for fix, (first, *others) in due.items():
        found = f"{first.path} {describe(first)}" + (f" ({len(others)} more due)" if others else "")
        api_is_down = any(entry.path == API_SERVER and entry.seconds_left <= 0 for entry in (first, *others))
        yield Expiry(found, fix, api_is_down and not managed, tuple(entry.path for entry in (first, *others)))


def describe(certificate: Certificate) -> str:
    """Return a text such as "expires in 12 days" or "expired 3 hours ago"."""
    if certificate.seconds_left > certificate.lifetime_seconds:
        return "is not valid yet"
    seconds = abs(certificate.seconds_left)
    units = ((DAY, "days"), (3600, "hours"), (60, "minutes"))
    size, unit = next((entry for entry in units if seconds >= 2 * entry[0]), (1, "seconds"))
    duration = f"{seconds // size:.0f} {unit}"
    return f"expires in {duration}" if certificate.seconds_left > 0 else f"expired {duration} ago"
