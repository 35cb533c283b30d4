# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""network_watch.py restores what pods and Services need in the kernel.

With --check, it prints what is missing, and exits. With --repair, it also restores that once.

nftables.service flushes all tables, and network services delete the routes that they do not know. So do scripts and
links that go down, which is why this service compares the kernel instead of following systemd units.
"""

from __future__ import annotations

import base64
import ipaddress
import json
import re
import shutil
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import closing, suppress
from http.client import HTTPConnection, HTTPException
from pathlib import Path
from typing import Any, NamedTuple, Optional

KUBECONFIG = Path("/etc/kubernetes/kubelet.conf")
CONFLIST = Path("/etc/cni/net.d/10-quorum-kube.conflist")
ROUTES = Path("/etc/quorum.kube/pods.routes")
RULES = Path("/etc/quorum.kube/pods.nft")
TUNNEL = Path("/etc/quorum.kube/pods.tunnel")
POLICY_RULES = Path("/run/quorum-kube-network-policy/rules.nft")
POD_LOGS = Path("/var/log/pods")
CNI_CACHE = Path("/var/lib/cni/results")
CONTAINERD_CONFIG = Path("/etc/containerd/config.toml")
SYSCTLS = {
    4: ("net/ipv4/ip_forward", "net/bridge/bridge-nf-call-iptables"),
    6: ("net/ipv6/conf/all/forwarding", "net/bridge/bridge-nf-call-ip6tables"),
}
NFT_FAMILIES = {4: "ip", 6: "ip6"}
IPTABLES = {4: "iptables", 6: "ip6tables"}
KUBE_PROXY_METRICS_PORT = 10249
INTERVAL_SECONDS = 2


class Loss(NamedTuple):
    """Something that the kernel lacks, and the command that restores it."""

    what: str
    repair: tuple[str, ...]
    stdin: str = ""
    owner: Optional[Path] = None  # `undo` runs once this file is gone.
    undo: tuple[str, ...] = ()


def output(*argv: str, stdin: str = "") -> str:
    return subprocess.run(argv, input=stdin, capture_output=True, text=True, check=False).stdout


def pod_network_losses() -> Iterator[Loss]:
    """Compare the kernel with the files of the built-in pod network."""
    reload = ("systemctl", "reload-or-restart", "quorum-kube-routes")
    rules = RULES.read_text(encoding="utf-8")
    versions = [version for version, family in NFT_FAMILIES.items() if f"{family} saddr" in rules]
    if output("nft", "list", "chain", "inet", "quorum_kube_pods", "postrouting").count("masquerade") < len(versions):
        yield Loss("the nftables table quorum_kube_pods", reload)
    route = re.compile(r"\S+ via \S+")
    present = "".join(output("ip", f"-{version}", "route", "show", "proto", "117") for version in versions)
    if set(route.findall(ROUTES.read_text(encoding="utf-8"))) - set(route.findall(present)):
        yield Loss("routes to the pods of other nodes", reload)
    if missing_tunnel_entries():
        yield Loss("addresses of the VXLAN tunnel", reload)
    for version in versions:
        for name in SYSCTLS[version]:
            path, setting = Path("/proc/sys", name), f"{name.replace('/', '.')}=1"
            if path.exists() and path.read_bytes().strip() == b"0":
                yield Loss(setting, ("sysctl", "--write", setting))


def missing_tunnel_entries() -> int:
    """Count what the device lacks of its addresses, and of the neighbor and forwarding entries of the other nodes."""
    script = TUNNEL.read_text(encoding="utf-8") if TUNNEL.exists() else ""
    if not (local := re.findall(r"address replace (\S+) dev (\S+)", script)):
        return 0
    device = local[0][1]
    state = output("ip", "-batch", "-", stdin=f"address show dev {device} up\nneighbor show dev {device}\n")
    state += output("bridge", "fdb", "show", "dev", device)
    neighbors = re.findall(r"neighbor replace (\S+) dev \S+ lladdr (\S+)", ROUTES.read_text(encoding="utf-8"))
    peers = re.findall(r"fdb replace (\S+) dev \S+ dst (\S+)", script)
    wanted = [f" {gateway}/" for gateway, _device in local]
    wanted += [f"{gateway} lladdr {mac} PERMANENT" for gateway, mac in neighbors]
    wanted += [f"{mac} dst {address} " for mac, address in peers]
    return sum(entry not in state for entry in wanted)


def policy_losses() -> Iterator[Loss]:
    """Find lost rules of NetworkPolicies. Their service locks the directory while it replaces or deletes them."""
    table = ("nft", "--terse", "list", "table", "inet", "quorum_kube_policy")
    if POLICY_RULES.exists() and "drop" not in output(*table):
        # With a path, flock would create a file in place of a directory that a run has just removed.
        load = f"exec 9<{POLICY_RULES.parent} && flock 9 && nft --file {POLICY_RULES}"
        yield Loss("the nftables table quorum_kube_policy", ("sh", "-c", load))


def bridge_losses() -> Iterator[Loss]:
    """Find a pod bridge that is down or lacks a gateway address. The CNI plugin creates it with the first pod."""
    with suppress(OSError, ValueError, LookupError):
        plugin = json.loads(CONFLIST.read_bytes())["plugins"][0]
        bridge = plugin["bridge"]
        if not any(Path("/sys/class/net", bridge, "brif").iterdir()):
            return
        state, commands = output("ip", "address", "show", "dev", bridge, "up"), ""
        for ranges in plugin["ipam"]["ranges"]:
            subnet = ipaddress.ip_network(ranges[0]["subnet"])
            gateway = f"{subnet[1]}/{subnet.prefixlen}"
            if f" {gateway} " not in state:
                # With duplicate address detection, a pod could claim the address and keep it from the bridge.
                commands += f"address replace {gateway} dev {bridge}{' nodad' if subnet.version == 6 else ''}\n"
        if commands:
            repair_commands = f"link set {bridge} up\n{commands}"
            yield Loss(f"the address of the pod bridge {bridge}", ("ip", "-batch", "-"), repair_commands)


def host_port_losses() -> Iterator[Loss]:
    """Find the pods whose hostPort has no rule. The cache of libcni has all that is needed to call portmap again."""
    rules: dict[int, str] = {}
    for path in sorted(CNI_CACHE.glob("quorum-kube-*")):
        with suppress(OSError, ValueError, LookupError):  # The pod starts or ends right now.
            entry = json.loads(path.read_bytes())
            ports, result = entry["capabilityArgs"].get("portMappings"), entry["result"]
            links = (Path("/sys/class/net", link["name"]) for link in result["interfaces"] if "sandbox" not in link)
            if not ports or not all(link.exists() for link in links):  # Entries outlive a power failure.
                continue
            rules = rules or {version: host_port_rules(version) for version in NFT_FAMILIES}
            if all(entry["containerId"] in rules[version] for version in host_port_versions(ports, result)):
                continue
            network = json.loads(base64.b64decode(entry["config"]))
            config = {**network.pop("plugins")[-1], **network, "runtimeConfig": {"portMappings": ports}}
            directory = re.findall(r'bin_dirs = \["([^"]+)', CONTAINERD_CONFIG.read_text(encoding="utf-8"))[0]
            variables = (f"CNI_{key.upper()}={entry[key]}" for key in ("containerId", "netns", "ifName"))
            portmap = (*variables, f"CNI_PATH={directory}", f"{directory}/portmap")
            add, delete = (("env", f"CNI_COMMAND={command}", *portmap) for command in ("ADD", "DEL"))
            what = "the hostPort of {K8S_POD_NAMESPACE}/{K8S_POD_NAME}".format_map(dict(entry["cniArgs"]))
            yield Loss(what, add, json.dumps({**config, "prevResult": result}), path, delete)


def host_port_versions(ports: list[dict[str, Any]], result: dict[str, Any]) -> set[int]:
    """Return the IP versions in which a pod has a hostPort. A hostIP limits a port to its own version."""
    versions: set[int] = {ipaddress.ip_interface(entry["address"]).version for entry in result["ips"]}
    host_ips = [port.get("HostIP") or port.get("hostIP", "") for port in ports]  # containerd writes the first.
    if all(host_ips):
        versions &= {ipaddress.ip_address(address).version for address in host_ips}
    return versions


def host_port_rules(version: int) -> str:
    """Return the rules of both backends of portmap. Their comments have the IDs of the sandboxes."""
    commands = [
        ("nft", "list", "table", NFT_FAMILIES[version], "cni_hostport"),
        (IPTABLES[version], "--wait", "-t", "nat", "-S", "CNI-HOSTPORT-DNAT"),
    ]
    return "".join(output(*command) for command in commands if shutil.which(command[0]))


def kube_proxy_page(path: str) -> str:
    try:
        with closing(HTTPConnection("localhost", KUBE_PROXY_METRICS_PORT, timeout=2)) as connection:
            connection.request("GET", path)
            return connection.getresponse().read().decode()
    except (OSError, HTTPException):
        return ""


def written_tables(metrics: str) -> set[str]:
    """Return the tables that the running kube-proxy has written, as lines of `nft list tables`."""
    synced = re.findall(r'kubeproxy_sync_proxy_rules_last_timestamp_seconds{ip_family="IPv(.)"} [1-9]', metrics)
    return {f"table {'ip6' if version == '6' else 'ip'} kube-proxy" for version in synced}


def kube_proxy_losses() -> Iterator[Loss]:
    """Find lost tables. In the mode nftables, kube-proxy notices that only after an hour (pkg/proxy/nftables, 1.37)."""
    if kube_proxy_page("/proxyMode") != "nftables" or not shutil.which("nft"):
        return
    if output("nft", "list", "tables").count(" kube-proxy\n") == 2:  # one for each family; saves reading the metrics
        return
    # The order matters: a kube-proxy that starts right now must not look as if it had lost a table.
    pods = ["pod/" + path.name.split("_")[1] for path in POD_LOGS.glob("kube-system_kube-proxy-*")]
    written = written_tables(kube_proxy_page("/metrics"))
    if pods and written - set(output("nft", "list", "tables").splitlines()):
        # A node may delete its own pods. A container that is killed instead waits up to 5 minutes for its restart.
        kubectl = ("kubectl", f"--kubeconfig={KUBECONFIG}", "--cache-dir=/run/quorum-kube-kubectl")
        delete = ("delete", "--namespace=kube-system", "--ignore-not-found", "--wait=false", *pods)
        yield Loss("the nftables table of kube-proxy", (*kubectl, *delete))


def losses() -> list[Loss]:
    """Return all that is missing. A host that is being reset, or has not joined, needs nothing."""
    if not KUBECONFIG.exists():
        return []
    network = [*pod_network_losses(), *bridge_losses()] if CONFLIST.exists() and RULES.exists() else []
    return [*policy_losses(), *network, *kube_proxy_losses(), *host_port_losses()]


def execute(argv: tuple[str, ...], stdin: str) -> None:
    command = ("timeout", "--verbose", "30", *argv)
    subprocess.run(command, input=stdin, stdout=subprocess.DEVNULL, text=True, check=False)


def repair(found: list[Loss]) -> None:
    for command, stdin in {loss.repair: loss.stdin for loss in found}.items():
        execute(command, stdin)


def watch() -> None:
    restored: dict[Path, Loss] = {}
    while True:
        found = losses()
        for loss in found:
            print(f"restoring {loss.what}", flush=True)
        repair(found)
        # A pod that ends loses its rules first. Restored at that moment, they would capture the port of its successor.
        restored.update({loss.owner: loss for loss in found if loss.owner})
        for loss in [restored.pop(owner) for owner in list(restored) if not owner.exists()]:
            execute(loss.undo, loss.stdin)
        time.sleep(INTERVAL_SECONDS)


def main() -> None:
    if not sys.argv[1:]:
        watch()
    found = losses()
    sys.stdout.writelines(f"{loss.what}\n" for loss in found)
    if sys.argv[1:] == ["--repair"]:
        repair([loss for loss in found if not loss.owner])  # Only the service can undo the others in time.


if __name__ == "__main__":
    main()
