# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module kubeadm_endpoint: run one step of an API endpoint change."""

from __future__ import annotations

from ..._base.data import Params, Result
from ..._kubeadm.host.cluster_state import host_lock
from ..._linux.host import Host
from ..endpoint import Endpoint, differences
from . import steps as endpoint_change
from .usage import is_managed, read_usage


def verify(host: Host, endpoint: Endpoint) -> Result:
    """Fail unless the host is unmanaged or uses the endpoint."""
    managed = is_managed(host)
    if managed and (found := differences(read_usage(host), endpoint)):
        msg = (
            f"The API endpoint of the running cluster changes: {'; '.join(found)}. A partial run would disconnect"
            " nodes. Run quorum.kube.site without --limit and tags, or restore the previous kube_ha_* settings."
        )
        return {"failed": True, "managed": True, "msg": msg}
    return {"managed": managed}


def work(host: Host, params: Params) -> Result:
    step, endpoint = params["step"], Endpoint(**params["endpoint"])
    if step == "verify":
        return verify(host, endpoint)
    if step == "check":
        endpoint_change.check_nodes(host, params["nodes"])
        return {}
    if step == "probe":
        endpoint_change.probe(host, endpoint)
        return {}
    return {"changed": True} if host.check_mode else change(host, step, endpoint, params)


def change(host: Host, step: str, endpoint: Endpoint, params: Params) -> Result:
    """Run a step that changes the host or the cluster."""
    with host_lock(host):  # the step of an interrupted run may still be running
        if step == "certificate":
            return {"changed": endpoint_change.extend_certificate(host, endpoint, params["node_name"])}
        if step == "node":
            return {"changed": endpoint_change.move_node(host, endpoint, params["node_name"])}
        if step == "cluster":
            endpoint_change.move_cluster(host, endpoint, params["nodes"])
        else:
            endpoint_change.finish(host, endpoint)
    return {"changed": True}
