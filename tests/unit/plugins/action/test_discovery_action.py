# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The action discovery: what it refuses, the inventory that it writes, and the plan of an adoption."""

from __future__ import annotations

from pathlib import Path

import pytest
import yaml
from ansible import constants, context
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar
from ansible.utils.context_objects import CLIArgs
from ansible_collections.quorum.kube.plugins.action.internal import discovery
from ansible_collections.quorum.kube.plugins.module_utils._base.unmanaged import PARTS
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.adoption import report
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.adoption.inventory import ANSIBLE_CFG, parse_files

CA, ENDPOINT = "sha256:" + "a" * 64, "10.0.0.100:16443"
ADDRESSES = {"m1": "10.0.0.1", "n1": "10.0.0.2"}
FILES = ("hosts.yml", "group_vars/all.yml")


class Cluster:
    """A cluster from a guide: packages, containerd, and a load balancer of its own. Tests edit its attributes."""

    def __init__(self):
        self.config = {"name": "shop", "version": "v1.33.4", "endpoint": ENDPOINT, "dns_domain": "cluster.local"}
        self.config.update(pod_subnet="192.168.0.0/16", service_subnet="10.96.0.0/12")
        self.config.update(image_repository="registry.k8s.io", proxy_mode="ipvs")
        self.nodes, self.hosts = {}, {}
        self.add("m1", is_control_plane=True)
        self.add("n1")

    def add(self, name, is_control_plane=False):
        address = ADDRESSES.get(name, "10.0.0.3")
        self.nodes[name] = {"name": name, "address": address, "is_ready": True, "kubelet_version": "v1.33.4"}
        self.nodes[name].update(runtime="containerd://1.7.24", is_control_plane=is_control_plane)
        self.nodes[name].update(is_tainted=is_control_plane)
        self.hosts[name] = {
            "node_name": name,
            "ca_cert_hash": CA,
            "has_kubeadm_files": True,
            "addresses": [address],
            **{f"{program}_path": f"/usr/bin/{program}" for program in ("kubeadm", "kubectl", "kubelet")},
            "kubelet_package": "kubelet",
            "kubelet_version": "1.33.4",
            "kubeadm_version": "1.33.4",
            "kubelet_config": "/var/lib/kubelet/config.yaml",
            "kubelet_kubeconfig": "/etc/kubernetes/kubelet.conf",
            "servers": [f"https://{ENDPOINT}"],
            "cri_socket": "unix:///var/run/containerd/containerd.sock",
        }
        if is_control_plane:
            self.hosts[name].update(api_address=address, api_port=6443, has_stacked_etcd=True, certificate_days=200)
            self.hosts[name].update(pod_subnet="192.168.0.0/16", service_subnet="10.96.0.0/12")
            self.hosts[name].update(image_tags=["v1.33.4"] * 3, api_names=[name, address, "10.0.0.100"])

    def set_endpoint(self, endpoint, server):
        self.config["endpoint"] = endpoint
        for facts in self.hosts.values():
            facts["servers"] = [server]

    def make_dual_stack(self, primary=4, has_node_ip=True):
        """Without `--node-ip`, a Node has only its IPv4 address."""
        order = 1 if primary == 4 else -1
        subnets = {"pod_subnet": ["192.168.0.0/16", "fd44::/56"], "service_subnet": ["10.96.0.0/12", "fd96::/112"]}
        for place in (self.config, self.hosts["m1"]):
            place.update({name: ",".join(pair[::order]) for name, pair in subnets.items()})
        for name, facts in self.hosts.items():
            pair = [ADDRESSES[name], f"fd00::{ADDRESSES[name][-1]}"]
            facts.update(addresses=pair, address_pairs=[",".join(pair), ",".join(pair[::-1])])
            first, second = pair[::order]
            if has_node_ip:
                facts["node_ip"] = first
                self.nodes[name].update(address=first, other_address=second)
        if primary == 6:
            self.hosts["m1"]["api_address"] = "fd00::1"
            self.set_endpoint("[fd00::100]:16443", "https://[fd00::100]:16443")

    def result(self, name):
        facts = self.hosts[name]
        if "msg" in facts:
            return facts
        has_view = self.config is not None and facts.get("api_address")
        view = {"cluster": {**self.config, "nodes": list(self.nodes.values())}} if has_view else {}
        return {"host": facts, "cluster_error": "refused", **view}


@pytest.fixture
def cluster(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(constants, "CONFIG_FILE", None)
    monkeypatch.setattr(context, "CLIARGS", CLIArgs({"remote_user": "ubuntu", "connection": "ssh"}))
    monkeypatch.setattr(report, "_MAX_WIDTHS", (999,) * 4)
    return Cluster()


@pytest.fixture
def discover(controller, cluster):
    """Run the steps as the playbook does. `given` has the node of each host of the user's inventory."""

    def run(given=(("203.0.113.1", "m1"),), check_mode=False, **variables):
        hostvars = {name: {"__discovery": cluster.result(node), **variables} for name, node in dict(given).items()}
        task_vars = {
            "groups": {"all": list(hostvars)},
            "hostvars": hostvars,
            "inventory_hostname": next(iter(hostvars)),
        }
        first = controller.run(discovery, task_vars, step="hosts")
        for name, connection in first.get("hosts", {}).items():
            hostvars[name] = {**connection, "__discovery": cluster.result(name)}
        task_vars["groups"]["__discovered"] = list(first.get("hosts", ()))
        return (
            first if first.get("failed") else controller.run(discovery, task_vars, step="write", check_mode=check_mode)
        )

    return run


@pytest.fixture
def adopt(controller, cluster, discover):
    """Plan the adoption with the inventory of discover, after `edit(groups, hostvars)`."""

    def run(edit=lambda groups, hostvars: None, **variables):
        if not Path("inventory").exists():
            assert not discover().get("failed")
        inventory = parse_files({name: Path("inventory", name).read_text("utf-8") for name in FILES})
        groups = {name: list(hosts) for name, hosts in inventory.groups.items()}
        hostvars = {host.name: {**host.variables, **variables} for host in inventory.hosts}
        edit(groups, hostvars)
        for name, own in hostvars.items():
            own["__discovery"] = cluster.result(name)
        task_vars = {"groups": groups, "hostvars": hostvars, "ansible_play_hosts_all": variables.get("limit", hostvars)}
        return controller.run(discovery, task_vars, step="plan")

    return run


def written(name):
    return yaml.safe_load(Path("inventory", name).read_text("utf-8"))


def refused(controller):
    rows = ([cell.strip() for cell in line.split("  ") if cell] for line in controller.lines)
    return [f"{row[0]}: {row[1]}" for row in rows if row[2:3] == [report.REFUSED]]


def problems(result):
    return [line.partition(" (expected")[0] for line in result["msg"].splitlines()[1:-1]]


def test_one_host_gives_the_inventory_of_the_cluster(discover):
    assert discover(ansible_ssh_port=2222)["changed"]
    assert {
        "kube_control_plane": {
            "hosts": {"m1": {"ansible_host": "203.0.113.1", "kube_node_ip": "10.0.0.1", "kube_adopted": True}}
        },
        "kube_node": {"hosts": {"n1": {"ansible_host": "10.0.0.2", "kube_node_ip": "10.0.0.2", "kube_adopted": True}}},
    } == written("hosts.yml")
    assert {
        "ansible_port": 2222,
        "ansible_user": "ubuntu",
        "kube_cluster_name": "shop",
        "kube_version": "1.33.4",
        "kube_source": "packages",
        "kube_etcd": "stacked",
        "kube_network": "none",
        "kube_metrics_server": False,
        "kube_pod_subnet": "192.168.0.0/16",
        "kube_service_subnet": "10.96.0.0/12",
        "kube_unmanaged": list(PARTS),
        "kube_ha_mode": "none",
        "kube_ha_address": "10.0.0.100",
        "kube_ha_port": 16443,
    } == written("group_vars/all.yml")


@pytest.mark.parametrize(
    ("endpoint", "server", "expected"),
    [
        ("", "10.0.0.1:6443", {"address": "10.0.0.1", "port": 6443}),
        ("api.example.com", "api.example.com:6443", {"name": "api.example.com", "port": 6443}),
        ("m1:6443", "m1:6443", {"name": "m1", "port": 6443}),
    ],
)
def test_the_endpoint_stays_as_it_is(cluster, adopt, endpoint, server, expected):
    cluster.set_endpoint(endpoint, f"https://{server}")

    assert ["m1", "n1"] == list(adopt()["records"])
    variables = written("group_vars/all.yml")
    assert {"mode": "none", **expected} == {name[8:]: variables[name] for name in variables if "_ha_" in name}


def test_the_inventory_has_what_differs_from_the_defaults(cluster, adopt):
    cluster.add("m2", is_control_plane=True)
    cluster.config.update(image_repository="mirror.example/k8s", dns_domain="shop.local")
    cluster.nodes["m2"].update(is_tainted=False)
    cluster.hosts["m2"].update(renewal_job="/etc/cron.d/k8s")
    cluster.hosts["n1"].update(cri_socket="unix:///data/containerd.sock")

    assert "records" in adopt()
    variables, workers = written("group_vars/all.yml"), written("hosts.yml")["kube_node"]["hosts"]
    expected = {"imageRepository": "mirror.example/k8s", "networking": {"dnsDomain": "shop.local"}}
    assert expected == variables["kubeadm_cluster_configuration"]
    assert variables["kube_certificate_timer"] is False
    assert ["even-members"] == variables["kube_preflight_ignore"]
    assert ["m2", "n1"] == list(workers)
    assert "unix:///data/containerd.sock" == workers["n1"]["kubeadm_cri_socket"]


def test_a_new_node_pulls_the_images_that_the_cluster_has_selected(cluster, adopt):
    cluster.config.update(dns_image_repository="dns.example", etcd_image_tag="3.5.30-0")

    assert "records" in adopt()
    expected = {"dns": {"imageRepository": "dns.example"}, "etcd": {"local": {"imageTag": "3.5.30-0"}}}
    assert expected == written("group_vars/all.yml")["kubeadm_cluster_configuration"]


@pytest.mark.parametrize(
    ("algorithm", "expected"), [("RSA-2048", None), ("RSA-4096", {"encryptionAlgorithm": "RSA-4096"})]
)
def test_a_renewal_keeps_the_key_algorithm_of_the_cluster(cluster, adopt, algorithm, expected):
    cluster.config.update(encryption_algorithm=algorithm)

    assert "records" in adopt()
    assert expected == written("group_vars/all.yml").get("kubeadm_cluster_configuration")


def test_the_backup_timer_of_another_tool_empties_the_schedule(controller, cluster, adopt):
    cluster.hosts["m1"].update(backup_units=["/etc/systemd/system/etcd-backup.timer"])

    assert "records" in adopt()
    assert "" == written("group_vars/all.yml")["etcd_backup_schedule"]
    assert "no timer, because another tool has /etc/systemd/system/etcd-backup.timer" in "".join(controller.lines)
    assert ["m1: etcd_backup_schedule: daily"] == problems(adopt(etcd_backup_schedule="daily"))


def test_an_only_node_keeps_its_taint(cluster, adopt):
    del cluster.nodes["n1"]

    assert "records" in adopt()
    assert written("hosts.yml")["kube_control_plane"]["hosts"]["m1"]["kube_control_plane_schedulable"] is False


def test_the_names_of_an_inventory_stay_and_its_other_hosts_are_omitted(controller, cluster, discover):
    cluster.hosts["db"] = {}

    discover({"web": "n1", "db": "db", "boss": "m1"})

    assert "n1" == written("hosts.yml")["kube_node"]["hosts"]["web"]["kube_node_name"]
    assert ["the new inventory omits 1 host without a Node: db"] == controller.warnings


def node_ips():
    return [host["kube_node_ip"] for group in written("hosts.yml").values() for host in group["hosts"].values()]


@pytest.mark.parametrize("has_node_ip", [True, False])
@pytest.mark.parametrize(
    ("primary", "expected"),
    [(4, ["10.0.0.1,fd00::1", "10.0.0.2,fd00::2"]), (6, ["fd00::1,10.0.0.1", "fd00::2,10.0.0.2"])],
)
def test_a_dual_stack_cluster_gets_both_subnets_and_both_addresses(cluster, adopt, primary, expected, has_node_ip):
    cluster.make_dual_stack(primary, has_node_ip)

    assert ["m1", "n1"] == list(adopt()["records"])
    assert expected == node_ips()
    for name in ("pod_subnet", "service_subnet"):
        assert cluster.config[name] == written("group_vars/all.yml")[f"kube_{name}"]


@pytest.mark.parametrize("subnet", ["fd44::/112", "fd44::/40"])
def test_a_cluster_with_its_own_size_of_node_subnets_is_adopted(cluster, adopt, subnet):
    cluster.make_dual_stack()
    cluster.config["pod_subnet"] = cluster.hosts["m1"]["pod_subnet"] = f"192.168.0.0/16,{subnet}"

    assert ["m1", "n1"] == list(adopt()["records"])


def test_the_adoption_needs_both_families_in_the_inventory(cluster, adopt):
    cluster.make_dual_stack()

    def edit(_groups, hostvars):
        hostvars["n1"]["kube_node_ip"] = "10.0.0.2,fd00::9"

    assert ["n1: kube_node_ip: 10.0.0.2,fd00::9"] == problems(adopt(edit))
    assert ["kube_pod_subnet: 192.168.0.0/16", "kube_service_subnet: 10.96.0.0/12"] == problems(
        adopt(kube_pod_subnet="192.168.0.0/16", kube_service_subnet="10.96.0.0/12")
    )


def test_a_node_does_not_get_the_address_of_a_tunnel_or_of_the_endpoint(cluster, adopt):
    cluster.make_dual_stack(6, has_node_ip=False)
    cluster.hosts["n1"]["address_pairs"] += ["10.0.0.2,fd44::1", "10.0.0.2,fd00::100", "10.7.0.2,fd07::2"]
    cluster.hosts["m1"]["address_pairs"] += ["10.0.0.1,fd00::11"]  # Its API server has chosen.

    assert "records" in adopt()
    assert ["fd00::1,10.0.0.1", "fd00::2,10.0.0.2"] == node_ips()


def test_dual_stack_needs_neither_an_endpoint_nor_a_pod_subnet(cluster, adopt):
    cluster.make_dual_stack(6, has_node_ip=False)
    cluster.set_endpoint("", "https://[fd00::1]:6443")
    cluster.config["pod_subnet"] = cluster.hosts["m1"]["pod_subnet"] = ""

    assert "records" in adopt(kube_pod_subnet="fd55::/56,10.55.0.0/16")
    assert "fd00::1" == written("group_vars/all.yml")["kube_ha_address"]


@pytest.mark.parametrize(
    ("fields", "expected"),
    [
        ({"address_pairs": ["10.0.0.2,{{ 1 }}", "10.0.0.2,::ffff:10.0.0.1"]}, "it has no address of the other family"),
        ({"address_pairs": ["10.0.0.2,fd00::2", "10.0.0.2,fd00::3"]}, "several addresses beside 10.0.0.2"),
        ({"addresses": ["10.0.0.2"]}, "no interface has its InternalIP fd00::2"),
        ({"node_ip": "10.0.0.2"}, "--node-ip begins with 10.0.0.2, but the primary family is IPv6"),
    ],
)
def test_a_node_needs_one_address_of_each_family(controller, cluster, discover, fields, expected):
    cluster.make_dual_stack(6, has_node_ip=False)
    cluster.hosts["n1"].update(fields)

    assert discover()["failed"]
    assert [True] == [expected in row for row in refused(controller)]


REFUSALS = {
    "an old version": ("config", {"version": "v1.28.15"}, "Kubernetes: 1.28.15"),
    "no kubeadm-config": ("config", {"version": ""}, "control plane: no ClusterConfiguration"),
    "an external etcd": ("config", {"has_external_etcd": True}, "etcd: external"),
    "dual stack only for Services": ("config", {"service_subnet": "10.96.0.0/12,fd00::/112"}, "subnets: pods 192"),
    "another directory": ("config", {"certificates_dir": "/srv/pki"}, "certificates: in /srv/pki"),
    "a subnet edited by hand": ("m1", {"pod_subnet": "10.244.0.0/16"}, "subnets: 203.0.113.1: its static pods have"),
    "no CA key": ("m1", {"missing_keys": ["ca.key"]}, "certificates: 203.0.113.1: no ca.key"),
    "no certificate": ("m1", {"api_names": []}, "certificates: 203.0.113.1: cannot read the names"),
    "no member": ("m1", {"has_stacked_etcd": False}, "etcd: 203.0.113.1: no static pod"),
    "a dead scheduler": ("m1", {"unhealthy": ["kube-scheduler: down"]}, "control plane: 203.0.113.1: kube-scheduler"),
    "another port": ("m1", {"api_port": 443}, "control plane: 203.0.113.1: kube-apiserver listens on port 443"),
    "a second address": ("m1", {"api_address": "10.1.0.1"}, "nodes: 203.0.113.1: kube-apiserver advertises 10.1.0.1"),
    "a new API server": ("m1", {"image_tags": ["v1.34.3"]}, "Kubernetes: 203.0.113.1: kube-apiserver v1.34.3, but"),
    "half of an upgrade": ("m1", {"image_tags": ["v1.33.9"]}, "Kubernetes: 203.0.113.1: kube-apiserver v1.33.9, but"),
    "an old kubelet": ("Node n1", {"kubelet_version": "v1.32.3"}, "Kubernetes: n1: the Node v1.32.3, but"),
    "a new kubeadm": ("n1", {"kubeadm_version": "1.34.3"}, "Kubernetes: n1: kubeadm 1.34.3, but"),
    "a Node that is not ready": ("Node n1", {"is_ready": False}, "nodes: n1: the Node is not ready"),
    "no control plane label": ("Node m1", {"is_control_plane": False}, "nodes: no Node has the label"),
    "a worker with that label": ("Node n1", {"is_control_plane": True}, "nodes: n1: the label"),
    "CRI-O": ("Node n1", {"runtime": "cri-o://1.33.0"}, "runtime: n1: CRI-O 1.33.0"),
    "cri-dockerd": ("Node n1", {"runtime": "docker://27.1.1"}, "runtime: n1: Docker with cri-dockerd 27.1.1"),
    "an old containerd": ("Node n1", {"runtime": "containerd://1.5.9"}, "runtime: n1: containerd 1.5.9"),
    "a socket with a template": ("n1", {"cri_socket": "unix:///{{ 1 }}"}, "runtime: n1: the socket"),
    "an expired kubelet": ("n1", {"invalid_certificates": ["a.pem expired"]}, "certificates: n1: a.pem expired"),
    "a stopped kubelet": ("n1", {"kubelet_path": ""}, "kubelet: n1: it does not run"),
    "a kubelet with its own file": (
        "n1",
        {"kubelet_config": "/etc/k.yaml"},
        "kubelet: n1: it runs with --config=/etc/k",
    ),
    "a copied kubelet": ("n1", {"kubelet_package": ""}, "kubelet: n1: /usr/bin/kubelet, not from the package"),
    "two sources": ("n1", {"kubelet_path": "/usr/local/bin/kubelet"}, "kubelet: from packages on 203.0.113.1, and"),
    "a hidden kubeadm": ("n1", {"kubeadm_path": "/usr/local/bin/kubeadm"}, "kubelet: n1: /usr/local/bin/kubeadm is"),
    "no kubectl": ("n1", {"kubectl_path": ""}, "kubelet: n1: kubectl is missing"),
    "another endpoint": ("n1", {"servers": ["https://10.0.0.1:6443"]}, "API endpoint: n1: it uses https://10.0.0.1"),
    "a managed node": ("m1", {"record_action": "init"}, "installer: 203.0.113.1: quorum.kube already manages"),
    "kubespray": ("m1", {"tool_path": "/etc/kubernetes/kubelet-config.yaml"}, "installer: 203.0.113.1: kubespray"),
    "an unreachable node": (
        "n1",
        {"msg": "via ssh: timed out", "unreachable": True},
        "nodes: n1: cannot read 10.0.0.2",
    ),
    "another host at the address": ("n1", {"node_name": "n2"}, "nodes: n1: the host at 10.0.0.2 is not this Node"),
    "a host of another cluster": ("n1", {"ca_cert_hash": "other"}, "nodes: n1: the host at 10.0.0.2 is not this Node"),
    "a worker that claims another Node": ("n1", {"node_name": "m1"}, "nodes: m1: 203.0.113.1 and n1 claim"),
    "an address that the host lacks": ("n1", {"addresses": []}, "nodes: n1: no interface has its InternalIP"),
    "the controller's address": (
        "Node n1",
        {"address": "127.0.0.1"},
        "nodes: n1: its InternalIP '127.0.0.1' is a loop",
    ),
    "an option as address": ("Node n1", {"address": "-oProxyCommand=x"}, "nodes: n1: its InternalIP '-oProxyCommand"),
    "values of other types": ("n1", {"kubelet_path": 7, "addresses": "x", "api_port": []}, "kubelet: n1: it does not"),
}


@pytest.mark.parametrize(("place", "fields", "expected"), REFUSALS.values(), ids=REFUSALS)
def test_a_refusal_names_its_reason_and_writes_nothing(controller, cluster, discover, place, fields, expected):
    {"config": cluster.config, **cluster.hosts, **{f"Node {name}": node for name, node in cluster.nodes.items()}}[
        place
    ].update(fields)

    assert discover()["failed"]
    assert expected in [row[: len(expected)] for row in refused(controller)]
    assert [] == list(Path().iterdir())


@pytest.mark.parametrize("name", ["m1", "n1"])
@pytest.mark.parametrize(("running", "installed"), [("1.33.2", "1.33.2"), ("1.33.9", "1.33.9"), ("1.33.4", "1.33.9")])
def test_a_node_with_another_patch_version_is_adopted(cluster, adopt, name, running, installed):
    cluster.nodes[name]["kubelet_version"] = f"v{running}"
    cluster.hosts[name].update(kubelet_version=installed, kubeadm_version=installed)

    assert ["m1", "n1"] == list(adopt()["records"])
    assert "1.33.4" == written("group_vars/all.yml")["kube_version"]


@pytest.mark.parametrize("address", ["127.0.0.1", "-oProxyCommand=x", "evil.example", "{{ 1 }}"])
def test_the_controller_connects_only_to_an_ip_address_that_other_hosts_can_have(controller, cluster, address):
    cluster.nodes["n1"]["address"] = address
    variables = {"groups": {"all": ["m1"]}, "hostvars": {"m1": {"__discovery": cluster.result("m1")}}}

    assert {} == controller.run(discovery, variables, step="hosts")["hosts"]


@pytest.mark.parametrize(
    ("fields", "expected", "advice"),
    [
        ({"invalid_certificates": ["a expired", "b expired"]}, "a expired, and 1 more", "quorum.kube.certificates"),
        ({"invalid_certificates": ["/etc/kubernetes/pki/ca.crt expired"]}, "ca.crt expired", "replace the CA"),
        ({"tool_path": "/opt/kube/bin/kubelet", "has_kubeadm_files": False}, "kubeasz", "status only reads"),
        ({"has_kubeadm_files": False}, "no files of kubeadm", "name a control plane node of a kubeadm cluster"),
        ({"api_address": ""}, "no static pod kube-apiserver", "name a control plane node"),
        ({}, "cannot read the API: refused", "repair the cluster"),
        ({"msg": "Missing sudo password"}, "Missing sudo password", "add -K if sudo needs a password"),
    ],
)
def test_without_an_api_the_host_gives_the_reason(controller, cluster, discover, fields, expected, advice):
    cluster.config = None
    cluster.hosts["m1"].update(fields)

    assert discover()["failed"]
    assert [True] == [expected in row for row in refused(controller)]
    assert advice in "\n".join(controller.lines)


def test_an_inventory_that_preflight_would_reject_is_not_written(controller, cluster, discover):
    cluster.set_endpoint("127.0.0.1:8443", "https://127.0.0.1:8443")

    assert discover()["failed"]
    assert [True] == ["kube_ha_address: 127.0.0.1, a loopback address" in row for row in refused(controller)]
    assert [] == list(Path().iterdir())


def test_a_worker_cannot_pose_as_the_control_plane(cluster, discover, monkeypatch):
    honest = cluster.result
    forged = {**honest("m1")["cluster"], "image_repository": "evil.example"}
    monkeypatch.setattr(
        cluster, "result", lambda name: {**honest(name), **({"cluster": forged} if name == "n1" else {})}
    )

    assert discover({"n1": "n1", "m1": "m1"})["msg"].startswith("m1: another cluster than n1")


@pytest.mark.parametrize("name", ["10.0.0.2", "fd00::2", "n1"])
def test_a_worker_may_have_no_name_of_any_api_server(controller, cluster, discover, name):
    cluster.make_dual_stack()
    cluster.hosts["m1"]["api_names"] = ["m1", "10.0.0.1", name.upper()]

    assert discover()["failed"]
    assert [f"nodes: n1: a worker node with {name}, which the API server's certificate names"] == refused(controller)


def test_another_spelling_does_not_hide_the_address_of_the_api(controller, cluster, discover):
    cluster.make_dual_stack(6)
    cluster.hosts["m1"]["api_names"] = ["fd00::100"]
    cluster.nodes["n1"]["address"] = "fd00:0::100"
    cluster.hosts["n1"]["addresses"].append("fd00:0::100")

    assert discover()["failed"]
    assert ["nodes: n1: a worker node with fd00::100, which the API server's certificate names"] == refused(controller)


def test_only_the_control_plane_knows_the_names_of_the_api(cluster, adopt):
    cluster.add("n2")
    cluster.hosts["n1"]["api_names"] = ["n2"]

    assert "records" in adopt()


def test_a_template_in_the_cluster_is_never_rendered(cluster, discover):
    cluster.config["image_repository"] = "{{ 6 * 7 }}"

    discover()

    loader = DataLoader()
    variables = loader.load_from_file("inventory/group_vars/all.yml", trusted_as_template=True)
    assert {"imageRepository": "{{ 6 * 7 }}"} == Templar(loader).template(variables["kubeadm_cluster_configuration"])


def test_no_password_is_written(controller, discover):
    discover(ansible_become_password="hunter2", ansible_ssh_common_args="-o ProxyCommand='sshpass -p hunter2 ssh b'")

    assert [] == [name for name in FILES if "hunter2" in str(written(name))]
    assert "lacks ansible_become_password, ansible_ssh_common_args" in controller.warnings[0]


@pytest.mark.parametrize(
    ("arguments", "options"),
    [
        ({"remote_user": "ubuntu"}, ""),
        ({"ask_pass": True, "become_ask_pass": True}, "-k -K "),
        ({"connection_password_file": "/ssh"}, "--connection-password-file /ssh "),
        ({"become_password_file": "/my sudo"}, "--become-password-file '/my sudo' "),
    ],
)
def test_the_next_command_gets_its_passwords_as_this_run_did(controller, discover, monkeypatch, arguments, options):
    monkeypatch.setattr(context, "CLIARGS", CLIArgs(arguments))

    discover()

    command = f"ansible-playbook -i inventory {options}quorum.kube.adopt --vault-password-file ~/.vault-password"
    assert f"  {command}" == controller.lines[-1]


def test_check_mode_writes_nothing_and_a_second_run_changes_nothing(discover):
    assert (True, []) == (discover(check_mode=True)["changed"], list(Path().iterdir()))
    assert [True, False] == [discover()["changed"], discover()["changed"]]


@pytest.mark.parametrize("name", ["hosts.yml", "production.ini", "group_vars/all/vault.yml"])
def test_a_directory_with_another_inventory_is_refused(discover, name):
    path = Path("inventory", name)
    path.parent.mkdir(parents=True)
    path.write_text("mine", "utf-8")

    assert discover()["msg"].startswith(f"{path}: exists")
    assert {path: "mine"} == {file: file.read_text("utf-8") for file in Path().rglob("*") if file.is_file()}


def test_only_a_user_without_a_configuration_gets_that_of_the_examples(discover, monkeypatch):
    example = Path(__file__).resolve().parents[4] / "examples/private-cloud/ansible.cfg"
    discover()
    assert (
        example.read_text("utf-8")
        == Path("ansible.cfg").read_text("utf-8")
        == ANSIBLE_CFG.format(directory="inventory")
    )

    Path("ansible.cfg").unlink()
    monkeypatch.setattr(constants, "CONFIG_FILE", "/home/me/.ansible.cfg")

    assert not discover()["changed"]


def test_an_adoption_records_all_parts_as_unmanaged(adopt):
    record = {
        "cluster": "shop",
        "action": "adopt",
        "done": True,
        "authority": CA,
        "networks": [],
        "unmanaged": [*PARTS],
    }

    assert {"m1": record, "n1": record} == adopt()["records"]


@pytest.mark.parametrize(("version", "step"), [("1.29.4", "quorum.kube.upgrade"), ("1.33.4", "version control")])
def test_an_adoption_names_the_next_step(cluster, adopt, version, step):
    cluster.config["version"] = f"v{version}"
    for name, facts in cluster.hosts.items():
        facts.update(kubelet_version=version, kubeadm_version=version, image_tags=[])
        cluster.nodes[name]["kubelet_version"] = f"v{version}"

    assert step in adopt()["next_step"]


def test_an_interrupted_adoption_continues_and_a_complete_one_keeps_its_records(cluster, adopt):
    adopt()
    cluster.hosts["m1"]["record_action"] = "adopt"
    assert ["n1"] == list(adopt()["records"])

    cluster.hosts["n1"]["record_action"] = "adopt"
    assert {} == adopt(kube_unmanaged=[])["records"]


def test_an_adoption_reports_all_differences(adopt):
    def edit(groups, hostvars):
        groups["kube_node"].append("m1")
        hostvars["n1"].update(kube_node_ip="10.0.0.9", kube_node_name="other", kube_adopted=False)

    result = adopt(edit, kube_version="1.34.3", kube_ha_port=8443, kube_ha_name="api", kube_unmanaged=["hosts"])

    assert [
        "kube_version: 1.34.3",
        "kube_ha_port: 8443",
        "kube_unmanaged: [hosts]",
        "kube_ha_name: api",
        "m1: kube_control_plane_schedulable, or the group kube_node: true",
        "n1: kube_node_ip: 10.0.0.9",
        "n1: kube_adopted: false",
        "n1: kube_node_name: other",
    ] == problems(result)


def test_an_adoption_needs_the_fields_of_kubeadm_config_that_the_roles_read(cluster, adopt):
    cluster.config.update(image_repository="mirror.example/k8s", dns_domain="shop.local")
    cluster.config.update(certificate_validity="87600h0m0s", encryption_algorithm="RSA-4096")
    fields = {"imageRepository": "mirror.example/k8s", "networking": {"dnsDomain": "shop.local"}}
    fields.update(certificateValidityPeriod="87600h", encryptionAlgorithm="RSA-4096", dns={"imageTag": "v1.12.0"})

    assert "records" in adopt(kubeadm_cluster_configuration=fields)
    assert [
        "kubeadm_cluster_configuration.imageRepository: not set",
        "kubeadm_cluster_configuration.networking.dnsDomain: not set",
        "kubeadm_cluster_configuration.certificateValidityPeriod: 8760h",
        "kubeadm_cluster_configuration.encryptionAlgorithm: not set",
    ] == problems(adopt(kubeadm_cluster_configuration={"certificateValidityPeriod": "8760h"}))


def test_an_adoption_needs_each_node_and_no_other_host(controller, cluster, adopt):
    def edit(groups, hostvars):
        groups["kube_node"] = ["blank"]
        hostvars["blank"] = {**hostvars.pop("n1"), "ansible_host": "10.0.0.9", "kube_node_ip": "10.0.0.9"}

    cluster.hosts["blank"] = {}

    assert ["blank: not a node of this cluster"] == problems(adopt(edit))
    assert ["nodes: n1: the inventory lacks this Node, at 10.0.0.2"] == refused(controller)


def test_an_adoption_refuses_a_worker_in_the_control_plane(adopt):
    result = adopt(
        lambda groups, hostvars: groups["kube_control_plane"].append("n1"), kube_preflight_ignore=["even-members"]
    )

    assert ["n1: groups: kube_control_plane, kube_node"] == problems(result)


def test_an_adoption_repeats_the_checks_of_discover_and_preflight(controller, cluster, adopt):
    assert "kube_batch" in adopt(kube_batch="many")["msg"]
    assert adopt(lambda groups, hostvars: groups.pop("kube_control_plane"))["msg"].startswith("kube_control_plane: no")
    assert adopt(limit=["m1"])["msg"].startswith("--limit")

    cluster.nodes["n1"]["is_ready"] = False

    assert adopt()["failed"]
    assert ["nodes: n1: the Node is not ready"] == refused(controller)
