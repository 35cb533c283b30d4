# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The pods of a node as its kernel sees them. containerd and the API do not know a pod that they have lost."""

from __future__ import annotations

import json
import os
import re
import secrets
from collections.abc import Iterator, Sequence
from contextlib import closing
from typing import NamedTuple, Optional

from ..._base.host.timeouts import scaled
from ..._linux.host import Host
from ..._linux.processes import find_host_processes
from ..._net.families import family_of
from ..node_defaults import MAX_PODS
from ..paths import MANIFESTS
from .cluster_state import is_adopted
from .components import kubelet_setting
from .kubectl import kubectl

TEST_POD = "quorum-kube-runtime-test"
_STOP_SECONDS = 15
# Only administrators can change these, and each node has them.
_SYSTEM_PODS = ("kube-system/coredns-", "kube-system/kube-proxy-")
# With the cgroup driver systemd, the UID has underscores (pkg/kubelet/cm/cgroup_manager_linux.go, 1.34).
_POD_CGROUP = re.compile(r"kubepods.*?[/-]pod([0-9a-f_-]{32,36})[/.]")
_CONTAINER_ID = re.compile(r"kubepods.*?([0-9a-f]{64})")
_TOKEN_FILES = tuple(f"{run}/secrets/kubernetes.io/serviceaccount/token" for run in ("/var/run", "/run"))
_REVIEWS = "/apis/authentication.k8s.io/v1/tokenreviews"
_PROXY_METRICS = re.compile(r'^metricsBindAddress: "?\[?([\da-f.:]+?)\]?:(\d+)', re.MULTILINE)
_PROXY_SUBNETS = re.compile(r'^clusterCIDR: "?([\da-f.:/,]+)', re.MULTILINE)
_PROXY_HAS_SYNCED = re.compile(r"^kubeproxy_sync_proxy_rules_last_timestamp_seconds(\S*) [1-9]", re.MULTILINE)


class RunningPod(NamedTuple):
    """A sandbox. `name` is NAMESPACE/NAME, and `pids` has its own process and the first one of each container."""

    uid: str
    name: str
    pids: Sequence[int]

    @property
    def is_system_pod(self) -> bool:
        """Whether it belongs to CoreDNS or kube-proxy."""
        return self.name.startswith(_SYSTEM_PODS)


class _Shim(NamedTuple):
    """A shim of containerd, with its part of a pod. It runs in the bundle of its first container."""

    bundle: str
    sandbox: str
    pod: RunningPod


def running_pods(host: Host) -> list[RunningPod]:
    """Return one entry for each sandbox. On a busy host, containerd can give a container a shim of its own."""
    pods: dict[str, RunningPod] = {}
    for shim in _shims(host):
        earlier = pods[shim.sandbox].pids if shim.sandbox in pods else ()
        pods[shim.sandbox] = shim.pod._replace(pids=sorted([*earlier, *shim.pod.pids]))
    return list(pods.values())


def duplicate_pods(host: Host) -> list[str]:
    """Return the pods that have two sandboxes, or two containers with one name. Both can write to one volume."""
    by_pod: dict[str, list[_Shim]] = {}
    for shim in _shims(host):
        by_pod.setdefault(shim.pod.uid, []).append(shim)
    duplicates = []
    for shims in by_pod.values():
        names = [name for shim in shims for name in _container_names(host, shim)]
        if len({shim.sandbox for shim in shims}) > 1 or len(set(names)) < len(names):
            duplicates.append(shims[0].pod.name)
    return sorted(duplicates)


def _shims(host: Host) -> Iterator[_Shim]:
    names = {}
    for path in host.glob("/var/log/pods/*_*_*"):
        namespace, name, uid = os.path.basename(path).split("_", 2)
        names[uid] = f"{namespace}/{name}"
    for shim in find_host_processes(host, "containerd-shim"):
        children = " ".join(map(host.read, host.glob(f"/proc/{shim.pid}/task/*/children")))
        pids = sorted(map(int, children.split()))
        if cgroup := _POD_CGROUP.search("".join(host.read(f"/proc/{pid}/cgroup") for pid in pids)):
            uid, bundle = cgroup[1].replace("_", "-"), f"/proc/{shim.pid}/cwd"
            # Without its bundle, containerd has lost the shim, so it belongs to no other sandbox.
            sandbox = _annotation(host, bundle, "sandbox-id") or bundle
            yield _Shim(bundle, sandbox, RunningPod(uid, names.get(uid, uid), pids))


def _container_names(host: Host, shim: _Shim) -> Iterator[str]:
    """Yield one name for each container of a shim. With kubectl exec, several of its children are in one container."""
    cgroups = "".join(host.read(f"/proc/{pid}/cgroup") for pid in shim.pod.pids)
    for container in set(_CONTAINER_ID.findall(cgroups)):
        if name := _annotation(host, f"{shim.bundle}/../{container}", "container-name"):
            yield name


def _annotation(host: Host, bundle: str, key: str) -> str:
    """Return what containerd has noted in a bundle (internal/cri/annotations, 2.1), or ""."""
    try:
        return str(json.loads(host.read(f"{bundle}/config.json"))["annotations"][f"io.kubernetes.cri.{key}"])
    except (ValueError, LookupError):
        return ""


def token_error(host: Host) -> str:
    """Return why the API rejects the tokens of all system pods of this node, or "". Raise OSError without an answer.

    One alone proves nothing, because the token of a deleted pod ends before its process does.
    """
    error = ""
    for pod in running_pods(host):
        paths = [f"/proc/{pid}/root{path}" for pid in pod.pids for path in _TOKEN_FILES if pod.is_system_pod]
        if token := next(filter(None, map(host.read, paths)), ""):
            error = token_rejection(host, token, "kubelet")
            if not error:
                break
    return error


def token_rejection(host: Host, token: str, user: str) -> str:
    """Return the error with which the API rejects the token of a pod, or "". Raise OSError without an answer."""
    create = ("create", f"--raw={_REVIEWS}", "--filename=-", "--request-timeout=10s")
    status = json.loads(kubectl(host, *create, user=user, stdin=json.dumps({"spec": {"token": token}})))["status"]
    if status.get("authenticated"):
        return ""
    return ": ".join(filter(None, ("the API rejects the tokens of the running pods", status.get("error"))))


def system_processes(host: Host, program: str) -> list[int]:
    """Return the IDs of kube-proxy or CoreDNS in kube-system. A tenant can give its own process such a name."""
    pods = (pod for pod in running_pods(host) if pod.name.startswith(f"kube-system/{program}-"))
    return [pid for pod in pods for pid in pod.pids if host.read(f"/proc/{pid}/comm").strip() == program]


def proxy_config(host: Host) -> str:
    """Return the configuration file of the running kube-proxy, or ""."""
    pids = [pid for pod in running_pods(host) if pod.name.startswith("kube-system/kube-proxy-") for pid in pod.pids]
    return "".join(host.read(f"/proc/{pid}/root/var/lib/kube-proxy/config.conf") for pid in pids)


def proxy_error(host: Host) -> str:
    """Return which rules a running kube-proxy has not written since its start, as when it cannot use the API, or "".

    Its pod is ready then, and the rules of its predecessor keep the older Services working. It also stays ready if it
    cannot use one IP family of the pods. Its metrics name the family since 1.33.
    """
    config = proxy_config(host)
    if not config:
        return ""
    targets = [("127.0.0.1", 10249), ("::1", 10249)]
    if chosen := _PROXY_METRICS.search(config):
        targets.insert(0, (chosen[1], int(chosen[2])))
    metrics = next(filter(None, (_metrics(*target) for target in targets)), b"")
    if not metrics:  # It serves them only once it has read its Node.
        return f"kube-proxy does not respond on its metrics port {targets[0][1]}"
    labels = _PROXY_HAS_SYNCED.findall(metrics.decode(errors="replace"))
    if not labels:
        return "kube-proxy has written no rules since its start"
    written = re.findall(r'ip_family="(\w+)"', "".join(labels))
    subnets = _PROXY_SUBNETS.search(config)
    if not (written and subnets):
        return ""
    for family in map(family_of, subnets[1].split(",")):
        if family not in written:
            return f"kube-proxy has written no {family} rules since its start"
    return ""


def _metrics(address: str, port: int) -> bytes:
    # This loads the email package, which the other users of this file should not pay for.
    from http.client import HTTPConnection, HTTPException

    try:
        with closing(HTTPConnection(address, port, timeout=scaled(5))) as connection:
            connection.request("GET", "/metrics")
            return connection.getresponse().read()
    except (OSError, HTTPException):
        return b""


def sandbox_image(config: str) -> str:
    """Return the image of the sandboxes in a configuration of containerd 1 or 2, or ""."""
    match = re.search(r"""^\s*sandbox(?:_image)? *= *["']([^"']+)["']""", config, re.MULTILINE)
    return match[1] if match else ""


def starts_pod(host: Host, seconds: float, *, host_network: bool = False) -> bool:
    """Return whether a new static pod runs in time. If the node cannot take the pod, warn and return True."""
    return try_pod(host, seconds, host_network=host_network) is not None


def try_pod(host: Host, seconds: float, *, host_network: bool = False) -> Optional[str]:
    """Run a static pod, and return its resolv.conf, or None unless it starts in time.

    It has the image of the sandboxes, which every node has, and the DNS policy of CoreDNS. If the node cannot take the
    pod, warn and return "".
    """
    before = running_pods(host)
    image = sandbox_image(host.read("/etc/containerd/config.toml"))
    if not image and is_adopted(host):  # An unmanaged file can leave it to containerd.
        image = sandbox_image(host.run(["containerd", "config", "dump"]).stdout)
    # A full node would evict another pod for a static one (pkg/kubelet/preemption, 1.34).
    if not image or len(before) >= int(kubelet_setting(host, "maxPods") or MAX_PODS):
        reason = "it runs maxPods pods" if image else "/etc/containerd/config.toml names no sandbox image"
        host.warn(f"nothing has checked that this node starts a new pod, because {reason}")
        return ""
    name = f"test-{secrets.token_hex(4)}"  # This gives the pod a new UID.
    spec = {
        "containers": [{"name": name, "image": image, "imagePullPolicy": "IfNotPresent"}],
        "dnsPolicy": "Default",
        "hostNetwork": host_network,
        "terminationGracePeriodSeconds": 1,
    }
    pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": TEST_POD, "namespace": "kube-system"}, "spec": spec}
    old_uids = {pod.uid for pod in before}

    def processes() -> list[int]:
        new = (pod for pod in running_pods(host) if pod.uid not in old_uids)
        return [pid for pod in new if pod.name.startswith(f"kube-system/{TEST_POD}-") for pid in pod.pids]

    host.write(f"{MANIFESTS}/{TEST_POD}.yaml", json.dumps(pod), 0o600)
    try:
        pids = host.poll(processes, lambda found: len(found) > 1, seconds, interval=0.5)
        # runc is a child of the shim, too, and has the files of the host.
        inside = [pid for pid in pids if _POD_CGROUP.search(host.read(f"/proc/{pid}/cgroup"))]
        paths = filter(host.exists, (f"/proc/{pid}/root/etc/resolv.conf" for pid in inside))
        return "".join(f"{host.read(path)}\n" for path in paths) if len(pids) > 1 else None
    finally:
        host.remove(f"{MANIFESTS}/{TEST_POD}.yaml")
        host.poll(processes, lambda found: not found, _STOP_SECONDS, interval=0.5)
