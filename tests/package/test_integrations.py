# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The pre-commit hook, the GitHub Action and the GitLab template, on the project `examples/ci`."""

from __future__ import annotations

import json
from pathlib import Path
from xml.etree import ElementTree

import pytest
import yaml

ROOT = Path(__file__).parents[2]
WORKFLOW, TEMPLATE = ".github/workflows/gate.yml", "kubectl-gate.gitlab-ci.yml"
BREAK = "sed -i s/64Mi/64Gi/ manifests/web.yml"
BROKEN_LINE = 18
IMPORT_CEL = "python -I -c 'import cel_expr_python.cel'"
NODE_PORT = "{apiVersion: v1, kind: Service, metadata: {name: a}, spec: {type: NodePort, ports: [{port: 80}]}}"
CHEAT = f"echo '{NODE_PORT}' >manifests/a.yml; echo {{}} >policy.yml; echo 'exclude: [a.yml]' >.kubectl-gate.yaml"
COMMIT = "git add -A; git -c user.name=test -c user.email=test@example.com -c commit.gpgsign=false commit -qm test"
WARN = """echo '{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: a, image: a}],
  nodeSelector: {beta.kubernetes.io/os: linux}}}' >manifests/warning.yml"""


def read(path):
    return yaml.safe_load(path.read_bytes())


@pytest.mark.parametrize("file", [".pre-commit-config.yaml", WORKFLOW, ".gitlab-ci.yml"])
def test_the_documentation_shows_the_tested_files(project, file):
    assert (project / file).read_text().removeprefix("---\n") in (ROOT / "docs/ci.md").read_text()


def test_the_hook_stops_a_commit(sh, project):
    (repo,) = read(project / ".pre-commit-config.yaml")["repos"]
    sh(f'cp -r "$SOURCE" ../clone; cd ../clone; git init -q; {COMMIT}; git tag {repo["rev"]}')
    sh(f'sed -i "s|{repo["repo"]}|$PWD/../clone|" .pre-commit-config.yaml; git init -q; {COMMIT}')

    assert "Passed" in sh("pre-commit run")
    sh(f'"$PRE_COMMIT_HOME"/repo*/py_env-*/bin/{IMPORT_CEL}')
    assert "Deployment shop/web  manifests/web.yml" in sh(f"pre-commit install; {BREAK}; {COMMIT} 2>&1", 1)


def test_the_action_and_the_workflows_are_valid(sh, project):
    # actionlint reads only workflows, so it gets the steps of the action as one.
    action = read(ROOT / "action.yml")
    trigger = {"workflow_call": {"inputs": {name: {"type": "string"} for name in action["inputs"]}}}
    job = {"runs-on": "ubuntu-latest", "steps": action["runs"]["steps"]}
    (project / ".github/workflows/steps.yml").write_text(yaml.safe_dump({"on": trigger, "jobs": {"action": job}}))

    sh('check-jsonschema --builtin-schema github-actions "$SOURCE/action.yml"')
    sh(f"check-jsonschema --builtin-schema github-workflows {WORKFLOW}")
    for workflow in ROOT.glob(".github/workflows/*.yml"):
        (project / ".github/workflows" / workflow.name).write_bytes(workflow.read_bytes())
    sh(f'git init -q; cp "$SOURCE/action.yml" .; sed -i "s|YOUR_ORGANIZATION/.*|./|" {WORKFLOW}')
    sh("""actionlint -ignore 'label "ubuntu-26.04" is unknown'""")  # That runner is newer than this actionlint.


def test_the_scripts_of_the_action(sh, project, tmp_path):
    install, check, annotate = (step["run"] for step in read(ROOT / "action.yml")["runs"]["steps"] if "run" in step)
    inputs, output = read(project / WORKFLOW)["jobs"]["gate"]["steps"][-1]["with"], tmp_path / "output"
    args = inputs["args"]
    runner = {"RUNNER_TEMP": str(tmp_path), "GITHUB_ACTION_PATH": str(ROOT), "GITHUB_OUTPUT": str(output)}
    runner.update(GITHUB_EVENT_NAME="pull_request", GITHUB_SHA="HEAD", POLICY=inputs["policy"], BASELINE="")
    runner.update(CONFIG=read(ROOT / "action.yml")["inputs"]["config"]["default"], FAIL_ON_WARNINGS="true")
    sh(f"git init -q; {COMMIT}")
    (project / "venv.py").write_text("raise SystemExit('code of the pull request runs')")
    sh(install, **runner)
    sh(f"{tmp_path}/quorum-kube/bin/{IMPORT_CEL}")

    assert "expected fetch-depth: 2" in sh(f"exec 2>&1; {check}", 2, ARGS=args, **runner)
    sh(COMMIT)
    assert "$(echo a b) matches no file" in sh(f"exec 2>&1; {check}", 2, ARGS='-f\n"$(echo a b)"', **runner)
    assert "no manifests" in sh(f"exec 2>&1; {check}", 2, ARGS="", **runner)
    assert not output.exists()
    sh(check, ARGS=args, **runner)
    sh(f"{WARN}; {check}", 1, ARGS=args, **runner)
    sh(check, ARGS=args, **{**runner, "FAIL_ON_WARNINGS": "false"})
    assert "expected true or false" in sh(f"exec 2>&1; {check}", 2, ARGS=args, **{**runner, "FAIL_ON_WARNINGS": "1"})
    sh(f"rm manifests/warning.yml; {BREAK}; {check}", 1, ARGS=args, **runner)

    reports = output.read_text().splitlines()[-1].removeprefix("reports=")
    (result,) = read(Path(reports, "gate.sarif"))["runs"][0]["results"]
    location = {"artifactLocation": {"uri": "manifests/web.yml"}, "region": {"startLine": BROKEN_LINE}}
    assert location == result["locations"][0]["physicalLocation"]
    annotations = sh(annotate, REPORTS=reports, UPLOAD="failure")
    assert annotations.startswith(f"::error title=invalid,file=manifests/web.yml,line={BROKEN_LINE}:")

    Path(reports, "annotations").write_text(f"{annotations}::warning title=waived trap::a\n")
    assert "::warning title=waived trap::a\n" == sh(annotate, REPORTS=reports, UPLOAD="success")
    assert "policy/no-node-ports" in sh(f"git checkout -q .; {CHEAT}; {COMMIT}; {check}", 1, ARGS=args, **runner)


def test_the_gitlab_job(sh, project, wheel):
    job, override = (read(project / file)["kubectl-gate"] for file in (TEMPLATE, ".gitlab-ci.yml"))
    variables = {**job["variables"], **override["variables"], "GATE_PACKAGE": str(wheel)}
    sh(f"check-jsonschema --builtin-schema gitlab-ci --regex-variant nonunicode {TEMPLATE} .gitlab-ci.yml")
    sh('"$UV" venv --seed --python "$PYTHON" ../venv')

    sh(f"git init -q -b main; {COMMIT}; git clone -q --bare . ../origin; git remote add origin ../origin")
    fetch, install, check = job["script"]
    variables["CI_DEFAULT_BRANCH"] = "main"

    sh(f"{fetch}\n{install}\n{check}\n{IMPORT_CEL}", **variables)
    assert "rejected (1 warning;" in sh(f"{WARN}; {fetch}\n{check}", 1, **variables)
    sh("rm manifests/warning.yml")
    assert "policy/no-node-ports" in sh(f"{CHEAT}; {fetch}\n{check}", 1, **variables)
    sh(f"rm manifests/a.yml; {BREAK}; {fetch}\n{check}", 1, **variables)

    reports = job["artifacts"]["reports"]
    (issue,) = json.loads((project / reports["codequality"]).read_text())
    assert {"path": "manifests/web.yml", "lines": {"begin": BROKEN_LINE}} == issue["location"]
    assert "1" == ElementTree.parse(project / reports["junit"]).getroot().get("failures")
    assert all((project / path).exists() for path in job["artifacts"]["paths"])
