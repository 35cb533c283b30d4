#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: config_files
short_description: "Internal: write configuration files after their program has validated them"
description:
  - Writes each file atomically and creates missing directories. The files belong to the user of the task, usually root.
  - Stops at the first invalid file and leaves it unchanged. Validation also runs in check mode.
options:
  files:
    description: Files to write, in this order.
    type: list
    elements: dict
    required: true
    suboptions:
      path: {type: path, required: true, description: Path of the file.}
      content: {type: str, required: true, description: Text of the file.}
      mode: {type: str, default: "0644", description: Permissions in octal digits.}
      validate: {type: str, description: Command that must accept changed content. V(%s) is a temporary copy.}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.attributes.internal
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Write the haproxy configuration
  quorum.kube.internal.config_files:
    files:
      - path: /etc/haproxy/haproxy.cfg
        content: "{{ lookup('ansible.builtin.template', 'haproxy.cfg.j2') }}"
        validate: /usr/sbin/haproxy -c -dW -f %s
"""

RETURN = r"""
written: {type: list, elements: str, returned: success, description: Files whose content or permissions changed.}
"""

from ...module_utils._linux.config_files import FILE_OPTIONS, work
from ...module_utils._module import run

ARGUMENT_SPEC = {"files": {"type": "list", "elements": "dict", "required": True, "options": FILE_OPTIONS}}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
