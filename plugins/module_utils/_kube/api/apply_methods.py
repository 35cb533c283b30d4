# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The ways in which tools send a manifest to the API server. They differ in what it rejects, keeps and removes.

Sources: kubectl 1.37 `pkg/cmd/apply`; Helm 4 `pkg/kube/client.go`; fluxcd/pkg `ssa`; Argo CD 3 "Sync Options".
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import NamedTuple, Optional

from .applied_fields import applied_fields
from .managers import Manager, managers_of
from .objects import Object, field_at, mapping, text


class ApplyMethod(NamedTuple):
    """How a release is applied.

    `manager` is the tool's name in `metadata.managedFields`. With `forces_conflicts`, server-side apply takes a field
    from another manager instead of failing. With `annotates`, the tool copies the manifest into an annotation.
    With `undoes_kubectl`, it first takes over all fields that kubectl has set.
    """

    tool: str
    manager: str
    server_side: bool = False
    forces_conflicts: bool = False
    annotates: bool = False
    undoes_kubectl: bool = False


CLIENT_SIDE = ApplyMethod("kubectl apply", "kubectl-client-side-apply", annotates=True)
SERVER_SIDE = ApplyMethod("kubectl apply --server-side", "kubectl", server_side=True)
HELM = ApplyMethod("Helm", "helm", server_side=True)
"""Helm 4. It keeps patching a release that Helm 3 has installed, which the stored objects show."""
FLUX = ApplyMethod("Flux", "kustomize-controller", server_side=True, forces_conflicts=True, undoes_kubectl=True)
FLUX_HELM = ApplyMethod("Flux", "helm-controller", server_side=True, forces_conflicts=True)
ARGO_CD = ApplyMethod("Argo CD", "argocd-controller", annotates=True)
ARGO_CD_SERVER_SIDE = ApplyMethod("Argo CD", "argocd-controller", server_side=True, forces_conflicts=True)
"""An Application with the sync option `ServerSideApply=true`."""
HELM_3 = ApplyMethod("Helm 3", "helm")
MANIFEST = ApplyMethod("quorum.kube.manifest", "quorum.kube.manifest", server_side=True, forces_conflicts=True)
"""The module `manifest`. A task can name another manager, or turn the forcing off."""
ADDON = ApplyMethod("kube_addons", "quorum.kube", server_side=True, forces_conflicts=True)
"""The add-ons. Each has its own manager."""

HOOKS = ("argocd.argoproj.io/hook", "helm.sh/hook")
_ARGO_CD_REPLACE = ARGO_CD._replace(annotates=False)
_BY_MANAGER = {method.manager: method for method in (MANIFEST, SERVER_SIDE, HELM, FLUX, FLUX_HELM, ARGO_CD_SERVER_SIDE)}


def default_method(manifests: Iterable[Object]) -> ApplyMethod:
    """Return the method for a release of which only the objects are known: Helm if they have its label."""
    labels = (mapping(field_at(each, "metadata.labels")) for each in manifests)
    return HELM if any(each.get("app.kubernetes.io/managed-by") == "Helm" for each in labels) else CLIENT_SIDE


def method_for(
    manifest: Object, stored: Optional[Object], given: Optional[ApplyMethod], default: ApplyMethod
) -> ApplyMethod:
    """Return how one object is applied: with the `given` method, as it was the last time, or with the default."""
    managers = [each for each in managers_of(stored) if not each.subresource]
    previous = [_BY_MANAGER[each.name] for each in managers if each.applies and each.name in _BY_MANAGER]
    names = {each.name for each in managers}
    patched = (each for each in (HELM, FLUX_HELM, ARGO_CD, CLIENT_SIDE) if each.manager in names)
    if MANIFEST in previous:  # The tool from which it has taken over stays a manager.
        previous = [MANIFEST]
    method = given or next(iter(previous), None) or next(patched, default)
    if method in (HELM, FLUX_HELM) and method.manager in names and method not in previous:
        return HELM_3._replace(manager=method.manager)
    labels, annotations = (mapping(field_at(manifest, f"metadata.{name}")) for name in ("labels", "annotations"))
    if method == FLUX and text({**labels, **annotations}.get("kustomize.toolkit.fluxcd.io/ssa")).lower() == "merge":
        return FLUX._replace(undoes_kubectl=False)
    options = text(annotations.get("argocd.argoproj.io/sync-options"))
    if method == ARGO_CD or (given is None and method.annotates):
        if "Replace=true" in options:
            return _ARGO_CD_REPLACE
        if "ServerSideApply=true" in options:
            return ARGO_CD_SERVER_SIDE
    return ARGO_CD if method == ARGO_CD_SERVER_SIDE and "ServerSideApply=false" in options else method


def is_applier(manager: Manager, method: ApplyMethod) -> bool:
    """Return whether the fields of a manager are those of the tool. kubectl takes over its client-side fields."""
    is_kubectl = (method.tool, method.manager) == (SERVER_SIDE.tool, SERVER_SIDE.manager)
    is_migrated = is_kubectl and manager.name == CLIENT_SIDE.manager
    is_undone = method.undoes_kubectl and manager.name.startswith(("before-first-apply", "kubectl"))
    return not manager.subresource and (manager.name == method.manager or is_migrated or is_undone)


def replaces_object(manifest: Object, method: ApplyMethod) -> bool:
    """Return whether nothing of the stored object stays: that of a hook, or with Argo CD's `Replace=true`."""
    return method == _ARGO_CD_REPLACE or not mapping(field_at(manifest, "metadata.annotations")).keys().isdisjoint(
        HOOKS
    )


def resets_replicas(method: ApplyMethod, stored: Object) -> bool:
    """Return whether the stored object shows that a manifest without `spec.replicas` sets them to the default of 1."""
    managers = managers_of(stored)
    if method.annotates:
        is_server_side = any(manager.applies and not manager.subresource for manager in managers)
        return not is_server_side and field_at(applied_fields(stored), "spec.replicas") is not None
    owners = [manager for manager in managers if manager.owns("spec.replicas")]
    return bool(owners) and all(is_applier(owner, method) for owner in owners)
