# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fixtures for tests against the real Kubernetes binaries. `control_plane` starts once per session."""

from __future__ import annotations

import os
import random
import time
from collections.abc import Iterator

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import FeatureGates, parse_feature_gates
from ansible_collections.quorum.kube.tests.kubernetes import totals
from ansible_collections.quorum.kube.tests.kubernetes.binaries import Binaries, BinariesMissing, find
from ansible_collections.quorum.kube.tests.kubernetes.client import Client
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import ControlPlane
from ansible_collections.quorum.kube.tests.kubernetes.discovery import Discovery
from ansible_collections.quorum.kube.tests.kubernetes.ports import reserved_port
from xdist.workermanage import WorkerController


def pytest_addoption(parser: pytest.Parser) -> None:
    group = parser.getgroup("kubernetes", "comparison with the real Kubernetes binaries")
    group.addoption("--pods", type=int, default=int(os.environ.get("N", "1500")), help="generated pods per comparison")
    group.addoption("--seed", type=int, default=int(os.environ.get("SEED", "0")), help="first seed; 0 picks one")
    group.addoption(
        "--kubernetes-version", default=os.environ.get("QUORUM_KUBE_VERSION", ""), help="Kubernetes version"
    )


@pytest.fixture(scope="session")
def binaries(pytestconfig: pytest.Config) -> Binaries:
    """Find the binaries. If they are missing, skip the tests, or fail if KUBERNETES_ASSETS is set."""
    try:
        return find(pytestconfig.getoption("kubernetes_version"))
    except BinariesMissing as reason:
        if os.environ.get("KUBERNETES_ASSETS"):
            pytest.fail(f"KUBERNETES_ASSETS: {reason}", pytrace=False)
        pytest.skip(f"the real binaries are missing: {reason}")


@pytest.fixture(scope="session")
def control_plane(binaries: Binaries) -> Iterator[ControlPlane]:
    """etcd, kube-apiserver and kube-scheduler, running for the whole session."""
    with ControlPlane(binaries) as running:
        yield running


@pytest.fixture(scope="session")
def client(control_plane: ControlPlane) -> Client:
    return control_plane.client


@pytest.fixture(scope="session")
def discovery(client: Client) -> Discovery:
    return Discovery(client)


@pytest.fixture(scope="session")
def kubernetes_version(control_plane: ControlPlane) -> str:
    """The version of the running API server, such as `1.37.2`."""
    return control_plane.version


@pytest.fixture(scope="session")
def gates(kubernetes_version: str) -> FeatureGates:
    """The default feature gates of the running API server."""
    return parse_feature_gates(kubernetes_version, None)


@pytest.fixture(scope="session")
def seed(pytestconfig: pytest.Config) -> int:
    """The first seed of this run. A failure prints the seed that reproduces it."""
    return int(pytestconfig.getoption("seed")) or random.Random(time.time_ns()).randrange(1, 10**9)


@pytest.fixture(scope="session")
def count(pytestconfig: pytest.Config) -> int:
    """The number of generated objects per comparison."""
    return int(pytestconfig.getoption("pods"))


@pytest.fixture
def port() -> Iterator[int]:
    """A port for a program that a test starts."""
    with reserved_port() as reserved:
        yield reserved


@pytest.fixture(scope="module")
def module_port() -> Iterator[int]:
    """A port for one program that serves all tests of a module."""
    with reserved_port() as reserved:
        yield reserved


def pytest_sessionfinish(session: pytest.Session) -> None:
    """In a worker of xdist, send the counts to the process that prints them."""
    if "PYTEST_XDIST_WORKER" in os.environ:
        counts = [(category, compared, totals.DIFFERENCES[category]) for category, compared in totals.TOTALS.items()]
        session.config.workeroutput["totals"] = counts


def pytest_testnodedown(node: WorkerController, error: object) -> None:
    if not error:
        for counts in node.workeroutput["totals"]:
            totals.count(*counts)


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter) -> None:
    """Show how many objects were compared."""
    lines = totals.lines()
    if lines:
        terminalreporter.section("compared with the real binaries")
    for line in lines:
        terminalreporter.line(line)


def pytest_report_header(config: pytest.Config) -> str:
    return f"generated objects: {config.getoption('pods')} (--pods or N)"
