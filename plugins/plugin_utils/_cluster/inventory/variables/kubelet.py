# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The variables `kube_kubelet_extra_flags` and `kube_kubelet_sans`."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from .....module_utils._kubelet.kubelet_flags import FLAGS
from .....module_utils._kubelet.kubelet_settings import VARIABLE as CONFIGURATION
from ..addresses import parse_address
from .parsers import InvalidValueError, dns_name, ip_address, string_list

_MANAGED = ("bootstrap-kubeconfig", "cert-dir", "config", "config-dir", "kubeconfig", "root-dir")
_OWN_VARIABLES = {
    "container-runtime-endpoint": "kubeadm_cri_socket",
    "hostname-override": "kube_node_name",
    "node-ip": "kube_node_ip",
    "node-labels": "kube_node_labels",
    "register-with-taints": "kube_node_taints",
}
# systemd would split or expand a value with other characters.
_VALUE = re.compile(r"[\w()*+,./:=@-]+", re.ASCII)


def extra_flags(value: Any) -> dict[str, str]:
    """Return the values by the names of the flags, which have no leading dashes."""
    if not isinstance(value, Mapping):
        raise InvalidValueError(repr(value), "a mapping such as {cloud-provider: external}")
    for name, text in value.items():
        if name in _MANAGED:
            raise InvalidValueError(repr(name), "no such flag, because the roles depend on its value")
        if name in _OWN_VARIABLES:
            raise InvalidValueError(repr(name), f"{_OWN_VARIABLES[name]} instead")
        if name not in FLAGS:
            raise InvalidValueError(repr(name), f"one of {', '.join(FLAGS)}; or a field in {CONFIGURATION} instead")
        if isinstance(text, bool) or not isinstance(text, (str, int)) or not _VALUE.fullmatch(str(text)):
            raise InvalidValueError(f"{name}: {text!r}", "a value of letters, digits and ()*+,-./:=@_")
        if name == "cloud-provider" and text != "external":
            raise InvalidValueError(f"{name}: {text!r}", "external, because the kubelet has no built-in providers")
    return {name: str(text) for name, text in value.items()}


def serving_names(value: Any) -> list[str]:
    """Return the names, and the addresses in their shortest form. A wildcard could cover other hosts."""
    return [dns_name(text) if parse_address(text) is None else str(ip_address(text)) for text in string_list(value)]
