# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._backup.backup import named_files
from ansible_collections.quorum.kube.plugins.module_utils._bootstrap.host.join_credentials import shared_certs
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.scheduler_record import ANNOTATION, scheduler_record
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.snapshot_fields import prune_object
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.cluster.snapshot import Snapshot
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.profiles import recorded_profiles
from ansible_collections.quorum.kube.plugins.module_utils._settings.files import (
    ANONYMOUS_PATHS,
    CONFIG_FILES,
    authentication_problems,
    profile_problems,
)
from ansible_collections.quorum.kube.plugins.module_utils._settings.request import SECTIONS


@pytest.mark.parametrize("component", CONFIG_FILES)
def test_a_join_and_a_backup_take_the_file_along(host, component):
    file = CONFIG_FILES[component]
    host.write(file.path, file.text({}))

    assert [file.path] == [each["path"] for each in shared_certs(host)]
    assert [file.path] == named_files({SECTIONS[component]: file.section}, lambda path: host.read(path) or None)


@pytest.mark.parametrize(
    ("record", "expected"),
    [
        (scheduler_record({"profiles": [{"schedulerName": "a"}, {"schedulerName": "b"}]}), ["a", "b"]),
        (scheduler_record({"parallelism": 1}), ["default-scheduler"]),
        (scheduler_record({}), []),
        ('{"profiles": 1}', []),
        ("[]", []),
    ],
)
def test_the_gate_finds_the_profiles_in_a_snapshot(record, expected):
    namespace = {"kind": "Namespace", "metadata": {"name": "kube-system", "annotations": {ANNOTATION: record}}}

    assert expected == list(recorded_profiles(Snapshot([prune_object(namespace)])) or ())


@pytest.mark.parametrize(
    ("anonymous", "flags", "expected"),
    [
        (None, ["anonymous-auth"], []),
        ({"enabled": True}, [], []),
        ({"enabled": True, "conditions": [{"path": path} for path in ANONYMOUS_PATHS]}, [], []),
        ({"enabled": True, "conditions": [{"path": path} for path in ANONYMOUS_PATHS[1:]]}, [], ["to /healthz"]),
        ({}, [], ["cluster-info"]),
        ({"enabled": True}, ["anonymous-auth", "oidc-client-id", "v"], ["--anonymous-auth", "--oidc-client-id"]),
    ],
)
def test_authentication_leaves_health_checks_and_joins_working(anonymous, flags, expected):
    found = [problem.found for problem in authentication_problems({"jwt": [], "anonymous": anonymous}, flags)]

    assert len(expected) == len(found)
    assert all(map(str.endswith, found, expected))


def test_the_record_has_no_credentials():
    assert "{}" == scheduler_record({"extenders": [{"tlsConfig": {"keyData": "secret"}}]})


@pytest.mark.parametrize(("names", "count"), [([], 0), ([""], 0), (["own", ""], 1), (["own", "default-scheduler"], 0)])
def test_named_profiles_must_include_the_default_scheduler(names, count):
    assert count == len(list(profile_problems({"profiles": [{"schedulerName": name} for name in names]})))
