# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A restart of the local member never costs the quorum, and succeeds only with a member that has caught up."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._etcd.flags import quota_error, unit_flags
from ansible_collections.quorum.kube.plugins.module_utils._etcd.paths import CA_CERT, UNIT
from ansible_collections.quorum.kube.plugins.module_utils._linux.services import Service, fingerprint_files
from ansible_collections.quorum.kube.plugins.modules.internal import etcd_service
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_host import USUAL, Fail, error, ignored_failures
from ansible_collections.quorum.kube.tests.unit.plugins.simulated_node import SERVERS, SimulatedEtcd


def install(host, leader=1):
    host.put(UNIT, "old")
    host.put("/etc/etcd/etcd.service", "new")
    host.start_units("etcd")
    Service(host, "etcd").save_fingerprint(fingerprint_files(host, [UNIT]))
    return SimulatedEtcd(host, leader)


def converge(host, **options):
    return host.run_module(etcd_service, **{"members": SERVERS, "member_name": "m1", "timeout": 15, **options})


def test_the_leader_hands_over_to_the_most_advanced_follower_before_it_restarts(server):
    install(server).members[3].status = {"raftAppliedIndex": 1}

    assert {"changed": True, "steps": ["daemon-reload", "restart"], "new_leader": "m3", "waiting_for": []} == converge(
        server
    )
    assert [
        '10.0.0.1:2379/v3/maintenance/transfer-leadership < {"targetID": "3"}',
        "wait 10 s: 10.0.0.1:2379/v3/maintenance/status",
        "write /etc/systemd/system/etcd.service 600",
        "systemctl daemon-reload",
        "remove /var/lib/quorum.kube/etcd.taken",
        "systemctl reset-failed etcd",
        "systemctl restart --no-block etcd",
        (
            "wait 15 s: 10.0.0.1:2379/v3/maintenance/status, 10.0.0.2:2379/v3/maintenance/status, "
            "10.0.0.3:2379/v3/cluster/member/list, 10.0.0.3:2379/v3/maintenance/status"
        ),
        "write /var/lib/quorum.kube/etcd.taken 644",
        "wait 15 s: 10.0.0.1:2379/v3/kv/txn, 127.0.0.1:2379/v3/kv/txn",
    ] == server.events
    assert {("/etc/etcd/pki/ca.crt", "/etc/etcd/pki/health.crt", "/etc/etcd/pki/health.key")} == {
        tuple(call.tls) for call in server.asked(":2379/")
    }
    assert (False, []) == (converge(server)["changed"], server.events)


def test_no_failed_step_goes_unnoticed(new_host):
    assert [
        "10.0.0.1:2379/v3/cluster/member/list",
        "10.0.0.1:2379/v3/kv/txn",  # It has failed before the restart, too.
        "10.0.0.2:2379/v3/cluster/member/list",
        "127.0.0.1:2379/v3/kv/txn",
        "systemctl reset-failed etcd",
        "tcp 10.0.0.2:2380",
        "tcp 10.0.0.3:2380",
    ] == ignored_failures(new_host, lambda host: install(host) and converge(host))


def test_a_learner_never_gets_the_leadership(server):
    etcd = install(server)
    etcd.members[3].is_learner, etcd.members[3].status = True, {"raftAppliedIndex": 1}

    assert "m2" == converge(server)["new_leader"]


def test_a_follower_restarts_without_a_transfer(server):
    install(server, leader=2)

    assert ("", []) == (converge(server)["new_leader"], server.asked("transfer"))


def test_a_single_member_restarts_without_a_transfer(server):
    etcd = install(server)
    del etcd.members[2], etcd.members[3]

    assert ("", []) == (error(converge(server, members=SERVERS[:1])), server.asked("transfer"))


def test_an_unreachable_member_restarts(server):
    install(server, leader=2).members[1].is_up = False

    assert ["daemon-reload", "restart"] == converge(server)["steps"]


@pytest.mark.parametrize(
    ("pattern", "answers", "expected"),
    [
        pytest.param(
            "10.0.0.3:2379",
            [Fail()],
            "m1: etcd restart: not attempted: m3: https://10.0.0.3:2379: refused",
            id="another member is down",
        ),
        pytest.param(
            ":2379",
            [Fail()],
            (
                "m1: etcd restart: not attempted: cannot list the etcd members: https://10.0.0.1:2379: refused; "
                "https://10.0.0.2:2379: refused; https://10.0.0.3:2379: refused"
            ),
            id="no member responds",
        ),
        pytest.param(
            "transfer",
            [(503, {"message": "bad transferee"})],
            (
                "m1: etcd restart: not attempted: cannot transfer leadership to m2: https://10.0.0.1:2379: bad "
                "transferee"
            ),
            id="the transfer is rejected",
        ),
        pytest.param(
            "transfer",
            [{"header": {}}],
            "m1: etcd restart: not attempted: m1 is still the leader 10 s after the leadership transfer",
            id="the transfer has no effect",
        ),
        pytest.param(
            "10.0.0.1:2379.*status",
            [USUAL, {"leader": 0}],
            "m1: etcd restart: not attempted: m1 is still the leader 10 s after the leadership transfer",
            id="there is no leader after the transfer",
        ),
        pytest.param(
            "10.0.0.1:2379.*status",
            [USUAL, Fail()],
            "m1: etcd restart: not attempted: m1 is still the leader 10 s after the leadership transfer",
            id="the old leader is silent after the transfer",
        ),
    ],
)
def test_the_member_keeps_its_process_and_its_unit(server, pattern, answers, expected):
    install(server)
    server.on(pattern, *answers)

    result = converge(server)

    assert expected == error(result)
    assert (False, []) == (result["changed"], [change for change in server.changes if "transfer" not in change])


def test_check_mode_restarts_nothing(server):
    install(server)

    assert (True, []) == (converge(server, check_mode=True)["changed"], server.events)


@pytest.mark.parametrize("path", [CA_CERT, "/usr/local/bin/etcd"])
def test_a_new_ca_or_binary_restarts_the_member_and_keeps_its_unit(server, path):
    install(server)
    server.put(path, "new")

    assert (["restart"], "old") == (converge(server, staged_unit="/missing")["steps"], server.read(UNIT))


def test_a_disabled_unit_is_only_enabled_even_while_another_member_is_down(server):
    install(server).members[3].is_up = False
    server.enabled.clear()

    assert ("", ["systemctl enable etcd"]) == (error(converge(server, staged_unit=UNIT)), server.events)


def test_an_activating_member_restarts_once_and_needs_no_healthy_cluster(server):
    install(server, leader=2)
    server.on("systemctl show etcd", "ActiveState=activating\nUnitFileState=enabled", USUAL)
    server.on("10.0.0.3:2379", lambda _call: USUAL if server.asked("restart") else Fail())

    result = converge(server)

    assert ("", ["daemon-reload", "restart"]) == (error(result), result["steps"])


def after_the_restart(host, pattern, answer):
    host.on(pattern, lambda _call: answer if host.asked("systemctl restart") else USUAL)


@pytest.mark.parametrize(
    ("pattern", "answer", "expected"),
    [
        pytest.param(
            "10.0.0.1:2379",
            Fail(),
            "m1: etcd restart: https://10.0.0.1:2379: refused, 15 s after its start",
            id="it never responds",
        ),
        pytest.param(
            "10.0.0.1:2379.*status",
            {"leader": 0},
            "m1: etcd restart: no leader, 15 s after its start",
            id="it finds no leader",
        ),
        pytest.param(
            "10.0.0.3:2379",
            Fail(),
            "m1: etcd restart: m3: https://10.0.0.3:2379: refused",
            id="another member has failed",
        ),
        pytest.param(
            "10.0.0.3:2379.*status",
            {"leader": 2, "raftAppliedIndex": 1001},
            "m1: etcd restart: m1 is 1001 entries behind",
            id="it lags",
        ),
        pytest.param(
            "member/list",
            {"members": [{"ID": 2, "clientURLs": ["https://10.0.0.2:2379"]}]},
            "m1: etcd restart: this member is not in the member list",
            id="it was removed",
        ),
        pytest.param(
            "member/list",
            Fail(),
            (
                "m1: etcd restart: cannot list the etcd members: https://10.0.0.2:2379: refused; "
                "https://10.0.0.1:2379: refused; https://10.0.0.3:2379: refused"
            ),
            id="there is no member list",
        ),
    ],
)
def test_a_restart_fails_and_stays_due(server, pattern, answer, expected):
    install(server, leader=2)
    after_the_restart(server, pattern, answer)

    assert expected == error(converge(server)).partition("\nrollback: ")[0]
    assert "" == Service(server, "etcd").loaded_fingerprint()


def test_a_member_may_lag_a_little_while_clients_write(server):
    install(server, leader=2).members[3].status = {"raftAppliedIndex": 1000}

    assert "" == error(converge(server))


def test_a_member_that_exits_fails_at_once_with_its_log(server):
    install(server, leader=2)
    server.crashing.add("etcd")
    server.on("journalctl", '{"level": "fatal", "msg": "bad flag"}')

    assert [
        "m1: etcd restart: the process exited: failed (dead); etcd logged: bad flag",
        "rollback: the process exited: failed (dead)",
    ] == error(converge(server)).splitlines()


@pytest.mark.parametrize(("down", "waiting_for"), [((2, 3), ["m2", "m3"]), ((3,), None)])
def test_a_first_start_reports_the_missing_peers_only_without_a_quorum(server, down, waiting_for):
    etcd = install(server, leader=0)
    server.units.clear()
    for number in down:
        etcd.members[number].is_up = False

    result = converge(server)

    assert (waiting_for or [], not waiting_for) == (result["waiting_for"], bool(error(result)))
    assert server.clock.elapsed > 10


def test_half_of_the_members_is_no_quorum_and_a_restart_then_waits_for_no_sync(server):
    install(server, leader=0).members[2].is_up = False
    server.on("systemctl show etcd", "ActiveState=activating\nUnitFileState=enabled")

    result = converge(server, members=SERVERS[:2])

    assert ("", ["m2"]) == (error(result), result["waiting_for"])


def test_a_first_start_does_not_wait_for_the_last_member(server):
    install(server, leader=2).members[3].is_up = False
    server.units.clear()

    assert "" == error(converge(server))


def test_a_host_that_is_no_member_starts_nothing(server):
    assert ("member_name: 'n1'", []) == (error(converge(server, member_name="n1")), server.events)


def test_a_member_in_an_unknown_state_gets_no_new_unit(server):
    install(server)
    server.on("systemctl show", Fail("Connection timed out"), USUAL)

    assert ("systemctl: Connection timed out", []) == (error(converge(server)), server.changes)
    assert "restart" in converge(server)["steps"]


@pytest.mark.parametrize("was_running", [True, False])
def test_a_rebuild_is_offered_only_for_a_member_that_was_down_before(server, was_running):
    install(server)
    server.crashing.add("etcd")
    if not was_running:
        server.units["etcd"] = 0

    assert was_running != converge(server)["msg"].endswith("run quorum.kube.etcd -e kube_etcd_rebuild=m1")


def with_the_new_unit(host, pattern, answer):
    host.on(pattern, lambda _call: answer if host.read(UNIT) == "new" else USUAL)


@pytest.mark.parametrize(
    ("pattern", "answer", "cause"),
    [
        ("10.0.0.1:2379", Fail(), "refused, 15 s after its start"),
        ("127.0.0.1:2379", Fail(), "it rejects a request of the size of a large Secret: https://127.0.0.1:2379"),
        ("kv/txn", (429, {"message": "larger than max"}), "larger than max"),
    ],
)
def test_harmful_flags_are_rolled_back(server, pattern, answer, cause):
    install(server, leader=2)
    with_the_new_unit(server, pattern, answer)

    result = converge(server)

    assert cause in result["msg"]
    assert ("new settings: rolled back on this node", "old") == (result["msg"].splitlines()[-1], server.read(UNIT))
    assert 2 == len(server.asked("systemctl restart"))


def test_no_rollback_restarts_a_member_that_the_quorum_needs(server):
    install(server, leader=2)
    after_the_restart(server, "10.0.0.3:2379", Fail())

    assert "rollback: m3: https://10.0.0.3:2379: refused" == error(converge(server)).splitlines()[-1]
    assert 1 == len(server.asked("systemctl restart"))


def test_a_new_binary_keeps_the_new_unit(server):
    install(server, leader=2)
    server.put("/usr/local/bin/etcd", "new")
    with_the_new_unit(server, "10.0.0.1:2379", Fail())

    assert (True, "new") == (converge(server)["failed"], server.read(UNIT))


def unit(quota):
    return f'ExecStart=/bin/etcd \\\n    "--name=50%%$$\\"" \\\n    "--quota-backend-bytes={quota}"\n'


@pytest.mark.parametrize(
    ("old", "new", "is_refused"),
    [(900, 499, True), (0, 499, True), (900, 500, False), (400, 450, False), (9, 0, False)],
)
def test_a_lower_quota_must_leave_room(old, new, is_refused):
    assert is_refused == bool(quota_error(unit(old), unit(new), size=400))


def test_a_quota_that_would_raise_the_alarm_changes_nothing(server):
    install(server).members[2].status = {"dbSize": 4000}
    server.put("/etc/etcd/etcd.service", unit(1000))

    message = "m1: etcd restart: not attempted: a quota of 1000 bytes for a database of 4000"
    assert (message, []) == (error(converge(server)), server.changes)


def test_a_drop_in_with_other_flags_fails_only_a_running_member(server):
    install(server, leader=2)
    server.put(f"{UNIT}.d/own.conf", "[Service]\nExecStart=\nExecStart=/bin/etcd")

    message = f"{UNIT}.d/own.conf: overrides the settings of etcd with ExecStart"
    assert (message, []) == (error(converge(server)), server.changes)
    server.units.clear()
    assert "" == error(converge(server))


@pytest.mark.parametrize(("quota", "steps"), [(900, []), (5, ["restart"])])
def test_a_process_without_the_flags_of_its_unit_restarts(server, quota, steps):
    install(server, leader=2)
    server.put(UNIT, unit(900))
    Service(server, "etcd").save_fingerprint(fingerprint_files(server, [UNIT]))
    process = f"/proc/{server.units['etcd']}"
    server.put(f"{process}/cmdline", f'etcd\0--name=50%$"\0--quota-backend-bytes={quota}\0')
    server.put(f"{process}/stat", "1 (etcd) " + "0 " * 20)
    server.put("/proc/uptime", "100")

    assert (2, steps) == (len(unit_flags(unit(900))), converge(server, staged_unit=UNIT)["steps"])
