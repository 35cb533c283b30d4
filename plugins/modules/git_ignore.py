#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: git_ignore
short_description: "Internal: make Git ignore files with secrets"
description:
  - Writes C(*) to the C(.gitignore) of a directory that contains only such files.
  - In a directory with other files, adds only the given names. Skips a directory that does not exist.
options:
  paths: {type: list, elements: path, required: true, description: Files to ignore. Their names may have wildcards.}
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
- name: Configure Git to ignore the kubeconfig
  quorum.kube.git_ignore:
    paths: [inventory/.kube/guide.conf]
"""

RETURN = r"""
written: {type: list, elements: str, returned: success, description: Paths of the changed C(.gitignore) files.}
"""

import os
from fnmatch import fnmatchcase

from ..module_utils._host.host import Host
from ..module_utils._module import Params, Result, run

ARGUMENT_SPEC = {"paths": {"type": "list", "elements": "path", "required": True}}


def missing_rules(patterns: list[str], entries: list[str], rules: list[str]) -> list[str]:
    """Return the lines to add to the `rules` of a directory with these entries."""
    if "*" in rules:
        return []
    if all(any(fnmatchcase(entry, pattern) for pattern in patterns) for entry in entries):
        return ["*"]
    return [f"/{pattern}" for pattern in patterns if f"/{pattern}" not in rules]


def work(host: Host, params: Params) -> Result:
    patterns: dict[str, list[str]] = {}
    for directory, name in (os.path.split(os.path.abspath(path)) for path in params["paths"]):
        patterns.setdefault(directory, []).append(name)
    written = []
    for directory in filter(host.exists, patterns):
        path = os.path.join(directory, ".gitignore")
        text = host.read(path)
        rules = missing_rules(patterns[directory], os.listdir(host.path(directory)), text.splitlines())
        try:
            if rules and not host.check_mode:
                with open(host.path(path), "a", encoding="utf-8") as file:
                    file.write(("\n" if text and not text.endswith("\n") else "") + "\n".join(rules) + "\n")
            written += [path] if rules else []
        except OSError as error:  # secrets are often mounted read-only
            host.warn(f"cannot write {path}: {error.strerror}; make sure that Git ignores the secrets next to it")
    return {"changed": bool(written), "written": written}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
