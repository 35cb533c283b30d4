# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The flags of each minor version. The scenario etcd starts the real binaries with them."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._etcd.flags import build_flags

MEMBER = {"name": "m1", "address": "10.77.0.1"}
SETTINGS = {
    "data_dir": "/var/lib/etcd",
    "wal_dir": "",
    "heartbeat_ms": 100,
    "election_ms": 1000,
    "quota_bytes": 2147483648,
    "snapshot_count": 10000,
    "compaction_mode": "periodic",
    "compaction_retention": "8h",
    "watch_progress_seconds": 5,
    "log_level": "info",
    "extra_flags": {},
}
COMMON = [
    "--name=m1",
    "--data-dir=/var/lib/etcd",
    "--listen-client-urls=https://10.77.0.1:2379,https://127.0.0.1:2379",
    "--advertise-client-urls=https://10.77.0.1:2379",
    "--listen-peer-urls=https://10.77.0.1:2380",
    "--listen-metrics-urls=http://127.0.0.1:2381",
    "--cert-file=/etc/etcd/pki/server.crt",
    "--key-file=/etc/etcd/pki/server.key",
    "--trusted-ca-file=/etc/etcd/pki/ca.crt",
    "--client-cert-auth=true",
    "--peer-cert-file=/etc/etcd/pki/peer.crt",
    "--peer-key-file=/etc/etcd/pki/peer.key",
    "--peer-trusted-ca-file=/etc/etcd/pki/ca.crt",
    "--peer-client-cert-auth=true",
    "--tls-min-version=TLS1.2",
    "--heartbeat-interval=100",
    "--election-timeout=1000",
    "--quota-backend-bytes=2147483648",
    "--snapshot-count=10000",
    "--auto-compaction-mode=periodic",
    "--auto-compaction-retention=8h",
    "--log-level=info",
]
OLD = [
    "--experimental-watch-progress-notify-interval=5s",
    "--experimental-initial-corrupt-check=true",
    "--experimental-compact-hash-check-enabled=true",
]
GATED = ["--watch-progress-notify-interval=5s", "--feature-gates=CompactHashCheck=true,InitialCorruptCheck=true"]


@pytest.mark.parametrize(
    ("version", "specific"), [("3.5.33", OLD), ("v3.6.14", GATED), ("3.7.3", GATED)], ids=["3.5", "3.6", "3.7"]
)
def test_E19_E33_each_version_gets_its_flag_names(version, specific):
    assert COMMON + specific == build_flags(MEMBER, SETTINGS, version)


def test_E5_addresses_of_ipv6_are_in_brackets():
    found = build_flags({"name": "m1", "address": "fd77::1"}, SETTINGS, "3.6.14")

    assert [
        "--listen-client-urls=https://[fd77::1]:2379,https://127.0.0.1:2379",
        "--advertise-client-urls=https://[fd77::1]:2379",
        "--listen-peer-urls=https://[fd77::1]:2380",
    ] == found[2:5]


def test_extra_flags_override_and_extend():
    settings = {
        **SETTINGS,
        "wal_dir": "/wal",
        "extra_flags": {"--log-level": "warn", "max-txn-ops": 256, "pre-vote": False},
    }

    found = build_flags(MEMBER, settings, "3.6.14")

    assert ["--wal-dir=/wal"] == [flag for flag in found if "wal" in flag]
    assert ["--log-level=warn"] == [flag for flag in found if "log-level" in flag]
    assert ["--max-txn-ops=256", "--pre-vote=false"] == found[-2:]


@pytest.mark.parametrize(
    ("expected", "version", "extra"),
    [
        pytest.param(
            [("etcd_version: 3.4.45 is not supported (expected one of the minor versions 3.5, 3.6, 3.7)")],
            "3.4.45",
            {},
            id="a version of the past",
        ),
        pytest.param(
            ['etcd_version: "3.6" is not an etcd version (expected three numbers such as 3.6.18)'],
            "3.6",
            {"name": "x"},
            id="no version",
        ),
        pytest.param(
            ["etcd_extra_flags: --initial-cluster (expected no flag that sets the cluster identity)"],
            "3.6.14",
            {"initial-cluster": "m1=http://10.77.0.1:2380"},
            id="a flag of the first start",
        ),
        pytest.param(
            [
                "etcd_extra_flags: --name (expected no flag that sets the cluster identity)",
                "etcd_extra_flags: --experimental-max-learners (expected its name in etcd 3.7)",
            ],
            "3.7.3",
            {"--name": "x", "--experimental-max-learners": 2},
            id="all problems at once",
        ),
    ],
)
def test_invalid_input_raises_all_problems(expected, version, extra):
    with pytest.raises(InputError) as raised:
        build_flags(MEMBER, {**SETTINGS, "extra_flags": extra}, version)

    assert expected == [str(problem) for problem in raised.value.problems]


def test_lists_and_mappings_have_the_syntax_of_etcd():
    extra = {"feature-gates": {"A": True, "B": False}, "cipher-suites": ["a", "b"], "max-wals": None, "max-txn-ops": 0}

    flags = build_flags(MEMBER, {**SETTINGS, "extra_flags": extra}, "3.6.14")

    assert ["--feature-gates=A=true,B=false", "--cipher-suites=a,b", "--max-txn-ops=0"] == flags[-3:]


def test_the_order_of_the_extra_flags_restarts_no_member():
    extras = [
        {"max-wals": 1, "feature-gates": {"B": True, "A": True}, "cors": "a"},
        {"cors": "a", "feature-gates": {"A": True, "B": True}, "max-wals": 1},
    ]

    first, second = (build_flags(MEMBER, {**SETTINGS, "extra_flags": extra}, "3.6.14") for extra in extras)

    assert first == second
