"""faults.py [KILLS [SECONDS]] kills, reboots, reloads and overloads the load balancers of the lab.

It fails unless the VIP moves exactly as each fault requires and the endpoint responds again, and prints each downtime.
KILLS is twice the number of reboots. SECONDS is how long API servers stay unready. tests/bench/bench_failover.py has
the limits in seconds.
"""

from __future__ import annotations

import os
import socket
import subprocess
import sys
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from itertools import groupby, takewhile
from pathlib import Path

from advertisements import Advertisements
from ansible_collections.quorum.kube.plugins.module_utils._load_balancer.host.downtime import measure_downtime
from ansible_collections.quorum.kube.plugins.module_utils._net.host.https import HttpClient, tls_context
from quorum_lab.settings import read_settings

LAB = Path(__file__).resolve().parents[2] / "lab" / "lab"
CONTROL_PLANE = ("master-1", "master-2", "master-3")
SETTINGS = read_settings(os.environ)
ADDRESS = SETTINGS.endpoint
PORT = 8443
ROUNDS = int(sys.argv[1]) if sys.argv[1:] else 2
REBOOTS = max(1, ROUNDS // 2)
UNREADY = int(sys.argv[2]) if sys.argv[2:] else 5
INTERVAL = 0.1
ADVERTISEMENTS = Advertisements(SETTINGS.networks[-1], INTERVAL)

# Two standby hosts can claim the VIP at the same moment. A host is active once it has sent this many in a row.
IN_A_ROW = 5
MAX_COLLISIONS = 4
SETTLED = 90
MUTE = (
    "add table inet mute; add chain inet mute input { type filter hook input priority -10; };"
    "add rule inet mute input tcp dport 6443 drop"
)
OVERLOAD = 20


def lab(*words: str) -> str:
    return subprocess.run([str(LAB), *words], check=True, capture_output=True, text=True).stdout


def on(host: str, command: str) -> str:
    return lab("exec", host, "--", "sh", "-c", command)


def active_hosts() -> list[str]:
    return [name for name in CONTROL_PLANE if ADDRESS in on(name, "ip -br address || true").replace("/", " ").split()]


def active_host() -> str:
    """Wait until exactly one host holds the VIP, and return it."""
    end = time.monotonic() + SETTLED
    while len(found := active_hosts()) != 1:
        if time.monotonic() > end:
            raise SystemExit(f"{ADDRESS} is held by {' and '.join(found) or 'no host'} (expected exactly one)")
        time.sleep(0.3)
    return found[0]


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
        result = measure_downtime(
            time, clients, "/readyz", timeout=0.15, interval=0.02, done=lambda _count: done.is_set()
        )
        found.append(result["downtime"])

    thread = threading.Thread(target=measure)
    thread.start()
    time.sleep(1)
    try:
        yield lambda: found[0]
    finally:
        done.set()
        thread.join()


def wait_for(what: str, condition: Callable[[], object]) -> None:
    end = time.monotonic() + SETTLED
    while not condition():
        if time.monotonic() > end:
            raise SystemExit(f"waited {SETTLED} s for {what}")
        time.sleep(0.3)


def responds() -> None:
    """Wait until the endpoint responds to ten connections in a row, which reach all backends that are up."""
    client = HttpClient(ADDRESS, PORT, tls_context(), "kubernetes")

    def all_respond() -> bool:
        try:
            return all(client.probe("/readyz", 5)[0] for _count in range(10))
        except OSError:
            return False

    wait_for("responses from the endpoint", all_respond)


@contextmanager
def vip_changes(expected: int, reason: str, *, planned: bool = False) -> Iterator[None]:
    """Exit unless the active host changes that often during the block. With 0, no other host may even claim the VIP.

    With `planned`, the active host must give up the VIP before another one claims it.
    """
    start = len(ADVERTISEMENTS.seen)
    wait_for("an active host", lambda: any(count >= IN_A_ROW for _host, count in ADVERTISEMENTS.claims(start)))
    yield
    end = len(ADVERTISEMENTS.seen)
    wait_for("an active host", lambda: any(count >= IN_A_ROW for _host, count in ADVERTISEMENTS.claims(end)))
    claims = ADVERTISEMENTS.claims(start)
    active = [host for host, _row in groupby(host for host, count in claims if count >= IN_A_ROW)]
    if len(active) - 1 != expected or len(claims) - len(active) > MAX_COLLISIONS * expected:
        raise SystemExit(
            f"{reason}: advertisements in a row: {claims} (expected {expected} changes of the active host)"
        )
    own = list(takewhile(lambda each: each.source == active[0], ADVERTISEMENTS.seen[start:]))
    if planned and own[-1].priority:
        raise SystemExit(f"{reason}: {active[1]} took over before {active[0]} had sent the priority 0")


def killed() -> float:
    """Return the downtime when the active host loses its power."""
    victim = active_host()
    with vip_changes(1, "the death and return of the active host"):
        with watched() as downtime:
            lab("kill", victim)
            time.sleep(2.5)
            responds()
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
        moves = victim == holds
        with vip_changes(int(moves), f"K12: the reboot of {victim}", planned=moves), watched() as downtime:
            on(victim, "systemctl reboot || true")
            wait_until_off(victim)
            responds()
        downtimes.append(downtime())
        lab("start", victim)
        if count == 0:
            downtimes.append(unready(victim))
        for name in CONTROL_PLANE:
            settle(name)
    return max(downtimes)


def wait_until_off(host: str) -> None:
    command = [str(LAB), "exec", host, "--", "true"]
    wait_for(f"the shutdown of {host}", lambda: subprocess.run(command, check=False, capture_output=True).returncode)


def unready(victim: str) -> float:
    """K2: a host that came back gets neither the VIP nor traffic as long as its API server returns 500."""
    with vip_changes(0, "K2: an API server that is not ready"), watched() as downtime:
        lab("stub", victim, "500")
        time.sleep(UNREADY)
    down = f'^haproxy_server_status{{proxy="kube_api",server="{victim}",state="DOWN"}} 1'
    for name in CONTROL_PLANE:
        if "1" not in on(name, f"curl -s http://127.0.0.1:8404/metrics | grep -c '{down}' || true"):
            raise SystemExit(f"K2: haproxy on {name} hands traffic to {victim}, whose API server returns 500")
    lab("unstub", victim)
    return downtime()


def reloaded() -> float:
    """K12 R3 L5: the downtime when haproxy and keepalived of every host reload; the VIP must stay."""
    with vip_changes(0, "a reload"), watched() as downtime:
        for name in CONTROL_PLANE:
            on(name, "systemctl reload haproxy && systemctl reload keepalived")
        time.sleep(2)
        responds()
    return downtime()


def stopped() -> float:
    """Return the downtime when keepalived of the active host is stopped."""
    victim = active_host()
    with vip_changes(1, "the stop of keepalived", planned=True), watched() as downtime:
        on(victim, "systemctl stop keepalived")
        time.sleep(2)
        responds()
    on(victim, "systemctl start keepalived")
    settle(victim)
    return downtime()


def overloaded() -> float:
    """K19: every API server returns 429 for 20 s, then 500; the VIP must stay, and clients get the response."""
    for name in CONTROL_PLANE:
        lab("stub", name, "200")
    time.sleep(4)
    with vip_changes(0, "K19: that no API server is ready"), watched() as downtime:
        for code, seconds in (("429", OVERLOAD), ("500", UNREADY), ("200", 8)):
            for name in CONTROL_PLANE:
                lab("stub", name, code)
            time.sleep(seconds)
            responds()
    for name in CONTROL_PLANE:
        on(name, "systemctl stop lab-stub; systemctl start lab-apiserver")
    for name in CONTROL_PLANE:
        settle(name)
    return downtime()


def without_api() -> float:
    """K21: the API server of the active host dies; the traffic goes to the others, and the VIP stays."""
    victim = active_host()
    with vip_changes(0, "K21: the death of one API server"), watched() as downtime:
        on(victim, "systemctl kill -s KILL lab-apiserver; systemctl stop lab-apiserver")
        time.sleep(4)
        responds()
    on(victim, "systemctl start lab-apiserver")
    settle(victim)
    return downtime()


def with_mute_api() -> float:
    """K21: packets to the active host's API server are dropped; the traffic goes to the others, and the VIP stays."""
    victim = active_host()
    with vip_changes(0, "K21: that one API server has fallen silent"), watched() as downtime:
        on(victim, f"nft '{MUTE}'")
        time.sleep(6)
        responds()
        on(victim, "nft delete table inet mute")
    settle(victim)
    return downtime()


def without_balancer() -> float:
    """K1: haproxy of the active host stops; another host takes over the VIP."""
    victim = active_host()
    with vip_changes(1, "K1: the stop of haproxy"), watched() as downtime:
        on(victim, "systemctl stop haproxy")
        responds()
    if victim in active_hosts():
        raise SystemExit(f"K1: {victim} holds {ADDRESS} without haproxy")
    on(victim, "systemctl start haproxy")
    settle(victim)
    return downtime()


def unplugged() -> float:
    """K21: the active host's cable is unplugged and plugged in; exactly one host is active afterward."""
    victim = active_host()
    with vip_changes(1, "K21: the unplugged cable"), watched() as downtime:
        lab("unplug", victim)
        time.sleep(4)
        responds()
        lab("plug", victim)
        time.sleep(4)
        responds()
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
        else:
            raise SystemExit(f"K17: an open connection still waits {SETTLED} s after the death of the active host")
        downtime = time.monotonic() - start
    lab("start", victim)
    for name in CONTROL_PLANE:
        settle(name)
    return downtime


def main() -> None:
    print(f"{ADDRESS}:{PORT}, held by {active_host()}", flush=True)
    for name in CONTROL_PLANE:
        settle(name)
    with ADVERTISEMENTS.capture():
        for name, fault in FAULTS:
            print(f"[{name}: {fault():.3f} s]", flush=True)
    print(f"[two active hosts at once: {ADVERTISEMENTS.overlap():.3f} s]")


FAULTS = (
    *[("active host killed", killed)] * ROUNDS,
    ("keepalived stopped", stopped),
    ("haproxy and keepalived reloaded", reloaded),
    ("hosts rebooted", rebooted),
    ("all API servers unready", overloaded),
    ("one API server killed", without_api),
    ("one API server silent", with_mute_api),
    ("haproxy stopped", without_balancer),
    ("active host unplugged", unplugged),
    ("open connection reset", reset_after_kill),
)


if __name__ == "__main__":
    main()
