# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare what a node uses with the API endpoint of the inventory, and edit the files that name the endpoint."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from .._base.managed_block import insert_block, join_lines, managed_indexes, remove_block, split_lines
from .._base.urls import host_port, url


class Endpoint(NamedTuple):
    """The API endpoint for one node. `name` may resolve to any of `name_addresses` there; the first is preferred.

    In the mode `none`, `name` can be the address, and `name_addresses` has the name itself if the resolver decides.
    """

    mode: str
    name: str
    address: str
    port: int
    name_addresses: Sequence[str]

    @property
    def server(self) -> str:
        """The URL in the kubeconfigs of the nodes."""
        return url("https", self.name, self.port)

    @property
    def is_managed(self) -> bool:
        """Whether the roles map the name to the address. Otherwise, nothing but the name is in use."""
        return self.mode != "none"

    @property
    def sans(self) -> list[str]:
        """What the certificates of the API servers need."""
        return [self.name, self.address] if self.is_managed else [self.name]


class ChangeRecord(NamedTuple):
    """The last endpoint change of a node, from which an interrupted run continues."""

    address: str = ""  # no other file has the address of an external load balancer that the node bypasses
    done: bool = True
    previous: Sequence[str] = ()  # names and addresses of the endpoints that the change replaces
    restart: Sequence[str] = ()  # components that may still be connected to one of them


class Usage(NamedTuple):
    """How a node reaches the API now."""

    servers: Mapping[str, str]  # the URL in each kubeconfig that follows the endpoint
    hosts: Mapping[str, str]  # the address of each name in the managed blocks of /etc/hosts
    cert_sans: Sequence[str]  # empty on a worker node
    record: ChangeRecord
    lacks_endpoint: bool = False  # whether the cluster is known to have no controlPlaneEndpoint


def declared_server(cluster_configuration: str, default_port: int) -> str:
    """Return the URL of `controlPlaneEndpoint` in the YAML of a ClusterConfiguration, or "" if it has none.

    Without a port, kubeadm uses that of the API server (cmd/kubeadm/app/util/endpoint.go, 1.34).
    """
    match = re.search(r"""^controlPlaneEndpoint: *["']?([^\s"']+)""", cluster_configuration, re.MULTILINE)
    if not match:
        return ""
    if re.fullmatch(r"(\[.+\]|[^:]+):\d+", match[1]):
        return f"https://{match[1]}"
    return url("https", match[1].strip("[]"), default_port)


def differences(usage: Usage, endpoint: Endpoint) -> list[str]:
    """Return why a node needs an endpoint change. Ignore a name that /etc/hosts lacks: the roles add it."""
    found = [f"{old} becomes {endpoint.server}" for old in sorted(set(usage.servers.values()) - {endpoint.server})]
    if (address := usage.hosts.get(endpoint.name)) and address not in endpoint.name_addresses:
        target = "an unmanaged address" if endpoint.name in endpoint.name_addresses else endpoint.name_addresses[0]
        found.append(f"{endpoint.name} moves from {address} to {target}")
    if missing := missing_sans(usage, endpoint):
        found.append(f"the API server certificates need {' and '.join(missing)}")
    if not found and endpoint.is_managed and usage.record.address not in ("", endpoint.address):
        found.append(f"{usage.record.address} becomes {endpoint.address}")
    return found if usage.record.done else [*found, "an interrupted change is incomplete"]


def missing_sans(usage: Usage, endpoint: Endpoint) -> list[str]:
    """Return the endpoint's SANs, unless the node's API server certificate has them or does not exist."""
    return [name for name in endpoint.sans if usage.cert_sans and name not in usage.cert_sans]


def started(usage: Usage) -> ChangeRecord:
    """Return the record of a change that starts or continues, with what the node is about to overwrite."""
    names = {server.partition("//")[2].rsplit(":", 1)[0].strip("[]") for server in usage.servers.values()}
    previous = {*usage.record.previous, usage.record.address, *names, *(usage.hosts.get(name, "") for name in names)}
    return usage.record._replace(done=False, previous=sorted(previous - {""}))


def managed_addresses(hosts_text: str) -> dict[str, str]:
    """Return the first address of each name in the managed blocks of a hosts file."""
    lines = split_lines(hosts_text)
    rows = (lines[index].body.partition("#")[0].split() for index in sorted(managed_indexes(lines), reverse=True))
    return {name: row[0] for row in rows for name in row[1:]}


def with_endpoint(hosts_text: str, endpoint: Endpoint, aliases: Collection[str] = ()) -> str:
    """Return a hosts file in which the endpoint's name, and those of `aliases` that it has, lead to the endpoint.

    The lines go into the block of the role that owns the name in this mode, so that no later play drops it briefly.
    """
    if not endpoint.is_managed:
        return hosts_text
    known = managed_addresses(hosts_text)
    names = dict.fromkeys([endpoint.name, *(name for name in aliases if name in known)])
    lines = split_lines(hosts_text)
    replaced = {index for index in managed_indexes(lines) if lines[index].body.partition(" ")[2] in names}
    marker = "external_lb" if endpoint.mode == "external" else "hosts"
    remaining = join_lines([line for index, line in enumerate(lines) if index not in replaced])
    outside, position, content = remove_block(remaining, marker, "/etc/hosts")
    added = [f"{endpoint.name_addresses[0]} {name}" for name in names]
    return insert_block(outside, marker, content + added, position)


def pinned_pods(pods: Iterable[Mapping[str, Any]], previous: Collection[str], endpoint: Endpoint) -> Iterator[str]:
    """Yield the pods whose environment points client-go at a previous endpoint, as network plugins often do."""
    current = {(name, str(endpoint.port)) for name in (endpoint.name, endpoint.address, *endpoint.name_addresses)}
    for pod in pods:
        for container in pod["spec"]["containers"]:
            env = {entry["name"]: entry.get("value") for entry in container.get("env", ())}
            name, port = env.get("KUBERNETES_SERVICE_HOST"), env.get("KUBERNETES_SERVICE_PORT")
            if name and port and name in previous and (name, port) not in current:
                yield f"{pod['metadata']['namespace']}/{pod['metadata']['name']} ({host_port(name, port)})"
                break
