# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Get the certificates that an ingress controller serves, for `why` and for the playbook status.

A connection ends after the handshake, without a request.
"""

from __future__ import annotations

import socket
import ssl
import time
from collections.abc import Iterable, Sequence
from datetime import datetime, timedelta, timezone
from threading import Thread
from typing import NamedTuple

from ....module_utils._base import x509
from ....module_utils._kube.api.objects import Object, field_at, fields_at, items, mappings, text
from ....module_utils._kube.api.snapshot_fields import ACME_ANNOTATION
from ....module_utils._kube.lint.support.ingresses import annotations_of
from ....module_utils._kube.scheduling.cluster.pod import unready_reason

PORT = HOST_PORT = 443
SECONDS = 4
"""The limit for all handshakes together."""
MAX_HOSTS, MAX_ADDRESSES = 100, 2
_TIMED_OUT = "timed out"
_DUE_BEFORE = timedelta(days=14)


class Served(NamedTuple):
    """The certificate that an address serves for a host. `names` are its subject alternative names."""

    address: str
    common_name: str
    names: tuple[str, ...]
    start: datetime
    expiry: datetime

    def covers(self, host: str) -> bool:
        """A wildcard stands for exactly one label. Clients ignore the common name (RFC 9525, sections 2 and 6.3)."""
        return any(name.lower() in (host, _wildcard(host)) for name in self.names)

    def is_due(self, now: datetime) -> bool:
        """Return whether it has expired, or has less than 14 days and less than a fifth of its lifetime left.

        ACME clients renew with about a third left, so a certificate that lives six days gives no false alarm.
        """
        return self.expiry < now or self.expiry - now < min(_DUE_BEFORE, (self.expiry - self.start) / 5)

    def expiry_text(self, now: datetime) -> str:
        """Return, for example, "expires on 2030-01-01 at 00:00 UTC"."""
        return f"{'expired' if self.expiry < now else 'expires'} on {self.expiry:%Y-%m-%d at %H:%M} UTC"


def has_acme(ingress_class: Object) -> bool:
    """Return whether the add-on traefik serves an IngressClass, and has `acme_email`."""
    return annotations_of(ingress_class).get(ACME_ANNOTATION) == "true"


def secrets_by_host(ingress: Object, ingress_class: Object) -> dict[str, str]:
    """Return the hosts that need a certificate, each with the name of its Secret or "".

    These are the hosts in `tls`, those of the rules that a wildcard there covers, and with the ACME client of the
    add-on traefik also the others. A host below `.invalid` never exists (RFC 6761), so it needs none.
    """
    tls = mappings(field_at(ingress, "spec.tls"))
    entries = [(items(entry.get("hosts")), text(entry.get("secretName"))) for entry in tls]
    secrets = {text(host): secret for hosts, secret in entries for host in hosts}
    without_hosts = next((secret for hosts, secret in entries if not hosts), "")
    for _path, host in fields_at(ingress, "", "spec.rules[].host"):
        if has_acme(ingress_class) or _wildcard(text(host)) in secrets:
            secrets.setdefault(text(host), secrets.get(_wildcard(text(host)), without_hosts))
    return {host: secret for host, secret in secrets.items() if host and not host.endswith(".invalid")}


def hosts_to_check(hosts: Iterable[str]) -> list[str]:
    """Return the first `MAX_HOSTS` that are no wildcard."""
    return [host for host in hosts if not host.startswith("*")][:MAX_HOSTS]


def serves_on_node(pod: Object) -> bool:
    """Return whether a controller's Pod is ready, and has the hostPort. Otherwise another program could respond."""
    ports = (port for _path, port in fields_at(pod, "", "spec.containers[].ports[].hostPort"))
    return HOST_PORT in ports and not unready_reason(pod)


def acme_commands(kubectl: str) -> list[str]:
    """Return the commands that show why an order of the add-on traefik has failed, and that repeat the order."""
    return [
        f"{kubectl} --namespace=traefik logs daemonset/traefik --container=traefik | grep -i acme",
        f"{kubectl} --namespace=traefik rollout restart daemonset/traefik",
    ]


def handshakes(addresses: Sequence[str], hosts: Sequence[str]) -> dict[str, Served | str]:
    """Return the certificate of each host from the first address that serves one, or else the error.

    A host is only the server name in the handshake, and is never resolved. An address may be a DNS name.
    """
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE  # A bad certificate is what this looks for.
    results: dict[str, Served | str] = dict.fromkeys(hosts, _TIMED_OUT)

    def shake(host: str) -> None:
        for address in addresses:
            results[host] = _handshake(context, address, host, SECONDS / len(addresses))
            if isinstance(results[host], Served):
                return

    # No timeout applies to a DNS query, so the program must be able to end without these threads.
    threads = [Thread(target=shake, args=(host,), daemon=True) for host in hosts]
    deadline = time.monotonic() + SECONDS
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join(deadline - time.monotonic())
    return dict(results)


def _wildcard(host: str) -> str:
    return f"*.{host.partition('.')[2]}"


def _handshake(context: ssl.SSLContext, address: str, host: str, timeout: float) -> Served | str:
    try:
        with (
            socket.create_connection((address, PORT), timeout) as plain,
            context.wrap_socket(plain, server_hostname=host.encode()) as secure,  # As text, a long label fails.
        ):
            return _read(address, secure.getpeercert(binary_form=True) or b"")
    except TimeoutError:
        return _TIMED_OUT
    except (OSError, ValueError) as error:
        return getattr(error, "reason", "") or getattr(error, "strerror", "") or str(error)


def _read(address: str, der: bytes) -> Served:
    pem = ssl.DER_cert_to_PEM_cert(der)
    try:
        start, expiry = (datetime.fromtimestamp(seconds, timezone.utc) for seconds in x509.validity(pem))
        return Served(address, x509.common_name(pem), tuple(filter(None, x509.alternative_names(pem))), start, expiry)
    except (IndexError, OverflowError, StopIteration, ValueError):
        raise ValueError("its certificate is damaged") from None
