# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Save etcd snapshots, verify each by a restore into a temporary member (a drill), and prune old ones.

The backup timer and the playbooks run this script. It prints one JSON object, and exits with 1 after an error.
"""

from __future__ import annotations

import argparse
import datetime
import fcntl
import hashlib
import json
import math
import os
import re
import shutil
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any, NamedTuple, Optional

FILE_NAME = re.compile(r"etcd-(?P<cluster>.+)-(?P<time>\d{8}T\d{6}Z)-r(?P<revision>\d+)\.db")
MEMBER = re.compile(
    rb'\{"id":(\d+),"peerURLs":\[[^\]]*\](?:,"name":"[^"]*")?(?:,"isLearner":true)?(?:,"clientURLs":\[[^\]]*\])?\}'
)
MIB = 1 << 20
CHECKSUM_BYTES = 32
PAGE_BYTES = 512
SPARE_BYTES = 64 * MIB
SNAPSHOT_SECONDS = 120
DRILL_SOCKET = "unix://client:1"
DRILL_PEER = "http://localhost:1"
DRILL_FLAGS = (
    "--data-dir=data",
    "--name=drill",
    f"--initial-cluster=drill={DRILL_PEER}",
    f"--initial-advertise-peer-urls={DRILL_PEER}",
)


class BackupError(Exception):
    """A failure, with a message for the operator."""


class Snapshot(NamedTuple):
    """A snapshot file. The time comes from its name, because copying changes the mtime."""

    time: str
    revision: int
    path: Path


class Tools:
    """Runs etcd's binaries. Every failure raises BackupError."""

    def __init__(self, settings: Mapping[str, Any], environ: Optional[Mapping[str, str]] = None) -> None:
        self.bin_dir = Path(settings.get("programs", "/usr/local/bin"))
        self.endpoints = list(settings.get("endpoints", ()))
        files = {"cacert": "ca", "cert": "certificate", "key": "key"}
        self.tls_flags = [f"--{flag}={settings[name]}" for flag, name in files.items() if settings.get(name)]
        environ = os.environ if environ is None else environ
        # Only flags configure the binaries, because etcd 3.6.0 ignored these variables.
        self.env = {name: value for name, value in environ.items() if not name.startswith(("ETCDCTL_", "ETCD_"))}

    def run(self, binary: str, *args: str, cwd: Optional[Path] = None, timeout: int = 30) -> str:
        """Return the output of a binary."""
        argv = [str(self.bin_dir / binary), *args]
        try:
            result = subprocess.run(
                argv, cwd=cwd, env=self.env, capture_output=True, text=True, check=False, timeout=timeout
            )
        except OSError as error:
            raise BackupError(f"{argv[0]}: {error.strerror}") from error
        except subprocess.TimeoutExpired:
            raise BackupError(f"{binary} {args[0]} timed out after {timeout} s") from None
        if result.returncode:
            raise BackupError(f"{binary} {' '.join(args[:2])}: {last_line(result.stderr)}")
        return result.stdout

    def etcdctl(self, endpoint: str, *args: str, **options: Any) -> str:
        """Run etcdctl against one endpoint."""
        tls_flags = [] if endpoint == DRILL_SOCKET else self.tls_flags
        return self.run("etcdctl", *args, f"--endpoints={endpoint}", *tls_flags, **options)

    def version(self) -> str:
        """Return the version of the three binaries. Fail if one is missing or differs."""
        commands = {"etcd": "--version", "etcdctl": "version", "etcdutl": "version"}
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


def snapshots(paths: Iterable[Path], cluster: str) -> list[Snapshot]:
    """Return the cluster's snapshots among the files, newest first."""
    found = [
        Snapshot(match["time"], int(match["revision"]), path)
        for path in paths
        if (match := FILE_NAME.fullmatch(path.name)) and match["cluster"] == cluster
    ]
    return sorted(found, reverse=True)


def expired(newest_first: Sequence[Snapshot], keep: int) -> Sequence[Snapshot]:
    """Return the snapshots beyond the retention count, but never the newest."""
    return newest_first[max(1, keep) :]


def prune(directory: Path, cluster: str, keep: int) -> list[str]:
    """Delete the expired snapshots and return their paths."""
    paths = [snapshot.path for snapshot in expired(snapshots(directory.iterdir(), cluster), keep)]
    for path in paths:
        path.unlink()
        Path(f"{path}.json").unlink(missing_ok=True)
    return list(map(str, paths))


def file_problem(path: Path) -> str:
    """Return why the file is not a complete snapshot, or "".

    etcd appends the SHA-256 of the pages (etcdutl/snapshot/v3_snapshot.go), but `etcdutl snapshot status` ignores it.
    """
    size = path.stat().st_size
    if size <= CHECKSUM_BYTES or size % PAGE_BYTES != CHECKSUM_BYTES:
        return f"{size} bytes: it is truncated, or not an etcd snapshot"
    digest = hashlib.sha256()
    with path.open("rb") as file:
        for remaining in range(size - CHECKSUM_BYTES, 0, -MIB):
            digest.update(file.read(min(remaining, MIB)))
        return "" if file.read() == digest.digest() else "SHA-256 mismatch: it is truncated or damaged"


def embedded_members(content: bytes) -> list[dict[str, Any]]:
    """Return the members that are stored in a snapshot, sorted by name."""
    entries = {match[1]: json.loads(match[0]) for match in MEMBER.finditer(content)}
    members = [
        {"id": f"{entry['id']:x}", "name": entry.get("name", ""), "peer_urls": entry["peerURLs"]}
        for entry in entries.values()
    ]
    return sorted(members, key=lambda member: (member["name"], member["id"]))


def best_member(statuses: Sequence[Mapping[str, Any]], local: str = "") -> Optional[str]:
    """Return the endpoint of a healthy or full voter. Prefer the highest revision, then a follower, then `local`."""

    def rank(entry: Mapping[str, Any]) -> tuple[int, bool, bool]:
        header = entry["Status"]["header"]
        return header.get("revision", 0), entry["Status"]["leader"] != header["member_id"], entry["Endpoint"] == local

    candidates = [
        entry
        for entry in statuses
        if entry["Status"].get("leader")
        and not entry["Status"].get("isLearner")
        and all("NOSPACE" in error for error in entry["Status"].get("errors", ()))
    ]
    return max(candidates, key=rank)["Endpoint"] if candidates else None


def require_space(directory: Path, size: int) -> None:
    """Fail unless `size` bytes are free."""
    free = shutil.disk_usage(directory).free
    if free < size:
        expected = f"{math.ceil(size / MIB)} MiB for the snapshot and its test restore"
        raise BackupError(f"{directory}: {free // MIB} MiB free (expected {expected})")


def check(tools: Tools, path: Path) -> dict[str, Any]:
    """Return the properties of a snapshot. Fail if it is incomplete."""
    if problem := file_problem(path) if path.is_file() else "no such file":
        raise BackupError(f"{path}: {problem}")
    status = json.loads(tools.run("etcdutl", "snapshot", "status", str(path), "-w=json", timeout=SNAPSHOT_SECONDS))
    metadata_path = Path(f"{path}.json")
    metadata = json.loads(metadata_path.read_text()) if metadata_path.is_file() else {}
    return {
        "path": str(path),
        "revision": max(1, status["revision"]),  # an empty store is at revision 1, but its snapshot reports 0
        "size": path.stat().st_size,
        "members": embedded_members(path.read_bytes()),
        "cluster": metadata.get("cluster", ""),
        "keys": metadata.get("keys"),
    }


def drill(tools: Tools, path: Path, scratch: Path) -> dict[str, Any]:
    """Restore the snapshot into a temporary member, and return its key count and revision.

    The member serves the cluster's secrets without authentication, so it listens on sockets in a private directory.
    """
    require_space(scratch, 2 * path.stat().st_size + SPARE_BYTES)
    started = time.monotonic()
    argv = [str(tools.bin_dir / "etcd"), *DRILL_FLAGS, "--log-level=error", "--listen-peer-urls=unix://peer:1"]
    argv += [f"--listen-client-urls={DRILL_SOCKET}", f"--advertise-client-urls={DRILL_SOCKET}"]
    with tempfile.TemporaryDirectory(prefix="drill-", dir=scratch) as name, Path(name, "log").open("w") as log:
        directory = Path(name)
        tools.run("etcdutl", "snapshot", "restore", str(path), *DRILL_FLAGS, cwd=directory, timeout=SNAPSHOT_SECONDS)
        with subprocess.Popen(argv, cwd=directory, env=tools.env, stdout=log, stderr=log) as member:
            try:
                keys, revision = count_when_ready(tools, directory, member)
            finally:
                member.kill()
    return {"keys": keys, "revision": revision, "seconds": round(time.monotonic() - started, 1)}


def count_when_ready(tools: Tools, directory: Path, member: subprocess.Popen[bytes]) -> tuple[int, int]:
    """Wait for the temporary member, and return its key count and revision."""
    deadline = time.monotonic() + SNAPSHOT_SECONDS
    while member.poll() is None:
        try:
            return tools.count_keys(DRILL_SOCKET, "--command-timeout=3s", cwd=directory)
        except BackupError as error:
            if time.monotonic() > deadline:
                raise BackupError(f"the restored member does not respond: {error}") from None
        time.sleep(0.2)
    raise BackupError(f"the restored member exited: {last_line((directory / 'log').read_text(errors='replace'))}")


def verify_drill(tools: Tools, endpoint: str, revision: int, restored: Mapping[str, Any]) -> None:
    """Fail unless the restored member has this revision, and as many keys as the cluster had then."""
    if restored["revision"] != revision:
        raise BackupError(f"the restored member is at revision {restored['revision']} (expected {revision})")
    try:
        keys = tools.count_keys(endpoint, f"--rev={revision}")[0]
    except BackupError:  # the revision may be compacted by now
        return
    if keys != restored["keys"]:
        raise BackupError(f"the restored member has {restored['keys']} keys (expected {keys} at revision {revision})")


def save(tools: Tools, directory: Path, cluster: str) -> dict[str, Any]:
    """Save a snapshot and its metadata. The file gets its final name only after a successful drill."""
    version, statuses = tools.version(), tools.statuses()
    endpoint = best_member(statuses, local=next(iter(tools.endpoints), ""))
    if endpoint is None:
        raise BackupError(f"no healthy member among {tools.endpoints}: {len(statuses)} respond")
    source = next(entry["Status"] for entry in statuses if entry["Endpoint"] == endpoint)
    require_space(directory, 3 * source["dbSize"] + SPARE_BYTES)
    partial = directory / f".{cluster}.part"
    partial.unlink(missing_ok=True)
    tools.etcdctl(endpoint, "snapshot", "save", str(partial), timeout=SNAPSHOT_SECONDS)
    partial.chmod(0o600)
    try:
        snapshot = check(tools, partial)
        restored = drill(tools, partial, directory)
        verify_drill(tools, endpoint, snapshot["revision"], restored)
    except BackupError:
        partial.unlink(missing_ok=True)
        raise
    now = datetime.datetime.now(datetime.timezone.utc)
    target = directory / f"etcd-{cluster}-{now:%Y%m%dT%H%M%SZ}-r{snapshot['revision']}.db"
    metadata = {
        **{key: snapshot[key] for key in ("revision", "size", "members")},
        "cluster": cluster,
        "cluster_id": f"{source['header']['cluster_id']:x}",
        "member": endpoint,
        "version": version,
        "time": f"{now:%Y-%m-%dT%H:%M:%SZ}",
        "keys": restored["keys"],
        "drill_seconds": restored["seconds"],
    }
    partial_metadata = directory / f".{target.name}.json.new"
    partial_metadata.write_text(json.dumps(metadata, indent=2) + "\n")
    partial_metadata.chmod(0o600)
    partial_metadata.replace(f"{target}.json")
    partial.replace(target)
    return {"path": str(target), **metadata}


def run_command(command: str, file: Optional[Path], settings: Mapping[str, Any]) -> dict[str, Any]:
    """Run a command and return its report."""
    tools, directory, cluster = Tools(settings), Path(settings["directory"]), settings["cluster"]
    if command in ("save", "drill"):
        directory.mkdir(mode=0o700, parents=True, exist_ok=True)
    if command == "tools":
        return {"version": tools.version()}
    if command == "list":
        paths = directory.iterdir() if directory.is_dir() else ()
        return {"snapshots": [str(snapshot.path) for snapshot in snapshots(paths, cluster)]}
    if command == "prune":
        return {"removed": prune(directory, cluster, settings["keep"])}
    if command == "save":
        with (directory / ".lock").open("w") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            return {**save(tools, directory, cluster), "removed": prune(directory, cluster, settings["keep"])}
    if file is None:
        raise BackupError(f"{command}: missing argument (expected a snapshot file)")
    report = check(tools, file.absolute())
    if command == "drill":
        report["drill"] = drill(tools, file.absolute(), directory)
    return report


def main() -> None:
    parser = argparse.ArgumentParser(prog="etcd-backup", description=__doc__)
    parser.add_argument("command", choices=["save", "check", "drill", "list", "prune", "tools"])
    parser.add_argument("file", nargs="?", type=Path, help="the snapshot (check, drill)")
    parser.add_argument("--settings", type=Path, default=Path("/etc/etcd/backup.json"))
    args = parser.parse_args()
    try:
        print(json.dumps(run_command(args.command, args.file, json.loads(args.settings.read_text()))))
    except (BackupError, OSError) as error:
        print(json.dumps({"error": str(error)}))
        sys.exit(f"etcd-backup: {error}")


if __name__ == "__main__":
    main()
