# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module haproxy_host_info: get the steps that install or uninstall haproxy on a host."""

from __future__ import annotations

import os

from ..._base.data import Params, Result
from ..._base.errors import InputError, Problem
from ..._linux.config_files import checksums
from ..._linux.distribution import disabled_selinux_boolean
from ..._linux.host import Host
from ..._linux.installation import Installation
from ..._linux.interpreter import python
from ..._linux.services import Service
from ..._linux.sockets import listening
from ..._net.endpoint import parse_backends
from ..._packages.host.packages import had_settings, removable_packages
from ..._packages.host.unmanaged import unmanaged_problems
from ..haproxy import Settings, parse_build

ANY_PORT = ("haproxy_connect_any", "haproxy_connect_all_tcp_ports")  # in the policies of Red Hat and of Debian
CHROOT = "/var/lib/haproxy"
SYSCTL_NAME = "90-quorum-kube-haproxy"


def replacement_problems(host: Host, config: str = "/etc/haproxy/haproxy.cfg") -> list[Problem]:
    """Return what a running, unmanaged haproxy would lose."""
    if Installation(host.exists, "haproxy", "", config).managed:
        return []
    return unmanaged_problems(host, "haproxy", "haproxy", config, r"^\s*((?:frontend|listen)\s+\S+)")


def work(host: Host, params: Params) -> Result:
    haproxy = Installation(host.exists, "haproxy", params["binary"], params["config"])
    directory = os.path.dirname(haproxy.config)
    state_script = f"{directory}/quorum-kube-save-state.py"
    local_copy, remote_copy = f"{directory}/quorum-kube-local-ca.crt", f"{directory}/quorum-kube-ca.crt"
    if params["settings"] is None:
        packages = removable_packages(host, haproxy.package_record)
        files = [f"/etc/sysctl.d/{SYSCTL_NAME}.conf", local_copy, remote_copy, state_script]
        owns_chroot = packages and not had_settings(host, "haproxy")
        return haproxy.uninstall_plan(packages, [CHROOT, *files] if owns_chroot else files)
    settings = Settings(**{**params["settings"], "backends": parse_backends(params["settings"]["backends"])})
    # SELinux does not let haproxy read /etc/kubernetes, so it always gets a copy. That of another host's file stays in
    # use while no host responds. That of the local file must not: after a reset, the next cluster has another CA.
    if host.exists(settings.backend_ca_file):
        ca_file, ca_cert = local_copy, host.read(settings.backend_ca_file)
    else:
        ca_file, ca_cert = remote_copy, params["ca_cert"]
    copies = bool(ca_cert) or ca_file == local_copy
    ca_copy = [{"path": ca_file, "content": ca_cert}] if copies else []
    # Check mode writes no copy, and haproxy rejects a configuration whose CA file is missing.
    if host.check_mode and ca_file == local_copy and not host.exists(local_copy):
        ca_file = settings.backend_ca_file
    ca_readable = host.exists(ca_file) or (copies and not host.check_mode)
    build = parse_build(host.run([params["binary"], "-vv"], timeout=10).stdout)
    new_ports = not host.exists(haproxy.drop_in) or settings.adds_ports(host.read(haproxy.config))
    problems = list(settings.problems(ca_readable or copies, listening(host) if new_ports else []))
    problems += settings.build_problems(build)
    if not params["replace_unmanaged"]:
        problems += replacement_problems(host, haproxy.config)
    if problems:
        raise InputError(problems)
    families = ["ipv4", "ipv6"] if host.exists("/proc/sys/net/ipv6/ip_nonlocal_bind") else ["ipv4"]
    return {
        **haproxy.install_plan(host.check_mode),
        "can_roll_back": not host.check_mode and bool(Service(host, "haproxy").loaded_fingerprint()),
        "is_new": haproxy.owns_package and not host.exists(haproxy.drop_in),
        "checksums": checksums(host, [haproxy.config, haproxy.drop_in, state_script]),
        "verified": ca_readable and settings.backend_verify != "none",
        "ca_file": ca_file,
        "ca_copy": ca_copy,
        "features": build.features,
        "state_script": state_script,
        "python": python(host),
        "selinux_boolean": disabled_selinux_boolean(host, ANY_PORT) if settings.selinux_denies() else "",
        "sysctls": {f"net.{family}.ip_nonlocal_bind": 1 for family in families},
        "sysctl_name": SYSCTL_NAME,
    }
