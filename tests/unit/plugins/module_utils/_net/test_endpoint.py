# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The diagnosis of a series of connections, and the names of certificates."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._net.endpoint import (
    OK,
    REFUSED,
    RESET,
    TIMEOUT,
    Attempt,
    BackendResult,
    count_errors,
    diagnose,
    latency,
    verify_hostname,
)


def attempts(**counts):
    kinds = {"ok": OK, "timeout": TIMEOUT, "refused": REFUSED, "reset": RESET, "unauthorized": "http 401"}
    return [Attempt(kinds[name], 10.0) for name, count in counts.items() for _each in range(count)]


def api_servers(first=OK, second=OK, third=OK, local="master-1"):
    return [
        BackendResult(name, f"172.19.170.{183 + index}", 6443, name == local, kind)
        for index, (name, kind) in enumerate(zip(("master-1", "master-2", "master-3"), (first, second, third)))
    ]


LOOP = "and its kernel drops the connections that the load balancer sends back to it"

DIAGNOSES = {
    "nothing failed": (attempts(ok=12), api_servers(), ("healthy", "12 of 12 succeed")),
    "L12 a third times out on a backend while all backends live": (
        attempts(ok=8, timeout=4),
        api_servers(),
        ("hairpin", f"4 of 12 fail: hairpin. This host (172.19.170.183) is one of 3 healthy backends, {LOOP}"),
    ),
    "L12 everything times out on the only live backend": (
        attempts(timeout=12),
        api_servers(second=REFUSED, third=REFUSED),
        (
            "hairpin",
            (
                f"12 of 12 fail: hairpin. This host (172.19.170.183) is the only healthy backend, {LOOP}"
                "; direct connections: master-2 refused, master-3 refused"
            ),
        ),
    ),
    "a hairpin beside a load balancer that still uses a refusing backend": (
        attempts(ok=4, timeout=4, refused=4),
        api_servers(third=REFUSED),
        (
            "hairpin",
            (
                f"4 of 12 fail: hairpin. This host (172.19.170.183) is one of 2 healthy backends, {LOOP}"
                "; also 4 x refused; direct connections: master-3 refused"
            ),
        ),
    ),
    "timeouts that a silent backend explains are no hairpin": (
        attempts(ok=8, timeout=4),
        api_servers(third=TIMEOUT),
        (
            "partial",
            "4 of 12 fail: 4 x timeout; direct connections: master-1 ok, master-2 ok, master-3 timeout",
        ),
    ),
    "timeouts on a host that is no backend are no hairpin": (
        attempts(ok=8, timeout=4),
        api_servers(local=None),
        ("partial", "4 of 12 fail: 4 x timeout; direct connections: master-1 ok, master-2 ok, master-3 ok"),
    ),
    "timeouts on a backend whose local API server is down are no hairpin": (
        attempts(ok=8, timeout=4),
        api_servers(first=REFUSED),
        (
            "partial",
            "4 of 12 fail: 4 x timeout; direct connections: master-1 refused, master-2 ok, master-3 ok",
        ),
    ),
    "refusals are no hairpin": (
        attempts(ok=8, refused=4),
        api_servers(),
        ("partial", "4 of 12 fail: 4 x refused; direct connections: master-1 ok, master-2 ok, master-3 ok"),
    ),
    "everything times out while others live: unreachable, or pinned": (
        attempts(timeout=12),
        api_servers(),
        (
            "down",
            (
                "12 of 12 fail: 12 x timeout; direct connections: master-1 ok, master-2 ok, master-3 ok"
                " (or the load balancer pins all connections of this host to itself)"
            ),
        ),
    ),
    "no API server is up yet": (
        attempts(refused=7, reset=5),
        api_servers(REFUSED, REFUSED, REFUSED),
        (
            "unready",
            (
                "12 of 12 fail: no API server responds; "
                "direct connections: master-1 refused, master-2 refused, master-3 refused"
            ),
        ),
    ),
    "without backends nothing is called a hairpin": (
        attempts(ok=8, timeout=4),
        [],
        ("partial", "4 of 12 fail: 4 x timeout"),
    ),
    "L11 unauthorized probes are reported by their code": (
        attempts(unauthorized=3),
        [],
        ("down", "3 of 3 fail: 3 x http 401"),
    ),
}


@pytest.mark.parametrize(("tried", "backends", "expected"), DIAGNOSES.values(), ids=DIAGNOSES.keys())
def test_the_diagnosis_names_a_hairpin_only_where_nothing_else_explains_it(tried, backends, expected):
    assert expected == tuple(diagnose(tried, backends))


@pytest.mark.parametrize(
    ("names", "host", "expected"),
    [
        (["api.k8s.example.com"], "api.k8s.example.com", True),
        (["API.k8s.example.com"], "api.K8S.example.com.", True),
        (["*.k8s.example.com"], "api.k8s.example.com", True),
        (["*.example.com"], "api.k8s.example.com", False),
        (["*"], "api", False),
        (["a*.example.com"], "api.example.com", False),
        (["*.example.com"], ".example.com", False),
        (["172.19.170.200"], "172.19.170.200", True),
        (["172.19.170.200"], "172.19.170.20", False),
        (["fd77:0:0:0:0:0:0:1"], "fd77::1", True),
        (["fd77::1"], "[fd77::1]", True),
        (["*.19.170.200"], "172.19.170.200", False),
        ([], "api.k8s.example.com", False),
    ],
)
def test_a_certificate_covers_a_host_as_go_decides_it(names, host, expected):
    assert expected is verify_hostname(names, host)


def test_errors_are_counted_by_kind_the_most_frequent_first():
    assert [("timeout", 3), ("refused", 1), ("reset", 1)] == list(
        count_errors(attempts(ok=2, reset=1, refused=1, timeout=3)).items()
    )


def test_latency_is_that_of_the_successful_attempts():
    tried = [Attempt(OK, 1.04), Attempt(OK, 9.0), Attempt(OK, 2.0), Attempt(TIMEOUT, 3000.0)]

    assert {"min": 1.0, "median": 2.0, "max": 9.0} == latency(tried)
    assert {} == latency([Attempt(TIMEOUT, 3000.0)])
