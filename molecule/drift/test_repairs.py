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
QUOTE = r"(?m)^>.*"
KUBECTL = "kubectl --kubeconfig=/etc/kubernetes/admin.conf"


class Section(NamedTuple):
    """What the troubleshooting guide has below the heading of a symptom."""

    messages: str
    fix: str


SECTIONS = {
    symptom: Section("".join(re.findall(QUOTE, text)), re.sub(QUOTE, "", text))
    for symptom, text in re.findall(r"(?ms)^### ([^\n]+)\n(.*?)(?=^##)", GUIDE)
}
# In each round: a symptom, a host, the damage, and the part of the quoted message that is the same in every run.
ROUNDS = {
    "stopped services": [
        (
            "The host runs, but its node is NotReady",
            "node-1",
            "systemctl stop kubelet containerd",
            "kubelet on node-1 is inactive",
        ),
        ("An etcd member is down", "master-2", "systemctl stop etcd", "etcd on master-2 is inactive"),
        ("One API server is down", "master-2", "sleep 15", "reported by haproxy on"),
    ],
    "services that cannot start": [
        (
            "etcd crashes with permission denied",
            "master-3",
            "systemctl stop etcd; chown -R root: /var/lib/etcd/member; systemctl start --no-block etcd",
            "etcd on master-3 keeps crashing",
        ),
        (
            "A service does not start after an edit",
            "node-2",
            "echo nonsense >>/etc/containerd/config.toml",
            "has changed since the last run",
        ),
        (
            "A service exits again and again",
            "node-2",
            "systemctl restart --no-block containerd; sleep 15",
            "on node-2 keeps crashing",
        ),
        ("haproxy or keepalived is stopped", "master-3", "systemctl stop haproxy", "haproxy on master-3 is inactive"),
    ],
}
# The other symptoms with a command, and the scenario that has their fault.
ELSEWHERE = {
    "On a control plane node, one connection in three hangs": "external_lb",
    "A certificate has expired": "operate",
    "kubectl reports that you must be logged in": "none: the same playbook as for an expired certificate",
    "A certificate expires soon": "operate",
    "The kubelet does not start after a reboot": "none: a container has no swap of its own",
    "Connections to the API break at random": "keepalived",
    "An add-on is missing or broken": "platform",
    "The pods of one node are cut off": "drift",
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


def test_each_symptom_with_a_command_has_a_fault():
    known = {*ELSEWHERE, *(symptom for faults in ROUNDS.values() for symptom, *_rest in faults)}

    assert known == {symptom for symptom, section in SECTIONS.items() if re.search(f"{SHELL}|{PLAYBOOK}", section.fix)}


def test_the_commands_that_show_the_state_and_the_logs_work():
    blocks = re.findall(r"(?s)<!-- not run: [^\n]+\n```sh\n(.*?)```", GUIDE)
    address = SETTINGS["addresses"]["master-1"]

    for script in (*blocks, *re.findall(SHELL, GUIDE.partition("## Check a host by hand")[2])):
        run("master-1", script.replace("172.19.170.183", address))


@pytest.mark.parametrize("faults", ROUNDS.values(), ids=ROUNDS)
def test_status_reports_each_fault_and_the_guide_repairs_it(faults):
    fixes = [(SECTIONS[symptom].fix, host) for symptom, host, *_rest in faults]
    for _symptom, host, damage, _message in faults:
        run(host, damage)

    output = status()
    for symptom, _host, _damage, message in faults:
        assert message in SECTIONS[symptom].messages
        assert message in output, output

    for fix, host in fixes:
        for command in re.findall(SHELL, fix):
            run(host, command)
    # A playbook could hide that a command has had no effect.
    for fix, host in fixes:
        for units in re.findall(r"`systemctl \w*start ([^`]+)`", fix):
            assert {"active"} == set(on(host, f"systemctl is-active {units}").split())
    for playbook in {name for fix, _host in fixes for name in re.findall(PLAYBOOK, fix)}:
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
