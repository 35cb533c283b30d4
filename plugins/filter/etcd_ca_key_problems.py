# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The filter `etcd_ca_key_problems`."""

from __future__ import annotations

DOCUMENTATION = r"""
name: etcd_ca_key_problems
short_description: Why the authority of etcd cannot sign
author:
  - The quorum.kube authors (@quorum-kube)
description:
  - Tells a key that is gone, and one that the passphrase does not open. An empty list says that the authority can sign,
    or is yet to be made.
positional: passphrase, place, certificate, unread
options:
  _input:
    description: The text of the key; empty where there is none.
    type: str
    required: true
  passphrase:
    description: The passphrase of the key; empty for a key that has none.
    type: str
    required: true
  place:
    description: Where the key lies, for the sentence.
    type: str
    required: true
  certificate:
    description: The certificate of the authority on the controller.
    type: path
    required: true
  unread:
    description: Why the key could not be read.
    type: str
    default: ""
seealso:
  - plugin: quorum.kube.etcd_ca_host_problems
    plugin_type: filter
"""

EXAMPLES = r"""
- name: Refuse an authority that cannot sign
  ansible.builtin.assert:
    that: lookup('ansible.builtin.file', key) | quorum.kube.etcd_ca_key_problems(passphrase, key, 'ca.crt') == []
  vars:
    key: ca.key
    passphrase: ""
"""

RETURN = r"""
_value:
  description: A sentence for each mistake.
  type: list
  elements: str
"""

from pathlib import Path

from ..plugin_utils.ca import key_problems


def etcd_ca_key_problems(key, passphrase, place, certificate, unread=""):
    return [str(told) for told in key_problems(str(place), str(key), str(unread), Path(certificate), str(passphrase))]


class FilterModule:
    def filters(self):
        return {"etcd_ca_key_problems": etcd_ca_key_problems}
