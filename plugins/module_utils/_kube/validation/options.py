# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What validation needs to know about one Kubernetes version."""

from __future__ import annotations

from functools import lru_cache, partial

from ..api.names import label_key_errors, label_value_errors
from ..api.versions import FeatureGates
from ..resources.resource_names import is_extended
from .formats import cidr_errors, ip_errors

_CACHE_SIZE = 8192


class ValidationOptions:
    """The feature gates, and the name checks that depend on them."""

    def __init__(self, gates: FeatureGates) -> None:
        self.gates = gates
        self.label_key_errors = lru_cache(_CACHE_SIZE)(partial(label_key_errors, gates=gates))
        self.label_value_errors = lru_cache(_CACHE_SIZE)(partial(label_value_errors, gates=gates))
        self.ip_errors = partial(ip_errors, strict=gates.enabled("StrictIPCIDRValidation"))
        self.cidr_errors = partial(cidr_errors, strict=gates.enabled("StrictIPCIDRValidation"))
        self.is_extended_resource = lru_cache(_CACHE_SIZE)(partial(is_extended, gates=gates))


@lru_cache(1)
def options_for(gates: FeatureGates) -> ValidationOptions:
    """Return options whose caches all releases of a repository share."""
    return ValidationOptions(gates)
