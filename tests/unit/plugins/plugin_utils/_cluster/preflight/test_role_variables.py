# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The preflight checks of role variables."""

from __future__ import annotations

import cProfile
import re
import sys
from pathlib import Path

import pytest
from ansible.errors import AnsibleTemplateSyntaxError, AnsibleUndefinedVariable
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.hostvars import read_inventory
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.preflight.engine import check_inventory
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.preflight.role_options import (
    role_options,
    role_prefixes,
)
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.preflight.wiring import overridden_variables

COLLECTION = Path(__file__).parents[6]
SITE = {"kube_ha_address": "10.77.0.100", "kube_ha_name": "api.k8s.lan"}
HOSTS = {"m1": "10.77.0.11", "m2": "10.77.0.12", "m3": "10.77.0.13"}
GROUPS = {"kube_control_plane": list(HOSTS)}
DEFAULTS = {
    name: option.spec["default"]
    for name, option in role_options().items()
    if option.spec.get("default") is not None
    and "{{" not in str(option.spec["default"])
    and name not in overridden_variables()
}
UNREAD = "unknown variable"


class Templates(dict):
    """Variables of which some raise when they are read, as hostvars do."""

    def __getitem__(self, key):
        value = super().__getitem__(key)
        if isinstance(value, Exception):
            raise value
        return value


def reported(variables, hosts=tuple(HOSTS)):
    hostvars = {
        name: Templates(SITE, ansible_host=address, **(variables if name in hosts else {}))
        for name, address in HOSTS.items()
    }
    findings = check_inventory(read_inventory(hostvars, GROUPS, extra=role_options()))[1]
    return [(finding.check, finding.host, finding.variable, finding.found, finding.expected) for finding in findings]


@pytest.mark.parametrize(
    ("variables", "expected"),
    [
        pytest.param(
            {
                "etcd_quota_backend_bytes": "8",
                "haproxy_balance": "leastconn",
                "haproxy_keepalive_seconds": "3",
                "haproxy_log_connections": "no",
                "keepalived_interface": "eth0",
                "ssh_trust_pairs": [{"source": "m1", "target": "m2"}],
            },
            [],
            id="values as the roles take them",
        ),
        pytest.param(
            {"haproxy_keepalive_seconds": "three"},
            [("value", "inventory", "haproxy_keepalive_seconds", "'three'", "an integer")],
            id="a string for a number",
        ),
        pytest.param(
            {"haproxy_log_connections": "perhaps"},
            [("value", "inventory", "haproxy_log_connections", "'perhaps'", "true or false")],
            id="a string for a choice of two",
        ),
        pytest.param(
            {"haproxy_balance": "random"},
            [("value", "inventory", "haproxy_balance", "'random'", "roundrobin or leastconn")],
            id="none of the choices",
        ),
        pytest.param(
            {"etcd_version": [1], "ssh_trust_user": {"name": "root"}},
            [
                ("value", "inventory", "etcd_version", "a list", "a string"),
                ("value", "inventory", "ssh_trust_user", "a mapping", "a string"),
            ],
            id="lists and mappings for texts",
        ),
        pytest.param(
            {"haproxy_keepalive_seconds": "xx"},
            [("value", "inventory", "haproxy_keepalive_seconds", "'xx'", "an integer")],
            id="what a playbook passes has a form as well: extra variables go before it",
        ),
        pytest.param(
            {"keepalived_track_interfaces": ["eth0", ["*"], {}]},
            [
                ("value", "inventory", "keepalived_track_interfaces", "[1]: a list", "a string"),
                ("value", "inventory", "keepalived_track_interfaces", "[2]: a mapping", "a string"),
            ],
            id="each wrong item of a list",
        ),
        pytest.param(
            {"ssh_trust_pairs": [{"source": "m1", "target": "m2"}, {"source": "m1"}, "m1"]},
            [
                (
                    "value",
                    "inventory",
                    "ssh_trust_pairs",
                    "[1]: target: not set",
                    "a mapping of source (a string), target (a string)",
                ),
                (
                    "value",
                    "inventory",
                    "ssh_trust_pairs",
                    "[2]: a string",
                    "a mapping of source (a string), target (a string)",
                ),
            ],
            id="items with fields",
        ),
        pytest.param(
            {"ssh_trust_pairs": [{"source": ["m1"], "target": "m2"}]},
            [
                (
                    "value",
                    "inventory",
                    "ssh_trust_pairs",
                    "[0]: source: a list",
                    "a mapping of source (a string), target (a string)",
                )
            ],
            id="a list for the text of a field",
        ),
        pytest.param(
            {"haproxy_keepalive_seconds": AnsibleUndefinedVariable("'haproxy_state' is undefined")},
            [],
            id="a value that a later task will know",
        ),
        pytest.param(
            {"haproxy_balance": AnsibleTemplateSyntaxError("unexpected end of template")},
            [("value", "inventory", "haproxy_balance", "unexpected end of template", "a valid Jinja template")],
            id="a template that is none",
        ),
        pytest.param(
            {"haproxy_bnd_port": 3, "etcd_versoin": "3.6.14"},
            [
                ("spelling", "inventory", "etcd_versoin", UNREAD, "etcd_version"),
                ("spelling", "inventory", "haproxy_bnd_port", UNREAD, "haproxy_bind_port"),
            ],
            id="misspelled",
        ),
        pytest.param(
            {"haproxy_site_owner": "me", "hosts_of_mine": [], "container_runtime_class": "runc", "haproxy": 1},
            [],
            id="variables defined by the user",
        ),
    ],
)
def test_invalid_role_variables_are_reported(variables, expected):
    assert expected == reported(variables)


def test_the_files_and_programs_of_addons_must_exist(tmp_path, monkeypatch):
    for name in ("cni.yml", "kustomization.yaml"):
        (tmp_path / name).touch()
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("PATH", str(tmp_path))
    fine = [{"name": "a", "src": "cni.yml", "network": True}, {"name": "b", "chart": "/nope", "state": "absent"}]
    broken = [{"name": "c", "chart": "/nope"}, {"name": "d", "src": "."}]

    assert [] == reported({"kube_addons": fine})
    assert [
        "c: helm is not in PATH",
        "c: '/nope' does not exist",
        "d: neither kubectl nor kustomize is in PATH",
        "vxlan, but the add-on a is a pod network, too",
    ] == [row[3] for row in reported({"kube_addons": fine + broken, "kube_network": "vxlan"})]


@pytest.mark.parametrize(
    ("is_needed", "variables"),
    [
        (False, {}),
        (True, {"kube_node_labels": {"disk": "ssd"}}),
        (True, {"kube_control_plane_schedulable": True}),
        (True, {"kube_addons": ["local-path"]}),
    ],
)
def test_the_library_of_the_client_must_exist_if_it_is_used(monkeypatch, is_needed, variables):
    assert [] == reported(variables)

    monkeypatch.setitem(sys.modules, "urllib3", None)

    assert (["the Python library urllib3 is missing"] if is_needed else []) == [row[3] for row in reported(variables)]


def test_an_error_in_a_group_variable_is_reported_once():
    wrong = {"haproxy_keepalive_seconds": "x", "haproxy_bnd_port": 3}

    assert [
        ("spelling", "m1", "haproxy_bnd_port", f"{UNREAD} (also on 1 more)", "haproxy_bind_port"),
        ("value", "m1", "haproxy_keepalive_seconds", "'x' (also on 1 more)", "an integer"),
    ] == reported(wrong, ["m1", "m2"])


def test_a_secret_is_not_shown():
    assert [("value", "inventory", "etcd_ca_passphrase", "a secret value", "a string")] == reported(
        {"etcd_ca_passphrase": ["s3cret"]}
    )


def test_a_long_value_is_truncated():
    (row,) = reported({"haproxy_keepalive_seconds": "long " * 100})

    assert len(row[3]) <= 120


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        ("kubeadm_pod_subnet", "kube_pod_subnet"),
        ("keepalived_vrid", "kube_ha_vrid"),
        ("kubeadm_swap", "kube_swap"),
        ("etcd_members", "the group etcd"),
        ("kubeadm_rollout_hosts", "no value"),
    ],
)
def test_an_overridden_variable_is_reported_with_the_one_to_use(name, expected):
    found = "a variable that the playbooks override"

    assert [("overridden", "inventory", name, found, expected)] == reported({name: "1"})


def test_a_variable_that_the_playbooks_extend_is_accepted():
    assert [] == reported({"etcd_cert_sans": ["api.example.com"], "etcd_cert_renew_before_days": 30})


def test_role_defaults_are_valid():
    assert [] == reported(DEFAULTS)


def test_results_and_facts_are_not_reported_as_typos():
    files = [*COLLECTION.glob("roles/*/tasks/**/*.yml"), *COLLECTION.glob("playbooks/**/*.yml")]
    text = "\n".join(path.read_text(encoding="utf-8") for path in files)
    words = set(re.findall(r"(?<![.\w])[a-z][a-z0-9_]+", text))
    results = {word: {} for word in words if word.startswith(role_prefixes()) and word not in role_options()}

    assert {"haproxy_state", "kubeadm_result", "etcd_cluster"} <= results.keys()
    assert [] == reported(results)


def calls_to_check(count):
    names = [f"n{number}" for number in range(count)]
    own = {**SITE, **DEFAULTS, "haproxy_bnd_port": 3}
    hostvars = {name: {**own, "ansible_host": f"10.77.{n // 200}.{n % 200 + 1}"} for n, name in enumerate(names)}
    inventory = read_inventory(
        hostvars, {"kube_control_plane": names[:3], "kube_node": names[3:]}, extra=role_options()
    )
    with cProfile.Profile() as profile:
        check_inventory(inventory)
    return sum(entry.callcount for entry in profile.getstats())


def test_three_times_the_hosts_take_less_than_four_times_the_calls():
    calls_to_check(5)  # fills the caches

    assert calls_to_check(300) < 4 * calls_to_check(100)


def test_all_invalid_labels_are_reported_although_a_value_is_no_string():
    found = [row[3] for row in reported({"kube_node_labels": {"a b": 1, "c": "d e"}})]

    assert [1, 1, 1] == [sum(part in text for text in found) for part in ("[a b]: 1", '"a b"', '"d e"')]


def test_a_routed_network_without_enforcement_has_a_warning_until_it_is_accepted():
    off = {"kube_network": "routed", "kube_network_policy": False}
    assert ["false, so the pod network does not enforce NetworkPolicy"] == [row[3] for row in reported(off)]
    assert [] == reported({**off, "kube_preflight_ignore": ["network-policy"]})
    assert [] == reported({"kube_network": "routed"})
    assert [] == reported({**off, "kube_network": "none"})


@pytest.mark.parametrize(
    "mode", [{"kubeadm_proxy_mode": "ipvs"}, {"kubeadm_kube_proxy_configuration": {"mode": "ipvs"}}]
)
def test_ipvs_is_rejected_only_if_it_would_bypass_policies(mode):
    routed = {**mode, "kube_network": "routed"}

    assert [("network-policy", "kubeadm_proxy_mode")] == [(row[0], row[2]) for row in reported(routed)]
    assert ["kube_network_policy"] == [row[2] for row in reported({**routed, "kube_network_policy": False})]
    assert [] == reported({**mode, "kube_network": "none"})
