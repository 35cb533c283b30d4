# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the health of a host. A broken host is the normal case here, so no reader raises an error."""

from __future__ import annotations

import json
import math
import os
import re
from collections.abc import Iterable, Iterator
from contextlib import suppress
from typing import NamedTuple, Optional
from urllib.parse import quote

from ..._backup.volumes import bound_volumes, other_claims
from ..._base.api_json import parse_response
from ..._base.crash_log import report_failure
from ..._drain.admission import replacement_pod
from ..._drain.host.dry_run import admission_error, dry_run
from ..._kubeadm.host.kubectl import try_kubectl
from ..._kubeadm.host.listing import list_items
from ..._kubeadm.paths import ADMIN_CONF, CA_CERT
from ..._linux.host import Host
from ..._linux.host_facts import memory_bytes
from ..._linux.services import Service
from ..._verification import permissions
from ..._verification.host.read_only import review
from .. import system_policies, webhooks
from ..api_health import START_SECONDS, Object, cluster_health, is_node_returning, lacks_ca
from ..health import ClusterHealth, FileSystem, UnitHealth

UNITS = ("containerd", "etcd", "haproxy", "keepalived", "kubelet")
_DIRECTORIES = ("/", "/etc", "/run", "/var/lib", "/var/lib/containerd", "/var/lib/etcd", "/var/lib/kubelet", "/var/log")
_QUERIES = (
    ("nodes,pods,leases,services,deployments,daemonsets,configmaps,serviceaccounts", "--namespace=kube-system"),
    (
        "networkpolicies.networking.k8s.io,apiservices,mutatingwebhookconfigurations,validatingwebhookconfigurations",
        "--all-namespaces",
    ),
    ("events", "--all-namespaces", "--field-selector=reason=FailedCreatePodSandBox"),
)
_ENDPOINT_SLICES = "/apis/discovery.k8s.io/v1/endpointslices"
_NODE_LEASES = "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases"
_REPLICA_SETS = "/apis/apps/v1/namespaces/kube-system/replicasets?labelSelector=k8s-app%3Dkube-dns"
_DEFINITIONS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions?limit=200"  # Each can have a megabyte.


class _View(NamedTuple):
    time: float
    objects: list[Object]
    error: str = ""


def units(host: Host) -> Iterator[UnitHealth]:
    """Yield the units of the cluster's programs, and those named quorum-kube-*, if they exist and are not masked."""
    paths = (path for path in host.glob("/etc/systemd/system/quorum-kube-*") if not os.path.isdir(host.path(path)))
    for name in (*UNITS, *(os.path.basename(path).removesuffix(".service") for path in paths)):
        service = Service(host, name)
        unit = service.observe()
        if unit.loaded:
            permanent = any("[Install]" in host.read(path) for path in unit.paths)
            suspended, edited = _is_suspended(host, unit.pid), tuple(service.edited_files())
            log = service.exit_cause() if unit.crashing or (unit.exited and unit.active != "inactive") else ""
            yield UnitHealth(
                name,
                unit.active,
                str(unit),
                unit.enabled,
                permanent,
                suspended,
                edited,
                unit.crashing,
                log,
                unit.failure,
            )


def kubelet_log(host: Host) -> str:
    """Return why the kubelet has failed to report its Node in the last minute, or "". It tries every few seconds."""
    return report_failure(Service(host, "kubelet").journal(1000, "--since=-60s"))


def _is_suspended(host: Host, pid: int) -> bool:
    children = host.read(f"/proc/{pid}/task/{pid}/children").split()  # They do the work of haproxy and keepalived.
    return any("\nState:\tT" in host.read(f"/proc/{process}/status") for process in (pid, *children))


def file_systems(host: Host, more_directories: Iterable[str]) -> list[FileSystem]:
    """Return the file systems to which the cluster writes, without duplicates."""
    by_device: dict[int, FileSystem] = {}
    for path in (*_DIRECTORIES, *more_directories):
        with suppress(OSError):
            stats = os.statvfs(host.path(path))
            blocks = _used_percent(stats.f_blocks - stats.f_bfree, stats.f_bavail)
            inodes = _used_percent(stats.f_files - stats.f_ffree, stats.f_favail)
            file_system = FileSystem(path, blocks, inodes, bool(stats.f_flag & os.ST_RDONLY))
            by_device.setdefault(os.stat(host.path(path)).st_dev, file_system)
    return list(by_device.values())


def volatile_directories(host: Host, directories: Iterable[str]) -> list[str]:
    """Return the existing directories whose content the next boot loses."""
    mounts = [line.split() for line in host.read("/proc/mounts").splitlines()]
    types = {host.path(mount[1]).rstrip("/"): mount[2] for mount in mounts}
    volatile = []
    for directory in filter(host.exists, directories):
        path = f"{os.path.realpath(host.path(directory))}/"
        mount_point = max((point for point in types if path.startswith(f"{point}/")), key=len, default="")
        if types.get(mount_point) in ("ramfs", "tmpfs"):
            volatile.append(directory)
    return volatile


def memory_used_percent(host: Host) -> int:
    """Return the share of the memory that the kernel cannot reclaim."""
    meminfo = host.read("/proc/meminfo")
    available = memory_bytes(meminfo, "MemAvailable")
    return _used_percent(memory_bytes(meminfo) - available, available)


def _used_percent(used: int, available: int) -> int:
    return math.ceil(100 * used / (used + available)) if used > 0 else 0


def cluster(host: Host, is_managed: bool = False) -> Optional[ClusterHealth]:
    """Query the API with the admin kubeconfig of the host. Return None if it has none.

    A node that returns from an outage gets START_SECONDS to report itself and its pods.
    """
    if not host.exists(ADMIN_CONF):
        return None

    def is_settled(view: _View) -> bool:
        return not is_node_returning(view.objects, lambda: _items(host, _NODE_LEASES, "Lease"), view.time)

    now, objects, error = host.poll(lambda: _query(host), is_settled, START_SECONDS, interval=5)
    if error:
        return ClusterHealth(error=error)
    objects += _items(host, "/apis/certificates.k8s.io/v1/certificatesigningrequests", "CertificateSigningRequest")
    state = cluster_health(
        objects, now, _pending_pods(host) if any(item["kind"] == "Event" for item in objects) else ()
    )
    if not is_managed:
        return state
    reviews = permissions.access_reviews(objects)
    allowed = _review(host, reviews)
    objects += _items(host, _DEFINITIONS, "CustomResourceDefinition")
    objects += _items(host, _REPLICA_SETS, "ReplicaSet")
    volumes = _items(host, "/api/v1/persistentvolumes", "PersistentVolume")
    failure = admission_error(host)
    return state._replace(
        denied=tuple(permissions.denied(reviews, allowed)),
        granted=tuple(permissions.granted(reviews, allowed)),
        volumes=tuple(bound_volumes(volumes)),
        other_claims=tuple(other_claims(volumes)),
        admission_error=failure,
        denied_pods=() if failure else _denied_pods(host, objects),  # Each dry run would wait for the same webhook.
        failed_webhooks=_failed_webhooks(host, list(webhooks.required_webhooks(objects, now))),
        pods_lack_ca=lacks_ca(objects, host.read(CA_CERT)),
    )


def _query(host: Host) -> _View:
    def run(*args: str) -> str:
        result = try_kubectl(host, ADMIN_CONF, *args)
        if result.rc:
            raise ConnectionError(result.error)
        return result.stdout

    now = host.clock.time()
    try:
        return _View(now, [item for query in _QUERIES for item in list_items(run, *query)])
    except ConnectionError as error:
        return _View(now, [], str(error).splitlines()[-1])


def _pending_pods(host: Host) -> list[Object]:
    return _items(host, "/api/v1/pods?fieldSelector=status.phase%3DPending", "Pod")


def _items(host: Host, path: str, kind: str) -> list[Object]:
    """Return nothing if the list is too long to read in time, because that must not hide all other results."""
    result = try_kubectl(host, ADMIN_CONF, "get", f"--raw={path}")
    return [] if result.rc else [{**item, "kind": kind} for item in parse_response(result.stdout)["items"]]


def _review(host: Host, reviews: Object) -> list[str]:
    try:
        return review(host, reviews)
    except OSError:
        return []


def _denied_pods(host: Host, objects: list[Object]) -> tuple[tuple[str, ...], ...]:
    """A denial must last some seconds, because an API server that starts has not yet filled its caches."""

    def attempt() -> dict[str, str]:
        reasons = {}
        for program, controller in system_policies.controllers(objects):
            pod = replacement_pod({"apiVersion": "apps/v1", **controller}, controller["spec"]["template"], controller)
            if reason := system_policies.denial(dry_run(host, "kube-system", pod, controller["kind"])):
                reasons[program] = reason
        return reasons

    return tuple(sorted(host.poll(attempt, lambda reasons: not reasons, 4, interval=2).items()))


def _failed_webhooks(host: Host, required: list[webhooks.Webhook]) -> tuple[str, ...]:
    """The endpoints show a dead webhook of any kind. A dry run also shows a wrong URL, port or certificate."""
    errors = dict(_service_errors(host, {hook.service for hook in required if hook.service}))
    failed = {hook.owner: errors[hook.service] for hook in required if hook.service and hook.service in errors}
    if others := {hook.name: hook.owner for hook in required if hook.name and hook.owner not in failed}:
        create = ("create", "--filename=-", "--validate=false", "--dry-run=server")
        result = try_kubectl(host, ADMIN_CONF, *create, stdin=json.dumps(webhooks.common_objects()))
        for name, error in re.findall(r'failed calling webhook "([^"]+)": (.*)', result.stderr):
            if name in others:
                failed[others[name]] = error
    return tuple(f"{owner}: {error}" for owner, error in sorted(failed.items()))


def _service_errors(host: Host, services: set[tuple[str, str]]) -> Iterator[tuple[tuple[str, str], str]]:
    if not services:
        return
    selector = quote(f"{webhooks.SERVICE_LABEL} in ({','.join(sorted({name for _namespace, name in services}))})")
    slices = try_kubectl(host, ADMIN_CONF, "get", f"--raw={_ENDPOINT_SLICES}?labelSelector={selector}")
    if slices.rc:
        return
    for service in sorted(services - webhooks.ready_services(json.loads(slices.stdout)["items"])):
        result = try_kubectl(host, ADMIN_CONF, "get", f"--raw=/api/v1/namespaces/{'/services/'.join(service)}")
        if "(NotFound)" in result.stderr:
            yield service, f"the Service {'/'.join(service)} does not exist"
        elif not result.rc and json.loads(result.stdout).get("spec", {}).get("type") != "ExternalName":
            yield service, f"the Service {'/'.join(service)} has no ready endpoint"
