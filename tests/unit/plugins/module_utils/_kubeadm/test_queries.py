# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which commands only kubectl may send."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.queries import NeedsKubectlError, parse_query


@pytest.mark.parametrize(
    "command",
    [
        pytest.param("create --raw=/api/v1/nodes --filename=-", id="a write must not be sent twice"),
        pytest.param("delete --raw=/api/v1/nodes/a", id="a raw deletion"),
        pytest.param("delete node a --output=json", id="a deletion"),
        pytest.param("get nodes --output=name", id="another output"),
        pytest.param("get nodes --output=json --show-managed-fields", id="an unknown flag"),
        pytest.param("get --raw=/api --token=a", id="other credentials"),
        pytest.param("get widgets --output=json", id="an unknown type"),
        pytest.param("get node/../secrets --output=json", id="a path in a name"),
        pytest.param("get pods --namespace=a/b --output=json", id="a path in a namespace"),
        pytest.param("get --raw=/api\r\nA:b", id="a line break in a path"),
        pytest.param("get --raw=/api --as=a\r\nA:b", id="a line break in a user"),
    ],
)
def test_a_command_is_left_to_kubectl(command):
    with pytest.raises(NeedsKubectlError):
        parse_query(command.split(" "), "{}")
