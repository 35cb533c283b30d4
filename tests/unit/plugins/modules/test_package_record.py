# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests of the module package_record."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.modules import package_record

# Output of apt-get on Debian 12.
INSTALL = """\
NOTE: This is only a simulation!
Inst libyajl2 (2.1.0-3+deb12u2 Debian:12.11/oldstable [amd64])
Inst libc6 [2.36-9+deb12u8] (2.36-9+deb12u10 Debian:12.11/oldstable [amd64])
Inst crun (1.8.1-1+deb12u1 Debian:12.11/oldstable [amd64])
Conf crun (1.8.1-1+deb12u1 Debian:12.11/oldstable [amd64])
"""
REMOVE = """\
Remv crun [1.8.1-1+deb12u1]
Remv libyajl2 [2.1.0-3+deb12u2]
Remv leftover-of-others [1.0]
"""
REQUESTED, DEPENDENCY = "installed by quorum.kube\n", "came along\n"


@pytest.fixture
def run(host):
    host.add_script(
        "apt-get", '[ "$LC_ALL" = C ] || exit', f'[ "$2" = install ] && echo "{INSTALL}" || echo "{REMOVE}"'
    )

    def changed_and_packages(**options):
        result = host.run_module(package_record, path="/record", **options)
        return result["changed"], result["packages"]

    return changed_and_packages


@pytest.fixture(params=["missing", "failing"])
def unusable_apt(request, host, run):
    host.remove("/usr/sbin/apt-get")
    if request.param == "failing":
        host.add_script("apt-get", "exit 100")


def record(host, **reasons):
    for name, reason in reasons.items():
        host.write(f"/record/{name}", reason)


def test_new_dependencies_are_recorded_but_upgrades_are_not(host, run):
    assert (True, ["crun", "libyajl2"]) == run(packages=["crun"])
    assert {"crun": REQUESTED, "libyajl2": DEPENDENCY} == host.files("/record")
    assert ["apt-get --simulate install crun"] == host.calls


def test_a_second_run_changes_nothing(run):
    run(packages=["crun"])

    assert (False, ["crun", "libyajl2"]) == run(packages=["crun"])


def test_check_mode_writes_nothing(host, run):
    assert (True, ["crun", "libyajl2"]) == run(packages=["crun"], check_mode=True)
    assert not host.exists("/record")


def test_a_requested_package_never_becomes_a_dependency(host, run):
    record(host, libyajl2=REQUESTED)

    run(packages=["crun"])

    assert {"crun": REQUESTED, "libyajl2": REQUESTED} == host.files("/record")


def test_without_apt_only_requested_packages_are_recorded(host, run, unusable_apt):
    assert (True, ["kubelet"]) == run(packages=["kubelet=1.37.2-*"])
    assert {"kubelet": REQUESTED} == host.files("/record")


def test_only_recorded_and_unneeded_dependencies_are_removable(host, run):
    record(host, crun=REQUESTED, libyajl2=DEPENDENCY, conntrack=DEPENDENCY)

    assert (False, ["crun", "libyajl2"]) == run(state="absent")
    assert [
        "apt-get --simulate --option APT::AutoRemove::SuggestsImportant=false --autoremove remove crun"
    ] == host.calls


def test_without_apt_only_requested_packages_are_removable(host, run, unusable_apt):
    record(host, crun=REQUESTED, libyajl2=DEPENDENCY)

    assert (False, ["crun"]) == run(state="absent")


def test_apt_is_detected(host):
    assert host.run_module(package_record, path="/record", state="absent")["apt"] is False
    host.add_script("apt-get")
    assert host.run_module(package_record, path="/record", state="absent")["apt"] is True


def test_without_a_record_nothing_is_removable(host, run):
    assert ((False, []), []) == (run(state="absent"), host.calls)
