# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the manifests that kubeadm writes, without a YAML library."""

from __future__ import annotations

import re
from typing import NamedTuple

API_SERVER = "kube-apiserver"
COMPONENTS = (API_SERVER, "kube-controller-manager", "kube-scheduler")
RESTARTED_AT = "quorum.kube/restarted-at"


def image_tag(image: str) -> str:
    """Return the tag of an image reference, or "" if it has none."""
    return image.partition("@")[0].rpartition("/")[2].partition(":")[2]


def manifest_tag(manifest: str) -> str:
    """Return the tag of the first image in a manifest, or ""."""
    match = re.search(r"""^[ -]*image: ["']?([^\s"']+)""", manifest, re.MULTILINE)
    return image_tag(match[1]) if match else ""


def edited_flags(manifest: str, generated: str) -> list[str]:
    """Return the names of the flags that `generated` lacks or sets differently. Ignore order, also within a list."""
    return sorted({flag[0] for flag in _flags(manifest) - _flags(generated)})


def _flags(manifest: str) -> set[tuple[str, frozenset[str]]]:
    found = re.findall(r"""^ *- ["']?(--[\w-]+)=?(.*?)["']?$""", manifest, re.MULTILINE)
    return {(name, frozenset(value.split(","))) for name, value in found}


def defined_component(manifest: str) -> str:
    """Return the component whose static pod a manifest defines, or ""."""
    names = "|".join((*COMPONENTS, "etcd"))
    match = re.search(rf"""^  name: ["']?({names})["']?$""", manifest, re.MULTILINE)
    return match[1] if match else ""


class Component(NamedTuple):
    """A static pod of the control plane. `error` is empty if it responds as healthy."""

    name: str
    error: str
