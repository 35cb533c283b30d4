# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Build one release with its tool, and turn each failure into a finding."""

from __future__ import annotations

import re
from collections.abc import Sequence
from functools import partial

from ....module_utils._base.errors import InputError
from ....module_utils._kube.api.documents import Documents
from ....module_utils._kube.api.findings import ERROR, NOTE, Finding, Place
from ....module_utils._kube.api.objects import mapping, string_map
from ....module_utils._kube.scheduling.cluster.updates import is_helm_test
from ..policy.model import NEEDS_VALUES, NOT_BUILT, NOT_CHECKED
from . import helm, jsonnet, kustomize, kustomize_build
from .files import identity, is_below
from .model import (
    CONFIGURATION_FILE,
    DEFAULT_VALUES,
    NAME_STAND_INS,
    PARENT_NOT_BUILT,
    AssumptionError,
    Build,
    BuildError,
    Chart,
    Files,
    Kustomization,
    Release,
    Unavailable,
    UnavailableError,
)
from .post_renderers import post_render
from .programs import why_unconfined
from .repository import Repository

NAME_THE_VALUES = f"name the values in {CONFIGURATION_FILE}"
# The errors of Helm 4.2 that other values can resolve, unlike one in the syntax of a template.
_NEEDS_VALUES = re.compile(r"execution error|executing \"|nil pointer|YAML parse error|don't meet the specifications")
_MISSING_PATH = re.compile(r"no such file or directory|^its (path|values file) .* does not exist")


def build_release(release: Release, repository: Repository, cluster: helm.Capabilities) -> tuple[Build, set[str]]:
    """Return the outcome of the build, and the files and directories that belong to the release.

    Raise `InputError` only if the whole run is over its budget. Any other failure is part of the outcome, so that the
    other releases are still checked.
    """
    source = release.source
    paths = {source.path}
    repository.budget.spend()
    try:
        if isinstance(source, Files):
            paths = set(source.files)
            loaded = repository.documents(source.files)
            if source.jsonnet:
                loaded.documents.extend(jsonnet.evaluate(source.jsonnet, repository))
            return _without_excluded(Build(release, loaded), source.excluded, repository), paths
        if isinstance(source, Chart):
            paths.update(helm.local_dependencies(source.path, repository))
            return _render(release, source, repository, cluster), paths
        if isinstance(source, Kustomization):
            inputs = kustomize.Inputs(source, repository)
            paths.update(inputs.paths)
            build = kustomize_build.build(release, source, inputs, repository, cluster)
            return _without_excluded(build, inputs.excluded, repository), paths
        if source.path:
            paths.update(file for file in repository.files if is_below(file, source.path))
        return not_checked(release, source), paths
    except UnavailableError as error:
        if isinstance(source, Chart) and source.is_named and not isinstance(error, AssumptionError):
            return not_built(release, BuildError(str(error), error.source.fix)), paths
        return not_checked(release, error.source), paths
    except BuildError as error:
        if isinstance(source, Chart) and source.lacks:
            fix = NAME_STAND_INS if source.secrets else ""
            return not_checked(release, Unavailable(f"it does not build without {source.lacks}: {error}", fix)), paths
        return not_built(release, error), paths
    except InputError:
        raise
    except (OSError, RecursionError, ValueError) as error:
        return not_built(release, BuildError(str(error))), paths


def _render(release: Release, chart: Chart, repository: Repository, cluster: helm.Capabilities) -> Build:
    if chart.unread_values:
        return not_checked(release, chart.unread_values)
    if chart.post_renderers:
        build = _post_rendered(release, chart, repository, cluster)
    else:
        build = helm.render(release, chart, repository, cluster)
    if chart.needs_secrets:
        return with_gap(build, Unavailable(f"it is checked only without {chart.secrets}", NAME_STAND_INS))
    return build


def _post_rendered(release: Release, chart: Chart, repository: Repository, cluster: helm.Capabilities) -> Build:
    """Helm 4 also hands the hooks to a post-renderer, which can turn a test into an ordinary object."""

    def without_tests(objects: Documents) -> Documents:
        kept = [
            found for found in objects.documents if not (is_helm_test(found.value) and identity(found.value) in tests)
        ]
        return objects._replace(documents=kept)

    build = helm.render(release, chart._replace(keeps_tests=True), repository, cluster)
    values = [document.value for output in build.outputs for document in output.documents]
    tests = set(map(identity, filter(is_helm_test, values)))
    for settings in chart.post_renderers:
        build = build.edited(partial(post_render, settings=settings, file=release.subject.file, repository=repository))
    return build if chart.keeps_tests else build.edited(without_tests)


def _without_excluded(build: Build, excluded: Sequence[str], repository: Repository) -> Build:
    """Flux and Argo CD deploy all files of a directory, whatever the gate excludes."""
    if excluded and build.release.is_declared:
        return with_gap(build, Unavailable.excluded(repository.shown(excluded[0])))
    return build


def with_common_metadata(build: Build) -> Build:
    """Return the objects with the labels and annotations that Flux adds last."""
    common = {key: string_map(build.release.common_metadata.get(key)) for key in ("annotations", "labels")}
    if not any(common.values()):
        return build

    def edit(objects: Documents) -> Documents:
        documents = []
        for document in objects.documents:
            metadata = mapping(document.value.get("metadata"))
            added = {key: {**mapping(metadata.get(key)), **entries} for key, entries in common.items() if entries}
            documents.append(document._replace(value={**document.value, "metadata": {**metadata, **added}}))
        return objects._replace(documents=documents)

    return build.edited(edit)


def with_gap(build: Build, gap: Unavailable | None) -> Build:
    """Return a build whose objects are checked, although its release counts as not checked."""
    if build.failure or not gap:
        return build
    return build._replace(failure=not_checked(build.release, gap).failure)


def confinement_warnings(builds: Sequence[Build], repository: Repository) -> list[str]:
    """Return one line if the kernel could not confine a program that the builds need, and the user may not know."""
    if repository.is_trusted:
        return []
    programs = set()
    for source in (build.release.source for build in builds):
        if isinstance(source, Chart):
            programs.add("helm")
        elif isinstance(source, Kustomization):
            programs.add(kustomize.builder()[0])
        elif isinstance(source, Files) and source.jsonnet:
            programs.add("jsonnet")
    reasons = filter(None, map(why_unconfined, sorted(programs)))
    consequence = "so the gate refuses what the tools cannot restrict themselves"
    return [f"the builds are not confined, {consequence}: {reason}" for reason in reasons][:1]


def with_guess(build: Build) -> Build:
    """Return the build as not checked if its failure may follow from what the gate has guessed."""
    release, failure = build.release, build.failure
    if not (failure and failure.rule == NOT_BUILT):
        return build
    lacks_values = isinstance(release.source, Chart) and _NEEDS_VALUES.search(failure.message)
    lacks_path = release.guess == DEFAULT_VALUES and _MISSING_PATH.search(failure.message)
    has_wrong_path = isinstance(release.source, Unavailable) and release.source.missing  # A patch may correct it.
    if release.doubt:
        reason, fix = f"it does not build without {release.doubt}: {failure.message}", ""
    elif lacks_values and isinstance(release.source, Chart) and release.source.has_stand_ins:
        reason, fix = f"it needs more of its secret values: {failure.message}", NAME_STAND_INS
    elif release.guess == PARENT_NOT_BUILT and (lacks_values or has_wrong_path):
        reason, fix = f"it does not build as it is written, and its parent is not built: {failure.message}", ""
    elif release.guess and (lacks_values or lacks_path):
        reason = f"{NEEDS_VALUES}: it does not build with {release.guess}: {failure.message}"
        fix = NAME_THE_VALUES
    else:
        return build
    return build._replace(failure=failure._replace(rule=NOT_CHECKED, severity=NOTE, message=reason, fix=fix))


def not_checked(release: Release, source: Unavailable) -> Build:
    """Return the outcome of a release that needs something which the gate does not have, or that cannot exist."""
    finding = Finding(
        NOT_BUILT if source.severity == ERROR else NOT_CHECKED,
        source.severity,
        release.subject,
        source.reason,
        source.fix,
        source.field,
    )
    return Build(release, Documents([], [], {}), finding)


def not_built(release: Release, error: BuildError) -> Build:
    """Return the outcome of a release whose tool fails."""
    place = Place(error.file, error.line) if error.file else None
    finding = Finding(NOT_BUILT, ERROR, release.subject, str(error), error.fix, source=place)
    return Build(release, Documents([], [], {}), finding)
