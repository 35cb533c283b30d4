"""Reads the progress and the test counts of a step from its output."""

from __future__ import annotations

import re
from collections import Counter

ESCAPE_SEQUENCE = re.compile(r"\x1b\[[0-9;?]*[A-Za-z]")
# What `say` prints in the scripts of this repository.
MESSAGE = re.compile(r"\d\d:\d\d:\d\d  (.+)")
CLOSING_LINE = re.compile(r"=+ .*\b(?:passed|failed|errors?|skipped)\b.* in [\d.]+s.* =+$")
# A line of pytest's short summary, such as "SKIPPED [4] tests/test_a.py:9: needs root".
SKIPPED_TESTS = re.compile(r"SKIPPED \[(\d+)\] (?:\S*/)?(\S+?)(?::\d+)?: (.+)")
# A line of the same summary, such as "FAILED tests/test_a.py::test_b[c] - assert 1 == 2".
FAILED_TEST = re.compile(r"(?:FAILED|ERROR) (\S+\.py\b.*)")
# The heading of a failure, and a line of its error. The summary leaves the error out if the name fills the line.
FAILURE = re.compile(r"_+ (?:ERROR at \w+ of )?(test.*) _+$")
ERROR_LINE = re.compile(r"E +(\S.*)")
OUTCOMES = ("failed", "error", "passed", "skipped", "xfailed")

# Lines of pytest, ansible-test and uv, and the status that each stands for.
STATUSES = (
    (re.compile(r"=+ test session starts"), "collecting tests"),
    (re.compile(r"(?:collected|\d+ workers? \[) ?(\d+) items"), r"running \1 tests"),
    (re.compile(r".*\[ *(\d+%)\]$"), r"\1 of the tests done"),
    (re.compile(r'Running sanity test "(\S+)"(.*)'), r"sanity test \1\2"),
    (re.compile(r"Resolved (\d+) packages"), r"installing \1 packages"),
    (re.compile(r"Downloading (\S+) \(([\d.]+)MiB\)"), r"downloading \1 (\2 MB)"),
)


class Output:
    """What a step has printed so far.

    Attributes:
        status: What the step is doing now, in a few words.
        counts: The number of tests by outcome, summed over all closing lines in pytest's format.
        skipped: Each check that could not run, with the reason.
        failed: Each test that has failed, with the first line of its error.
    """

    def __init__(self) -> None:
        self.status = "running"
        self.counts: Counter[str] = Counter()
        self.skipped: list[str] = []
        self.failed: list[str] = []
        self._failure = ""
        self._errors: dict[str, str] = {}
        self._phase = ""
        self._tasks = 0
        self._packages = 0
        self._apt: Counter[str] = Counter()

    def read(self, line: str) -> str | None:
        """Update the attributes. Return the text of a `note:` message, which the user must see."""
        line = ESCAPE_SEQUENCE.sub("", line).strip()
        if CLOSING_LINE.match(line):
            for number, outcome in re.findall(rf"(\d+) ({'|'.join(OUTCOMES)})", line):
                self.counts[outcome] += int(number)
        elif match := SKIPPED_TESTS.match(line):
            self.skipped.append(match.expand(r"\1 of the tests in \2: \3"))
        elif match := FAILED_TEST.match(line):
            error = self._errors.get(match[1].partition("::")[2])
            self.failed.append(f"{match[1]} - {error}" if error else match[1])
        elif match := FAILURE.match(line):
            self._failure = match[1]
        elif match := ERROR_LINE.match(line):
            self._errors.setdefault(self._failure, match[1])
        elif (match := MESSAGE.match(line)) and match[1].startswith("skipped: "):
            self.skipped.append(match[1].removeprefix("skipped: "))
        elif match:
            self.status = match[1].removeprefix("note: ")
            if match[1].startswith("note: "):
                return self.status
        elif match := re.match(r"Unit test (\w+) with (Python \S+)", line):
            self._phase = f"{match[1]} on {match[2]}, "
        else:
            known = (self._phase + found.expand(text) for pattern, text in STATUSES if (found := pattern.match(line)))
            self.status = self._ansible_status(line) or self._apt_status(line) or next(known, self.status)
        return None

    def _ansible_status(self, line: str) -> str | None:
        if match := re.match(r"INFO +\[?\w+ \S+ (\w+)[]:] Executing|Running (\w+) integration test", line):
            self._phase = f"{match[1] or match[2]}, "
        if match := re.match(r"TASK \[(.*)\]", line):
            self._tasks += 1
            return f"{self._phase}task {self._tasks}: {match[1].removeprefix('quorum.kube.')}"
        return None

    def _apt_status(self, line: str) -> str | None:
        if match := re.match(r"(\d+) upgraded, (\d+) newly installed", line):
            self._packages, self._apt = int(match[1]) + int(match[2]), Counter()
        elif re.match(r"(Get|Hit):\d+ .*(InRelease|Packages)", line):
            return "downloading the package index"
        elif self._packages and (match := re.match(r"(Get):\d+ |(Unpacking|Setting up) \S+ \(", line)):
            verb = "downloading" if match[1] else match[2].lower()
            self._apt[verb] += 1
            if self._apt["setting up"] >= self._packages:
                return f"finishing the installation of {self._packages} Debian packages"
            return f"{verb} Debian package {min(self._apt[verb], self._packages)} of {self._packages}"
        return None
