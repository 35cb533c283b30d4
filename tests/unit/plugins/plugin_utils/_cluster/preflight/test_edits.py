# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each definition has a class of change, and each one that can never change is refused on a running host.

tests/playbooks/scale/test_edits.py tests the other classes.
"""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.change_classes import NEVER
from ansible_collections.quorum.kube.plugins.module_utils._identity.identity import Identity
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.fields import Change
from ansible_collections.quorum.kube.plugins.module_utils._preflight.host.role_checks import check_role
from ansible_collections.quorum.kube.plugins.module_utils._settings.request import (
    Request,
    fixed_problems,
    proxy_changes,
)
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.variables.definitions import (
    HOST_PROPERTIES,
    VARIABLES,
)
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.preflight.engine import run_checks
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.preflight.probes import host_options
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.preflight.role_options import (
    change_class,
    role_options,
)
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.preflight.wiring import overridden_variables
from ansible_collections.quorum.kube.tests.unit.plugins.modules.test_unmanaged_services import add_container
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._cluster.preflight.test_hosts import (
    ADDRESSES,
    GROUPS,
    healthy,
    inventory,
)
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._cluster.preflight.test_roles import (
    API_SERVER,
    JOINED,
    KUBEADM,
    SH,
)

NAMES = [*VARIABLES, *role_options()]
RUNNING = {"kube_bootstrap": "kubeadm", "kube_version": "1.36.3"}
FILES = {
    **JOINED,
    API_SERVER: JOINED[API_SERVER] + "    - --service-cluster-ip-range=10.96.0.0/16\n",
    "/etc/kubernetes/manifests/kube-controller-manager.yaml": "    - --cluster-cidr=10.244.0.0/16\n",
    "/etc/keepalived/keepalived.conf": "vrrp_instance a {\n virtual_router_id 51\n virtual_ipaddress { ::1 }\n}",
    "/etc/kubernetes/kubelet.conf": "",
    "/etc/quorum.kube/pods.conflist": "",
    "/etc/systemd/system/kubelet.service": "ExecStart=/usr/local/bin/kubelet\n",
    "/usr/local/bin/kubelet": SH + "v1.36.3",
    "/etc/etcd/initial.env": "ETCD_INITIAL_CLUSTER_TOKEN=example\n",
    "/etc/systemd/system/etcd.service": f'"--data-dir=/var/lib/etcd" "--listen-peer-urls=https://{ADDRESSES["m1"]}:2380"',
    "/var/lib/etcd/member/file": "",
    "/etc/fstab": "/dev/sdb /data ext4 nofail\n",
    "/proc/self/mountinfo": "1 0 8:1 / / rw - ext4 /dev/sda1 rw\n2 1 8:16 / /data rw - ext4 /dev/sdb rw\n",
}
# A new value for each variable of the class `never`.
EDITS = {
    "container_runtime_systemd_cgroup": False,
    "etcd_cluster_token": "other",
    "etcd_data_dir": "/data",
    "etcd_wal_dir": "/wal",
    "kube_cluster_name": "other",
    "kube_data_dir": "/data/kube",
    "kube_etcd": "stacked",
    "kube_node_ip": "10.77.0.99",
    "kube_node_name": "other",
    "kube_pod_subnet": "10.245.0.0/16",
    "kube_service_subnet": "10.97.0.0/16",
    "kube_source": "packages",
    "kube_version": "1.36.4",
    "kubeadm_cri_socket": "unix:///run/other.sock",
}


@pytest.fixture(name="errors")
def fixture_errors(host):
    """Return a function that runs preflight with other variables on a running control plane node."""
    for path, content in FILES.items():
        host.write(path, content, 0o755)
    host.add_script("systemctl")
    add_container(host)

    def errors(name="m1", groups=None, roles=("container_runtime", "data_dir", "etcd", "kubeadm"), **variables):
        own = {
            key: variables.pop(key)
            for key in list(variables)
            if key in ("ansible_host", "kube_node_ip", "kube_node_name")
        }
        site = inventory({name: own}, groups, **{**RUNNING, "kube_network": "routed", **variables})
        options = host_options(site)[name]["roles"]
        options["kubeadm"].update(KUBEADM, control_plane=[["m1", "127.0.0.1"]])
        results = {role: check_role(host, role, options[role]) for role in roles if role in options}
        identity = Identity("example", "", False, "m1", "control plane node")._asdict()
        info = {**healthy("m1"), "pipelining": True, "identity": identity, "roles": json.loads(json.dumps(results))}
        return [" ".join(finding) for finding in run_checks(site, {name: info}) if finding.severity == "error"]

    assert [] == errors()
    return errors


def test_each_variable_and_each_option_of_a_role_says_how_it_changes():
    assert [] == [name for name in NAMES if not change_class(name)], "see docs/settings.md, What a change costs"


def test_each_refusal_has_a_reason_and_a_way_out():
    classes = [*map(change_class, NAMES), *HOST_PROPERTIES.values()]

    assert [] == [found for found in classes if found.kind == NEVER and not (found.subject and found.note)]


def test_each_variable_that_can_never_change_has_a_test():
    """Preflight refuses any value of an option that the playbooks set, and the role compares kube-proxy's mode."""
    fixed = {name for name in NAMES if getattr(change_class(name), "kind", "") == NEVER}

    assert {*EDITS, "kubeadm_proxy_mode"} == fixed - overridden_variables().keys()


@pytest.mark.parametrize("name", EDITS)
def test_preflight_refuses_an_edit_of_a_variable_that_can_never_change(errors, name):
    assert [row for row in errors(**{name: EDITS[name]}) if name in row and "address-on-host" not in row]


def test_the_role_refuses_another_mode_of_kube_proxy():
    changes = proxy_changes({"mode": "nftables"}, Request(proxy_mode="ipvs"), ())

    assert change_class("kubeadm_proxy_mode").subject in str(next(fixed_problems([], changes)))


def test_the_refusal_has_the_reason_and_the_way_out_of_the_definition(errors):
    (row,) = errors(kube_pod_subnet="10.245.0.0/16")

    assert "10.245.0.0/16 10.244.0.0/16, because nodes, pods and Services keep their addresses" in row
    assert "restore it, or create a new cluster" in row


@pytest.mark.parametrize(
    ("edit", "expected"),
    [
        ({"name": "m2"}, "the host is m1"),
        ({"ansible_host": "10.77.0.99"}, "fixed-setting m1 kube_node_ip"),
        ({"ansible_host": "10.77.0.99", "roles": ["etcd"]}, "fixed-setting m1 kube_node_ip"),
        (
            {"groups": {"kube_control_plane": ["m2"], "kube_node": ["m1", *GROUPS["kube_node"]]}},
            "has joined as a control",
        ),
        ({"kube_network": "vxlan"}, "routed, because --limit excludes m2"),
        ({"kube_ha_vrid": 7, "roles": ["keepalived"]}, "51, because --limit excludes m2, m3,"),
        ({"kube_network": "none"}, "no run removes a pod network"),
        ({"keepalived_additional_addresses": ["10.77.0.12"]}, "10.77.0.12, the address of m2"),
        ({"haproxy_status_port": 9000}, "9000, like haproxy_status_port"),
        ({"container_runtime_kernel_settings": {"net.ipv4.ip_forward": 0}}, "which the pod network needs"),
        ({"kube_etcd": "stacked", "etcd_quota_bytes": 1}, "etcd_quota_bytes set, but kubeadm runs etcd"),
        ({"kubeadm_hostname": "m2"}, "a variable that the playbooks override"),
    ],
)
def test_preflight_refuses_another_identity_and_the_harmful_values_of_other_variables(errors, edit, expected):
    assert expected in "\n".join(errors(**edit))


@pytest.mark.parametrize(
    "edit",
    [
        {"kube_source": "local", "kube_source_dir": "/programs", "kube_source_remote": True},
        {"kube_network": "vxlan", "groups": {"kube_control_plane": ["m1"], "kube_node": []}},
        {"etcd_data_dir": "/var/lib/etcd/"},
        {
            "kube_pod_subnet": "10.9.0.0/16",
            "kubeadm_cluster_configuration": {"networking": {"podSubnet": "10.244.0.0/16"}},
        },
    ],
)
def test_an_edit_that_a_node_can_follow_is_accepted(errors, edit):
    assert [] == errors(**edit)


def test_one_manifest_with_another_subnet_is_no_edit_of_the_inventory():
    def info(name, subnet):
        return {
            **healthy(name),
            "pipelining": True,
            "roles": {"kubeadm": {"problems": [], "running": {"kube_pod_subnet": subnet}}},
        }

    findings = run_checks(inventory(**RUNNING), {"m1": info("m1", "10.244.0.0/16"), "m2": info("m2", "10.9.0.0/16")})

    assert "fixed-setting" not in [finding.check for finding in findings]


@pytest.mark.parametrize("flag", ["leader-elect", "allocate-node-cidrs"])
def test_a_flag_whose_harm_shows_only_later_is_refused(flag):
    assert list(fixed_problems([Change(("controllerManager", "extraArgs", flag), None, "false")], []))


@pytest.mark.parametrize(
    ("running", "variables"),
    [
        ({"kube_node_name": 5}, {}),
        ({"no_variable": "a"}, {}),
        ({"kube_ha_vrid": "7"}, {"kube_ha_mode": "external"}),
        ({"kube_vxlan_port": "1"}, {"kube_network": "routed"}),
        ({}, {"kube_ha_mode": "external", "haproxy_status_port": 9000}),
        ({}, {"keepalived_additional_addresses": ["10.77.0.200"]}),
        ({}, {"kube_network": "none", "container_runtime_kernel_settings": {"net.ipv4.ip_forward": 0}}),
        ({}, {"kube_etcd": "external", "etcd_quota_bytes": 2**31}),
        ({}, {"kube_etcd": "stacked", "etcd_backup_keep": 3, "container_runtime_systemd_cgroup": True}),
    ],
)
def test_a_value_that_is_unused_or_harmless_is_accepted(running, variables):
    assert [] == edit_errors(running, variables)


@pytest.mark.parametrize(
    ("running", "variables", "check"),
    [
        ({"kube_vxlan_port": "1"}, {"kube_network": "vxlan"}, "limit"),
        ({"kube_network": "routed"}, {"kube_network": "none"}, "fixed-setting"),
        ({"kube_node_name": "old"}, {"kube_network": "none"}, "fixed-setting"),
    ],
)
def test_an_edit_is_refused_once(running, variables, check):
    assert [check] == edit_errors(running, variables)


def edit_errors(running, variables):
    info = {**healthy("m1"), "pipelining": True, "roles": {"kubeadm": {"problems": [], "running": running}}}
    findings = run_checks(inventory(**RUNNING, **variables), {"m1": info})
    return [finding.check for finding in findings if finding.check in ("fixed-setting", "limit", "overridden", "value")]


@pytest.mark.parametrize(("name", "checks"), [("m2", []), ("n1", ["value"])])
def test_only_a_member_can_be_rebuilt(name, checks):
    assert checks == edit_errors({}, {"kube_etcd_rebuild": name})
