# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare a host with what kubeadm and the roles have written. This needs no inventory: the cluster has its record."""

from __future__ import annotations

import os
import re
from collections.abc import Callable, Collection, Iterable, Iterator
from functools import partial

from ..._base.errors import InputError
from ..._base.unmanaged import KUBELET, unmanaged_programs
from ..._kubeadm.drift import KEPT, OVERRIDE, RESTORED, UNKNOWN, Drift
from ..._kubeadm.host.documents import parse_document
from ..._kubeadm.host.kubectl import local_api_server
from ..._kubeadm.host.node_files import lost_files
from ..._kubeadm.paths import KUBELET_DROP_IN, KUBERNETES_DIR, MANIFESTS, STACKED_ETCD_MANIFEST, STAGING, manifest_path
from ..._kubeadm.static_pods import COMPONENTS
from ..._kubelet.host.kubelet_files import KubeletFiles
from ..._linux.binaries import altered_binaries
from ..._linux.host import Host
from ..._linux.installation import STATE_DIR
from ..._linux.processes import is_newer_than
from ..._linux.unit_files import unit_files
from ..._security.security import AUDIT_LOG, ENCRYPTION, FILES, POD_SECURITY, edited_features
from ..._settings.files import CONFIG_FILES
from ..._settings.host.running import second_manifests
from ..._settings.host.stored import StoredComparison
from .. import overrides
from .health import UNITS
from .requirements import Services
from .security import component_process

_PACKAGED = ("containerd", "etcd", "kubeadm", "kubectl", "kubelet")


def drift(
    host: Host, services: Services, is_managed_node: bool, has_api: bool, unmanaged: Collection[str] = ()
) -> tuple[Drift, ...]:
    """Return all differences. What needs the API is left out without it, because status reports that outage."""
    skipped = unmanaged_programs(unmanaged)
    found = list(_binaries(host, skipped))
    found += [entry for name in UNITS if name not in skipped for entry in _service(host, name, services)]
    if not (is_managed_node and (KUBELET in unmanaged or host.exists(KUBELET_DROP_IN))):
        return tuple(found)
    comparisons: dict[str, Callable[[], Iterable[Drift]]] = {}
    if KUBELET not in unmanaged:
        comparisons["the kubelet"] = partial(_kubelet, host)
    # During an upgrade, the installed kubeadm can have another version than the manifests and add-ons.
    if has_api and local_api_server(host) and not host.exists(STAGING):
        stored = StoredComparison(host, unmanaged)
        comparisons.update({"the control plane": stored.control_plane_drift, "an add-on": stored.addon_drift})
    # Other checks report the other files that are missing.
    lost = [path for path in lost_files(host, unmanaged) if host.read(path) or path == STACKED_ETCD_MANIFEST]
    found += [Drift(RESTORED, path, "is damaged" if host.read(path) else "is missing") for path in lost]
    found += [*_static_pods(host), *_security_files(host), *_config_files(host)]
    for place, compare in comparisons.items():
        found += _compared(place, compare)
    overriding = {entry.place for entry in found if entry.kind == OVERRIDE}
    return tuple(entry for entry in found if entry.kind != KEPT or entry.place not in overriding)


def _compared(place: str, compare: Callable[[], Iterable[Drift]]) -> Iterator[Drift]:
    try:
        yield from compare()
    except (InputError, OSError, ValueError, LookupError, TypeError) as error:  # Anything can be in an edited file.
        reason = " ".join(str(getattr(error, "strerror", None) or error).split())[-300:]
        yield Drift(UNKNOWN, place, f"cannot be compared with what kubeadm writes: {reason}")


def _kubelet(host: Host) -> Iterator[Drift]:
    return KubeletFiles(host, parse_document(host, host.read(KUBELET_DROP_IN))).drift()


def _binaries(host: Host, skipped: Collection[str]) -> Iterator[Drift]:
    for path in altered_binaries(host):
        if os.path.basename(path) not in skipped:
            yield Drift(RESTORED, path, "has other bytes than its release")
    for path in filter(host.exists, (f"/usr/bin/{name}" for name in _PACKAGED if name not in skipped)):
        if _differs_from_package(host, path):
            yield Drift(OVERRIDE, path, "has other bytes than its package, which you need to install again")


def _differs_from_package(host: Host, path: str) -> bool:
    """Both tools print a 5 in the third column for another checksum (rpm(8), dpkg(1))."""
    if host.which("dpkg"):
        package = host.run(["dpkg-query", "--search", path]).stdout.partition(":")[0]
        output = host.run(["dpkg", "--verify", package]).stdout if package else ""
    else:
        output = host.run(["rpm", "--verify", "--nodeps", "--noscripts", "--file", path]).stdout
    return any(line[2:3] == "5" and line.endswith(f" {path}") for line in output.splitlines())


def _service(host: Host, name: str, services: Services) -> Iterator[Drift]:
    """Only a service that a role has started has a record."""
    if not host.exists(f"{STATE_DIR}/{name}.taken"):
        return
    found = list(overrides.unit_drift(name, unit_files(host, name)))
    if name in services and not any(entry.kind == OVERRIDE for entry in found):
        found += overrides.process_drift(name, services[name].argv)
    yield from found
    if name == "containerd":
        for path in host.glob("/etc/containerd/conf.d/*.toml"):
            yield overrides.containerd_drift(path, host.read(path), host.read("/etc/containerd/config.toml"))
    if name == "haproxy" and name in services and "/etc/haproxy/conf.d" in services[name].argv:
        yield from (Drift(KEPT, path, "adds to haproxy") for path in host.glob("/etc/haproxy/conf.d/*.cfg"))


def _static_pods(host: Host) -> Iterator[Drift]:
    names = [name for name in (*COMPONENTS, "etcd") if host.exists(manifest_path(name))]
    seconds = {path: name for name in names for path in second_manifests(host, name)}
    for path in host.glob(f"{MANIFESTS}/*"):
        if path in seconds:
            yield Drift(OVERRIDE, path, f"is a second manifest of {seconds[path]}, which the kubelet may run instead")
        elif path not in map(manifest_path, names) and host.read(path):
            yield Drift(KEPT, path, "is another static pod")
    for path in host.glob(f"{KUBERNETES_DIR}/patches/*"):
        yield Drift(KEPT, path, "is a patch for kubeadm, which no playbook applies")


def _security_files(host: Host) -> Iterator[Drift]:
    for feature in edited_features({path: host.read(path) for path in FILES.values()}):
        effect = "" if feature == AUDIT_LOG else f", so kube_{feature} has no effect"
        if feature == POD_SECURITY and re.search(r"enforce\W+privileged", host.read(FILES[feature])):
            yield Drift(OVERRIDE, FILES[feature], "is edited, and turns Pod Security off")
        elif _is_untried(host, "kube-apiserver", FILES[feature]):
            way_back = "keep a copy of its keys" if feature == ENCRYPTION else "site writes it again if you delete it"
            found = f"has an edit that the API server has not loaded, and may not start with ({way_back})"
            yield Drift(OVERRIDE, FILES[feature], found)
        else:
            yield Drift(KEPT, FILES[feature], f"is edited{effect}")


def _config_files(host: Host) -> Iterator[Drift]:
    for component, file in CONFIG_FILES.items():
        if _is_untried(host, component, file.path):
            yield Drift(RESTORED, file.path, f"has changed since {component} started")


def _is_untried(host: Host, component: str, path: str) -> bool:
    """Return whether a component runs with an earlier content of the file. Only its next start tests this one."""
    process = component_process(host, component) if host.exists(path) else None
    if process is None or path not in process.flags.values():
        return False
    reloads = path == FILES[ENCRYPTION] and process.flags.get("encryption-provider-config-automatic-reload") == "true"
    return is_newer_than(host, path, process) and not reloads
