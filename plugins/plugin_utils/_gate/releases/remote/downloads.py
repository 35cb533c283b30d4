# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Download charts with `helm`, revisions with `git`, and single files. Nothing here renders what it has downloaded."""

from __future__ import annotations

import hashlib
import os
import re
import tarfile
import tempfile
import time
import zlib
from collections import defaultdict
from collections.abc import Iterator, Sequence
from contextlib import ExitStack
from functools import cached_property, partial
from http.client import HTTPException
from pathlib import Path
from threading import Lock
from typing import Any
from urllib.error import HTTPError
from urllib.request import HTTPRedirectHandler, Request, build_opener

import yaml

from .....module_utils._base.json_for_yaml import json_for_yaml
from .....module_utils._input.yaml_text import parse_yaml
from .....module_utils._kube.api.objects import Object, mapping, mappings, text
from ..model import BuildError, RemoteChart
from ..programs import BUILD_SECONDS, MAX_OUTPUT_MIB, run_online
from .hosts import DEFAULT_PORTS, Hosts, Url
from .proxy import filtering_proxy
from .versions import SEMVER_PREFIX, best_version

COMMIT = re.compile(r"[0-9a-f]{40}")
_MAX_CHART_BYTES = 100 * 1024 * 1024  # unpacked, as in Helm
_CLONE_SECONDS = 300
_PROXY_VARIABLES = ("ALL_PROXY", "HTTP_PROXY", "HTTPS_PROXY", "NO_PROXY")
# In the checkout, a version manager would run the program that a file such as `.tool-versions` names.
_run = partial(run_online, directory=os.sep)


class DigestError(BuildError):
    """A download is not what its digest says."""


class Downloader:
    """Each method creates `target`, uses its parent as scratch space, and raises `BuildError` if it fails."""

    def __init__(self, hosts: Hosts, resources: ExitStack) -> None:
        self._hosts = hosts
        self._indexes = resources.enter_context(tempfile.TemporaryDirectory(prefix="kubectl-gate-"))
        self._index_locks: dict[Url, Lock] = defaultdict(Lock)
        self._index_errors: dict[Url, BuildError | None] = {}
        self._environment, self._ports, self._proxy = dict(os.environ), [], ""
        if hosts.allowed:
            port = resources.enter_context(filtering_proxy(hosts.allows))
            self._ports, self._proxy = [port, *hosts.loopback_ports()], f"http://127.0.0.1:{port}"
            kept = {name: value for name, value in os.environ.items() if name.upper() not in _PROXY_VARIABLES}
            self._environment = {**kept, "http_proxy": self._proxy, "https_proxy": self._proxy}

    def chart(self, chart: RemoteChart, url: Url, target: Path) -> None:
        """Download and unpack a chart. `url` is that of the chart, or of its mirror, and ends with its name."""
        pull = ["helm", "pull", f"--destination={target.parent}"]
        repository = url._replace(path=url.path.rpartition("/")[0])
        is_oci = chart.url.startswith("oci://")
        if is_oci:  # Helm verifies the digests of the manifest and of its layers.
            reference = f"oci://{url.address}{re.sub(r'^/v2/', '/', url.path)}"
            pull += ["--plain-http"] if url.scheme == "http" else []
            if chart.digest:
                reference += f"@{chart.digest}"
            elif re.fullmatch(r"(?!v\d|[xX]$)[A-Za-z][\w.-]*", chart.version):  # a tag such as latest
                reference += f":{chart.version}"
            else:
                pull.append(f"--version={chart.version}")
            self._helm([*pull, "--", reference], target.parent)
        else:
            index, flags = self._index(repository)
            self._helm([*pull, *flags, f"--version={chart.version}", "--", f"source/{chart.name}"], target.parent)
        archive = next(target.parent.iterdir())
        _unpack(archive, target)
        if not is_oci:
            version = str(first_mapping(target / "Chart.yaml").get("version"))
            _verify(archive, list(_digests(index, chart.name)), version)

    def checkout(self, url: Url, revision: str, target: Path) -> None:
        """Download the files of a branch, a tag or a commit, without submodules and without running a filter."""
        directory = target.parent / "git"
        git = ["git", f"--git-dir={directory}", "-c", "core.hooksPath=/dev/null", "-c", "transfer.fsckObjects=true"]
        git += ["-c", "gc.auto=0", "-c", "maintenance.auto=false"]
        git += ["-c", f"http.proxy={self._proxy}"] if self._proxy else []
        # A hook of Git passes the paths of its own repository, such as GIT_INDEX_FILE.
        own = re.compile(r"GIT_(DIR|WORK_TREE|INDEX_FILE|COMMON_DIR|OBJECT_DIRECTORY|ALTERNATE_\w+|PREFIX)")
        environment = {name: value for name, value in self._environment.items() if not own.fullmatch(name)}
        environment.update(GIT_ALLOW_PROTOCOL="http:https:ssh", GIT_TERMINAL_PROMPT="0")

        def run(*arguments: str) -> str:
            output = _run([*git, *arguments], _CLONE_SECONDS, environment, scratch=[str(target.parent)])
            return output.decode(errors="replace")

        run("init", "--quiet", "--bare", "--template=")
        (directory / "info").mkdir()
        (directory / "info" / "attributes").write_text("* -filter -ident -text -working-tree-encoding\n")
        if revision.startswith(SEMVER_PREFIX):
            tags = re.findall(r"\trefs/tags/(\S+)", run("ls-remote", "--tags", "--refs", "--", str(url)))
            if (tag := best_version(tags, revision.removeprefix(SEMVER_PREFIX))) is None:
                raise BuildError(f"no tag matches {revision}")
            revision = f"refs/tags/{tag}"
        if not re.fullmatch(r"(\w[\w./+@-]*)?", revision):
            raise BuildError(f'"{revision}" is not a branch, a tag or a commit')
        run("fetch", "--quiet", "--depth=1", "--no-tags", "--no-recurse-submodules", "--", str(url), revision or "HEAD")
        commit = run("rev-parse", "FETCH_HEAD^{commit}").strip()
        if COMMIT.fullmatch(revision) and revision not in (commit, run("rev-parse", "FETCH_HEAD").strip()):
            raise DigestError(f"the server sends the commit {commit} for {revision}")
        target.mkdir()
        run(f"--work-tree={target}", "read-tree", "-u", "--reset", "--no-recurse-submodules", commit)

    def file(self, url: Url, target: Path) -> None:
        """Download one file."""
        if url.scheme not in ("http", "https"):
            raise BuildError("a file needs an HTTP URL")
        size, deadline = 0, time.monotonic() + BUILD_SECONDS
        try:
            with build_opener(_Redirects(self._hosts)).open(str(url), timeout=30) as answer, target.open("wb") as file:
                while chunk := answer.read1(1 << 20):
                    size += file.write(chunk)
                    if size > MAX_OUTPUT_MIB << 20 or time.monotonic() > deadline:
                        raise BuildError(f"it takes more than {MAX_OUTPUT_MIB} MiB or {BUILD_SECONDS} seconds")
                if answer.length:
                    raise BuildError("the server has sent only a part")
        except HTTPError as error:
            error.close()  # It holds the connection.
            raise BuildError(str(error)) from None
        except (HTTPException, OSError, ValueError) as error:
            raise BuildError(str(error)) from None

    def _helm(self, command: Sequence[str], scratch: Path) -> bytes:
        """A plugin could download from any address. Helm's own cache could answer with an unverified chart."""
        with tempfile.TemporaryDirectory(dir=self._indexes) as content:
            environment = {**self._environment, "HELM_PLUGINS": "/nonexistent", "HELM_CONTENT_CACHE": content}
            return _run(command, environment=environment, ports=self._ports, scratch=[str(scratch), content])

    def _index(self, repository: Url) -> tuple[Path, list[str]]:
        """Download the index of a Helm repository once. Return its file, and the flags with which Helm finds it."""
        directory = Path(self._indexes, hashlib.sha256(str(repository).encode()).hexdigest())
        flags = [f"--repository-config={directory}/repositories.yaml", f"--repository-cache={directory}"]
        with self._index_locks[repository]:
            if repository not in self._index_errors:
                directory.mkdir(exist_ok=True)
                entry = {**self._known_repositories.get(str(repository), {}), "name": "source", "url": str(repository)}
                (directory / "repositories.yaml").write_text(json_for_yaml({"repositories": [entry]}), encoding="utf-8")
                try:
                    self._helm(["helm", "repo", "update", *flags], directory)
                    self._index_errors[repository] = None
                except BuildError as error:
                    self._index_errors[repository] = error
        if failure := self._index_errors[repository]:
            raise failure
        return directory / "source-index.yaml", flags

    @cached_property
    def _known_repositories(self) -> dict[str, Object]:
        """The logins and certificates that the user has saved with `helm repo add`, by URL."""
        file = Path(os.fsdecode(_run(["helm", "env", "HELM_REPOSITORY_CONFIG"]).strip()))
        return {
            text(entry.get("url")).rstrip("/"): entry for entry in mappings(first_mapping(file).get("repositories"))
        }


class _Redirects(HTTPRedirectHandler):
    def __init__(self, hosts: Hosts) -> None:
        self._hosts = hosts

    def redirect_request(self, req: Request, *arguments: Any) -> Request | None:
        """Follow a redirect only to an allowed host."""
        url = Url.parse(re.sub(r"\?.*", "", arguments[-1], flags=re.DOTALL))
        if not url or not url.scheme.startswith("http"):
            raise BuildError("the server redirects to an unusual URL")
        if not self._hosts.allows(url.host, url.port or DEFAULT_PORTS[url.scheme]):
            raise BuildError(f"{url.address} is not an allowed host")
        return super().redirect_request(req, *arguments)


def _unpack(archive: Path, target: Path) -> None:
    """Write the files that Helm loads from an archive. In a directory, `.helmignore` would hide some of them."""
    remaining = _MAX_CHART_BYTES
    try:
        with tarfile.open(archive, "r:gz") as members:
            for member in members:
                remaining -= 4096 + member.size
                parts = re.split(r"\\" if "\\" in member.name else "/", member.name)[1:]
                name = os.path.normpath("/".join(parts))
                if remaining < 0 or name.startswith(("/", "..")) or not (member.isdir() or member.isfile()):
                    raise BuildError("its archive is too large, or has a link or a path that leads out of it")
                if member.isfile() and name != ".helmignore" and (content := members.extractfile(member)):
                    (target / name).parent.mkdir(parents=True, exist_ok=True)
                    with open(target / name, "xb") as file:
                        file.write(content.read())
    except (EOFError, OSError, ValueError, tarfile.TarError, zlib.error) as error:
        raise BuildError(f"its archive is invalid: {error}") from None


def _verify(archive: Path, entries: Sequence[tuple[str, str]], version: str) -> None:
    """Helm itself does not compare a chart with the index. An index need not have digests."""
    listed = [digest for listed, digest in entries if listed.removeprefix("v") == version.removeprefix("v")]
    actual = hashlib.sha256(archive.read_bytes()).hexdigest()
    if not listed:
        raise DigestError(f"the archive has the version {version}, which the index does not list")
    if all(listed) and actual not in (digest.removeprefix("sha256:") for digest in listed):
        raise DigestError(f"the archive has the digest {actual}, but the index says {listed[0]}")


def _digests(index: Path, name: str) -> Iterator[tuple[str, str]]:
    """Yield each version of a chart with its digest. As Python objects, a large index would take a gigabyte."""
    keys: list[str | None] = []  # For each open collection, the key that is waiting for its value.
    in_mapping: list[bool] = []
    entry: dict[str | None, str] = {}
    with index.open("rb") as file:
        for event in yaml.parse(file, getattr(yaml, "CBaseLoader", yaml.BaseLoader)):
            is_entry = len(keys) == 4 and keys[:2] == ["entries", name]
            if isinstance(event, yaml.CollectionStartEvent):
                keys.append(None)
                in_mapping.append(isinstance(event, yaml.MappingStartEvent))
            elif isinstance(event, yaml.CollectionEndEvent):
                if is_entry:
                    yield entry.pop("version", ""), entry.pop("digest", "")
                del keys[-1], in_mapping[-1]
                keys[-1:] = [None] if keys else []
            elif isinstance(event, yaml.NodeEvent) and keys and in_mapping[-1]:
                value = getattr(event, "value", "")
                if is_entry:
                    entry[keys[-1]] = value
                keys[-1] = value if keys[-1] is None else None


def first_mapping(file: Path) -> Object:
    """Return the first document of a YAML file, or nothing."""
    documents = parse_yaml(file.read_bytes(), allows_duplicates=True) if file.is_file() else ()
    return next((mapping(document.value) for document in documents), {})
