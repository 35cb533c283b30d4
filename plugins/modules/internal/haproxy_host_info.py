#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: haproxy_host_info
short_description: "Internal: get the steps that install or uninstall haproxy on a host"
description: Fails with all problems that prevent haproxy from running.
options:
  binary: {type: path, required: true, description: Path of haproxy.}
  config: {type: path, required: true, description: Path of its configuration.}
  ca_cert: {type: str, default: "", description: Cluster CA certificate (PEM) for a host that has none.}
  settings: {type: dict, description: Role variables without their prefix. Omit them to plan the uninstall.}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.info_module
  - quorum.kube.attributes.internal
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Get the steps that uninstall haproxy
  quorum.kube.internal.haproxy_host_info:
    binary: /usr/sbin/haproxy
    config: /etc/haproxy/haproxy.cfg
"""

RETURN = r"""
installed: {type: bool, returned: success, description: Whether the binary exists.}
verified: {type: bool, returned: with O(settings), description: Whether the health check verifies certificates.}
ca_file: {type: str, returned: with O(settings), description: Path of the host's CA certificate or of the copy.}
ca_copy: {type: list, elements: dict, returned: with O(settings), description: The file to write for O(ca_cert).}
checksums: {type: list, elements: str, returned: with O(settings), description: SHA-256 of the managed files.}
files: {type: list, elements: str, returned: without O(settings), description: "Files to remove, in this order."}
"""

import os
import sys

from ...module_utils._base.errors import InputError
from ...module_utils._linux.config_files import checksums
from ...module_utils._linux.distribution import disabled_selinux_boolean
from ...module_utils._linux.host import Host
from ...module_utils._linux.info import listening
from ...module_utils._linux.installation import Installation
from ...module_utils._load_balancer.haproxy import Settings
from ...module_utils._module import Params, Result, run
from ...module_utils._net.endpoint import parse_backends
from ...module_utils._packages.host.packages import removable_packages

ARGUMENT_SPEC = {
    "binary": {"type": "path", "required": True},
    "config": {"type": "path", "required": True},
    "ca_cert": {"type": "str", "default": ""},
    "settings": {"type": "dict"},
}
ANY_PORT = ("haproxy_connect_any", "haproxy_connect_all_tcp_ports")  # in the policies of Red Hat and of Debian
CHROOT = "/var/lib/haproxy"
SYSCTL_NAME = "90-quorum-kube-haproxy"


def work(host: Host, params: Params) -> Result:
    haproxy = Installation(host.exists, "haproxy", params["binary"], params["config"])
    directory = os.path.dirname(haproxy.config)
    ca_copy, state_script = f"{directory}/quorum-kube-ca.crt", f"{directory}/quorum-kube-save-state.py"
    if params["settings"] is None:
        packages = removable_packages(host, haproxy.package_record)
        files = [*([CHROOT] if packages else []), f"/etc/sysctl.d/{SYSCTL_NAME}.conf", ca_copy, state_script]
        return haproxy.uninstall_plan(packages, files)
    settings = Settings(**{**params["settings"], "backends": parse_backends(params["settings"]["backends"])})
    ca_file = settings.backend_ca_file if host.exists(settings.backend_ca_file) else ca_copy
    copies = ca_file == ca_copy and bool(params["ca_cert"])
    # Check mode writes no copy, and haproxy rejects a configuration whose CA file is missing.
    ca_readable = host.exists(ca_file) or (copies and not host.check_mode)
    new_ports = not host.exists(haproxy.drop_in) or settings.adds_ports(host.read(haproxy.config))
    if problems := list(settings.problems(ca_readable or copies, listening(host) if new_ports else [])):
        raise InputError(problems)
    families = ["ipv4", "ipv6"] if host.exists("/proc/sys/net/ipv6/ip_nonlocal_bind") else ["ipv4"]
    return {
        **haproxy.install_plan(host.check_mode),
        "checksums": checksums(host, [haproxy.config, haproxy.drop_in, state_script]),
        "verified": ca_readable and settings.backend_verify != "none",
        "ca_file": ca_file,
        "ca_copy": [{"path": ca_copy, "content": params["ca_cert"]}] if copies else [],
        "state_script": state_script,
        "python": host.which("/usr/bin/python3") or sys.executable,
        "selinux_boolean": disabled_selinux_boolean(host, ANY_PORT) if settings.selinux_denies() else "",
        "sysctls": {f"net.{family}.ip_nonlocal_bind": 1 for family in families},
        "sysctl_name": SYSCTL_NAME,
    }


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
