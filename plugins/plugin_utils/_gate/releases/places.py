# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the line that a person edits to change a field of a built object: in a template, a patch or a base."""

from __future__ import annotations

import os
import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from functools import cache
from typing import Any, NamedTuple

import yaml

from ....module_utils._kube.api.documents import Document
from ....module_utils._kube.api.edits import field_keys, value_at
from ....module_utils._kube.api.findings import Place
from ....module_utils._kube.api.objects import Object, mapping, text
from .files import KUSTOMIZATION_FILES, identity
from .model import Build, Chart, Kustomization
from .repository import Repository

_Loader: Any = getattr(yaml, "CBaseLoader", yaml.BaseLoader)
# The settings of a kustomization, and their fields in a built-in transformer (kustomize 5.8, `api/internal/builtins`).
_SETTINGS = {
    "commonAnnotations": "annotations",
    "commonLabels": "labels",
    "namePrefix": "prefix",
    "nameSuffix": "suffix",
    "patchesStrategicMerge": "paths",
    "replacements": "replacements",
}


class _Step(NamedTuple):
    """A key or an index of a field path. An item of a list may have a `name`, by which patches identify it."""

    key: str
    name: str = ""


class _Text(NamedTuple):
    """A YAML node, and the number of lines before the text that it was parsed from.

    The paths in it are relative to the kustomization `owner`. Without one, it cannot name files.
    """

    file: str
    node: Any
    offset: int = 0
    owner: str = ""

    def place(self, node: Any) -> Place:
        return Place(self.file, self.offset + node.start_mark.line + 1)


class Places:
    """Locates fields in the sources of one build, or else in plain files. It reads each file once."""

    def __init__(self, build: Build | None, repository: Repository) -> None:
        self._build, self._repository = build, repository
        self._layer_files = build.layers if build else ()
        self._read = cache(repository.read_text)
        self._compose = cache(lambda file: _compose(self._read(file)))

    def of(self, document: Document, field: str, message: str) -> Place | None:
        """Return the place of a field, or of its closest parent. Return None if the object's file is all there is."""
        steps, source = _steps(document.value, field), self._build.release.source if self._build else None
        if isinstance(source, Chart):
            line = _template_line(self._read(document.file).splitlines(), document.value["kind"], steps)
            return Place(document.file, line) if line else None
        if not (self._build and isinstance(source, Kustomization)):
            return None
        base = self._document(document.file, document.line)
        depth, node = _descend(base.node, steps) if base else (0, None)
        place = base.place(node) if base and node else None
        # The amounts of `resources` are checked against each other, so a patch of any of them is the likely cause.
        keys = [step.key for step in steps]
        needed = keys.index("resources") + 1 if "resources" in keys else min(len(steps), depth + 1)
        if keys[-1:] in ([], ["template"], ["spec"]):
            return place
        for layer in self._layers(self._build):
            transformers = map(layer.place, _transformers(layer.node, keys, message))
            place = next(reversed([*self._changes(layer, document.value, steps, needed), *transformers]), place)
        return place

    def in_file(self, file: str, keys: Sequence[str]) -> Place:
        """Return the place of a key in a file of values, or of its closest parent."""
        for root in self._compose(file):
            if isinstance(root, yaml.MappingNode):
                return _Text(file, root).place(_descend(root, [_Step(key) for key in keys])[1])
        return Place(file, None)

    def in_document(self, document: Document, keys: Sequence[str], inner: Sequence[str] = ()) -> Place | None:
        """Return the place of a field in an object. With `inner` keys, the field is a string with YAML in it."""
        field = "".join(f"[{key}]" for key in keys)
        place = self.of(document, field, "")
        base = self._document(document.file, document.line)
        if not base:
            return place
        own = base.place(_descend(base.node, _steps(document.value, field))[1])
        if place not in (None, own):  # A patch sets it.
            return place
        node = base.node
        for key in keys:
            node = _items(node)[int(key)] if key.isdigit() and int(key) < len(_items(node)) else _get(node, key)
        if inner and getattr(node, "style", "") == "|" and (roots := _compose(_value(node))):
            written = _descend(roots[0], [_Step(key) for key in inner])[1]
            return _Text(base.file, roots[0], node.start_mark.line + 1).place(written)
        return own

    def _document(self, file: str, line: int | None) -> _Text | None:
        return next((_Text(file, root) for root in self._compose(file) if root.start_mark.line + 1 == line), None)

    def _layers(self, build: Build) -> Iterator[_Text]:
        for file in map(self._repository.shown, build.layers):
            for layer in (_Text(file, root, owner=file) for root in self._compose(file)[:1]):
                yield layer
                for plugin in self._listed(layer, "transformers"):
                    yield plugin._replace(node=_as_kustomization(plugin.node), owner=file)
        subject = build.release.subject
        if build.release.is_declared and (declaration := self._document(subject.file, subject.line)):
            spec = _get(declaration.node, "spec")
            yield declaration._replace(node=_get(_get(spec, "source"), "kustomize") or spec)

    def _listed(self, layer: _Text, key: str) -> Iterator[_Text]:
        """Yield the documents that a list names, also through kustomizations that collect them."""
        for entry in _items(_get(layer.node, key)):
            yield from self._texts(layer, entry)
            directory = os.path.normpath(os.path.join(os.path.dirname(layer.owner), _value(entry)))
            for file in (os.path.join(directory, name) for name in KUSTOMIZATION_FILES if _value(entry)):
                if os.path.abspath(file) in self._layer_files and (roots := self._compose(file)):
                    yield from self._listed(_Text(file, roots[0], owner=file), "resources")

    def _changes(self, layer: _Text, value: Object, steps: Sequence[_Step], needed: int) -> Iterator[Place]:
        """Yield the places at which a kustomization sets the first `needed` steps, in the order of kustomize."""
        for key in ("patchesStrategicMerge", "patches", "patchesJson6902"):
            for entry in _items(_get(layer.node, key)):
                target = _get(entry, "target")
                for patch in self._texts(layer, entry):
                    if _selects(target or patch.node, value) and (node := _changed(patch.node, steps, needed)):
                        yield patch.place(node)
        yield from map(layer.place, _overrides(layer.node, value, [step.key for step in steps]))
        for entry in _items(_get(layer.node, "replacements")):
            replacements = list(self._texts(layer, entry)) if _get(entry, "path") else [layer._replace(node=entry)]
            for replacement in replacements:
                yield from map(replacement.place, _replaced(replacement.node, value, steps[:needed]))

    def _texts(self, layer: _Text, entry: Any) -> Iterator[_Text]:
        """Yield the documents of an entry that names a file or contains its text."""
        source = _get(entry, "path") or _get(entry, "patch") or _get(entry, "jsonOp") or entry
        if not isinstance(source, yaml.ScalarNode):
            return
        file = os.path.normpath(os.path.join(os.path.dirname(layer.owner), source.value))
        if layer.owner and self._repository.may_read(file):
            yield from (_Text(file, root) for root in self._compose(file))
        else:
            offset = layer.offset + source.start_mark.line + (source.style == "|")
            yield from (_Text(layer.file, root, offset) for root in _compose(source.value))


def line_of_path(kustomization: str, path: str) -> int | None:
    """Return the line at which the text of a kustomization names a path. A generator may write it as `key=path`."""
    with suppress(yaml.YAMLError):
        for token in yaml.scan(kustomization, _Loader):
            if not isinstance(token, yaml.ScalarToken) or token.start_mark is None:
                continue
            if path in (token.value, token.value.partition("=")[2]):
                return token.start_mark.line + 1
    return None


def _as_kustomization(transformer: Any) -> Any:
    """Return the kustomization that has the effect of a built-in transformer."""
    settings = {key: _get(transformer, field) for key, field in _SETTINGS.items()}
    if _scalar(transformer, "kind") == "NamespaceTransformer":
        settings["namespace"] = _get(_get(transformer, "metadata"), "namespace")
    entries = {"images": _get(transformer, "imageTag"), "replicas": _get(transformer, "replica")}
    entries["patches"] = _get(transformer, "patches") or transformer
    settings |= {key: yaml.SequenceNode("", [entry]) for key, entry in entries.items() if entry}
    return yaml.MappingNode("", [(yaml.ScalarNode("", key), node) for key, node in settings.items() if node])


def _overrides(layer: Any, value: Object, keys: list[str]) -> Iterator[Any]:
    """Yield the entries of `replicas` and `images` that set a field."""
    if keys == ["spec", "replicas"]:
        for entry in _items(_get(layer, "replicas")):
            if _scalar(entry, "name") in identity(value)[2]:
                yield _get(entry, "count") or entry
    elif keys[-1] == "image":
        image = text(value_at(value, "".join(f"[{key}]" for key in keys)))
        for entry in _items(_get(layer, "images")):
            if image.startswith(_scalar(entry, "newName") or _scalar(entry, "name")):
                yield entry


def _replaced(replacements: Any, value: Object, steps: Sequence[_Step]) -> Iterator[Any]:
    """Yield the field paths by which replacements write to a field, such as `containers.[name=web].image`."""
    entries = _items(replacements) or [replacements]
    for target in (target for entry in entries for target in _items(_get(entry, "targets"))):
        is_rejected = any(_selects(selector, value) for selector in _items(_get(target, "reject")))
        if is_rejected or not _selects(_get(target, "select"), value):
            continue
        for path in _items(_get(target, "fieldPaths")):
            keys = [key.strip("[]") for key in re.findall(r"\[[^\[\]]*\]|[^.]+", _value(path))]
            if all(key in (step.key, f"name={step.name}", "*") for key, step in zip(keys, steps, strict=False)):
                yield path


def _transformers(layer: Any, keys: Sequence[str], message: str) -> Iterator[Any]:
    """Yield the settings that put the reported value into the metadata or a selector."""
    invalid = match[1] if (match := re.match(r'Invalid value: "(.*?)": ', message)) else None
    if keys == ["metadata", "namespace"]:
        yield from filter(None, (_get(layer, key) for key in ("namespace", "targetNamespace")))
    elif keys == ["metadata", "name"] and invalid:
        limit = re.search(r"no more than (\d+)", message)
        for key in ("namePrefix", "nameSuffix"):
            affix = _scalar(layer, key)
            is_cause = len(invalid) - len(affix) <= int(limit[1]) if limit else re.search(r"[^a-z0-9-]", affix)
            if affix and affix in invalid and is_cause:
                yield _get(layer, key)
    elif "annotations" in keys:
        yield from (key for key, _value in _added(layer, "annotations") if key.value in (invalid, keys[-1]))
    elif message.endswith("invalid label selector"):  # It does not name the label.
        yield from (
            key for key, value in _added(layer, "labels") if re.search(r"[^\w./-]", text(key.value) + text(value.value))
        )
    elif not {"labels", "matchLabels", "selector"}.isdisjoint(keys):
        yield from (key for key, value in _added(layer, "labels") if invalid in (key.value, value.value))


def _added(layer: Any, field: str) -> Iterator[tuple[Any, Any]]:
    """Yield the keys and values of the `labels` or `annotations` that a kustomization adds."""
    nodes = [_get(_get(layer, key), field) for key in ("generatorOptions", "commonMetadata")]
    nodes += [*(_get(entry, "pairs") for entry in _items(_get(layer, field))), _get(layer, f"common{field.title()}")]
    return (pair for node in nodes if isinstance(node, yaml.MappingNode) for pair in node.value)


def _template_line(lines: Sequence[str], kind: str, steps: Sequence[_Step]) -> int | None:
    """Follow the keys through a template by their indentation, which works without parsing it."""
    found = next(
        (number for number, line in enumerate(lines) if re.match(rf"kind: *\"?{re.escape(kind)}\b", line)), None
    )
    start = max((number for number in range(found or 0) if lines[number].startswith("---")), default=-1) + 1
    indent, skip, line = -1, 0, found
    for step in steps:
        if step.key.isdigit():
            skip = int(step.key)
            continue
        matches = list(_children(lines, start, indent, step.key))
        if not matches:
            break
        line, indent = matches[min(skip, len(matches) - 1)]
        start, skip = line + 1, 0
    return None if line is None else line + 1


def _children(lines: Sequence[str], start: int, parent_indent: int, key: str) -> Iterator[tuple[int, int]]:
    """Yield the line and indentation of each direct child with this key. In a list, each item may have one."""
    level = None
    for number in range(start, len(lines)):
        if match := re.match(r"([ -]*+)\"?([\w./-]+)\"?:(?:\s|$)", lines[number]):
            indent = len(match[1])
            if indent <= parent_indent:
                return
            level = indent if level is None else min(level, indent)
            if indent == level and match[2] == key:
                yield number, indent
        elif lines[number].startswith("---"):
            return


def _steps(value: Any, field: str) -> list[_Step]:
    steps = []
    for key in field_keys(field):
        value = value_at(value, f"[{key}]")
        steps.append(_Step(key, text(mapping(value).get("name")) if key.isdigit() else ""))
    return steps


def _descend(node: Any, steps: Sequence[_Step]) -> tuple[int, Any]:
    """Return how many steps a node has, and the node at which the last of them is written."""
    written = node
    for depth, step in enumerate(steps):
        if step.name:
            pairs = [(item, item) for item in _items(node) if _scalar(item, "name") == step.name]
        elif step.key.isdigit() and isinstance(node, yaml.SequenceNode):
            pairs = [(item, item) for item in node.value[int(step.key) :]]
        else:
            pairs = (
                [pair for pair in node.value if pair[0].value == step.key] if isinstance(node, yaml.MappingNode) else []
            )
        if not pairs:
            return depth, written
        written, node = pairs[0]
    return len(steps), written


def _changed(patch: Any, steps: Sequence[_Step], needed: int) -> Any:
    """Return the node at which a strategic merge patch or a JSON patch sets the field, or None."""
    if isinstance(patch, yaml.MappingNode):
        depth, node = _descend(patch, steps)
        return node if depth >= needed and [step.key for step in steps] != ["metadata", "name"] else None
    for operation in reversed(_items(patch)):
        keys = [key.replace("~1", "/").replace("~0", "~") for key in _scalar(operation, "path").split("/")[1:]]
        if all(key in (step.key, "-") for key, step in zip(keys, steps[:needed], strict=False)):
            depth, node = _descend(_get(operation, "value"), steps[len(keys) :])
            if len(keys) + depth >= needed or _scalar(operation, "op") == "remove":
                return node or operation
    return None


def _selects(target: Any, value: Object) -> bool:
    """Return whether a `target`, or the head of a patch, may mean the object. Its name may have changed since."""
    kind, name = _scalar(target, "kind"), _scalar(target, "name") or _scalar(_get(target, "metadata"), "name")
    is_pattern = not re.fullmatch(r"[\w.:-]*", name + kind)
    return is_pattern or (kind in ("", value["kind"]) and name in identity(value)[2])


def _get(node: Any, key: str) -> Any:
    return (
        next((value for name, value in node.value if name.value == key), None)
        if isinstance(node, yaml.MappingNode)
        else None
    )


def _scalar(node: Any, key: str) -> str:
    return _value(_get(node, key))


def _value(node: Any) -> str:
    return text(getattr(node, "value", ""))


def _items(node: Any) -> list[Any]:
    return list(node.value) if isinstance(node, yaml.SequenceNode) else []


def _compose(content: str) -> list[Any]:
    try:
        return list(yaml.compose_all(content, _Loader))
    except (yaml.YAMLError, RecursionError, ValueError):
        return []
