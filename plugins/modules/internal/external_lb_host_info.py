#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: external_lb_host_info
short_description: "Internal: plan how a host reaches the API if the load balancer cannot hairpin"
description: Compares the host with what the method needs. Fails with all problems of the settings.
options:
  nft: {type: path, required: true, description: Path of nft.}
  health_check_ranges: {type: list, elements: str, default: [], description: Sources of the provider's health checks.}
  health_check_port: {type: int, default: 6443, description: Port of these checks.}
  settings: {type: dict, description: Role variables without their prefix. Omit them to plan the uninstall.}
  ready: {type: list, elements: str, description: Names of the API servers that respond.}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.info_module
  - quorum.kube.attributes.internal
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Get the components to uninstall
  quorum.kube.internal.external_lb_host_info:
    nft: /usr/sbin/nft
"""

RETURN = r"""
components: {type: list, elements: str, returned: success, description: Components that the host needs.}
obsolete: {type: list, elements: str, returned: success, description: Components to remove.}
firewalls: {type: list, elements: str, returned: success, description: Firewalls that can block health checks.}
name_address: {type: str, returned: with O(settings), description: Address of the endpoint's name in /etc/hosts.}
"""

from ...module_utils._linux.host import Host
from ...module_utils._load_balancer.external_lb import (
    COMPONENTS,
    HostState,
    drop_chains,
    firewalld_rule,
    plan,
    required_changes,
)
from ...module_utils._module import Params, Result, run

ARGUMENT_SPEC = {
    "nft": {"type": "path", "required": True},
    "health_check_ranges": {"type": "list", "elements": "str", "default": []},
    "health_check_port": {"type": "int", "default": 6443},
    "settings": {"type": "dict"},
    "ready": {"type": "list", "elements": "str"},
}
PACKAGE_RECORD = "/var/lib/quorum.kube/nftables.installed"
NFT_USERS = ("nftables.service", "quorum-kube-routes.service")


def read_host_state(host: Host, nft: str) -> HostState:
    chains = host.run([nft, "--json", "list", "chains"])
    return HostState(
        components=[name for name in COMPONENTS if host.exists(f"/etc/systemd/system/quorum-kube-lb-{name}.service")],
        hosts_block="# BEGIN quorum.kube external_lb" in host.read("/etc/hosts"),
        has_nft=host.exists(nft),
        owns_nft=host.exists(PACKAGE_RECORD),
        nft_in_use=any(host.run(["systemctl", "is-enabled", unit]).rc == 0 for unit in NFT_USERS),
        firewalld=host.run(["systemctl", "is-active", "firewalld.service"]).rc == 0,
        drop_chains=[] if chains.rc else drop_chains(chains.stdout),
    )


def work(host: Host, params: Params) -> Result:
    settings, ranges = params["settings"], params["health_check_ranges"]
    desired = plan(settings, settings["hostname"], params["ready"]) if settings else {}
    health_checked = bool(desired.get("local") and ranges)
    open_firewall = health_checked and settings["firewall_managed"]
    return {
        **desired,
        **required_changes(read_host_state(host, params["nft"]), desired.get("components", []), open_firewall),
        "health_checked": health_checked,
        "firewalld_rules": [firewalld_rule(source, params["health_check_port"]) for source in ranges],
        "package_record": PACKAGE_RECORD,
    }


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
