# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Damage that only the next start would reveal. The IDs are those of tests/chaos/README.md."""

from __future__ import annotations

import os
import time

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._linux.processes import Process, read_process
from ansible_collections.quorum.kube.plugins.module_utils._status.host import next_start, resilience
from ansible_collections.quorum.kube.tests.unit.plugins.modules.cluster_pki import add_certificate

ETCD_FLAGS = ("--data-dir=/data", "--peer-key-file=/etc/etcd/pki/peer.key", "--quota-backend-bytes=100")


def running(name, *args):
    return {name: Process(7, [f"/usr/sbin/{name}", *args], started=1000)}


def test_a_real_process_is_read(host):
    host.root, host.clock = "", time

    assert 0 < time.time() - read_process(host, os.getpid()).started < 7200
    assert read_process(host, 0) is None


@pytest.mark.parametrize("stacked", [False, True])
def test_the_lost_files_of_etcd_are_found(host, stacked):
    services = {} if stacked else running("etcd", *ETCD_FLAGS)
    host.write("/etc/kubernetes/manifests/etcd.yaml", "".join(f"  - {flag}\n" for flag in ETCD_FLAGS if stacked))
    lost = next_start.missing_files(host, services, False)
    for path in ("/data/member/snap/db", "/data/member/wal/0.wal", "/etc/etcd/pki/peer.key"):
        host.write(path, 90 * "x")

    assert ["/data/member/snap/db", "/data/member/wal/*.wal", "/etc/etcd/pki/peer.key"] == lost
    assert [] == next_start.missing_files(host, services, False)
    assert 90 == next_start.etcd_quota_percent(host, services)


def test_the_lost_binaries_of_services_and_pods_are_found(host):
    host.write("/etc/containerd/config.toml", 'bin_dirs = ["/a", "/b"]\nBinaryName = "crun"\n')
    host.write("/etc/cni/net.d/1.conflist", '{"plugins": [{"type": "bridge", "ipam": {"type": "host-local"}}]}')
    host.write("/usr/sbin/containerd", "not executable")
    host.add_script("/b/bridge")
    host.add_script("containerd-shim-runc-v2")

    assert ["/a/host-local", "/usr/sbin/containerd", "crun"] == next_start.missing_binaries(
        host, running("containerd"), True
    )


def test_the_lost_check_of_keepalived_is_found(host):
    host.add_script("keepalived")
    host.write("/etc/keepalived/keepalived.conf", '    script "/check 8404"')

    assert ["/check"] == next_start.missing_binaries(host, running("keepalived"), False)


def test_the_lost_unit_flags_and_tools_of_the_kubelet_are_found(host):
    host.add_script("systemctl", "echo LoadState=loaded", "echo FragmentPath=/kubelet.service")
    for path in ("/etc/kubernetes/kubelet.conf", "/etc/kubernetes/pki/ca.crt", "/var/lib/kubelet/config.yaml"):
        host.write(path, "x")
    services = running("kubelet")

    assert ["/kubelet.service", "/var/lib/kubelet/kubeadm-flags.env"] == next_start.missing_files(host, services, True)
    assert ["/usr/sbin/kubelet", "kubeadm", "kubectl"] == next_start.missing_binaries(host, services, True)


def test_the_key_of_another_certificate_is_found(host):
    for name in ("peer", "server"):
        add_certificate(host, f"/etc/etcd/pki/{name}")
    host.write("/etc/etcd/pki/peer.key", host.read("/etc/etcd/pki/server.key"))

    assert ["/etc/etcd/pki/peer.key with /etc/etcd/pki/peer.crt"] == list(next_start.damaged_keys(host))


def test_the_public_key_of_service_accounts_must_match_unless_there_is_a_second_one(host):
    pki = "/etc/kubernetes/pki"
    for name in ("sa", "other"):
        add_certificate(host, f"{pki}/{name}")
    host.write(f"{pki}/sa.pub", host.read(f"{pki}/sa.crt"))
    assert [] == list(next_start.damaged_keys(host))

    host.write(f"{pki}/sa.pub", host.read(f"{pki}/other.crt"))
    assert [f"{pki}/sa.key with {pki}/sa.pub"] == list(next_start.damaged_keys(host))

    host.write("/etc/kubernetes/manifests/kube-apiserver.yaml", f"- --service-account-key-file={pki}/new.pub")
    assert [] == list(next_start.damaged_keys(host))


def test_only_settings_that_are_newer_than_their_process_are_unloaded(host):
    drop_in = "/etc/systemd/system/kubelet.service.d/override.conf"
    for path, written in ((drop_in, 1005), ("/var/lib/kubelet/config.yaml", 999), (next_start.KUBELET_CONF, 1002)):
        host.write(path, "")
        os.utime(host.path(path), (written, written))

    assert [("kubelet", drop_in)] == list(next_start.unloaded_files(host, running("kubelet")))


@pytest.mark.parametrize(
    ("at", "messages", "expected"),
    [
        ("07:00:00.1Z", ["Running configuration SHA512 = 0", "Corefile changed but reload failed: typo"], "typo"),
        ("07:00:00.1Z", ["Corefile changed but reload failed: typo", "Running configuration SHA512 = 0"], ""),
        ("08:59:50.123456789+01:00", ["Corefile parse failed: EOF"], "EOF"),
        ("07:00:00Z", ["Corefile parse failed: EOF"], ""),
    ],
)
def test_a_corefile_that_coredns_rejects_is_found(host, at, messages, expected):
    lines = (f"2027-01-15T{at} stdout F [ERROR] plugin/reload: {message}\n" for message in messages)
    host.write("/var/log/pods/kube-system_coredns-a_0/coredns/0.log", "".join(lines))

    assert expected == resilience.corefile_error(host)


@pytest.mark.parametrize(("started", "expected"), [(None, ()), (10, ()), (30, ("/etc/kubernetes/pki/sa.key",))])
def test_an_api_server_has_loaded_only_the_files_from_before_its_start(host, monkeypatch, started, expected):
    monkeypatch.setattr(next_start, "component_process", lambda *_args: started and Process(7, [], started))
    host.write("/etc/kubernetes/pki/sa.key", "key")
    os.utime(host.path("/etc/kubernetes/pki/sa.key"), (20, 20))

    assert expected == next_start.loaded_files(host)


@pytest.mark.parametrize("name", ["sa.key", "sa.pub"])
def test_half_a_key_pair_is_no_mismatch(host, name):
    host.write(f"/etc/kubernetes/pki/{name}", "key")

    assert [] == list(next_start.damaged_keys(host))


@pytest.mark.parametrize(
    ("script", "expected"), [("", ""), ("ip route", "routed"), ("ip link dstport 4789", "vxlan on port 4789")]
)
def test_the_transport_of_pods_is_read_from_its_script(host, script, expected):
    host.write(resilience.TUNNEL_FILE, script)

    assert expected == resilience.pod_transport(host)


@pytest.mark.parametrize(
    ("process", "expected"), [(None, ""), (Process(7, ["a", "--node-monitor-grace-period=9s"], 0), "9s")]
)
def test_the_grace_period_is_that_of_the_process(host, monkeypatch, process, expected):
    monkeypatch.setattr(resilience, "component_process", lambda *_args: process)

    assert expected == resilience.grace_period(host)
