# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
name: kubeadm_config
short_description: "Internal: build the kubeadm configuration of a host"
author: The quorum.kube authors (@quorum-kube)
description: Returns documents of the API C(kubeadm.k8s.io/v1beta4), without the join credentials.
positional: purpose
options:
  _input: {type: dict, required: true, description: Settings as in C(__kubeadm_settings) of the role kubeadm.}
  purpose: {type: str, required: true, description: V(init) starts a cluster; V(control_plane) and V(worker) join it.}
"""

EXAMPLES = r"""
- name: Show the configuration of a worker node
  ansible.builtin.debug:
    msg: "{{ settings | quorum.kube.internal.kubeadm_config('worker') }}"
"""

RETURN = r"""
_value: {type: list, elements: dict, description: Documents of the configuration file.}
"""

from collections.abc import Mapping
from typing import Any

from ansible.errors import AnsibleFilterError

from ...module_utils._kubeadm.config import init_config, join_config


def kubeadm_config(settings: Mapping[str, Any], purpose: str) -> list[dict[str, Any]]:
    if purpose not in ("init", "control_plane", "worker"):
        raise AnsibleFilterError(f"purpose: {purpose!r} (expected init, control_plane or worker)")
    return init_config(settings) if purpose == "init" else join_config(settings, purpose == "control_plane")


class FilterModule:
    def filters(self) -> dict[str, Any]:
        return {"kubeadm_config": kubeadm_config}
