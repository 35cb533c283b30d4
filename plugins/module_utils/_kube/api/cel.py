# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The interface to a runtime for the Common Expression Language (CEL), and the text of expressions.

The runtime is an optional library on the controller, so the rules get it as a parameter.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from contextlib import suppress
from dataclasses import dataclass
from typing import Any, Callable, Union

NO_RUNTIME = "the CEL runtime is not installed"
INSTALL_RUNTIME = "pip install '.[cel]' in your clone of quorum.kube, with Python 3.14 or older"
_MAX_MESSAGE_BYTES = 5120
_STRING = r"""[bB]?[rR](?:'''.*?'''|\"\"\".*?\"\"\"|'[^']*'|"[^"]*")|[bB]?('''|\"\"\"|'|")(?:\\.|[^\\])*?\1"""
_NAME = r"[A-Za-z_]\w*"
_LEXEME = rf"(?s){_STRING}|//[^\n]*|(?P<path>(?:\.\??)?{_NAME}(?:\s*\.\??{_NAME}\b(?!\s*\())*)"


class EvaluationError(Exception):
    """The expression fails in the API server, too. The message is that of cel-go."""


class NotEvaluatedError(Exception):
    """The gate cannot know the result of the expression. The message is the reason."""


@dataclass(frozen=True)
class Literal:
    """A value that JSON does not have, as CEL source such as `duration("1s")`."""

    source: str


Evaluate = Callable[[str, Mapping[str, Any]], Union[bool, str]]
"""Returns the result of an expression for the values of its variables, or raises one of the two errors."""


def no_runtime(_expression: str, _variables: Mapping[str, Any]) -> bool:
    """Stand in for `Evaluate` where the library is not available."""
    raise NotEvaluatedError(NO_RUNTIME)


def paths_in(expression: str) -> list[str]:
    """Return the variables and functions of an expression, each with the fields that it selects: `object.spec.type`.

    A selection from another value, such as the result of a call, starts with a dot.
    """
    return [_plain(match["path"]) for match in re.finditer(_LEXEME, expression) if match["path"]]


def replace_paths(expression: str, replacement: Callable[[str], str]) -> str:
    """Replace each of `paths_in` for which the function returns a text."""
    return re.sub(_LEXEME, lambda match: (match["path"] and replacement(match["path"])) or match[0], expression)


def _plain(path: str) -> str:
    return re.sub(r"[\s?]", "", path)


def with_bindings(bindings: Iterable[tuple[str, str]], expression: str) -> str:
    """Return an expression in which each name stands for its own expression. They are evaluated on first use."""
    for name, value in reversed(list(bindings)):
        expression = f"cel.bind({name}, {value}\n, {expression}\n)"  # A line may end with a comment.
    return expression


def evaluate_message(evaluate: Evaluate, expression: str, variables: Mapping[str, Any]) -> str:
    """Return the result of a `messageExpression`, or an empty string if the API server falls back to `message`."""
    with suppress(EvaluationError, NotEvaluatedError):
        result = evaluate(expression, variables) if expression else ""
        message = result.strip() if isinstance(result, str) else ""
        if "\n" not in message and len(message.encode()) <= _MAX_MESSAGE_BYTES:
            return message
    return ""
