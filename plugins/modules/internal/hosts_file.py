#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: hosts_file
short_description: "Internal: manage a block of entries in /etc/hosts"
description:
  - Writes a line for each address of each entry, with the canonical name first.
  - An unmanaged line conflicts if it maps a name of the block to another address. The module either fails before
    it changes anything, or removes the name and saves the line as a comment, which O(state=absent) restores.
  - Always removes the names of O(hostname) from loopback lines. With O(hostname), adds a missing C(localhost).
options:
  path: {type: path, default: /etc/hosts, description: Path of the hosts file. A symbolic link is followed.}
  state: {type: str, choices: [present, absent], default: present, description: Whether the block exists.}
  marker: {type: str, default: hosts, description: Name of the block in C(# BEGIN quorum.kube <marker>).}
  entries:
    description: Entries of the block. An V(endpoint) gets no O(domain) and may share the address of a host.
    type: list
    elements: dict
    default: []
    suboptions:
      name: {type: str, required: true, description: Short or fully qualified name in lowercase.}
      addresses: {type: list, elements: str, required: true, description: IPv4 or IPv6 addresses.}
      aliases: {type: list, elements: str, default: [], description: Additional names.}
      type: {type: str, choices: [endpoint, host], default: host, description: Type of the entry.}
  domain: {type: str, default: "", description: Domain to append to short hostnames.}
  hostname: {type: str, default: "", description: Name of the current host in O(entries).}
  conflicts: {type: str, choices: [comment, fail], default: fail, description: How to handle conflicting lines.}
  cloud_init: {type: bool, default: true, description: Whether to keep cloud-init from overwriting the block.}
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.state_module
  - quorum.kube.attributes.internal
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Write the hosts file
  quorum.kube.internal.hosts_file:
    entries:
      - {name: node-1, addresses: [172.19.170.186]}
"""

RETURN = r"""
written: {type: dict, returned: if files were written, description: How each file was written.}
changed_lines: {type: list, elements: dict, returned: success, description: Unmanaged lines that lost names.}
cloud_init: {type: dict, returned: if cloud-init manages the file, description: Its settings and their overrides.}
"""


from ...module_utils._etc_hosts.host.hosts_file import work
from ...module_utils._module import run

ENTRY_OPTIONS = {
    "name": {"type": "str", "required": True},
    "addresses": {"type": "list", "elements": "str", "required": True},
    "aliases": {"type": "list", "elements": "str", "default": []},
    "type": {"type": "str", "choices": ["endpoint", "host"], "default": "host"},
}
ARGUMENT_SPEC = {
    "path": {"type": "path", "default": "/etc/hosts"},
    "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
    "marker": {"type": "str", "default": "hosts"},
    "entries": {"type": "list", "elements": "dict", "options": ENTRY_OPTIONS, "default": []},
    "domain": {"type": "str", "default": ""},
    "hostname": {"type": "str", "default": ""},
    "conflicts": {"type": "str", "choices": ["comment", "fail"], "default": "fail"},
    "cloud_init": {"type": "bool", "default": True},
}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
