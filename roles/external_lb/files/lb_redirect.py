# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Redirect connections to the load balancer to the local API server while it is ready.

usage: quorum-kube-lb-redirect SETTINGS.json

Only the DNAT rule changes. The rest stays for established connections: the kernel translates their packets only while
a nat chain exists, and tracks them only while a rule uses ct state.
"""

from __future__ import annotations

import json
import os
import signal
import socket
import ssl
import subprocess
import sys
import time
from typing import Any

TABLE = "quorum_kube_lb_redirect"
REPAIR_EVERY = 5


class Hysteresis:
    """A switch that turns on after `rise` consecutive successes, and off after `fall` consecutive failures."""

    def __init__(self, rise: int, fall: int) -> None:
        self.on = False
        self._needed = {True: rise, False: fall}
        self._streak = 0

    def update(self, ready: bool) -> bool:
        self._streak = 0 if ready == self.on else self._streak + 1
        if self._streak >= self._needed[ready]:
            self.on, self._streak = ready, 0
        return self.on


def rules(settings: dict[str, Any], on: bool) -> str:
    """Return an idempotent nft script for the table."""
    endpoint, local = settings["load_balancer"], settings["own"]
    family = "ip6" if ":" in endpoint["address"] else "ip"
    target = f"[{local['address']}]:{local['port']}" if family == "ip6" else f"{local['address']}:{local['port']}"
    lines = [f"add table inet {TABLE}", f"add chain inet {TABLE} local", f"flush chain inet {TABLE} local"]
    for hook in ("output", "prerouting"):
        lines += [
            f"add chain inet {TABLE} {hook} {{ type nat hook {hook} priority -100; }}",
            f"flush chain inet {TABLE} {hook}",
            f"add rule inet {TABLE} {hook} ct state new jump local",
        ]
    if on:
        match = f"{family} daddr {endpoint['address']} tcp dport {endpoint['port']}"
        lines.append(f"add rule inet {TABLE} local {match} dnat {family} to {target}")
    return "\n".join(lines) + "\n"


def tls_context(settings: dict[str, Any]) -> ssl.SSLContext:
    """Verify the chain but not the name, because the connection never leaves the host."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    if settings["ca_path"]:
        context.load_verify_locations(cafile=settings["ca_path"])
    else:
        context.verify_mode = ssl.CERT_NONE
    if settings["client_certificate"]:
        context.load_cert_chain(settings["client_certificate"], settings["client_key"] or None)
    return context


def readiness_error(settings: dict[str, Any]) -> str:
    """Return why the API server is not ready, or "". Read the certificates each time, since they get renewed."""
    local, timeout = settings["own"], settings["timeout"]
    request = f"GET {settings['path']} HTTP/1.1\r\nHost: {local['address']}\r\nConnection: close\r\n\r\n".encode(
        "ascii"
    )
    try:
        plain = socket.create_connection((local["address"], local["port"]), timeout)
        with plain, tls_context(settings).wrap_socket(plain, server_hostname=local["address"]) as secure:
            secure.sendall(request)
            line = secure.recv(64).split(b"\r\n")[0].decode("latin-1")
    except (OSError, ValueError) as error:
        return str(error) or type(error).__name__
    return "" if line.split(" ")[1:2] == ["200"] else f"responded with {line!r}"


def loaded(settings: dict[str, Any]) -> str:
    """Return the chain as loaded in the kernel, or "" after a flush of the ruleset."""
    command = [settings["nft"], "list", "chain", "inet", TABLE, "local"]
    return subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, check=False, text=True).stdout


def notify(text: str) -> None:
    """Send a status to systemd, if it started this process (sd_notify)."""
    path = os.environ.get("NOTIFY_SOCKET")
    if not path:
        return
    with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as channel:
        channel.connect("\0" + path[1:] if path.startswith("@") else path)
        channel.send(text.encode("utf-8"))


def apply(settings: dict[str, Any], on: bool) -> None:
    subprocess.run([settings["nft"], "--file", "-"], input=rules(settings, on), check=True, text=True)


def watch(settings: dict[str, Any]) -> None:
    """Check the API server forever, and update or repair the rules."""
    redirect = Hysteresis(settings["rise"], settings["fall"])
    logged = None
    for iteration in range(sys.maxsize):
        reason = readiness_error(settings)
        before, on = redirect.on, redirect.update(not reason)
        if iteration == 0 or on != before or (iteration % REPAIR_EVERY == 0 and ("dnat" in loaded(settings)) != on):
            apply(settings, on)
        text = "redirected to the local API server" if on else "using the load balancer"
        text += f": {reason}" if reason else ""
        if (on, reason) != logged:
            print(text, flush=True)
            logged = (on, reason)
        notify(f"READY=1\nWATCHDOG=1\nSTATUS={text}\n")
        time.sleep(settings["interval"])


def main() -> int:
    signal.signal(signal.SIGTERM, lambda _number, _frame: sys.exit(0))
    if len(sys.argv) != 2:
        print(__doc__.split("\n\n")[1], file=sys.stderr)
        return 64
    with open(sys.argv[1], encoding="utf-8") as file:
        settings = json.load(file)
    watch(settings)
    return 0


if __name__ == "__main__":
    sys.exit(main())
