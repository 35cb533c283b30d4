# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lower the errors that rest on something which the gate has guessed, or does not know."""

from __future__ import annotations

import json
import os
import re
from collections.abc import Callable, Container, Iterable, Mapping, Sequence
from pathlib import PurePath

from ....module_utils._kube.api.documents import Document
from ....module_utils._kube.api.edits import field_keys, value_at
from ....module_utils._kube.api.findings import ERROR, NOTE, WARNING, Finding, Subject
from ....module_utils._kube.api.objects import mapping, text
from ....module_utils._kube.api.versions import OLDEST_MINOR
from ....module_utils._kube.results.gate import GateResult
from ....module_utils._kube.validation.objects.removed_apis import REMOVED_APIS
from ..policy.model import NEEDS_VALUES, NOT_BUILT, NOT_CHECKED, POLICY_PREFIX
from ..releases.builds import NAME_THE_VALUES
from ..releases.discovery.candidates import directory_of_tests
from ..releases.model import (
    CONFIGURATION_FILE,
    NAME_STAND_INS,
    NAME_THE_VERSION,
    RELEASE_NAME,
    UNUSED,
    Build,
    Chart,
    Files,
    Release,
)
from ..releases.repository import Repository, absolute
from ..releases.values import leaves
from ..reports.groups import short_field, statement
from ..request.helm_output import document_key, is_removed_api
from ..request.request import Request

Check = Callable[[Request], GateResult]
# What a template leaves of an empty value, such as `example.com/web:`, `-config` or `web-.example.com`.
_GAP = re.compile(r"^[-.:/@]|[-.:/@]$|\.\.|-\.|\.-|<no value>|<nil>|%!\w\(")
_EMPTY = re.compile(
    r'Required value|Invalid value: (""|null|0\b|"0")|Unsupported value: (""|null)|(must|should) (have|specify)'
)
_QUOTED = re.compile(r'Invalid value: "(.*?)": ')
# No name, host or image has such a character, but `yourImage`, `<host>` and `CHANGE_ME` do.
_UNUSUAL = re.compile(r"[^a-z0-9./:@-]")
_READS_INPUT = re.compile(rb"\.Values|include|lookup |template ")
_OF_ABSENT_OBJECT = ("configuration-missing", "reference-missing")
_OF_ONE_VALUE = ("container-never-starts", "invalid")
# These rules compare an object with the others of its namespace.
_OF_NAMESPACE = re.compile(r".*-missing|limit-range-.*|pod-security|quota-.*")


def without_guesses(result: GateResult, build: Build, request: Request, check: Check) -> list[Finding]:
    """Return the findings of one release. An error that a real installation may not have is none.

    If the values of a chart are a guess and seem to be incomplete, the release counts as not checked. So does one
    whose errors only unknown values can resolve.
    """
    release = build.release
    if not any(finding.severity == ERROR or finding.rule in _OF_ONE_VALUE for finding in result.findings):
        return list(result.findings)
    documents = {document_key(document): document for document in result.documents}
    name = _guessed_name(release)
    of_name = _errors_of_name(result, name, request, check)
    fragments = _fragments(result.findings, documents) if release.guess == UNUSED else set()
    guessed = _guessed_values(result.findings, documents, release, request.repository)
    findings: list[Finding] = []
    excused: list[Finding] = []  # the errors that other values may resolve
    has_doubts = lacks_version = False
    for finding in result.findings:
        document = documents.get(document_key(finding.object))
        is_default = document is not None and _has_invalid_default(finding, document, release, request.repository)
        if finding.severity != ERROR or finding.rule in (NOT_BUILT, NOT_CHECKED):
            is_excused = finding.severity == WARNING and _quotes(finding, guessed)
            findings.append(_lowered(finding, NOTE, f"with {release.guess}") if is_excused else finding)
            if is_default and finding.field.endswith(".image"):  # `<image>` is never more than a warning.
                excused.append(finding)
        elif finding in of_name:
            findings.append(_lowered(finding, NOTE, f"only if the release has a name like {name}"))
            if release.guess:
                excused.append(finding)
        elif doubt := _doubt(finding, build, request):
            findings.append(_lowered(finding, WARNING, doubt))
            has_doubts = True
        elif minor := _removed_in(finding, request):
            findings.append(_lowered(finding, WARNING, f"unless the cluster is older than 1.{minor}"))
            lacks_version = True
        elif finding.object in fragments:
            findings.append(_lowered(finding, NOTE, "nothing deploys this object, and it may be a base or a patch"))
        elif document and (
            _rests_on_values(finding, document, release, request.repository) or _quotes(finding, guessed)
        ):
            findings.append(_lowered(finding, NOTE, f"with {release.guess}"))
            excused.append(finding)
        elif is_default:  # It may be a typing error as well as a placeholder, so it stays on the screen.
            findings.append(_lowered(finding, WARNING, "unless your values replace this default"))
            excused.append(finding)
        else:
            findings.append(_with_exclusion(finding, release, request.repository))
    return [*findings, *_gaps(build, request, excused, lacks_version, has_doubts)]


def without_absences(result: GateResult, names: Container[str]) -> GateResult:
    """Return the result without the findings that miss an object of these names, which the build has left out."""
    values = {document_key(document): document.value for document in result.documents}
    findings = []
    for finding in result.findings:
        name = text(value_at(values.get(document_key(finding.object)), finding.field))
        if not (finding.rule in _OF_ABSENT_OBJECT and name in names):
            findings.append(finding)
    return result._replace(findings=findings)


def _gaps(
    build: Build, request: Request, excused: Sequence[Finding], lacks_version: bool, has_doubts: bool
) -> list[Finding]:
    """Return the finding that makes a release count as not checked, if any."""
    release = build.release
    if excused:
        first = excused[0]
        error = ": ".join(filter(None, [first.object.file, short_field(first), statement(first)]))
        reason = f"{NEEDS_VALUES}: it has errors with {release.guess}, first in {error}"
        return [Finding(NOT_CHECKED, NOTE, release.subject, reason, NAME_THE_VALUES)]
    if lacks_version:
        reason = f"it has errors with Kubernetes {request.manifests.gates.version}, which the gate has assumed"
        return [Finding(NOT_CHECKED, NOTE, release.subject, reason, NAME_THE_VERSION)]
    if has_doubts and not build.failure and isinstance(chart := release.source, Chart) and chart.lacks:
        reason = f"it has errors, unless other values resolve them: {chart.lacks}"
        return [Finding(NOT_CHECKED, NOTE, release.subject, reason, NAME_STAND_INS if chart.secrets else "")]
    return []


def _fragments(findings: Iterable[Finding], documents: Mapping[tuple[str, int, str, str], Document]) -> set[Subject]:
    """Return the objects that are too incomplete for an API server."""
    fragments = set()
    for finding in findings:
        document = documents.get(document_key(finding.object))
        if document and finding.rule == "invalid" and _lacks_something(finding, document):
            fragments.add(finding.object)
    return fragments


def _lowered(finding: Finding, severity: str, condition: str) -> Finding:
    return finding._replace(severity=severity, message=f"{finding.message} ({condition})")


def _doubt(finding: Finding, build: Build, request: Request) -> str:
    """Return why a real installation may not have an error, or "" if it has."""
    release, source = build.release, build.release.source
    if finding.object.api_version in build.assumed_apis and is_removed_api(finding, request.manifests.gates):
        return "unless the chart writes it only because helm template claims that the cluster has this API"
    if unknown := release.doubt or (source.lacks if isinstance(source, Chart) else ""):
        return f"unless {unknown} changes this"
    is_guessed = isinstance(source, Chart) and release.guess and not release.is_declared and request.guesses_namespace
    if is_guessed and finding.object.namespace == release.namespace and _OF_NAMESPACE.fullmatch(finding.rule):
        return f"if it is installed in the namespace {release.namespace}; name another in {CONFIGURATION_FILE}"
    return ""


def _removed_in(finding: Finding, request: Request) -> int:
    """Return the minor version that has removed the API of an error, if the cluster may be older. Otherwise 0."""
    if request.knows_version or not is_removed_api(finding, request.manifests.gates):
        return 0
    minor = REMOVED_APIS[finding.object.api_version, finding.object.kind][0]
    return minor if minor > OLDEST_MINOR else 0


def _rests_on_values(finding: Finding, document: Document, release: Release, repository: Repository | None) -> bool:
    """Return whether the values of a chart are a guess, and an error is about something that others could add."""
    if not (release.guess and isinstance(release.source, Chart) and _lacks_something(finding, document)):
        return False
    template = repository.read(document.file) if repository and "templates" in PurePath(document.file).parts else b""
    return not template or _READS_INPUT.search(template) is not None


def _has_invalid_default(finding: Finding, document: Document, release: Release, repository: Repository | None) -> bool:
    """Return whether an error is about a string that comes unchanged from the defaults of a chart that is a guess."""
    chart = release.source
    if not (repository and release.guess and isinstance(chart, Chart) and finding.rule in _OF_ONE_VALUE):
        return False
    value = value_at(document.value, finding.field)
    # For a label, the field is the whole mapping. A request is quoted because it exceeds its limit.
    if (
        isinstance(value, dict)
        and not finding.field.endswith(".requests")
        and (quoted := _QUOTED.search(finding.message))
    ):
        value = quoted[1]
    if not isinstance(value, str):
        return False
    subchart = absolute(document.file).rpartition("/templates/")[0] or chart.path
    defaults = [repository.read_mapping(os.path.join(path, "values.yaml")) for path in (chart.path, subchart)]
    given = {leaf.value for leaf in leaves([*map(repository.read_mapping, chart.files), *chart.values])}
    template = repository.read_text(document.file)
    for default in {leaf.value for leaf in leaves(defaults)} - given:
        is_cause = default == value or (default in value and _UNUSUAL.search(default))
        if is_cause and default not in template:
            return True
    return False


def _guessed_values(
    findings: Iterable[Finding],
    documents: Mapping[tuple[str, int, str, str], Document],
    release: Release,
    repository: Repository | None,
) -> set[str]:
    """Return the invalid values that an empty default has left, such as `-web`."""
    values = set()
    for finding in findings:
        document, quoted = documents.get(document_key(finding.object)), _QUOTED.search(finding.message)
        has_gap = quoted and _GAP.search(quoted[1]) and re.search(r"\w", quoted[1])
        if document and quoted and has_gap and _rests_on_values(finding, document, release, repository):
            values.add(quoted[1])
    return values


def _quotes(finding: Finding, values: Iterable[str]) -> bool:
    """Return whether a finding has one of the values as a whole, also inside a selector or after a namespace."""
    if finding.rule.startswith(POLICY_PREFIX):
        return False
    return any(re.search(rf"(?<![\w.-]){re.escape(value)}(?![\w.-])", finding.message) for value in values)


def _lacks_something(finding: Finding, document: Document) -> bool:
    value = value_at(document.value, finding.field) if finding.field else document.value
    if (isinstance(value, str) and _GAP.search(value)) or _is_left_empty(document.value, finding.field):
        return True
    if finding.rule == "invalid":
        quoted = _QUOTED.search(finding.message)
        is_fragment = "is probably a kustomize" in finding.message
        return is_fragment or bool(_EMPTY.search(finding.message) or (quoted and _GAP.search(quoted[1])))
    return not value


def _is_left_empty(value: object, field: str) -> bool:
    """Return whether a field is written without a value."""
    for key in field_keys(field):
        if key in mapping(value) and mapping(value)[key] in (None, ""):
            return True
        value = value_at(value, f"[{key}]")
    return False


def _guessed_name(release: Release) -> str:
    """Return the name with which the gate has rendered a chart, if it has not been given one."""
    chart = release.source
    if isinstance(chart, Chart) and not release.is_declared and (release.guess or chart.name == RELEASE_NAME):
        return chart.name
    return ""


def _errors_of_name(result: GateResult, name: str, request: Request, check: Check) -> set[Finding]:
    """Return the errors that disappear if a name of one letter replaces the guessed name of a release."""
    errors = [finding for finding in result.findings if finding.severity == ERROR]
    suspects = [error for error in errors if name and name in error.message + error.object.name]
    if not suspects:
        return set()
    # Alone, the name is never too long, and may be a word of the API, such as `operator`.
    in_longer_name = re.compile(rf"\b{name}(?=-)|(?<=-){name}\b")
    remaining = set(_places(suspects))
    for other in "az":  # Helm sorts its hooks by name.
        renamed = []
        for document in request.manifests.documents.documents:
            value = json.loads(in_longer_name.sub(other, json.dumps(document.value, default=str)))
            renamed.append(document._replace(value=value))
        remaining &= set(_places(check(request.with_documents(renamed)).findings))
    return {error for error, place in zip(suspects, _places(suspects), strict=True) if place not in remaining}


def _places(findings: Iterable[Finding]) -> list[tuple[object, ...]]:
    return [(found.severity, found.rule, found.object.file, found.object.document, found.field) for found in findings]


def _with_exclusion(finding: Finding, release: Release, repository: Repository | None) -> Finding:
    if not repository or release.is_declared or not isinstance(release.source, Files):
        return finding
    directory = directory_of_tests(absolute(finding.object.file), repository)
    if not directory:
        return finding
    offer = f"if nothing deploys these files, use --exclude {directory}"
    return finding._replace(fix=f"{finding.fix.removesuffix('.')}; {offer}" if finding.fix else offer)
