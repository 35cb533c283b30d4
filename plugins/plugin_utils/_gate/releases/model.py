# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A release, its sources, and the outcome of its build. Paths are absolute, except in subjects and documents."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import NamedTuple

from ....module_utils._kube.api.apply_methods import ApplyMethod
from ....module_utils._kube.api.documents import Document, Documents
from ....module_utils._kube.api.findings import NOTE, WARNING, Finding, Subject
from ....module_utils._kube.api.objects import Object

CONFIGURATION_FILE = ".kubectl-gate.yaml"
NAME_THE_VARIABLES = f"name the variables in {CONFIGURATION_FILE}"
NAME_STAND_INS = f"name stand-ins for its secrets in secret_values of {CONFIGURATION_FILE}"
NAME_THE_VERSION = "name the version of the cluster with the option kubernetes_version"
RELEASE_NAME = "release-name"  # as in `helm template`
# The values of `Release.guess`, besides the name of a values file.
DEFAULT_VALUES = "default values"
PARENT_NOT_BUILT = "the declaration as it is written"
UNUSED = "a file that no release uses"


class Jsonnet(NamedTuple):
    """Files to evaluate. The last of the `libraries` wins. Each of the `arguments` is a flag, a name and a value."""

    files: Sequence[str]
    libraries: Sequence[str]
    arguments: Sequence[tuple[str, str, str]]


class Files(NamedTuple):
    """Manifests that need no build. Argo CD also deploys the `jsonnet` beside them, and the `excluded` files."""

    path: str
    files: Sequence[str]
    jsonnet: Jsonnet | None = None
    excluded: Sequence[str] = ()


class Variables(NamedTuple):
    """What Flux substitutes after a build.

    Unless they are `complete`, the cluster may define more. `hidden_names` are those that the repository shows as the
    keys of Secrets.
    `origins` says what defines a variable, such as `ConfigMap settings`, unless that is the release itself.
    """

    values: Mapping[str, str]
    complete: bool
    always: bool = False  # Otherwise Flux leaves the text alone if it has no variable at all.
    hidden_names: Sequence[str] = ()
    origins: Mapping[str, str] = {}

    @property
    def are_substituted(self) -> bool:
        """Whether Flux may touch the text at all."""
        return bool(self.values) or self.always or not self.complete


class Kustomization(NamedTuple):
    """A directory for kustomize. `overrides` are the fields of a kustomization that Flux or Argo CD adds."""

    path: str
    overrides: Object = {}
    variables: Variables | None = None
    reads_any_file: bool = False  # as in Flux, which lifts the restriction to its own directory
    online: bool = False  # The user has asked for this build, so it may download and read anything.


class RemoteChart(NamedTuple):
    """A chart in a Helm repository, or in an OCI registry if `url` starts with `oci://`. The URL lacks its name.

    `version` may be a range, and is empty for the newest one. `digest` is that of an OCI manifest.
    """

    url: str
    name: str
    version: str = ""
    digest: str = ""

    @classmethod
    def at(cls, reference: str, version: str = "", digest: str = "") -> RemoteChart:
        """Return the chart of a URL that ends with its name, such as `oci://example.com/charts/web`."""
        url, _slash, name = reference.rstrip("/").rpartition("/")
        return cls(url, name, version, digest)


class Chart(NamedTuple):
    """A chart with its values: files, then `values`, then `arguments` such as `--set=a=b`.

    `secrets` names the values that the gate cannot read, such as `Secret web`, and `unknown` what else changes the
    result. Each of the `post_renderers` has the `patches` and `images` of a kustomization.
    A `remote` chart has no `path` until it is built, and its relative `files` start in the chart.
    """

    path: str
    name: str = RELEASE_NAME
    files: Sequence[str] = ()
    values: Sequence[Object] = ()
    arguments: Sequence[str] = ()
    unknown: str = ""
    is_named: bool = False  # by the user
    remote: RemoteChart | None = None
    ignores_missing_files: bool = False
    secrets: str = ""
    needs_secrets: bool = False  # Without them, the release does not count as checked, even if it has no error.
    has_stand_ins: bool = False  # in place of its secrets
    post_renderers: Sequence[Object] = ()
    replaces_defaults: bool = False  # with its `files`, as in Flux
    keeps_tests: bool = False  # because something runs them
    unread_values: Unavailable | None = None  # why the gate cannot read some of its values, which are no secret
    files_field: str = ""  # of its declaration
    secrets_at: int | None = None  # how many of the `values` precede its secrets, unless all do
    secret_targets: Sequence[str] = ()  # the single values that other secrets fill, such as `auth.password`

    @property
    def lacks(self) -> str:
        """All that the gate leaves out when it renders the chart, or ""."""
        return " or ".join(filter(None, [self.secrets, self.unknown]))


class Unavailable(NamedTuple):
    """A source that the gate cannot build, and why. `path` is its directory, if it is local.

    `doubt` names what could change the files of that directory before they are applied, such as a plugin.
    `field` is the one to change in the declaration, and `missing` a path that certainly does not exist.
    """

    reason: str
    fix: str = ""
    severity: str = NOTE
    path: str = ""
    doubt: str = ""
    field: str = ""
    missing: str = ""

    @classmethod
    def excluded(cls, path: str) -> Unavailable:
        """Return the reason for a release that deploys an excluded path."""
        fix = f"stop excluding it, or add the release to unchecked in {CONFIGURATION_FILE}"
        return cls(f"it deploys an excluded path: {path}", fix)

    @classmethod
    def above_root(cls, path: str) -> Unavailable:
        """Return the reason for a path that leaves its source. Flux drops the excess `..`, and Argo CD fails."""
        return cls(f"its path {path} leaves the repository", "remove the .. that lead out of it", WARNING)


Source = Files | Kustomization | Chart | Unavailable


class EntryPoint(NamedTuple):
    """A root that the repository names. Each of its `values` is a file or a mapping.

    Its `variables` and its cluster `snapshot` also apply to the releases that it declares.
    """

    path: str
    name: str = ""
    namespace: str = ""
    values: Sequence[str | Object] = ()
    variables: Mapping[str, str] = {}
    snapshot: str = ""


class Release(NamedTuple):
    """What is deployed together. `subject` is the object or file that defines it.

    An empty `namespace` and no `apply_method` leave them to the options of the gate. `guess` is what stands in for
    settings that the repository does not show, and `doubt` what may change the objects afterward. The releases that it
    declares inherit both, its `environment` and its `entry`. With a `gap`, it is built, but does not count as checked.
    """

    name: str
    subject: Subject
    source: Source
    namespace: str = ""
    create_namespace: bool = False
    apply_method: ApplyMethod | None = None
    is_declared: bool = False  # by an object of Flux or Argo CD
    manages_itself: bool = False  # That object is part of the release.
    environment: str = ""  # the name of its root
    entry: EntryPoint | None = None
    guess: str = ""
    doubt: str = ""
    gap: Unavailable | None = None
    common_metadata: Object = {}  # the labels and annotations that Flux adds to each object
    destination: str = ""  # identifies its cluster, unless that is the one of its root

    @property
    def settings(self) -> str:
        """A text that differs if two releases of one name have another outcome."""
        return repr((self.source, self.namespace, self.gap, self.common_metadata))

    @property
    def names(self) -> list[str]:
        """Its name, and that of the object that declares it, which has no path and no environment."""
        return [self.name, self.subject.title] if self.is_declared else [self.name]

    @property
    def snapshot(self) -> str:
        """The file with the cluster of its entry point, or "" for the cluster of the gate's options."""
        return self.entry.snapshot if self.entry else ""


class Build(NamedTuple):
    """The objects of a release, or else the `failure` that explains their absence.

    `layers` are the kustomization files that may patch them, innermost first. `assumed_apis` are API versions that the
    cluster lacks, and that a chart may have chosen only because `helm template` always offers them.
    `upgrade` has the objects of a chart after `helm upgrade`, if they are not those of its first installation.
    """

    release: Release
    documents: Documents
    failure: Finding | None = None
    layers: Sequence[str] = ()
    assumed_apis: Sequence[str] = ()
    dropped: Sequence[Document] = ()  # A kustomization lists them as resources, but its output lacks them.
    paths: frozenset[str] = frozenset()  # the files and directories that it reads, or would read
    charts: Sequence[str] = ()  # the rendered chart, then the dependencies that are not in it
    parent: Build | None = None  # Its output declares this release.
    upgrade: Documents | None = None
    uses_lookup: bool = False
    findings: Sequence[Finding] = ()  # about what the output no longer shows
    unknown_names: Sequence[str] = ()  # of the generated objects that it leaves out, because their keys are unknown

    @property
    def root(self) -> Build:
        """The first of its ancestors, or itself."""
        return self.parent.root if self.parent else self

    @property
    def outputs(self) -> list[Documents]:
        """The objects of the installation, and those of the upgrade, if any."""
        return [self.documents, self.upgrade] if self.upgrade else [self.documents]

    def edited(self, edit: Callable[[Documents], Documents]) -> Build:
        """Return the build after a change to each of its `outputs`."""
        return self._replace(documents=edit(self.documents), upgrade=self.upgrade and edit(self.upgrade))

    @property
    def is_built(self) -> bool:
        """Whether there is an output, at least of a part."""
        return self.failure is None or bool(self.documents.documents)


class BuildError(Exception):
    """A release does not build. `file` and `line` are the place of the cause, if it is known."""

    def __init__(self, message: str, fix: str = "", file: str = "", line: int | None = None) -> None:
        super().__init__(message)
        self.fix, self.file, self.line = fix, file, line


class UnavailableError(Exception):
    """The build has found that it needs something that the gate does not have."""

    def __init__(self, reason: str, fix: str = "", severity: str = NOTE, field: str = "") -> None:
        super().__init__(reason)
        self.source = Unavailable(reason, fix, severity, field=field)


class AssumptionError(UnavailableError):
    """The build fails here, but may work where the release is deployed. So it is never an error of the repository."""
