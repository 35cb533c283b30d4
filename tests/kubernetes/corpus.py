# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Real manifests of other projects, from an optional directory."""

from __future__ import annotations

import copy
import os
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._input.manifests import load
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.documents import Document
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.workloads import pod_templates

DEFAULT = Path(__file__).resolve().parents[2].parent / "shared" / "corpus"
CORPUS = Path(os.environ.get("QUORUM_KUBE_CORPUS") or DEFAULT)


def directory() -> Path:
    """Return the corpus directory, or skip the test if it is missing."""
    if not CORPUS.is_dir():
        pytest.skip(f"the corpus {CORPUS} is not a directory (set QUORUM_KUBE_CORPUS)")
    return CORPUS


def documents(kinds: frozenset[str]) -> list[Document]:
    """Return all readable objects of these kinds."""
    return load([str(directory())], None, lambda value: value.get("kind") in kinds).documents


def in_default_namespace(value: Any) -> dict[str, Any]:
    """Return a copy in the namespace `default`, because the test control plane lacks the others."""
    result: dict[str, Any] = copy.deepcopy(dict(value))
    meta = result.setdefault("metadata", {})
    if result.get("kind") != "Node" and isinstance(meta, dict):
        meta["namespace"] = "default"
    return result


def pods(value: Any) -> Iterator[dict[str, Any]]:
    """Yield a Pod for each template, without references to a PriorityClass or RuntimeClass."""
    for ref in pod_templates(value):
        spec = {**ref.spec}
        for name in ("priorityClassName", "priority", "runtimeClassName", "overhead"):
            spec.pop(name, None)
        meta = {"name": "generated", "namespace": "default"}
        meta.update({name: ref.metadata[name] for name in ("labels", "annotations") if ref.metadata.get(name)})
        yield {"apiVersion": "v1", "kind": "Pod", "metadata": meta, "spec": spec}
