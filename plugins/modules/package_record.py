#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: package_record
short_description: "Internal: record installed packages, so that uninstall removes only those"
description:
  - With O(state=present), records the packages and the dependencies that apt will add. dnf tracks those by itself.
  - With O(state=absent), returns the recorded packages, except dependencies that are now needed or marked as manual.
  - Never installs or removes a package, and never deletes the record.
options:
  path: {type: path, required: true, description: Directory of the record. It has one file per package.}
  packages: {type: list, elements: str, default: [], description: Packages about to be installed. May include versions.}
  state: {type: str, choices: [present, absent], default: present, description: Whether to write or read the record.}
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
- name: Save the list of packages that crun adds
  quorum.kube.package_record:
    path: /var/lib/example/packages
    packages: [crun]
"""

RETURN = r"""
packages: {type: list, elements: str, returned: success, description: Packages to be installed or removed.}
apt: {type: bool, returned: success, description: Whether the host uses apt and can therefore purge packages.}
"""

import re

from ..module_utils._host.host import Host
from ..module_utils._host.packages import DEPENDENCY, REQUESTED, removable_packages, simulate_apt, uses_apt
from ..module_utils._module import Params, Result, run

ARGUMENT_SPEC = {
    "path": {"type": "path", "required": True},
    "packages": {"type": "list", "elements": "str", "default": []},
    "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
}


def record(host: Host, directory: str, packages: list[str]) -> Result:
    version = "[=:]" if uses_apt(host) else r"[=:]|-\d+\.\d"  # kubelet=1.37.2-* or kubelet-1.37.2
    requested = [re.split(version, package)[0] for package in packages]
    added = simulate_apt(host, ["install", *packages], r"^Inst ([^\s:]+)\S* \(") if packages else set()
    reasons = {**dict.fromkeys(added, DEPENDENCY), **dict.fromkeys(requested, REQUESTED)}
    missing = [name for name, reason in reasons.items() if host.read(f"{directory}/{name}") not in (reason, REQUESTED)]
    if not host.check_mode:
        for name in missing:
            host.write(f"{directory}/{name}", reasons[name])
    return {"changed": bool(missing), "packages": sorted(reasons)}


def work(host: Host, params: Params) -> Result:
    if params["state"] == "absent":
        return {"packages": removable_packages(host, params["path"]), "apt": uses_apt(host)}
    return {**record(host, params["path"], params["packages"]), "apt": uses_apt(host)}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
