#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: keepalived_host_info
short_description: "Internal: get the steps that install or uninstall keepalived on a host"
description: Fails if the VRRP settings are invalid, or unless exactly one interface is in the subnet of the VIP.
options:
  binary: {type: path, required: true, description: Path of keepalived.}
  config: {type: path, required: true, description: Path of its configuration.}
  script_dir: {type: path, required: true, description: Directory of the check script.}
  script_user: {type: str, required: true, description: User of the check script.}
  interface: {type: str, description: VRRP interface. Detected if empty.}
  settings: {type: dict, description: "C(hosts), C(hostname), C(vip), C(vrid), C(cluster). Omit to plan the uninstall."}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.info_module
  - quorum.kube.attributes.internal
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Get the steps that uninstall keepalived
  quorum.kube.internal.keepalived_host_info:
    binary: /usr/sbin/keepalived
    config: /etc/keepalived/keepalived.conf
    script_dir: /usr/libexec/keepalived
    script_user: keepalived_script
"""

RETURN = r"""
installed: {type: bool, returned: success, description: Whether the binary exists.}
interface: {type: str, returned: with O(settings), description: Interface for the VIP.}
instances: {type: list, elements: dict, returned: with O(settings), description: VRRP instances in O(config).}
checksums: {type: list, elements: str, returned: with O(settings), description: SHA-256 of the managed files.}
files: {type: list, elements: str, returned: without O(settings), description: "Files to remove, in this order."}
"""

from ...module_utils._linux.config_files import checksums
from ...module_utils._linux.host import Host
from ...module_utils._linux.info import interfaces
from ...module_utils._linux.installation import Installation
from ...module_utils._load_balancer.keepalived import configured_instances, vrrp_instance
from ...module_utils._module import Params, Result, run
from ...module_utils._net.interfaces import interface_for, routed_peers
from ...module_utils._packages.host.packages import removable_packages

ARGUMENT_SPEC = {
    "binary": {"type": "path", "required": True},
    "config": {"type": "path", "required": True},
    "script_dir": {"type": "path", "required": True},
    "script_user": {"type": "str", "required": True},
    "interface": {"type": "str"},
    "settings": {"type": "dict"},
}
USER_COMMENT = "Runs keepalived's checks for quorum.kube"  # identifies a user that the role created
NO_SUCH_USER = 2  # exit code of getent(1)


def work(host: Host, params: Params) -> Result:
    settings, script = params["settings"], f"{params['script_dir']}/check_balancer"
    keepalived = Installation(host.exists, "keepalived", params["binary"], params["config"], marker=script)
    user = host.run(["getent", "passwd", params["script_user"]])
    if user.rc not in (0, NO_SUCH_USER):
        return {"failed": True, "msg": f"cannot look up the user {params['script_user']}: {user.error}"}
    if settings is None:
        packages = removable_packages(host, keepalived.package_record)
        plan = keepalived.uninstall_plan(packages, [f"{params['script_dir']}/allow_vrrp"])
        return {**plan, "remove_user": USER_COMMENT in user.stdout.split(":")}
    vrrp = vrrp_instance(**settings)
    if routed := routed_peers(vrrp["source"], vrrp["peers"], interfaces()):
        host.warn(f"pods can forge the VRRP packets of peers outside this host's subnet: {', '.join(routed)}")
    return {
        **keepalived.install_plan(host.check_mode),
        **vrrp,
        "routed_peers": routed,
        "had_config": keepalived.has_backup or keepalived.needs_backup,
        "interface": params["interface"] or interface_for(settings["vip"], interfaces()),
        "instances": [instance._asdict() for instance in configured_instances(host.read(keepalived.config))],
        "checksums": checksums(host, [script, keepalived.config, keepalived.drop_in]),
        "create_user": user.rc == NO_SUCH_USER and not host.exists(script),
        "user_comment": USER_COMMENT,
    }


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
