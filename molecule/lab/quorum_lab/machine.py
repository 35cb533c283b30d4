"""Inspects and prepares the machine that runs the lab.

Three changes outlive the labs: installed packages, loaded kernel modules, and a raised fs.inotify.max_user_instances.
With hybrid cgroups, the container engine gets its own mount namespace, so the machine's mounts stay unchanged.
"""

from __future__ import annotations

import fcntl
import gzip
import ipaddress
import json
import os
import re
import resource
import shutil
from enum import Enum
from pathlib import Path
from typing import IO

from quorum_lab.errors import LabError
from quorum_lab.process import locked, run, run_verbose, say
from quorum_lab.settings import Network

RUNTIME_DIR = Path("/run/quorum.kube")
NAMESPACE = RUNTIME_DIR / "engine.mnt"
LOCK = Path("/run/quorum.kube.lock")
APT_LOCK = Path("/run/quorum.kube.apt")
INOTIFY_INSTANCES = Path("/proc/sys/fs/inotify/max_user_instances")
INOTIFY_NEEDED = 1024
IP6_SWITCH = Path("/proc/sys/net/ipv6/conf/default/disable_ipv6")
CAP_SYS_RESOURCE = 24
ROOT = Path("/")  # of the files that describe the kernel
# The kernel modules that the hosts use and cannot load, each with its option in the kernel's configuration.
MODULES = {
    "br_netfilter": "BRIDGE_NETFILTER",
    "nf_conntrack": "NF_CONNTRACK",
    "nf_tables": "NF_TABLES",
    "overlay": "OVERLAY_FS",
    "veth": "VETH",
    "vxlan": "VXLAN",
}


class Module(Enum):
    """The state of a kernel module. A kernel with neither a list of modules nor a configuration leaves it unknown."""

    PRESENT = "loaded or built in"
    LOADABLE = "loadable"
    MISSING = "missing"
    UNKNOWN = "unknown"


class Users:
    """The commands that use the namespace. Each holds a shared lock until it exits."""

    def __init__(self) -> None:
        self._handle: IO[str] | None = None

    def join(self) -> None:
        if self._handle is None:
            self._handle = LOCK.with_suffix(".users").open("a")
            fcntl.flock(self._handle, fcntl.LOCK_SH)

    def is_alone(self) -> bool:
        if self._handle is None:
            return False
        try:
            fcntl.flock(self._handle, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            fcntl.flock(self._handle, fcntl.LOCK_SH)
            return False
        return True


_USERS = Users()


def require_root() -> None:
    if os.geteuid() != 0:
        raise LabError("the lab makes a bridge and hosts that need root; run it with sudo")


def install_packages(programs: dict[str, str]) -> None:
    """Install missing programs with apt, and report that. The argument maps each program to its Debian package."""
    missing = sorted({package for program, package in programs.items() if not has_program(program)})
    if not missing:
        return
    if not shutil.which("apt-get"):
        raise LabError(f"missing programs, and no apt-get to install them: {', '.join(missing)}")
    say(f"installing with apt: {' '.join(missing)}")
    environment = {**os.environ, "DEBIAN_FRONTEND": "noninteractive"}
    options = ["-o", "DPkg::Lock::Timeout=300", "-y", "--no-install-recommends"]
    with locked(APT_LOCK, "another run installs packages"):
        run_verbose(["apt-get", "-q", "update"], env=environment)
        # setsid, because an interrupted dpkg blocks every later installation on this machine.
        run_verbose(["setsid", "--fork", "--wait", "apt-get", "-q", "install", *options, *missing], env=environment)


def has_program(program: str) -> bool:
    return bool(shutil.which(program, path=f"{os.environ.get('PATH', '')}:/usr/sbin:/sbin:/usr/lib/podman"))


def module_states() -> dict[str, Module]:
    """Return the state of each module that the hosts need."""
    directory = ROOT / "lib/modules" / os.uname().release
    built_in, loadable = _text(directory / "modules.builtin"), _text(directory / "modules.dep")
    packed = ROOT / "proc/config.gz"
    options = gzip.decompress(packed.read_bytes()).decode().splitlines() if packed.exists() else []
    states = {}
    for name, option in MODULES.items():
        if (ROOT / "sys/module" / name).exists() or f"/{name}.ko" in built_in or f"CONFIG_{option}=y" in options:
            states[name] = Module.PRESENT
        elif f"/{name}.ko" in loadable:
            states[name] = Module.LOADABLE
        else:
            states[name] = Module.MISSING if loadable or options else Module.UNKNOWN
    return states


def load_modules() -> None:
    """Load the modules that the hosts need, and report that."""
    names = [name for name, state in module_states().items() if state is Module.LOADABLE]
    if names:
        run(["modprobe", "--all", *names])
        say(f"loaded the kernel modules {', '.join(names)} until the next boot of this machine")


def _text(path: Path) -> str:
    return path.read_text() if path.exists() else ""


def raise_inotify_limit() -> None:
    """Raise the limit of inotify instances. All hosts share it, and the default of 128 is too low for five."""
    found = int(INOTIFY_INSTANCES.read_text())
    if found >= INOTIFY_NEEDED:
        return
    try:
        INOTIFY_INSTANCES.write_text(str(INOTIFY_NEEDED))
    except OSError as error:
        say(f"fs.inotify.max_user_instances is {found} and cannot be raised: {error.strerror}")
    else:
        say(
            f"raised fs.inotify.max_user_instances from {found} to {INOTIFY_NEEDED} until the next boot of this machine"
        )


def resource_limits() -> list[str]:
    """Return the engine's options for a machine on which resource limits cannot be raised."""
    if not has_fixed_limits():
        return []
    options = []
    for name, limit, wanted in (("nofile", resource.RLIMIT_NOFILE, 20000), ("nproc", resource.RLIMIT_NPROC, 10000)):
        hard = resource.getrlimit(limit)[1]
        value = wanted if hard == resource.RLIM_INFINITY else min(hard, wanted)
        options += ["--ulimit", f"{name}={value}:{value}"]
    return options


def has_fixed_limits() -> bool:
    """Return whether processes cannot raise their resource limits or lower their OOM score."""
    return not _has_capability(CAP_SYS_RESOURCE)


def _has_capability(number: int) -> bool:
    found = re.search(r"^CapEff:\s*([0-9a-f]+)$", Path("/proc/self/status").read_text(), re.MULTILINE)
    return found is not None and bool(int(found.group(1), 16) >> number & 1)


def has_swap() -> bool:
    return len(Path("/proc/swaps").read_text().splitlines()) > 1


def has_hybrid_cgroups() -> bool:
    """Return whether the controllers belong to cgroup v1, so that the v2 tree of the hosts has none."""
    return not (ROOT / "sys/fs/cgroup/cgroup.controllers").exists()


def cgroup_controllers() -> set[str]:
    """Return the controllers that the hosts can use."""
    if not has_hybrid_cgroups():
        return set((ROOT / "sys/fs/cgroup/cgroup.controllers").read_text().split())
    controllers = set()
    for line in (ROOT / "proc/self/cgroup").read_text().splitlines():
        controllers.update(line.split(":")[1].split(","))
    return controllers


def _mounts() -> list[tuple[str, str]]:
    """Return the mount point and file system type of every mount. Later mounts hide earlier ones."""
    lines = Path("/proc/self/mountinfo").read_text().splitlines()
    return [(line.split()[4], line.split(" - ")[1].split()[0]) for line in lines]


def engine_namespace() -> list[str]:
    """Return the command prefix that enters the mount namespace with only cgroup v2.

    All labs share one persistent namespace, because podman keeps the network namespaces of its containers as mounts.
    """
    with locked(LOCK, "another lab prepares this machine"):
        _USERS.join()
        if (str(NAMESPACE), "nsfs") not in _mounts():
            say("this machine has hybrid cgroups: the lab gets a mount namespace with cgroup2 of its own")
            _make_namespace()
    return ["nsenter", f"--mount={NAMESPACE}", "--"]


def drop_namespace() -> None:
    """Remove the namespace, unless a command of any lab is using it."""
    with locked(LOCK, "another lab prepares this machine"):
        if (str(NAMESPACE), "nsfs") in _mounts() and _USERS.is_alone():
            run(["umount", str(NAMESPACE)])
            run(["umount", str(RUNTIME_DIR)])
            shutil.rmtree(RUNTIME_DIR)


def _make_namespace() -> None:
    RUNTIME_DIR.mkdir(exist_ok=True)
    if str(RUNTIME_DIR) not in [target for target, dummy in _mounts()]:
        run(["mount", "--bind", str(RUNTIME_DIR), str(RUNTIME_DIR)])
    run(["mount", "--make-private", str(RUNTIME_DIR)])
    NAMESPACE.touch()
    script = "umount -R /sys/fs/cgroup && mount -t cgroup2 cgroup2 /sys/fs/cgroup"
    command = ["unshare", f"--mount={NAMESPACE}", "--propagation", "private", "sh", "-c", script]
    # A namespace can only be bound inside one with a lower ID, and each CPU assigns IDs from its own range.
    attempts = [command, *(["taskset", "-c", str(cpu), *command] for cpu in sorted(os.sched_getaffinity(0)))]
    for attempt in attempts:
        last = run(attempt, check=False)
        if last.returncode == 0:
            return
    raise LabError(f"cannot make a mount namespace for the container engine: {last.stderr.strip()}")


def os_release() -> dict[str, str]:
    """Return the variables of /etc/os-release."""
    return dict(re.findall(r'^(\w+)="?([^"\n]*)"?$', _text(ROOT / "etc/os-release"), re.MULTILINE))


def require_ip6() -> None:
    """Fail unless the hosts of a lab can have IPv6 addresses."""
    found = IP6_SWITCH.read_text().strip() if IP6_SWITCH.exists() else "not there"
    if found != "0":
        raise LabError(f"QUORUM_LAB_IPV6: {IP6_SWITCH} is {found} (expected 0: new interfaces have IPv6)")


def network_clashes(subnet: Network, own_interfaces: set[str]) -> list[str]:
    """Return a message for everything on this machine that already uses a part of the network."""
    clashes = []
    family = f"-{subnet.version}"
    for link in json.loads(run(["ip", "-json", family, "address"]).stdout):
        for entry in link.get("addr_info", []):
            address = ipaddress.ip_interface(f"{entry['local']}/{entry['prefixlen']}")
            if link.get("ifname") not in own_interfaces and address.network.overlaps(subnet):
                clashes.append(f"interface {link['ifname']} has the address {address}")
    for route in json.loads(run(["ip", "-json", family, "route", "show", "table", "all"]).stdout):
        if route["dst"] == "default" or route.get("table") == "local" or route.get("dev") in own_interfaces:
            continue
        target = ipaddress.ip_network(route["dst"], strict=False)
        if target.overlaps(subnet) and target.prefixlen > 0:
            clashes.append(f"a route to {target} goes through {route.get('dev', 'another table')}")
    return clashes
