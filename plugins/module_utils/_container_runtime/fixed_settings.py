# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How the settings of containerd change, and which of them cannot while containers run.

A containerd with another `root` or `state` does not know the running containers. They keep running, and the kubelet
starts each of them again, so two processes write to one volume. Containers keep their snapshotter and their cgroup
driver, too (containerd/docs/ops.md and cri/config.md, 2.1).
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from .._base.change_classes import DRAIN, NEVER, Difference, FieldClasses, drain, never, restart
from .._base.errors import Problem
from .._kubeadm.field_classes import REJOIN
from .._kubeadm.fields import Change, Document, change_text, changes, flatten

KUBERNETES = "k8s.io"
_SETTINGS = "container_runtime_settings"
_DEFAULTS = {"root": "/var/lib/containerd", "state": "/run/containerd", "snapshotter": "overlayfs"}
_SOCKET = "/run/containerd/containerd.sock"

_MAX_DIFFERENCES = 30  # A file from `containerd config default` repeats far more defaults.
_FIXED = never("running containers keep it", REJOIN)
CONTAINERD_RESTART = restart("containerd")
CONTAINERD_FIELDS = FieldClasses(
    {
        _FIXED: "root state grpc.address *.images.snapshotter *.runc.snapshotter *.runc.options.SystemdCgroup",
        # These concern the daemon and its downloads, and leave nothing in a running container.
        CONTAINERD_RESTART: (
            "version imports debug metrics timeouts oom_score grpc.max_* *.gc.v1.scheduler *.transfer.v1.local "
            "*.images.discard_unpacked_layers *.images.image_pull_* *.images.max_concurrent_downloads "
            "*.images.pinned_images *.images.registry *.images.stats_collect_period "
            "*.runtime.cni *.runtime.max_container_log_line_size"
        ),
    },
    drain("containerd"),
)
"""The fields of config.toml, version 3. Run `make defaults` after a change."""


class Container(NamedTuple):
    """A running pod sandbox or container, with the settings that it has started with. An empty one is unknown."""

    namespace: str
    root: str
    state: str
    snapshotter: str
    cgroup_driver: str
    socket: str = ""
    shim: str = ""  # the path of its program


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
    wanted["socket"] = Setting(str(_table(settings, "grpc").get("address") or _SOCKET), _SETTINGS)
    place = "container_runtime_systemd_cgroup"
    if "SystemdCgroup" in _table(runc, "options"):
        systemd_cgroup, place = runc["options"]["SystemdCgroup"], _SETTINGS
    return {**wanted, "cgroup_driver": Setting("systemd" if systemd_cgroup else "cgroupfs", place)}


def harmful_settings(settings: Mapping[str, Any]) -> Iterator[Problem]:
    """Yield the settings with which containerd starts, but fails a kubelet."""
    cri = _table(settings, "plugins", "io.containerd.grpc.v1.cri")
    if cri.get("enable_tls_streaming") and not _table(cri, "x509_key_pair_streaming").get("tls_cert_file"):
        expected = "false, because the kubelet rejects containerd's self-signed certificate, so kubectl exec fails"
        yield Problem(_SETTINGS, "enable_tls_streaming", expected)


def changed_settings(wanted: Mapping[str, Setting], containers: Sequence[Container]) -> Iterator[Problem]:
    """Yield each setting that none of the running pods has. Other runtime handlers can have their own."""
    pods = [container for container in containers if container.namespace == KUBERNETES]
    for name, setting in wanted.items():
        running = sorted({getattr(pod, name) for pod in pods} - {""})
        if running and setting.value not in running:
            fix = f"set {running[0]}, or {_FIXED.note}"
            expected = f"{running[0]}, with which its pods run; {fix}"
            yield Problem(setting.place, f"{name.replace('_', ' ')} {setting.value}", expected)


def needs_drain(old: Document, new: Document) -> bool:
    """Return whether the node must have no pods when config.toml changes."""
    return any(CONTAINERD_FIELDS.of(change.path).kind == DRAIN for change in _changes(old, new))


def differences(old: Document, new: Document) -> Iterator[Difference]:
    """Yield the lines of the plan. Any text in an unclassified field can be a password."""
    found = _changes(old, new)
    if len(found) > _MAX_DIFFERENCES:
        cost = drain("containerd") if needs_drain(old, new) else CONTAINERD_RESTART
        yield Difference.of(f"{len(found)} fields of containerd's config.toml change, which --diff shows", cost)
        return
    for change in found:
        change_class = CONTAINERD_FIELDS.of(change.path)
        if change_class.kind == NEVER:  # `changed_settings` has found that the pods already run with this value.
            change_class = CONTAINERD_RESTART
        is_known = change_class.kind != DRAIN and "registry" not in change.path
        is_text = any(isinstance(value, (str, list)) for value in (change.old, change.new))
        short = change._replace(path=change.path[2:] or change.path) if change.path[0] == "plugins" else change
        yield Difference.of(f"{short.name} changes" if is_text and not is_known else change_text(short), change_class)


def _changes(old: Document, new: Document) -> list[Change]:
    """An empty `old` stands for a lost or damaged file, which says nothing about the settings of the running pods."""
    before, after = flatten(old), flatten(new)
    return changes(before, after, {*before, *after}) if old else []


def _table(table: Any, *keys: str) -> Mapping[str, Any]:
    for key in keys:
        table = table.get(key) if isinstance(table, Mapping) else None
    return table if isinstance(table, Mapping) else {}
