# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The findings for real manifests equal the reviewed list in corpus.txt.

Each directory is one input, as for `kubectl apply --filename`. Workloads that come with nodes are also checked against
them. `QUORUM_KUBE_GOLDEN=write` rewrites the file; review the diff.
"""

from __future__ import annotations

import os
import re
from collections.abc import Iterator
from pathlib import Path

from ansible_collections.quorum.kube.plugins.module_utils._input.manifests import SUFFIXES, load
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.findings import Finding
from ansible_collections.quorum.kube.plugins.module_utils._kube.lint.engine import run_rules
from ansible_collections.quorum.kube.plugins.module_utils._kube.lint.framework.context import CheckContext
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.cluster.snapshot import Snapshot
from ansible_collections.quorum.kube.tests.kubernetes import corpus

GOLDEN = Path(__file__).parent / "corpus.txt"
WITH_NODES = ("open-simulator/example/application", "open-simulator/example/cluster/demo_1")


def inputs(root: Path) -> Iterator[tuple[str, list[str]]]:
    """Yield each directory with its manifest files."""
    for directory, subdirectories, names in os.walk(root):
        subdirectories.sort()
        files = sorted(os.path.join(directory, name) for name in names if name.lower().endswith(SUFFIXES))
        if files:
            yield os.path.relpath(directory, root), files


def line(root: Path, finding: Finding) -> str:
    subject = finding.object
    place = f"{os.path.relpath(subject.file, root)}:{subject.line}"
    name = f"{subject.kind} {subject.namespace}/{subject.name}"
    message = finding.message.replace(f"{root}{os.sep}", "")
    return f"{finding.severity:<7} {finding.rule}  {place}  {name}  {finding.field}: {message}"


def report_lines(root: Path) -> Iterator[str]:
    for directory, files in inputs(root):
        yield from section(root, directory, CheckContext(load(files).documents))
    workloads, cluster = (root / name for name in WITH_NODES)
    snapshot = [document.value for document in load([str(cluster)]).documents]
    for directory, files in inputs(workloads):
        context = CheckContext(load(files).documents, Snapshot(snapshot))
        yield from section(root, f"{WITH_NODES[0]}/{directory} on {WITH_NODES[1]}", context)


def section(root: Path, title: str, context: CheckContext) -> Iterator[str]:
    found = [line(root, finding) for finding in run_rules(context).findings]
    if found:
        yield from (f"# {title}", *found, "")


def test_the_findings_of_real_manifests_equal_the_reviewed_list() -> None:
    text = "\n".join(report_lines(corpus.directory()))
    if os.environ.get("QUORUM_KUBE_GOLDEN") == "write":
        GOLDEN.write_text(text, encoding="utf-8")
    assert GOLDEN.read_text(encoding="utf-8") == text


def test_no_real_release_has_errors_without_its_cluster() -> None:
    """Every error in the golden file depends on the nodes that came with the workloads, or is in an archived volume."""
    sections = [part.split("\n") for part in GOLDEN.read_text(encoding="utf-8").split("# ")]
    errors = [each for title, *lines in sections if " on " not in title for each in lines if each.startswith("error ")]
    known = r"examples/_archived/.*(no plugin for volume|storageos\.secretName: unknown-field)"
    assert [] == [each for each in errors if not re.search(known, each)]
