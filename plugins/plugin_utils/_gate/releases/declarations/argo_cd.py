# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The releases of Argo CD. Source: Argo CD 3.1, "Application Specification Reference"."""

from __future__ import annotations

import os
import re
from collections.abc import Iterator, Sequence

from .....module_utils._input.manifests import SUFFIXES
from .....module_utils._kube.api.apply_methods import ARGO_CD, ARGO_CD_SERVER_SIDE
from .....module_utils._kube.api.findings import ERROR
from .....module_utils._kube.api.objects import Object, field_at, items, mapping, mappings, text
from .....module_utils._kube.api.urls import without_credentials
from ..files import KUSTOMIZATION_FILES, is_below
from ..model import (
    CONFIGURATION_FILE,
    Chart,
    Files,
    Jsonnet,
    Kustomization,
    Release,
    RemoteChart,
    Source,
    Unavailable,
    UnavailableError,
)
from ..repository import absolute, leaves_root
from ..values import leaves
from .application_sets import applications
from .argo_cd_files import OVERRIDES, may_be_included, tool_of, with_source_files
from .declaration import Declaration, parse_values

_VARIABLE = re.compile(r"\$(?:\{(\w+)\}|(\$|\d|\w+))", re.ASCII)
_ANY_COMMIT = "abcdef01" * 5  # The commit that will be deployed does not exist yet.


def application_set(declaration: Declaration) -> Iterator[Release]:
    """Yield the releases of an ApplicationSet. Without its Applications, a chart that it names lacks their values."""
    try:
        generated = applications(declaration)
    except UnavailableError as error:
        yield from _without_applications(declaration, error.source)
        return
    if declaration.gap:  # The other source of its generator may have more directories.
        yield declaration.release(declaration.gap)
    for document in generated:
        yield from application(declaration.beside(document))


def _without_applications(declaration: Declaration, reason: Unavailable) -> Iterator[Release]:
    """Yield an ApplicationSet that is not checked, with the directory that has all it may deploy, or with its chart."""
    template = {**declaration.document.value, "spec": field_at(declaration.spec, "template.spec")}
    charts = []
    for release in application(declaration.beside(declaration.document._replace(value=template))):
        if isinstance(release.source, Chart) and release.source.path:
            source = Chart(release.source.path, unknown="what the ApplicationSet generates")
            charts.append(release._replace(source=source, namespace="", create_namespace=False))
    yield declaration.release(reason if charts else reason._replace(path=_directory_of_set(declaration)))
    yield from charts


def _directory_of_set(declaration: Declaration) -> str:
    """Return the directory above the paths that an ApplicationSet can generate, or "" if it is not in the checkout."""
    for source in sources_of(mapping(field_at(declaration.spec, "template.spec"))).values():
        patterns = [text(source.get("path"))]
        if patterns[0].startswith("{{"):
            generated = [
                leaf.value for leaf in leaves(declaration.spec.get("generators")) if leaf.keys[-1:] == ("path",)
            ]
            patterns = generated or patterns
        if source.get("path"):
            starts = (re.sub(r"[^/]*[{*?\[].*", "", pattern, flags=re.DOTALL).lstrip("/") for pattern in patterns)
            url, revision = text(source.get("repoURL")), text(source.get("targetRevision"))
            found = declaration.beside(declaration.document).locate(os.path.commonpath(list(starts)), url, revision)
            if isinstance(found, str):
                return found
    return ""


def application(declaration: Declaration) -> Iterator[Release]:
    """Yield a release for each source of an Application, except for one that only provides values files."""
    spec = declaration.spec
    options = set(map(text, items(field_at(spec, "syncPolicy.syncOptions"))))
    is_server_side = not options.isdisjoint(["ServerSideApply=true", "Replace=true"])
    if spec.get("sourceHydrator"):
        yield declaration.release(Unavailable("the gate does not follow its sourceHydrator"))
        return
    requested = mapping(field_at(declaration.document.value, "operation.sync"))
    if requested.keys() & {"manifests", "revision", "revisions", "source", "sources"}:
        yield declaration.release(Unavailable("its operation may sync other objects", "remove the field operation"))
    for field, source in sources_of(spec).items():
        if source.get("path") or source.get("chart") or not source.get("ref"):
            own = declaration.beside(declaration.document)  # Each source has its own gap.
            yield own.release(
                _source(own, source, field),
                namespace=text(field_at(spec, "destination.namespace")),
                create_namespace="CreateNamespace=true" in options,
                apply_method=ARGO_CD_SERVER_SIDE if is_server_side else ARGO_CD,
            )


def sources_of(spec: Object) -> dict[str, Object]:
    """Return the sources of an Application by their field."""
    listed = {f"spec.sources[{index}]": mapping(source) for index, source in enumerate(items(spec.get("sources")))}
    return listed or {"spec.source": mapping(spec.get("source"))}


def _source(declaration: Declaration, source: Object, field: str) -> Source:
    repository, url = declaration.repository, text(source.get("repoURL"))
    if source.get("chart") or url.startswith("oci://"):
        return _chart(declaration, "", source, field)._replace(remote=_remote(source))
    path = declaration.locate(text(source.get("path")), url, text(source.get("targetRevision")))
    if isinstance(path, Unavailable):
        return path
    source = with_source_files(source, path, declaration)
    if "plugin" in source:
        return _plugin(declaration, path, text(field_at(source, "plugin.name")))
    tool = tool_of(source, path)
    if tool == "helm":
        return _chart(declaration, path, source, field)
    if tool == "kustomize":
        return Kustomization(path, _overrides(mapping(source.get("kustomize"))))
    settings = mapping(source.get("directory"))
    files = (os.path.join(parent, name) for parent, _directories, found in os.walk(path) for name in found)
    names = sorted(os.path.relpath(file, path) for file in files)
    names = [name for name in names if settings.get("recurse") or os.sep not in name]
    globs = text(settings.get("include")), text(settings.get("exclude"))
    included = [os.path.join(path, name) for name in names if may_be_included(name, *globs)]
    for file in [file for file in included if os.path.basename(file) in KUSTOMIZATION_FILES]:
        if "kind" in repository.read_mapping(file):
            reason = f"with the field directory, Argo CD applies {repository.name_of(file)} as a manifest, and fails"
            fix = "remove the field directory to build with kustomize, or add the file to directory.exclude"
            return Unavailable(reason, fix, ERROR, field=f"{field}.directory")
        included.remove(file)  # Argo CD ignores a file without a kind.
    programs = repository.selection.without_excluded([file for file in included if file.endswith(".jsonnet")])
    jsonnet = _jsonnet(declaration, source, path, programs) if programs else None
    excluded = [file for file in included if file.endswith((*SUFFIXES, ".jsonnet"))]
    excluded = list(filter(repository.selection.is_excluded, excluded))
    return Files(path, list(filter(repository.is_deployed, included)), jsonnet, excluded)


def _plugin(declaration: Declaration, path: str, name: str) -> Unavailable:
    """The files of the directory are only the plugin's input, so a finding about them is at most a warning."""
    plugin = f"the plugin {name}" if name else "a plugin"
    namespace = text(field_at(declaration.spec, "destination.namespace"))
    command = "kubectl gate -f -" + (f" -n {namespace}" if re.fullmatch(r"[a-z0-9-]+", namespace) else "")
    reason = f"it needs {plugin}, a command on the Argo CD server that the gate never runs"
    # Otherwise one new file with `path: .` would turn all errors of the repository into warnings.
    hidden = "" if is_below(absolute(declaration.document.file), path) else path
    return Unavailable(reason, f"pipe its output into `{command}`", path=hidden, doubt=plugin)


def _jsonnet(declaration: Declaration, source: Object, path: str, files: Sequence[str]) -> Jsonnet:
    """Argo CD replaces the variables of its build environment in the values, and all others with nothing."""
    settings = mapping(field_at(source, "directory.jsonnet"))
    root = _root(source, path)
    libraries = [os.path.normpath(os.path.join(root, text(name).lstrip("/"))) for name in items(settings.get("libs"))]
    environment = {
        "$": "$",
        "ARGOCD_APP_NAME": declaration.subject.name,
        "ARGOCD_APP_NAMESPACE": text(field_at(declaration.spec, "destination.namespace")),
        "ARGOCD_APP_PROJECT_NAME": text(declaration.spec.get("project")),
        "ARGOCD_APP_REVISION": _ANY_COMMIT,
        "ARGOCD_APP_REVISION_SHORT": _ANY_COMMIT[:7],
        "ARGOCD_APP_REVISION_SHORT_8": _ANY_COMMIT[:8],
        "ARGOCD_APP_SOURCE_PATH": text(source.get("path")),
        "ARGOCD_APP_SOURCE_REPO_URL": without_credentials(text(source.get("repoURL"))),
        "ARGOCD_APP_SOURCE_TARGET_REVISION": text(source.get("targetRevision")),
    }
    arguments = []
    for key, flag in (("extVars", "ext"), ("tlas", "tla")):
        for variable in mappings(settings.get(key)):
            value = _VARIABLE.sub(lambda match: environment.get(match[1] or match[2], ""), text(variable.get("value")))
            kind = "code" if variable.get("code") else "str"
            arguments.append((f"--{flag}-{kind}", text(variable.get("name")), value))
    return Jsonnet(files, [path, *libraries], arguments)


def _root(source: Object, path: str) -> str:
    """Return the root of the repository of a source, given where its path is."""
    return path.removesuffix(os.path.normpath(text(source.get("path")).lstrip("/")))


def _values_file(declaration: Declaration, name: str, source: Object, path: str) -> str | Unavailable:
    """Return the path of a values file, which may not exist, or why the gate cannot know the file."""
    references = {f"${text(other.get('ref'))}": other for other in sources_of(declaration.spec).values()}
    first, _slash, rest = name.partition("/")
    if "://" in name or re.search(r"[$*?\[]", rest if first in references else name):
        reason = f"its values file has a URL, a variable or a glob: {without_credentials(name)}"
        return Unavailable(reason, f"write its path, or add the release to unchecked in {CONFIGURATION_FILE}")
    if first and first not in references:
        return os.path.normpath(os.path.join(path, name))
    other = references.get(first, source)  # The path starts at the root of that source.
    if all(other.get(key) == source.get(key) for key in ("repoURL", "targetRevision")):
        if leaves_root(rest):
            return Unavailable.above_root(rest)
        return os.path.normpath(os.path.join(_root(source, path), rest))
    found = declaration.locate(rest, text(other.get("repoURL")), text(other.get("targetRevision")))
    if isinstance(found, Unavailable):
        return found.missing or found._replace(reason=f"it needs the values of another source: {found.reason}")
    return found


def _chart(declaration: Declaration, path: str, source: Object, source_field: str) -> Chart:
    helm = mapping(source.get("helm"))
    files, secrets, unread = [], [], []
    for name in map(text, items(helm.get("valueFiles"))):
        if re.match(r"secrets[\w+-]*://", name):  # The plugin helm-secrets decrypts it.
            secrets.append(name.rpartition("/")[2])
        elif isinstance(found := _values_file(declaration, name, source, path), str):
            files.append(found)
        else:
            unread.append(found)
    if helm.get("fileParameters"):
        fix = f"add the release to unchecked in {CONFIGURATION_FILE}"
        unread.append(Unavailable("the gate does not read its fileParameters", fix))
    unknown = []
    arguments = _parameters(helm)
    for argument in arguments:
        unknown += re.findall(r"\$\{?(?:ARGOCD|KUBE)_\w+\}?|\$\{[^}]*\}?", argument.split("=", 2)[2])
    for field, flag in (("kubeVersion", "--kube-version"), ("namespace", "--namespace")):
        arguments += [f"{flag}={helm[field]}"] if helm.get(field) else []
    arguments += (f"--api-versions={text(version)}" for version in items(helm.get("apiVersions")))
    arguments += ["--include-crds=false"] if helm.get("skipCrds") else []
    arguments += ["--skip-schema-validation"] if helm.get("skipSchemaValidation") else []
    values, fault = mapping(helm.get("valuesObject")), None
    if helm.get("valuesObject") is None:  # Even an empty one replaces the text.
        values, fault = parse_values(helm.get("values"), "helm.values")
    name = text(helm.get("releaseName")) or declaration.subject.name
    return Chart(
        path,
        name,
        files,
        [values] if values else [],
        arguments,
        " or ".join(unknown),
        ignores_missing_files=bool(helm.get("ignoreMissingValueFiles")),
        secrets=" or ".join(secrets),
        needs_secrets=bool(secrets),
        secrets_at=0,
        unread_values=fault or next(iter(unread), None),
        files_field=f"{source_field}.helm.valueFiles",
    )


def _parameters(helm: Object) -> list[str]:
    """Return the flags for Helm. Of those with one name, the last wins. Source: `util/helm/cmd.go`."""
    by_name = {}
    for parameter in mappings(helm.get("parameters")):
        value = _VARIABLE.sub(_parameter_variable, text(parameter.get("value")))
        is_list = value.startswith("{") and value.endswith("}")
        flag = "--set-string" if parameter.get("forceString") or parameter.get("forcestring") else "--set"
        by_name[f"{flag}={text(parameter.get('name'))}"] = value if is_list else re.sub(r"(?<!\\),", r"\\,", value)
    return [f"{name}={value}" for name, value in by_name.items()]


def _parameter_variable(match: re.Match[str]) -> str:
    """Argo CD replaces `$$` with a dollar, and a variable that its build environment lacks with nothing."""
    name = match[1] or match[2]
    if name.startswith(("ARGOCD_", "KUBE_")):
        return match[0]
    return "$" if name == "$" else ""


def _remote(source: Object) -> RemoteChart:
    """A repository without a scheme is an OCI registry. With `oci://`, the URL already ends with the chart."""
    url, revision = text(source.get("repoURL")).rstrip("/"), text(source.get("targetRevision"))
    if not url.startswith("oci://"):
        scheme = "" if "://" in url else "oci://"
        url = f"{scheme}{url}/{text(source.get('chart'))}"
    return RemoteChart.at(url, digest=revision) if revision.startswith("sha256:") else RemoteChart.at(url, revision)


def _overrides(settings: Object) -> Object:
    overrides = {key: settings[key] for key in OVERRIDES if settings.get(key)}
    if labels := settings.get("commonLabels"):
        overrides["labels"] = [{"pairs": labels, "includeSelectors": not settings.get("labelWithoutSelector")}]
    if "images" in overrides:
        overrides["images"] = [_image(text(image)) for image in items(settings["images"])]
    if "replicas" in overrides:  # Argo CD also accepts the count as a string.
        counts = ((entry.get("name"), str(entry.get("count"))) for entry in mappings(settings["replicas"]))
        overrides["replicas"] = [
            {"name": name, "count": int(count)} for name, count in counts if re.fullmatch(r"-?[0-9]{1,18}", count)
        ]
    return overrides


def _image(argument: str) -> Object:
    """Convert `[old=]name[:tag][@digest]`, as `kustomize edit set image` does."""
    old, _equals, new = argument.rpartition("=")
    new, _at, digest = new.partition("@")
    name, tag = new.rsplit(":", 1) if ":" in new.rpartition("/")[2] else (new, "")
    fields = {"name": old or name, "newName": name, "newTag": tag, "digest": digest}
    return {key: value for key, value in fields.items() if value}
