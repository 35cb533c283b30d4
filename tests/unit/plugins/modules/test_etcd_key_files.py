# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module etcd_key_files with the real ssh-keygen. openssl verifies its keys."""

from __future__ import annotations

import getpass
import stat
import subprocess
from functools import partial

import pytest
from ansible_collections.quorum.kube.plugins.modules.internal import etcd_key_files

KEY = "/pki/server.key"
NO_CERTIFICATES = {"server": "", "ca": ""}


@pytest.fixture
def run(host):
    host.add_real_binary("ssh-keygen")
    return partial(host.run_module, etcd_key_files, directory="/pki", owners={"server": getpass.getuser()})


def public_keys(host):
    return {"server": subprocess.check_output(["openssl", "pkey", "-in", host.path(KEY), "-pubout"], text=True)}


def test_generates_a_key_once_and_returns_only_its_public_key(run, host):
    first, second = run(), run()

    assert {
        "changed": True,
        "faults": [f"{KEY} is missing"],
        "public_keys": public_keys(host),
        "certificates": NO_CERTIFICATES,
    } == first
    assert {**first, "changed": False, "faults": []} == second
    assert 0o600 == stat.S_IMODE(host.file(KEY).stat().st_mode)
    assert ["server.key"] == [path.name for path in host.file("/pki").iterdir()]


def test_check_mode_creates_nothing(run, host):
    result = run(check_mode=True, certificates={"server": "text"})

    assert {
        "changed": True,
        "faults": [f"{KEY} is missing"],
        "public_keys": {"server": ""},
        "certificates": NO_CERTIFICATES,
    } == result
    assert not host.exists("/pki")


def test_writes_certificates_next_to_the_existing_key(run, host):
    before, certificates = run(), {"server": "a certificate\n", "ca": "a CA\n"}

    assert run(certificates=certificates)["changed"]
    assert {"changed": False, "faults": [], "public_keys": before["public_keys"], "certificates": certificates} == run()
    assert 0o644 == stat.S_IMODE(host.file("/pki/server.crt").stat().st_mode)


def test_protects_a_world_readable_key(run, host):
    run()
    host.file(KEY).chmod(0o644)

    assert (True, False) == (run()["changed"], run()["changed"])
    assert 0o600 == stat.S_IMODE(host.file(KEY).stat().st_mode)


def test_replaces_a_damaged_key(run, host):
    host.write(KEY, "half of a k")

    assert run()["public_keys"] == public_keys(host)


def test_names_a_directory_that_etcd_cannot_enter_and_a_damaged_key(run, host):
    host.write("/etc/etcd/pki/server.key", "half of a k")
    host.file("/etc/etcd").chmod(0o700)

    assert [
        "a directory above /etc/etcd/pki/ca.crt has another mode",
        "/etc/etcd/pki/server.key has another owner or mode, or is damaged",
    ] == run(directory="/etc/etcd/pki")["faults"]
