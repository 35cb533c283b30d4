"""The repair commands of the documentation, on the cluster of test_drift.py. They are read from the pages."""

import re
import time
from typing import NamedTuple

import pytest
from test_drift import ROOT, SETTINGS, on, site

GUIDE = (ROOT / "docs/guides/troubleshooting.md").read_text(encoding="utf-8")
STATUS = (ROOT / "docs/status.md").read_text(encoding="utf-8")
SHELL = r"`((?:systemctl|chown|journalctl|nft) [^`]+)`"
PLAYBOOK = r"[Rr]un \[?`(?:quorum\.kube\.)?(\w+)`"
KUBECTL = "kubectl --kubeconfig=/etc/kubernetes/admin.conf"


class Row(NamedTuple):
    """A row of a table in the troubleshooting guide."""

    symptom: str
    reports: str
    fix: str


ROWS = [Row(*cells) for cells in re.findall(r"(?m)^\| ([^|]+) \|([^|\n]*)\| ([^|\n]+) \|$", GUIDE)]
# In each round: how the symptom of a row begins, a host, and the damage.
ROUNDS = {
    "stopped services": [
        ("the host runs, but the node is NotReady", "node-1", "systemctl stop kubelet containerd"),
        ("an etcd member is down", "master-2", "systemctl stop etcd"),
        ("etcd runs again after a long outage", "master-2", "sleep 15"),
    ],
    "services that cannot start": [
        (
            "etcd stops again, and its log has",
            "master-3",
            "systemctl stop etcd; chown -R root: /var/lib/etcd/member; systemctl start --no-block etcd",
        ),
        ("a service does not start after an edit", "node-2", "echo nonsense >>/etc/containerd/config.toml"),
        ("a service exits again and again", "node-2", "systemctl restart --no-block containerd; sleep 15"),
    ],
}
# The other rows with a command, and the scenario that has their fault.
ELSEWHERE = {
    "on a control plane node, one connection in three hangs": "external_lb",
    "`x509: certificate has expired`": "operate",
    "the same, and the kubelet logs": "operate",
    "a certificate has not been renewed in time": "operate",
    "the kubelet does not start after a reboot": "none: a container has no swap of its own",
    "VRRP is blocked": "keepalived",
    "an add-on is broken": "platform",
    "the pods of one node are cut off": "drift",
}


def run(host, script):
    assert on(host, f"exec 2>&1; set -e\n{script}\necho succeeded").endswith("succeeded\n"), script


def status():
    return site("-v", playbook="status").rpartition("VIP held by")[2]


def assert_healthy():
    """Pods and backends need some seconds after a repair."""
    for _attempt in range(12):
        if "everything is healthy" in (output := status()):
            return
        time.sleep(15)
    pytest.fail(output)


def test_each_row_with_a_command_has_a_fault():
    known = (*ELSEWHERE, *(symptom for faults in ROUNDS.values() for symptom, _host, _damage in faults))
    with_commands = [row.symptom for row in ROWS if re.search(f"{SHELL}|{PLAYBOOK}", row.fix)]

    assert [] == [symptom for symptom in with_commands if not symptom.startswith(known)]


def test_the_commands_that_show_the_state_and_the_logs_work():
    blocks = re.findall(r"(?s)<!-- not run: [^\n]+\n```sh\n(.*?)```", GUIDE)
    address = SETTINGS["addresses"]["master-1"]

    for script in (*blocks, *re.findall(SHELL, GUIDE.partition("## Check a host by hand")[2])):
        run("master-1", script.replace("172.19.170.183", address))


@pytest.mark.parametrize("faults", ROUNDS.values(), ids=ROUNDS)
def test_status_reports_each_fault_and_the_guide_repairs_it(faults):
    rows = [(next(row for row in ROWS if row.symptom.startswith(symptom)), host) for symptom, host, _damage in faults]
    for _symptom, host, damage in faults:
        run(host, damage)

    output = status()
    for row, host in rows:
        message = re.findall("`(.+?)`", row.reports)[0]
        assert re.search(re.escape(message).replace("\u2026", re.escape(host)), output), output

    for row, host in rows:
        for command in re.findall(SHELL, row.fix):
            run(host, command)
    # A playbook could hide that a command has had no effect.
    for row, host in rows:
        for units in re.findall(r"`systemctl \w*start ([^`]+)`", row.fix):
            assert {"active"} == set(on(host, f"systemctl is-active {units}").split())
    for playbook in {name for row, _host in rows for name in re.findall(PLAYBOOK, row.fix)}:
        site(playbook=playbook)
    assert_healthy()


def test_deleted_objects_return():
    section = STATUS.partition("## Restore deleted objects")[2].partition("\n## ")[0]
    run("master-1", f"{KUBECTL} delete clusterrolebinding kubeadm:node-autoapprove-certificate-rotation")
    run("master-1", f"{KUBECTL} --namespace=kube-system delete configmap/coredns daemonset/kube-proxy")
    assert "system:nodes may not create" in status()

    for block in re.findall(r"(?s)```console\n(.*?)```", section):
        run("master-1", f"cd /root\n{block}")
    site()

    assert_healthy()
