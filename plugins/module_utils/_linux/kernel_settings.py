# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module kernel_settings: load kernel modules and set sysctls, now and at boot."""

from __future__ import annotations

import os
import re
from collections.abc import Iterator

from .._base.data import Params, Result
from .._base.errors import InputError, Problem
from .host import Host
from .router_advertisements import accept_ra, advertised_interfaces

HEADER = "# Written by quorum.kube.kernel_settings\n"
NEIGHBOR_THRESHOLDS = {"gc_thresh1": 128, "gc_thresh2": 512, "gc_thresh3": 1024}
"""The defaults of Linux (Documentation/networking/ip-sysctl.rst). It drops packets to neighbors beyond the last."""
POD_NEIGHBORS = 256
IPV6_FORWARDING = "net.ipv6.conf.all.forwarding"
_BOOT_FILES = ("/usr/lib/sysctl.d/*.conf", "/etc/sysctl.d/*.conf")  # The second hides a file of the same name.
_SYSCTL_FILES = (*_BOOT_FILES, "/etc/sysctl.conf")


def neighbor_sysctls(host: Host, cluster_size: int) -> dict[str, int]:
    """Return thresholds with room for the cluster, or the current ones if they are higher; none if the defaults do.

    A node can have two entries for each host: one for the link and one for the tunnel. The thresholds double, so that
    a new host rarely changes them. They exist only in the first network namespace, and thus not in a container.
    """
    factor = 1
    while factor * NEIGHBOR_THRESHOLDS["gc_thresh2"] < 2 * cluster_size + POD_NEIGHBORS:
        factor *= 2
    if factor == 1:
        return {}
    return {
        f"net.{family}.neigh.default.{name}": max(factor * default, int(current))
        for family in ("ipv4", "ipv6")
        for name, default in NEIGHBOR_THRESHOLDS.items()
        if (current := host.read(f"/proc/sys/net/{family}/neigh/default/{name}"))
    }


def raised_sysctls(host: Host, minimums: Params, own_file: str) -> dict[str, int]:
    """Return each minimum, or the host's value if that is higher: now, or in a file that `own_file` may override."""
    paths = [path for pattern in _SYSCTL_FILES for path in host.glob(pattern) if path != own_file]
    configured = "\n".join(map(host.read, paths))
    sysctls = {}
    for name, minimum in minimums.items():
        at_boot = filter(str.isdecimal, _values(configured, name))
        sysctls[name] = max(map(int, [minimum, *host.read(sysctl_path(name)).split(), *at_boot]))
    return sysctls


def accept_ra_sysctls(host: Host, sysctl_file: str, accept_ra_file: str) -> dict[str, int]:
    """Return the sysctls with which the host keeps its routes from router advertisements while it forwards IPv6.

    The interfaces are chosen when forwarding starts, and then stay: a router can be silent during a later run.
    Other interfaces keep their value, or a pod could become the host's router.
    """
    names = set(re.findall(r"^-net/ipv6/conf/(\S+)/accept_ra ", host.read(accept_ra_file), re.MULTILINE))
    if not _values(host.read(sysctl_file), IPV6_FORWARDING) or host.read(sysctl_path(IPV6_FORWARDING)).strip() == "0":
        names.update(advertised_interfaces(host))
    # With 0, a network manager has taken over.
    return {f"net/ipv6/conf/{name}/accept_ra": 2 for name in sorted(names) if accept_ra(host, name) != "0"}


def boot_overrides(host: Host, sysctls: Params, own_file: str) -> Iterator[str]:
    """Yield a warning for each value that a file with a later name replaces at boot (sysctl.d(5))."""
    paths = {os.path.basename(path): path for pattern in _BOOT_FILES for path in host.glob(pattern)}
    later = [paths[file] for file in sorted(paths) if file > os.path.basename(own_file)]
    for name, wanted in sysctls.items():
        found = [(path, value) for path in later for value in _values(host.read(path), name)]
        for path, value in found[-1:]:
            if value.split() != str(wanted).split():
                yield f"{path} sets {name} to {value} at the next boot (expected {wanted}; remove it there)"


def _values(text: str, name: str) -> list[str]:
    return [value.strip() for value in re.findall(rf"^\s*-?{re.escape(name)}\s*=(.*)", text, re.MULTILINE)]


def is_loaded(host: Host, module: str) -> bool:
    """Return whether the kernel module is loaded or built in."""
    name = module.replace("-", "_")
    return (
        host.exists(f"/sys/module/{name}")
        or module in host.read("/proc/filesystems").split()
        # A built-in br_netfilter has no parameters and thus no entry in /sys/module.
        or (name == "br_netfilter" and host.exists("/proc/sys/net/bridge"))
        or f"/{name}.ko" in host.read(f"/lib/modules/{os.uname().release}/modules.builtin").replace("-", "_")
    )


def sysctl_path(name: str) -> str:
    """Return the file of a sysctl such as net.ipv4.ip_forward. After a slash, a dot is part of a name (sysctl.d(5))."""
    return "/proc/sys/" + (name if re.match(r"\w+/", name) else name.replace(".", "/"))


def has_new_settings(host: Host, name: str, modules: list[str], sysctls: Params) -> bool:
    """Return whether the files `name` lack a module or a value. The kernel may lack one for good."""
    lines = (host.read(f"/etc/modules-load.d/{name}.conf") + host.read(f"/etc/sysctl.d/{name}.conf")).splitlines()
    return not {*modules, *_sysctl_lines(sysctls)}.issubset(lines)


def _sysctl_lines(sysctls: Params) -> list[str]:
    """The leading dash ignores a failure at boot (sysctl.d(5))."""
    return [f"-{key} = {sysctls[key]}" for key in sorted(sysctls)]


def write_sysctl(host: Host, path: str, value: str) -> str:
    """Return the error message, or "" on success."""
    if not host.exists(path):
        return "the kernel has no such sysctl"
    try:
        with open(host.path(path), "w", encoding="ascii") as file:
            file.write(value or "\n")  # Without any byte, the kernel would keep a list.
    except OSError as error:
        return str(error.strerror)
    return ""


def update_kernel(host: Host, modules: list[str], sysctls: Params) -> tuple[list[str], list[str]]:
    """Return the changes and the errors. Modules come first, because they add sysctls."""
    steps, errors = [], []
    for name in modules:
        if is_loaded(host, name):
            continue
        if not host.check_mode and (error := host.run(["modprobe", name]).error):
            errors.append(f"kernel module {name}: {error}")
        else:
            steps.append(f"load {name}")
    for name, value in sysctls.items():
        path = sysctl_path(name)
        current = host.read(path).strip()
        if current == str(value):
            continue
        # A container has most of /proc/sys read-only. Check mode must not predict a change that never happens.
        if host.exists(path) and not os.access(host.path(path), os.W_OK):
            errors.append(f"{name}: read-only, so it stays {current} instead of {value}")
        elif not host.check_mode and (error := write_sysctl(host, path, str(value))):
            errors.append(f"{name}: {error}")
        else:
            steps.append(f"{name} {current or '(unset)'} -> {value}")
    return steps, errors


def update_file(host: Host, path: str, lines: list[str]) -> list[str]:
    """Write the lines, or remove the file if there are none. Return the changes."""
    text = HEADER + "\n".join(lines) + "\n" if lines else ""
    if host.read(path) == text:
        return []
    if not host.check_mode:
        if text:
            host.write(path, text)
        else:
            host.remove(path)
    return [f"{'write' if text else 'remove'} {path}"]


def work(host: Host, params: Params) -> Result:
    name = params["name"]
    if not re.fullmatch(r"[A-Za-z0-9][A-Za-z0-9._-]*", name):
        raise InputError([Problem("name", repr(name), "the name of a file, such as 90-bridges")])
    sysctl_file = f"/etc/sysctl.d/{name}.conf"
    raised = raised_sysctls(host, params["minimums"], sysctl_file)
    sysctls = {**neighbor_sysctls(host, params["cluster_size"]), **raised, **params["sysctls"]}
    modules, sysctls = (params["modules"], sysctls) if params["state"] == "present" else ([], {})
    for warning in boot_overrides(host, sysctls, sysctl_file):
        host.warn(warning)
    # At boot, this file precedes the other. It is written first, because it records the choice.
    accept_ra_file = f"/etc/sysctl.d/{name}-accept_ra.conf"
    forwards = str(sysctls.get(IPV6_FORWARDING)) == "1"
    before_forwarding = accept_ra_sysctls(host, sysctl_file, accept_ra_file) if forwards else {}
    steps = update_file(host, accept_ra_file, _sysctl_lines(before_forwarding))
    kernel_steps, unavailable = update_kernel(host, modules, {**before_forwarding, **sysctls})
    steps += kernel_steps
    steps += update_file(host, f"/etc/modules-load.d/{name}.conf", modules)
    steps += update_file(host, sysctl_file, _sysctl_lines(sysctls))
    return {"changed": bool(steps), "steps": steps, "unavailable": unavailable}
