# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The releases at which an environment may start, as far as the files show them without a build."""

from __future__ import annotations

import os
import re
from collections import defaultdict
from collections.abc import Collection, Iterator, Sequence
from functools import cached_property

from .....module_utils._kube.api.apply_methods import HELM
from .....module_utils._kube.api.findings import Subject
from .....module_utils._kube.api.objects import field_at
from .. import helm, kustomize
from ..declarations.declared import declared_by
from ..files import CHART_FILE, DECLARATIONS, FLUX_KUSTOMIZATION, HELM_RELEASE, identity, is_below, kind_of, parents
from ..model import (
    DEFAULT_VALUES,
    RELEASE_NAME,
    Chart,
    EntryPoint,
    Files,
    Kustomization,
    Release,
    Variables,
)
from ..repository import Repository, absolute

_KIND_IN_TEMPLATE = re.compile(r"^kind: *\"?(\w+)", re.MULTILINE)
_TEST_DATA = re.compile(r"[._]?(archived?|deprecated|disabled|e2e|examples?|fixtures?|samples?|test[-_]?data|tests?)")


def directory_of_tests(file: str, repository: Repository) -> str:
    """Return the name of the directory that shows a file to be test data, an example or retired, or ""."""
    for directory in parents(file):
        if repository.is_given(os.path.dirname(directory)) and _TEST_DATA.fullmatch(os.path.basename(directory)):
            return os.path.basename(directory)
    return ""


class Candidates:
    """Knows what each kustomization reads: `listed` are its resources, and `read` also has its patches and data."""

    def __init__(self, repository: Repository, online: bool) -> None:
        self.repository, self.online = repository, online
        self.inputs: dict[str, kustomize.Inputs] = {}  # of each kustomization, by its directory
        for file in repository.selection.kustomizations:
            directory = os.path.dirname(absolute(file))
            if directory not in self.inputs and not self._is_flux_object(absolute(file)):
                self.inputs[directory] = kustomize.Inputs(Kustomization(directory, online=online), repository)
        self.read = {path for inputs in self.inputs.values() for path in inputs.paths}
        self.listed = {path for inputs in self.inputs.values() for path in inputs.listed}

        documents = repository.documents(list(repository.files)).documents
        declarations = [document for document in documents if kind_of(document.value) in DECLARATIONS]
        self._uses_flux = any(kind_of(document.value) == FLUX_KUSTOMIZATION for document in declarations)
        self.declared_kinds: dict[str, set[str]] = {}  # by the file
        for document in declarations:
            self.declared_kinds.setdefault(absolute(document.file), set()).add(document.value["kind"])
        self._files_of_directory: dict[str, list[str]] = defaultdict(list)
        for file in repository.files:
            self._files_of_directory[os.path.dirname(file)].append(file)

    def _is_flux_object(self, file: str) -> bool:
        """Return whether a file only has the name of a kustomization. kustomize rejects the field `spec`."""
        content = self.repository.read_mapping(file)
        return kind_of(content) == FLUX_KUSTOMIZATION and "spec" in content

    @cached_property
    def plain_files(self) -> list[str]:
        """The files with manifests that belong to no chart or kustomization, except unused patches."""
        files = [file for file in self.repository.files if file not in self.read and not self.is_unlisted(file)]
        return [file for file in files if not self._is_flux_patch(file)]

    def _is_flux_patch(self, file: str) -> bool:
        """Return whether a file only has parts of Flux objects that a kustomization lists. They lack the `interval`."""
        values = [document.value for document in self.repository.files[file].documents]
        for value in values:
            if kind_of(value) not in (FLUX_KUSTOMIZATION, HELM_RELEASE) or field_at(value, "spec.interval"):
                return False
            if file in self.repository.named or identity(value)[::2] not in self._listed_objects:
                return False
        return bool(values)

    @cached_property
    def _listed_objects(self) -> set[tuple[str, ...]]:
        return {identity(document.value)[::2] for document in self.repository.documents(list(self.listed)).documents}

    def is_unlisted(self, file: str) -> bool:
        """Return whether a file lies beside a kustomization, and none uses it. With -k, those below it count, too."""
        directories = parents(file) if self.online else [os.path.dirname(file)]
        is_used = file in self.read or file in self.repository.named
        return not is_used and not self.inputs.keys().isdisjoint(directories)

    def bases_of(self, path: str) -> set[str]:
        """Return the bases, files and charts on which a kustomization builds. Unrelated ones share components, too."""
        inputs = self.inputs[path]
        components = {directory for directory in inputs.paths - inputs.listed - {path} if directory in self.inputs}
        shared = {listed for directory in components for listed in self.inputs[directory].listed}
        return (inputs.listed - shared) | inputs.paths.intersection(self.repository.selection.charts)

    def written(self, files: Sequence[str]) -> list[Release]:
        """Return the releases that files declare as they are written. Those of a directory are one environment."""
        releases: list[Release] = []
        for file in files:
            if file in self.declared_kinds:
                documents = self.repository.documents([file]).documents
                directory = os.path.dirname(file)
                beside = self.repository.documents(self._files_of_directory[directory]).documents
                declared, name = (
                    declared_by(documents, beside, self.repository),
                    self.repository.shown(directory or os.curdir),
                )
                releases += (release._replace(environment=name) for release in declared)
        return releases

    def targets(self) -> set[str]:
        """Return the directories that some written declaration deploys, and that are therefore unlikely roots."""
        return {release.source.path for release in self._local_declarations}

    def self_managed(self) -> Iterator[Release]:
        """Yield the releases that deploy their own declaration, as after `flux bootstrap` or in an app of apps."""
        for release in self._local_declarations:
            file, source = absolute(release.subject.file), release.source
            if isinstance(source, Kustomization) and is_below(file, source.path):
                is_own = file in kustomize.Inputs(source, self.repository).paths
            else:
                is_own = isinstance(source, Files) and file in source.files
            if is_own:
                yield release._replace(environment=self.repository.shown(source.path), manages_itself=True)

    @cached_property
    def _local_declarations(self) -> list[Release]:
        """The written releases with a path in the repository. A patch is never a release."""
        files = [file for file in self.repository.files if file in self.listed or file not in self.read]
        return [release for release in self.written(files) if release.source.path]

    @cached_property
    def undeclared(self) -> list[Release]:
        """The charts with their most likely values, and the kustomizations that are not part of another one."""
        roots = []
        for path in self.repository.selection.charts:
            if path not in self.read and not helm.is_library(path, self.repository):
                roots += self.chart_guesses(path)[0]
        bases = self._bases()
        for path in self.inputs:
            file = kustomize.kustomization_file(path)
            is_named = self.online and file in self.repository.named
            if is_named or not (path in bases or self.repository.read_mapping(file).get("kind") == "Component"):
                roots.append(self._kustomization(path))
        return roots

    def chart_guesses(self, path: str) -> list[list[Release]]:
        """Return the ways in which a chart may be deployed, the most likely first.

        These are the values files of its environments, its defaults, and the values for chart-testing in `ci/`.
        """
        chart = Chart(path, helm.likely_release_name(path, self.repository))
        default = self.chart(chart)._replace(guess=DEFAULT_VALUES)
        environments, tests = [], []
        for file in helm.other_values(path, self.repository):
            name = os.path.relpath(file, path)
            release = default._replace(name=f"{default.name} with {name}", source=chart._replace(files=[file]))
            if name.startswith("ci/"):
                tests.append(release)
            else:
                environments.append(release._replace(guess=f"only {name}"))
        return [releases for releases in (environments, [default], tests) if releases]

    def chart(self, chart: Chart) -> Release:
        """Return the release of a chart that no object declares."""
        file = os.path.join(chart.path, CHART_FILE) if os.path.isdir(chart.path) else chart.path
        subject = Subject("Chart", "", "", os.path.basename(chart.path), self.repository.shown(file))
        return Release(self.repository.shown(chart.path), subject, chart, apply_method=HELM)

    def entry(self, entry: EntryPoint) -> list[Release]:
        """Return the releases of an entry point: a chart, a kustomization, or all manifests below a directory.

        A directory with a chart and a kustomization is built as both, unless the entry point has values.
        """
        path, shown = entry.path, self.repository.shown
        releases = []
        if os.path.isfile(os.path.join(path, CHART_FILE)):
            files = [item for item in entry.values if isinstance(item, str)]
            values = [item for item in entry.values if not isinstance(item, str)]
            release = self.chart(Chart(path, entry.name or RELEASE_NAME, files, values))
            if files:
                release = release._replace(name=f"{release.name} with {os.path.relpath(files[-1], path)}")
            releases.append(release)
        if not releases or (kustomize.kustomization_file(path) and not entry.values):
            releases.append(self._kustomization(path, Variables(entry.variables, False) if entry.variables else None))
        name = f"{entry.name} ({releases[0].name if entry.values else shown(path)})" if entry.name else ""
        return [release._replace(name=name or release.name, namespace=entry.namespace) for release in releases]

    def declares(self, release: Release, kinds: Collection[str]) -> bool:
        """Return whether the output of a chart or a kustomization may have declarations of some kinds."""
        if isinstance(release.source, Chart):
            templates = helm.template_texts(release.source.path, self.repository)
            return any(kind in kinds for template in templates for kind in _KIND_IN_TEMPLATE.findall(template))
        paths = self.inputs[release.source.path].paths
        return any(kind in kinds for path in paths for kind in self._declared_kinds_of(path))

    def _declared_kinds_of(self, path: str) -> set[str]:
        """A base in another part of the checkout is not loaded yet."""
        if path in self.repository.files or self.repository.is_given(path) or not self.repository.is_deployed(path):
            return self.declared_kinds.get(path, set())
        values = (document.value for document in self.repository.documents([path]).documents)
        return {value["kind"] for value in values if kind_of(value) in DECLARATIONS}

    def _kustomization(self, path: str, variables: Variables | None = None) -> Release:
        file = kustomize.kustomization_file(path) or path
        subject = Subject("Kustomization", "", "", os.path.basename(path), self.repository.shown(file))
        reads_any_file = self._uses_flux and not self.online
        source = Kustomization(path, variables=variables, reads_any_file=reads_any_file, online=self.online)
        return Release(self.repository.shown(path), subject, source)

    def _bases(self) -> set[str]:
        """Return the kustomizations that are part of another one. Those of a cycle are not: kustomize reports it."""
        bases, in_cycle = set(), set()
        for path, inputs in self.inputs.items():
            for base in (inputs.paths & self.inputs.keys()) - {path}:
                bases.add(base)
                if path in self.inputs[base].paths:
                    in_cycle.add(base)
        bases -= in_cycle
        if self.online:  # `kubectl apply -k` ignores the kustomizations below the named one.
            bases.update(path for path in self.inputs if not self.inputs.keys().isdisjoint(parents(path)))
        return bases
