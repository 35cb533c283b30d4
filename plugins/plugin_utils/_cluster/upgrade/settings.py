# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find flags, feature gates and API versions in the configuration that the target version rejects."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

from ....module_utils._base.errors import InputError
from ....module_utils._base.log_text import excerpt
from ....module_utils._base.minors import REMOVED
from ....module_utils._base.unmanaged import KUBELET
from ....module_utils._kube.api.feature_gates import GATES
from ....module_utils._kube.api.versions import parse_feature_gates
from ....module_utils._kube.validation.objects.removed_apis import REMOVED_APIS
from ....module_utils._kube.validation.objects.served_apis import has_api_version
from ....module_utils._kubeadm.paths import KUBELET_CONFIG, manifest_path
from ....module_utils._kubeadm.static_pods import COMPONENTS, RESTARTED_AT
from ....module_utils._kubeadm.versions import supported
from ....module_utils._kubelet.kubelet_files import lost_edits
from ..inventory.findings import WARNING, PreflightFinding
from .context import CLUSTER, Findings, UpgradeContext, load_mapping, version_of

CHECK = "upgrade"
_REMOVED_BY_KUBEADM = ("/var/lib/kubelet/kubeadm-flags.env", "pod-infra-container-image")
_FLAG = re.compile(r"""(?<![\w-])--([\w-]+)(?:[= ]\\?["']?(?!-)([^\s"'\\]*))?""")
_ENTRY = re.compile(r"([\w./-]+)(?:\s*=\s*(\w+))?")
# The flags have their own check. kubeadm derives the threshold from the timeout of the run that wrote the manifest.
_NOT_COMPARED = (".command", ".startupProbe.failureThreshold", RESTARTED_AT)
_KUBEADM_CONFIG = "ConfigMap kubeadm-config"


class _Source(NamedTuple):
    host: str
    place: str
    component: str
    flags: list[tuple[str, str]]
    feature_gates: Mapping[str, Any]


def removed_settings(context: UpgradeContext) -> Findings:
    """Report the settings with which a component of the target version does not start."""
    has_site = supported(context.oldest)
    for source in _sources(context):
        for found in _rejections(source, context.target.minor):
            expected = f"settings that {source.component} {context.target} accepts"
            fix = "remove it from the inventory and run quorum.kube.site with the running version, or remove it there"
            yield PreflightFinding(CHECK, source.host, source.place, found, expected, fix if has_site else "remove it")
        # GATES begins with the versions that the roles support.
        unknown = [name for name in _feature_gates(source) if name not in GATES and source.component != "kubeadm"]
        if unknown and not has_site:
            found = f"not checked: the feature gate {excerpt(', '.join(unknown))}, which 1.33 may lack"
            expected = f"feature gates that {source.component} {context.target} has"
            fix = "remove it, or the component may not start, and is rolled back"
            yield PreflightFinding(CHECK, source.host, source.place, found, expected, fix, WARNING)


def edited_manifests(context: UpgradeContext) -> Findings:
    """Report the flags and fields that would be lost, because kubeadm generates the manifests again."""
    for host, node in context.nodes.items():
        for component, generated in node.generated_manifests.items():
            current = load_mapping(node.files.get(manifest_path(component), ""))
            if fields := ", ".join(_edited_fields(current, load_mapping(generated), "")):
                found, fix = f"the upgrade drops or changes {fields}", "repeat the edit afterward, if you need it"
                expected = "the manifest that kubeadm generates"
                yield PreflightFinding("upgrade-manifests", host, f"{component}.yaml", found, expected, fix, WARNING)
        for component, flags in node.edited_flags.items():
            if flags:
                found = f"the upgrade would drop or change {', '.join(flags)}"
                fix = "set it in kubeadm_cluster_configuration, and run quorum.kube.site with the running version"
                if not supported(context.oldest):
                    fix = "add it to extraArgs there: kubectl edit --namespace=kube-system configmap/kubeadm-config"
                expected = f"the flags of the {_KUBEADM_CONFIG}"
                yield PreflightFinding("upgrade-manifests", host, f"{component}.yaml", found, expected, fix)


def edited_kubelets(context: UpgradeContext, upgraded: set[str]) -> Findings:
    """Report what an unmanaged kubelet would lose. No drop-in keeps its settings when kubeadm writes config.yaml."""
    shared = context.configuration("kubelet-config", "kubelet")
    # In the middle of an upgrade, the ConfigMap has the defaults of a newer kubeadm.
    minor = context.stored_version.minor
    for host, node in context.nodes.items():
        is_due = host in upgraded and version_of(node.binaries.get("kubelet", "")).minor == minor
        if shared and is_due and KUBELET in context.topology["by_name"][host]["unmanaged"]:
            try:
                fields = ", ".join(lost_edits(load_mapping(node.kubelet_config), shared))
            except InputError:  # The kubelet has no such fields.
                continue
            if fields:
                found, expected = f"the upgrade would drop or change {fields}", "the ConfigMap kubelet-config"
                fix = "set it in that ConfigMap, or manage kubelet and set it in kubeadm_kubelet_configuration"
                yield PreflightFinding("upgrade-manifests", host, KUBELET_CONFIG, found, expected, fix)


def stray_manifests(context: UpgradeContext) -> Findings:
    """Report other files in the manifest directory. A second copy can keep the old version running."""
    for host, node in context.nodes.items():
        for path, component in node.stray_manifests.items():
            if component:
                found, fix = f"a second manifest of {component}", "move it out of the directory"
                yield PreflightFinding("upgrade-manifests", host, path, found, "one", fix)
            else:
                found, fix = "the kubelet reads it as a static pod", "upgrade it yourself, or move it away"
                yield PreflightFinding("upgrade-manifests", host, path, found, "only kubeadm's files", fix, WARNING)


def _edited_fields(current: Any, generated: Any, path: str) -> Iterator[str]:
    """Yield the paths at which `current` has a value that `generated` lacks."""
    generated = {} if generated is None and path.endswith("annotations") else generated
    if isinstance(current, list) and isinstance(generated, list):
        current, generated = _by_name(current), _by_name(generated)
    if isinstance(current, dict) and isinstance(generated, dict):
        for key, value in current.items():
            if not (field := f"{path}.{key}".lstrip(".")).endswith(_NOT_COMPARED):
                yield from _edited_fields(value, generated.get(key), field)
    elif current != generated and current not in (None, {}, []):
        yield path


def _by_name(items: list[Any]) -> dict[str, Any]:
    return {str(item.get("name", index) if isinstance(item, dict) else index): item for index, item in enumerate(items)}


def extra_args(section: Mapping[str, Any] | None) -> list[tuple[str, str]]:
    """Return the names and values of the flags in a section of the ClusterConfiguration."""
    return [(arg["name"], arg.get("value", "")) for arg in (section or {}).get("extraArgs") or []]


def _sources(context: UpgradeContext) -> Iterator[_Source]:
    """Yield what the new components will read. Their manifests come from the ClusterConfiguration."""
    cluster = context.cluster_configuration
    yield _Source(CLUSTER, _KUBEADM_CONFIG, "kubeadm", [], cluster.get("featureGates") or {})
    for component, section in zip(COMPONENTS, ("apiServer", "controllerManager", "scheduler")):
        yield _Source(CLUSTER, _KUBEADM_CONFIG, component, extra_args(cluster.get(section)), {})
    for component, name, key in (("kubelet", "kubelet-config", "kubelet"), ("kube-proxy", "kube-proxy", "config.conf")):
        gates = context.configuration(name, key).get("featureGates") or {}
        yield _Source(CLUSTER, f"ConfigMap {name}", component, [], gates)
    for host, node in context.nodes.items():
        for path in sorted(node.files.keys() - map(manifest_path, (*COMPONENTS, "etcd"))):
            text = re.sub(r"(?m)^\s*[#;].*", "", node.files[path])
            yield _Source(host, path, "kubelet", _FLAG.findall(text), load_mapping(text).get("featureGates") or {})


def _feature_gates(source: _Source) -> dict[str, Any]:
    gates = dict(source.feature_gates)
    for spelling, value in source.flags:
        if spelling.replace("_", "-") == "feature-gates":
            gates.update((name, enabled.lower() in ("1", "t", "true")) for name, enabled in _ENTRY.findall(str(value)))
    return gates


def _rejections(source: _Source, minor: int) -> Iterator[str]:
    for spelling, value in source.flags:
        flag, entries = spelling.replace("_", "-"), _ENTRY.findall(str(value))
        removed = REMOVED.get((source.component, flag))
        if removed and removed <= minor and (source.place, flag) != _REMOVED_BY_KUBEADM:
            yield f"--{flag}, which 1.{removed} has removed"
        elif flag == "runtime-config":
            versions = ("/".join(entry[0].split("/")[:2]) for entry in entries)
            yield from (f"--{flag} names the removed API {name}" for name in versions if _is_removed_api(name, minor))
    for name, enabled in _feature_gates(source).items():
        if REMOVED.get(("kubeadm", name), minor + 1) <= minor:
            yield f"{name}: kubeadm 1.{minor} has no such feature gate"
        elif name in GATES:
            try:
                parse_feature_gates(f"1.{minor}", {name: enabled})
            except InputError as error:
                yield f"{name}: {error.problems[0].found}"


def _is_removed_api(version: str, minor: int) -> bool:
    has_lost_kinds = any(key[0] == version for key in REMOVED_APIS)
    return has_lost_kinds and not has_api_version(version, parse_feature_gates(f"1.{minor}", None))
