# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Loaded manifests, independent of how they were read."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, Protocol


class SourceDocument(Protocol):
    """An object and where it was read."""

    @property
    def value(self) -> Mapping[str, Any]: ...

    @property
    def source(self) -> dict[str, Any]: ...


class LoadedManifests(Protocol):
    """The result of the manifest loader."""

    @property
    def documents(self) -> Sequence[SourceDocument]: ...

    @property
    def unreadable(self) -> list[dict[str, Any]]: ...

    @property
    def skipped(self) -> dict[str, int]: ...
