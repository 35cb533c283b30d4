# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module network_policy_service: install or remove the service that enforces NetworkPolicy on a node."""

from __future__ import annotations

import os
from contextlib import suppress

from ..._base.data import Params, Result
from ..._base.errors import InputError, Problem
from ..._kube.validation.formats import parse_cidr
from ..._linux.config_files import write_config_files
from ..._linux.host import Host
from ..._linux.interpreter import python
from ..._linux.services import Service, fingerprint_files
from ..._linux.unit_state import required_verbs
from ..._linux.zip_application import write_application
from ..._net.families import comma_list
from ..table import NO_TABLE
from .service import BOOT_RULES, ENFORCING, RUNTIME_DIR, SERVICE, load

PROGRAM = "/usr/local/lib/quorum.kube/network_policy.pyz"
UNIT = f"/etc/systemd/system/{SERVICE}.service"
UNIT_TEXT = """# Ansible managed
[Unit]
Description=Enforce NetworkPolicy for the pods of this node
After=nftables.service
Before=kubelet.service
StartLimitIntervalSec=0

[Service]
Type=notify
ExecStart={python} -I -u {program} {node_name} {subnets}
Restart=always
RestartSec=2
CapabilityBoundingSet=CAP_NET_ADMIN
NoNewPrivileges=yes
MemoryMax=1G
ProtectHome=read-only
ProtectSystem=full

[Install]
WantedBy=multi-user.target
"""


def install(host: Host, params: Params) -> Result:
    subnets = [parse_cidr(part) for part in params["subnet"].split(",")]
    if len({subnet.version for subnet in subnets if subnet}) < len(subnets):  # invalid, or two of one family
        expected = "a Node with a part of kube_pod_subnet; see kubectl describe node, and the kubelet's journal"
        raise InputError([Problem(params["node_name"], f"the pod subnet {params['subnet']!r}", expected)])
    outdated = write_application(host, PROGRAM, "_network_policy.host.service")
    text = UNIT_TEXT.format(
        python=python(host), program=PROGRAM, node_name=params["node_name"], subnets=comma_list(subnets)
    )
    result = write_config_files(host, [{"path": UNIT, "content": text, "mode": "0644", "validate": ""}])
    service, on_disk = Service(host, SERVICE), fingerprint_files(host, [PROGRAM, UNIT])
    verbs = required_verbs(service.observe(), on_disk, service.loaded_fingerprint(), "restart")
    if verbs and not host.check_mode:
        service.save_fingerprint("")  # if this run fails or is interrupted, the next one waits again
        if error := service.systemctl(verbs):
            return {"failed": True, "msg": error, "log": service.journal(15)}
        unit = host.poll(service.show, lambda unit: unit.status.startswith(ENFORCING), params["timeout"], interval=0.1)
        if not unit.status.startswith(ENFORCING):
            raise InputError([Problem(SERVICE, str(unit), f"current rules; see journalctl --unit={SERVICE}")])
        service.save_fingerprint(on_disk, [UNIT])
    return {**result, "changed": outdated or result["changed"] or bool(verbs)}


def remove(host: Host) -> Result:
    paths = list(filter(host.exists, [BOOT_RULES, PROGRAM, UNIT]))
    if paths and not host.check_mode:
        service = Service(host, SERVICE)
        service.systemctl(["disable", "stop", "reset-failed"])
        service.save_fingerprint("")
        if host.which("nft"):
            load(host, NO_TABLE)
        with suppress(OSError):
            os.rmdir(host.path(RUNTIME_DIR))
        for path in paths:
            host.remove(path)
        host.run(["systemctl", "daemon-reload"], check=True)
    return {"changed": bool(paths)}


def work(host: Host, params: Params) -> Result:
    return install(host, params) if params["enabled"] else remove(host)
