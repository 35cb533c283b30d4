# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the role etcd would refuse, told with the mistakes of the inventory in one run."""

from __future__ import annotations

import subprocess

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.errors import InputError
from ansible_collections.quorum.kube.plugins.plugin_utils.inventory.hostvars import Unreadable, read
from ansible_collections.quorum.kube.plugins.plugin_utils.preflight import judge_inventory
from ansible_collections.quorum.kube.plugins.plugin_utils.preflight.role_options import role_options
from ansible_collections.quorum.kube.plugins.plugin_utils.topology_fact import topology

SITE = {"kube_ha_address": "10.77.0.100", "kube_ha_name": "api.k8s.lan", "kube_cluster_name": "guide"}
HOSTS = {"m1": "10.77.0.11", "m2": "10.77.0.12", "m3": "10.77.0.13", "n1": "10.77.0.21"}
GROUPS = {"all": [*HOSTS, "safe"], "kube_control_plane": ["m1", "m2", "m3"], "kube_node": ["n1"]}
KEEPERS = "localhost, or a host of the inventory that is not a member"


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    """The folder of an inventory with the authority's key where the role keeps it by default."""
    made = tmp_path_factory.mktemp("inventory")
    (made / ".etcd-ca" / "guide").mkdir(parents=True)
    sealed = ("-aes256", "-pass", "pass:right", "-out", made / ".etcd-ca" / "guide" / "ca.key")
    subprocess.run(
        ["openssl", "genpkey", "-algorithm", "EC", "-pkeyopt", "ec_paramgen_curve:P-256", *sealed], check=True
    )
    return made


def hostvars(folder, **more):
    return {name: {**SITE, "inventory_dir": str(folder), "ansible_host": at, **more} for name, at in HOSTS.items()}


def told(hostvars, groups=None, more=None):
    findings = judge_inventory(read(hostvars, groups or GROUPS, role_options() if more is None else more))[1]
    return [(finding.host, finding.variable, finding.found, finding.expected) for finding in findings]


@pytest.mark.parametrize(
    ("variables", "expected"),
    [
        pytest.param({}, [], id="right"),
        pytest.param(
            {"etcd_version": "3.6.99.1"},
            [
                (
                    "inventory",
                    "etcd_version",
                    '"3.6.99.1" is not an etcd version',
                    "three numbers such as 3.6.14",
                )
            ],
            id="a version that does not exist",
        ),
        pytest.param(
            {"etcd_version": 3.6, "etcd_extra_flags": {"initial-cluster": "", "experimental-old": 1}},
            [
                ("inventory", "etcd_version", '"3.6" is not an etcd version', "three numbers such as 3.6.14"),
                ("inventory", "etcd_extra_flags", "--initial-cluster", "no flag that sets the cluster identity"),
            ],
            id="a number for a version",
        ),
        pytest.param(
            {"etcd_extra_flags": {"name": "m9"}},
            [("inventory", "etcd_extra_flags", "--name", "no flag that sets the cluster identity")],
            id="a flag of the role's own",
        ),
        pytest.param(
            {"etcd_version": ["3.6.14"]},
            [("inventory", "etcd_version", "['3.6.14']", "a text")],
            id="a form that is told already",
        ),
        pytest.param(
            {"etcd_ca_host": "m2"},
            [("inventory", "etcd_ca_host", "m2 is a member", "localhost, or another host of the inventory")],
            id="E30: a member keeps the key",
        ),
        pytest.param(
            {"etcd_ca_host": "nowhere"},
            [("inventory", "etcd_ca_host", "nowhere is not in the inventory", KEEPERS)],
            id="nobody keeps the key",
        ),
        pytest.param(
            {"kube_source": "local"},
            [("inventory", "kube_source_dir", "''", "the folder of the programs, because kube_source is local")],
            id="programs that are nowhere",
        ),
        pytest.param({"etcd_ca_host": "safe", "etcd_ca_passphrase": "?"}, [], id="another host's key is not here"),
        pytest.param(
            {"etcd_ca_dir": "/nowhere", "etcd_ca_passphrase": "?"}, [], id="an authority that is not made yet"
        ),
    ],
)
def test_what_the_role_would_refuse_is_told_before_it(folder, variables, expected):
    assert expected == told(hostvars(folder, **{"etcd_ca_passphrase": "right", **variables}))


def test_a_key_that_does_not_open_is_told(folder):
    place = folder / ".etcd-ca" / "guide" / "ca.key"
    expected = f"the passphrase of {place}, or none when the key has none"

    assert [("inventory", "etcd_ca_passphrase", f"{place} cannot be decrypted without one", expected)] == told(
        hostvars(folder)
    )
    assert [("inventory", "etcd_ca_passphrase", f"{place} cannot be decrypted with it", expected)] == told(
        hostvars(folder, etcd_ca_passphrase="wrong")
    )


def test_a_certificate_without_its_key_is_told(tmp_path):
    (tmp_path / "ca.crt").touch()

    (row,) = told(hostvars(tmp_path, etcd_ca_dir=str(tmp_path)))

    assert ("inventory", "etcd_ca_dir") == row[:2]
    assert row[2].startswith(f"{tmp_path / 'ca.crt'} exists, but cannot read {tmp_path / 'ca.key'}: ")


def test_a_passphrase_that_only_a_later_task_knows_is_left_to_the_role(folder):
    inventory = read(hostvars(folder), GROUPS, role_options())
    hosts = [
        host._replace(variables={**host.variables, "etcd_ca_passphrase": Unreadable("later")})
        for host in inventory.hosts
    ]

    assert [] == judge_inventory(inventory._replace(hosts=tuple(hosts)))[1]


def test_who_does_not_run_the_role_needs_no_passphrase(folder):
    assert [] == told(hostvars(folder, etcd_version="9"), more=())
    assert [] == told(hostvars(folder, etcd_version="9", kube_etcd="stacked"))


def test_a_mistake_of_one_member_is_told_of_it(folder):
    variables = hostvars(folder, etcd_ca_passphrase="right")
    variables["m2"]["etcd_version"] = "3.5.2"
    variables["n1"]["etcd_version"] = "is no member"

    assert [("m2", "etcd_version")] == [row[:2] for row in told(variables)]


def test_the_inventory_and_the_role_are_refused_in_one_run(folder):
    variables = hostvars(folder, etcd_version="3.6", etcd_quota_bytes="much", etcd_ca_passphrase="wrong")
    variables["m2"]["ansible_host"] = HOSTS["m1"]

    with pytest.raises(InputError) as caught:
        topology(variables, {**GROUPS, "etcd": ["m1", "m2"]}, ["etcd"])

    assert [
        "inventory: etcd: 2 members",
        "m2: kube_node_ip: 10.77.0.11, which is m1's",
        "inventory: etcd_quota_bytes: 'much'",
        'inventory: etcd_version: "3.6" is not an etcd version',
        f"inventory: etcd_ca_passphrase: {folder}/.etcd-ca/guide/ca.key cannot be decrypted with it",
    ] == [line.split(" (expected")[0] for line in str(caught.value).splitlines()]


def test_more_members_than_etcd_advises_are_told():
    names = {f"m{number}": f"10.77.0.{number}" for number in range(1, 10)}
    variables = {name: {**SITE, "ansible_host": address} for name, address in names.items()}

    assert [("inventory", "kube_control_plane", "9 members", "at most 7")] == told(
        variables, {"kube_control_plane": list(names)}
    )
