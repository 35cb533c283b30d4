# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module unmanage: the steps that no role's uninstall has. Each can be repeated after an interruption."""

from __future__ import annotations

import json
from posixpath import dirname
from typing import Any

from ...._base.data import Params, Result
from ...._base.errors import InputError, Problem
from ...._base.host.timeouts import duration
from ...._kubeadm.host.documents import as_json, as_yaml
from ...._kubeadm.host.kubectl import kubectl
from ...._kubeadm.host.rollback import rollback_on_error
from ...._kubeadm.paths import KUBELET_CONFIG, KUBELET_FLAGS, KUBELET_UNIT_DROP_IN
from ...._kubelet.host.kubelet_update import restart
from ...._kubelet.kubelet_flags import MANAGED_FLAGS
from ...._linux import remove_files
from ...._linux.host import Host
from ...._linux.services import Service
from ...._linux.unit_files import long_flags, unit_files
from ...._system_pods.host.addons import NAMESPACE, get
from ..kubelet import merge_patch, with_flags
from ..objects import is_dns_daemon_set, removals
from ..traces import KUBELET_DIRECTORY, REMOVED_FILES, REMOVED_UNITS, UNITS
from .info import describe, read_objects

DNS_REPLICAS = 2  # as after kubeadm init
DNS_SECONDS = 300


def release_kubelet(host: Host, params: Params) -> Result:
    """Restart the kubelet with the same settings in kubeadm's files. The directory marks the step, and goes last."""
    unit = host.read(KUBELET_UNIT_DROP_IN)
    if not (unit or host.exists(KUBELET_DIRECTORY)):
        return {}
    _require_no_other_reader(host)
    previous = {path: host.read(path) for path in (KUBELET_CONFIG, KUBELET_FLAGS)}
    flags = {name: value for name, value in long_flags(unit).items() if name in MANAGED_FLAGS}
    desired = {KUBELET_CONFIG: _merged_config(host), KUBELET_FLAGS: with_flags(previous[KUBELET_FLAGS], flags)}
    if host.check_mode:
        return {"changed": True}

    def apply(files: dict[str, str], unit_text: str) -> None:
        for path, text in files.items():
            if text != host.read(path):
                host.write(path, text, 0o600)
        if unit_text:
            host.write(KUBELET_UNIT_DROP_IN, unit_text)
        else:
            host.remove(KUBELET_UNIT_DROP_IN)
        restart(host, Service(host, "kubelet"), params["node_name"], has_api=True, resets_managers=False)

    with rollback_on_error(lambda: apply(previous, unit)):
        apply(desired, "")
    remove_files.work(host, {"files": [KUBELET_DIRECTORY], "directories": [dirname(KUBELET_UNIT_DROP_IN)]})
    return {"changed": True}


def _require_no_other_reader(host: Host) -> None:
    """Without the directory, a kubelet that still has the flag would fail at its next start."""
    for path, text in unit_files(host, "kubelet").items():
        if path != KUBELET_UNIT_DROP_IN and KUBELET_DIRECTORY in text:
            raise InputError([Problem(path, f"it names {KUBELET_DIRECTORY}", "no such flag; remove it there")])


def _merged_config(host: Host) -> str:
    drop_ins = sorted(host.glob(f"{KUBELET_DIRECTORY}/*.conf") + host.glob(f"{KUBELET_DIRECTORY}/*/*.conf"))
    config = _read_config(host, KUBELET_CONFIG)
    for path in drop_ins:
        config = merge_patch(config, _read_config(host, path))
    return as_yaml(host, json.dumps(config))


def _read_config(host: Host, path: str) -> dict[str, Any]:
    result = as_json(host, host.read(path))
    if result.rc or not result.stdout:
        raise InputError([Problem(path, result.error or "empty", "a KubeletConfiguration")])
    return dict(json.loads(result.stdout))


def release_cluster(host: Host, _params: Params) -> Result:
    """Remove the collection's objects and keys, and give CoreDNS back to kubeadm."""
    objects = read_objects(host)
    result = {"changed": bool(describe(objects))}
    if host.check_mode:
        return result
    for removal in removals(objects):
        target = (NAMESPACE, f"{removal.kind}/{removal.name}")
        if removal.is_deletion:
            kubectl(host, "delete", *target, "--ignore-not-found")
        else:
            metadata = {"labels": dict.fromkeys(removal.labels), "annotations": dict.fromkeys(removal.annotations)}
            kubectl(host, "patch", *target, "--type=merge", f"--patch={json.dumps({'metadata': metadata})}")
    if any(map(is_dns_daemon_set, objects)):
        _restore_dns(host)
    return result


def _restore_dns(host: Host) -> None:
    """The DaemonSet answers until the Deployment does."""
    if not any(deployment["spec"]["replicas"] for deployment in get(host, "deployment/coredns")):
        kubectl(host, "scale", NAMESPACE, "deployment/coredns", f"--replicas={DNS_REPLICAS}")
    try:
        kubectl(host, "rollout", "status", NAMESPACE, "deployment/coredns", timeout=DNS_SECONDS)
    except OSError as error:
        found = f"not ready after {duration(DNS_SECONDS)}, so the DaemonSet keeps running: {error.strerror}"
        expected = "ready pods; see kubectl --namespace=kube-system describe pods --selector=k8s-app=kube-dns"
        raise InputError([Problem("Deployment coredns", found, expected)]) from error
    patch = json.dumps({"spec": {"trafficDistribution": None}})
    kubectl(host, "patch", NAMESPACE, "service/kube-dns", "--type=merge", f"--patch={patch}")
    kubectl(host, "delete", NAMESPACE, "daemonset/coredns", "--cascade=foreground", "--wait=false")
    host.poll(lambda: get(host, "daemonset/coredns"), lambda found: not found, DNS_SECONDS, interval=2)


def release_files(host: Host, _params: Params) -> Result:
    """Stop the remaining services, and remove their files and the records."""
    units = [unit for unit in REMOVED_UNITS if host.exists(f"{UNITS}/{unit}")]
    if units and not host.check_mode:
        host.run(["systemctl", "disable", "--now", *units], check=True)
    files = [f"{UNITS}/{unit}" for unit in units] + [path for pattern in REMOVED_FILES for path in host.glob(pattern)]
    result = remove_files.work(host, {"files": files, "directories": ["/etc/etcd", dirname(KUBELET_DIRECTORY)]})
    if units and not host.check_mode:
        host.run(["systemctl", "daemon-reload"], check=True)
    return {"changed": result["changed"], "diff": result["diff"]}


STEPS = {"cluster": release_cluster, "files": release_files, "kubelet": release_kubelet}


def work(host: Host, params: Params) -> Result:
    return STEPS[params["step"]](host, params)
