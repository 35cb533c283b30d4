# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The key files of the module ssh_trust_key."""

from __future__ import annotations

import pwd
from typing import Any

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._ssh_trust.host.key import (
    create_pair,
    remove_pairs,
    repair_pair,
)
from ansible_collections.quorum.kube.plugins.module_utils._ssh_trust.host.openssh import TrustOptions

COMMENT = "quorum.kube/example/m1"


@pytest.fixture(autouse=True)
def ssh_directory(host: Any) -> None:
    host.add_real_binary("ssh-keygen")
    host.file("/root/.ssh").mkdir(parents=True)


@pytest.mark.parametrize("key_file", [".ssh/quorum_example", ".ssh/custom"])
def test_uninstall_removes_the_new_key_of_an_incomplete_rotation(host: Any, key_file: str) -> None:
    options = TrustOptions(pwd.struct_passwd(("root", "x", 0, 0, "", "/root", "/bin/sh")), key_file, None, {})
    create_pair(host, "/root/.ssh/quorum_unmanaged", "ed25519", 0, "admin")
    before = host.files("/root")
    for path in (options.key_path, f"{options.key_path}.next"):
        create_pair(host, path, "ed25519", 0, COMMENT)

    assert remove_pairs(host, options)
    assert before == host.files("/root")
    assert not remove_pairs(host, options)


def test_the_mode_and_the_public_key_are_repaired(host: Any) -> None:
    path = "/root/.ssh/quorum_example"
    key = create_pair(host, path, "ed25519", 0, COMMENT)
    before = host.files("/root")
    host.file(path).chmod(0o644)
    host.remove(f"{path}.pub")

    assert (key, True) == repair_pair(host, path, "ed25519", COMMENT)
    assert (before, 0o100600) == (host.files("/root"), host.file(path).stat().st_mode)
    assert (key, False) == repair_pair(host, path, "ed25519", COMMENT)
