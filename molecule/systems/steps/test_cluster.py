"""After one run of site."""

from pathlib import Path

import cluster
from cluster import CONTROL_PLANE, KUBECTL, eventually, kubectl, on

PODS = Path(__file__).with_name("pods.yml")


def test_pods_reach_each_other_and_a_node_port_responds():
    on("master-2", f"{KUBECTL} apply --validate=false --filename=- <<'END'\n{PODS.read_text()}END")

    eventually(cluster.check_connections)


def test_a_network_policy_holds():
    eventually(cluster.check_network_policy)


def test_each_timer_works():
    cluster.check_timers()


def test_docker_still_works():
    cluster.check_docker()


def test_the_data_is_on_the_other_disk():
    devices = on("master-3", "stat --format=%d / /data /var/lib/{containerd,kubelet,etcd/member}").split()

    assert [devices[1]] * 3 == devices[2:]
    assert devices[0] != devices[1]


def test_each_haproxy_reloads():
    for host in CONTROL_PLANE:
        on(host, "systemctl reload haproxy")
        eventually(cluster.check_api)


def test_a_node_has_its_labels_and_its_own_flags():
    fields = r"{.metadata.labels.example\.com/site},{.spec.providerID}"

    assert "lab,lab://node-2" == kubectl(f"get node node-2 '--output=jsonpath={fields}'")
