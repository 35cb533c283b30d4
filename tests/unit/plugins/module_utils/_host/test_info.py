# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a host tells of itself by its own files, and of the roles by the very files that these write."""

from __future__ import annotations

import pathlib
import socket

import pytest
import yaml
from ansible_collections.quorum.kube.plugins.module_utils._host import info

ROLES = pathlib.Path(__file__).parents[5] / "roles"


def of_role(role, variable):
    return yaml.safe_load((ROLES / role / "vars" / "main.yml").read_text())[variable]


UNIT_OF_A_WAY = "/etc/systemd/system/quorum-kube-lb-forward.service"
BLOCK_OF_A_WAY = "127.0.0.1 localhost\n# BEGIN quorum.kube external_lb\n192.0.2.1 api\n"


@pytest.mark.parametrize(
    ("files", "hosts", "expected"),
    [
        pytest.param([], "127.0.0.1 localhost\n", [], id="a blank host"),
        pytest.param(["/etc/systemd/system/haproxy.service"], "", [], id="a haproxy of the distribution"),
        pytest.param([of_role("haproxy", "__haproxy_drop_in")], "", ["haproxy"], id="haproxy"),
        pytest.param([of_role("keepalived", "__keepalived_drop_in")], "", ["keepalived"], id="keepalived"),
        pytest.param([UNIT_OF_A_WAY], "", ["external_lb"], id="a way with a unit"),
        pytest.param([], BLOCK_OF_A_WAY, ["external_lb"], id="a way in the hosts file"),
    ],
)
def test_a_role_is_told_while_something_of_it_is_there(host, files, hosts, expected):
    for path in files:
        host.write(path, "")
    host.write("/etc/hosts", hosts)

    assert expected == info.set_up(host)


def test_a_socket_that_is_closed_while_its_holder_is_looked_for_is_no_listener(host, monkeypatch):
    host.file("/proc").symlink_to("/proc")
    waits, closes = (socket.create_server(("127.0.0.1", 0)) for dummy in range(2))
    ports = [one.getsockname()[1] for one in (waits, closes)]
    monkeypatch.setattr(info, "_owners", lambda host, inodes: closes.close() or {})

    found = [one["port"] for one in info.listening(host) if one["port"] in ports]
    waits.close()

    assert ports[:1] == found


V2 = "cgroup2 /sys/fs/cgroup cgroup2 rw,nosuid,nodev,noexec,relatime 0 0\n"
V1 = "cgroup /sys/fs/cgroup/memory cgroup rw,memory 0 0\n"


@pytest.mark.parametrize(
    ("mounts", "controllers", "expected"),
    [
        pytest.param(V2, "cpuset cpu io memory hugetlb pids\n", ("v2", "cpuset cpu io memory hugetlb pids"), id="v2"),
        pytest.param(V2, "hugetlb\n", ("v2", "hugetlb"), id="v2, and the controllers are in v1"),
        pytest.param(V2, "\n", ("v2", ""), id="v2 without any"),
        pytest.param(V1, None, ("v1", ""), id="v1"),
    ],
)
def test_the_controllers_are_those_of_the_tree_that_is_mounted(host, mounts, controllers, expected):
    files = {"/proc/mounts": mounts, "/sys/fs/cgroup/cgroup.controllers": controllers}
    for path, text in files.items():
        if text is not None:
            host.write(path, text)

    told = info.system(host)

    assert expected == (told["cgroup"], " ".join(told["cgroup_controllers"]))
