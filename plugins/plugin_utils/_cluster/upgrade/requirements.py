# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What newer versions of Kubernetes need from a host, and an upgrade does not change."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

from ....module_utils._base.minimums import is_older
from ....module_utils._kubeadm.paths import KUBELET_DROP_IN
from ....module_utils._kubeadm.versions import parse_version
from ..inventory.findings import PreflightFinding, abbreviate
from ..preflight.checks.system import LAST_CGROUP_V1_VERSION
from .context import Findings, UpgradeContext, load_mapping

# The oldest series by the first minor version that needs it (containerd 2.4, RELEASES.md, "Kubernetes Support").
# That table starts 1.36 at 2.2. The kubelet itself asks only for the CRI method RuntimeConfig of 2.0 (KEP-4033).
_CONTAINERD = {35: "1.7", 36: "2.0"}


class _Lack(NamedTuple):
    check: str
    host: str
    minor: int  # the first that needs it
    found: str
    needed: str
    fix: str


def findings(context: UpgradeContext) -> Findings:
    """Report the hosts that cannot run a version of the path."""
    # Of two requirements for one program, the later one remains.
    lacks = {(lack.host, lack.check): lack for lack in _lacks(context) if lack.minor <= context.target.minor}
    for lack in lacks.values():
        found, expected = f"{context.target} with {lack.found}", f"{lack.needed} from Kubernetes 1.{lack.minor}"
        yield PreflightFinding(lack.check, lack.host, "kube_version", found, expected, lack.fix)


def notes(context: UpgradeContext) -> list[str]:
    """Return what the versions after the target will need."""
    hosts: dict[tuple[int, str], list[str]] = {}
    for lack in _lacks(context):
        if lack.minor > context.target.minor:
            hosts.setdefault((lack.minor, lack.needed), []).append(lack.host)
    return [
        f"a later upgrade to 1.{minor} needs {needed} on {abbreviate(names)}"
        for (minor, needed), names in sorted(hosts.items())
    ]


def _lacks(context: UpgradeContext) -> Iterator[_Lack]:
    kubelet = context.configuration("kubelet-config", "kubelet")
    # The kubelet reports the runtime that it uses, wherever its binary is.
    infos = {node["metadata"]["name"]: node["status"].get("nodeInfo", {}) for node in context.of_kind("Node")}
    for host, name in context.node_names.items():
        node = context.nodes[host]
        allows_v1 = {**kubelet, **load_mapping(node.files.get(KUBELET_DROP_IN, ""))}.get("failCgroupV1") is False
        if not (node.has_cgroup_v2 or allows_v1):
            fix = "boot with systemd.unified_cgroup_hierarchy=1"
            yield _Lack("upgrade", host, LAST_CGROUP_V1_VERSION[1] + 1, "cgroup v1", "cgroup v2", fix)
        runtime, _separator, text = infos.get(name, {}).get("containerRuntimeVersion", "").partition("://")
        version = parse_version(text.partition("~")[0])  # Debian has versions such as 1.6.20~ds1.
        for minor, needed in _CONTAINERD.items():
            if runtime == "containerd" and version and is_older(str(version), needed):
                fix = "update containerd, or let site manage it; see docs/guides/existing-cluster.md"
                found = f"containerd {version}"
                yield _Lack("upgrade-containerd", host, minor, found, f"containerd {needed} or newer", fix)
