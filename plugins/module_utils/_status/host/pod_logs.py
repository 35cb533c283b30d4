# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read why the pods of kube-system on a host have exited. This needs no API."""

from __future__ import annotations

import os
import re
from contextlib import suppress

from ..._base.crash_log import exit_cause, fatal_message
from ..._linux.host import Host

# NAMESPACE_POD_UID/CONTAINER/RESTARTS.log (BuildPodLogsDirectory in pkg/kubelet/kuberuntime/helpers.go, 1.34)
_PATH = re.compile(r"/var/log/pods/kube-system_([^_/]+)_[^/]+/[^/]+/(\d+)\.log")
_MAX_AGE_SECONDS = 660  # The kubelet starts a container again after at most 5 minutes.
_MAX_BYTES = 256 * 1024


def exit_causes(host: Host) -> tuple[tuple[str, ...], ...]:
    """Return each pod that has restarted, with the line of its recent logs that best explains an exit.

    The newest container may have just started, so a fatal message of the one before it also counts.
    """
    recent: dict[str, list[tuple[float, str]]] = {}
    restarted = set()
    for match in filter(None, map(_PATH.fullmatch, host.glob("/var/log/pods/kube-system_*/*/*.log"))):
        with suppress(OSError):  # The kubelet deletes old logs at any time.
            written = os.path.getmtime(host.path(match[0]))
            if host.clock.time() - written < _MAX_AGE_SECONDS:
                recent.setdefault(match[1], []).append((written, match[0]))
                if int(match[2]):
                    restarted.add(match[1])
    causes = []
    for pod in sorted(restarted):
        logs = [_last_lines(host, path) for _written, path in sorted(recent[pod], reverse=True)[:2]]
        if cause := next(filter(None, [*map(fatal_message, logs), *map(exit_cause, logs)]), ""):
            causes.append((pod, cause))
    return tuple(causes)


def _last_lines(host: Host, path: str) -> list[str]:
    """Return the end of a log without the time, stream and tag of the CRI log format."""
    try:
        with open(host.path(path), "rb") as file:
            file.seek(max(0, os.fstat(file.fileno()).st_size - _MAX_BYTES))
            text = file.read(_MAX_BYTES).decode(errors="replace")
    except OSError:
        return []
    return [line.split(" ", 3)[-1] for line in text.split("\n") if line]
