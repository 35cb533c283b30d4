# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The add-ons that `kube_addons` knows by name: what preflight, the firewall and the bundle must know of each.

`addons/named.py` makes their objects. To update one, change its URL, checksum and images together.
"""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from .....module_utils._kubeadm.versions import is_before
from .parsers import InvalidValueError, boolean, dns_name

CALICO, LOCAL_PATH, METALLB, TRAEFIK = "calico", "local-path", "metallb", "traefik"
BUSYBOX = "docker.io/library/busybox:1.37.0"
TRAEFIK_IMAGE, TRAEFIK_MINOR = "docker.io/library/traefik", "3.7"
ACME_DIR = "/var/lib/traefik-acme"
"""Has the account and the certificates on Traefik's node. `unmanage` would remove one in /var/lib/quorum.kube."""
ACME_LABEL = "quorum.kube/acme"
"""Marks the pod of Traefik with `acme_email`, so that remove_node finds its node."""
ACME_RESOLVER = "default"
ACME_FLAG = f"--certificatesresolvers.{ACME_RESOLVER}.acme."
HOST, NODES, CLIENTS = "host", "nodes", "clients"
_GITHUB = "https://raw.githubusercontent.com"


class Port(NamedTuple):
    """A port on the nodes, and who connects to it. Without a `process`, it is a hostPort of the nodes that run pods."""

    number: int
    protocol: str
    reached_by: str
    process: str = ""


class NamedAddon(NamedTuple):
    """`url` is that of upstream's manifest, if it has one. `values` has a parser for each key."""

    images: Sequence[str]
    namespace: str = ""
    pod_security: str = ""
    url: str = ""
    sha256: str = ""
    network: bool = False
    ports: Sequence[Port] = ()
    values: Mapping[str, Callable[[Any], Any]] = {}
    required_values: Sequence[str] = ()


def address_range(text: str) -> tuple[Any, Any]:
    """Return the first and the last address of FIRST-LAST, of a subnet or of one address. Raise ValueError."""
    if "-" not in text:
        subnet = ipaddress.ip_network(text)
        return subnet[0], subnet[-1]
    first, last = (ipaddress.ip_address(part.strip()) for part in text.split("-"))
    if first.version != last.version or int(first) > int(last):
        raise ValueError(text)
    return first, last


def _address_ranges(value: Any) -> list[str]:
    """MetalLB takes no single address, so each entry becomes FIRST-LAST."""
    entries, ranges = value if isinstance(value, list) and value else [value], []
    for entry in entries:
        try:
            first, last = address_range(str(entry))
        except ValueError:
            raise InvalidValueError(repr(entry), "addresses, subnets or ranges such as 192.0.2.20-192.0.2.29") from None
        ranges.append(f"{first}-{last}")
    return ranges


def _flags(value: Any) -> list[str]:
    if not isinstance(value, list) or not all(isinstance(flag, str) and flag.startswith("--") for flag in value):
        raise InvalidValueError("another value", "a list of flags, such as [--accesslog]")
    return value


def _email(value: Any) -> str:
    if not isinstance(value, str) or not re.fullmatch(r"[^@\s,]+@[^@\s,]+\.[^@\s,]+", value):
        raise InvalidValueError(repr(value), "one email address")
    return value


def ignored_traefik_values(keys: Collection[str], flags: Sequence[str]) -> Iterator[tuple[str, str]]:
    """Yield what was found and what is expected for each value that would have no effect."""
    if "acme_email" not in keys:
        if "node" in keys:
            yield "node without acme_email", "both, or neither; without acme_email, Traefik runs on each node"
        return
    for name in (flag.partition("=")[0] for flag in flags):
        if name.lower().startswith("--certificatesresolvers.") and name.split(".")[1] != ACME_RESOLVER:
            yield f"args has {name}", f"{ACME_FLAG}*, which is the resolver of acme_email"


def _traefik_version(value: Any) -> str:
    """Another minor version can need other flags and rights."""
    if not re.fullmatch(rf"v?{re.escape(TRAEFIK_MINOR)}\.(0|[1-9][0-9]*)", str(value)):
        expected = f"{TRAEFIK_MINOR}.x; for another minor version, give the add-on your own chart"
        raise InvalidValueError(repr(value), expected)
    return str(value).removeprefix("v")


NAMED_ADDONS = {
    CALICO: NamedAddon(
        images=[f"quay.io/calico/{name}:v3.33.1" for name in ("calico", "node", "third-party-cni-plugins")],
        url=f"{_GITHUB}/projectcalico/calico/v3.33.1/manifests/calico-vxlan.yaml",
        sha256="7ef10527bef51afbaa0f1e2fbc8bd572200de51cd86484172bb2202a678d4e1c",
        network=True,
        ports=[Port(4789, "udp", NODES, "the kernel"), Port(9099, "tcp", HOST, "calico-node")],
    ),
    LOCAL_PATH: NamedAddon(
        images=["docker.io/rancher/local-path-provisioner:v0.0.39", BUSYBOX],
        namespace="local-path-storage",
        pod_security="privileged",  # Its helper pods mount directories of the host.
        url=f"{_GITHUB}/rancher/local-path-provisioner/v0.0.39/deploy/local-path-storage.yaml",
        sha256="6e588dc255fea9799e13e5d34336fbd84fe1d9a9700acf61c6dd6138cc754103",
    ),
    METALLB: NamedAddon(
        images=[f"quay.io/metallb/{name}:v0.16.2" for name in ("controller", "speaker")],
        namespace="metallb-system",
        pod_security="privileged",
        url=f"{_GITHUB}/metallb/metallb/v0.16.2/config/manifests/metallb-native.yaml",
        sha256="e5f7c268f114c446dc60aaad71b7cabf861f637743e033e354d7d48592807c6d",
        ports=[
            Port(7946, "tcp", NODES, "speaker"),
            Port(7946, "udp", NODES, "speaker"),
            Port(9120, "tcp", HOST, "speaker"),
            Port(17472, "tcp", HOST, "speaker"),
        ],
        values={"addresses": _address_ranges},
        required_values=["addresses"],
    ),
    TRAEFIK: NamedAddon(
        images=[f"{TRAEFIK_IMAGE}:v3.7.23"],
        namespace="traefik",
        pod_security="privileged",  # The other levels forbid a hostPort.
        ports=[Port(80, "tcp", CLIENTS), Port(443, "tcp", CLIENTS)],
        values={"acme_email": _email, "args": _flags, "nginx": boolean, "node": dns_name, "version": _traefik_version},
    ),
}
# Calico 3.33 is tested with Kubernetes 1.35 to 1.37, and 3.32 with 1.34 to 1.36 (docs.tigera.io, system requirements).
_OLDER_CALICO = NAMED_ADDONS[CALICO]._replace(
    images=[f"quay.io/calico/{name}:v3.32.4" for name in ("cni", "kube-controllers", "node")],
    url=f"{_GITHUB}/projectcalico/calico/v3.32.4/manifests/calico-vxlan.yaml",
    sha256="42c67e4e268543ccc9b23bcf577315a5196c4abb08c0d7be25b35debae24c837",
)
ALL_RELEASES = (*NAMED_ADDONS.values(), _OLDER_CALICO)


def release_for(name: str, kubernetes_version: str) -> NamedAddon:
    """Return the newest release of an add-on that supports a Kubernetes version, or the newest for ""."""
    if name == CALICO and is_before(kubernetes_version, (1, 35)):
        return _OLDER_CALICO
    return NAMED_ADDONS[name]
