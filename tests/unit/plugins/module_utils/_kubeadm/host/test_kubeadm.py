# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The commands that reset a host."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.host import kubeadm
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import ADMIN_CONF, API_MANIFEST

NETWORK = {"service": "routes", "bridge": "cni0", "files": ["/etc/cni/net.d/10.conflist"]}
NETWORK_CLEANUP = [
    "rm --recursive --force /etc/cni/net.d/10.conflist",
    "systemctl stop routes",
    "ip link delete cni0",
    "rm --recursive --force /etc/cni/net.d/10.conflist",
]
PROXY_CLEANUP = [
    "nft delete table ip kube-proxy",
    "nft delete table ip6 kube-proxy",
    "iptables-save -t nat",
    "iptables-save -t filter",
    "iptables-save -t mangle",
    "ip link delete kube-ipvs0",
]
RESET = "kubeadm reset --force --cleanup-tmp-dir"
RESET_WITHOUT_ETCD = f"{RESET} --skip-phases=remove-etcd-member"
OTHER_RULES = ["*nat", "-A POSTROUTING -j MASQUERADE", "COMMIT"]
WITH_SERVICES = [*OTHER_RULES[:1], ":KUBE-SERVICES - [0:0]", "-A OUTPUT -j KUBE-SERVICES", *OTHER_RULES[1:]]


@pytest.fixture
def fake_binaries(host):
    """Return a function that installs fake binaries and gives access to their calls."""

    def install(*failing, **scripts):
        for name in ("kubeadm", "systemctl", "ip", "nft", "iptables-save", "iptables-restore", "rm"):
            end = f"echo {name} cannot >&2; exit 1" if name in failing else scripts.get(name.replace("-", "_"), "")
            host.add_script(name, end)
        return lambda: host.calls

    return install


@pytest.fixture
def reset_host(host):
    return lambda *arguments: kubeadm.reset_host(host, "/usr/sbin/kubeadm", *arguments)


@pytest.mark.parametrize(
    ("stacked_etcd", "given", "expected"),
    [
        pytest.param(False, (None,), [RESET_WITHOUT_ETCD, *PROXY_CLEANUP], id="external etcd stays"),
        pytest.param(True, (None,), [RESET, *PROXY_CLEANUP], id="stacked etcd is removed"),
        pytest.param(True, (NETWORK,), [RESET, *PROXY_CLEANUP, *NETWORK_CLEANUP], id="the pod network is removed"),
        pytest.param(
            True, (None, "unix:///run/a"), [f"{RESET} --cri-socket=unix:///run/a", *PROXY_CLEANUP], id="CRI socket"
        ),
    ],
)
def test_reset_cleans_up_after_kubeadm(fake_binaries, reset_host, host, stacked_etcd, given, expected):
    calls = fake_binaries()
    if stacked_etcd:
        host.write(kubeadm.STACKED_ETCD_MANIFEST, "")

    assert "" == reset_host(*given)
    assert expected == calls()


@pytest.mark.parametrize(
    ("kubectl", "expected"),
    [
        pytest.param("", "server: https://10.0.0.3:6443\n", id="the own API server is ready"),
        pytest.param("exit 1", "", id="only the load balancer is left"),
    ],
)
def test_a_load_balancer_cannot_keep_a_stacked_member_from_leaving(fake_binaries, reset_host, host, kubectl, expected):
    fake_binaries(kubeadm='for flag; do case $flag in --kubeconfig=*) /bin/cat "${flag#*=}" >used;; esac; done')
    host.add_script("kubectl", kubectl)
    host.write(kubeadm.STACKED_ETCD_MANIFEST, "")
    host.write(API_MANIFEST, "kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint: 10.0.0.3:6443\n")
    host.write(ADMIN_CONF, "    server: https://api:8443\n")

    assert "" == reset_host(None)
    assert expected == host.read("/used").lstrip()


def test_unrelated_rules_stay(fake_binaries, reset_host, tmp_path):
    rules = "\n".join(WITH_SERVICES)
    calls = fake_binaries(
        iptables_save=f'[ "$2" != nat ] || echo "{rules}"', iptables_restore=f"/bin/cat >{tmp_path}/restored"
    )

    assert "" == reset_host(None)
    assert "iptables-restore -T nat" in calls()
    assert "iptables-restore -T filter" not in calls()
    assert OTHER_RULES == (tmp_path / "restored").read_text().splitlines()


def test_missing_links_and_tables_are_ignored(fake_binaries, reset_host):
    calls = fake_binaries("systemctl", "ip", "nft", "iptables-save")

    assert "" == reset_host(NETWORK)
    assert [*PROXY_CLEANUP, *NETWORK_CLEANUP] == calls()[1:]


@pytest.mark.parametrize("missing", ["nft", "kubeadm"])
def test_missing_binaries_are_ignored(fake_binaries, reset_host, host, missing):
    fake_binaries()
    host.remove(f"/usr/sbin/{missing}")

    assert "" == reset_host(NETWORK)


def test_nothing_else_changes_if_kubeadm_fails(fake_binaries, reset_host):
    calls = fake_binaries("kubeadm")

    assert "kubeadm cannot" == reset_host(NETWORK)
    assert 1 == len(calls())
