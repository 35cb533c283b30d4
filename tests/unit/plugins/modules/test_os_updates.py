# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`os_updates` with the real apt, on a package database in a temporary directory."""

from __future__ import annotations

import shutil
import time

import pytest
from ansible_collections.quorum.kube.plugins.modules.internal import os_updates

SELECTIONS = {"containerd.io": "hold", "kubelet": "hold", "openssl": "install"}
PACKAGE = "Package: {0}\nArchitecture: all\n"


def add_packages(host, selections):
    installed, available = "Version: 1\nStatus: {1} ok installed\n", "Version: 2\nFilename: {0}.deb\nSize: 1\n"
    for path, fields in (("/var/lib/dpkg/status", installed), ("/repository/Packages", available)):
        host.write(path, "\n".join((PACKAGE + fields).format(*entry) for entry in selections.items()))
    host.write("/etc/apt/sources.list", f"deb [trusted=yes] file:{host.path('/repository')} ./\n")
    host.write("/apt.conf", f'Dir "{host.root}"; APT::Sandbox::User "root";')
    for directory in ("/var/lib/apt/lists/partial", "/var/cache/apt/archives/partial"):
        host.file(directory).mkdir(parents=True)
    host.write("/proc/stat", "btime 0\n")
    host.add_script("apt-get", f'APT_CONFIG={host.path("/apt.conf")} exec {shutil.which("apt-get")} "$@"')


@pytest.mark.skipif(not shutil.which("apt-get"), reason="needs apt")
def test_the_packages_of_unmanaged_parts_stay_without_a_hold(host):
    add_packages(
        host, dict.fromkeys([*SELECTIONS, "containernetworking-plugins", "kubernetes-cni", "runc", "vim"], "install")
    )
    host.write("/etc/apt/preferences", "Package: vim\nPin: version 1\nPin-Priority: 1001\n")

    result = host.run_module(os_updates, state="listed", unmanaged=["container_runtime", "kubelet"])

    assert ["openssl"] == result["packages"]


@pytest.mark.skipif(not shutil.which("apt-get"), reason="needs apt")
def test_containerd_is_the_only_held_package_that_is_due(host):
    add_packages(host, SELECTIONS)

    assert [] == host.run_module(os_updates, state="listed", check_mode=True)["packages"]
    assert ["containerd.io", "openssl"] == host.run_module(os_updates, state="listed", held=["containerd.io"])[
        "packages"
    ]


@pytest.mark.parametrize(
    ("path", "seconds_until_boot", "expected"),
    [("/boot/vmlinuz-6.1", 60, False), ("/boot/vmlinuz-6.1", -60, True), ("/run/reboot-required", -60, True)],
)
def test_a_reboot_is_required_for_what_was_installed_since_the_last(host, path, seconds_until_boot, expected):
    host.write(path, "")
    host.write("/proc/stat", f"cpu 0\nbtime {int(time.time()) + seconds_until_boot}\n")

    assert {"changed": False, "packages": [], "reboot_required": expected} == host.run_module(
        os_updates, state="ignored"
    )


@pytest.mark.parametrize(
    ("record", "mapping", "expected"),
    [
        ("haproxy.taken", "r-xp 00001000 08:01 12   /usr/lib/x86_64-linux-gnu/libssl.so.3 (deleted)", True),
        ("haproxy.taken", "r-xp 00001000 08:01 12   /usr/lib/x86_64-linux-gnu/libssl.so.3", False),
        ("haproxy.taken", "r-xp 00000000 00:01 12   /memfd:jit (deleted)", False),
        ("haproxy.taken", "r--p 00000000 08:01 12   /usr/lib/locale/locale-archive (deleted)", False),
        ("other", "r-xp 00001000 08:01 12   /usr/lib/x86_64-linux-gnu/libssl.so.3 (deleted)", False),
    ],
)
def test_a_managed_service_that_runs_replaced_code_requires_a_reboot(host, record, mapping, expected):
    host.write("/proc/stat", "btime 0\n")
    host.write(f"/var/lib/quorum.kube/{record}", "")
    host.add_script("systemctl", '[ "$2" = haproxy ] && echo MainPID=7')
    host.write("/proc/7/maps", f"7f00-7f01 {mapping}\n")

    assert expected == host.run_module(os_updates, state="ignored")["reboot_required"]
