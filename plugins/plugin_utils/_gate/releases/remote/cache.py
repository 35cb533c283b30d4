# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The directory that has the remote sources of a repository."""

from __future__ import annotations

import hashlib
import os
import re
import tempfile
from collections import defaultdict
from collections.abc import Callable
from contextlib import ExitStack, suppress
from functools import cached_property, partial
from pathlib import Path
from threading import Lock

from .....module_utils._base.errors import InputError, Problem
from .....module_utils._kube.api.findings import ERROR, WARNING
from .....module_utils._kube.api.objects import text
from .....module_utils._kube.api.urls import without_credentials
from ..budget import Budget
from ..files import CHART_FILE, link_out_of_checkout
from ..model import BuildError, RemoteChart, Unavailable, UnavailableError
from ..programs import disk_usage
from .downloads import COMMIT, DigestError, Downloader, first_mapping
from .hosts import Hosts, Url
from .versions import best_version, is_exact

FETCH_FIX = "download it with the option fetch"
MAX_DOWNLOADS = 1000
MAX_DOWNLOADED_MIB = 4096
_ARCHIVE = re.compile(r"(?P<name>.+?)-(?P<version>v?\d+\.\d+\.\d+.*)\.tgz")
_CHART = re.compile(r"\w[\w.-]* (sha256:[0-9a-f]{64})?")  # its name and digest


def cache_directory(option: str | None) -> str:
    """Return the real path of the cache."""
    default = os.path.join(os.environ.get("XDG_CACHE_HOME") or "~/.cache", "kubectl-gate")
    return os.path.realpath(os.path.expanduser(option or default))


class Cache(ExitStack):
    """Finds remote sources. With `fetches`, it first downloads those that are missing, or that may have moved.

    A download is kept in `downloads/` under its whole URL, so a chart from one host never stands in for another.
    At the top, a user may put charts, as directories or as archives such as `web-1.2.0.tgz`; these always win.
    `used` has the real paths that it has returned. A build may read these, and nothing else of the cache.
    Each lookup raises `UnavailableError` if there is no such source.
    """

    def __init__(self, directory: str, fetches: bool, hosts: Hosts, budget: Budget) -> None:
        super().__init__()
        self.directory = directory
        self.used: set[str] = set()
        self.warnings: list[str] = []
        self._hosts, self._budget = hosts, budget
        self._locks: dict[str, Lock] = defaultdict(Lock)
        self._failures: dict[str, Unavailable] = {}
        self._sizes: list[int] = []  # Threads can append without a lock.
        self._downloader = Downloader(hosts, self) if fetches else None

    def chart(self, chart: RemoteChart, subject: str = "its source") -> str:
        """Return the directory or the archive of a chart. `subject` names it in an error."""
        versions = self._provided_charts.get(chart.name, {})
        version = best_version(versions, chart.version) if chart.version or not chart.digest else None
        if version is not None:
            self.used.add(versions[version])
            return versions[version]
        remote = f"{subject} is remote: {without_credentials(chart.url)}"
        if not _CHART.fullmatch(f"{chart.name} {chart.digest}"):
            raise UnavailableError(f"{remote}, and the name or the digest of the chart is invalid", severity=WARNING)
        return self._find(
            f"{chart.url}/{chart.name}",
            f"chart {chart.digest or chart.version}",
            bool(chart.digest) or is_exact(chart.version),
            lambda downloader, url, target: downloader.chart(chart, url, target),
            remote,
        )

    def checkout(self, url: str, revision: str, shown: str = "") -> str:
        """Return the directory with the files of a branch, a tag or a commit. An empty `revision` means HEAD.

        `shown` replaces the URL in an error.
        """
        return self._find(
            url,
            f"git {revision}",
            bool(COMMIT.fullmatch(revision)) or revision.startswith("refs/tags/") or is_exact(revision),
            lambda downloader, located, target: downloader.checkout(located, revision, target),
            f"its source is remote: {without_credentials(shown or url)}",
        )

    def file(self, url: str) -> str:
        """Return a file. A URL counts as pinned if it has a version or a commit."""
        path = url.partition("://")[2].partition("/")[2]
        is_pinned = re.search(r"[/=v-](\d+\.\d+\.\d+|[0-9a-f]{40})", path[1:]) is not None
        return self._find(url, "file", is_pinned, lambda downloader, located, target: downloader.file(located, target))

    def within_download(self, path: str) -> str:
        """Return a path in the cache relative to the download that has it, such as `charts/web` in a Git source."""
        _download, _slash, rest = os.path.relpath(path, os.path.join(self.directory, "downloads")).partition(os.sep)
        return rest or os.curdir

    def _find(
        self,
        address: str,
        revision: str,
        is_pinned: bool,
        download: Callable[[Downloader, Url, Path], None],
        remote: str = "",
    ) -> str:
        remote = remote or f"its source is remote: {without_credentials(address)}"
        try:
            url = self._hosts.locate(address)  # Another job may have filled the cache from any host.
        except UnavailableError as error:
            raise UnavailableError(f"{remote}; {error}", error.source.fix) from None
        key = hashlib.sha256(f"{address} {revision}".encode(errors="replace")).hexdigest()[:32]
        name = re.sub(r"[^\w-]+", "-", address.rstrip("/").rpartition("/")[2], flags=re.ASCII)[:40]
        path = os.path.join(self.directory, "downloads", f"{name}-{key}")
        with self._locks[path]:
            is_settled = path in self.used or path in self._failures or (is_pinned and os.path.exists(path))
            if self._downloader and not is_settled:
                try:
                    self._download(path, partial(download, self._downloader, url))
                except BuildError as error:
                    self._record_failure(path, f"{without_credentials(address)} cannot be downloaded", error)
            if path in self._failures:
                raise UnavailableError(*self._failures[path][:3])
            if not os.path.exists(path):
                raise UnavailableError(remote, FETCH_FIX)
            self.used.add(path)
        return path

    def _download(self, path: str, download: Callable[[Path], None]) -> None:
        """Only a complete and verified download gets its name."""
        self._budget.spend()
        if len(self._sizes) >= MAX_DOWNLOADS or sum(self._sizes) > MAX_DOWNLOADED_MIB << 20:
            found = f"more than {MAX_DOWNLOADS} downloads or {MAX_DOWNLOADED_MIB} MiB"
            raise InputError([Problem("fetch", found, "fewer; check or exclude a part")])
        try:
            os.makedirs(os.path.dirname(path), mode=0o700, exist_ok=True)
            directory = tempfile.TemporaryDirectory(prefix="partial-", dir=os.path.dirname(path))
        except OSError as error:
            raise InputError([Problem("chart_cache", str(error), "a directory that the gate can write")]) from None
        with directory as scratch:
            try:
                download(Path(scratch, "new"))
            finally:
                self._sizes.append(disk_usage(scratch))
            with suppress(FileNotFoundError):
                os.rename(path, Path(scratch, "old"))
            with suppress(OSError):  # Another run has just done the same.
                os.rename(Path(scratch, "new"), path)

    def _record_failure(self, path: str, failure: str, error: BuildError) -> None:
        reason = re.sub(r"\b\w+://[^\s\"']+", lambda url: without_credentials(url[0]), str(error))
        if isinstance(error, DigestError):
            self._failures[path] = Unavailable(f"{failure}: {reason}", "report it to the owner of the source", ERROR)
        elif os.path.exists(path):
            self.warnings.append(f"{failure}, so the gate uses its earlier copy: {reason}")
        else:
            self._failures[path] = Unavailable(f"{failure}: {reason}", error.fix, WARNING)

    @cached_property
    def _provided_charts(self) -> dict[str, dict[str, str]]:
        """The paths of the user's charts, by name and version."""
        charts: dict[str, dict[str, str]] = {}
        if not os.path.isdir(self.directory):
            return charts
        for entry in sorted(os.listdir(self.directory)):
            if link_out_of_checkout(os.path.relpath(os.path.join(self.directory, entry))):
                continue  # The cache is in a checkout, so the link may be a stranger's.
            path = os.path.realpath(os.path.join(self.directory, entry))
            archive = _ARCHIVE.fullmatch(entry)
            metadata = archive.groupdict() if archive else first_mapping(Path(path, CHART_FILE))
            if name := text(metadata.get("name")):
                charts.setdefault(name, {})[str(metadata.get("version"))] = path
        return charts
