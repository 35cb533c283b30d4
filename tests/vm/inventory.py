"""Print an inventory that adds the connection, the lab's programs and longer timeouts to examples/one-vm.

inventory.py host KNOWN_HOSTS KEY   reads the lab's versions.json on standard input
inventory.py lab KNOWN_HOSTS        reads the lab's inventory, which also has its workarounds
"""

from __future__ import annotations

import json
import sys

from quorum_lab.containers import LOCAL_SOURCE

layout, known_hosts, *key = sys.argv[1:]
given = json.load(sys.stdin)
if layout == "host":
    host, shared = {**given, "ansible_user": "debian", "ansible_ssh_private_key_file": key[0]}, LOCAL_SOURCE
else:
    host, shared = given["_meta"]["hostvars"]["master-1"], given["all"]["vars"]
    del host["kube_ha_address"]  # The example has no VIP.
host |= {
    "ansible_ssh_common_args": f"-o UserKnownHostsFile={known_hosts} -o IdentitiesOnly=yes",
    "ansible_ssh_args": "-o ControlMaster=auto -o ControlPersist=600s",
    "ansible_ssh_timeout": 120,
    "kube_addons": [],  # The VM lacks their images. The scenario one_vm runs them.
}
# Everything takes about 20 times as long in the emulator.
leases = [
    {"name": "leader-elect-lease-duration", "value": "300s"},
    {"name": "leader-elect-renew-deadline", "value": "240s"},
]
timeouts = {
    "kube_timeout_factor": 10,
    "kubeadm_cluster_configuration": {"controllerManager": {"extraArgs": leases}, "scheduler": {"extraArgs": leases}},
}
print(json.dumps({"all": {"hosts": {"vm-1": host}, "vars": shared | timeouts}}, indent=2))
