"""The programs and images that the hosts of a lab install, and their versions."""

from __future__ import annotations

import os
import subprocess
from pathlib import Path

from quorum_lab.access import Access
from quorum_lab.errors import LabError
from quorum_lab.process import locked, say
from quorum_lab.settings import Settings

FETCH = Path(__file__).resolve().parents[3] / "tests" / "assets" / "fetch"
VERSION_VARIABLES = {
    "kubernetes": "kube_version",
    "etcd": "etcd_version",
    "containerd": "container_runtime_version",
    "cni-plugins": "container_runtime_cni_version",
    "crictl": "container_runtime_crictl_version",
}


def fetch(*programs: str) -> list[Path]:
    """Return the directories of these programs in the cache. If that fails, exit after its error message."""
    result = subprocess.run([FETCH, "--copy", *programs], stdout=subprocess.PIPE, text=True, check=False)
    if result.returncode:
        raise SystemExit(result.returncode)
    return [Path(line) for line in result.stdout.splitlines()]


def provide(settings: Settings) -> None:
    """Fetch everything that a cluster needs, and put the versions into the inventory of the lab.

    A lab keeps its versions until `lab down`, because site does not change the version of a running cluster.
    """
    access = Access(settings)
    requested = os.environ.get("QUORUM_KUBE_VERSION", "").removeprefix("v")
    current = access.versions().get("kube_version")
    if current and requested not in ("", current):
        raise LabError(f"the hosts have Kubernetes {current}, not {requested}; remove them first with `make lab-down`")
    if current:
        say(f"note: using Kubernetes {current}, as in the previous run on these hosts")
        fetch(f"cluster@{current}")
        return
    directories = fetch("cluster", "crictl")
    found = dict(directory.name.rsplit("-v", 1) for directory in directories)
    variables = {variable: found[project] for project, variable in VERSION_VARIABLES.items() if project in found}
    if not any((directory / "metrics-server.tar").exists() for directory in directories):
        say("note: skipping the optional metrics-server; to build it, run tests/assets/fetch metrics-server")
        variables["kube_metrics_server"] = "false"
    with locked(settings.lock, f"another command changes the lab {settings.name}"):
        access.save_versions(variables)
