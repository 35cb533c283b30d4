# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read `.kubectl-gate.yaml`, in which a repository settles what the gate cannot guess.

A pull request can change this file, so each path in it must stay inside the repository, also through links.
"""

from __future__ import annotations

import os
from collections.abc import Mapping, Sequence
from fnmatch import fnmatchcase
from typing import NamedTuple

from ....module_utils._base.errors import InputError, Problem
from ....module_utils._input.text import parse_settings
from ....module_utils._kube.api.names import dns1123_label_errors, dns1123_subdomain_errors
from ....module_utils._kube.api.objects import Object
from ..policy.field import Field
from ..releases.files import CHART_FILE, git_root, is_inside, parents
from ..releases.model import CONFIGURATION_FILE, EntryPoint, Release

MAX_BYTES = 1024 * 1024
_ENTRY_KEYS = ("name", "namespace", "path", "snapshot", "values", "variables")


class Configuration(NamedTuple):
    """The content of the file, with absolute paths. `unchecked` has globs for the names of releases.

    `own_sources` has globs for Git sources, and the keys of `secret_values` are globs such as `HelmRelease shop/*`.
    """

    file: str = ""
    entry_points: Sequence[EntryPoint] = ()
    exclude: Sequence[str] = ()
    unchecked: Sequence[str] = ()
    own_sources: Sequence[str] = ()
    secret_values: Mapping[str, Object] = {}
    unchecked_kinds: Sequence[str] = ()  # the custom resources whose pods may stay unchecked
    is_possible: bool = False  # The gate looks for the file only if it checks a directory.

    @property
    def snapshots(self) -> list[str]:
        """The cluster snapshots of the entry points, each once."""
        return list(dict.fromkeys(entry.snapshot for entry in self.entry_points if entry.snapshot))

    def may_stay_unchecked(self, release: Release) -> bool:
        """Return whether the result is complete without this release."""
        return any(fnmatchcase(name, pattern) for name in release.names for pattern in self.unchecked)


def read_configuration(given: str | None, directories: Sequence[str]) -> Configuration:
    """Return the `given` file, or else the one in the first directory or above it in its checkout, if any.

    The paths in a given file start at the root of the checkout, because CI takes it from another branch. Raise one
    `InputError` with all problems.
    """
    if not directories:
        if given and _parse(os.path.expanduser(given)):  # CI passes an empty one if the target branch has none.
            raise InputError([Problem("config", "requires a repository", "a directory of manifests")])
        return Configuration()
    start = os.path.abspath(directories[0])
    top = git_root(start) or start
    if given:
        return _read(os.path.expanduser(given), top)
    for directory in [start, *parents(start)]:
        file = os.path.join(directory, CONFIGURATION_FILE)
        if os.path.lexists(file):
            if os.path.islink(file) or not os.path.isfile(file):
                raise InputError([Problem(os.path.relpath(file), "a link or a special file", "a regular file")])
            return _read(os.path.relpath(file), directory)
        if os.path.lexists(misnamed := file.removesuffix(".yaml") + ".yml"):
            found, expected = "the gate does not read this file", f"the name {CONFIGURATION_FILE}"
            raise InputError([Problem(os.path.relpath(misnamed), found, expected)])
        if directory == top:
            break
    return Configuration(is_possible=True)


def _read(file: str, root: str) -> Configuration:
    problems: list[Problem] = []
    content = Field(_parse(file), "", problems)
    content.mapping(
        ("entry_points", "exclude", "own_sources", "secret_values", "unchecked", "unchecked_kinds", "version")
    )
    version = content.get("version", 1)
    version.require(version.value == 1, "1")
    entry_points = []
    for entry in content.get("entry_points").elements():
        if entry.mapping(_ENTRY_KEYS):
            entry_points += _entry_points(entry, root)
    exclude = [pattern.string() for pattern in content.get("exclude").elements()]
    unchecked = [pattern.string() for pattern in content.get("unchecked").elements()]
    own_sources = [pattern.string() for pattern in content.get("own_sources").elements()]
    secret_values = _secret_values(content.get("secret_values", {}))
    kinds = content.get("unchecked_kinds").kinds()
    if problems:
        raise InputError([problem._replace(place=f"{file}: {problem.place}".rstrip(": ")) for problem in problems])
    return Configuration(file, entry_points, exclude, unchecked, own_sources, secret_values, kinds, is_possible=True)


def _parse(file: str) -> object:
    try:
        with open(file, "rb") as stream:
            content = stream.read(MAX_BYTES + 1)
    except OSError as error:
        raise InputError([Problem("config", f"{file} cannot be read: {error.strerror}", "a YAML file")]) from None
    if len(content) > MAX_BYTES:
        raise InputError([Problem(file, "more than 1 MiB", "a smaller file")])
    documents = [document for document in parse_settings(content) if document.value is not None or document.message]
    for document in documents:
        if document.message:
            raise InputError([Problem(f"{file}:{document.line}", document.message, "valid YAML")])
    if len(documents) > 1:  # kubectl would apply the others.
        raise InputError([Problem(file, f"{len(documents)} documents", "one")])
    return documents[0].value if documents else {}


def _entry_points(entry: Field, root: str) -> list[EntryPoint]:
    """Return one entry point for each directory that the `path` of an entry matches."""
    name, namespace, snapshot = entry.get("name"), entry.get("namespace"), entry.get("snapshot")
    if name.value is not None:
        name.require(isinstance(name.value, str) and not dns1123_subdomain_errors(name.value), "a release name")
    if namespace.value is not None:
        namespace.require(isinstance(namespace.value, str) and not dns1123_label_errors(namespace.value), "a namespace")
    values: list[str | Object] = []
    for item in entry.get("values").elements():
        if isinstance(item.value, Mapping):
            values.append(item.value)
        elif item.require(all(isinstance(earlier, str) for earlier in values), "the files before the mappings"):
            values.append(_file(item, root))
    template = EntryPoint(
        path="",
        name=name.value or "",
        namespace=namespace.value or "",
        values=values,
        variables=_variables(entry.get("variables", {})),
        snapshot="" if snapshot.value is None else _file(snapshot, root),
    )
    directories = _directories(entry.get("path"), root)
    if values and not all(os.path.isfile(os.path.join(directory, CHART_FILE)) for directory in directories):
        entry.get("values").report("the path is not a chart", f"a directory with {CHART_FILE}, or no values")
    return [template._replace(path=directory) for directory in directories]


def _variables(field: Field) -> dict[str, str]:
    if not field.require(isinstance(field.value, Mapping), "a mapping of names to strings"):
        return {}
    for name, value in field.value.items():
        field.get(name).require(isinstance(value, str), "a string; quote numbers")
    return dict(field.value)


def _secret_values(field: Field) -> dict[str, Object]:
    if not field.require(isinstance(field.value, Mapping), "a mapping of releases to values"):
        return {}
    for pattern, values in field.value.items():
        field.get(pattern).require(isinstance(values, Mapping), "a mapping of values; {} if the chart needs none")
    return dict(field.value)


def _file(field: Field, root: str) -> str:
    """Return the absolute path of a file. The message does not show whether a file outside the root exists."""
    if not (name := field.string()):
        return ""
    path = os.path.normpath(os.path.join(root, name))
    is_valid = not os.path.isabs(name) and is_inside(path, [os.path.realpath(root)]) and os.path.isfile(path)
    return path if field.require(is_valid, "a file of the repository, relative to its root") else ""


def _directories(field: Field, root: str) -> list[str]:
    """Return the directories that a glob matches. It never follows a link, and never matches `..` or `.git`."""
    if not (pattern := field.string()):
        return []
    found = [root]
    for part in os.path.normpath(pattern).split(os.sep):
        if part != os.curdir:
            found = [path for directory in found for path in _subdirectories(directory, part)]
    field.require(found, "a directory of the repository, relative to its root")
    return found


def _subdirectories(directory: str, pattern: str) -> list[str]:
    with os.scandir(directory) as entries:
        paths = [entry.path for entry in entries if entry.is_dir(follow_symlinks=False)]
    matching = [path for path in paths if fnmatchcase(os.path.basename(path), pattern)]
    return sorted(path for path in matching if is_inside(path, [os.path.realpath(directory)]))
