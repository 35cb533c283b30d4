# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plain data that modules take and return."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

Params = Mapping[str, Any]
Result = Mapping[str, Any]


def as_data(value: Any) -> Any:
    """Return nested named tuples as the dictionaries and lists that a module can return."""
    if hasattr(value, "_asdict"):
        return {name: as_data(field) for name, field in value._asdict().items()}
    return [as_data(entry) for entry in value] if isinstance(value, tuple) else value
