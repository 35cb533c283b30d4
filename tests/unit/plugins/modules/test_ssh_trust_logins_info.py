# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module ssh_trust_logins_info."""

from __future__ import annotations

import getpass
import os

import pytest
from ansible_collections.quorum.kube.plugins.modules.internal import ssh_trust_logins_info

HOSTS = [
    {"name": name, "addresses": [f"10.0.0.{number}"], "control_plane": name == "m1"}
    for number, name in enumerate(("m1", "n1", "n2"), 1)
]


@pytest.mark.skipif(os.geteuid() != 0, reason="only root can run ssh with the groups of a user")
def test_a_skipped_host_gets_no_login_and_is_no_failure(host):
    host.add_script("ssh")
    host.add_script("sshd")
    options = {"cluster": "example", "hostname": "m1", "hosts": HOSTS, "user": getpass.getuser()}

    result = host.run_module(ssh_trust_logins_info, skip=["n1"], **options)

    assert ({"n2": "ok"}, []) == (result["logins"], result["unreachable_hosts"])
    assert ["n2"] == [call.split()[-2] for call in host.calls if call.startswith("ssh ")]
