# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""For each symptom of the troubleshooting guide, status or preflight prints exactly the messages that it quotes."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._backup.repository import UploadHealth
from ansible_collections.quorum.kube.plugins.module_utils._base.data import as_data
from ansible_collections.quorum.kube.plugins.module_utils._certificates.certificate import YEAR, Certificate
from ansible_collections.quorum.kube.plugins.module_utils._certificates.expiry import DAY
from ansible_collections.quorum.kube.plugins.module_utils._etcd.cluster import EtcdCluster, MemberStatus
from ansible_collections.quorum.kube.plugins.module_utils._etcd.members import Member, MemberList, parse_status
from ansible_collections.quorum.kube.plugins.module_utils._identity.identity import Identity
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.static_pods import COMPONENTS, Component
from ansible_collections.quorum.kube.plugins.module_utils._net.endpoint import (
    OK,
    TIMEOUT,
    Attempt,
    BackendResult,
    diagnose,
)
from ansible_collections.quorum.kube.plugins.module_utils._status.health import (
    ClusterHealth,
    FailedConnection,
    FileSystem,
    HostHealth,
    Node,
    Pod,
    UnitHealth,
)
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.hostvars import read_inventory
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.preflight.engine import run_checks
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.preflight.role_options import role_options
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.status.cluster import render
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.status.context import StatusContext, host_status
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.topology_fact import topology

GUIDE = (Path(__file__).resolve().parents[2] / "docs/guides/troubleshooting.md").read_text(encoding="utf-8")
CONTROL_PLANE, WORKERS = ["master-1", "master-2", "master-3"], ["node-1", "node-2"]
ADDRESSES = {name: f"172.19.170.{number}" for number, name in enumerate(CONTROL_PLANE + WORKERS, 183)}
GROUPS = {"all": list(ADDRESSES), "kube_control_plane": CONTROL_PLANE, "kube_node": WORKERS}
PRIVATE_CLOUD = {"kube_ha_address": "172.19.170.100", "kube_ha_name": "api.k8s.example.com"}
PUBLIC_CLOUD = {"kube_ha_mode": "external", "kube_ha_address": "172.19.170.200", "kube_ha_port": 6443}
POLICY = "quorum-kube-network-policy"
UNITS = ("containerd", "etcd", "haproxy", "keepalived", "kubelet", "quorum-kube-routes", POLICY)


def hostvars(variables):
    return {name: {**PRIVATE_CLOUD, "ansible_host": address, **variables} for name, address in ADDRESSES.items()}


def status(name="master-1", *, results=None, api=None, node=None, variables=None, controller=None, **health):
    """Return the warnings and problems that status prints if one host, or the API, differs from a healthy cluster.

    `health` and `node` change fields of that host and of its Node, and `results` its results of modules.
    `api` has fields of ClusterHealth, and `controller` fields of StatusContext.
    """
    site = topology(hostvars(variables or {}), GROUPS)
    nodes = {host: Node(host, "", False, f"v{site['version']}", (), (), ()) for host in ADDRESSES}
    nodes[name] = nodes[name]._replace(**node or {})
    pods = tuple(Pod(f"kube-proxy-{host}", "kube-proxy", host, "", False) for host in ADDRESSES)
    view = ClusterHealth(nodes=tuple(nodes.values()), pods=pods, **api or {})
    healthy = HostHealth(units=units(), components=tuple(Component(component, "") for component in COMPONENTS))
    states = dict.fromkeys(ADDRESSES, healthy) | {"master-1": healthy._replace(holds_vip=True, cluster=view)}
    states[name] = states[name]._replace(**health)
    modules = {host: {"host": {"health": as_data(state), **clock(0)}} for host, state in states.items()}
    for module, result in (results or {}).items():
        modules[name][module] = result if "unreachable" in result else modules[name].get(module, {}) | result
    hosts = [host_status(host, modules[host]) for host in ADDRESSES]
    declared = [{"name": host, "address": address, "labels": {}, "taints": []} for host, address in ADDRESSES.items()]
    text = render(StatusContext(site, hosts, declared_nodes=declared, **controller or {}))
    blocks = re.findall(r"(?m)^(?:warnings|problems) \(\d+\):((?:\n .*)+)", text)
    lines = map(str.strip, "".join(blocks).splitlines())
    return [line for line in lines if line and not line.startswith("this explains")]


def units(**states):
    running = {"active": "active", "text": "active (running)"}
    return tuple(UnitHealth(name, **running | states.get(name, {})) for name in UNITS)


def clock(ahead):
    return {"clock": {"started": ahead, "ended": ahead + 1}, "controller_clock": {"started": 0, "ended": 1}}


def etcd(down=(), **fields):
    members = [Member(name[-1], name, (f"https://{ADDRESSES[name]}:2380",), (), False) for name in CONTROL_PLANE]
    running = parse_status({"leader": 1, **fields})
    states = [MemberStatus(member, None if member.name in down else running) for member in members]
    return {"etcd": EtcdCluster(MemberList("c", tuple(members)), tuple(states), ()).as_dict()}


def crashing_etcd(log):
    return status("master-3", units=units(etcd={"crashing": True, "log": log}), results=etcd(["master-3"]))


def hairpin():
    backends = [BackendResult(name, ADDRESSES[name], 6443, name == "master-1", OK) for name in CONTROL_PLANE]
    state, message = diagnose([Attempt(kind, 1) for kind in (OK, OK, TIMEOUT) * 2], backends)
    return status(results={"host": {"endpoint": {"state": state, "message": message}}}, variables=PUBLIC_CLOUD)


def certificate(path, days):
    return Certificate(path, days * DAY, YEAR)


def no_login(error):
    """Return the columns `found` and `fix` of preflight for a host that ssh cannot use."""
    hosts = {"node-1": {"unreachable": True, "msg": f"Failed to connect to the host via ssh: {error}"}}
    row = run_checks(read_inventory(hostvars({}), GROUPS, extra=role_options()), hosts)[0]
    return [row.found, row.fix]


EXAMPLES = {
    "kubectl cannot connect to the virtual IP": lambda: (
        status(holds_vip=False) + status("master-2", keepalived_fault=True)
    ),
    "kubectl cannot connect to your provider's load balancer": lambda: status(
        "node-1",
        external_lb_error="timed out",
        results={"host": {"endpoint": {"state": "healthy"}}},
        variables=PUBLIC_CLOUD,
    ),
    "Connections to the API break at random": lambda: status("master-2", holds_vip=True),
    "On a control plane node, one connection in three hangs": hairpin,
    "kubectl connects, but all requests fail": lambda: status(results=etcd(CONTROL_PLANE[1:], leader=0)),
    "A certificate has expired": lambda: status(certificates=(certificate("/etc/kubernetes/pki/apiserver.crt", -3),)),
    "kubectl reports that you must be logged in": lambda: status(
        controller={"admin_certificate": certificate("/srv/k8s/inventory/.kube/kubernetes.conf", -3)}
    ),
    "The API is down after an interrupted restore or CA rotation": lambda: status(control_plane_stopped=True),
    "Only kubectl logs and exec fail": lambda: (
        status(api={"unapproved_kubelets": ("node-1",)})
        + status(failed_connections=(FailedConnection("kube-apiserver", "the kubelet", "node-1", "timed out"),))
    ),
    "The kubelet runs, but its node is NotReady": lambda: status(
        "node-1", node={"not_ready_reason": "Kubelet stopped posting node status."}
    ),
    "A service does not start after an edit": lambda: status(
        "node-2", units=units(containerd={"edited_files": ("/etc/containerd/config.toml",)})
    ),
    "Pods are evicted, and the disk is full": lambda: status(
        "node-1", file_systems=(FileSystem("/", 93, 10, False),), node={"conditions": ("DiskPressure",)}
    ),
    "Pods are evicted or OOMKilled": lambda: status(
        "node-1", memory_used_percent=97, node={"conditions": ("MemoryPressure",)}
    ),
    "A node is SchedulingDisabled": lambda: status("node-1", node={"cordoned": True}),
    "etcd crashes because its data is empty or corrupt": lambda: crashing_etcd(
        "failed to open database: invalid database"
    ),
    "One API server is down": lambda: status(
        results={
            "haproxy": {
                "servers": [
                    {"backend": "kube_api", "name": "master-2", "up": False, "status": "DOWN", "check": "L4CON"}
                ]
            }
        }
    ),
    "A backup has failed or is overdue": lambda: status(
        results={"backup": {"age_seconds": 3 * DAY, "problems": ["a scheduled snapshot is missing"]}},
        uploads=UploadHealth(3 * DAY, "a scheduled backup is missing"),
    ),
    "A clock is wrong": lambda: status("node-1", results={"host": clock(600)}),
    "Restore deleted objects": lambda: status(api={"missing_objects": ("ConfigMap kubeadm-config",)}),
    "No pod appears in any namespace": lambda: status(
        api={
            "admission_error": 'Internal error occurred: failed calling webhook "pods.example.com": '
            'failed to call webhook: Post "https://policy.default.svc:443/?timeout=10s": context deadline exceeded'
        }
    ),
    "Pods reach only the pods on their own node": lambda: status(
        failed_pod_connections=(FailedConnection("pods", "CoreDNS", "node-1", "timed out"),)
    ),
    "Ansible cannot log in to a host": lambda: no_login("root@172.19.170.186: Permission denied (publickey)."),
    "A host belongs to another cluster": lambda: status("node-1", identity=Identity("staging")),
}


def quotes():
    """Return the quoted messages below each heading that has any."""
    sections = re.findall(r"(?ms)^#+ ([^\n]+)\n(.*?)(?=^#+ |\Z)", GUIDE)
    found = {heading: re.findall(r"(?m)^>[^`\n]*`(.+)`$", text) for heading, text in sections}
    return {heading: messages for heading, messages in found.items() if messages}


@pytest.mark.parametrize("variables", [PRIVATE_CLOUD, PUBLIC_CLOUD], ids=["private cloud", "public cloud"])
def test_the_example_cluster_is_healthy(variables):
    assert [] == status(variables=variables, results=etcd())


def test_each_quote_has_an_example():
    assert list(EXAMPLES) == list(quotes())
    assert len(re.findall(r"(?m)^> ", GUIDE)) == sum(map(len, quotes().values()))


@pytest.mark.parametrize("symptom", EXAMPLES)
def test_the_guide_quotes_whole_messages(symptom):
    assert EXAMPLES[symptom]() == quotes()[symptom]
