# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Put the settings of the kubelet's drop-ins into the files of kubeadm."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from ..._base.errors import InputError, Problem
from ..._kubeadm.paths import KUBELET_FLAGS

_ARGUMENTS = re.compile(r'^KUBELET_KUBEADM_ARGS="(.*)"$', re.MULTILINE)


def merge_patch(config: Mapping[str, Any], drop_in: Mapping[str, Any]) -> dict[str, Any]:
    """Return the configuration that the kubelet gets from both. A null removes a field.

    It applies each drop-in as a JSON merge patch (mergeKubeletConfigurations in cmd/kubelet/app/server.go, 1.34).
    """
    merged = dict(config)
    for name, value in drop_in.items():
        if value is None:
            merged.pop(name, None)
        elif isinstance(value, Mapping):
            current = merged.get(name)
            merged[name] = merge_patch(current if isinstance(current, Mapping) else {}, value)
        else:
            merged[name] = value
    return merged


def with_flags(text: str, flags: Mapping[str, str]) -> str:
    """Return kubeadm-flags.env with these flags, too. Raise InputError if kubeadm has not written the file."""
    if not flags:
        return text
    if not (match := _ARGUMENTS.search(text)):
        raise InputError([Problem(KUBELET_FLAGS, "no line KUBELET_KUBEADM_ARGS", "the file that kubeadm writes")])
    arguments = match[1].split()
    arguments += [f"--{name}={value}" for name, value in flags.items() if f"--{name}={value}" not in arguments]
    return text[: match.start(1)] + " ".join(arguments) + text[match.end(1) :]
