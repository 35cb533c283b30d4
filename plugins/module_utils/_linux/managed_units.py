# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Install and remove the systemd units of a program that zip_application has packed."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from .._base.data import Result
from .config_files import write_config_files
from .host import Host
from .installation import STATE_DIR
from .services import Service, converge

UNIT_DIR = "/etc/systemd/system"


def write_units(host: Host, units: Mapping[str, str], settings: str, text: str) -> Result:
    """Write the units by their names, and the file `settings`, which only root can read."""
    files = [{"path": settings, "content": text, "mode": "0600", "validate": ""}]
    files += [
        {"path": f"{UNIT_DIR}/{name}", "content": content, "mode": "0644", "validate": ""}
        for name, content in units.items()
    ]
    result = write_config_files(host, files)
    if result["written"] and not host.check_mode:
        host.run(["systemctl", "daemon-reload"], check=True)
    return result


def run_unit(host: Host, name: str, files: Sequence[str] = ()) -> list[str]:
    """Enable and start a unit, and restart it if it or one of `files` has changed. Return the verbs for that."""
    params = {"name": name, "files": [f"{UNIT_DIR}/{name}", *files], "apply": "restart", "timeout": 30}
    result = converge(host, {**params, "config": [], "drop_ins": []})
    if result.get("failed"):
        raise OSError(None, "\n".join([result["msg"], *result["log"]]), name)
    return list(result["steps"])


def remove_units(host: Host, names: Sequence[str], files: Sequence[str]) -> bool:
    """Stop the units in their order, and remove them and `files`. Return whether any exists."""
    paths = [*files, *(f"{UNIT_DIR}/{name}" for name in names)]
    paths += [f"{STATE_DIR}/{name.removesuffix('.service')}.taken" for name in names]
    paths += [f"/var/lib/systemd/timers/stamp-{name}" for name in names]
    paths = list(filter(host.exists, paths))
    if paths and not host.check_mode:
        for name in names:
            for verb in ("stop", "disable", "reset-failed"):
                Service(host, name).systemctl([verb])
        for path in paths:
            host.remove(path)
        host.run(["systemctl", "daemon-reload"], check=True)
    return bool(paths)
