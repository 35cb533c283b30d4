# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What apt and dnf may change in an installation, a removal and an update of the system."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._downloads.mirrors import Downloads
from ansible_collections.quorum.kube.plugins.module_utils._packages.host import packages as package_commands
from ansible_collections.quorum.kube.plugins.module_utils._packages.host.packages import (
    DEPENDENCY,
    REQUESTED,
    PackageManager,
)
from ansible_collections.quorum.kube.plugins.module_utils._preflight.host.sources import check_sources
from ansible_collections.quorum.kube.plugins.modules.internal import os_updates, package_hold, packages
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_host import USUAL, Fail, error, ignored_failures

RECORD, OTHER_RECORD = "/var/lib/quorum.kube/haproxy.installed", "/var/lib/quorum.kube/keepalived.installed"
APT = "apt-get --yes --quiet -oDPkg::Options::=--force-confold -oAcquire::Retries=3"


def debian(host):
    host.put("/usr/bin/apt-get", mode=0o755)
    return host


def changes(host):
    return [change.replace(APT, "apt-get") for change in host.changes if "--simulate" not in change]


def test_an_installation_is_recorded_first_and_neither_removes_packages_nor_starts_services(server):
    debian(server).on("--simulate install", "Inst haproxy (1)\nInst liblua (1)\nInst libssl [1] (2)")

    assert server.run_module(packages, names=["haproxy=2.6"], record=RECORD, start=False)["changed"]
    assert [
        "write /usr/sbin/policy-rc.d 755",
        "apt-get install --allow-change-held-packages --no-remove haproxy=2.6-*",
        "remove /usr/sbin/policy-rc.d",
    ] == changes(server)[2:]
    assert {"haproxy": REQUESTED, "liblua": DEPENDENCY} == server.files(RECORD)
    assert "1" == server.asked("^apt-get --yes")[0].env["NEEDRESTART_SUSPEND"]


def test_a_failed_installation_is_repeated_with_new_lists_and_then_fails(server):
    debian(server).on(" install ", Fail("E: broken"))

    assert "haproxy: broken" == error(server.run_module(packages, names=["haproxy"]))
    assert [4, 3, 3] == [len(server.asked(word)) for word in (" install ", " update", "--configure --pending")]


def test_a_removal_spares_dependencies_in_use_and_packages_of_others(server):
    for name, reason in {"haproxy": REQUESTED, "liblua": DEPENDENCY, "libshared": DEPENDENCY}.items():
        server.put(f"{RECORD}/{name}", reason)
    server.put(f"{OTHER_RECORD}/keepalived", REQUESTED)
    debian(server).on("--autoremove remove haproxy$", "Remv haproxy\nRemv liblua\nRemv old-kernel")
    server.on("dpkg-query", "installed 1")

    assert (True, []) == (
        server.run_module(packages, state="absent", record=RECORD, check_mode=True)["changed"],
        changes(server),
    )
    server.run_module(packages, state="absent", record=RECORD)
    assert [
        "write /var/lib/quorum.kube/keepalived.installed/libshared 644",
        "apt-get purge --allow-change-held-packages haproxy liblua",
    ] == changes(server)


def test_a_removal_without_installed_packages_runs_nothing(server):
    assert (False, []) == (
        debian(server).run_module(packages, state="absent", names=["haproxy"])["changed"],
        changes(server),
    )


def test_a_failed_hold_fails(server):
    debian(server).on("--get-selections", "kubelet install")
    server.on("--set-selections", Fail())

    assert "dpkg: refused" == error(server.run_module(package_hold, packages=["kubelet"]))


@pytest.mark.parametrize(
    ("has_apt", "failing"), [(True, "--simulate install"), (True, " download "), (False, " list ")]
)
def test_preflight_notices_a_missing_package_and_leaves_the_lists_alone(server, has_apt, failing):
    manager = PackageManager(debian(server) if has_apt else server, Downloads())
    manager.check(["haproxy"])
    server.on(failing, Fail("E: no such package"))

    with pytest.raises(InputError, match="no such package"):
        manager.check(["haproxy"])

    assert [True] * has_apt == [
        "Lists=/tmp/lists" in call.line and "/tmp/apt.conf" in call.line for call in server.asked(" update")
    ]


def update(host, state="installed", booted=2**40, **options):
    host.put("/proc/stat", f"btime {booted}")
    host.on("upgrade .*--simulate", "Inst libc6 [1] (2)\nConf libc6\n")
    host.on("check-update", Fail("", rc=100, stdout="glibc.x86_64  2.34-1  baseos\n"), "")
    return host.run_module(os_updates, state=state, held=["containerd"], **options)


def test_apt_updates_a_held_package_only_by_name_and_holds_it_again(server):
    assert {"changed": True, "packages": ["libc6"], "reboot_required": False} == update(debian(server))
    assert [
        "dpkg --force-confold --configure --pending",
        "apt-get upgrade --with-new-pkgs",
        "apt-get install --only-upgrade --allow-change-held-packages containerd",
        "apt-mark hold containerd",
    ] == changes(server)


def test_a_failed_update_fails_and_keeps_the_hold(new_host):
    assert ["dpkg --force-confold --configure --pending", "needs-restarting -r"] == ignored_failures(
        new_host, lambda host: update(debian(host))
    )

    server = debian(new_host())
    server.on("--only-upgrade .*containerd$", Fail())
    update(server)
    assert "apt-mark hold containerd" == server.changes[-1]


def test_dnf_never_updates_kubernetes_or_etcd(server):
    assert update(server)["changed"]
    assert [
        "dnf --assumeyes --quiet check-update --refresh --exclude=etcd,kubeadm,kubectl,kubelet",
        "dnf --assumeyes --quiet upgrade --exclude=etcd,kubeadm,kubectl,kubelet",
        "dnf --assumeyes --quiet check-update --refresh --setopt=disable_excludes=main containerd",
    ] == server.changes


@pytest.mark.parametrize(
    ("has_apt", "options", "expected"),
    [
        (True, {"state": "listed"}, ["apt-get update --error-on=any"]),
        (True, {"state": "ignored"}, []),
        (True, {"check_mode": True}, []),
        (False, {"state": "listed"}, []),
    ],
)
def test_no_package_is_installed(server, has_apt, options, expected):
    result = update(debian(server) if has_apt else server, **options)

    assert ("check_mode" in options, expected) == (
        result["changed"],
        [line for line in changes(server) if "check-update" not in line],
    )


@pytest.mark.parametrize(
    ("file", "booted", "answer", "expected"),
    [
        ("/boot/vmlinuz-6.1", 0, USUAL, True),
        ("/boot/vmlinuz-6.1", 2**40, Fail(rc=127), False),
        ("/run/reboot-required", 0, USUAL, True),
        ("/other", 0, Fail(rc=1), True),
    ],
)
def test_each_sign_of_a_required_reboot_counts(server, file, booted, answer, expected):
    server.put(file)
    server.on("needs-restarting", answer)

    assert expected == update(server, "ignored", booted)["reboot_required"]


APT_SIMULATION = """Inst libc6 [2.31-13] (2.31-14 Debian:11.11/oldstable [amd64])
Inst keepalived (1:2.1.5-0.2+deb11u1 Debian:11.11/oldstable [amd64])
Conf keepalived (1:2.1.5-0.2+deb11u1 Debian:11.11/oldstable [amd64])
"""


@pytest.mark.parametrize(
    ("has_apt", "expected"), [(True, {"keepalived": "1:2.1.5-0.2+deb11u1"}), (False, {"nftables": "1:1.0.4-4.el8"})]
)
def test_preflight_learns_the_versions_that_an_installation_would_bring(server, has_apt, expected):
    if has_apt:
        debian(server).on("--simulate install", APT_SIMULATION)
    server.on(" list .*nftables", "Available Packages\nnftables.x86_64     1:1.0.4-4.el8     baseos\n")
    sources = {"source": "urls", "packages": {"/missing/keepalived": "keepalived", "nft": "nftables"}}
    server.remove("/usr/sbin/nft")

    assert expected == check_sources(server, Downloads(), sources)["versions"]


def test_the_lists_of_preflight_run_no_hook_of_apt(server):
    debian(server).on("--simulate install", Fail(), USUAL)

    PackageManager(server, Downloads()).check(["haproxy"])

    assert 3 == server.read("/tmp/apt.conf").count("#clear APT::Update::")


@pytest.mark.parametrize("start", [False, True])
def test_the_policy_of_the_administrator_outlasts_an_installation(server, start):
    seen = []
    debian(server).put("/usr/sbin/policy-rc.d", "own")
    server.on(" install ", lambda _call: seen.append(server.read("/usr/sbin/policy-rc.d")))

    server.run_module(packages, names=["haproxy"], start=start)

    assert (start, "own") == (seen == ["own"], server.read("/usr/sbin/policy-rc.d"))


def test_nothing_is_installed_while_cloud_init_still_works(server, monkeypatch):
    monkeypatch.setattr(package_commands, "wait_for_cloud_init", lambda _host, **_options: "it still runs")

    result = debian(server).run_module(packages, names=["haproxy"], record=RECORD)

    assert ("cloud-init: it still runs", []) == (error(result), changes(server))


def test_the_message_of_rpm_about_a_file_without_a_package_is_no_package(host):
    host.add_script("rpm", "echo file /etc/own is not owned by any package; exit 1")

    assert "" == package_commands.package_of(host, "/etc/own")


def test_preflight_names_each_repository_that_is_missing(server):
    debian(server).on("--simulate install", Fail("E: no such package"))
    etcd = {"names": ["etcd-server"], "version": "3.6.14"}
    sources = {"source": "packages", "packages": {"/missing/kubelet": "kubelet"}, "etcd_packages": etcd}

    problems = check_sources(server, Downloads(), sources)["problems"]

    assert [
        ("kube_source", "add the repositories of Kubernetes and containerd.io, or use kube_source: urls"),
        ("kube_source", "distributions have an old etcd, so set kube_etcd: stacked, or use kube_source: urls"),
    ] == [(place, expected.partition("; ")[2]) for place, _found, expected in problems]


@pytest.mark.parametrize(
    ("pattern", "busy"),
    [("dpkg .*--configure", Fail("E: Could not get lock")), ("list-jobs", "1 cloud-final.service start running")],
    ids=["another package manager", "cloud-init"],
)
def test_no_update_follows_a_wait_in_the_same_start(server, pattern, busy):
    debian(server).put("/etc/cloud/cloud.cfg")
    server.on(pattern, busy)
    server.later(lambda: server.on(pattern, ""))
    upgrades = []
    server.on_return = lambda: upgrades.append(len(server.asked("upgrade")))

    assert update(server)["changed"]
    assert [0, 0] == upgrades
