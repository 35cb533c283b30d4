# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the files of a chart, also in archives, and see what its templates ask about their installation."""

from __future__ import annotations

import os
import re
import tarfile
import zlib
from collections.abc import Iterator
from functools import lru_cache
from typing import IO

from .repository import Repository

MAX_CHART_BYTES = 32 * 1024 * 1024
UNREADABLE = (EOFError, OSError, RecursionError, tarfile.TarError, zlib.error)
IS_UPGRADE, LOOKUP = ".Release.IsUpgrade", "lookup"
# Each question with a word that is quick to find, and with a pattern that prose does not match.
_QUESTIONS = (
    (IS_UPGRADE, b"IsUpgrade", rb"IsUpgrade"),
    (IS_UPGRADE, b"IsInstall", rb"IsInstall"),
    (LOOKUP, b"lookup", rb"(?:[{(|=\"`]|\{-|\bif|\brange|\bwith)\s*lookup\s"),
)


def questions_in(content: bytes) -> set[str]:
    """Return which of `IS_UPGRADE` and `LOOKUP` a template, or a value for `tpl`, names."""
    if b"{{" not in content:
        return set()
    return {question for question, word, pattern in _QUESTIONS if word in content and re.search(pattern, content)}


@lru_cache(maxsize=256)
def questions_of(chart: str, repository: Repository) -> frozenset[str]:
    """Return the questions in the files of a chart. One that is too large or unreadable may have any."""
    found: set[str] = set()
    size = 0
    try:
        for _name, content in chart_files(chart, repository):
            if (size := size + len(content)) > MAX_CHART_BYTES:
                break
            found |= questions_in(content)
        else:
            return frozenset(found)
    except UNREADABLE:
        pass
    return frozenset([IS_UPGRADE, LOOKUP])


def chart_files(chart: str, repository: Repository) -> Iterator[tuple[str, bytes]]:
    """Yield the name and the content of each file that may mention a value. Raise one of `UNREADABLE`."""
    if os.path.isfile(chart):
        with open(chart, "rb") as stream:
            yield from _archived(stream, "")
        return
    for directory, _subdirectories, names in os.walk(chart):
        for file in (os.path.join(directory, name) for name in names):
            name = file[len(chart) :]
            if not repository.may_read(file):
                continue
            if name.endswith(".tgz"):
                with open(file, "rb") as stream:
                    yield from _archived(stream, name)
            elif _may_mention_values(name):
                with open(file, "rb") as stream:
                    yield name, stream.read(MAX_CHART_BYTES + 1)


def _archived(stream: IO[bytes], prefix: str) -> Iterator[tuple[str, bytes]]:
    with tarfile.open(fileobj=stream, mode="r:gz") as archive:
        unpacked = 0
        for member in archive:
            name = f"{prefix}/{member.name.partition('/')[2]}"
            unpacked += tarfile.BLOCKSIZE + member.size
            if unpacked > MAX_CHART_BYTES or prefix.count(".tgz") > 3:
                raise tarfile.TarError("the archive is too large")
            content = archive.extractfile(member) if member.isfile() else None
            if content and name.endswith(".tgz"):
                yield from _archived(content, name)
            elif content:
                yield name, content.read() if _may_mention_values(name) else b""


def _may_mention_values(name: str) -> bool:
    """Return whether a file is no documentation, no CRD, and not the values of an environment."""
    if "/templates/" in name:  # Helm renders it, whatever its name.
        return True
    base = os.path.basename(name)
    is_other_values = base not in ("values.yaml", "values.schema.json") and "values" in name
    return not (is_other_values or base.endswith(".md") or name.startswith(("/ci/", "/crds/", "/.git/")))
