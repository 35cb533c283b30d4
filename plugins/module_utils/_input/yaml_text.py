# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A YAML parser that reads manifests as kubectl does (sigs.k8s.io/yaml).

`yes`, `on` and `y` are true, `1e3` and `1_000` are 1000, `0755` is octal, dates and keys are strings. It rejects
duplicate keys, values that JSON cannot represent, and excessive nesting or aliasing.
"""

from __future__ import annotations

import base64
import binascii
import operator
import re
from collections.abc import Iterator
from contextlib import suppress
from itertools import islice
from typing import Any, NamedTuple, Optional

from .._kube.api.documents import DuplicateKey
from .._kube.api.yaml_scalars import MERGE, NON_FINITE, NON_STRING_INITIALS, NULL, resolve_scalar

try:
    from yaml import YAMLError
    from yaml.events import CollectionEndEvent, CollectionStartEvent, DocumentStartEvent
    from yaml.nodes import MappingNode, ScalarNode, SequenceNode

    HAS_YAML = True
except ImportError:
    HAS_YAML = False
    CollectionEndEvent = CollectionStartEvent = DocumentStartEvent = NotImplementedError  # type: ignore[assignment, misc]
    YAMLError = MappingNode = ScalarNode = SequenceNode = NotImplementedError  # type: ignore[assignment, misc]

MAX_DEPTH = 200
# With its aliases expanded, a document may have ten times its own size, and 4 MB more. A node counts as ten bytes.
_MAX_GROWTH, SPARE_BYTES, _NODE_BYTES = 10, 4_000_000, 10

TOO_MANY_ALIASES = "document contains excessive aliasing"
TOO_DEEP = f"nested deeper than {MAX_DEPTH} levels"
_LIBYAML_SAFE_DEPTH = 2_000
_DEEP_INDENT = re.compile(rb"\n[ \t?:-]{%d}" % (_LIBYAML_SAFE_DEPTH // 4))
_MAX_DUPLICATES = 20  # in one mapping
_UTF_16 = (b"\xff\xfe", b"\xfe\xff")

_TAG_PREFIX = "tag:yaml.org,2002:"
_TAG_NAMES = frozenset(["binary", "bool", "float", "int", "map", "merge", "null", "seq", "str", "timestamp"])


class ParsedDocument(NamedTuple):
    """A YAML or JSON document. Numbers and lines count from 1. If it is unreadable, `message` and `line` explain it."""

    number: int
    line: Optional[int]
    value: Any = None
    message: str = ""
    item_lines: tuple[int, ...] = ()
    """The first line of each item of a List."""
    invalid_json: bool = False
    duplicate_keys: tuple[DuplicateKey, ...] = ()
    template: str = ""
    """The template that Helm has rendered it from."""
    spare_bytes: int = 0
    """How much of `SPARE_BYTES` its aliases use."""


def parse_yaml(text: bytes, line_offset: int = 0, allows_duplicates: bool = False) -> Iterator[ParsedDocument]:
    """Yield the documents of a text that starts after `line_offset` lines. A syntax error ends the sequence.

    With `allows_duplicates`, the last value of a key wins, as in Helm.
    """
    number = 1
    builder = _AliasBuilder if b"&" in text else _Builder
    try:
        if _may_overflow(text) and (deep := _first_too_deep(text, line_offset)):
            yield deep
            return
        for node in compose(text):
            yield _document(node, number, builder(line_offset, allows_duplicates))
            number += 1
    except YAMLError as error:
        yield _syntax_error(error, number, text, line_offset)
    except RecursionError:
        yield ParsedDocument(number, line_offset + 1, message=TOO_DEEP)


def compose(text: bytes) -> Iterator[Any]:
    """Yield the root node of each document, or raise `YAMLError`.

    YAML lets a document define an anchor again (1.2.2, section 3.2.2.2), but PyYAML's composers do not.
    """
    loader, count = _Loader(text), 0
    try:
        while loader.check_node():
            yield loader.get_node()
            count += 1
    except YAMLError as error:
        if "duplicate anchor" not in str(getattr(error, "context", "")):
            raise
        composer = _redefining_composer(_Loader(text))
        yield from islice(iter(lambda: composer.get_node() if composer.check_node() else None, None), count, None)


def scalar_tokens(text: bytes) -> Iterator[tuple[Any, bool, bool]]:
    """Yield each scalar before the first error, whether it is a key, and whether it is between brackets or braces."""
    loader, depth, previous = _Loader(text), 0, ""
    with suppress(YAMLError):
        while depth <= MAX_DEPTH and (token := loader.get_token()):
            if token.id == "<scalar>":
                yield token, previous == "?", depth > 0
            depth += (token.id in ("[", "{")) - (token.id in ("]", "}"))
            previous = token.id


def unknown_tag_lines(text: bytes) -> Iterator[int]:
    """Yield the line of each tag that YAML does not define, up to the first error. kubectl ignores such a tag."""
    loader = _Loader(text)
    with suppress(YAMLError):
        while event := loader.get_event():
            tag = getattr(event, "tag", None)
            if tag not in (None, "!") and tag.removeprefix(_TAG_PREFIX) not in _TAG_NAMES:
                yield event.start_mark.line + 1


def _redefining_composer(parser: Any) -> Any:
    from yaml.composer import Composer
    from yaml.events import AliasEvent

    class Redefining(_Resolver, Composer):
        get_event, peek_event = parser.get_event, parser.peek_event

        def compose_node(self, parent: Any, index: Any) -> Any:
            if not isinstance(event := parser.peek_event(), AliasEvent):
                self.anchors.pop(event.anchor, None)
            return super().compose_node(parent, index)

        def check_event(self, *choices: Any) -> bool:  # libyaml's own compares the exact classes.
            return isinstance(parser.peek_event(), choices)

    return Redefining()


class _UnreadableError(Exception):
    def __init__(self, message: str, node: Any) -> None:
        super().__init__(message)
        self.line = node.start_mark.line + 1


def _may_overflow(text: bytes) -> bool:
    """Estimate cheaply whether the nesting could overflow the stack of libyaml's recursive composer."""
    brackets = text.count(b"[") + text.count(b"{")
    return brackets > _LIBYAML_SAFE_DEPTH or text[:2] in _UTF_16 or _DEEP_INDENT.search(b"\n" + text) is not None


def _first_too_deep(text: bytes, line_offset: int) -> Optional[ParsedDocument]:
    """Find the first document that is nested too deeply, without recursion."""
    loader, depth, number = _Loader(text), 0, 0
    while loader.check_event():
        event = loader.get_event()
        if isinstance(event, DocumentStartEvent):
            number += 1
        elif isinstance(event, CollectionStartEvent):
            depth += 1
        elif isinstance(event, CollectionEndEvent):
            depth -= 1
        if depth > MAX_DEPTH + 1:
            return ParsedDocument(number, line_offset + event.start_mark.line + 1, message=TOO_DEEP)
    return None


def _document(node: Any, number: int, builder: _Builder) -> ParsedDocument:
    line = builder.line(node)
    try:
        value = builder.value(node, 0)
    except _UnreadableError as error:
        return ParsedDocument(number, builder.line_offset + error.line, message=str(error))
    except RecursionError:
        return ParsedDocument(number, line, message="nested too deeply")
    return ParsedDocument(
        number,
        line,
        value,
        item_lines=_item_lines(node, value, builder),
        duplicate_keys=_with_fields(node, builder.duplicates),
        spare_bytes=builder.spare_bytes,
    )


def _with_fields(root: Any, duplicates: dict[int, list[DuplicateKey]]) -> tuple[DuplicateKey, ...]:
    """Return the duplicate keys with their field paths. Aliases can lead to a node many times."""
    found: list[DuplicateKey] = []
    pending, seen = [("", root)] if duplicates else [], set()
    while pending:
        path, node = pending.pop()
        if id(node) in seen or isinstance(node, ScalarNode):
            continue
        seen.add(id(node))
        found += (each._replace(field=_field(path, each.key)) for each in duplicates.get(id(node), ()))
        if isinstance(node, MappingNode):
            pending += ((_field(path, str(key.value)), value) for key, value in reversed(node.value))
        else:
            pending += ((f"{path}[{index}]", item) for index, item in reversed(list(enumerate(node.value))))
    return tuple(sorted(found, key=lambda each: each.lines[1]))


def _field(path: str, key: str) -> str:
    return f"{path}[{key}]" if "." in key else f"{path}.{key}".removeprefix(".")


def _item_lines(node: Any, value: Any, builder: _Builder) -> tuple[int, ...]:
    if not isinstance(value, dict) or not isinstance(value.get("items"), list):
        return ()
    items = next((entry for key, entry in node.value if key.value == "items"), None)
    return tuple(map(builder.line, items.value)) if isinstance(items, SequenceNode) else ()


def _syntax_error(error: Any, number: int, content: bytes, line_offset: int) -> ParsedDocument:
    mark = getattr(error, "problem_mark", None)
    text = getattr(error, "problem", None) or getattr(error, "reason", None) or str(error)
    context = getattr(error, "context", None)
    message = f"{text} ({context})" if context else str(text)
    if "nesting depth" in message:
        message = TOO_DEEP
    lines_before = mark.line if mark else content.count(b"\n", 0, getattr(error, "position", 0))
    return ParsedDocument(number, line_offset + lines_before + 1, message=message)


class _Builder:
    """Converts nodes to values in documents without anchors."""

    def __init__(self, line_offset: int, allows_duplicates: bool) -> None:
        self.line_offset = line_offset
        self.duplicates: dict[int, list[DuplicateKey]] = {}  # by the id() of their mapping
        self.spare_bytes = 0
        self._allows_duplicates = allows_duplicates

    def line(self, node: Any) -> int:
        return int(self.line_offset + node.start_mark.line + 1)

    def value(self, node: Any, depth: int) -> Any:
        if isinstance(node, ScalarNode):
            return node.value if node.tag is None else _scalar(node)
        if depth > MAX_DEPTH:
            raise _UnreadableError(TOO_DEEP, node)
        if isinstance(node, MappingNode):
            return self.mapping(node, depth + 1)
        return [self.value(item, depth + 1) for item in node.value]

    def mapping(self, node: Any, depth: int) -> dict[str, Any]:
        result: dict[str, Any] = {}
        only_merged: set[str] = set()
        for key_node, value_node in node.value:
            if isinstance(key_node, ScalarNode) and key_node.tag is None:
                key = key_node.value
            elif is_merge(key_node):
                # Unlike the specification, kubectl lets a merge replace the keys before it.
                merged = self._merged(value_node, depth)
                only_merged |= merged.keys() - result.keys()
                result.update(merged)
                continue
            else:
                key = _key(key_node)
            if key in result:
                if key in only_merged:
                    only_merged.remove(key)
                else:
                    self._add_duplicate(node, key_node, DuplicateKey(key, result[key]))
            if isinstance(value_node, ScalarNode):
                result[key] = value_node.value if value_node.tag is None else _scalar(value_node)
            else:
                result[key] = self.value(value_node, depth)
        return result

    def _add_duplicate(self, node: Any, second: Any, duplicate: DuplicateKey) -> None:
        known = self.duplicates.setdefault(id(node), [])
        if len(known) == _MAX_DUPLICATES:  # Each costs a search of the mapping.
            return
        first = next(other for other, _value in node.value if not is_merge(other) and _key(other) == duplicate.key)
        known.append(duplicate._replace(lines=(self.line(first), self.line(second))))
        if not self._allows_duplicates:
            raise _UnreadableError(str(known[0]), second)

    def _merged(self, node: Any, depth: int) -> dict[str, Any]:
        result: dict[str, Any] = {}
        values = self.value(node, depth)
        for value in reversed(values if isinstance(values, list) else [values]):
            if not isinstance(value, dict):
                raise _UnreadableError("map merge requires map or sequence of maps as the value", node)
            result.update(value)
        return result


class _AliasBuilder(_Builder):
    """Builds each aliased node once, but counts every use to limit the expanded size and depth."""

    def __init__(self, line_offset: int, allows_duplicates: bool) -> None:
        super().__init__(line_offset, allows_duplicates)
        self._built: dict[int, tuple[Any, int, int]] = {}  # the value, size and height of each node
        self._open: set[int] = set()
        self._size = self._limit = self._deepest = 0

    def value(self, node: Any, depth: int) -> Any:
        self._limit = self._limit or _MAX_GROWTH * (node.end_mark.index - node.start_mark.index)
        size_before, deepest_before = self._size, self._deepest
        if id(node) not in self._built:
            if id(node) in self._open:
                raise _UnreadableError("an anchor's value contains itself", node)
            self._open.add(id(node))
            self._size += _own_size(node)
            self._deepest = depth
            value = super().value(node, depth)
            self._open.discard(id(node))
            self._built[id(node)] = value, self._size - size_before, self._deepest - depth
        value, size, height = self._built[id(node)]
        self._size, self._deepest = size_before + size, max(deepest_before, depth + height)
        self.spare_bytes = max(0, self._size - self._limit)
        if self.spare_bytes > SPARE_BYTES:
            raise _UnreadableError(TOO_MANY_ALIASES, node)
        if self._deepest > MAX_DEPTH + 1:
            raise _UnreadableError(TOO_DEEP, node)
        return value


def _own_size(node: Any) -> int:
    """Return the size of a node without the children that `value` visits. It skips the scalars of a mapping."""
    if isinstance(node, MappingNode):
        return _NODE_BYTES + sum(_NODE_BYTES + len(key.value) + len(value.value) for key, value in node.value)
    return _NODE_BYTES + len(node.value)


def is_merge(key: Any) -> bool:
    """Return whether a node is the key `<<`. yq writes it with its tag, as `!!merge <<`."""
    return key.tag is MERGE or (key.tag == f"{_TAG_PREFIX}merge" and key.value == "<<")


def _key(node: Any) -> str:
    """Convert a key to the string that it becomes in JSON."""
    value = _scalar(node) if isinstance(node, ScalarNode) else None
    if value is None:
        raise _UnreadableError("a key is not a string", node)
    return str(value).lower() if isinstance(value, bool) else str(value)


def _scalar(node: Any) -> Any:
    """Return the value of a scalar. Its tag is either explicit or the result of `_resolve`."""
    tag, text = node.tag, node.value
    if tag is None or tag is MERGE:
        return text
    if tag is NULL:
        return None
    if tag is NON_FINITE:
        raise _UnreadableError(f"{text} is not a valid JSON value", node)
    return _tagged(tag, text, node) if isinstance(tag, str) else tag


def _tagged(tag: str, text: str, node: Any) -> Any:
    """Apply an explicit tag. Like kubectl, ignore tags that YAML does not define."""
    name = tag[len(_TAG_PREFIX) :] if tag.startswith(_TAG_PREFIX) else ""
    if name == "binary":
        try:
            return base64.b64decode(text, validate=False).decode("utf-8", "replace")
        except binascii.Error:
            raise _UnreadableError("!!binary value contains invalid base64 data", node) from None
    if name not in ("bool", "int", "float", "null"):
        return text
    value = resolve_scalar(text)
    actual = "null" if value is NULL else type(value).__name__
    if actual != name and (name, actual) != ("float", "int"):
        raise _UnreadableError(f"cannot decode the value as a !!{name}", node)
    return None if value is NULL else value


def _resolve(kind: Any, text: Optional[str], implicit: Any) -> Any:
    """Return the resolved value as the tag of an untagged node, or None for strings and collections."""
    if kind is not ScalarNode or not implicit[0]:
        return None
    return resolve_scalar(text) if not text or text[0] in NON_STRING_INITIALS else None


class _Resolver:
    """The hooks that PyYAML calls for each node. The first two are unused, and built-ins are the fastest no-ops."""

    descend_resolver = operator.is_
    ascend_resolver = tuple
    resolve = staticmethod(_resolve)


def _loader() -> Any:
    """Return a loader class based on libyaml or, if that is missing, on PyYAML's Python parser."""
    try:
        from yaml.cyaml import CParser  # type: ignore[attr-defined]

        return type("_Loader", (_Resolver, CParser), {})
    except ImportError:
        from yaml.composer import Composer
        from yaml.parser import Parser
        from yaml.reader import Reader
        from yaml.scanner import Scanner

    def initialize(self: Any, text: bytes) -> None:
        Reader.__init__(self, text)
        for part in (Scanner, Parser, Composer):
            part.__init__(self)

    return type("_Loader", (_Resolver, Reader, Scanner, Parser, Composer), {"__init__": initialize})


_Loader: Any = _loader() if HAS_YAML else None
