# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The program that enforces NetworkPolicy on a node. If it cannot reach the API, or ends, the rules stay."""

from __future__ import annotations

import base64
import fcntl
import json
import os
import re
import socket
import sys
import tempfile
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from functools import partial
from typing import Any, Optional
from urllib.parse import urlsplit

from ..._kubeadm.paths import CA_CERT, KUBELET_CONF
from ..._linux.distribution import installed_version
from ..._linux.host import Host
from ..._net.families import parse_subnets
from ..._net.host.https import HttpClient, tls_context
from ..network_policy import Addresses, Key, parse_addresses, parse_namespace, parse_pod, parse_policy, with_sandboxes
from ..table import NO_TABLE, Node, policy_table
from .informer import Mirror

SERVICE = "quorum-kube-network-policy"
RUNTIME_DIR = f"/run/{SERVICE}"
RULES = f"{RUNTIME_DIR}/rules.nft"
"""What the kernel has. network_watch.py loads it again after a flush."""
BOOT_RULES = "/var/lib/quorum.kube/network-policy.nft"
"""The rules for a node whose pods are all unknown, because they get new addresses after a reboot."""
ENFORCING = "enforcing"
"""The first word of the status while the rules are current."""

_POLICIES = "/apis/networking.k8s.io/v1/networkpolicies"
_SANDBOXES = "/var/lib/cni/results/quorum-kube-*"
_SANDBOX_SECONDS = 0.05
_BURST_SECONDS = 0.02
_RETRY_SECONDS = 2


def kubelet_client(host: Host) -> HttpClient:
    """Return a client with the current API endpoint and credentials of the kubelet."""
    fields = dict(re.findall(r"""^ +([\w-]+): ["']?([^\s"']+)""", host.read(KUBELET_CONF), re.MULTILINE))
    if "server" not in fields:
        raise OSError(f"{KUBELET_CONF} is missing or damaged")
    if "client-certificate" in fields:
        context = tls_context(host.path(CA_CERT), fields["client-certificate"], fields.get("client-key"))
    else:
        with tempfile.NamedTemporaryFile(dir=host.path(RUNTIME_DIR), buffering=0) as file:
            for name in ("client-certificate-data", "client-key-data"):
                file.write(base64.b64decode(fields.get(name, "")) + b"\n")
            context = tls_context(host.path(CA_CERT), file.name)
    server = urlsplit(fields["server"])
    return HttpClient(server.hostname or "", server.port or 443, context)


def load(host: Host, rules: str) -> None:
    """Replace the table in one transaction, and record it. Raise OSError if nft fails, which changes nothing."""
    with _locked(host):
        host.run(["nft", "--file", "-"], stdin=rules, timeout=60, check=True)
        if rules == NO_TABLE:
            host.remove(RULES)
        else:
            host.write(RULES, rules, 0o600)


@contextmanager
def _locked(host: Host) -> Iterator[None]:
    """Keep network_watch.py from loading the previous rules over the new ones."""
    os.makedirs(host.path(RUNTIME_DIR), mode=0o700, exist_ok=True)
    descriptor = os.open(host.path(RUNTIME_DIR), os.O_RDONLY)
    try:
        fcntl.flock(descriptor, fcntl.LOCK_EX)
        yield
    finally:
        os.close(descriptor)


def sandbox_addresses(host: Host) -> dict[Key, Addresses]:
    """Return the addresses that the CNI plugin has assigned, from the cache of libcni (cniCacheV1)."""
    found = {}
    for _modified, _size, path in _sandbox_files(host):
        with suppress(ValueError, LookupError):  # The sandbox starts or ends right now.
            entry = json.loads(host.read(path))
            names, result = dict(entry["cniArgs"]), entry["result"]
            links = (link["name"] for link in result["interfaces"] if "sandbox" not in link)
            if all(host.exists(f"/sys/class/net/{link}") for link in links):  # Entries outlive a power failure.
                addresses = parse_addresses(ip["address"].partition("/")[0] for ip in result["ips"])
                found[names["K8S_POD_NAMESPACE"], names["K8S_POD_NAME"]] = addresses
    return found


def _sandbox_files(host: Host) -> list[tuple[int, int, str]]:
    """Return the time of modification, the size and the path of each, the newest last."""
    files = []
    for path in host.glob(_SANDBOXES):
        with suppress(FileNotFoundError):
            status = os.stat(host.path(path))
            files.append((status.st_mtime_ns, status.st_size, path))
    return sorted(files)


class Enforcer:
    """Keeps the table current. It watches Pods and Namespaces only while a NetworkPolicy exists."""

    def __init__(self, host: Host, node: Node) -> None:
        self.changed = threading.Event()
        self._host, self._node = host, node
        self._loaded = ""
        self._files: Optional[list[tuple[int, int, str]]] = None  # of the sandboxes, while a local pod starts
        self._mirrors = [self._mirror(_POLICIES, parse_policy)]

    def update(self) -> str:
        """Load the rules if they have changed, and return the status for systemd."""
        policies, self._files = self._mirrors[0].values(), None
        self._watch_pods(needed=bool(policies))
        others = [mirror.values() for mirror in self._mirrors[1:]]
        error = next((mirror.error for mirror in self._mirrors if mirror.error), "")
        if policies is None or None in others:
            return error or "waiting for the API"
        pods, namespaces = (values or {} for values in others or [None, None])
        labels = {name: value for (_namespace, name), value in namespaces.items()}
        is_starting = any(pod.node == self._node.name and not pod.addresses for pod in pods.values())
        self._files = _sandbox_files(self._host) if is_starting else None
        current = with_sandboxes(pods, self._node.name, sandbox_addresses(self._host) if pods else {})
        rules = policy_table(self._node, policies.values(), current, labels)
        if rules != self._loaded:
            load(self._host, rules)
            if (at_boot := policy_table(self._node, policies.values(), (), {})) != self._host.read(BOOT_RULES):
                self._host.write(BOOT_RULES, at_boot, 0o600)
            self._loaded = rules
        too_large = sorted("/".join(key) for key, policy in policies.items() if policy.is_too_large)
        note = f"; too large, and so allowing nothing: {', '.join(too_large[:3])}" if too_large else ""
        return error or f"{ENFORCING} NetworkPolicies: {len(policies)}{note}"

    def wait(self) -> None:
        """Wait until an object or the sandbox of a starting pod changes."""
        while not self.changed.wait(None if self._files is None else _SANDBOX_SECONDS):
            if self._files != _sandbox_files(self._host):
                return

    def stop(self) -> None:
        """End the watches."""
        for mirror in self._mirrors:
            mirror.stop()

    def _watch_pods(self, *, needed: bool) -> None:
        if needed and len(self._mirrors) == 1:
            self._mirrors.append(self._mirror("/api/v1/pods", parse_pod))
            self._mirrors.append(self._mirror("/api/v1/namespaces", parse_namespace))
        while not needed and len(self._mirrors) > 1:
            self._mirrors.pop().stop()

    def _mirror(self, path: str, parse: Callable[[Any], Any]) -> Mirror[Any]:
        return Mirror(path, partial(kubelet_client, self._host), parse, self.changed.set)


def _text(error: OSError) -> str:
    return f"{error.filename or 'the host'}: {error.strerror}".partition("\n")[0]


def _notify(message: str) -> None:
    """Send a message to systemd (sd_notify(3))."""
    if address := os.environ.get("NOTIFY_SOCKET"):
        with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as channel:
            channel.sendto(message.encode(), re.sub("^@", "\0", address))


def main(log: Callable[[str], None]) -> int:
    """Run as the systemd service, with the name of the node and the subnets of its pods as arguments."""
    host = Host(warn=log, tmpdir=lambda: RUNTIME_DIR, atomic_move=os.replace)
    try:
        load(host, host.read(RULES) or host.read(BOOT_RULES) or NO_TABLE)
    except OSError as error:
        log(f"failed to load the saved rules: {_text(error)}")
    _notify("READY=1")  # At boot, the kubelet waits for this.
    node = Node(sys.argv[1], parse_subnets(sys.argv[2]), installed_version(host, "nftables"))
    enforcer, previous = Enforcer(host, node), ""
    while True:
        enforcer.changed.clear()
        start = host.clock.monotonic()
        try:
            status, failed = enforcer.update(), False
        except OSError as error:
            status, failed = f"failed to load the rules: {_text(error)}", True
        if status != previous:
            log(status)
            _notify(f"STATUS={status}")
            previous = status
        host.clock.sleep(min(host.clock.monotonic() - start, 1))  # leaves CPU time for others if changes never end
        if failed:
            enforcer.changed.wait(_RETRY_SECONDS)
        else:
            enforcer.wait()
        host.clock.sleep(_BURST_SECONDS)
