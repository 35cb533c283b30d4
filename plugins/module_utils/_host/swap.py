# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find swap that is on, or that the next boot turns on."""

from __future__ import annotations

import os

from .._net.host_facts import fstab_swap
from .host import Host

_UNITS = "/etc/systemd/system"
# The generators create the units of swap partitions (generator.late) and of zram.
_UNIT_DIRS = (_UNITS, "/usr/lib/systemd/system", "/run/systemd/generator", "/run/systemd/generator.late")
_UNIT_NAMES = ("*.swap", "dphys-swapfile.service", "zram-config.service", "zramswap.service")


def is_on(host: Host) -> bool:
    """Return whether the host has swap now."""
    return len(host.read("/proc/swaps").splitlines()) > 1


def at_boot(host: Host) -> list[str]:
    """Return the entries of /etc/fstab and the systemd units that enable swap at boot, unless they are masked."""
    devices = [] if _is_masked(host, "swap.target") else fstab_swap(host.read("/etc/fstab"))
    sources = [f"{device} in /etc/fstab" for device in devices if not _is_masked(host, _unit_of(host, device))]
    links = (link for top in _UNIT_DIRS for name in _UNIT_NAMES for link in host.glob(f"{top}/*.target.*/{name}"))
    for link in filter(host.exists, links):
        directory, unit = link.split("/")[-2:]
        # A unit that was generated from /etc/fstab outlives its line until systemd reloads.
        from_fstab = "SourcePath=/etc/fstab" in host.read(link)
        if not (from_fstab or _is_masked(host, unit) or _is_masked(host, directory.rpartition(".")[0])):
            sources.append(unit)
    return list(dict.fromkeys(sources))


def _unit_of(host: Host, device: str) -> str:
    tag, equals, value = device.replace('"', "").partition("=")
    path = f"/dev/disk/by-{tag.lower()}/{value}" if equals else device
    return host.run(["systemd-escape", "--path", "--suffix=swap", path]).stdout.strip()


def _is_masked(host: Host, unit: str) -> bool:
    return os.path.realpath(host.path(f"{_UNITS}/{unit}")) == os.devnull
