# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the releases whose objects depend on something that an author can choose, and that the gate cannot see.

Most repositories have such releases, and an author who can waive a rule has no need to hide anything. So they count as
not checked only if the policy has unwaivable rules. Any of these may be affected: a value can add any object to a
chart, and a variable can rewrite its whole object.
"""

from __future__ import annotations

import json
import os
from collections import defaultdict
from collections.abc import Collection, Iterator, Sequence
from fnmatch import fnmatchcase

from ....module_utils._kube.api.findings import NOTE, Finding
from ....module_utils._kube.api.objects import Object, field_at, text
from ..policy.model import NOT_CHECKED, UNKNOWN_VALUE
from ..releases.builds import NAME_STAND_INS
from ..releases.declarations.declared import REFERENCED_KINDS
from ..releases.declarations.deployers import deployed_by_controllers
from ..releases.files import git_root, identity, is_below, parents
from ..releases.kustomize import kustomization_file
from ..releases.model import NAME_THE_ENTRY_POINTS, RELEASE_NAME, Build, Chart, Kustomization, Lookup, Unavailable
from ..releases.repository import Repository, absolute
from .secrets import DATA_KINDS, Secrets

_ENCRYPTED = "ENC[AES256_GCM"
_IGNORE_FILE = ".sourceignore"


class Unseen:
    """Knows the sources and ConfigMaps that all releases deploy."""

    def __init__(
        self,
        builds: Sequence[Build],
        repository: Repository,
        reviewed_secrets: Collection[str],
        guesses_namespace: bool,
    ) -> None:
        self._repository, self._guesses_namespace = repository, guesses_namespace
        self._deployed: dict[tuple[str, str], list[tuple[str, Object]]] = defaultdict(list)  # with the environment
        self._certain_paths: set[str] = set()  # The user has said that they are deployed, and how.
        objects: list[Object] = []
        if repository.is_strict:
            for build in builds:
                for value in (document.value for output in build.outputs for document in output.documents):
                    objects.append(value)
                    if value["kind"] in REFERENCED_KINDS:
                        self._deployed[identity(value)[::2]].append((build.release.environment, value))
                if self._has_named_root(build):
                    self._certain_paths.update(build.paths)
        self._secrets = Secrets(objects, frozenset(reviewed_secrets))

    def findings(self, build: Build, found: Sequence[Finding]) -> list[Finding]:
        """Return a note for each reason why a release is not checked, given its other findings."""
        if not self._repository.is_strict or build.failure or any(finding.rule == NOT_CHECKED for finding in found):
            return []
        return [
            Finding(NOT_CHECKED, NOTE, build.release.subject, f"the policy has unwaivable rules, and {reason}", fix)
            for reason, fix, *_rest in dict.fromkeys(self._reasons(build, found))
        ]

    def _reasons(self, build: Build, found: Sequence[Finding]) -> Iterator[Unavailable]:
        release, source = build.release, build.release.source
        yield from (*build.unseen, *release.unseen)
        if isinstance(source, Chart):
            if secrets := " or ".join(filter(None, [source.secrets, source.optional_secrets])):
                yield Unavailable(f"it is checked only without {secrets}", NAME_STAND_INS)
            if source.unknown:
                yield Unavailable(f"it is checked only without {source.unknown}")
            if not secrets:
                yield from self._secrets.unreviewed(source.hidden)
        if isinstance(source, Kustomization) and source.variables and release.entry and release.entry.variables:
            yield from self._secrets.unreviewed(source.variables.hidden)
        for lookup in release.lookups:
            if not self._is_certain(lookup, release.environment):
                reason = f"the cluster may have another {lookup.kind} {lookup.name} than the gate has used"
                yield Unavailable(reason, "deploy it once, with the release that declares this one or before it")
        if isinstance(source, Kustomization) and source.reads_any_file:
            yield from self._ignored_layers(build)
        if release.manages_itself and getattr(source, "overrides", {}).keys() & {"components", "patches"}:
            reason = "the cluster applies a commit before it gets the patches and components that this commit declares"
            yield Unavailable(reason, "move them into the kustomization of its directory")
        if not build.unseen:
            yield from _unknown_fields(build, found)
        yield from deployed_by_controllers(document.value for document in build.documents.documents)
        yield from self._guesses(build)

    def _guesses(self, build: Build) -> Iterator[Unavailable]:
        """Yield what the user has not said about how a release is deployed. A template can ask for its name, too."""
        release, source = build.release, build.release.source
        if isinstance(source, Chart) and not release.is_declared and self._has_named_root(build):
            has_namespace = not self._guesses_namespace or (release.entry and release.entry.namespace)
            if source.name == RELEASE_NAME or not has_namespace:
                fix = "set both in its entry point, or with the option release_name and the option namespace"
                yield Unavailable("the name or the namespace of the release is a guess", fix)
        if borrowed := sorted(self._borrowed_paths(build) - self._certain_paths):
            reason = "no entry point leads to it, so its files may be deployed with other settings"
            yield Unavailable(f"{reason}: {self._repository.shown(borrowed[0])}", NAME_THE_ENTRY_POINTS)

    def _has_named_root(self, build: Build) -> bool:
        """Return whether the configuration or the command names the root of a release. An author can add any other."""
        release = build.root.release
        source, files = release.source, [absolute(release.subject.file)]
        if isinstance(source, Kustomization):
            files.append(kustomization_file(source.path))
        is_named_chart = isinstance(source, Chart) and source.is_named
        return bool(release.entry) or is_named_chart or not self._repository.named.isdisjoint(files)

    def _borrowed_paths(self, build: Build) -> set[str]:
        """Return the paths that the gate checks only as part of this release, although they could be deployed alone.

        So a decoy can disarm them: a declaration, an overlay or a values file that no cluster uses.
        """
        source, paths = build.release.source, set(build.paths)
        if isinstance(source, Chart):
            paths &= {source.path}
        elif not build.release.is_declared:
            own = {path for path in paths if os.path.dirname(path) == source.path and not os.path.isdir(path)}
            paths = paths - own - {source.path} if build.layers else set()
        return {path for path in paths if not is_below(path, self._repository.cache.directory)}

    def _is_certain(self, lookup: Lookup, environment: str) -> bool:
        """Return whether the object that the gate has used is the only one that is deployed under its name."""
        deployed = [
            (owner, value)
            for owner, value in self._deployed[lookup.kind, lookup.name]
            if not lookup.namespace or identity(value, lookup.namespace)[1] == lookup.namespace
        ]
        values = [value for owner, value in deployed if owner == environment] or [value for _owner, value in deployed]
        if not values:
            return not lookup.found
        return all(value.get(key) == lookup.found.get(key) for value in values for key in ("data", "spec"))

    def _ignored_layers(self, build: Build) -> Iterator[Unavailable]:
        """Without its kustomization, Flux deploys all files of a directory. Its artifact never has a link."""
        repository = self._repository
        of_source = "\n".join(text(field_at(lookup.found, "spec.ignore")) for lookup in build.release.lookups)
        for layer in build.layers:
            is_remote = is_below(layer, repository.cache.directory)
            name = repository.cache.within_download(layer) if is_remote else repository.from_root(layer)
            is_ignored = False
            for file in self._ignore_files(layer):
                patterns = "*" if os.path.islink(file) else repository.budget.read(file).decode(errors="replace")
                is_ignored = _may_be_ignored(os.path.relpath(layer, os.path.dirname(file)), patterns, is_ignored)
            if os.path.islink(layer) or _may_be_ignored(name, of_source, is_ignored):
                fix = f"make it a regular file that neither {_IGNORE_FILE} nor the ignore of its source matches"
                yield Unavailable(f"Flux may leave out {name}, and deploy the files that it does not list", fix)

    def _ignore_files(self, layer: str) -> Iterator[str]:
        """Yield the files that apply to a path, the outermost first."""
        root = git_root(os.path.dirname(layer))
        for directory in reversed([*parents(layer)]):
            file = os.path.join(directory, _IGNORE_FILE)
            if (self._repository.contains(directory) or (root and is_below(directory, root))) and os.path.isfile(file):
                yield file


def _may_be_ignored(path: str, patterns: str, is_ignored: bool) -> bool:
    """Apply patterns in the format of `.gitignore`. In doubt, a pattern matches, and an exception does not."""
    parts = path.split(os.sep)
    for line in filter(None, map(str.strip, patterns.split("\n"))):
        if line.startswith("!"):
            is_ignored &= not f"{path}/".startswith(line[1:].strip("/") + "/")
        elif not line.startswith("#"):
            globs = ["*" if "[" in glob or "\\" in glob else glob for glob in line.split("/") if glob]
            is_ignored |= all(any(fnmatchcase(part, glob) for part in parts) for glob in globs)
    return is_ignored


def _unknown_fields(build: Build, found: Sequence[Finding]) -> Iterator[Unavailable]:
    """Anybody can encrypt with the public key of SOPS. A release that reads a Secret gets its own note."""
    for document in build.documents.documents:
        kind, namespace, name = identity(document.value)
        if kind not in DATA_KINDS and _ENCRYPTED in json.dumps(document.value, default=str):
            yield Unavailable(f"SOPS has encrypted a part of {kind} {name}", "move the value into a Secret")
            return
        if _ENCRYPTED in namespace + name:
            yield Unavailable(f"SOPS has encrypted the name or the namespace of a {kind}", "encrypt only its data")
            return
    for finding in found:
        if finding.rule == UNKNOWN_VALUE and finding.object.kind not in DATA_KINDS:
            yield Unavailable(f"a value of {finding.object.title} is unknown", "check it after the substitution")
            return
