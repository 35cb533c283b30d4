# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Holds, updates and upgrades with the real dpkg and dnf, on package databases in a temporary directory."""

from __future__ import annotations

import os
import shutil
import subprocess

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._packages.host.holds import DNF_CONFIG
from ansible_collections.quorum.kube.plugins.module_utils._upgrade.host.release import Release
from ansible_collections.quorum.kube.plugins.modules.internal import (
    container_runtime_info,
    os_updates,
    package_hold,
    packages,
)

KUBERNETES = ["kubeadm", "kubectl", "kubelet"]
# Each package has one binary that prints its version.
BINARIES = {**{name: name for name in KUBERNETES}, "containerd.io": "containerd", "openssl": "openssl"}
OLD, NEW = "1.36.3", "1.37.2"
SPEC = "Name: test\nVersion: {version}\nRelease: 1\nSummary: test\nLicense: MIT\n%description\n"
SUBPACKAGE = "%package -n {0}\nSummary: test\nAutoReq: no\n%description -n {0}\n%files -n {0}\n/usr/bin/{1}\n"
INSTALL = "install -D {script} %{{buildroot}}/usr/bin/{binary}\n"
CONFIG = "# The administrator's file\n[main]\ngpgcheck=0\nexclude=kernel*\n"


def hold(host, packages, **options):
    return host.run_module(package_hold, packages=packages, **options)["packages"]


@pytest.mark.skipif(not shutil.which("dpkg"), reason="needs dpkg")
def test_apt_holds_the_installed_packages(host):
    entry = "Package: {}\nStatus: {} ok installed\nArchitecture: all\nVersion: 1\nMaintainer: x\nDescription: x\n\n"
    host.write("/dpkg/status", entry.format("kubelet", "install") + entry.format("other", "hold"))
    host.file("/dpkg/updates").mkdir()
    host.add_script("apt-get")
    host.add_script("dpkg", f'exec {shutil.which("dpkg")} --admindir=dpkg --log=log --force-not-root "$@"')

    def selections():
        return host.run(["dpkg", "--get-selections"]).stdout.split()

    assert ["kubelet"] == hold(host, KUBERNETES, check_mode=True)
    assert (["kubelet"], []) == (hold(host, KUBERNETES), hold(host, KUBERNETES))
    assert ["kubelet", "hold", "other", "hold"] == selections()
    assert ["kubelet"] == hold(host, KUBERNETES, state="absent")
    assert ["kubelet", "install", "other", "hold"] == selections()


@pytest.mark.parametrize(
    ("before", "held", "after"),
    [
        ("[main]\na=1\n", "[main]\nexcludepkgs=etcd\na=1\n", "[main]\na=1\n"),
        ("[main]", "[main]\nexcludepkgs=etcd\n", "[main]\n"),
        ("", "[main]\nexcludepkgs=etcd\n", "[main]\n"),
        (
            "[main]\nexcludepkgs = a*, b\n  c\nd=1",
            "[main]\nexcludepkgs=a*,b,c,etcd\nd=1",
            "[main]\nexcludepkgs=a*,b,c\nd=1",
        ),
        (
            "[main]\n[r]\nexcludepkgs=etcd",
            "[main]\nexcludepkgs=etcd\n[r]\nexcludepkgs=etcd",
            "[main]\n[r]\nexcludepkgs=etcd",
        ),
    ],
)
def test_the_other_settings_of_dnf_stay(host, before, held, after):
    host.add_script("rpm", "echo etcd")
    host.write(DNF_CONFIG, before)

    assert (["etcd"], held) == (hold(host, ["etcd"]), host.read(DNF_CONFIG))
    assert (["etcd"], after) == (hold(host, ["etcd"], state="absent"), host.read(DNF_CONFIG))


@pytest.fixture(scope="module")
def repository(tmp_path_factory):
    if os.geteuid() or not all(map(shutil.which, ("createrepo_c", "dnf", "rpmbuild"))):
        pytest.skip("needs root, and the packages createrepo-c, dnf, dnf-plugins-core and rpm")
    top = tmp_path_factory.mktemp("rpm")
    for version in (OLD, NEW):
        (top / "script").write_text(f"#!/bin/sh\necho v{version}\n")
        packages = "".join(SUBPACKAGE.format(*entry) for entry in BINARIES.items())
        files = "".join(INSTALL.format(script=top / "script", binary=binary) for binary in BINARIES.values())
        (top / "spec").write_text(f"{SPEC.format(version=version)}{packages}%install\n{files}")
        subprocess.run(["rpmbuild", "--quiet", "-bb", f"--define=_topdir {top}", top / "spec"], check=True)
    subprocess.run(["createrepo_c", "--quiet", top / "RPMS"], check=True)
    return top / "RPMS"


@pytest.fixture
def rocky(host, repository):
    """Return a host with the old packages. Its repository has the excludes that pkgs.k8s.io documents."""
    plugins = "--disableplugin='*' --enableplugin=download"  # Debian's plugin `local` copies packages to the machine.
    options = {"dnf": f"--installroot={host.root} --releasever=9 {plugins}", "rpm": f"--root={host.root}"}
    for name, flags in options.items():
        host.write(f"/usr/sbin/{name}", f'#!/bin/sh\nexec {shutil.which(name)} {flags} "$@"\n', 0o755)
    host.add_real_binary("sh")
    host.write("/proc/stat", "btime 0\n")
    host.write(DNF_CONFIG, CONFIG)
    host.write("/etc/yum.repos.d/test.repo", f"[test]\nname=test\nbaseurl=file://{repository}\nexclude=kube*\n")
    host.run(["rpm", "--install", *map(str, repository.glob(f"*/*-{OLD}-*.rpm"))], check=True)
    return host


def updated(host):
    return sorted(name for name, binary in BINARIES.items() if NEW in host.read(f"/usr/bin/{binary}"))


def test_o12_only_maintenance_updates_containerd_with_dnf(rocky):
    package = rocky.run_module(container_runtime_info, source="packages")["package"]
    assert (["containerd.io"], []) == (hold(rocky, [package, "etcd"]), hold(rocky, [package]))

    rocky.run(["dnf", "upgrade", "--assumeyes"], check=True)
    assert ["openssl"] == updated(rocky)

    assert ["containerd.io"] == rocky.run_module(os_updates, state="installed", held=[package])["packages"]
    assert ["containerd.io", "openssl"] == updated(rocky)
    assert ([package], CONFIG) == (hold(rocky, [package], state="absent"), rocky.read(DNF_CONFIG))


def test_a_hold_keeps_the_excludes_of_the_administrator(rocky):
    rocky.write(DNF_CONFIG, CONFIG.replace("kernel", "open"))
    hold(rocky, ["containerd.io"])

    assert [] == rocky.run_module(os_updates, state="listed")["packages"]


def test_held_packages_of_dnf_are_upgraded_and_then_uninstalled(rocky):
    for name in KUBERNETES:
        rocky.write(f"/record/{name}", "installed by quorum.kube\n")
    hold(rocky, KUBERNETES)
    release = Release(rocky, NEW, from_packages=True)

    release.stage_binaries()
    assert [] == updated(rocky)
    release.install_rest()
    assert KUBERNETES == updated(rocky)

    assert KUBERNETES == hold(rocky, KUBERNETES, state="absent")
    assert KUBERNETES == rocky.run_module(packages, record="/record", state="absent")["packages"]
    assert ["containerd", "openssl"] == sorted(rocky.files("/usr/bin"))
