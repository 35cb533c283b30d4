# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module control_plane_settings: run one step of a change of the control plane or of kube-proxy."""

from __future__ import annotations

import json
import signal
from collections.abc import Collection

from ..._base.data import Params, Result
from ..._kube.api.scheduler_record import ANNOTATION, NAMESPACE, scheduler_record
from ..._kubeadm.fields import Change, as_diff
from ..._kubeadm.host import control_plane
from ..._kubeadm.host.cluster_state import host_lock
from ..._kubeadm.host.documents import as_yaml
from ..._kubeadm.host.kubectl import kubectl
from ..._linux.files import file_diff
from ..._linux.host import Host
from ..._security.host import api_server
from ..._security.host.security import wait_for_other_servers
from ..._security.plan import CERTIFICATE, CLAIM, KUBE_PROXY, KUBEADM_CONFIG, SETTINGS_STEPS
from ..._verification.host.checks import Effects
from ..files import without_secrets
from ..manifests import changed_spec
from ..request import SECTIONS, Request, cluster_paths
from .restart import restart_kube_proxy, restart_static_pod, update_record
from .state import CLUSTER_KEY, Comparison


def work(host: Host, params: Params) -> Result:
    # The step of an interrupted run may still be at work.
    with host_lock(host):
        result = run_step(host, params)
        # Otherwise the pods of two nodes could be out of service at once.
        if params["step"] in ("kube-apiserver", "server") and result["changed"] and not host.check_mode:
            control_plane.wait_for_node_contact(host, params["node_name"])
        return result


def run_step(host: Host, params: Params) -> Result:
    step, comparison = params["step"], Comparison(host, params["node_name"], Request(**params["requested"]))
    if step in SECTIONS:
        return update_static_pod(comparison, step, params["api_servers"], params["verify_ignore"])
    if step == KUBE_PROXY:
        return update_kube_proxy(comparison, params["verify_ignore"])
    if step in SETTINGS_STEPS:
        steps = {CLAIM: claim, CERTIFICATE: reissue, KUBEADM_CONFIG: store}
        return steps[step](comparison)
    return api_server.run_step(host, params)


def claim(comparison: Comparison) -> Result:
    if comparison.claims and not comparison.host.check_mode:
        update_record(comparison.host, comparison.claims)
    return {"changed": bool(comparison.claims)}


def reissue(comparison: Comparison) -> Result:
    changes = comparison.certificate_changes
    if changes and not comparison.host.check_mode:
        added, removed = ([each.path[-1] for each in changes if each.new is state] for state in (True, None))
        control_plane.reissue_api_certificate(comparison.host, comparison.node_name, added, removed)
    return {"changed": bool(changes), "diff": as_diff(f"apiserver.crt on {comparison.node_name}", changes)}


def update_static_pod(
    comparison: Comparison, name: str, api_servers: list[Params], ignored: Collection[str] = ()
) -> Result:
    host, update = comparison.host, comparison.pod_update(name)
    is_due, files = comparison.needs_restart(name), comparison.outdated_files(name)
    difference = "" if update.changes else comparison.process_difference(name)
    shown = [Change(("process",), difference, "has the settings in its files")] if difference else update.changes
    diff = as_diff(f"{name} on {comparison.node_name}", shown)
    diff += [file_diff(path, *map(without_secrets, (host.read(path), text))) for path, text in files.items()]
    if is_due and not host.check_mode:
        signal.signal(signal.SIGHUP, signal.SIG_IGN)  # A lost connection must not prevent the rollback.
        wait_for_other_servers(host, api_servers)
        effects = Effects(host, name, comparison.node_name, ignored)
        restart_static_pod(host, name, changed_spec(*update) if update.changes else {}, files, effects.verify)
    return {"changed": is_due, "diff": diff}


def store(comparison: Comparison) -> Result:
    """Change kubeadm-config only now, so that a node never joins with settings that have failed."""
    host, changes = comparison.host, comparison.cluster_changes
    if not host.check_mode:
        if changes:
            text = as_yaml(host, json.dumps(comparison.cluster))
            control_plane.edit_config_map(host, "kube-system", "kubeadm-config", CLUSTER_KEY, lambda _old: text)
        if not comparison.is_scheduler_recorded:
            patch = {
                "metadata": {"annotations": {ANNOTATION: scheduler_record(comparison.request.scheduler_config) or None}}
            }
            kubectl(host, "patch", f"namespace/{NAMESPACE}", "--type=merge", f"--patch={json.dumps(patch)}")
        update_record(host, {CLUSTER_KEY: cluster_paths(comparison.request)})
    return {"changed": True, "diff": as_diff("ConfigMap kubeadm-config", changes)}


def update_kube_proxy(comparison: Comparison, ignored: Collection[str] = ()) -> Result:
    if not comparison.host.check_mode:
        signal.signal(signal.SIGHUP, signal.SIG_IGN)
        restart_kube_proxy(comparison, Effects(comparison.host, KUBE_PROXY, comparison.node_name, ignored).verify)
    return {"changed": True, "diff": as_diff("ConfigMap kube-proxy", comparison.proxy_changes)}
