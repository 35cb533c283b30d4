# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""In check mode, each module and action reports the work that it has, and writes nothing.

The host has the real kubectl and kubeadm, and the API server is real. A new module, state or step needs a case in
pending_work.py, and a new command that only reads needs an entry in READS.
"""

from __future__ import annotations

import base64
import importlib
import io
import json
import os
import re
import shutil
import tarfile
from pathlib import Path

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._drain.host.node import CORDON_ANNOTATION, EVICTED_ANNOTATION
from ansible_collections.quorum.kube.plugins.module_utils._etcd.host.client import EtcdClient
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.host import configuration
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.host.cluster_state import RECORD
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import API_MANIFEST, PKI, manifest_path
from ansible_collections.quorum.kube.plugins.module_utils._rebalance.host.cordons import MOVE_ANNOTATION
from ansible_collections.quorum.kube.plugins.module_utils._system_pods.host import metrics_server
from ansible_collections.quorum.kube.plugins.modules import node_labels
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import ControlPlane, must
from ansible_collections.quorum.kube.tests.kubernetes.faults import node
from ansible_collections.quorum.kube.tests.kubernetes.pending_work import ADDONS, CASES, READING_STEPS, config_map
from ansible_collections.quorum.kube.tests.kubernetes.tasks import Tasks
from ansible_collections.quorum.kube.tests.unit.plugins.fake_host import FakeHost
from ansible_collections.quorum.kube.tests.unit.plugins.modules.cluster_pki import add_certificate

PLUGINS = Path(__file__).resolve().parents[2] / "plugins"
MODULES = {
    path.stem: ".".join(path.relative_to(PLUGINS / "modules").with_suffix("").parts)
    for path in PLUGINS.glob("modules/**/*.py")
    if "quorum.kube.attributes.info_module" not in path.read_text("utf-8")
    and path.stem != "discovery"  # It needs the results of hosts. test_discovery_action.py tests its check mode.
}
READS = (
    r"apt-get .*--simulate",
    r"ctr .*images list",
    r"dpkg --get-selections|dpkg-query ",
    r"etcd /v3/(maintenance/status|cluster/member/list)",
    r"ip -oneline address show |ip -force -batch -$",
    r"kubeadm (version|config (validate|print)) ",
    r"kubeadm init phase .*--config=/tmp/",  # The configuration or the environment names a temporary directory.
    r"kubectl (--\S+ )*get ",
    r"kubectl .*(--dry-run=|--local|dryRun=All)(?!none)",
    r"needs-restarting -r",
    r"nft --check ",
    r"ssh-keygen -[ey] |sshd -T",
    r"systemctl (show|is-active) |systemd-analyze calendar ",
)
SCRIPTS = {
    "apt-get": "echo Inst openssl",
    "dpkg": "echo installed install; echo held hold",
    "dpkg-query": 'case "$*" in *installed) echo installed 1;; esac',
    "skopeo": "",
    "sshd": "",
    "systemd-analyze": "",
    "systemctl": "echo UnitFileState=enabled; [ -e inactive ] && echo ActiveState=inactive || echo ActiveState=active",
}
COLLECTIONS = ("configmaps", "namespaces", "nodes", "pods", "secrets")
SCRATCH = re.compile(r"calls|(tmp|cache)(/.*)?|run/quorum.kube(/[\w-]+\.lock)?")


class WatchedHost(FakeHost):
    """Also logs the commands that it lacks."""

    def __init__(self, root):
        super().__init__(root)
        self.commands = []

    def _resolve(self, argv):
        self.commands.append(" ".join([os.path.basename(argv[0]), *argv[1:]]).replace(self.root, ""))
        return super()._resolve(argv)

    def call_etcd(self, url, path, *_others, **_options):
        """Three healthy members whose databases are nearly empty."""
        self.commands.append(f"etcd {path}")
        members = [
            {
                "ID": n,
                "name": f"m{n}",
                "peerURLs": [f"https://10.0.0.{n}:2380"],
                "clientURLs": [f"https://10.0.0.{n}:2379"],
            }
            for n in (1, 2, 3)
        ]
        header = {"cluster_id": 1, "member_id": url.split(":")[1][-1]}
        return {"header": header, "members": members, "leader": 1, "version": "3.6.5", "dbSize": 2**30}


def new_host(plane, root):
    host, directory = WatchedHost(root), plane.binaries.kube_apiserver.parent
    access = f"--kubeconfig={plane.kubeconfig} --server={plane.client.address} --cache-dir={root.parent}/cache"
    real = {"kubectl": f'exec {directory}/kubectl "$@" {access}', "kubeadm": f'exec {directory}/kubeadm "$@"'}
    for name, line in {**SCRIPTS, **real}.items():
        host.add_script(name, line)
    return host


@pytest.fixture(scope="module")
def plane(binaries):
    with ControlPlane(binaries, scheduler=False) as running:
        running.write_kubeconfig()
        yield running


@pytest.fixture(scope="module")
def tasks():
    with Tasks() as running:
        yield running


@pytest.fixture(scope="module")
def prepared(plane, tasks, tmp_path_factory):
    """Fill the cluster. Return the directory of a control plane node, and the values of the cases' placeholders."""
    host = new_host(plane, tmp_path_factory.mktemp("node"))
    cluster = {
        "apiVersion": "kubeadm.k8s.io/v1beta4",
        "kind": "ClusterConfiguration",
        "kubernetesVersion": f"v{plane.version}",
        "apiServer": {"certSANs": ["gone"]},
        "etcd": {"external": {"endpoints": ["https://10.0.0.1:2379"]}},
    }
    ca_hash = add_certificate(host, f"{PKI}/ca")
    add_certificate(host, f"{PKI}/apiserver", "DNS:gone")
    host.write(API_MANIFEST, "kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint: 10.0.0.1:6443")
    for name, text in configuration.generate_manifests(host, "m1", cluster).items():
        host.write(manifest_path(name), text)
    kubeconfig = json.loads(plane.kubeconfig.read_text())
    ca = base64.b64encode(plane.kubeconfig.with_name("apiserver").joinpath("apiserver.crt").read_bytes()).decode()
    kubeconfig["clusters"][0]["cluster"] = {"server": plane.client.address, "certificate-authority-data": ca}
    files = {
        "/admin.conf": json.dumps(kubeconfig),
        "/etc/kubernetes/kubelet.conf": "",
        "/etc/os-release": "ID=debian\nVERSION_ID=12\n",
        "/proc/meminfo": "MemTotal: 8000000 kB\n",
        "/proc/stat": "btime 1\n",
        "/var/lib/kubelet/config.yaml": "serverTLSBootstrap: true\n",
        RECORD: json.dumps({"cluster": "example", "action": "init", "done": True}),
    }
    for path, text in files.items():
        host.write(path, text)
    with tarfile.open(host.file("/images.tar"), "w") as archive:
        content, member = b'[{"RepoTags": ["app:1"]}]', tarfile.TarInfo("manifest.json")
        member.size = len(content)
        archive.addfile(member, io.BytesIO(content))
    fill_cluster(plane.client, cluster)
    access = {"kubeconfig": host.path("/admin.conf")}
    assert host.run_module(node_labels, name="m1", owner="racks", labels={"rack": "1"}, **access)["changed"]
    addons = [{"name": "old", "definition": config_map("old")}]
    assert tasks.run("quorum.kube.internal.addons", {**ADDONS, "addons": addons, **access})["changed"]
    return host.root, {"CA_HASH": ca_hash, "CA_KEY": host.read(f"{PKI}/ca.key"), "MACHINE": os.uname().machine}


def fill_cluster(client, cluster):
    proxy = {"apiVersion": "kubeproxy.config.k8s.io/v1alpha1", "kind": "KubeProxyConfiguration", "mode": "nftables"}
    for name, key, value in (("kubeadm-config", "ClusterConfiguration", cluster), ("kube-proxy", "config.conf", proxy)):
        body = {"metadata": {"name": name}, "data": {key: json.dumps(value)}}
        must(client.request("POST", "/api/v1/namespaces/kube-system/configmaps", body))
    drained = node("drained", "4", "east", unschedulable=True)
    drained["metadata"]["annotations"] = {
        CORDON_ANNOTATION: "true",
        EVICTED_ANNOTATION: '{"default/ReplicaSet/web": 1}',
        MOVE_ANNOTATION: "true",
    }
    pod_spec = {"nodeName": "m1", "containers": [{"name": "c", "image": "app:1"}]}
    pod = {**config_map("web"), "kind": "Pod", "spec": pod_spec}
    account = next(item for item in metrics_server.objects({}, tls={}) if item["kind"] == "ServiceAccount")
    for item in (node("m1", "4", "east"), drained, pod, account):
        must(client.create(item))
    for resource, name in (("daemonsets", "kube-proxy"), ("deployments", "coredns")):
        labels = {"k8s-app": name}
        template = {"metadata": {"labels": labels}, "spec": {"containers": [{"name": name, "image": "app:1"}]}}
        body = {"metadata": {"name": name}, "spec": {"selector": {"matchLabels": labels}, "template": template}}
        must(client.request("POST", f"/apis/apps/v1/namespaces/kube-system/{resource}", body))
    service = {"metadata": {"name": "kube-dns"}, "spec": {"ports": [{"port": 53}]}}
    must(client.request("POST", "/api/v1/namespaces/kube-system/services", service))


def state_of(host, client):
    """Return each file's inode, mode and time, and each object's version."""
    state = {}
    for path in Path(host.root).rglob("*"):
        if not SCRATCH.fullmatch(name := str(path.relative_to(host.root))):
            found = path.lstat()
            state[name] = (found.st_ino, found.st_mode, path.is_file() and found.st_mtime_ns)
    paths = [f"/api/v1/{name}" for name in COLLECTIONS] + ["/apis/certificates.k8s.io/v1/certificatesigningrequests"]
    for path in paths:
        for item in must(client.request("GET", path))["items"]:
            state[f"{path}/{item['metadata']['name']}"] = item["metadata"]["resourceVersion"]
    return state


def plugin(name):
    """Return the action if it has options of its own, and otherwise the module."""
    for directory in ("action", "modules"):
        path = PLUGINS / directory / f"{MODULES[name].replace('.', '/')}.py"
        if path.exists() and (directory == "modules" or "ARGUMENT_SPEC = " in path.read_text("utf-8")):
            return importlib.import_module(f"ansible_collections.quorum.kube.plugins.{directory}.{MODULES[name]}")
    raise AssertionError(name)


def title(case):
    return " ".join([case.name, *(case.options[key] for key in ("command", "state", "step") if key in case.options)])


@pytest.mark.parametrize("case", CASES, ids=title)
def test_check_mode_reports_the_work_and_writes_nothing(plane, tasks, prepared, tmp_path, monkeypatch, case):
    host = new_host(plane, shutil.copytree(prepared[0], tmp_path / "host"))
    for path, text in case.files.items():
        host.remove(path) if text is None else host.write(path, text)
    text = json.dumps(case.options)
    for name, value in {**prepared[1], "ROOT": host.root}.items():
        text = text.replace(name, json.dumps(value)[1:-1])
    monkeypatch.setattr(EtcdClient, "call", host.call_etcd)
    module, before = plugin(case.name), state_of(host, plane.client)

    if hasattr(module, "work") and hasattr(module, "ARGUMENT_SPEC"):
        result = host.run_module(module, check_mode=True, **json.loads(text))
    else:
        result = tasks.run(f"quorum.kube.{MODULES[case.name]}", json.loads(text), check=True)

    assert [] == [command for command in host.commands if not re.match("|".join(READS), command)]
    assert before == state_of(host, plane.client)
    assert (False, not case.is_silent) == (result.get("failed", False), result.get("changed")), result


@pytest.mark.parametrize("name", MODULES)
def test_each_state_and_step_has_a_case(name):
    cases = [case for case in CASES if case.name == name]
    assert cases, "add a case to pending_work.py"
    for option, spec in getattr(plugin(name), "ARGUMENT_SPEC", {}).items():
        if option in ("command", "enabled", "state", "step"):
            tested = {case.options.get(option, spec.get("default")) for case in cases}
            assert set(spec.get("choices", (False, True))) == tested | READING_STEPS.get(name, set())
