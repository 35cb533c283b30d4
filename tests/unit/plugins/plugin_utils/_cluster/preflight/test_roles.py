# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Preflight and the module of each role look at the same broken host, and must find the same."""

from __future__ import annotations

import json
import os

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.minors import DEFAULT
from ansible_collections.quorum.kube.plugins.module_utils._downloads.host.artifacts import host_platform
from ansible_collections.quorum.kube.plugins.module_utils._preflight.host.role_checks import check_role
from ansible_collections.quorum.kube.plugins.modules import node_labels
from ansible_collections.quorum.kube.plugins.modules.internal import (
    backup_repository,
    bundle_source,
    container_runtime_info,
    etcd_host_info,
    haproxy_host_info,
    host_metrics,
    hosts_file,
    keepalived_host_info,
    kubeadm_info,
    ssh_trust_key,
)
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.preflight.engine import run_checks
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.preflight.probes import host_options
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.preflight.role_options import role_options
from ansible_collections.quorum.kube.tests.unit.plugins.certificates import certificate
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._cluster.preflight.test_hosts import (
    ADDRESSES,
    ENDPOINT,
    address,
    healthy,
    holding,
    inventory,
    with_all,
)

M1 = {"name": "m1", "address": ADDRESSES["m1"]}
PEERS = [{"name": name, "addresses": [text]} for name, text in ADDRESSES.items()]
SSH = {"cluster": "example", "hostname": "m1", "hosts": PEERS, "mesh": "full"}
PAIRS = [{"source": "m1", "target": "m9"}]
ETCD = {"version": "3.6.14", "member_name": "m1"}
KUBEADM = {
    "hostname": "m1",
    "control_plane": [{**M1, "address": "127.0.0.1"}],
    "api_port": 1,
    "endpoint": "127.0.0.1",
    "endpoint_port": 1,
}
HAPROXY = {
    "hostname": "m1",
    "backends": [M1],
    "bind_addresses": ["*"],
    "bind_port": 8443,
    "status_port": 8404,
    "backend_ca_file": "/ca",
}
VRRP = {"hosts": [M1], "hostname": "m1", "vip": ENDPOINT, "vrid": "256", "cluster": "example"}
PATHS = {"binary": "/binary", "config": "/config"}
EMPTY_BUNDLE = {"architecture": os.uname().machine, "system": "debian 12", "packages": [], "checksums": {}}
SH = "#!/bin/sh\necho "

# The role, a text of the problem, the files of the host, the inventory, and the role's module with its options.
CASES = [
    ("hosts", "hosts_conflicts", {"/etc/hosts": "10.9.9.9 m2 other\n"}, {}, hosts_file, {"entries": PEERS}),
    ("hosts", "/etc/hosts:1", {"/etc/hosts": "# BEGIN quorum.kube hosts\n"}, {}, hosts_file, {"entries": PEERS}),
    (
        "external_lb",
        "api.k8s.lan has the address",
        {"/etc/hosts": "10.9.9.9 api.k8s.lan\n"},
        {"kube_ha_mode": "external"},
        hosts_file,
        {"entries": [{"name": "api.k8s.lan", "addresses": [ENDPOINT]}]},
    ),
    ("ssh_trust", "no user 'ghost'", {}, {"ssh_trust_user": "ghost"}, ssh_trust_key, {**SSH, "user": "ghost"}),
    ("ssh_trust", "Pubkey", {"/usr/sbin/sshd": SH + "pubkeyauthentication no"}, {}, ssh_trust_key, SSH),
    (
        "ssh_trust",
        "'m9'",
        {},
        {"ssh_trust_mesh": "pairs", "ssh_trust_pairs": PAIRS},
        ssh_trust_key,
        {**SSH, "mesh": "pairs", "pairs": PAIRS},
    ),
    ("etcd", "did not create", {"/var/lib/etcd/other": ""}, {}, etcd_host_info, ETCD),
    ("etcd", "by the distribution", {"/usr/bin/etcd": SH + "Version: 3.4.23"}, {}, etcd_host_info, ETCD),
    (
        "haproxy",
        "does not exist",
        {},
        {"haproxy_backend_verify": "required"},
        haproxy_host_info,
        {**PATHS, "settings": {**HAPROXY, "backend_verify": "required"}},
    ),
    (
        "keepalived",
        "from 1 to 255",
        {"/usr/sbin/getent": SH},
        {"kube_ha_vrid": 256},
        keepalived_host_info,
        {**PATHS, "script_dir": "/", "script_user": "x", "settings": VRRP},
    ),
    (
        "container_runtime",
        "too old",
        {"/usr/sbin/runc": SH + "version 0.9"},
        {},
        container_runtime_info,
        {"version": "2.4.2"},
    ),
    (
        "container_runtime",
        "2.1 or newer",
        {},
        {"container_runtime_version": "1.7.0"},
        container_runtime_info,
        {"version": "1.7.0"},
    ),
    ("kubeadm", "unknown cluster", {"/etc/kubernetes/kubelet.conf": ""}, {}, kubeadm_info, KUBEADM),
    (
        "kubeadm",
        "set kube_version",
        {"/usr/local/bin/kubelet": SH + "v1.36.3"},
        {},
        kubeadm_info,
        {**KUBEADM, "version": "1.37.2"},
    ),
    (
        "offline_bundle",
        "no images of Kubernetes",
        {"/b/bundle.json": json.dumps(EMPTY_BUNDLE)},
        {"kube_source": "local", "kube_source_dir": "/b", "kube_source_remote": True},
        bundle_source,
        {"directory": "/b", "versions": ["1.37.2"]},
    ),
    (
        "node_labels",
        "a b",
        {},
        {"kube_node_labels": {"a b": "c"}},
        node_labels,
        {"name": "m1", "owner": "inventory", "labels": {"a b": "c"}},
    ),
    (
        "backup_repository",
        "password",
        {},
        {"kube_backup_repository": "rest:http://b/"},
        backup_repository,
        {"url": "u"},
    ),
    (
        "backup_repository",
        "'at times'",
        {"/usr/sbin/systemd-analyze": '#!/bin/sh\ntest "$2" != "at times"'},
        {
            "kube_backup_repository": "/b",
            "kube_backup_repository_password": "p" * 20,
            "backup_repository_schedule": "at times",
        },
        backup_repository,
        {"url": "/b", "password": "p", "keep": {"last": 1}, "cluster": {"cluster_name": "c"}, "schedule": "at times"},
    ),
    ("host_metrics", "token", {}, {"kube_expose_metrics": True}, host_metrics, {"enabled": True}),
]


def preflight(host, role, variables):
    site = inventory(kube_bootstrap="kubeadm", **variables)
    roles = host_options(site)["m1"]["roles"]
    roles["kubeadm"].update(KUBEADM, control_plane=[["m1", "127.0.0.1"]])
    results = {name: check_role(host, name, values) for name, values in roles.items() if name == role}
    info = {**healthy("m1"), "pipelining": True, "roles": json.loads(json.dumps(results))}
    return [" ".join(finding) for finding in run_checks(site, {"m1": info}) if finding.severity == "error"]


@pytest.mark.parametrize("remote", [True, False])
@pytest.mark.parametrize(
    ("parts", "platform", "expected"),
    [
        pytest.param({}, "", "", id="a directory of binaries needs no index"),
        pytest.param({"riscv64": "riscv64", "OWN": "OWN"}, "OWN", "", id="the host gets its own part"),
        pytest.param({}, "OWN", "bundle.json is missing", id="the bundle was never completed"),
        pytest.param({"riscv64": "riscv64"}, "OWN", "the bundle has only riscv64", id="the part is missing"),
        pytest.param({"riscv64": "riscv64"}, "", "the bundle has only riscv64", id="the host lacks the variable"),
        pytest.param({"riscv64": "riscv64"}, "riscv64", "a bundle for riscv64", id="the variable is wrong"),
    ],
)
def test_a_host_that_the_bundle_does_not_serve_is_rejected(host, remote, parts, platform, expected):
    own = host_platform()
    host.write("/b/kubeadm", "")
    for name, machine in parts.items():
        index = {**EMPTY_BUNDLE, "architecture": machine.replace("OWN", own.machine), "static": own.static}
        index["checksums"] = {f"images-v{DEFAULT}/pause.tar": "0"}
        host.write(f"/b/{name.replace('OWN', own.name)}/bundle.json", json.dumps(index))
    source = {"kube_source": "local", "kube_source_dir": "/b" if remote else host.path("/b")}
    variables = {"kube_source_platform": platform.replace("OWN", own.name)} if platform else {}

    errors = preflight(host, "offline_bundle", {**source, "kube_source_remote": remote, **variables})

    fix = f"set kube_source_platform: {own.name} for the host"
    assert [True] * bool(expected) == [expected in text and fix in text for text in errors], errors


@pytest.mark.parametrize(("remote", "place"), [(True, "the host"), (False, "the controller")])
def test_a_missing_directory_is_rejected_until_the_node_has_its_binaries(host, remote, place):
    variables = {"kube_source": "local", "kube_source_dir": "/no/bundle", "kube_source_remote": remote}

    (error,) = preflight(host, "offline_bundle", variables)

    assert f"/no/bundle does not exist on {place}" in error
    host.write("/usr/local/bin/kubelet", "")
    assert [] == preflight(host, "offline_bundle", variables)


def test_only_an_existing_node_may_have_an_old_version(host):
    (row,) = preflight(host, "kubeadm", {"kube_version": "1.30.3"})
    assert "kube_version 1.30.3 is past its end of life" in row

    host.write("/var/lib/quorum.kube/kubeadm.json", '{"action": "adopt", "done": true}')
    host.write("/etc/kubernetes/kubelet.conf", "")
    assert not preflight(host, "kubeadm", {"kube_version": "1.30.3"})


def test_an_adopted_node_may_have_another_patch_version(host):
    host.write("/var/lib/quorum.kube/kubeadm.json", '{"action": "adopt", "done": true}')
    host.write("/usr/local/bin/kubelet", SH + "v1.34.5", 0o755)

    assert [] == preflight(host, "kubeadm", {"kube_version": "1.34.3"})


def test_only_a_bundle_on_the_host_can_be_absent(host):
    values = {"directory": "/b", "on_controller": True, "platform": "", "index": "", "platforms": [], "versions": []}

    def absent():
        return [check_role(host, "offline_bundle", {**values, "remote": remote})["absent"] for remote in (True, False)]

    assert [True, False] == absent()
    host.write("/b/bundle.json", json.dumps(EMPTY_BUNDLE))
    assert [False, False] == absent()


@pytest.mark.parametrize("case", CASES, ids=lambda case: f"{case[0]}: {case[1]}")
def test_preflight_reports_what_the_role_rejects(host, case):
    role, text, files, variables, module, options = case
    if role == "ssh_trust" and os.geteuid():
        pytest.skip("its modules need root")
    host.file("/proc").mkdir()
    host.add_script("sshd")
    host.add_script("systemd-analyze")
    assert [] == preflight(host, role, {})
    for path, content in files.items():
        host.write(path, content, 0o755)

    result = host.run_module(module, check_mode=True, **options)

    assert text in f"{result.get('msg')} {result.get('problems')} {result.get('reason')}"
    assert [True] == [text in row for row in preflight(host, role, variables)]


FLAGS, API_SERVER = "/var/lib/kubelet/kubeadm-flags.env", "/etc/kubernetes/manifests/kube-apiserver.yaml"
CLIENT = "/var/lib/kubelet/pki/kubelet-client-current.pem"
JOINED = {
    CLIENT: certificate(subject="CN=system:node:m1,O=system:nodes"),
    "/var/lib/quorum.kube/kubeadm.json": '{"done": true}',
    FLAGS: f'KUBELET_KUBEADM_ARGS="--hostname-override=m1 --node-ip={ADDRESSES["m1"]}"\n',
    "/var/lib/kubelet/config.yaml": "containerRuntimeEndpoint: unix:///var/run/containerd/containerd.sock\n",
    API_SERVER: "    - --etcd-cafile=/etc/kubernetes/etcd/ca.crt\n",
}
OWN_ETCD = {"kube_etcd": "stacked", "kubeadm_cluster_configuration": {"etcd": {"external": {"endpoints": ["u"]}}}}


@pytest.mark.parametrize(
    ("files", "variables", "expected"),
    [
        ({}, {}, ""),
        ({FLAGS: "--node-ip=10.9.9.9"}, {}, f"kube_node_ip {ADDRESSES['m1']} 10.9.9.9, because"),
        ({CLIENT: certificate(subject="CN=system:node:old,O=system:nodes")}, {}, "kube_node_name m1 old, because"),
        ({FLAGS: "", CLIENT: "damaged"}, {}, ""),
        ({}, {"kubeadm_cri_socket": "unix:///run/crio.sock"}, "kubeadm_cri_socket unix:///run/crio.sock unix:"),
        ({FLAGS: "--container-runtime-endpoint=unix:///other"}, {}, "containerd.sock unix:///other, because"),
        ({}, {"kube_etcd": "stacked"}, "kube_etcd stacked external, because"),
        ({API_SERVER: "- --etcd-cafile=/etc/kubernetes/pki/etcd/ca.crt"}, {}, "kube_etcd external stacked, because"),
        ({}, OWN_ETCD, ""),
        ({FLAGS: "--node-ip=10.9.9.9", "/var/lib/quorum.kube/kubeadm.json": '{"done": false}'}, {}, ""),
    ],
)
def test_a_node_keeps_what_it_has_joined_with(host, files, variables, expected):
    for path, content in {**JOINED, **files}.items():
        host.write(path, content)

    assert [True] * bool(expected) == [expected in row for row in preflight(host, "kubeadm", variables)]


def test_a_host_returns_only_the_lines_outside_the_blocks_of_its_hosts_file(host):
    blocks = (
        f"# BEGIN quorum.kube {name}\n10.9.9.9 m2\n# END quorum.kube {name}\n" for name in ("hosts", "external_lb")
    )
    host.write("/etc/hosts", f"# comment\n127.0.1.1 m1\n{''.join(blocks)}127.0.1.1 m2\n")

    lines = check_role(host, "hosts", {"path": "/etc/hosts"})["lines"]

    assert [[2, "127.0.1.1 m1"], [9, "127.0.1.1 m2"]] == lines
    assert [True] == ["/etc/hosts:9 m2 has the address 127.0.1.1" in row for row in preflight(host, "hosts", {})]
    assert [] == preflight(host, "hosts", {"hosts_conflicts": "comment"})


def test_every_role_has_a_case():
    assert {option.role for option in role_options().values()} == {case[0] for case in CASES}


def test_a_missing_node_address_is_suggested():
    second = {name: text.replace("10.77.", "10.88.") for name, text in ADDRESSES.items()}
    site = inventory({name: {"kube_node_ip": text} for name, text in second.items() if name != "n2"})

    findings = run_checks(site, {name: holding(name, address(text)) for name, text in second.items()})

    assert [("n2", "set kube_node_ip: 10.88.0.22")] == [(finding.host, finding.fix) for finding in findings]


@pytest.mark.parametrize(("seconds_left", "expected"), [(91 * 86400, []), (120, ["warning"]), (-1, ["error"])])
def test_the_certificate_of_an_api_server_is_checked(seconds_left, expected):
    certificate = {"path": "/etc/kubernetes/pki/apiserver.crt", "seconds_left": seconds_left, "lifetime_seconds": 1e8}

    findings = run_checks(inventory(), with_all(m1={**healthy("m1"), "certificates": [certificate]}))

    assert expected == [finding.severity for finding in findings]


@pytest.mark.parametrize(
    ("state", "is_confirmed", "is_refused"), [("joined", False, True), ("joined", True, False), ("clean", False, False)]
)
def test_a_blank_first_node_creates_no_second_cluster_without_a_confirmation(host, state, is_confirmed, is_refused):
    site = inventory(kube_bootstrap="kubeadm", kubeadm_init_confirm=is_confirmed)
    values = {**host_options(site)["m1"]["roles"]["kubeadm"], **KUBEADM, "control_plane": [["m1", "127.0.0.1"]]}
    blank = json.loads(json.dumps(check_role(host, "kubeadm", values)))
    results = {"m1": blank, "n1": {**blank, "state": state, "initializes": False}}
    infos = {
        name: {**healthy(name), "pipelining": True, "roles": {"kubeadm": result}} for name, result in results.items()
    }

    variables = [finding.variable for finding in run_checks(site, infos)]

    assert is_refused == ("kubeadm_init_confirm" in variables)
