# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""CPU time to load manifests and check their QoS class and validity, relative to a parse with PyYAML's C loader.

The bound applies to loading and checking together. The inputs are 1,000 generated pods, one per file, and the real
manifests in QUORUM_KUBE_CORPUS.
"""

from __future__ import annotations

import contextlib
import gc
import os
import statistics
import sys
import tempfile
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

import yaml
from ansible_collections.quorum.kube.plugins.module_utils._input.manifests import load
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.documents import Documents
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import parse_feature_gates
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.workloads import is_workload
from ansible_collections.quorum.kube.plugins.module_utils._kube.kubelet.cgroups import NodeMemory
from ansible_collections.quorum.kube.plugins.module_utils._kube.results.qos import qos_report
from ansible_collections.quorum.kube.plugins.module_utils._kube.results.validity import ValidityChecker
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.schema.check import SchemaCache
from ansible_collections.quorum.kube.tests.kubernetes.corpus import CORPUS
from ansible_collections.quorum.kube.tests.kubernetes.generators import Generator

PODS = 1000
ROUNDS = int(os.environ.get("QUORUM_BENCH_ROUNDS", "5"))
GATES = parse_feature_gates(None, None)


def files_of(directory: Path) -> list[Path]:
    return sorted(path for path in directory.rglob("*") if path.suffix in (".yml", ".yaml", ".json") and path.is_file())


def parse(directory: Path) -> None:
    for path in files_of(directory):
        with open(path, "rb") as file, contextlib.suppress(yaml.YAMLError, UnicodeDecodeError):
            list(yaml.load_all(file, yaml.CSafeLoader))


def loaded(directory: Path) -> Documents:
    return load([str(directory)], None, is_workload)


def run_checks(documents: Documents) -> int:
    """Compute the results as the modules do, and return the number of objects."""
    schemas = SchemaCache()
    qos_report(documents, GATES, {}, "default", NodeMemory(), schemas).as_dict()
    report = ValidityChecker(GATES, {}, "default", schemas)
    return len([result.as_dict() for result in report.check(documents.documents)])


def cpu_seconds(work: Callable[[], Any]) -> float:
    gc.collect()
    began = time.process_time()
    work()
    return time.process_time() - began


def measure(name: str, directory: Path, bound: float) -> bool:
    """Print the ratios for a directory, and return whether they are within the bound."""
    run_checks(loaded(directory))
    parsed, total, checks_only = [], [], []
    for _round in range(ROUNDS):
        parsed.append(cpu_seconds(lambda: parse(directory)))
        total.append(cpu_seconds(lambda: run_checks(loaded(directory))))
        documents = loaded(directory)
        checks_only.append(cpu_seconds(lambda documents=documents: run_checks(documents)))  # type: ignore[misc]
    count, base = len(loaded(directory).documents), statistics.median(parsed)
    print(f"{name}: {count} objects in {len(files_of(directory))} files, bare parse {base:.3f} s of CPU")
    good = ratio(total, parsed) <= bound
    status = "ok" if good else "TOO LONG"
    print(f"    loading and checking   {ratio(total, parsed):5.2f} x  of {bound:.1f} x  {status}")
    print(f"    checking only          {ratio(checks_only, parsed):5.2f} x")
    return good


def ratio(measured: list[float], base: list[float]) -> float:
    """Return the median ratio of the rounds, so that a load spike affects only one of them."""
    return statistics.median(one / other for one, other in zip(measured, base, strict=True))


def generate(directory: Path) -> None:
    for number in range(PODS):
        pod = Generator(number, error_rate=0.0).pod()
        pod["metadata"]["name"] = f"pod-{number}"
        (directory / f"pod-{number:04}.yml").write_text(yaml.safe_dump(pod, sort_keys=False), encoding="utf-8")


def main() -> int:
    with tempfile.TemporaryDirectory(prefix="quorum-kube-bench-") as directory:
        generate(Path(directory))
        good = measure("generated pods", Path(directory), 3.0)
    if CORPUS.is_dir():
        good = measure("real manifests", CORPUS, 2.0) and good
    else:
        print(f"real manifests: skipped, {CORPUS} is not a directory (QUORUM_KUBE_CORPUS names another)")
    return 0 if good else 1


if __name__ == "__main__":
    sys.exit(main())
