# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Make text from manifests and clusters safe for terminals and CI logs.

CI servers execute commands that they find in a log: `##vso[` (Azure Pipelines), `##teamcity[` and `##[` (GitHub
Actions) anywhere in a line, and `::name` (GitHub Actions) after any indentation. Wrapping can move any word there.
"""

from __future__ import annotations

import re
from typing import Any

_BRACKET_COMMAND = r"#(?=#\w*\[)"
_COMMAND = re.compile(_BRACKET_COMMAND + r"|(?<!\S):(?=:[A-Za-z-]+(?:\s|::|$))")
MAX_EXCERPT = 2000
_UNSAFE_IN_JSON = re.compile(_BRACKET_COMMAND + r"|[\x7f-\x9f\u2028\u2029]")


def one_line(text: str) -> str:
    """Return the text with escapes for line breaks, other unprintable characters, and CI commands."""
    if not text.isprintable():
        text = "".join(each if each.isprintable() else ascii(each)[1:-1] for each in text)
    return str(without_commands(text))


def excerpt(text: str, limit: int = MAX_EXCERPT) -> str:
    """Return `one_line` of a text whose length a tenant chooses. Beyond `limit` characters, its middle is cut out."""
    return one_line(text if len(text) <= limit else f"{text[: limit // 2]}...{text[-limit // 2 :]}")


def escaped(value: Any) -> Any:
    """Return a copy of a JSON value with `one_line` applied to each line of each string. Tabs stay."""
    if isinstance(value, str):
        lines = value.replace("\r\n", "\n").split("\n")
        return "\n".join("\t".join(map(one_line, line.split("\t"))) for line in lines)
    if isinstance(value, dict):
        return {escaped(key): escaped(item) for key, item in value.items()}
    if isinstance(value, list):
        return [escaped(item) for item in value]
    return value


def without_commands(value: Any) -> Any:
    """Return a copy of a JSON value in which the first character of each CI command is escaped."""
    if isinstance(value, str) and ("##" in value or "::" in value):
        return _COMMAND.sub(lambda match: f"\\x{ord(match[0]):02x}", value)
    if isinstance(value, dict):
        return {without_commands(key): without_commands(item) for key, item in value.items()}
    if isinstance(value, list):
        return [without_commands(item) for item in value]
    return value


def safe_json(document: str) -> str:
    """Return a JSON document with the same value that is safe to print."""
    return _UNSAFE_IN_JSON.sub(lambda match: f"\\u{ord(match[0]):04x}", document)
