"""inventory.py KNOWN_HOSTS turns the lab's inventory on standard input into one for examples/one-vm in the emulator."""

from __future__ import annotations

import json
import sys

lab = json.load(sys.stdin)
host = lab["_meta"]["hostvars"]["master-1"]
del host["kube_ha_address"]  # The example has no VIP.
# Everything takes about 20 times as long, so only the timeouts differ from a lab on an ordinary machine.
host |= {
    "ansible_ssh_common_args": f"-o UserKnownHostsFile={sys.argv[1]} -o IdentitiesOnly=yes",
    "ansible_ssh_args": "-o ControlMaster=auto -o ControlPersist=600s",
    "ansible_ssh_timeout": 120,
}
leases = [
    {"name": "leader-elect-lease-duration", "value": "300s"},
    {"name": "leader-elect-renew-deadline", "value": "240s"},
]
timeouts = {
    "kube_timeout_factor": 10,
    "kubeadm_cluster_configuration": {"controllerManager": {"extraArgs": leases}, "scheduler": {"extraArgs": leases}},
}
print(json.dumps({"all": {"hosts": {"vm-1": host}, "vars": lab["all"]["vars"] | timeouts}}, indent=2))
