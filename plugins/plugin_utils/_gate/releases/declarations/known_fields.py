# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The settings of Flux and Argo CD that the gate applies, or that do not change which objects are deployed.

Any other field may, also one of a later version. Sources: the API types of Flux 2.9 and Argo CD 3.6.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from .....module_utils._kube.api.objects import Object, field_at, mapping, mappings
from ..model import CONFIGURATION_FILE, Unavailable

_ACCESS = "accessFrom certSecretRef insecure interval provider proxySecretRef secretRef serviceAccountName timeout url"
_CHART = "chart ignoreMissingValuesFiles interval reconcileStrategy sourceRef valuesFiles verify version"
_HELM_ACTION = """crds disableHooks disableOpenAPIValidation disableSchemaValidation disableTakeOwnership disableWait
    disableWaitForJobs remediation serverSideApply strategy timeout"""
# By kind, and by the path of a mapping or of a list of them. An ApplicationSource is one source of an Application.
_KNOWN: Mapping[str, Mapping[str, str]] = {
    "Application": {
        "spec": """destination ignoreDifferences info project revisionHistoryLimit source sourceHydrator sources
            syncPolicy""",
    },
    "ApplicationSet": {
        "spec": """applyNestedSelectors generators goTemplate goTemplateOptions preservedFields strategy syncPolicy
            template templatePatch""",
        "spec.syncPolicy": "preserveResourcesOnDeletion",
    },
    "ApplicationSource": {
        "source": "chart directory helm kustomize name path plugin ref repoURL targetRevision",
        "source.directory": "exclude include jsonnet recurse",
        "source.directory.jsonnet": "extVars libs tlas",
        "source.helm": """fileParameters ignoreMissingValueFiles kubeVersion namespace parameters passCredentials
            releaseName skipCrds skipSchemaValidation skipTests valueFiles values valuesObject version""",
        "source.kustomize": """commonAnnotations commonLabels components forceCommonAnnotations forceCommonLabels images
            labelWithoutSelector namePrefix nameSuffix namespace patches replicas""",
        "source.kustomize.patches": "options patch target",
    },
    "GitRepository": {
        "spec": f"{_ACCESS} gitImplementation ignore include recurseSubmodules ref sparseCheckout verify",
        "spec.ref": "branch commit name semver tag",
    },
    "HelmChart": {"spec": f"{_CHART} accessFrom"},
    "HelmRelease": {
        "spec": """chart chartRef commonMetadata dependsOn driftDetection healthCheckExprs install interval kubeConfig
            maxHistory persistentClient postRenderStrategy postRenderers releaseName rollback serviceAccountName
            storageNamespace suspend targetNamespace test timeout uninstall upgrade values valuesFrom waitStrategy""",
        "spec.chart.spec": _CHART,
        "spec.install": f"{_HELM_ACTION} createNamespace replace skipCRDs",
        "spec.postRenderers": "kustomize",
        "spec.upgrade": f"{_HELM_ACTION} chartNameChangeStrategy cleanupOnFail force",
        "spec.valuesFrom": "kind literal name optional targetPath valuesKey",
    },
    "HelmRepository": {"spec": f"{_ACCESS} passCredentials type"},
    "Kustomization": {
        "spec": """buildMetadata commonMetadata components decryption deletionPolicy dependsOn force healthCheckExprs
            healthChecks ignoreMissingComponents images interval kubeConfig namePrefix nameSuffix patches path postBuild
            prune retryInterval serviceAccountName sourceRef suspend targetNamespace timeout validation wait""",
        "spec.postBuild": "substitute substituteFrom substituteStrategy",
        "spec.postBuild.substituteFrom": "kind name optional",
    },
    "OCIRepository": {"spec": f"{_ACCESS} layerSelector ref verify", "spec.ref": "digest semver tag"},
}
_FLUX = "kustomize.toolkit.fluxcd.io"
# With these labels or annotations, the cluster keeps the object that it already has.
_NOT_UPDATED = {
    "argocd.argoproj.io/hook": ("skip",),
    f"{_FLUX}/reconcile": ("disabled",),
    f"{_FLUX}/ssa": ("ifnotpresent", "ignore"),
}


def unknown_settings(kind: str, name: str, value: Object) -> Iterator[Unavailable]:
    """Yield why the cluster may deploy something else for a declaration, or for an object that this one names."""
    fix = f"remove it, or add the release to unchecked in {CONFIGURATION_FILE}"
    for path, known in _KNOWN.get(kind, {}).items():
        found = field_at(value, path)
        for settings in (mapping(found), *mappings(found)):
            for key in sorted(settings.keys() - set(known.split()), key=str):
                if settings[key]:
                    yield Unavailable(f"the gate does not apply a field of {name}: {path}.{key}", fix)
    for field in ("metadata.annotations", "metadata.labels"):
        for key, setting in mapping(field_at(value, field)).items():
            if any(word in str(setting).lower() for word in _NOT_UPDATED.get(key, ())):
                yield Unavailable(f"the cluster may keep an earlier {name}: it has {key}: {setting}", fix)
