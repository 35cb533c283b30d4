# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""End the ownership of the tool that has applied an object before, so that a line which is deleted later goes.

This deletes the tool's entry in `managedFields`, and adopts none of its fields. A merge of both entries would remove
what only the tool has set, such as `replicas`. To take only the shared fields would leave the tool their defaults.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from http import HTTPStatus

from ....module_utils._base.api_json import parse_response
from ....module_utils._base.errors import InputError
from ....module_utils._kube.api.applied_fields import LAST_APPLIED
from ....module_utils._kube.api.findings import STYLE, WARNING, Finding
from ....module_utils._kube.api.managers import superseded_entries
from ....module_utils._kube.api.objects import Object, field_at, mapping, text
from ....module_utils._kube.results.apply import ObjectResult
from ....module_utils._kube.results.gate import GateResult
from ....module_utils._kube_api.api_reader import StatusError
from ....module_utils._kube_api.client import Client, Resource

_ATTEMPTS = 5
_SECRETS = Resource("v1", "secrets", is_namespaced=True)


def take_over(client: Client, result: GateResult, manager: str) -> Iterator[Finding]:
    """Yield a warning for each failure. A field that the tool keeps would be invisible without it, so that stays."""
    findings = (each for each in (*result.findings, *result.known_findings) if each.certainty != STYLE)
    keeping = {each.object.title for each in findings if each.rule == "apply-keeps-field"}
    for each in result.applied or ():
        try:
            if each.subject.title not in keeping and superseded_entries(each.result, manager):
                _remove_entries(client, each, manager)
            if (each.subject.api_version, each.subject.kind) == ("v1", "Secret"):
                _remove_old_values(client, each, manager)
        except StatusError as error:
            yield _warning(each, str(error))
        except InputError as error:
            yield _warning(each, error.problems[0].found)
            return


def _remove_entries(client: Client, applied: ObjectResult, manager: str) -> None:
    stored, metadata = applied.result, applied.result["metadata"]
    if not (resource := client.resource(applied.subject.api_version, applied.subject.kind)):
        return
    path = resource.path(metadata.get("namespace", ""), metadata["name"])
    for attempt in range(1, _ATTEMPTS + 1):
        if not (entries := superseded_entries(stored, manager)):
            return
        try:
            client.request("PATCH", path, {"fieldManager": manager}, _removal(entries), "application/json-patch+json")
            return
        except StatusError as error:
            if error.status not in (HTTPStatus.NOT_FOUND, HTTPStatus.UNPROCESSABLE_ENTITY) or attempt == _ATTEMPTS:
                raise
        stored = client.find(path)


def _remove_old_values(client: Client, applied: ObjectResult, manager: str) -> None:
    """`kubectl apply` keeps a copy of a Secret in an annotation. That stays only if it has just kubectl's own keys."""
    if LAST_APPLIED not in _annotations(applied.result) or LAST_APPLIED in _annotations(applied.manifest):
        return
    path = _SECRETS.path(applied.result["metadata"]["namespace"], applied.result["metadata"]["name"])
    stored = client.find(path)
    with suppress(ValueError):
        copied = _keys(mapping(parse_response(text(_annotations(stored).get(LAST_APPLIED)))))
        if copied <= _keys(stored) - _keys(applied.manifest):
            return
    patch = {"metadata": {"annotations": {LAST_APPLIED: None}}}
    client.request("PATCH", path, {"fieldManager": manager}, patch, "application/merge-patch+json")


def _annotations(value: Object) -> Object:
    return mapping(field_at(value, "metadata.annotations"))


def _keys(secret: Object) -> set[str]:
    return {*mapping(secret.get("data")), *mapping(secret.get("stringData"))}


def _removal(entries: dict[int, Object]) -> list[Object]:
    """The positions shift when a controller writes the status, so test each one."""
    patch: list[Object] = []
    for index, entry in sorted(entries.items(), reverse=True):
        path = f"/metadata/managedFields/{index}"
        patch += [{"op": "test", "path": path, "value": entry}, {"op": "remove", "path": path}]
    return patch


def _warning(applied: ObjectResult, cause: str) -> Finding:
    kept = "a line that you delete, or an old value," if applied.subject.kind == "Secret" else "a line that you delete"
    message = f"the previous tool still manages its fields, so {kept} would stay: {cause}"
    return Finding("not-taken-over", WARNING, applied.subject, message, "run the task again")
