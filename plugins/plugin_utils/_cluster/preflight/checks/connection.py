# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks of SSH access to the hosts, and of their connections to mirrors."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping

from .....module_utils._base.errors import Problem
from .....module_utils._base.minimums import MINIMUMS
from .....module_utils._base.unmanaged import SSH_TRUST
from .....module_utils._downloads.mirrors import plain_http_problem
from .....module_utils._linux import interpreter
from .....module_utils._ssh_trust.trust import DEFAULT_MESH, login_rule
from ...inventory.findings import ERROR, INVENTORY, WARNING, PreflightFinding
from ...inventory.topology import ClusterHost, Topology
from ..context import Findings, HostInfo, PreflightContext

MAX_REASON_LENGTH = 160
SSH_PORT = 22
OLD_PYTHON_ERRORS = ("\nSyntaxError: ", "Ansible requires Python")
"""What Python up to 3.7 prints for a module, and what Ansible reports for a later one."""
# What Ansible, sudo, sudo-rs, sshd and the shell print after SSH has accepted the user, with the variable and the fix.
_LOGIN_ERRORS = (
    (
        r"Missing \w+ password|sudo: a password is required|interactive authentication is required",
        "ansible_become_password",
        "add -K to the command",
    ),
    (
        r"Incorrect \w+ password",
        "ansible_become_password",
        "correct the password that you give with -K or in ansible_become_password",
    ),
    (
        "is not in the sudoers file|I'm afraid I can't do that",
        "ansible_user",
        "allow that user in sudoers, or change ansible_user",
    ),
    ("must have a tty to run sudo", "ansible_user", "turn off requiretty for that user in sudoers"),
    ("sudo: (command )?not found", "ansible_user", "install sudo, or set ansible_user: root"),
    # The forced command that cloud-init puts before root's key (disable_root_opts).
    ("Please login as the user", "ansible_user", "set ansible_user to the user that this message names"),
    ("Your password has expired", "ansible_user", "log in once with ssh, and change the expired password"),
    ("account is currently not available", "ansible_user", "give that user a login shell, or change ansible_user"),
    (
        "The module interpreter .* was not found",
        "ansible_python_interpreter",
        "install python3, or correct ansible_python_interpreter",
    ),
    # Ansible can miss the password prompt of sudo-rs, the default since Ubuntu 25.10 (ansible#86849).
    (
        "waiting for privilege escalation prompt",
        "ansible_become_exe",
        "check that sudo responds; with sudo-rs (Ubuntu 26.04), set ansible_become_exe: sudo.ws",
    ),
)
_SSH_NOTICES = ("Connection to ", "Disconnected from ", "Shared connection to ", "Warning: Permanently added ")


def unreachable_hosts(context: PreflightContext) -> Findings:
    """Warn about unreachable hosts. It is an error only if no host is reachable."""
    unreachable = {name: info for name, info in context.host_info.items() if info.get("unreachable")}
    severity = ERROR if len(unreachable) == len(context.host_info) else WARNING
    for host in context.topology.hosts:
        if info := unreachable.get(host.name):
            found = f"no connection to {host.ssh_address} port {host.ssh_port}: {_reason(info)}"
            error = str(info.get("msg"))
            variable, fix = login_fix(error)
            fix = fix or _bastion_fix(error) or ssh_fix(error, host.ssh_address, host.ssh_port)
            fix = fix or _network_fix(error) or _next_command(host)
            yield PreflightFinding(
                "reach", host.name, variable or "ansible_host", found, "a reachable host", fix, severity
            )


def ssh_fix(error: str, address: str, port: int) -> str:
    """Return the fix for an error of OpenSSH that a running host causes, or "". The values are the inventory's."""
    target = address if port == SSH_PORT else f"-p {port} {address}"
    if "REMOTE HOST IDENTIFICATION HAS CHANGED" in error:
        entry = address if port == SSH_PORT else f"'[{address}]:{port}'"
        return f"its host key has changed; only if it was reinstalled, run ssh-keygen -R {entry}, then ssh {target}"
    if "Host key verification failed" in error:
        return f"its host key is not in known_hosts; run ssh {target} once, and compare the fingerprint with the host's"
    if "UNPROTECTED PRIVATE KEY FILE" in error:
        return "ssh ignores your private key, because others can access it; run chmod 600 on that file"
    if "Too many authentication failures" in error:
        return "it has rejected too many attempts; check ansible_user, and offer one key with IdentitiesOnly=yes"
    if "Permission denied (" in error:
        return f"it rejects the login; correct ansible_user, or give that user your key with ssh-copy-id {target}"
    if "Could not resolve hostname" in error:
        return "the controller cannot resolve that name; set ansible_host to the host's address"
    return ""


def failed_hosts(context: PreflightContext) -> Findings:
    """Report a reachable host that cannot run modules, unless an invalid ansible_host already explains that."""
    for host in context.topology.hosts:
        info = context.host_info.get(host.name)
        if info is None or info.get("unreachable") or isinstance(host.variable("ansible_host"), (list, Mapping)):
            continue
        if "interfaces" in info or _has_invalid_setting(context, host):
            continue
        python = f"Python {MINIMUMS['Python'].version} or newer"
        output = " ".join(str(info.get(key)) for key in ("msg", "module_stderr", "module_stdout"))
        if any(error in output for error in OLD_PYTHON_ERRORS):
            variable, found = "ansible_python_interpreter", "a Python that is too old"
            yield PreflightFinding("python", host.name, variable, found, python, interpreter.FIX)
        else:
            expected = f"a login that can become root, and {python}"
            variable, fix = login_fix(output)
            if not fix:
                variable, expected, fix = "host_info", "a result of that module", _next_command(host)
            yield PreflightFinding("reach", host.name, variable, _reason(info), expected, fix)


def _has_invalid_setting(context: PreflightContext, host: ClusterHost) -> bool:
    """Return whether the action of host_info has rejected a variable, which another check reports."""
    names = ("kube_http_proxy", "kube_mirror_ca", "kube_mirror_allow_http", "kube_mirrors", "kube_timeout_factor")
    shared = (context.topology.settings[name] for name in ("kube_image_digests", "kube_no_proxy"))
    return None in (*shared, *(host.settings[name] for name in names)) or _plain_http(host) is not None


def plain_http(topology: Topology) -> Iterator[PreflightFinding]:
    """Report mirrors without TLS, unless the inventory allows them."""
    for problem in dict.fromkeys(filter(None, map(_plain_http, topology.hosts))):
        fix = "use https, or set kube_mirror_allow_http: true, which lets the network forge what is not pinned"
        yield PreflightFinding("value", INVENTORY, problem.place, problem.found, "a mirror with TLS", fix)


def _plain_http(host: ClusterHost) -> Problem | None:
    if host.settings["kube_mirror_allow_http"]:
        return None
    return plain_http_problem([mirror.url for mirror in host.settings["kube_mirrors"] or ()])


def login_fix(output: str) -> tuple[str, str]:
    """Return the variable and the fix if the output shows why a user cannot run Python as root, or two empty texts."""
    for pattern, variable, fix in _LOGIN_ERRORS:
        if re.search(pattern, output):
            return variable, fix
    return "", ""


def _network_fix(error: str) -> str:
    if "Connection refused" in error:
        return "check ansible_host and ansible_port, and that sshd runs there"
    if "Network is unreachable" in error:
        return "check ansible_host, and the controller's route to it"
    if re.search("No route to host|(Connection|Operation) timed out", error):
        return "check ansible_host, that the host runs, and that its firewalls allow SSH"
    return ""


def _next_command(host: ClusterHost) -> str:
    return f"to see the whole error, run quorum.kube.preflight -vvv --limit {host.name}"


def _bastion_fix(error: str) -> str:
    """With ProxyJump or ProxyCommand, OpenSSH does not know its peer. An earlier line of the error is the bastion's."""
    if "UNKNOWN port 65535" in error:
        return "check that ssh logs in to the bastion, and that the bastion reaches the host; see docs/systems.md"
    return ""


def _reason(info: HostInfo) -> str:
    """Return the last line of the error without Ansible's prefixes. With a terminal, errors arrive on stdout."""
    output = "\n".join(str(info.get(key) or "") for key in ("msg", "module_stdout", "module_stderr"))
    lines = [line.strip() for line in output.splitlines() if line.strip() and not line.startswith(_SSH_NOTICES)]
    line = lines[-1] if lines else "no reason given"
    if info.get("unreachable"):
        line = line.rpartition(": ")[2]
    return line.removeprefix("Task failed: ")[:MAX_REASON_LENGTH]


def root_login(context: PreflightContext) -> Findings:
    """Report an sshd that rejects root on a host to which another one logs in as root."""
    results = (info.get("roles", {}).get("ssh_trust", {}) for dummy, info in context.inspected_hosts())
    users = {result.get("user", "root") for result in results}
    if len(users) == 1 and "root" not in users:
        return  # All hosts reject root, and agree on another user.
    for host, info in context.managing(SSH_TRUST):
        sshd = info["sshd"]
        if sshd is None or (host.variable("ssh_trust_user") or "root") != "root" or not _is_target(context, host):
            continue
        denied = "root" in sshd["deny_users"] or (sshd["allow_users"] and "root" not in sshd["allow_users"])
        if denied or sshd["permit_root_login"] in ("no", "forced-commands-only"):
            found = "AllowUsers or DenyUsers blocks root" if denied else f"PermitRootLogin {sshd['permit_root_login']}"
            expected = "a user who may log in with a key"
            fix = "change ssh_trust_user or ssh_trust_mesh, or set PermitRootLogin prohibit-password"
            yield PreflightFinding("root-login", host.name, "ssh_trust_user", found, expected, fix)


def _is_target(context: PreflightContext, host: ClusterHost) -> bool:
    """Return whether any host logs in to this one. Another check reports malformed pairs."""
    pairs, topology = host.variable("ssh_trust_pairs"), context.topology
    valid = [pair for pair in (pairs if isinstance(pairs, list) else [pairs]) if isinstance(pair, Mapping)]
    mesh = host.variable("ssh_trust_mesh") or DEFAULT_MESH
    logs_in = login_rule(mesh, valid, topology.hosts[0].name, topology.control_plane)
    return any(logs_in(other.name, host.name) for other in topology.hosts if other.name != host.name)
