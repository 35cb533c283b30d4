# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The releases of helmfile. The real program evaluates its templates, and the gate then renders each chart.

Source: helmfile 1.5, `pkg/state/state.go` and `PrintState` in `pkg/app/app.go`.
"""

from __future__ import annotations

import json
import os
import re
import tempfile
from collections.abc import Iterator, Sequence
from typing import Any, NamedTuple

from ....module_utils._input.text import decode
from ....module_utils._kube.api.apply_methods import HELM
from ....module_utils._kube.api.findings import WARNING, Subject
from ....module_utils._kube.api.objects import Object, field_at, items, mapping, mappings, text
from ....module_utils._kube.api.urls import without_credentials
from ..sandbox.kernel import Access
from .files import CHART_FILE
from .model import CONFIGURATION_FILE, BuildError, Chart, Release, RemoteChart, Unavailable, UnavailableError
from .programs import require_program
from .repository import OUTSIDE_FIX, Repository, parse_mapping

_DEFAULT = "default"
_NAME = re.compile(r"[\w.-]+")
_SOURCE = re.compile(rb"^---\n#  Source: (.*)\n", re.MULTILINE)
_ENVIRONMENTS = re.compile(
    r"""^environments:[ ]*\n
    (?: [ ]* (?: \#.* | \{\{.* )? \n )*  # Comments and template actions do not show the indentation.
    (?P<block> (?P<indent>[ ]+) .*\n (?: (?:[ \#{].*)? \n )* )""",
    re.MULTILINE | re.VERBOSE,
)
_CHANGING_FLAG = re.compile(r"(^|\s)(--set|--values|--post-renderer|-[a-z]*f)")
_NOT_A_FILE = re.compile(r"[*?\[]|://")
# The hooks that `helmfile build` runs, the functions that start a program, and a file outside the copy.
_LEAVES_COPY = re.compile(
    rb"""events"?:[\s\w"',[-]{0,200}\b(prepare|cleanup)\b|ref\+exec://"""
    rb"""|(\{\{-?|[(|=])\s*((exec|envExec) +["`$.(]|read(File|Dir\w*) +["`]/)"""
)
_BASE = re.compile(r"^ *- +[\"']?([\w./-]+\.(?:ya?ml|gotmpl))[\"']? *$", re.MULTILINE)
# These change or add objects, with commands or with a build of kustomize that helmfile starts.
_NOT_APPLIED = (
    "dependencies",
    "forceNamespace",
    "jsonPatches",
    "postRenderer",
    "strategicMergePatches",
    "transformers",
)
PIPE_FIX = "check the output of `helmfile template` with -f -"


class _State(NamedTuple):
    """One evaluated file. A helmfile may include others."""

    file: str
    value: Object


def helmfile_releases(repository: Repository) -> list[Release]:
    """Return the releases of all helmfiles in all their environments, and no longer count their files as skipped.

    A helmfile that cannot be evaluated is one release that is not checked.
    """
    releases: list[Release] = []
    used: set[str] = set()
    values_files: set[str] = set()  # One helmfile must not hide another by naming it as its values.
    files = map(os.path.abspath, repository.selection.helmfiles)
    # Those with the standard name come first, because they include the others.
    for file in sorted(
        files, key=lambda file: (not os.path.basename(file).startswith("helmfile."), file.count(os.sep))
    ):
        if file not in used:
            used.add(file)
            environments = _environments(file, repository)
            for environment in environments:  # It grows by those that only helmfile finds.
                run = _Run(file, environment, repository)
                releases += run.releases(used)
                environments += sorted(run.environments.difference(environments))
                values_files |= run.values_files
    selection, used = repository.selection, used | values_files
    selection.skipped = [file for file in selection.skipped if os.path.abspath(file) not in used]
    return releases


def _environments(file: str, repository: Repository) -> list[str]:
    """Return the names that a helmfile or its bases define. They may be templates, so this reads them as text."""
    content = decode(repository.budget.read(file))
    for listed in re.findall(r"^bases: *\n((?: *(?:[-#].*)?\n)*)", content, re.MULTILINE):
        for base in (os.path.join(os.path.dirname(file), name) for name in _BASE.findall(listed)):
            if repository.contains(base) and os.path.isfile(base):
                content += "\n---\n" + decode(repository.budget.read(base))
    names = []
    for match in _ENVIRONMENTS.finditer(content):
        names += re.findall(rf"^{match['indent']}[\"']?(\w[\w.-]*)[\"']?:", match["block"], re.MULTILINE)
    return list(dict.fromkeys(names)) or [_DEFAULT]


class _Run:
    """One helmfile in one environment."""

    def __init__(self, file: str, environment: str, repository: Repository) -> None:
        self._file, self._environment, self._repository = file, environment, repository
        self.values_files: set[str] = set()
        self.environments: set[str] = set()  # that the evaluated helmfile defines
        self._name = repository.shown(file) + ("" if environment == _DEFAULT else f" -e {environment}")

    def releases(self, used: set[str]) -> list[Release]:
        """Return the releases, and add the files that define them to `used`."""
        try:
            return self._releases(self._build(), used)
        except UnavailableError as error:
            names = self._release_names()
            if not names:
                return [self._unavailable(self._name, error.source)]
        return [release for name in names for release in self._releases_named(name, used)]

    def _releases_named(self, name: str, used: set[str]) -> list[Release]:
        """Evaluate one release alone, so that its hook does not hide the others."""
        try:
            return self._releases(self._build(f"--selector=name={name}"), used)
        except UnavailableError as error:
            return [self._unavailable(f"Release {name} ({self._name})", error.source)]

    def _unavailable(self, name: str, source: Unavailable) -> Release:
        subject = Subject("Helmfile", "", "", os.path.basename(self._file), self._repository.shown(self._file))
        return Release(name, subject, source, environment=self._name)

    def _release_names(self) -> list[str]:
        """Return the names that `helmfile list` finds without a hook, or nothing if a selector cannot name them all."""
        try:
            listed = json.loads(self._helmfile("list", "--skip-charts", "--output=json"))
        except (UnavailableError, ValueError):
            return []
        names = list(dict.fromkeys(text(entry.get("name")) for entry in mappings(listed)))
        return names if all(map(_NAME.fullmatch, names)) else []

    def _releases(self, states: Sequence[_State], used: set[str]) -> list[Release]:
        entries = [(state, entry) for state in states for entry in mappings(state.value.get("releases"))]
        entries = [(state, entry) for state, entry in entries if _is_enabled(entry, state)]
        for state, entry in entries:
            self.values_files.update(_paths(state, entry, "values", "secrets"))
        for state in states:
            used.update([state.file, *_paths(state, {}, "bases")])
            if state.file == self._file:
                self.environments.update(filter(_NAME.fullmatch, mapping(state.value.get("environments"))))
        embedded = self._embedded_values([(state, entry) for state, entry in entries if _has_templates(entry)])
        return [self._release(state, entry, embedded.get(_key(state, entry))) for state, entry in entries]

    def _helmfile(self, *arguments: str) -> bytes:
        """Run helmfile. It can start nothing but Helm, which it asks for its version."""
        self._repository.budget.spend()
        if not self._repository.contains(self._file):
            raise UnavailableError("it may read any file beside it", "check its directory", WARNING)
        for program in ("helmfile", "helm"):
            self._repository.require_sandbox(program, "a helmfile can run any command")
        try:
            workspace, helm = self._repository.whole_copy(self._file), require_program("helm")
            if self._repository.is_trusted:
                workspace.refuse(_LEAVES_COPY, (".gotmpl", ".tpl", ".yaml", ".yml"), "running a command")
            command = ["helmfile", f"--file={workspace.path(self._file)}", f"--environment={self._environment}"]
            command += [f"--helm-binary={helm}", "--quiet", "--allow-no-matching-release", *arguments]
            with tempfile.TemporaryDirectory(prefix="kubectl-gate-") as scratch:
                variables = {"HELMFILE_CACHE_HOME": scratch, "HELMFILE_UPGRADE_NOTICE_DISABLED": "1", "TMPDIR": scratch}
                output = workspace.run(command, Access(scratch=[scratch], execute=[helm]), variables)
        except BuildError as error:
            reason = re.sub(r"\b\w+://[^\s\"']+", lambda url: without_credentials(url[0]), str(error))
            reason = f"the gate cannot evaluate it without commands, hooks, secrets and downloads: {reason}"
            raise UnavailableError(str(error) if error.fix else reason, error.fix or PIPE_FIX, WARNING) from None
        self._repository.budget.spend(len(output))
        return output

    def _build(self, *flags: str) -> list[_State]:
        """Return the evaluated files. With `--chart`, helmfile downloads no chart, but still prints the real names."""
        parts = _SOURCE.split(self._helmfile("build", "--chart=unused/unused", *flags))[1:]
        workspace = self._repository.whole_copy(self._file)
        files = (os.path.normpath(os.fsdecode(file)).removeprefix(workspace.root) for file in parts[::2])
        states = list(map(_State, files, map(parse_mapping, parts[1::2])))
        if not all(state.value and self._repository.contains(state.file) for state in states):
            raise UnavailableError("the gate cannot read the output of helmfile", PIPE_FIX, WARNING)
        return states

    def _embedded_values(self, entries: Sequence[tuple[_State, Object]]) -> dict[object, list[Any] | Unavailable]:
        """Let helmfile evaluate the values of some releases: of all at once, and if that fails, of each alone."""
        if not entries:
            return {}
        workspace = self._repository.whole_copy(self._file)
        for state, entry in entries:
            for secrets in _paths(state, entry, "secrets"):  # helmfile insists on them, but they are often elsewhere.
                if not os.path.lexists(workspace.path(secrets)):
                    workspace.write(secrets, b"{}")
        try:
            states = self._build(
                "--embed-values", *(f"--selector=name={entry.get('name')}" for _state, entry in entries)
            )
        except UnavailableError as error:
            if len(entries) == 1:
                return {_key(*entries[0]): error.source}
            return {key: values for one in entries for key, values in self._embedded_values([one]).items()}
        missing = Unavailable("helmfile does not show its values", PIPE_FIX, WARNING)
        found: dict[object, list[Any] | Unavailable] = {_key(state, entry): missing for state, entry in entries}
        for state in states:
            for entry in mappings(state.value.get("releases")):
                if _key(state, entry) in found:
                    found[_key(state, entry)] = list(items(entry.get("values")))
        return found

    def _release(self, state: _State, entry: Object, embedded: list[Any] | Unavailable | None) -> Release:
        namespace = text(state.value.get("namespace")) or text(entry.get("namespace"))
        subject = Subject("Release", "", namespace, text(entry.get("name")), self._repository.shown(state.file))
        source: Chart | Unavailable
        try:
            source = embedded if isinstance(embedded, Unavailable) else _chart(state, entry, embedded, self._repository)
        except UnavailableError as error:
            source = error.source
        defaults = mapping(state.value.get("helmDefaults"))
        creates = entry.get("createNamespace", defaults.get("createNamespace")) is not False
        name = f"{subject.title} ({self._name})"
        release = Release(name, subject, source, namespace, creates, HELM, is_declared=True, environment=self._name)
        environment = mapping(state.value.get("environments")).get(self._environment)
        contexts = (text(mapping(each).get("kubeContext")) for each in (entry, environment, defaults))
        context = next(filter(None, contexts), "")
        return release._replace(gap=_gap(state, entry, source), destination=context)


def _gap(state: _State, entry: Object, source: Chart | Unavailable) -> Unavailable | None:
    """Return why the rendered chart is not all that helmfile deploys. A hook can apply any object."""
    if isinstance(source, Chart) and source.unknown:
        return Unavailable(f"it is checked only without {source.unknown}", PIPE_FIX)
    if entry.get("hooks") or state.value.get("hooks"):
        fix = f"if they deploy nothing, add the release to unchecked in {CONFIGURATION_FILE}"
        return Unavailable("it is checked only without its hooks, which the gate never runs", fix)
    return None


def _key(state: _State, entry: Object) -> object:
    return state.file, *(text(entry.get(field)) for field in ("kubeContext", "namespace", "name"))


def _is_enabled(entry: Object, state: _State) -> bool:
    condition = text(entry.get("condition"))
    is_met = not condition or field_at(mapping(state.value.get("renderedvalues")), condition) is True
    return is_met and entry.get("installed") is not False


def _has_templates(entry: Object) -> bool:
    """Return whether only helmfile can list the values in their order. Plain files are best read by Helm itself."""
    values = items(entry.get("values"))
    files = [value for value in values if isinstance(value, str)]
    is_plain = not any(file.endswith(".gotmpl") or _NOT_A_FILE.search(file) for file in files)
    return not is_plain or list(values[: len(files)]) != files or bool(entry.get("valuesPathPrefix"))


def _paths(state: _State, entry: Object, *fields: str) -> list[str]:
    names = [name for field in fields for name in items((entry or state.value).get(field)) if isinstance(name, str)]
    return [os.path.normpath(os.path.join(os.path.dirname(state.file), name)) for name in names]


def _chart(state: _State, entry: Object, embedded: list[Any] | None, repository: Repository) -> Chart:
    if any("prepare" in items(hook.get("events")) for hook in mappings(entry.get("hooks"))):
        raise UnavailableError("it needs a hook of helmfile, which the gate never runs", PIPE_FIX)
    files = _paths(state, entry, "values") if embedded is None else []
    values = list(mappings(entry.get("values") if embedded is None else embedded))
    arguments = list(_set_arguments(entry))
    defaults = mapping(state.value.get("helmDefaults"))
    unknown = [f"its {field}" for field in _NOT_APPLIED if entry.get(field) or defaults.get(field)]
    flags = (text(flag) for key in ("args", "syncArgs") for flag in items(defaults.get(key)))
    if any(map(_CHANGING_FLAG.search, flags)):
        unknown.append("the args of its helmDefaults")
    texts = [repr([values, arguments]).encode()]
    texts += (repository.budget.read(file) for file in files if repository.contains(file) and os.path.isfile(file))
    has_secrets = entry.get("secrets") or any(re.search(rb"ref\+\w+://", content) for content in texts)
    if any(setting.get("file") for setting in mappings([*items(entry.get("set")), *items(entry.get("setString"))])):
        unknown.append("the files of its `set`")
    path, remote = _location(state, entry, repository)
    handler = entry.get("missingFileHandler") or state.value.get("missingFileHandler") or "Error"
    chart = Chart(path, text(entry.get("name")), files, values, arguments, " or ".join(unknown))
    if has_secrets:
        chart = chart._replace(secrets="its secrets", needs_secrets=True)
    return chart._replace(remote=remote, ignores_missing_files=handler != "Error")


def _set_arguments(entry: Object) -> Iterator[str]:
    def escaped(value: object) -> str:
        return re.sub(r"([{},])", r"\\\1", str(value).lower() if isinstance(value, bool) else str(value))

    for field, flag in (("set", "--set"), ("setString", "--set-string")):
        for setting in mappings(entry.get(field)):
            if setting.get("values"):
                yield f"{flag}={escaped(setting.get('name'))}={{{','.join(map(escaped, items(setting['values'])))}}}"
            elif "value" in setting:
                yield f"{flag}={escaped(setting.get('name'))}={escaped(setting['value'])}"
    if entry.get("skipSchemaValidation"):
        yield "--skip-schema-validation"


def _location(state: _State, entry: Object, repository: Repository) -> tuple[str, RemoteChart | None]:
    """Return the path of a local chart, or else the remote one."""
    name, version = text(entry.get("chart")) or text(entry.get("directory")), str(entry.get("version") or "")
    path = os.path.normpath(os.path.join(os.path.dirname(state.file), name))
    alias, _slash, rest = name.partition("/")
    for source in mappings(state.value.get("repositories")):
        if source.get("name") == alias and rest:
            url = text(source.get("url")).rstrip("/")
            name = f"oci://{url.removeprefix('oci://')}/{rest}" if source.get("oci") else f"{url}/{rest}"
            return "", RemoteChart.at(name, version)
    if name.startswith("oci://"):
        name, _at, digest = name.partition("@")
        reference, tag = name.rsplit(":", 1) if ":" in name.rpartition("/")[2] else (name, "")
        return "", RemoteChart.at(reference, tag or version, digest)
    if "://" in name or "::" in name:
        raise UnavailableError(f"its source is remote: {without_credentials(name)}", PIPE_FIX)
    if not repository.contains(path):
        raise UnavailableError(f"{repository.shown(path)} is outside the given directories", OUTSIDE_FIX, WARNING)
    if not (os.path.isfile(os.path.join(path, CHART_FILE)) or os.path.isfile(path)):
        raise UnavailableError(f"{name} is not a chart, and no repository has the name {alias}", PIPE_FIX, WARNING)
    return path, None
