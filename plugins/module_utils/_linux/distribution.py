# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What differs between the distributions. docs/systems.md lists the rules."""

from __future__ import annotations

import os
import re
from collections.abc import Sequence

from . import host_facts
from .host import Host

_RESOLVED_SERVERS = "/run/systemd/resolve/resolv.conf"
_VERSION_COMMANDS = {
    "haproxy": ("/usr/sbin/haproxy", "-v"),  # HA-Proxy version 2.2.9-2+deb11u6 2023/12/23
    "keepalived": ("/usr/sbin/keepalived", "--version"),  # Keepalived v2.1.5 (07/13,2020), on stderr
    "nftables": ("nft", "--version"),  # nftables v0.9.8 (E.D.S.)
    "systemd": ("systemctl", "--version"),  # systemd 247 (247.3-7+deb11u5)
}


def read_release(host: Host) -> dict[str, str]:
    """Return the ID, version, display name and family of the distribution."""
    release = host_facts.os_release(host.read("/etc/os-release") or host.read("/usr/lib/os-release"))
    return {**release, "family": _family(host)}


def _family(host: Host) -> str:
    """Return `debian` with apt-get, `redhat` with dnf, and "" without either of them or without systemd.

    The name decides nothing, because new distributions appear all the time, and many name no relative in ID_LIKE.
    """
    if not host.exists("/run/systemd/system"):  # man 3 sd_booted
        return ""
    if host.which("apt-get"):
        return "debian"
    return "redhat" if host.which("dnf") else ""


def installed_version(host: Host, program: str) -> str:
    """Return the version of haproxy, keepalived, nftables or systemd, or "" if it is missing or prints none."""
    result = host.run(_VERSION_COMMANDS[program], timeout=10)
    match = re.search(r" v?(\d+(?:\.\d+)*)", result.stdout + result.stderr)
    return match[1] if match and not result.rc else ""


def installed_versions(host: Host) -> dict[str, str]:
    """Return the known versions, by their names in the table of minimums."""
    versions = {program: installed_version(host, program) for program in _VERSION_COMMANDS}
    versions["Linux"] = os.uname().release
    return {name: version for name, version in versions.items() if version}


def has_selinux(host: Host) -> bool:
    """Return whether SELinux is enforcing or permissive."""
    return host.exists("/sys/fs/selinux/enforce")


def restore_label(host: Host, path: str) -> None:
    """Give a new file the SELinux label of its path. It has that of its directory, but the kubelet needs its own."""
    if has_selinux(host):
        host.run(["restorecon", host.path(path)])


def disabled_selinux_boolean(host: Host, names: Sequence[str]) -> str:
    """Return the first of these booleans that the policy has, unless it is on now and at boot (man 8 setsebool)."""
    stored = "".join(map(host.read, host.glob("/var/lib/selinux/*/active/booleans.local")))
    for name in names:
        if value := host.read(f"/sys/fs/selinux/booleans/{name}"):
            return "" if value.startswith("1") and f"{name}=1" in stored.split() else name
    return ""


def runtime_packages(host: Host) -> list[str]:
    """Return the missing packages that containers need in the Red Hat family."""
    is_confined = read_release(host)["family"] == "redhat" and has_selinux(host)
    lacks_policy = is_confined and host.run(["rpm", "--query", "container-selinux"]).rc
    return (["container-selinux"] if lacks_policy else []) + kernel_packages(host)


def kernel_packages(host: Host) -> list[str]:
    """Return the missing packages with br_netfilter, for the running kernel and for those that a boot would prefer.

    The cloud images of RHEL 10 lack that module (kops#17915). A container has no modules at all, and cannot load any.
    """
    running = os.uname().release
    if not host_facts.is_rhel_10(read_release(host)) or not host.exists(f"/lib/modules/{running}/modules.dep"):
        return []
    installed = (path.split("/")[-2] for path in host.glob("/lib/modules/*/vmlinuz"))
    kernels = sorted(kernel for kernel in installed if _numbers(kernel) > _numbers(running))
    if not host.exists("/proc/sys/net/bridge"):
        kernels.insert(0, running)
    packages = []
    for kernel in kernels:
        modules = "".join(host.read(f"/lib/modules/{kernel}/modules.{kind}") for kind in ("dep", "builtin"))
        if "/br_netfilter.ko" not in modules:
            release, dummy, variant = kernel.partition("+")  # such as 64k or debug
            name = ["kernel", "uek" if "uek" in kernel else "", variant, "modules-extra", release]
            packages.append("-".join(filter(None, name)))
    return packages


def _numbers(kernel: str) -> list[int]:
    """Return the numbers before the name of the distribution, as in 6.12.0-55.9.1.el10_0.x86_64."""
    return [int(number) for number in re.findall(r"\d+", kernel.partition(".el")[0])]


def kubelet_resolver(host: Host) -> dict[str, str]:
    """Return the kubelet's `resolvConf`, or nothing on a host without a family, which keeps that of kubeadm.

    kubeadm before 1.37.1 gives all nodes the value of the first one (kubeadm#3327).
    """
    if not read_release(host)["family"]:
        return {}
    # The file outlasts a stop of the service, but not the next boot.
    resolved = host.exists(_RESOLVED_SERVERS) and not host.run(["systemctl", "is-active", "systemd-resolved"]).rc
    return {"resolvConf": _RESOLVED_SERVERS if resolved else "/etc/resolv.conf"}
