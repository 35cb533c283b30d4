# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Download release archives, pull images, and test whether both are available. Failures raise InputError."""

from __future__ import annotations

import hashlib
import os
import re
from collections.abc import Iterable, Iterator
from contextlib import contextmanager, suppress
from functools import partial
from typing import IO

from ..._base.errors import InputError, Problem
from ..._linux.host import Host
from ..mirrors import HOSTS_DIR, Downloads, Server
from ..releases import Archive, published_digest, release_archive
from . import download
from .download import Downloader, DownloadError, SourceError

CACHE_DIR = "/var/cache/quorum.kube"
PULL_SECONDS = 1800
_CHECK_SECONDS = 20
_MANIFESTS = ", ".join(
    f"application/vnd.{name}+json"
    for name in (
        *("oci.image.index.v1", "oci.image.manifest.v1"),
        *("docker.distribution.manifest.list.v2", "docker.distribution.manifest.v2"),
    )
)


def host_archive(project: str, version: str, checksum: str = "") -> Archive:
    """Return the archive that runs on this host."""
    glibc = ""
    with suppress(ValueError, OSError):  # another C library
        glibc = os.confstr("CS_GNU_LIBC_VERSION") or ""
    return release_archive(project, version, os.uname().machine, glibc, checksum)


def fetch_archive(host: Host, downloads: Downloads, archive: Archive, directory: str) -> tuple[str, bool]:
    """Return the path of the verified archive in a directory, and whether it had to be downloaded."""
    downloader, path = Downloader(downloads, host.clock), f"{directory}/{archive.name.replace('/', '-')}"
    with _reported(host, downloads, archive.project.version_variable, archive.project.checksum_variable):
        digest = _expected_digest(downloader, archive)
        if host.exists(path):
            with open(host.path(path), "rb") as file:
                if _digest(archive.algorithm, _parts(file)) == digest:
                    return path, False

        def save(source: Server) -> None:
            with downloader.open(source) as response, host.open_atomic(path) as file:
                found = _digest(archive.algorithm, _saved(_parts(response), file))
                size = os.fstat(file.fileno()).st_size
                if response.length:
                    raise SourceError(f"the connection ended after {size} bytes, {response.length} too early")
                if found != digest:
                    message = f"its {size} bytes have the checksum {archive.algorithm}:{found}, not {digest}"
                    raise SourceError(message, download.DAMAGED)

        downloader.first(downloads.file_sources(archive.url), save)
    return path, True


def check_archive(host: Host, downloads: Downloads, archive: Archive) -> None:
    """Verify that a server offers the archive and its checksum."""
    downloader = Downloader(downloads, host.clock, _CHECK_SECONDS)

    def begin(source: Server) -> None:
        with downloader.open(source):
            pass

    with _reported(host, downloads, archive.project.version_variable, archive.project.checksum_variable):
        downloader.first(downloads.file_sources(archive.url), begin)
        _expected_digest(downloader, archive)


def check_image(host: Host, downloads: Downloads, image: str) -> None:
    """Verify that a registry has the image. One that asks for a token only shows that it can be reached."""
    downloader = Downloader(downloads, host.clock, _CHECK_SECONDS)

    def begin(source: Server) -> None:
        try:
            with downloader.open(source, _MANIFESTS):
                pass
        except SourceError as error:
            if not error.challenge.lower().startswith("bearer"):
                raise

    with _reported(host, downloads, "kube_version"):
        downloader.first(downloads.manifest_sources(image), begin)


def missing_images(host: Host, images: Iterable[str]) -> list[str]:
    """Return the images that containerd lacks, sorted."""
    argv = ["ctr", "--namespace=k8s.io", "images", "list", "--quiet"]
    return sorted(set(images).difference(host.run(argv, check=True).stdout.split()))


def pull_image(host: Host, image: str) -> None:
    """Pull an image. containerd does the transfer, so its proxy applies, and a further attempt keeps what it has."""
    argv = ["ctr", "--namespace=k8s.io", "images", "pull", f"--hosts-dir={host.path(HOSTS_DIR)}", image]
    for pause in (0, *download.PAUSES):
        host.clock.sleep(pause)
        if not (error := host.run(argv, timeout=PULL_SECONDS).error):
            return
    expected = "an image that the host can pull; see kube_mirrors, kube_http_proxy and container_runtime_image_archives"
    raise InputError([Problem(image, error.splitlines()[-1].removeprefix("ctr: "), expected)])


def _expected_digest(downloader: Downloader, archive: Archive) -> str:
    def read(source: Server) -> str:
        with downloader.open(source) as response:
            digest = published_digest(response.read(1 << 20).decode(errors="replace"), archive)
        if not digest:
            raise SourceError(f"it has no checksum of {archive.name}", download.DAMAGED)
        return digest

    return archive.digest or downloader.first(downloader.downloads.file_sources(archive.checksum_url), read)


def _parts(file: IO[bytes]) -> Iterator[bytes]:
    return iter(partial(file.read, 4 * 2**20), b"")


def _saved(parts: Iterable[bytes], file: IO[bytes]) -> Iterator[bytes]:
    """Write and yield each part. etcd's writes would wait for one flush of the whole file."""
    for part in parts:
        file.write(part)
        file.flush()
        os.fsync(file.fileno())
        yield part


def _digest(algorithm: str, parts: Iterable[bytes]) -> str:
    digest = hashlib.new(algorithm)
    for part in parts:
        digest.update(part)
    return digest.hexdigest()


@contextmanager
def _reported(host: Host, downloads: Downloads, version: str, checksum: str = "") -> Iterator[None]:
    """Convert DownloadError to a problem of the variable that helps. The most specific failure selects it."""
    try:
        yield
    except DownloadError as error:
        kinds, found = {failure.kind for failure in error.errors.values()}, str(error)
        if download.PROXY_LOGIN in kinds:
            problem = downloads.proxy_login_problem()
        elif download.DAMAGED in kinds:
            problem = Problem(checksum, found, f"an intact file; use another mirror, or correct {checksum}")
        elif download.MISSING in kinds:
            problem = Problem(version, found, f"a version that exists; correct {version}, or the paths in kube_mirrors")
        elif download.UNTRUSTED in kinds:
            problem = Problem("kube_mirror_ca", found, "a trusted server; set kube_mirror_ca to the CA's certificate")
        else:
            variable, fix = _network_fix(host, downloads)
            problem = Problem(variable, found, f"a server that the host can reach; {fix}")
        raise InputError([problem]) from None


def _network_fix(host: Host, downloads: Downloads) -> tuple[str, str]:
    """Return the variable and the advice for a failed connection."""
    if downloads.proxy.url:
        return "kube_http_proxy", "check kube_http_proxy, kube_no_proxy and kube_mirrors"
    if re.search(r"(?im)^(export )?https?_proxy\b", "\n".join([*os.environ, host.read("/etc/environment")])):
        return "kube_http_proxy", "set kube_http_proxy, because the proxy in the host's environment is not used"
    if downloads.mirrors:
        return "kube_mirrors", "check kube_mirrors, or set kube_http_proxy"
    return "kube_mirrors", "set kube_mirrors (in mainland China: daocloud) or kube_http_proxy"
