# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module registry_mirrors: manage the registry mirrors of containerd."""

from __future__ import annotations

import os
from contextlib import suppress

from ..._base.data import Params, Result
from ..._base.errors import InputError, Problem
from ..._downloads.mirrors import CA_PREFIX, HEADER, HOSTS_DIR, Downloads, containerd_files
from ..._linux.files import private_diff, set_permissions
from ..._linux.host import Host


def work(host: Host, params: Params) -> Result:
    downloads = Downloads.from_option(params["downloads"])
    files = containerd_files(downloads) if params["state"] == "present" else {}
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
    registries = [path.split("/")[-2] for path in written if path.endswith("/hosts.toml")]
    if warning := downloads.login_warning(registries):
        host.warn(warning)
    diff = [private_diff(path, host.read(path), files[path].content) for path in written]
    diff += [private_diff(path, host.read(path), "") for path in removed]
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
    return {"changed": bool(diff), "written": written, "removed": removed, "diff": diff}
