# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The preflight checks of the etcd variables."""

from __future__ import annotations

import subprocess

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.hostvars import Unresolved, read_inventory
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.preflight.engine import check_inventory
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.preflight.role_options import role_options
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.topology_fact import topology

SITE = {"kube_ha_address": "10.77.0.100", "kube_ha_name": "api.k8s.lan", "kube_cluster_name": "example"}
HOSTS = {"m1": "10.77.0.11", "m2": "10.77.0.12", "m3": "10.77.0.13", "n1": "10.77.0.21"}
GROUPS = {"all": [*HOSTS, "safe"], "kube_control_plane": ["m1", "m2", "m3"], "kube_node": ["n1"]}
CA_HOSTS = "localhost, or a host of the inventory that is not a member"


@pytest.fixture(scope="module")
def directory(tmp_path_factory):
    """The directory of an inventory with the CA key where the role keeps it by default."""
    path = tmp_path_factory.mktemp("inventory")
    (path / ".etcd-ca" / "example").mkdir(parents=True)
    sealed = ("-aes256", "-pass", "pass:right", "-out", path / ".etcd-ca" / "example" / "ca.key")
    subprocess.run(
        ["openssl", "genpkey", "-algorithm", "EC", "-pkeyopt", "ec_paramgen_curve:P-256", *sealed], check=True
    )
    return path


def hostvars(directory, **more):
    return {name: {**SITE, "inventory_dir": str(directory), "ansible_host": at, **more} for name, at in HOSTS.items()}


def reported(hostvars, groups=None, more=None):
    findings = check_inventory(read_inventory(hostvars, groups or GROUPS, role_options() if more is None else more))[1]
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
                    "three numbers such as 3.6.18",
                )
            ],
            id="a version that does not exist",
        ),
        pytest.param(
            {"etcd_version": 3.6, "etcd_extra_flags": {"initial-cluster": "", "experimental-old": 1}},
            [
                ("inventory", "etcd_version", '"3.6" is not an etcd version', "three numbers such as 3.6.18"),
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
            [("inventory", "etcd_version", "a list", "a string")],
            id="a form that is reported already",
        ),
        pytest.param(
            {"etcd_ca_host": "m2"},
            [("inventory", "etcd_ca_host", "m2 is a member", "localhost, or another host of the inventory")],
            id="E30: a member keeps the key",
        ),
        pytest.param(
            {"etcd_ca_host": "nowhere"},
            [("inventory", "etcd_ca_host", "nowhere is not in the inventory", CA_HOSTS)],
            id="an unknown CA host",
        ),
        pytest.param(
            {"kube_source": "local"},
            [("inventory", "kube_source_dir", "''", "the directory of the binaries, because kube_source is local")],
            id="programs that are nowhere",
        ),
        pytest.param({"etcd_ca_host": "safe", "etcd_ca_passphrase": "?"}, [], id="another host's key is not here"),
        pytest.param({"etcd_ca_dir": "/nowhere", "etcd_ca_passphrase": "?"}, [], id="a CA that does not exist yet"),
    ],
)
def test_invalid_etcd_variables_are_reported(directory, variables, expected):
    assert expected == reported(hostvars(directory, **{"etcd_ca_passphrase": "right", **variables}))


def test_a_key_that_cannot_be_decrypted_is_reported(directory):
    place = directory / ".etcd-ca" / "example" / "ca.key"
    expected = f"the passphrase of {place}, or none when the key has none"

    assert [("inventory", "etcd_ca_passphrase", f"{place} cannot be decrypted without one", expected)] == reported(
        hostvars(directory)
    )
    assert [("inventory", "etcd_ca_passphrase", f"{place} cannot be decrypted with it", expected)] == reported(
        hostvars(directory, etcd_ca_passphrase="wrong")
    )


def test_a_certificate_without_its_key_is_reported(tmp_path):
    (tmp_path / "ca.crt").touch()

    (row,) = reported(hostvars(tmp_path, etcd_ca_dir=str(tmp_path)))

    assert ("inventory", "etcd_ca_dir") == row[:2]
    assert row[2].startswith(f"{tmp_path / 'ca.crt'} exists, but cannot read {tmp_path / 'ca.key'}: ")


def test_a_passphrase_that_only_a_later_task_knows_is_left_to_the_role(directory):
    inventory = read_inventory(hostvars(directory), GROUPS, role_options())
    hosts = [
        host._replace(variables={**host.variables, "etcd_ca_passphrase": Unresolved("later")})
        for host in inventory.hosts
    ]

    assert [] == check_inventory(inventory._replace(hosts=tuple(hosts)))[1]


def test_no_passphrase_is_needed_without_the_role(directory):
    assert [] == reported(hostvars(directory, etcd_version="9"), more=())
    assert [] == reported(hostvars(directory, etcd_version="9", kube_etcd="stacked"))


def test_an_error_of_one_member_names_that_member(directory):
    variables = hostvars(directory, etcd_ca_passphrase="right")
    variables["m2"]["etcd_version"] = "3.5.2"
    variables["n1"]["etcd_version"] = "is no member"

    assert [("m2", "etcd_version")] == [row[:2] for row in reported(variables)]


def test_inventory_and_role_errors_are_raised_together(directory):
    variables = hostvars(directory, etcd_version="3.6", etcd_quota_bytes="much", etcd_ca_passphrase="wrong")
    variables["m2"]["ansible_host"] = HOSTS["m1"]

    with pytest.raises(InputError) as caught:
        topology(variables, {**GROUPS, "etcd": ["m1", "m2"]}, ["etcd"])

    assert [
        "inventory: etcd: 2 members",
        "m2: kube_node_ip: 10.77.0.11, also used by m1",
        "inventory: etcd_quota_bytes: 'much'",
        'inventory: etcd_version: "3.6" is not an etcd version',
        f"inventory: etcd_ca_passphrase: {directory}/.etcd-ca/example/ca.key cannot be decrypted with it",
    ] == [line.split(" (expected")[0] for line in str(caught.value).splitlines()]


def test_too_many_members_are_reported():
    names = {f"m{number}": f"10.77.0.{number}" for number in range(1, 10)}
    variables = {name: {**SITE, "ansible_host": address} for name, address in names.items()}

    assert [("inventory", "kube_control_plane", "9 members", "at most 7")] == reported(
        variables, {"kube_control_plane": list(names)}
    )
