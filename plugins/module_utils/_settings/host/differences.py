# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The lines of the plan for the steps that a control plane node or its cluster needs."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from ..._base.change_classes import Difference
from ..._kubeadm.field_classes import CLUSTER_FIELDS, PROXY_FIELDS
from ..._kubeadm.fields import SANS, Change, change_text
from ..._security.plan import CERTIFICATE, CLAIM, KUBE_PROXY, KUBEADM_CONFIG, SETTINGS_STEPS
from ..request import SECTIONS
from .state import Comparison


def differences(comparison: Comparison, due: Sequence[str]) -> Iterator[Difference]:
    """Yield the fields that differ. A step without any repairs something, or ends an interrupted run."""
    for step in due:
        if found := list(_of_step(comparison, step)):
            yield from found
        elif step not in (CLAIM, KUBEADM_CONFIG):  # These only keep records.
            yield Difference(f"the run must {SETTINGS_STEPS[step]}")


def _of_step(comparison: Comparison, step: str) -> Iterator[Difference]:
    changes: list[Change] = []
    if step in SECTIONS:
        # Also for a field that the inventory can never change, because this may undo an edit by hand.
        section, cost = SECTIONS[step], CLUSTER_FIELDS.of((SECTIONS[step], "extraArgs"))
        for change in comparison.pod_update(step).changes:
            yield Difference.of(change_text(change._replace(path=(section, *change.path))), cost)
        for path in comparison.outdated_files(step):
            yield Difference.of(f"{path} changes", cost)
    elif step == CERTIFICATE:
        changes = [
            change._replace(path=("apiServer", SANS, change.path[-1])) for change in comparison.certificate_changes
        ]
    elif step == KUBEADM_CONFIG:
        changes = [change for change in comparison.cluster_changes if change.path[0] not in SECTIONS.values()]
    elif step == KUBE_PROXY:
        for change in comparison.proxy_changes:
            yield Difference.of(change_text(change), PROXY_FIELDS.of(change.path))
    for change in changes:
        yield Difference.of(change_text(change), CLUSTER_FIELDS.of(change.path))
