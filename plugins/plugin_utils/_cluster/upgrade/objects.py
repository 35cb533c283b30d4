# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks of the live cluster's objects and clients against the target version."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any

from ....module_utils._base.errors import InputError
from ....module_utils._base.log_text import excerpt
from ....module_utils._drain.force import parse_force
from ....module_utils._drain.modeling import predict
from ....module_utils._kube.api.findings import NOTE, Finding
from ....module_utils._kube.api.versions import default_feature_gates
from ....module_utils._kubeadm.versions import Version
from ..._gate.checks.checks import run_checks
from ..._gate.request.request import read_request
from ..addons.build import build_addon
from ..addons.checks import gate_options, gate_request
from ..inventory.findings import WARNING, PreflightFinding
from ..inventory.variables.addons import Addon
from .context import CLUSTER, Findings, UpgradeContext, version_of

CHECK = "upgrade-objects"
_NOT_BUILT = ("not built",)
_METADATA = ("annotations", "labels", "name", "namespace")
_TEMPLATE_OWNERS = ("CronJob", "DaemonSet", "Job", "Node", "ReplicaSet", "StatefulSet")
_UNCHECKED_KINDS = ("CSINode", "CSIStorageCapacity", "ConfigMap", "Node", "ReplicaSet", "VolumeAttachment")


def gate_findings(context: UpgradeContext) -> Findings:
    """Report what the gate finds with the target version, but not with the running one."""
    manifests = [_as_manifest(item) for item in context.objects if _is_declared(item)]
    if not manifests or context.oldest.minor == context.target.minor:
        return

    def new_findings(kept: Sequence[Mapping[str, Any]]) -> list[Finding]:
        known = set(map(_identity, _run_gate(kept, context.oldest)))
        findings = _run_gate(kept, context.target)
        return [finding for finding in findings if finding.severity != NOTE and _identity(finding) not in known]

    findings, omissions = predict(manifests, default_feature_gates(), new_findings)
    force, expected = parse_force(context.topology["drain_force"]), f"an object that works in {context.target}"
    for finding in (*(omission.finding for omission in omissions), *findings):
        subject, fix = finding.object, excerpt(finding.fix or "change the object")
        # A tenant must not be able to hold back a forced upgrade.
        is_forced = subject.namespace and force.covers((subject.kind, subject.namespace, subject.name))
        severity = WARNING if is_forced else finding.severity
        yield PreflightFinding(CHECK, CLUSTER, subject.title, excerpt(finding.message), expected, fix, severity)


def addon_findings(context: UpgradeContext) -> Findings:
    """Report the errors that the sources of an add-on have only with the target version, such as its `kubeVersion`.

    The tests check the named add-ons with each supported version.
    """
    for addon in context.addons:
        if not addon.is_present or addon.is_named or context.oldest == context.target:
            continue
        before, after = (_addon_errors(addon, version) for version in (context.oldest, context.target))
        place, expected = f"add-on {addon.name}", f"an add-on that works in {context.target}"
        if _NOT_BUILT in before and _NOT_BUILT in after:
            fix = "repair its source, or check its release notes"
            yield PreflightFinding(CHECK, CLUSTER, place, f"not checked: {after[_NOT_BUILT]}", expected, fix, WARNING)
            continue
        for message in (message for key, message in after.items() if key not in before):
            fix = "update it in kube_addons, and run quorum.kube.addons first"
            yield PreflightFinding(CHECK, CLUSTER, place, message, expected, fix)


def _addon_errors(addon: Addon, version: Version) -> dict[tuple[object, ...], str]:
    try:
        with build_addon(addon, str(version)) as built:
            params = {"namespace": addon.target_namespace, "kubernetes_version": str(version)}
            findings = run_checks(gate_request(built.documents, params), date.min).findings
    except InputError as error:
        return {_NOT_BUILT: "; ".join(f"{each.place}: {each.found}" for each in error.problems)}
    return {_identity(each): f"{each.object.title}: {each.message}" for each in findings if each.is_blocking}


def removed_apis(context: UpgradeContext) -> Findings:
    """Warn about requests to an API that goes away. The client can be a harmless one that lists all kinds."""
    used_apis = [api for node in context.nodes.values() for api in node.deprecated_apis]
    for api in used_apis:
        if api["removed_release"] and version_of(f"{api['removed_release']}.0")[:2] <= context.target[:2]:
            place = "{group}/{version} {resource}".format(**api)
            found = f"clients use this API, which {api['removed_release']} has removed"
            fix = "find them in the audit log by k8s.io/removed-release, and update them"
            yield PreflightFinding(CHECK, CLUSTER, place, found, "a newer API version", fix, WARNING)


def _is_declared(item: Mapping[str, Any]) -> bool:
    is_generated = any(owner["kind"] in _TEMPLATE_OWNERS for owner in item["metadata"].get("ownerReferences", ()))
    return item["kind"] not in _UNCHECKED_KINDS and not is_generated


def _as_manifest(item: Mapping[str, Any]) -> dict[str, Any]:
    metadata = {key: value for key, value in item["metadata"].items() if key in _METADATA}
    return {key: value for key, value in item.items() if key != "status"} | {"metadata": metadata}


def _identity(finding: Finding) -> tuple[object, ...]:
    """Leave out the message, whose wording changes between versions."""
    return finding.rule, finding.severity, finding.object, finding.field


def _run_gate(manifests: Sequence[Mapping[str, Any]], version: Version) -> Sequence[Finding]:
    if not manifests:
        return ()
    options = gate_options(definition=list(manifests), kubernetes_version=str(version))
    return run_checks(read_request(options), date.min).findings  # Only waivers need the date.
