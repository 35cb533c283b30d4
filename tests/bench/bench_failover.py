# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measure the downtime of the API endpoint when hosts die, restart, reload or are overloaded.

Runs against a lab on which quorum.kube.load_balancer has been run, with API servers behind it. The lab's own variables,
QUORUM_LAB_NAME and so on, name it. QUORUM_BENCH_ROUNDS is the number of kills, twice that of the reboots;
QUORUM_BENCH_UNREADY the seconds that an API server is not ready after a reboot, and that none is ready at all.

    molecule/lab/lab up && molecule/lab/lab apiservers
    ansible-playbook -i examples/private-cloud/inventory -i molecule/lab/inventory quorum.kube.load_balancer
    make bench NAME=failover && molecule/lab/lab down
"""

from __future__ import annotations

import os
import socket
import statistics
import subprocess
import sys
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import NamedTuple

from advertisements import Advertisements
from ansible_collections.quorum.kube.plugins.module_utils._clients.https import HttpClient, tls_context
from ansible_collections.quorum.kube.plugins.modules.endpoint_downtime import measure_downtime
from quorum_lab.settings import read_settings

LAB = Path(__file__).resolve().parents[2] / "molecule" / "lab" / "lab"
CONTROL_PLANE = ("master-1", "master-2", "master-3")
SETTINGS = read_settings(os.environ)
ADDRESS = SETTINGS.endpoint
PORT = 8443
ROUNDS = int(os.environ.get("QUORUM_BENCH_ROUNDS", "20"))
REBOOTS = max(1, ROUNDS // 2)
UNREADY = int(os.environ.get("QUORUM_BENCH_UNREADY", "60"))
INTERVAL = 0.1
ADVERTISEMENTS = Advertisements(SETTINGS.networks[-1], INTERVAL)

KILLED, ALL_UNREADY, PLANNED, UNPLUGGED, BALANCER_DEAD = 0.5, 1.0, 0.3, 2.0, 4.0
MUTED = 0.3  # haproxy gives a silent server 0.1 s, and the client gives up 0.15 s after its first packet
OVERLAP = 0.2
SETTLED = 90
MUTE = (
    "add table inet mute; add chain inet mute input { type filter hook input priority -10; };"
    "add rule inet mute input tcp dport 6443 drop"
)
OVERLOAD = 20


class Target(NamedTuple):
    """What was measured, in seconds, and its limit."""

    name: str
    measured: float
    limit: float

    def __str__(self) -> str:
        word = "ok" if self.measured <= self.limit else "TOO LONG"
        return f"{self.name:<58} {self.measured:6.3f} s  of {self.limit:.1f} s  {word}"


def lab(*words: str) -> str:
    return subprocess.run([str(LAB), *words], check=True, capture_output=True, text=True).stdout


def on(host: str, command: str) -> str:
    return lab("exec", host, "--", "sh", "-c", command)


def active_hosts() -> list[str]:
    return [name for name in CONTROL_PLANE if ADDRESS in on(name, "ip -br address || true").replace("/", " ").split()]


def active_host() -> str:
    """Wait until exactly one host holds the VIP, and return it."""
    end = time.monotonic() + SETTLED
    while time.monotonic() < end:
        if len(found := active_hosts()) == 1:
            return found[0]
        time.sleep(0.3)
    raise SystemExit(f"{ADDRESS} is held by {' and '.join(active_hosts()) or 'no host'} (expected exactly one)")


def settle(host: str) -> None:
    """Wait until keepalived runs on the host and its haproxy has all API servers up."""
    up = '^haproxy_server_status{proxy="kube_api".*state="UP"} 1'
    metrics = "http://127.0.0.1:8404/metrics"
    command = f"systemctl is-active -q keepalived && curl -s {metrics} | grep -c '{up}' | grep -qx {len(CONTROL_PLANE)}"
    end = time.monotonic() + SETTLED
    while subprocess.run(
        [str(LAB), "exec", host, "--", "sh", "-c", command], check=False, capture_output=True
    ).returncode:
        if time.monotonic() > end:
            raise SystemExit(f"{host} does not serve all API servers after {SETTLED} s")
        time.sleep(0.5)


@contextmanager
def watched() -> Iterator[Callable[[], float]]:
    """Probe the endpoint while the block runs. Afterward, the yielded function returns the downtime."""
    clients = [HttpClient(ADDRESS, PORT, tls_context(), "kubernetes")]
    done = threading.Event()
    found: list[float] = []

    def measure() -> None:
        result = measure_downtime(time, clients, "/readyz", timeout=0.15, interval=0.02, done=done.is_set)
        found.append(result["downtime"])

    thread = threading.Thread(target=measure)
    thread.start()
    time.sleep(1)
    try:
        yield lambda: found[0]
    finally:
        done.set()
        thread.join()


@contextmanager
def unmoved(reason: str) -> Iterator[None]:
    """The VIP stays on its host while the block runs, and no other host claims it even for a moment."""
    before, start = active_host(), time.monotonic()
    yield
    claimed = ADVERTISEMENTS.active_hosts(start)
    if active_host() != before or len(claimed) != 1:
        raise SystemExit(
            f"{reason} has moved {ADDRESS} from {before} to {active_host()} (claimed by {', '.join(claimed)})"
        )


def killed() -> float:
    """Return the downtime when the active host loses its power."""
    victim = active_host()
    with watched() as downtime:
        lab("kill", victim)
        time.sleep(2.5)
    lab("start", victim)
    for name in CONTROL_PLANE:
        settle(name)
    return downtime()


def rebooted() -> float:
    """K12: the longest downtime when the active host reboots repeatedly, and then another host."""
    downtimes = []
    for count in range(REBOOTS + 1):
        holds = active_host()
        victim = holds if count < REBOOTS else next(name for name in CONTROL_PLANE if name != holds)
        with watched() as downtime:
            on(victim, "systemctl reboot || true")
            time.sleep(4)
        downtimes.append(downtime())
        boot(victim)
        if count == 0:
            downtimes.append(unready(victim))
        for name in CONTROL_PLANE:
            settle(name)
    return max(downtimes)


def boot(victim: str) -> None:
    """The host that shuts down runs again."""
    end = time.monotonic() + SETTLED
    while not subprocess.run([str(LAB), "exec", victim, "--", "true"], check=False, capture_output=True).returncode:
        if time.monotonic() > end:
            raise SystemExit(f"{victim} is not down {SETTLED} s after `systemctl reboot`")
        time.sleep(0.5)
    lab("start", victim)


def unready(victim: str) -> float:
    """K2: a host that came back gets neither the VIP nor traffic as long as its API server returns 500."""
    with unmoved("K2: an API server that is not ready"), watched() as downtime:
        lab("stub", victim, "500")
        time.sleep(UNREADY)
    down = f'^haproxy_server_status{{proxy="kube_api",server="{victim}",state="DOWN"}} 1'
    for name in CONTROL_PLANE:
        if "1" not in on(name, f"curl -s http://127.0.0.1:8404/metrics | grep -c '{down}' || true"):
            raise SystemExit(f"K2: haproxy on {name} hands traffic to {victim}, whose API server returns 500")
    lab("unstub", victim)
    return downtime()


def reloaded() -> float:
    """Return the downtime when haproxy and keepalived of every host reload; the VIP must stay."""
    with unmoved("a reload"), watched() as downtime:
        for name in CONTROL_PLANE:
            on(name, "systemctl reload haproxy && systemctl reload keepalived")
        time.sleep(2)
    return downtime()


def stopped() -> float:
    """Return the downtime when keepalived of the active host is stopped."""
    victim = active_host()
    with watched() as downtime:
        on(victim, "systemctl stop keepalived")
        time.sleep(2)
    on(victim, "systemctl start keepalived")
    settle(victim)
    return downtime()


def overloaded() -> float:
    """K19: every API server returns 429 for 20 s, then 500; the VIP must stay, and clients get the response."""
    for name in CONTROL_PLANE:
        lab("stub", name, "200")
    time.sleep(4)
    with unmoved("K19: that no API server is ready"), watched() as downtime:
        for code, seconds in (("429", OVERLOAD), ("500", UNREADY), ("200", 8)):
            for name in CONTROL_PLANE:
                lab("stub", name, code)
            time.sleep(seconds)
    for name in CONTROL_PLANE:
        on(name, "systemctl stop lab-stub; systemctl start lab-apiserver")
    for name in CONTROL_PLANE:
        settle(name)
    return downtime()


def without_api() -> float:
    """K21: the API server of the active host dies; the traffic goes to the others, and the VIP stays."""
    victim = active_host()
    with unmoved("K21: the death of one API server"), watched() as downtime:
        on(victim, "systemctl kill -s KILL lab-apiserver; systemctl stop lab-apiserver")
        time.sleep(4)
    on(victim, "systemctl start lab-apiserver")
    settle(victim)
    return downtime()


def with_mute_api() -> float:
    """K21: packets to the active host's API server are dropped; the traffic goes to the others, and the VIP stays."""
    victim = active_host()
    with unmoved("K21: that one API server has fallen silent"), watched() as downtime:
        on(victim, f"nft '{MUTE}'")
        time.sleep(6)
        on(victim, "nft delete table inet mute")
    settle(victim)
    return downtime()


def without_balancer() -> float:
    """K1: haproxy of the active host stops; another host takes over the VIP."""
    victim = active_host()
    with watched() as downtime:
        on(victim, "systemctl stop haproxy")
        time.sleep(6)
    if victim in active_hosts():
        raise SystemExit(f"K1: {victim} holds {ADDRESS} without haproxy")
    on(victim, "systemctl start haproxy")
    settle(victim)
    return downtime()


def unplugged() -> float:
    """K21: the active host's cable is unplugged and plugged in; exactly one host is active afterward."""
    victim = active_host()
    with watched() as downtime:
        lab("unplug", victim)
        time.sleep(4)
        lab("plug", victim)
        time.sleep(4)
    for name in CONTROL_PLANE:
        settle(name)
    active_host()
    return downtime()


def reset_after_kill() -> float:
    """K17: how long an open connection through the VIP goes on waiting when the active host is killed."""
    victim = active_host()
    with socket.create_connection((ADDRESS, PORT), 5) as connection:
        connection.settimeout(1)
        lab("kill", victim)
        start = time.monotonic()
        while time.monotonic() - start < SETTLED:
            try:
                connection.sendall(b"x")
                connection.recv(1)
                break
            except TimeoutError:
                continue
            except OSError:
                break
        downtime = time.monotonic() - start
    lab("start", victim)
    for name in CONTROL_PLANE:
        settle(name)
    return downtime


def main() -> None:
    print(f"{ADDRESS}:{PORT}, held by {active_host()}", flush=True)
    for name in CONTROL_PLANE:
        settle(name)
    kills, targets = [], []
    with ADVERTISEMENTS.capture():
        for count in range(1, ROUNDS + 1):
            kills.append(killed())
            print(f"kill {count}: {kills[-1]:.3f} s", flush=True)
        for name, measure, limit in MEASURES:
            targets.append(Target(name, measure(), limit))
            print(targets[-1], flush=True)
    summary = [
        Target(f"active host killed, median of {ROUNDS}", statistics.median(kills), KILLED),
        Target(f"active host killed, worst of {ROUNDS}", max(kills), KILLED),
        Target("K11 K12: two active hosts at once, in all of this", ADVERTISEMENTS.overlap(), OVERLAP),
    ]
    print(*summary, sep="\n")
    targets += summary
    sys.exit(any(target.measured > target.limit for target in targets))


MEASURES = (
    ("active host's keepalived stopped", stopped, PLANNED),
    ("K12 R3 L5: haproxy and keepalived reloaded on all hosts", reloaded, PLANNED),
    (f"K12 K2: {REBOOTS} reboots of the active host, one of another host", rebooted, PLANNED),
    (f"K19: all return 429, then 500 for {UNREADY} s; the VIP stays", overloaded, ALL_UNREADY),
    ("K21: active host's API server killed, and the VIP stays", without_api, PLANNED),
    ("K21: active host's port 6443 drops all packets, and the VIP stays", with_mute_api, MUTED),
    ("K1: active host's haproxy stopped", without_balancer, BALANCER_DEAD),
    ("K21: active host unplugged and plugged in again", unplugged, UNPLUGGED),
    ("K17: an open connection learns of the active host's death", reset_after_kill, 5.0),
)


if __name__ == "__main__":
    main()
