# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`manifest` in real plays with two clusters: it checks the one that it changes, and finds files as `copy` does."""

from __future__ import annotations

import base64
import json
import os
import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any, NamedTuple

import pytest
from ansible_collections.quorum.kube.tests.kubernetes.binaries import Binaries
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import ControlPlane, must
from ansible_collections.quorum.kube.tests.kubernetes.test_applying import workload
from ansible_collections.quorum.kube.tests.kubernetes.test_manifest_edits import HOSTNAME, Manifest, node, simple

MANIFEST = "quorum.kube.manifest"


class Clusters(NamedTuple):
    """`default` is the one of the shell. Each has one node of its own name."""

    default: ControlPlane
    other: ControlPlane

    def having(self, manifest: Manifest) -> list[str]:
        return [name for name, plane in self._asdict().items() if plane.client.get(manifest).accepted]


@pytest.fixture(scope="module")
def clusters(binaries: Binaries) -> Iterator[Clusters]:
    with ControlPlane(binaries, scheduler=False) as default, ControlPlane(binaries, scheduler=False) as other:
        for name, plane in Clusters(default, other)._asdict().items():
            plane.write_kubeconfig()
            must(plane.client.create(node(name)))
        yield Clusters(default, other)


def write(path: Path, content: Any) -> Path:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(json.dumps(content))
    return path


def run(clusters: Clusters, directory: Path, *arguments: str) -> tuple[int, str]:
    environment = {name: value for name, value in os.environ.items() if not name.startswith("K8S_AUTH_")}
    environment.update(KUBECONFIG=str(clusters.default.kubeconfig), PWD="/nowhere", TMPDIR=str(directory))
    done = subprocess.run(
        arguments, cwd=directory, env=environment, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False
    )
    return done.returncode, done.stdout + done.stderr


def play(clusters: Clusters, directory: Path, *plays: Manifest, flags: tuple[str, ...] = ()) -> tuple[int, str]:
    """Run `infra/play.yml` from the directory above it."""
    write(directory / "infra/play.yml", [{"hosts": "localhost", "gather_facts": False, **keys} for keys in plays])
    return run(clusters, directory, "ansible-playbook", "infra/play.yml", *flags)


def task(definition: Any, **options: Any) -> Manifest:
    return {MANIFEST: {"definition": definition, "state": "present", "wait": False, **options}}


def on_node(name: str, target: str) -> Manifest:
    """Return a workload that the gate accepts only for the cluster with that node."""
    return workload("Deployment", name, {}, {"nodeSelector": {HOSTNAME: target}})


@pytest.mark.parametrize("variable", ["K8S_AUTH_KUBECONFIG", "KUBECONFIG"])
def test_the_environment_selects_the_cluster_for_all_steps(clusters: Clusters, tmp_path: Path, variable: str) -> None:
    name = variable.lower().replace("_", "-")
    fits, misfits, later = on_node(name, "other"), on_node("misfit", "default"), on_node(f"{name}-later", "default")
    waits = task(fits, wait=True, wait_timeout=0)
    tasks = [{**waits, "ignore_errors": True}, {**task(misfits), "ignore_errors": True}]

    code, output = play(
        clusters,
        tmp_path,
        {"environment": {variable: str(clusters.other.kubeconfig)}, "become": True, "tasks": tasks},
        {"tasks": [task(later)]},
    )

    assert 0 == code, output
    assert [["other"], [], ["default"]] == list(map(clusters.having, (fits, misfits, later)))
    assert "rollout-hangs" in output
    assert "it was deleted" not in output
    results = [line.rstrip(")").rpartition("server ") for line in output.splitlines() if line.startswith("gate: ")]
    other, default = clusters.other.client.address, clusters.default.client.address
    assert [other, other, default] == [url for _counts, _found, url in results]


def test_a_check_uses_the_cluster_that_its_task_names(clusters: Clusters, tmp_path: Path) -> None:
    """Only the cluster of the shell has the node, and a check without a cluster does not look for it."""
    manifest, kubeconfig = on_node("checked", "default"), str(clusters.other.kubeconfig)
    environment = {"environment": {"K8S_AUTH_KUBECONFIG": kubeconfig}}
    defaults = {"module_defaults": {"group/kubernetes.core.k8s": {"kubeconfig": kubeconfig}}}
    snapshot = {"snapshot": [str(write(tmp_path / "cluster.json", node("saved")))]}
    cases: list[tuple[Manifest, Manifest, str]] = [
        (environment, {}, "['other']"),
        ({"environment": {"KUBECONFIG": kubeconfig}}, {}, "['other']"),
        (defaults, {}, "module_defaults"),
        ({**environment, **defaults}, {}, "['other']"),
        (defaults, {"kubeconfig": kubeconfig}, "['other']"),
        ({**environment, **defaults}, {"live": False}, "[]"),
        ({**environment, **defaults}, snapshot, "['saved']"),
        (defaults, {"cluster_objects": [node("inline")]}, "['inline']"),
        ({"become": True, "environment": {"LANG": "C.UTF-8"}}, {}, "[]"),
    ]
    tasks: list[Manifest] = []
    for keywords, options, _expected in cases:
        tasks.append({**task(manifest, state="gated", **options), **keywords, "register": "gate", "failed_when": False})
        tasks.append({"debug": {"msg": "used {{ gate.nodes if 'nodes' in gate else gate.problems[0].place }}"}})

    _code, output = play(clusters, tmp_path, {"tasks": tasks})

    assert [expected for *_task, expected in cases] == re.findall(r'"msg": "used (.*)"', output), output
    assert 4 + 2 == output.count("gate: rejected")


def test_the_environment_of_one_item_does_not_reach_the_next(clusters: Clusters, tmp_path: Path) -> None:
    kubeconfig = str(clusters.other.kubeconfig)
    variables = [{"KUBECONFIG": kubeconfig}, {}, {"K8S_AUTH_KUBECONFIG": kubeconfig}, {}]
    looped = {"loop": variables, "loop_control": {"index_var": "index"}, "environment": "{{ item }}"}

    code, output = play(clusters, tmp_path, {"tasks": [{**task(simple("ConfigMap", "item-{{ index }}")), **looped}]})

    assert 0 == code, output
    assert [["other"], ["default"]] * 2 == [clusters.having(simple("ConfigMap", f"item-{index}")) for index in range(4)]


def test_a_play_that_may_mean_another_cluster_is_refused(clusters: Clusters, tmp_path: Path) -> None:
    other, manifest = {"kubeconfig": str(clusters.other.kubeconfig)}, simple("ConfigMap", "refused")
    targets = ["group/kubernetes.core.k8s", "group/k8s", "kubernetes.core.k8s"]
    keywords = [{"become": True}, {"vars": {"ansible_become": True}}]
    keywords += [{"module_defaults": {target: other}} for target in targets]
    keywords.append({"module_defaults": {targets[0]: {"kubeconfig": "{{ defined_later }}"}}})
    tasks = [{**task(manifest), "ignore_errors": True}]

    _code, output = play(clusters, tmp_path, *({**keys, "tasks": tasks} for keys in keywords))

    places = [
        line.partition(":")[0] for line in output.splitlines() if line.startswith(("become:", "module_defaults:"))
    ]
    assert ["become"] * 2 + ["module_defaults"] * 4 == places, output
    assert [] == clusters.having(manifest)


def test_a_task_that_names_its_cluster_or_needs_none_is_not_refused(clusters: Clusters, tmp_path: Path) -> None:
    other, manifest = {"kubeconfig": str(clusters.other.kubeconfig)}, simple("ConfigMap", "named")
    both = {"become": True, "module_defaults": {"group/kubernetes.core.k8s": other}}
    harmless = {"module_defaults": {"group/kubernetes.core.k8s": {"kubeconfig": "{{ omit }}", "validate_certs": False}}}

    code, output = play(
        clusters,
        tmp_path,
        {**both, "tasks": [task(manifest, **other), task(manifest, state="gated", live=False)]},
        {**harmless, "tasks": [task(manifest, state="absent")]},
    )

    assert (0, ["other"]) == (code, clusters.having(manifest)), output


def test_files_come_from_the_role_or_the_playbook_and_not_from_the_shell(clusters: Clusters, tmp_path: Path) -> None:
    files = {
        "infra/roles/app/files/manifests/a.yml": "of-role",
        "infra/roles/app/files/more-1.yml": "of-glob",
        "infra/manifests/a.yml": "hidden",
        "infra/beside.yml": "beside",
        "manifests/a.yml": "of-shell",
        "beside.yml": "of-shell",
    }
    for path, name in files.items():
        write(tmp_path / path, on_node(name, "other"))
    write(tmp_path / "infra/kubeconfig", json.loads(clusters.other.kubeconfig.read_text()))
    options = {
        "src": ["manifests", "more-*.yml", "beside.yml"],
        "kubeconfig": "kubeconfig",
        "report": ["out/gate.json"],
    }
    write(tmp_path / "infra/roles/app/tasks/main.yml", [{MANIFEST: {**options, "state": "present", "wait": False}}])

    code, output = play(clusters, tmp_path, {"roles": ["app"]})

    assert 0 == code, output
    objects = json.loads((tmp_path / "infra/out/gate.json").read_text())["objects"]
    assert [*list(files)[:2], "infra/beside.yml"] == [entry["source"]["file"] for entry in objects]
    assert ["other"] == clusters.having(on_node("of-role", "other"))


def test_the_playbook_gate_takes_the_directory_of_the_shell(clusters: Clusters, tmp_path: Path) -> None:
    write(tmp_path / "manifests/a.yml", simple("ConfigMap", "of-gate", data={"a": "1", "b": "2"}))
    write(tmp_path / "files/manifests/a.yml", simple("ConfigMap", "of-files"))
    write(tmp_path / "infra/play.yml", [{"import_playbook": "quorum.kube.gate"}])
    variables = ("-e", "kube_gate_src=manifests kube_gate_state=present kube_gate_report=gate.txt")

    first = run(clusters, tmp_path, "ansible-playbook", "quorum.kube.gate", *variables)
    write(tmp_path / "manifests/a.yml", edited := simple("ConfigMap", "of-gate", data={"a": "1"}))
    second = run(clusters, tmp_path, "ansible-playbook", "infra/play.yml", *variables)

    assert (0, 0) == (first[0], second[0]), first[1] + second[1]
    assert {"a": "1"} == must(clusters.default.client.get(edited))["data"]
    assert f"server {clusters.default.client.address})" in (tmp_path / "gate.txt").read_text().splitlines()[-1]


def test_the_playbook_snapshot_takes_the_directory_of_the_shell(clusters: Clusters, tmp_path: Path) -> None:
    write(tmp_path / "kubeconfig", json.loads(clusters.other.kubeconfig.read_text()))
    variables = "kube_snapshot_path=cluster.json kube_snapshot_kubeconfig=kubeconfig"

    code, output = run(clusters, tmp_path, "ansible-playbook", "quorum.kube.snapshot", "-e", variables)

    assert (0, True) == (code, (tmp_path / "cluster.json").exists()), output


def with_key(plane: ControlPlane) -> Manifest:
    """Return a kubeconfig that also has a private key. The API server looks only at its token."""
    content, server = json.loads(plane.kubeconfig.read_text()), plane.kubeconfig.parent / "apiserver"
    for field, file in (("client-certificate-data", "apiserver.crt"), ("client-key-data", "apiserver.key")):
        content["users"][0]["user"][field] = base64.b64encode((server / file).read_bytes()).decode()
    return content


def test_no_key_of_a_kubeconfig_stays_on_disk(clusters: Clusters, tmp_path: Path) -> None:
    content = with_key(clusters.other)
    password = f"--vault-password-file={write(tmp_path / 'password', 'secret')}"
    run(clusters, tmp_path, "ansible-vault", "encrypt", password, str(write(tmp_path / "infra/kubeconfig", content)))
    environment, plain = {"K8S_AUTH_KUBECONFIG": "kubeconfig"}, str(write(tmp_path / "plain", content))
    tasks = [
        task(simple("ConfigMap", "key"), **options) for options in ({}, {"kubeconfig": content}, {"kubeconfig": plain})
    ]
    tasks.append({"quorum.kube.internal.addons": {"addons": [], "kubeconfig": plain, "kubernetes_version": "1.34"}})

    code, output = play(clusters, tmp_path, {"environment": environment, "tasks": tasks}, flags=(password,))

    assert 0 == code, output
    assert [] == [file for file in tmp_path.rglob("*") if file.is_file() and b"PRIVATE KEY" in file.read_bytes()]


@pytest.mark.parametrize(
    ("module", "options"),
    [
        ("node_labels", {"name": "other", "owner": "log", "labels": {}}),
        ("schedule_info", {"definition": on_node("log", "other")}),
        ("snapshot", {"path": "cluster.json"}),
    ],
)
def test_no_key_of_a_kubeconfig_reaches_the_system_log(
    clusters: Clusters, tmp_path: Path, module: str, options: Manifest
) -> None:
    content = with_key(clusters.other)
    arguments = write(tmp_path / "arguments.json", {"ANSIBLE_MODULE_ARGS": {**options, "kubeconfig": content}})
    script = f"""
import runpy, sys, syslog
syslog.syslog = lambda *words: print(*words, file=sys.stderr)
sys.modules["systemd"] = None
runpy.run_module("ansible_collections.quorum.kube.plugins.modules.{module}", run_name="__main__")
"""

    code, output = run(clusters, tmp_path, sys.executable, "-c", script, str(arguments))

    # From 2.22 on, this key tells the controller what to mask. The controller removes the key from the result.
    output = re.sub(r'"_ansible_new_secrets": \[[^]]*]', "", output)
    user = content["users"][0]["user"]
    assert (0, False, False) == (code, user["token"] in output, user["client-key-data"][:80] in output), output[-500:]


def test_an_encrypted_kubeconfig_works_on_the_controller_only(clusters: Clusters, tmp_path: Path) -> None:
    kubeconfig = write(tmp_path / "infra/files/kubeconfig", json.loads(clusters.other.kubeconfig.read_text()))
    password = f"--vault-password-file={write(tmp_path / 'password', 'secret')}"
    run(clusters, tmp_path, "ansible-vault", "encrypt", password, str(kubeconfig))
    manifest, content = simple("ConfigMap", "vault"), "{{ lookup('file', 'kubeconfig') | from_yaml }}"
    tasks = [
        task(manifest, kubeconfig="kubeconfig"),
        {"quorum.kube.snapshot": {"kubeconfig": content, "path": "cluster.json"}},
        {"quorum.kube.node_labels": {"kubeconfig": str(kubeconfig), "name": "other", "owner": "a", "labels": {}}},
    ]

    _code, without_password = play(clusters, tmp_path, {"tasks": tasks})
    _code, output = play(clusters, tmp_path, {"tasks": tasks}, flags=(password,))

    assert "(expected a readable file, or its vault password)" in without_password
    assert ["other"] == clusters.having(manifest), output
    assert (tmp_path / "infra/cluster.json").exists()
    assert f"kubeconfig: {kubeconfig} is encrypted with ansible-vault (expected" in output


def test_the_first_kubeconfig_selects_the_cluster_as_in_kubectl(clusters: Clusters, tmp_path: Path) -> None:
    files = []
    for name, plane in (("staging", clusters.other), ("prod", clusters.default)):
        text = plane.kubeconfig.read_text()
        for old in ("default", "c", "u"):
            text = text.replace(f'"{old}"', f'"{name}"')
        files.append(str(write(tmp_path / name, json.loads(text))))
    # A pod has the last two variables.
    port = clusters.default.client.address.rpartition(":")[2]
    environment = {
        "KUBECONFIG": ":".join(files),
        "KUBERNETES_SERVICE_HOST": "127.0.0.1",
        "KUBERNETES_SERVICE_PORT": port,
    }
    manifest = on_node("first-file", "other")
    tasks = [task(manifest), {"quorum.kube.node_labels": {"name": "other", "owner": "a", "labels": {"a": "b"}}}]

    code, output = play(clusters, tmp_path, {"environment": environment, "tasks": tasks})

    assert (0, ["other"]) == (code, clusters.having(manifest)), output


@pytest.mark.parametrize("variable", ["K8S_AUTH_KUBECONFIG", "KUBECONFIG"])
def test_the_option_wins_over_the_environment(clusters: Clusters, tmp_path: Path, variable: str) -> None:
    manifest = simple("ConfigMap", f"option-{len(variable)}")
    tasks = [task(manifest, kubeconfig=str(clusters.other.kubeconfig))]

    code, output = play(
        clusters, tmp_path, {"environment": {variable: str(clusters.default.kubeconfig)}, "tasks": tasks}
    )

    assert (0, ["other"]) == (code, clusters.having(manifest)), output


def test_a_loop_shows_the_diff_of_each_item(clusters: Clusters, tmp_path: Path) -> None:
    looped = {**task(simple("ConfigMap", "{{ item }}")), "loop": ["diff-a", "diff-b"]}

    _code, output = play(clusters, tmp_path, {"tasks": [looped]}, flags=("--check", "--diff"))

    expected = [f"+++ after: ConfigMap default/{name}" for name in looped["loop"]]
    assert expected == [line for line in output.splitlines() if line.startswith("+++")]


def test_an_encrypted_manifest_names_the_way_to_apply_it(clusters: Clusters, tmp_path: Path) -> None:
    secret = simple("Secret", "of-vault")
    write(tmp_path / "infra/manifests/plain.yml", simple("ConfigMap", "plain"))
    password = f"--vault-password-file={write(tmp_path / 'password', 'secret')}"
    run(
        clusters, tmp_path, "ansible-vault", "encrypt", password, str(write(tmp_path / "infra/manifests/a.yml", secret))
    )
    tasks = [
        {MANIFEST: {"src": ["manifests"], "state": "present"}, "ignore_errors": True},
        {MANIFEST: {"src": ["manifests"], "state": "gated"}, "register": "gated"},
        {"assert": {"that": "'ansible-vault' in gated.skipped_reasons['infra/manifests/a.yml']"}},
        task("{{ lookup('ansible.builtin.file', 'manifests/a.yml') }}"),
    ]

    code, output = play(clusters, tmp_path, {"tasks": tasks}, flags=(password,))

    assert (0, ["default"]) == (code, clusters.having(secret)), output
    assert "it is encrypted with ansible-vault; pass it as definition" in output
