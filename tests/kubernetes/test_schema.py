# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare the field tables with the OpenAPI schema of the real kube-apiserver."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import NEWEST_MINOR, parse_feature_gates
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.schema.check import fields_of
from ansible_collections.quorum.kube.tests.kubernetes.client import Client
from ansible_collections.quorum.kube.tests.kubernetes.openapi import published


def test_the_fields_are_those_that_the_server_publishes(client: Client, kubernetes_version: str) -> None:
    if parse_feature_gates(kubernetes_version, None).version.minor != NEWEST_MINOR:
        pytest.skip(f"the table is that of 1.{NEWEST_MINOR}, the binaries are {kubernetes_version}")
    schema = published(client)

    assert schema == {name: fields_of(name) for name in schema}
