"""The container engine, podman."""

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
from quorum_lab.process import run, write_file
from quorum_lab.settings import GATEWAY_BYTE, Host, Network, Settings

LABEL = "quorum.kube.lab"
# The programs that a lab needs, and their Debian packages.
PACKAGES = {
    "podman": "podman",
    "crun": "crun",
    "conmon": "conmon",
    "netavark": "netavark",
    "iptables": "iptables",
    "nft": "nftables",
    "ip": "iproute2",
    "modprobe": "kmod",
    "nsenter": "util-linux",
    "ssh-keygen": "openssh-client",
}

# A privileged container could set the machine's clock.
KEEP_CLOCK = ("setpriv", "--bounding-set", "-sys_time", "--")

# With hybrid cgroups, the v2 tree has no pids controller, and the machine's systemd does not manage it.
HYBRID_CONFIGURATION = """\
[containers]
pids_limit = 0
[engine]
cgroup_manager = "cgroupfs"
events_logger = "file"
"""


@dataclass(frozen=True)
class Engine:
    """Runs the engine's commands in the right mount namespace."""

    prefix: tuple[str, ...]
    environment: tuple[tuple[str, str], ...]

    def command(self, *arguments: str) -> list[str]:
        """Return the complete command line, for callers that run it themselves."""
        variables = [f"{name}={value}" for name, value in self.environment]
        return [*(["env", *variables] if variables else []), *self.prefix, "podman", *arguments]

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
        return dict(line.split("\t") for line in said.splitlines())

    def state(self, container: str) -> str | None:
        """Return the state of one container, or None if no lab has it."""
        template = '{{if index .Config.Labels "' + LABEL + '"}}{{.State.Status}}{{end}}'
        done = self.run("container", "inspect", "--format", template, container, check=False)
        if done.returncode and "no such container" not in done.stderr.lower():
            raise LabError(f"podman cannot inspect {container}: {done.stderr.strip()}")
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
        address = ["--subnet", str(settings.subnet), "--gateway", settings.gateway]
        if settings.has_ip6:
            address += ["--ipv6", "--subnet", str(settings.subnet6), "--gateway", settings.address6(GATEWAY_BYTE)]
        self.run(
            "network", "create", "--label", f"{LABEL}={settings.name}", "--disable-dns", *address, settings.network
        )

    def start_host(self, settings: Settings, host: Host, image: str, options: Sequence[str]) -> None:
        """Boot a host. It keeps its name, addresses and container as long as the lab exists."""
        self.run(
            *("run", "--detach", "--name", host.container, "--hostname", host.name),
            *("--label", f"{LABEL}={settings.name}", "--privileged", "--stop-signal", "SIGRTMIN+3"),
            *("--network", settings.network, "--ip", host.address, "--mac-address", host.mac),
            *(["--ip6", host.address6] if host.address6 else []),
            # Each kubelet needs a cgroup tree of its own, and a node has more than podman's default of 2048 tasks.
            *("--systemd=always", "--cgroupns=private", "--pids-limit=0", "--no-hosts"),
            *options,
            *(image, *KEEP_CLOCK, "/sbin/init"),
        )

    def remove(self, *containers: str, check: bool = True) -> None:
        """Remove the containers and their volumes immediately."""
        self.run("rm", "--force", "--volumes", "--time", "0", *containers, check=check)


def network_subnets(network: dict[str, Any]) -> list[Network]:
    """Return the IPv4 and IPv6 subnets in the output of `network inspect`."""
    return [ipaddress.ip_network(entry["subnet"]) for entry in network.get("subnets") or []]


def open_engine(settings: Settings, *, install: bool = False) -> Engine:
    """Return the engine. With `install`, install it and its dependencies if they are missing."""
    machine.require_root()
    if install:
        machine.install_packages(PACKAGES)
    if not has_engine():
        raise LabError("podman is not installed (`lab up` installs it)")
    if not machine.has_hybrid_cgroups():
        return Engine((), ())
    return Engine(tuple(machine.engine_namespace()), _hybrid_environment(settings.cache))


def has_engine() -> bool:
    """Return whether podman is installed. Without it, no lab can exist."""
    return shutil.which("podman") is not None


def _hybrid_environment(cache: Path) -> tuple[tuple[str, str], ...]:
    path = cache / "lab" / "containers.conf"
    if not path.exists() or path.read_text() != HYBRID_CONFIGURATION:
        write_file(path, HYBRID_CONFIGURATION)
    return (("CONTAINERS_CONF", os.fspath(path)),)
