# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Build an environment: a root, the releases that it declares, those that they declare, and so on."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterable, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from fnmatch import fnmatchcase

from .....module_utils._base.errors import InputError, Problem
from .....module_utils._input.processes import usable_cores
from .....module_utils._kube.api.documents import Document
from .....module_utils._kube.api.objects import Object
from .. import helm
from ..builds import build_release, with_common_metadata, with_gap, with_guess
from ..declarations.assignments import only_key, sets_key
from ..declarations.declared import REFERENCED_KINDS, declared_by
from ..model import CONFIGURATION_FILE, Build, Chart, EntryPoint, Kustomization, Release, Unavailable
from ..repository import Repository, absolute
from ..values import leaves

MAX_BUILDS_AT_ONCE = 4  # Helm needs up to 100 MiB.
MAX_DEPTH = 10  # of releases that declare releases
MAX_RELEASES = 5000  # Each may declare many more.
_Pending = tuple["Environment", Release, "Build | None"]  # The build is that of the parent.


class Environment:
    """What is deployed from some `roots`, usually to one cluster. `entry` is set if the repository has named it."""

    def __init__(self, name: str, roots: Sequence[Release], entry: EntryPoint | None = None) -> None:
        self.name, self.roots, self.entry = name, roots, entry
        self.builds: list[Build] = []
        self.referenced: list[Document] = []  # the sources and ConfigMaps that its releases have deployed so far
        self._seen: set[str] = set()

    def admit(self, release: Release, parent: Build | None) -> Release | None:
        """Return the release with what it inherits, or None if the environment already has it."""
        key = repr((release.name, release.settings))
        if key in self._seen:
            return None
        self._seen.add(key)
        source = release.source
        if self.entry and isinstance(source, Kustomization) and source.variables and not source.variables.complete:
            values = {**self.entry.variables, **source.variables.values}
            overridable = tuple(name for name in source.variables.overridable if name not in self.entry.variables)
            named = dict.fromkeys(values.keys() - source.variables.values.keys(), CONFIGURATION_FILE)
            origins = {**dict(sorted(named.items())), **source.variables.origins}
            variables = source.variables._replace(values=values, overridable=overridable, origins=origins)
            source = source._replace(variables=variables)
        if parent:
            release = release._replace(guess=parent.release.guess, doubt=parent.release.doubt)
        return release._replace(source=source, environment=self.name, entry=self.entry)


class Builder:
    """Builds environments in parallel, level by level. Equal releases of several environments are built once.

    `capabilities` returns what a chart can ask about the cluster of a snapshot, or about the default one for "".
    `secret_values` has the values that stand in for secrets, by a glob for the objects that declare releases.
    """

    def __init__(
        self,
        repository: Repository,
        capabilities: Callable[[str], helm.Capabilities],
        namespace: str,
        secret_values: Mapping[str, Object],
    ) -> None:
        self._repository, self._capabilities, self._namespace = repository, capabilities, namespace
        self._secret_values = secret_values
        self._outcomes: dict[str, Build] = {}
        self._count = 0

    def grow(self, environments: Iterable[Environment]) -> None:
        """Add the builds to each environment, parents first. Raise `InputError` if there are too many releases."""
        pending: list[_Pending] = [(owner, root, None) for owner in environments for root in owner.roots]
        replaced: dict[Environment, tuple[Build, list[Release]]] = {}  # the entry points that declare themselves
        for depth in range(MAX_DEPTH + 1):
            level = self._build_level(pending, depth)
            pending = []
            for owner, build in level:
                children = self._children(owner, build)
                if depth == 0 and (own := _own_declaration(build.release, children)):
                    # The next level builds this root again, with the settings that it declares for itself.
                    pending.append((owner, own._replace(manages_itself=True), None))
                    if owner.entry and (self._repository.is_strict or own.is_suspended):
                        replaced[owner] = build, children
                    continue
                pending += _add_build(owner, build, children)
                if owner in replaced:
                    # Anybody can add that declaration, so it stands for the entry point only with the same objects.
                    original, original_children = replaced.pop(owner)
                    if _objects(original) != _objects(build):
                        pending += _add_build(owner, original, original_children)

    def _build_level(self, pending: Sequence[_Pending], depth: int) -> list[tuple[Environment, Build]]:
        """Build the new releases, and give each environment the sources and ConfigMaps that they deploy."""
        admitted = self._admitted(pending, depth)
        builds = self._build_all([release for _owner, release, _parent in admitted])
        level = []
        for (owner, _release, parent), build in zip(admitted, builds, strict=True):
            documents = [document for output in build.outputs for document in output.documents]
            owner.referenced += (document for document in documents if document.value["kind"] in REFERENCED_KINDS)
            level.append((owner, build._replace(parent=parent)))
        return level

    def _children(self, owner: Environment, build: Build) -> list[Release]:
        """Return the releases that the objects of a build declare."""
        children: list[Release] = []
        for output in build.outputs:
            children += declared_by(output.documents, [*output.documents, *owner.referenced], self._repository)
        return children

    def _admitted(self, pending: Sequence[_Pending], depth: int) -> list[_Pending]:
        level: list[_Pending] = []
        for owner, declared, parent in pending:
            if release := owner.admit(declared, parent):
                if depth == MAX_DEPTH:
                    release = release._replace(source=Unavailable(f"it is declared {depth} levels deep"))
                release = release._replace(namespace=release.namespace or self._namespace)
                level.append((owner, self._with_stand_ins(release), parent))
        self._count += len(level)
        if self._count > MAX_RELEASES:
            raise InputError([Problem("src", f"more than {MAX_RELEASES} releases", "fewer; check or exclude a part")])
        return level

    def _with_stand_ins(self, release: Release) -> Release:
        chart, title = release.source, release.subject.title
        stand_ins = [values for pattern, values in self._secret_values.items() if fnmatchcase(title, pattern)]
        if not (stand_ins and isinstance(chart, Chart)):
            return release
        if chart.secrets:
            earlier = chart.values[: chart.secrets_at]
            values = [*earlier, *filter(None, stand_ins), *chart.values[len(earlier) :]]
            values += filter(None, (only_key(stand_in, key) for key in chart.secret_targets for stand_in in stand_ins))
            # An author can name another Secret, which lacks these keys.
            keys = [leaf.keys for stand_in in stand_ins for leaf in leaves(stand_in)]
            if chart.secrets_at and any(sets_key(layer, key) for layer in earlier for key in keys):
                unseen = Unavailable("its stand-ins replace a value of the repository", "remove that value")
                release = release._replace(unseen=[*release.unseen, unseen])
            chart = chart._replace(values=values, secrets="", needs_secrets=False, has_stand_ins=True)
        return release._replace(source=chart._replace(optional_secrets=""))

    def _build_all(self, releases: Sequence[Release]) -> list[Build]:
        keys = [repr((release.source, release.namespace, release.subject, release.snapshot)) for release in releases]
        new = {key: release for key, release in zip(keys, releases, strict=True) if key not in self._outcomes}
        if new:
            with ThreadPoolExecutor(min(usable_cores() + 1, MAX_BUILDS_AT_ONCE)) as pool:
                self._outcomes.update(zip(new, pool.map(self._build, new.values()), strict=True))
        builds = []
        for key, release in zip(keys, releases, strict=True):
            outcome = self._outcomes[key]  # Its source has the path of a remote chart.
            build = outcome._replace(release=release._replace(source=outcome.release.source))
            builds.append(with_gap(with_guess(with_common_metadata(build)), release.gap))
        return builds

    def _build(self, release: Release) -> Build:
        build, paths = build_release(release, self._repository, self._capabilities(release.snapshot))
        if isinstance(release.source, Chart):
            # A manifest or a helmfile stays one, even if a release names it as its values.
            values = set(map(absolute, release.source.files)) - set(map(absolute, self._repository.selection.helmfiles))
            paths.update(file for file in values if file not in self._repository.files)
        return build._replace(paths=frozenset(paths - {""}))  # All remote sources have this path, and share nothing.


def _add_build(owner: Environment, build: Build, children: Sequence[Release]) -> list[_Pending]:
    """Add a build to its environment, and return its children for the next level."""
    owner.builds.append(build)
    return [(owner, child, build) for child in children]


def _objects(build: Build) -> list[str]:
    return sorted(json.dumps(document.value, sort_keys=True, default=str) for document in build.documents.documents)


def _own_declaration(root: Release, children: Sequence[Release]) -> Release | None:
    """Return the release by which a root deploys itself with other settings, as a cluster does with its variables."""
    same_path = [child for child in children if child.source.path == root.source.path]
    if len(same_path) != 1 or isinstance(root.source, Chart):
        return None
    own = same_path[0]
    if root.is_declared and (own.name != root.name or own.source == root.source):
        return None
    return own
