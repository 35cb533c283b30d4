#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: bundle_source
short_description: "Internal: verify an offline bundle on a host, and add its packages as an apt source"
description:
  - Does nothing if the directory has no C(bundle.json). Never installs a package or imports an image.
  - Copies from the controller belong in C(/var/lib/quorum.kube/bundle). It removes those that O(index) does not list.
options:
  directory: {type: path, description: Directory of a bundle on the host.}
  index: {type: dict, description: Content of C(bundle.json) of a bundle on the controller.}
  versions: {type: list, elements: str, default: [], description: Kubernetes versions whose images the host needs.}
  allow_missing: {type: bool, default: false, description: Whether to return missing files instead of failing.}
  state: {type: str, choices: [present, absent], default: present, description: V(absent) removes copies and source.}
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
- name: Set up the bundle on a mounted disk
  quorum.kube.internal.bundle_source:
    directory: /mnt/bundle
    versions: [1.37.2]
"""

RETURN = r"""
missing: {type: list, elements: str, returned: success, description: Relative paths of missing or damaged files.}
archives: {type: list, elements: str, returned: success, description: Paths of the intact image archives.}
"""

import json
import os
import shutil
from contextlib import suppress

from ...module_utils._base.errors import InputError, Problem
from ...module_utils._bundle.bundle import INDEX, PACKAGES, Index, needed_files, parse_index, system_name
from ...module_utils._bundle.host.bundle import HOST_DIR, add_apt_source, checksum, remove_apt_source
from ...module_utils._linux.host import Host
from ...module_utils._module import Params, Result, run

ARGUMENT_SPEC = {
    "directory": {"type": "path"},
    "index": {"type": "dict"},
    "versions": {"type": "list", "elements": "str", "default": []},
    "allow_missing": {"type": "bool", "default": False},
    "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
}


def uninstall(host: Host) -> bool:
    changed = remove_apt_source(host) or host.exists(HOST_DIR)
    if host.exists(HOST_DIR) and not host.check_mode:
        shutil.rmtree(host.path(HOST_DIR))
        with suppress(OSError):  # not empty
            os.rmdir(host.path(os.path.dirname(HOST_DIR)))
    return changed


def remove_old_copies(host: Host, index: Index) -> bool:
    copies = host.glob(f"{HOST_DIR}/{PACKAGES}") + host.glob(f"{HOST_DIR}/images-v*/*.tar")
    old = [path for path in copies if path.removeprefix(f"{HOST_DIR}/") not in index.checksums]
    if not host.check_mode:
        for path in old:
            host.remove(path)
    return bool(old)


def work(host: Host, params: Params) -> Result:
    if params["state"] == "absent":
        return {"changed": uninstall(host), "missing": [], "archives": []}
    directory = params["directory"] or HOST_DIR
    if params["index"] is None and not host.exists(f"{directory}/{INDEX}"):
        return {"missing": [], "archives": []}
    index = parse_index(host.read(f"{directory}/{INDEX}") if params["index"] is None else json.dumps(params["index"]))
    files = needed_files(index, params["versions"], os.uname().machine, system_name(host.read("/etc/os-release")))
    missing = [name for name in files if checksum(host, f"{directory}/{name}") != index.checksums[name]]
    if missing and not params["allow_missing"]:
        expected = f"the checksum in {INDEX}; transfer the bundle again"
        raise InputError([Problem(f"{directory}/{name}", "missing or damaged", expected) for name in missing])
    changed = remove_old_copies(host, index)
    if PACKAGES not in files:
        changed |= remove_apt_source(host)
    elif not missing:
        changed |= add_apt_source(host, f"{directory}/{PACKAGES}", index.checksums[PACKAGES])
    archives = [f"{directory}/{name}" for name in files if name not in (PACKAGES, *missing)]
    return {"changed": changed, "missing": missing, "archives": archives}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
