# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Edit files that the collection shares with others, such as /etc/hosts, and set permissions."""

from __future__ import annotations

import os
import pwd
import re
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import PurePosixPath
from stat import S_IMODE, S_ISLNK
from typing import Optional

from .._base.managed_block import printable
from .host import TEMP_PREFIX, Host
from .installation import STATE_DIR

# The directories that only the collection creates, and that users other than root must be able to enter.
_OPEN_DIRECTORIES = re.compile(
    r"/etc/etcd(/pki)?|/usr/libexec/keepalived|/usr/local/libexec|/(etc|usr/local/lib|var/lib)/quorum\.kube"
    r"|/etc/systemd/system/[^/]+\.d"
)


def read_exact(host: Host, path: str) -> Optional[str]:
    """Return the text with its line endings and invalid bytes preserved, or None if the file does not exist."""
    try:
        with open(host.path(path), "rb") as file:
            return file.read().decode("utf-8", "surrogateescape")
    except FileNotFoundError:
        return None


def file_diff(path: str, before: str, after: str) -> dict[str, str]:
    """Return the diff of one file in Ansible's format."""
    return {"before_header": path, "after_header": path, "before": printable(before), "after": printable(after)}


def private_diff(path: str, before: str, after: str) -> dict[str, str]:
    """Return a diff that shows only whether a file comes, goes or changes, because its content can be secret."""
    old = "(hidden content)\n" if before else ""
    new = "(new hidden content)\n" if after else ""
    return file_diff(path, old, old if before == after else new)


def set_permissions(host: Host, path: str, mode: int, uid: int = -1, gid: int = -1) -> bool:
    """Set the mode and, unless -1, the owner and group. Return whether they differed. Respect check mode."""
    stat = os.lstat(host.path(path))
    is_link = S_ISLNK(stat.st_mode)  # A symlink has no mode, and its target is not a managed file.
    wrong_owner = uid not in (-1, stat.st_uid) or gid not in (-1, stat.st_gid)
    changed = (not is_link and S_IMODE(stat.st_mode) != mode) or wrong_owner
    if changed and not host.check_mode:
        os.chown(host.path(path), uid, gid, follow_symlinks=False)
        if not is_link:
            os.chmod(host.path(path), mode)
    return changed


def repair_directories(host: Host, path: str) -> bool:
    """Give the collection's directories above a file the mode 0755. Return whether one differed. Respect check mode.

    Always repair STATE_DIR, too: it has no configuration file that would lead here.
    """
    managed = filter(_OPEN_DIRECTORIES.fullmatch, [*map(str, PurePosixPath(path).parents), STATE_DIR])
    repaired = [directory for directory in filter(host.exists, managed) if set_permissions(host, directory, 0o755)]
    return bool(repaired)


class FileChanges:
    """Changes that are staged first and written later, so that an error in between changes nothing."""

    def __init__(self, host: Host) -> None:
        self._host = host
        self._staged: dict[str, tuple[Optional[str], int]] = {}
        self.diff: list[dict[str, str]] = []

    @property
    def changed(self) -> list[str]:
        """The paths with a staged change."""
        return list(self._staged)

    def stage(self, path: str, text: Optional[str], mode: int = 0o644) -> None:
        """Stage the text of a file, or its removal with None. `mode` applies only to a new file."""
        before = read_exact(self._host, path)
        if before != text:
            self._staged[path] = (text, mode)
            self.diff.append(file_diff(path, before or "", text or ""))

    def apply(self, directory_mode: Optional[int] = None) -> dict[str, str]:
        """Write the changes in order, except in check mode. With `directory_mode`, create missing directories.

        Return the method for each path: `removed`, `renamed`, or `in_place` for a mount point.
        """
        if self._host.check_mode:
            return {}
        return {path: self._write(path, text, mode, directory_mode) for path, (text, mode) in self._staged.items()}

    def _write(self, path: str, text: Optional[str], mode: int, directory_mode: Optional[int]) -> str:
        """Follow a symbolic link, and preserve the mode, owner and SELinux context of an existing file."""
        host = self._host
        if text is None:
            host.remove(path)
            return "removed"
        if directory_mode:
            os.makedirs(os.path.dirname(host.path(path)), directory_mode, exist_ok=True)
        target = os.path.realpath(host.path(path))
        before = os.stat(target) if os.path.exists(target) else None
        directory = os.path.dirname(target)
        if not os.access(directory, os.W_OK):
            directory = host.path(host.tmpdir())
        descriptor, temporary = tempfile.mkstemp(dir=directory, prefix=TEMP_PREFIX)
        try:
            with os.fdopen(descriptor, "wb") as file:
                file.write(text.encode("utf-8", "surrogateescape"))
                file.flush()
                os.fsync(descriptor)
            os.chmod(temporary, mode if before is None else before.st_mode & 0o7777)
            host.atomic_move(temporary, target, unsafe_writes=True)
            if before is None:
                os.chmod(target, mode)  # atomic_move resets the mode of a new file
        finally:
            with suppress(FileNotFoundError):
                os.unlink(temporary)
        return "in_place" if before and os.stat(target).st_ino == before.st_ino else "renamed"


@contextmanager
def acting_as(user: pwd.struct_passwd) -> Iterator[None]:
    """Access files as `user`, so that a symbolic link in the home directory cannot redirect a write by root."""
    if os.geteuid() == user.pw_uid:
        yield
        return
    groups = os.getgroups()
    group = os.getegid()
    os.initgroups(user.pw_name, user.pw_gid)
    os.setegid(user.pw_gid)
    os.seteuid(user.pw_uid)
    try:
        yield
    finally:
        os.seteuid(0)
        os.setegid(group)
        os.setgroups(groups)
