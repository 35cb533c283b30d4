# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Deduplication of equal fields, which keeps large cluster snapshots small in memory."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any


class Interner:
    """Stores equal fields once. Interned objects share them, so they must not be modified."""

    def __init__(self) -> None:
        self._strings: dict[str, str] = {}
        self._collections: dict[str, Any] = {}

    def intern(self, document: Mapping[str, Any]) -> dict[str, Any]:
        """Return an equal object that shares the fields of metadata, spec and status with earlier objects."""
        return {self._shared(name): self._section(value) for name, value in document.items()}

    def _section(self, value: Any) -> Any:
        if not isinstance(value, dict):
            return self._shared(value)
        return {self._shared(name): self._shared(field) for name, field in value.items()}

    def _shared(self, value: Any) -> Any:
        if isinstance(value, str):
            return self._strings.setdefault(value, value)
        return self._collections.setdefault(repr(value), value) if isinstance(value, (dict, list)) else value
