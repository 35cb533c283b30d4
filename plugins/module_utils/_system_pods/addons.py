# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare the objects of kube-proxy and CoreDNS with those that kubeadm would create.

A run restores what is missing, the permissions, and what clients need to reach them. Other edits stay, such as a stub
domain in the Corefile. An edit of a pod template stays as long as its pods start.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping
from typing import Any, NamedTuple, Optional

from .._base import unmanaged as parts
from .._kubeadm.config import server_of, with_server
from .dns import Object, is_managed_daemon_set

COREDNS, KUBE_PROXY = "coredns", "kube-proxy"
SECTIONS = {COREDNS: "dns", KUBE_PROXY: "proxy"}
"""The section of the ClusterConfiguration in which `disabled` turns an add-on off."""
_PARTS = {COREDNS: parts.COREDNS, KUBE_PROXY: parts.KUBE_PROXY}
MISSING = "is missing"
_WORKLOADS = ("DaemonSet", "Deployment")
_EXACT_FIELDS = ("affinity", "args", "command", "nodeSelector")  # The API server adds defaults to the others.

Objects = Mapping[tuple[str, str], Object]  # by kind and name


class Difference(NamedTuple):
    """`found` continues a sentence that starts with the object. `repaired` is None for an edit that stays."""

    kind: str
    name: str
    found: str
    repaired: Optional[Object] = None

    @property
    def place(self) -> str:
        return f"{self.kind} {self.name}"


def by_name(objects: Iterable[Object]) -> dict[tuple[str, str], Object]:
    """Return the objects by kind and name."""
    return {(item["kind"], item["metadata"]["name"]): item for item in objects}


def enabled_addons(cluster: Mapping[str, Any], unmanaged: Collection[str] = ()) -> list[str]:
    """Return the add-ons that a ClusterConfiguration does not turn off, and that are not among the unmanaged parts."""
    enabled = [name for name, section in SECTIONS.items() if not (cluster.get(section) or {}).get("disabled")]
    return [name for name in enabled if _PARTS[name] not in unmanaged]


def is_replaced(addon: str, live: Objects, has_built_in_network: bool) -> bool:
    """Return whether another program does the job of an add-on, although the configuration does not say so."""
    if addon == KUBE_PROXY:  # Cilium's guide deletes both, and `kubeadm upgrade` then skips the add-on, too.
        return not (has_built_in_network or ("DaemonSet", addon) in live or ("ConfigMap", addon) in live)
    if daemon_set := live.get(("DaemonSet", COREDNS)):
        return not is_managed_daemon_set(daemon_set)
    service = live.get(("Service", "kube-dns"))
    has_other_pods = service and service["spec"].get("selector") != {"k8s-app": "kube-dns"}
    return bool(has_other_pods or (service and ("Deployment", COREDNS) not in live))


def differences(rendered: Objects, live: Objects, is_broken: bool) -> Iterator[Difference]:
    """Yield the differences of one add-on. With `is_broken`, its pods cannot start."""
    # In the middle of an upgrade, kubeadm renders another version, which can need other permissions.
    is_same_version = all(_image(live.get(key, item)) == _image(item) for key, item in rendered.items())
    for (kind, name), wanted in rendered.items():
        current = live.get((kind, name))
        if current is None:
            metadata = {key: value for key, value in wanted["metadata"].items() if key != "resourceVersion"}
            yield Difference(kind, name, MISSING, {**wanted, "metadata": metadata})
        elif kind == "ConfigMap":
            yield from _config_map(wanted, current)
        elif kind == "Service":
            yield from _service(wanted, current)
        elif kind in _WORKLOADS:
            yield from _workload(wanted, current, is_broken)
        elif _permissions(wanted) != _permissions(current):
            yield Difference(kind, name, "has other permissions", wanted if is_same_version else None)


def _image(item: Object) -> str:
    return str(item["spec"]["template"]["spec"]["containers"][0]["image"]) if item["kind"] in _WORKLOADS else ""


def _permissions(item: Object) -> Any:
    subjects = {(entry["kind"], entry["name"], entry.get("namespace")) for entry in item.get("subjects") or ()}
    return item.get("rules"), item.get("roleRef"), subjects


def _config_map(wanted: Object, current: Object) -> Iterator[Difference]:
    """The step `kube-proxy` of the settings owns the fields of config.conf."""
    name, data = wanted["metadata"]["name"], current.get("data") or {}
    repairs = {key: text for key, text in wanted["data"].items() if not data.get(key, "").strip()}
    found = [f"lacks {key}" for key in repairs]
    kubeconfig, server = data.get("kubeconfig.conf", ""), server_of(wanted["data"].get("kubeconfig.conf", ""))
    if server_of(kubeconfig) not in ("", server):
        repairs["kubeconfig.conf"] = with_server(kubeconfig, server)
        found.append("has another API endpoint")
    if repairs:
        yield Difference("ConfigMap", name, " and ".join(found), {**current, "data": {**data, **repairs}})
    elif data.get("Corefile", "").split() != wanted["data"].get("Corefile", "").split():
        yield Difference("ConfigMap", name, "has another Corefile")


def _service(wanted: Object, current: Object) -> Iterator[Difference]:
    name, spec, ports = wanted["metadata"]["name"], current["spec"], wanted["spec"]["ports"]
    repairs = {} if spec.get("selector") == wanted["spec"]["selector"] else {"selector": wanted["spec"]["selector"]}
    if not _contains(spec.get("ports"), ports):
        taken = {port[key] for port in ports for key in ("name", "port")}
        own = [port for port in spec.get("ports", ()) if taken.isdisjoint((port.get("name"), port["port"]))]
        repairs["ports"] = ports + own
    if repairs:
        yield Difference("Service", name, _differs(repairs), {**current, "spec": {**spec, **repairs}})
    if spec.get("clusterIP") != wanted["spec"]["clusterIP"]:
        yield Difference("Service", name, _differs(["clusterIP"]))


def _workload(wanted: Object, current: Object, is_broken: bool) -> Iterator[Difference]:
    wanted_pod, pod = (dict(item["spec"]["template"]["spec"]) for item in (wanted, current))
    wanted_container, (container, *others) = wanted_pod.pop("containers")[0], pod.pop("containers")
    pod_fields, container_fields = _other_fields(wanted_pod, pod), _other_fields(wanted_container, container)
    if not (pod_fields or container_fields):
        return
    found, repaired = _differs([*pod_fields, *container_fields]), None
    if is_broken:
        spec = {**pod, **pod_fields, "containers": [{**container, **container_fields}, *others]}
        repaired = {**current, "spec": {**current["spec"], "template": {**current["spec"]["template"], "spec": spec}}}
        found += ", and its pods do not start"
    yield Difference(wanted["kind"], wanted["metadata"]["name"], found, repaired)


def _other_fields(wanted: Object, current: Object) -> dict[str, Any]:
    exact = {key: wanted.get(key) for key in _EXACT_FIELDS if wanted.get(key) != current.get(key)}
    return {**exact, **{key: value for key, value in wanted.items() if not _contains(current.get(key), value)}}


def _contains(current: Any, wanted: Any) -> bool:
    if isinstance(wanted, Mapping):
        return all(_contains((current or {}).get(key), value) for key, value in wanted.items())
    if isinstance(wanted, list):
        return all(any(_contains(entry, value) for entry in current or ()) for value in wanted)
    return bool(current == wanted or not (current or wanted))


def _differs(fields: Collection[str]) -> str:
    return f"differs in {', '.join(sorted(fields))}"


def cannot_start(pods: Collection[Object]) -> bool:
    """Return whether a DaemonSet has no pod, or one that keeps crashing or lacks its image."""
    for pod in pods:
        for container in pod["status"].get("containerStatuses", ()):
            reason = container["state"].get("waiting", {}).get("reason", "ContainerCreating")
            has_exited_again = "terminated" in container["state"] and container["restartCount"]
            if has_exited_again or reason not in ("ContainerCreating", "PodInitializing"):
                return True
    return not pods
