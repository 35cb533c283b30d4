# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the files that the gate has built with, and that Flux may not get.

Without its kustomization, Flux deploys all files of a directory. Without its values or a component, a pod may be
another one. Source: source-controller 1.7, and fluxcd/pkg `sourceignore`.
"""

from __future__ import annotations

import os
from collections.abc import Iterator, Sequence
from fnmatch import fnmatchcase
from functools import cache
from itertools import takewhile

from ....module_utils._kube.api.apply_methods import FLUX_HELM
from ....module_utils._kube.api.objects import field_at, items, text
from ..releases.files import git_root, is_below, parents
from ..releases.helm import template_texts
from ..releases.model import Build, Chart, Kustomization, Unavailable
from ..releases.repository import Repository

_IGNORE_FILE = ".sourceignore"
_DEFAULT_PATTERNS = """.gitattributes .gitignore .gitmodules *.flv *.gif *.jpeg *.jpg *.png *.tar.gz *.wmv *.zip
    .circleci .drone.yml .github .gitlab-ci.yml .travis.yml appveyor.yml cloudbuild.yaml codeship-services.yml
    codeship-steps.yml .flux.yaml .goreleaser.yml .sops.yaml"""
# Only a template can read the other files of a chart.
_READ_BY_HELM = frozenset(
    [".helmignore", "Chart.lock", "Chart.yaml", "charts", "crds", "requirements.yaml", "templates", "values.yaml"]
)


class Artifacts:
    """Knows the `.sourceignore` files of a repository."""

    def __init__(self, repository: Repository) -> None:
        self._repository = repository
        self._patterns = cache(self._read_patterns)

    def missing(self, build: Build) -> Iterator[Unavailable]:
        """Yield a reason for the first file of a release that its artifact may lack."""
        sources = [lookup.found for lookup in build.release.lookups]
        ignore = [line for source in sources for line in text(field_at(source, "spec.ignore")).split("\n")]
        sparse = [text(path) for source in sources for path in items(field_at(source, "spec.sparseCheckout"))]
        for file in self._files(build):
            name = self._name(file)
            is_left_out = sparse and not any(is_below(name, os.path.normpath(path)) for path in sparse)
            if is_left_out or self._is_behind_link(file, name) or self._is_ignored(file, name, ignore):
                fix = (
                    f"make it a regular file that the default exclusions of Flux, {_IGNORE_FILE}, and the ignore and"
                    " the sparseCheckout of its source keep"
                )
                yield Unavailable(f"Flux may leave out {name}, and then deploys other objects", fix)
                return

    def _files(self, build: Build) -> list[str]:
        """Return what a release reads from its source. Flux itself downloads remote bases and dependencies."""
        source, cache_directory = build.release.source, self._repository.cache.directory
        if isinstance(source, Kustomization) and source.reads_any_file:
            files = [*build.layers, *sorted(filter(os.path.isfile, build.paths))]
        elif isinstance(source, Chart) and build.release.apply_method == FLUX_HELM and not source.remote:
            files = [*filter(os.path.exists, source.files), *self._chart_files(build.charts)]
        else:
            return []
        if is_below(source.path, cache_directory):
            download = source.path.removesuffix(self._name(source.path))
            return [file for file in files if is_below(file, download)]
        return [file for file in files if not is_below(file, cache_directory)]

    def _chart_files(self, charts: Sequence[str]) -> Iterator[str]:
        reads_files = any(
            "Files" in template for chart in charts for template in template_texts(chart, self._repository)
        )
        for chart in charts:
            yield chart
            for directory, subdirectories, names in os.walk(chart):
                links = [name for name in subdirectories if os.path.islink(os.path.join(directory, name))]
                for file in (os.path.join(directory, name) for name in sorted([*names, *links])):
                    if reads_files or os.path.relpath(file, chart).partition(os.sep)[0] in _READ_BY_HELM:
                        yield file

    def _name(self, path: str) -> str:
        """Return a path relative to the root of its source."""
        downloads = self._repository.cache
        return (
            downloads.within_download(path) if is_below(path, downloads.directory) else self._repository.from_root(path)
        )

    def _is_behind_link(self, file: str, name: str) -> bool:
        """An artifact never has a link."""
        root = file.removesuffix(name).rstrip(os.sep)
        return any(map(os.path.islink, takewhile(lambda path: path != root, [file, *parents(file)])))

    def _is_ignored(self, file: str, name: str, of_source: Sequence[str]) -> bool:
        is_ignored = _may_be_ignored(name, _DEFAULT_PATTERNS.split(), False)
        for directory in reversed([*parents(file)]):
            if patterns := self._patterns(directory):
                is_ignored = _may_be_ignored(os.path.relpath(file, directory), patterns, is_ignored)
        return _may_be_ignored(name, of_source, is_ignored)

    def _read_patterns(self, directory: str) -> list[str]:
        """The file may be above the given directories, but only in their checkout, and never behind a link."""
        file = os.path.join(directory, _IGNORE_FILE)
        root = git_root(directory)
        is_own = self._repository.contains(directory) or (root and self._repository.from_root(root) == os.curdir)
        if not (is_own and os.path.isfile(file)):
            return []
        if os.path.islink(file):
            return ["*"]
        return self._repository.budget.read(file).decode(errors="replace").split("\n")


def _may_be_ignored(path: str, patterns: Sequence[str], is_ignored: bool) -> bool:
    """Apply patterns in the format of `.gitignore`. In doubt, a pattern matches, and an exception does not."""
    parts = path.split(os.sep)
    for line in filter(None, map(str.strip, patterns)):
        if line.startswith("!"):
            is_ignored &= not f"{path}/".startswith(line[1:].strip("/") + "/")
        elif not line.startswith("#"):
            globs = ["*" if "[" in glob or "\\" in glob else glob for glob in line.split("/") if glob]
            is_ignored |= all(any(fnmatchcase(part, glob) for part in parts) for glob in globs)
    return is_ignored
