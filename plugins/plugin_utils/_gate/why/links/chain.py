# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Follow a request from an Ingress, a route or a Service to the pods, and find the first broken link.

No request goes to the application, and no Secret is read.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import cache, partial
from typing import NamedTuple
from urllib.parse import quote

from .....module_utils._base.text import plural
from .....module_utils._kube.api.objects import Object, field_at, fields_at, mapping, mappings, text
from .....module_utils._kube.api.workloads import WorkloadKey
from .....module_utils._kube.lint.support.network_policies import POLICY
from .....module_utils._kube.scheduling.cluster.pod import unready_reason
from .....module_utils._kube.scheduling.plans.obstacles import listed
from ..answers import HINT, Answer, Entry, title
from ..commands import kubectl
from ..containers import without_directory
from ..controllers import IDLE
from ..records import Records, key_of, workload_of
from .certificates import Certificates, NodeAddresses, served_certificates
from .findings import LinkFindings, hints
from .objects import claim_users, gateways_of, object_entries, other_conditions
from .replicas import workload_hints, workload_troubles
from .services import (
    ENDPOINTS,
    addresses,
    class_of,
    controller_log,
    controller_services,
    ended_pods,
    isolating_policies,
    isolation,
    selected_pods,
    selected_workloads,
    selector_of,
)

_APPLICATION = "whether the application listens on that port, and not only on localhost"


class Link(NamedTuple):
    """An object on which another one depends. Of a Service, it may use only the `ports` with these paths."""

    key: WorkloadKey
    ports: frozenset[str] | None = None


def links_of(state: Records, findings: LinkFindings, key: WorkloadKey) -> Iterator[Link]:
    """Yield what an object depends on. Its own Services come before the controller that it shares with others."""
    (kind, namespace, _name), document = key, state.document(*key)
    yield from _backend_links(state, findings, key)
    if kind == "Service":
        yield from map(Link, selected_workloads(state, document))
    elif kind == "Ingress" and (served_by := class_of(state, document))[2]:
        yield Link(served_by)
    elif kind == "IngressClass":
        yield from (Link(own, frozenset()) for own in controller_services(state, key))
    elif kind == "HTTPRoute":
        yield from map(Link, gateways_of(document))
    elif kind == "Gateway":
        if class_name := text(field_at(document, "spec.gatewayClassName")):
            yield Link(("GatewayClass", "", class_name))
        yield from (Link(own, frozenset()) for own in controller_services(state, key))
    elif kind == "HorizontalPodAutoscaler":
        target = mapping(field_at(document, "spec.scaleTargetRef"))
        yield Link((text(target.get("kind")), namespace, text(target.get("name"))))
    elif kind == "PersistentVolumeClaim":
        for pod in claim_users(state, key):
            if field_at(pod, "status.phase") == "Pending" or without_directory(state, pod):
                yield Link(workload_of(pod))


def explain_object(state: Records, key: WorkloadKey, verbose: bool, node_addresses: NodeAddresses | None) -> Answer:
    """Return the broken links in the order of a request, then the hints. If none is broken, name those that hold.

    Only with `node_addresses` does it connect to the controller of an Ingress, to check its certificates.
    """
    served = Certificates()
    if node_addresses and key[0] == "Ingress":
        served = served_certificates(state, state.document(*key), node_addresses)
    chain = _Chain(state, key, verbose, served)
    chain.follow(Link(key))
    entries = sorted([*served.entries, *chain.entries], key=lambda entry: (not entry.is_problem, entry.topic == HINT))
    if chain.is_broken or any(entry.is_problem for entry in served.entries):
        return Answer(entries, kinds=chain.unread_kinds)
    entries += served.no_connection  # Beside a broken link, such as a controller that is down, it would be noise.
    if served.first_expiry:
        chain.holding.insert(1, f"certificate (expires {served.first_expiry:%Y-%m-%d})")
    if chain.holding[1:] or key[0] == "Service":
        start = "the checked" if chain.unread_kinds or chain.unchecked else "apart from that, all" if entries else "all"
        summary = f"{start} links hold: {', '.join(chain.holding)}"
    else:
        summary = f"its status and the rules for manifests show no {'other ' if entries else ''}problem"
    entries.append(Entry("links", key, summary, chain.details, is_problem=False))
    unchecked, commands = [*chain.unchecked, *chain.certificates], [*chain.requests[:1], *chain.commands[:2]]
    if not chain.has_pods:
        return Answer(entries, unchecked, kinds=chain.unread_kinds, commands=commands)
    return Answer(entries, [*unchecked, _APPLICATION], kinds={*chain.unread_kinds, POLICY}, commands=commands)


class _Chain:
    """Collects what is wrong with the objects that it follows, and words for those that hold."""

    def __init__(self, state: Records, start: WorkloadKey, verbose: bool, served: Certificates) -> None:
        self._state, self._start, self._verbose = state, start, verbose
        self._seen_secrets = served.seen_secrets
        self._findings = LinkFindings(state, with_hints=True)
        self._troubles = cache(partial(workload_troubles, state))
        self._seen: set[WorkloadKey] = set()
        self.entries: list[Entry] = []
        self.holding: list[str] = []
        self.details: list[str] = []
        self.unchecked: list[str] = []  # the links that could not be followed
        self.certificates = list(served.unchecked)
        self.requests: list[str] = []  # commands that call the pods of a Service
        self.commands: list[str] = []  # those for the Secrets and the controller
        self.unread_kinds: set[str] = set()
        self.has_pods = False
        self.is_broken = False  # also on purpose, or while it starts; but not by one pod among ready ones

    def follow(self, link: Link) -> None:
        state, key = self._state, link.key
        if key in self._seen:
            return
        self._seen.add(key)
        document = state.document(*key)
        if state.is_workload(key) and (document or state.pods_of(key)):
            self._workload(key)
        elif document:
            self._object(link, document)
        elif not state.snapshot.is_complete(key[0]):
            self.unread_kinds.add(key[0])
        elif not state.knows_all(*key[:2]):
            self.unchecked.append(title(key))

    def _workload(self, key: WorkloadKey) -> None:
        troubles = self._troubles(key)
        self.entries += troubles
        if any(entry.is_problem for entry in troubles):
            self.entries += workload_hints(self._state, key, self._verbose)
        self.holding.append(f"{key[0]} {key[2]}")

    def _object(self, link: Link, document: Object) -> None:
        state, key = self._state, link.key
        own = object_entries(state, self._findings, key, self._verbose, link.ports)
        if key[0] == "Service":
            own += self._endpoints(document)
            self.requests += _requests(state, document, link.ports)
        elif key[0] in ("Gateway", "Ingress"):
            self._entry_point(document)
        own.sort(key=lambda entry: not entry.is_problem)
        first = (own[0] if own else Entry("", key, "", is_problem=False)).with_details(other_conditions(document))
        first = state.with_events(first, state.warnings_of(document))
        if own:
            self.entries += (first, *own[1:])
        else:
            self.details += (line if key == self._start else f"{title(key)}: {line}" for line in first.details)
        self.is_broken = self.is_broken or any(entry.topic != HINT for entry in own)
        self.holding.append(_described(state, document))
        if key[0] != "PersistentVolumeClaim" or not first.is_problem:  # Its pods would repeat its problem.
            for other in links_of(state, self._findings, key):
                self.follow(other)

    def _entry_point(self, document: Object) -> None:
        """Note the certificates and the controller of an Ingress or a Gateway, and the commands that check them."""
        state, key = self._state, key_of(document)
        names = (text(name) for _path, name in fields_at(document, "", "spec.tls[].secretName"))
        secrets = dict.fromkeys(name for name in names if name and name not in self._seen_secrets)
        self.certificates += (f"the Secret {name} with the certificate" for name in secrets)
        if any(protocol == "HTTPS" for _path, protocol in fields_at(document, "", "spec.listeners[].protocol")):
            self.certificates.append(f"the Secrets with the certificates of {title(key)}")
        if secrets:
            self.commands.append(kubectl(state, "get", *(f"secret/{name}" for name in secrets), namespace=key[1]))
        served = key if key[0] == "Gateway" else class_of(state, document)
        if command := controller_log(state, served):
            self.commands += command
        else:
            self.unchecked.append(f"the controller of {title(key)}, which was not found")

    def _endpoints(self, service: Object) -> Iterator[Entry]:
        state, key = self._state, key_of(service)
        if not selector_of(service):
            alias = field_at(service, "spec.externalName")
            self.unchecked.append(f"the host {alias}" if alias else f"the endpoints of {key[2]}, which has no selector")
            return
        pods, workloads = selected_pods(state, service), selected_workloads(state, service)
        ready = list(filter(_is_ready, pods))
        if workloads and not ready and not (pods and field_at(service, "spec.publishNotReadyAddresses")):
            names = listed(f"{kind} {name}" for kind, _namespace, name in workloads)
            troubles = [entry for each in workloads for entry in self._troubles(each)]
            is_site = self._start[0] in ("HTTPRoute", "Ingress")  # Its requests fail, also if the stop is deliberate.
            is_problem = any(entry.is_problem or (is_site and entry.topic == IDLE) for entry in troubles)
            ended = [] if pods else ended_pods(state, service)
            details = [f"The pod {listed(ended)} has ended."] if ended else []
            yield Entry(ENDPOINTS, key, f"it has no ready pod of {names}", details, is_problem=is_problem)
        self.has_pods = self.has_pods or bool(pods)
        policies = isolating_policies(state, pods, "ingress")
        self.details += isolation(policies, "ingress", f"the pods of {key[2]}")
        for policy in map(key_of, policies):
            if policy not in self._seen:
                self._seen.add(policy)
                yield from hints(self._findings.on(policy), self._verbose, policy)
        if ready and field_at(service, "spec.externalTrafficPolicy") == "Local":
            nodes = listed(sorted({text(field_at(pod, "spec.nodeName")) for pod in ready}))
            self.details.append(
                f"With externalTrafficPolicy: Local, {key[2]} is reachable from outside only on {nodes}."
            )


def _backend_links(state: Records, findings: LinkFindings, key: WorkloadKey) -> Iterator[Link]:
    ports: dict[WorkloadKey, set[str]] = {}
    for backend in findings.backends_of(key):
        service = "Service", backend.namespace, backend.name
        own = fields_at(state.document(*service), "", "spec.ports[]")
        paths = (path for path, port in own if backend.port in (mapping(port).get("name"), mapping(port).get("port")))
        ports.setdefault(service, set()).update(paths)
    return (Link(service, frozenset(paths)) for service, paths in ports.items())


def _described(state: Records, document: Object) -> str:
    kind, _namespace, name = key_of(document)
    facts = [f"address {listed(addresses(document))}"] if addresses(document) else []
    if kind == "Ingress" and not facts:
        facts = ["no address"]
    elif kind == "Service":
        ports = mappings(field_at(document, "spec.ports"))
        facts += [f"port {port.get('port')} to {port.get('targetPort') or port.get('port')}" for port in ports][:2]
        if pods := selected_pods(state, document) if selector_of(document) else []:
            facts.append(f"{sum(map(_is_ready, pods))} of {plural(len(pods), 'pod')} ready")
    return f"{kind} {name} ({', '.join(facts)})" if facts else f"{kind} {name}"


def _requests(state: Records, service: Object, used: frozenset[str] | None) -> Iterator[str]:
    """Yield a command for each TCP port that is `used`. The API server sends it to the target port of a ready pod."""
    if not selector_of(service):
        return
    _kind, namespace, name = key_of(service)
    for path, port in fields_at(service, "", "spec.ports[]"):
        if (used is None or path in used) and mapping(port).get("protocol", "TCP") == "TCP":
            target = quote(f"{name}:{mapping(port).get('port')}", safe=":")
            yield kubectl(
                state, "get", f"--raw=/api/v1/namespaces/{quote(namespace, safe='')}/services/{target}/proxy/"
            )


def _is_ready(pod: Object) -> bool:
    return bool(field_at(pod, "spec.nodeName")) and not unready_reason(pod)
