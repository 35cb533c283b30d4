#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: release_binaries
short_description: "Internal: install binaries from a release archive or a directory"
description:
  - Downloads each archive from the first mirror that has it, retries, and verifies its checksum.
  - Installs nothing if any binary is missing. Replaces each one atomically, so a running process keeps its file.
options:
  releases:
    description: What to install.
    type: list
    elements: dict
    required: true
    suboptions:
      project: {type: str, required: true, choices: [cni-plugins, containerd, etcd, kubernetes], description: Project.}
      version: {type: str, required: true, description: Version without V(v).}
      checksum: {type: str, default: "", description: Replaces the pinned or published checksum of the archive.}
      source_dir: {type: str, default: "", description: Directory with C(PROJECT-vVERSION) instead of a download.}
      binaries: {type: list, elements: str, default: [], description: Names of the binaries.}
      dest: {type: path, description: Directory to install into. Without it the archive stays in O(cache_dir).}
  cache_dir: {type: path, default: /var/cache/quorum.kube, description: Directory of archives until they are installed.}
  force: {type: bool, default: true, description: Whether to also install a release whose binaries all exist.}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.attributes.internal
  - quorum.kube.downloads
attributes:
  check_mode:
    support: partial
    details: Downloads nothing, so the binaries of an archive count as changed.
  diff_mode:
    support: none
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Install containerd
  quorum.kube.internal.release_binaries:
    releases:
      - project: containerd
        version: 2.4.2
        binaries: [containerd, containerd-shim-runc-v2, ctr]
        dest: /usr/local/bin
"""

RETURN = r"""
installed: {type: list, elements: str, returned: success, description: Names of the new or changed binaries.}
"""

import filecmp
import os
import shutil
import tarfile
import tempfile
import zlib
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress

from ...module_utils._base.errors import InputError, Problem, ProblemCollector
from ...module_utils._downloads.host.artifacts import CACHE_DIR, fetch_archive, host_archive
from ...module_utils._downloads.mirrors import DOWNLOADS_OPTION, Downloads
from ...module_utils._downloads.releases import PROJECTS
from ...module_utils._linux.distribution import has_selinux
from ...module_utils._linux.host import TEMP_PREFIX, Host, copy_flushed
from ...module_utils._module import Params, Result, run

RELEASE_OPTIONS = {
    "project": {"type": "str", "required": True, "choices": list(PROJECTS)},
    "version": {"type": "str", "required": True},
    "checksum": {"type": "str", "default": ""},
    "source_dir": {"type": "str", "default": ""},
    "binaries": {"type": "list", "elements": "str", "default": []},
    "dest": {"type": "path"},
}
ARGUMENT_SPEC = {
    "releases": {"type": "list", "elements": "dict", "required": True, "options": RELEASE_OPTIONS},
    "cache_dir": {"type": "path", "default": CACHE_DIR},
    "force": {"type": "bool", "default": True},
    "downloads": DOWNLOADS_OPTION,
}


class Installation:
    """Collects the files of all releases before it installs the first. Methods raise InputError."""

    def __init__(self, host: Host, params: Params) -> None:
        self.host, self.cache_dir = host, params["cache_dir"]
        self.downloads = Downloads.from_option(params["downloads"])
        self.copies: dict[str, str] = {}  # the source file of each outdated destination
        self.has_downloaded = False
        self.used_archives: list[str] = []
        self.unpacked: list[str] = []

    def add(self, release: Params) -> None:
        host, names = self.host, release["binaries"]
        if release["source_dir"]:
            source = f"{release['source_dir']}/{release['project']}-v{release['version']}"
            if not host.exists(source):
                raise InputError([Problem("source", f"{source} is not on the host", "a directory")])
            files = {name: host.path(f"{source}/{name}") for name in names if host.exists(f"{source}/{name}")}
        else:
            archive = host_archive(release["project"], release["version"], release["checksum"])
            if host.check_mode:
                self.copies.update({f"{release['dest']}/{name}": "" for name in names})
                return
            source, is_new = fetch_archive(host, self.downloads, archive, self.cache_dir)
            self.has_downloaded |= is_new and not release["dest"]
            if not release["dest"]:
                return
            self.used_archives.append(source)
            files = self.unpack(source, {archive.prefix + name: name for name in names})
        if missing := [name for name in names if name not in files]:
            raise InputError([Problem("binaries", f"{name} is not in {source}", "a file") for name in missing])
        for name, file in files.items():
            dest = f"{release['dest']}/{name}"
            if not (host.which(dest) and filecmp.cmp(file, host.path(dest), shallow=False)):
                self.copies[dest] = file

    def unpack(self, path: str, names: dict[str, str]) -> dict[str, str]:
        """Return the file of each binary. They are beside the archive, because /tmp can be small."""
        files, directory = {}, self.host.path(self.cache_dir)
        try:
            with tarfile.open(self.host.path(path)) as archive:
                for member in archive:
                    name = names.get(member.name.removeprefix("./"))
                    if name and member.isfile():
                        with tempfile.NamedTemporaryFile(dir=directory, prefix=TEMP_PREFIX, delete=False) as file:
                            self.unpacked.append(file.name)
                            shutil.copyfileobj(archive.extractfile(member), file)
                        files[name] = file.name
        except (EOFError, tarfile.TarError, zlib.error) as error:
            raise InputError([Problem(path, str(error), "a complete archive; use another mirror")]) from error
        return files

    def install(self) -> None:
        host = self.host
        for dest, source in self.copies.items():
            with open(source, "rb") as content, host.open_atomic(dest, 0o755) as file:
                copy_flushed(content, file)
            if has_selinux(host):  # The file has the label of its directory, but the policy has one for containerd.
                host.run(["restorecon", host.path(dest)])

    def clean(self) -> None:
        for path in (*self.unpacked, *map(self.host.path, self.used_archives)):
            os.unlink(path)
        with suppress(OSError):  # not empty
            os.rmdir(self.host.path(self.cache_dir))


def is_complete(host: Host, release: Params) -> bool:
    return all(host.exists(f"{release['dest']}/{name}") for name in release["binaries"])


def work(host: Host, params: Params) -> Result:
    releases = [release for release in params["releases"] if params["force"] or not is_complete(host, release)]
    installation, collector = Installation(host, params), ProblemCollector()
    try:
        with ThreadPoolExecutor(len(PROJECTS)) as pool:
            for added in [pool.submit(installation.add, release) for release in releases]:
                collector.collect(added.result, None)
        if collector.problems:
            raise InputError(list(dict.fromkeys(collector.problems)))
        if not host.check_mode:
            installation.install()
    finally:
        if not host.check_mode:
            installation.clean()
    installed = sorted(map(os.path.basename, installation.copies))
    return {"changed": bool(installed) or installation.has_downloaded, "installed": installed}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
