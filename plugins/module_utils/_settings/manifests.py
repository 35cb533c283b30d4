# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Carry settings from the manifest that kubeadm generates into that of a running static pod. Manual changes stay."""

from __future__ import annotations

from collections.abc import Collection
from typing import Any

from .._kubeadm.fields import Change, Document, Path, flatten, with_changes

_PROBES = ("livenessProbe", "readinessProbe", "startupProbe")
# kubeadm omits the second flag if the first is set (cmd/kubeadm/app/phases/controlplane/manifests.go, 1.34).
_REPLACES = {("extraArgs", "authorization-config"): ("extraArgs", "authorization-mode")}


def manifest_changes(pod: Document, generated: Document, paths: Collection[Path]) -> list[Change]:
    """Return the differences in `paths`, which lie in the section of this component, such as (extraArgs, v)."""
    current, desired = flatten(_as_section(pod)), flatten(_as_section(generated))
    compared = sorted({*paths, *(_REPLACES[path] for path in paths if path in _REPLACES)})
    return [
        Change(path, current.get(path), desired.get(path))
        for path in compared
        if current.get(path) != desired.get(path)
    ]


def changed_spec(pod: Document, generated: Document, applied: Collection[Change]) -> dict[str, Any]:
    """Return `containers` and `volumes` of the pod with the changes."""
    container, *others = pod["spec"]["containers"]
    section = with_changes(_as_section(pod), applied)
    flags = {change.path[1]: change.new or [] for change in applied if change.path[0] == "extraArgs"}
    command = [word for word in container["command"] if _flag(word)["name"] not in flags]
    command += [f"--{flag['name']}={flag['value']}" for entries in flags.values() for flag in entries]
    mounts = [entry["mount"] for entry in section["extraVolumes"] if entry["mount"]]
    container = {**container, "command": command, "env": section["extraEnvs"], "volumeMounts": mounts}
    if "bind-address" in flags:
        container.update(item for item in generated["spec"]["containers"][0].items() if item[0] in _PROBES)
    volumes = {entry["name"]: entry["volume"] for entry in section["extraVolumes"]}
    return {"containers": [container, *others], "volumes": list(volumes.values())}


def _as_section(pod: Document) -> dict[str, Any]:
    container = pod["spec"]["containers"][0]
    mounts = container.get("volumeMounts") or []
    return {
        "extraArgs": [_flag(word) for word in container["command"] if word.startswith("--")],
        "extraEnvs": container.get("env") or [],
        "extraVolumes": [
            {"name": volume["name"], "volume": volume, "mount": mount}
            for volume in pod["spec"].get("volumes") or []
            for mount in [each for each in mounts if each["name"] == volume["name"]] or [None]
        ],
    }


def _flag(word: str) -> dict[str, str]:
    name, _equals, value = word[2:].partition("=")
    return {"name": name if word.startswith("--") else "", "value": value}
