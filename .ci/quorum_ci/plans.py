"""The steps of each pipeline. A step comes after those that it needs; in a pool, earlier steps start first."""

from __future__ import annotations

import os

from quorum_ci.layout import scenario_names
from quorum_ci.runner import Pool, Step

# Checks only compute, so they yield the CPU to steps that wait for real servers, with timeouts.
CHECKS = Pool("checks", len(os.sched_getaffinity(0)), niceness=10)
# An idle cluster uses most of a core, so two labs on two cores take longer than one after the other.
LAB = Pool("lab", 1)
PREBUILT = {"QUORUM_KUBE_PREBUILT": "yes"}
TURNS = "test_no_field_does_harm_in_its_turn"

PYTHON = Step("python", '. .ci/lib.sh; venv "$NEWEST_CORE"')


def check(name: str, command: str, **env: str) -> Step:
    return Step(name, command, ["python"], CHECKS, env=env)


DEMO_LAB = (
    Step("python", ". .ci/lib.sh; demo_venv"),
    Step("programs", "molecule/lab/lab programs", env=PREBUILT),
    Step("hosts", ".ci/demo hosts"),
)
DEMO = (
    *DEMO_LAB,
    Step("offline-gate", ".ci/demo offline_gate", ["python"], verbose=True),
    Step("cluster", ".ci/demo cluster", ["python", "programs", "hosts"]),
    Step("failover", ".ci/demo failover", ["cluster"], verbose=True),
    Step("live-gate", ".ci/demo live_gate", ["failover"], verbose=True),
    Step("capacity", ".ci/demo capacity", ["live-gate"], verbose=True),
    Step("why", ".ci/demo why", ["capacity"], verbose=True),
    Step("status", ".ci/demo status", ["why"], verbose=True),
    Step("summary", ".ci/demo summary", ["offline-gate", "status"], verbose=True),
)

# For every change. These need no root, and start no host.
TEST = (
    PYTHON,
    check("unit", ".ci/unit --quick"),
    check("gate", ".ci/kubernetes --gate", **PREBUILT),
    check("guards", ".ci/playbooks --numprocesses=0 -m quick"),
    check("lint", ".ci/lint"),
)
# The second phase of .ci/run.
TEST_MORE = (
    PYTHON,
    Step("kubernetes", ".ci/kubernetes --others --durations=20", ["python"], env=PREBUILT),
    check("playbooks", f".ci/playbooks --durations=20 -m 'not quick' -k 'not {TURNS}'"),
    check("hosts-unit", ".ci/unit --hosts"),
    check("integration", ".ci/integration --quick"),
    check("oldest", ".ci/oldest", **PREBUILT),
)
# The checks without hosts that .ci/run leaves out. The longest come first, so that none runs alone at the end.
TEST_ALL = (
    PYTHON,
    check("kubernetes", ".ci/kubernetes"),
    check("docs", ".ci/docs --check"),
    check("turns", f".ci/playbooks -k {TURNS}"),
    check("sanity", ".ci/sanity --quick"),
    check("ansible-lint", ".ci/ansible-lint --quick"),
    check("reports", ".ci/reports"),
    check("package", ".ci/package"),
    check("jsonnet", ".ci/unit --jsonnet"),
    check("offline", ".ci/offline"),
    check("next-debian", ".ci/next-debian"),
)
SCENARIOS = (
    PYTHON,
    Step("host-image", "molecule/lab/lab image"),
    Step("programs", "tests/assets/fetch cluster"),
    *(
        Step(name, f".ci/scenarios --remove-hosts {name}", ["python", "host-image", "programs"], LAB)
        for name in scenario_names()
    ),
)
# For a release: the checks on every Python up to 3.14 and every ansible-core.
TEST_MATRIX = (
    PYTHON,
    *(check(name, f".ci/{name}") for name in ("sanity", "unit", "ansible-lint", "integration")),
    check("survey", ". .ci/lib.sh; QUORUM_KUBE_CORE=$OLDEST_CORE .ci/playbooks tests/playbooks/survey"),
)

PLANS = {
    "chaos": (*DEMO_LAB, Step("cluster", ".ci/demo chaos_cluster", ["python", "programs", "hosts"])),
    "conformance": (
        *DEMO_LAB,
        Step("cluster", ".ci/demo any_cluster", ["python", "programs", "hosts"]),
        # After the cluster, because its setup can time out beside a build.
        Step("e2e-programs", ".ci/demo e2e_programs", ["cluster"]),
        Step("e2e-images", ".ci/demo e2e_images", ["e2e-programs"]),
    ),
    "demo": DEMO,
    "test": TEST,
    "test-more": TEST_MORE,
    "test-all": TEST_ALL,
    "test-matrix": TEST_MATRIX,
    "scenarios": SCENARIOS,
}
