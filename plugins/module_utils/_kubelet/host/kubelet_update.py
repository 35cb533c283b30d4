# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module kubelet_update: change the kubelet of a running node, and wait until it is healthy."""

from __future__ import annotations

import json
import os
import shutil
from collections.abc import Mapping
from contextlib import nullcontext
from functools import partial
from typing import NamedTuple

from ..._base.change_classes import Difference
from ..._base.data import Params, Result
from ..._base.errors import InputError, Problem, RefusalError
from ..._kubeadm.allocatable import reservation_problems
from ..._kubeadm.field_classes import KUBELET_RESTART
from ..._kubeadm.fields import Change, as_diff, change_text
from ..._kubeadm.host import control_plane
from ..._kubeadm.host.configuration import document_problems
from ..._kubeadm.host.kubeadm import remove_pod_network
from ..._kubeadm.host.kubectl import get_raw, kubectl, local_api_server
from ..._kubeadm.host.listing import delete_pods
from ..._kubeadm.host.readiness import is_node_ready
from ..._kubeadm.host.rollback import rollback_on_error
from ..._kubeadm.paths import KUBELET_CONFIG, KUBELET_DROP_IN, MANIFESTS
from ..._linux.config_files import write_config_files
from ..._linux.host import Host
from ..._linux.host_facts import memory_bytes
from ..._linux.services import Service, fingerprint_files
from ..._linux.unit_state import required_verbs
from ..._nodes.membership import control_plane_node
from ..._verification.host.checks import Effects
from ..kubelet_flags import registration_spec
from ..kubelet_settings import VARIABLE, KubeletChange
from .kubelet_files import KubeletFiles
from .kubelet_flags import ExtraFlags
from .kubelet_settings import read_change

API_SERVER = "kube-apiserver"
CONTROLLER_MANAGER = "kube-controller-manager"
API_START_SECONDS = 60
SETTLE_SECONDS = 10  # a kubelet rejects some settings only after its first heartbeat
MANAGER_STATES = ("/var/lib/kubelet/cpu_manager_state", "/var/lib/kubelet/memory_manager_state")
IMMEDIATE, ISOLATED, ROLLING = "immediate", "isolated", "rolling"
_UNVERIFIED = "unverified"  # a fingerprint that matches no files, but unlike a missing one is no failed rollout
_NO_CHANGE = KubeletChange({}, {}, {})


class Update(NamedTuple):
    """A change of the kubelet that has passed its validation. `pending` says when it can run."""

    change: KubeletChange
    flags: ExtraFlags
    sources: KubeletFiles
    outdated: list[str]
    pending: str
    deleted: bool


def work(host: Host, params: Params) -> Result:
    kubelet, files, name = Service(host, "kubelet"), params["files"], params["node_name"]
    outdated = [file["path"] for file in params["config"] if host.read(file["path"]) != file["content"]]
    deleted, is_loaded = is_deleted(host, name), fingerprint_files(host, files) == kubelet.loaded_fingerprint()
    sources = KubeletFiles(host, params["configuration"])
    repairs = planned_repairs(host, name, sources, is_loaded and not outdated)
    flags = ExtraFlags(host, name, params["config"])
    flags.check_other_files()
    if is_loaded and not (outdated or deleted or repairs):
        return without_update(host, kubelet, params)
    change = read_change(host, name, params["configuration"]) if KUBELET_DROP_IN in outdated else _NO_CHANGE
    configuration = {**params["configuration"], **change.pod_limit}
    isolated = params["was_unready"] and not has_failed_rollout(host, kubelet) and not is_node_ready(host, name)
    has_api = deleted or check_reservations(host, kubelet, {**params, "configuration": configuration}, isolated)
    flags.check_node(has_api=has_api, is_deleted=deleted)
    pending = ROLLING if has_api else IMMEDIATE
    if isolated:
        pending = ISOLATED
    if host.check_mode:
        return {"changed": True, "pending": pending, **preview(host, name, change, [*flags.changes, *repairs], deleted)}
    # A setting that only moves from config.yaml to the drop-in needs no restart.
    is_same = is_loaded and outdated == [KUBELET_DROP_IN] and not (change.changes or deleted or repairs)
    is_same = is_same and kubelet.show().healthy and not sources.outdated_process()
    return apply(host, params, Update(change, flags, sources, outdated, pending, deleted), restarts=not is_same)


def without_update(host: Host, kubelet: Service, params: Params) -> Result:
    """Return the result for a kubelet that has its settings. It restarts only for a stopped API server."""
    name = params["node_name"]
    if not host.check_mode:
        return {"changed": start_api_server(host, name)}
    if (current := is_current(host, kubelet, params)) and (error := api_server_error(host)):
        title = f"kubelet on {name}, which restarts unless the API server has a process"
        diff = as_diff(title, [Change((API_SERVER,), error, "ready")])
        differences = [[f"{API_SERVER} is not ready", f"{KUBELET_RESTART} unless it has a process"]]
        return {"changed": True, "pending": IMMEDIATE, "drain": False, "diff": diff, "differences": differences}
    return {"current": current}


def has_failed_rollout(host: Host, kubelet: Service) -> bool:
    """Return whether a rollout has ended at this node. The next one must, too, or each would break one more node."""
    return host.exists(KUBELET_DROP_IN) and not kubelet.loaded_fingerprint()


def apply(host: Host, params: Params, update: Update, *, restarts: bool) -> Result:
    """Write the files and restart the kubelet. Raise InputError unless it works, if possible after a rollback."""
    kubelet, files, name = Service(host, "kubelet"), params["files"], params["node_name"]
    change, flags, sources, outdated, pending, deleted = update
    has_api = pending == ROLLING
    previous, previous_config = host.read(KUBELET_DROP_IN), host.read(KUBELET_CONFIG)

    def roll_back() -> None:
        host.write(KUBELET_DROP_IN, previous)
        flags.roll_back()
        if sources.repairs:
            host.write(KUBELET_CONFIG, previous_config, 0o600)
        restart(host, kubelet, name, has_api, change.resets_managers)
        kubelet.save_fingerprint(fingerprint_files(host, files), files)

    has_manifest = f"{MANIFESTS}/{CONTROLLER_MANAGER}.yaml" in outdated
    replaced = control_plane.component_processes(host, CONTROLLER_MANAGER) if has_manifest else set()
    can_roll_back = bool(previous and (change.changes or flags.changes or sources.repairs))
    ignored = [*params["verify_ignore"], *change.expected_effects]
    effects = Effects(host, "kubelet", name, ignored) if can_roll_back and has_api and not deleted else None
    kubelet.save_fingerprint(_UNVERIFIED if pending == ISOLATED else "")
    diff = write_config_files(host, params["config"])["diff"]
    if sources.repairs:
        sources.repair()
    if deleted:
        prepare_registration(host, params, flags.wanted)
    with rollback_on_error(roll_back) if can_roll_back else nullcontext():
        if restarts:
            restart(host, kubelet, name, has_api, change.resets_managers)
        flags.check_process()
        if effects:
            effects.verify()
    require_current_process(host, name, params["configuration"])
    if replaced:
        control_plane.wait_for_component(host, CONTROLLER_MANAGER, replaced)
    kubelet.save_fingerprint(fingerprint_files(host, files), files)
    return {"changed": True, "diff": diff}


def planned_repairs(host: Host, name: str, sources: KubeletFiles, is_loaded: bool) -> list[Change]:
    """Return why the kubelet restarts although the inventory is the same. Raise RefusalError if that cannot help."""
    expected = f"the value of the inventory or of kubeadm; remove it there, or set the field in {VARIABLE}"
    problems = [Problem(f"{path} on {name}", ", ".join(found), expected) for path, found in sources.overrides.items()]
    if sources.repairs:  # The restart would also load the edits that stay.
        problems += document_problems(host, f"{KUBELET_CONFIG} on {name}", sources.repaired_config)
    if problems:
        raise RefusalError(problems)
    if not sources.repairs and is_loaded and (reason := sources.outdated_process()):
        return [Change(("process",), reason, "has the settings in its files")]
    return sources.repairs


def require_current_process(host: Host, name: str, configuration: Params) -> None:
    """Raise InputError unless the new process has the settings in its files."""
    if reason := KubeletFiles(host, configuration).outdated_process():
        expected = "the settings in its files; see systemctl cat kubelet"
        raise InputError([Problem(f"kubelet on {name}", f"after its restart, it still {reason}", expected)])


def preview(host: Host, name: str, change: KubeletChange, others: list[Change], deleted: bool) -> Result:
    """Return `drain`, `diff` and `differences`, and warn about settings whose removal has no effect.

    `others` are the changes outside the drop-in: flags and repairs.
    """
    if fields := ", ".join(change.inherited()):
        host.warn(f"{name} keeps {fields} from the ConfigMap kubelet-config; for another value, set it in {VARIABLE}")
    title = f"kubelet on {name}, which restarts{' after a drain' if change.needs_drain else ''}"
    other = "its Node was deleted" if deleted else "the kubelet does not run with the current files"
    differences = [*change.differences(), *(Difference.of(change_text(found), KUBELET_RESTART) for found in others)]
    differences = differences or [Difference.of(other, KUBELET_RESTART)]
    return {
        "drain": change.needs_drain,
        "diff": as_diff(title, [*change.changes, *others]),
        "differences": [list(difference) for difference in differences],
    }


def api_server_error(host: Host) -> str:
    """Return why the node's API server is not ready, or "". One that rejects anonymous requests counts as ready."""
    local = local_api_server(host)
    return control_plane.api_error(host, *local, "kubernetes") if local else ""


def start_api_server(host: Host, name: str) -> bool:
    """Restart the kubelet if the API server has no process, and return whether it did. status reports other faults.

    The API server exits while its etcd member is down. After repeated exits, the kubelet waits up to 5 minutes before
    the next start, but a new kubelet does not (MaxCrashLoopBackOff in pkg/kubelet/kubelet.go, 1.34).
    """
    if not local_api_server(host) or control_plane.component_processes(host, API_SERVER):
        return False
    host.run(["systemctl", "restart", "kubelet"], check=True)
    if not host.poll(lambda: api_server_error(host), lambda error: not error, API_START_SECONDS, interval=1):
        control_plane.wait_for_node_contact(host, name)
    return True


def is_deleted(host: Host, name: str) -> bool:
    """Return whether the API responds and has no such Node."""
    try:
        kubectl(host, "get", f"--raw=/api/v1/nodes/{name}", "--request-timeout=2s", user="kubelet")
    except OSError as error:
        return f'nodes "{name}" not found' in str(error.strerror)
    return False


def prepare_registration(host: Host, params: Params, flags: Mapping[str, str]) -> None:
    """Remove what belongs to the old pod subnet. Kubernetes deletes the pods of a deleted Node too, but later."""
    name = params["node_name"]
    host.warn(f"the Node {name} was deleted, and registers again without the labels and taints that were set by hand")
    delete_pods(partial(kubectl, host, user="kubelet"), host.warn, name, "--ignore-not-found", "--wait=false")
    if error := remove_pod_network(host, params["pod_network"]):
        raise OSError(error)
    if local_api_server(host):  # A kubelet may not set the label, and pods must not precede the taint.
        node = control_plane_node(name, capacity(host), schedulable=params["schedulable"])
        spec = registration_spec(flags)
        node["spec"] = {**spec, "taints": [*node["spec"]["taints"], *spec["taints"]]}
        kubectl(host, "create", "--filename=-", stdin=json.dumps(node))


def capacity(host: Host) -> dict[str, int]:
    """Return about the capacity that the kubelet reports with its first status."""
    root_dir = "/var/lib/kubelet" if host.exists("/var/lib/kubelet") else "/"  # It can be on another disk.
    return {
        "cpu": os.cpu_count() or 1,
        "memory": memory_bytes(host.read("/proc/meminfo")),
        "ephemeral-storage": shutil.disk_usage(host.path(root_dir)).total,
        "pods": 110,  # the kubelet's default
    }


def is_current(host: Host, kubelet: Service, params: Params) -> bool:
    """Return whether the unit is enabled and running, and its files have their modes. Requires check mode."""
    verbs = required_verbs(kubelet.observe(), "", "", "restart")
    return not verbs and not write_config_files(host, params["config"])["changed"]


def check_reservations(host: Host, kubelet: Service, params: Params, isolated: bool) -> bool:
    """Raise InputError unless the pods fit. Return whether the API responds: it may need a stopped kubelet first."""
    name = params["node_name"]
    try:
        node = get_raw(host, f"/api/v1/nodes/{name}", "kubelet", seconds=20)
        pods = get_raw(host, f"/api/v1/pods?fieldSelector=spec.nodeName={name}", "kubelet", seconds=20)
    except OSError as error:
        if isolated or not kubelet.show().healthy:
            return False
        expected = "its pods from the API, to check that they still fit; to skip that, stop the kubelet first"
        raise InputError([Problem(f"kubelet on {name}", str(error.strerror), expected)]) from error
    memory = memory_bytes(host.read("/proc/meminfo"))
    problems = list(reservation_problems(node, pods["items"], params["configuration"], memory))
    if problems and not params["force"]:
        raise RefusalError(problems)
    for problem in problems:
        host.warn(f"{problem.place}: {problem.found}")
    return True


def restart(host: Host, kubelet: Service, name: str, has_api: bool, resets_managers: bool) -> None:
    """Raise InputError unless the new process keeps running and, with an API, renews its lease."""
    if resets_managers:
        kubelet.systemctl(["stop"])
        for path in MANAGER_STATES:
            host.remove(path)
    kubelet.systemctl(["reset-failed"])
    error = kubelet.systemctl(["daemon-reload", "enable", "restart"])
    pid, restarted = kubelet.show().pid, host.clock.time()

    def require_running() -> None:
        unit = kubelet.show()
        if error or not unit.healthy or unit.pid != pid:
            lines = kubelet.journal(200)
            fatal = [line for line in lines if '"command failed"' in line or '"Failed to start ' in line]
            found = error or f"it has exited: {' '.join(fatal[-1:] or lines[-5:])}"
            expected = "a running kubelet; later nodes are unchanged: check its configuration and repeat the run"
            raise InputError([Problem(f"kubelet on {name}", found, expected)])

    host.clock.sleep(SETTLE_SECONDS)
    require_running()
    if has_api:
        try:
            control_plane.wait_for_heartbeat(host, name, restarted, "a heartbeat")
        finally:
            require_running()
