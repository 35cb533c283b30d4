# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The control plane node m1 of a cluster of three, with a kubelet that runs its static pods, and an etcd cluster."""

from __future__ import annotations

import json
from dataclasses import dataclass, field
from datetime import datetime, timezone
from pathlib import Path
from typing import Any

import yaml
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import (
    ADMIN_CONF,
    KUBELET_CLIENT,
    KUBELET_CONF,
    PKI,
    manifest_path,
)
from ansible_collections.quorum.kube.tests.unit.plugins.certificates import certificate
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_host import USUAL, Call, Fail, SimulatedHost

SERVERS = [{"name": f"m{number}", "address": f"10.0.0.{number}"} for number in (1, 2, 3)]
PORTS = {"etcd": 2379, "kube-apiserver": 6443, "kube-controller-manager": 10257, "kube-scheduler": 10259}
FLAGS = {
    "etcd": [],
    "kube-apiserver": [
        "--advertise-address=10.0.0.1",
        "--etcd-cafile=/pki/etcd-ca.crt",
        "--etcd-certfile=/pki/etcd.crt",
        "--etcd-keyfile=/pki/etcd.key",
        "--etcd-servers=https://10.0.0.1:2379,https://10.0.0.2:2379",
    ],
    "kube-controller-manager": ["--bind-address=127.0.0.1"],
    "kube-scheduler": ["--bind-address=127.0.0.1"],
}
FILES = {
    ADMIN_CONF: "    server: https://api:8443\n",
    KUBELET_CONF: "    server: https://api:8443\n",
    KUBELET_CLIENT: certificate(subject="CN=system:node:m1"),
    f"{PKI}/ca.crt": certificate(),
    f"{PKI}/apiserver.crt": certificate("kubernetes", "old.example", "10.0.0.1"),
}
_LOADER, _DUMPER = getattr(yaml, "CSafeLoader", yaml.SafeLoader), getattr(yaml, "CSafeDumper", yaml.SafeDumper)


def manifest(name: str, *flags: str, tag: str = "v1.33.4") -> str:
    """Return a static pod as kubeadm writes it. A pod with the word `broken` keeps crashing."""
    command = "".join(f"    - {word}\n" for word in (name, *FLAGS[name], *flags))
    return (
        "kind: Pod\nmetadata:\n  annotations:\n"
        f"    kubeadm.kubernetes.io/{name}.advertise-address.endpoint: 10.0.0.1:{PORTS[name]}\n  name: {name}\n"
        f"spec:\n  containers:\n  - command:\n{command}    image: registry/{name}:{tag}\n"
        "    volumeMounts: []\n  volumes: []\n"
    )


def kube_object(kind: str, name: str, *, ready: Any = None, spec: Any = (), status: Any = (), **metadata: Any) -> dict:
    """Return an object of the API. `ready` is the status of its condition Ready."""
    conditions = [] if ready is None else [{"type": "Ready", "status": str(ready)}]
    metadata = {"name": name, "namespace": "shop", "uid": name, **metadata}
    return {
        "kind": kind,
        "metadata": metadata,
        "spec": dict(spec),
        "status": {"conditions": conditions, **dict(status)},
    }


def items(*objects: Any) -> dict[str, Any]:
    return {"items": list(objects)}


def _merged(document: Any, patch: Any) -> Any:
    if not isinstance(patch, dict):
        return patch
    document = document if isinstance(document, dict) else {}
    merged = {**document, **{key: _merged(document.get(key), value) for key, value in patch.items()}}
    return {key: value for key, value in merged.items() if value is not None}


def _patch(call: Call) -> Any:
    return json.loads(next(word for word in call.argv if word.startswith("--patch=")).partition("=")[2])


class SimulatedNode(SimulatedHost):
    """The kubelet reacts to a signal or a new manifest only while the module waits.

    Attributes:
        pods: The process and the manifest of each running static pod.
        config_maps: The data of each ConfigMap by its name.
    """

    def __init__(self, root: Path) -> None:
        super().__init__(root)
        self.pods: dict[str, tuple[int, str]] = {}
        self.config_maps = {"kubeadm-config": {"ClusterConfiguration": "kind: ClusterConfiguration\n"}}
        self._signaled: set[int] = set()
        self.start_units("kubelet")
        for path, text in FILES.items():
            self.put(path, text)
        for name in ("kube-apiserver", "kube-controller-manager", "kube-scheduler"):
            self.put(manifest_path(name), manifest(name))
        self.tick()
        self.on(r"^(tcp )?(10\.0\.0\.1|127\.0\.0\.1):(6443|1025[79])", self._serve)
        self.on("^sh -c kill", lambda call: self._signaled.add(int(call.line.split()[-1])))
        self.on("^kubectl (get|patch) .*configmap", self._config_map)
        self.on("^kubectl .*patch --local", self._patch_locally)
        self.on("^kubectl .*/leases/", self._lease)
        self.on("^kubectl get --raw=/api/v1/namespaces/kube-system$", {"metadata": {"labels": {}}})
        self.on("^kubectl get (validatingadmissionpolicybindings|nodes --selector=node-role)", items())
        self.on("kubeadm version", "v1.33.4")

    def tick(self) -> None:
        super().tick()
        before = dict(self.pods)
        self.pods = {name: pod for name, pod in before.items() if pod[0] not in self._signaled}
        for name in PORTS if self.units.get("kubelet") else ():
            text = self.read(manifest_path(name))
            if name in self.pods and self.pods[name][1] == text:
                continue
            self.pods.pop(name, None)
            if text and (name in self.crashing or "broken" in text):
                log = f"/var/log/pods/kube-system_{name}-m1/{name}/{self.next_pid()}.log"
                self.put(log, "time stderr F Error: it is broken\n")
            elif text:
                self._start(name, text)
        if self.pods != before:
            sockets = (f"0: 00000000:{PORTS[name]:04X} 0 0A 0 0 0 0 0 {pod[0]}\n" for name, pod in self.pods.items())
            self.put("/proc/net/tcp", "".join(["header\n", *sockets]))

    def kill(self, name: str) -> None:
        """End a static pod now. Unless it is in `crashing`, the kubelet starts it again."""
        self._signaled.add(self.pods[name][0])
        self.tick()

    def _start(self, name: str, text: str) -> None:
        pid = self.next_pid()
        self.pods[name] = (pid, text)
        self.put(f"/proc/{pid}/comm", f"{name[:15]}\n")
        self.file(f"/proc/{pid}/fd").mkdir()
        self.file(f"/proc/{pid}/fd/3").symlink_to(f"socket:[{pid}]")

    def _serve(self, call: Call) -> Any:
        return USUAL if any(f":{PORTS[name]}" in call.line for name in self.pods) else Fail()

    def _lease(self, _call: Call) -> Any:
        renewed = datetime.fromtimestamp(self.clock.time() + 1, timezone.utc)
        return {"spec": {"renewTime": renewed.isoformat()}}

    def _patch_locally(self, call: Call) -> Any:
        documents = [_merged(each, _patch(call)) for each in list(yaml.load_all(call.stdin, _LOADER)) or [None]]
        if "--output=json" in call.argv:
            return "\n".join(map(json.dumps, documents))
        return yaml.dump_all(documents, Dumper=_DUMPER)

    def _config_map(self, call: Call) -> Any:
        words = [word.removeprefix("configmap/") for word in call.argv]
        found = [
            {"metadata": {"name": name}, "data": self.config_maps[name]} for name in words if name in self.config_maps
        ]
        if "patch" in words:
            name = next(word for word in words[words.index("patch") + 1 :] if not word.startswith(("-", "configmap")))
            self.config_maps[name] = _merged(self.config_maps.get(name), _patch(call)["data"])
            return ""
        if "jsonpath" in call.line:
            return found[0]["data"]["ClusterConfiguration"]
        if call.line.count("configmap/") > 1:
            return items(*found)
        return found[0] if found else "" if "--ignore-not-found" in words else Fail("not found")


@dataclass
class Member:
    """An etcd member. Member 2 is m2 at 10.0.0.2."""

    is_up: bool = True
    has_started: bool = True
    is_learner: bool = False
    status: dict[str, Any] = field(default_factory=dict)  # replaces fields of the response


class SimulatedEtcd:
    """Answers for three healthy members, of which `leader` leads. Member 1 runs on the host."""

    def __init__(self, host: SimulatedHost, leader: int = 2) -> None:
        self.members, self.leader, self._host = {number: Member() for number in (1, 2, 3)}, leader, host
        host.on(r"^(10\.0\.0\.\d|localhost):2379/v3/", self._answer)
        host.on(r"^tcp 10\.0\.0\.\d:2380", lambda call: USUAL if self._is_up(int(call.line[11])) else Fail())
        host.on("^systemctl (re)?start .*etcd", self._start)

    def _is_up(self, number: int) -> bool:
        return number in self.members and self.members[number].is_up

    def _start(self, _call: Call) -> Any:
        def come_up() -> None:
            self.members[1].is_up = self.members[1].has_started = "etcd" not in self._host.crashing

        self.members[1].is_up = False
        self._host.later(come_up)
        return USUAL

    def _answer(self, call: Call) -> Any:
        number, body = 1 if "localhost" in call.line else int(call.line[7]), json.loads(call.stdin)
        verb, header = call.line.rpartition("/")[2], {"cluster_id": "99", "member_id": number, "revision": 7}
        if not self._is_up(number):
            return Fail()
        if verb == "status":
            return {"header": header, "version": "3.6.14", "leader": self.leader, **self.members[number].status}
        if verb == "transfer-leadership":
            self._host.later(lambda: setattr(self, "leader", int(body["targetID"])))
        elif verb == "add":
            self.members[1] = Member(is_up=False, has_started=False, is_learner=body["isLearner"])
        elif verb == "remove":
            del self.members[int(body["ID"])]
        elif verb == "promote":
            self.members[int(body["ID"])].is_learner = False
        return {"header": header, "members": [self._entry(*item) for item in self.members.items()]}

    def _entry(self, number: int, member: Member) -> dict[str, Any]:
        entry = {"ID": number, "peerURLs": [f"https://10.0.0.{number}:2380"], "isLearner": member.is_learner}
        started = {"name": f"m{number}", "clientURLs": [f"https://10.0.0.{number}:2379"]}
        return {**entry, **started} if member.has_started else entry
