# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the cluster IPs and node ports of a Service, which the API server allocates before it validates anything else.

Upstream: kubernetes 1.37 `pkg/registry/core/service/storage/alloc.go`, and ValidateServiceClusterIPsRelatedFields.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Optional

from ...api.node_ports import DEFAULT_NODE_PORTS
from ...api.objects import Object, integer, mapping, mappings
from ..context import ValidationContext
from ..field import indexed, strings
from ..formats import ip_family, port_number_errors
from .service_families import POLICIES, FamilyFields, fields_after_apply, validate_families

_FAMILIES = ("IPv4", "IPv6")


def cluster_ips(spec: Object) -> list[str]:
    """Return `clusterIPs`, which defaults to `clusterIP`."""
    return strings(spec.get("clusterIPs")) or ([spec["clusterIP"]] if spec.get("clusterIP") else [])


def validate_allocation(context: ValidationContext, spec: Object, stored: Object) -> None:
    """Add the errors of the first step that fails. `stored` is the Service that is updated, or empty."""
    if spec.get("type") == "ExternalName":
        return
    new, old = fields_after_apply(spec, stored)
    _validate_fields(context, new, spec.get("ipFamilyPolicy"))
    if context.errors:
        return
    validate_families(context, spec, new, old)
    if context.errors:
        return
    _validate_ranges(context, cluster_ips(spec), cluster_ips(mapping(stored.get("spec"))))
    if not context.errors:
        _validate_node_ports(context, spec, mapping(stored.get("spec")))


def _validate_ranges(context: ValidationContext, addresses: Sequence[str], allocated: Sequence[str]) -> None:
    network = context.service_network
    for address in (each for each in addresses if each != "None" and each not in allocated):
        if not network.subnets:
            context.errors.skip("spec.clusterIPs", "the gate knows no ServiceCIDR with which to compare cluster IPs")
            return
        if not network.can_allocate(address):
            detail = f"failed to allocate IP {address}: the provided network does not match the current range"
            context.errors.invalid("spec.clusterIPs", list(addresses), detail)
            return


def _validate_fields(context: ValidationContext, fields: FamilyFields, policy: Optional[str]) -> None:
    errors, addresses, families = context.errors, list(fields.cluster_ips), list(fields.families)
    if addresses and not fields.cluster_ip:
        errors.invalid("spec.clusterIPs", addresses, "must be empty when `clusterIP` is not specified")
    elif addresses and addresses[0] != fields.cluster_ip:
        errors.invalid("spec.clusterIPs", addresses, "first value must match `clusterIP`")
    errors.enum_set("spec.ipFamilies", families, _FAMILIES)
    errors.enum("spec.ipFamilyPolicy", policy, POLICIES)
    if addresses != ["None"]:
        _validate_addresses(context, addresses, families)


def _validate_addresses(context: ValidationContext, addresses: Sequence[str], families: Sequence[str]) -> None:
    errors, path = context.errors, "spec.clusterIPs"
    for index, address in enumerate(addresses):
        if index == 0 and address == "None":
            errors.invalid(path, addresses, "'None' must be the first and only value")
        else:
            errors.check_format(f"{path}[{index}]", address, context.options.ip_errors)
    if len(addresses) > 2:
        errors.invalid(path, addresses, "may only hold up to 2 values")
    if any(map(context.options.ip_errors, addresses)):
        return
    if len(addresses) > 1 and len(set(map(ip_family, addresses))) == 1:
        errors.invalid(path, addresses, "may specify no more than one IP for each IP family")
    for index, (address, family) in enumerate(zip(addresses, families)):
        if family in _FAMILIES and family != ip_family(address):
            errors.invalid(
                f"{path}[{index}]", address, f"expected an {family} value as indicated by `ipFamilies[{index}]`"
            )


def node_ports(spec: Object) -> list[int]:
    """Return the node port of each port, or 0 if it is unknown. Ports with the same number share a requested one."""
    ports = [port or {} for port in spec.get("ports") or ()]
    allocates = spec.get("type") == "NodePort" or (
        spec.get("type") == "LoadBalancer" and spec.get("allocateLoadBalancerNodePorts") is not False
    )
    shared = {port.get("port") or 0: port["nodePort"] for port in reversed(ports) if allocates and port.get("nodePort")}
    return [int(port.get("nodePort") or shared.get(port.get("port") or 0, 0)) for port in ports]


def _validate_node_ports(context: ValidationContext, spec: Object, stored: Object) -> None:
    if spec.get("type") not in ("NodePort", "LoadBalancer"):
        return
    first: dict[int, int] = {}
    allocated = set()
    own = {integer(port.get("nodePort")) for port in mappings(stored.get("ports"))}  # whatever the range is by now
    for (port, path), node_port in zip(indexed(spec.get("ports"), "spec.ports"), node_ports(spec)):
        number = port.get("port") or 0
        if not node_port or first.get(number) == node_port:
            continue
        if node_port in allocated:
            context.errors.invalid(f"{path}.nodePort", node_port, "provided port is already allocated")
            return
        if node_port not in own and not _check_range(context, f"{path}.nodePort", node_port):
            return
        first.setdefault(number, node_port)
        allocated.add(node_port)
    health_port = spec.get("healthCheckNodePort")
    has_health_port = (spec["type"], spec.get("externalTrafficPolicy")) == ("LoadBalancer", "Local")
    if has_health_port and health_port and not (port_number_errors(health_port) or stored.get("healthCheckNodePort")):
        _check_range(context, "spec.healthCheckNodePort", int(health_port))


def _check_range(context: ValidationContext, path: str, port: int) -> bool:
    """Return False after an error."""
    known = context.service_network.node_ports()
    ports = known or DEFAULT_NODE_PORTS
    if port in ports:
        return True
    if known or port_number_errors(port):
        detail = f"provided port is not in the valid range. The range of valid ports is {ports[0]}-{ports[-1]}"
        context.errors.invalid(path, port, detail)
        return False
    reason = "the API server rejects a port outside 30000-32767, unless --service-node-port-range includes it"
    context.errors.skip(path, reason, fails_by_default=True)
    return True
