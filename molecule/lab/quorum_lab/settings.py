"""The settings of a lab: its name, network, hosts and state directory."""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Union

from quorum_lab.errors import LabError

# With Union, `lab check` also runs on Python 3.9, and can report that it is too old.
Network = Union[ipaddress.IPv4Network, ipaddress.IPv6Network]

DEFAULT_NAME = "quorum"
DEFAULT_SUBNET = "172.19.170.0/24"
BASE_IMAGES = {
    "bookworm": "library/debian:12",
    "bullseye": "library/debian:11",
    "trixie": "library/debian:13",
    "ubuntu22": "library/ubuntu:22.04",
    "ubuntu24": "library/ubuntu:24.04",
    "ubuntu26": "library/ubuntu:26.04",
    "rocky9": "rockylinux/rockylinux:9",
    "rocky10": "rockylinux/rockylinux:10",
    "openeuler24": "openeuler/openeuler:24.03-lts",
}
DISTROS = tuple(BASE_IMAGES)

# The last byte of the address of the guides' five hosts, and of the two API endpoints.
HOST_BYTES = {"master-1": 183, "master-2": 184, "master-3": 185, "node-1": 186, "node-2": 187}
# In a cloud, the lab's network has two subnets of 128 addresses. These hosts move to the lower one, which has the VIP.
CLOUD_BYTES = {"master-3": 85, "node-1": 86}
GATEWAY_BYTE = 1
VIP_BYTE = 100
BALANCER_BYTE = 200

API_NAME = "api.k8s.example.com"
DOMAIN = "k8s.example.com"


@dataclass(frozen=True)
class Host:
    """One host of the lab. The name of its container starts with the lab's name."""

    name: str
    address: str
    mac: str
    container: str
    address6: str = ""

    @property
    def is_master(self) -> bool:
        return self.name.startswith("master-")


@dataclass(frozen=True)
class Settings:
    """The settings that come from the environment."""

    name: str
    subnet: ipaddress.IPv4Network
    cache: Path
    has_ip6: bool = False
    is_cloud: bool = False
    is_dual_stack: bool = False

    @property
    def subnet6(self) -> ipaddress.IPv6Network:
        """The IPv6 subnet. It has the digits of the IPv4 one: fd00:172:19:170::/64 for 172.19.170.0/24."""
        groups = str(self.subnet.network_address).split(".")[:3]
        return ipaddress.IPv6Network(f"fd00:{':'.join(groups)}::/64")

    @property
    def networks(self) -> list[Network]:
        """The lab's subnets."""
        return [self.subnet, self.subnet6] if self.has_ip6 else [self.subnet]

    @property
    def state(self) -> Path:
        return self.cache / "lab" / self.name

    @property
    def lock(self) -> Path:
        """The lock file. It is outside the state directory, which can be deleted while other commands wait."""
        return self.cache / "lab" / f".{self.name}.lock"

    @property
    def network(self) -> str:
        return f"quorum-lab-{self.name}"

    @property
    def gateway(self) -> str:
        return self.address(GATEWAY_BYTE)

    @property
    def vip(self) -> str:
        return self.address(VIP_BYTE)

    @property
    def endpoint(self) -> str:
        """The VIP, in the address family of the cluster."""
        return self.address6(VIP_BYTE) if self.has_ip6 and not self.is_dual_stack else self.vip

    @property
    def balancer(self) -> str:
        return self.address(BALANCER_BYTE)

    @property
    def hosts(self) -> dict[str, Host]:
        places = HOST_BYTES | CLOUD_BYTES if self.is_cloud else HOST_BYTES
        return {name: self._host(name, byte) for name, byte in places.items()}

    def address(self, byte: int) -> str:
        return str(self.subnet.network_address + byte)

    def address6(self, byte: int) -> str:
        """Return the IPv6 address with the same digits: ::183 for 183."""
        return str(self.subnet6.network_address + int(str(byte), 16))

    def host(self, name: str) -> Host:
        try:
            return self.hosts[name]
        except KeyError:
            raise LabError(f"no such host: {name} (expected one of {', '.join(HOST_BYTES)})") from None

    def _host(self, name: str, byte: int) -> Host:
        address = self.subnet.network_address + byte
        mac = ":".join(f"{part:02x}" for part in (0x02, 0x42, *address.packed))
        return Host(name, str(address), mac, f"{self.name}-{name}", self.address6(byte) if self.has_ip6 else "")


def read_settings(environ: Mapping[str, str]) -> Settings:
    """Return the settings from the variables QUORUM_LAB_… and QUORUM_KUBE_CACHE."""
    name = environ.get("QUORUM_LAB_NAME") or DEFAULT_NAME
    if not re.fullmatch(r"[a-z][a-z0-9-]{0,30}", name):
        raise LabError(f'QUORUM_LAB_NAME: "{name}" (expected a lower-case letter, then at most 30 of a-z, 0-9 and -)')
    ip6, cloud = _choice(environ, "QUORUM_LAB_IPV6", "yes", "dual"), _choice(environ, "QUORUM_LAB_CLOUD", "yes")
    home = Path(environ.get("XDG_CACHE_HOME") or Path.home() / ".cache")
    cache = Path(environ.get("QUORUM_KUBE_CACHE") or home / "quorum.kube")
    subnet = _subnet(environ.get("QUORUM_LAB_SUBNET") or DEFAULT_SUBNET)
    return Settings(name, subnet, cache.absolute(), bool(ip6), bool(cloud), ip6 == "dual")


def _choice(environ: Mapping[str, str], name: str, *choices: str) -> str:
    value = environ.get(name, "")
    if value and value not in choices:
        raise LabError(f'{name}: "{value}" (expected {", ".join(choices)} or nothing)')
    return value


def _subnet(text: str) -> ipaddress.IPv4Network:
    expected = "expected an IPv4 network of 256 addresses such as 172.19.180.0/24"
    try:
        subnet = ipaddress.IPv4Network(text)
    except ValueError as error:
        raise LabError(f'QUORUM_LAB_SUBNET: "{text}": {error} ({expected})') from None
    if subnet.prefixlen != 24:
        raise LabError(f'QUORUM_LAB_SUBNET: "{text}" ({expected})')
    return subnet
