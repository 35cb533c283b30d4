# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
name: kubeconfig_outdated
short_description: "Internal: decide whether to replace the controller's kubeconfig"
author: The quorum.kube authors (@quorum-kube)
description: Each control plane node has its own admin certificate, so a file that differs can still be current.
positional: current
options:
  _input: {type: str, required: true, description: Text of the saved kubeconfig.}
  current: {type: str, required: true, description: Text of the kubeconfig that would replace it.}
"""

EXAMPLES = r"""
- name: Show whether the kubeconfig is outdated
  ansible.builtin.debug:
    msg: "{{ lookup('ansible.builtin.file', 'example.conf') | quorum.kube.internal.kubeconfig_outdated(admin_conf) }}"
"""

RETURN = r"""
_value:
  type: bool
  description: Whether the saved one is damaged, has another CA or server, or has a certificate that expires earlier.
"""

import base64
import math
from collections.abc import Mapping
from typing import Any

import yaml

from ...module_utils._base.x509 import validity


def kubeconfig_outdated(saved: str, current: str) -> bool:
    new = yaml.safe_load(current)
    try:
        old = yaml.safe_load(saved)
        return old["clusters"] != new["clusters"] or _expiry(old) < _expiry(new)
    except (yaml.YAMLError, AttributeError, LookupError, TypeError, ValueError):
        return True


def _expiry(kubeconfig: Mapping[str, Any]) -> float:
    """Return when the last client certificate expires. Other credentials, which a person has set up, never do."""
    certificates = filter(None, (entry["user"].get("client-certificate-data") for entry in kubeconfig["users"]))
    return max((validity(base64.b64decode(data).decode("ascii"))[1] for data in certificates), default=math.inf)


class FilterModule:
    def filters(self) -> dict[str, Any]:
        return {"kubeconfig_outdated": kubeconfig_outdated}
