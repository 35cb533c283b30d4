# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The settings of containerd that cannot change while containers run.

A containerd with another `root` or `state` does not know the running containers. They keep running, and the kubelet
starts each of them again, so two processes write to one volume. Containers keep their snapshotter and their cgroup
driver, too (containerd docs/ops.md and docs/cri/config.md, 2.1).
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from .._base.errors import Problem

KUBERNETES = "k8s.io"
_SETTINGS = "container_runtime_settings"
_DEFAULTS = {"root": "/var/lib/containerd", "state": "/run/containerd", "snapshotter": "overlayfs"}


class Container(NamedTuple):
    """A running pod sandbox or container, with the settings that it has started with. An empty one is unknown."""

    namespace: str
    root: str
    state: str
    snapshotter: str
    cgroup_driver: str


class Setting(NamedTuple):
    """A value, and the variable or file that sets it."""

    value: str
    place: str


def fixed_settings(settings: Mapping[str, Any], systemd_cgroup: bool) -> dict[str, Setting]:
    """Return what the role's variables give containerd, by the fields of Container."""
    images = _table(settings, "plugins", "io.containerd.cri.v1.images")
    runc = _table(settings, "plugins", "io.containerd.cri.v1.runtime", "containerd", "runtimes", "runc")
    values = {**settings, "snapshotter": runc.get("snapshotter") or images.get("snapshotter")}
    wanted = {name: Setting(str(values.get(name) or default), _SETTINGS) for name, default in _DEFAULTS.items()}
    place = "container_runtime_systemd_cgroup"
    if "SystemdCgroup" in _table(runc, "options"):
        systemd_cgroup, place = runc["options"]["SystemdCgroup"], _SETTINGS
    return {**wanted, "cgroup_driver": Setting("systemd" if systemd_cgroup else "cgroupfs", place)}


def changed_settings(wanted: Mapping[str, Setting], containers: Sequence[Container]) -> Iterator[Problem]:
    """Yield each setting that none of the running pods has. Other runtime handlers can have their own."""
    pods = [container for container in containers if container.namespace == KUBERNETES]
    for name, setting in wanted.items():
        running = sorted({getattr(pod, name) for pod in pods} - {""})
        if running and setting.value not in running:
            fix = f"set {running[0]}, or run quorum.kube.remove_node and add the node again"
            expected = f"{running[0]}, with which its pods run; {fix}"
            yield Problem(setting.place, f"{name.replace('_', ' ')} {setting.value}", expected)


def _table(table: Any, *keys: str) -> Mapping[str, Any]:
    for key in keys:
        table = table.get(key) if isinstance(table, Mapping) else None
    return table if isinstance(table, Mapping) else {}
