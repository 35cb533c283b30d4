# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Control a systemd service, and record which configuration it has loaded."""

from __future__ import annotations

import os
import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any, Optional

from .._base.crash_log import unit_exit_cause
from .._base.data import Params, Result
from .._base.errors import InputError, RefusalError
from .._base.overrides import SERVICES
from .config_files import checksums, write_config_files
from .host import Host
from .overrides import has_outdated_imports, override_problems, process_problems
from .processes import read_process
from .unit_state import PROPERTIES, File, Unit, fingerprint, parse_unit, required_verbs

TRANSITIONS = ("activating", "reloading", "deactivating")
NOTIFY_SECONDS = 0.3  # a service may take this long to notify systemd that its reload has begun
SETTLE_SECONDS = 10  # how long a service must run after its start
RECOVERY_SECONDS = 30  # the same after a crash


class Service:
    """A systemd unit. No method looks at check mode."""

    def __init__(self, host: Host, name: str) -> None:
        self._host = host
        self._record = f"/var/lib/quorum.kube/{name.removesuffix('.service')}.taken"
        self.name = name

    def show(self, *, check: bool = False) -> Unit:
        """Return the current state. If systemd does not respond, it is `unknown`, or with `check` an OSError.

        Use `check` to decide on a restart: `start` would succeed on a running unit, which then keeps its old files.
        """
        argv = ["systemctl", "show", self.name, "--property=" + ",".join(PROPERTIES)]
        return parse_unit(self._host.run(argv, check=check).stdout)

    def observe(self, *, check: bool = False) -> Unit:
        """Return the state as `show` does, but also whether the unit keeps crashing: it is active between its crashes.

        Only if systemd has restarted the unit, this waits until the process is RECOVERY_SECONDS old.
        """
        unit = self.show(check=check)
        if not unit.restarts or unit.active == "inactive":
            return unit
        if unit.exited:
            return unit._replace(crashing=True)
        process = read_process(self._host, unit.pid)
        return self.watch(unit, RECOVERY_SECONDS - (self._host.clock.time() - process.started if process else 0))

    def watch(self, unit: Unit, seconds: float) -> Unit:
        """Return the state after `seconds`, or with `crashing` as soon as the process of `unit` has exited."""

        def has_exited(later: Unit) -> bool:
            return later.exited or later.restarts > unit.restarts

        if seconds <= 0 or not unit.pid:
            return unit
        later = self._host.poll(self.show, has_exited, seconds, interval=1)
        return later._replace(crashing=has_exited(later))

    def exit_cause(self) -> str:
        """Return the line of the journal that explains the last failed run, or ""."""
        return unit_exit_cause(self.journal(1000))

    def systemctl(self, verbs: Iterable[str]) -> str:
        """Run the verbs until one fails. Return its error message, or "" on success."""
        for verb in verbs:
            result = self._host.run(["systemctl", verb] + ([] if verb == "daemon-reload" else [self.name]))
            if result.rc:
                return f"systemctl {verb}: {result.error}"
        return ""

    def journal(self, lines: int, *options: str) -> list[str]:
        """Return the last lines of the journal."""
        argv = ["journalctl", "-q", "--no-pager", "-o", "cat", "-n", str(lines), "-u", self.name, *options]
        return self._host.run(argv).stdout.splitlines()

    def last_run(self) -> list[str]:
        """Return the end of the output of the current or last process, without the messages of systemd."""
        invocation = self._host.run(["systemctl", "show", self.name, "--value", "--property=InvocationID"]).stdout
        match = f"_SYSTEMD_INVOCATION_ID={invocation.strip()}"
        return self._host.run(["journalctl", "-q", "--no-pager", "-o", "cat", "-n", "1000", match]).stdout.splitlines()

    def loaded_fingerprint(self) -> str:
        """Return the fingerprint of the files that the service has loaded, or "" if it is unknown."""
        return self._host.read(self._record).partition("\n")[0]

    def save_fingerprint(self, value: str, managed: Sequence[str] = ()) -> None:
        """Record the fingerprint of the loaded files, and a checksum of each managed one; "" deletes the record."""
        if value:
            lines = map(" ".join, zip(checksums(self._host, managed), managed))
            self._host.write(self._record, "\n".join([value, *lines]))
        else:
            self._host.remove(self._record)

    def edited_files(self) -> list[str]:
        """Return the managed files that have changed or disappeared since a run made the service load them."""
        records = (line.partition(" ")[::2] for line in self._host.read(self._record).splitlines()[1:])
        return [path for checksum, path in records if [checksum] != checksums(self._host, [path])]


def _apply_verbs(host: Host, service: Service, verbs: list[str], timeout: int, settle: int) -> dict[str, Any]:
    """Run the verbs and wait for the unit. The result is a failure unless it stays healthy for `settle` seconds."""
    if "start" in verbs:
        service.systemctl(["reset-failed"])
    error = service.systemctl(verbs)
    host.clock.sleep(NOTIFY_SECONDS)
    unit = host.poll(service.show, lambda unit: unit.active not in TRANSITIONS, timeout, interval=0.1)
    if unit.healthy and not error:
        unit = service.watch(unit, settle)
    result = {"steps": verbs, "state": str(unit), "pid": unit.pid}
    if error or not unit.healthy:
        found = "exits after its start" if unit.crashing else f"is {unit}"
        cause = service.exit_cause() if unit.crashing or unit.exited else ""
        logged = f"; its log has: {cause}" if cause else ""
        message = f"{service.name} {found}{logged} (expected active). {error}".strip()
        return {**result, "failed": True, "msg": message, "log": service.journal(15)}
    return result


def _settle_seconds(before: Unit, verbs: Sequence[str], was_loaded: bool) -> int:
    """Return how long to watch a new process. A first setup does not wait: the later steps use its services."""
    if not {"start", "restart"} & set(verbs):
        return 0
    if before.crashing or before.active == "failed":
        return RECOVERY_SECONDS
    return SETTLE_SECONDS if was_loaded else 0


def work(host: Host, params: Params, find_harm: Callable[[], str] = lambda: "") -> Result:
    """The module service_config. `find_harm` returns what has worked before the call and does not now, or ""."""
    files, environment = params["config"], params["environment_file"]
    if files:
        require_no_overrides(host, params["name"], {file["path"]: file["content"] for file in files})
    previous = read_files(host, [file["path"] for file in (environment, *files) if file])
    if environment and environment["content"]:
        files = [{**environment, "mode": "0600", "validate": None}, *files]
    config = write_config_files(host, files) if files else {}
    if environment and not environment["content"] and not host.check_mode:
        host.remove(environment["path"])
    result = converge(host, params)
    has_loaded = params["apply"] in result["steps"] or "start" in result["steps"]  # A drop-in alone needs neither.
    if has_loaded and not result.get("failed") and (harm := find_harm()):
        expected = "the same as before the change; if you intend this, add endpoint to kube_verify_ignore"
        result.update(failed=True, msg=f"{params['name']}: {harm} (expected {expected})")
    # A service that did not run before has no files to which it could return.
    if result.get("failed") and "start" not in result["steps"] and previous != read_files(host, previous):
        error = restore_files(host, previous, params) or find_harm()
        result["msg"] += f"\nrollback: {error}" if error else "\nnew settings: rolled back on this node"
    return {**config, **result, "changed": bool(config.get("changed") or result["steps"])}


def require_no_overrides(host: Host, name: str, planned: Mapping[str, str]) -> None:
    """Raise InputError if a file that no role has written would keep the planned files from taking effect."""
    if name not in SERVICES:
        return
    if problems := override_problems(host, name, planned):
        raise RefusalError(problems)
    service = Service(host, name)
    pid = service.show().pid if service.loaded_fingerprint() else 0  # An unmanaged process has other flags.
    if problems := process_problems(host, name, pid):
        raise InputError(problems)


def read_files(host: Host, paths: Iterable[str]) -> dict[str, Optional[str]]:
    """Return the text of each file for `restore_files`, and None for a missing one."""
    return {path: host.read(path) if host.exists(path) else None for path in paths}


def restore_files(host: Host, texts: Mapping[str, Optional[str]], params: Mapping[str, Any]) -> str:
    """Write the result of `read_files`, and `converge` with `params`. Return why the service does not run, or ""."""
    for path, text in texts.items():
        if text is None:
            host.remove(path)
        else:
            host.write(path, text, os.stat(host.path(path)).st_mode & 0o777 if host.exists(path) else 0o600)
    return str(converge(host, params).get("msg", ""))


def converge(host: Host, params: Mapping[str, Any]) -> dict[str, Any]:
    """Make the service run with the files on disk. `params` are the options of the module service_config."""
    service = Service(host, params["name"])
    unit = service.observe(check=not host.check_mode)
    on_disk, taken = fingerprint_files(host, params["files"]), service.loaded_fingerprint()
    drop_ins = [path for path in params["drop_ins"] if host.exists(path)]
    is_outdated = has_outdated_imports(host, service.name, unit.pid)
    verbs = required_verbs(unit, on_disk, "" if is_outdated else taken, params["apply"], drop_ins)
    if host.check_mode or not verbs:
        return {"steps": verbs, "state": str(unit), "pid": unit.pid}
    if on_disk:
        service.save_fingerprint("")  # if this run is interrupted, the next one reloads again
    result = _apply_verbs(host, service, verbs, params["timeout"], _settle_seconds(unit, verbs, bool(taken)))
    if on_disk and not result.get("failed"):
        loaded = (*params["files"], *drop_ins)
        service.save_fingerprint(on_disk, [file["path"] for file in params["config"] if file["path"] in loaded])
    return result


def keepalived_stands_by(host: Host) -> bool:
    """Return whether keepalived certainly does not claim the VIP."""
    return keepalived_state(host) in ("BACKUP", "FAULT", "STOP")


def keepalived_state(host: Host) -> str:
    """Return the VRRP state, which keepalived publishes only in its journal; "" if it is no longer there."""
    if Service(host, "keepalived").show().active != "active":
        return "STOP"
    # Not that of a previous VIP, which may be on another host. A fault at a reload is in lowercase.
    transition = r"\(kube_api\):? [Ee]ntering ([A-Z]+) "
    last = host.run(["journalctl", "-q", "-b", "-r", "-n", "1", "-u", "keepalived", "--grep", transition])
    return "".join(re.findall(transition, last.stdout)[:1])


def fingerprint_files(host: Host, paths: Iterable[str]) -> str:
    """Return the fingerprint of the files that exist."""
    files = []
    for path in filter(host.exists, paths):
        with open(host.path(path), "rb") as file:
            files.append(File(path, file.read(), os.fstat(file.fileno()).st_ctime_ns))
    return fingerprint(files)
