#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The documentation of the action `git_ignore`, which runs on the controller."""

from __future__ import annotations

DOCUMENTATION = r"""
module: git_ignore
short_description: "Internal: make Git ignore files with secrets on the controller"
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
  quorum.kube.internal.git_ignore:
    paths: [inventory/.kube/example.conf]
"""

RETURN = r"""
written: {type: list, elements: str, returned: success, description: Paths of the changed C(.gitignore) files.}
"""
