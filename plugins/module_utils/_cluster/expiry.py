# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide which certificates need attention, and how each is renewed."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from .health import Certificate

DAY = 86400
_SERVING = "/etc/kubernetes/pki/apiserver.crt"


class Expiry(NamedTuple):
    """Certificates that are due. `blocks_site` is true if the control plane is down until they are renewed by hand."""

    found: str
    fix: str
    blocks_site: bool


def expiring(certificates: Iterable[Certificate]) -> Iterator[Expiry]:
    """Yield one entry for all certificates of a host that are renewed in the same way."""
    due: dict[str, list[Certificate]] = {}
    for certificate in sorted(certificates, key=lambda certificate: certificate.seconds_left):
        warn_seconds, fix = _renewal(certificate)
        if certificate.seconds_left < warn_seconds:
            due.setdefault(fix, []).append(certificate)
    for fix, (first, *others) in due.items():
        found = f"{first.path} {describe(first)}" + (f" ({len(others)} more due)" if others else "")
        yield Expiry(found, fix, any(entry.path == _SERVING and entry.seconds_left <= 0 for entry in (first, *others)))


def _renewal(certificate: Certificate) -> tuple[float, str]:
    """Return how many seconds before its expiry a certificate is due, and the fix."""
    is_ca = certificate.path.endswith("ca.crt")
    if certificate.path.startswith("/var/lib/kubelet/"):
        # The kubelet renews it after 70 to 90 % of its lifetime (client-go util/certificate, 1.37).
        return certificate.lifetime_seconds / 20, "the kubelet has failed to renew it; see journalctl -u kubelet"
    if certificate.path.startswith(("/etc/etcd/", "/etc/kubernetes/etcd/")):
        return 30 * DAY, "run quorum.kube.etcd_rotate_ca" if is_ca else "run quorum.kube.etcd"
    fix = "replace the CA" if is_ca else "run kubeadm certs renew all and restart the control plane"
    return 90 * DAY, f"no playbook renews it: {fix}, see docs/certificates.md"


def describe(certificate: Certificate) -> str:
    """Return a text such as "expires in 12 days" or "expired 3 hours ago"."""
    seconds = abs(certificate.seconds_left)
    units = ((DAY, "days"), (3600, "hours"), (60, "minutes"))
    size, unit = next((entry for entry in units if seconds >= 2 * entry[0]), (1, "seconds"))
    duration = f"{seconds // size:.0f} {unit}"
    return f"expires in {duration}" if certificate.seconds_left > 0 else f"expired {duration} ago"
