# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Renew the certificates of a node, for the playbook and the timer alike. The node's state decides what is left to do.

kube-controller-manager and kube-scheduler restart, because they read their kubeconfig once. The others reload
their files (Kubernetes 1.33 to 1.37): the API server and the kubelet in k8s.io/apiserver dynamiccertificates and
client-go transport/cert_rotation.go, etcd and its clients at each handshake.
"""

from __future__ import annotations

import os
import re
import ssl
from collections.abc import Iterator
from contextlib import suppress
from typing import NamedTuple

from ..._base.errors import InputError, Problem
from ..._data_dir.host.state import unmounted
from ..._kubeadm.host import control_plane
from ..._kubeadm.host.cluster_state import read_record
from ..._kubeadm.host.components import has_signed_kubelet
from ..._kubeadm.host.kubectl import local_api_server
from ..._kubeadm.paths import API_MANIFEST, KUBELET_CLIENT, KUBELET_CONF, KUBERNETES_DIR, MANIFESTS, PKI
from ..._kubeadm.static_pods import manifest_tag
from ..._kubeadm.versions import is_before
from ..._linux.host import Host
from ..._linux.services import Service
from ..._net.host.https import HttpClient, tls_context
from ..certificate import YEAR, Certificate
from ..expiry import (
    API_SERVER,
    CONTROL_PLANE,
    ETCD_CLIENT,
    KUBELET_PORT,
    KUBELET_SERVING,
    describe,
    is_due,
    parse_certificate,
)
from ..renewal import Settings
from . import files as certificate_files
from .reader import certificates

_KUBECONFIGS = {
    "kube-controller-manager": f"{KUBERNETES_DIR}/controller-manager.conf",
    "kube-scheduler": f"{KUBERNETES_DIR}/scheduler.conf",
}
_KUBELET_SETTINGS = (
    *("/var/lib/kubelet/config.yaml", "/var/lib/kubelet/kubeadm-flags.env"),
    *("/etc/default/kubelet", "/etc/sysconfig/kubelet"),
)
_PROBE_SECONDS = 10  # After a kubelet restarts, its pods can be unready until their next probe.
# The API server's in-memory loopback certificate lasts 3 years (serving_with_loopback.go, 1.33 to 1.37).
# Older ones can have only 1 year (kubernetes/kubernetes#130047), so it expires together with those of a new cluster.
_MAX_API_SERVER_AGE, _MAX_OLD_API_SERVER_AGE = 2 * YEAR, 2 * YEAR / 3


class Renewal(NamedTuple):
    """What a node needs: the files that are `due`, and the components that still run with a previous certificate."""

    due: tuple[str, ...] = ()
    restart: tuple[str, ...] = ()
    expired: bool = False
    problems: tuple[Problem, ...] = ()


def inspect(host: Host, settings: Settings) -> Renewal:
    """Return what the node needs; nothing unless the collection has made the host a node."""
    if not (read_record(host) or {}).get("done"):
        return Renewal()
    return needs(host, settings)


def needs(host: Host, settings: Settings) -> Renewal:
    """Return what the node needs, whoever has set it up."""
    found = {entry.path: entry for entry in certificates(host, settings.validity_seconds)}
    is_control_plane = local_api_server(host) is not None
    paths = [*(certificate_files.control_plane_paths(host) if is_control_plane else ()), KUBELET_CLIENT]
    paths += [KUBELET_SERVING] if _is_self_signed(host) else []
    managed = [found[path] for path in paths if path in found]
    due = [entry.path for entry in managed if settings.selects(entry) or certificate_files.lacks_key(host, entry.path)]
    if KUBELET_CLIENT not in found and KUBELET_CLIENT in host.read(KUBELET_CONF):
        due.append(KUBELET_CLIENT)
    if KUBELET_CONF in found and is_due(found[KUBELET_CONF], settings.before_days):
        managed.append(found[KUBELET_CONF])
        due = list(dict.fromkeys([*due, KUBELET_CLIENT, KUBELET_CONF]))
    restart = list(_outdated_components(host)) if is_control_plane else []
    if KUBELET_SERVING not in due and _kubelet_is_outdated(host, settings):
        restart.append("kubelet")
    return Renewal(
        due=tuple(due),
        restart=tuple(restart),
        expired=any(not entry.valid for entry in managed if entry.path != KUBELET_SERVING),
        problems=tuple(_ca_problems(host, found)) if is_control_plane and due else (),
    )


def _is_self_signed(host: Host) -> bool:
    has_own_file = any(re.search("tlsCertFile|--tls-cert-file", host.read(path)) for path in _KUBELET_SETTINGS)
    return host.exists(KUBELET_SERVING) and not has_own_file and not has_signed_kubelet(host)


def _ca_problems(host: Host, found: dict[str, Certificate]) -> Iterator[Problem]:
    for path in certificate_files.ca_paths(host):
        expected = "a CA that can sign; copy the file from a backup (docs/backup.md), or from a node that has it intact"
        if path not in found:
            yield Problem(path, "missing or damaged", expected)
        elif certificate_files.lacks_key(host, path):
            yield Problem(certificate_files.key_path(path), f"missing, damaged or not the key of {path}", expected)
        elif not found[path].valid:
            yield Problem(path, describe(found[path]), "a valid CA; check the clock, and see docs/certificates.md")
    is_external = ETCD_CLIENT in found and ETCD_CLIENT not in certificate_files.control_plane_paths(host)
    if is_external and not found[ETCD_CLIENT].valid:
        yield Problem(ETCD_CLIENT, describe(found[ETCD_CLIENT]), "a valid one from the CA of the external etcd")


def _outdated_components(host: Host) -> Iterator[str]:
    is_old = is_before(manifest_tag(host.read(API_MANIFEST)), (1, 33))
    if _process_age(host, "kube-apiserver") > (_MAX_OLD_API_SERVER_AGE if is_old else _MAX_API_SERVER_AGE):
        yield "kube-apiserver"
    for name, path in _KUBECONFIGS.items():
        age = _process_age(host, name)
        if host.exists(path) and 0 <= host.clock.time() - os.stat(host.path(path)).st_mtime < age:
            yield name


def _kubelet_is_outdated(host: Host, settings: Settings) -> bool:
    """Return whether the kubelet serves a previous certificate that is due. Any other is not worth a restart.

    Before 1.36, a reload does not affect clients that connect to an IP address (kubernetes/kubernetes#133654).
    """
    pem = _served(settings.address, KUBELET_PORT) if _is_self_signed(host) else ""
    served = parse_certificate(KUBELET_SERVING, pem, host.clock.time())
    return served is not None and pem not in host.read(KUBELET_SERVING) and is_due(served, settings.before_days)


def _process_age(host: Host, name: str) -> float:
    """Return the seconds since a component has started, or 0 if it does not run (proc_pid_stat(5), field 22)."""
    for pid in control_plane.component_processes(host, name):
        with suppress(IndexError):
            ticks = int(host.read(f"/proc/{pid}/stat").rpartition(")")[2].split()[19])
            return float(host.read("/proc/uptime").split()[0]) - ticks / os.sysconf("SC_CLK_TCK")
    return 0


def issue(host: Host, settings: Settings, renewal: Renewal, kubelet_pem: str = "") -> None:
    """Replace the files that are due. A worker node cannot sign, so it needs `kubelet_pem` for KUBELET_CLIENT."""
    if renewal.problems:
        raise InputError(renewal.problems)
    # The kubelet's certificate only seems to be lost, and a new key would stay on the system disk.
    if paths := unmounted(host):
        raise InputError([Problem("kube_data_dir", f"no mount at {', '.join(paths)}", "its disk; mount it first")])
    if set(renewal.due) & set(CONTROL_PLANE):
        certificate_files.renew_control_plane(host, settings)
    if KUBELET_SERVING in renewal.due:
        certificate_files.renew_kubelet_serving(host, settings)
    if KUBELET_CLIENT in renewal.due:
        pem = kubelet_pem or certificate_files.sign_kubelet_client(host, settings)
        certificate_files.install_kubelet_client(host, pem)
    # After an expiry, this also ends the back-off of the static pods that have crashed.
    if KUBELET_CLIENT in renewal.due or renewal.expired or not Service(host, "kubelet").show().healthy:
        host.run(["systemctl", "restart", "kubelet"], check=True)


def activate(host: Host, settings: Settings, renewal: Renewal) -> None:
    """Wait until each component is healthy and uses the files on disk. Raise InputError with the one that does not."""
    started = host.clock.time()
    if api_server := local_api_server(host):
        for name in ("kube-apiserver", *_KUBECONFIGS):
            control_plane.end_back_off(host, name, set())
            control_plane.wait_for_component(host, name, set())
        for name in _outdated_components(host):
            control_plane.restart_component(host, name)
        _wait_until_served(host, "kube-apiserver", API_SERVER, *api_server)
        if host.exists(f"{MANIFESTS}/etcd.yaml"):
            _wait_until_served(host, "etcd", f"{PKI}/etcd/server.crt", api_server[0], 2379)
    if host.poll(lambda: _kubelet_is_outdated(host, settings), lambda outdated: not outdated, 3, interval=0.5):
        host.run(["systemctl", "restart", "kubelet"], check=True)
        _wait_until_served(host, "kubelet", KUBELET_SERVING, settings.address, KUBELET_PORT)
        host.clock.sleep(_PROBE_SECONDS)
    if KUBELET_CLIENT in renewal.due and host.which("kubectl"):  # A worker node of another tool can lack it.
        control_plane.wait_for_heartbeat(host, settings.node_name, started, "a heartbeat with its new certificate")


def _wait_until_served(host: Host, name: str, path: str, address: str, port: int) -> None:
    def error() -> str:
        pem = _served(address, port)
        return "" if pem and pem in host.read(path) else f"port {port} serves {'another' if pem else 'no'} certificate"

    control_plane.wait_for(host, name, path, error)


def _served(address: str, port: int) -> str:
    """Return the certificate of a server in PEM, or "" if it does not respond."""
    try:
        return ssl.DER_cert_to_PEM_cert(HttpClient(address, port, tls_context()).certificate(timeout=3))
    except OSError:
        return ""
