# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Refuse the variables that configure a part which is unmanaged wherever they are set."""

from __future__ import annotations

from collections.abc import Iterator

from .....module_utils._base.change_classes import RUN
from .....module_utils._base.unmanaged import CONTAINER_RUNTIME, HOST_PARTS, HOSTS, KUBE_PROXY, KUBELET, SSH_TRUST
from .....module_utils._downloads.releases import FILE_HOSTS
from ...inventory.findings import INVENTORY, PreflightFinding
from ...inventory.topology import ClusterHost, Topology
from ..context import Findings, PreflightContext
from ..role_options import change_class, role_options
from ..wiring import overridden_variables

# All options of these roles belong to the part of the same name.
_ROLES = (CONTAINER_RUNTIME, HOSTS, SSH_TRUST)
_OPTIONS = {
    "kubeadm_kube_proxy_configuration": KUBE_PROXY,
    "kubeadm_kubelet_configuration": KUBELET,
    "kubeadm_proxy_mode": KUBE_PROXY,
}
_USED_BY_UPGRADE = {"container_runtime_image_archives"}
_SETTINGS = (
    ("kube_data_dir", CONTAINER_RUNTIME),
    ("kube_data_dir", KUBELET),
    ("kube_kubelet_extra_flags", KUBELET),
)


def ignored_variables(context: PreflightContext) -> Findings:
    """Report a variable that takes effect on no host.

    It is no check of the inventory, so that remove_node can remove the last host on which the variable has an effect.
    """
    topology = context.topology
    if not topology.settings["kube_unmanaged"]:
        return
    ignored: dict[str, str] = {}
    used = set()
    for host in topology.hosts:
        own = list(_configured_parts(topology, host))
        unmanaged = {name: part for name, part in own if part in topology.unmanaged(host)}
        ignored |= unmanaged
        used |= {name for name, _part in own} - unmanaged.keys()
    for name in sorted(ignored.keys() - used):
        part, subject = ignored[name], "mirrors of registries" if name == "kube_mirrors" else "set"
        found = f"{subject}, but {part} is unmanaged" + (" on each host that has it" if part in HOST_PARTS else "")
        fix = f"remove it, or remove {part} from kube_unmanaged; see docs/guides/existing-cluster.md"
        yield PreflightFinding("overridden", INVENTORY, name, found, "no value", fix)


def _configured_parts(topology: Topology, host: ClusterHost) -> Iterator[tuple[str, str]]:
    """Yield each variable that the host sets, with a part that it configures there."""
    found = [(name, part) for name, part in _SETTINGS if host.settings[name]]
    if host.settings["kube_swap"] == "disable":
        found.append(("kube_swap", KUBELET))
    if any(mirror.upstream not in FILE_HOSTS for mirror in host.settings["kube_mirrors"] or ()):
        found.append(("kube_mirrors", CONTAINER_RUNTIME))
    for name in host.variables.keys() & role_options().keys() - overridden_variables().keys() - _USED_BY_UPGRADE:
        option, own_class = role_options()[name], change_class(name)
        part = option.role if option.role in _ROLES else _OPTIONS.get(name)
        if part and host.variables[name] != option.spec.get("default") and not (own_class and own_class.kind == RUN):
            found.append((name, part))
    is_node = host.name in topology.kubeadm_nodes
    return (pair for pair in found if is_node or pair[1] in (HOSTS, SSH_TRUST))
