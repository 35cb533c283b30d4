# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Comparison of the validation errors of the real API server and the gate."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Sequence
from typing import Any

from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import FeatureGates
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.validator import Validator
from ansible_collections.quorum.kube.tests.kubernetes.client import Client, Response

_UID = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")
# The tests disable the ServiceAccount admission plugin, which gives every pod an account (differences.md).
_SERVER_ONLY = re.compile("must not be specified when serviceAccountName is not set$")
_VOLUME_USER = re.compile(r"\.(defaultUser|user): Invalid value")
_NODE_AMOUNTS = ("status.capacity.", "status.allocatable.")
# Errors that upstream finds while it iterates over a map have no defined order.
_UNORDERED = re.compile(
    r"(labels|annotations|nodeSelector|matchLabels|options|limits|requests|selector|overhead|resources)(\[.*\])?(\.\w+)?$"
    r"|^(data|binaryData|spec\.(hard|capacity|limits))\[|^spec\.metrics\[\d+\]\.\w+$",
    re.DOTALL,
)


def server_lines(response: Response) -> list[str]:
    """Return the field errors of a rejection in the server's order, with generated UIDs masked."""
    lines = (f"{cause.get('field')}: {cause.get('message')}" for cause in response.causes)
    return [_UID.sub("uid-of-the-job", line) for line in lines if not _SERVER_ONLY.search(line)]


def without_undropped_users(lines: list[str], gates: FeatureGates) -> list[str]:
    """While their feature gate is off, the server drops the user fields of only one source of a volume."""
    has_two_types = any("may not specify more than 1 volume type" in line for line in lines)
    if has_two_types and not gates.enabled("AtomicWriteVolumeUserFields"):
        return [line for line in lines if not _VOLUME_USER.search(line)]
    return lines


def validity_difference(client: Client, validator: Validator, manifest: dict[str, Any]) -> str:
    """Describe how the gate differs from the server. Empty if they agree or if only admission rejects the object."""
    return compare(client.create(manifest, dry_run=True), validator, manifest)


def compare(response: Response, validator: Validator, manifest: dict[str, Any]) -> str:
    predicted = [error.text for error in validator.validate(manifest)]
    if response.accepted:
        return _listed("the server accepts it, the gate reports", predicted) if predicted else ""
    if response.status in (403, 404) or response.status >= 500:
        return ""
    if response.status == 400:
        return "" if predicted else f"the server cannot read it, the gate accepts it: {response.message}"
    actual = without_undropped_users(server_lines(response), validator.options.gates)
    if not predicted:
        return _listed("the gate accepts it, the server reports", actual)
    return line_difference(predicted, actual)


def line_difference(predicted: Sequence[str], actual: Sequence[str]) -> str:
    """Describe how two lists of errors differ in content or order, or return an empty string."""
    if Counter(predicted) != Counter(actual):
        missing, extra = Counter(actual) - Counter(predicted), Counter(predicted) - Counter(actual)
        return _listed("only the server reports", list(missing.elements())) + _listed(
            "only the gate reports", list(extra.elements())
        )
    if _ordered(predicted) != _ordered(actual):
        return _listed("the server's order is", _ordered(actual)) + _listed("the gate's order is", _ordered(predicted))
    return ""


def _ordered(lines: Sequence[str]) -> list[str]:
    paths = [(line.split(": ", 1)[0], line) for line in lines]
    return [line for path, line in paths if not path.startswith(_NODE_AMOUNTS) and not _UNORDERED.search(path)]


def _listed(title: str, lines: Sequence[str]) -> str:
    return "".join([f"{title}:\n", *(f"    {line}\n" for line in lines)]) if lines else ""
