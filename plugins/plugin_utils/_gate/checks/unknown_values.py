# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Values that change before the manifests are applied: those that SOPS has encrypted, and variables."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from typing import Any

from ....module_utils._input.yaml_text import parse_yaml
from ....module_utils._kube.api.documents import Document
from ....module_utils._kube.api.edits import REMOVE, value_at, with_changes
from ....module_utils._kube.api.findings import ERROR, NOTE, WARNING, Finding, Subject
from ....module_utils._kube.api.objects import items, mapping, text
from ....module_utils._kube.results.gate import GateResult
from ..policy.model import UNKNOWN_VALUE
from ..request.helm_output import document_key

_PLACEHOLDER = re.compile(r"\$\{[_A-Za-z][^{}]*\}|ENC\[AES256_GCM")
_WITHOUT_BRACES = re.compile(
    r"(?<!\$)\$[_A-Z][_A-Z0-9]*\b"
)  # In lowercase, it is rather a variable of nginx or a shell.
_WITH_DEFAULT = re.compile(r"\$\{[_A-Za-z]\w*:?[=-]([^{}]+)\}")
Check = Callable[[list[Document]], GateResult]


def check_with_unknown_values(documents: Sequence[Document], check: Check, is_substituted: bool) -> GateResult:
    """Return the result of `check` with one finding in place of those about an object's unknown values.

    That one is a note if the value is encrypted, or `is_substituted` for certain. Otherwise nothing shows that
    anything replaces the placeholder, so it is a warning. A variable with a default is checked with that.
    """
    documents = list(map(_as_decrypted, documents))
    result = check(documents)
    unknown = _about_placeholders(result.findings, documents, is_substituted)
    if keys := {document_key(finding.object) for finding, found in unknown.items() if _WITH_DEFAULT.match(found)}:
        for index, document in enumerate(documents):
            if document_key(document) in keys and document.value["kind"] != "Secret":
                documents[index] = document._replace(value=_with_defaults(document.value))
        result = check(documents)
        unknown = _about_placeholders(result.findings, documents, is_substituted)
    if not unknown:
        return result
    invalid = {(finding.object, finding.field) for finding in unknown if finding.rule == "invalid"}
    by_object: dict[Subject, dict[str, Finding]] = defaultdict(dict)
    for finding, placeholder in unknown.items():
        by_object[finding.object].setdefault(placeholder, finding)
    findings = [finding for finding in result.findings if finding not in unknown]
    findings += (_finding(by_placeholder, is_substituted) for by_placeholder in by_object.values())
    findings += _hidden_errors(result, invalid, check, is_substituted)

    def known(owner: Any) -> Any:
        return owner._replace(errors=[error for error in owner.errors if (owner.subject, error.field) not in invalid])

    return result._replace(
        findings=findings, objects=list(map(known, result.objects)), workloads=list(map(known, result.workloads))
    )


def _with_defaults(value: Any) -> Any:
    """Replace the variables that have a default. One that is a whole value may become a number or a boolean."""
    if isinstance(value, dict):
        return {key: child if key == "kind" else _with_defaults(child) for key, child in value.items()}
    if isinstance(value, list):
        return list(map(_with_defaults, value))
    if not isinstance(value, str):
        return value
    if match := _WITH_DEFAULT.fullmatch(value):
        for parsed in parse_yaml(f"value: {match[1]}".encode(errors="replace")):
            return mapping(parsed.value).get("value", match[1])
    return _WITH_DEFAULT.sub(r"\1", value)


def _hidden_errors(
    result: GateResult, unknown: set[tuple[Subject, str]], check: Check, is_substituted: bool
) -> Iterator[Finding]:
    """A placeholder in a field that is no string stops the validation of its object, so validate it without that.

    Only errors in written values count, because the others may follow from the missing field.
    """
    for checked in result.objects:
        fields = {field for subject, field in unknown if subject == checked.subject}
        if fields and not checked.decoded and checked.subject.kind != "Secret":
            known = with_changes(checked.document.value, dict.fromkeys(filter(None, fields), REMOVE))
            documents = [checked.document._replace(value=known)]
            errors = [finding for finding in check(documents).findings if finding.rule == "invalid"]
            others = _about_placeholders(errors, documents, is_substituted)
            for error in errors:
                is_written = error.field and value_at(checked.document.value, error.field) is not None
                is_near = any(field.startswith(error.field) for field in fields)
                if is_written and not is_near and error not in others:
                    yield error


def _as_decrypted(document: Document) -> Document:
    """Flux and the plugins for SOPS remove the key `sops` when they decrypt a manifest."""
    if "mac" not in mapping(document.value.get("sops")):
        return document
    return document._replace(value={key: value for key, value in document.value.items() if key != "sops"})


def _about_placeholders(
    findings: Sequence[Finding], documents: Sequence[Document], is_substituted: bool
) -> dict[Finding, str]:
    """Return the errors and warnings that a placeholder causes, each with that placeholder.

    envsubst also replaces `$NAME`, but Flux does not.
    """
    relevant = [finding for finding in findings if finding.severity != NOTE]
    files = {finding.object.file for finding in relevant}
    values = {document_key(document): document.value for document in documents if document.file in files}
    found = {}
    for finding in relevant:
        value = values.get(document_key(finding.object), {})
        field = value_at(value, finding.field)
        # The API server does not quote every value, and never that of a Secret.
        texts = [finding.message]
        if finding.rule == "invalid":
            texts += map(text, [field, *items(field)])
        if finding.object.kind == "Secret" and finding.field.partition("[")[0] in ("", "data", "stringData") and field:
            secrets = [*mapping(value.get("data")).values(), *mapping(value.get("stringData")).values()]
            texts += map(text, [field] if isinstance(field, str) else secrets)
        elif finding.rule == "immutable-field" and finding.object.kind in ("ConfigMap", "Secret"):
            texts += (text(each) for name in ("data", "stringData") for each in mapping(value.get(name)).values())
        if match := next(filter(None, map(_PLACEHOLDER.search, texts)), None):
            # The text around a variable in a Secret may be secret, and so may its default.
            found[finding] = re.sub(r"(:?[=-]).*", r"\1…}", match[0]) if finding.object.kind == "Secret" else match[0]
        elif is_substituted:
            continue
        elif finding.object.kind == "Secret":  # A password may look like a variable.
            if any(map(_WITHOUT_BRACES.fullmatch, texts)):
                found[finding] = "$…"
        elif names := _WITHOUT_BRACES.findall(" ".join(texts)):
            written = str({**value, "status": None})  # A container runtime's message may have $PATH.
            if name := next((name for name in names if name in written), ""):
                found[finding] = name
    return found


def _finding(by_placeholder: dict[str, Finding], is_substituted: bool) -> Finding:
    first = next(iter(by_placeholder.values()))
    names = [name if name.startswith("$") else "what SOPS has encrypted" for name in by_placeholder]
    bare = [name for name in names if re.fullmatch(r"\$(\{\w+\}|\w+|…)", name)]
    if bare and not is_substituted:
        fails = any(finding.severity == ERROR for finding in by_placeholder.values())
        outcome = "it fails" if fails else "it has a fault"
        message = f"{outcome} unless something replaces {', '.join(bare)} before it is applied: {first.message}"
        return Finding(
            UNKNOWN_VALUE, WARNING, first.object, message, "check the manifest after the substitution", first.field
        )
    return Finding(UNKNOWN_VALUE, NOTE, first.object, f"not checked: {', '.join(names)}", field=first.field)
