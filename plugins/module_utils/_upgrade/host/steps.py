# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps of an upgrade on one node.

They run the phases of `kubeadm upgrade` separately (cmd/kubeadm/app/cmd/upgrade, 1.33 to 1.37). kubeadm mistakes a
crashing component for a running one, and would store the new version in the cluster before that is known.

Before 1.32, `kubeadm upgrade apply` has no phases (kubernetes/kubernetes#126032). There, the steps get the same
results from the phases of `kubeadm init` and `kubeadm upgrade node`.
"""

from __future__ import annotations

import json
import shutil
from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from ..._base.errors import InputError, Problem
from ..._base.host.timeouts import duration
from ..._drain.drain import is_ready
from ..._etcd.host.client import EtcdClient
from ..._etcd.host.restart import check_restart, transfer_leadership
from ..._etcd.members import health_error
from ..._etcd.urls import client_url
from ..._kubeadm.host.cluster_state import connection_error
from ..._kubeadm.host.components import components
from ..._kubeadm.host.configuration import config_flag, generate_manifests, node_configuration
from ..._kubeadm.host.control_plane import (
    api_error,
    cluster_configuration,
    component_error,
    component_processes,
    require_before_step,
    send_signal,
    terminate_component,
    wait_for,
    wait_for_node_contact,
)
from ..._kubeadm.host.crash_watch import CrashWatch
from ..._kubeadm.host.kubeadm import static_pod_log
from ..._kubeadm.host.kubectl import WAIT_SECONDS, get_raw, kubectl, local_api_server
from ..._kubeadm.paths import PKI, STAGING, manifest_path
from ..._kubeadm.static_pods import API_SERVER, COMPONENTS, image_tag, manifest_tag
from ..._kubeadm.versions import is_before, parse_version
from ..._linux.host import Host
from ..._linux.services import Service
from .release import Release
from .rollback import is_saved, keep, roll_back, rollback_on_error

_ETCD = manifest_path("etcd")
_ETCD_TLS = tuple(f"{PKI}/etcd/{name}" for name in ("ca.crt", "healthcheck-client.crt", "healthcheck-client.key"))
# Until haproxy has marked an API server down, it would send requests to its successor, which listens before it serves.
_LOAD_BALANCER_SECONDS = 2
_KUBELET_FILES = ("/var/lib/kubelet/config.yaml", "/var/lib/kubelet/kubeadm-flags.env")
_KUBEADM_SECONDS = 1200  # kubeadm waits up to five minutes for each component
_SYSTEM = "--namespace=kube-system"
_FIRST_WITH_PHASES = (1, 32)
_ALL_READY = "a ready API server on every control plane node"


class NodeUpgrade(NamedTuple):
    """Each step returns whether it changed something, and raises RolledBackError, InputError or OSError."""

    host: Host
    release: Release
    node_name: str
    control_plane_addresses: Mapping[str, str]
    ignored_checks: Sequence[str]

    def recover(self) -> bool:
        """Roll back a step whose process was killed."""
        host = self.host
        # Once all members have started with a new minor version, the old one cannot read the data.
        if is_saved(host, _ETCD) and host.poll(lambda: not self._etcd_error(), bool, WAIT_SECONDS, interval=1):
            keep(host, _ETCD)
        return bool(roll_back(host))

    def preflight(self) -> bool:
        """Run the checks of kubeadm, such as the migration of the Corefile."""
        if self._has_phases:
            argv = self._argv("apply", "phase", "preflight")
        else:
            argv = [self.release.kubeadm, "upgrade", "plan", f"v{self.release.version}"]
            argv += [f"--ignore-preflight-errors={name}" for name in self.ignored_checks]
        try:
            self._run(argv)
        except InputError:  # Before 1.36, its test pod has only 15 s.
            self._run(argv)
        return False

    def etcd(self, tag: str = "") -> bool:
        """Upgrade a stacked member to `tag` or to kubeadm's choice, if that is newer."""
        host, local = self.host, local_api_server(self.host)
        if not (local and host.exists(_ETCD)):
            return False
        config = self.release.configuration(cluster_configuration(host), tag)
        old, new = map(parse_version, (manifest_tag(host.read(_ETCD)), image_tag(self.release.images(config)["etcd"])))
        if not (old and new and old < new):
            return False
        self._require_api_servers()
        client = EtcdClient(
            {address: address for address in self.control_plane_addresses.values()}, local[0], _ETCD_TLS
        )
        cluster = client.read_cluster()
        transfer_leadership(host, client, cluster, check_restart(cluster, client.peer_url, len(client.addresses)))
        flag, api_path = (
            config_flag(host, [node_configuration(host, self.node_name), config]),
            manifest_path(API_SERVER),
        )
        api_manifest = host.read(api_path)
        with rollback_on_error(host, [_ETCD, api_path]):
            # The API server has no other member, so its clients would wait instead of going to another node.
            host.remove(api_path)
            wait_for(host, API_SERVER, "a closed port", lambda: "" if connection_error(*local) else "it still listens")
            host.run([self.release.kubeadm, "init", "phase", "etcd", "local", flag], check=True)
            wait_for(host, "etcd", f"a healthy member with {new}", lambda: self._etcd_error(str(new)))
            keep(host, _ETCD)
            host.write(api_path, api_manifest, 0o600)
            wait_for(host, API_SERVER, _ALL_READY, self._api_errors)
        self._wait_for_node()
        return True

    def control_plane(self) -> bool:
        """Upgrade the static pods."""
        host = self.host
        self.etcd()
        self._require_api_servers()
        crashes = CrashWatch(host)
        with rollback_on_error(host, list(map(manifest_path, COMPONENTS))):
            if self._has_phases:
                argv = self._argv("apply", "phase", "control-plane")
                result = host.watch(argv, lambda _output: bool(crashes.problems()), _KUBEADM_SECONDS)
                if result.rc:
                    raise InputError(crashes.problems() or [_kubeadm_problem(result.stdout)])
            else:
                config = self.release.configuration(cluster_configuration(host))
                for name, manifest in generate_manifests(host, self.node_name, config, self.release.kubeadm).items():
                    self._replace_static_pod(name, manifest, crashes)
            self._wait_for_components(crashes)
        self._wait_for_node()
        return True

    def kubelet(self) -> bool:
        """Change the configuration and the binary of the kubelet together, then install kubeadm and kubectl."""
        host, is_control_plane = self.host, local_api_server(self.host) is not None
        if is_control_plane:
            self._require_api_servers()
        with rollback_on_error(host, [*_KUBELET_FILES, f"{self.release.bin_dir}/kubelet"]):
            if not self._has_phases:
                if is_control_plane:
                    self._init_phase("upload-config", "kubeadm")
                self._run([self.release.kubeadm, "upgrade", "node", "phase", "kubelet-config"])
            elif is_control_plane:
                self._kubeadm("apply", "--skip-phases=preflight,control-plane,addon")
            else:
                self._kubeadm("node")
            self.release.install("kubelet")
            if is_control_plane:
                self._stop_static_pods()
            self._restart_kubelet()
            self._wait_for_components(CrashWatch(host))
        self.release.install_rest()
        return True

    def addons(self) -> bool:
        """Upgrade kube-proxy and the template of CoreDNS, if the cluster has them."""
        images, changed = self.release.images(self.release.configuration(cluster_configuration(self.host))), False
        for kind, name in (("deployment", "coredns"), ("daemonset", "kube-proxy")):
            addon = self._get(kind, name)
            if addon and name in images and addon["spec"]["template"]["spec"]["containers"][0]["image"] != images[name]:
                self._upgrade_addon(name, images[name])
                changed = True
        self._wait_for_rollout("kube-proxy")
        return changed

    def dns(self) -> bool:
        """Wait for the new CoreDNS pods. With `dns.disabled`, kubeadm has upgraded none."""
        if (cluster_configuration(self.host).get("dns") or {}).get("disabled"):
            return False
        self._wait_for_rollout("coredns")
        # Only an unmanaged one has replicas. Its old pods stay until the new ones are ready.
        if self._get("deployment/coredns").get("spec", {}).get("replicas"):
            kubectl(self.host, "rollout", "status", _SYSTEM, "deployment/coredns", timeout=_KUBEADM_SECONDS / 4)
        return False

    def clean(self) -> bool:
        """Remove the staged files, and let the kubelet delete the images of earlier versions."""
        self.release.stop_keeping_older_images()
        existed = self.host.exists(STAGING)
        shutil.rmtree(self.host.path(STAGING), ignore_errors=True)
        return existed

    @property
    def _has_phases(self) -> bool:
        return not is_before(self.release.version, _FIRST_WITH_PHASES)

    def _replace_static_pod(self, name: str, manifest: str, crashes: CrashWatch) -> None:
        """Write the manifest of a component, and wait until a healthy process has replaced the old one."""
        host, path = self.host, manifest_path(name)
        if manifest_tag(manifest) != f"v{self.release.version}":
            raise InputError([Problem("kubeadm", f"it has generated no manifest for {name}", self.release.version)])
        if manifest_tag(host.read(path)) == manifest_tag(manifest):
            return
        old = component_processes(host, name)
        host.write(path, manifest, 0o600)

        def error() -> str:
            if problems := crashes.problems():
                raise InputError(problems)
            return component_error(host, name, old)

        wait_for(host, name, "a healthy new process", error)

    def _upgrade_addon(self, name: str, image: str) -> None:
        if self._has_phases:
            self._kubeadm("apply", "phase", "addon", name)
        elif name == "coredns":
            self._init_phase("addon", name)
        else:  # That phase would reset the configuration of kube-proxy. Its manifest is the same from 1.29 to 1.31.
            kubectl(self.host, "set", "image", _SYSTEM, f"daemonset/{name}", f"{name}={image}")

    def _init_phase(self, *names: str) -> None:
        config = self.release.configuration(cluster_configuration(self.host))
        flag = config_flag(self.host, [node_configuration(self.host, self.node_name), config])
        self._run([self.release.kubeadm, "init", "phase", *names, flag])

    def _argv(self, *args: str) -> list[str]:
        """Pass only an UpgradeConfiguration, so that kubeadm takes all settings from the cluster."""
        common = {"certificateRenewal": False, "etcdUpgrade": False, "ignorePreflightErrors": list(self.ignored_checks)}
        # Without allowExperimentalUpgrades, kubeadm rejects a prerelease, although the inventory names it.
        apply = {**common, "kubernetesVersion": f"v{self.release.version}", "allowExperimentalUpgrades": True}
        flag = config_flag(self.host, [{"kind": "UpgradeConfiguration", "apply": apply, "node": common}])
        return [self.release.kubeadm, "upgrade", *args, flag]

    def _kubeadm(self, *args: str) -> None:
        self._run(self._argv(*args))

    def _run(self, argv: Sequence[str]) -> None:
        if error := self.host.run(argv, stdin="y\n", timeout=_KUBEADM_SECONDS).error:
            raise InputError([_kubeadm_problem(error)])

    def _get(self, *names: str) -> Any:
        return json.loads(kubectl(self.host, "get", _SYSTEM, *names, "--ignore-not-found", "--output=json") or "{}")

    def _etcd_error(self, version: str = "") -> str:
        status, error = EtcdClient({}, "", _ETCD_TLS).status(client_url("localhost"))
        if status and version not in ("", status.version):
            return f"it still runs {status.version}"
        error = health_error(status, error)
        return error and " ".join([error, *static_pod_log(self.host, "etcd")[-1:]])

    def _require_api_servers(self) -> None:
        """Never take a second control plane node out of service."""
        require_before_step(self.host, API_SERVER, _ALL_READY, self._api_errors)

    def _api_errors(self) -> str:
        port = (local_api_server(self.host) or ("", 6443))[1]
        found = {name: api_error(self.host, ip, port, ip) for name, ip in self.control_plane_addresses.items()}
        return "; ".join(f"{name}: {error}" for name, error in found.items() if error)

    def _wait_for_node(self) -> None:
        """Wait until the node has recovered from the restart of its API server. It has not been drained.

        Otherwise the pods of two nodes could be out of their Services at once.
        """

        def error() -> str:
            try:
                node = get_raw(self.host, f"/api/v1/nodes/{self.node_name}", seconds=5)
            except OSError as cause:
                return str(cause.strerror)
            return "" if is_ready(node) else "it is not Ready; see journalctl -u kubelet"

        wait_for_node_contact(self.host, self.node_name)
        wait_for(self.host, self.node_name, "a Ready node", error)

    def _wait_for_components(self, crashes: CrashWatch) -> None:
        def errors() -> str:
            if problems := crashes.problems():
                raise InputError(problems)
            return "; ".join(f"{entry.name}: {entry.error}" for entry in components(self.host) if entry.error)

        wait_for(self.host, "control plane", "healthy components", errors)

    def _stop_static_pods(self) -> None:
        """Stop the control plane of this node gracefully. The kubelet starts it again.

        A new kubelet can compute other UIDs for static pods. It would kill the old ones with a grace period of 1 s,
        some time after the node is Ready (pkg/kubelet/kubelet_pods.go, HandlePodCleanups, 1.33 to 1.37).
        """
        host = self.host
        host.run(["systemctl", "stop", "kubelet"], check=True)
        stopping = _terminate(host, COMPONENTS)
        host.clock.sleep(_LOAD_BALANCER_SECONDS)
        # After it closes its port, an API server can wait a minute for open watches. Their clients use another one.
        for pid in stopping:
            if host.read(f"/proc/{pid}/comm").strip() == API_SERVER:
                send_signal(host, pid, "KILL")
        # Stop etcd last: the API server needs it to remove its address from the `kubernetes` Service.
        if host.exists(_ETCD):
            _terminate(host, ["etcd"])

    def _restart_kubelet(self) -> None:
        service, version = Service(self.host, "kubelet"), self.release.version
        failure = service.systemctl(["reset-failed", "restart"])
        pid, path = service.show().pid, f"/api/v1/nodes/{self.node_name}"

        def error() -> str:
            unit = service.show()
            if failure or not unit.healthy or unit.pid != pid:
                found = failure or f"it has exited: {' '.join(service.journal(5))}"
                raise InputError([Problem(f"kubelet {version}", found, "a running process")])
            try:
                node = get_raw(self.host, path, "kubelet", seconds=5)
            except OSError as cause:
                return str(cause.strerror)
            is_new = node["status"]["nodeInfo"]["kubeletVersion"] == f"v{version}"
            return "" if is_new and is_ready(node) else "it has not reported Ready; see journalctl -u kubelet"

        wait_for(self.host, f"kubelet {version}", "a Ready node", error)

    def _wait_for_rollout(self, name: str) -> None:
        """Wait as long as the DaemonSet makes progress, and undo a rollout that is stuck."""
        host, target = self.host, f"daemonset/{name}"
        if not self._get(target):
            return
        updated = None
        while True:
            try:
                kubectl(host, "rollout", "status", _SYSTEM, target)
            except OSError:
                status = self._get(target)["status"]
            else:
                return
            if not all(map(is_ready, self._get("nodes")["items"])):
                host.warn(f"the rollout of {name} continues when all nodes are Ready")
                return
            if updated == (updated := status.get("updatedNumberScheduled", 0)):
                break
        found = f"its pods are not ready after {duration(WAIT_SECONDS)}"
        if updated < status["desiredNumberScheduled"] or not status.get("numberAvailable"):
            kubectl(host, "rollout", "undo", _SYSTEM, target)
            found += ", so it was rolled back"
        raise InputError([Problem(name, found, f"ready pods; see kubectl events {_SYSTEM}, and repeat the run")])


def _terminate(host: Host, names: Sequence[str]) -> set[int]:
    """Send SIGTERM to these components, wait until they close their ports, and return the IDs of their processes."""
    processes = {pid for name in names for pid in terminate_component(host, name)}

    def error() -> str:
        return ", ".join(f"{name} still listens" for name in names if component_processes(host, name))

    wait_for(host, "control plane", "closed ports", error)
    return processes


def _kubeadm_problem(output: str) -> Problem:
    return Problem("kubeadm upgrade", "\n".join(output.splitlines()[-8:]), "success")
