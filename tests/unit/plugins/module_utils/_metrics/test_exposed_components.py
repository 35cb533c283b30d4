# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The flags of kube_expose_metrics. tests/kubernetes/test_settings.py adds and removes such a flag with kubeadm."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._metrics.metrics import with_exposed_components

ALL, OWN = ({"name": "bind-address", "value": address} for address in ("0.0.0.0", "::"))
OTHER = {"name": "v", "value": "2"}


@pytest.mark.parametrize(
    ("scheduler", "expected"),
    [
        pytest.param(None, {"extraArgs": [ALL]}, id="nothing"),
        pytest.param({"extraArgs": [OTHER]}, {"extraArgs": [OTHER, ALL]}, id="other flags stay"),
        pytest.param({"extraArgs": [OWN]}, {"extraArgs": [OWN]}, id="an address of the inventory stays"),
        pytest.param({"extraArgs": {"v": "2"}}, {"extraArgs": {"v": "2"}}, id="invalid flags reach the validation"),
    ],
)
def test_both_components_get_the_flag_once(scheduler, expected):
    exposed = with_exposed_components({"scheduler": scheduler})

    assert {"controllerManager": {"extraArgs": [ALL]}, "scheduler": expected} == exposed
