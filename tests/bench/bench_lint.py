# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""CPU time of the lint rules, compared with parsing the same manifests and with ten times the input.

Ratios are medians of alternating rounds. The inputs are generated shops and, if present, QUORUM_KUBE_CORPUS. A shop is
a Deployment of ten pods with a Service, a budget, an autoscaler, a claim and a ConfigMap. Every tenth shop has wrong
selectors, because hints cost time too. The schema cache is warm, as in the gate. There is one node per ten pods.
"""

from __future__ import annotations

import os
import statistics
import sys
from typing import Any

import yaml
from ansible_collections.quorum.kube.plugins.module_utils._input.manifests import load
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.documents import Document
from ansible_collections.quorum.kube.plugins.module_utils._kube.lint.engine import run_rules
from ansible_collections.quorum.kube.plugins.module_utils._kube.lint.framework.context import CheckContext
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.cluster.snapshot import Snapshot
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.schema.check import SchemaCache
from ansible_collections.quorum.kube.tests.bench.bench_validation import cpu_seconds, parse, ratio
from ansible_collections.quorum.kube.tests.kubernetes.corpus import CORPUS

ROUNDS = int(os.environ.get("QUORUM_BENCH_ROUNDS", "5"))
PODS_OF_A_SHOP = 10
FEW, MANY, GROWTH = 1_000, 10_000, 16.0
# A hint compares a selector with up to 100 workloads of its namespace, which has 5 in one input and 50 in the other.
GROWTH_WITH_HINTS = 30.0
DENSE, REAL = 1.6, 1.4
NAMESPACES = 20


def shop(number: int, right: int) -> list[dict[str, Any]]:
    """Return the objects of one shop. `right` out of ten shops have matching selectors."""
    name, namespace = f"shop-{number}", f"team-{number % NAMESPACES}"
    labels = {"app.kubernetes.io/name": "shop", "app.kubernetes.io/instance": name}
    selected = {**labels, "app.kubernetes.io/instance": f"{name}-old"} if number % 10 >= right else labels
    meta = {"name": name, "namespace": namespace}
    pod = {
        "serviceAccountName": name,
        "containers": [
            {
                "name": "shop",
                "image": "shop",
                "ports": [{"name": "http", "containerPort": 8080}],
                "resources": {"requests": {"cpu": "100m", "memory": "64Mi"}, "limits": {"memory": "128Mi"}},
                "envFrom": [{"configMapRef": {"name": name}}],
            }
        ],
        "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": name}}],
        "tolerations": [{"key": "dedicated", "value": "shop", "effect": "NoSchedule"}],
        "affinity": {
            "podAntiAffinity": {
                "requiredDuringSchedulingIgnoredDuringExecution": [
                    {"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": selected}}
                ]
            },
            "nodeAffinity": {
                "preferredDuringSchedulingIgnoredDuringExecution": [
                    {
                        "weight": 1,
                        "preference": {"matchExpressions": [{"key": "disk", "operator": "In", "values": ["ssd"]}]},
                    }
                ]
            },
        },
        "topologySpreadConstraints": [
            {
                "maxSkew": 1,
                "topologyKey": "topology.kubernetes.io/zone",
                "whenUnsatisfiable": "ScheduleAnyway",
                "labelSelector": {"matchLabels": selected},
            }
        ],
    }
    target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": name}
    return [
        _object("v1", "ServiceAccount", meta),
        _object("v1", "ConfigMap", meta, data={"a": "b"}),
        _object("v1", "PersistentVolumeClaim", meta, spec={"accessModes": ["ReadWriteMany"]}),
        _object("v1", "Service", meta, spec={"selector": selected, "ports": [{"port": 80, "targetPort": "http"}]}),
        _object(
            "policy/v1", "PodDisruptionBudget", meta, spec={"maxUnavailable": 1, "selector": {"matchLabels": selected}}
        ),
        _object("autoscaling/v2", "HorizontalPodAutoscaler", meta, spec={"scaleTargetRef": target, "maxReplicas": 20}),
        _object(
            "apps/v1",
            "Deployment",
            meta,
            spec={
                "replicas": PODS_OF_A_SHOP,
                "selector": {"matchLabels": labels},
                "template": {"metadata": {"labels": labels}, "spec": pod},
            },
        ),
    ]


def _object(version: str, kind: str, meta: dict[str, Any], **content: Any) -> dict[str, Any]:
    return {"apiVersion": version, "kind": kind, "metadata": dict(meta), **content}


def team_objects() -> list[dict[str, Any]]:
    """A namespace, limits and a quota for each team."""
    found = []
    for number in range(NAMESPACES):
        meta = {"name": f"team-{number}", "namespace": f"team-{number}"}
        found += [
            _object("v1", "Namespace", {"name": f"team-{number}"}),
            _object("v1", "LimitRange", meta, spec={"limits": [{"type": "Container", "max": {"memory": "1Gi"}}]}),
            _object("v1", "ResourceQuota", meta, spec={"hard": {"requests.cpu": "10k", "limits.memory": "10Ti"}}),
        ]
    return found


def cluster(pods: int) -> Snapshot:
    """One node for ten pods, in three zones."""
    nodes = [
        {
            "kind": "Node",
            "apiVersion": "v1",
            "metadata": {
                "name": f"node-{number}",
                "labels": {"kubernetes.io/hostname": f"node-{number}", "topology.kubernetes.io/zone": f"z{number % 3}"},
            },
            "status": {"allocatable": {"cpu": "8", "memory": "32Gi", "pods": "110"}},
        }
        for number in range(pods // 10)
    ]
    return Snapshot([*nodes, {"kind": "PodList", "apiVersion": "v1", "items": []}])


def documents(pods: int, right: int = 9) -> list[Document]:
    objects = [*team_objects(), *(each for number in range(pods // PODS_OF_A_SHOP) for each in shop(number, right))]
    return [Document(value, "input.yml", number, None) for number, value in enumerate(objects, start=1)]


def main() -> int:
    few, many = documents(FEW), documents(MANY)
    text = yaml.dump_all([each.value for each in few], Dumper=yaml.CSafeDumper)
    small, large = cluster(FEW), cluster(MANY)
    schemas = SchemaCache()
    found = (
        len(run_rules(CheckContext(few, small, schemas=schemas)).findings),
        len(run_rules(CheckContext(many, large, schemas=schemas)).findings),
    )
    parsed, linted, grown = [], [], []
    for _round in range(ROUNDS):
        parsed.append(cpu_seconds(lambda: list(yaml.load_all(text, yaml.CSafeLoader))))
        linted.append(cpu_seconds(lambda: run_rules(CheckContext(few, small, schemas=schemas)).findings))
        grown.append(cpu_seconds(lambda: run_rules(CheckContext(many, large, schemas=schemas)).findings))
    growth = ratio(grown, linted)
    print(f"{FEW} pods in {len(few)} objects: {found[0]} findings in {statistics.median(linted):.3f} s of CPU")
    print(f"{MANY} pods in {len(many)} objects: {found[1]} findings in {statistics.median(grown):.3f} s of CPU")
    good = [
        within("relative to parsing", ratio(linted, parsed), DENSE),
        within("ten times as large", growth, GROWTH),
    ]
    wrong = documents(FEW, 0), documents(MANY, 0)
    fewer = [cpu_seconds(lambda: run_rules(CheckContext(wrong[0], small)).findings) for dummy in range(ROUNDS)]
    more = [cpu_seconds(lambda: run_rules(CheckContext(wrong[1], large)).findings) for dummy in range(ROUNDS)]
    good.append(within("ten times as large, all of it wrong", ratio(more, fewer), GROWTH_WITH_HINTS))
    if CORPUS.is_dir():
        good.append(within("relative to parsing real manifests", of_real_manifests(), REAL))
    else:
        print(f"real manifests: skipped, {CORPUS} is not a directory (QUORUM_KUBE_CORPUS names another)")
    return 0 if all(good) else 1


def of_real_manifests() -> float:
    """Return the time to lint all real manifests as one input, relative to parsing them."""
    real = load([str(CORPUS)]).documents
    first = CheckContext(real)
    run_rules(first)
    caches = {"schemas": first.schemas, "catalog": first.catalog}  # In the gate, validation has filled them.
    parsed, linted = [], []
    for _round in range(ROUNDS):
        parsed.append(cpu_seconds(lambda: parse(CORPUS)))
        linted.append(cpu_seconds(lambda: run_rules(CheckContext(real, **caches)).findings))
    return ratio(linted, parsed)


def within(name: str, measured: float, bound: float) -> bool:
    """Print a ratio with its bound, and return whether it is within the bound."""
    good = measured <= bound
    print(f"    {name:<38} {measured:6.2f} x  of {bound:5.2f} x  {'ok' if good else 'TOO LONG'}")
    return good


if __name__ == "__main__":
    sys.exit(main())
