# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the forward chains of a host, and write the commands that make one accept the pods."""

from __future__ import annotations

import json
import os
import re
import shlex
from collections.abc import Iterator
from ipaddress import ip_network
from typing import Any

from ..._linux.host import Host
from ..chains import CLUSTER_TABLES, Chain, iptables_chain, nft_chains

_DOCKER_DROP_INS = {
    4: "/etc/systemd/system/docker.service.d/accept-pods.conf",
    6: "/etc/systemd/system/docker.service.d/accept-pods-ipv6.conf",
}
_SAVED_RULES = {
    4: ("/etc/iptables/rules.v4", "/etc/sysconfig/iptables"),
    6: ("/etc/iptables/rules.v6", "/etc/sysconfig/ip6tables"),
}
_NOT_SAVED = "# Also add these rules to the file or script that creates this chain at boot."


def forward_chains(host: Host, pods: str) -> Iterator[tuple[Chain, str]]:
    """Yield each forward chain that sees the pod subnet, and its owner: ufw, firewalld, Docker, or "" if unknown."""
    version = ip_network(pods).version
    family, program = ("ip", "iptables") if version == 4 else ("ip6", "ip6tables")
    variants = [f"{program}-nft"]
    # A query of the legacy variant would load its kernel modules.
    if "filter" in host.read(f"/proc/net/{family}_tables_names").split():
        variants.append(f"{program}-legacy" if host.which(f"{program}-legacy") else program)
    skipped = set()
    for variant in variants:
        listed = host.run([variant, "--wait", "-S"], timeout=30)
        # iptables-nft rejects, or only comments on, a table that nft has written.
        if not listed.rc and "-P FORWARD" in listed.stdout and "incompatible" not in listed.stdout + listed.stderr:
            yield iptables_chain(variant, listed.stdout, pods), _iptables_owner(listed.stdout)
            if variant.endswith("-nft"):
                skipped.add((family, "filter", "FORWARD"))
    chains = (item["chain"] for item in _list_nft(host, "chains") if item.get("chain", {}).get("hook") == "forward")
    names = {(chain["family"], chain["table"], chain["name"]) for chain in chains} - skipped
    for table in sorted({name[:2] for name in names}):
        if table[0] in (family, "inet") and not CLUSTER_TABLES.match(table[1]):
            for chain in nft_chains(_list_nft(host, "table", *table), pods):
                if (*table, chain.name) in names:
                    yield chain, "firewalld" if table[1] == "firewalld" else ""


def _list_nft(host: Host, *what: str) -> list[dict[str, Any]]:
    """Return nothing without nft, without root privileges, or if nft cannot list what a newer one has written."""
    try:
        return list(json.loads(host.run(["nft", "--json", "list", *what], timeout=30).stdout)["nftables"])
    except (KeyError, ValueError):
        return []


def _iptables_owner(text: str) -> str:
    """ufw and firewalld come first: their rules are in the same chain as Docker's policy, and so override it."""
    owners = {"ufw": r"ufw6?-user-forward", "firewalld": r"FORWARD_(\w+_)?ZONES", "Docker": "DOCKER-USER"}
    return next((owner for owner, chain in owners.items() if re.search(rf"-j {chain}$", text, re.MULTILINE)), "")


def accept_commands(host: Host, chain: Chain, owner: str, pods: str) -> list[str]:
    """Return shell commands after which a chain of Docker or of the user accepts the pods, also after a reboot.

    The rule for the destination is for NodePorts and hostPorts.
    """
    version = ip_network(pods).version
    if chain.program == "nft":
        ip = "ip" if version == 4 else "ip6"
        rules = [f"insert rule {chain.table} {chain.name} {ip} {end} {pods} accept" for end in ("saddr", "daddr")]
        commands = [shlex.join(["nft", rule]) for rule in rules]
        path = nftables_config(host)
        # If the file does not create the table, these lines would keep all its rules from loading.
        if not re.search(rf"\btable {re.escape(chain.table)}\s*{{", read_nftables_rules(host, path)):
            return [*commands, _NOT_SAVED]
        return [*commands, f"printf '\\n%s\\n' {shlex.join(rules)} >> {path}"]
    rules = [f"-I FORWARD {end} {pods} -j ACCEPT" for end in ("-s", "-d")]
    commands = [f"{chain.program} {rule}" for rule in rules]
    for path in _SAVED_RULES[version]:
        if re.search(r"^(:FORWARD DROP|-A FORWARD -j (DROP|REJECT))", host.read(path), re.MULTILINE):
            lines = "".join(f"{rule}\\n" for rule in rules)
            return [*commands, f"sed -i '/^\\*filter/,/^COMMIT/ s|^COMMIT|{lines}&|' {path}"]
    if owner != "Docker":
        return [*commands, _NOT_SAVED]
    lines = shlex.join(["[Service]", *(f"ExecStartPost=-{command}" for command in commands)])
    return [
        *commands,
        f"mkdir -p {os.path.dirname(_DOCKER_DROP_INS[version])}",
        f"printf '%s\\n' {lines} > {_DOCKER_DROP_INS[version]}",
        "systemctl daemon-reload",
    ]


def nftables_config(host: Host) -> str:
    """Return the file that nftables.service loads."""
    return "/etc/sysconfig/nftables.conf" if host.exists("/etc/sysconfig/nftables.conf") else "/etc/nftables.conf"


def read_nftables_rules(host: Host, path: str, depth: int = 3) -> str:
    """Return a file of nft without its comments, followed by the files that it includes."""
    text = re.sub(r"#.*", "", host.read(path))
    patterns = re.findall(r'\binclude\s+"([^"]+)"', text) if depth else []
    files = [file for pattern in patterns for file in host.glob(os.path.join("/etc", pattern))]
    return "\n".join([text, *(read_nftables_rules(host, file, depth - 1) for file in files)])
