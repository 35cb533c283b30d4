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
from typing import Optional

from ..._base.host.timeouts import scaled, scaled_flags
from ..._certificates.expiry import CONTROL_PLANE, KUBELET_CLIENT, KUBELET_SERVING, KUBELET_SIGNED, parse_certificate
from ..._linux.host import CommandResult, Host
from ..._linux.host_facts import memory_bytes
from ..._linux.services import Service
from ..._net.host.https import HttpClient, tls_context
from .. import api_requests
from ..api_health import cluster_health
from ..health import YEAR, Certificate, ClusterHealth, Component, FileSystem, UnitHealth

ADMIN_CONF = "/etc/kubernetes/admin.conf"
KUBELET_CONF = "/etc/kubernetes/kubelet.conf"
KUBELET_CONFIG = "/var/lib/kubelet/config.yaml"
MANIFESTS = "/etc/kubernetes/manifests"
TIMER_SETTINGS = "/etc/quorum.kube/certificates.json"

UNITS = ("containerd", "etcd", "haproxy", "keepalived", "kubelet")
_COMPONENTS = (
    ("kube-apiserver", 6443, "/readyz"),
    ("kube-controller-manager", 10257, "/healthz"),
    ("kube-scheduler", 10259, "/healthz"),
)
_DIRECTORIES = ("/", "/etc", "/run", "/var/lib", "/var/lib/containerd", "/var/lib/etcd", "/var/lib/kubelet", "/var/log")
_CERTIFICATES = (
    "/etc/etcd/pki/*.crt",
    "/etc/kubernetes/*.conf",
    "/etc/kubernetes/etcd/*.crt",
    "/etc/kubernetes/pki/*.crt",
    "/etc/kubernetes/pki/etcd/*.crt",
    KUBELET_CLIENT,
)
_QUERIES = (
    ("nodes,pods,leases,services,deployments,daemonsets,configmaps,serviceaccounts", "--namespace=kube-system"),
    ("networkpolicies.networking.k8s.io,apiservices", "--all-namespaces"),
    ("events", "--all-namespaces", "--field-selector=reason=FailedCreatePodSandBox"),
)


def units(host: Host) -> Iterator[UnitHealth]:
    """Yield the units of the cluster's programs, and those named quorum-kube-*, if they exist and are not masked."""
    paths = (path for path in host.glob("/etc/systemd/system/quorum-kube-*") if not os.path.isdir(host.path(path)))
    for name in (*UNITS, *(os.path.basename(path).removesuffix(".service") for path in paths)):
        service = Service(host, name)
        unit = service.show()
        if unit.loaded:
            permanent = any("[Install]" in host.read(path) for path in unit.paths)
            suspended, edited = _is_suspended(host, unit.pid), tuple(service.edited_files())
            yield UnitHealth(name, unit.active, str(unit), unit.enabled, permanent, suspended, edited)


def _is_suspended(host: Host, pid: int) -> bool:
    children = host.read(f"/proc/{pid}/task/{pid}/children").split()  # They do the work of haproxy and keepalived.
    return any("\nState:\tT" in host.read(f"/proc/{process}/status") for process in (pid, *children))


def components(host: Host) -> Iterator[Component]:
    """Probe each control plane component that has a manifest. This works while the API is down."""
    for name, default_port, path in _COMPONENTS:
        if host.exists(f"{MANIFESTS}/{name}.yaml"):
            flags = manifest_flags(host, name)
            address = flags.get("advertise-address") or flags.get("bind-address", "localhost")
            yield Component(name, _probe_error(address, flags.get("secure-port", str(default_port)), path))


def manifest_flags(host: Host, component: str) -> dict[str, str]:
    """Return the flags of a static pod, without their dashes; none if it has no manifest."""
    return dict(re.findall(r"^ *- --([\w-]+)=(\S+)$", host.read(f"{MANIFESTS}/{component}.yaml"), re.MULTILINE))


def kubelet_setting(host: Host, key: str) -> str:
    """Return a top-level value of the kubelet's configuration, or the first entry of a list; "" if it is unset."""
    text = "\n".join(map(host.read, (KUBELET_CONFIG, *host.glob("/etc/quorum.kube/kubelet.conf.d/*.conf"))))
    values: list[str] = re.findall(rf"""^{key}:\s+(?:- )?["']?([\w.:-]+)""", text, re.MULTILINE)
    return values[-1] if values else ""


def has_signed_kubelet(host: Host) -> bool:
    """Return whether the kubelet requests its serving certificate from the cluster."""
    return kubelet_setting(host, "serverTLSBootstrap") == "true"


def _probe_error(address: str, port: str, path: str) -> str:
    try:
        status, body = HttpClient(address, int(port), tls_context()).request(path, timeout=5)
    except (OSError, ValueError) as error:
        return f"port {port}: {getattr(error, 'strerror', None) or error}"
    failed = ", ".join(re.findall(r"^\[-\](\S+)", body.decode(errors="replace"), re.MULTILINE))
    # A server that rejects anonymous requests reveals only that it runs.
    return "" if status in (200, 401, 403) else f"{path} returns {status}" + (f" for {failed}" if failed else "")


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


def memory_used_percent(host: Host) -> int:
    """Return the share of the memory that the kernel cannot reclaim."""
    meminfo = host.read("/proc/meminfo")
    available = memory_bytes(meminfo, "MemAvailable")
    return _used_percent(memory_bytes(meminfo) - available, available)


def _used_percent(used: int, available: int) -> int:
    return math.ceil(100 * used / (used + available)) if used > 0 else 0


def certificates(host: Host, validity_seconds: Optional[float] = None) -> Iterator[Certificate]:
    """Yield the certificates of Kubernetes and etcd. Skip files without one, such as the kubelet's kubeconfig.

    `validity_seconds` is that of the next control plane certificates; by default, of those that the timer issues.
    """
    with suppress(ValueError, LookupError, TypeError):
        validity_seconds = validity_seconds or json.loads(host.read(TIMER_SETTINGS))["validity_seconds"]
    serving = KUBELET_SIGNED if has_signed_kubelet(host) else KUBELET_SERVING
    for path in (path for pattern in (*_CERTIFICATES, serving) for path in host.glob(pattern)):
        if certificate := parse_certificate(path, host.read(path), host.clock.time()):
            validity = validity_seconds if validity_seconds and path in CONTROL_PLANE else YEAR
            yield certificate._replace(next_validity_seconds=validity)


def kubectl(host: Host, kubeconfig: str, *args: str, stdin: str = "") -> CommandResult:
    """Run kubectl for at most 20 seconds."""
    options = [f"--kubeconfig={kubeconfig}", "--cache-dir=/run/quorum-kube-kubectl", "--request-timeout=10s"]
    return host.run(["kubectl", *scaled_flags([*options, *args])], stdin=stdin, timeout=20)


def cluster(host: Host, is_managed: bool = False) -> Optional[ClusterHealth]:
    """Query the API with the admin kubeconfig of the host. Return None if it has none."""
    if not host.exists(ADMIN_CONF):
        return None
    now, objects = host.clock.time(), []
    for query in _QUERIES:
        result = kubectl(host, ADMIN_CONF, "get", *query, "--output=json")
        if result.rc:
            return ClusterHealth(error=result.error.splitlines()[-1])
        objects += json.loads(result.stdout)["items"]
    objects += _items(host, "/apis/certificates.k8s.io/v1/certificatesigningrequests", "CertificateSigningRequest")
    state = cluster_health(
        objects, now, _pending_pods(host) if any(item["kind"] == "Event" for item in objects) else ()
    )
    if not is_managed:
        return state
    return state._replace(denied=_denied(host, objects), admission_error=admission_error(host))


def _pending_pods(host: Host) -> list[api_requests.Object]:
    return _items(host, "/api/v1/pods?fieldSelector=status.phase%3DPending", "Pod")


def _items(host: Host, path: str, kind: str) -> list[api_requests.Object]:
    """Return nothing if the list is too long to read in time, because that must not hide all other results."""
    result = kubectl(host, ADMIN_CONF, "get", f"--raw={path}")
    return [] if result.rc else [{**item, "kind": kind} for item in json.loads(result.stdout)["items"]]


def _denied(host: Host, objects: Iterable[api_requests.Object]) -> tuple[str, ...]:
    reviews = api_requests.access_reviews(objects)
    create = ("create", "--filename=-", "--validate=false", "--output=jsonpath={.status.allowed} ")
    result = kubectl(host, ADMIN_CONF, *create, stdin=json.dumps(reviews))
    return () if result.rc else tuple(api_requests.denied(reviews, result.stdout.split()))


def admission_error(host: Host, namespace: str = "default") -> str:
    """Create a pod as a dry run, and return why the server cannot decide about it, or ""."""
    # The server gives up before kubectl does, and so can name a webhook that hangs.
    query = f"dryRun=All&timeout={scaled(15):.0f}s"
    create = ("create", "--request-timeout=0", f"--raw=/api/v1/namespaces/{namespace}/pods?{query}")
    result = kubectl(host, ADMIN_CONF, *create, "--filename=-", stdin=json.dumps(api_requests.DRY_RUN_POD))
    return api_requests.admission_failure(result.error)
