"""A scenario resumes at its failure, and molecule/results.md keeps one row for it."""

from __future__ import annotations

import subprocess
import time

import pytest
from quorum_ci import results, sequence
from quorum_ci.sequence import Progress

HEADER = ["# Results", "", "| scenario | result |", "|---|---|"]


@pytest.fixture(name="checkout")
def checkout_with_one_commit(tmp_path):
    (tmp_path / "molecule").mkdir()
    (tmp_path / results.RESULTS).write_text("\n".join(HEADER) + "\n")
    (tmp_path / "code.py").write_text("")
    script = "git init && git add . && git -c user.name=a -c user.email=a@example.com commit -m first"
    subprocess.run(["sh", "-c", script], cwd=tmp_path, check=True, capture_output=True)
    return tmp_path


def rows(checkout):
    return (checkout / results.RESULTS).read_text().splitlines()[len(HEADER) :]


def test_a_row_sums_the_steps_and_names_each_version_once(checkout):
    progress = Progress("smoke")
    progress.add("converge", 1, 100, {"kubelet": "1.33.4", "etcd": "3.5.30"})
    progress.add("upgrade", 2, 200, {"kubelet": "1.34.3", "etcd": "3.5.30"})

    results.record(checkout, progress, "passed", "0123abcd")

    today = time.strftime("%Y-%m-%d")
    assert [f"| `smoke` | passed | 0123abcd | {today} | etcd 3.5.30; kubelet 1.33.4, 1.34.3 | 3 | 5 |"] == rows(
        checkout
    )


def test_a_run_replaces_only_the_row_of_its_scenario(checkout):
    for name, result in (("smoke", "passed"), ("etcd", "passed"), ("etcd2", "passed"), ("etcd", "failed")):
        results.record(checkout, Progress(name), result, "0123abcd")

    expected = [["`etcd2`", "passed"], ["`etcd`", "failed"], ["`smoke`", "passed"]]
    assert expected == [row.removeprefix("| ").split(" | ")[:2] for row in rows(checkout)]


@pytest.mark.parametrize(
    ("changed", "has_commit"),
    [(results.RESULTS, True), ("code.py", False), ("new.py", False)],
    ids=["the row of another scenario", "an edited file", "a new file"],
)
def test_only_committed_files_have_a_commit(checkout, changed, has_commit):
    (checkout / changed).write_text("changed")

    assert has_commit == (results.clean_commit(checkout) is not None)


def test_selected_steps_of_a_scenario_follow_its_setup():
    expected = ["create", "prepare", "converge", "side_effect upgrade.yml"]

    assert expected == sequence.selected_steps("operate", ["upgrade"])


def test_an_unknown_step_is_an_error_that_lists_the_known_ones():
    with pytest.raises(ValueError, match=r"no such step in operate: upgrde \(expected some of create, "):
        sequence.selected_steps("operate", ["upgrde"])


@pytest.mark.parametrize(
    ("scenario", "steps", "expected"),
    [
        pytest.param("a", ["create", "converge", "verify"], True, id="the same steps"),
        pytest.param("a", ["create", "prepare", "converge"], False, id="other steps"),
        pytest.param("b", ["create", "converge", "verify"], False, id="another scenario"),
    ],
)
def test_a_run_resumes_only_what_has_begun(tmp_path, scenario, steps, expected):
    Progress("a", ["create", "converge"]).save(tmp_path / "progress.json")

    assert expected == Progress.load(tmp_path / "progress.json").is_start_of(scenario, steps)
