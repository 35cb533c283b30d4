# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""When a node gets crictl and its configuration. The tests of release_binaries have the source urls."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._container_runtime.host.crictl import BINARY, CONFIG
from ansible_collections.quorum.kube.plugins.module_utils._linux.binaries import record_binary
from ansible_collections.quorum.kube.plugins.modules.internal import container_runtime_info

FILE = "/source/crictl-v1.37.0/crictl"


def inspect(host, source="local", settings=None, **fields):
    crictl = {"version": "1.37.0", "file": FILE, **fields}
    return host.run_module(container_runtime_info, source=source, settings=settings or {}, crictl=crictl)


def install(host, version):
    host.add_script(BINARY, f"echo crictl version v{version}")
    record_binary(host, BINARY)


@pytest.fixture
def node(host):
    """A host whose local source has crictl."""
    host.write(FILE, "")
    return host


def test_a_blank_host_gets_crictl(node):
    assert inspect(node)["installs_crictl"]


@pytest.mark.parametrize(("version", "expected"), [("1.37.0", False), ("1.36.0", True)])
def test_the_own_crictl_follows_the_version(node, version, expected):
    install(node, version)

    assert expected == inspect(node)["installs_crictl"]


def test_the_own_crictl_is_restored_if_it_has_other_bytes(node):
    install(node, "1.37.0")
    node.add_script(BINARY, "echo crictl version v1.37.0", "true")

    assert inspect(node)["installs_crictl"]


@pytest.mark.parametrize("path", [BINARY, "crictl"])
def test_another_crictl_stays(node, path):
    node.add_script(path, "echo crictl version v1.28.0")

    assert not inspect(node)["installs_crictl"]


def test_a_source_without_crictl_gives_the_role_no_work(host):
    result = inspect(host)

    assert not result["installs_crictl"]
    assert result["crictl_problem"].startswith(f"{FILE}: missing")
    assert [] == host.warnings  # The survey would take one for work.


def test_a_host_with_crictl_needs_no_source(host):
    install(host, "1.37.0")

    assert "" == inspect(host)["crictl_problem"]


@pytest.mark.parametrize("on_controller", [True, False])
def test_the_controller_answers_for_its_directory(node, on_controller):
    assert on_controller == inspect(node, on_controller=on_controller)["installs_crictl"]


@pytest.mark.parametrize(
    ("apt_get", "dpkg_query", "problem"),
    [
        pytest.param("true", "false", "", id="the repository has it"),
        pytest.param("echo E: Unable to locate >&2; exit 100", "false", "packages", id="no repository has it"),
        pytest.param("true", "printf 'installed 1'", "cri-tools", id="the package is installed without the binary"),
    ],
)
def test_a_package_is_installed_only_if_that_can_help(host, apt_get, dpkg_query, problem):
    host.add_script("apt-get", apt_get)
    host.add_script("dpkg-query", dpkg_query)

    result = inspect(host, "packages")

    assert problem == result["crictl_problem"].partition(":")[0]
    assert (not problem) == result["installs_crictl"]


@pytest.mark.parametrize(
    ("fields", "variable"),
    [({"version": "v1.37"}, "container_runtime_crictl_version"), ({"checksum": "abc"}, "container_runtime_checksums")],
)
def test_an_invalid_setting_is_an_error_and_no_warning(host, fields, variable):
    assert inspect(host, "urls", **fields)["msg"].startswith(f"{variable}: ")


@pytest.mark.parametrize(
    ("settings", "socket"),
    [({}, "/run/containerd/containerd.sock"), ({"grpc": {"address": "/run/other.sock"}}, "/run/other.sock")],
)
def test_the_configuration_names_the_socket_of_containerd(node, settings, socket):
    assert inspect(node, settings=settings)["crictl_config"].endswith(f"\nruntime-endpoint: unix://{socket}\n")


@pytest.mark.parametrize(("addition", "is_written"), [("", False), ("debug: true\n", True)])
def test_the_own_configuration_is_written_only_if_it_differs(node, addition, is_written):
    node.write(CONFIG, inspect(node)["crictl_config"] + addition)

    assert is_written == bool(inspect(node)["crictl_config"])


@pytest.mark.parametrize("text", ["", "timeout: 10\n"])
def test_another_configuration_stays(node, text):
    node.write(CONFIG, text)

    assert "" == inspect(node)["crictl_config"]


def test_uninstall_removes_the_own_files(node):
    install(node, "1.37.0")
    node.write(CONFIG, inspect(node)["crictl_config"])

    assert [BINARY, CONFIG] == node.run_module(container_runtime_info)["crictl_files"]


def test_uninstall_leaves_other_files(node):
    node.add_script(BINARY)
    node.write(CONFIG, "timeout: 10\n")

    assert [] == node.run_module(container_runtime_info)["crictl_files"]
