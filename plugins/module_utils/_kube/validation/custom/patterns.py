# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Regular expressions in Go's syntax (RE2), for the `pattern` of a schema.

Python's `re` reads `$`, `[[:alpha:]]`, Unicode classes and flags differently, and needs exponential time for patterns
that are harmless in Go. As there, a pattern becomes an automaton that reads each character once (Thompson, 1968).
"""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Sequence
from dataclasses import dataclass
from functools import lru_cache, partial, reduce
from typing import Callable, NamedTuple, Optional, Union

CharacterTest = Callable[[str], object]

_MAX_STATES = 50_000  # Go allows 3 million. Real patterns have a few thousand.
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


@dataclass(eq=False)
class _State:
    """It leads to the `following` states if it `reads` the next character, or else if its condition `holds`."""

    following: list[_State]
    reads: Optional[CharacterTest] = None
    holds: Optional[Callable[[str, int], object]] = None


class _Part(NamedTuple):
    """A part of a pattern. `before` builds its states in front of a given one, and returns the first."""

    before: Callable[[_State], _State]
    states: int = 1
    copies: int = 1  # of its most repeated piece


_MATCH = _State([])


@lru_cache(maxsize=1024)
def compile_pattern(pattern: str) -> Callable[[str], bool]:
    """Return a test for whether the pattern occurs in a string, or raise `PatternError`."""
    parser = _Parser(pattern)
    whole = parser.alternatives(set())
    if parser.take(r"\)"):
        raise PatternError("unexpected )", pattern)
    if whole.states > _MAX_STATES:
        raise PatternError("expression too large", pattern)
    return partial(_occurs, whole)


@lru_cache(maxsize=32)
def _first_state(whole: _Part) -> _State:
    return whole.before(_MATCH)


def _occurs(whole: _Part, text: str) -> bool:
    first = _first_state(whole)
    advanced: list[_State] = []
    for at in range(len(text) + 1):
        pending, advanced, seen = [first, *advanced], [], set()
        while pending:
            if (state := pending.pop()) is _MATCH:
                return True
            if state not in seen:
                seen.add(state)
                if state.reads:
                    advanced += state.following if at < len(text) and state.reads(text[at]) else ()
                elif not state.holds or state.holds(text, at):
                    pending += state.following
    return False


class _Parser:
    def __init__(self, pattern: str) -> None:
        self._pattern = self._rest = pattern

    def take(self, token: str) -> Optional[re.Match[str]]:
        match = re.match(token, self._rest, re.DOTALL)
        self._rest = self._rest[match.end() if match else 0 :]
        return match

    def alternatives(self, flags: set[str]) -> _Part:
        branches: list[list[_Part]] = [[]]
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
        parts = [part for branch in branches for part in branch]
        return _Part(
            lambda following: _State([_in_sequence(branch, following) for branch in branches]),
            len(branches) + sum(part.states for part in parts),
            max((part.copies for part in parts), default=1),
        )

    def _atom(self, flags: set[str]) -> _Part:
        if match := self.take(r"\((?:\?([imsU]*)-?([imsU]*):|\?P?<\w+>|(?!\?))"):
            group = self.alternatives(flags.union(match[1] or "").difference(match[2] or ""))
            if not self.take(r"\)"):
                raise PatternError("missing closing )", self._pattern)
            return group
        if match := self.take(r"\(\?P?<[^>]*>?"):
            raise PatternError("invalid named capture", match[0])
        if match := self.take(r"\(\?.?"):
            raise PatternError("invalid or unsupported Perl syntax", match[0])
        if match := self.take(r"[$^]|\\[AbBz]"):
            anchor = match[0].replace("z", "Z")
            holds = re.compile(f"(?am){anchor}" if "m" in flags else "(?a)" + anchor.replace("$", r"\Z")).match
            return _Part(lambda following: _State([following], holds=holds))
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


def _character(tests: list[CharacterTest], flags: set[str], negated: bool = False) -> _Part:
    @lru_cache(maxsize=256)
    def matches(character: str) -> bool:
        forms = character + character.swapcase() if "i" in flags else character
        return any(test(form) for test in tests for form in forms) != negated

    return _Part(lambda following: _State([following], reads=matches))


def _in_sequence(parts: Sequence[_Part], following: _State) -> _State:
    return reduce(lambda state, part: part.before(state), reversed(parts), following)


def _repeated(part: _Part, operator: re.Match[str]) -> _Part:
    sign, first, comma, last = operator.groups()
    least = int(first or sign == "+")
    is_unbounded = sign in ("*", "+") or (comma and not last)
    most = max(least, 1) if is_unbounded else int(last or first or 1)
    if not least <= most <= _MAX_REPEAT or most * part.copies > _MAX_REPEAT:  # Go also limits nested repeats.
        raise PatternError("invalid repeat count", operator[0])

    def loop(following: _State) -> _State:
        again = _State([following])
        again.following.append(body := part.before(again))
        return _in_sequence([part] * (least - 1), body) if least else again

    def limited(following: _State) -> _State:
        optional = reduce(lambda state, _count: _State([part.before(state), following]), range(most - least), following)
        return _in_sequence([part] * least, optional)

    return _Part(loop if is_unbounded else limited, 1 + most * (part.states + 1), most * part.copies)
