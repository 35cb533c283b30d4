# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Count the devices of ResourceSlices, and allocate them to the claims of pods.

Source: k8s.io/dynamic-resource-allocation/structured (1.34 - 1.37). Constraints, counters, consumable capacity and
tolerations are not evaluated. They can only rule devices out, so too few devices are a certain result, and enough
devices an unknown one.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import islice, product
from typing import NamedTuple, Optional

from ...api.objects import NO_EXECUTE, NO_SCHEDULE, Object, field_at, int_or_default, mapping, mappings, text
from .device_selectors import DRIVER, Attribute, capacity, selects_device
from .node_index import NodeIndex
from .node_set import NodeSet, node_numbers
from .pod import Pod, PodInfo
from .snapshot import Snapshot, namespaced_name
from .terms import node_terms

MAX_ALTERNATIVES = 64
MAX_DEVICES = 32  # of one claim (AllocationResultsMaxSize)
CLAIM, TEMPLATE = "ResourceClaim", "ResourceClaimTemplate"

DeviceId = tuple[str, str, str]  # driver, pool and name
ClaimKey = tuple[object, str]  # the namespace and name of a ResourceClaim, or a pod and its name for a claim


class Device(NamedTuple):
    id: DeviceId
    nodes: NodeSet
    attributes: Mapping[Attribute, object]
    is_tainted: bool
    is_shared: bool  # allowMultipleAllocations
    has_counters: bool


class Allocation(NamedTuple):
    """The devices that a claim takes from others, and the nodes that can use them."""

    devices: Sequence[DeviceId]
    nodes: NodeSet


class DeviceFit(NamedTuple):
    """The new allocations of a pod on one node."""

    allocations: Mapping[ClaimKey, Allocation]
    is_certain: bool


class Devices:
    """The devices of a cluster. A claim keeps its devices as long as a placed pod uses it."""

    def __init__(self, snapshot: Snapshot, nodes: NodeIndex) -> None:
        self._nodes = nodes
        self.classes = {name: _expressions(each.get("spec")) for name, each in snapshot.by_name("DeviceClass").items()}
        self._specs = {(CLAIM, *namespaced_name(each)): mapping(each.get("spec")) for each in snapshot.of(CLAIM)}
        for each in snapshot.of(TEMPLATE):
            namespace, name = namespaced_name(each)
            self._specs[TEMPLATE, namespace, name] = mapping(field_at(each, "spec.spec"))
        self._by_node: dict[int, list[Device]] = {}
        for device in _published_devices(snapshot.of("ResourceSlice"), nodes):
            for number in node_numbers(device.nodes):
                self._by_node.setdefault(number, []).append(device)
        self._allocated: dict[ClaimKey, Allocation] = {}
        self._users: Counter[ClaimKey] = Counter()
        self._in_use: Counter[DeviceId] = Counter()
        self._held: dict[Pod, list[ClaimKey]] = {}
        self._reserved: dict[tuple[str, str], dict[ClaimKey, Allocation]] = {}
        self._load_reservations(snapshot)
        self.has_unknown_users = False  # A running pod has devices, but the snapshot lacks its claim.

    def _load_reservations(self, snapshot: Snapshot) -> None:
        """Record the allocations of the snapshot. Those of unknown consumers never end."""
        pods = (pod for group in (snapshot.of("Pod"), *snapshot.replaced.values()) for pod in group)
        claiming = {namespaced_name(pod) for pod in pods if field_at(pod, "spec.resourceClaims")}
        for claim in snapshot.of(CLAIM):
            key, status = namespaced_name(claim), mapping(claim.get("status"))
            results = mappings(field_at(status, "allocation.devices.results"))
            exclusive = (each for each in results if each.get("adminAccess") is not True)
            devices = [
                (text(each.get("driver")), text(each.get("pool")), text(each.get("device"))) for each in exclusive
            ]
            terms = node_terms(field_at(status, "allocation.nodeSelector"))
            allocation = Allocation(devices, self._nodes.all_nodes if terms is None else self._nodes.in_any_term(terms))
            for consumer in mappings(status.get("reservedFor")):
                pod = key[0], text(consumer.get("name"))
                if pod in claiming:
                    self._reserved.setdefault(pod, {})[key] = allocation
                else:
                    self._use(key, allocation)

    def missing_claims(self, pod_info: PodInfo) -> list[str]:
        """Return the kind and name of each ResourceClaim and template of a pod that is unknown."""
        sources = (_source(pod_info, entry) for entry in pod_info.resource_claims)
        return ["{} {}/{}".format(*source) for source in sources if source not in self._specs]

    def missing_classes(self, pod_info: PodInfo) -> Iterator[tuple[str, str]]:
        """Yield the name and the class of each request for an unknown DeviceClass."""
        return ((name, each) for name, each in self.requested_classes(pod_info) if each not in self.classes)

    def requested_classes(self, pod_info: PodInfo) -> Iterator[tuple[str, str]]:
        """Yield the name and the class of each request of the claims that are not allocated yet."""
        for _key, spec in self._new_claims(pod_info, pod_info):
            for request in mappings(field_at(spec, "devices.requests")):
                yield from (
                    (text(request.get("name")), text(each.get("deviceClassName"))) for each in _options(request)
                )

    def publishes(self, classes: Iterable[str]) -> bool:
        """Return whether each of the known classes may select a device of the cluster."""
        devices = [each for on_node in self._by_node.values() for each in on_node]
        results = ((selects_device(self.classes[name], each.attributes) for each in devices) for name in classes)
        return all(any(result is not False for result in of_class) for of_class in results)

    def reachable_nodes(self, pod_info: PodInfo) -> NodeSet:
        """Return the nodes that can use the pod's claims that are already allocated."""
        nodes = self._nodes.all_nodes
        for key, _spec in self._claims(pod_info, pod_info):
            nodes &= self._allocated[key].nodes if key in self._allocated else nodes
        return nodes

    def fit(self, pod_info: PodInfo, number: int, pod: Optional[Pod] = None) -> Optional[DeviceFit]:
        """Return devices for all new claims of a pod on a node, or None if there are certainly too few."""
        claims = list(self._new_claims(pod_info, pod or pod_info))
        requests = [(key, each) for key, spec in claims for each in mappings(field_at(spec, "devices.requests"))]
        is_certain = not any(field_at(spec, "devices.constraints") for _key, spec in claims)
        choices = product(*([(key, option) for option in _options(request)] for key, request in requests))
        for choice in islice(choices, MAX_ALTERNATIVES):
            if found := self._allocate(choice, number):
                return found._replace(is_certain=found.is_certain and is_certain)
        return None if next(choices, None) is None else DeviceFit({}, is_certain=False)

    def _allocate(self, requests: Sequence[tuple[ClaimKey, Object]], number: int) -> Optional[DeviceFit]:
        slots: list[tuple[ClaimKey, list[Device]]] = []
        is_certain = True
        for key, request in requests:
            expressions = [*self.classes.get(text(request.get("deviceClassName")), ()), *_expressions(request)]
            results = [(each, selects_device(expressions, each.attributes)) for each in self._by_node.get(number, ())]
            matching = [each for each, result in results if result is not False]
            usable = [each for each in matching if request.get("tolerations") or not each.is_tainted]
            is_certain &= all(result is not None for _device, result in results) and not request.get("capacity")
            is_certain &= not any(each.is_tainted or each.is_shared or each.has_counters for each in usable)
            count = int_or_default(request.get("count"), 1)
            if request.get("allocationMode") == "All":
                count = max(1, sum(result is True for _device, result in results))
            free = [each for each in usable if not self._in_use[each.id]]
            if count > MAX_DEVICES or not usable:
                return None
            if request.get("adminAccess") is not True and not any(each.is_shared for each in usable):
                slots += [(key, free)] * count
        taken: dict[DeviceId, tuple[int, NodeSet]] = {}
        if not all(_assign(index, slots, taken, set()) for index in range(len(slots))):
            return None
        allocations = {key: Allocation((), self._nodes.all_nodes) for key, _request in requests}
        for device, (index, nodes) in taken.items():
            previous = allocations[slots[index][0]]
            allocations[slots[index][0]] = Allocation((*previous.devices, device), previous.nodes & nodes)
        return DeviceFit(allocations, is_certain)

    def hold(self, pod: Pod, number: int) -> None:
        """Give a pod its devices on a node. A pod of the snapshot gets those that it really has."""
        allocations = self._reserved.get((pod.namespace, pod.name)) if pod.node_name else None
        if allocations is None:
            found = self.fit(pod.pod_info, number, pod)
            shared = {key: self._allocated[key] for key, _spec in self._claims(pod.pod_info, pod) if self._users[key]}
            allocations = {**shared, **(found.allocations if found else {})}
            self.has_unknown_users |= bool(pod.node_name and self.missing_claims(pod.pod_info))
        self._held[pod] = list(allocations)
        for key, allocation in allocations.items():
            self._use(key, allocation)

    def release(self, pod: Pod) -> None:
        """Free the devices of the claims that no other pod uses."""
        for key in self._held.pop(pod, ()):
            self._users[key] -= 1
            if not self._users[key]:
                self._in_use.subtract(self._allocated.pop(key).devices)

    def _use(self, key: ClaimKey, allocation: Allocation) -> None:
        if not self._users[key]:
            self._allocated[key] = allocation
            self._in_use.update(allocation.devices)
        self._users[key] += 1

    def _claims(self, pod_info: PodInfo, owner: object) -> Iterator[tuple[ClaimKey, Object]]:
        for entry in pod_info.resource_claims:
            kind, namespace, name = source = _source(pod_info, entry)
            yield (namespace, name) if kind == CLAIM else (owner, text(entry.get("name"))), self._specs.get(source, {})

    def _new_claims(self, pod_info: PodInfo, owner: object) -> Iterator[tuple[ClaimKey, Object]]:
        return (each for each in dict(self._claims(pod_info, owner)).items() if each[0] not in self._allocated)


def _assign(
    index: int,
    slots: Sequence[tuple[ClaimKey, list[Device]]],
    taken: dict[DeviceId, tuple[int, NodeSet]],
    seen: set[DeviceId],
) -> bool:
    """Find a device for a slot. If all are taken, move other slots to other devices (Kuhn's algorithm)."""
    for device in sorted(slots[index][1], key=lambda each: each.id in taken):
        if device.id not in seen:
            seen.add(device.id)
            if device.id not in taken or _assign(taken[device.id][0], slots, taken, seen):
                taken[device.id] = index, device.nodes
                return True
    return False


def _source(pod_info: PodInfo, entry: Object) -> tuple[str, str, str]:
    names = mapping(entry.get("source")) or entry  # `source` exists up to 1.30.
    if name := text(names.get("resourceClaimName")):
        return CLAIM, pod_info.namespace, name
    return TEMPLATE, pod_info.namespace, text(names.get("resourceClaimTemplateName"))


def _options(request: Object) -> list[Object]:
    """Return the alternatives of a request in order. In v1beta1, the fields of `exactly` are those of the request."""
    return list(mappings(request.get("firstAvailable"))) or [mapping(request.get("exactly")) or request]


def _expressions(spec: object) -> list[str]:
    return [text(field_at(each, "cel.expression")) for each in mappings(mapping(spec).get("selectors"))]


def _published_devices(slices: Sequence[Object], nodes: NodeIndex) -> Iterator[Device]:
    """Yield the devices of the newest generation of each pool."""
    pools: dict[tuple[str, str], dict[int, list[Object]]] = {}
    for spec in (mapping(each.get("spec")) for each in slices):
        generations = pools.setdefault((text(spec.get("driver")), text(field_at(spec, "pool.name"))), {})
        generations.setdefault(int_or_default(field_at(spec, "pool.generation")), []).append(spec)
    for (driver, pool), generations in pools.items():
        for spec in generations[max(generations)]:
            for entry in mappings(spec.get("devices")):
                device = mapping(entry.get("basic")) or entry
                yield Device(
                    (driver, pool, text(entry.get("name"))),
                    _nodes_of(device if spec.get("perDeviceNodeSelection") is True else spec, nodes),
                    {DRIVER: driver, **dict(_attributes(device, driver))},
                    any(each.get("effect") in (NO_EXECUTE, NO_SCHEDULE) for each in mappings(device.get("taints"))),
                    device.get("allowMultipleAllocations") is True,
                    bool(device.get("consumesCounters")),
                )


def _nodes_of(spec: Object, nodes: NodeIndex) -> NodeSet:
    if spec.get("allNodes") is True:
        return nodes.all_nodes
    return nodes.with_names([text(spec.get("nodeName"))]) | nodes.in_any_term(
        node_terms(spec.get("nodeSelector")) or ()
    )


def _attributes(device: Object, driver: str) -> Iterator[tuple[Attribute, object]]:
    for qualified, value in mapping(device.get("attributes")).items():
        domain, _slash, name = text(qualified).rpartition("/")
        for kind in mapping(value).keys() & {"bool", "int", "string"}:
            yield (domain or driver, name), value[kind]
    for qualified, value in mapping(device.get("capacity")).items():
        domain, _slash, name = text(qualified).rpartition("/")
        yield capacity((domain or driver, name), mapping(value).get("value"))
