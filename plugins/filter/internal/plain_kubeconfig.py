# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The filter `plain_kubeconfig`."""

from __future__ import annotations

DOCUMENTATION = r"""
name: plain_kubeconfig
short_description: "Internal: build a kubeconfig from the certificates and the key in another one"
description: Copies no other setting, because a kubeconfig can make kubectl run a command, read a file or use a proxy.
positional: server
options:
  _input: {type: str, required: true, description: Text of a kubeconfig that kubeadm has written.}
  server: {type: str, required: true, description: URL of the API.}
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Save the admin kubeconfig
  ansible.builtin.copy:
    content: "{{ admin.content | b64decode | quorum.kube.internal.plain_kubeconfig('https://api.example.com:8443') }}"
    dest: admin.conf
    mode: "0600"
"""

RETURN = r"""
_value: {type: str, description: Text of the new kubeconfig.}
"""

import base64

import yaml

from ...module_utils._base.errors import InputError, Problem
from ...module_utils._kubeadm.config import kubeconfig


def plain_kubeconfig(text: str, server: str) -> str:
    try:
        source = yaml.safe_load(str(text))
        cluster, user = source["clusters"][0], source["users"][0]
        embedded = (
            cluster["cluster"]["certificate-authority-data"],
            user["user"]["client-certificate-data"],
            user["user"]["client-key-data"],
        )
        pems = [base64.b64decode(data).decode("ascii") for data in embedded]
        return yaml.safe_dump(kubeconfig(str(cluster["name"]), str(server), str(user["name"]), *pems))
    except (yaml.YAMLError, LookupError, TypeError, ValueError):
        expected = "an embedded CA certificate, client certificate and key, as kubeadm writes them"
        raise InputError([Problem("the kubeconfig of the control plane node", "another content", expected)]) from None


class FilterModule:
    def filters(self) -> dict[str, object]:
        return {"plain_kubeconfig": plain_kubeconfig}
