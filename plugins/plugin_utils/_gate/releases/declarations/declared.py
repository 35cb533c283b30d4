# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The releases that objects of Flux and Argo CD declare."""

from __future__ import annotations

from collections.abc import Sequence

from .....module_utils._kube.api.documents import Document
from ..files import APPLICATION, APPLICATION_SET, DECLARATIONS, FLUX_KUSTOMIZATION, HELM_RELEASE, RESOURCE_SET, kind_of
from ..model import Release, Unavailable
from ..repository import Repository
from . import argo_cd, flux
from .declaration import Declaration

REFERENCED_KINDS = frozenset(
    [
        *("ArtifactGenerator", "Bucket", "ConfigMap", "GitRepository", "HelmChart", "HelmRepository", "OCIRepository"),
        *flux.SECRET_KINDS,
    ]
)
"""The kinds that a declaration may take from another release of its environment."""
# A patch has none of these.
_SOURCE_FIELDS = frozenset(["chart", "chartRef", "generators", "source", "sourceHydrator", "sourceRef", "sources"])


def declared_by(documents: Sequence[Document], siblings: Sequence[Document], repository: Repository) -> list[Release]:
    """Return the releases that the objects of Flux and Argo CD among the documents declare."""
    releases: list[Release] = []
    for document in documents:
        kind = kind_of(document.value)
        if kind not in DECLARATIONS:
            continue
        declaration = Declaration(document, siblings, repository)
        if kind == RESOURCE_SET:
            fix = "pipe the output of `flux-operator build resourceset` into `kubectl gate -f -`"
            releases.append(declaration.release(Unavailable("the gate does not render a ResourceSet", fix)))
        elif _SOURCE_FIELDS.isdisjoint(declaration.spec):
            continue
        elif kind == FLUX_KUSTOMIZATION:
            releases.append(flux.kustomization(declaration))
        elif kind == HELM_RELEASE:
            releases.append(flux.helm_release(declaration))
        elif kind == APPLICATION:
            releases += argo_cd.application(declaration)
        elif kind == APPLICATION_SET:
            releases += argo_cd.application_set(declaration)
    return releases
