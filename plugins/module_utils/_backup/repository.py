# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The backups in a restic repository: what one contains, and how restic gets its secrets.

The commands and messages are those of restic 0.11 and later.
"""

from __future__ import annotations

import json
import re
from collections.abc import Mapping
from contextlib import suppress
from typing import NamedTuple, Optional
from urllib.parse import unquote, urlsplit

from .._base.log_text import excerpt

FORMAT = 1
# The two files of a backup. The first one has `format`, `backup` and `files`, with the keys.
DESCRIPTION, SNAPSHOT = "backup.json", "etcd.db"
CA_TAG = "ca="
RESTORED_TAG = "restored="
"""With the time of the restore that has made the sending cluster. The original has no such tag."""
RESTORE_ERROR = "ignoring error for "
"""The start of the line for each file that restic could not restore. Its last line only counts them."""
# Newer buckets of Tencent COS and Huawei OBS refuse their names in the path. restic knows that only of Alibaba OSS.
_VIRTUAL_HOSTED = re.compile(
    r"s3:(//|https?://)?(cos|obs)\.(?P<region>[a-z0-9-]+)\.(myqcloud\.com|myhuaweicloud\.(com|eu))[:/]"
)


class Repository(NamedTuple):
    """A restic repository. Each field can contain credentials."""

    url: str
    password: str
    env: Mapping[str, str]

    def __repr__(self) -> str:
        return "Repository(...)"

    def environment(self) -> dict[str, str]:
        """Return the variables for restic. Unlike arguments, other users cannot read them."""
        return {**self.env, "RESTIC_REPOSITORY": self.url, "RESTIC_PASSWORD": self.password}

    def options(self) -> list[str]:
        """Return the options that restic needs for this storage. They need restic 0.12."""
        if match := _VIRTUAL_HOSTED.match(self.url):  # restic would ask for the region with the bucket in the path.
            return ["--option=s3.bucket-lookup=dns", f"--option=s3.region={match['region']}"]
        return []

    def error(self, output: str) -> str:
        """Return the reason in the output of a failed restic, on one line and without credentials."""
        text = re.sub(r"(://)[^/\s]*@", r"\1", output)
        for value in sorted([self.password, *self.env.values()], key=len, reverse=True):
            text = text.replace(value, "********") if len(value) >= 8 else text
        text = re.sub(r"(?m)^\S+\n\t\S+:\d+$", "", text)  # restic 0.14 ends some errors with a stack trace.
        lines = [line.strip() for line in text.splitlines() if line.strip()] or ["failed without output"]
        # With --json, restic 0.18 reports errors that way. The text can also come from the storage.
        with suppress(AttributeError, LookupError, RecursionError, TypeError, ValueError):
            lines = json.loads(lines[-1])["message"].splitlines() or lines
        reasons = (line for line in lines if line.startswith(("Fatal: ", RESTORE_ERROR)) or is_locked(line))
        reason = next(reasons, lines[-1]).removeprefix("Fatal: ")
        of_ssh = [line for line in lines if line.startswith("subprocess ssh: ") and line != reason]
        # A tenant chooses the path, and the cause follows it. For `sftp:`, only ssh knows the cause.
        return excerpt("; ".join([reason, *of_ssh[-1:]]), 300)


class UploadState(NamedTuple):
    """The uploads of one host. `last_good` is in seconds since the epoch, and `error` that of the last attempt."""

    last_good: Optional[float] = None
    error: str = ""
    saved: tuple[str, ...] = ()  # the directories of the volumes in the last good backup
    left_out: tuple[str, ...] = ()  # the paths of those that it has seen, and has not sent


class UploadHealth(NamedTuple):
    """What status and the metrics report about the uploads of a host."""

    age_seconds: Optional[int]
    problem: str


def cluster_tag(cluster_name: str) -> str:
    """Return the tag of all backups with this cluster name."""
    return f"cluster={cluster_name}"


def tags(cluster_name: str, ca_cert_hash: str) -> str:
    """Return the tags of one cluster's backups. A new cluster with the same name has another CA."""
    return f"{cluster_tag(cluster_name)},{CA_TAG}{ca_cert_hash.removeprefix('sha256:')[:12]}"


def sender_tags(cluster_name: str, ca_cert_hash: str, restored: str) -> list[str]:
    """Return the tags of a new backup. restic 0.11 would take a list with commas for one tag."""
    labels = tags(cluster_name, ca_cert_hash).split(",")
    return [*labels, RESTORED_TAG + restored] if restored else labels


def sftp_target(url: str) -> list[str]:
    """Return the arguments of ssh that name the server of `sftp:USER@HOST:PATH` or `sftp://USER@HOST:PORT/PATH`."""
    if url.startswith("sftp://"):
        parts = urlsplit(url)
        user, server, port = unquote(parts.username or ""), parts.hostname or "", parts.port
    else:
        user, dummy, server = url.removeprefix("sftp:").partition(":")[0].rpartition("@")
        port = None
    return [*(["-p", str(port)] if port else []), *(["-l", user] if user else []), "--", server]


def is_absent(output: str) -> bool:
    """Return whether restic has failed because the storage responds, but has no repository there."""
    return re.search(r"unable to open config file: .*(does not exist|no such file)", output) is not None


def is_locked(output: str) -> bool:
    """Return whether restic has failed because another process holds a lock."""
    return "repository is already locked" in output
