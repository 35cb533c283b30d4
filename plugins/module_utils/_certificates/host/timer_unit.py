# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module certificate_timer: install or remove the timer that renews the certificates of a node."""

from __future__ import annotations

import json

from ..._base.data import Params, Result
from ..._linux.config_files import write_config_files
from ..._linux.host import Host
from ..._linux.interpreter import python
from ..._linux.services import Service
from ..._linux.zip_application import write_application
from ..renewal import Settings, parse_settings, timer_interval, timer_settings
from .reader import TIMER_SETTINGS
from .timer import SERVICE

TIMER = f"{SERVICE}.timer"
PROGRAM = "/usr/local/lib/quorum.kube/certificates.pyz"
UNITS = {
    f"/etc/systemd/system/{SERVICE}.service": """# Ansible managed
[Unit]
Description=Renew the certificates of this Kubernetes node
After=kubelet.service time-sync.target

[Service]
Type=oneshot
ExecStart={python} -I {program}
TimeoutStartSec=30min
RuntimeDirectory=%N
RuntimeDirectoryMode=0700
NoNewPrivileges=yes
ProtectHome=yes
""",
    f"/etc/systemd/system/{TIMER}": """# Ansible managed
[Unit]
Description=Check whether the certificates of this Kubernetes node are due

[Timer]
OnActiveSec=60
OnUnitInactiveSec={interval}
AccuracySec=1

[Install]
WantedBy=timers.target
""",
}


def install(host: Host, settings: Settings) -> Result:
    outdated = write_application(host, PROGRAM, "_certificates.host.timer")
    values = {"python": python(host), "program": PROGRAM, "interval": timer_interval(settings)}
    texts = {TIMER_SETTINGS: json.dumps(timer_settings(settings)._asdict(), indent=2) + "\n"}
    texts.update({name: text.format(**values) for name, text in UNITS.items()})
    files = [{"path": name, "content": text, "mode": "0644", "validate": ""} for name, text in texts.items()]
    result, timer = write_config_files(host, files), Service(host, TIMER)
    unit = timer.show()
    due = {"enable": not unit.enabled, "start": not unit.healthy, "reload": unit.need_daemon_reload}
    steps = [verb for verb, is_due in due.items() if is_due]
    restart = outdated or result["changed"] or bool(steps)
    if restart and not host.check_mode:
        if error := timer.systemctl(["daemon-reload", "enable", "restart"]):
            return {"failed": True, "msg": error}
        # The damage can have caused a failure. One with another cause returns with the next run, in a minute.
        Service(host, SERVICE).systemctl(["reset-failed"])
    return {**result, "changed": restart, "programs": [PROGRAM] if outdated else [], "units": {TIMER: steps}}


def remove(host: Host) -> Result:
    paths = list(filter(host.exists, [*UNITS, TIMER_SETTINGS, PROGRAM]))
    if paths and not host.check_mode:
        Service(host, TIMER).systemctl(["disable", "stop"])
        Service(host, SERVICE).systemctl(["stop", "reset-failed"])
        for path in paths:
            host.remove(path)
        host.run(["systemctl", "daemon-reload"], check=True)
    return {"changed": bool(paths)}


def work(host: Host, params: Params) -> Result:
    return install(host, parse_settings(params)) if params["enabled"] else remove(host)
