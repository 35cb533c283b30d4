#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: node_drain
short_description: "Internal: drain a node within its disruption budgets, uncordon it, or delete it"
description:
  - Runs on a control plane node and uses its own API server.
  - Fails before any change, also in check mode, if a pod would block the drain forever.
  - If a custom resource owns a pod or its budget directly, its operator gets the whole timeout to lift the budget.
  - Also fails before any change if a dry run shows that the API server would reject the replacement of a ready pod.
  - Starts only if the workloads of earlier drains have recovered.
  - Shows the Jobs, budgets and workloads that it waits for. If the run ends during a wait, no further pod is evicted.
  - If the drain times out, uncordons the node and names the remaining pods and their PodDisruptionBudgets.
  - Marks its cordon with the annotation C(quorum.kube/cordoned), and never lifts any other cordon.
  - Static pods and the pods of DaemonSets stay. Evicted pods lose their C(emptyDir) volumes.
options:
  name: {type: str, required: true, description: Name of the Node.}
  state:
    description:
      - V(schedulable) waits until the node is Ready, and then uncordons it.
      - V(recovered) waits until the evicted workloads have as many ready pods as before the drain.
      - V(out_of_service) releases its pods and volumes at once, so the host must be off or reset.
      - V(absent) does the same, and deletes the Node.
      - V(annotated) only writes O(due_hook) into the annotation C(quorum.kube/due-hook).
    type: str
    choices: [absent, annotated, drained, out_of_service, recovered, schedulable]
    default: drained
  due_hook:
    description: The hook that the node needs next. Without it, O(state=annotated) removes the annotation.
    type: str
    choices: [after_uncordon, before_uncordon]
  timeout_seconds: {type: int, default: 600, description: How long to wait for the pods or for the node.}
  force:
    description:
      - Whether to delete the pods that would block the drain forever, and those that remain at the timeout.
      - With it, there is no dry run, and workloads that do not recover cause only a warning.
      - A list of C(NAMESPACE) and C(NAMESPACE/KIND/NAME) limits that to these workloads.
    type: raw
    default: false
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.attributes.internal
attributes:
  diff_mode:
    support: none
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Drain the node
  quorum.kube.internal.node_drain:
    name: node-1
  delegate_to: master-1
"""

RETURN = r"""
pods: {type: list, elements: str, returned: with O(state=drained), description: The evicted pods as C(namespace/name).}
"""

from ...module_utils._base.data import Params, Result
from ...module_utils._drain.force import parse_force
from ...module_utils._drain.host.node import Node
from ...module_utils._drain.host.steps import drain
from ...module_utils._linux.host import Host
from ...module_utils._module import run

ARGUMENT_SPEC = {
    "name": {"type": "str", "required": True},
    "state": {
        "type": "str",
        "choices": ["absent", "annotated", "drained", "out_of_service", "recovered", "schedulable"],
        "default": "drained",
    },
    "due_hook": {"type": "str", "choices": ["after_uncordon", "before_uncordon"]},
    "timeout_seconds": {"type": "int", "default": 600},
    "force": {"type": "raw", "default": False},
}


def work(host: Host, params: Params) -> Result:
    node, timeout = Node(host, params["name"]), params["timeout_seconds"]
    if params["state"] == "schedulable":
        return {"changed": node.make_schedulable(timeout)}
    if params["state"] == "recovered":
        node.wait_for_workloads(timeout, force=parse_force(params["force"]))
        return {}
    if params["state"] == "annotated":
        node.set_due_hook(params["due_hook"] or "")
        return {"changed": True}
    if params["state"] == "out_of_service":
        return {"changed": node.set_out_of_service()}
    if params["state"] == "absent":
        return {"changed": node.delete()}
    return drain(node, timeout, parse_force(params["force"]))


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
