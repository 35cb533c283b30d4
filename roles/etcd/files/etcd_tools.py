# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run etcd's binaries for the backup script."""

from __future__ import annotations

import json
import os
import re
import subprocess
from collections.abc import Mapping
from contextlib import suppress
from functools import cached_property
from pathlib import Path
from typing import Any, Optional

DRILL_SOCKET = "unix://client:1"


class BackupError(Exception):
    """A failure, with a message for the operator."""


class Tools:
    """Runs etcd's binaries. Every failure raises BackupError."""

    def __init__(self, settings: Mapping[str, Any], environ: Optional[Mapping[str, str]] = None) -> None:
        self._programs = Path(settings.get("programs", "/usr/local/bin"))
        self._static_pod = settings.get("static_pod")
        self.endpoints = list(settings.get("endpoints", ()))
        files = {"cacert": "ca", "cert": "certificate", "key": "key"}
        self.tls_flags = [f"--{flag}={settings[name]}" for flag, name in files.items() if settings.get(name)]
        environ = os.environ if environ is None else environ
        # Only flags configure the binaries, because etcd 3.6.0 ignored these variables.
        self.env = {name: value for name, value in environ.items() if not name.startswith(("ETCDCTL_", "ETCD_"))}
        self.env["NO_PROXY"] = "*"  # A playbook starts this script with the proxy of the login.
        self._factor = float(environ.get("QUORUM_KUBE_TIMEOUT_FACTOR", "1"))

    @cached_property
    def bin_dir(self) -> Path:
        """The directory of the binaries."""
        return container_bin_dir(Path(self._static_pod)) if self._static_pod else self._programs

    @property
    def restore_binary(self) -> str:
        """The binary that restores a snapshot. An image of etcd 3.5 may lack etcdutl, but its etcdctl can do that."""
        return "etcdctl" if self._static_pod and not (self.bin_dir / "etcdutl").exists() else "etcdutl"

    def run(self, binary: str, *args: str, cwd: Optional[Path] = None, timeout: float = 30) -> str:
        """Return the output of a binary."""
        timeout *= self._factor
        argv = [str(self.bin_dir / binary), *args]
        try:
            result = subprocess.run(
                argv, cwd=cwd, env=self.env, capture_output=True, text=True, check=False, timeout=timeout
            )
        except OSError as error:
            raise BackupError(f"{argv[0]}: {error.strerror}") from error
        except subprocess.TimeoutExpired:
            raise BackupError(f"{binary} {args[0]} timed out after {timeout:g} s") from None
        if result.returncode:
            raise BackupError(f"{binary} {' '.join(args[:2])}: {last_line(result.stderr)}")
        return result.stdout

    def etcdctl(self, endpoint: str, *args: str, **options: Any) -> str:
        """Run etcdctl against one endpoint."""
        tls_flags = [] if endpoint == DRILL_SOCKET else self.tls_flags
        return self.run("etcdctl", *args, f"--endpoints={endpoint}", *tls_flags, **options)

    def version(self) -> str:
        """Return the version of the three binaries. Fail if one is missing or differs."""
        commands = {"etcd": "--version", "etcdctl": "version", self.restore_binary: "version"}
        matches = {name: re.search(r"\d+\.\d+\.\d+", self.run(name, arg)) for name, arg in commands.items()}
        versions = {name: match[0] for name, match in matches.items() if match}
        if len(set(versions.values())) != 1 or len(versions) != len(commands):
            found = ", ".join(map(" ".join, versions.items()))
            raise BackupError(f"{self.bin_dir}: {found} (expected etcd, etcdctl and etcdutl of the same version)")
        return versions["etcd"]

    def statuses(self) -> list[dict[str, Any]]:
        """Return the status of each endpoint that responds."""
        statuses = []
        for endpoint in self.endpoints:
            with suppress(BackupError, ValueError):
                statuses += json.loads(self.etcdctl(endpoint, "endpoint", "status", "-w=json", "--command-timeout=4s"))
        return statuses

    def count_keys(self, endpoint: str, *args: str, cwd: Optional[Path] = None) -> tuple[int, int]:
        """Return the number of keys and the current revision."""
        output = self.etcdctl(endpoint, "get", "", "--prefix", "--count-only", "--write-out=fields", *args, cwd=cwd)
        fields = dict(re.findall(r'^"(\w+)" : (\d+)$', output, re.MULTILINE))
        return int(fields["Count"]), int(fields["Revision"])


def last_line(output: str) -> str:
    """Return the last line of an error output; of a JSON log line, the message and the error."""
    lines = output.strip().splitlines()
    last = lines[-1].removeprefix("Error: ") if lines else "failed without output"
    try:
        entry = json.loads(last)
        return ": ".join(str(entry[key]) for key in ("msg", "error") if key in entry) or last
    except (ValueError, TypeError):
        return last


def container_bin_dir(manifest: Path) -> Path:
    """Return the directory of the binaries in the running static pod of a stacked etcd. The host has none.

    Any pod can name a process etcd, so it must also have the member's database open. The path goes through a
    descriptor, because a PID can be reused.
    """
    values = re.findall(r"^[^#\n]*--data-dir=([^\s\"']+)", manifest.read_text(encoding="utf-8"), re.MULTILINE)
    database = Path(values[-1] if values else "/var/lib/etcd", "member/snap/db")
    for process in Path("/proc").glob("[0-9]*"):
        with suppress(OSError):
            binary = (process / "exe").readlink()
            if binary.name == "etcd" and any(_is_same(file, database) for file in (process / "fd").iterdir()):
                descriptor = os.open(f"{process}/root{binary.parent}", os.O_PATH)
                return Path(f"/proc/{os.getpid()}/fd/{descriptor}")
    raise BackupError(f"no etcd process has {database} open (expected the pod of {manifest} to run)")


def _is_same(file: Path, other: Path) -> bool:
    try:
        return file.samefile(other)
    except OSError:  # the process has closed it
        return False
