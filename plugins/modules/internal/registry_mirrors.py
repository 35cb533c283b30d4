#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: registry_mirrors
short_description: "Internal: manage the registry mirrors of containerd"
description:
  - Writes one C(hosts.toml) per registry to C(/etc/containerd/certs.d), and removes the managed files of other mirrors.
  - Changes nothing if an unmanaged C(hosts.toml) is in the way. containerd reads the files at each pull.
options:
  marker: {type: path, required: true, description: File that exists as long as the host has managed mirrors.}
  state: {type: str, choices: [present, absent], default: present, description: V(absent) removes all managed files.}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.attributes.internal
  - quorum.kube.downloads
attributes:
  diff_mode:
    support: partial
    details: Shows only the paths, because the files can contain passwords.
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Configure a mirror of Docker Hub
  quorum.kube.internal.registry_mirrors:
    downloads:
      mirrors: [{upstream: docker.io, url: "https://mirror.example.com"}]
    marker: /var/lib/example/mirrors
"""

RETURN = r"""
written: {type: list, elements: str, returned: success, description: Files whose content or permissions changed.}
removed: {type: list, elements: str, returned: success, description: Files of mirrors that are no longer listed.}
"""

import os
from contextlib import suppress

from ...module_utils._base.errors import InputError, Problem
from ...module_utils._downloads.mirrors import (
    CA_PREFIX,
    DOWNLOADS_OPTION,
    HEADER,
    HOSTS_DIR,
    Downloads,
    containerd_files,
)
from ...module_utils._linux.files import file_diff, set_permissions
from ...module_utils._linux.host import Host
from ...module_utils._module import Params, Result, run

ARGUMENT_SPEC = {
    "marker": {"type": "path", "required": True},
    "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
    "downloads": DOWNLOADS_OPTION,
}


def work(host: Host, params: Params) -> Result:
    files = containerd_files(Downloads.from_option(params["downloads"])) if params["state"] == "present" else {}
    existing = host.glob(f"{HOSTS_DIR}/*/hosts.toml")
    managed = [path for path in existing if host.read(path).startswith(HEADER)]
    if conflicts := [path for path in existing if path in files and path not in managed]:
        expected = "no such file; move its mirrors to kube_mirrors, and delete it"
        raise InputError([Problem(path, "an unmanaged file", expected) for path in conflicts])
    written = [
        path
        for path, file in files.items()
        if host.read(path) != file.content or set_permissions(host, path, file.mode, os.geteuid())
    ]
    removed = [path for path in managed + host.glob(f"{HOSTS_DIR}/*/{CA_PREFIX}*.pem") if path not in files]
    if not host.check_mode:
        if files and not host.exists(params["marker"]):
            host.write(params["marker"], "")
        for path in written:
            host.write(path, *files[path])
        for path in removed:
            host.remove(path)
            with suppress(OSError):  # not empty
                os.rmdir(host.path(os.path.dirname(path)))
        if not files:
            host.remove(params["marker"])
    diff = [file_diff(path, "", "(written)\n") for path in written]
    diff += [file_diff(path, "(removed)\n", "") for path in removed]
    return {"changed": bool(diff), "written": written, "removed": removed, "diff": diff}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
