# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module host_metrics: install or remove the service that serves the metrics of a host."""

from __future__ import annotations

import json

from ..._base.data import Params, Result
from ..._base.errors import InputError, Problem
from ..._linux.host import Host
from ..._linux.interpreter import python
from ..._linux.managed_units import remove_units, run_unit, write_units
from ..._linux.zip_application import write_application
from ..metrics import PORT
from . import collector, server

SETTINGS = "/etc/quorum.kube/metrics.json"
SERVICE, TIMER = "quorum-kube-metrics.service", "quorum-kube-metrics-collector.timer"
SERVER, COLLECTOR = (f"/usr/local/lib/quorum.kube/metrics_{name}.pyz" for name in ("server", "collector"))
_PROGRAMS = {SERVER: server, COLLECTOR: collector}
_UNITS = {
    SERVICE: """# Ansible managed
[Unit]
Description=Metrics of this host for Prometheus
Wants=network-online.target
After=network-online.target
StartLimitIntervalSec=0

[Service]
Type=notify
ExecStart={python} -I {server}
StandardInput=file:{settings}
Restart=always
RestartSec=5
DynamicUser=yes
CapabilityBoundingSet=
ProtectHome=yes
RestrictAddressFamilies=AF_INET AF_INET6 AF_NETLINK AF_UNIX
MemoryMax=128M
TasksMax=128

[Install]
WantedBy=multi-user.target
""",
    TIMER: """# Ansible managed
[Unit]
Description=Read the certificates and backups of this host every minute

[Timer]
OnActiveSec=1
OnUnitInactiveSec=60
AccuracySec=1

[Install]
WantedBy=timers.target
""",
    "quorum-kube-metrics-collector.service": """# Ansible managed
[Unit]
Description=Read the certificates and backups of this host for its metrics

[Service]
Type=oneshot
ExecStart={python} -I {collector}
TimeoutStartSec=5min
SyslogLevel=notice
LogLevelMax=notice
NoNewPrivileges=yes
ProtectHome=yes
Nice=10
""",
}


def install(host: Host, params: Params) -> Result:
    if not (params["token_checksum"] and params["address"]):
        raise InputError([Problem("enabled", "true", "also a token and an address")])
    settings = {name: params[name] for name in ("address", "components", "vip")}
    settings.update(port=PORT, token_checksum=params["token_checksum"])
    values = {"python": python(host), "server": SERVER, "collector": COLLECTOR, "settings": SETTINGS}
    programs = [
        path
        for path, module in _PROGRAMS.items()
        if write_application(host, path, ".".join(module.__name__.split(".")[-3:]))
    ]
    units = {name: unit.format(**values) for name, unit in _UNITS.items()}
    result = write_units(host, units, SETTINGS, json.dumps(settings, indent=2, sort_keys=True) + "\n")
    steps = {TIMER: run_unit(host, TIMER), SERVICE: run_unit(host, SERVICE, [SETTINGS, SERVER])}
    changed = result["changed"] or bool(programs) or any(steps.values())
    return {**result, "changed": changed, "programs": programs, "units": steps}


def work(host: Host, params: Params) -> Result:
    if params["enabled"]:
        return install(host, params)
    return {"changed": remove_units(host, list(_UNITS), [SETTINGS, *_PROGRAMS, server.COLLECTED])}
