# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run and supervise kubeadm, and reset a host."""

from __future__ import annotations

import json
import os
from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple, Optional

from ..._base.errors import InputError, Problem
from ..._base.host.timeouts import scaled
from ..._base.urls import url
from ..._linux.host import Host
from ..._linux.managed_units import UNIT_DIR
from ..._linux.spared import sparing
from ..config import Config, external_etcd, with_server
from ..diagnosis import STATIC_PODS, Evidence, KubeadmFailure, diagnose, preflight_errors, unrecoverable
from ..paths import ADMIN_CONF, STACKED_ETCD_MANIFEST
from .cluster_state import connection_error, etcd_contains_cluster, is_adopted, new_cni_files
from .kubectl import local_api_server, try_kubectl
from .own_files import own_files
from .proxy_rules import remove_proxy_rules


class KubeadmResult(NamedTuple):
    """The output of kubeadm, and the cause if it failed."""

    output: list[str]
    failure: Optional[KubeadmFailure]


class Kubeadm(NamedTuple):
    """The kubeadm binary of a host, and the API endpoint of its cluster."""

    host: Host
    binary: str
    endpoint: str
    endpoint_port: int

    def run(self, args: Sequence[str], config: Config, ignored_checks: Sequence[str], timeout: float) -> KubeadmResult:
        """Run kubeadm until it exits, can no longer succeed, or exceeds `timeout` seconds."""
        host, start = self.host, self.host.clock.time()
        path = os.path.join(host.tmpdir(), "kubeadm.yaml")
        host.write(path, "\n---\n".join(json.dumps(_scale_timeouts(document)) for document in config), 0o600)
        flags = [f"--ignore-preflight-errors={','.join(ignored_checks)}"] if ignored_checks else []
        failure: Optional[KubeadmFailure] = None

        def should_stop(output: list[str]) -> bool:
            nonlocal failure
            failure = unrecoverable(_kubelet_evidence(host, output, start))
            return failure is not None

        result = host.watch([self.binary, *args, "--config", host.path(path), *flags], should_stop, timeout)
        host.remove(path)
        output = result.stdout.splitlines()
        return KubeadmResult(output, (failure or self._diagnose(output, start)) if result.rc else None)

    def check_init(self, config: Config, *, endpoint_required: bool, resume: bool) -> None:
        """Raise InputError if a new cluster would be unreachable, or would reuse the data of another cluster."""
        problems = []
        if endpoint_required and (error := connection_error(self.endpoint, self.endpoint_port)):
            expected = "a load balancer that accepts connections; set it up, or fix kube_ha_address and kube_ha_name"
            problems.append(Problem("API endpoint", error, expected))
        etcd = external_etcd(config)
        if etcd and not resume:
            problems += _etcd_problems(self.host, etcd)
        if problems:
            raise InputError(problems)

    def leftover_checks(self, config: Config, ignored_checks: Sequence[str]) -> list[str]:
        """Return the preflight checks that fail because of an incomplete init.

        They are safe to ignore: each phase of init reuses what exists, such as the CA, and creates the rest.
        """
        errors = preflight_errors(self.run(["init", "phase", "preflight"], config, ignored_checks, 120).output)
        return [check for check, message in errors if check.startswith(("FileAvailable", "DirAvailable", "Port"))]

    def _diagnose(self, output: Sequence[str], start: float) -> KubeadmFailure:
        evidence = _kubelet_evidence(self.host, output, start)._replace(
            pod_logs={name: static_pod_log(self.host, name) for name in STATIC_PODS},
            endpoint=self.endpoint,
            endpoint_error=connection_error(self.endpoint, self.endpoint_port),
        )
        return diagnose(evidence)


def _scale_timeouts(document: Mapping[str, Any]) -> Mapping[str, Any]:
    timeouts = {name: f"{scaled(float(text[:-1])):.0f}s" for name, text in document.get("timeouts", {}).items()}
    return {**document, "timeouts": timeouts} if timeouts else document


def _etcd_problems(host: Host, etcd: Mapping[str, Any]) -> list[Problem]:
    has_objects = host.poll(lambda: etcd_contains_cluster(host, etcd), lambda found: found is not None, 20, interval=2)
    if has_objects is None:
        found = f"no response from {', '.join(etcd['endpoints'])}, so it may contain a cluster"
        return [Problem("etcd", found, "a healthy etcd; see quorum.kube.status -v")]
    expected = "an empty etcd or a ready API server; restore that cluster, or delete its data if it is obsolete"
    return [Problem("etcd", "contains the objects of an existing cluster", expected)] if has_objects else []


def reset_host(host: Host, binary: str, pod_network: Optional[Mapping[str, Any]], cri_socket: str = "") -> str:
    """Run `kubeadm reset`, then remove kube-proxy's rules and the pod network. Return the error, or "" on success.

    The host's own files stay.
    """
    flags = [f"--cri-socket={cri_socket}"] if cri_socket else []
    if host.exists(STACKED_ETCD_MANIFEST):
        flags += _local_kubeconfig_flags(host)
    else:
        # This phase empties /var/lib/etcd even if it belongs to an external member
        # (kubernetes/kubernetes cmd/kubeadm/app/cmd/phases/reset/removeetcdmember.go).
        flags.append("--skip-phases=remove-etcd-member")
    if host.which(binary):
        with sparing(host, "kubeadm", own_files(host)):
            if error := host.run([binary, "reset", "--force", "--cleanup-tmp-dir", *flags]).error:
                return error[-400:]
    remove_proxy_rules(host)
    # The files of the built-in network are known. Only its age identifies a file of any other one.
    is_built_in = pod_network is not None and host.exists(f"{UNIT_DIR}/{pod_network['service']}.service")
    return remove_pod_network(host, pod_network, [] if is_built_in or is_adopted(host) else new_cni_files(host))


def _local_kubeconfig_flags(host: Host) -> list[str]:
    """Bypass the load balancer if the host's own API server is ready.

    Without an API, kubeadm deletes the data of the etcd member and succeeds, but leaves the member in the cluster.
    That can cost the quorum (cmd/kubeadm/app/cmd/phases/reset/removeetcdmember.go, 1.34).
    """
    if not (local := local_api_server(host)):
        return []
    path = f"{host.tmpdir()}/admin.conf"
    host.write(path, with_server(host.read(ADMIN_CONF), url("https", *local)), 0o600)
    return [] if try_kubectl(host, host.path(path), "get", "--raw=/readyz").rc else [f"--kubeconfig={host.path(path)}"]


def remove_pod_network(host: Host, pod_network: Optional[Mapping[str, Any]], cni_files: Sequence[str] = ()) -> str:
    """Return the error, or "". A new Node gets another pod subnet, and no pod must get an address of the old one."""

    def remove(files: Sequence[str]) -> str:
        return host.run(["rm", "--recursive", "--force", *map(host.path, files)]).error if files else ""

    files = list(cni_files)
    if pod_network:
        # Also first, or the network watch starts the service again, which then restores the old CNI file.
        remove(pod_network["files"])
        host.run(["systemctl", "stop", pod_network["service"]])
        host.run(["ip", "link", "delete", pod_network["bridge"]])
        files += pod_network["files"]
    return remove(files)


def _kubelet_evidence(host: Host, output: Sequence[str], start: float) -> Evidence:
    unit = host.run(["systemctl", "show", "kubelet", "--property=ActiveState,SubState,NRestarts,ExecMainStatus"])
    since = f"--since=@{int(start)}"
    journal = host.run(["journalctl", "-q", "--no-pager", "-o", "cat", "-n", "400", "-u", "kubelet", since])
    return Evidence(
        output=output,
        kubelet_started=any("Starting the kubelet" in line for line in output),
        kubelet_unit=dict(line.partition("=")[::2] for line in unit.stdout.splitlines()),
        journal=journal.stdout.splitlines(),
        pod_logs={},
    )


def static_pod_log(host: Host, name: str) -> list[str]:
    """Return the last lines of the newest log, without the time, stream and tag of the CRI log format."""
    paths = list(filter(host.read, host.glob(f"/var/log/pods/kube-system_{name}-*/{name}/*.log")))
    paths.sort(key=lambda path: os.stat(host.path(path)).st_mtime)
    return [line.split(" ", 3)[-1] for line in host.read(paths[-1]).splitlines()[-20:]] if paths else []
