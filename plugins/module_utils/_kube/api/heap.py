# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The settings of a container that decide how much memory its runtime uses.

A runtime believes such a setting, and not the limit of its cgroup. So the kernel kills it (OOMKilled) before it frees
any memory. `SETTINGS` has one row for each way to write one, from the manual of each program.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping
from typing import NamedTuple, Optional

from .objects import Object, items, mappings, text

MEBIBYTE, GIBIBYTE = 1 << 20, 1 << 30
_UNITS = {"k": 1 << 10, "m": MEBIBYTE, "g": GIBIBYTE, "t": 1 << 40}
_SIZE = r"(?P<number>\d{1,15}(?:\.\d{1,3})?)(?P<unit>[kmgtKMGT]i?[bB]?|B|)(?![\w.$])"
_HEX = r"(?:0x)?(?P<hex>[0-9a-fA-F]{1,16})$"
_PERCENT = r"(?P<percent>\d{1,3}(?:\.\d{1,6})?)(?![\w.])"
_COMMENT = re.compile(r"^[ \t]*#.*$", re.MULTILINE)


class Runtime(NamedTuple):
    """A program, what its setting sizes, and the bytes that it needs at least besides that."""

    memory: str
    reserve: int = 1


JVM = Runtime("the Java heap", 64 * MEBIBYTE)  # Classes, compiled code and stacks are outside the heap.
NODE = Runtime("the heap of Node.js")
GO = Runtime("the Go runtime", 0)  # GOMEMLIMIT covers all of its memory, and often equals the limit.
DOTNET = Runtime("the .NET heap")
CACHE = Runtime("the cache")


class Syntax(NamedTuple):
    """A pattern for a variable (`NAME=value`), a command line or a file, and the bytes of a number without a unit."""

    runtime: Runtime
    pattern: str
    unit: int = 1
    is_fallback: bool = False  # It counts only without another setting.


SETTINGS = (
    Syntax(JVM, rf"-Xmx{_SIZE}"),
    Syntax(JVM, rf"-XX:MaxHeapSize={_SIZE}"),
    Syntax(JVM, rf"-Xms{_SIZE}", is_fallback=True),
    Syntax(JVM, rf"-XX:MaxRAMPercentage={_PERCENT}", is_fallback=True),
    Syntax(JVM, rf"^(?:ELASTICSEARCH|ES|LS|MAX|OPENSEARCH)_HEAP_SIZE={_SIZE}"),  # MAX_HEAP_SIZE is Cassandra's.
    Syntax(JVM, rf"^(?:JVM_MAXIMUM_MEMORY|MAX_HEAP|NIFI_JVM_HEAP_MAX|SOLR_HEAP|SPARK_DAEMON_MEMORY)={_SIZE}"),
    Syntax(JVM, rf"^NEO4J_(?:dbms|server)_memory_heap_max__size={_SIZE}"),
    Syntax(JVM, rf"^(?:HADOOP_HEAPSIZE|HADOOP_HEAPSIZE_MAX|ZK_SERVER_HEAP|ZOO_HEAP_SIZE)={_SIZE}", MEBIBYTE, True),
    Syntax(NODE, rf"--max[-_]old[-_]space[-_]size[= ]{_SIZE}", MEBIBYTE),
    Syntax(GO, rf"^GOMEMLIMIT={_SIZE}"),
    Syntax(DOTNET, rf"^(?:COMPlus|DOTNET)_GCHeapHardLimit={_HEX}"),
    Syntax(CACHE, rf"(?:--|\n)maxmemory {_SIZE}"),  # Redis and Valkey
    Syntax(CACHE, rf"\bmemcached (?:\S{{1,80}} ){{0,20}}?(?:-m ?|--memory-limit[= ]){_SIZE}", MEBIBYTE),
    Syntax(CACHE, rf"^MEMCACHED_CACHE_SIZE={_SIZE}", MEBIBYTE),
    Syntax(CACHE, rf"--wiredTigerCacheSizeGB[= ]{_SIZE}", GIBIBYTE),  # MongoDB
    Syntax(CACHE, rf"(?:--|\n)innodb[-_]buffer[-_]pool[-_]size(?: ?= ?| ){_SIZE}"),  # MariaDB and MySQL
    Syntax(CACHE, rf"\bshared_buffers ?= ?{_SIZE}", 8192),  # PostgreSQL counts in pages.
)
# Every pattern contains one of these in lowercase. Most lines have none, and need no regular expression.
_HINTS = ("-xm", "heap", "mem", "maxram", "space", "buffer", "cachesize")
# A runtime reads the variables below zero before its command line, and the others after it. The last setting wins.
_PRECEDENCE = {"JAVA_TOOL_OPTIONS": -2, "JDK_JAVA_OPTIONS": -1, "NODE_OPTIONS": -1, "_JAVA_OPTIONS": 2}
_COMMAND_LINE, _FILE = 1, -3
# A snapshot keeps a setting only as a whole word, and only from a variable or flag that is named for such settings.
_FOR_SETTINGS = re.compile(r"arg|cache|flag|heap|java|jvm|mem|opt|param", re.IGNORECASE)
_FOR_SECRETS = re.compile(r"auth|cred|key|pass|pwd|secret|token", re.IGNORECASE)
_WORD_START = re.compile(r"""(?:(?P<name>[\w.-]+)=)?["']?(?:-J|--|(?:/usr)?(?:/local)?/bin/)?""")


class Heap(NamedTuple):
    """A setting, such as `-Xmx1g`, with its size in bytes. `variable` may be a file, and is empty for a command."""

    runtime: Runtime
    setting: str
    variable: str
    size: int

    def exceeds(self, limit: int) -> bool:
        """Return whether a memory limit, in bytes, leaves too little beside the heap. A small runtime needs a tenth."""
        return self.size + min(self.runtime.reserve, limit // 10) > limit

    def __str__(self) -> str:
        is_named = not self.variable or self.setting.startswith(f"{self.variable}=")
        return self.setting if is_named else f"{self.setting} in {self.variable}"


def largest_heap(
    container: Object,
    limit: int,
    variables: Optional[Mapping[str, str]] = None,
    files: Optional[Mapping[str, str]] = None,
) -> Optional[Heap]:
    """Return the largest of the settings that are in effect in a container, or None if it has none.

    `limit` is its memory limit in bytes, to which a percentage refers. `variables` replaces the literal values of its
    `env`, for a caller who knows the ConfigMaps. `files` are its configuration files by name; all else overrides them.
    """
    variables = literal_variables(container) if variables is None else variables
    lines = [(name, _PRECEDENCE.get(name, 0), f"{name}={value}") for name, value in variables.items()]
    lines += [(name, _FILE, "\n" + _COMMENT.sub("", content)) for name, content in (files or {}).items()]
    lines.append(("", _COMMAND_LINE, _command_line(container)))
    winners: dict[Runtime, tuple[tuple[bool, int, int], Heap]] = {}
    for variable, precedence, line in lines:
        for syntax, match in _last_matches(_expanded(line, variables)):
            heap = Heap(syntax.runtime, match[0].strip(), variable, _bytes(syntax, match, limit))
            rank = not syntax.is_fallback, precedence, heap.size
            if syntax.runtime not in winners or rank > winners[syntax.runtime][0]:
                winners[syntax.runtime] = rank, heap
    return max((heap for _rank, heap in winners.values()), key=lambda heap: heap.size, default=None)


def heap_settings(container: Object) -> dict[str, list[object]]:
    """Return `env` and `args` with only the heap settings of a container. The rest of a value may be secret."""
    variables, env = literal_variables(container), []
    for name, value in variables.items():
        if _is_for_settings(name) and (settings := _settings(_expanded(f"{name}={value}", variables))):
            env.append({"name": name, "value": " ".join(settings).removeprefix(f"{name}=")})
    args = _settings(_expanded(_command_line(container), variables))
    return {field: list(values) for field, values in (("env", env), ("args", args)) if values}


def literal_variables(container: Object) -> dict[str, str]:
    """Return the variables whose value is in the manifest."""
    return {text(variable.get("name")): text(variable.get("value")) for variable in mappings(container.get("env"))}


def _settings(line: str) -> list[str]:
    """Return the settings as arguments. The pattern for memcached spans other arguments."""
    settings = (match[0].replace("\n", "--") for _syntax, match in _last_matches(line, _is_own_word))
    return [re.sub(r"^memcached .* (?=-)", "memcached ", setting) for setting in settings]


def _is_for_settings(name: str) -> bool:
    return bool(_FOR_SETTINGS.search(name)) and not _FOR_SECRETS.search(name)


def _is_own_word(match: re.Match[str]) -> bool:
    """Return False for a part of another word, and for the value of a flag such as `--password`."""
    before, after = match.string[max(match.start() - 200, 0) : match.start()], match.string[match.end() :]
    if after[:1].strip() not in ("", '"', "'", ";"):
        return False
    if match[0].startswith("\n"):
        return True
    *_earlier, previous, start = re.split(r"\s+", f" {before}")
    is_value = previous.startswith("-") and "=" not in previous and _FOR_SECRETS.search(previous)
    found = _WORD_START.fullmatch(start)
    return not is_value and found is not None and (not found["name"] or _is_for_settings(found["name"]))


def _command_line(container: Object) -> str:
    """Without `command`, the name of the image stands for the program."""
    image = text(container.get("image")).rpartition("/")[2].partition(":")[0]
    words = [*(items(container.get("command")) or [image]), *items(container.get("args"))]
    return " ".join(_COMMENT.sub("", text(word)) for word in words)


def _expanded(line: str, variables: Mapping[str, str]) -> str:
    """Replace `$(NAME)` like the kubelet, if the value is short enough to be a size."""

    def value_of(reference: re.Match[str]) -> str:
        value = variables.get(reference[1], "")
        return value if 0 < len(value) < 20 else reference[0]

    return re.sub(r"\$\((\w+)\)", value_of, line) if "$(" in line else line


def _last_matches(line: str, counts: Callable[[re.Match[str]], bool] = bool) -> Iterator[tuple[Syntax, re.Match[str]]]:
    if any(map(line.lower().__contains__, _HINTS)):
        for syntax in SETTINGS:
            if matches := list(filter(counts, re.finditer(syntax.pattern, line))):
                yield syntax, matches[-1]


def _bytes(syntax: Syntax, match: re.Match[str], limit: int) -> int:
    groups = match.groupdict()
    if "hex" in groups:
        return int(groups["hex"], 16)
    if "percent" in groups:
        return int(limit * float(groups["percent"]) / 100)
    unit = groups["unit"][:1].lower()
    return int(float(groups["number"]) * (_UNITS.get(unit, 1) if unit else syntax.unit))
