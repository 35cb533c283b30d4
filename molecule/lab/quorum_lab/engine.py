"""The container engine: podman, or else docker. All differences between the two are in this file."""

from __future__ import annotations

import ipaddress
import json
import os
import shutil
import subprocess
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from quorum_lab import machine
from quorum_lab.errors import LabError
from quorum_lab.process import run, say, write_file
from quorum_lab.settings import GATEWAY_BYTE, Host, Network, Settings

LABEL = "quorum.kube.lab"
PODMAN_PACKAGES = {
    "podman": "podman",
    "crun": "crun",
    "conmon": "conmon",
    "netavark": "netavark",
    "iptables": "iptables",
    "ip": "iproute2",
    "nsenter": "util-linux",
    "ssh-keygen": "openssh-client",
}
DOCKER_PACKAGES = {"ip": "iproute2", "nsenter": "util-linux", "ssh-keygen": "openssh-client"}

# A privileged container could set the machine's clock.
KEEP_CLOCK = ("setpriv", "--bounding-set", "-sys_time", "--")

# For machines whose cgroups do not support podman's defaults.
PODMAN_CONFIGURATION = """\
[containers]
pids_limit = 0
[engine]
cgroup_manager = "cgroupfs"
events_logger = "file"
"""


@dataclass(frozen=True)
class Engine:
    """Runs the engine's commands in the right mount namespace."""

    kind: str
    prefix: tuple[str, ...]
    environment: tuple[tuple[str, str], ...]

    def command(self, *arguments: str) -> list[str]:
        """Return the complete command line, for callers that run it themselves."""
        variables = [f"{name}={value}" for name, value in self.environment]
        return [*(["env", *variables] if variables else []), *self.prefix, self.kind, *arguments]

    def run(
        self, *arguments: str, stdin: str | None = None, check: bool = True, timeout: float | None = 600
    ) -> subprocess.CompletedProcess[str]:
        return run(self.command(*arguments), stdin=stdin, check=check, timeout=timeout)

    def execute(self, container: str, script: str, *, check: bool = True, timeout: float = 120) -> str:
        """Run a shell script as root in the container, and return its output."""
        return self.run("exec", "-i", container, "sh", "-eu", stdin=script, check=check, timeout=timeout).stdout

    def states(self, lab: str) -> dict[str, str]:
        """Return the state of each container of the lab by name, such as running or exited."""
        listed = self.run("ps", "--all", "--quiet", "--filter", f"label={LABEL}={lab}").stdout.split()
        columns = "{{.Name}}\t{{.State.Status}}"
        # Skip a container that another command removes in the meantime.
        said = self.run("container", "inspect", "--format", columns, *listed, check=False).stdout if listed else ""
        return {name.lstrip("/"): state for name, state in (line.split("\t") for line in said.splitlines())}

    def state(self, container: str) -> str | None:
        """Return the state of one container, or None if no lab has it."""
        template = '{{if index .Config.Labels "' + LABEL + '"}}{{.State.Status}}{{end}}'
        done = self.run("container", "inspect", "--format", template, container, check=False)
        if done.returncode and "no such container" not in done.stderr.lower():
            raise LabError(f"{self.kind} cannot inspect {container}: {done.stderr.strip()}")
        return done.stdout.strip() or None

    def is_idle(self) -> bool:
        """Return whether no lab has a host."""
        return not self.run("ps", "--all", "--quiet", "--filter", f"label={LABEL}").stdout.strip()

    def has_image(self, image: str) -> bool:
        return self.run("image", "inspect", image, check=False).returncode == 0

    def container_image(self, container: str) -> str:
        return self.run("container", "inspect", "--format", "{{.Config.Image}}", container).stdout.strip()

    def networks(self) -> list[dict[str, Any]]:
        names = self.run("network", "ls", "--quiet").stdout.split()
        # Another lab may remove its network in between.
        output = self.run("network", "inspect", *names, check=False).stdout if names else ""
        found: list[dict[str, Any]] = json.loads(output or "[]")
        return found

    def create_network(self, settings: Settings) -> None:
        """Create the lab's bridge, with the machine as its gateway and without the engine's DNS server."""
        own = (
            ["--disable-dns"] if self.kind == "podman" else ["-o", f"com.docker.network.bridge.name={settings.bridge}"]
        )
        address = ["--subnet", str(settings.subnet), "--gateway", settings.gateway]
        if settings.has_ip6:
            address += ["--ipv6", "--subnet", str(settings.subnet6), "--gateway", settings.address6(GATEWAY_BYTE)]
        self.run("network", "create", "--label", f"{LABEL}={settings.name}", *own, *address, settings.network)

    def start_host(self, settings: Settings, host: Host, image: str, options: Sequence[str]) -> None:
        """Boot a host. It keeps its name, addresses and container as long as the lab exists."""
        if self.kind == "podman":
            own = ["--systemd=always", "--no-hosts"]
        else:
            own = ["--cgroupns=private", "--tmpfs", "/run", "--tmpfs", "/run/lock", "-e", "container=docker"]
        self.run(
            *("run", "--detach", "--name", host.container, "--hostname", host.name),
            *("--label", f"{LABEL}={settings.name}", "--privileged", "--stop-signal", "SIGRTMIN+3"),
            *("--network", settings.network, "--ip", host.address, "--mac-address", host.mac),
            *(["--ip6", host.address6] if host.address6 else []),
            *own,
            *options,
            *(image, *KEEP_CLOCK, "/sbin/init"),
        )

    def remove(self, *containers: str, check: bool = True) -> None:
        """Remove the containers and their volumes immediately."""
        at_once = ["--time", "0"] if self.kind == "podman" else []
        self.run("rm", "--force", "--volumes", *at_once, *containers, check=check)


def network_subnets(network: dict[str, Any]) -> list[Network]:
    """Return the IPv4 and IPv6 subnets in the output of `network inspect`."""
    podman = [entry.get("subnet") for entry in network.get("subnets") or []]
    docker = [entry.get("Subnet") for entry in (network.get("IPAM") or {}).get("Config") or []]
    return [ipaddress.ip_network(text) for text in podman + docker if text]


def network_name(network: dict[str, Any]) -> str:
    return str(network.get("name") or network.get("Name"))


def network_interface(network: dict[str, Any]) -> str | None:
    """Return the name of the bridge in the output of `network inspect`."""
    return network.get("network_interface") or (network.get("Options") or {}).get("com.docker.network.bridge.name")


def open_engine(settings: Settings, *, install: bool = False) -> Engine:
    """Return the requested or detected engine. With `install`, install it and its dependencies if they are missing."""
    machine.require_root()
    kind = settings.engine or _found_engine()
    if install:
        machine.install_packages(PODMAN_PACKAGES if kind == "podman" else DOCKER_PACKAGES)
    if not shutil.which(kind):
        raise LabError(f"{kind} is not installed (`lab up` installs podman)")
    if kind == "docker":
        return Engine("docker", (), ())
    prefix = machine.engine_namespace()
    plain = prefix or not machine.has_pids_controller()
    return Engine("podman", tuple(prefix), _podman_environment(settings.cache) if plain else ())


def has_engine(settings: Settings) -> bool:
    """Return whether an engine is installed. Without one, no lab can exist."""
    return shutil.which(settings.engine or _found_engine()) is not None


def _podman_environment(cache: Path) -> tuple[tuple[str, str], ...]:
    path = cache / "lab" / "containers.conf"
    if not path.exists() or path.read_text() != PODMAN_CONFIGURATION:
        write_file(path, PODMAN_CONFIGURATION)
    return (("CONTAINERS_CONF", os.fspath(path)),)


def _found_engine() -> str:
    if shutil.which("podman"):
        return "podman"
    if shutil.which("docker") and run(["docker", "info"], check=False, timeout=20).returncode == 0:
        say("podman is not here and docker answers: the lab uses docker")
        return "docker"
    return "podman"
