# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The manifests of the named add-ons. A directory keeps each under its checksum, so it is downloaded only once."""

from __future__ import annotations

import hashlib
from contextlib import suppress
from pathlib import Path
from typing import Optional

from ..._base.errors import InputError, Problem
from ..mirrors import Server
from .download import DAMAGED, PROXY_LOGIN, Downloader, DownloadError, SourceError, read_part

MANIFESTS_DIR = "manifests"
"""The subdirectory of a bundle, and of the controller's cache."""
_MAX_BYTES = 8 * 2**20


def manifest_file(sha256: str) -> str:
    """Return the path of a manifest in a bundle or in the cache."""
    return f"{MANIFESTS_DIR}/{sha256}.yaml"


def saved_manifest(directory: str, sha256: str) -> Optional[str]:
    """Return the text of a manifest in a bundle or in the cache, or None if it is missing or damaged."""
    with suppress(OSError):
        content = Path(directory, manifest_file(sha256)).read_bytes()
        if hashlib.sha256(content).hexdigest() == sha256:
            return content.decode()
    return None


def download_manifest(downloader: Downloader, url: str, sha256: str) -> str:
    """Return the text from the first source that has it with this checksum. Raise InputError."""
    downloads = downloader.downloads

    def read(source: Server) -> str:
        with downloader.open(source) as response:
            content = read_part(response, _MAX_BYTES)
            if response.length and len(content) < _MAX_BYTES:
                raise SourceError(f"the connection ended {response.length} bytes too early")
        if (found := hashlib.sha256(content).hexdigest()) != sha256:
            raise SourceError(f"it has the checksum sha256:{found}, not {sha256}", DAMAGED)
        return content.decode()

    try:
        return downloader.first(downloads.file_sources(url), read)
    except DownloadError as error:
        if any(failure.kind == PROXY_LOGIN for failure in error.errors.values()):
            raise InputError([downloads.proxy_login_problem()]) from None
        expected = (
            "a server from which the controller gets this file intact; see kube_mirrors (in mainland China: daocloud), "
            "kube_mirror_ca and kube_http_proxy, or run quorum.kube.bundle for an offline cluster"
        )
        raise InputError([Problem("the manifest", str(error), expected)]) from None
