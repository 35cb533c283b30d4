"""`lab check` on machines that are described by their files in /proc, /sys, /etc and /lib/modules."""

from __future__ import annotations

import gzip
import os
import shutil
from types import SimpleNamespace

import pytest
from quorum_lab import machine, requirements
from quorum_lab.settings import read_settings

MODULES = f"lib/modules/{os.uname().release}"
DEBIAN = {
    "etc/os-release": 'PRETTY_NAME="Debian GNU/Linux 13 (trixie)"\nID=debian\n',
    "proc/meminfo": "MemTotal:        8000000 kB\n",
    "sys/fs/cgroup/cgroup.controllers": "cpuset cpu io memory hugetlb pids\n",
    f"{MODULES}/modules.dep": "".join(f"kernel/{name}.ko.xz:\n" for name in machine.MODULES),
}
BUILT_IN = gzip.compress("".join(f"CONFIG_{option}=y\n" for option in machine.MODULES.values()).encode())
HYBRID = {"sys/fs/cgroup/cgroup.controllers": None, "proc/self/cgroup": "4:pids:/\n3:cpu,cpuacct:/\n2:cpuset:/\n0::/\n"}


@pytest.fixture(name="problems")
def problems_of_a_machine(tmp_path, monkeypatch):
    """Return the problems of Debian 13 with these other files (None removes one) and properties."""

    def problems(files, user=0, cpus=2, free_gib=50, users_of_the_subnet=()):
        for name, content in (DEBIAN | files).items():
            if content is not None:
                (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
                (tmp_path / name).write_bytes(content if isinstance(content, bytes) else content.encode())
        monkeypatch.setattr(machine, "ROOT", tmp_path)
        monkeypatch.setattr(machine, "network_clashes", lambda *_arguments: list(users_of_the_subnet))
        monkeypatch.setattr(requirements, "ENGINE_STORAGE", tmp_path / "containers")
        monkeypatch.setattr(os, "geteuid", lambda: user)
        monkeypatch.setattr(os, "sched_getaffinity", lambda _process: set(range(cpus)))
        monkeypatch.setattr(shutil, "disk_usage", lambda _path: SimpleNamespace(free=free_gib << 30))
        monkeypatch.setattr(shutil, "which", {"ip": "/usr/bin/ip", "python3.11": "/usr/bin/python3.11"}.get)
        return requirements.problems(read_settings({"QUORUM_KUBE_CACHE": str(tmp_path / "cache")}))

    return problems


@pytest.mark.parametrize(
    "files",
    [
        pytest.param({}, id="Debian"),
        pytest.param({"etc/os-release": "ID=ubuntu\nID_LIKE=debian\n"}, id="Ubuntu"),
        pytest.param({f"{MODULES}/modules.dep": None, "proc/config.gz": BUILT_IN}, id="a kernel without modules"),
        pytest.param({f"{MODULES}/modules.dep": None}, id="a kernel that does not describe itself"),
        pytest.param(
            {
                f"{MODULES}/modules.dep": "kernel/a.ko:\n",
                f"{MODULES}/modules.builtin": DEBIAN[f"{MODULES}/modules.dep"],
            },
            id="built-in modules",
        ),
        pytest.param(HYBRID | {"proc/self/cgroup": "5:memory:/\n" + HYBRID["proc/self/cgroup"]}, id="hybrid cgroups"),
    ],
)
def test_an_ordinary_machine_has_no_problem(problems, files):
    assert [] == problems(files)


def test_all_problems_are_listed_at_once(problems, tmp_path):
    files = {
        "etc/os-release": 'PRETTY_NAME="Fedora Linux 44"\nID=fedora\n',
        "proc/meminfo": "MemTotal:        2097152 kB\n",
        "sys/fs/cgroup/cgroup.controllers": "cpuset cpu io pids\n",
        f"{MODULES}/modules.dep": DEBIAN[f"{MODULES}/modules.dep"].replace("vxlan", "other"),
    }

    found = problems(files, user=1000, cpus=1, free_gib=1, users_of_the_subnet=["interface eth0 has it"])

    needed = requirements.IMAGES_GIB + requirements.CACHE_GIB
    assert [
        "you are not root, which the hosts and their bridge need",
        "the distribution is Fedora Linux 44 (expected Debian or Ubuntu, whose apt the lab uses)",
        "there is 1 CPU (expected 2, or kubeadm does not start)",
        f"the memory is 2.0 GiB (expected {requirements.MEMORY_GIB} GiB)",
        f"1.0 GiB are free for {tmp_path}/containers and {tmp_path}/cache (expected {needed} GiB)",
        "the kubelet needs the cgroup controllers memory, which are off",
        f"the kernel {os.uname().release} lacks the modules vxlan",
        "172.19.170.0/24 is in use on this machine: interface eth0 has it",
    ] == [line.partition("; ")[0] for line in found]


def test_with_hybrid_cgroups_the_controllers_of_version_1_count(problems):
    assert problems(HYBRID)[0].startswith("the kubelet needs the cgroup controllers memory,")


def test_hosts_that_already_exist_need_no_more_space(problems):
    assert [] == problems({"cache/lab/quorum/versions.json": "{}"}, free_gib=1)


def test_only_a_module_that_is_not_loaded_is_loadable(problems):
    problems({f"sys/module/{name}/refcnt": "1" for name in machine.MODULES if name != "br_netfilter"})

    assert ["br_netfilter"] == [name for name, state in machine.module_states().items() if state is state.LOADABLE]
