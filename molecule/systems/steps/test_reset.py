"""A reset leaves the hosts' own files, services and rules as they were."""

import json
from fnmatch import fnmatchcase

import cluster
from cluster import FIREWALL_RULES, NODES, ROOT, STATE, eventually, listing, on, playbook

TRUSTED_CHAINS = [
    f"{hook}_trusted"
    for hook in ("filter_FWD", "filter_IN", "filter_OUT", "mangle_PRE", "nat_OUT", "nat_POST", "nat_PRE")
]
CHAIN_PARTS = ("allow", "deny", "log", "post", "pre")
# What docs/nodes.md says about each thing that stays, and its lines in the listing.
STAYING = {
    "`/var/lib/etcd.removed-TIME`": ["file /var/lib/etcd.removed-*", "file /data/kube/etcd/.removed-*"],
    "`/var/backups/etcd`": ["file /var/backups/etcd/*"],
    "`/var/backups/quorum.kube/pki-TIME`": ["file /var/backups/quorum.kube/pki-*"],
    "`/var/log/kube-audit`": ["file /var/log/kube-audit/*"],
    "`kube_backup_repository`": ["file /var/backups/repository/*"],
    "Container images": ["file /data/kube/containerd/*"],
    "the user `etcd`": ["account etcd:*"],
    "empty chains of iptables": [
        f"rule {family} {table} {chain}{policy}"
        for family in ("ip", "ip6")
        for table in ("filter", "nat")
        for chain in ("FORWARD", "INPUT", "OUTPUT", "POSTROUTING", "PREROUTING")
        for policy in ("", " type * policy accept;")
    ],
    "firewalld keeps the files and chains of its zones": [
        *(f"file /etc/firewalld/zones/{zone}.xml*" for zone in ("public", "trusted")),
        *(f"rule inet firewalld {chain}" for chain in TRUSTED_CHAINS),
        *(f"rule inet firewalld {chain}_{part}" for chain in TRUSTED_CHAINS for part in CHAIN_PARTS),
        *(f"rule inet firewalld {chain} jump {chain}_{part}" for chain in TRUSTED_CHAINS for part in CHAIN_PARTS),
    ],
}
# The logs and caches of the system, and the databases whose content has other lines in the listing.
OF_THE_SYSTEM = [
    *(f"file /etc/{name}*" for name in ("group", "gshadow", "passwd", "shadow")),
    *(f"file /var/cache/{name}/*" for name in ("debconf", "lab-bytecode", "ldconfig")),
    *(f"file /var/lib/{name}/*" for name in ("NetworkManager", "apt", "dpkg", "ucf")),
    *(f"file /var/log/{name}" for name in ("apt/*", "dpkg.log *", "journal/*", "lastlog *", "wtmp*")),
    "file /home/deploy/.sudo_as_admin_successful *",
    "file /var/lib/sudo/lectured/*",
    # The owner's etcd keeps writing to these, so their checksums change. `check_own_etcd` reads its data.
    *(f"file /var/lib/etcd/member/{name} {'[0-9a-f]' * 32}" for name in ("snap/db", "wal/*.wal")),
    # These start on demand.
    *(f"unit {name}.service active" for name in ("NetworkManager-dispatcher", "dbus", "polkit", "systemd-hostnamed")),
    # The lab's services, and what its restart of a host adds.
    "unit lab-*",
    "mount /run/systemd/resolve/stub-resolv.conf *",
    "route * dev eth0 proto kernel *",
]


def test_a_reset_leaves_the_rules_and_containers_of_the_user():
    on("node-1", "echo newer >/usr/local/bin/kubectl; echo '{}' >/var/lib/kubelet/config.json")

    output = playbook("reset", kube_confirm="reset:example")

    assert "node-1 the host's own files stay: /usr/local/bin/kubectl, /var/lib/kubelet/config.json " in output
    assert "newer\n{}" == on("node-1", "cat /usr/local/bin/kubectl /var/lib/kubelet/config.json")
    on("node-1", "rm /usr/local/bin/kubectl /var/lib/kubelet/config.json")
    rules = json.loads((STATE / "firewall-rules.json").read_text())
    assert rules == {host: on(host, command) for host, command in FIREWALL_RULES.items()}
    assert on("master-3", "findmnt --noheadings --output=TARGET --source=$(findmnt -no SOURCE /data)") == "/data"
    cluster.check_docker()
    cluster.check_own_etcd()


def test_containerd_goes_once_the_containers_of_docker_have_stopped():
    on("master-1", "docker stop -t 1 $(docker ps --quiet)")
    playbook("reset", "--limit=master-1", kube_confirm="reset:example")
    on("master-1", "docker start $(docker ps --all --quiet)")

    eventually(cluster.check_docker)


def test_the_hosts_differ_only_in_what_the_manual_lists():
    before = json.loads((STATE / "listings.json").read_text())
    manual = (ROOT / "docs/nodes.md").read_text()
    accepted = OF_THE_SYSTEM + [pattern for text, own in STAYING.items() if text in manual for pattern in own]

    differences = []
    for host in NODES:
        old, new = set(before[host]), listing(host)
        lines = [line for line in sorted(old ^ new) if not any(fnmatchcase(line, pattern) for pattern in accepted)]
        differences += [f"{host} {'has lost' if line in old else 'has a new'} {line}" for line in lines]

    assert not differences, "\n".join(differences)
