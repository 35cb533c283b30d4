# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module control_plane_settings_info: compare the settings of a control plane node with the request."""

from __future__ import annotations

from typing import Any

from ..._base.data import Params, Result
from ..._base.errors import InputError, RefusalError
from ..._kubeadm.host.cluster_state import host_lock
from ..._kubeadm.static_pods import API_SERVER
from ..._linux.host import Host
from ..._security.host import security
from ..request import SECTIONS, Request
from . import validation
from .differences import differences
from .running import second_manifest_problems
from .state import Comparison


def work(host: Host, params: Params) -> Result:
    # The step of an interrupted run may still be at work.
    with host_lock(host):
        comparison = Comparison(host, params["node_name"], Request(**params["requested"]))
        state = security.read_state(host, params["node_name"])
        if state is None:
            return {"state": {}}
        compared = inspect(comparison, params["cri_socket"])
        refuses = compared.pop("refuses", False)
        lines = [list(difference) for difference in differences(comparison, compared.get("due", ()))]
        obstacles = list(map(str, second_manifest_problems(host, API_SERVER, params["node_name"])))
        return {
            "state": {**state._asdict(), **compared},
            "differences": lines,
            "obstacles": obstacles,
            "refuses": refuses,
        }


def inspect(comparison: Comparison, cri_socket: str) -> dict[str, Any]:
    """Return the fields of ServerState that are about the request, and whether a problem `refuses` the run."""
    host, state = comparison.host, {"checksum": comparison.request.checksum}
    try:
        if problems := validation.document_problems(comparison):
            raise RefusalError(problems)
        due = comparison.due_steps()
        pods = (validation.pod_problems(comparison, name, cri_socket) for name in SECTIONS if name in due)
        problems = [problem for found in pods for problem in found]
        if problems := problems or validation.scheduler_problems(comparison, cri_socket):
            raise RefusalError(problems)
    except InputError as error:
        return {**state, "problems": list(map(str, error.problems)), "refuses": isinstance(error, RefusalError)}
    except OSError as error:
        host.warn(f"cannot compare the settings with the inventory: {error.filename}: {error.strerror}")
        return {}
    if comparison.request.kube_proxy_configuration and not comparison.working_proxy:
        host.warn("kubeadm_kube_proxy_configuration has no effect, because the cluster has no kube-proxy")
    return {**state, "due": due}
