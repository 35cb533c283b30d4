# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which volumes of a pod can hold data. A snapshot has no mounts, so it records the answer."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Optional

from .objects import Object, field_at, mapping, mappings, text

UNWRITTEN_VOLUMES = "snapshot.quorum.kube/unwritten-volumes"  # names, separated by commas
_SYSTEM_DIRECTORIES = (
    *("/bin", "/boot", "/dev", "/etc", "/lib", "/lib64", "/opt/cni", "/proc", "/run", "/sbin", "/sys"),
    *("/usr/bin", "/usr/lib", "/usr/local/bin", "/usr/sbin", "/usr/src"),
    *("/usr/share/ca-certificates", "/usr/share/zoneinfo"),
    *("/var/lib/cni", "/var/lib/containerd", "/var/lib/docker", "/var/lib/kubelet", "/var/log", "/var/run"),
)
# Only what is below them is somebody's data.
_WHOLE_DIRECTORIES = ("/", "/tmp", "/usr", "/usr/share", "/var")  # noqa: S108


def is_of_the_system(host_path: Object) -> bool:
    """Return whether the `hostPath` of a volume is a socket, a device or a path that each node has."""
    path = "/" + "/".join(filter(None, text(host_path.get("path")).split("/")))
    if host_path.get("type") in ("BlockDevice", "CharDevice", "Socket") or path.endswith(".sock"):
        return True
    if path.startswith("/var/lib/docker/volumes/"):
        return False
    return path in _WHOLE_DIRECTORIES or f"{path}/".startswith(tuple(f"{name}/" for name in _SYSTEM_DIRECTORIES))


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
            yield name
