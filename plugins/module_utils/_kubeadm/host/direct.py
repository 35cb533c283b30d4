# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Send a query to the API without starting kubectl, which costs 0.1 s of CPU time.

This handles only a quick success. kubectl repeats all else, so each error, retry and timeout is its own.
"""

from __future__ import annotations

import base64
import ssl
import tempfile
from collections.abc import Sequence
from typing import Optional
from urllib.parse import urlsplit

from ..._linux.host import Host
from ..._net.host.https import HttpClient
from ..plain_kubeconfig import PlainKubeconfig, plain_kubeconfig
from ..queries import NeedsKubectlError, Query, parse_query

_SECONDS = 1


def direct_output(host: Host, kubeconfig: str, args: Sequence[str], stdin: str = "") -> Optional[str]:
    """Return what a successful kubectl would print, or None if it has to run."""
    try:
        query = parse_query(args, stdin)
        client = _client(host, kubeconfig, query)
        return query.output([client.request_within(path, _SECONDS, query.body) for path in query.paths])
    except (OSError, ValueError, RecursionError):  # A tenant can nest JSON deeper than Python reads.
        return None


def _client(host: Host, kubeconfig: str, query: Query) -> HttpClient:
    config = plain_kubeconfig(host.read(kubeconfig))
    if config is None:
        raise NeedsKubectlError(kubeconfig)
    server = query.flags.get("--server", config.server)
    url = urlsplit(server)
    if server != f"https://{url.netloc}":
        raise NeedsKubectlError(server)
    headers = ["Connection: close", "Accept: application/json, */*"]
    if "--as" in query.flags:
        headers.append(f"Impersonate-User: {query.flags['--as']}")
    return HttpClient(url.hostname or "", url.port or 443, _tls_context(host, config), headers=tuple(headers))


def _tls_context(host: Host, config: PlainKubeconfig) -> ssl.SSLContext:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.hostname_checks_common_name = False  # as in Go
    context.load_verify_locations(cadata=base64.b64decode(config.ca_data, validate=True).decode("ascii"))
    if config.pem_file:
        context.load_cert_chain(host.path(config.pem_file), password="")
        return context
    # `ssl` loads keys only from files. This one is in memory, has mode 0600 and no name, and ends with the process.
    with tempfile.TemporaryFile(dir=host.path("/run"), buffering=0) as file:
        for data in (config.certificate_data, config.key_data):
            file.write(base64.b64decode(data, validate=True) + b"\n")
        context.load_cert_chain(f"/proc/self/fd/{file.fileno()}", password="")
    return context
