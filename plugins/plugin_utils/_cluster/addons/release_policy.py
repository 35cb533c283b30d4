# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Let only administrators write the Secrets in which Helm stores a release.

Helm keeps them in the release's namespace, where a tenant may write Secrets. An upgrade deletes each object that the
stored manifest lists and the chart lacks, and a repair applies that manifest, both with the administrator's rights.
A check before Helm starts would lose a race, so a ValidatingAdmissionPolicy rejects the tenant's writes.
"""

from __future__ import annotations

import time

from ....module_utils._kube.api.objects import Object
from .checks import AddonError
from .cluster import Cluster
from .records import NAMESPACE, PREFIX, Reference

_API = "admissionregistration.k8s.io/v1"
_PROBE = "quorum-kube-probe"
_DENIAL = "this release of Helm belongs to kube_addons, so only an administrator may change it"
_POLL_SECONDS = 0.25
_MIN_WAIT_SECONDS = 30
# Whoever may do the same to the add-on's record. That includes the controller that empties a deleted namespace.
_IS_ADMINISTRATOR = (
    f"authorizer.group('').resource('secrets').namespace('{NAMESPACE}').check(request.operation.lowerAscii()).allowed()"
)


def policy_references(name: str) -> list[Reference]:
    """Return the policy of an add-on's release, and its binding."""
    kinds = ("ValidatingAdmissionPolicy", "ValidatingAdmissionPolicyBinding")
    return [Reference(_API, kind, "", PREFIX + name) for kind in kinds]


def policy_objects(name: str, namespace: str) -> list[Object]:
    """Return the manifests of `policy_references`. The selector also matches a write that removes the labels."""
    rule = {"apiGroups": [""], "apiVersions": ["v1"], "resources": ["secrets"]}
    constraints = {
        "resourceRules": [{**rule, "operations": ["CREATE", "UPDATE", "DELETE"]}],
        "namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": namespace}},
        "objectSelector": {"matchLabels": _labels(name)},
    }
    is_probe = f"object != null && object.metadata.name == '{_PROBE}'"
    validation = {"expression": f"!({is_probe}) && {_IS_ADMINISTRATOR}", "message": _DENIAL, "reason": "Forbidden"}
    policy, binding = policy_references(name)
    return [
        {**policy.manifest, "spec": {"matchConstraints": constraints, "validations": [validation]}},
        {**binding.manifest, "spec": {"policyName": policy.name, "validationActions": ["Deny"]}},
    ]


def is_enforced(cluster: Cluster, name: str, namespace: str) -> bool:
    """Return whether the API server rejects the dry run of a Secret that the policy forbids to everybody."""
    metadata = {"name": _PROBE, "namespace": namespace, "labels": _labels(name)}
    (result,) = cluster.write([{"apiVersion": "v1", "kind": "Secret", "metadata": metadata}], check_mode=True)
    return result.error is not None and _DENIAL in result.error.message


def wait_until_enforced(cluster: Cluster, name: str, namespace: str) -> None:
    """Raise `AddonError` unless a new policy takes effect, which needs about a second."""
    deadline = time.monotonic() + max(cluster.timeout, _MIN_WAIT_SECONDS)
    while not is_enforced(cluster, name, namespace):
        if time.monotonic() > deadline:
            expected = "the admission plugin ValidatingAdmissionPolicy, which protects Helm's release"
            raise AddonError(f"the API server does not enforce the policy {PREFIX}{name} (expected {expected})")
        time.sleep(_POLL_SECONDS)


def untrusted(name: str, namespace: str, reason: str) -> AddonError:
    """Return the error for a stored release that somebody other than an administrator may have written."""
    selector = ",".join(f"{key}={value}" for key, value in _labels(name).items())
    return AddonError(
        f"the release that Helm has stored in the namespace {namespace} {reason}, so it is not used."
        " To install the chart again and take over its objects, delete the release's history and repeat the run:"
        f" kubectl delete secrets --namespace={namespace} --selector={selector}"
    )


def _labels(name: str) -> dict[str, str]:
    """Helm finds a release by these, whatever a Secret's name and type (Helm 4.2, `pkg/storage/storage.go`)."""
    return {"owner": "helm", "name": name}
