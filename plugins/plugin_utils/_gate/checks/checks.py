# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run all checks in order: validation, QoS and scheduling, lint rules, policy."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterator
from datetime import date
from functools import partial
from typing import NamedTuple

from ....module_utils._base.errors import InputError
from ....module_utils._kube.api.documents import Document
from ....module_utils._kube.api.edits import EditingFix
from ....module_utils._kube.api.findings import ERROR, WARNING, Finding, Subject
from ....module_utils._kube.lint.engine import run_rules
from ....module_utils._kube.lint.framework.context import CheckContext
from ....module_utils._kube.results.gate import ABSENT, GATED, GateResult, PolicyTestCounts
from ....module_utils._kube.results.schedule import ScheduleOptions, affects_scheduling
from ....module_utils._kube.validation.custom.catalog import Catalog
from ....module_utils._kube.validation.objects.any_object import has_spec_validation
from ..policy.evaluation import apply_policy, case_failures
from ..policy.model import NOT_CHECKED, PolicyTest
from ..request.baseline import without_known
from ..request.findings import LACK_OF_ROOM, MISSING_NODES, lacks_room, lost_value_findings, unreadable_finding
from ..request.helm_output import duplicate_key_findings, with_templates
from ..request.request import Request, read_request
from .causes import with_causes
from .fragments import with_fragments
from .needed_kinds import with_forbidden_kinds
from .other_workloads import blocked_workload_findings, unknown_successor_findings
from .pod_answers import with_pod_answers
from .stored_objects import as_stored, as_written
from .unchecked import unchecked_successor_findings, unread_configuration, with_unchecked_pods
from .unknown_values import check_with_unknown_values
from .validation import Validation, is_fully_validated
from .workloads import with_workloads


class Server(NamedTuple):
    """What a dry run adds to each release: to the request before its checks, and to their result."""

    before: Callable[[Request], Request] = lambda request: request
    pods: Callable[[Request], Request] = lambda request: request  # gets the workloads as they will be stored
    after: Callable[[Request, GateResult], GateResult] = lambda _request, result: result


def run_checks(request: Request, today: date, server: Server | None = None) -> GateResult:
    """Return the result of all checks. `today` decides which waivers have expired."""
    if request.options.state == ABSENT:  # Objects to delete only have to be readable.
        result = _describe_input(request, request.manifests.documents.documents, Catalog((), request.manifests.gates))
        return result.with_findings(map(unreadable_finding, result.unreadable))
    server = server or Server()
    request, unread = _with_lookups(request)
    if request.repository:
        from .releases import check_releases

        check = partial(_check_release, today=today, server=server)
        result = check_releases(request, request.repository, check, partial(check, server=Server()))
    else:
        result = _check_release(request, today, server)
    result = result.with_findings(unread)._replace(skipped_files=request.skipped_files, undeployed=request.undeployed)
    request = request.with_pod_answers({each.template.key: each.answer for each in result.workloads if each.answer})
    if request.options.drain:
        from .drains import with_drains

        result = with_drains(result, request, today)
    if request.options.drain or request.options.asks_for_capacity:
        result = result.with_findings([*unknown_successor_findings(request), *unchecked_successor_findings(request)])
    if request.options.asks_for_capacity and not result.unreadable:  # A part of a cluster always has room.
        from .capacity import with_capacity

        result = with_capacity(result, request)
    if request.options.policy_test:
        policy = request.policy
        failures = [finding for case in policy.test_cases for finding in _run_policy_test(request, case, today)]
        counts = PolicyTestCounts(len(policy.test_cases), len(policy.rules), len(failures))
        result = result._replace(policy_test=counts).with_findings(failures)
    if request.baseline is not None:
        result = without_known(result, request.baseline)
    return _with_fatal_warnings(result) if request.options.fail_on_warnings else result


def _with_lookups(request: Request) -> tuple[Request, list[Finding]]:
    """The processes that check the releases cannot share the connection, so ask before they start."""
    if not (request.cluster and request.cluster.live):
        return request, []
    from .lookups import with_lookups

    return with_lookups(request, request.cluster.access)


def _with_fatal_warnings(result: GateResult) -> GateResult:
    """They stay warnings, so that a report remains a baseline. An unchecked release has its own status."""
    findings = [
        each._replace(is_fatal=each.severity == WARNING and each.rule != NOT_CHECKED) for each in result.findings
    ]
    return result._replace(findings=findings)


def _check_release(request: Request, today: date, server: Server) -> GateResult:
    request = server.pods(as_stored(server.before(request)))
    validation = Validation(request)

    def check(changed: Request) -> GateResult:
        return apply_policy(request.policy, _checks_of_input(changed, validation), today)

    result = check(request)
    if request.cluster and any(map(lacks_room, result.findings)):
        from ..fixes.advice import with_advice

        manifests = request.manifests._replace(template_paths=validation.paths)
        result = with_advice(request._replace(manifests=manifests), result, check)
    if any(isinstance(each.fix, EditingFix) for each in result.findings):
        from ..fixes.edits import with_tried_edits

        result = with_tried_edits(request, result, check)
    result = with_forbidden_kinds(server.after(request, as_written(result)), request)
    if request.is_built:
        return result
    return result._replace(findings=with_templates(result.findings, result.documents, request.manifests.gates))


def _checks_of_input(request: Request, validation: Validation) -> GateResult:
    """Add what follows from how the manifests were produced, and leave out what is unknown before they are applied."""
    loaded, namespace = request.manifests.documents, request.manifests.namespace

    def check(documents: list[Document]) -> GateResult:
        return _checks_in_cluster(request.with_documents(documents), validation)

    if request.options.state == GATED:
        result = check_with_unknown_values(loaded.documents, check, request.is_substituted)
    else:
        result = check(loaded.documents)
    findings = [*result.findings, *duplicate_key_findings(loaded.documents, namespace), *request.failures]
    findings += lost_value_findings(loaded.documents, namespace)
    return result._replace(findings=findings)


def _checks_in_cluster(request: Request, validation: Validation) -> GateResult:
    """Each step may check a changed cluster or release again, with the steps before it."""
    check = partial(_checks_with_autoscalers, validation=validation)
    if not request.cluster:
        return check(request)
    from .changed_workloads import with_changed_workloads
    from .waiting import with_waits

    return with_changed_workloads(request, partial(with_waits, check=check))


def _checks_with_autoscalers(request: Request, validation: Validation) -> GateResult:
    result = _builtin_checks(request, validation)
    if not request.cluster or not any(
        each.rule in LACK_OF_ROOM or each.rule in MISSING_NODES for each in result.findings
    ):
        return result
    from ..fixes.autoscalers import with_autoscalers

    return with_autoscalers(request, result, lambda changed: _builtin_checks(changed, validation))


def _builtin_checks(request: Request, validation: Validation) -> GateResult:
    request.budget.spend()
    request = request._replace(manifests=request.manifests._replace(template_paths=validation.paths))
    loaded, gates, paths, namespace = request.manifests
    schemas, catalog = validation.schemas, validation.catalog
    objects, usable = validation.of(loaded.documents)
    result = with_workloads(
        _describe_input(request, usable, catalog)._replace(objects=objects), request, usable, validation
    )

    snapshot = request.cluster.snapshot if request.cluster else None
    decoded = [each.document for each in objects if each.decoded]
    context = CheckContext(
        loaded.documents,
        snapshot,
        gates,
        template_paths=paths,
        namespace=namespace,
        schemas=schemas,
        decoded=decoded,
        rollouts=result.rollouts,
        survival=result.survival,
        forecasts={workload.template.key: workload.forecast for workload in result.workloads},
        pod_network=request.options.pod_network,
        catalog=catalog,
        is_applied=request.options.state != GATED,
        apply_method=request.options.apply_method,
        is_built=request.is_built or request.options.kustomize,
        kept=request.kept,
        lookups=request.lookups,
        pod_answers=request.pod_answers,
    )
    lint = run_rules(context)
    findings = [
        *map(unreadable_finding, result.unreadable),
        *(finding for each in objects for finding in each.error_findings()),
        *(finding for each in objects for finding in each.skipped_findings()),
        *blocked_workload_findings(context),
        *result.findings,
    ]
    result = result._replace(objects=[each.with_warnings(lint) for each in objects], findings=findings)
    result = with_unchecked_pods(with_pod_answers(with_causes(result, lint.findings)), request, paths)
    if result.nodes and not request.options.cluster.live:
        result = result._replace(unread_configuration=list(unread_configuration(context)))
    return result._replace(findings=with_fragments(result.findings, result.workloads, request.is_final))


def _describe_input(request: Request, usable: list[Document], catalog: Catalog) -> GateResult:
    loaded, gates, paths, namespace = request.manifests
    others = (each.value for each in usable if not (is_fully_validated(each.value, paths) or catalog.check(each.value)))
    skipped = (each["kind"] for each in others if not (has_spec_validation(each) or affects_scheduling(each)))
    return GateResult(
        state=request.options.state,
        version=str(gates.version),
        namespace=namespace,
        documents=loaded.documents,
        unreadable=(request.cluster.unreadable if request.cluster else []) + loaded.unreadable,
        skipped_kinds=dict(Counter(sorted(skipped))),
        nodes=sorted(request.snapshot.by_name("Node")),
    )


def _run_policy_test(request: Request, case: PolicyTest, today: date) -> Iterator[Finding]:
    """Check the objects of a test case with the options of the task, and yield an error if the case fails."""
    options = request.options
    cluster = options.cluster._replace(snapshot=[], cluster_objects=case.cluster, live=False)
    case_options = options._replace(
        manifests=options.manifests._replace(src=[], definition=case.objects, templates=()),
        cluster=cluster if case.cluster else cluster._replace(snapshot_complete=False, scheduler_config=None),
        schedule=options.schedule if case.cluster else ScheduleOptions(),
        baseline=None,
        chart=None,
        config=None,
        release_name=None,
        set_values=[],
        values=[],
        drain=[],
        drain_batch=1,
        drain_remove=False,
        dry_run="none",
        policy=None,
        policy_test=False,
        report=[],
    )
    try:
        case_request = read_request(case_options)._replace(policy=request.policy)
        result = _checks_in_cluster(case_request, Validation(case_request))
        message = "; ".join(case_failures(request.policy, case, result, today))
    except InputError as error:
        message = str(error)
    if message:
        subject = Subject("Policy", "", "", case.name, options.policy if isinstance(options.policy, str) else "policy")
        fix = "Fix the rules or the test case."
        yield Finding("policy-test", ERROR, subject, f"test case {case.name}: {message}", fix, "policy_test")
