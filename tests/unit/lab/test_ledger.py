"""`make test-all` skips only what has passed with the same files and settings. A scenario resumes at its failure."""

from __future__ import annotations

import re
import subprocess

import pytest
import yaml
from quorum_ci import affected, runner, sequence
from quorum_ci.ledger import Ledger
from quorum_ci.runner import Job, Step


class Silent:
    def __init__(self):
        self.messages = []

    def message(self, _job, text):
        self.messages.append(text)

    def output(self, line): ...

    def finished(self, job): ...

    def refresh(self, jobs): ...


@pytest.fixture
def checkout(tmp_path, monkeypatch):
    root = tmp_path / "checkout"
    root.mkdir()
    script = """
        mkdir -p molecule/a molecule/b; touch code.py molecule/a/molecule.yml molecule/b/molecule.yml
        git init; git add .; git -c user.name=a -c user.email=a@example.com commit -m first
    """
    subprocess.run(["bash", "-ec", script], cwd=root, check=True, capture_output=True)
    monkeypatch.setattr(affected, "ROOT", root)
    monkeypatch.setattr(runner, "POLL_SECONDS", 0.01)
    monkeypatch.chdir(root)
    return root


def run(checkout, *steps):
    """Run the steps as `make test-all` does. Return the names of those that ran, and the messages."""
    ledger, display = Ledger(checkout.parent / "ledger", steps), Silent()
    jobs = [Job(step, checkout.parent) for step in steps]
    for job in jobs:
        ledger.restore(job)
    runner.run(jobs, display, keep_going=True, record=ledger.record)
    return [job.step.name for job in jobs if job.started], display.messages


def results(checkout, *steps):
    return [re.split(" {2,}", line)[1] for line in Ledger(checkout.parent / "ledger", steps).table()[1:-1]]


def test_a_second_run_repeats_only_what_has_failed(checkout):
    steps = Step("a", "true"), Step("b", "false")

    assert ["a", "b"] == run(checkout, *steps)[0]
    assert ["b"] == run(checkout, *steps)[0]
    assert ["passed", "failed", "not run"] == results(checkout, *steps, Step("c", "exit 0"))


@pytest.mark.parametrize(
    ("change", "expected"),
    [
        ("echo more >code.py", ["lint"]),
        ("chmod +x code.py", ["lint"]),
        ("rm code.py", ["lint"]),
        ("touch molecule/a/new.yml", ["lint", "a"]),
        ("echo more >molecule/b/molecule.yml", ["lint", "b"]),
        ("git -c user.name=a -c user.email=a@example.com commit --allow-empty -m same", []),
    ],
)
def test_a_change_repeats_the_checks_and_the_scenarios_that_use_the_file(checkout, change, expected):
    steps = Step("lint", "true"), Step("a", ": a", scenarios=["a"]), Step("b", ": b", scenarios=["b"])
    run(checkout, *steps)

    subprocess.run(["bash", "-ec", change], check=True, capture_output=True)

    assert expected == run(checkout, *steps)[0]


def test_a_result_counts_only_for_its_version_of_kubernetes(checkout, monkeypatch):
    run(checkout, Step("a", "true"))
    monkeypatch.setenv("QUORUM_KUBE_VERSION", "1.2.3")

    assert ["not run"] == results(checkout, Step("a", "true"))


@pytest.mark.parametrize(
    ("command", "reason"),
    [
        ("echo edited >code.py", "its files have changed while it ran"),
        ("echo '10:00:00  partial: 2 of its steps are old'", "2 of its steps are old"),
    ],
)
def test_a_pass_that_has_not_seen_one_state_of_the_files_is_not_recorded(checkout, command, reason):
    assert [f"not recorded, because {reason}"] == run(checkout, Step("a", command))[1]
    assert [] == list((checkout.parent / "ledger").iterdir())


def test_a_step_that_does_not_run_again_keeps_its_counts_and_its_skipped_checks(checkout):
    step = Step("a", "echo '=== 3 passed in 1.0s ==='; echo '10:00:00  skipped: shellcheck'")
    run(checkout, step)
    job = Job(step, checkout.parent)

    Ledger(checkout.parent / "ledger", [step]).restore(job)

    assert ({"passed": 3}, ["Skipped in a: shellcheck"]) == (job.output.counts, runner.skipped_lines([job]))


def test_selected_steps_of_a_scenario_follow_its_setup():
    expected = ["create", "prepare", "converge", "side_effect upgrade.yml", "side_effect restore.yml"]

    assert expected == sequence.selected_steps("operate", ["restore", "upgrade"])
    with pytest.raises(ValueError, match=r"no such step in operate: upgrde \(expected some of create, "):
        sequence.selected_steps("operate", ["upgrde"])


def test_a_scenario_without_a_sequence_has_the_common_one():
    common = yaml.safe_load((sequence.MOLECULE / "config.yml").read_text())["scenario"]["test_sequence"]

    assert common[1:-1] == sequence.selected_steps("hosts")


def test_a_run_resumes_only_the_same_steps_and_knows_those_that_ran_with_other_files(tmp_path):
    first = sequence.Progress(tmp_path / "progress.json", "old")
    assert not first.is_start_of({"a": ["create"]})
    first.add("a", "create")
    second = sequence.Progress.load(first.path, "new")
    second.add("a", "converge")

    assert (2, 0, 1) == (second.count("a"), second.count("b"), second.outdated)
    assert second.is_start_of({"a": ["create", "converge", "verify"], "b": ["create"]})
    assert not second.is_start_of({"a": ["create", "check", "converge"]})
    assert not second.is_start_of({"b": ["create", "converge"]})
