# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The fuzz targets. Each generates an input from a seed, and raises if the gate does not handle it."""

from __future__ import annotations

import json
import random
from collections.abc import Callable
from functools import cache
from typing import Any, NamedTuple, Optional

from ansible_collections.quorum.kube.plugins.module_utils._kube.api.documents import Document, Documents
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import FeatureGates, parse_feature_gates
from ansible_collections.quorum.kube.plugins.module_utils._kube.kubelet.cgroups import NodeMemory
from ansible_collections.quorum.kube.plugins.module_utils._kube.results.qos import qos_report
from ansible_collections.quorum.kube.plugins.module_utils._kube.results.validity import ValidityChecker
from ansible_collections.quorum.kube.tests.kubernetes.generators import Generator
from ansible_collections.quorum.kube.tests.kubernetes.odd_values import spoil
from ansible_collections.quorum.kube.tests.unit.plugins.module_utils._kube.odd_manifests import (
    fuzz_eviction,
    fuzz_qos,
)
from ansible_collections.quorum.kube.tests.unit.plugins.module_utils._kube.scheduling.odd_schedules import (
    check_random_schedule,
)

VERSIONS = ("1.28", "1.33", "1.36", "1.37")


class Subject(NamedTuple):
    """`run` returns whether a seed's input was rejected. `generate` and `check` allow shrinking a single object."""

    name: str
    run: Callable[[int], bool]
    generate: Optional[Callable[[int], dict[str, Any]]] = None
    check: Optional[Callable[[dict[str, Any], int], bool]] = None


def odd_object(seed: int) -> dict[str, Any]:
    """Generate a realistic pod, workload or node with one to three odd values."""
    draw = Generator(seed)
    source = random.Random(seed)
    value: dict[str, Any] = source.choice((draw.pod, draw.workload, draw.node))()
    spoil(value, source)
    return value


def check_object(value: dict[str, Any], seed: int) -> bool:
    """Run the logic of affinity_info and pod_qos_info, and return whether the object is invalid."""
    document, (gates, report) = Document(value, "", 1, None), _for_version(VERSIONS[seed % len(VERSIONS)])
    result = report.check([document])[0].as_dict()
    json.dumps(result, default=str)
    if value.get("kind") != "Node":
        qos_report(Documents([document], [], {}), gates, {}, "default", NodeMemory()).as_dict()
    return not result["valid"]


@cache
def _for_version(version: str) -> tuple[FeatureGates, ValidityChecker]:
    gates = parse_feature_gates(version, None)
    return gates, ValidityChecker(gates, {}, "default")


SUBJECTS = (
    Subject("validity", lambda seed: check_object(odd_object(seed), seed), odd_object, check_object),
    Subject("classes", fuzz_qos),
    Subject("schedules", check_random_schedule),
    Subject("eviction", fuzz_eviction),
)
_TURNS = (0, 0, 0, 0, 0, 0, 0, 0, 1, 1, 1, 1, 1, 1, 2, 2, 2, 2, 2, 3)
"""The index in SUBJECTS for each of 20 consecutive seeds."""


def subject_of(seed: int) -> Subject:
    return SUBJECTS[_TURNS[seed % len(_TURNS)]]
