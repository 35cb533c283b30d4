# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The secrets of the metrics and the backup repository: required, and in neither errors nor the topology."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.topology_fact import topology

SITE = {"ansible_host": "10.0.0.1", "kube_ha_address": "10.0.0.100", "kube_ha_name": "api.example.com"}
SECRET = "hidden-" * 4
REPOSITORY = {"kube_backup_repository": f"rest:https://a:{SECRET}@host/", "kube_backup_repository_password": SECRET}


def load(variables):
    return topology({"m1": {**SITE, **variables}}, {"all": ["m1"], "kube_control_plane": ["m1"]})


def test_the_topology_has_no_secret():
    secrets = {**REPOSITORY, "kube_backup_repository_env": {"KEY": SECRET}, "kube_metrics_token": SECRET}

    assert "hidden" not in str(load({**secrets, "kube_expose_metrics": True}))


@pytest.mark.parametrize(
    ("variables", "expected"),
    [
        ({"kube_expose_metrics": True}, "kube_metrics_token: not set"),
        ({"kube_expose_metrics": True, "kube_metrics_token": "hidden"}, "kube_metrics_token: too short"),
        ({"kube_metrics_token": f"{SECRET}\n"}, "kube_metrics_token: another value"),
        ({"kube_backup_repository": "/hidden"}, "kube_backup_repository_password: not set"),
        ({**REPOSITORY, "kube_bootstrap": "none"}, "kube_backup_repository: set with kube_bootstrap: none"),
        ({"kube_backup_repository_env": {"KEY": [SECRET]}}, "kube_backup_repository_env: another value"),
        ({"kube_backup_repository_env": {"RESTIC_PASSWORD": SECRET}}, "kube_backup_repository_env: RESTIC_PASSWORD"),
        ({"kube_backup_keep": {"last": 0}}, "kube_backup_keep: 0"),
        ({"kube_backup_keep": {}}, "kube_backup_keep: {}"),
    ],
)
def test_an_error_names_the_variable_but_not_the_secret(variables, expected):
    with pytest.raises(InputError) as error:
        load(variables)

    assert [expected] == [f"{each.place.partition(': ')[2]}: {each.found}" for each in error.value.problems]
    assert "hidden" not in str(error.value)


def test_a_mirror_without_tls_needs_its_variable():
    mirrors = {"kube_mirrors": {"github.com": "http://mirror.test"}}

    with pytest.raises(InputError, match=r"plain HTTP to mirror\.test"):
        load(mirrors)
    assert load({**mirrors, "kube_mirror_allow_http": True})
