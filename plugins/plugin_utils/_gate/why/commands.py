# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write a plan as shell commands. Each word is quoted, and no name stands where kubectl would read it as a flag."""

from __future__ import annotations

import json
import shlex
import zlib
from collections.abc import Iterator, Sequence
from typing import Any

from ....module_utils._kube.api.objects import Object, mapping
from ....module_utils._kube.scheduling.cluster.pod import Pod
from ....module_utils._kube.scheduling.cluster.snapshot import namespaced_name
from ....module_utils._kube.scheduling.plans.moves import Move
from .records import Records
from .state import ClusterState

MOVE_LABEL = "quorum.kube/move"
TIMEOUT = "--timeout=10m"


def kubectl(records: Records, *words: str, namespace: str = "") -> str:
    """Return one command for the cluster of the answer."""
    return shlex.join([*records.kubectl, *([f"--namespace={namespace}"] if namespace else []), *words])


def log_command(records: Records, pod: Object, container: str, is_previous: bool = False) -> str:
    """Return the command that shows the log of a container, or that of its previous run."""
    namespace, name = namespaced_name(pod)
    flags = [f"--container={container}", "--previous"] if is_previous else [f"--container={container}"]
    return kubectl(records, "logs", f"pod/{name}", *flags, namespace=namespace)


def delete_pending(records: Records, pod: Pod) -> str:
    """Return the command that deletes a pod unless it has started. kubectl would wait forever if its name returns."""
    selector = f"--field-selector=metadata.name={pod.name},status.phase=Pending"
    return kubectl(records, "delete", "pods", selector, "--wait=false", namespace=pod.namespace)


def chained(commands: Sequence[str]) -> list[str]:
    """Return the lines of a script that stops at the first failure."""
    return [*(f"{command} &&" for command in commands[:-1]), *commands[-1:]]


def move_commands(state: ClusterState, moves: Sequence[Move], awaited: Pod | None = None) -> list[str]:
    """Return a script that stops at the first failure, lifts its cordons in any case, and then fails too.

    The last cordons stay until the `awaited` pod has a node. `kubectl drain` with a selector is the one command that
    uses the eviction API for a single pod, and waits for it. `exit` would close the terminal of whoever pastes this.
    """
    steps: list[str] = []
    cordoned: set[str] = set()
    for move in moves:
        namespace, own = move.pod.namespace, state.running.evictable(move.pod)
        steps += _switch(state, "cordon", set(move.cordons) - cordoned)
        steps += _switch(state, "uncordon", cordoned - set(move.cordons))
        cordoned = set(move.cordons)
        label = f"{MOVE_LABEL}={zlib.crc32(str(move.pod).encode(errors='replace')):08x}"
        steps.append(kubectl(state, "label", "--overwrite", f"pod/{move.pod.name}", label, namespace=namespace))
        steps.append(kubectl(state, "drain", f"node/{move.pod.node_name}", f"--pod-selector={label}", TIMEOUT))
        ready = sum(pod.ready and bool(pod.node_name) for pod in state.running.workloads[move.workload])
        kind = own.controller.kind if own and move.workload[0] != "Deployment" else "Deployment"
        condition = f"--for=jsonpath={{.status.readyReplicas}}={ready}"
        steps.append(
            kubectl(state, "wait", f"{kind.lower()}/{move.workload[2]}", condition, TIMEOUT, namespace=namespace)
        )
    if awaited:
        wait = ("wait", f"pod/{awaited.name}", "--for=condition=PodScheduled", TIMEOUT)
        steps.append(kubectl(state, *wait, namespace=awaited.namespace))
    everything = {name for move in moves for name in move.cordons}
    if not everything:
        return chained(steps)
    (uncordon,) = _switch(state, "uncordon", everything)
    return [*chained([*steps, f"{uncordon} ||"]), f"{{ {uncordon}; false; }}"]


def json_patch(before: Any, after: Any, path: str = "") -> Iterator[dict[str, Any]]:
    """Yield the operations that turn one value into another (RFC 6902). A null in a mapping removes its key."""
    if isinstance(before, dict) and isinstance(after, dict):
        for key in {**before, **after}:
            inner = f"{path}/{str(key).replace('~', '~0').replace('/', '~1')}"
            if after.get(key) is None:
                if before.get(key) is not None:
                    yield {"op": "remove", "path": inner}
            elif before.get(key) is None:
                yield {"op": "add", "path": inner, "value": without_nulls(after[key])}
            else:
                yield from json_patch(before[key], after[key], inner)
    elif isinstance(before, list) and isinstance(after, list) and len(before) <= len(after):
        for index, item in enumerate(after):
            if index < len(before):
                yield from json_patch(before[index], item, f"{path}/{index}")
            else:
                yield {"op": "add", "path": f"{path}/-", "value": item}
    elif before != after:
        yield {"op": "replace", "path": path, "value": after}


def patch_command(state: ClusterState, kind: str, namespace: str, name: str, operations: list[dict[str, Any]]) -> str:
    """Return the command that applies a JSON patch."""
    patch = json.dumps(operations, separators=(",", ":"))
    return kubectl(state, "patch", f"{kind.lower()}/{name}", "--type=json", "--patch", patch, namespace=namespace)


def without_nulls(value: Any) -> Any:
    """Return a value without the keys whose value is null."""
    if isinstance(value, list):
        return list(map(without_nulls, value))
    if isinstance(value, dict):
        return {key: without_nulls(field) for key, field in mapping(value).items() if field is not None}
    return value


def _switch(state: ClusterState, verb: str, nodes: set[str]) -> list[str]:
    return [kubectl(state, verb, *(f"node/{name}" for name in sorted(nodes)))] if nodes else []
