# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The requests with which status tests authorization and admission. None of them stores an object."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import Any

Object = Mapping[str, Any]
_WATCHES = ({"resource": "services"}, {"group": "discovery.k8s.io", "resource": "endpointslices"})
_RENEWAL = {"group": "certificates.k8s.io", "resource": "certificatesigningrequests", "subresource": "selfnodeclient"}


def access_reviews(objects: Iterable[Object]) -> Object:
    """Return a List of SubjectAccessReviews for the permissions whose loss leaves all pods and nodes ready."""
    accounts = {
        item["spec"].get("serviceAccountName", "default")
        for item in objects
        if item["kind"] == "Pod" and item["metadata"].get("labels", {}).get("k8s-app") in ("kube-dns", "kube-proxy")
    }
    specs: list[Object] = [
        {"user": f"system:serviceaccount:kube-system:{name}", "resourceAttributes": {"verb": "watch", **resource}}
        for name in sorted(accounts)
        for resource in _WATCHES
    ]
    specs.append({"groups": ["system:nodes"], "resourceAttributes": {"verb": "create", **_RENEWAL}})
    items = [{"apiVersion": "authorization.k8s.io/v1", "kind": "SubjectAccessReview", "spec": spec} for spec in specs]
    return {"apiVersion": "v1", "kind": "List", "items": items}


def denied(reviews: Object, allowed: Iterable[str]) -> Iterator[str]:
    """Describe what each subject may not do. `allowed` has "true" or "false" for each review."""
    resources: dict[str, list[str]] = {}
    for spec in (review["spec"] for review, result in zip(reviews["items"], allowed) if result == "false"):
        request = spec["resourceAttributes"]
        name = "/".join(filter(None, (request["resource"], request.get("subresource"))))
        resources.setdefault(f"{spec.get('user') or spec['groups'][0]} may not {request['verb']}", []).append(name)
    return (f"{subject} {' or '.join(names)}" for subject, names in resources.items())
