# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Notice a static pod that keeps crashing, long before a wait for it would end."""

from __future__ import annotations

import os
from collections import Counter
from collections.abc import Sequence

from ..._base.errors import Problem
from ..._linux.host import Host
from ..static_pods import COMPONENTS
from .kubeadm import static_pod_log

_MAX_STARTS = 3


class CrashWatch:
    """Counts the starts of the components from now on. The kubelet creates a log file for each."""

    def __init__(self, host: Host, names: Sequence[str] = COMPONENTS) -> None:
        self._host = host
        self._old = {name: self._logs(name) for name in names}
        self._new: dict[str, set[str]] = {name: set() for name in names}

    def problems(self) -> list[Problem]:
        """Return the components that have started too often, with the end of their logs."""
        for name, logs in self._new.items():
            logs.update(self._logs(name) - self._old[name])
        return [
            Problem(name, f"it keeps crashing: {' '.join(static_pod_log(self._host, name)[-3:])}", "a running process")
            for name, logs in self._new.items()
            if max(Counter(map(os.path.dirname, logs)).values(), default=0) > _MAX_STARTS
        ]

    def _logs(self, name: str) -> set[str]:
        return set(self._host.glob(f"/var/log/pods/kube-system_{name}-*/{name}/*.log"))
