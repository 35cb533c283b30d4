# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Regular expressions in Go's syntax (RE2), for the `pattern` of a schema.

Python's `re` reads `$`, `[[:alpha:]]`, Unicode classes and flags differently, and needs exponential time for patterns
that are harmless in Go. Here, each part of a pattern maps the positions where it can start to those where it can end.
"""

from __future__ import annotations

import re
import unicodedata
from functools import lru_cache, reduce
from typing import Callable, Optional, Union

Step = Callable[[str, "set[int]"], "set[int]"]
CharacterTest = Callable[[str], object]

_MAX_REPEAT = 1000
_REPEAT = r"(?:([*+?])|\{(0|[1-9][0-9]{0,8})(,(0|[1-9][0-9]{0,8})?)?\})\??"
_CONTROLS = dict(zip("afnrtv", "\a\f\n\r\t\v"))
_CLASSES = {
    "d": "0-9",
    "s": "\t\n\f\r ",
    "w": "0-9A-Za-z_",
    "alnum": "0-9A-Za-z",
    "alpha": "A-Za-z",
    "ascii": "\0-\x7f",
    "blank": "\t ",
    "cntrl": "\0-\x1f\x7f",
    "digit": "0-9",
    "graph": "!-~",
    "lower": "a-z",
    "print": " -~",
    "punct": r"!-/:-@\[-`{-~",
    "space": "\t-\r ",
    "upper": "A-Z",
    "word": "0-9A-Za-z_",
    "xdigit": "0-9A-Fa-f",
}


class PatternError(ValueError):
    """Go rejects the pattern. The message is that of `regexp/syntax`."""

    def __init__(self, problem: str, part: str) -> None:
        super().__init__(f"error parsing regexp: {problem}: `{part}`")


@lru_cache(maxsize=1024)
def compile_pattern(pattern: str) -> Callable[[str], bool]:
    """Return a test for whether the pattern occurs in a string, or raise `PatternError`."""
    parser = _Parser(pattern)
    step = parser.alternatives(set())
    if parser.take(r"\)"):
        raise PatternError("unexpected )", pattern)
    return lambda text: bool(step(text, set(range(len(text) + 1))))


class _Parser:
    def __init__(self, pattern: str) -> None:
        self._pattern = self._rest = pattern

    def take(self, token: str) -> Optional[re.Match[str]]:
        match = re.match(token, self._rest, re.DOTALL)
        self._rest = self._rest[match.end() if match else 0 :]
        return match

    def alternatives(self, flags: set[str]) -> Step:
        branches: list[list[Step]] = [[]]
        while self._rest[:1] not in ("", ")"):
            if self.take(r"\|"):
                branches.append([])
            elif match := self.take(r"\(\?([imsU]*)-?([imsU]*)\)"):
                flags = flags.union(match[1]).difference(match[2])
            elif match := self.take(r"\\Q(.*?)(\\E|\Z)"):
                branches[-1] += [_character([each.__eq__], flags) for each in match[1]]
            elif match := self.take(_REPEAT):
                if not branches[-1]:
                    raise PatternError("missing argument to repetition operator", match[0])
                if second := self.take(_REPEAT):
                    raise PatternError("invalid nested repetition operator", match[0] + second[0])
                branches[-1].append(_repeated(branches[-1].pop(), match))
            else:
                branches[-1].append(self._atom(flags))
        return lambda text, starts: {
            end for steps in branches for end in reduce(lambda at, step: at and step(text, at), steps, starts)
        }

    def _atom(self, flags: set[str]) -> Step:
        if match := self.take(r"\((?:\?([imsU]*)-?([imsU]*):|\?P?<\w+>|(?!\?))"):
            step = self.alternatives(flags.union(match[1] or "").difference(match[2] or ""))
            if not self.take(r"\)"):
                raise PatternError("missing closing )", self._pattern)
            return step
        if match := self.take(r"\(\?P?<[^>]*>?"):
            raise PatternError("invalid named capture", match[0])
        if match := self.take(r"\(\?.?"):
            raise PatternError("invalid or unsupported Perl syntax", match[0])
        if match := self.take(r"[$^]|\\[AbBz]"):
            anchor = match[0].replace("z", "Z")
            holds = re.compile(f"(?am){anchor}" if "m" in flags else "(?a)" + anchor.replace("$", r"\Z")).match
            return lambda text, starts: {at for at in starts if holds(text, at)}
        if self.take(r"\."):
            return _character([] if "s" in flags else ["\n".__eq__], flags, negated=True)
        if match := self.take(r"\[(\^?)"):
            return _character(self._class_members(match.string), flags, negated=bool(match[1]))
        member = self._member()
        return _character([member.__eq__ if isinstance(member, str) else member], flags)

    def _class_members(self, source: str) -> list[CharacterTest]:
        tests: list[CharacterTest] = []
        while not (tests and self.take(r"\]")):
            if not self._rest:
                raise PatternError("missing closing ]", source)
            if match := self.take(r"\[:(\^?)(\w+):\]"):
                if match[2] not in _CLASSES:
                    raise PatternError("invalid character class range", match[0])
                tests.append(re.compile(f"[{match[1]}{_CLASSES[match[2]]}]").match)
            elif isinstance(low := self._member(), str):
                high = self._literal() if self.take(r"-(?=[^\]])") else low
                if high < low:
                    raise PatternError("invalid character class range", f"{low}-{high}")
                tests.append(re.compile(f"[{re.escape(low)}-{re.escape(high)}]").match)
            else:
                tests.append(low)
        return tests

    def _member(self) -> Union[str, CharacterTest]:
        if match := self.take(r"\\([dswDSW])"):
            return re.compile(f"[{'^' * match[1].isupper()}{_CLASSES[match[1].lower()]}]").match
        if match := self.take(r"\\([pP])(?:\{(\^?)(\w+)\}|(\w))"):
            name, negated = match[3] or match[4], (match[1] == "P") != bool(match[2])
            return lambda character: _in_unicode_class(character, name) != negated
        return self._literal()

    def _literal(self) -> str:
        if match := self.take(r"\\x(?:([0-9a-fA-F]{2})|\{0*((?:10|[0-9a-fA-F])?[0-9a-fA-F]{1,4})\})"):
            return chr(int(match[1] or match[2], 16))
        if match := self.take(r"\\([0-7]{2,3}|0)"):
            return chr(int(match[1], 8))
        if match := self.take(r"\\([afnrtv]|[^0-9A-Za-z])|[^\\]"):
            return _CONTROLS.get(match[1], match[0][-1])
        if self._rest == "\\":
            raise PatternError("trailing backslash at end of expression", "")
        raise PatternError("invalid escape sequence", self._rest[:2])


def _in_unicode_class(character: str, name: str) -> bool:
    """Test a category such as `Lu`, or a script. Python knows scripts only from the names of their characters."""
    if len(name) <= 2:
        return unicodedata.category(character).startswith(name)
    return name == "Any" or unicodedata.name(character, "").startswith("CJK" if name == "Han" else name.upper())


def _character(tests: list[CharacterTest], flags: set[str], negated: bool = False) -> Step:
    @lru_cache(maxsize=256)
    def matches(character: str) -> bool:
        forms = character + character.swapcase() if "i" in flags else character
        return any(test(form) for test in tests for form in forms) != negated

    return lambda text, starts: {at + 1 for at in starts if at < len(text) and matches(text[at])}


def _repeated(step: Step, operator: re.Match[str]) -> Step:
    sign, first, comma, last = operator.groups()
    least = int(first or sign == "+")
    is_unbounded = sign in ("*", "+") or (comma and not last)
    most = int(last or first or 1)
    if not least <= most <= _MAX_REPEAT:
        raise PatternError("invalid repeat count", operator[0])

    def repeat(text: str, starts: set[int]) -> set[int]:
        new = reduce(lambda at, _count: at and step(text, at), range(least), starts)
        ends, count = set(new), least
        while new and (is_unbounded or count < most):
            new, count = step(text, new) - ends, count + 1
            ends |= new
        return ends

    return repeat
