"""What a machine needs for a cluster of five hosts. The checks install nothing, and also run without root."""

from __future__ import annotations

import os
import re
import shutil
import sys
from collections.abc import Iterator
from pathlib import Path

from quorum_lab import machine, network
from quorum_lab.engine import has_engine, open_engine
from quorum_lab.settings import Settings

GIB = 1 << 30
CPUS = 2  # kubeadm's minimum
MEMORY_GIB = 3.5  # The demo uses about 2, without the page cache.
IMAGES_GIB, CACHE_GIB = 6, 3
ENGINE_STORAGE = Path("/var/lib/containers")
CONTROLLERS = ("cpu", "cpuset", "memory", "pids")
NEWER_PYTHONS = ("python3.11", "python3.12", "python3.13", "python3.14", "python3.15")


def problems(settings: Settings) -> list[str]:
    """Return all that the machine lacks. Each line has what was found, what is expected, and the fix."""
    if sys.platform != "linux":
        return [f"the system is {sys.platform} (expected Linux); use a VM with Debian 12 or 13"]
    found = [*_root(), *_distribution(), *_python(), *_cpus(), *_memory(), *_disk(settings)]
    return [*found, *_controllers(), *_modules(), *_subnet(settings)]


def _root() -> Iterator[str]:
    if os.geteuid() != 0:
        yield "you are not root, which the hosts and their bridge need; run the same command with sudo"


def _distribution() -> Iterator[str]:
    release = machine.os_release()
    if "debian" not in f"{release.get('ID')} {release.get('ID_LIKE')}".split():
        name = release.get("PRETTY_NAME", "unknown")
        yield f"the distribution is {name} (expected Debian or Ubuntu, whose apt the lab uses); use a VM with Debian 13"


def _python() -> Iterator[str]:
    if sys.version_info < (3, 11) and not any(map(shutil.which, NEWER_PYTHONS)):
        version = f"{sys.version_info.major}.{sys.version_info.minor}"
        yield f"Python is {version} (expected 3.11 or newer); use Debian 12 or 13, or Ubuntu 24.04"


def _cpus() -> Iterator[str]:
    found = len(os.sched_getaffinity(0))
    if found < CPUS:
        yield f"there is {found} CPU (expected {CPUS}, or kubeadm does not start); give the machine more"


def _memory() -> Iterator[str]:
    """Read the total, because the hosts of an earlier run may be what uses the memory now."""
    [kib] = re.findall(r"^MemTotal:\s*(\d+)", (machine.ROOT / "proc/meminfo").read_text(), re.MULTILINE)
    found = int(kib) * 1024 / GIB
    if found < MEMORY_GIB:
        yield f"the memory is {found:.1f} GiB (expected {MEMORY_GIB} GiB); give the machine more"


def _disk(settings: Settings) -> Iterator[str]:
    if settings.state.exists():
        return  # The hosts of an earlier run already have their space.
    needs: dict[int, dict[Path, int]] = {}
    for directory, gib in ((ENGINE_STORAGE, IMAGES_GIB), (settings.cache, CACHE_GIB)):
        needs.setdefault(_existing(directory).stat().st_dev, {})[directory] = gib
    for directories in needs.values():
        free, needed = shutil.disk_usage(_existing(min(directories))).free / GIB, sum(directories.values())
        if free < needed:
            names = " and ".join(map(str, directories))
            yield f"{free:.1f} GiB are free for {names} (expected {needed} GiB); free some space there"


def _existing(path: Path) -> Path:
    return next(directory for directory in (path, *path.parents) if os.path.exists(directory))


def _controllers() -> Iterator[str]:
    available = machine.cgroup_controllers()
    if missing := [name for name in CONTROLLERS if name not in available]:
        yield (
            f"the kubelet needs the cgroup controllers {', '.join(missing)}, which are off; "
            "remove cgroup_disable from /proc/cmdline in the boot loader, or use a VM instead of a container"
        )


def _modules() -> Iterator[str]:
    if missing := [name for name, state in machine.module_states().items() if state is machine.Module.MISSING]:
        yield (
            f"the kernel {os.uname().release} lacks the modules {', '.join(missing)}; "
            "install and boot the default kernel of your distribution"
        )


def _subnet(settings: Settings) -> Iterator[str]:
    """`lab up` repeats this check, so nothing is lost if it cannot run yet."""
    if not shutil.which("ip") or (has_engine() and os.geteuid() != 0):
        return
    if clash := network.clash(settings, open_engine(settings).networks() if has_engine() else []):
        yield clash
