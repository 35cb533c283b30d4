# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare everything that the gate and kube-apiserver say about one request."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable
from typing import Any

from ansible_collections.quorum.kube.plugins.module_utils._kube.api.documents import Document
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import FeatureGates
from ansible_collections.quorum.kube.plugins.module_utils._kube.lint.engine import RULES
from ansible_collections.quorum.kube.plugins.module_utils._kube.lint.framework.context import CheckContext
from ansible_collections.quorum.kube.plugins.module_utils._kube.lint.framework.rule import Diagnostic
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.cluster.snapshot import Snapshot
from ansible_collections.quorum.kube.plugins.module_utils._kube.validation.field import FieldError
from ansible_collections.quorum.kube.tests.kubernetes import totals
from ansible_collections.quorum.kube.tests.kubernetes.client import Client, Response

Manifest = dict[str, Any]


def resource_path(client: Client, manifest: Manifest) -> str:
    """Return the path at which an object is created, or an empty string if the server does not serve its kind."""
    root = f"/apis/{manifest['apiVersion']}" if "/" in manifest["apiVersion"] else "/api/v1"
    for each in client.request("GET", root).body.get("resources", ()):
        if each["kind"] == manifest["kind"] and "/" not in each["name"]:
            namespace = f"/namespaces/{manifest['metadata'].get('namespace', 'default')}" if each["namespaced"] else ""
            return f"{root}{namespace}/{each['name']}"
    return ""


def server_warnings(response: Response) -> set[str]:
    return {json.loads(header.removeprefix("299 - ").encode("latin-1")) for header in response.warnings}


def diagnostics(rules: Iterable[str], manifest: Manifest, gates: FeatureGates, *cluster: Manifest) -> list[Diagnostic]:
    """Run some lint rules on one well-formed object."""
    documents = [Document(manifest, "", 1, None)]
    context = CheckContext(documents, Snapshot(cluster), gates, decoded=documents)
    return [each for rule in RULES if rule.id in rules for each in rule.check(context)]


def warning_differences(response: Response, predicted: Iterable[tuple[str, str]]) -> list[str]:
    """Return the warnings that only one side has. The server prints some without their field."""
    actual = server_warnings(response)
    lines = {message if message in actual else f"{field}: {message}" for field, message in predicted}
    return [f"{'server' if line in actual else 'gate'} warns: {line}" for line in sorted(actual ^ lines)]


def error_differences(response: Response, predicted: Iterable[FieldError], gates: FeatureGates) -> list[str]:
    """Return the errors that only one side has. Ignore diffs, Go syntax, and the structs that the gate omits."""
    actual = {f"{cause.get('field')}: {cause['message']}".partition("\n")[0] for cause in response.causes}
    differences, matched = [], set()
    for error in predicted:
        head, tail = f"{error.field}: {error.type}", f": {error.message}" if error.message else ""
        is_exact = gates.has("values in errors are JSON") and error.text != head + tail
        pattern = re.escape(error.text) if is_exact else f"{re.escape(head)}(: .*)?{re.escape(tail)}"
        matches = {line for line in actual if re.fullmatch(pattern, line)}
        matched |= matches
        differences += [] if matches else [f"gate: {error.text}"]
    return differences + [f"server: {line}" for line in sorted(actual - matched)]


def assert_no_difference(category: str, results: dict[Any, list[str]]) -> None:
    """Count the comparisons, and show the first differences with their seed or case."""
    different = [f"{case}: {line[:400]}" for case, lines in results.items() for line in lines]
    totals.count(category, len(results), sum(map(bool, results.values())))
    assert results
    assert not different, "\n".join(different[:30])
