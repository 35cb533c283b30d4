# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The manifest loader: reads paths, text and values into objects that know their source.

Each unreadable document becomes an entry of `unreadable`, and the others are still loaded.
"""

from __future__ import annotations

import glob
import json
import os
import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from itertools import chain
from typing import Any, BinaryIO, NamedTuple, Optional

from .._base.errors import InputError, Problem
from .._kube.api.documents import DEFINITION, STDIN, Document, Documents, HelmSource
from .._kube.api.edits import value_at
from .._kube.api.interning import Interner
from .._kube.api.objects import Object
from .._kube.api.workloads import flatten_list
from .._kube_api.path_options import CONTENT
from . import yaml_text
from .processes import parallel_map
from .text import BYTES_PER_PROCESS, parse_json_line, parse_manifests
from .yaml_text import ParsedDocument

SUFFIXES = (".yml", ".yaml", ".json")
ENCRYPTED = "it is encrypted with ansible-vault; pass it as definition: \"{{ lookup('ansible.builtin.file', PATH) }}\""
_MAX_FILE_BYTES = 256 * 1024 * 1024
_WILDCARD = re.compile(r"[*?\[]")

ObjectFilter = Callable[[Object], bool]
FileFilter = Callable[[list[str]], list[str]]


class StandardInput(bytes):
    """A `definition` that was read from standard input."""


class RenderedTemplate(NamedTuple):
    """A template's file, and its output in one of the forms of `definition`."""

    file: str
    content: Any


def source_name(definition: Any) -> str:
    """Return what stands in place of a file name for the objects of a `definition`."""
    return STDIN if isinstance(definition, StandardInput) else DEFINITION


def load(
    src: Iterable[str] = (),
    definition: Any = None,
    include: Optional[ObjectFilter] = None,
    processes: int = 1,
    select: FileFilter = list,
    keeps_duplicates: bool = False,
    templates: Iterable[RenderedTemplate] = (),
) -> Documents:
    """Load files, directories and globs, then `definition` (text, a mapping, or a list of both), then `templates`.

    Lists are flattened. Objects that `include` rejects are only counted. Paths without manifests raise an `InputError`.
    A large input is parsed by up to `processes` processes. `select` chooses among the files of `src`.
    An object that has a key twice is unreadable. With `keeps_duplicates`, it gets the later value, as in kubectl, and
    the caller must report its `duplicate_keys`.
    """
    result = Documents([], [], {})
    inline = [(source_name(definition), _parse_definition(definition, processes))]
    inline += ((template.file, _parse_template(template.content)) for template in templates)
    for document in _documents(select(_files(src)), inline, result.unreadable, processes, keeps_duplicates):
        if include is None or include(document.value):
            result.documents.append(document)
        else:
            kind = document.value["kind"]
            result.skipped[kind] = result.skipped.get(kind, 0) + 1
    return result


def load_interned(src: Iterable[str]) -> Documents:
    """Load a cluster snapshot, and store equal fields of its objects only once."""
    result, interner = Documents([], [], {}), Interner()
    for document in _documents(_files(src), [], result.unreadable):
        result.documents.append(document._replace(value=interner.intern(document.value)))
    return result


def _documents(
    files: list[str],
    inline: Iterable[tuple[str, Iterable[ParsedDocument]]],
    unreadable: list[dict[str, Any]],
    processes: int = 1,
    keeps_duplicates: bool = False,
) -> Iterator[Document]:
    sources = [*_read_all(files, processes), *inline]
    spare = yaml_text.SPARE_BYTES

    def limited(document: ParsedDocument) -> ParsedDocument:
        """All documents share what aliases may add, or many small ones would multiply it."""
        nonlocal spare
        if document.spare_bytes > spare:
            return ParsedDocument(document.number, document.line, message=yaml_text.TOO_MANY_ALIASES)
        spare -= document.spare_bytes
        return document

    def without_duplicates(document: ParsedDocument) -> ParsedDocument:
        if not document.duplicate_keys or document.template or document.message:
            return document
        kind = document.value.get("kind") if isinstance(document.value, Mapping) else None
        if keeps_duplicates and kind and isinstance(kind, str) and not kind.endswith("List"):
            return document
        first = document.duplicate_keys[0]
        return ParsedDocument(document.number, first.lines[1] if first.lines else document.line, message=str(first))

    for file, documents in sources:
        for each in chain.from_iterable(map(_objects, map(without_duplicates, map(limited, documents)))):
            if each.message:
                unreadable.append({"file": file, "document": each.number, "line": each.line, "message": each.message})
            elif each.template:
                keys = tuple(dict.fromkeys(duplicate.key for duplicate in each.duplicate_keys))
                yield Document(each.value, file, each.number, each.line, HelmSource(each.template, keys))
            else:
                yield Document(each.value, file, each.number, each.line, None, each.duplicate_keys)


def _objects(document: ParsedDocument) -> Iterator[ParsedDocument]:
    """Split a document into its objects and its errors."""
    if document.message:
        yield document
    elif isinstance(document.value, Mapping):
        yield from (document._replace(message=message) for message in _list_errors(document.value))
        objects = list(flatten_list(document.value))
        for index, value in enumerate(objects):
            line = document.item_lines[index] if len(objects) == len(document.item_lines) else document.line
            kind = value.get("kind")
            message = "kind is missing" if not kind else "" if isinstance(kind, str) else "kind is not a string"
            yield ParsedDocument(
                document.number, line, value, message, (), False, document.duplicate_keys, document.template
            )
    elif document.value is not None:
        yield document._replace(message=f"the document is a {_type_name(document.value)}, expected a mapping")


def _list_errors(value: Object, place: str = "items") -> Iterator[str]:
    """Yield an error for each item of a List that is not an object. kubectl rejects such a List."""
    items = value.get("items")
    if not str(value.get("kind")).endswith("List") or items is None:
        return
    if not isinstance(items, list):
        yield f"{place} is a {_type_name(items)}, expected a list"
        return
    for index, item in enumerate(items):
        if isinstance(item, Mapping):
            yield from _list_errors(item, f"{place}[{index}].items")
        else:
            found = "null" if item is None else f"a {_type_name(item)}"
            yield f"{place}[{index}] is {found}, expected a mapping"


def _parse_definition(definition: Any, processes: int) -> Iterator[ParsedDocument]:
    if isinstance(definition, (str, bytes)):
        yield from parse_manifests(
            definition.encode("utf-8", "surrogatepass") if isinstance(definition, str) else bytes(definition), processes
        )
        return
    documents: list[ParsedDocument] = []
    for index, value in enumerate(definition if isinstance(definition, list) else [definition]):
        if not isinstance(value, str):
            documents.append(ParsedDocument(1, None, value))
            continue
        for document in _parse_definition(value, processes):  # Each text counts its lines from 1.
            message = f"{DEFINITION}[{index}]: {document.message}" if document.message else ""
            documents.append(document._replace(message=message))
    for number, document in enumerate(documents, start=1):
        yield document._replace(number=number)


def _parse_template(content: Any) -> Iterator[ParsedDocument]:
    """Unlike kustomize, kubernetes.core accepts a key twice. Unlike kubectl, it fails at an unknown tag."""
    number = 0
    for document in _parse_definition(content, 1):
        number, duplicates = document.number, []
        for duplicate in document.duplicate_keys:
            kept = value_at(document.value, duplicate.field)
            if json.dumps(duplicate.lost, sort_keys=True) != json.dumps(kept, sort_keys=True):  # 1 == True in Python.
                duplicates.append(duplicate)
        yield document._replace(duplicate_keys=tuple(duplicates))
    if isinstance(content, str) and "!" in content:
        for line in yaml_text.unknown_tag_lines(content.encode(errors="replace")):
            message = "YAML reads a value that starts with ! as a tag, so the value is lost: put it in quotes"
            yield ParsedDocument(number, line, message=message)


def _read_all(paths: list[str], processes: int) -> list[tuple[str, Iterable[ParsedDocument]]]:
    """Distribute the small files among the processes. Large files and pipes are read one by one, on demand."""
    sizes = {path: os.path.getsize(path) for path in paths if processes > 1 and os.path.isfile(path)}
    small = sorted((path for path in sizes if sizes[path] < 4 * BYTES_PER_PROCESS), key=sizes.__getitem__)
    useful = min(processes, sum(sizes[path] for path in small) // BYTES_PER_PROCESS)
    parsed = dict(zip(small, parallel_map(lambda path: list(_read(path, 1)), small, useful)))
    return [(path, parsed[path] if path in parsed else _read(path, processes)) for path in paths]


def _read(path: str, processes: int) -> Iterator[ParsedDocument]:
    try:
        with open(path, "rb") as file:
            if _has_json_lines(file):
                # Read line by line, so that the text of a large snapshot is never in memory at once.
                for number, line in enumerate(_lines(file), start=1):
                    yield from (each._replace(number=number, line=number) for each in parse_json_line(line))
            elif len(text := file.read(_MAX_FILE_BYTES + 1)) > _MAX_FILE_BYTES:
                yield ParsedDocument(1, None, message=f"larger than {_MAX_FILE_BYTES // 1024 // 1024} MiB")
            elif text.startswith(b"$ANSIBLE_VAULT;"):
                yield ParsedDocument(1, None, message=ENCRYPTED)
            else:
                yield from parse_manifests(text, processes)
    except OSError as error:
        yield ParsedDocument(1, None, message=error.strerror or str(error))


def _has_json_lines(file: BinaryIO) -> bool:
    """Return whether the file has several lines that all look like JSON objects, and rewind it."""
    if not file.seekable():
        return False
    count = 0
    for line in _lines(file):
        count = count + 1 if line.startswith(b"{") and line.endswith((b"}\n", b"}\r\n", b"}")) else 0
        if not count:
            break
    file.seek(0)
    return count > 1


def _lines(file: BinaryIO) -> Iterator[bytes]:
    return iter(lambda: file.readline(_MAX_FILE_BYTES), b"")


def _files(src: Iterable[str]) -> list[str]:
    """Expand files, directories and globs to distinct files, in order."""
    problems: list[Problem] = []
    distinct: dict[str, None] = {}
    for index, path in enumerate(src):
        files = list(files_at(os.path.expanduser(path)))
        if not files and CONTENT.search(path):  # Ansible has split it at its commas, so quote none of the paths.
            raise InputError([Problem("src", "text that looks like the content of a file", "a path")])
        if not files:
            expected = f"a file, a directory with {', '.join(SUFFIXES)} files, or a glob that matches files"
            found = "contains no manifests" if os.path.isdir(path) else "matches no file"
            problems.append(Problem(f"src[{index}]", f"{path} {found}", expected))
        distinct.update(dict.fromkeys(files))
    if problems:
        raise InputError(problems)
    return list(distinct)


def files_at(path: str) -> Iterator[str]:
    """Yield the manifest files of a path or glob, including those in hidden subdirectories, as kubectl does.

    Special files such as pipes count only if named explicitly. Dangling links count, so that they are reported.
    """
    if os.path.isdir(path):
        for directory, subdirectories, names in os.walk(path):
            subdirectories[:] = sorted(name for name in subdirectories if name != ".git")
            files = (os.path.join(directory, name) for name in sorted(names) if name.lower().endswith(SUFFIXES))
            yield from (file for file in files if os.path.isfile(file) or not os.path.exists(file))
    elif os.path.exists(path):
        yield path
    elif _WILDCARD.search(path):
        for match in sorted(glob.glob(path, recursive=True)):
            if os.path.isfile(match) or (os.path.isdir(match) and os.path.basename(path) != "**"):
                yield from files_at(match)


def _type_name(value: Any) -> str:
    names = {dict: "mapping", list: "list", str: "string", bool: "boolean", int: "number", float: "number"}
    return names.get(type(value), "value")
