"""A reset leaves the hosts' own services as they were."""

import json

import cluster
from cluster import FIREWALL_RULES, STATE, on, playbook


def test_a_reset_leaves_the_rules_and_containers_of_the_user():
    playbook("reset", kube_confirm="reset:example")

    rules = json.loads((STATE / "firewall-rules.json").read_text())
    assert rules == {host: on(host, command) for host, command in FIREWALL_RULES.items()}
    assert on("master-3", "findmnt --noheadings --output=TARGET --source=$(findmnt -no SOURCE /data)") == "/data"
    cluster.check_docker()
