# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the modules decide on the facts of each distribution. The facts are written by hand, not recorded."""

from __future__ import annotations

import os
import shutil

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._bootstrap.host.info import node_files
from ansible_collections.quorum.kube.plugins.module_utils._downloads.mirrors import Downloads
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.config import proxy_mode
from ansible_collections.quorum.kube.plugins.module_utils._linux import info
from ansible_collections.quorum.kube.plugins.module_utils._linux.distribution import read_release
from ansible_collections.quorum.kube.plugins.module_utils._preflight.host.sources import check_sources
from ansible_collections.quorum.kube.plugins.module_utils._upgrade.host.release import copy_file
from ansible_collections.quorum.kube.plugins.modules.internal import (
    container_runtime_info,
    release_binaries,
)

RHEL = 'ID_LIKE="rhel centos fedora"'
RELEASES = {
    "debian12": 'ID=debian\nVERSION_ID="12"',
    "debian10": 'ID=debian\nVERSION_ID="10"',
    "ubuntu24": 'ID=ubuntu\nID_LIKE=debian\nVERSION_ID="24.04"',
    "ubuntu26": 'ID=ubuntu\nID_LIKE=debian\nVERSION_ID="26.04"',
    "rocky9": f'ID="rocky"\n{RHEL}\nVERSION_ID="9.6"',
    "rocky10": f'ID="rocky"\n{RHEL}\nVERSION_ID="10.0"',
    "centos10": 'ID="centos"\nID_LIKE="rhel fedora"\nVERSION_ID="10"',
    "oracle10": 'ID="ol"\nID_LIKE="fedora"\nVERSION_ID="10.0"',
    "openeuler24": 'ID="openEuler"\nVERSION_ID="24.03"',
    "alinux4": 'ID="alinux"\nID_LIKE="anolis"\nVERSION_ID="4"',
    "tencentos4": 'ID="tencentos"\nID_LIKE="tencentos"\nVERSION_ID="4.2"',
    "opencloudos9": 'ID="opencloudos"\nID_LIKE="opencloudos"\nVERSION_ID="9.2"',
}
KERNEL = os.uname().release
MODULES, CLOUD_MODULES = f"/lib/modules/{KERNEL}/modules.dep", "kernel/net/bridge/bridge.ko.xz:\n"
SELINUX, RESOLVED = "/sys/fs/selinux/enforce", "/run/systemd/resolve/resolv.conf"


def boot(host, system, files=()):
    host.file("/run/systemd/system").mkdir(parents=True, exist_ok=True)
    host.add_script("apt-get" if system.startswith(("debian", "ubuntu")) else "dnf")
    for path, text in {"/etc/os-release": RELEASES[system], **dict(files)}.items():
        host.write(path, text)


@pytest.mark.parametrize("system", ["alinux4", "tencentos4", "opencloudos9"])
def test_an_unknown_distribution_with_dnf_belongs_to_red_hat(host, system):
    boot(host, system)

    assert "redhat" == read_release(host)["family"]


@pytest.mark.parametrize("missing", ["/run/systemd/system", "/usr/sbin/apt-get"])
def test_a_known_name_does_not_make_up_for_systemd_or_a_package_manager(host, missing):
    boot(host, "debian12")
    host.file(missing).rename(host.file("/gone"))

    assert "" == read_release(host)["family"]


@pytest.mark.parametrize(
    ("system", "source", "binary", "expected"),
    [
        ("rocky10", "urls", "", ("crun", "")),
        ("centos10", "local", "crun", ("crun", "/usr/sbin/crun")),
        ("rocky10", "urls", "runc", ("runc", "/usr/sbin/runc")),
        ("rocky10", "packages", "", ("runc", "")),
        *((system, "urls", "crun", ("runc", "")) for system in ("debian10", "ubuntu26", "rocky9", "openeuler24")),
    ],
)
def test_crun_replaces_a_missing_runc_on_rhel_10(host, system, source, binary, expected):
    boot(host, system)
    host.add_script(binary or "other", "echo version 1.21")

    result = host.run_module(container_runtime_info, source=source)

    assert expected == (result["oci_name"], result["oci_runtime"])


@pytest.mark.parametrize(
    ("system", "files", "expected"),
    [
        ("rocky10", {MODULES: CLOUD_MODULES}, [f"kernel-modules-extra-{KERNEL}"]),
        ("rocky10", {MODULES: "kernel/net/bridge/br_netfilter.ko.xz: kernel/net/bridge/bridge.ko.xz\n"}, []),
        ("rocky10", {MODULES: CLOUD_MODULES, "/proc/sys/net/bridge/bridge-nf-call-iptables": "1"}, []),
        ("rocky10", {}, []),
        ("debian12", {MODULES: CLOUD_MODULES}, []),
    ],
    ids=["cloud image", "installed", "built in", "container", "Debian"],
)
def test_o22_rhel_10_gets_the_modules_of_its_running_kernel(host, system, files, expected):
    boot(host, system, files)

    assert expected == host.run_module(container_runtime_info)["system_packages"]


@pytest.mark.parametrize(
    ("system", "files", "has_policy", "expected"),
    [
        ("rocky9", {SELINUX: "1"}, False, ["container-selinux"]),
        ("openeuler24", {SELINUX: "0"}, False, ["container-selinux"]),
        ("alinux4", {SELINUX: "1"}, False, ["container-selinux"]),
        ("rocky9", {SELINUX: "1"}, True, []),
        ("rocky9", {}, False, []),
        ("debian12", {SELINUX: "1"}, False, []),
    ],
)
def test_selinux_gets_the_policy_for_containers(host, system, files, has_policy, expected):
    boot(host, system, files)
    host.add_script("rpm", "true" if has_policy else "false")

    assert expected == host.run_module(container_runtime_info)["system_packages"]


@pytest.mark.parametrize(
    ("kernel", "expected"),
    [("6.12.0-55.9.1.el10_0.x86_64", "nftables"), ("5.10.0-216.0.0.115.oe2203sp4.x86_64", "iptables")],
)
def test_o23_rhel_10_needs_no_iptables(kernel, expected):
    assert expected == proxy_mode("", kernel)


def test_oracle_linux_gets_the_modules_of_its_own_kernel(host, monkeypatch):
    kernel = "6.12.0-100.28.2.el10uek.x86_64"
    monkeypatch.setattr(os, "uname", lambda: os.uname_result(("Linux", "n1", kernel, "", "x86_64")))
    boot(host, "oracle10", {f"/lib/modules/{kernel}/modules.dep": CLOUD_MODULES})

    assert [f"kernel-uek-modules-extra-{kernel}"] == host.run_module(container_runtime_info)["system_packages"]


@pytest.fixture
def rocky(host, monkeypatch):
    """A cloud image of Rocky Linux 10.0."""
    kernel = "6.12.0-55.9.1.el10_0.x86_64"
    monkeypatch.setattr(os, "uname", lambda: os.uname_result(("Linux", "n1", kernel, "", "x86_64")))
    boot(host, "rocky10", {f"/lib/modules/{kernel}/modules.dep": CLOUD_MODULES})
    return host


@pytest.mark.parametrize(
    ("kernel", "files", "expected"),
    [
        ("6.12.0-124.8.1.el10_1.x86_64", ["vmlinuz"], ["kernel-modules-extra-6.12.0-124.8.1.el10_1.x86_64"]),
        ("6.12.0-124.8.1.el10_1.x86_64+rt", ["vmlinuz"], ["kernel-rt-modules-extra-6.12.0-124.8.1.el10_1.x86_64"]),
        ("6.12.0-124.8.1.el10_1.x86_64", ["vmlinuz", "modules.dep"], []),
        ("6.12.0-124.8.1.el10_1.x86_64", ["vmlinuz", "modules.builtin"], []),
        ("6.12.0-124.8.1.el10_1.x86_64", ["leftover"], []),
        ("6.12.0-55.el10.x86_64", ["vmlinuz"], []),
    ],
    ids=["newer", "variant", "installed", "built in", "removed", "older"],
)
def test_the_kernel_of_the_next_boot_gets_its_modules_too(rocky, kernel, files, expected):
    rocky.write("/proc/sys/net/bridge/bridge-nf-call-iptables", "1")
    for name in files:
        rocky.write(f"/lib/modules/{kernel}/{name}", "kernel/net/bridge/br_netfilter.ko.xz:")

    assert expected == rocky.run_module(container_runtime_info)["system_packages"]


@pytest.mark.parametrize(
    ("dnf", "advice"),
    [
        ("true", []),
        (
            "echo Error: No matching Packages to list >&2; exit 1",
            ["run dnf upgrade, reboot the host, and repeat the run"],
        ),
        ("echo Error: Failed to download metadata >&2; exit 1", ["check its package sources, or set kube_http_proxy"]),
    ],
)
def test_preflight_advises_an_update_if_the_modules_of_the_kernel_are_withdrawn(rocky, dnf, advice):
    rocky.add_script("dnf", dnf)

    problems = check_sources(rocky, Downloads(), {"kernel_modules": True})["problems"]

    assert advice == [expected.partition("; ")[2] for _place, _found, expected in problems]
    assert ["kernel-modules-extra-6.12.0-55.9.1.el10_0.x86_64"] == [call.split()[-1] for call in rocky.calls]


def test_an_upgraded_binary_gets_the_label_of_its_path(host):
    boot(host, "rocky9", {SELINUX: "1", "/staged/kubelet": "new"})
    host.add_script("restorecon", 'test -e "$1" || rm calls')

    copy_file(host, "/staged/kubelet", "/bin/kubelet")

    assert ["restorecon /bin/kubelet"] == host.calls


@pytest.mark.parametrize(
    ("permissive", "state", "expected"),
    [(0, "is-active", True), (0, "is-enabled", True), (0, "", False), (1, "is-active", False)],
)
def test_a_fapolicyd_that_enforces_now_or_after_a_boot_is_found(host, permissive, state, expected):
    host.write("/etc/fapolicyd/fapolicyd.conf", f"permissive = {permissive}\n")
    host.add_script("systemctl", f'[ "$1" = "{state}" ]')

    assert expected == info.system(host)["fapolicyd"]


@pytest.mark.parametrize(("value", "expected"), [("1\n", True), ("0\n", False)])
def test_fips_mode_is_found(host, value, expected):
    host.write("/proc/sys/crypto/fips_enabled", value)

    assert expected == info.system(host)["fips"]


def test_o24_the_containerd_of_ubuntu_24_04_is_rejected(host):
    boot(host, "ubuntu24")
    host.add_script("/usr/bin/containerd", "echo containerd github.com/containerd/containerd 1.7.12")

    result = host.run_module(container_runtime_info, source="packages", version="2.4.2")

    assert "containerd 1.7.12 is installed (expected 2.1 or newer" in result["msg"]


@pytest.mark.parametrize(("files", "expected"), [({SELINUX: "1"}, ["restorecon /bin/containerd"]), ({}, [])])
def test_o25_a_new_binary_gets_the_label_of_its_path(host, files, expected):
    boot(host, "rocky9", {"/source/containerd-v2.4.2/containerd": "new", **files})
    host.add_script("restorecon", 'test -e "$1" || rm calls')

    release = {"project": "containerd", "version": "2.4.2", "source_dir": "/source", "binaries": ["containerd"]}
    host.run_module(release_binaries, releases=[{**release, "dest": "/bin"}])

    assert expected == host.calls


@pytest.mark.parametrize(
    ("system", "files", "overrides", "expected"),
    [
        ("ubuntu24", {RESOLVED: "", "/active": ""}, {}, RESOLVED),
        ("ubuntu24", {RESOLVED: ""}, {}, "/etc/resolv.conf"),
        ("rocky9", {}, {}, "/etc/resolv.conf"),
        ("rocky9", {}, {"resolvConf": "/etc/pods.conf"}, "/etc/pods.conf"),
        ("debian12", {}, {}, "/etc/resolv.conf"),
        ("debian12", {RESOLVED: "", "/active": ""}, {}, RESOLVED),
    ],
)
def test_o27_each_kubelet_gets_the_resolver_of_its_host(host, system, files, overrides, expected):
    boot(host, system, files)
    host.add_script("systemctl", '[ "$*" != "is-active systemd-resolved" ] || [ -e active ]')

    assert expected == node_files(host, overrides)["kubelet_drop_in"].get("resolvConf")


@pytest.mark.parametrize(
    ("error", "expected"), [("No such file or directory", True), ("Operation not permitted", False)]
)
def test_o30_a_kernel_without_nft_fib_is_found(host, error, expected):
    host.add_script("nft", f"echo Error: Could not process rule: {error} >&2", "exit 1")

    assert expected == info.system(host)["nftables_lacks_fib"]


@pytest.mark.skipif(os.geteuid() or not shutil.which("nft"), reason="needs root and nft")
def test_o30_nft_understands_the_test_rule(host):
    host.add_script("nft", f'{shutil.which("nft")} "$@" 2>errors')

    info.system(host)

    assert (1, False) == (len(host.calls), "syntax error" in host.read("/errors"))
