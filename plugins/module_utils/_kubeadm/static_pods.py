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
# A list item that is a flag, with or without quotes, a value and a comment.
_FLAG = re.compile(
    r"""^ *- +(?P<quote>["']?)--(?P<name>[\w-]+)=?(?P<value>.*?)(?P=quote)(?:[ \t]+#.*|[ \t\r]*)$""", re.MULTILINE
)


def image_tag(image: str) -> str:
    """Return the tag of an image reference, or "" if it has none."""
    return image.partition("@")[0].rpartition("/")[2].partition(":")[2]


def manifest_tag(manifest: str) -> str:
    """Return the tag of the first image in a manifest, or ""."""
    match = re.search(r"""^[ -]*image: ["']?([^\s"']+)""", manifest, re.MULTILINE)
    return image_tag(match[1]) if match else ""


def parse_flags(manifest: str) -> list[tuple[str, str]]:
    """Return the name, without dashes, and the value of each flag in a manifest, in order.

    In a `dict` of them the last value of a repeated flag wins, as it does in the component, unless the flag is a list.
    """
    return [(match["name"], match["value"]) for match in _FLAG.finditer(manifest)]


def list_flag(manifest: str, name: str) -> list[str]:
    """Return the distinct items of a flag that takes a list. Each occurrence of such a flag adds to it."""
    values = [value for flag, value in parse_flags(manifest) if flag == name]
    return list(dict.fromkeys(item for value in values for item in value.split(",")))


def with_flag(manifest: str, name: str, value: str) -> str:
    """Return the manifest with another value wherever it sets the flag. Quotes and comments stay."""

    def replace(match: re.Match[str]) -> str:
        if match["name"] != name:
            return match[0]
        return match[0].replace(f"--{name}={match['value']}", f"--{name}={value}", 1)

    return _FLAG.sub(replace, manifest)


def edited_flags(manifest: str, generated: str) -> list[str]:
    """Return the names of the flags that `generated` lacks or sets differently. Ignore order, also within a list."""
    return sorted({flag[0] for flag in _flags(manifest) - _flags(generated)})


def _flags(manifest: str) -> set[tuple[str, frozenset[str]]]:
    return {(f"--{name}", frozenset(value.split(","))) for name, value in parse_flags(manifest)}


def defined_component(manifest: str) -> str:
    """Return the component whose static pod a manifest defines, or ""."""
    names = "|".join((*COMPONENTS, "etcd"))
    match = re.search(rf"""^  name: ["']?({names})["']?$""", manifest, re.MULTILINE)
    return match[1] if match else ""


class Component(NamedTuple):
    """A static pod of the control plane. `error` is empty if it responds as healthy."""

    name: str
    error: str
    is_closed: bool = False  # Nothing listens on its port. One that is slow or not ready has not exited.
