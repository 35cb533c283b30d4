# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fixtures for the tests of the built wheel. `.ci/package` runs them in a copy of the checkout."""

from __future__ import annotations

import os
import shutil
import subprocess
from pathlib import Path

import pytest
from quorum_assets.conda import CondaPackages

PROGRAMS = {
    "actionlint": ("actionlint", "v1.7.12"),
    "helm": ("kubernetes-helm", "v4.2.0"),
    "kustomize": ("kustomize", "v5.8.1"),
}


@pytest.fixture(scope="session")
def wheel():
    (path,) = Path(os.environ["QUORUM_KUBE_DIST"]).glob("*.whl")
    return path


@pytest.fixture(scope="session")
def programs():
    """Return the directories of `PROGRAMS`, which are downloaded once."""
    directories = []
    for name, (package, version) in PROGRAMS.items():
        directory = Path(os.environ["QUORUM_KUBE_CACHE"], "tools", f"{name}-{version}")
        if not (directory / name).exists():
            directory.mkdir(parents=True, exist_ok=True)
            source = CondaPackages({name: package})
            assert version in source.versions(), f"cannot get {package} {version} from conda-forge"
            source.install(version, [name], directory)
        directories.append(str(directory))
    return directories


@pytest.fixture
def project(tmp_path, pytestconfig):
    """Return a copy of the example project."""
    return shutil.copytree(pytestconfig.rootpath / "examples/ci", tmp_path / "project")


@pytest.fixture
def sh(project, wheel, programs, pytestconfig):
    """Return a function that runs a script in the project, asserts its exit code, and returns its output.

    `../venv` is active once a script creates it. No variable leads Python or Ansible to another copy of the collection.
    """
    environment = {key: value for key, value in os.environ.items() if not key.startswith(("ANSIBLE", "GIT_", "PYTHON"))}
    environment.update(
        ANSIBLE_HOME=f"{project.parent}/ansible",
        PATH=os.pathsep.join([f"{project.parent}/venv/bin", *programs, os.environ["PATH"]]),
        PRE_COMMIT_HOME=f"{project.parent}/pre-commit",
        PYTHON=os.environ["QUORUM_KUBE_PYTHONS"].splitlines()[0],
        SOURCE=str(pytestconfig.rootpath),
        VIRTUAL_ENV=f"{project.parent}/venv",
        WHEEL=str(wheel),
    )

    def run(script, code=0, **variables):
        command, env = ["bash", "-eo", "pipefail", "-c", script], {**environment, **variables}
        process = subprocess.run(command, cwd=project, env=env, input="", capture_output=True, text=True, check=False)
        assert code == process.returncode, process.stdout + process.stderr
        return process.stdout

    return run
