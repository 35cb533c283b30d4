"""The runner with real processes, the progress that it reads from their output, and what the plans cover."""

from __future__ import annotations

import re
import sys
from pathlib import Path

import pytest
from quorum_ci import plans, runner
from quorum_ci.output import Output
from quorum_ci.runner import Job, Pool, Step


class Recorder:
    """A display that records the lines, and which steps ran together."""

    def __init__(self):
        self.lines = []
        self.together = set()

    def message(self, job, text):
        self.lines.append(f"{job.step.name}: {text}")

    def output(self, line):
        self.lines.append(line)

    def finished(self, job):
        pass

    def refresh(self, jobs):
        self.together.add("".join(job.step.name for job in jobs if job.state is runner.State.RUNNING))


@pytest.fixture(name="run")
def run_in_a_directory(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)

    def run(*steps, keep_going=True):
        jobs, display = [Job(step, tmp_path) for step in steps], Recorder()
        runner.run(jobs, display, keep_going=keep_going)
        return jobs, display

    return run


def test_a_failure_stops_only_the_steps_that_need_it(run):
    jobs, display = run(
        Step("a", "false"),
        Step("b", "true", ["a"]),
        Step("c", "true", ["b"]),
        Step("d", "sleep 0.5; touch d"),
        Step("e", "test -e d", ["d"]),
    )

    assert ["FAILED", "not run", "not run", "done", "done"] == [job.state.value for job in jobs]
    assert ["b: not run, because it needs the step a", "c: not run, because it needs the step b"] == display.lines


def test_without_keep_going_a_failure_stops_the_other_steps_and_lets_them_clean_up(run):
    jobs, _display = run(
        Step("a", "trap 'touch cleaned' EXIT; touch started; sleep 60; touch finished"),
        Step("b", "until test -e started; do sleep 0.1; done; false"),
        keep_going=False,
    )

    assert ["not run", "FAILED"] == [job.state.value for job in jobs]
    assert (True, False) == (Path("cleaned").exists(), Path("finished").exists())


def test_a_pool_limits_how_many_of_its_steps_run_at_once(run):
    _jobs, display = run(*(Step(name, "true", pool=Pool("two", 2)) for name in "abcd"))

    assert 2 == max(map(len, display.together))


def test_the_summary_has_the_minutes_of_each_step_that_has_run(run):
    jobs, _display = run(Step("a", "false"), Step("b", "true", ["a"]), Step("c", "true"))
    jobs[0].seconds, jobs[2].seconds = 75, 3

    assert "Minutes: a 1:15, c 0:03" == runner.minutes_line(jobs)


def test_the_summary_has_the_cpu_time_of_each_step_with_its_children(run):
    work = f"{sys.executable} -c 'import time\nwhile time.process_time() < 1: pass'; true"

    jobs, _display = run(Step("idle", "true"), Step("busy", work), Step("late", "true", ["busy"]))

    assert re.fullmatch(r"CPU seconds: busy 1, (idle 0, late|late 0, idle) 0", runner.cpu_line(jobs))


def test_notes_and_verbose_output_reach_the_console_in_whole_lines(run):
    _jobs, display = run(
        Step("a", "echo hidden; echo '10:00:00  note: shown'"),
        Step("b", "printf o; sleep 0.5; printf 'ne\\ntwo'", ["a"], verbose=True),
    )

    assert ["a: shown", "one", "two"] == display.lines


def test_the_closing_line_sums_the_tests_and_counts_a_step_that_fails_without_any(run):
    jobs, _display = run(
        Step("a", "echo '=== 3 passed, 1 skipped in 1.0s ==='; echo '=== 4 passed in 61.0s (0:01:01) ==='"),
        Step("b", "echo '=== 2 failed, 1 passed, 2 errors in 1.0s ==='; false"),
        Step("c", "false"),
    )

    expected = "===== 3 failed, 2 error, 8 passed, 1 skipped, 1 of 3 steps in 75.00s (1:15) ====="
    assert expected == runner.closing_line(jobs, 75)


def test_the_summary_names_each_skipped_check_once(run):
    jobs, _display = run(
        Step("a", "echo '10:00:00  skipped: shellcheck, because'; echo '10:00:01  skipped: shellcheck, because'"),
        Step("b", "echo 'SKIPPED [4] tests/unit/test_x.py:9: needs root'"),
    )

    expected = ["Skipped in a: shellcheck, because", "Skipped in b: 4 of the tests in test_x.py: needs root"]
    assert expected == runner.skipped_lines(jobs)


def test_the_summary_names_the_first_failed_tests(run, tmp_path):
    tests = ["def test_a(unknown): pass", "def test_b(): assert 0, 'x' * 999"]
    tests += [f"def test_{name}(): assert 0" for name in "cdefg"]
    (tmp_path / "test_x.py").write_text("\n".join(tests))
    command = f"cd {tmp_path}; env -i CI=true {sys.executable} -m pytest -rEf"

    jobs, _display = run(Step("a", command), Step("b", "echo 'ERROR tests/test_y.py is only mentioned'"))

    lines = runner.failed_lines(jobs)
    assert [f"Failed in a: test_x.py::test_{name}" for name in "abcde"] == [line.split(" - ")[0] for line in lines]
    assert "Failed in a: test_x.py::test_c - assert 0" == lines[2]
    assert len("Failed in a: ") + runner.MAX_FAILURE_LENGTH == len(lines[1])


def test_the_summary_has_the_error_of_a_test_whose_name_fills_the_line(run, tmp_path):
    name = "test_" + "x" * 80
    (tmp_path / "test_x.py").write_text(f"def {name}(): raise ValueError('first\\nsecond')")

    jobs, _display = run(Step("a", f"cd {tmp_path}; env -i {sys.executable} -m pytest -rf"))

    assert [f"Failed in a: test_x.py::{name} - ValueError: first"] == runner.failed_lines(jobs)


@pytest.mark.parametrize(
    ("expected", "text"),
    [
        ("building etcd: 3 of 9 packages", "10:00:00  building etcd: 3 of 9 packages\nnoise"),
        ("45% of the tests done", "\x1b[32m....\x1b[0m\x1b[32m [ 45%]\x1b[0m"),
        ("running 4000 tests", "2 workers [4000 items]"),
        ("modules on Python 3.9, 5% of the tests done", "Unit test modules with Python 3.9\n.... [  5%]"),
        ("sanity test import on Python 3.9", 'Running sanity test "import" on Python 3.9'),
        ("sanity test pylint", 'Running sanity test "pylint"\nInstalling requirements for Python 3.13 [venv]'),
        ("master-1 boots", "10:00:00  note: master-1 boots"),
        ("finishing the installation of 2 Debian packages", "0 upgraded, 2 newly installed" + "\nSetting up a (1)" * 2),
        (
            "converge, task 2: etcd : Start etcd",
            "INFO     smoke \u279c converge: Executing\nTASK [a] ***\nTASK [quorum.kube.etcd : Start etcd] ***\nok",
        ),
        (
            "unpacking Debian package 2 of 4",
            "1 upgraded, 3 newly installed, 0 to remove\nGet:1 a\nUnpacking a (1) ...\nUnpacking b (1) ...",
        ),
    ],
)
def test_the_status_is_the_last_progress_in_the_output(expected, text):
    output = Output()
    for line in text.splitlines():
        output.read(line)

    assert expected == output.status


def test_selected_steps_bring_the_steps_that_they_need():
    expected = ["python", "programs", "hosts", "cluster", "failover"]

    assert expected == [step.name for step in runner.select(plans.DEMO, ["failover"])]


@pytest.mark.parametrize("name", plans.PLANS)
def test_each_step_comes_after_the_steps_that_it_needs(name):
    earlier = set()
    for step in plans.PLANS[name]:
        assert set(step.needs) <= earlier
        earlier.add(step.name)
