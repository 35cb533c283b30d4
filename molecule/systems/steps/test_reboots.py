"""All hosts lose their power at once, and then all checks still pass."""

from concurrent.futures import ThreadPoolExecutor

import cluster
import pytest
from cluster import CONTROL_PLANE, NODES, STATE, eventually, lab, on, playbook


def check_ready(host):
    if host in CONTROL_PLANE:
        on(host, "curl --silent --fail --insecure --max-time 10 https://127.0.0.1:6443/readyz")
    on(host, "curl --silent --fail --max-time 10 http://127.0.0.1:10256/healthz")


def test_a_missing_disk_stops_the_services_and_leaves_the_system_disk_empty():
    on("master-3", "mv /srv/disks/data.img /srv/disks/away.img")
    for host in NODES:
        lab("kill", host)
    # All at once, because the boot of an etcd member ends only with a quorum.
    with ThreadPoolExecutor(len(NODES)) as pool:
        list(pool.map(lambda host: lab("start", host), NODES))

    assert "active" not in on("master-3", "systemctl is-active containerd kubelet etcd || true").split()
    on("master-3", "systemctl start quorum-kube-certificates || true")
    assert on("master-3", "find /data /var/lib/{containerd,kubelet,etcd} -mindepth 1") == ""

    on("master-3", "mv /srv/disks/away.img /srv/disks/data.img")
    lab("kill", "master-3")
    lab("start", "master-3")
    for host in NODES:
        eventually(check_ready, host)


@pytest.mark.parametrize("name", ["connections", "network_policy", "api", "timers", "docker"])
def test_everything_still_works(name):
    eventually(getattr(cluster, f"check_{name}"))


def test_status_sees_a_healthy_cluster_through_the_bastion():
    assert "everything is healthy" in playbook("status")


def test_the_controller_calls_the_api_through_the_bastion():
    output = playbook("kubeconfig", kube_user="operator", kube_user_kubeconfig=STATE / "operator.conf")

    assert "so it uses SSH to the API of master-" in output
