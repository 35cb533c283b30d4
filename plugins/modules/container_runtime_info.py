#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: container_runtime_info
short_description: "Internal: get the versions of containerd, the OCI runtime and the CNI plugins"
description: Runs each binary to get its version. The version is empty if the binary is missing or does not start.
options:
  bin_dir: {type: path, default: /usr/local/bin, description: Directory of the containerd binaries.}
  cni_bin_dir: {type: path, default: /opt/cni/bin, description: Directory of the CNI plugins.}
  cni_plugins: {type: list, elements: str, default: [], description: Names of the CNI plugins.}
  oci_runtime: {type: str, default: runc, description: Name or path of the OCI runtime.}
  paths: {type: list, elements: path, default: [], description: Paths to test for existence.}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.info_module
  - quorum.kube.attributes.internal
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Get the versions of containerd and runc
  quorum.kube.container_runtime_info:
  register: runtime
"""

RETURN = r"""
binaries: {type: dict, returned: always, description: Version of each containerd binary by name.}
plugins: {type: dict, returned: always, description: Version of each CNI plugin by name.}
oci_runtime: {type: str, returned: always, description: Path of the OCI runtime. Empty if it is missing.}
oci_runtime_version: {type: str, returned: always, description: Version of the OCI runtime., sample: 1.1.15}
paths: {type: list, elements: str, returned: always, description: The O(paths) that exist.}
architecture: {type: str, returned: always, description: Output of C(uname -m)., sample: x86_64}
"""

import os
import re

from ..module_utils._host.host import Host
from ..module_utils._module import Params, Result, run

BINARIES = ("containerd", "containerd-shim-runc-v2", "ctr")
VERSION = re.compile(r"(?:^|[\s:])v?(\d+\.\d+\.\d+\S*)")
# crun's version can have two parts, and both runtimes also print the version of the specification.
OCI_VERSION = re.compile(r"version v?(\d+(?:\.\d+)+)")

ARGUMENT_SPEC = {
    "bin_dir": {"type": "path", "default": "/usr/local/bin"},
    "cni_bin_dir": {"type": "path", "default": "/opt/cni/bin"},
    "cni_plugins": {"type": "list", "elements": "str", "default": []},
    "oci_runtime": {"type": "str", "default": "runc"},
    "paths": {"type": "list", "elements": "path", "default": []},
}


def read_version(host: Host, *argv: str, pattern: re.Pattern[str] = VERSION) -> str:
    """Return the version that a command prints, or "". A CNI plugin prints it to stderr if CNI_COMMAND is unset."""
    result = host.run(argv)
    match = pattern.search(result.stdout + result.stderr)
    return match[1] if match else ""


def work(host: Host, params: Params) -> Result:
    oci_runtime = host.which(params["oci_runtime"], prefer=["/usr/sbin", "/usr/local/sbin"]) or ""
    return {
        "binaries": {name: read_version(host, f"{params['bin_dir']}/{name}", "-v") for name in BINARIES},
        "plugins": {name: read_version(host, f"{params['cni_bin_dir']}/{name}") for name in params["cni_plugins"]},
        "oci_runtime": oci_runtime,
        "oci_runtime_version": oci_runtime and read_version(host, oci_runtime, "--version", pattern=OCI_VERSION),
        "paths": [path for path in params["paths"] if os.path.lexists(host.path(path))],
        "architecture": os.uname().machine,
    }


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
