# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find damage that has no effect until a service or a pod starts again, for example after a reboot."""

from __future__ import annotations

import json
import os
import re
import stat
from collections.abc import Iterator
from contextlib import suppress

from ..._base.x509 import is_key_of
from ..._etcd.paths import UNIT
from ..._kubeadm.host.components import manifest_flags
from ..._kubeadm.paths import (
    ADMIN_CONF,
    API_MANIFEST,
    ETCD_CLIENT_DIR,
    KUBELET_CLIENT,
    KUBELET_CONF,
    KUBELET_CONFIG,
    PKI,
)
from ..._kubeadm.static_pods import parse_flags
from ..._linux.config_files import checksums
from ..._linux.host import Host
from ..._linux.processes import is_newer_than, read_process
from ..._linux.services import Service
from ..._net.host.https import tls_context
from .health import UNITS
from .requirements import STATIC_PODS, Services, named_files
from .security import component_process

_SHARED = ("ca.crt", "etcd/ca.crt", "front-proxy-ca.crt", "quorum-kube/encryption.yaml", "sa.key", "sa.pub")
_KEYS = ("/etc/etcd/pki/*.key", f"{ETCD_CLIENT_DIR}/*.key", f"{PKI}/*.key", f"{PKI}/etcd/*.key")
_CONFIG_FILE = re.compile(r"/etc/(etcd|kubernetes)/[^,]+\.(conf|crt|key|pub|yaml)")
_KUBELET_FLAGS = "/var/lib/kubelet/kubeadm-flags.env"
_KUBELET_SETTINGS = (KUBELET_CONF, KUBELET_CONFIG, "/etc/quorum.kube/kubelet.conf.d/*.conf", _KUBELET_FLAGS)
_SETTINGS = {"containerd": ("/etc/containerd/conf.d/*.toml",), "kubelet": _KUBELET_SETTINGS}
_BOOTSTRAP_SECONDS = 10
_DEFAULT_ETCD_QUOTA = 2**31


def running_services(host: Host) -> Services:
    """Return the main process of each service of the cluster that runs."""
    return {name: process for name in UNITS if (process := read_process(host, Service(host, name).show().pid))}


def missing_files(host: Host, services: Services, is_managed_node: bool) -> list[str]:
    """Return the files that a service or static pod needs, and that are missing or empty."""
    etcd = _etcd_flags(host, services)
    paths = {path for name in services for path in Service(host, name).show().paths if not host.exists(path)}
    paths |= {path for path in named_files(host, services, is_managed_node) if not host.exists(path)}
    values = list(etcd.values())
    if is_managed_node and Service(host, "kubelet").show().loaded:
        static = [value for name in STATIC_PODS for value in manifest_flags(host, name).values()]
        values += [*static, ADMIN_CONF] if static else []
        paths |= {KUBELET_CONF, KUBELET_CONFIG, _KUBELET_FLAGS, f"{PKI}/ca.crt"}
        paths |= {KUBELET_CLIENT} & set(host.read(KUBELET_CONF).split())
    paths.update(filter(_CONFIG_FILE.fullmatch, values))
    if data := etcd.get("data-dir"):
        wal = etcd.get("wal-dir", f"{data}/member/wal") + "/*.wal"
        paths |= {f"{data}/member/snap/db", max(host.glob(wal), default=wal)}
    return sorted(path for path in paths if not _size(host, path))


def missing_binaries(host: Host, services: Services, is_managed_node: bool) -> list[str]:
    """Return the binaries of running services, and those that start a pod, which cannot be executed."""
    needed = [process.argv[0] for process in services.values()]
    if "keepalived" in services:  # It counts a check that it cannot execute as passed.
        needed += re.findall(r'^ +script "([^ "]+)', host.read("/etc/keepalived/keepalived.conf"), re.MULTILINE)
    if is_managed_node and "kubelet" in services:  # The certificate timer and the network watch run them.
        needed += ["kubeadm", "kubectl"]
    if is_managed_node and "containerd" in services:
        config = host.read("/etc/containerd/config.toml")
        directories = re.findall(r'"([^"]+)"', "".join(re.findall(r"^bin_dirs = (.*)", config, re.MULTILINE)))
        runtimes = re.findall(r'^BinaryName = "(.+)"', config, re.MULTILINE) or ["runc"]
        needed += ["containerd-shim-runc-v2", *runtimes]
        if directories:
            for name in _cni_plugins(host):
                if not any(host.which(f"{directory}/{name}") for directory in directories):
                    needed.append(f"{directories[0]}/{name}")
    return sorted(name for name in needed if not host.which(name, ["/usr/local/bin"]))


def _cni_plugins(host: Host) -> Iterator[str]:
    with suppress(ValueError, LookupError, TypeError, AttributeError):
        for plugin in json.loads(host.read(host.glob("/etc/cni/net.d/*.conflist")[0]))["plugins"]:
            yield from filter(None, (plugin["type"], plugin.get("ipam", {}).get("type")))


def damaged_keys(host: Host) -> Iterator[str]:
    """Yield each private key with its certificate or public key, if they do not match. Either can be the wrong one."""
    pairs = [(key.removesuffix("key") + "crt", key) for pattern in _KEYS for key in host.glob(pattern)]
    for certificate, key in (*pairs, (KUBELET_CLIENT, KUBELET_CLIENT)):
        if _size(host, certificate) and _size(host, key) and "ENCRYPTED" not in host.read(key):
            try:
                tls_context(None, host.path(certificate), host.path(key))
            except OSError:
                yield key if key == certificate else f"{key} with {certificate}"
    key, public = f"{PKI}/sa.key", f"{PKI}/sa.pub"
    # During a rotation, another file can have the public key.
    key_flags = ("service-account-key-file", "service-account-signing-key-file")
    used = {path for name, path in parse_flags(host.read(API_MANIFEST)) if name in key_flags}
    key_text, public_text = host.read(key), host.read(public)
    if used <= {key, public} and key_text and public_text and not is_key_of(key_text, public_text):
        yield f"{key} with {public}"


def inaccessible_files(host: Host, services: Services) -> Iterator[str]:
    """Yield the keys and data of an external etcd member that its user cannot open. All else runs as root."""
    if etcd := services.get("etcd"):
        data = etcd.flags.get("data-dir")
        paths = [
            *filter(_CONFIG_FILE.fullmatch, etcd.flags.values()),
            *([data, f"{data}/member/snap/db"] if data else []),
        ]
        for path in dict.fromkeys(paths):
            with suppress(OSError):
                user, file = os.stat(host.path(f"/proc/{etcd.pid}")), os.stat(host.path(path))
                others = stat.S_IRGRP if file.st_gid == user.st_gid else stat.S_IROTH
                if user.st_uid and not file.st_mode & (stat.S_IRUSR if file.st_uid == user.st_uid else others):
                    yield path


def shared_files(host: Host) -> tuple[tuple[str, ...], ...]:
    """Return the path and checksum of the files that must be equal on all nodes that have them."""
    paths = [path for name in _SHARED if _size(host, path := f"{PKI}/{name}")]
    return tuple(zip(paths, checksums(host, paths)))


def loaded_files(host: Host) -> tuple[str, ...]:
    """Return the shared files that have not changed since the API server started."""
    process = component_process(host, "kube-apiserver")
    paths = (f"{PKI}/{name}" for name in _SHARED)
    return tuple(path for path in paths if process and _size(host, path) and not is_newer_than(host, path, process))


def unloaded_files(host: Host, services: Services) -> Iterator[tuple[str, ...]]:
    """Yield a service and a file of its settings that is newer than its process. Only a restart can test the file."""
    for name, process in services.items():
        patterns = (f"/etc/systemd/system/{name}.service{suffix}" for suffix in ("", ".d/*.conf"))
        for pattern in (*patterns, f"/etc/default/{name}", *_SETTINGS.get(name, ())):
            for path in host.glob(pattern):
                # After a join, the kubelet itself writes its kubeconfig as it starts.
                loaded = process.started + (_BOOTSTRAP_SECONDS if path == KUBELET_CONF else 1)
                with suppress(OSError):
                    # A reload is enough for the managed drop-ins, whose checksums are recorded.
                    if os.path.getmtime(host.path(path)) > loaded and "quorum-kube" not in os.path.basename(path):
                        yield name, path


def etcd_unit_differs(host: Host) -> bool:
    """Return whether the unit of etcd was edited, or a run has postponed its update."""
    return host.read("/etc/etcd/etcd.service") not in ("", host.read(UNIT))


def etcd_quota_percent(host: Host, services: Services) -> int:
    """Return how much of its quota the database of the local member uses; 0 without a member or a quota."""
    flags = _etcd_flags(host, services)
    quota = flags.get("quota-backend-bytes", "0")
    if "data-dir" not in flags or not quota.isdigit():
        return 0
    return 100 * _size(host, f"{flags['data-dir']}/member/snap/db") // (int(quota) or _DEFAULT_ETCD_QUOTA)


def _etcd_flags(host: Host, services: Services) -> dict[str, str]:
    return services["etcd"].flags if "etcd" in services else manifest_flags(host, "etcd")


def _size(host: Host, path: str) -> int:
    try:
        return os.path.getsize(host.path(path))
    except OSError:
        return 0
