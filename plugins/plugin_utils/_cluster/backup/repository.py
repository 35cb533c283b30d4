# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Use the restic repository, with restic on the controller. No plain text touches its disk."""

from __future__ import annotations

import hashlib
import json
import os
import re
import subprocess
import tempfile
import threading
import time
from collections.abc import Iterator, Sequence
from typing import IO, Any

from ....module_utils._backup.backup import Backup, SavedFile
from ....module_utils._backup.repository import (
    DESCRIPTION,
    FORMAT,
    RESTORED_TAG,
    SNAPSHOT,
    Repository,
    cluster_tag,
    is_absent,
)
from ....module_utils._backup.retention import Listed, histories, parse_listing
from ....module_utils._base.errors import InputError, Problem
from ....module_utils._base.log_text import excerpt, one_line
from ....module_utils._base.stored import check_version, from_stored
from .archive import Content
from .plan import saved_settings

SOURCE = re.compile(r"repository(?::(.*))?")
"""The values of kube_restore_from that select the repository. The group is the ID of a restic snapshot."""
SILENCE_SECONDS = 300
_LONG_SILENCE_SECONDS = 12 * 3600
_CHECKSUM_BYTES = 32
_SMALL_FILE_MIB = 64


class AbsentError(InputError):
    """The storage responds, but has no repository there."""


def select(snapshots: Sequence[Listed], cluster_name: str, requested: str, now: float) -> tuple[str, str]:
    """Return the ID that begins with `requested`, or else the newest, and lines that explain the choice.

    Raise InputError unless the choice is unambiguous. A backup that is dated in the future is never the newest.
    """
    matching = [snapshot for snapshot in snapshots if snapshot.ca and snapshot.id.startswith(requested)]
    future = [snapshot for snapshot in matching if snapshot.is_future(now)]
    usable = matching if requested else [snapshot for snapshot in matching if not snapshot.is_future(now)]
    if not usable:
        found = f"no backup of {cluster_name}" + (f" with the ID {requested}" if requested else "")
        found += f", except {len(future)} dated in the future" if future else ""
        raise InputError([Problem("kube_backup_repository", found, "one that restic snapshots lists")])
    if requested and len(usable) > 1:
        found = f"{len(usable)} backups whose IDs begin with {requested}"
        raise InputError([Problem("kube_restore_from", found, "the whole ID, from restic snapshots --json")])
    newest = {snapshot.ca: snapshot for snapshot in usable}
    if len(newest) > 1:
        choices = " or ".join(f"repository:{snapshot}" for snapshot in newest.values())
        found = f"backups of {len(newest)} clusters named {cluster_name}, with different CAs"
        raise InputError([Problem("kube_restore_from", found, f"one of them; their newest are {choices}")])
    if len(rivals := histories(usable)) > 1:
        raise InputError([rivals_problem("kube_restore_from", rivals, "the ID of one of them")])
    reason = "kube_restore_from names it" if requested else f"it has the newest date of {len(usable)} backups"
    lines = [f"chose repository:{usable[-1]}, because {reason}"]
    lines += [f"  earlier: repository:{snapshot}" for snapshot in usable[-2:-5:-1]]
    if before := [snapshot for snapshot in usable if snapshot.restored != usable[-1].restored]:
        lines.append(f"  a restored cluster has sent it; the last one from before that is repository:{before[-1]}")
    if future:
        lines.append(f"  dated in the future, so planted or from a wrong clock: {len(future)}, such as {future[-1]}")
    lines.append("  The sender chooses date and host. After a compromise, restore none: see docs/compromise.md.")
    return usable[-1].id, "\n".join(lines)


def rivals_problem(place: str, rivals: Sequence[Sequence[Listed]], expected: str) -> Problem:
    """Return the problem of several `histories` with one CA, with the newest backup of each."""
    choices = [f"repository:{history[-1]} {_sender(history[-1])}" for history in rivals]
    found = f"backups of {len(rivals)} clusters that have run at the same time: {', and '.join(choices)}"
    fix = "after a practice restore, stop that cluster, and delete its backups with restic forget"
    return Problem(place, found, f"{expected}; {fix}, see docs/restore.md#delete-the-backups-of-a-practice-cluster")


def _sender(snapshot: Listed) -> str:
    return f"with the tag {RESTORED_TAG}{excerpt(snapshot.restored, 40)}" if snapshot.restored else "of the original"


def listing(repository: Repository, tag: str) -> list[Listed]:
    """Return the snapshots with a tag, oldest first."""
    return parse_listing(b"".join(_restic(repository, "snapshots", "--json", f"--tag={tag}")).decode(errors="replace"))


def find(repository: Repository, cluster_name: str, requested: str) -> tuple[str, str]:
    """Return the ID of a backup of the cluster, and lines that explain the choice."""
    return select(listing(repository, cluster_tag(cluster_name)), cluster_name, requested, time.time())


def small_file(repository: Repository, snapshot_id: str, name: str) -> bytes:
    """Return a file of a snapshot. Raise InputError if it is too large for keys and configuration."""
    content = bytearray()
    for chunk in _restic(repository, "dump", "--", snapshot_id, f"/{name}"):
        content += chunk
        if len(content) > _SMALL_FILE_MIB << 20:
            place = f"repository:{snapshot_id[:8]}: {name}"
            raise InputError([Problem(place, f"more than {_SMALL_FILE_MIB} MiB", "another backup")])
    return bytes(content)


def run_locked(repository: Repository, *args: str, stdin: IO[bytes] | None = None) -> None:
    """Run a command that needs write access, and can be silent for hours. Raise InputError."""
    for _chunk in _restic(repository, *args, lock=True, stdin=stdin, seconds=_LONG_SILENCE_SECONDS):
        pass


def check_data(repository: Repository) -> None:
    """Download and check all data. Raise InputError. A lock would need write access, and would block the nodes."""
    for _chunk in _restic(repository, "check", "--read-data", seconds=_LONG_SILENCE_SECONDS):
        pass


def read(repository: Repository, snapshot_id: str) -> Content:
    """Return the parts of a backup, except the etcd snapshot."""
    text, place = small_file(repository, snapshot_id, DESCRIPTION), f"repository:{snapshot_id[:8]}"
    try:
        description = json.loads(text)
        check_version(place, description["format"], [FORMAT])
        backup = from_stored(Backup, description["backup"], place)
        settings = saved_settings(description["backup"]["settings"], backup.cluster_configuration)
        return Content(backup._replace(settings=settings), [SavedFile(*file) for file in description["files"]], {})
    except InputError:
        raise
    except (AttributeError, LookupError, RecursionError, TypeError, ValueError):
        expected = "a backup from this or an earlier version of quorum.kube"
        raise InputError([Problem(place, "other content", expected)]) from None


def snapshot_chunks(repository: Repository, snapshot_id: str, size: int) -> Iterator[bytes]:
    """Yield the etcd snapshot. Raise InputError before its last bytes unless it is complete."""
    digest, tail, count = hashlib.sha256(), b"", 0
    for chunk in _restic(repository, "dump", "--", snapshot_id, f"/{SNAPSHOT}"):
        count += len(chunk)
        data = tail + chunk
        head, tail = data[:-_CHECKSUM_BYTES], data[-_CHECKSUM_BYTES:]
        digest.update(head)
        yield head
    if (count, tail) != (size, digest.digest()):
        raise InputError([Problem(f"repository:{snapshot_id[:8]}", "a damaged etcd snapshot", "another backup")])
    yield tail


def _restic(
    repository: Repository, *args: str, lock: bool = False, stdin: IO[bytes] | None = None, seconds: float = 0
) -> Iterator[bytes]:
    """Yield the output. Without a lock, read access is enough, and the lock of a lost host is no obstacle."""
    argv = ["restic", "--no-cache", *([] if lock else ["--no-lock"]), "--quiet", *repository.options(), *args]
    seconds = seconds or SILENCE_SECONDS
    own = ("RESTIC_PASSWORD", "RESTIC_REPOSITORY")
    env = {name: value for name, value in os.environ.items() if not name.startswith(own)} | repository.environment()
    with tempfile.TemporaryFile("w+", errors="replace") as errors:
        try:
            process = subprocess.Popen(  # noqa: S603
                argv, env=env, stdin=stdin or subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=errors
            )
        except OSError as error:
            expected = "restic on the controller: apt-get install restic"
            raise InputError([Problem("restic", str(error.strerror), expected)]) from None
        with process:
            try:
                yield from iter(lambda: _read_or_kill(process, seconds), b"")
            except BaseException:
                process.kill()
                raise
        if process.returncode:
            errors.seek(0)
            output = errors.read()
            found = repository.error(output) if process.returncode > 0 else f"silent for {seconds} s"
            expected = "a repository that the controller opens with kube_backup_repository_password"
            if lock:
                expected = f"an intact repository without a running backup, and the right to run restic {args[0]}"
            problem = Problem("kube_backup_repository", one_line(found), expected)
            raise AbsentError([problem]) if is_absent(output) else InputError([problem])


def _read_or_kill(process: Any, seconds: float) -> bytes:
    watchdog = threading.Timer(seconds, process.kill)
    watchdog.start()
    try:
        return bytes(process.stdout.read(1 << 20))
    finally:
        watchdog.cancel()
