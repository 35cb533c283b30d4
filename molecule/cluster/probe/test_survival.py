"""Attack and kill the hosts of a running cluster. The tests run in this order, and print what they measure."""

import itertools
import json
import re
import subprocess
import time
from typing import NamedTuple

import pytest
from cluster import (
    ADDRESSES,
    CONTROL_PLANE,
    HERE,
    SETTINGS,
    VIP,
    WORKERS,
    active_host,
    boot,
    get,
    kubectl,
    lab,
    nodes,
    on,
    playbook,
    python_in_pod,
    run,
    wait_for,
)

MIB = 2**20
WATCH = "quorum-kube-network-watch"
BOTH_REPLICAS = """
from urllib.request import urlopen
print(len({urlopen("http://web.default.svc.cluster.local.", timeout=2).read() for count in range(30)}))
"""


@pytest.fixture(scope="module", autouse=True)
def probe_pods():
    # The probe needs host paths and a host port.
    kubectl("label", "--overwrite", "namespace/default", "pod-security.kubernetes.io/enforce=privileged")
    kubectl("apply", f"--filename={HERE}/pods.yml")
    kubectl("rollout", "status", "daemonset/probe", "--timeout=120s")
    yield
    kubectl("delete", "daemonset/probe", "--wait=false")


def test_h1_no_pod_takes_the_vip_away():
    active = active_host()
    attack = [(HERE / "forge_vrrp.py").read_text(), VIP, SETTINGS["vrid"], *map(ADDRESSES.get, CONTROL_PLANE)]
    journal = f"journalctl --unit=keepalived --quiet --output=cat --since=@{int(time.time())}"
    # Other pod networks do not drop VRRP, so the load balancers must.
    for node in ("node-1", active):
        on(node, "nft flush chain inet quorum_kube_pods prerouting", check=False)
    for node in (*WORKERS, active):
        run(*python_in_pod(node, *attack))
    log = on(active, journal)

    assert "Entering BACKUP" not in log
    assert "ttl != 255 counter packets 0 " not in on(active, "nft list table inet quorum_kube_vrrp"), "nothing arrived"
    assert active == active_host()
    for node in ("node-1", active):
        on(node, "systemctl reload quorum-kube-routes")


def test_f3_x1_status_shows_what_the_kernel_has_lost_or_drops():
    on("master-1", "nft 'add table inet x; add chain inet x x { type filter hook forward priority 0; policy drop; }'")
    on("node-1", f"systemctl stop {WATCH} || true; systemctl restart nftables")
    status = playbook("quorum.kube.status", "--limit=master-1,node-1")
    on("node-1", f"systemctl start {WATCH}")
    on("master-1", "nft delete table inet x")

    assert re.search(r"pods on master-1.* cannot use (DNS|CoreDNS)", status)
    assert "node-1 has lost the nftables table quorum_kube_pods, the nftables table of kube-proxy" in status
    assert "no connection to the Service kubernetes from node-1" in status
    wait_for_pod_network("node-1")


@pytest.mark.parametrize(
    "fault",
    [
        pytest.param("systemctl start nftables; systemctl reload nftables", id="M2 reload"),
        pytest.param(
            "systemctl restart nftables; ip route flush proto 117; ip address flush cni0; sysctl net.ipv4.ip_forward=0",
            id="F3 everything",
        ),
    ],
)
def test_x7_the_pod_network_and_host_ports_come_back_without_a_run(fault):
    on("node-1", fault)
    start = time.monotonic()
    wait_for_pod_network("node-1")
    print(f"\n{fault}: repaired after {time.monotonic() - start:.0f} s")


@pytest.fixture
def managed_host():
    """Yield the holder of the VIP, with firewalld, systemd-networkd and NetworkManager installed and stopped."""
    host, script = active_host(), (HERE / "network_services.sh").read_text()
    on(host, f"{script}\ninstall_services")
    yield host
    on(host, f"{script}\nremove_services")


def test_f3_pods_and_the_vip_survive_firewalld_networkd_and_network_manager(managed_host):
    faults = {
        "firewalld": "firewall-cmd --complete-reload",
        "systemd-networkd": "networkctl reconfigure eth0",
        "NetworkManager": "nmcli connection up eth0; nmcli networking off; nmcli networking on",
    }
    ready = ("get", "--raw=/readyz", "--request-timeout=2s")
    for service, fault in faults.items():
        on(managed_host, f"systemctl start {service}; systemctl restart {service}; sleep 2; {fault}; sleep 1")
        start = time.monotonic()
        wait_for(f"the API endpoint after {fault}", lambda: kubectl(*ready, check=False) == "ok", 30)
        wait_for_pod_network(managed_host)
        print(f"\n{fault}: repaired after {time.monotonic() - start:.0f} s")

        assert active_host()
        assert "quorum_kube_vrrp" in on(managed_host, "nft list tables")
        on(managed_host, f"systemctl stop '{service}.*'")


def wait_for_pod_network(node):
    wait_for("kube-proxy", lambda: "ip kube-proxy" in on(node, "nft list tables"), 60)
    wait_for("both replicas", lambda: run(*python_in_pod(node, BOTH_REPLICAS), check=False) == "2", 30)
    assert "masquerade" in on(node, "nft list table inet quorum_kube_pods")
    wait_for("the hostPort", lambda: "probe" in on(node, f"curl --max-time 2 {ADDRESSES[node]}:8098", check=False), 30)


def test_f2_node_local_dns_survives_the_add_on_phase_of_kubeadm_upgrade():
    on("master-1", "kubeadm upgrade node phase addon coredns")
    deployment, service = get("--namespace=kube-system", "deployment/coredns", "service/kube-dns")

    assert (0, "PreferSameNode") == (deployment["spec"]["replicas"], service["spec"].get("trafficDistribution"))


class Outage(NamedTuple):
    """What a client saw of one target. Times are seconds."""

    silence: float  # the longest time without any response
    slowest: float
    failed: int
    failing: float  # from the first failed request to the last

    @classmethod
    def of(cls, requests):
        failures = [start for start, end, ok in requests if not ok]
        times = sorted([min(requests)[0], max(requests)[0], *(end for start, end, ok in requests if ok)])
        silence = max(later - earlier for earlier, later in itertools.pairwise(times))
        slowest = max(end - start for start, end, ok in requests)
        return cls(silence, slowest, len(failures), max(failures, default=0) - min(failures, default=0))

    def __str__(self):
        return f"{self.silence:.2f} s" + (f" ({self.failed} failed over {self.failing:.1f} s)" if self.failed else "")


def kill_under_load(victim, until_not_ready):
    """Return the outage of each target, as a pod on another node sees it."""
    node, server = (next(host for host in group if host != victim) for group in (WORKERS, CONTROL_PLANE))
    command = python_in_pod(node, (HERE / "client.py").read_text(), VIP, SETTINGS["port"], through=server)
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as client:
        assert client.stdout.readline() == "started\n"
        lab("kill", victim)
        time.sleep(8)
        kubectl("create", "service", "clusterip", f"without-{victim}", "--tcp=80")
        # With its defaults, kube-proxy stays on a dead connection for 30 to 45 s.
        wait_for("kube-proxy", lambda: f"without-{victim}" in on(node, "nft list table ip kube-proxy"), 17)
        if until_not_ready:
            wait_for(f"{victim} to be NotReady", lambda: nodes()[victim]["status"] != "True")
            time.sleep(5)
        results = json.loads(client.communicate("", timeout=60)[0])
    outages = {target: Outage.of(requests) for target, requests in results.items()}
    down = [target for target, requests in results.items() if not all(ok for start, end, ok in sorted(requests)[-10:])]
    assert not down, outages
    return outages


@pytest.mark.parametrize("victim", [*CONTROL_PLANE, *WORKERS])
def test_f2_api_dns_and_services_survive_the_death_of_a_host(victim):
    before, holds_vip = nodes(), victim == active_host()
    outages = kill_under_load(victim, until_not_ready=victim in ("master-1", *WORKERS))
    figures = ", ".join(f"{target} {outage}" for target, outage in outages.items())
    print(f"\n{victim}{' (VIP)' if holds_vip else ''} dies; longest interruption: {figures}")
    boot(victim)
    kubectl("delete", f"service/without-{victim}")
    flapped = {name for name, now in nodes().items() if now["lastTransitionTime"] != before[name]["lastTransitionTime"]}

    assert flapped <= {victim}
    assert outages["API"].silence <= 5  # The scenario failover has the CPU to itself, and allows 0.5 s.
    assert outages["DNS"].failed == 0
    assert outages["DNS"].slowest < 5  # No lookup has needed a retry.
    assert outages["Service"].failing <= (30 if victim in WORKERS else 0)


def test_l5_a_shutdown_runs_the_hooks_of_pods():
    # The lab masks logind, through which the kubelet delays a shutdown.
    on("node-2", "rm -f /var/tmp/probe/*; systemctl unmask systemd-logind; systemctl restart systemd-logind kubelet")
    wait_for("the kubelet's inhibitor lock", lambda: "kubelet" in on("node-2", "systemd-inhibit --list"), 60)
    time.sleep(3)  # The kubelet loads its pods after it has taken the lock.
    on("node-2", "systemctl poweroff", check=False)
    wait_for("the shutdown", lambda: not on("node-2", "echo up", check=False))
    lab("start", "node-2")

    assert "pre-stop" == on("node-2", "ls /var/tmp/probe")


@pytest.fixture
def small_host():
    """Give master-1 2 GiB of memory. Yield a command that prints the limit and the peak usage of all its pods."""
    script = (HERE / "memory.sh").read_text()
    on("master-1", f"{script}\nshrink {2048 * MIB}")
    yield f"{script}\npods_limit_and_peak"
    on("master-1", f"{script}\nrestore")
    server = f"--server=https://{ADDRESSES['master-1']}:6443"
    wait_for("the API server", lambda: kubectl(server, "get", "--raw=/readyz", check=False) == "ok")


def test_h3_a_pod_that_fills_the_memory_dies_before_the_host_runs_out(small_host):
    """This shows the reservations. Of the OOM scores it shows only the setting: a container may not lower them."""
    processes = "pidof etcd haproxy containerd kubelet; systemctl show keepalived --property=MainPID"
    playbook("quorum.kube.kubeadm", "--limit=master-1", "--tags=kubeadm_run")
    wait_for("the reservations", lambda: int(on("master-1", small_host).split()[0]) < 1536 * MIB, 60)
    before = on("master-1", processes)
    fill = f"open('/shared/filling', 'w'); blocks = [b'x' * {MIB} for count in range(2560)]"
    killed = "test -e /var/tmp/probe/filling && ! pgrep --full 'blocks [=]' && echo killed"
    command = python_in_pod("master-1", fill)
    wait_for("the kubelet", lambda: run(*python_in_pod("master-1", "print(1)"), check=False), 60)
    # The kernel or the kubelet ends it, whichever is faster. After an eviction, kubectl can hang.
    with subprocess.Popen(command, stdin=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as client:
        try:
            wait_for("the end of the process", lambda: on("master-1", killed, check=False) == "killed", 240)
        finally:
            client.kill()
    limit, peak = (int(number) // MIB for number in on("master-1", small_host).split())
    print(f"\nthe pods of a host with 2048 MiB were stopped at {peak} MiB")

    assert limit - 100 <= peak <= limit + 1
    assert before == on("master-1", processes)
    assert ["-998"] * 3 == on("master-1", "systemctl show etcd haproxy keepalived -P OOMScoreAdjust").split()
