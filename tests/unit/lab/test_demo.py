"""How many hosts `make demo`, `make chaos` and `make conformance` start, and what they install."""

from __future__ import annotations

import os
import re
import shutil
import subprocess
from pathlib import Path

import pytest
from quorum_ci import plans

ROOT = Path(plans.__file__).resolve().parents[2]
THREE = "master-1,master-2,master-3"
FIVE = f"{THREE},node-1,node-2"
# A real lab needs root and podman. This one lists the hosts in PRESENT, and prints any other command.
LAB = """\
#!/bin/sh
[ "$1" = status ] || exec echo "$@"
[ -n "$PRESENT" ] || { echo there is no lab quorum; exit 1; }
echo "$PRESENT" | tr , '\\n'
"""


@pytest.fixture(name="make")
def make_in_a_copy(tmp_path):
    """Run make with the real Makefile and .ci/demo. Of the pipeline, only the step that starts the hosts runs."""
    (tmp_path / ".ci").mkdir()
    (tmp_path / "molecule/lab").mkdir(parents=True)
    for name in ("Makefile", ".ci/demo", ".ci/lib.sh"):
        shutil.copy(ROOT / name, tmp_path / name)
    (step,) = (step for step in plans.DEMO_LAB if step.name == "hosts")
    for name, text in (("molecule/lab/lab", LAB), (".ci/pipeline", f"#!/bin/sh\n{step.command}\nexit 1\n")):
        (tmp_path / name).write_text(text)
        (tmp_path / name).chmod(0o755)

    def make(command, present, **environment):
        env = {"PATH": os.environ["PATH"], "QUORUM_KUBE_CACHE": str(tmp_path), "PRESENT": present, **environment}
        done = subprocess.run(["make", *command.split()], cwd=tmp_path, env=env, capture_output=True, check=False)
        return re.findall(r"(?m)^(?:up|error:) .*", (done.stdout + done.stderr).decode())

    return make


@pytest.mark.parametrize(
    ("command", "present", "expected"),
    [
        pytest.param("demo", "", THREE, id="three by default"),
        pytest.param("demo HOSTS=5", "", FIVE, id="five on request"),
        pytest.param("demo", THREE, THREE, id="a second run keeps three"),
        pytest.param("demo", FIVE, FIVE, id="a second run keeps five"),
        pytest.param("demo INVENTORY=own.yml", "", FIVE, id="another inventory can name any host"),
        pytest.param("chaos", "", FIVE, id="chaos takes five"),
        pytest.param("conformance", FIVE, FIVE, id="conformance takes five"),
    ],
)
def test_each_command_starts_the_hosts_that_it_needs(make, command, present, expected):
    assert [f"up --minimal --hosts={expected}"] == make(command, present)


def test_a_variable_of_that_name_in_the_environment_selects_nothing(make):
    assert [f"up --minimal --hosts={THREE}"] == make("demo", "", HOSTS="web1 web2")


@pytest.mark.parametrize(
    ("command", "present", "wanted", "found"),
    [("demo HOSTS=5", THREE, 5, 3), ("demo HOSTS=3", FIVE, 3, 5), ("chaos", THREE, 5, 3), ("demo", "master-1", 3, 1)],
)
def test_a_lab_with_another_number_of_hosts_is_not_changed(make, command, present, wanted, found):
    problem = f"this command needs a lab of {wanted} hosts, and the present one has {found}"

    assert [f"error: {problem}; remove it first with: make lab-down"] == make(command, present)


@pytest.mark.parametrize(
    ("command", "expected"),
    [
        ("demo HOSTS=4", "HOSTS is '4' (expected 3 or 5)"),
        ("chaos HOSTS=3", "HOSTS is '3' (expected 5; only make demo can use 3)"),
        ("conformance HOSTS=3", "HOSTS is '3' (expected 5; only make demo can use 3)"),
    ],
)
def test_any_other_number_of_hosts_is_refused(make, command, expected):
    assert [f"error: {expected}"] == make(command, "")


def requirements(name):
    return set(re.findall(r"(?m)^\w.*", (ROOT / "tests/requirements" / name).read_text(encoding="utf-8")))


def test_the_demo_has_the_versions_of_the_tests():
    assert set() == requirements("demo.txt") - requirements("core-2.22.txt")
