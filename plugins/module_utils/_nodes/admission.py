# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Test whether the API server can create pods at all."""

from __future__ import annotations

import re

DRY_RUN_POD = {
    "apiVersion": "v1",
    "kind": "Pod",
    "metadata": {"generateName": "quorum-kube-status-"},
    "spec": {"containers": [{"name": "pause", "image": "registry.k8s.io/pause:3.10"}]},
}


def admission_failure(kubectl_error: str) -> str:
    """Return the message of a server that could not decide about a pod, or "". A rejection by policy is no failure."""
    match = re.search(r"^Error from server \((?:InternalError|Timeout)\): (.*)", kubectl_error, re.MULTILINE)
    return match[1] if match else ""
