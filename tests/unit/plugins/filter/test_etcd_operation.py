# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The filters of the role etcd."""

from __future__ import annotations

from ansible_collections.quorum.kube.plugins.filter.internal.etcd_ca_host_problems import etcd_ca_host_problems
from ansible_collections.quorum.kube.plugins.filter.internal.etcd_ca_key_problems import etcd_ca_key_problems
from ansible_collections.quorum.kube.plugins.filter.internal.etcd_table import etcd_table
from ansible_collections.quorum.kube.plugins.filter.internal.etcd_urls import etcd_urls

MIB = 1 << 20


def member(name, status=None, health_error="", learner=False):
    return {
        "name": name,
        "peer_urls": ["https://10.77.0.9:2380"],
        "learner": learner,
        "health_error": health_error,
        "status": status or {},
    }


def status(revision, leader=False, size=2 * MIB):
    return {"version": "3.6.14", "leader": leader, "size": size, "in_use": MIB - 1, "revision": revision}


def test_the_table_shows_role_lag_and_health():
    members = [
        member("m1", status(640, leader=True)),
        member("m2", status(600, size=12 * MIB), "memberID:2 alarm:NOSPACE "),
        member("m3", health_error="Connection refused"),
        member("", status(640), learner=True),
    ]

    expected = [
        "  etcd member             role      version  size    in use  revisions behind  state",
        "  m1                      leader    3.6.14   2 MiB   1 MiB   0                 healthy",
        "  m2                      follower  3.6.14   12 MiB  1 MiB   40                memberID:2 alarm:NOSPACE",
        "  m3                      -         -        -       -       -                 Connection refused",
        "  https://10.77.0.9:2380  learner   3.6.14   2 MiB   1 MiB   0                 healthy",
    ]
    assert expected == etcd_table(members)


def test_client_and_peer_urls():
    members = [{"name": "m2", "address": "10.77.0.12"}, {"name": "m1", "address": "fd77::11"}]

    clients, peers = etcd_urls(members, "client"), etcd_urls(members, "peer")

    assert [("m2", "https://10.77.0.12:2379"), ("m1", "https://[fd77::11]:2379")] == list(clients.items())
    assert [("m2", "https://10.77.0.12:2380"), ("m1", "https://[fd77::11]:2380")] == list(peers.items())


def test_a_member_must_not_store_the_ca_key():
    members = [{"name": "m1", "address": "10.77.0.11"}]
    expected = "(expected localhost, or another host of the inventory)"

    assert [] == etcd_ca_host_problems("localhost", members, "", ["m1"])
    assert [] == etcd_ca_host_problems("safe", members, "10.77.0.40", ["m1", "safe"])
    assert [f"etcd_ca_host: safe is a member {expected}"] == etcd_ca_host_problems(
        "safe", members, "10.77.0.11", ["m1", "safe"]
    )


def test_a_missing_or_undecryptable_ca_key_is_a_problem(tmp_path):
    certificate = tmp_path / "ca.crt"

    assert [] == etcd_ca_key_problems({}, "", "safe:/ca.key", str(certificate))
    certificate.touch()
    assert [
        (
            f"etcd_ca_dir: {certificate} exists, but cannot read safe:/ca.key: it is empty "
            "(expected both, from a backup or moved from where the key was, or neither)"
        )
    ] == etcd_ca_key_problems({}, "", "safe:/ca.key", str(certificate))
    assert [
        (
            "etcd_ca_passphrase: safe:/ca.key cannot be decrypted with it "
            "(expected the passphrase of safe:/ca.key, or none when the key has none)"
        )
    ] == etcd_ca_key_problems({"content": "bm8ga2V5"}, "secret", "safe:/ca.key", str(certificate))
