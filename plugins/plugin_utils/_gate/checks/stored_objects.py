# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Let the checks see each workload as the API server will store it, and send it as it is written."""

from __future__ import annotations

from ....module_utils._kube.api.apply_methods import CLIENT_SIDE, default_method, method_for
from ....module_utils._kube.api.objects import field_at
from ....module_utils._kube.api.stored_object import after_apply
from ....module_utils._kube.api.workloads import WORKLOADS
from ....module_utils._kube.results.gate import GateResult
from ....module_utils._kube.scheduling.cluster.snapshot import in_namespace, namespaced_name
from ..request.request import Request


def as_stored(request: Request) -> Request:
    """Return the request with the fields that the apply keeps in the workloads of the cluster."""
    if not request.cluster or request.kept is not None:
        return request
    documents, namespace = list(request.manifests.documents.documents), request.manifests.namespace
    kinds = WORKLOADS.keys() & {document.value["kind"] for document in documents}
    stored = {(kind, *namespaced_name(each)): each for kind in kinds for each in request.snapshot.of(kind)}
    is_built = request.is_built or request.options.kustomize
    default = CLIENT_SIDE if is_built else default_method(document.value for document in documents)
    kept, dry_runs = {}, dict(request.snapshot.dry_runs)
    for index, document in enumerate(documents):
        manifest = document.value
        key = manifest["kind"], *namespaced_name(in_namespace(manifest, namespace))
        if key not in stored:
            continue
        method = method_for(manifest, stored[key], request.options.apply_method, default)
        value, fields = after_apply(manifest, stored[key], method)
        if fields:
            documents[index], kept[key] = document._replace(value=value, manifest=manifest), fields
            if key in dry_runs:  # The API server has kept them, too.
                dry_runs[key] = dry_runs[key]._replace(template=field_at(value, "spec.template"))
    if not kept:
        return request
    snapshot = request.snapshot.copy()
    snapshot.dry_runs = dry_runs
    return request._replace(cluster=request.cluster._replace(snapshot=snapshot), kept=kept).with_documents(documents)


def as_written(result: GateResult) -> GateResult:
    """Return the result with the manifests in place of the objects of `as_stored`."""
    objects = [each._replace(document=each.document.as_written()) for each in result.objects]
    return result._replace(documents=[each.as_written() for each in result.documents], objects=objects)
