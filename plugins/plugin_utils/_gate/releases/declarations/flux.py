# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The releases of Flux.

Source: the API references of Flux 2.7 (Kustomization v1, HelmRelease v2, ArtifactGenerator v1beta1).
"""

from __future__ import annotations

import os
import re
from collections.abc import Iterator

from .....module_utils._kube.api.apply_methods import FLUX, FLUX_HELM
from .....module_utils._kube.api.objects import Object, field_at, items, mapping, mappings, string_map, text
from .....module_utils._kube.api.urls import without_credentials
from ..files import parents
from ..model import Chart, Kustomization, Release, RemoteChart, Unavailable, Variables
from ..remote.versions import SEMVER_PREFIX
from .declaration import NAME_THE_VARIABLES, Declaration, parse_values

SECRET_KINDS = ("ExternalSecret", "SealedSecret", "Secret")  # Each usually leads to a Secret of the same name.
_OVERRIDES = ("components", "images", "namePrefix", "nameSuffix", "patches")
_BOOTSTRAP_SOURCE = "flux-system"  # `flux bootstrap` gives this name to the repository that it runs from.


def kustomization(declaration: Declaration) -> Release:
    """Return the release of a Kustomization."""
    spec = declaration.spec
    path = _path(declaration, mapping(spec.get("sourceRef")), text(spec.get("path")))
    if isinstance(path, Unavailable):
        return declaration.release(path)
    overrides = {key: spec[key] for key in _OVERRIDES if spec.get(key)}
    if namespace := text(spec.get("targetNamespace")):
        overrides["namespace"] = namespace
    variables = _variables(declaration, mapping(spec["postBuild"])) if spec.get("postBuild") else None
    return declaration.release(Kustomization(path, overrides, variables, reads_any_file=True), apply_method=FLUX)


def _path(declaration: Declaration, reference: Object, path: str) -> str | Unavailable:
    kind, name = text(reference.get("kind")), text(reference.get("name"))
    source = declaration.find(reference)
    url, path = text(field_at(source, "spec.url")), os.path.normpath(path.lstrip("/"))
    if variables := re.findall(r"\$\{(\w+)", path):
        return Unavailable(f"its path needs variables: {', '.join(variables)}", NAME_THE_VARIABLES)
    if kind == "ExternalArtifact":
        for origin, original in _artifact_origins(declaration, name, path):
            return _path(declaration, origin, original)
    is_own, repository = name == _BOOTSTRAP_SOURCE, declaration.repository
    if kind == "GitRepository":
        return declaration.locate(path, url, text(field_at(source, "spec.ref.branch")), is_own, _pin(source))
    # A pipeline may publish the repository, or one of its directories, as an artifact.
    if kind == "OCIRepository" and is_own and path != os.curdir:
        for directory in parents(os.path.abspath(declaration.document.file)):
            found = os.path.normpath(os.path.join(directory, path))
            if repository.contains(found) and os.path.isdir(found):
                return found
    if not kind:
        return Unavailable("it names no source", "add its sourceRef")
    return Unavailable(f"its source is remote: {without_credentials(url) or f'{kind} {name}'}")


def _pin(source: Object) -> str:
    """Return the revision of a GitRepository, unless that is a branch. The first of these fields wins."""
    reference = mapping(field_at(source, "spec.ref"))
    for field, prefix in (("commit", ""), ("name", ""), ("semver", SEMVER_PREFIX), ("tag", "refs/tags/")):
        if value := text(reference.get(field)):
            return prefix + value
    return ""


def _artifact_origins(declaration: Declaration, name: str, path: str) -> Iterator[tuple[Object, str]]:
    """Yield the Git source and the path from which an ArtifactGenerator copies a directory of an artifact."""
    near = declaration.repository.documents(list(declaration.repository.files)).documents
    for document in (*declaration.siblings, *near):
        if document.value["kind"] != "ArtifactGenerator":
            continue
        spec = mapping(document.value.get("spec"))
        sources = {text(source.get("alias")): source for source in mappings(spec.get("sources"))}
        artifacts = [artifact for artifact in mappings(spec.get("artifacts")) if artifact.get("name") == name]
        for copy in mappings([copy for artifact in artifacts for copy in items(artifact.get("copy"))]):
            alias, _slash, origin = text(copy.get("from")).removeprefix("@").partition("/")
            target = os.path.normpath(text(copy.get("to")).removeprefix("@artifact").lstrip("/"))
            rest, source = os.path.relpath(path, target), sources.get(alias, {})
            if origin.endswith("**") and not rest.startswith(os.pardir) and source.get("kind") == "GitRepository":
                yield source, os.path.join(origin.removesuffix("**"), rest)


def _variables(declaration: Declaration, settings: Object) -> Variables:
    """The values of a Secret are never used, so that no message can show them."""
    values: dict[str, str] = {}
    complete = True
    for reference in mappings(settings.get("substituteFrom")):
        found = declaration.find(reference) if reference.get("kind") == "ConfigMap" else {}
        is_known = bool(found) and "sops" not in found
        values.update(string_map(found.get("data")) if is_known else {})
        complete &= is_known
    values.update(string_map(settings.get("substitute")))
    return Variables({name: value.replace("\n", "") for name, value in values.items()}, complete)


def helm_release(declaration: Declaration) -> Release:
    """Return the release of a HelmRelease."""
    spec, subject = declaration.spec, declaration.subject
    chart, reference = mapping(field_at(spec, "chart.spec")), mapping(spec.get("chartRef"))
    if reference.get("kind") == "HelmChart":
        chart = mapping(declaration.find(reference).get("spec"))
    reference = mapping(chart.get("sourceRef")) or reference
    remote = _remote_chart(declaration, reference, chart)
    path = "" if remote else _path(declaration, reference, text(chart.get("chart")))
    if isinstance(path, Unavailable):
        return declaration.release(path)
    root = path.removesuffix(os.path.normpath(text(chart.get("chart")).lstrip("/")))
    files = [os.path.normpath(os.path.join(root, text(file).lstrip("/"))) for file in items(chart.get("valuesFiles"))]
    target = text(spec.get("targetNamespace"))
    source = Chart(
        path,
        text(spec.get("releaseName")) or "-".join(filter(None, (target, subject.name)))[:53].rstrip("-"),
        files,
        remote=remote,
        ignores_missing_files=bool(chart.get("ignoreMissingValuesFiles")),
        post_renderers=[mapping(renderer.get("kustomize")) for renderer in mappings(spec.get("postRenderers"))],
    )
    source = _with_values(source, declaration)
    creates = field_at(spec, "install.createNamespace") is True
    return declaration.release(
        source, namespace=target or subject.namespace, create_namespace=creates, apply_method=FLUX_HELM
    )


def _with_values(chart: Chart, declaration: Declaration) -> Chart:
    """Add `valuesFrom`, then `values`. An entry with a `targetPath` wins over both."""
    values, arguments, hidden = [], [], []
    for entry in mappings(declaration.spec.get("valuesFrom")):
        if entry.get("optional") is True and not _exists(entry, declaration):
            continue  # Flux installs the chart without it, so it is no excuse for an error.
        key = text(entry.get("valuesKey")) or "values.yaml"
        origin = f"{text(entry.get('kind'))} {text(entry.get('name'))}"
        content = _readable_data(entry, declaration).get(key)
        if not isinstance(content, str):
            hidden.append(origin)
        elif not (target := text(entry.get("targetPath"))):
            parsed, fault = parse_values(content, f"{key} of {origin}")
            values.append(parsed)
            chart = chart._replace(invalid_values=chart.invalid_values or fault)
        elif content[:1] in ("'", '"') and content.endswith(content[0]):
            arguments.append(f"--set-string={target}={content.strip(content[0])}")
        else:
            arguments.append(f"--set={target}={content}")
    values.append(mapping(declaration.spec.get("values")))
    return chart._replace(values=list(filter(None, values)), arguments=arguments, secrets=" or ".join(hidden))


def _exists(reference: Object, declaration: Declaration) -> bool:
    kinds = SECRET_KINDS if reference.get("kind") == "Secret" else ("ConfigMap",)
    return any(declaration.find({**reference, "kind": kind}) for kind in kinds)


def _readable_data(reference: Object, declaration: Declaration) -> Object:
    """Return the data of a ConfigMap that SOPS has not encrypted. No message may show the values of a Secret."""
    found = declaration.find(reference) if reference.get("kind") == "ConfigMap" else {}
    return {} if "sops" in found else mapping(found.get("data"))


def _remote_chart(declaration: Declaration, reference: Object, chart: Object) -> RemoteChart | None:
    """Return the chart in a HelmRepository or an OCIRepository. A digest wins over a range, and that over a tag."""
    source = mapping(declaration.find(reference).get("spec"))
    url, pin = text(source.get("url")), mapping(source.get("ref"))
    if url and reference.get("kind") == "HelmRepository":
        return RemoteChart.at(f"{url.rstrip('/')}/{text(chart.get('chart'))}", text(chart.get("version")))
    if url and reference.get("kind") == "OCIRepository" and not chart:
        version = text(pin.get("semver")) or text(pin.get("tag")).replace("_", "+")  # A tag cannot have a plus.
        return RemoteChart.at(url, version, text(pin.get("digest")))
    return None
