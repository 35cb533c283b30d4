# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parse the return value of kubernetes.core.k8s, and hide the data of Secrets."""

from __future__ import annotations

import ast
import json
import re
from collections.abc import Mapping, Sequence
from typing import Any

from ....module_utils._kube.api.applied_fields import LAST_APPLIED
from ....module_utils._kube.api.objects import mapping
from ....module_utils._kube.results.apply import ApiError, ObjectResult

_HIDDEN = "(hidden)"
_BODY = re.compile(r"""(?P<text>{.*})|(?P<literal>b'.*'|b".*")""", re.DOTALL)
_UNKNOWN_KIND = re.compile(r"Failed to find exact match for (.+)\.([^.]+) by ")


class ModuleFailedError(Exception):
    """kubernetes.core.k8s failed without a result per object, for example because it could not connect."""


def parse_results(sent: Sequence[ObjectResult], returned: Mapping[str, Any]) -> list[ObjectResult]:
    """Return the sent objects with their outcome, or raise `ModuleFailedError`."""
    if returned.get("failed"):
        raise ModuleFailedError(str(returned.get("msg") or returned.get("module_stderr") or "no message"))
    entries = returned["result"]["results"] if len(sent) > 1 else [returned]
    return [
        each._replace(
            changed=bool(entry.get("changed")),
            method=str(entry.get("method") or ""),
            result=hide_secrets(entry.get("result") or {}),
            diff=entry.get("diff") or {},
            warnings=[str(warning) for warning in entry.get("warnings") or ()],
            error=parse_error(entry["error"]) if entry.get("error") else None,
        )
        for each, entry in zip(sent, entries, strict=True)
    ]


def parse_error(error: Mapping[str, Any]) -> ApiError:
    """Extract the API server's Status, which kubernetes.core embeds in its message as JSON or as a bytes literal."""
    message = str(error.get("msg") or error.get("reason") or "rejected without a message")
    if match := _UNKNOWN_KIND.match(message):
        version, kind = match.groups()
        message = f'no matches for kind "{kind}" in version "{version}"'
        return ApiError(message, 404, unknown_kind=(version.rpartition("/")[0], kind))
    body = _BODY.search(message)
    try:
        status = mapping(body and json.loads(body["text"] or ast.literal_eval(body["literal"])))
    except (SyntaxError, ValueError):
        status = {}
    if "message" not in status:
        return ApiError(message)
    on_update = bool(error.get("on_update"))
    return ApiError(str(status["message"]), int(status.get("code") or 0), status.get("details") or {}, on_update)


def hide_secrets(value: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return the object with the values of a Secret hidden. The keys stay visible."""
    if value.get("kind") != "Secret":
        return value
    hidden = {key: dict.fromkeys(value[key], _HIDDEN) for key in ("data", "stringData") if mapping(value.get(key))}
    metadata: Any = value.get("metadata")
    if LAST_APPLIED in mapping(mapping(metadata).get("annotations")):
        metadata = {**metadata, "annotations": {**metadata["annotations"], LAST_APPLIED: _HIDDEN}}
    return {**value, **hidden, "metadata": metadata}


def ansible_diff(changed: ObjectResult) -> dict[str, Any]:
    """Return what `--diff` shows for a changed object, without secrets."""
    kind, title = changed.subject.kind, changed.subject.title
    before, after = changed.diff.get("before") or {}, changed.diff.get("after") or {}
    if changed.method == "create":
        before, after = {}, hide_secrets(changed.manifest)
    elif changed.method == "delete":
        before, after = hide_secrets({"kind": kind, "metadata": changed.manifest.get("metadata")}), {}
    elif kind == "Secret":
        before, after = hide_secrets({"kind": kind, **before}), hide_secrets({"kind": kind, **after})
    return {"before_header": title, "after_header": title, "before": before, "after": after}
