# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The service for the metrics in front of the real etcd, and the example's rules, with the real promtool."""

from __future__ import annotations

import json
import re
import shutil
import subprocess
import sys
import time
from http.client import HTTPConnection
from pathlib import Path

import pytest
import yaml
from ansible_collections.quorum.kube.plugins.module_utils._backup.host import upload_state
from ansible_collections.quorum.kube.plugins.module_utils._backup.repository import UploadState
from ansible_collections.quorum.kube.plugins.module_utils._etcd.paths import BACKUP_SETTINGS
from ansible_collections.quorum.kube.plugins.module_utils._metrics.host import collector, units
from ansible_collections.quorum.kube.plugins.module_utils._metrics.metrics import exposition, token_checksum
from ansible_collections.quorum.kube.plugins.modules.internal import host_metrics
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import must
from ansible_collections.quorum.kube.tests.kubernetes.test_repository import new_certificate
from ansible_collections.quorum.kube.tests.unit.plugins.fake_host import FakeHost

pytestmark = pytest.mark.skipif(not shutil.which("promtool"), reason="promtool is not installed")
EXAMPLE = Path(__file__).resolve().parents[2] / "examples/platform/monitoring"
RULES = yaml.safe_load((EXAMPLE / "alerts.yml").read_bytes())["groups"][0]["rules"]
TOKEN = "0123456789" * 3


@pytest.fixture(name="get")
def packed_server(control_plane, tmp_path, port):
    """Run the program that the module has written, as its unit does. Yield a function that sends a request."""
    host = FakeHost(tmp_path / "server")
    host.add_script("systemctl", "echo ActiveState=active")
    components = {"etcd": int(control_plane.etcd_address.rpartition(":")[2]), "haproxy": 1}
    options = {"address": "127.0.0.1", "token_checksum": token_checksum(TOKEN), "components": components, "vip": "::1"}
    host.run_module(host_metrics, enabled=True, **options)
    host.write(units.SETTINGS, json.dumps({**json.loads(host.read(units.SETTINGS)), "port": port, "vip": "127.0.0.1"}))

    def get(path, token=TOKEN):
        connection = HTTPConnection("127.0.0.1", port, timeout=60)
        try:
            connection.request("GET", path, headers={"Authorization": f"Bearer {token}"} if token else {})
            response = connection.getresponse()
            return response.status, response.read().decode()
        finally:
            connection.close()

    argv = [sys.executable, "-I", host.path(units.SERVER)]
    with host.file(units.SETTINGS).open() as settings, subprocess.Popen(argv, stdin=settings) as process:
        try:
            while process.poll() is None:
                try:
                    get("/")
                    break
                except ConnectionRefusedError:
                    time.sleep(0.1)
            yield get
        finally:
            process.kill()


def test_only_the_token_reads_and_only_metrics(get):
    requests = {
        ("/metrics/etcd", TOKEN): 200,
        ("/metrics/etcd", ""): 401,
        ("/metrics", TOKEN[:-1]): 401,
        ("/metrics", "\xe9"): 401,
        ("/metrics/haproxy", TOKEN): 502,
        ("/metrics/etcd/../../debug/vars", TOKEN): 404,
        ("/health", TOKEN): 404,
    }

    assert requests == {request: get(*request)[0] for request in requests}


def test_the_rules_use_metrics_that_etcd_and_the_host_serve(get, tmp_path):
    host = FakeHost(tmp_path)
    host.write("/etc/kubernetes/pki/ca.crt", new_certificate(tmp_path)[0])
    host.write(BACKUP_SETTINGS, "{}")
    host.write(upload_state.CLUSTER.settings, '{"schedule": "daily"}')
    upload_state.write_state(host, UploadState(1_799_999_000, "it has failed"))
    host.write(upload_state.VOLUMES.settings, '{"schedule": "daily"}')
    upload_state.write_state(host, UploadState(1_799_999_000, "it has failed"), upload_state.VOLUMES)
    own = get("/metrics")[1] + exposition(collector.gauges(host))
    used = set(re.findall(r"(?:etcd|quorum)_[a-z_]+", " ".join(rule["expr"] for rule in RULES)))

    subprocess.run(["promtool", "check", "metrics"], input=own, text=True, check=True)
    assert set() == used - set(re.findall(r"(?m)^\w+", own + get("/metrics/etcd")[1]))
    assert {
        "quorum_kube_vip_held 1",
        "quorum_kube_etcd_backup_failing 1",
        "quorum_kube_repository_backup_failing 1",
        "quorum_kube_repository_backup_success_timestamp_seconds 1799999000",
        "quorum_kube_volume_backup_failing 1",
    } <= set(own.splitlines())


def test_each_alert_fires_after_its_fault():
    tests = yaml.safe_load((EXAMPLE / "alerts_test.yml").read_bytes())["tests"]

    subprocess.run(["promtool", "test", "rules", "alerts_test.yml"], cwd=EXAMPLE, check=True)
    subprocess.run(["promtool", "check", "config", "--syntax-only", "prometheus.yml"], cwd=EXAMPLE, check=True)
    assert [rule["alert"] for rule in RULES] == [test["alert_rule_test"][-1]["alertname"] for test in tests]


def test_the_example_writes_a_configuration_that_prometheus_accepts(control_plane, tmp_path):
    """The test fills the Secret, which kube-controller-manager would do."""
    secret = yaml.safe_load((EXAMPLE / "rbac.yml").read_bytes())["items"][1]
    secret["stringData"] = {"token": "of the cluster", "ca.crt": new_certificate(tmp_path)[0]}
    must(control_plane.client.request("POST", "/api/v1/namespaces/kube-system/secrets", secret))
    variables = {"kube_expose_metrics": True, "kube_metrics_token": TOKEN, "monitoring_dir": str(tmp_path / "out")}
    variables["kube_admin_kubeconfig"] = str(control_plane.write_kubeconfig())
    inventory = EXAMPLE.parents[1] / "private-cloud/inventory"
    argv = ["ansible-playbook", "--diff", f"-i{inventory}", f"-e{json.dumps(variables)}", EXAMPLE / "configure.yml"]

    ran = subprocess.run(argv, input="", capture_output=True, text=True, check=False)

    assert (0, False) == (ran.returncode, TOKEN in ran.stdout), ran.stdout[-3000:] + ran.stderr
    subprocess.run(["promtool", "check", "config", tmp_path / "out/prometheus.yml"], check=True)
    jobs = [job["job_name"] for job in yaml.safe_load((EXAMPLE / "prometheus.yml").read_bytes())["scrape_configs"]]
    targets = {job: json.loads((tmp_path / f"out/targets-{job}.json").read_bytes()) for job in jobs}
    assert {**dict.fromkeys(jobs, 3), "hosts": 5, "kube-proxy": 5} == {job: len(targets[job]) for job in jobs}
    assert {"targets": ["172.19.170.183:10280"], "labels": {"host": "master-1"}} == targets["etcd"][0]
