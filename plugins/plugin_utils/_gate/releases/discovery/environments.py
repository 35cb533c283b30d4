# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Build an environment: a root, the releases that it declares, those that they declare, and so on."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from fnmatch import fnmatchcase

from .....module_utils._base.errors import InputError, Problem
from .....module_utils._input.processes import usable_cores
from .....module_utils._kube.api.documents import Document
from .....module_utils._kube.api.objects import Object
from .....module_utils._kube.api.workloads import api_group
from .....module_utils._kube.validation.objects.served_apis import is_built_in_group
from .. import helm
from ..builds import build_release, with_common_metadata, with_gap, with_guess
from ..declarations.declared import REFERENCED_KINDS, declared_by
from ..files import identity, rendered_namespace
from ..model import CONFIGURATION_FILE, Build, Chart, EntryPoint, Kustomization, Release, Unavailable
from ..repository import Repository, absolute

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
            named = dict.fromkeys(values.keys() - source.variables.values.keys(), CONFIGURATION_FILE)
            origins = {**dict(sorted(named.items())), **source.variables.origins}
            variables = source.variables._replace(values=values, origins=origins)
            source = source._replace(variables=variables)
        if parent:
            destination = release.destination or parent.release.destination
            release = release._replace(guess=parent.release.guess, doubt=parent.release.doubt, destination=destination)
        return release._replace(source=source, environment=self.name, entry=self.entry)


class Builder:
    """Builds environments in parallel, level by level. Equal releases of several environments are built once.

    `capabilities` returns what a chart can ask about the cluster of a snapshot, or about the default one for "".
    `secret_values` has the values that stand in for secrets, by a glob for the objects that declare releases.
    With `infers_namespace`, the user has not named the `namespace`.
    """

    def __init__(
        self,
        repository: Repository,
        capabilities: Callable[[str], helm.Capabilities],
        namespace: str,
        secret_values: Mapping[str, Object],
        infers_namespace: bool,
    ) -> None:
        self._repository, self._capabilities, self._namespace = repository, capabilities, namespace
        self._secret_values, self._infers_namespace = secret_values, infers_namespace
        self._outcomes: dict[str, Build] = {}
        self._count = 0

    def grow(self, environments: Iterable[Environment]) -> None:
        """Add the builds to each environment, parents first. Raise `InputError` if there are too many releases."""
        pending: list[_Pending] = [(owner, root, None) for owner in environments for root in owner.roots]
        for depth in range(MAX_DEPTH + 1):
            level = self._build_level(pending, depth)
            pending = []
            for owner, build in level:
                children = self._children(owner, build)
                if depth == 0 and (own := _own_declaration(build.release, children)):
                    # The next level builds this root again, with the settings that it declares for itself.
                    pending.append((owner, own._replace(manages_itself=True), None))
                    continue
                owner.builds.append(build)
                pending += ((owner, child, build) for child in children)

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
        if not (stand_ins and isinstance(chart, Chart) and (chart.secrets or chart.secret_targets)):
            return release
        earlier = chart.values[: chart.secrets_at if chart.secrets else 0]
        values = [*earlier, *filter(None, stand_ins), *chart.values[len(earlier) :]]
        open_targets = []  # These still get a placeholder.
        for target in chart.secret_targets:
            keys = [key.replace("\\.", ".") for key in re.split(r"(?<!\\)\.", target.partition("[")[0])]
            at_target = list(filter(None, (_only_key(stand_in, keys) for stand_in in stand_ins)))
            values += at_target
            if not at_target:
                open_targets.append(target)
        chart = chart._replace(values=values, secrets="", secret_targets=open_targets)
        return release._replace(source=chart._replace(needs_secrets=False, has_stand_ins=True))

    def _build_all(self, releases: Sequence[Release]) -> list[Build]:
        keys = [repr((release.source, release.namespace, release.subject, release.snapshot)) for release in releases]
        new = {key: release for key, release in zip(keys, releases, strict=True) if key not in self._outcomes}
        if new:
            with ThreadPoolExecutor(min(usable_cores() + 1, MAX_BUILDS_AT_ONCE)) as pool:
                self._outcomes.update(zip(new, pool.map(self._build, new.values()), strict=True))
        builds = []
        for key, release in zip(keys, releases, strict=True):
            outcome = self._outcomes[key]
            built = outcome.release  # It has the path of a remote chart, and the namespace of a guessed one.
            build = outcome._replace(release=release._replace(source=built.source, namespace=built.namespace))
            builds.append(with_gap(with_guess(with_common_metadata(build)), release.gap))
        return builds

    def _build(self, release: Release) -> Build:
        build, paths = build_release(release, self._repository, self._capabilities(release.snapshot))
        if isinstance(release.source, Chart):
            if release.guess and not release.is_declared and self._infers_namespace:
                build = self._in_own_namespace(build)
            # A manifest or a helmfile stays one, even if a release names it as its values.
            values = set(map(absolute, release.source.files)) - set(map(absolute, self._repository.selection.helmfiles))
            paths.update(file for file in values if file not in self._repository.files)
        return build._replace(paths=frozenset(paths - {""}))  # All remote sources have this path, and share nothing.

    def _in_own_namespace(self, build: Build) -> Build:
        """Render a chart again for the namespace that its objects name, unless some insist on the assumed one.

        A custom resource shows nothing, because it often lies beside its operator.
        """
        release = build.release
        named = [each for each in build.documents.documents if identity(each.value)[1] != release.namespace]
        namespace = rendered_namespace([each for each in named if is_built_in_group(api_group(each.value))])
        if not namespace:
            return build
        cluster = self._capabilities(release.snapshot)
        moved, _paths = build_release(release._replace(namespace=namespace), self._repository, cluster)
        insists = any(identity(each.value)[1] == release.namespace for each in moved.documents.documents)
        return build if moved.failure or insists else moved


def _own_declaration(root: Release, children: Sequence[Release]) -> Release | None:
    """Return the release by which a root deploys itself with other settings, as a cluster does with its variables."""
    same_path = [child for child in children if child.source.path == root.source.path]
    if len(same_path) != 1 or isinstance(root.source, Chart) or isinstance(same_path[0].source, Unavailable):
        return None
    own = same_path[0]
    if root.is_declared and (own.name != root.name or own.source == root.source):
        return None
    return own


def _only_key(values: Object, keys: Sequence[str]) -> Object:
    """Return some values without all that is not at a path."""
    if not keys or keys[0] not in values:
        return {}
    value = values[keys[0]]
    if not (keys[1:] and isinstance(value, dict)):
        return {keys[0]: value}
    inner = _only_key(value, keys[1:])
    return {keys[0]: inner} if inner else {}
