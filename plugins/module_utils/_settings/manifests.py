# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Carry settings from the manifest that kubeadm generates into that of a running static pod. Manual changes stay."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable
from typing import Any

from .._kubeadm.fields import Change, Document, Path, changes, flatten, with_changes
from .hand_edits import repair

_PROBES = ("livenessProbe", "readinessProbe", "startupProbe")
# kubeadm omits the second flag if the first is set (cmd/kubeadm/app/phases/controlplane/manifests.go, 1.34).
_REPLACES = {("extraArgs", "authorization-config"): ("extraArgs", "authorization-mode")}
# kubeadm mounts those that exist on the host, so they come and go with packages (controlplane/volumes.go, 1.34).
_HOST_CERTIFICATES = re.compile(r"(etc|usr)-.*ca-certificates|etc-pki.*")
# The startup probe depends on the timeout with which kubeadm has run, and the others are compared by entry.
_SKIPPED_FIELDS = ("args", "command", "containers", "env", "startupProbe", "volumeMounts", "volumes")


def manifest_changes(pod: Document, generated: Document, paths: Collection[Path]) -> list[Change]:
    """Return the differences in `paths`, which lie in the section of this component, such as (extraArgs, v)."""
    current, desired = flatten(_as_section(pod)), flatten(_as_section(generated))
    compared = sorted({*paths, *(_REPLACES[path] for path in paths if path in _REPLACES)})
    return [
        Change(path, current.get(path), desired.get(path))
        for path in compared
        if current.get(path) != desired.get(path)
    ]


def hand_edits(pod: Document, generated: Document) -> list[Change]:
    """Return the differences in all flags, variables and volumes."""
    current, desired = flatten(_as_section(pod)), flatten(_as_section(generated))
    return changes(current, desired, [path for path in {*current, *desired} if not _HOST_CERTIFICATES.match(path[1])])


def manifest_repairs(pod: Document, generated: Document, tunable: Collection[Path]) -> list[Change]:
    """Return the changes that undo those edits by hand which do not stay."""
    return [found for change in hand_edits(pod, generated) if (found := repair(change, tunable))]


def edited_fields(pod: Document, generated: Document) -> list[str]:
    """Return the other fields of the pod and its container that differ, such as image."""
    current, desired = ({**item["spec"], **item["spec"]["containers"][0]} for item in (pod, generated))
    names = [name for name in {*current, *desired} - {*_SKIPPED_FIELDS} if current.get(name) != desired.get(name)]
    return sorted(names + (["containers"] if len(current["containers"]) > 1 else []))


def command_of(pod: Document) -> list[str]:
    """Return the command line of a static pod."""
    container = pod["spec"]["containers"][0]
    return normalized_command([*(container.get("command") or ()), *(container.get("args") or ())])


def normalized_command(words: Iterable[str]) -> list[str]:
    """Return each flag as one word with dashes. The components also accept `--some_flag value`."""
    command: list[str] = []
    for word in map(str, words):
        if word.startswith("--"):
            name, equals, value = word.partition("=")
            command.append(name.replace("_", "-") + equals + value)
        elif command and command[-1].startswith("--") and "=" not in command[-1] and not word.startswith("-"):
            command[-1] += f"={word}"
        else:
            command.append(word)
    return command


def changed_spec(pod: Document, generated: Document, applied: Collection[Change]) -> dict[str, Any]:
    """Return `containers` and `volumes` of the pod with the changes."""
    container, *others = pod["spec"]["containers"]
    section = with_changes(_as_section(pod), applied)
    flags = {change.path[1]: change.new or [] for change in applied if change.path[0] == "extraArgs"}
    command = [word for word in command_of(pod) if _flag(word)["name"] not in flags]
    command += [f"--{flag['name']}={flag['value']}" for entries in flags.values() for flag in entries]
    mounts = [entry["mount"] for entry in section["extraVolumes"] if entry["mount"]]
    container = {**container, "command": command, "env": section["extraEnvs"], "volumeMounts": mounts}
    container.pop("args", None)
    if "bind-address" in flags:
        container.update(item for item in generated["spec"]["containers"][0].items() if item[0] in _PROBES)
    volumes = {entry["name"]: entry["volume"] for entry in section["extraVolumes"]}
    return {"containers": [container, *others], "volumes": list(volumes.values())}


def _as_section(pod: Document) -> dict[str, Any]:
    container = pod["spec"]["containers"][0]
    mounts = container.get("volumeMounts") or []
    return {
        "extraArgs": [_flag(word) for word in command_of(pod) if word.startswith("--")],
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
