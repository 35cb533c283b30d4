# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A probe that uses a port name which its container does not define.

The kubelet discards such a probe, so the container keeps its initial state: alive, not started and not ready
(Kubernetes pkg/probe/util.go ResolveContainerPort, pkg/kubelet/prober/worker.go).
"""

from __future__ import annotations

from ...api.findings import BLOCKED, DEAD
from ...api.objects import mapping, mappings, text
from ..framework.context import CheckContext
from ..framework.objects import Object, Workload
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule

EFFECTS = {
    "livenessProbe": (DEAD, "the probe never restarts it"),
    "readinessProbe": (BLOCKED, "the pod never becomes ready"),
    "startupProbe": (BLOCKED, "the pod never becomes ready"),
}


def check(context: CheckContext) -> Diagnostics:
    for workload in context.workloads:
        for path, container in workload.containers:
            for probe in EFFECTS:
                if probe in container:
                    yield from _check_probe(workload, path, container, probe)


def _check_probe(workload: Workload, path: str, container: Object, probe: str) -> Diagnostics:
    certainty, effect = EFFECTS[probe]
    names = [text(port.get("name")) for port in mappings(container.get("ports")) if port.get("name")]
    for handler in ("httpGet", "tcpSocket"):
        port = mapping(mapping(container[probe]).get(handler)).get("port")
        if isinstance(port, str) and not port.isdigit() and port not in names:
            hint = f" (it has {', '.join(names)})" if names else ""
            message = f"container {text(container.get('name'))} has no port named {port}{hint}, so {effect}"
            if certainty == BLOCKED and workload.is_ordered and (workload.replicas or 0) > 1:
                message += " and the StatefulSet never creates its other replicas"
            fix = "use a port name of this container, or the port number"
            yield Diagnostic(workload, certainty, f"{path}.{probe}.{handler}.port", message, fix)


RULE = Rule("probe-port-missing", scope=RELEASE, check=check)
