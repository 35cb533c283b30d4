# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks of the security services that would stop the cluster. No role turns one of them off."""

from __future__ import annotations

from .....module_utils._base.unmanaged import SSH_TRUST
from ...inventory.findings import PreflightFinding, abbreviate, merge_duplicates
from ..context import Findings, PreflightContext
from ..role_settings import role_values


def fapolicyd(context: PreflightContext) -> Findings:
    """Report a host that runs only the programs of packages. Its rules are not evaluated, so the user confirms them."""
    for host, info in context.inspected_hosts():
        if info.get("fapolicyd"):
            found, expected = "denies programs that no package has installed", "rules for the cluster's programs"
            fix = "add the rules of docs/systems.md#fapolicyd, then set kube_preflight_ignore: [fapolicyd]"
            yield PreflightFinding("fapolicyd", host.name, "fapolicyd", found, expected, fix)


def fips(context: PreflightContext) -> Findings:
    """Report Ed25519 keys if any host is in FIPS mode, because its sshd can also reject the keys of the others."""
    topology = context.topology
    in_fips_mode = [host.name for host, info in context.managing(SSH_TRUST) if info.get("fips")]
    if not in_fips_mode:
        return
    found = f"ed25519, with FIPS mode on {abbreviate(in_fips_mode)}"
    fix = "set ssh_trust_key_type: rsa for all hosts, and rotate existing keys"
    findings = [
        PreflightFinding("fips", host.name, "ssh_trust_key_type", found, "rsa", fix)
        for host in topology.hosts
        if role_values(topology, host, "ssh_trust", "key_type") == {"key_type": "ed25519"}
    ]
    yield from merge_duplicates(findings, len(topology.hosts))
