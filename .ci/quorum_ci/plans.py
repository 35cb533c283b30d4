"""The steps of each pipeline. A step comes after those that it needs; in a pool, earlier steps start first."""

from __future__ import annotations

import os
import re
from collections.abc import Sequence
from dataclasses import replace

from quorum_ci.runner import Pool, Step

CORES = len(os.sched_getaffinity(0))
# Scenarios can time out on a busy CPU, so checks run at a lower priority.
# In half cores. An idle cluster uses most of a core, so two of them on two cores take longer than one after the other.
LABS, CLUSTER_WEIGHT, ROLE_WEIGHT = Pool("labs", min(2 * CORES + 1, 12)), 3, 2
CHECKS = Pool("checks", CORES, niceness=10)
DOWNLOADS = Pool("downloads", 1, CHECKS.niceness)
# For checks that only compute: they have no timeout, download nothing, and start no session with a priority of its own.
SPARE_TIME = Pool("spare time", CORES, niceness=19, idle=True)

LAB_NAME = os.environ.get("QUORUM_LAB_NAME") or "test"
FIRST_SUBNET = os.environ.get("QUORUM_LAB_SUBNET") or "172.19.200.0/24"
PREBUILT = {"QUORUM_KUBE_PREBUILT": "yes"}
# One repeatable round. `make scenario NAME=chaos` runs three, with a new seed.
CHAOS = {"QUORUM_KILLS": "1", "QUORUM_SEED": "1370"}

# The scenarios of a group share their hosts and API servers: each leaves them as the next one needs them.
# Long groups come first, so that all labs finish at about the same time.
SCENARIO_GROUPS = (
    ("operate",),
    ("adopt",),
    ("dual_stack",),
    ("edits",),
    ("systems",),
    ("cloud",),
    ("two_hosts",),
    ("platform",),
    ("site", "chaos"),
    ("drift",),
    ("etcd_upgrade",),
    ("external_lb",),
    ("smoke",),
    ("one_vm",),
    ("etcd",),
    ("node_labels", "haproxy"),
    ("etcd_restore",),
    ("ssh_trust",),
    ("ip6",),
    ("preflight",),
    ("hosts",),
    ("cluster",),
    ("keepalived", "failover"),
)
# These count changes of the active host, and keepalived takes a host that is silent for 0.4 s for dead.
# So no other lab runs at the same time.
EXCLUSIVE = {"failover", "cluster"}
WITH_KUBELETS = {
    *("adopt", "cloud", "cluster", "drift", "dual_stack", "edits"),
    *("one_vm", "operate", "platform", "smoke", "systems", "two_hosts"),
}
# What scenarios need in addition to the step `programs`.
ETCD_VERSIONS = "{etcd,etcdctl,etcdutl}@{3.5.33,3.6.14,3.7.3}"
PROGRAMS = {
    "adopt": "cluster@{1.29.4,1.30.3,1.31.4,1.32.3,1.33.4,1.34.3}",
    "cluster": "metrics-server",
    "dual_stack": "cluster@1.33.4 cluster@1.34.3",
    "etcd": ETCD_VERSIONS,
    "etcd_restore": "{etcd,etcdctl,etcdutl}@3.6.14",
    "etcd_upgrade": ETCD_VERSIONS,
    "operate": "cluster@1.33.4 cluster@1.34.3",
    "platform": "addon-images kustomize",
    "systems": "{etcd,etcdctl,etcdutl}@3.6.14 {containerd,containerd-shim-runc-v2,ctr}@2.4.2 "
    "{bridge,host-local,loopback,portmap}@1.10.0",
    "two_hosts": "cluster@1.33.4 cluster@1.34.3",
}

PYTHON = Step("python", '. .ci/lib.sh; venv "$(oldest_core)"')
NEWEST_PYTHON = Step("newest-python", '. .ci/lib.sh; venv "$(newest_core)"')
HOST_IMAGE = Step("host-image", "molecule/lab/lab image")


def check(name: str, command: str, *needs: str, **env: str) -> Step:
    return Step(name, command, ["python", *needs], CHECKS, env=env)


def step_name(group: Sequence[str]) -> str:
    return f"scenario-{'+'.join(group)}"


def scenarios(number: int, *names: str, **env: str) -> Step:
    """Return the step that runs these scenarios in a lab of their own."""
    # Inside a playbook, a long download or build would show no progress.
    fetch = "".join(f"tests/assets/fetch --copy {PROGRAMS[name]}; " for name in names if name in PROGRAMS)
    if "chaos" in names:
        env |= CHAOS
    subnet = re.sub(r"\d+(?=\.0/24$)", lambda third: str((int(third[0]) + number) % 256), FIRST_SUBNET)
    return Step(
        step_name(names),
        f"{fetch}.ci/scenarios {' '.join(names)}",
        ["python", "host-image", "programs"],
        LABS,
        weight=ROLE_WEIGHT if WITH_KUBELETS.isdisjoint(names) else CLUSTER_WEIGHT,
        exclusive=not EXCLUSIVE.isdisjoint(names),
        env={"QUORUM_LAB_NAME": f"{LAB_NAME}-{number}", "QUORUM_LAB_SUBNET": subnet, **env},
        scenarios=names,
    )


DEMO_LAB = (
    Step("python", '. .ci/lib.sh; venv "$(oldest_core)"'),
    Step("programs", "molecule/lab/lab programs", env=PREBUILT),
    Step("hosts", "molecule/lab/lab up"),
)
DEMO = (
    *DEMO_LAB,
    Step("offline-gate", ".ci/demo offline_gate", ["python"], verbose=True),
    Step("cluster", ".ci/demo cluster", ["python", "programs", "hosts"]),
    Step("failover", ".ci/demo failover", ["cluster"], verbose=True),
    Step("live-gate", ".ci/demo live_gate", ["failover"], verbose=True),
    Step("why", ".ci/demo why", ["live-gate"], verbose=True),
    Step("status", ".ci/demo status", ["why"], verbose=True),
    Step("summary", ".ci/demo summary", ["offline-gate", "status"], verbose=True),
)

# For every change. These need no root, and start no host.
TEST = (
    PYTHON,
    check("unit", ".ci/unit --quick"),
    check("gate", ".ci/kubernetes --gate", **PREBUILT),
    check("lint", ".ci/lint"),
)
PLAYBOOKS = check("playbooks", ".ci/playbooks --quick")
SANITY = check("sanity", ".ci/sanity --quick", "newest-python")
# import and pylint take most of the time of sanity, so only `make test-all` and `make test-matrix` run them.
SHORT_SANITY = f"{SANITY.command} --skip-test=import --skip-test=pylint"
ANSIBLE_LINT = check("ansible-lint", ".ci/ansible-lint --quick")
SHORT_CHECKS = (
    check("reports", ".ci/reports", "newest-python"),
    check("integration", ".ci/integration --quick", "newest-python"),
)
BEFORE_UPGRADE = (
    PYTHON,
    NEWEST_PYTHON,
    HOST_IMAGE,
    Step("programs", "tests/assets/fetch cluster", env=PREBUILT),
    replace(check("sanity-tools", f"{SHORT_SANITY} --prime-venvs", "newest-python"), pool=DOWNLOADS),
    scenarios(0, "smoke", **PREBUILT),
    # Like a scenario, it waits for real servers, with timeouts. On two cores it follows smoke, which needs the image.
    replace(
        check("kubernetes", ".ci/kubernetes --others", "programs", **PREBUILT),
        pool=LABS,
        weight=CLUSTER_WEIGHT,
        after=["host-image"],
    ),
    replace(PLAYBOOKS, weight=min(CORES, 4)),  # the number of its processes
    *SHORT_CHECKS,
)
EARLIER = [step.name for step in BEFORE_UPGRADE]
# What .ci/run adds to `make test`.
TEST_MORE = (
    *BEFORE_UPGRADE,
    # It allows no failed request, and haproxy takes API servers without CPU time for dead.
    # But much of it is waiting, and that time goes to the steps below.
    replace(scenarios(1, "two_hosts", **PREBUILT), after=EARLIER),
    replace(check("sanity", SHORT_SANITY, "sanity-tools"), pool=SPARE_TIME, after=EARLIER),
    replace(ANSIBLE_LINT, pool=SPARE_TIME, after=EARLIER),
)

ALL_SCENARIOS = [scenarios(number, *group) for number, group in enumerate(SCENARIO_GROUPS, 1)]

TEST_ALL = (
    PYTHON,
    NEWEST_PYTHON,
    HOST_IMAGE,
    # At the priority of the checks, so that these finish during a long build.
    Step("programs", "tests/assets/fetch cluster", pool=Pool("builds", 1, CHECKS.niceness)),
    *ALL_SCENARIOS,
    check("kubernetes", ".ci/kubernetes", "programs"),
    check("docs", ".ci/docs --check", "newest-python"),
    # The longest come first, so that none of them runs alone at the end.
    PLAYBOOKS,
    SANITY,
    ANSIBLE_LINT,
    *SHORT_CHECKS,
    check("unit", ".ci/unit --quick"),
    check("lint", ".ci/lint"),
    check("package", ".ci/package", "newest-python"),
    check("offline", ".ci/offline", "newest-python", "programs"),
)
# For a release: the checks on every Python and every ansible-core.
TEST_MATRIX = (
    PYTHON,
    NEWEST_PYTHON,
    *(
        check(name, f".ci/{name}", "newest-python")
        for name in ("sanity", "unit", "playbooks", "ansible-lint", "integration")
    ),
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
    "scenarios": (PYTHON, HOST_IMAGE, Step("programs", "tests/assets/fetch cluster"), *ALL_SCENARIOS),
}
# These skip the steps that have passed with the same files.
RESUMING = ("test-all", "test-matrix")
# These record their results. A step with the same command and settings counts for `make test-all`, too.
RECORDED = ("test", "test-more", "scenarios", *RESUMING)
