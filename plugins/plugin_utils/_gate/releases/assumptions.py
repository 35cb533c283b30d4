# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Render a chart although the gate does not know the cluster's APIs, its version, or the content of a Secret.

Helm does not say why a template fails. So the gate changes one assumption at a time, and renders the chart again.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Callable, Sequence
from contextlib import suppress
from functools import cache
from typing import Any, NamedTuple

from ....module_utils._kube.api.documents import Documents
from ....module_utils._kube.api.versions import NEWEST, OLDEST_MINOR
from ....module_utils._kube.validation.objects.served_apis import is_built_in_group
from .chart_files import LOOKUP, MAX_CHART_BYTES, UNREADABLE, chart_files, questions_in
from .model import CONFIGURATION_FILE, NAME_STAND_INS, NAME_THE_VERSION, AssumptionError, BuildError
from .repository import Repository

UNKNOWN_FIELD = "${VALUE_OF_A_SECRET}"  # The checks treat it like a variable of Flux that only the cluster knows.
TEMPLATE_PLACE = re.compile(r"(?<![^\s(\"])([^\s(\"]+/templates/[^\s:)\"]+)(?::(\d+))?")
"""Finds the template and the line in an error of Helm."""
MAX_API_GROUPS = 16
# The flag and two values, for a text and for a number. The first is a valid name, valid base64, and a long password.
_PLACEHOLDERS = (("--set-string", "placeholder0123456789placeholder", "1234567890123456"), ("--set", "1", "2"))
_API = re.compile(r"((?:[a-z0-9-]+\.)+[a-z]+)/v\d\w*(?:/[A-Z]\w*)?")
_REFUSAL = "execution error"  # of the functions `fail` and `required`
_GUARD_LINES = 4  # A condition is seldom further above its `fail`.
Render = Callable[..., Documents]
"""Returns the objects of a chart with some more flags of Helm, or raises `BuildError`."""


class Assumptions(NamedTuple):
    """What the gate does not know about one release. `secret_targets` are the paths that Secrets fill."""

    version: bool
    apis: bool
    lookup: bool
    secret_targets: Sequence[str]


class Renderer:
    """Renders the `charts`, which are one chart and its dependencies. `apis` are those that it has had to offer."""

    def __init__(self, render: Render, assumed: Assumptions, charts: Sequence[str], repository: Repository) -> None:
        self._render, self._assumed, self._charts, self._repository = render, assumed, charts, repository
        self._files = cache(self._read_files)
        self.apis: list[str] = []

    def objects(self, *flags: str) -> Documents:
        """Return the objects, with `UNKNOWN_FIELD` in each field that depends on a placeholder.

        Raise `AssumptionError` if the chart may render in the real cluster, and otherwise `BuildError`.
        """
        if not self._assumed.secret_targets:
            return self._in_any_cluster(flags)
        errors = []
        for flag, *values in _PLACEHOLDERS:
            first, second = ([f"{flag}={path}={value}" for path in self._assumed.secret_targets] for value in values)
            try:
                objects = self._in_any_cluster([*flags, *first])
            except BuildError as error:
                errors.append(error)
                continue
            with suppress(BuildError):
                objects = _without_differences(objects, self._run(*flags, *second))
            return objects
        for failure in errors:
            if not self._may_refuse_placeholder(failure):
                raise failure
        paths = ", ".join(self._assumed.secret_targets)
        raise AssumptionError(f"it does not build with a placeholder for {paths}: {errors[0]}", NAME_STAND_INS)

    def _run(self, *flags: str) -> Documents:
        return self._render(*flags, *(f"--api-versions={api}" for api in self.apis))

    def _failure(self, *flags: str) -> str:
        try:
            self._run(*flags)
        except BuildError as error:
            return str(error)
        return ""

    def _in_any_cluster(self, flags: Sequence[str]) -> Documents:
        while True:
            try:
                return self._run(*flags)
            except BuildError as error:
                if not (apis := self._missing_apis(error, flags)):
                    raise self._refused_assumption(error, flags) or error from None
                self.apis += apis

    def _missing_apis(self, error: BuildError, flags: Sequence[str]) -> list[str]:
        """Return the APIs of the first group with which the chart gets past an error. Others could add objects."""
        if not (self._assumed.apis and _REFUSAL in str(error)):
            return []
        asking = [text for text in self._files().values() if "apiversions" in text.lower()]
        if not asking:
            return []
        defaults = [text for name, text in self._files().items() if name.endswith("/values.yaml")]
        by_group: dict[str, dict[str, None]] = defaultdict(dict)
        for text in (str(error), *self._failing_template(error)[-_GUARD_LINES:], *asking, *defaults):
            for match in _API.finditer(text):
                if not is_built_in_group(match[1]) and match[0] not in self.apis:
                    by_group[match[1]][match[0]] = None
        for apis in list(by_group.values())[:MAX_API_GROUPS]:
            if self._failure(*flags, *(f"--api-versions={api}" for api in apis)) != str(error):
                return list(apis)
        return []

    def _refused_assumption(self, error: BuildError, flags: Sequence[str]) -> AssumptionError | None:
        if self._assumed.version and self._needs_other_version(error, flags):
            reason = f"it does not build for Kubernetes {NEWEST}, which the gate has assumed: {error}"
            return AssumptionError(reason, NAME_THE_VERSION)
        guard = self._failing_template(error)[-_GUARD_LINES:] if self._assumed.lookup and _REFUSAL in str(error) else []
        if guard and "required" not in guard[-1] and LOOKUP in questions_in("\n".join(guard).encode()):
            fix = f"add the release to unchecked in {CONFIGURATION_FILE}"
            return AssumptionError(f"it does not build without what lookup finds in the cluster: {error}", fix)
        return None

    def _needs_other_version(self, error: BuildError, flags: Sequence[str]) -> bool:
        if str(error).startswith("chart requires kubeVersion"):
            return True
        if _REFUSAL not in str(error) or not any("KubeVersion" in text for text in self._files().values()):
            return False
        minors = range(OLDEST_MINOR, NEWEST.minor, 3)  # A chart supports at least three.
        return not all(self._failure(*flags, f"--kube-version=1.{minor}.0") for minor in minors)

    def _may_refuse_placeholder(self, error: BuildError) -> bool:
        """Return whether an error may be about a placeholder, and not about another value."""
        paths = self._assumed.secret_targets
        if any(path in str(error) or path.replace(".", "/") in str(error) for path in paths):
            return True
        lines = self._failing_template(error)
        keys = [path.rpartition(".")[2] for path in paths]
        if lines and _REFUSAL in str(error) and "required" in lines[-1]:
            return any(f".{key}" in lines[-1] for key in keys)
        return bool(lines) and ("include" in lines[-1] or any(key in line for key in keys for line in lines))

    def _failing_template(self, error: BuildError) -> list[str]:
        """Return the lines of the template that an error names, up to the one that fails."""
        place = TEMPLATE_PLACE.search(str(error))
        if not (place and place[2]):
            return []
        names = [name for name in self._files() if place[1].endswith(name.rpartition(".tgz")[2])]
        return self._files()[max(names, key=len)].splitlines()[: int(place[2])] if names else []

    def _read_files(self) -> dict[str, str]:
        files: dict[str, str] = {}
        size = 0
        with suppress(*UNREADABLE):
            for chart in self._charts:
                for name, content in chart_files(chart, self._repository):
                    if (size := size + len(content)) > MAX_CHART_BYTES:
                        return files
                    files.setdefault(name, content.decode(errors="replace"))
        return files


def _without_differences(objects: Documents, others: Documents) -> Documents:
    """Return the objects with `UNKNOWN_FIELD` wherever the same chart with other placeholders has another value."""
    if len(objects.documents) != len(others.documents):
        return objects
    pairs = zip(objects.documents, others.documents, strict=True)
    return objects._replace(documents=[own._replace(value=_common(own.value, other.value)) for own, other in pairs])


def _common(value: Any, other: Any) -> Any:
    if isinstance(value, dict) and isinstance(other, dict):
        return {key: _common(child, other.get(key, child)) for key, child in value.items()}
    if isinstance(value, list) and isinstance(other, list) and len(value) == len(other):
        return list(map(_common, value, other))
    return value if value == other else UNKNOWN_FIELD
