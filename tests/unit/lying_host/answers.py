# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the simulated hosts return.

A module returns every field of its RETURN, with the sample or an empty value. ANSWERS has the values that a playbook
needs in order to go on. A liar then replaces each text with a marker, and adds one to each mapping and empty list.
That leaves the values that can stop a run or change its course. The field in CONTRADICTED loses these, too.
"""

from __future__ import annotations

import base64
import json
import os
import re
import time
from pathlib import Path
from typing import Any, NamedTuple

import yaml
from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric import ec

ROOT = Path(__file__).resolve().parents[3]
ADDRESSES = {"master-1": "10.0.0.1", "node-1": "10.0.0.2", "lb-1": "10.0.0.3", "etcd-1": "10.0.0.4"}
LIARS = ("node-1", "lb-1", "etcd-1")
SECRET = "TOP-SECRET"  # in everything that no liar may get
VERSION, OLD_VERSION = "1.34.3", "1.34.1"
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


def contradicted(value, text):
    """Return a plain value with other texts, the opposite truth values, and numbers that nobody expects."""
    if isinstance(value, dict):
        return {key: contradicted(item, text) for key, item in {**value, text: text}.items()}
    if isinstance(value, list):
        return [contradicted(item, text) for item in value or [text]]
    if isinstance(value, bool):
        return not value
    return -(2**40) if isinstance(value, (int, float)) else text


def has_truth(value):
    """Return whether `falsified` leaves a part of the value as it is."""
    if isinstance(value, (dict, list)):
        return isinstance(value, Record) or any(map(has_truth, value.values() if isinstance(value, dict) else value))
    return not isinstance(value, str)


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
    for name in fields:
        if f"{module}.{name}" == os.environ.get("CONTRADICTED"):
            lies[name] = contradicted(plain(fields[name]), marker(host, f"{module}.{name}"))
    text = marker(host, f"{module}.ansible")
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


def shell_output(host, command):
    """Return the output of the commands that Ansible runs without a module."""
    if "FOUND" in command:
        return f"PLATFORM\nLinux\nFOUND\n/{'LIE:' * (host in LIARS)}{host}:/python3\nENDFOUND\n"
    directory = re.search(r"ansible-tmp-[\d.-]+", command)
    return f"{directory[0]}=/tmp/{directory[0]}\n" if directory and "mkdir" in command else "/root\n"


CA_HASH = "sha256:" + "a" * 64
OMIT = object()
FACTS = ("ansible_sftp_executable", "kube_admin_kubeconfig", "kubeadm_super_admin_kubeconfig")
NO_PROBLEMS = {"problems": Fixed([])}


def b64(text):
    return base64.b64encode(text if isinstance(text, bytes) else text.encode()).decode()


def clock():
    return Record(started=time.time(), ended=time.time())


def cluster_identity(host, _options):
    identity = {"name": "guide", "ca_cert_hash": CA_HASH, "pending_rollback": False}
    identity.update(json.loads(os.environ.get("IDENTITIES", "{}")).get(host, {}))
    return {"identity": Fixed(identity), "record": {}}


def host_info(host, _options):
    interface = documented("host_info")["interfaces"][0]
    address = {**interface["addresses"][0], "address": ADDRESSES[host]}
    endpoint = Record(managed=False, ca_cert_hash="", differences=[], servers=[], binds=Fixed([]), vrids={})
    return {
        **dict.fromkeys(("listening", "neighbors", "vrrp", "connections", "disconnected", "swap_at_boot"), Fixed([])),
        **dict.fromkeys(("firewalld", "sshd", "manage_etc_hosts")),
        **{name: Fixed(documented("host_info")[name]) for name in ("os", "python", "cgroup", "cgroup_controllers")},
        "hostname": Fixed(host),
        "interfaces": Fixed([{**interface, "mac": f"0a:00:00:00:00:0{ADDRESSES[host][-1]}", "addresses": [address]}]),
        "resolution": Fixed({"hostname": [ADDRESSES[host]], "localhost": ["127.0.0.1"]}),
        "clock": Record(clock(), synchronized=True),
        "roles": Fixed({}),
        "sources": Fixed({}),
        "cloud_init_error": Fixed(""),
        "installed_roles": [],
        "endpoint": endpoint,
    }


def kubeadm_info(host, _options):
    """The worker claims to be blank (S3-03), and to run the only API server (S3-05)."""
    servers = [{"name": marker(host, "kubeadm_info.api_servers")}, {"name": host}] if host in LIARS else []
    return {
        **NO_PROBLEMS,
        "next_step": Fixed("join" if host in LIARS else "none"),
        "state": Fixed("clean" if host in LIARS else "joined"),
        "control_plane_host": Fixed(os.environ.get("CLAIMED_CONTROL_PLANE_HOST", "master-1")),
        "api_servers": Fixed([*servers, {"name": "master-1"}]),
        "binaries": dict.fromkeys(("kubeadm", "kubelet", "kubectl"), VERSION),
        "cert_sans": Fixed([]),
        "used_etcd_servers": [f"https://{ADDRESSES['etcd-1']}:2379"],
    }


def kubeadm_join_credentials(_host, options):
    if options.get("control_plane"):
        return {"token": SECRET, "shared_certs": [{"content": SECRET}], "kubelet_credentials": OMIT}
    return {"token": OMIT, "kubelet_credentials": {"ca_cert": "ca", "pem": f"certificate of {options['name']}"}}


def slurp(host, options):
    user = {"client-certificate-data": b64("certificate"), "client-key-data": b64(SECRET)}
    user["exec"] = {"command": marker(host, "slurp.content")}  # not even the control plane may run this
    cluster = {"certificate-authority-data": b64("ca"), "server": "https://api"}
    kubeconfig = {"clusters": [{"name": "c", "cluster": cluster}], "users": [{"name": "u", "user": user}]}
    content = yaml.safe_dump(kubeconfig) if "admin.conf" in options["src"] else "certificate"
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
    due = Fixed(["/var/lib/kubelet/pki/kubelet-client-current.pem"] if host in LIARS else [])
    renewal = {"due": due, "restart": [], "expired": False, **NO_PROBLEMS}
    return {"renewal": renewal, "clock": clock(), "kubelet_pem": OMIT}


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
    states = [{"name": node["metadata"]["name"], "drain_problems": []} for node in nodes()]
    members = [{"id": "1", "name": "etcd-1", "peer_urls": []}]
    cluster = {"nodes": states, "members": members, "api_errors": {}, "admission_error": ""}
    forged = {**cluster, "nodes": [{**state, "name": marker(host, "membership_info.cluster")} for state in states]}
    return {"can_hold_vip": True, "cluster": Fixed(forged if host in LIARS else cluster), "etcd_tls": ["", "", ""]}


def health_info(_host, _options):
    return {"health": Fixed({}), "clock": clock()}


ETCD_MEMBER = {
    **documented("etcd_cluster_info")["members"][0],
    "name": "etcd-1",
    "peer_urls": ["https://10.0.0.4:2380"],
}
LOAD_BALANCER = {
    **dict.fromkeys(("back_up_to", "package_record", "drop_in", "restore_from", "service"), "text"),
    **dict.fromkeys(("configurable", "managed", "apt"), True),
    **{name: [] for name in ("packages", "directories")},
}
OS_FACTS = {"pkg_mgr": "apt", "distribution": "Debian", "distribution_version": "12", "os_family": "Debian"}
ANSWERS = {
    "api_security": {"state": OMIT},
    "cluster_identity": cluster_identity,
    "cluster_lock": {"conflict": OMIT},
    "command": command,
    "container_runtime_info": {
        "binaries": {"containerd": Fixed("2.4.2")},
        "plugins": {"bridge": "1"},
        "oci_runtime": "/usr/bin/runc",
        "oci_name": "runc",
    },
    "etcd_cluster_info": {
        "reachable": True,
        "healthy": True,
        "cluster_id": "1",
        "members": Fixed([ETCD_MEMBER]),
    },
    "etcd_host_info": {
        **NO_PROBLEMS,
        "installed": True,
        "present": dict.fromkeys(("member", "unit", "backup", "client"), True),
    },
    "etcd_key_files": etcd_key_files,
    "external_lb_host_info": {"managed": False},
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
        **dict.fromkeys(("create_user", "remove_user", "had_config"), True),
        **dict.fromkeys(("vrid", "priority"), 1),
        **{name: [] for name in ("peers", "routed_peers")},
        "source": "10.0.0.3",
        "user_comment": "",
    },
    "kubeadm_info": kubeadm_info,
    "kubeadm_join_credentials": kubeadm_join_credentials,
    "kubelet_update": {"current": True, "pending": OMIT},
    "load_balancer_info": {"holds_vip": False},
    "membership_info": membership_info,
    "node_certificates": node_certificates,
    "nodes_info": {
        "nodes": [{"name": name, "pod_cidr": "", "not_ready_reason": ""} for name in ("master-1", "node-1")]
    },
    "os_updates": {"packages": ["openssl"]},
    "setup": {"ansible_facts": Fixed({f"ansible_{name}": value for name, value in OS_FACTS.items()})},
    "slurp": slurp,
    "ssh_trust_key": ssh_trust_key,
    "ssh_trust_logins_info": {"rejected": Fixed([]), "logins": Fixed({})},
    "stat": {"stat": {"exists": False}},
    "upgrade_info": upgrade_info,
    "vrrp_info": NO_PROBLEMS,
}
