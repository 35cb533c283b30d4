# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Warnings about a pod or pod template (kubernetes `pkg/api/pod/warnings.go`, 1.28 - 1.38).

Lint rules report the others: `fraction-of-a-byte` (containers), `long-name`, `null-selector` and `retired-label`.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Optional

from ...api.names import label_value_errors
from ...api.objects import Object, field_at, fields_at, int_or_default, mapping, text
from ...api.versions import FeatureGates
from ...api.workloads import PodTemplateRef
from ...resources.defaulting import without_image_volumes
from ..field import go_quote, indexed
from ..pod.annotations import APPARMOR, SECCOMP_CONTAINER, SECCOMP_POD
from ..schema.gated_fields import GATED_BY
from .values import Warnings, address_warnings, claim_spec_warnings, git_repo_warnings, plugin_warnings, size_warnings

Containers = Sequence[tuple[Object, str]]

_DEAD_ANNOTATIONS = {
    "scheduler.alpha.kubernetes.io/critical-pod": (16, "priorityClassName"),
    "security.alpha.kubernetes.io/sysctls": (11, "sysctls"),
    "security.alpha.kubernetes.io/unsafe-sysctls": (11, "sysctls"),
}
_PREFERRED_VALUES = (
    "affinity.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution[].preference.matchExpressions[].values[]"
)
# The sources of files in a volume: their field, the paths in it, and their name in warnings.
_FILE_SOURCES = (
    ("configMap", "items[].path", "ConfigMap {}"),
    ("secret", "items[].path", "Secret {}"),
    ("downwardAPI", "items[].path", "DownwardAPI"),
    ("serviceAccountToken", "path", "ServiceAccountToken"),
    ("clusterTrustBundle", "path", "ClusterTrustBundle {}"),
    ("podCertificate", "certificateChainPath", "PodCertificate chain"),
    ("podCertificate", "keyPath", "PodCertificate key"),
    ("podCertificate", "credentialBundlePath", "PodCertificate credential bundle"),
)


def pod_warnings(pod: PodTemplateRef, gates: FeatureGates) -> Warnings:
    """Yield the warnings of a pod whose spec has the right types."""
    spec, path = without_image_volumes(pod.spec, gates), pod.spec_path
    lists = ("initContainers", "containers")
    containers = [each for name in lists for each in indexed(spec.get(name), f"{path}.{name}")]
    if pod.metadata.get("annotations"):
        yield from _annotation_warnings(pod, containers, gates)
    for volume, field in indexed(spec.get("volumes"), f"{path}.volumes"):
        yield from _volume_warnings(volume, field, gates)
    yield from _duplicate_warnings(spec, path, containers, gates)
    yield from _port_warnings(containers, pod.is_pod and spec.get("hostNetwork") is True, gates)
    yield from size_warnings(spec.get("overhead"), f"{path}.overhead", gates, "memory", "ephemeral-storage")
    if "dnsConfig" in spec or "hostAliases" in spec:
        yield from address_warnings(gates, spec, path, "dnsConfig.nameservers[]", "hostAliases[].ip")
    if not pod.is_pod and int_or_default(spec.get("terminationGracePeriodSeconds")) < 0:
        message = "must be >= 0; negative values are invalid and will be treated as 1"
        yield f"{path}.terminationGracePeriodSeconds", message
    if "affinity" in spec and gates.has("values of preferred node affinity cause warnings"):
        for field, value in fields_at(spec, path, _PREFERRED_VALUES):
            yield from ((field, f"{value} is invalid, {error}") for error in label_value_errors(value, gates))


def _annotation_warnings(pod: PodTemplateRef, containers: Containers, gates: FeatureGates) -> Warnings:
    annotations, path = mapping(pod.metadata["annotations"]), f"{pod.path}.metadata.annotations".lstrip(".")
    owners = {SECCOMP_POD: pod.spec, **{SECCOMP_CONTAINER + text(each.get("name")): each for each, _path in containers}}
    unset = (key for key, owner in owners.items() if field_at(owner, "securityContext.seccompProfile") is None)
    for key, (minor, field) in {**_DEAD_ANNOTATIONS, **dict.fromkeys(unset, (27, "seccompProfile"))}.items():
        if key in annotations:
            yield f"{path}[{key}]", f'non-functional in v1.{minor}+; use the "{field}" field instead'
    inherited = field_at(pod.spec, "securityContext.appArmorProfile")
    if pod.is_pod:
        is_exempt = field_at(pod.spec, "os.name") == "windows"
    else:
        is_exempt = bool(inherited) and not gates.has("apparmor fields are not copied to annotations")
    if not gates.has("apparmor has fields") or is_exempt:
        return
    for container, _path in containers:
        key = APPARMOR + text(container.get("name"))
        has_field = field_at(container, "securityContext.appArmorProfile") is not None
        if key in annotations and not has_field and text(annotations[key]) != _as_annotation(mapping(inherited)):
            yield f"{path}[{key}]", 'deprecated since v1.30; use the "appArmorProfile" field instead'


def _as_annotation(profile: Object) -> Optional[str]:
    local = f"localhost/{profile.get('localhostProfile')}"
    forms = {"Localhost": local, "RuntimeDefault": "runtime/default", "Unconfined": "unconfined"}
    return forms.get(text(profile.get("type")))


def _volume_warnings(volume: Object, path: str, gates: FeatureGates) -> Warnings:
    yield from plugin_warnings(volume, path)
    yield from git_repo_warnings(volume, path, gates)
    for field, spec in fields_at(volume, path, "ephemeral.volumeClaimTemplate.spec"):
        yield from claim_spec_warnings(spec, field, gates)
    has_paths = any(name == "projected" or "items" in mapping(source) for name, source in volume.items())
    if not (has_paths and gates.has("paths in volumes cause warnings")):
        return
    subject = f"volume {go_quote(text(volume.get('name')))}"
    for (file, source), (other, _source) in _overlaps(_files(volume)):
        yield path, f"{subject} ({source}): overlapping paths: {go_quote(file)} with {go_quote(other)}"
    projections = [_stored_projection(each, gates) for each in field_at(volume, "projected.sources") or ()]
    if any(all(each.get(name) is None for name, _paths, _title in _FILE_SOURCES) for each in projections):
        yield path, f"{subject} (Projected) has no sources provided"
    for pair in _overlaps([file for each in projections for file in _files(each)]):
        files = " with ".join(f"{go_quote(file)} ({source})" for file, source in pair)
        yield path, f"{subject} (Projected): overlapping paths: {files}"


def _stored_projection(projection: object, gates: FeatureGates) -> Object:
    """The API server drops the sources whose feature gate is off before it looks for warnings."""
    needed = {name: GATED_BY.get(f"VolumeProjection.{name}") for name in mapping(projection)}
    return {name: mapping(projection)[name] for name, gate in needed.items() if not gate or gates.enabled(gate)}


def _files(owner: Object) -> list[tuple[str, str]]:
    """Return the path and the source of each file of a volume or projection."""
    files = []
    for field, pattern, title in _FILE_SOURCES:
        if source := mapping(owner.get(field)):
            name = go_quote(text(source.get("secretName") or source.get("name") or source.get("signerName")))
            paths = (text(file).rstrip("/") for _field, file in fields_at(source, "", pattern))
            files += [(file, title.format(name)) for file in paths if file]
    return files


def _overlaps(files: list[tuple[str, str]]) -> Iterator[tuple[tuple[str, str], tuple[str, str]]]:
    for index, file in enumerate(files):
        for other in files[:index]:
            if f"{file[0]}/".startswith(f"{other[0]}/") or other[0].startswith(f"{file[0]}/"):
                yield file, other


def _repeated(parent: Object, path: str, field: str, key: str) -> Iterator[tuple[Object, str, str]]:
    """Yield each item of a list whose key an earlier item has, with its path and that key."""
    seen = set()
    for index, item in enumerate(parent.get(field) or ()):
        name = (item or {}).get(key) or ""
        if name in seen:
            yield item or {}, f"{path}.{field}[{index}]", name
        seen.add(name)


def _duplicate_warnings(spec: Object, path: str, containers: Containers, gates: FeatureGates) -> Warnings:
    for items, key in (("hostAliases", "ip"), ("imagePullSecrets", "name")):
        for _item, field, name in _repeated(spec, path, items, key):
            yield f"{field}.{key}", f"duplicate {key} {go_quote(name)}"
    for secret, field in indexed(spec.get("imagePullSecrets"), f"{path}.imagePullSecrets"):
        if not secret.get("name"):
            yield f"{field}.name", 'invalid empty name ""'
    risk = ", which may be dropped when using apply" if gates.has("warnings about variables mention apply") else ""
    for container, container_path in containers:
        for variable, field, name in _repeated(container, container_path, "env", "name"):
            value, reference = text(variable.get("value")), f"$({name})"
            if value == reference or reference not in value:  # Otherwise it extends the previous value.
                yield field, f"hides previous definition of {go_quote(name)}{risk}"


def _port_warnings(containers: Containers, uses_host_ports: bool, gates: FeatureGates) -> Warnings:
    by_number: dict[tuple[int, str], list[tuple[str, str, int]]] = {}
    by_name: dict[str, str] = {}
    for port, path in (each for container, at in containers for each in indexed(container.get("ports"), f"{at}.ports")):
        name, address, protocol = text(port.get("name")), text(port.get("hostIP")), port.get("protocol") or "TCP"
        number = int_or_default(port.get("containerPort"))
        host_port = int_or_default(port.get("hostPort")) or (number if uses_host_ports else 0)
        if address and not host_port:
            struct = f"{{Name:{name} HostPort:0 ContainerPort:{number} Protocol:{protocol} HostIP:{address}}}"
            yield path, f"hostIP set without hostPort: {struct}"
        for other, other_address, other_port in by_number.setdefault((number, protocol), []):
            if (address, host_port) == (other_address, other_port):
                yield path, f"duplicate port definition with {other}"
            elif not host_port or not other_port:
                yield path, f"overlapping port definition with {other}"
            elif host_port == other_port and not (address and other_address):
                yield path, f"dangerously ambiguous port definition with {other}"
        by_number[number, protocol].append((path, address, host_port))
        if name and (first := by_name.setdefault(name, path)) != path and gates.has("port names cause warnings"):
            effect = f"services and probes that select ports by name will use {first}"
            yield path, f"duplicate port name {go_quote(name)} with {first}, {effect}"
