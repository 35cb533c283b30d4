# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The checks of the Pod Security Standards (k8s.io/pod-security-admission 0.37, `policy/check_*.go`)."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from typing import Any, Callable, NamedTuple

from ...api.objects import Object, field_at, items, mapping, text
from ...api.sysctls import SAFE_SINCE
from ..field import go_quote
from ..pod.annotations import APPARMOR, SECCOMP_CONTAINER, SECCOMP_POD
from ..pod.probes import HANDLERS
from ..schema.check import fields_of

_CAPABILITIES = frozenset(["AUDIT_WRITE", "CHOWN", "DAC_OVERRIDE", "FOWNER", "FSETID", "KILL", "MKNOD"]).union(
    ["NET_BIND_SERVICE", "SETFCAP", "SETGID", "SETPCAP", "SETUID", "SYS_CHROOT"]
)
_VOLUMES = frozenset(
    [
        "configMap",
        "csi",
        "downwardAPI",
        "emptyDir",
        "ephemeral",
        "image",
        "persistentVolumeClaim",
        "projected",
        "secret",
    ]
)
_PROFILES = ("RuntimeDefault", "Localhost")
# Allowed values, with the first policy version that allows them.
_SELINUX_TYPES = {"": 0, "container_t": 0, "container_init_t": 0, "container_kvm_t": 0, "container_engine_t": 31}

Violations = Iterator[tuple[str, str]]  # reason and detail


class Pod(NamedTuple):
    """A pod with the right types, as admission sees it. `minor` is the version of the policy."""

    annotations: Object
    spec: Object
    containers: list[Object]
    minor: int
    has_apparmor_fields: bool

    def setters(self, path: str, is_bad: Callable[[Any], object], pod_level: bool = True) -> tuple[str, list[Any]]:
        """Return who has a bad value in its security context, such as `pod and container "a"`, and those values."""
        path = f"securityContext.{path}"
        own = [field_at(self.spec, path)] if pod_level and is_bad(field_at(self.spec, path)) else []
        bad = [each for each in self.containers if is_bad(field_at(each, path))]
        names = ["pod"] * len(own) + ([_named("container", _names(bad))] if bad else [])
        return " and ".join(names), own + [field_at(each, path) for each in bad]

    def without(self, path: str) -> str:
        """Return the containers that neither set nor inherit a field of the security context."""
        is_inherited = field_at(self.spec, f"securityContext.{path}") is not None
        return self.setters(path, lambda value: value is None and not is_inherited, pod_level=False)[0]

    def allows(self, versions: dict[str, int], value: Any) -> bool:
        return versions.get(text(value), self.minor + 1) <= self.minor


def violations(pod: Pod, restricted: bool) -> list[tuple[str, str]]:
    """Return reason and detail of each failed check of the level baseline or restricted, in upstream's order."""

    def restricted_since(minor: int) -> bool:
        return restricted and pod.minor >= minor

    is_linux = pod.minor < 25 or field_at(pod.spec, "os.name") != "windows"
    has_host_users = pod.minor < 35 or pod.spec.get("hostUsers") is not False
    checks = (
        (_apparmor, True),
        (_baseline_capabilities, not restricted_since(22)),
        (_host_namespaces, True),
        (_host_paths, not restricted),
        (_host_ports, True),
        (_probe_hosts, pod.minor >= 34),
        (_privileged, True),
        (_proc_mount, not restricted_since(35) and has_host_users),
        (_selinux, True),
        (_seccomp_annotations, pod.minor < 19),
        (_baseline_seccomp, pod.minor >= 19 and not restricted),
        (_sysctls, True),
        (_host_process, True),
        (_privilege_escalation, restricted_since(8) and is_linux),
        (_restricted_capabilities, restricted_since(22) and is_linux),
        (_cgroup_options, restricted),
        (_proc_mount, restricted_since(35)),
        (_volume_types, restricted),
        (_run_as_non_root, restricted and has_host_users),
        (_run_as_user, restricted_since(23) and has_host_users),
        (_restricted_seccomp, restricted_since(19) and is_linux),
    )
    return [violation for check, applies in checks if applies for violation in check(pod)]


def _apparmor(pod: Pod) -> Violations:
    setters, types = pod.setters("appArmorProfile.type", lambda type_: type_ and type_ not in _PROFILES)
    keys = (key for key, value in pod.annotations.items() if key.startswith(APPARMOR) and value)
    annotations = _unconfined(pod, set(keys), "runtime/default")
    if values := sorted(set(types)) + annotations:
        setters = " and ".join(filter(None, [setters, _plural("annotation", annotations) if annotations else ""]))
        detail = f"{setters} must not set AppArmor profile type to {_quoted(values)}"
        yield _plural("forbidden AppArmor profile", values), detail if pod.has_apparmor_fields else ", ".join(values)


def _unconfined(pod: Pod, keys: set[str], *defaults: str) -> list[str]:
    profiles = ((key, text(value)) for key, value in pod.annotations.items() if key in keys)
    return sorted(
        f"{key}={go_quote(name)}"
        for key, name in profiles
        if name not in defaults and not name.startswith("localhost/")
    )


def _added_capabilities(pod: Pod, allowed: frozenset[str]) -> str:
    setters, lists = pod.setters("capabilities.add", lambda added: set(items(added)) - allowed, pod_level=False)
    names = sorted({text(name) for added in lists for name in added} - allowed)
    return f"{setters} must not include {_quoted(names)} in securityContext.capabilities.add" if setters else ""


def _baseline_capabilities(pod: Pod) -> Violations:
    if detail := _added_capabilities(pod, _CAPABILITIES):
        yield "non-default capabilities", detail


def _restricted_capabilities(pod: Pod) -> Violations:
    setters = pod.setters("capabilities.drop", lambda dropped: "ALL" not in items(dropped), pod_level=False)[0]
    kept = f'{setters} must set securityContext.capabilities.drop=["ALL"]' if setters else ""
    if detail := "; ".join(filter(None, [kept, _added_capabilities(pod, frozenset(["NET_BIND_SERVICE"]))])):
        yield "unrestricted capabilities", detail


def _cgroup_options(pod: Pod) -> Violations:
    field = "cgroupOptions.mountMode"
    setters, modes = pod.setters(field, lambda mode: mode not in (None, "ReadOnly"), pod_level=False)
    if setters:
        yield "cgroupOptions", f"{setters} must not set securityContext.{field} to {_quoted(sorted(set(modes)))}"


def _host_namespaces(pod: Pod) -> Violations:
    fields = [f"{name}=true" for name in ("hostNetwork", "hostPID", "hostIPC") if pod.spec.get(name)]
    if users := [each for each in pod.containers if each.get("hostCgroupNamespace")]:
        fields.append(f"{_named('container', _names(users))} must not set hostCgroupNamespace=true")
    if fields:
        yield "host namespaces", ", ".join(fields)


def _host_paths(pod: Pod) -> Violations:
    if volumes := [each for each in items(pod.spec.get("volumes")) if field_at(each, "hostPath") is not None]:
        yield "hostPath volumes", _named("volume", _names(volumes))


def _host_ports(pod: Pod) -> Violations:
    def ports(container: Object) -> list[str]:
        return [str(int(port)) for each in items(container.get("ports")) if (port := field_at(each, "hostPort"))]

    if users := list(filter(ports, pod.containers)):
        numbers = sorted({port for each in users for port in ports(each)})
        yield "hostPort", f"{_use('container', _names(users))} {_plural('hostPort', numbers)} {', '.join(numbers)}"


def _probe_hosts(pod: Pod) -> Violations:
    paths = [f"{handler}.{action}.host" for handler in HANDLERS for action in ("httpGet", "tcpSocket")]
    uses = [
        (text(each.get("name")), host) for each in pod.containers for path in paths if (host := field_at(each, path))
    ]
    if uses:
        users, hosts = (sorted(set(column)) for column in zip(*uses))
        yield "probe or lifecycle host", f"{_use('container', users)} {_named('probe or lifecycle host', hosts)}"


def _privileged(pod: Pod) -> Violations:
    if setters := pod.setters("privileged", bool, pod_level=False)[0]:
        yield "privileged", f"{setters} must not set securityContext.privileged=true"


def _proc_mount(pod: Pod) -> Violations:
    setters, types = pod.setters("procMount", lambda type_: type_ not in (None, "Default"), pod_level=False)
    if setters:
        yield "procMount", f"{setters} must not set securityContext.procMount to {_quoted(sorted(set(types)))}"


def _selinux(pod: Pod) -> Violations:
    def is_bad(options: Any) -> object:
        return options and (options.get("user") or options.get("role") or not has_allowed_type(options))

    def has_allowed_type(options: Object) -> bool:
        return pod.allows(_SELINUX_TYPES, options.get("type"))

    setters, values = pod.setters("seLinuxOptions", is_bad)
    if setters:
        types = sorted({each["type"] for each in values if not has_allowed_type(each)})
        details = [_named("type", types)] if types else []
        details += [f"{name} may not be set" for name in ("user", "role") if any(each.get(name) for each in values)]
        yield "seLinuxOptions", f"{setters} set forbidden securityContext.seLinuxOptions: {'; '.join(details)}"


def _seccomp_annotations(pod: Pod) -> Violations:
    keys = {SECCOMP_POD, *(SECCOMP_CONTAINER + name for name in _names(pod.containers))}
    if annotations := _unconfined(pod, keys, "runtime/default", "docker/default"):
        yield "seccompProfile", f"forbidden {_plural('annotation', annotations)} {', '.join(annotations)}"


def _baseline_seccomp(pod: Pod) -> Violations:
    setters, types = pod.setters("seccompProfile.type", lambda type_: type_ and type_ not in _PROFILES)
    if setters:
        detail = f"{setters} must not set securityContext.seccompProfile.type to {_quoted(sorted(set(types)))}"
        yield "seccompProfile", detail


def _restricted_seccomp(pod: Pod) -> Violations:
    if explicit := list(_baseline_seccomp(pod)):
        yield from explicit
    elif containers := pod.without("seccompProfile"):
        detail = f'pod or {containers} must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost"'
        yield "seccompProfile", detail


def _sysctls(pod: Pod) -> Violations:
    names = _names(items(field_at(pod.spec, "securityContext.sysctls")))
    if forbidden := [name for name in names if not pod.allows(SAFE_SINCE, name)]:
        yield "forbidden sysctls", ", ".join(forbidden)


def _host_process(pod: Pod) -> Violations:
    if setters := pod.setters("windowsOptions.hostProcess", bool)[0]:
        yield "hostProcess", f"{setters} must not set securityContext.windowsOptions.hostProcess=true"


def _privilege_escalation(pod: Pod) -> Violations:
    if setters := pod.setters("allowPrivilegeEscalation", lambda value: value is not False, pod_level=False)[0]:
        yield "allowPrivilegeEscalation != false", f"{setters} must set securityContext.allowPrivilegeEscalation=false"


def _volume_types(pod: Pod) -> Violations:
    def forbidden(volume: Any) -> set[str]:
        fields = {name for name, value in mapping(volume).items() if value is not None}
        return fields.intersection(fields_of("Volume")) - _VOLUMES - {"name"}

    if volumes := list(filter(forbidden, items(pod.spec.get("volumes")))):
        types = sorted({name for each in volumes for name in forbidden(each)})
        yield "restricted volume types", f"{_use('volume', _names(volumes))} {_named('restricted volume type', types)}"


def _run_as_non_root(pod: Pod) -> Violations:
    if setters := pod.setters("runAsNonRoot", lambda value: value is False)[0]:
        yield "runAsNonRoot != true", f"{setters} must not set securityContext.runAsNonRoot=false"
    elif containers := pod.without("runAsNonRoot"):
        yield "runAsNonRoot != true", f"pod or {containers} must set securityContext.runAsNonRoot=true"


def _run_as_user(pod: Pod) -> Violations:
    if setters := pod.setters("runAsUser", lambda user: user == 0)[0]:
        yield "runAsUser=0", f"{setters} must not set runAsUser=0"


def _names(values: Collection[Any]) -> list[str]:
    return [text(field_at(each, "name")) for each in values]


def _plural(noun: str, values: Collection[str]) -> str:
    return noun if len(values) == 1 else f"{noun}s"


def _quoted(values: Collection[str]) -> str:
    return ", ".join(f'"{value}"' for value in values)


def _named(noun: str, names: Collection[str]) -> str:
    return f"{_plural(noun, names)} {_quoted(names)}"


def _use(noun: str, names: Collection[str]) -> str:
    return f"{_named(noun, names)} {'uses' if len(names) == 1 else 'use'}"
