# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The variable `kube_confirm`."""

from __future__ import annotations

from .....module_utils._base.errors import Problem


def confirmation_problems(value: str, playbook: str, cluster: str) -> list[Problem]:
    """Return a problem unless the value names both, so that one left in an inventory confirms nothing else."""
    wanted = f"{playbook}:{cluster}"
    if value == wanted:
        return []
    return [Problem("kube_confirm", value or "not set", f"-e kube_confirm={wanted}, to carry out the plan above")]
