# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What Kubernetes takes as a name, a label key or a label value, in the API's own words.

Each validator returns the reasons against a text, in upstream's order; an empty list means it is valid
(k8s.io/apimachinery `pkg/api/validate/content`, `pkg/util/validation/validation.go`). Lengths count bytes.
"""

from __future__ import annotations

import re
from functools import lru_cache

from .versions import FeatureGates

_LABEL = "[a-z0-9]([-a-z0-9]*[a-z0-9])?"
_OLD_LABEL = "[a-z]([-a-z0-9]*[a-z0-9])?"
_SUBDOMAIN = _LABEL + "(\\." + _LABEL + ")*"
_KEY_NAME = "([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]"
_VALUE = "(" + _KEY_NAME + ")?"

_MATCHES = {pattern: re.compile(pattern).fullmatch for pattern in (_LABEL, _OLD_LABEL, _SUBDOMAIN, _KEY_NAME, _VALUE)}

_CHARACTERS = (
    "must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character"
)
_LABEL_TEXT = (
    "a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', "
    "and must start and end with an alphanumeric character"
)
_OLD_LABEL_TEXT = (
    "a DNS-1035 label must consist of lower case alphanumeric characters or '-', "
    "start with an alphabetic character, and end with an alphanumeric character"
)
_SUBDOMAIN_TEXT = (
    "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', "
    "and must start and end with an alphanumeric character"
)
_VALUE_TEXT = (
    "a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', "
    "and must start and end with an alphanumeric character"
)

_LABEL_LENGTH = 63
_SUBDOMAIN_LENGTH = 253


def regex_error(text: str, pattern: str, *examples: str) -> str:
    """The API's sentence about a pattern that a text doesn't follow (validation.go RegexError, its commas included)."""
    if not examples:
        return f"{text} (regex used for validation is '{pattern}')"
    shown = " or ".join(f"'{example}', " for example in examples)
    return f"{text} (e.g. {shown}regex used for validation is '{pattern}')"


def max_len_error(limit: int, unit: str = "characters") -> str:
    """The API's sentence about a text that is too long."""
    return f"must be no more than {limit} {unit}"


def byte_length(text: str) -> int:
    """The length of a text as Go's `len` measures it."""
    return len(text) if text.isascii() else len(text.encode("utf-8", "surrogatepass"))


@lru_cache(maxsize=4096)
def dns1123_label_errors(text: str, unit: str = "characters") -> tuple[str, ...]:
    """The reasons why `text` is no RFC 1123 label, such as a container's name."""
    reasons = _too_long(text, _LABEL_LENGTH, unit)
    if not _MATCHES[_LABEL](text):
        if _MATCHES[_SUBDOMAIN](text):
            return (*reasons, "must not contain dots")
        return (*reasons, regex_error(_LABEL_TEXT, _LABEL, "my-name", "123-abc"))
    return reasons


def dns1035_label_errors(text: str) -> tuple[str, ...]:
    """The reasons why `text` is no RFC 1035 label, such as a Service's name up to 1.35."""
    reasons = _too_long(text, _LABEL_LENGTH)
    if _MATCHES[_OLD_LABEL](text):
        return reasons
    return (*reasons, regex_error(_OLD_LABEL_TEXT, _OLD_LABEL, "my-name", "abc-123"))


@lru_cache(maxsize=4096)
def dns1123_subdomain_errors(text: str, unit: str = "characters") -> tuple[str, ...]:
    """The reasons why `text` is no RFC 1123 subdomain, such as a Pod's name."""
    reasons = _too_long(text, _SUBDOMAIN_LENGTH, unit)
    if not _MATCHES[_SUBDOMAIN](text):
        return (*reasons, regex_error(_SUBDOMAIN_TEXT, _SUBDOMAIN, "example.com"))
    return reasons


def label_key_errors(text: str, gates: FeatureGates) -> tuple[str, ...]:
    """The reasons why `text` is no label key, which is what Kubernetes calls a qualified name."""
    return _label_key(text, gates.has("lengths of labels in bytes"), gates.has("qualified names are called label keys"))


def label_value_errors(text: str, gates: FeatureGates) -> tuple[str, ...]:
    """The reasons why `text` is no label value; empty text is one."""
    return _label_value(text, gates.has("lengths of labels in bytes"))


def mask_trailing_dash(name: str) -> str:
    """A `generateName` as validation sees it: a final dash is a letter (generic.go maskTrailingDash)."""
    return name[:-2] + "a" if len(name) > 1 and name.endswith("-") else name


@lru_cache(maxsize=4096)
def _label_key(text: str, in_bytes: bool, called_label_key: bool) -> tuple[str, ...]:
    unit = "bytes" if in_bytes else "characters"
    about_characters = regex_error(_CHARACTERS, _KEY_NAME, "MyName", "my.name", "123-abc")
    prefix, slash, name = text.rpartition("/")
    if "/" in prefix:
        what = "a valid label key" if called_label_key else "a qualified name"
        return (f"{what} {about_characters} with an optional DNS subdomain prefix and '/' (e.g. 'example.com/MyName')",)
    reasons: list[str] = []
    if slash and not prefix:
        reasons.append("prefix part must be non-empty")
    elif slash:
        reasons.extend(f"prefix part {reason}" for reason in dns1123_subdomain_errors(prefix, unit))
    if not name:
        reasons.append("name part must be non-empty")
    else:
        reasons.extend(f"name part {reason}" for reason in _too_long(name, _LABEL_LENGTH, unit))
    if not _MATCHES[_KEY_NAME](name):
        reasons.append(f"name part {about_characters}")
    return tuple(reasons)


@lru_cache(maxsize=4096)
def _label_value(text: str, in_bytes: bool) -> tuple[str, ...]:
    reasons = _too_long(text, _LABEL_LENGTH, "bytes" if in_bytes else "characters")
    if not _MATCHES[_VALUE](text):
        return (*reasons, regex_error(_VALUE_TEXT, _VALUE, "MyValue", "my_value", "12345"))
    return reasons


def _too_long(text: str, limit: int, unit: str = "characters") -> tuple[str, ...]:
    return (max_len_error(limit, unit),) if byte_length(text) > limit else ()
