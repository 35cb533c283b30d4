# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read-only queries of a host."""

from __future__ import annotations

import os
import socket

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._linux import info, sockets
from ansible_collections.quorum.kube.plugins.module_utils._linux.installation import Installation


def drop_in(service):
    return Installation(lambda path: False, service, "", "").drop_in


EXTERNAL_LB_UNIT = "/etc/systemd/system/quorum-kube-lb-forward.service"
EXTERNAL_LB_BLOCK = "127.0.0.1 localhost\n# BEGIN quorum.kube external_lb\n192.0.2.1 api\n"


@pytest.mark.parametrize(
    ("files", "hosts", "expected"),
    [
        pytest.param([], "127.0.0.1 localhost\n", [], id="a blank host"),
        pytest.param(["/etc/systemd/system/haproxy.service"], "", [], id="a haproxy of the distribution"),
        pytest.param([drop_in("haproxy")], "", ["haproxy"], id="haproxy"),
        pytest.param([drop_in("keepalived")], "", ["keepalived"], id="keepalived"),
        pytest.param([EXTERNAL_LB_UNIT], "", ["external_lb"], id="a method with a unit"),
        pytest.param([], EXTERNAL_LB_BLOCK, ["external_lb"], id="a method in the hosts file"),
    ],
)
def test_a_role_is_installed_while_one_of_its_files_exists(host, files, hosts, expected):
    for path in files:
        host.write(path, "")
    host.write("/etc/hosts", hosts)

    assert expected == info.installed_roles(host)


def test_a_socket_that_closes_during_the_query_is_omitted(host):
    stays, closes = (socket.create_server(("127.0.0.1", 0)) for dummy in range(2))
    ports = [server.getsockname()[1] for server in (stays, closes)]
    host.write("/proc/1/comm", "init")
    host.file("/proc/net").symlink_to("/proc/net")

    class RacingHost:
        """Closes a socket when the search for its process starts."""

        read, path = host.read, host.path

        def glob(self, pattern):
            closes.close()
            return []

    with stays:
        assert ports[:1] == [entry["port"] for entry in sockets.listening(RacingHost()) if entry["port"] in ports]


def test_a_socket_has_the_pid_of_its_process(host):
    host.file("/proc").symlink_to("/proc")
    with socket.create_server(("127.0.0.1", 0)) as server:
        pids = {(entry["protocol"], entry["address"], entry["port"]): entry["pid"] for entry in sockets.listening(host)}

        assert os.getpid() == pids[("tcp", *server.getsockname())]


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

    system = info.system(host)

    assert expected == (system["cgroup"], " ".join(system["cgroup_controllers"]))
