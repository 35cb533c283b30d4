# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What mutating admission adds to pods, as far as a dry run or the running pods show it.

Webhooks inject sidecars and placement rules. The plugin ExtendedResourceToleration, which many managed clusters
enable, adds a toleration for each extended resource (Kubernetes plugin/pkg/admission/extendedresourcetoleration).
"""

from __future__ import annotations

from contextlib import suppress
from functools import cached_property
from typing import Any, NamedTuple, Optional

from ...api.edits import with_changes
from ...api.objects import NO_SCHEDULE, Object, field_at, mapping, mappings, text
from ...api.quantity import QuantityError, parse_quantity
from ...api.workloads import PodTemplateRef
from .pod_answers import PodAnswer
from .snapshot import Snapshot, namespaced_name

_CONTAINERS = ("initContainers", "containers")
_OWNERS = {"DaemonSet": "DaemonSet", "ReplicaSet": "Deployment", "StatefulSet": "StatefulSet"}  # with the template
_RESOURCE_FIELDS = [f"resources.{kind}.{name}" for name in ("cpu", "memory") for kind in ("requests", "limits")]


class Injector(NamedTuple):
    """A webhook, the key that turns it on, its containers, and the annotations that set their resources."""

    name: str
    switch: str
    containers: tuple[str, ...]
    prefix: str
    suffixes: str  # for the CPU request, the CPU limit, the memory request and the memory limit

    @property
    def annotations(self) -> list[str]:
        return [self.prefix + suffix for suffix in self.suffixes.split()]


_USUAL = "cpu-request cpu-limit memory-request memory-limit"
INJECTORS = (
    Injector(
        "Consul",
        "consul.hashicorp.com/connect-inject",
        ("consul-dataplane", "envoy-sidecar"),
        "consul.hashicorp.com/sidecar-proxy-",
        _USUAL,
    ),
    Injector("Dapr", "dapr.io/enabled", ("daprd",), "dapr.io/sidecar-", _USUAL),
    Injector(
        "Istio",
        "sidecar.istio.io/inject",
        ("istio-init", "istio-proxy", "istio-validation"),
        "sidecar.istio.io/proxy",
        "CPU CPULimit Memory MemoryLimit",
    ),
    Injector("Linkerd", "linkerd.io/inject", ("linkerd-init", "linkerd-proxy"), "config.linkerd.io/proxy-", _USUAL),
    Injector(
        "Vault",
        "vault.hashicorp.com/agent-inject",
        ("vault-agent", "vault-agent-init"),
        "vault.hashicorp.com/agent-",
        "requests-cpu limits-cpu requests-mem limits-mem",
    ),
)


class Injection:
    """Compares the pods of a snapshot with the stored templates from which they were created."""

    def __init__(self, snapshot: Snapshot) -> None:
        self._snapshot = snapshot

    def answer_for(self, template: PodTemplateRef) -> Optional[PodAnswer]:
        """Return the answer to the dry run of a pod, if the API server has admitted one."""
        answer = self._snapshot.pod_answers.get(template.key)
        return answer if answer and answer.is_admitted and not template.role else None

    def spec_of(self, template: PodTemplateRef) -> Object:
        """Return the pod spec of the dry run, or else with what all running pods have, and their template lacks."""
        if answer := self.answer_for(template):
            return answer.pod_spec(template.spec)
        spec, stored = template.spec, self._templates.get(template.key, {})
        previous = mapping(stored.get("spec"))
        pods = [mapping(each.get("spec")) for each in self._snapshot.replaced.get(template.key, ())]
        pods = [each for each in pods if previous and _images(previous).items() <= _images(each).items()]
        is_alike = previous.get("runtimeClassName") == spec.get("runtimeClassName")
        if pods and is_alike and _switches(mapping(stored.get("metadata"))) == _switches(template.metadata):
            spec = _with_additions(spec, previous, pods, mapping(template.metadata.get("annotations")))
        tolerations = list(mappings(spec.get("tolerations")))
        added = [_toleration(name) for name in sorted(_extended_resources(spec)) if self._tolerates_resources]
        added = [each for each in added if each not in tolerations]
        return {**spec, "tolerations": tolerations + added} if added else spec

    @cached_property
    def _templates(self) -> dict[tuple[str, str, str], Object]:
        stored = ((kind, each) for kind in _OWNERS.values() for each in self._snapshot.of(kind))
        return {(kind, *namespaced_name(each)): mapping(field_at(each, "spec.template")) for kind, each in stored}

    @cached_property
    def _tolerates_resources(self) -> bool:
        """Whether a pod has the plugin's toleration, which its template lacks."""
        for pod in (*self._snapshot.of("Pod"), *(each for pods in self._snapshot.replaced.values() for each in pods)):
            spec = mapping(pod.get("spec"))
            for name in _extended_resources(spec):
                previous = self._template_of(pod)
                is_written = any(each.get("key") in (name, None) for each in mappings(previous.get("tolerations")))
                if previous and not is_written and _toleration(name) in mappings(spec.get("tolerations")):
                    return True
        return False

    def _template_of(self, pod: Object) -> Object:
        for owner in mappings(field_at(pod, "metadata.ownerReferences")):
            kind, name = _OWNERS.get(text(owner.get("kind")), ""), text(owner.get("name"))
            key = kind, namespaced_name(pod)[0], name.rpartition("-")[0] if kind == "Deployment" else name
            spec = mapping(self._templates.get(key, {}).get("spec"))
            if spec and _images(spec).items() <= _images(mapping(pod.get("spec"))).items():
                return spec
        return {}


def _with_additions(spec: Object, previous: Object, pods: list[Object], annotations: Object) -> Object:
    result: dict[str, Any] = dict(spec)
    names = {*_images(previous), *_images(spec)}
    for field in (*_CONTAINERS, "tolerations"):
        common = [each for each in mappings(pods[0].get(field)) if all(_has(pod, field, each) for pod in pods)]
        if field == "tolerations":  # The controllers and the default plugins add those for node conditions.
            added = [each for each in common if not (_has(previous, field, each) or _is_for_condition(each))]
        else:
            added = [_resized(entry, annotations) for entry in common if text(entry.get("name")) not in names]
        if added:
            result[field] = [*mappings(spec.get(field)), *added]
    selector = {
        key: value
        for key, value in mapping(pods[0].get("nodeSelector")).items()
        if key not in mapping(previous.get("nodeSelector"))
        and all(mapping(pod.get("nodeSelector")).get(key) == value for pod in pods)
    }
    return {**result, "nodeSelector": {**selector, **mapping(spec.get("nodeSelector"))}} if selector else result


def _resized(container: Object, annotations: Object) -> Object:
    """Return an injected container with the resources that the annotations of the new template ask for."""
    injector = injector_of(container)
    if not injector:
        return container
    for field, key in zip(_RESOURCE_FIELDS, injector.annotations):
        with suppress(QuantityError):
            if text(annotations.get(key)):
                container = with_changes(container, {field: parse_quantity(annotations[key]).canonical()})
    return container


def injector_of(container: Object) -> Optional[Injector]:
    """Return the known webhook that injects a container of this name."""
    return next((injector for injector in INJECTORS if container.get("name") in injector.containers), None)


def _has(spec: Object, field: str, item: Object) -> bool:
    keys = ("effect", "key", "value") if field == "tolerations" else ("name",)
    return any(all(text(each.get(key)) == text(item.get(key)) for key in keys) for each in mappings(spec.get(field)))


def _is_for_condition(toleration: Object) -> bool:
    return text(toleration.get("key")).startswith("node.kubernetes.io/")


def _images(spec: Object) -> dict[str, str]:
    """Return the images by container, without the registry, which admission may replace by a mirror."""
    containers = (each for field in _CONTAINERS for each in mappings(spec.get(field)))
    return {text(each.get("name")): text(each.get("image")).rpartition("/")[2] for each in containers}


def _switches(metadata: Object) -> dict[str, Any]:
    """Return the labels that turn injection on or off, and the annotations that turn it off."""
    labels, annotations = (mapping(metadata.get(name)).items() for name in ("labels", "annotations"))
    off = ((key, value) for key, value in annotations if value in ("disabled", "false"))
    return {key: value for key, value in (*labels, *off) if "inject" in text(key)}


def _extended_resources(spec: Object) -> set[str]:
    containers = (each for field in _CONTAINERS for each in mappings(spec.get(field)))
    names = (text(name) for each in containers for name in mapping(field_at(each, "resources.limits")))
    return {name for name in names if "/" in name and "kubernetes.io/" not in name}


def _toleration(resource: str) -> Object:
    return {"key": resource, "operator": "Exists", "effect": NO_SCHEDULE}
