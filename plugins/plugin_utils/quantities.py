# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Values of templates as quantities."""

from __future__ import annotations

from typing import Any

from ..module_utils._kube.api.quantity import Quantity, QuantityError, parse_quantity


def read(value: Any) -> Quantity:
    """The quantity that a value is; the error names the value before the API's own text."""
    try:
        return parse_quantity(value)
    except QuantityError as error:
        raise ValueError(f'"{value}": {error}') from None
