# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Render a chart as `helm install` would for the target cluster."""

from __future__ import annotations

import os
from collections.abc import Sequence

from ...module_utils._input.manifests import load
from ...module_utils._kube.api.documents import Documents
from ...module_utils._kube.api.errors import InputError, Problem
from ...module_utils._kube.api.objects import field_at, mappings, text
from ...module_utils._kube.api.versions import FeatureGates
from ...module_utils._kube.scheduling.cluster.snapshot import Snapshot
from ...module_utils._kube.validation.objects.served_apis import served_by_default
from .programs import BuildError, run_program


def api_versions(gates: FeatureGates, snapshot: Snapshot) -> list[str]:
    """Return the cluster's `.Capabilities.APIVersions`: each `group/version`, and each `group/version/Kind`."""
    kinds = served_by_default(gates)
    for crd in snapshot.of("CustomResourceDefinition"):
        group, kind = text(field_at(crd, "spec.group")), text(field_at(crd, "spec.names.kind"))
        served = (each for each in mappings(field_at(crd, "spec.versions")) if each.get("served"))
        kinds += ((f"{group}/{text(each.get('name'))}", kind) for each in served)
    return sorted({name for version, kind in kinds for name in (version, f"{version}/{kind}")})


def render(chart: str, values: Sequence[str], namespace: str, gates: FeatureGates, snapshot: Snapshot) -> Documents:
    """Return the objects that Helm installs. Raise `InputError` if the chart does not render."""
    command = ["helm", "template", "release-name", os.path.abspath(chart), "--include-crds", "--skip-tests"]
    command += [f"--namespace={namespace}", f"--kube-version={gates.version}"]
    command += [f"--api-versions={each}" for each in api_versions(gates, snapshot)]
    command += [f"--values={os.path.abspath(each)}" for each in values]
    try:
        built = load(definition=run_program(command))
    except BuildError as error:
        raise InputError([Problem("chart", str(error), "a chart that `helm template` accepts")]) from None
    file = os.path.join(chart, "Chart.yaml")
    unreadable = [{**entry, "file": file, "line": None} for entry in built.unreadable]
    return Documents([each._replace(file=file, line=None) for each in built.documents], unreadable, {})
