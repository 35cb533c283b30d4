# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read and validate the settings of the kubelet."""

from __future__ import annotations

from typing import Any

from ..._base.errors import RefusalError
from ..._kubeadm.fields import Document
from ..._kubeadm.host.configuration import document_problems
from ..._kubeadm.host.documents import parse_document
from ..._kubeadm.paths import KUBELET_CONFIG, KUBELET_DROP_IN
from ..._linux.host import Host
from ..._linux.processes import find_host_processes
from ..kubelet_settings import VARIABLE, KubeletChange


def read_change(host: Host, node_name: str, drop_in: Document) -> KubeletChange:
    """Compare the files of a node with a new drop-in. Raise RefusalError if it is invalid, or cannot be applied."""
    change = KubeletChange(_read(host, KUBELET_CONFIG), _read(host, KUBELET_DROP_IN), drop_in)
    if change.changes:
        _validate(host, f"{VARIABLE} of {node_name}", drop_in)
    problems = list(change.problems(node_name))
    for kubelet in find_host_processes(host, "kubelet")[:1]:
        problems += change.overridden(node_name, kubelet.flags)
    if problems:
        raise RefusalError(problems)
    return change


def validate_drop_in(host: Host) -> None:
    """Raise RefusalError unless kubeadm knows all fields in the drop-in of a new node."""
    if drop_in := _read(host, KUBELET_DROP_IN):
        _validate(host, VARIABLE, drop_in)


def _validate(host: Host, place: str, drop_in: Document) -> None:
    if problems := document_problems(host, place, drop_in):
        raise RefusalError(problems)


def _read(host: Host, path: str) -> dict[str, Any]:
    return parse_document(host, host.read(path))
