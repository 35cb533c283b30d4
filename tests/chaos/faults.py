# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The faults of `make chaos`, and the schedule that a seed selects. Every fault stays inside one host of the lab."""

from __future__ import annotations

import random
from typing import NamedTuple

CONTROL_PLANE = ("master-1", "master-2", "master-3")
HOSTS = (*CONTROL_PLANE, "node-1", "node-2")
NODE_PROCESSES = ("containerd", "kube-proxy", "kubelet")
CONTROL_PLANE_PROCESSES = ("etcd", "haproxy", "keepalived", "kube-apiserver", "kube-controller-manager")


class Fault(NamedTuple):
    """`inject` and `undo` are arguments of molecule/lab/lab. They and the title are templates for `string.Template`."""

    title: str
    inject: tuple[str, ...]
    undo: tuple[str, ...] = ()
    hosts: tuple[str, ...] = HOSTS
    must_show: bool = True  # Status has to name the host. Otherwise the cluster may absorb the fault.


def shell(*lines: str) -> tuple[str, ...]:
    """Return the arguments that run a script on the host."""
    return ("exec", "$host", "--", "bash", "-ec", "\n".join(lines))


def drop(match: str) -> tuple[str, ...]:
    """Return the arguments that drop packets before the host or its pods receive them."""
    return shell(
        "nft add table inet chaos",
        "nft add chain inet chaos prerouting '{ type filter hook prerouting priority raw; }'",
        f"nft add rule inet chaos prerouting iifname eth0 ip saddr != $controller {match} drop",
    )


STOP_DROPPING = shell("nft delete table inet chaos")
# The hosts share the disk of the machine, so etcd moves to a small file system first.
FILL_DISK = shell(
    "systemctl stop etcd",
    "cp --archive /var/lib/etcd /var/lib/etcd.chaos",
    "size=$(du --summarize --block-size=1M /var/lib/etcd | cut --fields=1)",
    "mount --types tmpfs --options size=$((size + 80))M chaos /var/lib/etcd",
    "cp --archive /var/lib/etcd.chaos/. /var/lib/etcd",
    "rm --recursive /var/lib/etcd.chaos",
    "systemctl start etcd",
    "fallocate --length $(df --block-size=1 --output=avail /var/lib/etcd | tail -1) /var/lib/etcd/filler",
)
FREE_DISK = shell(
    "mountpoint --quiet /var/lib/etcd",
    "systemctl stop etcd",
    "cp --archive /var/lib/etcd/member /var/lib/etcd.chaos",
    "umount /var/lib/etcd",
    "rm --recursive /var/lib/etcd/member",
    "mv /var/lib/etcd.chaos /var/lib/etcd/member",
    "systemctl start --no-block etcd",
)
# Not every kernel has netem. A narrow link delays packets too, but only while they queue.
DELAY = shell(
    "tc qdisc add dev eth0 root netem delay 200ms 50ms 2>/dev/null && exit",
    "tc qdisc add dev eth0 root tbf rate 1mbit burst 4kb latency 200ms",
    "echo 'no netem in this kernel: 1 Mbit/s with a queue of 200 ms instead'",
)

FAULTS = (
    Fault("kill $process on $host", shell("kill -KILL $(pidof $process)"), must_show=False),
    Fault(
        "pause $process on $host",
        shell("kill -STOP $(pidof $process)"),
        shell("kill -CONT $(pidof $process) || true"),  # A liveness probe may have ended it.
    ),
    Fault("power off $host", ("kill", "$host"), ("start", "$host")),
    Fault("fill the etcd disk of $host", FILL_DISK, FREE_DISK, CONTROL_PLANE),
    Fault("unplug $host", ("unplug", "$host"), ("plug", "$host")),
    Fault("partition $host from $peer", drop("ether saddr $peer_mac"), STOP_DROPPING),
    Fault("drop 10% of the packets to $host", drop("numgen random mod 10 0"), STOP_DROPPING, must_show=False),
    Fault("delay the packets of $host", DELAY, shell("tc qdisc delete dev eth0 root"), must_show=False),
    # A container has no wall clock of its own. Processes that wake up see all clocks jump forward.
    Fault("freeze $host, so its clocks jump", ("engine", "pause", "$container"), ("engine", "unpause", "$container")),
)


class Event(NamedTuple):
    """A fault that begins `delay` seconds after the cluster is healthy. Status runs `duration` seconds later."""

    fault: Fault
    host: str
    peer: str
    process: str
    delay: float
    duration: float


def schedule(seed: int, count: int) -> list[Event]:
    """Return the first `count` events of a seed. Each kind of fault occurs once before any repeats."""
    generator, events = random.Random(seed), []
    while len(events) < count:
        for fault in generator.sample(FAULTS, len(FAULTS)):
            host = generator.choice(fault.hosts)
            peer = generator.choice([other for other in HOSTS if other != host])
            process = generator.choice(NODE_PROCESSES + (CONTROL_PLANE_PROCESSES if host in CONTROL_PLANE else ()))
            events.append(Event(fault, host, peer, process, generator.uniform(0, 10), generator.uniform(5, 20)))
    return events[:count]
