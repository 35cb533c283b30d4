# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The gate returns the warnings of the real kube-apiserver in the same words."""

from __future__ import annotations

import json
import re

from ansible_collections.quorum.kube.plugins.module_utils._kube.api.documents import Document
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import parse_feature_gates
from ansible_collections.quorum.kube.plugins.module_utils._kube.results.validity import ValidityChecker
from ansible_collections.quorum.kube.tests.kubernetes.client import Client
from ansible_collections.quorum.kube.tests.kubernetes.generators import Generator

# The server's warnings about placement and resources; others are out of scope.
COMPARED = re.compile(r"null labelSelector|fractional byte value|DNS label is recommended|deprecated since v1\.1[47]")
MIN_PODS = 400
"""Enough pods to trigger some warnings."""
WARNING = re.compile(r'299 - "(.*)"$')


def test_warnings_of_the_server(client: Client, kubernetes_version: str, seed: int, count: int) -> None:
    checker = ValidityChecker(parse_feature_gates(kubernetes_version, None), {}, "default")
    missing, compared = [], 0
    pods = max(count // 3, MIN_PODS)
    for number in range(seed, seed + pods):
        pod = Generator(number, error_rate=0.0).pod()
        answer = client.create(pod, dry_run=True)
        predicted = {
            f"{each['field']}: {each['message']}"
            for each in checker.check([Document(pod, "", 1, None)])[0].as_dict()["warnings"]
        }
        for header in answer.warnings if answer.accepted else ():
            text = json.loads(f'"{WARNING.sub(chr(92) + "1", header)}"')
            if COMPARED.search(text):
                compared += 1
                missing += [(number, text)] if text not in predicted else []
    print(f"seeds {seed} to {seed + pods - 1}, warnings compared: {compared}")

    assert compared > 0
    assert [] == missing[:5]
