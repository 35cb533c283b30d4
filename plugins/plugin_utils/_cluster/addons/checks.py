# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run the gate on the objects of an add-on."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from datetime import date
from typing import Any

from ....module_utils._drain.modeling import predict
from ....module_utils._kube.api.apply_methods import ADDON
from ....module_utils._kube.api.documents import Document
from ....module_utils._kube.api.findings import WARNING, Finding
from ....module_utils._kube.scheduling.simulation.rollouts import RolloutResult
from ..._gate.checks.checks import run_checks
from ..._gate.request.findings import LACK_OF_ROOM, MISSING_NODES
from ..._gate.request.options import GATE_ARGUMENT_SPEC, GateOptions
from ..._gate.request.request import Request, read_request
from ..inventory.variables.addons import Addon

MAX_ERRORS = 10


class AddonError(Exception):
    """An add-on was rejected, or has not become ready."""

    def __init__(self, summary: str, findings: Iterable[Finding] = ()) -> None:
        lines = [describe_finding(each) for each in findings]
        more = [f"and {len(lines) - MAX_ERRORS} more"] if len(lines) > MAX_ERRORS else []
        super().__init__("\n  ".join([summary + (":" if lines else ""), *lines[:MAX_ERRORS], *more]))


def gate_options(**params: Any) -> GateOptions:
    """Return the defaults of the action `manifest` with these options. What they apply is an add-on."""
    options = GateOptions.from_params({name: spec.get("default") for name, spec in GATE_ARGUMENT_SPEC.items()} | params)
    if options.apply_method:
        return options._replace(apply_method=ADDON._replace(manager=options.apply_method.manager))
    return options


def gate_request(documents: Sequence[Document], params: Mapping[str, Any], client: Any = None) -> Request:
    """Return the input of the gate, in which the documents keep their files."""
    options = gate_options(**params, definition=[each.value for each in documents])
    options = options.with_access(options.cluster.access._replace(client=client))
    return read_request(options).with_documents(list(documents))


def gate_findings(addon: Addon, request: Request) -> list[Finding]:
    """Return all findings. Without their network, nodes are not ready and lack their labels, so no pod would fit."""
    snapshot = request.snapshot

    def check(objects: Sequence[Mapping[str, Any]]) -> Sequence[Finding]:
        kept = set(map(id, objects))
        cluster = request.cluster and request.cluster._replace(
            snapshot=snapshot.filtered(lambda item: id(item) in kept)
        )
        result = run_checks(request._replace(cluster=cluster), date.today())
        return [_unless_held_up(finding, result.rollouts) for finding in result.findings]

    live = [*snapshot, *(pod for pods in snapshot.replaced.values() for pod in pods)]
    found, omissions = predict(live, request.manifests.gates, check)
    findings = [*found, *(omission.finding for omission in omissions)]
    tolerated = {*LACK_OF_ROOM, *MISSING_NODES} if addon.network else ()
    intercepted = {
        subject for each in findings if each.skipped and each.skipped.for_pods for subject in each.skipped.objects
    }

    def is_warning(finding: Finding) -> bool:
        if finding.rule == "not-asked":  # A run shows no notes. This one matters if a webhook or policy sees the pods.
            return finding.object in intercepted
        return finding.rule in tolerated if finding.is_blocking else finding.is_skipped_check

    return [each._replace(severity=WARNING) if is_warning(each) else each for each in findings]


def _unless_held_up(finding: Finding, rollouts: Iterable[RolloutResult]) -> Finding:
    """A run reports an add-on that waits for a dead node as held up. But a Deployment would stop its other pods."""
    key = finding.object.kind, finding.object.namespace, finding.object.name
    waits = any(rollout.dead_nodes and rollout.template.key == key for rollout in rollouts)
    if waits and finding.rule == "rollout-stuck" and finding.is_blocking and key[0] != "Deployment":
        return finding._replace(severity=WARNING)
    return finding


def describe_finding(finding: Finding) -> str:
    """Return a finding as one line."""
    subject = finding.object
    place = f" ({subject.file}:{subject.line})" if subject.line else ""
    fix = f"; fix: {finding.fix}" if finding.fix else ""
    return f"{subject.title}{place}: {finding.message} [{finding.rule}]{fix}"
