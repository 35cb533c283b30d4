# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The filter `network_addons`."""

from __future__ import annotations

DOCUMENTATION = r"""
name: network_addons
short_description: "Internal: select the add-ons that install a pod network"
author: The quorum.kube authors (@quorum-kube)
description: An entry can be a name or a mapping, and a name implies C(network).
options:
  _input: {type: list, elements: raw, required: true, description: Entries of C(kube_addons).}
"""

EXAMPLES = r"""
calico: "{{ ['calico', 'traefik'] | quorum.kube.internal.network_addons }}"
"""

RETURN = r"""
_value: {type: list, elements: raw, description: The entries that are present and a pod network.}
"""

from typing import Any

from ansible.errors import AnsibleFilterError

from ...module_utils._base.errors import InputError
from ...module_utils._base.log_text import escaped
from ...plugin_utils._cluster.inventory.variables.addons import parse_addons
from ...plugin_utils._values.plain import plain


def network_addons(addons: Any) -> list[Any]:
    entries = plain(addons)
    try:
        parsed = parse_addons(entries)
    except InputError as error:
        raise AnsibleFilterError(escaped(str(error))) from None
    return [entry for entry, addon in zip(entries, parsed, strict=True) if addon.network and addon.is_present]


class FilterModule:
    def filters(self) -> dict[str, Any]:
        return {"network_addons": network_addons}
