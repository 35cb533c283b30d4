# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module firewall: add the cluster's rules to a running ufw or firewalld, and remove exactly those again."""

from __future__ import annotations

import json
import re
import shlex
from collections.abc import Collection, Iterator, Sequence
from typing import Any, NamedTuple

from ..._base.data import Params, Result
from ..._base.errors import InputError, Problem
from ..._linux.files import file_diff
from ..._linux.host import Host
from ..._linux.installation import STATE_DIR
from ..._net.families import ip_version
from ..rules import (
    ALL,
    ANYWHERE,
    COMMENT,
    FORWARD_FROM,
    SOURCE,
    TRUSTED,
    Rule,
    ZoneEntry,
    covers,
    firewalld_commands,
    host_rules,
    parse_ufw,
    parse_zones,
    ufw_command,
    ufw_rules,
    zone_entries,
)
from .forwarding import accept_commands, forward_chains

RECORD = f"{STATE_DIR}/firewalld.json"
"""The entries that the collection has added. Unlike a rule of ufw, they can have no comment."""


class Plan(NamedTuple):
    """The commands for one firewall. `record` is what RECORD lists after them."""

    add: Sequence[list[str]] = ()
    remove: Sequence[list[str]] = ()
    record: Collection[ZoneEntry] = ()


def running_firewalls(host: Host) -> list[str]:
    """Return which of ufw and firewalld filter packets now."""
    names = []
    is_enabled = "ENABLED=yes" in host.read("/etc/ufw/ufw.conf").split()
    if is_enabled and "Status: active" in host.run(["ufw", "status"], timeout=30).stdout:
        names.append("ufw")
    if host.which("firewall-cmd") and not host.run(["systemctl", "is-active", "--quiet", "firewalld"]).rc:
        names.append("firewalld")
    return names


def _ufw_blocks_ipv6(host: Host, rules: Sequence[Rule]) -> bool:
    """Without IPV6=yes, ufw drops all IPv6 except on loopback, and rejects its rules (ufw-init-functions, 0.36.2)."""
    if not any(ip_version(rule.address) == 6 and rule.address != ANYWHERE[6] for rule in rules):
        return False
    settings = "\n".join(map(host.read, ("/etc/default/ufw", "/etc/ufw/ufw.conf")))
    values = re.findall(r"""^IPV6=["']?(\w*)""", settings, re.MULTILINE)
    return not values or values[-1] not in ("yes", "YES")


def _plan_ufw(host: Host, rules: Sequence[Rule]) -> Plan:
    """Raise InputError if the user denies exactly what a rule allows, because ufw would replace that rule."""
    found = list(parse_ufw(host.read("/etc/ufw/user.rules") + host.read("/etc/ufw/user6.rules")))
    wanted, present = dict.fromkeys(ufw_rules(rules)), {entry.rule for entry in found}
    if denied := [entry for entry in found if entry.rule in wanted and entry.action in ("deny", "reject")]:
        texts = (" ".join(ufw_command(entry.rule, remove=True)).replace("allow", entry.action) for entry in denied)
        raise InputError(
            [Problem("ufw", "a rule denies traffic of the cluster", f"none; run {text}") for text in texts]
        )
    return Plan(
        add=[[*ufw_command(rule), "comment", COMMENT] for rule in wanted if rule not in present],
        remove=[
            ufw_command(entry.rule, remove=True) for entry in found if entry.is_managed and entry.rule not in wanted
        ],
    )


def _read_zones(host: Host, is_running: bool) -> set[ZoneEntry]:
    def listed(*command: str) -> str:
        return host.run([*command, "--list-all-zones"], timeout=60, check=True).stdout

    if not is_running:
        return set(parse_zones(listed("firewall-offline-cmd"), True)) if host.which("firewall-offline-cmd") else set()
    return {*parse_zones(listed("firewall-cmd"), False), *parse_zones(listed("firewall-cmd", "--permanent"), True)}


def _interface_zone(host: Host, address: str) -> str:
    for interface in host.run(["ip", "-oneline", "address", "show", "to", address]).stdout.split()[1:2]:
        zone = host.run(["firewall-cmd", f"--get-zone-of-interface={interface}"], timeout=60)
        if not zone.rc:
            return zone.stdout.strip()
    return host.run(["firewall-cmd", "--get-default-zone"], timeout=60, check=True).stdout.strip()


def _read_record(host: Host) -> set[ZoneEntry]:
    try:
        return {ZoneEntry(*entry) for entry in json.loads(host.read(RECORD) or "[]")}
    except (TypeError, ValueError):
        expected = "JSON; delete it, and remove the rules that are no longer needed by hand"
        raise InputError([Problem(RECORD, "a damaged file", expected)]) from None


def _write_record(host: Host, entries: Collection[ZoneEntry]) -> None:
    if entries:
        host.write(RECORD, json.dumps(sorted(entries)) + "\n")
    else:
        host.remove(RECORD)


def _plan_firewalld(host: Host, rules: Sequence[Rule], address: str, is_running: bool = True) -> Plan:
    present, managed = _read_zones(host, is_running), _read_record(host)
    wanted = zone_entries(rules, present - managed, _interface_zone(host, address)) if rules else []
    missing = [entry for entry in wanted if entry not in present]
    stale = sorted(managed.intersection(present).difference(wanted))
    if is_running:
        remove = firewalld_commands(stale, remove=True)
    else:  # This program takes only one source at a time.
        remove = [
            ["firewall-offline-cmd", f"--zone={zone}", f"--remove-{kind}={value}"] for zone, kind, value, dummy in stale
        ]
    return Plan(firewalld_commands(missing), remove, managed.intersection(wanted).union(missing))


def _plans(host: Host, running: Collection[str], rules: Sequence[Rule], address: str) -> dict[str, Plan]:
    """A stopped firewall keeps its rules for its next start, unless none is wanted."""
    plans = {}
    if "ufw" in running or (not rules and host.which("ufw")):
        plans["ufw"] = _plan_ufw(host, rules)
    if "firewalld" in running if rules else host.exists(RECORD):
        plans["firewalld"] = _plan_firewalld(host, rules, address, "firewalld" in running)
    return plans


def work(host: Host, params: Params) -> Result:
    rules, running = host_rules(params["openings"], params["address"]), running_firewalls(host)
    plans = _plans(host, running, rules, params["address"])
    commands = [command for plan in plans.values() for command in plan.add]
    if params["exclusive"]:
        commands += [command for plan in plans.values() for command in plan.remove]
    is_record_stale = "firewalld" in plans and params["exclusive"] and _read_record(host) != plans["firewalld"].record
    if not host.check_mode:
        # The record comes first, so that an interrupted run leaves no entry that seems to be the user's.
        if "firewalld" in plans and plans["firewalld"].add:
            _write_record(host, _read_record(host).union(plans["firewalld"].record))
        for command in commands:
            host.run(command, timeout=120, check=True)
        if is_record_stale:
            _write_record(host, plans["firewalld"].record)
        if commands and (problems := list(_without_effect(host, running, rules, params))):
            raise InputError(problems)
    lines = list(map(shlex.join, commands))
    diff = [file_diff("firewall", "", "".join(f"{line}\n" for line in lines))] if lines else []
    return {"changed": bool(lines or is_record_stale), "commands": lines, "diff": diff}


def _without_effect(host: Host, running: Collection[str], rules: Sequence[Rule], params: Params) -> Iterator[Problem]:
    """Both programs can skip a rule and succeed, and a rule of the user can come first."""
    for name, plan in _plans(host, running, rules, params["address"]).items():
        remaining = [*plan.add, *plan.remove] if params["exclusive"] else plan.add
        for command in remaining:
            yield Problem(name, f"no effect of {shlex.join(command)}", "that change; run the command to see why")
    for pods in (rule.address for rule in rules if rule.traffic == FORWARD_FROM):
        for chain, owner in forward_chains(host, pods):
            if chain.drops and owner in running:
                expected = f"none of your own rules or zones to apply to {pods} first"
                yield Problem(owner, f"{chain} still drops the traffic of pods", expected)


def inspect(host: Host, openings: str, address: str) -> dict[str, Any]:
    """Return for preflight and status what the firewalls of the host lack. It changes nothing, and raises nothing.

    `missing` has the commands for each running firewall, and `errors` what keeps the module from running them.
    `chains` are the forward chains, if the host has pods; those that drop have the `commands` that correct it.
    """
    rules = host_rules(openings, address)
    running = running_firewalls(host) if rules else []
    missing: dict[str, list[str]] = {}
    errors: list[str] = []
    chains = []
    try:
        plans = _plans(host, running, rules, address) if rules else {}
        for name, plan in plans.items():
            # Without the comment, a rule that the user adds is the user's.
            missing[name] = [shlex.join(command).removesuffix(f" comment {COMMENT}") for command in plan.add]
    except (InputError, OSError) as error:
        errors = str(error).splitlines()
    for pods in (rule.address for rule in rules if rule.traffic == FORWARD_FROM):
        for chain, owner in forward_chains(host, pods):
            commands = missing.get(owner, []) if owner in running else accept_commands(host, chain, owner, pods)
            chains.append(_chain(str(chain), owner, chain.drops, commands))
        drops = {chain["drops"] for chain in chains if chain["owner"] == "firewalld"}
        if missing.get("firewalld") and True not in drops:
            sources = [rule.address for rule in rules if rule.traffic == ALL]
            if untrusted := _untrusted_source(host, address, pods, sources, accepts_now=bool(drops)):
                name = f"its zones, which do not trust {untrusted} both now and after a reload"
                chains.append(_chain(name, "firewalld", True, missing["firewalld"]))
    blocks_ipv6 = "ufw" in running and _ufw_blocks_ipv6(host, rules)
    return {"missing": missing, "errors": errors, "chains": chains, "ufw_blocks_ipv6": blocks_ipv6}


def _chain(name: str, owner: str, drops: bool, commands: list[str]) -> dict[str, Any]:
    return {"name": name, "owner": owner, "drops": drops, "commands": commands if drops else []}


def _untrusted_source(host: Host, address: str, pods: str, sources: Sequence[str], accepts_now: bool) -> str:
    """Return one of the `sources` whose packets to pods firewalld does not forward, or "".

    Its chain shows neither the next reload nor the packets from other nodes, and without nft it cannot be read at all.
    """
    try:
        if _interface_zone(host, address) == TRUSTED:
            return ""
        entries = [entry for entry in _read_zones(host, is_running=True) if entry.kind == SOURCE]
    except OSError:
        return ""
    of_pods = [entry for entry in entries if covers([entry.value], pods)]
    if accepts_now and not any(entry.zone == TRUSTED for entry in of_pods):  # by a zone or policy of the user
        return pods if {entry.is_permanent for entry in of_pods} == {False} else ""
    for is_permanent in (False, True):
        trusted = {entry.value for entry in entries if (entry.zone, entry.is_permanent) == (TRUSTED, is_permanent)}
        for source in sources:
            if source not in trusted and not covers(trusted, source):
                return source
    return ""
