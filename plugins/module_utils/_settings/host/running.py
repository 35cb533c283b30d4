# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find out whether the process of a static pod has the settings in its files, and what else the kubelet could run."""

from __future__ import annotations

import re
from collections.abc import Iterable

from ..._base.errors import Problem
from ..._kubeadm.fields import Document
from ..._kubeadm.host import control_plane
from ..._kubeadm.paths import MANIFESTS, manifest_path
from ..._linux.host import Host
from ..._linux.processes import is_newer_than, read_process
from ..manifests import command_of, normalized_command


def second_manifests(host: Host, name: str) -> list[str]:
    """The kubelet reads each file whose name does not start with a dot, and runs only one of two pods of a name."""
    named = re.compile(rf"""\bname["']?: *["']?{name}["']?\s*(?:[,}}]|$)""", re.MULTILINE)
    return [
        path for path in host.glob(f"{MANIFESTS}/*") if path != manifest_path(name) and named.search(host.read(path))
    ]


def second_manifest_problems(host: Host, name: str, node_name: str = "") -> list[Problem]:
    """Return the files that could take the place of a changed manifest."""
    expected = "one manifest, or the kubelet may run the other; move it out of that directory"
    node = f" on {node_name}" if node_name else ""
    return [Problem(path + node, f"a second manifest of {name}", expected) for path in second_manifests(host, name)]


def process_difference(host: Host, name: str, pod: Document, files: Iterable[str] = ()) -> str:
    """Return how a running component differs from its manifest, or from `files` that it reads once; or ""."""
    wanted = command_of(pod)[1:]
    # The kubelet replaces $(NAME) with a variable's value.
    expanded = {_name(word) for word in wanted if "$" in word}
    for pid in control_plane.component_processes(host, name):
        if process := read_process(host, pid):
            running = normalized_command(filter(None, process.argv))[1:]
            for verb, words in (("lacks", {*wanted} - {*running}), ("also has", {*running} - {*wanted})):
                if names := sorted(set(map(_name, words)) - expanded):
                    return f"{verb} {', '.join(names)}"
            for path in files:
                if is_newer_than(host, path, process):
                    return f"has started before {path} changed"
    return ""


def _name(word: str) -> str:
    return word.partition("=")[0]
