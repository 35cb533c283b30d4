# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Restart a static pod or kube-proxy with new settings, and restore the previous ones unless it does its job."""

from __future__ import annotations

import json
from collections.abc import Callable, Mapping
from typing import Any

from ..._base.errors import InputError, Problem
from ..._base.host.timeouts import scaled
from ..._kubeadm.host import control_plane
from ..._kubeadm.host.crash_watch import CrashWatch
from ..._kubeadm.host.documents import as_yaml, parse_yaml
from ..._kubeadm.host.kubeadm import static_pod_log
from ..._kubeadm.host.kubectl import WAIT_SECONDS, kubectl
from ..._kubeadm.host.rollback import rollback_on_error
from ..._kubeadm.paths import manifest_path
from ..._linux.host import Host
from ..._system_pods.host.kube_proxy import DAEMON_SET
from ..._system_pods.host.rollout import wait_for_rollout
from ..request import proxy_paths
from .running import process_difference, second_manifest_problems
from .state import PREVIOUS_PROXY_KEY, PROXY_KEY, RECORD, SYSTEM, Comparison, restart_marker

_SETTLE_SECONDS = 10  # Some components report their health before they have used all settings.
_ATTEMPTS = 3


def restart_static_pod(
    host: Host, name: str, spec: Mapping[str, Any], files: Mapping[str, str], verify: Callable[[], None] = lambda: None
) -> None:
    """Replace the files and parts of the pod's `spec`, and call `verify`. Raise InputError after a rollback."""
    if problems := second_manifest_problems(host, name):
        raise InputError(problems)
    path, marker = manifest_path(name), restart_marker(name)
    texts = {**files, path: control_plane.restarted_manifest(host, host.read(path), spec)}
    saved, was_due = {each: host.read(each) for each in texts}, host.exists(marker)
    old, crashes = control_plane.component_processes(host, name), CrashWatch(host, [name])

    def write(contents: Mapping[str, str]) -> None:
        for each, text in contents.items():
            if text:
                host.write(each, text, 0o600)

    def roll_back() -> None:
        failed = control_plane.component_processes(host, name) - old
        write(saved)
        control_plane.wait_for_component(host, name, failed)
        if not was_due:
            host.remove(marker)

    host.write(marker, "", 0o600)
    with rollback_on_error(roll_back):
        write(texts)
        _wait_until_stable(host, name, old, crashes)
        if difference := process_difference(host, name, parse_yaml(host, texts[path])):
            raise InputError([Problem(name, f"its new process {difference}", "the flags of its manifest")])
        verify()
    host.remove(marker)


def _wait_until_stable(host: Host, name: str, old: set[int], crashes: CrashWatch) -> None:
    def error() -> str:
        if problems := crashes.problems():
            raise InputError(problems)
        found = control_plane.component_error(host, name, old)
        return found and " ".join([f"{found}; its log ends with:", *static_pod_log(host, name)[-3:]])

    for _attempt in range(_ATTEMPTS):
        control_plane.wait_for(host, name, "a healthy new process", error)
        started = control_plane.component_processes(host, name)
        host.clock.sleep(scaled(_SETTLE_SECONDS))
        if started == control_plane.component_processes(host, name):
            return
    found = f"it keeps crashing: {' '.join(static_pod_log(host, name)[-3:])}"
    raise InputError([Problem(name, found, "a running process")])


def update_record(host: Host, data: Mapping[str, Any]) -> None:
    """Store sets of fields or texts in the record. None removes a key."""
    if not kubectl(host, "get", SYSTEM, f"configmap/{RECORD}", "--ignore-not-found", "--output=name"):
        kubectl(host, "create", SYSTEM, "configmap", RECORD)
    texts = {key: json.dumps(sorted(value)) if isinstance(value, set) else value for key, value in data.items()}
    kubectl(host, "patch", SYSTEM, f"configmap/{RECORD}", "--type=merge", f"--patch={json.dumps({'data': texts})}")


def restart_kube_proxy(comparison: Comparison, verify: Callable[[], None] = lambda: None) -> None:
    """Try the configuration on this node before the DaemonSet rolls it out. Raise InputError after a rollback.

    kube-proxy has no readiness probe, so a rollout alone would continue with pods that exit at once.
    Services keep working meanwhile, because its rules stay in the kernel.
    """
    host, working = comparison.host, comparison.working_proxy

    def try_out(text: str) -> None:
        control_plane.edit_config_map(host, "kube-system", "kube-proxy", "config.conf", lambda _old: text)
        _replace_proxy_pod(host, comparison.node_name)

    def roll_back() -> None:
        try_out(working)
        update_record(host, {PREVIOUS_PROXY_KEY: None})

    desired = as_yaml(host, json.dumps(comparison.proxy))
    update_record(host, {PREVIOUS_PROXY_KEY: working})
    with rollback_on_error(roll_back):
        try_out(desired)
        verify()
    kubectl(host, "rollout", "restart", *DAEMON_SET)
    update_record(host, {PREVIOUS_PROXY_KEY: None, PROXY_KEY: proxy_paths(comparison.request)})
    wait_for_rollout(host, "kube-proxy", WAIT_SECONDS)


def _replace_proxy_pod(host: Host, node_name: str) -> None:
    pods = ("pods", SYSTEM, "--selector=k8s-app=kube-proxy", f"--field-selector=spec.nodeName={node_name}")
    place = f"kube-proxy on {node_name}"

    def error() -> str:
        items = json.loads(kubectl(host, "get", *pods, "--output=json"))["items"]
        states = [state for pod in items for state in pod["status"].get("containerStatuses", ())]
        if any(state["restartCount"] or "terminated" in state["state"] for state in states):
            found = f"it has exited: {' '.join(static_pod_log(host, 'kube-proxy')[-3:])}"
            raise InputError([Problem(place, found, "a running process")])
        return "" if any(state["ready"] for state in states) else "no ready pod"

    kubectl(host, "delete", *pods)
    control_plane.wait_for(host, place, "a new pod", error)
    host.clock.sleep(scaled(_SETTLE_SECONDS))
    control_plane.wait_for(host, place, "a new pod", error)
