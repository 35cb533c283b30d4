# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run the gate: read the input, check it, apply it if there are no errors, and write the reports."""

from __future__ import annotations

import os
import re
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import date, datetime, timezone
from enum import Enum, auto
from fnmatch import fnmatchcase
from functools import partial
from typing import TYPE_CHECKING, NamedTuple, TypeVar

from ...module_utils._base.errors import InputError, Problem
from ...module_utils._input.manifests import source_name
from ...module_utils._input.text import decode
from ...module_utils._kube.api.findings import ERROR, Finding, Subject
from ...module_utils._kube.lint.support.messages import ASK_THE_SERVER
from ...module_utils._kube.results.apply import ObjectResult
from ...module_utils._kube.results.gate import ABSENT, GATED, PRESENT, GateResult, ReleaseResult
from ...module_utils._kube.results.schedule import MAX_DRAWN
from .checks.checks import Server, run_checks
from .policy.model import UNKNOWN_VALUE
from .releases.budget import own_limits
from .reports.excerpts import find_excerpts
from .reports.limits import limits
from .reports.text import brief_candidates
from .reports.wording import finding_counts, gap_text, incompleteness, policy_test_counts, room_limit
from .request.helm_output import delete_hook_findings, document_key
from .request.options import GateOptions
from .request.report_files import create_directories, write_reports
from .request.request import Request, read_request

if TYPE_CHECKING:
    from .apply.apply import Send

_HasFix = TypeVar("_HasFix", Finding, ReleaseResult)


class Detail(Enum):
    """What the caller shows of the findings' places. To find them, the gate has to parse the manifests again."""

    BRIEF = auto()  # The lines of the findings in the brief report.
    LINES = auto()  # The lines of all findings.
    TEXT = auto()  # Also the text around them.
    PAGE = auto()  # Also the result of each pod on each node, for the HTML report.


class GateRun(NamedTuple):
    """The outcome of the task. In check mode, `changes` are the objects that would change."""

    result: GateResult
    changes: list[ObjectResult]
    report_failures: list[str]
    message: str
    warnings: list[str]  # An unknown version, what could not be read from the cluster, patterns without effect.

    @property
    def passed(self) -> bool:
        """Whether everything was checked, without an error. An apply tolerates forbidden kinds and skipped checks."""
        result = self.result
        is_incomplete = result.is_incomplete if result.state == GATED else result.unchecked or result.unanswered
        return not (result.has_errors or is_incomplete or self.report_failures)


@own_limits()
def run_gate(
    options: GateOptions,
    send: Send | None = None,
    check_mode: bool = False,
    problems: Iterable[Problem] = (),
    detail: Detail = Detail.LINES,
    flags: Mapping[str, str] | None = None,
) -> GateRun:
    """Run all steps. Invalid options raise one `InputError`, together with the known `problems`.

    Only `send` can change a cluster. A report file always gets `Detail.TEXT`. `flags` replace the
    names of the options in the fixes.
    """
    request = read_request(options, problems)
    create_directories(request.reports)
    if detail is Detail.PAGE or any(report.format == "html" for report in request.reports):
        request = request.with_schedule(max_explained=MAX_DRAWN)
    server = _server(options) if send and options.state != GATED else ""
    dry_runs = None
    if send and (options.state != GATED or options.dry_run == "server"):
        send, dry_runs = _with_dry_runs(send, options)
    result = run_checks(request, date.today(), dry_runs)
    result = result._replace(server=server, origin=_origin(request) if result.capacity else "")
    if dry_runs:
        result = result._replace(findings=list(map(_after_dry_run, result.findings)))
    else:
        result = result._replace(dry_run_option=_dry_run_option(options, is_command=bool(flags)))
    if options.state == PRESENT:
        result = result.with_findings(delete_hook_findings(result.documents, result.namespace))
    sent: list[ObjectResult] | None = None
    if send and options.state != GATED and not (result.has_errors or result.unanswered):
        result, sent = _apply(request, result, send, check_mode)

    result = _with_flags(result, flags) if flags else result
    result = _with_excerpts(result, options, Detail.TEXT if request.reports else detail)
    if options.mask:
        from .reports.redaction import without_secrets

        result = without_secrets(result, options.mask)
    failures = write_reports(request.reports, result)
    parts = [policy_test_counts(result), finding_counts(result.summary()), *limits(result), room_limit(result)]
    parts += [incompleteness(result), _describe_changes(result, sent), *failures]
    changes = [each for each in sent or () if each.changed]
    warnings = [*request.warnings, *_patterns_without_effect(request)]
    if sent is not None:
        warnings += map(gap_text, result.skipped_gaps)
    return GateRun(result, changes, failures, "; ".join(filter(None, parts)), warnings)


def _after_dry_run(finding: Finding) -> Finding:
    """Another dry run cannot answer what this one has left open."""
    if finding.fix != ASK_THE_SERVER:
        return finding
    for_pods = finding.skipped and finding.skipped.for_pods
    return finding._replace(fix="after the apply, check that the pods are created" if for_pods else "")


def _dry_run_option(options: GateOptions, is_command: bool) -> str:
    if options.cluster.live:
        return "--dry-run=server" if is_command else "dry_run: server"
    return "--live --dry-run=server" if is_command else "live: true and dry_run: server"


def _patterns_without_effect(request: Request) -> Iterator[str]:
    configuration = request.configuration
    for pattern in request.selection.unused_patterns:
        yield f"the pattern {pattern} excludes nothing"
    for key, patterns, names in (
        ("unchecked", configuration.unchecked, [name for build in request.builds for name in build.release.names]),
        ("secret_values", configuration.secret_values, [build.release.subject.title for build in request.builds]),
    ):
        for pattern in patterns:
            if not any(fnmatchcase(name, pattern) for name in names):
                yield f"{configuration.file}: the pattern {pattern} of {key} matches no release"
    for pattern in configuration.own_sources:
        if not request.repository or pattern in request.repository.unused_sources:
            yield f"{configuration.file}: the pattern {pattern} of own_sources matches no Git source"


def _with_flags(result: GateResult, flags: Mapping[str, str]) -> GateResult:
    """A fix that needs an option of the gate says `the option NAME`."""

    def reworded(entry: _HasFix) -> _HasFix:
        if "the option " not in entry.fix:
            return entry
        return entry._replace(fix=re.sub(r"the option (\w+)", lambda match: flags.get(match[1], match[0]), entry.fix))

    return result._replace(findings=list(map(reworded, result.findings)), releases=list(map(reworded, result.releases)))


def _with_excerpts(result: GateResult, options: GateOptions, detail: Detail) -> GateResult:
    definition = options.manifests.definition
    text = decode(definition) if isinstance(definition, bytes) else definition
    inline = {source_name(definition): text} if isinstance(text, str) else {}
    rendered = {file: content if isinstance(content, str) else "" for file, content in options.manifests.templates}
    findings = brief_candidates(result) if detail is Detail.BRIEF else result.findings
    of_files = [finding for finding in findings if finding.object.file not in rendered]
    excerpts = find_excerpts(of_files, inline, detail in (Detail.TEXT, Detail.PAGE), options.processes)
    # Any rendered line can have the value of a vault, so a template's finding gets only the number of its line.
    of_templates = [finding for finding in findings if finding.object.file in rendered]
    excerpts.update(find_excerpts(of_templates, rendered, with_text=False))
    return result._replace(excerpts=excerpts, rendered_files=frozenset(rendered))


def _server(options: GateOptions) -> str:
    from ...module_utils._kube_api.kube_api import connect

    with connect(options.cluster.access) as client:
        return client.server


def _origin(request: Request) -> str:
    """A saved page must show which cluster it describes, and when."""
    cluster, header = request.options.cluster, request.snapshot.header
    name = str(header.get("context") or ", ".join(os.path.basename(path) for path in cluster.snapshot))
    time = str(header.get("time") or "")
    if request.cluster and request.cluster.live:
        from ...module_utils._kube_api.kube_api import connect

        with connect(cluster.access) as client:
            name, time = (
                f"{client.context.name} ({client.server})",
                datetime.now(timezone.utc).isoformat("T", "seconds"),
            )
    return ", ".join(filter(None, (name, re.sub(r"T(..:..).*(Z|\+00:00)$", r" \1 UTC", time) or "time unknown")))


def _with_dry_runs(send: Send, options: GateOptions) -> tuple[Send, Server]:
    """Return a sender that sends no dry run twice, and the steps that use it."""
    from ...module_utils._kube_api.kube_api import connect
    from .apply.dry_run import with_admitted_pods, with_one_dry_run, with_template_changes
    from .apply.pod_sender import PodSender
    from .apply.silent_webhooks import SilentWebhooks

    with connect(options.cluster.access) as client:
        silent = SilentWebhooks(client)
    send = with_one_dry_run(silent.guard(send))
    pods = partial(with_admitted_pods, send=send, sender=PodSender(client, silent))
    steps = Server(partial(with_template_changes, send=send), pods)
    return send, steps._replace(after=partial(_dry_run, send)) if options.state == GATED else steps


def _dry_run(send: Send, request: Request, result: GateResult) -> GateResult:
    """The API server would reject a value that is still encrypted or a placeholder, so such objects stay out."""
    from .apply.dry_run import with_dry_run

    unknown = {document_key(each.object) for each in result.findings if each.rule == UNKNOWN_VALUE}
    known = [each for each in result.documents if document_key(each) not in unknown]
    return with_dry_run(request, result._replace(documents=known), send)._replace(documents=result.documents)


def _apply(
    request: Request, result: GateResult, send: Send, check_mode: bool
) -> tuple[GateResult, list[ObjectResult] | None]:
    from ...module_utils._kube_api.kube_api import connect
    from .apply.apply import Applier, with_server_results
    from .apply.claims import unnamed_claim_findings
    from .apply.rollout import awaited, rollout_finding, wait_for_rollouts
    from .apply.takeover import take_over

    options = request.options
    if options.state == ABSENT:
        with connect(options.cluster.access) as client:
            result = result.with_findings(unnamed_claim_findings(client, result))
    applier = Applier(result.documents, request.options, send)
    planned = applier.dry_run()
    after_dry_run = with_server_results(result, planned, dry_run=True)
    if after_dry_run.has_errors:
        return after_dry_run, None
    if check_mode:
        return after_dry_run, planned

    applied = applier.apply(planned=planned)
    result = with_server_results(result._replace(applied=applied), applied, dry_run=False)
    if options.state == PRESENT and options.apply_method:
        with connect(options.cluster.access) as client:
            result = result.with_findings(take_over(client, result, options.apply_method.manager))
    notes: list[Finding] = []
    try:
        failures = wait_for_rollouts(request, awaited(result, applied), note=notes.append)
    except InputError as error:
        message = f"the objects were sent, but their rollout status cannot be read: {error}"
        return result.with_findings([Finding("rollout-unknown", ERROR, Subject("", "", "", ""), message)]), applied
    findings = (rollout_finding(failure, request.options.wait_timeout) for failure in failures)
    return result._replace(rollout_failures=failures).with_findings([*findings, *notes]), applied


def _describe_changes(result: GateResult, sent: Sequence[ObjectResult] | None) -> str:
    if sent is None:
        return {GATED: "", ABSENT: "nothing was deleted"}.get(result.state, "nothing was applied")
    objects = f"{sum(each.changed for each in sent)} of {len(result.documents)} objects"
    if result.applied is None:
        return f"{objects} would change"
    if errors := Counter("unknown" if each.error.may_have_acted else "rejected" for each in sent if each.error):
        failed = ", ".join(f"{count} {outcome}" for outcome, count in sorted(errors.items()))
        return f"stopped after {objects} changed: {failed}, {len(result.documents) - len(sent)} skipped"
    return f"{objects} changed"
