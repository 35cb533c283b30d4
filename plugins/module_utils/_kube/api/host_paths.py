# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which volumes of a pod can hold data. A snapshot has no mounts, so it records the answer."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Optional

from .objects import Object, field_at, mapping, mappings, text

UNWRITTEN_VOLUMES = "snapshot.quorum.kube/unwritten-volumes"  # names, separated by commas
# It follows the name of a `hostPath` below /etc. Snapshots up to 0.10 list each of these, even if the pod writes there.
_READ_ONLY = ":ro"
_SYSTEM_DIRECTORIES = (
    *("/bin", "/boot", "/dev", "/lib", "/lib64", "/opt/cni", "/proc", "/run", "/sbin", "/sys"),
    *("/usr/bin", "/usr/lib", "/usr/local/bin", "/usr/sbin", "/usr/src"),
    *("/usr/share/ca-certificates", "/usr/share/zoneinfo"),
    *("/var/lib/cni", "/var/lib/containerd", "/var/lib/docker", "/var/lib/kubelet", "/var/log", "/var/run"),
    *("/etc/ca-certificates", "/etc/cni", "/etc/containerd", "/etc/docker", "/etc/kubernetes", "/etc/pki", "/etc/ssl"),
    *("/etc/iscsi", "/etc/lvm", "/etc/modprobe.d", "/etc/multipath", "/etc/sysctl.d", "/etc/systemd", "/etc/udev"),
    *("/etc/group", "/etc/hostname", "/etc/hosts", "/etc/localtime", "/etc/machine-id", "/etc/os-release"),
    *("/etc/passwd", "/etc/resolv.conf", "/etc/timezone"),
)
# Only what is below them is somebody's data.
_WHOLE_DIRECTORIES = ("/", "/etc", "/tmp", "/usr", "/usr/share", "/var")  # noqa: S108


def is_of_the_system(host_path: Object) -> bool:
    """Return whether the `hostPath` of a volume is a socket, a device or a path that each node has."""
    path = _normalized(host_path)
    if host_path.get("type") in ("BlockDevice", "CharDevice", "Socket") or path.endswith(".sock"):
        return True
    if path.startswith("/var/lib/docker/volumes/"):
        return False
    return path in _WHOLE_DIRECTORIES or f"{path}/".startswith(tuple(f"{name}/" for name in _SYSTEM_DIRECTORIES))


def is_written(volume: Object, unwritten: Optional[list[str]]) -> Optional[bool]:
    """Return whether a pod keeps data in a `hostPath` volume, or None if its `unwritten_volumes` do not show that."""
    name, host_path = text(volume.get("name")), mapping(volume.get("hostPath"))
    # A snapshot has only a checksum of the path of a bare pod, so look for the mark itself.
    if is_of_the_system(host_path) or not {_entry(volume), name + _READ_ONLY}.isdisjoint(unwritten or ()):
        return False
    return None if unwritten is None or name in unwritten else True


def unwritten_volumes(pod: Object) -> Optional[list[str]]:
    """Return the `hostPath` volumes and claims in which a Pod keeps no data, or None if its mounts are not known."""
    record = mapping(field_at(pod, "metadata.annotations")).get(UNWRITTEN_VOLUMES)
    if isinstance(record, str):
        return record.split(",")
    spec = mapping(pod.get("spec"))
    containers = (*mappings(spec.get("initContainers")), *mappings(spec.get("containers")))
    mounts = [mount for container in containers for mount in mappings(container.get("volumeMounts"))]
    return list(_unwritten(spec, mounts)) if mounts else None


def volume_record(pod: Object) -> dict[str, str]:
    """Return the annotation that stands for the mounts of a Pod on a node, if it needs one."""
    volumes = list(mappings(field_at(pod, "spec.volumes")))
    has_host_path = any("hostPath" in volume for volume in volumes)
    if not (has_host_path or any("persistentVolumeClaim" in volume for volume in volumes)):
        return {}
    names = unwritten_volumes(pod) if field_at(pod, "spec.nodeName") and field_at(pod, "metadata.name") else None
    if names is None or not (names or has_host_path):
        return {}
    return {UNWRITTEN_VOLUMES: ",".join(names)}


def _unwritten(spec: Object, mounts: list[Object]) -> Iterator[str]:
    for volume in mappings(spec.get("volumes")):
        name = text(volume.get("name"))
        own = [mount for mount in mounts if mount.get("name") == name]
        is_read_only = all(mount.get("readOnly") is True for mount in own)
        if ("hostPath" in volume and (is_read_only or is_of_the_system(mapping(volume["hostPath"])))) or (
            "persistentVolumeClaim" in volume and own and is_read_only
        ):
            yield _entry(volume)


def _entry(volume: Object) -> str:
    host_path = mapping(volume.get("hostPath"))
    is_marked = _normalized(host_path).startswith("/etc/") and not is_of_the_system(host_path)
    return text(volume.get("name")) + (_READ_ONLY if is_marked else "")


def _normalized(host_path: Object) -> str:
    return "/" + "/".join(filter(None, text(host_path.get("path")).split("/")))
