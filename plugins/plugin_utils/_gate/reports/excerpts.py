# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the line of each finding in its manifest, and the surrounding lines without secrets."""

from __future__ import annotations

import os
import re
from bisect import bisect_right
from collections import deque
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from functools import cache, cached_property
from itertools import chain, groupby
from operator import attrgetter
from pathlib import Path
from typing import Any, NamedTuple

import yaml

from ....module_utils._input.processes import parallel_map
from ....module_utils._input.text import decode
from ....module_utils._kube.api.applied_fields import LAST_APPLIED
from ....module_utils._kube.api.edits import field_keys
from ....module_utils._kube.api.findings import Finding
from ....module_utils._kube.api.urls import without_credentials
from ....module_utils._kube.results.gate import Excerpt

CONTEXT_LINES = 2
MAX_LINES_AFTER = 4
MAX_WIDTH = 160
FINDINGS_PER_PROCESS = 200
REDACTED = "(left out)"

_PUBLIC_FIELDS = ("apiVersion", "immutable", "kind", "type")
_PUBLIC_METADATA = ("annotations", "finalizers", "generateName", "labels", "name", "namespace", "ownerReferences")
_Loader: Any = getattr(yaml, "CSafeLoader", yaml.SafeLoader)


class _Composer(_Loader):
    """Skips tag resolution, which is slow and not needed for positions."""

    def resolve(self, *_arguments: Any) -> str:
        return ""

    descend_resolver = ascend_resolver = resolve


class _Span(NamedTuple):
    """A range of text. Positions start at 0, and the end is exclusive."""

    line: int
    column: int
    end_line: int
    end_column: int

    @classmethod
    def between(cls, first: yaml.Node, last: yaml.Node) -> _Span:
        return cls(first.start_mark.line, first.start_mark.column, last.end_mark.line, last.end_mark.column)

    @property
    def last_line(self) -> int:
        # A block ends at the start of the following line.
        return self.end_line - 1 if self.end_column == 0 and self.end_line > self.line else self.end_line


def find_excerpts(
    findings: Iterable[Finding], inline: Mapping[str, str], with_text: bool = True, processes: int = 1
) -> dict[Finding, Excerpt]:
    """Return an excerpt for each finding whose manifest is readable. `inline` has the sources that are not files."""
    findings = list(findings)
    # In source order, each document is parsed once and only one is in memory.
    ordered = sorted((each for each in findings if each.object.line), key=attrgetter("object.file", "object.line"))
    by_file = [list(group) for _file, group in groupby(ordered, key=attrgetter("object.file"))]
    useful = min(processes, len(ordered) // FINDINGS_PER_PROCESS)
    found = parallel_map(lambda group: list(_file_excerpts(group, inline, with_text)), by_file, useful)
    excerpts = dict(chain.from_iterable(map(zip, by_file, found)))
    if with_text:
        excerpts.update(_template_excerpts(finding for finding in findings if not finding.object.line))
    return excerpts


def _template_excerpts(findings: Iterable[Finding]) -> Iterator[tuple[Finding, Excerpt]]:
    """Yield the lines of the value to edit, or else of the template. A place has a line only if the gate may read it.

    Any value may be a password, so these lines show only keys, actions, and what the message quotes anyway.
    """
    read = cache(lambda file: decode(Path(file).read_bytes()).splitlines())
    for finding in findings:
        file, line = finding.source or ("", None)
        is_template = "templates" in Path(file).parts and file == finding.object.file
        if line and (is_template or finding.template) and finding.object.kind != "Secret" and os.path.isfile(file):
            first, quoted = max(1, line - CONTEXT_LINES), set(re.findall(r"[\w/@-]+(?:[.:][\w/@-]+)*", finding.message))
            lines = read(file)[first - 1 : line + CONTEXT_LINES]
            text = [_without_literals(written[: 10 * MAX_WIDTH], quoted)[:MAX_WIDTH] for written in lines]
            yield finding, Excerpt(first, first + len(text) - 1, line, text)


def _without_literals(line: str, public: Collection[str]) -> str:
    key = re.match(r"[ -]*(?:[\w./-]+:(?: +|$))?", line)
    start, rest = line[: key.end() if key else 0], line[key.end() if key else 0 :]
    if rest.strip("\"' ") in public:
        return line
    actions = re.sub(r'"[^"]*"|`[^`]*`', '"…"', rest.strip("\"' "))
    is_action = actions.startswith("{{") and not re.sub(r"\{\{.*?\}\}", "", actions).strip(":/-. ")
    return start + (actions if is_action or not rest else REDACTED)


def _file_excerpts(findings: Sequence[Finding], inline: Mapping[str, str], with_text: bool) -> Iterator[Excerpt]:
    """Yield the excerpts for the sorted findings of one file, as far as it can be read."""
    file = findings[0].object.file
    if file not in inline and not os.path.isfile(file):  # A pipe can be read only once.
        return
    try:
        lines = (inline[file] if file in inline else decode(Path(file).read_bytes())).splitlines()
    except OSError:
        return
    separators = (number for number, line in enumerate(lines) if line.startswith("---") and not line[3:4].strip())
    bounds = [0, *separators, len(lines)]
    document = None
    for finding in findings:
        line = (finding.object.line or 1) - 1
        if line >= len(lines):
            break
        index = bisect_right(bounds, line)
        start, end = bounds[index - 1], bounds[index]
        if document is None or document.offset != start:
            document = _Document(lines[start:end], start)
        yield document.excerpt(line - start, finding, with_text)


class _Document:
    """A lazily parsed YAML document that starts after `offset` lines of its file."""

    def __init__(self, lines: Sequence[str], offset: int) -> None:
        self._lines = lines
        self.offset = offset

    def excerpt(self, start: int, finding: Finding, with_text: bool) -> Excerpt:
        """Return the excerpt for a finding of the object at line `start` of the document, counted from 0."""
        field, subject = finding.field, finding.object
        source = self._head if field.startswith("metadata.") and not with_text else self
        node = (source._object_at(start) or self._object_at(start)) if field or with_text else None
        span = _field_span(node, field) if node else None
        line = self.offset + (span.line if span else start) + 1
        # Only the secrets of an object are known, not those of unparsable text, a kubeconfig or any other file.
        if not (node and span and with_text and subject.kind and (subject.name or _child(node, "spec"))):
            return Excerpt(line, line, line, [])
        first = max(start, span.line - CONTEXT_LINES)
        limit = min(span.line + MAX_LINES_AFTER, _Span.between(node, node).last_line)
        last = min(max(span.line + CONTEXT_LINES, span.last_line), limit)
        text = [self._redacted(number) for number in range(first, last + 1)]
        while len(text) > span.line - first + 1 and not text[-1].strip():
            text.pop()
        return Excerpt(self.offset + first + 1, self.offset + first + len(text), line, text)

    @cached_property
    def _head(self) -> _Document:
        """The document up to the end of its metadata, which is often a small part of it."""
        after = self._lines.index("metadata:") + 1 if "metadata:" in self._lines else len(self._lines)
        end = next((number for number in range(after, len(self._lines)) if self._lines[number][:1].isalpha()), None)
        return _Document(self._lines[:end], self.offset)

    @cached_property
    def _root(self) -> yaml.Node | None:
        try:
            return next(iter(yaml.compose_all("\n".join(self._lines), _Composer)), None)
        except (yaml.YAMLError, RecursionError, ValueError):
            return None

    def _object_at(self, line: int) -> yaml.Node | None:
        """Return the document or the item of a List that starts at the line."""
        queue = deque([self._root] if self._root else [])
        while queue:
            node = queue.popleft()
            if node.start_mark.line == line:
                return node
            if (items := _child(node, "items")) and isinstance(items[1], yaml.SequenceNode):
                queue += items[1].value
        return None

    @cached_property
    def _secret_spans(self) -> dict[int, set[_Span]]:
        by_line: dict[int, set[_Span]] = {}
        for parent in _all_mappings(self._root):
            for node in _secret_values(parent):
                span = _Span.between(node, node)
                for line in range(span.line, span.last_line + 1):
                    by_line.setdefault(line, set()).add(span)
        return by_line

    def _redacted(self, number: int) -> str:
        text = self._lines[number]
        for span in sorted(self._secret_spans.get(number, ()), reverse=True):
            start = span.column if span.line == number else len(text) - len(text.lstrip())
            end = span.end_column if span.end_line == number else len(text)
            text = text[:start] + REDACTED + text[end:]
        return text if len(text) <= MAX_WIDTH else text[: MAX_WIDTH - 1] + "…"


def _field_span(node: yaml.Node, field: str) -> _Span:
    """Return the span of the field, or of its closest parent if it is missing."""
    key, names = node, field_keys(field)
    strings = _child(node, "stringData") if names[:1] == ["data"] and names[1:] else None
    if strings and _child(strings[1], names[1]):  # The API server validates it as a part of `data`.
        names[0] = "stringData"
    for name in names:
        child = _child(node, name)
        if child is None:
            break
        key, node = child
    return _Span.between(key, node)


def _child(node: yaml.Node, name: str) -> tuple[yaml.Node, yaml.Node] | None:
    if isinstance(node, yaml.MappingNode):
        return next(((key, value) for key, value in node.value if key.value == name), None)
    if isinstance(node, yaml.SequenceNode) and name.isdigit() and int(name) < len(node.value):
        return node.value[int(name)], node.value[int(name)]
    return None


def _all_mappings(root: yaml.Node | None) -> Iterator[yaml.MappingNode]:
    stack, seen = [root], set()  # Aliases can form cycles.
    while stack:
        node = stack.pop()
        if isinstance(node, yaml.CollectionNode) and node not in seen:
            seen.add(node)
            stack += _values(node)
            if isinstance(node, yaml.MappingNode):
                yield node


def _secret_values(node: yaml.MappingNode) -> Iterator[yaml.Node]:
    """Yield the values of a Secret, of variables and HTTP headers, URLs with credentials, and kubectl's copy."""
    kinds = [value.value for key, value in node.value if key.value == "kind"]
    if "Secret" in kinds and any(key.value in ("data", "metadata", "stringData") for key, _value in node.value):
        yield from _secret_content(node)
    for key, value in node.value:  # A key may repeat.
        if key.value == "items" and "SecretList" in kinds:
            yield from (each for item in _values(value) for each in _secret_content(item))
        elif key.value == LAST_APPLIED or _has_credentials(key, value):
            yield value
        if key.value not in ("env", "httpHeaders"):
            continue
        for entry in _values(value):
            if isinstance(entry, yaml.MappingNode):
                yield from (each for name, each in entry.value if name.value not in ("name", "valueFrom"))
            else:
                yield entry


def _has_credentials(key: yaml.Node, value: yaml.Node) -> bool:
    """Return whether a field is a URL with credentials."""
    is_url = isinstance(value.value, str) and (key.value == "url" or re.fullmatch(r"[\w+]+://\S*\s*", value.value))
    return bool(is_url) and without_credentials(value.value) != value.value


def _secret_content(node: yaml.Node, public: Sequence[str] = _PUBLIC_FIELDS) -> Iterator[yaml.Node]:
    """Yield all values but the public ones, because a finding often points at misspelled or misplaced data."""
    if not isinstance(node, yaml.MappingNode):
        return
    for key, value in node.value:
        if key.value == "metadata" and public is _PUBLIC_FIELDS:
            yield from _secret_content(value, _PUBLIC_METADATA)
        elif key.value not in public:
            yield from _values(value)


def _values(node: yaml.Node | None) -> list[yaml.Node]:
    if isinstance(node, yaml.MappingNode):
        return [value for _key, value in node.value]
    if isinstance(node, yaml.SequenceNode):
        return list(node.value)
    return [node] if node else []
