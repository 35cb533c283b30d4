# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The filter `addon_downloads`."""

from __future__ import annotations

DOCUMENTATION = r"""
name: addon_downloads
short_description: "Internal: get what an offline bundle needs for add-ons"
author: The quorum.kube authors (@quorum-kube)
description: Builds the add-ons with helm and kustomize.
positional: versions
options:
  _input: {type: list, elements: raw, required: true, description: Entries of C(kube_addons).}
  versions: {type: list, elements: str, required: true, description: Kubernetes versions for which to render charts.}
"""

EXAMPLES = r"""
downloads: "{{ kube_addons | quorum.kube.internal.addon_downloads([kube_version]) }}"
"""

RETURN = r"""
_value:
  type: dict
  description: C(images) with their registry, and C(manifests) with the SHA-256 checksum of each URL.
"""

from typing import Any

from ansible.errors import AnsibleFilterError

from ...module_utils._base.errors import InputError
from ...module_utils._base.log_text import escaped
from ...plugin_utils._cluster.inventory.variables.addons import parse_addons
from ...plugin_utils._cluster.inventory.variables.named_addons import release_for
from ...plugin_utils._values.plain import plain


def addon_downloads(addons: Any, versions: list[str]) -> dict[str, Any]:
    from ...plugin_utils._cluster.addons import build  # Every run loads this file, and few need the gate.

    try:
        parsed = parse_addons(plain(addons))
        images = build.addon_images(parsed, plain(versions))
    except InputError as error:
        raise AnsibleFilterError(escaped(f"kube_addons: {error}")) from None
    named = [release_for(addon.name, version) for addon in parsed if addon.is_named for version in plain(versions)]
    return {"images": images, "manifests": {addon.url: addon.sha256 for addon in named if addon.url}}


class FilterModule:
    def filters(self) -> dict[str, Any]:
        return {"addon_downloads": addon_downloads}
