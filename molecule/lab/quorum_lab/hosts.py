"""The life cycle of the hosts: up, down, kill, start, unplug, plug."""

from __future__ import annotations

import json
import shutil
import time
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Literal

from quorum_lab import containers, machine
from quorum_lab.access import Access
from quorum_lab.engine import Engine, has_engine, network_interface, network_name, network_subnets, open_engine
from quorum_lab.errors import LabError
from quorum_lab.image import ensure_image
from quorum_lab.process import locked, run, say, write_file
from quorum_lab.settings import DISTROS, Host, Network, Settings

BOOT_SECONDS = 90
CLUSTER_SUBNETS = ("10.96.0.0/16", "10.244.0.0/16")  # the defaults of kube_service_subnet and kube_pod_subnet


@dataclass(frozen=True)
class HostStatus:
    """What `lab status` shows for one host."""

    name: str
    address: str
    state: str


def up(settings: Settings, names: Sequence[str], distro: str | None, volume: str = containers.VOLUME) -> None:
    """Start the named hosts, set up SSH access, and add them to the inventory. New hosts get a disk at `volume`."""
    wanted = [settings.host(name) for name in names]
    with locked(settings.lock, f"another command changes the lab {settings.name}"):
        engine = open_engine(settings, install=True)
        if settings.has_ip6:
            machine.require_ip6()
        _refuse_clashes(engine, settings)
        machine.raise_inotify_limit()
        distros = {host: _distro(settings, host, distro) for host in wanted}
        images = {name: ensure_image(engine, name, settings.cache) for name in dict.fromkeys(distros.values())}
        if settings.network not in map(network_name, engine.networks()):
            engine.create_network(settings)
            _change_blackholes("add", settings.subnet)
        (settings.cache / "programs").mkdir(exist_ok=True)
        access = Access(settings)
        access.prepare()
        for host in wanted:
            _boot(engine, settings, host, images[distros[host]], volume)
        _pin_bridge_address(engine, settings)
        _open(engine, settings, access, wanted)


def down(settings: Settings) -> None:
    """Remove the containers, network and files of this lab. The shared image and binaries stay."""
    if not has_engine(settings):
        shutil.rmtree(settings.state, ignore_errors=True)
        say(f"there was no lab {settings.name}")
        return
    with locked(settings.lock, f"another command changes the lab {settings.name}"):
        engine = open_engine(settings)
        found = sorted(engine.states(settings.name))
        if found:
            engine.remove(*found)
        networks = [network for network in engine.networks() if network_name(network) == settings.network]
        for network in networks:
            engine.run("network", "rm", settings.network)
            for subnet in network_subnets(network):
                if subnet.version == 4:
                    _change_blackholes("del", subnet)
        containers.remove_groups(settings)
        existed = found or networks or settings.state.exists()
        shutil.rmtree(settings.state, ignore_errors=True)
        if engine.is_idle():
            machine.drop_namespace()
    say(f"removed the hosts of the lab '{settings.name}'" if existed else f"there was no lab {settings.name}")


def kill(settings: Settings, name: str) -> None:
    """Stop the host like a power failure: it does not even close its connections."""
    engine, host = running_host(settings, name)
    _set_link(engine, host, "down")
    engine.run("kill", "--signal", "KILL", host.container)


def start(settings: Settings, name: str) -> None:
    """Boot a killed host with its previous disk."""
    engine = open_engine(settings)
    host = settings.host(name)
    if _existing_state(engine, settings, host) != "running":
        engine.run("start", host.container)
    _await_boot(engine, host)


def wipe(settings: Settings, name: str) -> None:
    """Remove the host with its disk. The inventory lists it until the next `up`."""
    engine = open_engine(settings)
    host = settings.host(name)
    _existing_state(engine, settings, host)
    engine.remove(host.container)


def unplug(settings: Settings, name: str) -> None:
    """Disconnect the host from the network, and leave it running."""
    _set_link(*running_host(settings, name), "down")


def plug(settings: Settings, name: str) -> None:
    """Connect the host to the network again."""
    _set_link(*running_host(settings, name), "up")


def status(settings: Settings) -> list[HostStatus]:
    """Return the status of every host that has ever been started."""
    engine = open_engine(settings)
    states = engine.states(settings.name)
    return [
        HostStatus(host.name, host.address, _state(engine, host, states[host.container]))
        for host in settings.hosts.values()
        if host.container in states
    ]


def running_host(settings: Settings, name: str) -> tuple[Engine, Host]:
    engine = open_engine(settings)
    host = settings.host(name)
    state = _existing_state(engine, settings, host)
    if state != "running":
        raise LabError(f"{name} does not run: {state} (boot it with `lab start {name}`)")
    return engine, host


def running_hosts(engine: Engine, settings: Settings) -> list[Host]:
    states = engine.states(settings.name)
    return [host for host in settings.hosts.values() if states.get(host.container) == "running"]


def _existing_state(engine: Engine, settings: Settings, host: Host) -> str:
    state = engine.state(host.container)
    if state is None:
        raise LabError(f"lab {settings.name} has no {host.name} (start it with `lab up --hosts {host.name}`)")
    return state


def _refuse_clashes(engine: Engine, settings: Settings) -> None:
    """Fail before any change if an existing network overlaps that of the lab."""
    own_interfaces: set[str] = set()
    clashes = []
    for network in engine.networks():
        subnets = network_subnets(network)
        if network_name(network) == settings.network:
            if set(settings.networks) != set(subnets):
                known = ", ".join(map(str, subnets))
                raise LabError(f"lab {settings.name} exists with {known}: take it down first, or set another name")
            own_interfaces.add(network_interface(network) or "")
        else:
            name = network_name(network)
            overlapping = [known for known in subnets if any(map(known.overlaps, settings.networks))]
            clashes += [f"the network {name} has {known}" for known in overlapping]
            if overlapping:
                own_interfaces.add(network_interface(network) or "")
    for subnet in settings.networks:
        clashes += machine.network_clashes(subnet, own_interfaces)
    if clashes:
        wanted = " and ".join(map(str, settings.networks))
        advice = "choose another with QUORUM_LAB_SUBNET (for example 172.19.180.0/24)"
        raise LabError(f"{wanted} is in use on this machine: {'; '.join(clashes)}; {advice}")


def _distro(settings: Settings, host: Host, wanted: str | None) -> str:
    """Return the requested distribution, or the one that the host has had since the lab has started."""
    record = settings.state / "distros" / host.name
    found = record.read_text() if record.exists() else wanted or DISTROS[0]
    if wanted and wanted != found:
        raise LabError(f"{host.name} of lab {settings.name} runs {found}, not {wanted}: take the lab down first")
    write_file(record, found)
    return found


def _change_blackholes(verb: Literal["add", "del"], subnet: Network) -> None:
    """Add or delete the routing rules that keep the hosts' packets for Services and pods inside the machine.

    A host sends them to its gateway until kube-proxy has started, and after the pod's node is gone. If a transparent
    proxy beyond the machine accepts such a connection, kube-apiserver keeps using it, and never reaches metrics-server.
    """
    for target in CLUSTER_SUBNETS:
        # After a reboot of the machine, there is no rule to delete.
        run(["ip", "rule", verb, "from", str(subnet), "to", target, "blackhole"], check=verb == "add")


def _pin_bridge_address(engine: Engine, settings: Settings) -> None:
    """A bridge takes the lowest MAC address of its ports. After each change, stale ARP entries cut the machine off."""
    [bridge] = (network_interface(each) for each in engine.networks() if network_name(each) == settings.network)
    address = Path(f"/sys/class/net/{bridge}/address").read_text().strip()
    run(["ip", "link", "set", str(bridge), "address", address])


def _boot(engine: Engine, settings: Settings, host: Host, image: str, volume: str) -> None:
    state = engine.state(host.container)
    if state == "running":
        return
    say(f"starting {host.name} ({host.address})")
    if state in ("exited", "stopped"):
        engine.run("start", host.container)
        return
    if state:
        engine.run("rm", "--force", host.container)
    options = [*machine.resource_limits(), *containers.engine_options(settings, volume)]
    engine.start_host(settings, host, image, options)


def _open(engine: Engine, settings: Settings, access: Access, wanted: Sequence[Host]) -> None:
    """Set up SSH access to the requested and the running hosts. Killed hosts stay in the inventory."""
    for host in dict.fromkeys([*wanted, *running_hosts(engine, settings)]):
        _await_boot(engine, host)
        script = f"{containers.host_script(settings, host)}\n{access.host_script()}"
        access.remember(host, engine.execute(host.container, script))
    states = engine.states(settings.name)
    access.publish(host for host in settings.hosts.values() if host.container in states)


def _await_boot(engine: Engine, host: Host) -> None:
    """Wait up to BOOT_SECONDS until systemd has booted the host, and report failed units."""
    deadline = time.monotonic() + BOOT_SECONDS
    while True:
        done = engine.run("exec", host.container, "systemctl", "is-system-running", check=False)
        said = done.stdout.strip() or done.stderr.strip()
        if said in ("running", "degraded"):
            break
        ended = done.returncode and engine.state(host.container) != "running"
        if ended or time.monotonic() > deadline:
            problem = "ended at once" if ended else f"did not boot within {BOOT_SECONDS} s ({said})"
            logs = engine.run("logs", host.container, check=False)
            raise LabError("\n  ".join([f"{host.name} {problem}:", *(logs.stdout + logs.stderr).splitlines()[-10:]]))
        time.sleep(0.2)
    if said == "degraded":
        failed = engine.execute(host.container, "systemctl list-units --failed --plain --no-legend", check=False)
        say(f"{host.name} runs, with failed units: {', '.join(line.split()[0] for line in failed.splitlines())}")


def _set_link(engine: Engine, host: Host, direction: str) -> None:
    run(["ip", "link", "set", _link(engine, host)["ifname"], direction])


def _link(engine: Engine, host: Host) -> dict[str, str]:
    """Return the machine's end of the veth pair of the host's eth0."""
    index = int(engine.execute(host.container, "cat /sys/class/net/eth0/iflink"))
    for link in json.loads(run(["ip", "-json", "link"]).stdout):
        if link["ifindex"] == index:
            return dict(link)
    raise LabError(f"{host.name}: the machine has no interface {index} that leads to its eth0")


def _state(engine: Engine, host: Host, state: str) -> str:
    if state != "running":
        return state
    return "unplugged" if "UP" not in _link(engine, host)["flags"] else "running"
