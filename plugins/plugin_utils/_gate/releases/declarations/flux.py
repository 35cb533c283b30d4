# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The releases of Flux.

Source: the API references of Flux 2.7 (Kustomization v1, HelmRelease v2, ArtifactGenerator v1beta1).
"""

from __future__ import annotations

import os
import re
from collections.abc import Iterator, Sequence

from .....module_utils._kube.api.apply_methods import FLUX, FLUX_HELM
from .....module_utils._kube.api.objects import Object, field_at, items, mapping, mappings, string_map, text
from .....module_utils._kube.api.urls import without_credentials
from ..files import parents
from ..model import NAME_THE_VARIABLES, Chart, Kustomization, Release, RemoteChart, Unavailable, Variables
from ..remote.versions import SEMVER_PREFIX
from ..repository import leaves_root
from .declaration import Declaration, parse_values

SECRET_KINDS = ("ExternalSecret", "SealedSecret", "Secret")  # Each usually leads to a Secret of the same name.
_OVERRIDES = ("buildMetadata", "components", "images", "namePrefix", "nameSuffix", "patches")
_BOOTSTRAP_SOURCE = "flux-system"  # `flux bootstrap` gives this name to the repository that it runs from.


def kustomization(declaration: Declaration) -> Release:
    """Return the release of a Kustomization."""
    spec = declaration.spec
    path = _path(declaration, mapping(spec.get("sourceRef")), text(spec.get("path")))
    if isinstance(path, Unavailable):
        return declaration.release(path)
    for component in map(text, items(spec.get("components"))):
        if os.path.isabs(component) or leaves_root(os.path.join(text(spec.get("path")), component)):
            return declaration.release(Unavailable.above_root(component))
    overrides = {key: spec[key] for key in _OVERRIDES if spec.get(key)}
    if namespace := text(spec.get("targetNamespace")):
        overrides["namespace"] = namespace
    variables = _variables(declaration, mapping(spec["postBuild"])) if spec.get("postBuild") else None
    if older := [key for key in ("patchesJson6902", "patchesStrategicMerge") if spec.get(key)]:
        declaration.gap = Unavailable(f"it is checked only without the removed field {older[0]}", "use patches")
    source = Kustomization(path, overrides, variables, reads_any_file=True)
    return declaration.release(source, apply_method=FLUX, common_metadata=mapping(spec.get("commonMetadata")))


def _path(declaration: Declaration, reference: Object, path: str) -> str | Unavailable:
    kind, name = text(reference.get("kind")), text(reference.get("name"))
    source = declaration.find(reference)
    url, path = text(field_at(source, "spec.url")), os.path.normpath(path.lstrip("/"))
    if variables := re.findall(r"\$\{(\w+)", path):
        return Unavailable(f"its path needs variables: {', '.join(variables)}", NAME_THE_VARIABLES)
    if leaves_root(path):
        return Unavailable.above_root(path)
    if kind == "ExternalArtifact":
        for origin, original in _artifact_origins(declaration, name, path):
            return _path(declaration, origin, original)
    if kind == "GitRepository":
        branch = text(field_at(source, "spec.ref.branch"))
        return declaration.locate(path, url, branch, name == _BOOTSTRAP_SOURCE, _pin(source))
    if not kind:
        return Unavailable("it names no source", "add its sourceRef")
    # A pipeline may publish the repository, or one of its directories, as an artifact.
    above = parents(os.path.abspath(declaration.document.file)) if path != os.curdir else ()
    paths = (os.path.normpath(os.path.join(directory, path)) for directory in above)
    local = next((found for found in paths if declaration.repository.contains(found) and os.path.isdir(found)), "")
    if local and kind == "OCIRepository" and name == _BOOTSTRAP_SOURCE:
        return local
    reason = f"its source is remote: {without_credentials(url) or f'{kind} {name}'}"
    return Unavailable(reason, path=local if declaration.subject.kind == "Kustomization" else "")


def _pin(source: Object) -> str:
    """Return the revision of a GitRepository, unless that is a branch. The first of these fields wins."""
    reference = mapping(field_at(source, "spec.ref"))
    for field, prefix in (("commit", ""), ("name", ""), ("semver", SEMVER_PREFIX), ("tag", "refs/tags/")):
        if value := text(reference.get(field)):
            return prefix + value
    return ""


def _artifact_origins(declaration: Declaration, name: str, path: str) -> Iterator[tuple[Object, str]]:
    """Yield each source from which an ArtifactGenerator copies a directory of an artifact, and its path there."""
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
            is_own = source.get("kind") == "GitRepository" or source.get("name") == _BOOTSTRAP_SOURCE
            if origin.endswith("/"):  # As with `cp`, the directory keeps its name in the target.
                rest = f"{rest}/".removeprefix(f"{os.path.basename(origin[:-1])}/")
            if is_own and origin.endswith(("**", "/")) and not rest.startswith(os.pardir):
                yield source, os.path.normpath(os.path.join(origin.removesuffix("**"), rest))


def _variables(declaration: Declaration, settings: Object) -> Variables:
    """The values of a Secret are never used, so that no message can show them."""
    values: dict[str, str] = {}
    is_complete = True
    hidden_names: list[str] = []
    origins: dict[str, str] = {}
    for reference in mappings(settings.get("substituteFrom")):
        found = declaration.find(reference) if reference.get("kind") == "ConfigMap" else {}
        is_known = bool(found) and "sops" not in found
        data = string_map(found.get("data")) if is_known else {}
        values.update(data)
        keys = list(data if is_known else _keys(reference, declaration))
        origins.update(dict.fromkeys(keys, f"{text(reference.get('kind'))} {text(reference.get('name'))}"))
        if not is_known:
            is_complete = False
            hidden_names += keys
    inline = string_map(settings.get("substitute"))
    return Variables(
        {name: value.replace("\n", "") for name, value in {**values, **inline}.items()},
        is_complete,
        always=settings.get("substituteStrategy") == "Always",
        hidden_names=tuple(hidden_names),
        origins={name: origin for name, origin in origins.items() if name not in inline},
    )


def _keys(reference: Object, declaration: Declaration) -> Iterator[str]:
    """Yield the keys of a Secret or a ConfigMap, which neither SOPS nor a SealedSecret encrypts."""
    for kind in _kinds(reference):
        found = declaration.find({**reference, "kind": kind})
        for field in ("data", "stringData", "spec.encryptedData", "spec.target.template.data"):
            yield from map(str, mapping(field_at(found, field)))
        yield from (text(entry.get("secretKey")) for entry in mappings(field_at(found, "spec.data")))


def _kinds(reference: Object) -> Sequence[str]:
    return SECRET_KINDS if reference.get("kind") == "Secret" else ("ConfigMap",)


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
    if file := next(filter(leaves_root, map(text, items(chart.get("valuesFiles")))), ""):
        return declaration.release(Unavailable.above_root(file))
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
        files_field="spec.chart.spec.valuesFiles",
        replaces_defaults=bool(files),
        keeps_tests=field_at(spec, "test.enable") is True,
    )
    source = _with_values(source, declaration)
    creates = field_at(spec, "install.createNamespace") is True
    return declaration.release(
        source,
        namespace=target or subject.namespace,
        create_namespace=creates,
        apply_method=FLUX_HELM,
        common_metadata=mapping(spec.get("commonMetadata")),
    )


def _with_values(chart: Chart, declaration: Declaration) -> Chart:
    """Add `valuesFrom`, then `values`, then the entries with a `targetPath`.

    Flux documents that these win. But a later entry replaces them, and so does `values` unless the two share a mapping.
    Source: fluxcd/pkg `chartutil/values.go`.
    """
    values: list[Object] = []
    secrets: list[str] = []
    secret_targets: list[str] = []
    arguments = []
    for entry in mappings(declaration.spec.get("valuesFrom")):
        name, target = f"{text(entry.get('kind'))} {text(entry.get('name'))}", text(entry.get("targetPath"))
        if entry.get("optional") is True and not _exists(entry, declaration):
            continue  # Flux installs the chart without it, so it is no excuse for an error.
        key = text(entry.get("valuesKey")) or "values.yaml"
        content = _readable_data(entry, declaration).get(key)
        if isinstance(content, str) and target:
            arguments.append(_set_argument(target, content, entry.get("literal") is True))
        elif isinstance(content, str):
            parsed, fault = parse_values(content, f"{key} of {name}")
            values.append(parsed)
            chart = chart._replace(unread_values=chart.unread_values or fault)
        elif target:
            secret_targets.append(target)
        else:
            if not secrets:
                chart = chart._replace(secrets_at=len(list(filter(None, values))))
            secrets.append(name)
            if entry.get("kind") == "ConfigMap" and not _exists(entry, declaration):  # It has more than passwords.
                chart = chart._replace(needs_secrets=True)
    values.append(mapping(declaration.spec.get("values")))
    chart = chart._replace(values=list(filter(None, values)), arguments=arguments, secret_targets=secret_targets)
    return chart._replace(secrets=" or ".join(secrets))


def _set_argument(target: str, content: str, is_literal: bool) -> str:
    """Return the flag with which Helm parses a value as Flux does. Source: fluxcd/pkg `chartutil/values.go`."""
    if is_literal:
        return f"--set-string={target}=" + re.sub(r"([\\,\[\]{}])", r"\\\1", content)
    if content[:1] in ("'", '"') and content.endswith(content[0]):
        return f"--set-string={target}=" + content.strip("'\"")
    return f"--set={target}={content}"


def _exists(reference: Object, declaration: Declaration) -> bool:
    return any(declaration.find({**reference, "kind": kind}) for kind in _kinds(reference))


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
