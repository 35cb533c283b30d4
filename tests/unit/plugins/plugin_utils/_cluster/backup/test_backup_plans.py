# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""When a backup or a restore may start."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._backup.backup import Backup, RestoreState
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.backup.plan import (
    describe_restore,
    plan_backup,
    plan_restore,
    saved_settings,
)
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.topology_fact import topology

CONTROL_PLANE, HOSTS = ["m1", "m2", "m3"], ["m1", "m2", "m3", "n1"]
ADDRESSES = {name: f"10.0.0.{number}" for number, name in enumerate(HOSTS, 1)}
COMMON = {"kube_ha_address": "10.0.0.100", "kube_ha_name": "api.example.com", "kube_version": "1.36.3"}
TOPOLOGY = topology(
    {name: {**COMMON, "ansible_host": address} for name, address in ADDRESSES.items()},
    {"all": HOSTS, "kube_control_plane": CONTROL_PLANE, "kube_node": ["n1"]},
)
CLUSTER = {"etcd": {"external": {}}, "kubernetesVersion": "v1.36.3", "networking": {"serviceSubnet": "10.96.0.0/16"}}
SETTINGS = saved_settings(TOPOLOGY, CLUSTER)
BACKUP = Backup("T", SETTINGS, "same", CLUSTER, {}, ["m1", "n1", "old"], {"m1": "10.9.0.1"}, "3.6.14", 7, 1 << 30)
BLANK = RestoreState(is_node=False, has_etcd=False, ca_cert_hash="", staged="", free_bytes=1 << 40, running=[])
NODE = BLANK._replace(is_node=True, ca_cert_hash="same", kubelet_version="1.36.3")


def restore(settings=None, backup=BACKUP, etcd_version="3.6.1", **states):
    found = {name: state for name in HOSTS if (state := states.get(name, BLANK))}
    return plan_restore(backup, {**TOPOLOGY, **(settings or {})}, found, etcd_version)


def problems(plan, *args, **options):
    with pytest.raises(InputError) as error:
        plan(*args, **options)
    return [f"{problem.place}: {problem.found}" for problem in error.value.problems]


def test_a_backup_does_not_need_the_first_host():
    errors, settings = {"m1": "down", "m2": "", "m3": ""}, {**TOPOLOGY, "backup_vault_id": "prod"}

    assert ("m2", "m3", "prod") == plan_backup(settings, errors, ["m3"], ["dev", "prod"])


def test_a_backup_reports_all_problems():
    expected = ["vault password: none", "m1: down", "etcd: no member runs on the hosts that respond"]

    assert expected == problems(plan_backup, TOPOLOGY, {"m1": "down"}, [], [])


def test_a_backup_does_not_guess_its_password():
    assert ["kube_backup_vault_id: ''"] == problems(plan_backup, TOPOLOGY, {"m1": ""}, ["m1"], ["dev", "prod"])


def test_a_backup_takes_keys_and_snapshot_from_one_host_if_it_can():
    assert ("m2", "m2", "dev") == plan_backup(TOPOLOGY, {"m1": "down", "m2": ""}, ["m1", "m2"], ["dev"])


def test_a_backup_needs_kubeadm_and_the_requested_password():
    arguments = ({"m1": ""}, ["m1"], ["dev"])

    assert ["kube_bootstrap: none"] == problems(plan_backup, {**TOPOLOGY, "bootstrap": "none"}, *arguments)
    assert ["kube_backup_vault_id: 'prod'"] == problems(
        plan_backup, {**TOPOLOGY, "backup_vault_id": "prod"}, *arguments
    )


def test_a_backup_has_the_settings_of_the_cluster_and_not_those_of_the_inventory():
    networking = {"podSubnet": "10.1.0.0/16,FD00:0::/64", "serviceSubnet": "10.2.0.0/16,fd01::/108"}

    saved = saved_settings(TOPOLOGY, {"etcd": {"local": {}}, "kubernetesVersion": "v1.35.1", "networking": networking})

    changed = {
        "etcd_mode": "stacked",
        "pod_subnet": "10.1.0.0/16,fd00::/64",
        "service_subnet": "10.2.0.0/16,fd01::/108",
        "version": "1.35.1",
    }
    assert {**SETTINGS, **changed} == saved


def test_a_restore_needs_the_families_of_the_backup_even_if_its_settings_name_only_the_first():
    dual = {"pod_subnet": "10.244.0.0/16,fd44::/56", "service_subnet": "10.96.0.0/16,fd96::/112"}
    networking = {"podSubnet": dual["pod_subnet"], "serviceSubnet": dual["service_subnet"]}
    backup = BACKUP._replace(cluster_configuration={**CLUSTER, "networking": networking})

    assert CONTROL_PLANE == restore(dual, backup).upload
    assert ["kube_pod_subnet: 10.244.0.0/16", "kube_service_subnet: 10.96.0.0/16"] == problems(restore, backup=backup)
    assert [f"kube_{key}: {value}" for key, value in dual.items()] == problems(restore, dual)


def test_an_interrupted_restore_knows_its_api_server_at_the_second_address():
    hosts = [{**host, "addresses": [host["address"], f"fd00::{host['address'][-1]}"]} for host in TOPOLOGY["hosts"]]

    assert ["m2", "m3"] == restore({"hosts": hosts}, m1=NODE._replace(staged=BACKUP.name, running=["fd00::1"])).upload


def test_only_a_host_that_gets_the_snapshot_needs_room_for_it():
    backup, full = BACKUP._replace(settings={**SETTINGS, "etcd_mode": "stacked"}), BLANK._replace(free_bytes=0)

    assert CONTROL_PLANE == restore({"etcd_mode": "stacked"}, backup, m2=full, n1=full).upload


def test_blank_hosts_take_over_the_nodes_with_their_names():
    assert (CONTROL_PLANE, CONTROL_PLANE, {"m1": "10.0.0.1", "n1": "10.0.0.4"}, ["old"]) == restore()


@pytest.mark.parametrize(
    ("unmanaged", "fix"),
    [
        pytest.param(["coredns"], "quorum.kube.reset makes a host blank", id="a managed node"),
        pytest.param(["kubelet"], "reinstall or replace it, and set kube_adopted: false", id="an adopted node"),
    ],
)
def test_a_restore_advises_a_reset_only_where_that_makes_the_host_blank(unmanaged, fix):
    hosts = [{**host, "unmanaged": unmanaged} for host in TOPOLOGY["hosts"]]

    with pytest.raises(InputError) as error:
        restore({"hosts": hosts}, m1=NODE)

    assert error.value.problems[0].expected.endswith(fix)


def test_a_surviving_worker_stays():
    assert (CONTROL_PLANE, CONTROL_PLANE, {"m1": "10.0.0.1"}, ["old"]) == restore(n1=NODE)


@pytest.mark.parametrize("version", ["", "1.36.3+vendor"])
def test_a_missing_kubelet_or_another_build_does_not_stop_a_restore(version):
    assert CONTROL_PLANE == restore(n1=NODE._replace(kubelet_version=version)).upload


def test_a_worker_does_not_take_over_a_control_plane_node():
    assert ["n1", "old"] == restore(backup=BACKUP._replace(api_servers={"n1": "10.9.0.1"})).deleted


def test_a_host_without_a_kubelet_does_not_take_over_a_node():
    assert ["n1", "old"] == restore({"nodes": []}).deleted


def test_a_stacked_etcd_starts_on_one_host():
    backup = BACKUP._replace(settings={**SETTINGS, "etcd_mode": "stacked"})

    assert ["m1"] == restore({"etcd_mode": "stacked"}, backup, etcd_version="3.5.1").snapshot_hosts


def test_a_host_that_gets_no_backup_cannot_claim_an_interrupted_restore():
    assert ["m2: part of a cluster"] == problems(restore, m2=NODE, n1=BLANK._replace(staged=BACKUP.name))


def test_an_interrupted_restore_continues():
    staged = BLANK._replace(staged=BACKUP.name, running=["10.0.0.1"])

    assert ["m3"] == restore({"port": 443}, m1=NODE, m2=staged, n1=NODE).upload


@pytest.mark.parametrize(
    ("options", "expected"),
    [
        ({"m2": None, "n1": None}, "m2: excluded or unreachable"),
        ({"m2": NODE}, "m2: part of a cluster"),
        ({"m2": BLANK._replace(has_etcd=True)}, "m2: part of a cluster"),
        ({"m2": NODE._replace(staged="other")}, "m2: an incomplete restore of other"),
        ({"m2": BLANK._replace(free_bytes=2 << 30)}, "m2: 2048 MiB free in /var/lib"),
        ({"n1": NODE._replace(ca_cert_hash="other")}, "n1: a node of another cluster"),
        ({"n1": NODE._replace(kubelet_version="1.37.2")}, "n1: a node with kubelet 1.37.2"),
        ({"n1": NODE._replace(kubelet_version="1.36.2")}, "n1: a node with kubelet 1.36.2"),
        ({"n1": NODE, "settings": {"address": "10.0.0.99"}}, "n1: a node with the old API endpoint"),
        ({"n1": BLANK._replace(running=["10.9.0.1"])}, "the cluster of the backup: still runs on 10.9.0.1"),
        ({"m1": BLANK._replace(running=["10.0.0.4"])}, "the cluster of the backup: still runs on 10.0.0.4"),
        ({"settings": {"version": "1.37.2"}}, "kube_version: 1.37.2"),
        ({"settings": {"service_subnet": "10.97.0.0/16"}}, "kube_service_subnet: 10.97.0.0/16"),
        ({"settings": {"pod_subnet": "10.1.0.0/16"}}, "kube_pod_subnet: 10.1.0.0/16"),
        ({"settings": {"cluster_name": "other"}}, "kube_cluster_name: other"),
        ({"settings": {"etcd_mode": "stacked"}}, "kube_etcd: stacked"),
        ({"settings": {"bootstrap": "none"}}, "kube_bootstrap: none"),
        *(
            ({"n1": NODE, "settings": {key: "other"}}, "n1: a node with the old API endpoint")
            for key in ("mode", "name", "port")
        ),
        ({"etcd_version": "3.5.33"}, "etcd_version: 3.5.33"),
    ],
)
def test_an_unsafe_restore_is_rejected(options, expected):
    assert [expected] == problems(restore, **options)


def test_an_adopted_worker_may_differ_only_in_its_patch_version():
    adopted = {"hosts": [{**host, "unmanaged": ["kubelet"]} for host in TOPOLOGY["hosts"]]}

    assert CONTROL_PLANE == restore(adopted, n1=NODE._replace(kubelet_version="1.36.2")).upload
    assert ["n1: a node with kubelet 1.37.2"] == problems(
        restore, settings=adopted, n1=NODE._replace(kubelet_version="1.37.2")
    )


def test_twice_the_snapshot_and_two_segments_of_the_wal_are_enough_room():
    assert CONTROL_PLANE == restore(m2=BLANK._replace(free_bytes=(2 << 30) + (128 << 20))).upload


def test_the_plan_that_the_user_confirms_names_the_nodes_that_are_deleted():
    lines = describe_restore(BACKUP, TOPOLOGY, restore()).splitlines()
    short = describe_restore(BACKUP, TOPOLOGY, restore()._replace(upload=[], rejoining={}, deleted=[])).splitlines()

    assert "  4. delete the nodes that have no successor in the inventory: old" == lines[5]
    assert (8, 5) == (len(lines), len(short))
