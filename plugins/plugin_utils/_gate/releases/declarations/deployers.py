# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the custom resources whose controller deploys other objects, which the gate does not build."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from .....module_utils._kube.api.objects import Object, items, mapping, text
from .....module_utils._kube.validation.objects.served_apis import is_built_in_group
from ..files import DECLARATIONS, identity, kind_of
from ..model import CONFIGURATION_FILE, Unavailable

# These take their objects from a chart, a repository or a text. By API group:
_DEPLOYERS = {
    "addons.cluster.x-k8s.io": ("ClusterResourceSet", "HelmChartProxy"),
    "config.projectsveltos.io": ("ClusterProfile", "Profile"),
    "configsync.gke.io": ("RepoSync", "RootSync"),
    "fleet.cattle.io": ("Bundle", "GitRepo", "HelmOp"),
    "helm.cattle.io": ("HelmChart", "HelmChartConfig"),
    "helm.crossplane.io": ("Release",),
    "helm.k0sproject.io": ("Chart",),
    "helm.m.crossplane.io": ("Release",),
    "kappctrl.k14s.io": ("App",),
    "packaging.carvel.dev": ("PackageInstall",),
}


def deployed_by_controllers(objects: Iterable[Object]) -> Iterator[Unavailable]:
    """Yield a reason for each custom resource of a known deployer, and for each that has a whole manifest in it."""
    for value in objects:
        group, kind = kind_of(value)
        if is_built_in_group(group) or (group, kind) in DECLARATIONS:
            continue
        if kind in _DEPLOYERS.get(group, ()) or _has_manifest(value):
            fix = f"deploy these objects directly, or add the release to unchecked in {CONFIGURATION_FILE}"
            yield Unavailable(f"a controller deploys what {kind} {identity(value)[2]} names or contains", fix)


def _has_manifest(resource: Object) -> bool:
    """A reference has a kind, too, but no content. Many operators have the template of a claim."""
    pending = list(resource.values())
    while pending:
        value = pending.pop()
        fields = mapping(value)
        is_typed = text(fields.get("apiVersion")) and text(fields.get("kind")) not in ("", "PersistentVolumeClaim")
        if is_typed and fields.keys() & {"data", "metadata", "spec"}:
            return True
        pending += (*fields.values(), *items(value))
    return False
