# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""No change of keys or of sshd locks anyone out, or removes a key of the user."""

from __future__ import annotations

import base64
import os
import pwd
from contextlib import contextmanager
from types import SimpleNamespace

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._ssh_trust.host import key as key_module
from ansible_collections.quorum.kube.plugins.module_utils._ssh_trust.host import logins, openssh, peers, revoked_keys
from ansible_collections.quorum.kube.plugins.module_utils._ssh_trust.host.revoked_keys import DROP_IN, SERVER_CONFIG
from ansible_collections.quorum.kube.plugins.modules.internal import (
    ssh_trust_key,
    ssh_trust_logins_info,
    ssh_trust_peers,
    ssh_trust_revoked_keys,
)
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_host import USUAL, Fail, error

HOSTS = [{"name": f"m{number}", "addresses": [f"10.0.0.{number}"]} for number in (1, 2)]
MESH = {"cluster": "prod", "hostname": "m1", "hosts": HOSTS, "mesh": "full"}
KEY, AUTHORIZED, REVOKED = "/root/.ssh/quorum_prod", "/root/.ssh/authorized_keys", "/etc/ssh/quorum_kube_revoked_keys"


def key(name):
    return "ssh-ed25519 " + base64.b64encode(b"\0\0\0\x0bssh-ed25519" + name.encode()).decode()


IDENTITIES = [{"name": name, "public_keys": [key(name)], "host_keys": [key(f"host {name}")]} for name in ("m1", "m2")]


@pytest.fixture(autouse=True)
def sshd(server, monkeypatch):
    """The modules run as root, whose files belong to the user of the tests."""
    uid = os.geteuid()
    monkeypatch.setattr(
        pwd, "getpwnam", lambda name: pwd.struct_passwd((name, "x", uid, os.getegid(), "", "/root", ""))
    )
    monkeypatch.setattr(openssh, "os", SimpleNamespace(geteuid=lambda: 0, path=os.path))
    server.put("/usr/sbin/sshd", mode=0o755)
    server.put(SERVER_CONFIG, "Port 22\n")
    server.start_units("ssh.service")
    server.on("sshd -T", "port 22")


def revoke(host, **options):
    return host.run_module(ssh_trust_revoked_keys, **MESH, identities=IDENTITIES, **options)


def test_sshd_names_the_file_of_revoked_keys_only_while_it_exists(server):
    assert revoke(server, keys=[key("stolen")])["reloaded"]
    assert [
        "write /etc/ssh/quorum_kube_revoked_keys",
        "write /etc/ssh/sshd_config",
        "/usr/sbin/sshd -t",
        "systemctl reload ssh.service",
    ] == server.changes
    assert (False, []) == (revoke(server)["changed"], server.changes)

    revoke(server, state="absent")
    assert [
        "write /etc/ssh/sshd_config",
        "/usr/sbin/sshd -t",
        "systemctl reload ssh.service",
        "remove /etc/ssh/quorum_kube_revoked_keys",
    ] == server.changes
    assert "Port 22\n" == server.read(SERVER_CONFIG)


@pytest.mark.parametrize("config", ["Port 22\n", "Include /etc/ssh/sshd_config.d/*.conf\n"])
def test_a_configuration_that_sshd_rejects_is_rolled_back(server, config):
    server.put(SERVER_CONFIG, config)
    server.file(DROP_IN).parent.mkdir()
    server.on("sshd -t", Fail("bad option"))

    assert "sshd -t: bad option" == error(revoke(server))
    assert (config, False, []) == (server.read(SERVER_CONFIG), server.exists(DROP_IN), server.asked("reload"))


def test_a_failed_reload_fails(server):
    server.on("systemctl reload", Fail())

    assert "systemctl: refused" == error(revoke(server))


@pytest.mark.parametrize(("path", "fails"), [("/etc/ssh/own", True), (REVOKED, False)])
def test_the_revoked_keys_of_the_administrator_stay_in_force(server, path, fails):
    server.on("sshd -T", f"revokedkeys {path}")

    assert (fails, "Port 22\n") == (bool(error(revoke(server))), server.read(SERVER_CONFIG))


def test_the_key_of_a_removed_host_is_revoked_and_sshd_can_read_the_file(server):
    hosts = [*HOSTS, {"name": "m3", "addresses": ["10.0.0.3"]}]
    server.run_module(
        ssh_trust_peers,
        **{**MESH, "hosts": hosts},
        identities=[*IDENTITIES, {"name": "m3", "public_keys": [key("m3")]}],
    )
    server.put(REVOKED, mode=0o600)

    assert 1 == revoke(server)["revoked"]
    assert (True, 0o644) == (key("m3") in server.read(REVOKED), server.file(REVOKED).stat().st_mode & 0o777)


@pytest.mark.parametrize("module", [ssh_trust_key, ssh_trust_peers, ssh_trust_revoked_keys])
def test_check_mode_writes_nothing(server, module):
    assert (True, []) == (server.run_module(module, **MESH, check_mode=True)["changed"], server.events)


def test_authorized_keys_are_private_and_bound_to_their_source(server):
    server.run_module(ssh_trust_peers, **MESH, identities=IDENTITIES)

    assert [0o700, 0o600] == [server.file(path).stat().st_mode & 0o777 for path in ("/root/.ssh", AUTHORIZED)]
    assert [f'from="10.0.0.2" {key("m2")} quorum.kube/prod/m2'] == server.read(AUTHORIZED).splitlines()[1:-1]


def test_the_lines_of_the_user_outlast_the_installation_and_the_removal(server):
    files = {AUTHORIZED: f"{key('admin')}\n", "/etc/ssh/ssh_known_hosts": "own\n", "/etc/ssh/ssh_config": "Host *\n"}
    for path, text in files.items():
        server.put(path, text)

    for state in ("present", "absent"):
        assert server.run_module(ssh_trust_peers, **MESH, identities=IDENTITIES, state=state)["changed"]

    assert files == {path: server.read(path) for path in files}


@pytest.mark.parametrize(
    ("module", "settings", "options", "place"),
    [
        (ssh_trust_key, "permitrootlogin no", {}, "sshd: PermitRootLogin"),
        (ssh_trust_key, "", {"type": "rsa", "bits": 2048}, "ssh_trust_key_bits"),
        (ssh_trust_key, "", {"key_file": "../etc/passwd"}, "ssh_trust_key_file"),
        (ssh_trust_key, "", {"key_file": "/etc/passwd"}, "ssh_trust_key_file"),
        (ssh_trust_peers, "authorizedkeysfile /etc/keys/%u", {}, "sshd: AuthorizedKeysFile"),
        (ssh_trust_peers, "", {"authorized_options": ["a\nb"]}, "ssh_trust_authorized_options"),
    ],
)
def test_a_setting_that_cannot_work_changes_nothing(server, module, settings, options, place):
    server.on("sshd -T", settings)

    assert (place, []) == (server.run_module(module, **MESH, **options)["problems"][0]["place"], server.events)


def public_keys(host, **options):
    def generate(call):
        path = call.argv[-1].removeprefix(host.root)
        host.put(path, key(str(host.next_pid())), 0o600)
        host.put(f"{path}.pub", f"{host.read(path)} quorum.kube/prod/m1")

    host.on("ssh-keygen -q", generate)
    host.on("ssh-keygen -y", lambda call: host.read(call.line.split()[-1]))
    return host.run_module(ssh_trust_key, **{**MESH, **options}).get("identity", {}).get("public_keys")


def test_a_rotation_keeps_the_old_key_until_the_new_one_is_promoted(server):
    (first,) = public_keys(server)
    old, new = public_keys(server, stage="next")

    assert (first, 0o700) == (old, server.file("/root/.ssh").stat().st_mode & 0o777)
    assert [[old, new]] * 2 == [public_keys(server), public_keys(server, stage="promote", check_mode=True)]
    assert [[new]] * 2 == [public_keys(server, stage="promote") for _run in range(2)]


def test_a_damaged_key_is_not_replaced(server):
    server.put(KEY, "damaged", 0o600)

    assert (None, "damaged") == (public_keys(server), server.read(KEY))


@pytest.mark.parametrize(
    "options", [{"state": "absent"}, {"mesh": "from_first", "hosts": HOSTS[::-1]}], ids=["absent", "no targets"]
)
def test_a_host_that_logs_in_nowhere_loses_its_key(server, options):
    public_keys(server)

    public_keys(server, **options, check_mode=True)
    assert server.exists(KEY)
    public_keys(server, **options)
    assert {} == server.files("/root")


@pytest.mark.parametrize(
    ("answers", "rejected"),
    [([USUAL], []), ([Fail("Connection reset by peer"), USUAL], []), ([Fail("denied"), USUAL], ["m2"])],
)
def test_a_login_with_the_next_key_uses_no_other_key_and_verifies_the_host(server, answers, rejected):
    server.on("^ssh ", *answers)

    assert rejected == server.run_module(ssh_trust_logins_info, **MESH, identities=IDENTITIES, stage="next")["rejected"]
    assert {"-oStrictHostKeyChecking=yes", "-oIdentitiesOnly=yes", "/dev/null", f"{KEY}.next"} <= set(
        server.asked("^ssh ")[0].argv
    )


@pytest.mark.parametrize(
    ("module", "options", "expected"),
    [
        (ssh_trust_key, {}, 1),
        (ssh_trust_key, {"state": "absent"}, 1),
        (ssh_trust_logins_info, {}, 1),
        (ssh_trust_peers, {}, 2),
        (ssh_trust_revoked_keys, {}, 1),
    ],
)
def test_the_home_directory_is_accessed_only_as_its_user(server, monkeypatch, module, options, expected):
    """Otherwise a link there could make root write anywhere."""
    switches = []

    @contextmanager
    def acting_as(user):
        switches.append(user.pw_name)
        yield

    for source in (key_module, logins, peers, revoked_keys):
        monkeypatch.setattr(source, "acting_as", acting_as)

    server.run_module(module, **MESH, user="deploy", **options)

    assert ["deploy"] * expected == switches


def test_a_directory_of_another_user_gets_no_key(server, monkeypatch):
    server.put("/root/.ssh/other")
    user = pwd.struct_passwd(("deploy", "x", os.geteuid() + 1, 0, "", "/root", ""))

    with pytest.raises(ValueError, match="owned by UID"):
        key_module.ensure_directory(server, "/root/.ssh", user)


def test_a_client_knows_the_keys_of_its_targets_and_verifies_them(server):
    server.run_module(ssh_trust_peers, **MESH, identities=IDENTITIES)

    assert f"m2,10.0.0.2 {key('host m2')}" in server.read(peers.KNOWN_HOSTS)
    assert (
        "StrictHostKeyChecking yes" in server.read(peers.DROP_IN),
        "Include" in server.read(peers.CLIENT_CONFIG),
    ) == (True, True)
