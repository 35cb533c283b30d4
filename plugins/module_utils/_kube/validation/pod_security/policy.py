# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The policies that the labels of a namespace select (k8s.io/pod-security-admission 0.37, `api/helpers.go`)."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import NamedTuple

from ...api.objects import Object, field_at, mapping, mappings, text
from ...api.versions import FeatureGates
from ...resources.defaulting import default_pod_spec
from ..field import ErrorList
from ..pod.annotations import APPARMOR
from .checks import Pod, violations

LABEL = "pod-security.kubernetes.io/"
PRIVILEGED, BASELINE, RESTRICTED = LEVELS = "privileged", "baseline", "restricted"
LATEST = "latest"


class Policy(NamedTuple):
    """A level, and `latest` or a version such as `v1.30`."""

    level: str = PRIVILEGED
    version: str = LATEST

    def __str__(self) -> str:
        return f'"{self.level}:{self.version}"'

    def violations(self, metadata: Object, spec: Object, gates: FeatureGates, template: bool) -> dict[str, str]:
        """Return the detail for each reason why a pod fails. The fields of `spec` must have the right types.

        A `template` lacks the defaults that only Pods get, such as the host ports of `hostNetwork`.
        """
        if self.level == PRIVILEGED:
            return {}
        minor = gates.version.minor if self.version == LATEST else min(int(self.version[3:]), gates.version.minor)
        spec = _without_disabled(default_pod_spec(spec, gates, template=template), gates)
        lists = (spec.get(name) for name in ("initContainers", "containers", "ephemeralContainers"))
        containers = [_without_disabled(container, gates) for each in lists for container in mappings(each)]
        annotations = {str(key): value for key, value in mapping(metadata.get("annotations")).items()}
        if not template and gates.has("apparmor has fields") and field_at(spec, "os.name") != "windows":
            for container in containers:
                _sync_apparmor(container, spec, annotations, gates)
        pod = Pod(annotations, spec, containers, minor, gates.has("apparmor has fields"))
        return dict(violations(pod, self.level == RESTRICTED))


class NamespacePolicies(NamedTuple):
    """The policies of a namespace, and the errors of its labels. An invalid label counts as absent."""

    enforce: Policy
    warn: Policy
    errors: ErrorList


def namespace_policies(labels: Mapping[str, str], default: str = PRIVILEGED) -> NamespacePolicies:
    """Parse the labels of a namespace. `default` is the cluster's level for `enforce` and `warn`."""
    errors = ErrorList()
    enforce, _audit, warn = (_parse(labels, LABEL + mode, default, errors) for mode in ("enforce", "audit", "warn"))
    if f"{LABEL}warn" not in labels and LEVELS.index(enforce.level) > LEVELS.index(warn.level):
        warn = enforce._replace(version=warn.version) if f"{LABEL}warn-version" in labels else enforce
    return NamespacePolicies(enforce, warn, errors)


def _parse(labels: Mapping[str, str], key: str, default: str, errors: ErrorList) -> Policy:
    level, version = labels.get(key, default), labels.get(f"{key}-version", LATEST)
    if level not in LEVELS:
        errors.invalid(f"metadata.labels[{key}]", level, f"must be one of {', '.join(LEVELS)}")
        level = default
    if not re.fullmatch(r"latest|v1\.(0|[1-9][0-9]{0,17})", version):
        errors.invalid(f"metadata.labels[{key}-version]", version, 'must be "latest" or "v1.x"')
        version = LATEST
    return Policy(level, version)


def _without_disabled(owner: Object, gates: FeatureGates) -> Object:
    """Return a pod spec or container with its own security context, without the fields that the API server drops."""
    is_kept = {
        "appArmorProfile": gates.has("apparmor has fields"),
        "cgroupOptions": gates.enabled("CgroupOptions"),
        "procMount": gates.enabled("ProcMountType"),
    }
    if not gates.enabled("CgroupNamespacesSupport"):
        owner = {**owner, "hostCgroupNamespace": None}
    fields = mapping(owner.get("securityContext")).items()
    return {**owner, "securityContext": {name: value for name, value in fields if is_kept.get(name, True)}}


def _sync_apparmor(container: Object, spec: Object, annotations: dict[str, str], gates: FeatureGates) -> None:
    """Copy the only forbidden profile between annotation and field (pkg/registry/core/pod applyAppArmorVersionSkew)."""
    key = APPARMOR + text(container.get("name"))
    own, inherited = (field_at(each, "securityContext.appArmorProfile.type") for each in (container, spec))
    if annotations.get(key) == "unconfined" and not own and inherited != "Unconfined":
        container["securityContext"]["appArmorProfile"] = {"type": "Unconfined"}
    elif (own or inherited) == "Unconfined" and not gates.has("apparmor fields are not copied to annotations"):
        annotations.setdefault(key, "unconfined")
