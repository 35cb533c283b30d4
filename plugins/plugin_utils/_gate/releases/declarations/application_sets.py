# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The Applications of an ApplicationSet. Source: Argo CD 3.1, `applicationset/generators` (list, git, matrix)."""

from __future__ import annotations

import os
import re
from collections.abc import Iterator, Mapping
from fnmatch import fnmatchcase
from itertools import chain
from pathlib import Path
from typing import Any

from .....module_utils._kube.api.documents import Document
from .....module_utils._kube.api.objects import Object, field_at, mapping, mappings, text
from ..model import Unavailable, UnavailableError
from .declaration import Declaration

MAX_APPLICATIONS = 1000
_MAX_INSERTED = 100_000
_ACTION = re.compile(r"\{\{(?:([^{}]*)\}\})?")  # Without its end, it has braces in it.
_INDEX = re.compile(r"index \.path\.segments (\d+)")
Parameters = Mapping[str, str]


def applications(declaration: Declaration) -> list[Document]:
    """Return the Applications, each with the source of the ApplicationSet.

    Raise `UnavailableError` if a generator needs a cluster or a service, or if the template calls a function.
    """
    document, spec = declaration.document, declaration.spec
    found: list[Document] = []
    if spec.get("templatePatch"):
        raise UnavailableError("it has a templatePatch")
    generated = chain.from_iterable(_generate(entry, {}, declaration) for entry in mappings(spec.get("generators")))
    for parameters in generated:
        if len(found) == MAX_APPLICATIONS:
            raise UnavailableError(f"it generates more than {MAX_APPLICATIONS} Applications")
        template = mapping(field_at(spec, "template.spec"))
        used = {key: template.get(key) for key in ("source", "sourceHydrator", "sources", "syncPolicy")}
        used["destination"] = {"namespace": field_at(template, "destination.namespace")}
        metadata = {
            "name": field_at(spec, "template.metadata.name"),
            "namespace": field_at(document.value, "metadata.namespace"),
        }
        value = {"apiVersion": document.value["apiVersion"], "kind": "Application", "metadata": metadata, "spec": used}
        application = _render(value, parameters)
        application["spec"]["destination"]["name"] = _cluster(mapping(template.get("destination")), parameters)
        found.append(document._replace(value=application))
    return found


def _cluster(destination: Object, parameters: Parameters) -> str:
    """The objects do not depend on the cluster, so one that is unknown only counts as another for each Application."""
    cluster = text(destination.get("server") or destination.get("name"))
    try:
        return str(_render(cluster, parameters))
    except UnavailableError:
        return f"{cluster} {parameters}"


def _generate(generator: Object, outer: Parameters, declaration: Declaration) -> Iterator[Parameters]:
    name, settings = next(iter(generator.items()), ("", None))
    settings = mapping(settings)
    if len(generator) > 1 or settings.keys() & {"elementsYaml", "pathParamPrefix", "template", "values"}:
        raise UnavailableError(f"its generator {name} has settings that the gate does not apply")
    if name == "list":
        yield from (dict(_flattened(element)) for element in mappings(settings.get("elements")))
    elif name == "git":
        yield from _git(_render(settings, outer), declaration)
    elif name == "matrix" and len(pair := list(mappings(settings.get("generators")))) == 2:
        for first in _generate(pair[0], outer, declaration):
            yield from ({**second, **first} for second in _generate(pair[1], first, declaration))
    else:
        raise UnavailableError(f"the gate does not run its generator {name}")


def _git(settings: Object, declaration: Declaration) -> Iterator[Parameters]:
    matches: dict[bool, dict[str, Path]] = {False: {}, True: {}}
    repository, has_files = declaration.repository, bool(settings.get("files"))
    for entry in mappings(settings.get("files") or settings.get("directories")):
        pattern = os.path.normpath(text(entry.get("path")).lstrip("/"))
        start = os.path.dirname(re.split(r"[*?\[]", pattern)[0])
        found = declaration.locate(start, text(settings.get("repoURL")), pin=text(settings.get("revision")))
        if isinstance(found, Unavailable):
            raise UnavailableError(found.reason)
        rest = os.path.relpath(pattern, start or os.curdir)
        try:
            paths = sorted(Path(found).glob(rest))
        except ValueError:
            raise UnavailableError(f"the gate does not support the pattern {pattern}") from None
        if has_files and not entry.get("exclude") and "*" in rest:  # By default, its star also matches a slash.
            paths += sorted(path for path in Path(found).rglob("*") if fnmatchcase(os.path.relpath(path, found), rest))
        for path in paths:
            if path.is_file() == has_files and repository.contains(str(path)):
                matches[bool(entry.get("exclude"))][os.path.join(start, os.path.relpath(path, found))] = path
    for name, path in matches[False].items():
        is_hidden = not has_files and any(part.startswith(".") for part in name.split("/"))
        if name not in matches[True] and not is_hidden:
            directory = os.path.dirname(name) if has_files else name
            repository.budget.count_files([str(path)])
            content = dict(_flattened(repository.read_mapping(str(path)))) if has_files else {}
            yield {**content, **_path_parameters(directory), "path.filename": path.name}


def _path_parameters(directory: str) -> Parameters:
    name = os.path.basename(directory)
    normalized = re.sub(r"[^a-z0-9.-]", "-", name.lower()).strip("-.")
    names = {"path": directory, "path.path": directory, "path.basename": name, "path.basenameNormalized": normalized}
    return {**names, **{f"path[{index}]": part for index, part in enumerate(directory.split("/"))}}


def _flattened(value: Object, prefix: str = "") -> Iterator[tuple[str, str]]:
    for key, child in value.items():
        if isinstance(child, dict):
            yield from _flattened(child, f"{prefix}{key}.")
        elif isinstance(child, str | int | float):
            yield prefix + key, str(child).lower() if isinstance(child, bool) else str(child)


def _render(value: Any, parameters: Parameters) -> Any:
    """Insert the parameters, which a template may write as `{{path.basename}}` or, in Go's syntax, with a dot."""

    size = 0

    def replace(match: re.Match[str]) -> str:
        nonlocal size
        action = match[1] or ""
        name = _INDEX.sub(r"path[\1]", action.removeprefix("-").removesuffix("-").strip()).removeprefix(".")
        before, after = match.string[match.start() - 1 : match.start()], match.string[match.end() : match.end() + 1]
        trims = (action.startswith("-") and before.isspace()) or (action.endswith("-") and after.isspace())
        if not name or name not in parameters or trims:
            raise UnavailableError(f"the gate does not evaluate {match[0][:200]} in its template")
        if (size := size + len(parameters[name])) > _MAX_INSERTED:
            raise UnavailableError(f"its parameters add more than {_MAX_INSERTED} characters to a value")
        return parameters[name]

    if isinstance(value, dict):
        rendered = {_render(key, parameters): _render(child, parameters) for key, child in value.items()}
        if len(rendered) < len(value):
            raise UnavailableError("its parameters give two keys the same name")
        return rendered
    if isinstance(value, list):
        return [_render(item, parameters) for item in value]
    return _ACTION.sub(replace, value) if isinstance(value, str) else value
