# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The minimums, and what preflight says about the systems of docs/systems.md."""

from __future__ import annotations

from pathlib import Path
from typing import NamedTuple

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.minimums import MINIMUMS, NFTABLES_MODE, is_older
from ansible_collections.quorum.kube.plugins.module_utils._linux.host_facts import os_release
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.preflight.engine import run_checks
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._cluster.preflight.test_hosts import (
    ADDRESSES,
    healthy,
    inventory,
    socket,
)

PAGE = (Path(__file__).resolve().parents[6] / "docs/systems.md").read_text(encoding="utf-8")
WORKS, STEP, REFUSED = "expected to work", "works after a step", "refused by preflight"
PYTHON_3_6 = {"failed": True, "module_stderr": "    ^\nSyntaxError: future feature annotations is not defined\n"}
PYTHON_3_7 = {"failed": True, "module_stderr": "    ^\nSyntaxError: invalid syntax\n"}
PYTHON_3_8 = {"failed": True, "msg": "Ansible requires Python 3.9 or newer on the target. Current version: 3.8.18"}


class System(NamedTuple):
    """A blank host. The versions are from the vendors' package lists and from reports, not from a run."""

    release: str  # ID, VERSION_ID and ID_LIKE
    installed: str  # Linux and systemd
    offered: str  # haproxy, keepalived, nftables and runc
    cgroup: str = "v2"
    old_python: dict | None = None

    def facts(self, name):
        release = "\n".join(map("=".join, zip(("ID", "VERSION_ID", "ID_LIKE"), self.release.split())))
        return self.old_python or {
            **healthy(name),
            "os": {
                **os_release(release),
                "family": "debian" if self.release.startswith(("debian", "ubuntu")) else "redhat",
            },
            "cgroup": self.cgroup,
            "versions": dict(zip(("Linux", "systemd"), self.installed.split())),
            "sources": {"versions": dict(zip(("haproxy", "keepalived", "nftables", "runc"), self.offered.split()))},
        }


DEBIAN_11 = System("debian 11", "5.10.0-28-amd64 247", "2.2.9-2+deb11u6 1:2.1.5-0.2 0.9.8-3.1 1.0.0~rc93+ds1-5")
DEBIAN_12 = System("debian 12", "6.1.0-18-amd64 252", "2.6.12-1 1:2.2.7-1+b2 1.0.6-2 1.1.5+ds1-1")
KYLIN = System("kylin V10", "4.19.90-52.22.v2207.ky10 243", "2.2.16-3 2.0.20-19 1:0.9.6-4 1.0.0.rc3-210", "v1")
RHEL_8 = System("rhel 8.10 fedora", "4.18.0-553.el8_10 239", "1.8.27-5.el8 2.1.5-10.el8 1:1.0.4-4 1:1.1.12-1", "v1")
ALIBABA = System("alinux 3 rhel", "5.10.134-16.al8 239", "2.4.22-3.al8 2.2.8-3.al8 1:1.0.4-3 1:1.1.12-1", "v1")
# For each row of the page: the system, its verdict, the errors at first, and those that remain after the steps.
ROWS = {
    "Ubuntu 22.04": (System("ubuntu 22.04", "5.15.0-119 249", "2.4.24-0 1:2.2.4-0.2 1.0.2-1 1.1.12-0"), WORKS, "", ""),
    "Ubuntu 24.04": (System("ubuntu 24.04", "6.8.0-41 255", "2.8.5-1 1:2.2.8-1 1.0.9-1 1.1.12-0"), WORKS, "", ""),
    "Ubuntu 26.04": (System("ubuntu 26.04", "7.0.0-14 259", "3.2.9-1 1:2.3.4-1 1.1.6-1 1.4.0-0"), WORKS, "", ""),
    "RHEL 8": (RHEL_8._replace(old_python=PYTHON_3_6), REFUSED, "python", "Linux haproxy"),
    "RHEL 9": (System("rhel 9.4 fedora", "5.14.0-427 252", "2.4.22-3 2.2.8-3 1:1.0.9-1 4:1.1.12-2"), WORKS, "", ""),
    "RHEL 10": (System("rhel 10.0 fedora", "6.12.0-55 257", "3.0.5-4 2.2.8-6 1:1.1.1-4"), WORKS, "", ""),
    "openEuler 22.03 SP4, 24.03": (
        System("openEuler 22.03", "5.10.0-216 249", "2.6.6-12 2.2.4-4 1:1.0.0-11 1.1.3-27", "v1"),
        STEP,
        "cgroup",
        "",
    ),
    "Alibaba Cloud Linux 3": (ALIBABA._replace(old_python=PYTHON_3_6), STEP, "python", ""),
    "Alibaba Cloud Linux 4": (System("alinux 4 anolis", "6.6.88-4.alnx4 255", ""), WORKS, "", ""),
    "Kylin V10": (KYLIN._replace(old_python=PYTHON_3_7), REFUSED, "python", "Linux keepalived nftables runc"),
}


def errors(facts, **settings):
    site = inventory(kube_bootstrap="kubeadm", **settings)
    return [finding for finding in run_checks(site, facts) if finding.severity == "error"]


def cluster(system, **others):
    return {name: others.get(name, system).facts(name) for name in ADDRESSES}


def subjects(findings):
    return " ".join(sorted({each.variable if each.check == "minimum" else each.check for each in findings}))


def table(heading):
    section = PAGE.partition(f"\n## {heading}\n\n")[2].partition("\n\n")[0]
    return [line.strip("| ").split(" | ") for line in section.splitlines() if line.startswith("| ")][1:]


def test_the_page_has_the_table_of_minimums():
    assert [[name, *minimum] for name, minimum in MINIMUMS.items()] == table("Minimum versions")
    assert "Linux {Linux} and nftables {nftables}".format_map(NFTABLES_MODE) in PAGE


def test_the_page_has_the_verdict_of_each_system():
    assert [[name, row[1]] for name, row in ROWS.items()] == [row[:2] for row in table("What your system gets")]


@pytest.mark.parametrize(("system", "verdict", "at_first", "remaining"), ROWS.values(), ids=ROWS)
def test_preflight_says_about_each_system_what_the_page_does(system, verdict, at_first, remaining):
    prepared = system._replace(old_python=None, cgroup="v2")

    assert at_first == subjects(errors(cluster(system)))
    assert remaining == subjects(errors(cluster(prepared)))
    assert verdict == (REFUSED if remaining else STEP if at_first else WORKS)


@pytest.mark.parametrize(
    ("version", "minimum", "expected"),
    [
        ("1.0.0-rc3", "1.0.0-rc93", True),
        ("1.0.0-rc10", "1.0.0-rc93", True),
        ("1.0.0~rc93+ds1-5", "1.0.0-rc93", False),
        ("1.0.0", "1.0.0-rc93", False),
        ("4:2.0.20-1", "2.1.5", True),
        ("2.10", "2.2", False),
        ("2.2", "2.2.0", False),
        ("", "0", True),
    ],
)
def test_versions_compare_by_their_numbers_and_release_candidates(version, minimum, expected):
    assert expected == is_older(version, minimum)


def test_a_finding_names_the_version_the_reason_and_the_fix():
    (finding,) = errors(cluster(DEBIAN_12, m2=DEBIAN_12._replace(offered="1.8.27-5.el8")))

    assert ("m2", "haproxy 1.8.27-5.el8 in the package sources") == (finding.host, finding.found)
    assert "2.2 or newer: the health checks need http-check connect" == finding.expected
    assert "install a newer package, or run haproxy on other hosts" == finding.fix


def test_a_host_needs_only_the_programs_that_it_runs():
    assert [] == errors(cluster(DEBIAN_12, n1=DEBIAN_12._replace(offered="1.8.27 2.0.20")))


def test_a_local_proxy_needs_a_recent_haproxy_too():
    facts = cluster(DEBIAN_12._replace(offered="1.8.27 2.0.20"))

    assert "haproxy" == subjects(errors(facts, kube_ha_mode="external", kube_external_lb_method="local_proxy"))


def test_another_pod_network_may_accept_an_older_kernel():
    assert [] == errors(cluster(DEBIAN_12._replace(installed="4.19.90 252")), kube_network="none")


@pytest.mark.parametrize(
    ("facts", "mode", "expected"),
    [
        pytest.param(cluster(DEBIAN_11), "", [], id="old kernels choose iptables"),
        pytest.param(cluster(DEBIAN_12, m3=DEBIAN_11), "", ["Linux", "nftables"], id="a new kernel chooses nftables"),
        pytest.param(cluster(DEBIAN_12, m3=DEBIAN_11), "iptables", [], id="the inventory chooses iptables"),
        pytest.param(cluster(DEBIAN_11), "nftables", ["Linux", "nftables"], id="the inventory chooses nftables"),
        pytest.param(cluster(DEBIAN_11._replace(installed="6.1.0 247")), "", ["nftables"], id="only nft is old"),
        pytest.param({"n1": DEBIAN_11.facts("n1")}, "", ["Linux", "nftables"], id="the control plane is excluded"),
    ],
)
def test_each_node_must_support_the_mode_of_kube_proxy(facts, mode, expected):
    assert expected == [finding.found.split()[0] for finding in errors(facts, kubeadm_proxy_mode=mode)]


@pytest.mark.parametrize("facts", [PYTHON_3_6, PYTHON_3_7, PYTHON_3_8, {**healthy("n1"), "service_python": ""}])
def test_a_python_that_is_too_old_or_hidden_from_services_is_named(facts):
    (finding,) = errors({**cluster(DEBIAN_12), "n1": facts})

    assert ("python", "n1", "ansible_python_interpreter") == finding[:3]


def test_the_metrics_server_keeps_its_port_with_another_python():
    facts = {**healthy("n1"), "listening": [socket(10280, "python3.11")]}

    assert [] == errors({**cluster(DEBIAN_12), "n1": facts}, kube_expose_metrics=True, kube_metrics_token="0" * 64)


@pytest.mark.parametrize("others", [{}, cluster(DEBIAN_12)], ids=["with --limit", "after newer kernels"])
@pytest.mark.parametrize(("mode", "expected"), [("", ""), ("nftables", "kubeadm_proxy_mode")])
def test_a_node_that_has_joined_is_not_refused_for_a_guessed_mode(others, mode, expected):
    joined = {**DEBIAN_11.facts("n1"), "roles": {"kubeadm": {"problems": [], "state": "joined"}}}

    assert expected == subjects(errors({**others, "n1": joined}, kubeadm_proxy_mode=mode))
