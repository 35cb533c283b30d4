# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Apply and delete objects with the task's client."""

from __future__ import annotations

import base64
import time
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from functools import cache, partial
from http import HTTPStatus

from ....module_utils._base.errors import InputError
from ....module_utils._kube.api.apply_methods import MANIFEST
from ....module_utils._kube.api.objects import Object, field_at, items, mapping, mappings
from ....module_utils._kube.results.apply import ApiError, ObjectResult
from ....module_utils._kube.results.gate import ABSENT
from ....module_utils._kube.validation.custom.catalog import CRD
from ....module_utils._kube.validation.objects.removed_apis import REMOVED_APIS
from ....module_utils._kube_api.api_reader import StatusError
from ....module_utils._kube_api.client import Client, Resource, warnings_of
from ....module_utils._kube_api.session import may_have_acted
from ..request.options import GateOptions
from .dependencies import lacks_webhook
from .diffs import hide_secrets, with_change

_FIRST_PAUSE = 0.05
_MIN_LISTED = 10
_Read = Callable[[str, ObjectResult, Object], Object]


def send(client: Client, objects: Sequence[ObjectResult], options: GateOptions, check: bool) -> Iterator[ObjectResult]:
    """A `Send`. It waits until a CRD is established and, with the option `wait`, until a deleted object is gone."""
    write = _delete if options.state == ABSENT else partial(_apply, read=_reader(client, objects))
    for each in objects:
        try:
            version, kind = each.subject.api_version, each.subject.kind
            resource = client.resource(version, kind)
            if not resource and options.state == ABSENT:
                resource = _in_another_version(client, version, kind)
            if resource:
                yield write(client, resource, each, options, check)
            elif options.state == ABSENT and _may_have_gone(version, kind):  # Its objects have gone with it.
                yield each
            else:
                yield each._replace(error=ApiError.for_unknown_kind(each.manifest))
        except StatusError as error:
            yield _rejected(each, error, check)


def path_of(resource: Resource, manifest: Object, options: GateOptions) -> str:
    """Return the path of a manifest's object, or of its collection if it has no name."""
    metadata = mapping(manifest.get("metadata"))
    return resource.path(str(metadata.get("namespace") or options.manifests.namespace), str(metadata.get("name") or ""))


def _in_another_version(client: Client, version: str, kind: str) -> Resource | None:
    """An object outlives the API version of its manifest, and some kinds have moved to another group."""
    successor = REMOVED_APIS.get((version, kind), (0, ""))[1]
    groups = dict.fromkeys(each.rpartition("/")[0] for each in (version, successor) if "/" in each)
    served = (client.resource(other, kind) for group in groups for other in client.versions(group))
    return next(filter(None, served), None)


def _may_have_gone(version: str, kind: str) -> bool:
    """The group of a CRD has a dot. A kind that another group has never had is a mistake in the manifest."""
    return "." in version.rpartition("/")[0] or (version, kind) in REMOVED_APIS


def _reader(client: Client, objects: Sequence[ObjectResult]) -> _Read:
    """Return a function that gets the stored object behind the answer to a dry run. One list replaces many requests."""
    counts = Counter((each.subject.kind, each.subject.namespace) for each in objects)

    @cache
    def listed(collection: str, count: int) -> dict[str, Object]:
        with suppress(StatusError):
            page = client.get(collection, {"limit": 2 * count}) if count >= _MIN_LISTED else {}
            return {field_at(each, "metadata.uid"): each for each in mappings(page.get("items"))}
        return {}

    def read(path: str, sent: ObjectResult, answer: Object) -> Object:
        page = listed(path.rpartition("/")[0], counts[sent.subject.kind, sent.subject.namespace])
        item = page.get(field_at(answer, "metadata.uid"))
        if item and field_at(item, "metadata.resourceVersion") == field_at(answer, "metadata.resourceVersion"):
            return {"apiVersion": answer.get("apiVersion"), "kind": answer.get("kind"), **item}
        return dict(client.find(path))

    return read


def _apply(
    client: Client, resource: Resource, sent: ObjectResult, options: GateOptions, check: bool, read: _Read
) -> ObjectResult:
    method, manifest = options.apply_method or MANIFEST, _without_string_data(sent.manifest)
    path, query = path_of(resource, manifest, options), {"fieldManager": method.manager, **_dry_run(check)}
    if not field_at(manifest, "metadata.name"):  # An apply needs the name, so `generateName` does not work with it.
        created = client.request("POST", path, query, manifest)
        return with_change(sent, {}, created.value)._replace(warnings=created.warnings)
    # A dry run changes nothing, so it can read the object afterward, and only if there is one.
    before = {} if check or sent.is_new else client.find(path)
    # Forced server-side apply comes closest to a tool that patches, such as Helm 3.
    query["force"] = str(method.forces_conflicts or not method.server_side).lower()
    try:
        stored = client.request("PATCH", path, query, manifest, "application/apply-patch+yaml")
    except StatusError as error:
        return _rejected(sent, error, check, on_update=bool(client.find(path) if check else before))
    if field_at(stored.value, "metadata.deletionTimestamp"):
        return sent._replace(error=_being_deleted(stored.value))
    if check and not stored.is_created:
        before = read(path, sent, stored.value)
    result = with_change(sent, before, stored.value)._replace(warnings=stored.warnings)
    if check:
        is_served = sent.subject.kind != CRD or _is_established(before)
        return result._replace(is_current=before == stored.value and is_served)
    if sent.subject.kind == CRD:
        return _awaited(result, options, "established", lambda: _is_established(client.find(path)), client)
    return result


def _delete(client: Client, resource: Resource, sent: ObjectResult, options: GateOptions, check: bool) -> ObjectResult:
    path, unchanged = path_of(resource, sent.manifest, options), sent._replace(method="delete")
    if not (field_at(sent.manifest, "metadata.name") and (before := client.find(path))):
        return unchanged
    deleted = unchanged._replace(changed=True)
    # The API server reads the options from the body, and then ignores the query.
    body = {**_delete_options(options), "dryRun": ["All"] if check else []}
    try:
        response = client.request("DELETE", path, _dry_run(check), body)
    except StatusError as error:
        if error.status != HTTPStatus.NOT_FOUND:  # Otherwise the response to an earlier attempt was lost.
            raise
        return deleted
    deleted = deleted._replace(result=hide_secrets(response.value), warnings=response.warnings)
    if check or not options.wait:
        return deleted
    return _awaited(deleted, options, "gone", partial(_is_gone, client, path, before), client)


def _awaited(
    result: ObjectResult, options: GateOptions, state: str, is_done: Callable[[], bool], client: Client
) -> ObjectResult:
    """Return the result, with an error if the object is not in its state in time. A failed poll means "not yet"."""
    deadline, pause = time.monotonic() + options.wait_timeout, _FIRST_PAUSE
    while True:
        cause = ""
        try:
            with client.polling():
                if is_done():
                    return result
        except (InputError, StatusError) as error:
            cause = f": {error}"
        if (remaining := deadline - time.monotonic()) <= 0:
            return result._replace(error=ApiError(f"it is not {state} after {options.wait_timeout} s{cause}"))
        time.sleep(min(pause, remaining))
        pause = min(2 * pause, max(options.wait_sleep, _FIRST_PAUSE))


def _is_established(crd: Object) -> bool:
    conditions = mappings(field_at(crd, "status.conditions"))
    return any((each.get("type"), each.get("status")) == ("Established", "True") for each in conditions)


def _is_gone(client: Client, path: str, before: Object) -> bool:
    """A controller may have created another object of that name."""
    current = client.find(path)
    return not current or field_at(current, "metadata.uid") != field_at(before, "metadata.uid")


def _being_deleted(stored: Object) -> ApiError:
    finalizers = [*items(field_at(stored, "metadata.finalizers"))]
    if stored.get("kind") == "Namespace":
        finalizers += items(field_at(stored, "spec.finalizers"))
    waits = f", and only waits for the finalizers {', '.join(map(str, finalizers))}" if finalizers else ""
    return ApiError(f"it is being deleted{waits}; apply it again when it is gone")


def _delete_options(options: GateOptions) -> Object:
    """As in kubectl, dependents go, too. The API server's own default leaves the pods of a Job."""
    given = {name: value for name, value in (options.delete_options or {}).items() if value is not None}
    return {"apiVersion": "v1", "kind": "DeleteOptions", "propagationPolicy": "Background", **given}


def _dry_run(check: bool) -> dict[str, str]:
    return {"dryRun": "All"} if check else {}


def _rejected(sent: ObjectResult, error: StatusError, check: bool, on_update: bool = False) -> ObjectResult:
    status = ApiError(error.message or str(error), error.status, error.details, on_update)
    result = sent._replace(error=status, warnings=warnings_of(error.headers))
    if not check and may_have_acted(error) and not lacks_webhook(result):
        return result._replace(error=ApiError.for_unknown_result(str(error)))
    return result


def _without_string_data(manifest: Object) -> Object:
    """Move a Secret's `stringData` to `data`. Otherwise the manager does not own the keys, and a removed one stays."""
    strings = mapping(manifest.get("stringData"))
    if (manifest.get("apiVersion"), manifest["kind"]) != ("v1", "Secret") or not strings:
        return manifest
    has_only_strings = all(isinstance(value, str | None) for value in strings.values())
    if not (has_only_strings and isinstance(manifest.get("data"), dict | None)):  # The API server rejects it.
        return manifest
    data = {key: base64.b64encode((value or "").encode(errors="replace")).decode() for key, value in strings.items()}
    others = {name: value for name, value in manifest.items() if name != "stringData"}
    return {**others, "data": {**mapping(manifest.get("data")), **data}}
