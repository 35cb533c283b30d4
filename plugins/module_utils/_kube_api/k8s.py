# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Apply or delete objects with the code of kubernetes.core.k8s and a confined client."""

from __future__ import annotations

import copy
from collections.abc import Mapping
from contextlib import suppress
from types import SimpleNamespace
from typing import Any

from .._base.data import Params, Result
from .._base.errors import InputError
from .access import ClusterAccess
from .kube_api import connect

with suppress(ImportError):  # `connect` reports it.
    from ansible_collections.kubernetes.core.plugins.module_utils.k8s.runner import get_definitions, perform_action
    from ansible_collections.kubernetes.core.plugins.module_utils.k8s.service import K8sService

_BOOKKEEPING = ("generation", "managedFields", "resourceVersion")


def send(params: Params, check_mode: bool) -> Result:
    """Apply or delete the objects in `resource_definition`; in check mode, in a server-side dry run.

    The parameters and the result are those of kubernetes.core.k8s with `apply` and `continue_on_error`. Its
    `run_module` would create a client of its own. So this calls the functions below it, which take the client as an
    argument (kubernetes.core 6; galaxy.yml and pyproject.toml exclude the next major version).
    """
    params = {**params, "resource_definition": copy.deepcopy(params["resource_definition"])}  # They get a namespace.
    module = SimpleNamespace(params=params, check_mode=check_mode, warn=_raise)
    try:
        with connect(ClusterAccess.from_params(params)) as client:
            client.dry_run = check_mode
            service = K8sService(client, module)
            results = [_send_object(service, definition, params) for definition in get_definitions(service, params)]
    except InputError as error:
        return {"failed": True, "msg": str(error)}
    return results[0] if len(results) == 1 else {"result": {"results": results}}


def _raise(warning: str) -> None:
    """kubernetes.core only warns if it cannot create an object because of a conflict."""
    raise ValueError(" ".join(warning.split()))


def _send_object(service: Any, definition: dict[str, Any], params: Params) -> Result:
    """Return the result for one object. If it has failed, `error` has the message and what else is known."""
    existing = None
    try:
        if params["state"] == "absent":
            return dict(perform_action(service, definition, params))
        resource = service.find_resource(definition["kind"], definition["apiVersion"], fail=True)
        existing = service.retrieve(resource, definition)
        if definition["metadata"].get("name"):
            stored, warnings = service.apply(resource, definition, existing)
        else:  # An apply needs the name, so `generateName` does not work with it.
            stored, warnings = service.create(resource, definition)
        if params.get("wait") and not service.wait(resource, stored)[0]:
            raise TimeoutError(f"it is not ready after {params['wait_timeout']} s")
    except Exception as error:  # The client, urllib3 and kubernetes.core have no common base class.
        details = {"msg": str(error), "on_update": existing is not None}
        if reason := getattr(error.__cause__, "reason", None):
            details["reason"] = reason
        return {"changed": False, "result": {}, "error": details}
    return {**compare(existing.to_dict() if existing else {}, stored), "warnings": warnings}


def compare(before: Mapping[str, Any], after: Mapping[str, Any]) -> Result:
    """Return `changed`, `method`, `diff` and `result` for an object that was applied. `before` is empty if it is new.

    kubernetes.core would ignore the order of a list, and count a new manager, or a status that is written meanwhile.
    """
    old, new = _content(before), _content(after)
    diff = {"before": old, "after": new} if old != new else {}
    return {"changed": old != new, "method": "apply" if before else "create", "diff": diff, "result": after}


def _content(value: Mapping[str, Any]) -> dict[str, Any]:
    metadata = {name: field for name, field in value.get("metadata", {}).items() if name not in _BOOKKEEPING}
    return {**{name: field for name, field in value.items() if name != "status"}, "metadata": metadata}
