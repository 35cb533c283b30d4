#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: release_binaries
short_description: "Internal: install binaries from a release archive or directory"
description:
  - Replaces each changed binary atomically, so a running process keeps its old file.
  - Installs nothing if any binary is missing.
options:
  releases:
    description: Sources to install from.
    type: list
    elements: dict
    required: true
    suboptions:
      source: {type: path, required: true, description: Directory or tar archive on the host.}
      binaries: {type: list, elements: str, required: true, description: Paths of the binaries in the source.}
      dest: {type: path, required: true, description: Directory to install into. It is created if needed.}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.attributes.internal
attributes:
  diff_mode:
    support: none
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Install containerd
  quorum.kube.release_binaries:
    releases:
      - source: /var/cache/containerd-2.4.2-linux-amd64.tar.gz
        binaries: [bin/containerd, bin/containerd-shim-runc-v2, bin/ctr]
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

from ..module_utils._host.distribution import has_selinux
from ..module_utils._host.host import Host, copy_flushed
from ..module_utils._kube.api.errors import InputError, Problem
from ..module_utils._module import Params, Result, run

RELEASE_OPTIONS = {
    "source": {"type": "path", "required": True},
    "binaries": {"type": "list", "elements": "str", "required": True},
    "dest": {"type": "path", "required": True},
}
ARGUMENT_SPEC = {"releases": {"type": "list", "elements": "dict", "required": True, "options": RELEASE_OPTIONS}}


def locate(host: Host, source: str, binaries: list[str], scratch: str) -> dict[str, str]:
    """Return the file of each binary that the source contains. Extract those of an archive into `scratch`."""
    if os.path.isdir(host.path(source)):
        files = {binary: host.path(os.path.join(source, binary)) for binary in binaries}
        return {binary: path for binary, path in files.items() if os.path.isfile(path)}
    files = {}
    try:
        with tarfile.open(host.path(source)) as archive:
            members = {member.name.removeprefix("./"): member for member in archive if member.isfile()}
            for binary in filter(members.get, binaries):
                with tempfile.NamedTemporaryFile(dir=scratch, delete=False) as file:
                    shutil.copyfileobj(archive.extractfile(members[binary]), file)
                files[binary] = file.name
    except (EOFError, tarfile.TarError, zlib.error) as error:
        raise InputError([Problem("source", f"{source}: {error}", "a complete archive")]) from error
    return files


def plan_copies(host: Host, releases: list[Params], scratch: str) -> dict[str, str]:
    """Return the source file of each outdated destination. Raise InputError with everything that is missing."""
    copies, problems = {}, []
    for release in releases:
        source = release["source"]
        if not host.exists(source):
            problems.append(Problem("source", f"{source} is not on the host", "a directory or an archive"))
            continue
        files = locate(host, source, release["binaries"], scratch)
        for binary in release["binaries"]:
            dest = os.path.join(release["dest"], os.path.basename(binary))
            if binary not in files:
                problems.append(Problem("binaries", f"{binary} is not in {source}", "a file in the source"))
            elif not (host.which(dest) and filecmp.cmp(files[binary], host.path(dest), shallow=False)):
                copies[dest] = files[binary]
    if problems:
        raise InputError(problems)
    return copies


def work(host: Host, params: Params) -> Result:
    with tempfile.TemporaryDirectory(dir=host.path(host.tmpdir())) as scratch:
        copies = plan_copies(host, params["releases"], scratch)
        if not host.check_mode:
            for dest, source in copies.items():
                with open(source, "rb") as content, host.open_atomic(dest, 0o755) as file:
                    copy_flushed(content, file)
                if has_selinux(host):  # The file has the label of its directory, but the policy has one for containerd.
                    host.run(["restorecon", host.path(dest)])
    return {"changed": bool(copies), "installed": [os.path.basename(dest) for dest in copies]}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
