# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the health of a host. A broken host is the normal case here, so no reader raises an error."""

from __future__ import annotations

import json
import math
import os
from collections.abc import Iterable, Iterator
from contextlib import suppress
from typing import NamedTuple, Optional

from ..._kubeadm.host.kubectl import try_kubectl
from ..._kubeadm.paths import ADMIN_CONF
from ..._linux.host import Host
from ..._linux.host_facts import memory_bytes
from ..._linux.services import Service
from ..._nodes.host.admission import admission_error
from .. import api_requests
from ..api_health import START_SECONDS, cluster_health, is_node_returning
from ..health import ClusterHealth, FileSystem, UnitHealth

UNITS = ("containerd", "etcd", "haproxy", "keepalived", "kubelet")
_DIRECTORIES = ("/", "/etc", "/run", "/var/lib", "/var/lib/containerd", "/var/lib/etcd", "/var/lib/kubelet", "/var/log")
_QUERIES = (
    ("nodes,pods,leases,services,deployments,daemonsets,configmaps,serviceaccounts", "--namespace=kube-system"),
    ("networkpolicies.networking.k8s.io,apiservices", "--all-namespaces"),
    ("events", "--all-namespaces", "--field-selector=reason=FailedCreatePodSandBox"),
)
_NODE_LEASES = "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases"


class _View(NamedTuple):
    time: float
    objects: list[api_requests.Object]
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
                name, unit.active, str(unit), unit.enabled, permanent, suspended, edited, unit.crashing, log
            )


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
    return state._replace(denied=_denied(host, objects), admission_error=admission_error(host))


def _query(host: Host) -> _View:
    now, objects = host.clock.time(), []
    for query in _QUERIES:
        result = try_kubectl(host, ADMIN_CONF, "get", *query, "--output=json")
        if result.rc:
            return _View(now, [], result.error.splitlines()[-1])
        objects += json.loads(result.stdout)["items"]
    return _View(now, objects)


def _pending_pods(host: Host) -> list[api_requests.Object]:
    return _items(host, "/api/v1/pods?fieldSelector=status.phase%3DPending", "Pod")


def _items(host: Host, path: str, kind: str) -> list[api_requests.Object]:
    """Return nothing if the list is too long to read in time, because that must not hide all other results."""
    result = try_kubectl(host, ADMIN_CONF, "get", f"--raw={path}")
    return [] if result.rc else [{**item, "kind": kind} for item in json.loads(result.stdout)["items"]]


def _denied(host: Host, objects: Iterable[api_requests.Object]) -> tuple[str, ...]:
    reviews = api_requests.access_reviews(objects)
    create = ("create", "--filename=-", "--validate=false", "--output=jsonpath={.status.allowed} ")
    result = try_kubectl(host, ADMIN_CONF, *create, stdin=json.dumps(reviews))
    return () if result.rc else tuple(api_requests.denied(reviews, result.stdout.split()))
