# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The filter `addon_images`."""

from __future__ import annotations

DOCUMENTATION = r"""
name: addon_images
short_description: "Internal: get the container images of add-ons"
author: The quorum.kube authors (@quorum-kube)
description: Builds the add-ons with helm and kustomize.
positional: versions
options:
  _input: {type: list, elements: dict, required: true, description: Entries of C(kube_addons).}
  versions: {type: list, elements: str, required: true, description: Kubernetes versions for which to render charts.}
"""

EXAMPLES = r"""
images: "{{ kube_addons | quorum.kube.internal.addon_images([kube_version]) }}"
"""

RETURN = r"""
_value: {type: list, elements: str, description: Images with their registry.}
"""

from typing import Any

from ansible.errors import AnsibleFilterError

from ...module_utils._base.errors import InputError
from ...module_utils._base.log_text import escaped
from ...plugin_utils._cluster.inventory.variables.addons import parse_addons
from ...plugin_utils._values.plain import plain


def addon_images(addons: Any, versions: list[str]) -> list[str]:
    from ...plugin_utils._cluster.addons import build  # Every run loads this file, and few need the gate.

    try:
        return build.addon_images(parse_addons(plain(addons)), plain(versions))
    except InputError as error:
        raise AnsibleFilterError(escaped(f"kube_addons: {error}")) from None


class FilterModule:
    def filters(self) -> dict[str, Any]:
        return {"addon_images": addon_images}
