# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The tasks that apply kube_network_manifests, against the real API server."""

from __future__ import annotations

import base64
import subprocess
import sys
from pathlib import Path

import yaml

TASKS = Path(__file__).resolve().parents[2] / "roles/kubeadm/tasks/network/manifests.yml"


def manifest(kind, field, value, name="network"):
    return {"apiVersion": "v1", "kind": kind, "metadata": {"name": name, "namespace": "default"}, field: {"a": value}}


def test_s3_11_no_verbosity_shows_the_data_of_a_secret(control_plane, tmp_path):
    variables = {
        "ansible_python_interpreter": sys.executable,
        "kubeadm_kubeconfig": str(control_plane.write_kubeconfig()),
        "kubeadm_network_manifests": [str(tmp_path / "all.yml"), str(tmp_path / "one.yml")],
    }
    tasks = yaml.safe_load(TASKS.read_text(encoding="utf-8"))
    tasks[0].update(retries=1, delay=0)
    play = {"hosts": "localhost", "gather_facts": False, "vars": variables, "tasks": tasks}
    (tmp_path / "play.yml").write_text(yaml.safe_dump([play]))

    def apply(version, *flags, name="single"):
        secret = f"hunter-{version}"
        objects = [manifest("Secret", "stringData", secret), manifest("ConfigMap", "data", f"setting-{version}")]
        (tmp_path / "all.yml").write_text(yaml.safe_dump_all(objects))
        (tmp_path / "one.yml").write_text(yaml.safe_dump(manifest("Secret", "stringData", secret, name)))
        argv = [sys.executable, "-m", "ansible.cli.playbook", "-vvv", "--diff", *flags, tmp_path / "play.yml"]
        result = subprocess.run(argv, input="", capture_output=True, text=True, check=False)
        output = result.stdout + result.stderr
        assert [] == [text for text in ("hunter", base64.b64encode(b"hunter").decode()) if text in output]
        return result.returncode, output

    assert 0 == apply(1)[0]
    code, preview = apply(2, "--check")
    expected = ("Secret network", "Secret single", "(hidden)", "setting-1", "setting-2")
    assert (0, []) == (code, [text for text in expected if text not in preview]), preview
    code, failure = apply(3, name="IN VALID")
    assert (2, True) == (code, "one.yml: " in failure and "IN VALID" in failure), failure
