# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module os_updates: list or install the package updates of the operating system."""

from __future__ import annotations

import os
import re

from ..._base.data import Params, Result
from ..._base.unmanaged import CONTAINER_RUNTIME, KUBELET
from ..._downloads.mirrors import Downloads
from ..._linux.host import Host
from ..._linux.installation import STATE_DIR
from ..._linux.services import Service
from ..._packages.host.packages import KEEP_FILES, PackageManager

_HAS_UPDATES = 100  # the exit code of dnf check-update
_DNF_UPDATE = re.compile(r"^(\S+)\.\w+\s", re.MULTILINE)  # NAME.ARCH; what an update obsoletes is indented
# Nothing guarantees a hold on the packages of an unmanaged part.
_PACKAGES = {
    CONTAINER_RUNTIME: ("containerd", "containerd.io", "containernetworking-plugins", "kubernetes-cni", "runc"),
    KUBELET: ("kubeadm", "kubectl", "kubelet"),
}
# An executable mapping of a file that is gone (proc_pid_maps(5)). Shared memory looks the same, but has other paths.
_REPLACED_CODE = re.compile(r"^\S+ r-xp .* /(usr|lib|lib64|bin|sbin|opt)/.* \(deleted\)$", re.MULTILINE)


def work(host: Host, params: Params) -> Result:
    state, packages = params["state"], []
    install = state == "installed" and not host.check_mode
    if state != "ignored":
        manager = PackageManager(host, Downloads.from_option(params["downloads"]), begins_step=True)
        kept = [name for part in params["unmanaged"] for name in _PACKAGES.get(part, ())]
        packages = (apt if manager.is_apt else dnf)(manager, params["held"], kept, install)
    changed = state == "installed" and bool(packages)
    return {"changed": changed, "packages": sorted(set(packages)), "reboot_required": reboot_required(host)}


def _pin_flags(host: Host, kept: list[str]) -> list[str]:
    """Keep packages for one command, without a hold. The first record for a package counts (apt_preferences(5))."""
    if not kept:
        return []
    path = f"{host.tmpdir()}/preferences"
    pin = f"Package: {' '.join(kept)}\nPin: version *\nPin-Priority: -1\n\n"
    host.write(path, pin + host.read("/etc/apt/preferences"))
    return [f"--option=Dir::Etc::Preferences={host.path(path)}"]


def apt(manager: PackageManager, held: list[str], kept: list[str], install: bool) -> list[str]:
    commands = [["upgrade", "--with-new-pkgs", *_pin_flags(manager.host, kept)]]
    commands += [["install", "--only-upgrade", "--allow-change-held-packages", name] for name in held]
    if install:
        # Completes an interrupted installation. If that fails, apt reports why.
        manager.unlocked(["dpkg", KEEP_FILES, "--configure", "--pending"])
    elif not manager.host.check_mode:
        manager.output("update", "--error-on=any")
    plan = "".join(manager.output(*command, "--simulate") for command in commands)
    try:
        if install:
            for command in commands:
                manager.output(*command)
    finally:
        if install and held:  # apt lifts the hold of a package that it updates
            manager.host.run(["apt-mark", "hold", *held], check=True)
    return re.findall(r"^(?:Inst|Conf) (\S+)", plan, re.MULTILINE)


def dnf(manager: PackageManager, held: list[str], kept: list[str], install: bool) -> list[str]:
    excluded = ",".join(sorted({"etcd", *_PACKAGES[KUBELET], *kept}))
    selections = [[f"--exclude={excluded}"], *(["--setopt=disable_excludes=main", name] for name in held)]
    names = []
    for selection in selections:
        # Unlike repoquery, it respects version locks and the priorities of repositories.
        due = _DNF_UPDATE.findall(manager.output("check-update", "--refresh", *selection, accepted=_HAS_UPDATES))
        if due and install:
            manager.output("upgrade", *selection)
        names += due
    return names


def reboot_required(host: Host) -> bool:
    """Debian writes /run/reboot-required for a new kernel only if unattended-upgrades is installed."""
    booted = int(re.findall(r"^btime (\d+)", host.read("/proc/stat"), re.MULTILINE)[0])
    new_kernel = any(os.lstat(host.path(path)).st_ctime > booted for path in host.glob("/boot/vmlinu[xz]-*"))
    if new_kernel or host.exists("/run/reboot-required") or host.run(["needs-restarting", "-r"]).rc == 1:
        return True
    return runs_replaced_code(host)


def runs_replaced_code(host: Host) -> bool:
    """Return whether an update has replaced the program or a library of a managed service, which needrestart skips.

    Only the main processes count: containerd's unit also has the shims, which outlast its restarts on purpose.
    """
    for record in host.glob(f"{STATE_DIR}/*.taken"):
        pid = Service(host, os.path.basename(record).removesuffix(".taken")).show().pid
        if pid and _REPLACED_CODE.search(host.read(f"/proc/{pid}/maps")):
            return True
    return False
