# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The values of a chart's release, layer by layer, and where a person has written each of them."""

from __future__ import annotations

import os
import re
from collections.abc import Iterator, Sequence
from functools import cache, cached_property
from itertools import islice
from typing import Any, NamedTuple

from ....module_utils._kube.api.documents import Document
from ....module_utils._kube.api.findings import Place
from ....module_utils._kube.api.objects import Object, mapping, text
from .files import is_below
from .model import Build, Chart
from .places import Places
from .repository import Repository, absolute, parse_mapping

Keys = tuple[str, ...]
_SET = re.compile(r"--set(?:-string)?=([^=]+)=(.*)", re.DOTALL)
_MAX_DEPTH = 32


class Leaf(NamedTuple):
    """A scalar as text, with its path. `names` are those of the list items on that path."""

    keys: Keys
    value: str
    names: Keys = ()


class Layer(NamedTuple):
    """Some values. Without a `file`, they are part of a declaration or of the command."""

    values: Object
    file: str = ""
    is_default: bool = False


class _Carrier(NamedTuple):
    """The field of an object that has a layer. With `is_text`, it is YAML in a string."""

    document: Document
    field: Keys
    is_text: bool = False


class Origin(NamedTuple):
    """The path of a value, and its place if a file has it."""

    keys: Keys
    place: Place | None = None

    @property
    def name(self) -> str:
        """The path as `helm --set` takes it, such as `workers[0].replicas`."""
        parts = (f"[{key}]" if key.isdigit() else "." + key.replace(".", "\\.") for key in self.keys)
        return "".join(parts).lstrip(".")


def read_paths(template: str) -> list[Keys]:
    """Return the paths that a template reads by name, such as `("image", "tag")` for `.Values.image.tag`."""
    return [tuple(path.split(".")[1:]) for path in re.findall(r"\.Values((?:\.\w+)+)", template)]


def leaves(value: Any, keys: Keys = (), names: Keys = ()) -> Iterator[Leaf]:
    """Yield the scalars in a value."""
    if len(keys) > _MAX_DEPTH:
        return
    if isinstance(value, dict):
        for key, child in value.items():
            yield from leaves(child, (*keys, str(key)), names)
    elif isinstance(value, list):
        for index, item in enumerate(value):
            yield from leaves(item, (*keys, str(index)), (*names, text(mapping(item).get("name"))))
    elif value is not None:
        yield Leaf(keys, str(value).lower() if isinstance(value, bool) else str(value), names)


class ValuesOfBuilds:
    """Reads the values and the files of each build once. A hundred releases may share one parent and one chart."""

    def __init__(self, repository: Repository) -> None:
        self.repository = repository
        self.read = cache(repository.read_mapping)
        self.files = Places(None, repository)
        self._values: dict[int, Values] = {}  # by the ID of the build, which the values keep in use
        self._places: dict[int, Places] = {}

    def of(self, build: Build | None) -> Values | None:
        """Return the values of a build, or None if it is no chart."""
        if not (build and isinstance(build.release.source, Chart)):
            return None
        return self._values.setdefault(id(build), Values(build, build.release.source, self))

    def places(self, build: Build | None) -> Places:
        """Return the places in the sources of a build, or in plain files."""
        return self._places.setdefault(id(build), Places(build, self.repository))


class Values:
    """The values of one build of a chart. Later `layers` win."""

    def __init__(self, build: Build, chart: Chart, shared: ValuesOfBuilds) -> None:
        self._build, self.chart, self._shared, self._repository = build, chart, shared, shared.repository
        self._carriers: dict[int, _Carrier | None] = {}  # by the ID of a layer

    @cached_property
    def layers(self) -> list[Layer]:
        chart = self.chart
        defaults = os.path.join(chart.path, "values.yaml")
        files = dict.fromkeys([defaults, *(os.path.normpath(os.path.join(chart.path, file)) for file in chart.files)])
        readable = [file for file in files if self._repository.contains(file) or (chart.is_named and file != defaults)]
        layers = [Layer(self._shared.read(file), file, is_default=file == defaults) for file in readable]
        layers += map(Layer, chart.values)
        for match in filter(None, map(_SET.fullmatch, chart.arguments)):
            nested: Any = match[2]
            for key in reversed(re.split(r"(?<!\\)\.", match[1])[:_MAX_DEPTH]):
                nested = {key.replace("\\.", "."): nested}
            layers.append(Layer(nested))
        return layers

    @cached_property
    def declaration(self) -> Place:
        """The place of the object or the file that defines the release."""
        subject = self._build.release.subject
        return Place(subject.file, subject.line)

    def trace(self, wanted: Sequence[Leaf], read: Sequence[Keys], names: set[str]) -> Origin | None:
        """Return the value from which one of some rendered scalars comes, or None if that is not clear.

        Helm does not record this. So a value must be equal to the scalar, and have a similar path or be one of those
        that the template's line has `read`. `names` are those of the object and its container. Of the values for
        several scalars, that of the latest layer counts, because a person has most likely changed that one.
        """
        matches = [match for leaf in wanted if (match := self._best_match(leaf, read, names))]
        if not matches:
            return None
        index, leaf = max(matches, key=lambda match: match[0])
        layer = self.layers[index]
        outer = None if layer.file else self._shared.of(self._build.parent)  # An app of apps passes its values on.
        if outer and (origin := outer.trace([leaf], (), {self._build.release.subject.name})):
            return origin
        return Origin(leaf.keys, self.place(layer, leaf.keys))

    def place(self, layer: Layer, keys: Keys) -> Place | None:
        """Return where a key of a layer is written: in a values file, or in the declaration or one of its patches."""
        if layer.file and self.chart.remote and is_below(layer.file, self.chart.path):
            return None
        if id(layer) not in self._carriers and not layer.file:
            self._carriers[id(layer)] = self._carrier(layer)
        carrier = self._carriers.get(id(layer))
        file = layer.file or (self._generated_from(layer) if carrier and carrier.document.line is None else "")
        if file:
            return self._shared.files.in_file(self._repository.shown(file), keys)
        if not carrier:
            return None
        places = self._shared.places(self._build.parent)
        if carrier.is_text:
            return places.in_document(carrier.document, carrier.field, keys)
        return places.in_document(carrier.document, (*carrier.field, *keys))

    def _carrier(self, layer: Layer) -> _Carrier | None:
        names = [Origin(leaf.keys).name for leaf in islice(leaves(layer.values), 2)]
        for document in self._possible_carriers():
            for field, value in _fields(document.value):
                if value == layer.values:
                    return _Carrier(document, field)
                if not isinstance(value, str):
                    continue
                is_parameter = field[-1] == "name" and "parameters" in field and [value] == names
                if is_parameter or (":" in value and parse_mapping(value.encode(errors="replace")) == layer.values):
                    return _Carrier(document, field, is_text=True)
        return None

    def _best_match(self, wanted: Leaf, read: Sequence[Keys], names: set[str]) -> tuple[int, Leaf] | None:
        ranked = []
        for index, leaf in self._effective.values():
            if leaf.value and leaf.value in wanted.value and (score := _score(leaf, wanted, read, names)):
                ranked.append((score, index, leaf))
        ranked.sort(reverse=True)
        if not ranked or (len(ranked) > 1 and ranked[0][:2] == ranked[1][:2]):
            return None
        return ranked[0][1:]

    @cached_property
    def _effective(self) -> dict[Keys, tuple[int, Leaf]]:
        return {leaf.keys: (index, leaf) for index, layer in enumerate(self.layers) for leaf in leaves(layer.values)}

    def _possible_carriers(self) -> Iterator[Document]:
        """Yield the object that declares the release, then the ConfigMaps beside it."""
        subject, parent = self._build.release.subject, self._build.parent
        documents = (parent.documents if parent else self._repository.documents([absolute(subject.file)])).documents
        for document in documents:
            is_named = mapping(document.value.get("metadata")).get("name") == subject.name
            if is_named and document.value["kind"] == subject.kind and document.file == subject.file:
                yield document
        yield from (document for document in documents if document.value["kind"] == "ConfigMap")

    def _generated_from(self, layer: Layer) -> str:
        """Return the file from which a kustomization generates the ConfigMap with a layer, or ""."""
        parent = self._build.parent
        if parent and not isinstance(parent.release.source, Chart):
            for file in sorted(parent.paths - self._repository.files.keys()):
                is_readable = file.endswith((".yaml", ".yml")) and self._repository.contains(file)
                if is_readable and self._shared.read(file) == layer.values:
                    return file
        return ""


def _fields(value: Any, keys: Keys = ()) -> Iterator[tuple[Keys, Any]]:
    """Yield the fields of an object down to `spec.sources[0].helm.parameters[0].name`."""
    children = enumerate(value) if isinstance(value, list) else mapping(value).items()
    for key, child in children:
        yield (*keys, str(key)), child
        if len(keys) < 6:
            yield from _fields(child, (*keys, str(key)))


def _score(leaf: Leaf, wanted: Leaf, read: Sequence[Keys], names: set[str]) -> tuple[int, ...]:
    """Return how well a value explains a scalar that contains it, or nothing if it may do so by chance."""
    own, rendered = ([key.lower() for key in keys if not key.isdigit()] for keys in (leaf.keys, wanted.keys))
    is_read = any(leaf.keys[: len(keys)] == keys for keys in read)
    common = sum(one == other for one, other in zip(reversed(own), reversed(rendered), strict=False))
    is_equal = leaf.value == wanted.value
    # Such as `replicaCount` for `replicas`, `cpuRequests` for `requests.cpu`, or `image.tag` for `image`.
    related = sum(key.rstrip("s") in "".join(own[-2:]) for key in rendered[-2:])
    is_last_related = bool(rendered) and rendered[-1].rstrip("s") in "".join(own[-2:])
    is_rare = len(leaf.value) > 3 and not leaf.value.isdigit() and leaf.value not in ("true", "false")
    if not (is_read or (is_equal and (is_last_related or is_rare))):
        return ()
    return is_read, is_equal, len(names.intersection(leaf.keys + leaf.names)), common, related
