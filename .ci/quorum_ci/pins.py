# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Confirm the table of pins, and add the checksums and image digests of all tested versions: `make pins`.

It also confirms the checksums of the named add-ons' manifests.
It asks only the upstream servers, through `https_proxy` if that is set, and never changes a digest.
"""

from __future__ import annotations

import hashlib
import json
import os
import re
import runpy
import sys
import time
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from functools import partial
from http.client import HTTPResponse
from itertools import product
from pathlib import Path
from urllib.parse import SplitResult, urlencode

import yaml
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._base.minors import MINORS
from ansible_collections.quorum.kube.plugins.module_utils._downloads.host.artifacts import MANIFESTS, expected_digest
from ansible_collections.quorum.kube.plugins.module_utils._downloads.host.download import (
    DAMAGED,
    DENIED,
    Downloader,
    DownloadError,
    SourceError,
)
from ansible_collections.quorum.kube.plugins.module_utils._downloads.host.manifests import download_manifest
from ansible_collections.quorum.kube.plugins.module_utils._downloads.mirrors import Downloads, Server, parse_proxy
from ansible_collections.quorum.kube.plugins.module_utils._downloads.pins import PINS
from ansible_collections.quorum.kube.plugins.module_utils._downloads.releases import (
    ARCHITECTURES,
    PROJECTS,
    Archive,
    release_archive,
)
from ansible_collections.quorum.kube.plugins.module_utils._system_pods import metrics_server
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.variables.named_addons import ALL_RELEASES

ROOT = Path(__file__).resolve().parents[2]
TABLE = ROOT / "plugins/module_utils/_downloads/pins.py"
ROLES = {**dict.fromkeys(("cni-plugins", "containerd", "crictl"), "container_runtime"), "etcd": "etcd"}
# Docker builds its official images again under the same tag, such as after an update of their base image.
REBUILT = "docker.io/library/"


class TokenDownloader(Downloader):
    """Repeats a request with an anonymous token if the registry asks for one, as Docker Hub and quay.io do.

    Source: distribution.github.io/distribution/spec/auth/token.
    """

    @contextmanager
    def _request(self, url: SplitResult, headers: Mapping[str, str]) -> Iterator[HTTPResponse]:
        with super()._request(url, headers) as response:
            challenge = response.getheader("WWW-Authenticate", "")
            if response.status != 401 or not challenge.lower().startswith("bearer "):
                yield response
                return
        with super()._request(url, {**headers, "Authorization": f"Bearer {self._token(challenge)}"}) as response:
            yield response

    def _token(self, challenge: str) -> str:
        fields = dict(re.findall(r'(\w+)="([^"]*)"', challenge))
        realm = fields.pop("realm", "")
        try:
            with Downloader(self.downloads, time).open(Server(f"{realm}?{urlencode(fields)}")) as response:
                token = json.load(response).get("token")
        except SourceError as error:
            raise SourceError(f"no token from {realm}: {error}", error.kind) from None
        if not token:
            raise SourceError(f"no token from {realm}", DENIED)
        return str(token)


def default_versions() -> dict[str, str]:
    """Return the version of each project apart from Kubernetes that the roles install by default."""
    versions = {}
    for project, role in ROLES.items():
        defaults = yaml.safe_load((ROOT / "roles" / role / "defaults/main.yml").read_text())
        versions[project] = defaults[PROJECTS[project].version_variable]
    return versions


def archives() -> list[Archive]:
    """Return the archives of each tested Kubernetes and of the roles' defaults, and those in the table."""
    releases = [*(("kubernetes", minor.kubernetes) for minor in MINORS.values()), *default_versions().items()]
    builds = product(releases, ("x86_64", "aarch64"), (False, True))
    tested = [release_archive(*release, machine, static) for release, machine, static in builds]
    versions = set(re.findall(r"^v([\d.]+)/", "\n".join(PINS), re.MULTILINE))
    possible = [release_archive(*build) for build in product(PROJECTS, versions, ARCHITECTURES, (False, True))]
    return [*tested, *(archive for archive in possible if archive.name in PINS)]


def images() -> list[str]:
    """Return the images of each tested Kubernetes, those of the add-ons, and those in the table."""
    names = [name.removeprefix("registry.k8s.io/") for name in PINS if name.startswith("registry.k8s.io/")]
    for minor in MINORS.values():
        programs = ("apiserver", "controller-manager", "proxy", "scheduler")
        names += [f"kube-{program}:v{minor.kubernetes}" for program in programs]
        names += [f"coredns/coredns:v{minor.coredns}", f"etcd:{minor.etcd}-0", f"pause:{minor.pause}"]
    of_addons = [image for addon in ALL_RELEASES for image in addon.images]
    of_addons += [metrics_server.image({}, minor.kubernetes) for minor in MINORS.values()]
    return list(dict.fromkeys([*(f"registry.k8s.io/{name}" for name in names), *of_addons]))


def archive_pin(downloader: Downloader, archive: Archive) -> str:
    return f"{archive.algorithm}:{expected_digest(downloader, archive._replace(digest=''))}"


def image_pin(downloader: Downloader, image: str, pinned: str = "") -> str:
    """Return the digest of an image's index. If Docker rebuilds the image, `pinned` stays as long as it exists."""
    digest = index_digest(downloader, downloader.downloads.manifest_sources(image))
    if pinned in ("", digest) or not image.startswith(REBUILT):
        return digest
    tag = image.rpartition(":")[2]
    sources = [
        source._replace(url=source.url.replace(f"/manifests/{tag}", f"/manifests/{pinned}"))
        for source in downloader.downloads.manifest_sources(image)
    ]
    return index_digest(downloader, sources)


def index_digest(downloader: Downloader, sources: list[Server]) -> str:
    def read(source: Server) -> str:
        with downloader.open(source, MANIFESTS) as response:
            digest = f"sha256:{hashlib.sha256(response.read(4 << 20)).hexdigest()}"
            if response.length:
                raise SourceError(f"the connection ended {response.length} bytes too early")
            # The digest of one manifest would give every host the same architecture.
            if not re.search(r"image\.index|manifest\.list", response.getheader("Content-Type", "")):
                raise SourceError("it is no index of images", DAMAGED)
            if response.getheader("Docker-Content-Digest", digest) != digest:
                raise SourceError(f"its content has another digest, {digest}", DAMAGED)
        return digest

    return downloader.first(sources, read)


def manifest_problems(downloader: Downloader, checksums: Mapping[str, str]) -> list[str]:
    """Return a line for each URL that does not serve a manifest with its checksum."""
    problems = []
    for url, sha256 in checksums.items():
        try:
            download_manifest(downloader, url, sha256)
        except InputError as error:  # noqa: PERF203
            problems.append(error.problems[0].found)
    return problems


def update(table: Path, readers: dict[str, Callable[[], str]]) -> list[str]:
    """Add what each reader returns under its name. Return the problems; the other rows are still written."""
    content, problems = runpy.run_path(str(table)), []
    pins, notes = content["PINS"], content["NOTES"]
    for name, read in readers.items():
        try:
            found = read()
        except DownloadError as error:
            problems.append(f"{name}: {error}")
            continue
        if pins.setdefault(name, found) != found:
            problems.append(f"{name}: upstream now has {found} (expected {pins[name]}; find out why it has changed)")
        else:
            notes[name] = ""
    rows = "".join(f"{name}{notes[name]}\n    {digest}\n" for name, digest in sorted(pins.items()))
    table.write_text(re.sub(r'(?s)(?<=_TABLE = """\n).*?(?=""")', rows, table.read_text(), count=1))
    return problems


def main() -> int:
    downloader = TokenDownloader(Downloads(proxy=parse_proxy(os.environ.get("https_proxy"))), time, patience=0)
    readers: dict[str, Callable[[], str]] = {
        image: partial(image_pin, downloader, image, PINS.get(image, "")) for image in images()
    }
    readers |= {archive.name: partial(archive_pin, downloader, archive) for archive in archives()}
    manifests = {addon.url: addon.sha256 for addon in ALL_RELEASES if addon.url}
    problems = update(TABLE, readers) + manifest_problems(downloader, manifests)
    total = len(readers) + len(manifests)
    print(*problems, f"{total - len(problems)} of {total} pins are confirmed by upstream", sep="\n")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
