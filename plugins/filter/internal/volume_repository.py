# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
name: volume_repository
short_description: "Internal: get the restic repository for the volumes of a node"
author: The quorum.kube authors (@quorum-kube)
description: Derives the node's own password. Fails if a worker node would get the login of the cluster's repository.
positional: topology, host
options:
  _input: {type: dict, required: true, description: The variable C(hostvars).}
  topology: {type: dict, required: true, description: Result of the filter P(quorum.kube.topology#filter).}
  host: {type: str, required: true, description: A host in the topology's C(volume_senders).}
"""

EXAMPLES = r"""
- name: Get the repository of the host
  ansible.builtin.set_fact:
    repository: "{{ hostvars | quorum.kube.internal.volume_repository(topology, inventory_hostname) }}"
  no_log: true
"""

RETURN = r"""
_value:
  type: dict
  description: C(url), C(password) and C(env). Each can contain credentials.
"""

from collections.abc import Mapping
from typing import Any

from ...module_utils._base.errors import InputError, Problem
from ...plugin_utils._cluster.inventory.volume_repositories import (
    SEPARATE_LOGIN,
    Variables,
    node_repository,
    shared_login,
    storage,
)


def volume_repository(hostvars: Variables, topology: Mapping[str, Any], host: str) -> dict[str, Any]:
    control_plane = topology["control_plane"]
    if variable := shared_login(hostvars, control_plane, host):  # Not every playbook runs preflight.
        raise InputError([Problem(f"{host}: {variable}", "the login of kube_backup_repository", SEPARATE_LOGIN)])
    above = storage(hostvars, control_plane, host)
    return node_repository(above, topology["by_name"][host]["node_name"])._asdict()


class FilterModule:
    def filters(self) -> dict[str, Any]:
        return {"volume_repository": volume_repository}
