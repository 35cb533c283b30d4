# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks of `kube_addons` beyond the syntax of its entries."""

from __future__ import annotations

import os
import shutil
from collections.abc import Iterator
from contextlib import suppress
from importlib.util import find_spec
from ipaddress import ip_address
from pathlib import Path

from .....module_utils._base.errors import InputError
from .....module_utils._base.unmanaged import CONTAINER_RUNTIME
from .....module_utils._downloads.mirrors import Downloads
from .....module_utils._downloads.presets import is_preset_mirror, preset_of
from .....module_utils._input.manifests import load
from ...._gate.releases.files import CHART_FILE, KUSTOMIZATION_FILES
from ...inventory.findings import INVENTORY, WARNING, PreflightFinding, abbreviate, merge_duplicates
from ...inventory.images import container_images
from ...inventory.nodes import parse_nodes
from ...inventory.topology import Topology
from ...inventory.variables.addons import Addon, local_path
from ...inventory.variables.named_addons import CALICO, METALLB, address_range
from ..context import Findings, PreflightContext

ADDONS = "kube_addons"


def sources(topology: Topology) -> Findings:
    """Report missing files and programs. Playbooks that do not read the kubeadm role's variables run without them."""
    addons = topology.settings[ADDONS]
    if not addons or "kubeadm_network_addons" not in topology.inventory.requested:
        return
    problems = [problem for addon in addons if addon.is_present for problem in _missing(addon)]
    yield from (PreflightFinding("value", INVENTORY, ADDONS, *problem) for problem in problems)


def client_library(topology: Topology) -> Findings:
    """Report a missing urllib3 if the controller calls the API: for add-ons, or for the labels and taints of nodes."""
    if not {"kubeadm_network_addons", "node_labels_owner"} & topology.inventory.requested or find_spec("urllib3"):
        return
    with suppress(InputError):  # Other checks report an invalid declaration.
        if topology.settings[ADDONS] or any(any(node.declared) for node in parse_nodes(topology.inventory)):
            found, expected = (
                "the Python library urllib3 is missing",
                "it on the controller, for add-ons and node labels",
            )
            yield PreflightFinding(
                "value", INVENTORY, "ansible_playbook_python", found, expected, "pip install urllib3"
            )


def second_network(topology: Topology) -> Findings:
    """Report a pod network in addition to the built-in one."""
    if topology.network_addons and topology.network != "none":
        found = f"{topology.network}, but the add-on {topology.network_addons[0]} is a pod network, too"
        yield PreflightFinding("value", INVENTORY, "kube_network", found, "none", "remove kube_network")


def named_settings(topology: Topology) -> Findings:
    """Report what a named add-on cannot do in this cluster. MetalLB would answer for a host, and so cut it off."""
    for addon in topology.named_addons:
        if addon.name == CALICO and any(subnet.version == 6 for subnet in topology.pod_subnets):
            found, fix = "calico: a pod subnet with IPv6", "use the built-in network, or your own manifest in src"
            yield PreflightFinding("value", INVENTORY, ADDONS, found, "only IPv4", fix)
        if "node" in addon.values and addon.values["node"] not in topology.hosts_by_node:
            found, fix = f"{addon.name}: node is {addon.values['node']}", "set node to another one that stays"
            expected = f"a node of the cluster: {abbreviate(list(topology.hosts_by_node))}"
            yield PreflightFinding("value", INVENTORY, ADDONS, found, expected, fix)
        if addon.name != METALLB:
            continue
        owners = topology.address_owners()
        if endpoint := topology.settings["kube_ha_address"]:
            owners.setdefault(str(endpoint), "kube_ha_address")
        for text in addon.values["addresses"]:
            first, last = address_range(text)
            for address, owner in owners.items():
                if ip_address(address).version == first.version and first <= ip_address(address) <= last:
                    found = f"metallb: {text} includes {address} of {owner}"
                    yield PreflightFinding("value", INVENTORY, ADDONS, found, "unused addresses", "change addresses")


def unmirrored_registries(context: PreflightContext) -> Findings:
    """Warn about an add-on's registry without a mirror. Hosts that need a preset hardly reach a public registry.

    It is no check of the inventory, because those run whenever a play loads the topology, and this one reads files.
    """
    topology = context.topology
    if topology.settings["kube_source"] == "local" or "kubeadm_network_addons" not in topology.inventory.requested:
        return
    downloads = {}
    for host, _info in context.managing(CONTAINER_RUNTIME, set(topology.kubeadm_nodes)):
        mirrors = host.settings["kube_mirrors"] or ()
        if any(is_preset_mirror(mirror.upstream, mirror.url) for mirror in mirrors):
            downloads[host.name] = Downloads(mirrors)
    if not downloads:
        return
    users: dict[str, list[str]] = {}
    for addon in topology.settings[ADDONS] or ():
        if not addon.is_present:
            continue
        for registry in sorted(known_registries(addon)):
            users.setdefault(registry, []).append(addon.name)
    findings: list[PreflightFinding] = []
    for registry, names in users.items():
        found = f"no mirror of {registry}, which has images of {abbreviate(names)}"
        fix = f"add a mirror; if the hosts reach the registry itself, add {registry}: https://{registry}"
        if preset := preset_of(registry):
            fix = f"add {preset} to the list, or another mirror; see docs/mirrors.md"
        hosts = (host for host, own in downloads.items() if not own.registry_mirrors(registry))
        expected = "a mirror of each registry of the add-ons"
        findings += (PreflightFinding("value", host, "kube_mirrors", found, expected, fix, WARNING) for host in hosts)
    yield from merge_duplicates(findings, len(downloads))


def known_registries(addon: Addon) -> set[str]:
    """Return the registries of an add-on's images, as far as they are known without a download or a build.

    The images of a chart are unknown. So are those of a kustomization, which can rename them.
    """
    if addon.is_named:
        return {image.partition("/")[0] for image in addon.named_images()}
    try:
        documents = load([local_path(path) for path in addon.src], list(addon.definition) or None, select=_plain_files)
    except InputError:  # `sources` or the build reports it.
        return set()
    return {image.partition("/")[0] for document in documents.documents for image in container_images(document.value)}


def _plain_files(files: list[str]) -> list[str]:
    return [] if any(Path(file).name in KUSTOMIZATION_FILES for file in files) else files


def _missing(addon: Addon) -> Iterator[tuple[str, str, str]]:
    if addon.chart and not shutil.which("helm"):
        yield f"{addon.name}: helm is not in PATH", "Helm 4 on the controller", "install Helm"
    for path in [addon.chart] if addon.chart and not addon.has_remote_chart else addon.src:
        source = Path(local_path(path))
        if not source.exists():
            expected = f"a path on the controller; relative paths start at {os.getcwd()}"
            yield f"{addon.name}: {path!r} does not exist", expected, "correct the path"
        elif not addon.chart and (source / CHART_FILE).exists():
            yield f"{addon.name}: {path!r} is a chart", "manifests or a kustomization", "replace src with chart"
        elif _is_kustomization(source) and not any(map(shutil.which, ("kustomize", "kubectl"))):
            yield f"{addon.name}: neither kubectl nor kustomize is in PATH", "one on the controller", "install kubectl"


def _is_kustomization(source: Path) -> bool:
    return any(source.name == name or (source / name).exists() for name in KUSTOMIZATION_FILES)
