# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module packages. The scenarios smoke and cloud run it with the real apt."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._downloads.mirrors import Downloads, parse_proxy
from ansible_collections.quorum.kube.plugins.modules.internal import packages

INSTALL = """\
NOTE: This is only a simulation!
Inst libyajl2 (2.1.0-3+deb12u2 Debian:12.11/oldstable [amd64])
Inst libc6 [2.36-9+deb12u8] (2.36-9+deb12u10 Debian:12.11/oldstable [amd64])
Inst crun (1.8.1-1+deb12u1 Debian:12.11/oldstable [amd64])
"""
REMOVE = """\
Remv crun [1.8.1-1+deb12u1]
Remv libyajl2 [2.1.0-3+deb12u2]
Remv leftover-of-others [1.0]
"""
REQUESTED, DEPENDENCY = "installed by quorum.kube\n", "came along\n"
LOCKED = "E: Could not get lock /var/lib/dpkg/lock-frontend. It is held by process 7 (apt-get)"


@pytest.fixture
def apt(host):
    """Finds packages only with the file `lists`, and fails once for each line of the file `faults`."""
    host.write("/lists", "")
    host.add_script("dpkg")
    host.add_script("dpkg-query", 'test -e installed && printf "installed 1.8.1-1"')
    host.add_script(
        "apt-get",
        'case "$*" in *update) touch lists; exit ;; esac',
        'test -e lists || { echo "E: Unable to locate package crun" >&2; exit 100; }',
        f'case "$*" in "--simulate install"*) echo "{INSTALL}"; exit ;; --simulate*) echo "{REMOVE}"; exit ;; esac',
        "if [ -s faults ]; then head -n 1 faults >&2; sed -i 1d faults; exit 100; fi",
        'echo "$https_proxy" >proxy; cat usr/sbin/policy-rc.d >policy; touch installed',
    )
    return lambda **options: host.run_module(packages, record="/record", **options)


def verbs(host):
    """Return the commands of apt-get that change the host."""
    calls = (call.split() for call in host.calls if call.startswith("apt-get --yes"))
    return [next(word for word in words[1:] if not word.startswith("-")) for words in calls]


def test_new_dependencies_are_recorded_but_upgrades_are_not(host, apt):
    assert [True, False] == [apt(names=["crun"])["changed"] for _run in range(2)]
    assert ({"crun": REQUESTED, "libyajl2": DEPENDENCY}, ["install"]) == (host.files("/record"), verbs(host))


def test_empty_lists_are_refreshed_and_the_record_is_complete(host, apt):
    host.remove("/lists")

    apt(names=["crun"])

    assert ["install", "update", "install"] == verbs(host)
    assert {"crun": REQUESTED, "libyajl2": DEPENDENCY} == host.files("/record")


def test_the_lock_is_awaited(host, apt):
    host.write("/faults", f"{LOCKED}\n" * 6)

    assert (True, ["install"] * 7) == (apt(names=["crun"])["changed"], verbs(host))


def test_a_timeout_names_the_holder_of_the_lock_and_follows_the_factor(host, apt, monkeypatch):
    monkeypatch.setenv("QUORUM_KUBE_TIMEOUT_FACTOR", "2.5")
    host.write("/faults", f"{LOCKED}\n" * 9)
    host.clock.sleep = lambda _seconds: setattr(host.clock, "elapsed", host.clock.elapsed + 500)

    assert f"still locked after 1500 s: {LOCKED}" in apt(names=["crun"])["msg"]
    assert 4 == len(verbs(host))


def test_cloud_init_finishes_first(host, apt):
    host.write("/etc/cloud/cloud.cfg", "")
    host.add_script("systemctl", '[ "$(wc -l <calls)" -gt 2 ] || echo "7 cloud-final.service start running"')

    apt(names=["crun"])

    # The module returns when cloud-init has finished, and its next start checks that again.
    assert [*["systemctl"] * 4, "dpkg-query"] == [call.split()[0] for call in host.calls[:5]]


def test_a_lasting_failure_has_the_message_of_apt(host, apt):
    host.write("/faults", "E: Failed to fetch http://mirror/crun.deb  404  Not Found\n" * 9)

    assert apt(names=["crun"])["msg"].startswith(
        "crun: Failed to fetch http://mirror/crun.deb  404  Not Found (expected"
    )


@pytest.mark.parametrize(("proxy", "expected"), [("", "\n"), ("http://u:s3c@proxy:3128", "http://u:s3c@proxy:3128\n")])
def test_apt_gets_only_the_proxy_of_the_inventory(host, apt, monkeypatch, proxy, expected):
    monkeypatch.setenv("https_proxy", "http://of-the-login")

    apt(names=["crun"], downloads=Downloads(proxy=parse_proxy(proxy)).as_option())

    assert expected == host.read("/proxy")
    assert "s3c" not in str(host.calls)


def test_the_policy_of_the_host_returns_after_an_installation_without_a_start(host, apt):
    host.write("/usr/sbin/policy-rc.d", "own")

    apt(names=["crun"], start=False)

    assert (True, "own") == ("exit 101" in host.read("/policy"), host.read("/usr/sbin/policy-rc.d"))


@pytest.mark.parametrize(("name", "expected"), [("crun=1.8.1", []), ("crun=1.8", ["crun=1.8"])])
def test_a_version_selects_any_of_its_builds(host, apt, name, expected):
    host.write("/installed", "")

    assert expected == apt(names=[name])["packages"]


def test_check_mode_needs_no_lists_and_writes_nothing(host, apt):
    host.remove("/lists")

    assert {"changed": True, "packages": ["crun"]} == apt(names=["crun"], check_mode=True)
    assert ([], False) == (verbs(host), host.exists("/record"))


def test_only_recorded_and_unneeded_dependencies_are_removed(host, apt):
    for name, reason in {"crun": REQUESTED, "libyajl2": DEPENDENCY, "conntrack": DEPENDENCY}.items():
        host.write(f"/record/{name}", reason)
    host.write("/installed", "")

    assert ["crun", "libyajl2"] == apt(state="absent")["packages"]
    assert host.calls[-1].endswith(" purge --allow-change-held-packages crun libyajl2")


def test_a_package_whose_settings_the_host_had_is_removed_but_not_purged(host, apt):
    status = 'case "$*" in *crun) printf "config-files 1.8.0-1" ;; esac'
    host.add_script("dpkg-query", f'if test -e installed; then printf "installed 1.8.1-1"; else {status}; fi')
    apt(names=["crun"])

    apt(state="absent")

    removals = [call.split()[-1] for call in host.calls if call.startswith("apt-get --yes")][1:]
    assert (["install", "remove", "purge"], ["crun", "libyajl2"]) == (verbs(host), removals)
    assert [] == host.glob("/var/lib/quorum.kube/*")


def test_an_edited_setting_outlasts_the_purge(host, apt):
    empty = "d41d8cd98f00b204e9800998ecf8427e"
    conffiles = "".join(f" /etc/crun/{name} {empty}\n" for name in ("edited", "unchanged", "deleted"))
    host.add_script("dpkg-query", f'case "$*" in *Conffiles*) echo "{conffiles}" ;; *) printf "installed 1" ;; esac')
    host.add_script("apt-get", 'case "$*" in *purge*) rm -r etc/crun ;; esac')
    host.add_script("sync")
    host.write("/etc/crun/edited", "by hand")
    host.write("/etc/crun/unchanged", "")

    apt(state="absent", names=["crun"])

    assert {"edited": "by hand"} == host.files("/etc/crun")


def test_a_dependency_that_stays_goes_with_the_package_of_another_role(host, apt):
    other = "/var/lib/quorum.kube/keepalived.installed"
    for name, reason in {"crun": REQUESTED, "libyajl2": DEPENDENCY, "libnl-3-200": DEPENDENCY}.items():
        host.write(f"/record/{name}", reason)
    host.write(f"{other}/keepalived", REQUESTED)
    host.write("/installed", "")

    apt(state="absent")

    assert {"keepalived": REQUESTED, "libnl-3-200": DEPENDENCY} == host.files(other)


def test_without_a_record_nothing_is_removed(host, apt):
    assert (False, []) == (apt(state="absent")["changed"], host.calls)


def test_dnf_gets_its_own_notation(host):
    host.add_script("rpm", "exit 1")
    host.add_script("dnf")

    host.run_module(packages, names=["kubelet=1.37.2"], record="/record")

    assert "dnf --assumeyes --quiet install --setopt=disable_excludes=all,* kubelet-1.37.2" == host.calls[-1]
    assert {"kubelet": REQUESTED} == host.files("/record")
