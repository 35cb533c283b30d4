# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which fields a running cluster can change, and which variable outranks another."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.fields import Change
from ansible_collections.quorum.kube.plugins.module_utils._settings.files import SCHEDULER
from ansible_collections.quorum.kube.plugins.module_utils._settings.request import (
    Request,
    certificate_changes,
    fixed_problems,
    proxy_changes,
)


@pytest.mark.parametrize(
    ("path", "is_fixed"),
    [
        (("etcd", "extraArgs", "v"), True),
        (("apiServer", "timeoutForControlPlane"), True),
        (("apiServer", "extraArgs", "etcd-prefix"), True),
        (("apiServer", "extraEnvs", "etcd-prefix"), False),
        (("certificateValidityPeriod",), False),
    ],
)
def test_only_the_lists_of_the_components_and_the_settings_of_new_certificates_can_change(path, is_fixed):
    assert is_fixed == bool(list(fixed_problems([Change(path, "old", "new")], [])))


def test_a_flag_and_a_variable_for_the_same_file_are_rejected():
    cluster = {"scheduler": {"extraArgs": [{"name": "config", "value": "/own"}]}}

    with pytest.raises(InputError, match="either this or kube_scheduler_config"):
        Request(cluster, scheduler_config={"profiles": []}).cluster_fields()


def test_the_scheduler_gets_the_flag_and_the_volume_of_its_file():
    assert [("scheduler", "extraArgs", "config"), ("scheduler", "extraVolumes", SCHEDULER.volume)] == list(
        Request(scheduler_config={"profiles": []}).cluster_fields()
    )


def test_a_field_that_an_upgrade_has_omitted_returns_only_with_a_value():
    request = Request(kube_proxy_configuration={"hostnameOverride": "a", "bindAddress": ""})

    changed = proxy_changes({}, request, {("hostnameOverride",), ("bindAddress",)})

    assert ["hostnameOverride"] == [change.name for change in changed]


def test_only_a_requested_san_is_a_reason_to_reissue_the_certificate():
    paths = [("apiServer", "extraArgs", "v"), ("apiServer", "certSANs", "new")]

    changed = certificate_changes(["v"], {"apiServer": {"certSANs": ["new"]}}, paths)

    assert [("certSANs", "new")] == [change.path for change in changed]
