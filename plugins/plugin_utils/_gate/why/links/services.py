# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whether a Service has an address and pods, and which NetworkPolicies isolate pods."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from .....module_utils._kube.api.objects import Object, field_at, mapping, mappings, string_map, text
from .....module_utils._kube.api.selectors import selects
from .....module_utils._kube.api.snapshot_fields import ADDRESS_ANNOTATIONS
from .....module_utils._kube.api.workloads import WorkloadKey
from .....module_utils._kube.lint.framework.objects import CONTROLLER_LABELS
from .....module_utils._kube.lint.support.ingresses import default_class, ingress_class
from .....module_utils._kube.lint.support.network_policies import POLICY, restricts, subject_selector
from .....module_utils._kube.scheduling.cluster.pod import is_terminal
from .....module_utils._kube.scheduling.plans.obstacles import listed
from .....module_utils._kube.validation.admission.matching import labels_of
from ..answers import Entry
from ..commands import kubectl
from ..records import Records, is_deleted, key_of, workload_of
from .findings import NO_PODS_RULE, LinkFindings, stored_templates, template_in

ADDRESS, ENDPOINTS = "no-address", "no-endpoints"
_RELEASE_LABELS = ("app.kubernetes.io/instance", "app.kubernetes.io/name")
_GATEWAY_LABEL = "gateway.networking.k8s.io/gateway-name"  # GEP-1762
_METALLB_REFUSALS = ("AllocationFailed", "LoadBalancerFailed")  # the reasons of events (controller/service.go, 0.16)


def selector_of(service: Object) -> Mapping[str, str]:
    """Return the labels that a Service selects. Without any, Kubernetes does not manage its endpoints."""
    return {} if field_at(service, "spec.type") == "ExternalName" else string_map(field_at(service, "spec.selector"))


def selected_pods(state: Records, service: Object) -> list[Object]:
    """Return the Pods that are the endpoints of a Service, or become so when they are ready."""
    pods = state.labeled("Pod", key_of(service)[1], selector_of(service))
    return [pod for pod in pods if not is_terminal(pod) and not is_deleted(pod)]


def ended_pods(state: Records, service: Object) -> list[str]:
    """Return the name and the phase of each Pod that has the labels of a Service, but has ended."""
    pods = state.labeled("Pod", key_of(service)[1], selector_of(service))
    return [f"{key_of(pod)[2]} ({field_at(pod, 'status.phase')})" for pod in pods if is_terminal(pod)]


def selected_workloads(state: Records, service: Object) -> list[WorkloadKey]:
    """Return the workloads of the pods of a Service. If it has none, return those whose next pods it would select."""
    selector, namespace = selector_of(service), key_of(service)[1]
    if not selector:
        return []
    if pods := selected_pods(state, service):
        return list(dict.fromkeys(map(workload_of, pods)))
    workloads = (each for each in stored_templates(state) if key_of(each)[1] == namespace)
    return [key_of(each) for each in workloads if selector.items() <= labels_of(template_in(each)).items()]


def class_of(state: Records, ingress: Object) -> WorkloadKey:
    """Return the class of an Ingress. One that is older than the default class names none, and belongs to that."""
    return "IngressClass", "", ingress_class(ingress) or default_class(state.objects("IngressClass").values())


def controller_services(state: Records, key: WorkloadKey) -> list[WorkloadKey]:
    """Return the Services of the controller of a Gateway or an IngressClass. Only labels connect them."""
    if key[0] == "Gateway":
        return list(map(key_of, state.labeled("Service", key[1], {_GATEWAY_LABEL: key[2]})))
    release = {label: labels_of(state.document(*key)).get(label) for label in _RELEASE_LABELS}
    return [own for own, service in state.objects("Service").items() if release.items() <= labels_of(service).items()]


def controller_log(state: Records, key: WorkloadKey) -> list[str]:
    """Return the command that shows the log of that controller, or nothing if it was not found."""
    services = controller_services(state, key)[:1]
    return [kubectl(state, "logs", f"service/{name}", "--tail=50", namespace=own) for _kind, own, name in services]


def addresses(document: Object) -> list[str]:
    """Return the external addresses of a Service or an Ingress."""
    entries = mappings(field_at(document, "status.loadBalancer.ingress"))
    return [text(entry.get("ip") or entry.get("hostname")) for entry in entries]


def missing_address(state: Records, service: Object) -> Iterator[Entry]:
    """Yield an entry if a Service of the type LoadBalancer has no address."""
    if field_at(service, "spec.type") != "LoadBalancer" or addresses(service):
        return
    has_metallb = state.document("CustomResourceDefinition", "", "ipaddresspools.metallb.io")
    is_refused, requests = bool(state.events_of(service, *_METALLB_REFUSALS)), _address_requests(service)
    pool_fix = "give MetalLB an IPAddressPool with a free address for it"
    if requests:
        pool_fix = f"correct or remove {' and '.join(requests)}, or give MetalLB an IPAddressPool that offers that"
    if is_refused:
        fix = pool_fix
    elif name := field_at(service, "spec.loadBalancerClass"):
        fix = f"check that the controller of the loadBalancerClass {name} runs"
    elif has_metallb:
        fix = f"{pool_fix}, and check that its controller runs"
    elif any(map(addresses, state.snapshot.of("Service"))):
        fix = "other Services have one, so check that the provider of load balancers has a free address"
    else:
        fix = "Kubernetes itself provides no load balancer: install MetalLB, or the controller of your cloud"
    if ports := [port["nodePort"] for port in mappings(field_at(service, "spec.ports")) if port.get("nodePort")]:
        fix += f"; or connect to the node port {listed(ports)} of any node"
    summary = "it has the type LoadBalancer, but no external address"
    summary += "".join(f"; {field} asks for {value}" for field, value in requests.items())
    yield Entry(ADDRESS, key_of(service), summary, fix=fix, is_problem=is_refused or not state.is_new(service))


def _address_requests(service: Object) -> dict[str, str]:
    """Return the fields with which a Service asks for a certain address or pool, and their values."""
    annotations = mapping(field_at(service, "metadata.annotations"))
    fields = {f"the annotation {name}": text(annotations.get(name)) for name in ADDRESS_ANNOTATIONS}
    fields["spec.loadBalancerIP"] = text(field_at(service, "spec.loadBalancerIP"))
    return {field: value for field, value in fields.items() if value}


def missing_endpoints(state: Records, findings: LinkFindings, service: Object) -> Iterator[Entry]:
    """Yield an entry if a Service selects neither a pod nor a pod template. The rule names its likely partner."""
    key, selector = key_of(service), selector_of(service)
    if not selector or selected_workloads(state, service):
        return
    labels = ",".join(f"{name}={value}" for name, value in sorted(selector.items()))
    summary, fix = f"no pod matches {labels}, so it has no endpoints", "set spec.selector to labels of the pods"
    for finding in findings.on(key):
        if finding.rule == NO_PODS_RULE:
            summary, fix = finding.message, str(finding.fix)
    if ended := ended_pods(state, service):
        summary = f"each pod that matches {labels} has ended, so it has no endpoints: {listed(ended)}"
        fix = "run a program that does not exit, in a Deployment; or set spec.selector to labels of pods that run"
    is_problem = key in findings.needed_services or not _may_be_empty(state, service)
    yield Entry(ENDPOINTS, key, summary, fix=fix, is_problem=is_problem)


def _may_be_empty(state: Records, service: Object) -> bool:
    """Operators have Services for roles that no pod has now, and monitoring has headless ones for optional targets."""
    _kind, namespace, name = key_of(service)
    if field_at(service, "metadata.ownerReferences"):
        return True
    own = {key: each for key, each in state.objects("StatefulSet").items() if key[1] == namespace}
    if field_at(service, "spec.clusterIP") == "None":
        return not any(field_at(each, "spec.serviceName") == name for each in own.values())
    for key, stateful_set in own.items():  # Patroni and Redis Sentinel label a running pod with its role.
        written = labels_of(template_in(stateful_set))
        added = {label for pod in state.pods_of(key) for label in labels_of(pod)} - written.keys() - CONTROLLER_LABELS
        if all(label in added or written.get(label) == value for label, value in selector_of(service).items()):
            return True
    return False


def isolating_policies(state: Records, pods: Sequence[Object], direction: str) -> list[Object]:
    """Return the NetworkPolicies that limit the `ingress` or the `egress` of any of some Pods of one namespace."""
    found = []
    for (_kind, namespace, _name), policy in state.objects(POLICY).items():
        spec = mapping(policy.get("spec"))
        if pods and namespace == key_of(pods[0])[1] and restricts(spec, direction):
            selector = subject_selector(spec)
            if any(selects(selector, labels_of(pod)) for pod in pods):
                found.append(policy)
    return found


def isolation(policies: Sequence[Object], direction: str, pods: str) -> list[str]:
    """Return a sentence on what the `isolating_policies` mean for the `pods`, or nothing."""
    if not policies:
        return []
    names = listed(key_of(policy)[2] for policy in policies)
    way, peer = ("to", "client") if direction == "ingress" else ("from", "destination")
    if not any(field_at(policy, f"spec.{direction}") for policy in policies):
        return [f"The NetworkPolicy {names} allows no connection {way} {pods}: add an {direction} rule."]
    return [f"The NetworkPolicy {names} limits connections {way} {pods}: check that it allows the {peer} and port."]
