# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The ways in which tools send a manifest to the API server. They differ in what it rejects, keeps and removes.

Sources: kubectl 1.37 `pkg/cmd/apply`; Helm 4 `pkg/kube/client.go`; fluxcd/pkg `ssa`; Argo CD 3 "Sync Options".
"""

from __future__ import annotations

from typing import NamedTuple


class ApplyMethod(NamedTuple):
    """How a release is applied.

    `manager` is the tool's name in `metadata.managedFields`. With `forces_conflicts`, server-side apply takes a field
    from another manager instead of failing. With `annotates`, the tool copies the manifest into an annotation.
    """

    tool: str
    manager: str
    server_side: bool = False
    forces_conflicts: bool = False
    annotates: bool = False


CLIENT_SIDE = ApplyMethod("kubectl apply", "kubectl-client-side-apply", annotates=True)
SERVER_SIDE = ApplyMethod("kubectl apply --server-side", "kubectl", server_side=True)
HELM = ApplyMethod("Helm", "helm", server_side=True)
"""Helm 4. It keeps patching a release that Helm 3 has installed, which the stored objects show."""
FLUX = ApplyMethod("Flux", "kustomize-controller", server_side=True, forces_conflicts=True)
FLUX_HELM = ApplyMethod("Flux", "helm-controller", server_side=True, forces_conflicts=True)
ARGO_CD = ApplyMethod("Argo CD", "argocd-controller", annotates=True)
ARGO_CD_SERVER_SIDE = ApplyMethod("Argo CD", "argocd-controller", server_side=True, forces_conflicts=True)
"""An Application with the sync option `ServerSideApply=true`."""
PATCH = ApplyMethod("kubernetes.core.k8s", "OpenAPI-Generator")
"""A patch, which never removes a field."""
