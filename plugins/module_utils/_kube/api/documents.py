# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Loaded manifests, independent of how they were read."""

from __future__ import annotations

from typing import Any, NamedTuple, Optional

from .objects import Object

DEFINITION, STDIN = "definition", "<stdin>"
INLINE_SOURCES = frozenset([DEFINITION, STDIN])
"""The values of `Document.file` that are not files."""


class DuplicateKey(NamedTuple):
    """A key that a mapping has twice, and the earlier value, which is `lost`. JSON has neither `field` nor `lines`."""

    key: str
    lost: Any
    field: str = ""
    lines: tuple[int, ...] = ()

    def __str__(self) -> str:
        lines = f" (lines {self.lines[0]} and {self.lines[1]})" if self.lines else ""
        return f'duplicate key "{self.key}"{lines}'


class HelmSource(NamedTuple):
    """What the output of `helm template` shows about an object: its template, such as `shop/templates/web.yaml`."""

    template: str
    duplicate_keys: tuple[str, ...] = ()


class Document(NamedTuple):
    """An object and its source. `line` is None if it was not read from text."""

    value: Object
    file: str
    document: int
    line: Optional[int]
    helm: Optional[HelmSource] = None
    duplicate_keys: tuple[DuplicateKey, ...] = ()  # unless Helm has rendered it
    manifest: Optional[Object] = None  # if `value` also has the fields that stay in the stored object

    def as_written(self) -> Document:
        """Return the document to send to the cluster."""
        return self if self.manifest is None else self._replace(value=self.manifest, manifest=None)

    @property
    def source(self) -> dict[str, Any]:
        """The return value `source` of the modules."""
        return {"file": self.file, "document": self.document, "line": self.line}


class Documents(NamedTuple):
    """The loaded objects, the unreadable documents, and the number of skipped objects by kind."""

    documents: list[Document]
    unreadable: list[dict[str, Any]]
    skipped: dict[str, int]
