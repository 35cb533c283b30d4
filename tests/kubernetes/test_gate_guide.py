# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The recipes of the guide "Add the gate to your playbooks", as they are printed, with kubernetes.core and helm."""

from __future__ import annotations

import functools
import http.server
import os
import re
import subprocess
import threading
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml
from ansible_collections.quorum.kube.tests.kubernetes.binaries import Binaries
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import ControlPlane, must
from ansible_collections.quorum.kube.tests.kubernetes.shared_plane import blank_plane
from ansible_collections.quorum.kube.tests.kubernetes.test_addons import FETCH
from ansible_collections.quorum.kube.tests.kubernetes.test_manifest_edits import node

GUIDE = (Path(__file__).parents[2] / "docs/guides/gate-in-playbooks.md").read_text(encoding="utf-8")
PRINTED = dict(re.findall(r"```yaml\n# (\S+)\n(.*?)```", GUIDE, re.DOTALL))
DEPLOYMENT = """apiVersion: apps/v1
kind: Deployment
metadata: {name: NAME}
spec:
  replicas: REPLICAS
  selector: {matchLabels: {app: NAME}}
  template:
    metadata: {labels: {app: NAME}}
    spec:
      containers: [{name: c, image: "app:1", resources: {limits: {cpu: CPU, memory: 64Mi}}}]
"""
CHART = {"charts/shop/Chart.yaml": "{apiVersion: v2, name: shop, version: 1.2.0}"}


def deployment(name: str, replicas: str, cpu: str = "10m") -> str:
    return DEPLOYMENT.replace("NAME", name).replace("REPLICAS", replicas).replace("CPU", cpu)


@pytest.fixture(scope="module")
def plane(binaries: Binaries) -> Iterator[ControlPlane]:
    with blank_plane(binaries, scheduler=False) as running:
        must(running.client.create({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop"}}))
        for name in ("node-1", "node-2"):
            must(running.client.create(node(name)))
        yield running


@pytest.fixture(autouse=True)
def project(plane: ControlPlane, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("PATH", f"{subprocess.check_output([FETCH, 'helm'], text=True).strip()}:{os.environ['PATH']}")
    for name in ("HELM_CACHE_HOME", "HELM_CONFIG_HOME", "MOLECULE_EPHEMERAL_DIRECTORY"):
        monkeypatch.setenv(name, str(tmp_path / name))
    write({**PRINTED, "kubeconfig": plane.write_kubeconfig().read_text()})


def write(files: dict[str, str]) -> None:
    for name, content in files.items():
        Path(name).parent.mkdir(parents=True, exist_ok=True)
        Path(name).write_text(content, encoding="utf-8")


def run(command: str, passes: bool = True) -> str:
    done = subprocess.run(command.split(), input="", capture_output=True, text=True, check=False)
    assert passes == (done.returncode == 0), done.stdout + done.stderr
    return done.stdout + done.stderr


def exists(plane: ControlPlane, name: str) -> bool:
    metadata = {"name": name, "namespace": "shop"}
    return plane.client.get({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": metadata}).accepted


def test_a_mistake_in_a_template_stops_the_tasks_of_kubernetes_core(plane: ControlPlane) -> None:
    write({"templates/web.yml.j2": deployment("web", "{{ count }}"), "templates/db.yml.j2": deployment("db", "1")})

    output = run("ansible-playbook deploy.yml -e count=-1", passes=False)

    assert GUIDE.partition("```text\n")[2].partition("```")[0] in output
    assert not exists(plane, "db")
    run("ansible-playbook deploy.yml -e count=1")
    assert exists(plane, "db")


def test_a_chart_is_checked_and_then_installed(plane: ControlPlane) -> None:
    write({**CHART, "charts/shop/templates/shop.yaml": deployment("shop", "{{ .Values.replicaCount }}")})

    assert "gate: accepted" in run("ansible-playbook helm.yml")
    assert exists(plane, "shop")


def test_a_remote_chart_is_checked_in_check_mode(tmp_path: Path) -> None:
    write({**CHART, "charts/shop/templates/large.yaml": deployment("large", "{{ .Values.replicaCount }}", "5")})
    run("helm package charts/shop --destination repository")
    run("helm repo index repository")
    handler = functools.partial(http.server.SimpleHTTPRequestHandler, directory=str(tmp_path / "repository"))
    with http.server.HTTPServer(("127.0.0.1", 0), handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        tasks = PRINTED["remote-chart.yml"].replace(
            "https://charts.example.com", f"http://127.0.0.1:{server.server_port}"
        )
        (play,) = yaml.safe_load(PRINTED["helm.yml"])
        play["tasks"][:1] = yaml.safe_load(tasks)
        write({"helm.yml": yaml.safe_dump([play])})

        output = run("ansible-playbook helm.yml --check", passes=False)
        server.shutdown()

    assert "2 Insufficient cpu" in output


def test_roles_that_each_fit_alone_are_rejected_together() -> None:
    for name, count in (("web", 2), ("db", 1)):
        template = deployment(f"{name}-role", f"{{{{ {name}_count }}}}", "3")
        write({f"roles/{name}/templates/{name}.yml.j2": template})
        write({f"roles/{name}/defaults/main.yml": f"{name}_count: {count}"})

    output = run("ansible-playbook all-roles.yml", passes=False)

    assert "roles/db/templates/db.yml.j2 (rendered text)" in output
    assert "2 Insufficient cpu" in output


def test_a_molecule_scenario_needs_only_the_snapshot() -> None:
    write({"templates/large.yml.j2": deployment("large", "{{ count }}", "5"), "defaults/main.yml": "count: 1"})
    (save,) = re.findall(r"ansible-playbook quorum.kube.snapshot .*", GUIDE)
    run(save)
    Path("kubeconfig").unlink()

    assert "2 Insufficient cpu" in run("molecule test -s gate", passes=False)


def test_the_inventory_labels_the_nodes(plane: ControlPlane) -> None:
    run("ansible-playbook -i hosts.yml labels.yml")

    stored = [must(plane.client.get(node(name))) for name in ("node-1", "node-2")]
    assert ["ssd", "hdd"] == [each["metadata"]["labels"]["disk"] for each in stored]
