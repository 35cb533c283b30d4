# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run cosmic-ray on the changed lines of plugins/, and list the mutants that the related unit tests accept.

.ci/mutate starts this in a copy of the checkout: `run.py DIRECTORY_OF_THE_TOOL BASE [TEST...]`.
The exit code is 1 if a mutant survives, and 2 if there is no result.
"""

from __future__ import annotations

import json
import re
import shlex
import subprocess
import sys
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

CONFIG, SESSION = "cosmic-ray.toml", "cosmic-ray.sqlite"
# The other operators mostly yield mutants that behave the same, such as `is` for `==`, or a timeout of 121 s.
OPERATORS = (
    "AddNot",
    "ExceptionReplacer",
    "Replace(AndWithOr|OrWithAnd|TrueWithFalse|FalseWithTrue|BreakWithContinue|ContinueWithBreak)",
    "ReplaceBinaryOperator_(Add_Sub|Sub_Add)",
    "ReplaceComparisonOperator_(Eq_NotEq|NotEq_Eq|Lt_LtE|LtE_Lt|Gt_GtE|GtE_Gt|Is_IsNot|IsNot_Is)",
    "ReplaceUnaryOperator_Delete_Not",
    "ZeroIterationForLoop",
)
IMPORT = re.compile(r"^ *from ([\w.]+) import (\([^)]*\)|.*)", re.MULTILINE)


class NoResultError(Exception):
    """The tool or the unchanged tests have failed, so no mutant would prove anything."""


def imported_files(path: Path) -> set[Path]:
    """Return each file that a `from ... import` of this one can mean."""
    found = set()
    for origin, names in IMPORT.findall(path.read_text(encoding="utf-8")):
        name = origin.lstrip(".").removeprefix("ansible_collections.quorum.kube.")
        level = len(origin) - len(origin.lstrip("."))
        target = (path.parents[level - 1] if level else Path()) / name.replace(".", "/")
        for module in (target, *(target / child for child in re.findall(r"\w+", names))):
            found |= {Path(f"{module}.py"), module / "__init__.py"}
    return found


def related_tests(path: Path, imports: dict[Path, set[Path]]) -> list[Path]:
    """Return the tests of a file's directory, and those that import it through its subject or a plugin.

    The subject of plugins/module_utils/_etcd/host/member.py is _etcd. The nearest tests come first.
    """
    followed = [
        file
        for file in imports
        if file.parts[:3] == path.parts[:3]
        or file.name.startswith("test_")
        or (file.parts[0] == "plugins" and not file.parts[1].endswith("_utils"))
    ]
    users, new = set(), {path}
    while new:
        users |= new
        new = {file for file in followed if imports[file] & new} - users
    mirror = Path("tests/unit", path.parent)
    tests = {*mirror.glob("test_*.py"), *(file for file in users if file.parts[0] == "tests")}
    return sorted(tests, key=lambda file: (path not in imports[file], file.parent != mirror, file))


def output(*argv: object) -> str:
    """Return the output of a command, or raise NoResultError with it."""
    process = subprocess.run(list(map(str, argv)), capture_output=True, text=True, check=False)
    if process.returncode:
        raise NoResultError(f"{shlex.join(process.args)} fails:\n{process.stdout}{process.stderr}")
    return process.stdout


def mutants(tool: Path) -> Iterator[tuple[dict[str, Any], dict[str, Any] | None]]:
    """Yield the position and the result of each mutant that no filter has skipped. A pending one has no result."""
    for item, result in map(json.loads, output(tool / "cosmic-ray", "dump", SESSION).splitlines()):
        if not result or result["worker_outcome"] != "skipped":
            yield item["mutations"][0], result


def configure(path: Path, base: str, command: list[str], timeout: float) -> None:
    settings = {
        "module-path": str(path),
        "excluded-modules": [],
        "test-command": shlex.join(command),
        "timeout": timeout,
        "distributor.name": "local",
        "filters.git-filter.branch": base,
        "filters.operators-filter.exclude-operators": [f"(?!core/({'|'.join(OPERATORS)})$)"],
    }
    lines = [f"{key} = {json.dumps(value)}" for key, value in settings.items()]
    Path(CONFIG).write_text("\n".join(["[cosmic-ray]", *lines]), encoding="utf-8")


def survivors(tool: Path, base: str, path: Path, tests: list[Path]) -> tuple[int, list[str]]:
    """Return the number of mutants in a file, and the place and the diff of each that survives."""
    # Without a test, each mutant survives.
    command = ["pytest", "-q", "-x", "--tb=line", *map(str, tests)] if tests else ["true"]
    configure(path, base, command, 0)
    output(tool / "cosmic-ray", "init", "--force", CONFIG, SESSION)
    output(tool / "cr-filter-git", "--config", CONFIG, SESSION)
    output(tool / "cr-filter-operators", SESSION, CONFIG)
    output(tool / "cr-filter-pragma", SESSION)
    total = len(list(mutants(tool)))
    print(f"{path}: {total} mutants; tests: {' '.join(test.name for test in tests) or 'none'}", flush=True)
    if not total:
        return 0, []
    start = time.monotonic()
    output(*command)
    configure(path, base, command, 30 + 5 * (time.monotonic() - start))  # A mutant that hangs counts as noticed.
    argv = [tool / "cosmic-ray", "--verbosity=INFO", "exec", CONFIG, SESSION]
    with subprocess.Popen(argv, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as process:
        for number, _line in enumerate((line for line in process.stdout or () if "Running test" in line), 1):
            print(f"  mutant {number} of {total}", flush=True)
    found = []
    for mutation, result in sorted(mutants(tool), key=lambda mutant: mutant[0]["start_pos"]):
        if not result or result["test_outcome"] not in ("killed", "survived"):
            raise NoResultError(f"cosmic-ray has not tested a mutant of {path}:\n{(result or {}).get('output', '')}")
        if result["test_outcome"] == "survived":
            diff = re.findall(r"^[-+](?![-+]{2} ).*", result["diff"], re.MULTILINE)
            found.append("\n".join([f"{path}:{mutation['start_pos'][0]}", *diff]))
    return total, found


def main(tool: str, base: str, *chosen: str) -> int:
    names = output("git", "diff", "--name-only", "--diff-filter=d", base, "--", "plugins/*.py").splitlines()
    imports = {file: imported_files(file) for top in ("plugins", "tests/unit") for file in Path(top).rglob("*.py")}
    total, found = 0, []
    for path in map(Path, names):
        count, accepted = survivors(Path(tool), base, path, list(map(Path, chosen)) or related_tests(path, imports))
        total, found = total + count, found + accepted
    for survivor in found:
        print(f"\n{survivor}")
    print(f"\n{len(found)} of {total} mutants survive. Python files that differ from {base[:8]}: {len(names)}")
    return 1 if found else 0


if __name__ == "__main__":
    try:
        sys.exit(main(*sys.argv[1:]))
    except NoResultError as error:
        print(f"error: {error}", file=sys.stderr)
        sys.exit(2)
