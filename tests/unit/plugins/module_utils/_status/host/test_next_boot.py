# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the configurations need at their next start, and the firewall rules that the next boot loads."""

from __future__ import annotations

import os

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._linux.processes import Process
from ansible_collections.quorum.kube.plugins.module_utils._status.host import firewall, next_start, requirements

MANIFEST = """
    - --audit-log-path=/logs/audit.log
    - --audit-policy-file=/policies/audit.yaml
    - --config=/of/the/image
    image: registry.example.com/kube-apiserver:v1
    volumeMounts:
    - mountPath: /logs
      name: logs
    - mountPath: /policies
      name: policies
  volumes:
  - hostPath:
      path: /srv/logs
      type: DirectoryOrCreate
    name: logs
  - hostPath:
      path: /srv/policies
      type: DirectoryOrCreate
    name: policies
  - hostPath:
      path: /srv/token
      type: File
    name: token
"""
ACCEPT = "table inet filter {\n chain input {\n type filter hook input priority filter;\n }\n}\n"
DROP = ACCEPT.replace("filter;", "filter; policy drop;")
FINAL_DROP = ACCEPT.replace("filter;", "filter;\n counter drop")


def managed(host, *names):
    for name in names:
        host.write(f"/var/lib/quorum.kube/{name}.taken", "fingerprint")
    return {name: Process(7, [name], started=1000) for name in names}


def enable(host, name, state):
    host.write(f"/etc/systemd/system/sysinit.target.wants/{name}.service", "")
    host.add_script("systemctl", "echo UnitFileState=enabled", f"echo ActiveState={state}")


@pytest.mark.parametrize(("code", "expected"), [(0, []), (1, [("haproxy", "no CA")]), (139, [])])
def test_haproxy_judges_its_configuration(host, code, expected):
    host.add_script("haproxy", "echo '[NOTICE] (7) : version' >&2", "echo '[ALERT]    (7) : no CA' >&2", f"exit {code}")

    assert expected == list(requirements.rejected_configs(host, managed(host, "haproxy")))


@pytest.mark.parametrize(("error", "expected"), [("no user", [("keepalived", "no user")]), ("unshare: denied", [])])
def test_keepalived_judges_its_configuration_only_if_a_role_wrote_it(host, error, expected):
    host.add_script("unshare", f"echo {error} >&2", "exit 6")

    assert [] == list(requirements.rejected_configs(host, {"keepalived": Process(7, [], started=0)}))
    assert expected == list(requirements.rejected_configs(host, managed(host, "keepalived")))


def test_the_files_that_configurations_name_are_needed(host):
    host.write("/etc/haproxy/haproxy.cfg", " # ca-file /old\n default-server ca-file /ca crt /client\n")
    host.write("/etc/kubernetes/manifests/kube-apiserver.yaml", MANIFEST)
    host.write("/var/lib/kubelet/config.yaml", "resolvConf: /overridden\ntlsCertFile: /serving\n")
    host.write("/etc/quorum.kube/kubelet.conf.d/1.conf", 'resolvConf: ""\n')
    services = managed(host, "haproxy", "kubelet")

    expected = ["/ca", "/client", "/serving", "/srv/policies/audit.yaml", "/srv/token"]
    assert expected == next_start.missing_files(host, services, True)
    assert ["/ca", "/client"] == next_start.missing_files(host, services, False)


def test_a_file_in_memory_is_lost_unless_the_boot_creates_it(host):
    host.write("/proc/mounts", "/dev/vda / ext4 rw 0 0\ntmpfs /run tmpfs rw 0 0\n")
    host.write("/etc/tmpfiles.d/ca.conf", "C /run/copied - - - - /srv/ca\n")
    host.write("/etc/systemd/system/agent.service", "RuntimeDirectory=agent\n")
    host.write("/etc/systemd/system/haproxy.service.d/a.conf", "RuntimeDirectory=haproxy\n")
    lost = ["/run/ca", "/run/haproxy/ca"]
    paths = [*lost, "/srv/ca", "/run/copied", "/run/agent/ca", "/run/systemd/resolve/resolv.conf"]
    for path in (*paths, "/run/kms/pid"):
        host.write(path, "x")
    os.mkfifo(host.path("/run/kms/socket"))

    assert lost == requirements.volatile_files(host, [*paths, "/run/kms"])
    host.write("/proc/mounts", "tmpfs / tmpfs rw 0 0\n")
    assert [] == requirements.volatile_files(host, paths)


@pytest.mark.parametrize("sandbox", ["pause:3", "docker.io/library/pause:3", "other:3@sha256:1"])
def test_the_lost_image_of_a_static_pod_is_found(host, sandbox):
    host.write("/etc/containerd/config.toml", f'sandbox = "{sandbox}"\n')
    host.write("/etc/kubernetes/manifests/kube-apiserver.yaml", MANIFEST)
    host.add_script("ctr", "echo docker.io/library/pause:3 type sha256:1")
    services = managed(host, "containerd", "kubelet")

    assert ["registry.example.com/kube-apiserver:v1"] == requirements.missing_images(host, services, True)
    assert [] == requirements.missing_images(host, services, False)
    host.add_script("ctr", "exit 1")
    assert [] == requirements.missing_images(host, services, True)


def test_copies_on_the_host_reveal_a_bundle(host):
    assert not requirements.has_bundle(host)
    host.write("/var/lib/quorum.kube/bundle/images-v1.34.3/pause.tar", "")

    assert requirements.has_bundle(host)


@pytest.mark.parametrize(
    ("rules", "state", "loaded", "expected"),
    [
        (ACCEPT, "inactive", "", []),
        (DROP, "inactive", "", ["nftables"]),
        (DROP, "active", ACCEPT, ["nftables"]),
        (DROP, "inactive", DROP, []),
        (FINAL_DROP, "inactive", "", ["nftables"]),
        (FINAL_DROP, "inactive", "table inet filter", []),
        ('include "rules/*.nft"', "inactive", "", ["nftables"]),
        ('# include "rules/*.nft"', "inactive", "", []),
    ],
)
def test_only_unloaded_rules_that_drop_by_default_count(host, rules, state, loaded, expected):
    host.write("/etc/nftables.conf", rules)
    host.write("/etc/rules/a.nft", DROP)
    host.add_script("nft", f"echo '{loaded}'")
    assert [] == list(firewall.unloaded_firewalls(host))
    enable(host, "nftables", state)

    assert expected == list(firewall.unloaded_firewalls(host))


@pytest.mark.parametrize("name", ["firewalld", "netfilter-persistent", "ufw"])
@pytest.mark.parametrize("is_loaded", [False, True])
def test_other_firewalls_count_until_they_are_loaded(host, name, is_loaded):
    enable(host, name, "active" if is_loaded else "inactive")
    host.write("/etc/ufw/ufw.conf", "ENABLED=yes\n")
    host.write("/etc/iptables/rules.v4", ":INPUT DROP [0:0]\n")
    host.add_script("ufw", f"echo Status: {'active' if is_loaded else 'inactive'}")
    host.add_script("iptables", f"echo -P INPUT {'DROP' if is_loaded else 'ACCEPT'}")

    assert ([] if is_loaded else [name]) == list(firewall.unloaded_firewalls(host))


@pytest.mark.parametrize(
    ("rules", "state", "script"),
    [
        pytest.param(DROP, "inactive", "exit 1", id="no list of chains"),
        pytest.param(FINAL_DROP, "inactive", "exit 1", id="no list of tables"),
        pytest.param(FINAL_DROP, "active", "", id="loaded by the service"),
        pytest.param(DROP, "inactive; echo UnitFileState=masked", "", id="masked"),
        pytest.param(DROP, "inactive; echo Job=7", "", id="about to start"),
        pytest.param('include "nftables.conf"', "inactive", "", id="a file that includes itself"),
    ],
)
def test_rules_that_may_be_harmless_do_not_count(host, rules, state, script):
    host.write("/etc/nftables.conf", rules)
    host.add_script("nft", script)
    enable(host, "nftables", state)

    assert [] == list(firewall.unloaded_firewalls(host))


@pytest.mark.parametrize(
    ("name", "path", "text", "counts"),
    [
        ("nftables", "/etc/sysconfig/nftables.conf", DROP, True),
        ("iptables", "/etc/sysconfig/iptables", ":INPUT DROP [0:0]", True),
        ("iptables", "/etc/sysconfig/iptables", ":INPUT ACCEPT [0:0]", False),
        ("ufw", "/etc/ufw/ufw.conf", "ENABLED=no", False),
        ("firewalld", "/etc/ufw/ufw.conf", "ENABLED=no", True),
    ],
)
def test_each_firewall_is_judged_by_its_own_file(host, name, path, text, counts):
    enable(host, name, "inactive")
    host.write(path, text)
    for program, output in {"nft": "", "iptables": "-P INPUT ACCEPT", "ufw": "Status: inactive"}.items():
        host.add_script(program, f"echo {output}")

    assert [name] * counts == list(firewall.unloaded_firewalls(host))


def test_only_a_running_service_of_a_role_needs_its_files(host):
    host.write("/etc/haproxy/haproxy.cfg", " default-server ca-file /ca\n")
    etcd = Process(7, ["etcd", "--cert-file=/crt", "--client-crl-file=/a,/b"], 0)
    assert {"/crt"} == requirements.named_files(host, {"haproxy": etcd, "etcd": etcd}, True)

    managed(host, "haproxy")
    assert set() == requirements.named_files(host, {}, True)


@pytest.mark.parametrize("names", [["kubelet"], ["containerd"]])
def test_no_image_is_needed_without_the_kubelet_or_the_runtime_of_the_role(host, names):
    host.write("/etc/kubernetes/manifests/kube-apiserver.yaml", MANIFEST)
    host.add_script("ctr")

    assert [] == requirements.missing_images(host, managed(host, *names), True)


def test_a_directory_in_memory_is_lost(host):
    host.write("/proc/mounts", "/dev/vda / ext4 rw 0 0\ntmpfs /run tmpfs rw 0 0\n")
    host.write("/run/policies/old/audit.yaml", "x")

    assert ["/run/policies"] == requirements.volatile_files(host, ["/run/policies"])
