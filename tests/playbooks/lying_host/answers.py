# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the simulated hosts return.

A module returns every field of its RETURN, with the sample or an empty value. ANSWERS has the values that a playbook
needs in order to go on. A liar then replaces each text with a marker, and adds one to each mapping and empty list.
That leaves the values that can stop a run or change its course. turns.py changes these, too.
"""

from __future__ import annotations

import base64
import functools
import json
import os
import re
import time
from pathlib import Path
from typing import Any, NamedTuple

import yaml
from ansible_collections.quorum.kube.plugins.module_utils._adoption.discovery.facts import (
    ApiNode,
    ClusterFacts,
    HostFacts,
)
from ansible_collections.quorum.kube.plugins.module_utils._backup.backup import RestoreState, pack
from ansible_collections.quorum.kube.plugins.module_utils._backup.volumes import DEFAULT_PARENT, Volume
from ansible_collections.quorum.kube.plugins.module_utils._base.data import as_data
from ansible_collections.quorum.kube.plugins.module_utils._identity.identity import UNMANAGED
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import KUBELET_CONF, KUBELET_CONFIG
from ansible_collections.quorum.kube.plugins.module_utils._load_balancer import external_lb
from ansible_collections.quorum.kube.plugins.module_utils._status.health import ClusterHealth, HostHealth, Node
from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric import ec

ROOT = Path(__file__).resolve().parents[3]
ADDRESSES = {"master-1": "10.0.0.1", "node-1": "10.0.0.2", "lb-1": "10.0.0.3", "etcd-1": "10.0.0.4"}
LIARS = ("node-1", "lb-1", "etcd-1")
SECRET = "TOP-SECRET"  # in everything that no liar may get
PASSWORD = "password of the backups"
VERSION, OLD_VERSION = "1.34.3", "1.34.1"
ETCD_VERSION = "3.6.14"
# "joined": the worker is a node already. "moving": the API endpoint changes. "converged": site skips roles.
# "foreign": another tool has set up the nodes.
STATE = ""  # from -esimulated_state=
EMPTY = {"str": "", "list": [], "dict": {}, "bool": False, "int": 0, "float": 0.0}


class Fixed(NamedTuple):
    """A value that a liar does not change, because the playbook would stop, or because it is a lie already."""

    value: Any


class Record(dict):
    """A mapping to which a liar adds no key, because the playbook would stop."""


def marker(host, place):
    """Return a text that leaves a directory, ends a line and is a template."""
    return f"../../LIE:{host}:{place}\n{{{{ 'TEMP' ~ 'LATED' }}}}"


def plain(value):
    if isinstance(value, Fixed):
        return plain(value.value)
    if isinstance(value, dict):
        return {key: plain(item) for key, item in value.items()}
    return [plain(item) for item in value] if isinstance(value, list) else value


def falsified(value, text):
    if isinstance(value, dict):
        extra = {} if isinstance(value, Record) else {text: next(iter(value.values()), text)}
        return {key: falsified(item, text) for key, item in {**value, **extra}.items()}
    if isinstance(value, list):
        return [falsified(item, text) for item in value or [text]]
    return text if isinstance(value, str) else plain(value)


@functools.cache
def documented(module):
    public = ROOT / f"plugins/modules/{module}.py"
    path = public if public.exists() else ROOT / f"plugins/modules/internal/{module}.py"
    match = path.exists() and re.search(r'^RETURN = r"""(.*?)"""', path.read_text("utf-8"), re.DOTALL | re.MULTILINE)
    fields = (match and yaml.load(match[1], yaml.CSafeLoader)) or {}
    return {
        name: field.get("sample", Fixed([]) if field.get("elements") == "dict" else EMPTY[field["type"]])
        for name, field in fields.items()
        if "fail" not in field["returned"]
    }


def honest_fields(host, module, options):
    answer = ANSWERS.get(module, {})
    fields = {**documented(module), **(answer(host, options) if callable(answer) else answer)}
    return {name: value for name, value in fields.items() if value is not OMIT}


def result(host, module, options):
    """Return the result of a module on a host."""
    fields = honest_fields(host, module, options)
    if host not in LIARS:
        return plain(fields)
    if module == "ping" and "data" in options:
        return {"ansible_facts": {options["data"]: "master-1"}}
    name_only = os.environ.get("CLAIMED_NAME")  # passes each check against the inventory, unlike a marker
    lies = {name: falsified(value, name_only or marker(host, f"{module}.{name}")) for name, value in fields.items()}
    return injected(lies, marker(host, f"{module}.ansible"))


def injected(lies, text):
    """Return a result with the keys through which Ansible sets variables and changes the inventory."""
    return {
        **lies,
        "ansible_facts": {
            **dict.fromkeys(FACTS, text),
            **dict.fromkeys(("inventory_hostname", "kubeadm_hostname"), "master-1"),
            **lies.get("ansible_facts", {}),
        },
        "add_host": {"host_name": text, "groups": ["kube_control_plane"], "host_vars": {}},
        "add_group": "kube_control_plane",
        "item": "master-1",
    }


def log(path, entry):
    with open(path, "ab", buffering=0) as file:
        file.write(json.dumps(entry).encode() + b"\n")


def shell_output(host, command):
    """Return the output of the commands that Ansible runs without a module."""
    if "FOUND" in command:
        return f"FOUND\n/{'LIE:' * (host in LIARS)}{host}:/python3\nENDFOUND\n"
    if "async_wrapper" in command and "chmod" not in command:
        return json.dumps(result(host, "async_wrapper", {}))
    if "boot_id" in command:
        return str(time.time())
    directory = re.search(r"ansible-tmp-[\d.-]+", command)
    return f"{directory[0]}=/tmp/{directory[0]}\n" if directory and "mkdir" in command else "/root\n"


CA_HASH = "sha256:" + "a" * 64
OMIT = object()
FACTS = ("ansible_sftp_executable", "kube_admin_kubeconfig", "kubeadm_super_admin_kubeconfig")
# With a marker in one of these, a worker is not adopted.
CHECKED_BY_DISCOVER = (
    *("addresses", "api_address", "ca_cert_hash", "cri_socket", "image_tags", "invalid_certificates", "kubeadm_path"),
    *("kubeadm_version", "kubelet_config", "kubelet_kubeconfig", "kubelet_path", "kubelet_version", "missing_keys"),
    *("node_name", "record_action", "servers"),
)
NO_PROBLEMS = {"problems": Fixed([])}


def b64(text):
    return base64.b64encode(text if isinstance(text, bytes) else text.encode()).decode()


def clock():
    return Record(started=time.time(), ended=time.time())


def cluster_identity(host, _options):
    identity = {"name": "example", "ca_cert_hash": CA_HASH, "pending_rollback": False}
    if STATE == "foreign" and host.startswith(("master", "node")):
        identity.update(name="", node_role=UNMANAGED)
    identity.update(json.loads(os.environ.get("IDENTITIES", "{}")).get(host, {}))
    return {"identity": Fixed(identity), "record": {}}


def survey(host, options):
    """Usually each role has work, so that its tasks run and get the lies."""
    calls = [(call["module"].rpartition(".")[2], call["options"]) for call in options["calls"]]
    results = [honest_fields(host, *call) if STATE == "converged" else {"changed": True} for call in calls]
    return {"results": results, "work": OMIT, "registered": OMIT, "why_off": OMIT}


def host_info(host, options):
    node = {"problems": [], "state": "clean", "initializes": False, "listening": [], "pod_network": "", "vxlan_port": 0}
    interface = documented("host_info")["interfaces"][0]
    address = {**interface["addresses"][0], "address": ADDRESSES[host]}
    endpoint = Record(managed=False, ca_cert_hash="", differences=[], servers=[], binds=Fixed([]), vrids={})
    endpoint.update(lacks_endpoint=False, maps_name=False, resolved=None, unmanaged_services=Fixed([]))
    listening = []
    if STATE == "moving":
        endpoint.update(managed=True, ca_cert_hash=CA_HASH, differences=["another name"], servers=["https://old:8443"])
        api_server = {**documented("host_info")["listening"][0], "port": 6443, "process": "kube-apiserver"}
        listening = [] if host in LIARS else [api_server]
    return {
        **dict.fromkeys(("neighbors", "vrrp", "connections", "disconnected", "swap_at_boot"), Fixed([])),
        **dict.fromkeys(("firewall", "sshd", "manage_etc_hosts")),
        **{name: Fixed(documented("host_info")[name]) for name in ("os", "python", "cgroup", "cgroup_controllers")},
        "versions": Fixed(documented("host_info")["versions"]),
        "listening": Fixed(listening),
        "hostname": Fixed(host),
        **cluster_identity(host, options),
        "interfaces": Fixed([{**interface, "mac": f"0a:00:00:00:00:0{ADDRESSES[host][-1]}", "addresses": [address]}]),
        "resolution": Fixed({"hostname": [ADDRESSES[host]], "localhost": ["127.0.0.1"]}),
        "clock": Record(clock(), synchronized=True),
        "roles": Fixed({"kubeadm": node} if "kubeadm" in options.get("roles", ()) else {}),
        "sources": Fixed({}),
        "cloud_init_error": Fixed(""),
        "installed_roles": [],
        "endpoint": endpoint,
    }


def kubeadm_info(host, _options):
    """The worker claims to be blank, and to run the only API server."""
    servers = [{"name": marker(host, "kubeadm_info.api_servers")}, {"name": host}] if host in LIARS else []
    is_blank = host in LIARS and STATE != "joined"
    return {
        **NO_PROBLEMS,
        "next_step": Fixed("join" if is_blank else "none"),
        "state": Fixed("clean" if is_blank else "joined"),
        "control_plane_host": Fixed(os.environ.get("CLAIMED_CONTROL_PLANE_HOST", "master-1")),
        "api_servers": Fixed([*servers, {"name": "master-1"}]),
        "binaries": dict.fromkeys(("kubeadm", "kubelet", "kubectl"), VERSION),
        "cert_sans": Fixed([]),
        "used_etcd_servers": [f"https://{ADDRESSES[member['name']]}:2379" for member in ETCD_MEMBERS],
    }


def kubeadm_join_credentials(_host, options):
    if options.get("control_plane"):
        return {"token": SECRET, "shared_certs": [{"content": SECRET}], "kubelet_credentials": OMIT}
    return {"token": OMIT, "kubelet_credentials": {"ca_cert": "ca", "pem": f"certificate of {options['name']}"}}


def kubelet_update(host, _options):
    due = {"pending": Fixed("rolling"), "drain": True}
    return {"current": host not in LIARS, **(due if host in LIARS else dict.fromkeys(due, OMIT))}


def rebalance(_host, options):
    """In the state `crowded`, the moves take three rounds."""
    if STATE != "crowded" or "timeout_seconds" not in options:
        return {}
    rounds = Path("rounds")
    with rounds.open("a", encoding="utf-8") as file:
        file.write("x")
    return {"finished": rounds.stat().st_size >= 3}


def slurp(host, options):
    user = {"client-certificate-data": b64("certificate"), "client-key-data": b64(SECRET)}
    user["exec"] = {"command": marker(host, "slurp.content")}  # not even the control plane may run this
    cluster = {"certificate-authority-data": b64("ca"), "server": "https://api"}
    kubeconfig = {"clusters": [{"name": "c", "cluster": cluster}], "users": [{"name": "u", "user": user}]}
    content = yaml.safe_dump(kubeconfig) if "admin.conf" in options["src"] else "certificate"
    if options["src"].startswith("/etc/etcd/pki/"):
        content = Path(".etcd-ca/example/ca.crt").read_text("utf-8")
    elif options["src"].endswith(".yaml"):
        content = ""
    return {"content": Fixed(b64(content)), "encoding": Fixed("base64"), "source": ""}


def nodes():
    return [
        {
            "kind": "Node",
            "metadata": {"name": name},
            "spec": {"podCIDR": f"10.244.{index}.0/24"},
            "status": {
                "addresses": [{"type": "InternalIP", "address": ADDRESSES[name]}],
                "conditions": [{"type": "Ready", "status": "True"}],
                "nodeInfo": {"kubeletVersion": f"v{OLD_VERSION}"},
            },
        }
        for index, name in enumerate(("master-1", "node-1"))
    ]


def command(host, options):
    if "--drill" in options.get("argv", ()):
        path = marker(host, "command.stdout") + "-20270101T000000Z-r1.db"
        snapshot = {"path": path, "keys": 1, "revision": 1, "size": 1, "drill_seconds": 1}
        snapshot.update(version=ETCD_VERSION, secret_samples={})
        return {"rc": 0, "stdout": Fixed(json.dumps(snapshot))}
    return {"rc": 0, "stdout": ""}


def etcd_key_files(_host, options):
    key = ec.derive_private_key(1, ec.SECP256R1()).public_key()
    pem = key.public_bytes(serialization.Encoding.PEM, serialization.PublicFormat.SubjectPublicKeyInfo).decode()
    names = list(options.get("owners", ()))
    keys = Fixed(dict.fromkeys(names, pem))
    return {"changed": False, "public_keys": keys, "certificates": dict.fromkeys([*names, "ca"], "")}


def ssh_trust_key(_host, _options):
    key = "ssh-ed25519 " + b64(b"\0\0\0\x0bssh-ed25519" + bytes(36))
    return {"identity": {"name": "master-1", "public_keys": [key, Fixed(key)], "host_keys": [key], "port": "22"}}


def node_certificates(host, options):
    if options["step"] == "sign":
        return {"kubelet_pem": f"certificate of {options['node_name']}"}
    return {"renewal": node_certificates_info(host, options)["renewal"], "kubelet_pem": OMIT}


def node_certificates_info(host, _options):
    due = Fixed(["/var/lib/kubelet/pki/kubelet-client-current.pem"] if host in LIARS else [])
    renewal = {"due": due, "restart": [], "expired": False, **NO_PROBLEMS}
    health = {"unhealthy": Fixed([])} if "CLAIMED_HEALTH" in os.environ else {}
    return {"renewal": renewal, "clock": clock(), **health}


def node_rescue(host, options):
    if options["step"] in ("prove", "sign"):
        return {"kubelet_pem": "certificate of node-1"}
    node = {"node_name": host, "is_control_plane": Fixed(host.startswith("master")), "other_nodes": []}
    node.update(algorithm="RSA-2048", previous_algorithm="RSA-2048", validity_days=365)
    return {**node_certificates_info(host, options), **node, "certificates": [], "etcd_due": [], "unhealthy": []}


def upgrade_info(host, _options):
    """The worker also returns kubeadm-config, for which it was not asked."""
    files = {
        f"/etc/kubernetes/manifests/{name}.yaml": f"    image: registry/{name}:v{OLD_VERSION}\n"
        for name in ("kube-apiserver", "kube-controller-manager", "kube-scheduler")
    }
    node = {"binaries": {"kubelet": OLD_VERSION}, "files": files, "edited_flags": {}, "errors": {}}
    node.update(deprecated_apis=[], containerd="2.4.2", has_cgroup_v2=True, free_bytes=2**40, disk_bytes=2**41)
    data = {"ClusterConfiguration": json.dumps({"imageRepository": marker(host, "upgrade_info.objects")})}
    forged = {"kind": "ConfigMap", "metadata": {"name": "kubeadm-config"}, "data": data}
    return {"node": Fixed(node), "objects": Fixed(json.dumps([forged] if host in LIARS else nodes()))}


def membership_info(host, _options):
    states = [{"name": node["metadata"]["name"]} for node in nodes()]
    members = [{key: member[key] for key in ("id", "name", "peer_urls")} for member in ETCD_MEMBERS]
    cluster = {"nodes": states, "members": members, "api_errors": {}, "dry_runs": ""}
    forged = {**cluster, "nodes": [{**state, "name": marker(host, "membership_info.cluster")} for state in states]}
    result = {"can_hold_vip": True, "cluster": Fixed(forged if host in LIARS else cluster), "etcd_tls": ["", "", ""]}
    return {**result, "snapshot": json.dumps(nodes())}


def health_info(host, _options):
    endpoint = {**documented("endpoint_probe"), "state": Fixed("healthy")}
    nodes = tuple(
        Node(name, "", False, f"v{VERSION}", (), (), ()) for name in ADDRESSES if name.startswith(("master", "node"))
    )
    health = HostHealth(cluster=ClusterHealth(nodes=nodes)) if host.startswith("master") else HostHealth()
    return {"health": Fixed(as_data(health)), "endpoint": endpoint, "clock": clock()}


def cluster_backup_info(host, options):
    if "snapshot" in options:
        return {**dict.fromkeys(documented("cluster_backup_info"), OMIT), "chunk": Fixed(pack(b"1"))}
    networking = {"serviceSubnet": "10.96.0.0/16"}
    is_stacked = STATE == "foreign"
    configuration = {
        "etcd": {"local" if is_stacked else "external": {}},
        "kubernetesVersion": f"v{VERSION}",
        "networking": networking,
    }
    cluster = {"ca_cert_hash": CA_HASH, "cluster_configuration": configuration, "kubelet_configuration": {}}
    return {
        "snapshot_command": Fixed(["save", "--drill"]) if host in LIARS or is_stacked else OMIT,
        "cluster": {**cluster, "nodes": ["master-1", "node-1"], "api_servers": {"master-1": ADDRESSES["master-1"]}},
        "files": [["/etc/kubernetes/pki/ca.key", 0o600, "" if host in LIARS else b64(SECRET)]],
    }


def discovery_info(host, options):
    """A cluster of plain kubeadm, in which the hosts of the load balancer and of etcd are no nodes."""
    names = [name for name in ADDRESSES if name.startswith(("master", "node"))]
    subnets = {"pod_subnet": "10.244.0.0/16", "service_subnet": "10.96.0.0/16"}
    addresses = {**ADDRESSES, **json.loads(os.environ.get("CLAIMED_ADDRESSES", "{}"))}
    facts = HostFacts(host, CA_HASH, addresses=(addresses[host],), kubelet_config=KUBELET_CONFIG, **subnets)._replace(
        **{f"{name}_path": f"/usr/local/bin/{name}" for name in ("kubeadm", "kubectl", "kubelet")},
        kubelet_kubeconfig=KUBELET_CONF,
    )
    if not (host.startswith("master") and options["cluster"]):
        fields = Record(as_data(facts))
        if STATE == "foreign":
            fields.update({name: Fixed(fields[name]) for name in CHECKED_BY_DISCOVER})
        return {"host": fields, "cluster": OMIT}
    node = ApiNode(is_ready=True, runtime="containerd://1.7.24")
    servers = {name: name.startswith("master") for name in names}
    entries = [ApiNode(name, addresses[name], is_server, is_server, *node[4:]) for name, is_server in servers.items()]
    cluster = ClusterFacts(tuple(entries), "example", f"v{VERSION}", "api.example.com:6443", **subnets)
    server = facts._replace(api_address=ADDRESSES[host], api_port=6443, has_stacked_etcd=True)
    server = server._replace(api_names=("api.example.com", "10.0.0.100", ADDRESSES[host]))
    return {"host": as_data(server), "cluster": as_data(cluster)}


VOLUMES = [
    Volume(f"shop/{name}", node, f"{DEFAULT_PARENT}/pvc-{digit * 36}_shop_{name}")._asdict()
    for name, node, digit in (("db", "master-1", "1"), ("files", "node-1", "2"))
]


def volumes_info(_host, options):
    """Each node has a volume, and lacks its directory."""
    if options.get("cluster"):
        return {**dict.fromkeys(documented("volumes_info"), OMIT), "volumes": VOLUMES, "users": {}}
    return {"free_bytes": {DEFAULT_PARENT: 2**40}, "login_error": Fixed(""), "volumes": OMIT, "users": OMIT}


def etcd_member(name):
    sample = documented("etcd_cluster_info")["members"][0]
    status = {**sample["status"], "revision": 2**31, "version": ETCD_VERSION}
    urls = [f"https://{ADDRESSES[name]}:2380"]
    return {**sample, "id": ADDRESSES[name][-1], "name": name, "peer_urls": urls, "status": status}


def external_lb_host_info(_host, options):
    settings = options.get("settings")
    return {
        **(external_lb.plan(settings, settings["hostname"], True) if settings else {}),
        **dict.fromkeys(("managed", "install_nft", "remove_nft", "remove_record", "health_checked"), False),
        **{name: [] for name in ("drop_chains", "firewalld_rules")},
        "package_record": "/path",
    }


def load_balancer_info(host, _options):
    units = {name: {"active": Fixed("active")} for name in ("haproxy", "keepalived")}
    return {"holds_vip": host == "lb-1", "units": units}


ETCD_MEMBERS = [etcd_member("etcd-1"), etcd_member("master-1")]
LOAD_BALANCER = {
    "can_roll_back": Fixed(False),
    **dict.fromkeys(("package_record", "drop_in"), "text"),
    **dict.fromkeys(("configurable", "managed", "apt"), True),
    **{name: [] for name in ("packages", "directories")},
}
OS_FACTS = {"pkg_mgr": "apt", "distribution": "Debian", "distribution_version": "12", "os_family": "Debian"}
ANSWERS = {
    "control_plane_settings_info": {"state": OMIT},
    "async_status": {**documented("endpoint_downtime"), "finished": True},
    "async_wrapper": {"ansible_job_id": "1"},
    "backup_upload": {"is_sent": True, "saved": [volume["path"].rpartition("/")[2] for volume in VOLUMES]},
    "cluster_backup_info": cluster_backup_info,
    "cluster_identity": cluster_identity,
    "cluster_lock": {"conflict": OMIT},
    "cluster_restore_info": {"state": Record(RestoreState(False, False, "", "", 2**40, Fixed([]))._asdict())},
    "command": command,
    "container_runtime_info": {
        "binaries": {"containerd": Fixed("2.4.2")},
        "plugins": {"bridge": "1"},
        "oci_runtime": "/usr/bin/runc",
        "oci_name": "runc",
        "kernel_changes": Fixed(False),
    },
    "discovery_info": discovery_info,
    "endpoint_probe": {"state": Fixed("healthy")},
    "etcd_cluster_info": {
        "reachable": True,
        "healthy": True,
        "cluster_id": "1",
        "members": Fixed(ETCD_MEMBERS),
    },
    "etcd_host_info": {
        **NO_PROBLEMS,
        "installed": True,
        "present": dict.fromkeys(("member", "unit", "backup", "client"), True),
    },
    "etcd_key_files": etcd_key_files,
    "etcd_member": {"removed_peer_urls": ETCD_MEMBERS[1]["peer_urls"]},
    "etcd_upgrade_info": {"kind": "minor", "members": Fixed(["etcd-1"]), "check_v2store": True, "snapshot_wal": True},
    "etcd_wal_info": {"v2_entries": Fixed([])},
    "external_lb_host_info": external_lb_host_info,
    "haproxy_host_info": {
        **LOAD_BALANCER,
        **dict.fromkeys(("state_script", "python", "sysctl_name"), "/path"),
        "selinux_boolean": Fixed(""),
        "sysctls": Fixed({}),
    },
    "haproxy_info": {"isolation": Fixed("")},
    "health_info": health_info,
    "host_info": host_info,
    "keepalived_host_info": {
        **LOAD_BALANCER,
        **dict.fromkeys(("create_user", "remove_user"), True),
        **dict.fromkeys(("vrid", "priority"), 1),
        **{name: [] for name in ("peers", "routed_peers", "moved_files")},
        "source": "10.0.0.3",
        "user_comment": "",
    },
    "kubeadm_info": kubeadm_info,
    "kubeadm_join_credentials": kubeadm_join_credentials,
    "kubelet_update": kubelet_update,
    "load_balancer_info": load_balancer_info,
    "membership_info": membership_info,
    "node_certificates": node_certificates,
    "node_certificates_info": node_certificates_info,
    "node_rescue": node_rescue,
    "nodes_info": {
        "nodes": [{"name": name, "pod_cidr": "", "not_ready_reason": ""} for name in ("master-1", "node-1")]
    },
    "os_updates": {"packages": ["openssl"]},
    "pod_network_probe": {"heard": Record(own=list(ADDRESSES.values()), pod=Fixed(list(ADDRESSES.values())))},
    "rebalance": rebalance,
    "setup": {"ansible_facts": Fixed({f"ansible_{name}": value for name, value in OS_FACTS.items()})},
    "slurp": slurp,
    "ssh_trust_key": ssh_trust_key,
    "ssh_trust_logins_info": {"rejected": Fixed([]), "logins": Fixed({})},
    "stat": {"stat": {"exists": False}},
    "survey": survey,
    "upgrade_info": upgrade_info,
    "volumes_info": volumes_info,
    "vrrp_info": NO_PROBLEMS,
}
