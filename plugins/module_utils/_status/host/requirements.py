# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read what the configurations need at their next start: files and images. Let programs validate their own."""

from __future__ import annotations

import os
import re
from collections.abc import Iterable, Iterator, Mapping

from ..._kubeadm.host.components import kubelet_paths, manifest_flags
from ..._kubeadm.paths import MANIFESTS
from ..._linux.host import TIMED_OUT, Host
from ..._linux.processes import Process
from ..._linux.services import Service
from .health import UNITS, volatile_directories

Services = Mapping[str, Process]

STATIC_PODS = ("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler")
_CONFIGS = {
    "containerd": "/etc/containerd/config.toml",
    "haproxy": "/etc/haproxy/haproxy.cfg",
    "keepalived": "/etc/keepalived/keepalived.conf",
}
# As in the roles, but a warning of haproxy does not prevent its start.
_VALIDATORS = {
    "haproxy": ("haproxy", "-c", "-f"),
    "keepalived": ("unshare", "--pid", "--fork", "keepalived", "-t", "-f"),
}
_FILE_SETTINGS = {
    "containerd": r'^ *(?:base_runtime_spec|BinaryName) = "(/[^"]+)"',
    "haproxy": r" (?:ca-file|crt) (/\S+)",
}
_RESOLVERS = ("/run/NetworkManager/", "/run/resolvconf/", "/run/systemd/")
_BUNDLE_FILES = ("/etc/apt/sources.list.d/00-quorum-kube-bundle.list", "/var/lib/quorum.kube/bundle/*")
_BOOT_FILES = ("systemd/system/*.service", "systemd/system/*.service.d/*.conf", "tmpfiles.d/*.conf")


def rejected_configs(host: Host, services: Services) -> Iterator[tuple[str, ...]]:
    """Yield a running service that rejects its current configuration, and its first error."""
    for name, command in _VALIDATORS.items():
        if _is_managed(host, services, name):
            result = host.run([*command, _CONFIGS[name]], timeout=10)
            if 0 < result.rc < TIMED_OUT and not result.error.startswith("unshare:"):  # All else is no verdict.
                lines = result.error.splitlines()
                line = next((line for line in lines if line.startswith("[ALERT]")), lines[0])
                yield name, re.sub(r"^\[ALERT\] +(\d+/\d+ )?\(\d+\) : ", "", line)[:400]


def named_files(host: Host, services: Services, is_managed_node: bool) -> set[str]:
    """Return the files and directories that the configurations name, and that their programs do not create."""
    paths: set[str] = set()
    for name, pattern in _FILE_SETTINGS.items():
        if _is_managed(host, services, name):
            paths.update(re.findall(pattern, _without_comments(host.read(_CONFIGS[name])), re.MULTILINE))
    if "etcd" in services:
        paths.update(_file_flags(services["etcd"].flags))
    if is_managed_node and "kubelet" in services:
        paths.update(kubelet_paths(host, services["kubelet"].flags).values())
        for name in STATIC_PODS:
            paths.update(_static_pod_files(host, name))
    return set(filter(os.path.isabs, paths))


def _static_pod_files(host: Host, component: str) -> Iterator[str]:
    """Yield the volumes that the kubelet does not create, and the host's path of each file that a flag names."""
    text = host.read(f"{MANIFESTS}/{component}.yaml")
    volumes = {}
    for path, kind, name in re.findall(r"- hostPath:\n +path: (\S+)\n(?: +type: (\S+)\n)? +name: (\S+)", text):
        volumes[name] = path
        if kind in ("Directory", "File"):
            yield path
    mounts = {point.rstrip("/"): name for point, name in re.findall(r"- mountPath: (\S+)\n +name: (\S+)", text)}
    for path in _file_flags(manifest_flags(host, component)):
        point = max((point for point in mounts if f"{path}/".startswith(f"{point}/")), key=len, default="")
        if mounts.get(point) in volumes:
            yield os.path.normpath(volumes[mounts[point]] + path.removeprefix(point))


def _file_flags(flags: Mapping[str, str]) -> list[str]:
    return [value for name, value in flags.items() if name.endswith(("config", "file")) and "," not in value]


def volatile_files(host: Host, paths: Iterable[str]) -> list[str]:
    """Return the paths that are in memory, unless there is a sign that the next boot creates them again."""
    volatile = volatile_directories(host, ["/etc", *sorted(paths)])
    if "/etc" in volatile:  # A host without a disk gets all its files at boot.
        return []
    return [path for path in volatile if not _is_created_at_boot(host, path)]


def _is_created_at_boot(host: Host, path: str) -> bool:
    real = os.path.realpath(host.path(path)).removeprefix(host.root)
    if path == "/etc/resolv.conf" or real.startswith(_RESOLVERS):
        return True
    entries = [entry for entry in host.glob(f"{real}/*") or [real] if host.exists(entry)]
    if not all(os.path.isfile(host.path(entry)) or os.path.isdir(host.path(entry)) for entry in entries):
        return True  # A device, or the socket of a program such as a KMS plugin.
    for pattern in _BOOT_FILES:
        for file in (*host.glob(f"/etc/{pattern}"), *host.glob(f"/usr/lib/{pattern}")):
            text = _without_comments(host.read(file))
            names = " ".join(re.findall(r"^RuntimeDirectory=(.*)", text, re.MULTILINE)).split()
            is_foreign = not any(f"/{unit}.service" in file for unit in UNITS)
            if is_foreign and any(f"{real}/".startswith(f"/run/{name}/") for name in names):
                return True
            if {path, real} & set(re.findall(r"/[^\s\"';]+", text)):
                return True
    return False


def missing_images(host: Host, services: Services, is_managed_node: bool) -> list[str]:
    """Return the images of the static pods and of the sandboxes that containerd lacks; none if it does not respond."""
    if not (is_managed_node and "kubelet" in services and _is_managed(host, services, "containerd")):
        return []
    images = re.findall(r'^ *sandbox = "([^"]+)"', host.read(_CONFIGS["containerd"]), re.MULTILINE)
    for name in STATIC_PODS:
        images += re.findall(r"^ +(?:- )?image: ([\w./:@-]+)$", host.read(f"{MANIFESTS}/{name}.yaml"), re.MULTILINE)
    ctr = host.which("ctr", prefer=["/usr/local/bin"]) or "ctr"
    result = host.run([ctr, "--namespace=k8s.io", "images", "list"], timeout=10)
    if result.rc:
        return []
    present = result.stdout.split()  # REF TYPE DIGEST ...
    # containerd completes a short name with docker.io, and a digest outranks the name.
    return sorted(
        image
        for image in set(images)
        if not any(f"/{word}".endswith(f"/{image.rpartition('@')[2]}") for word in present)
    )


def has_bundle(host: Host) -> bool:
    """Return whether the host has copies from an offline bundle, or uses its packages."""
    return any(map(host.glob, _BUNDLE_FILES))


def _is_managed(host: Host, services: Services, name: str) -> bool:
    return name in services and bool(Service(host, name).loaded_fingerprint())


def _without_comments(text: str) -> str:
    return re.sub(r"(?m)^\s*#.*", "", text)
