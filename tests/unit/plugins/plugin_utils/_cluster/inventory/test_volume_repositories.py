# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which node sends its volumes where, and with which password and login."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.filter.internal.volume_repository import volume_repository
from ansible_collections.quorum.kube.plugins.module_utils._backup.repository import Repository
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.backup.volume_storage import VolumeStorage
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.volume_repositories import node_repository
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils.volume_cluster import cluster

PASSWORD = "correct horse battery"
CLUSTER = {
    "kube_backup_repository": "rest:https://user:hidden%2Fin-url@host/cluster",
    "kube_backup_repository_env": {"AWS_SECRET_ACCESS_KEY": "hidden key", "AWS_DEFAULT_REGION": "cn-north-1"},
    "kube_backup_repository_password": PASSWORD,
}
OWN = {"kube_volume_repository": "s3:host/workers"}


def repository_of(host, **variables):
    topology, hostvars = cluster(**variables)
    return Repository(**volume_repository(hostvars, topology, host))


def test_the_derived_password_never_changes():
    """The value is that of `openssl kdf` with SCRYPT. Another one would lock users out of their backups."""
    expected = "09d5104d2ab04c4d30f0cb9de7d164c361f459b097dc6b88f58e5c6096cdf8de"

    assert expected == node_repository(Repository("/storage", PASSWORD, {}), "n1").password


@pytest.mark.parametrize(
    ("above", "url"),
    [("/a/", "/a/volumes-n1"), ("b2:bucket", "b2:bucket:volumes-n1"), ("b2:bucket:a", "b2:bucket:a/volumes-n1")],
)
def test_the_repository_of_a_node_is_below_the_variable(above, url):
    assert url == node_repository(Repository(above, PASSWORD, {}), "n1").url


@pytest.mark.parametrize(
    ("variables", "senders"),
    [({}, []), (CLUSTER, ["m1"]), ({**CLUSTER, "n1": OWN}, ["m1", "n1"]), ({**CLUSTER, "kube_addons": []}, [])],
)
def test_a_worker_sends_only_with_its_own_variable(variables, senders):
    assert senders == cluster(**variables)[0]["volume_senders"]


def test_a_control_plane_node_has_the_login_of_the_cluster():
    url, _password, env = repository_of("m1", **CLUSTER)

    assert (f"{CLUSTER['kube_backup_repository']}/volumes-m1", CLUSTER["kube_backup_repository_env"]) == (url, env)


def test_the_variables_of_the_workers_do_not_move_the_volumes_of_a_control_plane_node():
    of_workers = {**OWN, "kube_volume_repository_env": {"AWS_SECRET_ACCESS_KEY": "another key"}}

    assert repository_of("m1", **CLUSTER) == repository_of("m1", **CLUSTER, **of_workers)


def test_without_a_repository_of_the_cluster_a_control_plane_node_uses_that_for_volumes():
    assert "s3:host/workers/volumes-m1" == repository_of("m1", **OWN, kube_backup_repository_password=PASSWORD).url


def test_the_controller_reads_the_repository_that_the_node_writes():
    variables = {**CLUSTER, "n1": {**OWN, "kube_node_name": "worker.example.com"}}
    written, storage = repository_of("n1", **variables), VolumeStorage(*cluster(**variables))

    assert "s3:host/workers/volumes-worker.example.com" == written.url
    assert written == storage.repository("n1")
    assert "volumes-worker.example.com" == storage.name("n1")


def test_a_worker_inherits_no_login():
    assert {} == repository_of("n1", n1=OWN, **CLUSTER).env


def test_a_worker_needs_no_variable_with_the_password():
    assert repository_of("n1", n1=OWN, **CLUSTER) == repository_of("n1", m1=CLUSTER, n1=OWN)


def test_a_worker_may_share_what_is_no_login():
    env = {"AWS_SECRET_ACCESS_KEY": "another key", "AWS_DEFAULT_REGION": "cn-north-1"}

    assert env == repository_of("n1", n1={**OWN, "kube_volume_repository_env": env}, **CLUSTER).env


@pytest.mark.parametrize(
    ("variable", "value"),
    [
        ("kube_volume_repository", "rest:https://user:hidden%2Fin-url@host/workers"),
        ("kube_volume_repository", "rest:https://other:hidden%20key@host/workers"),
        ("kube_volume_repository_env", CLUSTER["kube_backup_repository_env"]),
        ("kube_volume_repository_env", {"RESTIC_REST_PASSWORD": "hidden/in-url"}),
        ("kube_volume_repository_env", {"AWS_SECRET_ACCESS_KEY": PASSWORD}),
    ],
)
def test_a_worker_gets_neither_the_login_nor_the_password_of_the_cluster(variable, value):
    with pytest.raises(InputError, match=f"n1: {variable}: the login of kube_backup_repository") as error:
        repository_of("n1", m1=CLUSTER, n1={**OWN, variable: value})

    assert "hidden" not in str(error.value)


@pytest.mark.parametrize(
    ("variables", "expected"),
    [
        ({"n1": OWN}, "kube_backup_repository_password: not set"),
        ({**CLUSTER, "n1": OWN, "kube_addons": []}, "kube_volume_repository: set without the add-on local-path"),
        ({"kube_volume_backup_exclude": ["monitoring"]}, "kube_volume_backup_exclude: monitoring"),
        ({"kube_restore_claims": "shop/*"}, r"kube_restore_claims: shop/\*"),
    ],
)
def test_a_setting_without_effect_is_an_error(variables, expected):
    with pytest.raises(InputError, match=expected):
        cluster(**variables)
