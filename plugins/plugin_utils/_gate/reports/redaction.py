# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keep the values of variables out of the findings. Any of them can be a password.

A slip in a template makes such a value invalid, or turns it into a key. So an error in a template quotes only what the
template's file has, too. That needs no knowledge of which variables come from a vault.
"""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path
from typing import Any

from ....module_utils._input.text import decode
from ....module_utils._kube.api.findings import Finding
from ....module_utils._kube.results.apply import ObjectResult
from ....module_utils._kube.results.gate import GateResult
from ....module_utils._kube.results.validity import ValidityResult
from .excerpts import REDACTED

MAX_PUBLIC_LENGTH = 3  # such as -1, or TCP
_STRING = r'"(?:[^"\\]|\\.)*"'
# The value in an error of the API server ends before the next ": ". An error about a Secret has no value.
_QUOTED = re.compile(rf"((?:(?:Duplicate|Invalid|Unsupported) value|Not found): )((?:{_STRING}|[^\":]|:(?! ))++)(: )?")
_WORD = re.compile(r"\w+")


class _Redactor:
    """Rewrites the texts about the objects of one file. `source` is the text of a template before rendering."""

    def __init__(self, mask: Callable[[str], str], source: str | None = None, values: Sequence[Any] = ()) -> None:
        self._mask = mask
        self._words = None if source is None else set(_WORD.findall(source))
        keys = {key for key in _keys_without_value(values) if not self._is_public(key)}
        spellings = keys | {json.dumps(key, ensure_ascii=False)[1:-1] for key in keys}
        self._odd_keys = sorted(spellings, key=len, reverse=True)

    def text(self, text: str) -> str:
        redacted = _QUOTED.sub(self._without_value, text)
        for key in self._odd_keys:
            redacted = redacted.replace(key, REDACTED)
        return self._mask(redacted)

    def value(self, value: Any) -> Any:
        text = value if isinstance(value, str) else json.dumps(value, ensure_ascii=False, default=str)
        return value if value is None or (self._is_public(text) and self._mask(text) == text) else REDACTED

    def _without_value(self, match: re.Match[str]) -> str:
        start, value, end = match.groups("")
        is_value = end or not value[0].isalpha()
        return f"{start}{REDACTED}{end}" if is_value and not self._is_public(value) else match[0]

    def _is_public(self, text: str) -> bool:
        if self._words is None or len(text.strip('"')) <= MAX_PUBLIC_LENGTH:
            return True
        words = _WORD.findall(text)
        return bool(words) and self._words.issuperset(words)


def without_secrets(result: GateResult, mask: Callable[[str], str]) -> GateResult:
    """Return the result without the variables in the errors of templates, and without what `mask` replaces."""
    redactors = {}
    for file in result.rendered_files:  # The file of an encrypted template shows none of its words.
        values = [document.value for document in result.documents if document.file == file]
        redactors[file] = _Redactor(mask, decode(Path(file).read_bytes()), values)
    of_others = _Redactor(mask)

    def finding(found: Finding) -> Finding:
        redact = redactors.get(found.object.file, of_others).text
        return found._replace(message=redact(found.message), fix=redact(found.fix), field=redact(found.field))

    def sent(entry: ObjectResult) -> ObjectResult:
        if not entry.error:
            return entry
        message = redactors.get(entry.subject.file, of_others).text(entry.error.message)
        return entry._replace(error=entry.error._replace(message=message))

    return result._replace(
        findings=list(map(finding, result.findings)),
        known_findings=list(map(finding, result.known_findings)),
        excerpts={
            finding(found): excerpt._replace(text=list(map(mask, excerpt.text)))
            for found, excerpt in result.excerpts.items()
        },
        objects=[_checked(entry, redactors.get(entry.subject.file, of_others)) for entry in result.objects],
        unreadable=[{**entry, "message": mask(entry["message"])} for entry in result.unreadable],
        applied=result.applied and list(map(sent, result.applied)),
    )


def _checked(entry: ValidityResult, redactor: _Redactor) -> ValidityResult:
    def redacted(found: Any, *texts: str) -> Any:
        changes = {name: redactor.text(getattr(found, name)) for name in texts}
        return found._replace(value=redactor.value(found.value), **changes)

    return entry._replace(
        errors=[redacted(error, "field", "message", "text") for error in entry.errors],
        warnings=[(rule, redacted(warning, "field", "message")) for rule, warning in entry.warnings],
    )


def _keys_without_value(value: Any) -> Iterator[str]:
    """Between braces, YAML reads `password:secret`, or the text after a comma, as a key without a value."""
    if isinstance(value, dict):
        yield from (key for key, child in value.items() if child is None)
        yield from _keys_without_value(list(value.values()))
    elif isinstance(value, list):
        for item in value:
            yield from _keys_without_value(item)
