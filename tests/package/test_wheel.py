# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The wheel in fresh virtual environments: alone, with ansible-core, and with Helm and kustomize."""

from __future__ import annotations

import json
import os
import re
import zipfile
from pathlib import Path

import pytest
import yaml

VERSION = yaml.safe_load((Path(__file__).parents[2] / "galaxy.yml").read_bytes())["version"]
INSTALL = '"$UV" venv --python "$PYTHON" ../venv; "$UV" pip install "$WHEEL"'


@pytest.mark.parametrize("python", os.environ["QUORUM_KUBE_PYTHONS"].splitlines(), ids=os.path.basename)
def test_the_command_needs_no_ansible_and_agrees_with_the_action(sh, project, python):
    sh(f'{INSTALL}; cp -r "$SOURCE"/examples/{{manifests,policy.yml,gate/nodes.yml}} .', PYTHON=python)
    command = "kubectl-gate -f manifests --snapshot nodes.yml --policy policy.yml --report gate.html -o json"
    options = {"src": "manifests", "snapshot": "nodes.yml", "policy": "policy.yml", "report": "action.json"}

    installed = {each["name"] for each in json.loads(sh('"$UV" pip list --format json'))}
    assert {"jmespath", "pysocks", "pyyaml", "quorum-kube", "urllib3"} == installed
    assert f"kubectl-gate {VERSION}\n" == sh("kubectl-gate --version")
    report = sh(command, 1)
    assert {"invalid", "policy"} <= {each["rule"].split("/")[0] for each in json.loads(report)["findings"]}

    sh('"$UV" pip install "ansible-core>=2.20,<2.23"')
    sh("ansible-playbook quorum.kube.gate" + "".join(f" -e kube_gate_{key}={options[key]}" for key in options), 2)
    assert report == (project / "action.json").read_text() == sh(command, 1)
    collections = json.loads(sh("ansible-galaxy collection list quorum.kube --format json"))
    assert [{"quorum.kube": {"version": VERSION}}] == list(collections.values())


@pytest.mark.parametrize(
    "install",
    [
        """pip install "$WHEEL[ansible,cel]" --no-compile""",
        """pip install ansible-core -r "$SOURCE/meta/ee-requirements.txt" --no-compile
        ansible-galaxy collection install --no-deps "$QUORUM_KUBE_DIST"/quorum-kube-*.tar.gz""",
    ],
    ids=["pip", "galaxy"],
)
def test_plain_pip_and_galaxy_work_on_a_python_without_the_cel_library(sh, install):
    sh(f'"$PYTHON" -m venv ../venv; {install}', PYTHON=os.environ["QUORUM_KUBE_PYTHONS"].splitlines()[-1])

    output = sh('ansible-playbook -i localhost, quorum.kube.gate -e kube_gate_src="$SOURCE/examples/gate/release" 2>&1')

    assert "Python 3.15." in sh("python --version")
    assert "gate: accepted" in output
    assert "WARNING" not in output


def test_the_wheel_has_everything_that_the_tarball_runs(sh):
    sh('tar -xzf "$QUORUM_KUBE_DIST"/quorum-kube-*.tar.gz; python -m zipfile -e "$WHEEL" .')
    sh("rm {.,ansible_collections/quorum/kube}/roles/*/README.md")  # In the tarball, their links lead to Galaxy.
    sh("for part in meta playbooks plugins roles; do diff -r $part ansible_collections/quorum/kube/$part; done")


def test_the_help_names_the_directory_that_has_the_pages_and_the_examples(sh):
    directory = sh(f"{INSTALL}; kubectl-gate --help").split()[-1]

    sh(f'for part in CHANGELOG.md docs examples/one-vm; do diff -r "$SOURCE"/$part {directory}/$part; done')


def test_a_wheel_from_a_used_checkout_has_no_secret(sh):
    sh('tar -xzf "$QUORUM_KUBE_DIST"/quorum_kube-*.tar.gz')
    sh("cd quorum_kube-*/examples/one-vm; mkdir .kube; touch .kube/leak.conf leak.{db,key,vault} leak-admin.conf")

    assert "/leak" not in sh("cd quorum_kube-*; hatchling build --target wheel; python -m zipfile -l dist/*.whl")


def test_the_sdist_builds_the_same_wheel(sh):
    sh('tar -xzf "$QUORUM_KUBE_DIST"/quorum_kube-*.tar.gz')
    sh('cd quorum_kube-*; hatchling build --target wheel; cmp dist/*.whl "$WHEEL"')


def test_the_description_on_pypi_has_no_relative_link_or_image(wheel):
    metadata = zipfile.Path(wheel, f"quorum_kube-{VERSION}.dist-info/METADATA").read_text(encoding="utf-8")

    assert "kubectl-gate -f" in metadata
    assert [] == re.findall(r"""(?:\]\(|(?:href|src)=["'])(?!https://).*""", metadata)


def test_a_helm_chart(sh):
    sh(f"{INSTALL}; helm create chart")

    assert "gate: accepted" in sh("helm template chart | kubectl-gate -f -")
    assert "spec.replicas" in sh("helm template chart --set replicaCount=-1 | kubectl-gate -f -", 1)
    assert "gate: accepted" in sh("kubectl-gate -f chart")
    assert "no object" in sh("helm template missing | kubectl-gate -f - 2>&1", 2)


def test_a_kustomization(sh):
    sh(f"{INSTALL}; cd manifests; kustomize create --autodetect")
    sh("mkdir prod; cd prod; kustomize create --resources ../manifests --nameprefix UPPER-")
    sh("sed -i /^apiVersion/d prod/kustomization.yaml")  # It is optional.

    assert "gate: accepted (no findings; scheduling not checked" in sh("kubectl-gate -k manifests")
    assert "Deployment default/UPPER-web  prod/kustomization.yaml" in sh("kubectl-gate -k prod", 1)
