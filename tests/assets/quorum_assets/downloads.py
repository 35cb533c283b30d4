"""Downloads files, and verifies them with the published SHA-256 checksums and the pins in QUORUM_KUBE_PINS."""

from __future__ import annotations

import hashlib
import os
import platform
import shutil
import socket
import tarfile
import time
import urllib.error
import urllib.request
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import TypeVar

from quorum_assets.console import PROGRESS_SECONDS, AssetError, say

PROBE_SECONDS = 8
ATTEMPTS = 3
T = TypeVar("T")
ARCH = {"x86_64": "amd64", "aarch64": "arm64"}


def arch() -> str:
    """Return this machine's architecture as the projects name it."""
    machine = platform.machine()
    if machine not in ARCH:
        raise AssetError(f"no programs for {machine} (expected {' or '.join(ARCH)})")
    return ARCH[machine]


def with_retries(source: str, request: Callable[[], T], errors: tuple[type[Exception], ...]) -> T | None:
    """Return the result of the request; None after ATTEMPTS failures, an unknown server name, or a denial."""
    for attempt in range(1, ATTEMPTS + 1):
        try:
            return request()
        except errors as error:  # noqa: PERF203
            reason = getattr(error, "reason", error)
            is_final = getattr(reason, "errno", 0) == socket.EAI_NONAME or getattr(error, "code", 0) in (401, 403)
            if is_final or attempt == ATTEMPTS:
                say(f"{source} is unreachable ({' '.join(str(reason).split())}), trying the next source")
                break
            say(f"{source}: attempt {attempt} of {ATTEMPTS} failed")
            time.sleep(attempt)
    return None


def can_download(url: str) -> bool:
    """Return whether the server provides this text file."""
    try:
        return read_url(url) is not None
    except AssetError:
        return False


def install(source: Path, target: Path) -> None:
    """Make the binary executable, and rename it into place."""
    source.chmod(0o755)
    source.replace(target)


def download_program(url: str, target: Path) -> bool:
    """Download a binary and verify it with URL.sha256. Return False if the server is unreachable."""
    published = read_url(f"{url}.sha256")
    if published is None:
        return False
    unfinished = target.with_name(f".{target.name}.part")
    download(url, unfinished, agreed(url, published.split()[0]))
    install(unfinished, target)
    return True


def download_archive(url: str, sums_url: str, members: Mapping[str, str], folder: Path) -> bool:
    """Download an archive and extract `members` (binary → path in it). Return False if the server is unreachable."""
    published = read_url(sums_url)
    if published is None:
        return False
    file = url.rpartition("/")[2]
    sums = {words[1].lstrip("*"): words[0] for words in map(str.split, published.splitlines()) if len(words) == 2}
    if len(published.split()) == 1:  # Kubernetes publishes the sum without the name of the file.
        sums = {file: published.strip()}
    if file not in sums:
        raise AssetError(f"{sums_url} has no sum for {file}")
    archive = folder / f".{file}.part"
    download(url, archive, agreed(url, sums[file]))
    with tarfile.open(archive) as unpacked:
        known = {name.removeprefix("./"): name for name in unpacked.getnames()}
        for program, member in members.items():
            content = unpacked.extractfile(known[member]) if member in known else None
            if content is None:
                raise AssetError(f"{file} holds no {member}")
            unfinished = folder / f".{program}.new"
            with unfinished.open("wb") as output:
                shutil.copyfileobj(content, output)
            install(unfinished, folder / program)
    archive.unlink()
    return True


def agreed(url: str, published: str) -> str:
    """Return the published checksum. With a file of pins, fail unless that has the same one."""
    pins = os.environ.get("QUORUM_KUBE_PINS", "")
    if not pins:
        return published
    known = {words[1]: words[0] for words in map(str.split, Path(pins).read_text().splitlines()) if len(words) == 2}
    if known.get(url) != published:
        raise AssetError(f"{url}: published with the sum {published}, pinned in {pins} is {known.get(url, 'none')}")
    return published


def read_url(url: str) -> str | None:
    """Return the text at the URL; None if its server is unreachable or blocked. A missing file is an error."""

    def read() -> str:
        try:
            with urllib.request.urlopen(url, timeout=PROBE_SECONDS) as answer:
                return str(answer.read(1 << 20).decode())
        except urllib.error.HTTPError as error:
            error.close()
            if error.code == 404:
                raise AssetError(f"{url}: HTTP 404") from None
            raise

    return with_retries(url.split("/")[2], read, (OSError,))


def download(url: str, partial: Path, sha256: str) -> None:
    """Download the file to `partial` and verify its checksum. Resume an interrupted download."""
    for attempt in range(1, ATTEMPTS + 1):
        try:
            _receive(url, partial)
        except OSError as error:
            say(f"{partial.name}: {error}; attempt {attempt} of {ATTEMPTS}")
            time.sleep(attempt)
            continue
        if hashlib.sha256(partial.read_bytes()).hexdigest() == sha256:
            return
        say(f"{partial.name}: the sum differs from the published one; attempt {attempt} of {ATTEMPTS}")
        partial.unlink()
    raise AssetError(f"{url} could not be downloaded with the sum {sha256}")


def _receive(url: str, partial: Path) -> None:
    have = partial.stat().st_size if partial.exists() else 0
    request = urllib.request.Request(url, headers={"Range": f"bytes={have}-"} if have else {})
    request.add_header("User-Agent", "quorum.kube")
    try:
        answer = urllib.request.urlopen(request, timeout=60)
    except urllib.error.HTTPError as error:
        error.close()
        if error.code == 416:  # the file is already complete
            return
        raise
    with answer, partial.open("ab" if answer.status == 206 else "wb") as output:
        total = int(answer.headers.get("Content-Length", 0)) + output.tell()
        shown = 0.0
        while block := answer.read(1 << 20):
            output.write(block)
            if time.monotonic() - shown > PROGRESS_SECONDS:
                say(f"downloading {url.rpartition('/')[2]}: {output.tell() >> 20} of {total >> 20} MB")
                shown = time.monotonic()
