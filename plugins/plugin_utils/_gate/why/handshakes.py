# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Get the certificates that an ingress controller serves. A connection ends after the handshake, without a request."""

from __future__ import annotations

import socket
import ssl
import time
from collections.abc import Sequence
from datetime import datetime, timezone
from threading import Thread
from typing import NamedTuple

from ....module_utils._base import x509

PORT = 443
SECONDS = 4
"""The limit for all handshakes together."""
_TIMED_OUT = "timed out"


class Served(NamedTuple):
    """The certificate that an address serves for a host. `names` are its subject alternative names."""

    address: str
    common_name: str
    names: tuple[str, ...]
    expiry: datetime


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
        expiry = datetime.fromtimestamp(x509.validity(pem)[1], timezone.utc)
        return Served(address, x509.common_name(pem), tuple(filter(None, x509.alternative_names(pem))), expiry)
    except (IndexError, OverflowError, StopIteration, ValueError):
        raise ValueError("its certificate is damaged") from None
