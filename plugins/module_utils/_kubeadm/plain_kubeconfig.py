# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Recognize a kubeconfig that is exactly as kubeadm writes it.

Any other line, such as a proxy or a typo, can change what kubectl and the components make of the file.
"""

from __future__ import annotations

import re
from typing import NamedTuple, Optional

_LAYOUT = r"""apiVersion: v1
clusters:
- cluster:
    certificate-authority-data: (?P<ca_data>\S+)
    server: (?P<server>\S+)
  name: (?P<cluster>\w[\w.-]*)
contexts:
- context:
    cluster: (?P=cluster)
(    namespace: default
)?    user: (?P<user>\w[\w.:-]*\w)
  name: (?P<context>\w[\w.:@-]*\w)
current-context: (?P=context)
kind: Config
(preferences: \{\}
)?users:
- name: (?P=user)
  user:
(    client-certificate-data: (?P<certificate_data>\S+)
    client-key-data: (?P<key_data>\S+)
|    client-certificate: (?P<pem_file>/\S+)
    client-key: (?P=pem_file)
)"""


class PlainKubeconfig(NamedTuple):
    """The data is in base64. A kubelet has its certificate and key in `pem_file` instead."""

    server: str
    ca_data: str
    certificate_data: str
    key_data: str
    pem_file: str


def plain_kubeconfig(text: str) -> Optional[PlainKubeconfig]:
    """Return the values of a kubeconfig, or None if it has another layout."""
    match = re.fullmatch(_LAYOUT, text)
    return PlainKubeconfig(*(match[name] or "" for name in PlainKubeconfig._fields)) if match else None
