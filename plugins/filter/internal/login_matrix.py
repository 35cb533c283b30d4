# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The filter `login_matrix`."""

from __future__ import annotations

DOCUMENTATION = r"""
name: login_matrix
short_description: "Internal: format the results of SSH logins as a table"
description: Returns a row per source host and a column per target host, followed by the error of each failed login.
options:
  _input:
    type: list
    elements: dict
    required: true
    description: Results of M(quorum.kube.internal.ssh_trust_logins_info).
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Show the SSH logins
  ansible.builtin.debug:
    msg: "{{ [ssh_trust_logins] | quorum.kube.internal.login_matrix }}"
"""

RETURN = r"""
_value: {type: list, elements: str, description: Lines of the table.}
"""

from ...module_utils._ssh_trust.matrix import login_matrix


class FilterModule:
    def filters(self) -> dict[str, object]:
        return {"login_matrix": login_matrix}
