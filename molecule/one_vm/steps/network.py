"""Tests both IP families of the lab's cluster. The checks use the pods of web.yml."""

from __future__ import annotations

import argparse
import functools
import ipaddress
import json
import os
import re
import subprocess
import sys
import time
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any, NamedTuple

from quorum_lab.settings import read_settings

STEPS = Path(__file__).resolve().parent
LAB = STEPS / "../../lab/lab"
PROBE = (STEPS / "probe.py").read_text()
PACKETS = (STEPS / "../../cloud/steps/packets.py").read_text()
NAMESPACE, ROUTER, TUNNEL = "dual-stack", "node-2", "quorum-vxlan"
NODES = ["master-1", "node-1"]
POD_SUBNETS = ["fd00:10:244::/56", "10.244.0.0/16"]
FAMILIES = [6, 4]
SETTLE_SECONDS = 120
POD_PORT, NODE_PORT, TUNNEL_PORT = 8080, 30081, 4789
# The image of the pods has no tools, so those of the node run in a pod's network namespace.
IN_POD = """for pid in $(pidof web); do
    if [ "$(nsenter --uts --target="$pid" uname -n)" = "$0" ]; then exec nsenter --net --target="$pid" "$@"; fi
done
echo "the pod $0 does not run" >&2
exit 1"""


class CheckError(Exception):
    """The cluster is not as expected, or not yet."""


class Source(NamedTuple):
    """Where a command runs: on a host, or in the network of one of its pods."""

    host: str
    pod: str = ""
    addresses: Sequence[str] = ()

    def __str__(self) -> str:
        return f"{self.pod} on {self.host}" if self.pod else self.host

    def command(self, *words: str) -> list[str]:
        in_pod = ["sh", "-c", IN_POD, self.pod] if self.pod else []
        return [str(LAB), "exec", self.host, "--", *in_pod, *words]

    def run(self, *words: str, stdin: str = "") -> str:
        result = subprocess.run(self.command(*words), input=stdin, capture_output=True, text=True, check=False)
        if result.returncode:
            raise CheckError(f"{self}: {' '.join(words)[:200]}: {result.stderr.strip()}")
        return result.stdout

    def mismatches(self, expected: Sequence[tuple[list[Any], str]]) -> list[str]:
        """Run each probe of probe.py, and describe those that have another result than the one beside them."""
        results = json.loads(self.run("python3", "-c", PROBE, stdin=json.dumps([probe for probe, _ in expected])))
        return [
            f"{self}: {probe}: {result} (expected {wanted})"
            for (probe, wanted), result in zip(expected, results, strict=True)
            if result != wanted
        ]


def kubectl(*words: str, stdin: str = "") -> str:
    options = ["--kubeconfig=/etc/kubernetes/admin.conf", "--cache-dir=/run/quorum-kube-kubectl"]
    return Source("master-1").run("kubectl", *options, f"--namespace={NAMESPACE}", *words, stdin=stdin)


def family(address: str) -> int:
    return ipaddress.ip_network(address).version


def fail_if_any(problems: Sequence[str]) -> None:
    if problems:
        raise CheckError("\n".join(problems))


class Objects:
    """The nodes, pods and Services at one moment."""

    def __init__(self) -> None:
        self._items = json.loads(kubectl("get", "nodes,pods,services", "--all-namespaces", "--output=json"))["items"]

    def of_kind(self, kind: str) -> dict[str, Any]:
        return {item["metadata"]["name"]: item for item in self._items if item["kind"] == kind}

    def cluster_ips(self, service: str) -> list[str]:
        return self.of_kind("Service")[service]["spec"]["clusterIPs"]

    def pods(self, label: str, value: str) -> list[Source]:
        found = []
        for name, pod in self.of_kind("Pod").items():
            if pod["metadata"].get("labels", {}).get(label) == value and "deletionTimestamp" not in pod["metadata"]:
                addresses = [entry["ip"] for entry in pod["status"].get("podIPs", [])]
                found.append(Source(pod["spec"].get("nodeName", ""), name, addresses))
        return found


class Cluster:
    """The checks. Each raises CheckError if the cluster has not passed it within SETTLE_SECONDS."""

    def reach(self) -> None:
        self._wait_for("pods reach pods, Services, DNS and the outside", self._reach)
        self._wait_for("node-1 accepts router advertisements", self._advertised_route)

    def policy(self) -> None:
        """Each case has connections that must pass, so a broken network cannot pass for a policy."""
        servers, clients = ({"matchLabels": {"app": app}} for app in ("server", "client"))
        first, second = FAMILIES
        blocks = [{"ipBlock": {"cidr": subnet}} for subnet in POD_SUBNETS]
        cases = {
            "ingress from the clients": (
                {"podSelector": servers, "ingress": [{"from": [{"podSelector": clients}]}]},
                lambda app, _family: app == "client",
            ),
            f"ingress from IPv{second}": (
                {"podSelector": servers, "ingress": [{"from": [blocks[1]]}]},
                lambda _app, version: version == second,
            ),
            "no egress of the clients": (
                {"podSelector": clients, "policyTypes": ["Egress"]},
                lambda app, _family: app == "server",
            ),
            f"egress of the clients to IPv{first}": (
                {"podSelector": clients, "policyTypes": ["Egress"], "egress": [{"to": [blocks[0]]}]},
                lambda app, version: app == "server" or version == first,
            ),
        }
        header = {"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "test"}}
        try:
            for name, (spec, is_allowed) in cases.items():
                kubectl("apply", "--filename=-", stdin=json.dumps({**header, "spec": spec}))
                self._wait_for(f"a policy allows {name}", functools.partial(self._connections, is_allowed))
        finally:
            kubectl("delete", "networkpolicies", "--all")
        self._wait_for("all pods connect without a policy", self._connections)

    def tunnel(self) -> None:
        """Send VXLAN packets with a datagram for a pod on node-1. Only those of a node may arrive."""
        objects = Objects()
        [server] = [pod for pod in objects.pods("app", "server") if pod.host == "node-1"]
        [victim] = [address for address in server.addresses if family(address) == 4]
        mac = Source("node-1").run("cat", f"/sys/class/net/{TUNNEL}/address").strip()
        addresses = self._addresses("node-1")
        subnets = objects.of_kind("Node")["node-1"]["spec"]["podCIDRs"]
        gateways = [str(ipaddress.ip_network(subnet)[1]) for subnet in subnets]

        def send(source: Source, text: str, target: str) -> None:
            source.run("python3", "-c", PACKETS, "send", text, mac, victim, f"{target}:{TUNNEL_PORT}")

        receive = server.command("python3", "-uc", PACKETS, "receive")
        with subprocess.Popen(receive, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True) as receiver:
            receiver.stdout.readline()
            for client in objects.pods("app", "client"):
                for target in addresses + gateways:
                    send(client, f"{client.host} to {target}", target)
            for target in addresses:
                send(Source(ROUTER), f"router to {target}", target)
            send(Source("master-1"), "node", addresses[0])
            arrived = set(receiver.stdout.read().splitlines())
        if arrived != {"node"}:
            raise CheckError(f"the tunnel has delivered {sorted(arrived)} (expected only the packet of the node)")
        print("the tunnel accepts only nodes")

    def repair(self) -> None:
        """Remove each part of the second family from the kernel of node-1."""
        node, version = Source("node-1"), FAMILIES[1]
        forwarding = {4: "net.ipv4.ip_forward", 6: "net.ipv6.conf.all.forwarding"}[version]
        parts = ["route {} proto 117", "-brief address {} dev cni0 scope global"]
        parts += [f"neighbor {{}} dev {TUNNEL} nud permanent", f"-brief address {{}} dev {TUNNEL} scope global"]
        damages = {f"ip -{version} {part.format('flush')}": f"ip -{version} {part.format('show')}" for part in parts}
        damages[f"sysctl {forwarding}=0"] = f"sysctl {forwarding}"

        def is_restored(query: str, expected: list[str]) -> None:
            if (found := sorted(node.run(*query.split()).split())) != expected:
                raise CheckError(f"{query}: {found} (expected {expected})")
            self._connections()

        for damage, query in damages.items():
            before = sorted(node.run(*query.split()).split())
            if not before:
                raise CheckError(f"{query}: no output (expected something to remove)")
            node.run(*damage.split())
            self._wait_for(f"node-1 recovers from `{damage}`", functools.partial(is_restored, query, before))

    def _wait_for(self, goal: str, attempt: Callable[[], None]) -> None:
        """Repeat the attempt until all of it passes at once, and print the failed ones."""
        started = time.monotonic()
        while True:
            try:
                attempt()
                break
            except CheckError as error:
                if time.monotonic() - started > SETTLE_SECONDS:
                    raise CheckError(f"not within {SETTLE_SECONDS} s: {goal}\n{error}") from None
                print(f"  not yet: {str(error).splitlines()[0]}")
            time.sleep(2)
        print(f"after {time.monotonic() - started:.0f} s: {goal}")

    def _addresses(self, name: str) -> list[str]:
        """Return the addresses that the lab has given to a host, the primary one first."""
        host = read_settings(os.environ).host(name)
        return [{4: host.address, 6: host.address6}[version] for version in FAMILIES]

    def _verified_objects(self) -> Objects:
        """Return the objects if each node has its pods, and all have both families in the order of the inventory."""
        objects, problems = Objects(), []
        for name, node in objects.of_kind("Node").items():
            found = [entry["address"] for entry in node["status"].get("addresses", []) if entry["type"] == "InternalIP"]
            if found != self._addresses(name):
                problems.append(f"the node {name} has the addresses {found} (expected {self._addresses(name)})")
        for label, app in (("app", "server"), ("app", "client"), ("k8s-app", "kube-dns")):
            pods = objects.pods(label, app)
            hosts = sorted(pod.host for pod in pods)
            if not hosts or (app != "kube-dns" and hosts != NODES):
                problems.append(f"the pods of {app} are on {hosts} (expected {NODES})")
            problems += [
                f"{pod} has the addresses {pod.addresses} (expected the families of {POD_SUBNETS})"
                for pod in pods
                if list(map(family, pod.addresses)) != FAMILIES
            ]
        fail_if_any(problems)
        return objects

    def _reach(self) -> None:
        objects = self._verified_objects()
        servers, clients = objects.pods("app", "server"), objects.pods("app", "client")
        names = [server.pod for server in servers]
        node_ports = [["large", ip, NODE_PORT, names] for node in NODES for ip in self._addresses(node)]
        inside = [["large", ip, POD_PORT, [server.pod]] for server in servers for ip in server.addresses]
        inside += [["large", ip, 80, names] for name in ("ipv4", "ipv6", "both") for ip in objects.cluster_ips(name)]
        dns_servers = objects.cluster_ips("kube-dns") + objects.cluster_ips("dual-stack-dns")
        dns_servers += [ip for pod in objects.pods("k8s-app", "kube-dns") for ip in pod.addresses]
        record = f"both.{NAMESPACE}.svc.cluster.local"
        dns = [["resolve", server, record, ip] for server in dns_servers for ip in objects.cluster_ips("both")]
        # The router has no route to the pods, so its reply proves the masquerading.
        outside = [["ping", ip] for ip in self._addresses(ROUTER)]

        plan = [(client, inside + node_ports + dns + outside) for client in clients]
        plan += [(Source("node-1"), inside), (Source(ROUTER), node_ports)]
        problems = []
        for source, probes in plan:
            problems += source.mismatches([(probe, "ok") for probe in probes])
        fail_if_any(problems)
        # With the pod's own resolver. The name of each of these Services has a record of only one family.
        for client in clients:
            for service in ("ipv4", "ipv6"):
                if len(kubectl("exec", client.pod, "--", "/web", "get", f"http://{service}/large")) < 2**20:
                    raise CheckError(f"{client}: the response of http://{service}/large is incomplete")

    def _advertised_route(self) -> None:
        """A route that has just been renewed proves more than one from before the host began to forward."""
        routes = Source("node-1").run("ip", "-6", "route", "show", "default").strip()
        if not re.fullmatch(r"default via fe80:\S+ dev eth0 proto ra .*expires (5\d|60)sec.*", routes):
            raise CheckError(f"node-1 has the IPv6 default routes {routes!r} (expected one that the router renews)")

    def _connections(self, is_allowed: Callable[[str, int], bool] = lambda _app, _family: True) -> None:
        """Connect each pod to each other server. `is_allowed` gets the label of the source, and the family."""
        objects, problems = self._verified_objects(), []
        for app in ("client", "server"):
            for source in objects.pods("app", app):
                targets = [ip for pod in objects.pods("app", "server") if pod != source for ip in pod.addresses]
                problems += source.mismatches(
                    [(["connect", ip, POD_PORT], "ok" if is_allowed(app, family(ip)) else "timeout") for ip in targets]
                )
        fail_if_any(problems)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("check", choices=["reach", "policy", "tunnel", "repair"])
    try:
        getattr(Cluster(), parser.parse_args().check)()
    except CheckError as error:
        sys.exit(str(error))


if __name__ == "__main__":
    main()
