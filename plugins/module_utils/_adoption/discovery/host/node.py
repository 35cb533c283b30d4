# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read how another tool has set up a node. This needs no API."""

from __future__ import annotations

import os
import re
from collections.abc import Iterator
from typing import Any

from ...._base.x509 import alternative_names, client_certificate, common_name
from ...._certificates.certificate import DAY
from ...._certificates.expiry import API_SERVER, CONTROL_PLANE, describe
from ...._certificates.host.reader import certificates
from ...._container_runtime.host.runtime import read_version
from ...._endpoint_change.host.usage import read_usage
from ...._etcd.host.backup import unmanaged_units
from ...._identity.host.identity import IDENTITY, read_mapping
from ...._kubeadm.host.cluster_state import RECORD, SHARED_CERTS, ca_cert_hash, kubeadm_files
from ...._kubeadm.host.components import components, manifest_flags
from ...._kubeadm.host.kubectl import local_api_server
from ...._kubeadm.host.node_ip import virtual_addresses
from ...._kubeadm.paths import (
    CA_CERT,
    KUBELET_CLIENT,
    KUBELET_CONF,
    KUBELET_CONFIG,
    PKI,
    STACKED_ETCD_MANIFEST,
    manifest_path,
)
from ...._kubeadm.registration import joined_values
from ...._kubeadm.static_pods import COMPONENTS, manifest_tag
from ...._linux.host import Host
from ...._linux.info import interfaces
from ...._linux.processes import find_host_processes, find_processes
from ...._linux.unit_files import long_flags, unit_files
from ...._net.families import canonical_subnets
from ...._net.node_addresses import usable_addresses
from ...._packages.host.packages import package_of
from ..facts import TOOLS, HostFacts

_LOAD_BALANCERS = ("haproxy", "keepalived", "kube-vip", "nginx")
_CRON_FILES = ("/etc/crontab", "/etc/cron.*/*", "/var/spool/cron/root", "/var/spool/cron/crontabs/root")
# The second one is a widespread script that issues certificates for ten years.
_RENEWS = re.compile(r"^[^#\n]*(\bcerts +renew\b|update-kubeadm-cert)", re.MULTILINE)
_MAX_SCRIPT_BYTES = 1 << 17


def read_host(host: Host) -> HostFacts:
    """Return the facts of a node. Any other host has mostly empty ones."""
    needed = (*CONTROL_PLANE, CA_CERT, KUBELET_CLIENT, KUBELET_CONF)
    found = {entry.path: entry for entry in certificates(host) if entry.path in needed}
    kubeadm = _real_path(host, host.which("kubeadm") or "")
    return HostFacts(
        node_name=_node_name(host),
        ca_cert_hash=ca_cert_hash(host),
        has_kubeadm_files=bool(kubeadm_files(host)),
        tool_path=next((path for paths in TOOLS.values() for path in paths if host.exists(path)), ""),
        record_action=read_mapping(host, RECORD).get("action", ""),
        recorded_cluster=read_mapping(host, IDENTITY).get("name", ""),
        addresses=tuple(entry["address"] for interface in interfaces() for entry in interface["addresses"]),
        address_pairs=tuple(_address_pairs(host)),
        servers=tuple(sorted(set(read_usage(host).servers.values()))),
        invalid_certificates=tuple(f"{path} {describe(entry)}" for path, entry in found.items() if not entry.valid),
        kubeadm_path=kubeadm,
        kubeadm_version=kubeadm and read_version(host, kubeadm, "version", "-o", "short"),
        kubectl_path=host.which("kubectl") or "",
        cni_files=tuple(map(os.path.basename, host.glob("/etc/cni/net.d/*.conf*"))),
        api_names=tuple(alternative_names(host.read(API_SERVER))) if API_SERVER in found else (),
        certificate_days=int(found[API_SERVER].seconds_left // DAY) if API_SERVER in found else 0,
        **_kubelet(host),
        **_control_plane(host),
    )


def _address_pairs(host: Host) -> Iterator[str]:
    """Only the controller knows the address of the Node, so yield the candidates for each that it can be."""
    links, excluded = interfaces(), list(virtual_addresses(host))
    for version, other_version in ((4, 6), (6, 4)):
        for address in usable_addresses(links, version, "", excluded):
            for other in usable_addresses(links, other_version, address, excluded):
                yield f"{address},{other}"


def _node_name(host: Host) -> str:
    """Before 1.17, kubeadm init embedded the certificate in kubelet.conf, and no upgrade changes that."""
    pem = host.read(KUBELET_CLIENT) or client_certificate(host.read(KUBELET_CONF))
    return common_name(pem).partition("system:node:")[2]


def _real_path(host: Host, binary: str) -> str:
    """Return /usr/bin/NAME for /bin/NAME, if that directory is a link."""
    directory, name = os.path.split(binary)
    return binary and os.path.join(os.path.realpath(host.path(directory)).removeprefix(host.root), name)


def _kubelet(host: Host) -> dict[str, Any]:
    processes = find_host_processes(host, "kubelet")
    if not processes:
        return {}
    command = " ".join(processes[0].argv)
    path, flags = _real_path(host, host.which(processes[0].argv[0]) or processes[0].argv[0]), long_flags(command)
    # From 1.34, kubeadm moves the socket from the flags to instance-config.yaml, and merges that into config.yaml.
    joined = joined_values(command, host.read(KUBELET_CONFIG), "", "")
    return {
        "kubelet_path": path,
        "kubelet_config": flags.get("config", ""),
        "kubelet_kubeconfig": flags.get("kubeconfig", ""),
        "kubelet_package": package_of(host, path),
        "kubelet_version": read_version(host, path, "--version"),
        "cri_socket": joined["kubeadm_cri_socket"],
        "node_ip": joined["kube_node_ip"],
    }


def _control_plane(host: Host) -> dict[str, Any]:
    server = local_api_server(host)
    if not server:
        return {}
    is_stacked = host.exists(STACKED_ETCD_MANIFEST)
    keys = (f"{PKI}/{name}" for name in SHARED_CERTS if is_stacked or not name.startswith("etcd/"))
    return {
        "api_address": server[0],
        "api_port": server[1],
        "image_tags": tuple(manifest_tag(host.read(manifest_path(name))) for name in COMPONENTS),
        "unhealthy": tuple(f"{entry.name}: {entry.error}" for entry in components(host) if entry.error),
        "missing_keys": tuple(path for path in keys if not host.read(path)),
        "has_stacked_etcd": is_stacked,
        "pod_subnet": canonical_subnets(manifest_flags(host, "kube-controller-manager").get("cluster-cidr", "")),
        "service_subnet": canonical_subnets(manifest_flags(host, "kube-apiserver").get("service-cluster-ip-range", "")),
        "renewal_job": renewal_job(host),
        "backup_units": tuple(unmanaged_units(host)),
        "load_balancers": tuple(name for name in _LOAD_BALANCERS if find_processes(host, name)),
    }


def renewal_job(host: Host) -> str:
    """Return the path of an enabled timer or a cron job that runs `kubeadm certs renew`, also through a script."""
    jobs = {path: host.read(path) for pattern in _CRON_FILES for path in host.glob(pattern)}
    for path in host.glob("/etc/systemd/system/*.wants/*.timer"):
        unit = re.search(r"^Unit *= *(\S+)\.service", host.read(path), re.MULTILINE)
        name = unit[1] if unit else os.path.basename(path).removesuffix(".timer")
        if not name.startswith("quorum-kube"):
            jobs[path] = "\n".join(unit_files(host, name).values())
    for path, text in jobs.items():
        commands = re.sub(r"(?m)^\s*#.*", "", text)
        scripts = [_script(host, named) for named in re.findall(r"/[\w./-]+", commands)]
        if any(map(_RENEWS.search, (commands, *scripts))):
            return path
    return ""


def _script(host: Host, path: str) -> str:
    is_small = os.path.isfile(host.path(path)) and 0 < os.path.getsize(host.path(path)) < _MAX_SCRIPT_BYTES
    return host.read(path) if is_small and not path.startswith(("/proc/", "/sys/")) else ""
