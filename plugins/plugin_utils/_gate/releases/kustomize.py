# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find out which files belong to a kustomization. Source: kustomize 5.8, `api/types/kustomization.go`."""

from __future__ import annotations

import os
import re
import shutil
from collections.abc import Iterator
from itertools import chain
from typing import Any

from ....module_utils._base.errors import InputError
from ....module_utils._input.yaml_text import compose, is_merge, parse_yaml
from ....module_utils._kube.api.findings import WARNING
from ....module_utils._kube.api.objects import Object, items, mapping, mappings, text
from ....module_utils._kube.api.urls import without_credentials
from ....module_utils._kube.api.workloads import flatten_list
from .files import KUSTOMIZATION_FILES, real_path
from .model import BuildError, Kustomization, Unavailable, UnavailableError
from .remote.urls import kustomize_source
from .repository import OUTSIDE_FIX, Repository

MAX_DEPTH = 32
_PLUGINS = ("generators", "transformers", "validators")
_MAY_BE_INLINE = ("patchesStrategicMerge", *_PLUGINS)
_LISTS = ("resources", "bases", "components", "crds", "configurations", *_MAY_BE_INLINE)
_REMOTE = re.compile(r"[\w+]+://|git::|[\w.-]+@[\w.-]+:|(github\.com|gitlab\.com|bitbucket\.org)[/:]")


def kustomization_file(directory: str) -> str:
    """Return the path of a directory's kustomization, or "". For kustomize, Flux and Argo CD, its name decides."""
    return next(_candidates(directory), "")


def _candidates(directory: str) -> Iterator[str]:
    return filter(os.path.isfile, (os.path.join(directory, name) for name in KUSTOMIZATION_FILES))


def builder() -> list[str]:
    """Return the command that builds a directory."""
    return (
        ["kubectl", "kustomize"]
        if shutil.which("kubectl") and not shutil.which("kustomize")
        else ["kustomize", "build"]
    )


class Inputs:
    """What a build gets to read: `paths` has the files and directories, `layers` the kustomizations.

    A file that this search misses is not in the build's copy, so the build fails. `obstacle` is the first reason why it
    cannot be built from the given directories. With an `error`, the gate and kustomize may read a file differently.
    """

    def __init__(self, source: Kustomization, repository: Repository) -> None:
        self.paths: set[str] = set()
        self.layers: list[str] = []
        self.listed: set[str] = set()  # the paths in `resources`
        self.remotes: dict[str, str | Unavailable] = {}  # for each URL, its path in the cache or why it has none
        self.edited: dict[str, Object] = {}  # the kustomizations that have URLs or charts, or get the overrides
        self.overridden = ""  # the file that gets them; without one, Flux generates it
        self.obstacle: Unavailable | None = None
        self.error: BuildError | None = None
        self.has_plugins = False
        self.allows = repository.reach(source.path if source.online else "")
        self.repository, self._depth = repository, 0
        self.excluded: list[str] = []  # Flux finds these files in a directory without a kustomization.
        self.resources = self._generated(source.path)
        self._overrides_first_layer = bool(source.overrides) and self.resources == [source.path]
        try:
            for path in [*self.resources, *map(text, items(source.overrides.get("components")))]:
                self._add(path, source.path)
        except InputError:
            raise
        except (OSError, RecursionError, ValueError) as error:
            self.error = BuildError(str(error))

    def _generated(self, directory: str) -> list[str]:
        """Return the resources that Flux finds in a directory: its kustomization, or else files and kustomizations."""
        resources = []
        for parent, subdirectories, names in os.walk(directory):
            if kustomization_file(parent):
                resources.append(parent)
                subdirectories.clear()
            else:
                subdirectories.sort()
                files = [os.path.join(parent, name) for name in sorted(names) if name.endswith((".yaml", ".yml"))]
                resources += filter(self.repository.is_deployed, files)
                self.excluded += filter(self.repository.selection.is_excluded, files)
        return resources

    def _add(self, name: str, directory: str) -> None:
        if "\0" in name:
            return
        path = _resolved(name, directory)
        if _REMOTE.match(name):  # Only a kustomization's own fields can be redirected to the cache.
            self.obstacle = self.obstacle or Unavailable(f"its source is remote: {without_credentials(name)}")
        elif path in self.paths:
            return
        elif not self.allows(path):
            reason = f"{self.repository.shown(path)} is outside the given directories"
            self.obstacle = Unavailable(reason, OUTSIDE_FIX, WARNING)
        else:
            self.repository.budget.count_files([path])
            self.paths.add(path)
            for file in _candidates(path):
                if self._depth == MAX_DEPTH:  # Each kustomization of a long chain would read all the others.
                    raise RecursionError(f"its bases are nested more than {MAX_DEPTH} levels deep")
                self._depth += 1
                self._add_layer(file)
                self._depth -= 1

    def _add_layer(self, file: str) -> None:
        directory = os.path.dirname(file)
        if os.path.islink(directory):
            directory = os.path.realpath(directory)
        self._add(file, directory)
        if file not in self.paths:
            return
        value = next(iter(self._parse(self.repository.budget.read(file), file)), {})
        if self._overrides_first_layer and not self.overridden:
            self.overridden, self.edited[file] = file, value
        resources = [name for name in map(text, entries(value, "resources", "bases")) if "\0" not in name]
        inline = {entry for entry in map(text, entries(value, *_MAY_BE_INLINE)) if "\n" in entry or "{" in entry}
        inline -= {*resources, *map(text, entries(value, "components"))}
        for name in file_names(value):
            if name in inline:
                continue
            is_file = not name.startswith(("http://", "https://")) and os.path.isfile(os.path.join(directory, name))
            if _REMOTE.match(name) and not is_file:  # kustomize prefers a file to a Git repository of the same name.
                self.edited[file] = value
                self._add_remote(name, is_optional=name in resources)
            else:
                self._add(name, directory)
        for name in self._plugin_files(value, file):
            if "\n" not in name:
                self._add(name, directory)
        self.layers.append(file)
        self.listed.update(_resolved(name, directory) for name in resources)
        self.has_plugins |= bool(entries(value, *_PLUGINS))
        if entries(value, "helmChartInflationGenerator"):
            reason = "it has the deprecated field helmChartInflationGenerator"
            self.obstacle = self.obstacle or Unavailable(reason, "use helmCharts")
        for chart in mappings(entries(value, "helmCharts")):
            self.edited[file] = value
            path = local_chart(chart, value, directory)
            if os.path.isdir(path) and self.allows(path):
                self.paths.add(path)

    def _add_remote(self, url: str, is_optional: bool) -> None:
        """Without a resource, the other ones can still be checked. A component or a patch may change them."""
        try:
            self.remotes[url] = path = kustomize_source(url, self.repository.cache)
        except UnavailableError as error:
            self.remotes[url] = error.source
            if not is_optional:
                self.obstacle = self.obstacle or error.source
        else:
            self._add(path, os.sep)

    def _plugin_files(self, value: Object, file: str) -> Iterator[str]:
        """Yield the files that the configurations of built-in plugins name. Each is a path, or inline text."""
        for entry in map(text, entries(value, *_PLUGINS)):
            documents = self._parse(entry.encode(errors="replace"), file)
            documents += self._configurations(entry, os.path.dirname(file), set())
            for plugin in chain.from_iterable(map(flatten_list, documents)):
                if "builtin" in text(plugin.get("apiVersion")):
                    as_fields = {
                        "configMapGenerator": [plugin],
                        "patches": [plugin],
                        "replacements": entries(plugin, "replacements"),
                        "resources": [*entries(plugin, "paths"), *_fields(plugin, "targetFilePath")],
                    }
                    yield from file_names(as_fields)

    def _configurations(self, name: str, directory: str, seen: set[str]) -> Iterator[Object]:
        """Yield the documents of a file, or of a kustomization that only collects files."""
        path = "" if "\0" in name else _resolved(name, directory)
        if not path or os.path.realpath(path) in seen or not self.allows(path):
            return
        seen.add(os.path.realpath(path))
        if os.path.isfile(path):
            yield from self._parse(self.repository.budget.read(path), path)
        for file in filter(self.allows, _candidates(path)):
            value = next(iter(self._parse(self.repository.budget.read(file), file)), {})
            for resource in map(text, items(value.get("resources"))):
                yield from self._configurations(resource, path, seen)

    def _parse(self, content: bytes, file: str) -> list[Object]:
        """Return the documents, and record an error unless kustomize is certain to read the same."""
        documents = list(parse_yaml(content, allows_duplicates=True))
        problem = next((f"line {found.line}: {found.message}" for found in documents if found.message), "")
        if not problem and any(map(_has_late_merge, compose(content))):
            problem = "a merge key (<<) follows other keys, which it replaces in kustomize; move it before them"
        if problem:
            self.error = self.error or BuildError(problem, "", self.repository.shown(file))
        return list(mappings([document.value for document in documents if document.value]))


def local_chart(chart: Object, kustomization: Object, directory: str) -> str:
    """Return where kustomize looks for an entry of `helmCharts` before it downloads it."""
    home = text(mapping(kustomization.get("helmGlobals")).get("chartHome")) or "charts"
    name, version = text(chart.get("name")), text(chart.get("version"))
    parts = [f"{name}-{version}", name] if chart.get("repo") and version else [name]
    return os.path.normpath(os.path.join(directory, home, *parts))


def _resolved(name: str, directory: str) -> str:
    """Return the path that kustomize opens. It resolves the links of a directory before it appends a name."""
    path = os.path.normpath(os.path.join(directory, name))
    opened = name if os.path.isabs(name) else os.path.normpath(os.path.join(os.path.realpath(directory), name))
    if opened == path:
        return path
    real = real_path(opened)
    return path if real_path(path) == real else real or opened


def _has_late_merge(root: Any) -> bool:
    pending = [root]
    seen: set[int] = set()
    while pending:
        node = pending.pop()
        if id(node) in seen or not isinstance(node.value, list):
            continue
        seen.add(id(node))
        for index, child in enumerate(node.value):
            is_pair = isinstance(child, tuple)
            if is_pair and child[0].value == "<<" and (index or not is_merge(child[0])):
                return True
            pending.append(child[1] if is_pair else child)
    return False


def _fields(value: object, *keys: str) -> list[Any]:
    """Return the values of the keys. Like all programs in Go, kustomize ignores their case."""
    return [field for key in keys for name, field in mapping(value).items() if name.casefold() == key.casefold()]


def entries(value: object, *keys: str) -> list[Any]:
    """Return the items of some lists of a kustomization, whatever the case of their keys."""
    return [item for field in _fields(value, *keys) for item in items(field)]


def file_names(kustomization: Object) -> Iterator[str]:
    """Yield the paths and URLs that a kustomization names, and its inline patches."""
    return filter(None, map(text, _file_fields(kustomization)))


def generator_inputs(kustomization: Object) -> dict[str, bool]:
    """Return the files that the generators read, each with whether its lines are keys, as in `envs`."""
    inputs = {}
    for generator in entries(kustomization, "configMapGenerator", "secretGenerator"):
        inputs.update({text(file).split("=", 1)[-1]: False for file in entries(generator, "files")})
        inputs.update({text(file): True for file in (*entries(generator, "envs"), *_fields(generator, "env"))})
    return inputs


def _file_fields(value: Object) -> Iterator[Any]:
    yield from entries(value, *_LISTS)
    for entry in entries(value, "patches", "patchesJson6902", "replacements"):
        yield from [entry] if isinstance(entry, str) else _fields(entry, "path")
    yield from generator_inputs(value)
    for chart in entries(value, "helmCharts"):
        yield from (*_fields(chart, "valuesFile"), *entries(chart, "additionalValuesFiles"))
    for settings in _fields(value, "openapi"):
        yield from _fields(settings, "path")
