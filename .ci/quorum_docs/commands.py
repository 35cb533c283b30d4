"""Runs those commands of a page that need neither hosts nor a cluster, in a sample project."""

from __future__ import annotations

import functools
import json
import os
import re
import shutil
import subprocess
import tempfile
from pathlib import Path
from typing import NamedTuple

import yaml

from quorum_docs import ROOT
from quorum_docs.blocks import Block, Command

# The first match decides why a program is not run. An empty reason means that it is.
REASONS = (
    (r".*(kubeconfig|--context|--live|kube_gate_state)", "needs a cluster"),
    (r"kubectl[ -]gate (why|snapshot)(?!.*--snapshot)", "needs a cluster"),
    (r"ansible-playbook (quorum\.kube\.gate\b|examples/gate/)", ""),
    (r"(kubectl[ -]gate|kubectl kustomize|helm template|ansible localhost|ansible-doc|jq) ", ""),
    (r"(tail -n \d+|sed) *$", ""),  # only as a filter of standard input
    (r"sed -i +[\w-]+\.yml *$", ""),  # an edit in the sample project
    (r"ansible(-playbook)? ", "needs hosts"),
    (r"kubectl ", "needs a cluster"),
    (r"", "depends on the reader's machine"),
)
INHERITED = ("ANSIBLE_COLLECTIONS_PATH", "HOME", "PATH", "PYTHONPATH")
ENVIRONMENT = {
    "ANSIBLE_INVENTORY_UNPARSED_WARNING": "false",
    "ANSIBLE_LOCALHOST_WARNING": "false",
    "COLUMNS": "88",
    "KUBECONFIG": os.devnull,
    "LC_ALL": "C.UTF-8",
    "NO_COLOR": "1",
}
KUSTOMIZATION = "resources: [namespace.yml, web.yml, web-configuration.yml]\n"


class Result(NamedTuple):
    """A command with its current output, or with the reason why it was not run."""

    command: Command
    skip_reason: str = ""
    problem: str = ""


def skip_reason(line: str) -> str:
    """Return why a command line is not run, or "" if every program in it works offline and is installed."""
    unquoted = re.sub(r"'[^']*'|\"[^\"$`]*\"|\\\n| #.*", " ", line)
    for part in re.split(r"[|;&`]+|[$<]\(", unquoted):
        reason = next((reason for pattern, reason in REASONS if re.match(pattern, part.lstrip())), "")
        if reason:
            return reason
        if not shutil.which(program := part.split()[0]):
            return f"needs {program}"
        if re.search(r" -k |kustomize", part) and not shutil.which("kubectl"):
            return "needs kubectl"
    return ""


@functools.cache
def run_page(blocks: tuple[Block, ...]) -> list[list[Result]]:
    """Follow a page like a reader: save its files and run its commands. Return the results of each block."""
    with tempfile.TemporaryDirectory() as directory:
        project = Path(directory)
        _create_project(project)
        results = []
        for block in blocks:
            if block.file_name:
                _save(project / block.file_name, block.text)
            results.append([_run(command, block.skip_reason, project) for command in block.commands])
        return results


def _create_project(project: Path) -> None:
    """Create the files for which pages use placeholder names. The gate accepts all of them."""
    examples = shutil.copytree(ROOT / "examples", project / "examples", ignore=shutil.ignore_patterns(".*"))
    for name in ("manifests", "overlays/prod", "chart/templates"):
        shutil.copytree(examples / "gate/release", project / name)
    for name in ("policy.yml", "gate/nodes.yml", "gate/shop.yml"):
        shutil.copy(examples / name, project)
    _save(project / "overlays/prod/kustomization.yaml", KUSTOMIZATION)
    _save(project / "chart/Chart.yaml", "{apiVersion: v2, name: shop, version: 1.2.3}\n")
    _save(project / "cluster.json", json.dumps(yaml.safe_load((examples / "gate/nodes.yml").read_bytes())))


def _save(path: Path, text: str) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text, encoding="utf-8")


def _run(command: Command, marked_reason: str, project: Path) -> Result:
    if reason := marked_reason or skip_reason(command.line):
        return Result(command, reason)
    process = subprocess.run(
        ["bash", "-o", "pipefail", "-c", command.line],
        cwd=project,
        env={name: os.environ[name] for name in INHERITED} | ENVIRONMENT,
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        encoding="utf-8",
        timeout=600,
        check=False,
    )
    output = "".join(f"{line.rstrip()}\n" for line in process.stdout.strip("\n").splitlines())
    # The gate exits with 1 if it finds errors, which a page may demonstrate.
    if process.returncode not in ((0, 1) if command.output else (0,)) or (command.output and not output):
        return Result(command, problem=f"`{command.line}` exits with {process.returncode}:\n{output or 'No output. '}")
    return Result(Command(command.line, output if command.output else ""))
