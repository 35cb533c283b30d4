# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Build a kustomization, after finding out what it reads. Source: kustomize 5.8, `api/types/kustomization.go`."""

from __future__ import annotations

import json
import os
import re
import shutil
import tempfile
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

from ...module_utils._input.manifests import load
from ...module_utils._input.yaml_text import parse_yaml
from ...module_utils._kube.api.documents import Document, Documents
from ...module_utils._kube.api.findings import WARNING
from ...module_utils._kube.api.objects import Object, field_at, items, mapping, mappings, text
from ...module_utils._kube.api.urls import without_credentials
from .files import FLUX_KUSTOMIZATION, KUSTOMIZATION_FILES, identity, is_below, kind_of, parents
from .model import Build, BuildError, Kustomization, Release, Unavailable, UnavailableError
from .programs import DEAD_PROXY, run_program
from .repository import OUTSIDE_FIX, Repository, read_mapping
from .variables import substitute

ORIGIN = "config.kubernetes.io/origin"
_PLUGINS = ("generators", "transformers", "validators")
_LISTS = ("resources", "bases", "components", "crds", "configurations", "patchesStrategicMerge", *_PLUGINS)
_REMOTE = re.compile(r"[\w+]+://|git::|[\w.-]+@[\w.-]+:|(github\.com|gitlab\.com|bitbucket\.org)[/:]")
_STEP = re.compile(r"recursed accumulation of path '([^']*)': ")
_ONLINE_FIX = "to let kustomize download it, check it with -k"


def kustomization_file(directory: str) -> str:
    """Return the path of a directory's kustomization, or "" if it has none."""
    files = filter(os.path.isfile, (os.path.join(directory, name) for name in KUSTOMIZATION_FILES))
    return next((file for file in files if kind_of(read_mapping(file)) != FLUX_KUSTOMIZATION), "")


class Inputs:
    """Everything that a build reads: `paths` has the files and directories, `layers` the kustomizations.

    `obstacle` is the first reason why it cannot be built offline from the given directories.
    """

    def __init__(self, source: Kustomization, repository: Repository) -> None:
        self.paths: set[str] = set()
        self.layers: list[str] = []
        self.obstacle: Unavailable | None = None
        self.leaves_directory = self.has_plugins = False
        self._repository, self._online = repository, source.online
        self.resources = [source.path] if kustomization_file(source.path) else _generated(source.path, repository)
        for path in [*self.resources, *map(text, items(source.overrides.get("components")))]:
            self._add(path, source.path)

    def _add(self, name: str, directory: str) -> None:
        path = os.path.normpath(os.path.join(directory, name))
        if "\n" in name or "\0" in name or path in self.paths:  # An inline patch, or a shared base.
            return
        if _REMOTE.match(name):
            self._block(f"its source is remote: {without_credentials(name)}", _ONLINE_FIX)
        elif not (self._online or self._repository.contains(path)):
            reason = f"{self._repository.shown(path)} is outside the given directories"
            self.obstacle = Unavailable(reason, f"{OUTSIDE_FIX}, or use -k", WARNING)
        else:
            self.paths.add(path)
            if not os.path.isdir(path):
                self.leaves_directory |= not is_below(os.path.realpath(path), os.path.realpath(directory))
            elif file := kustomization_file(path):
                self._add_layer(file)

    def _add_layer(self, file: str) -> None:
        directory = (
            os.path.realpath(os.path.dirname(file)) if os.path.islink(os.path.dirname(file)) else os.path.dirname(file)
        )
        self._add(file, directory)
        if file not in self.paths:
            return
        value = read_mapping(file)
        for name in filter(None, map(text, _file_names(value))):
            self._add(name, directory)
        for name in self._plugin_files(value, directory):
            self._add(name, directory)
        self.layers.append(file)
        self.has_plugins |= any(map(value.get, _PLUGINS))
        for chart in mappings([*items(value.get("helmCharts")), *items(value.get("helmChartInflationGenerator"))]):
            if url := text(chart.get("repo")):
                self._block(f"its chart {text(chart.get('name'))} is remote: {without_credentials(url)}")
            else:
                self._block("it needs --enable-helm, with which a repository can pass any option to helm")

    def _plugin_files(self, value: Object, directory: str) -> Iterator[str]:
        """Yield the files that the configurations of built-in plugins name. Each is a file, or inline text."""
        for entry in (text(each) for key in _PLUGINS for each in items(value.get(key))):
            path = os.path.normpath(os.path.join(directory, entry))
            content = Path(path).read_bytes() if path in self.paths and os.path.isfile(path) else entry.encode()
            for plugin in mappings([each.value for each in parse_yaml(content, allows_duplicates=True)]):
                as_fields = {"configMapGenerator": [plugin], "patches": [plugin], "resources": plugin.get("paths")}
                names = _file_names({**as_fields, "replacements": plugin.get("replacements")})
                yield from filter(None, map(text, names if plugin.get("apiVersion") == "builtin" else ()))

    def _block(self, reason: str, fix: str = "check the output of `kustomize build --enable-helm` with -f -") -> None:
        self.obstacle = self.obstacle or Unavailable(reason, fix)


def build(release: Release, source: Kustomization, inputs: Inputs, repository: Repository) -> Build:
    """Return the objects, each with the file that defines it. Raise `BuildError` or `UnavailableError`."""
    if inputs.obstacle and not source.online:
        raise UnavailableError(*inputs.obstacle[:3])
    # `Inputs` knows all files, unless a kustomization builds the configuration of a plugin.
    unrestricted = source.reads_any_file and inputs.leaves_directory
    if unrestricted and inputs.has_plugins:
        raise UnavailableError("its generators or transformers could read files outside the given directories")
    with tempfile.TemporaryDirectory(prefix="kubectl-gate-") as name:
        scratch = os.path.realpath(name)
        originals = _write_wrapper(scratch, source, inputs.resources)
        program = (
            ["kubectl", "kustomize"]
            if shutil.which("kubectl") and not shutil.which("kustomize")
            else ["kustomize", "build"]
        )
        try:
            output = run_program(
                [*program, scratch, *["--load-restrictor=LoadRestrictionsNone"] * unrestricted], source.online
            )
        except BuildError as error:
            raise _explained(error, originals, inputs, repository) from None
    loaded = load(
        definition=substitute(output.decode(errors="replace"), source.variables) if source.variables else output
    )
    documents = [_with_origin(each, scratch, originals, repository, release) for each in loaded.documents]
    unreadable = [{**entry, "file": release.subject.file, "line": None} for entry in loaded.unreadable]
    return Build(release, Documents(documents, unreadable, {}), layers=inputs.layers)


def _file_names(value: Object) -> Iterator[Any]:
    for key in _LISTS:
        yield from items(value.get(key))
    for key in ("patches", "patchesJson6902", "replacements"):
        yield from (each if isinstance(each, str) else mapping(each).get("path") for each in items(value.get(key)))
    for generator in mappings([*items(value.get("configMapGenerator")), *items(value.get("secretGenerator"))]):
        yield from (text(each).split("=", 1)[-1] for each in items(generator.get("files")))
        yield from (*items(generator.get("envs")), generator.get("env"))
    for chart in mappings(value.get("helmCharts")):
        yield from (chart.get("valuesFile"), *items(chart.get("additionalValuesFiles")))
    yield field_at(value, "openapi.path")


def _generated(directory: str, repository: Repository) -> list[str]:
    """Return the resources that Flux finds in a directory without a kustomization: files, and kustomizations."""
    resources = []
    for parent, subdirectories, names in os.walk(directory):
        if kustomization_file(parent):
            resources.append(parent)
            subdirectories.clear()
        else:
            subdirectories.sort()
            files = (os.path.join(parent, name) for name in sorted(names) if name.endswith((".yaml", ".yml")))
            resources += (file for file in files if file in repository.files)
    return resources


def _write_wrapper(scratch: str, source: Kustomization, resources: Sequence[str]) -> dict[str, str]:
    """Write a kustomization that includes the source and records origins. Return the originals of the copied files."""
    originals = {
        os.path.join(scratch, f"copy-{index}.yaml"): path
        for index, path in enumerate(resources)
        if os.path.isfile(path)
    }
    try:
        for copy, path in originals.items():
            shutil.copyfile(path, copy)
    except OSError as error:
        raise BuildError(str(error)) from None
    directories = [each for each in resources if os.path.isdir(each)]
    wrapper = {**source.overrides, "buildMetadata": ["originAnnotations"]}
    wrapper["resources"] = [os.path.relpath(each, scratch) for each in (*originals, *directories)]
    if components := items(wrapper.get("components")):
        wrapper["components"] = [os.path.relpath(os.path.join(source.path, text(each)), scratch) for each in components]
        # Flux and Argo CD edit the kustomization itself, so its namespace also applies to the components.
        wrapper.setdefault("namespace", read_mapping(kustomization_file(source.path)).get("namespace"))
    Path(scratch, KUSTOMIZATION_FILES[0]).write_text(json.dumps(wrapper), encoding="utf-8")
    return originals


def _explained(error: BuildError, originals: Mapping[str, str], inputs: Inputs, repository: Repository) -> Exception:
    """Drop the steps that lead kustomize to the cause, which are most of its message."""
    message = str(error)
    if "external plugins disabled" in message:
        return UnavailableError(
            "it needs a plugin of kustomize, which the gate never runs", "check its output with -f -"
        )
    if DEAD_PROXY in message:
        return UnavailableError("it has a remote source", _ONLINE_FIX)
    *outer, message = _STEP.split(message)
    message = re.sub(r"^(accumulating resources: )?(accumulation err=')?(accumulating resources from )?", "", message)
    message = re.sub(r"': must build at directory: .*file is not directory$", "", message)
    names = {os.path.basename(copy): path for copy, path in originals.items()}
    message = re.sub(r"[^\s'\"]*?(copy-\d+\.yaml)", lambda match: names.get(match[1], match[0]), message)
    file = kustomization_file(outer[-1]) if outer else ""
    if repository.shown(os.getcwd()) == os.curdir:
        message = message.replace(os.path.join(os.getcwd(), ""), "")
    for entry in repository.documents(sorted(inputs.paths)).unreadable:
        if "yaml: " in message and os.path.basename(entry["file"]) in message and entry["message"] != "kind is missing":
            return BuildError(message, "", os.path.normpath(entry["file"]), entry["line"])
    return BuildError(message, error.fix, file and repository.shown(file))


def _with_origin(
    document: Document, scratch: str, originals: Mapping[str, str], repository: Repository, release: Release
) -> Document:
    """Move the annotation with the origin into the source of the document."""
    metadata = dict(mapping(document.value.get("metadata")))
    annotations = dict(mapping(metadata.pop("annotations", None)))
    origin = dict(re.findall(r"^(\w+): (.*)$", text(annotations.pop(ORIGIN, "")), re.MULTILINE))
    value = {**document.value, "metadata": {**metadata, "annotations": annotations} if annotations else metadata}
    path = os.path.normpath(os.path.join(scratch, origin.get("path") or origin.get("configuredIn") or ""))
    path = originals.get(path, path)
    if "repo" in origin or path == scratch or scratch in parents(path):
        return Document(value, release.subject.file, document.document, None)
    file = repository.shown(path)
    loaded = repository.files.get(path) or (load([path]) if os.path.isfile(path) and "path" in origin else None)
    kind, namespace, name = identity(value)
    candidates = [
        (identity(each.value), each) for each in (loaded.documents if loaded else ()) if each.value["kind"] == kind
    ]
    if not candidates:
        return Document(value, file, document.document, None)
    # A name may have got a prefix or a suffix.
    _key, written = max(candidates, key=lambda each: (len(each[0][2]) * (each[0][2] in name), each[0][1] == namespace))
    return Document(value, file, written.document, written.line)
