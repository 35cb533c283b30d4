# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the values that an update removes: the last manifest has set them, and the new one omits them.

Upstream: the functions `SetDefaults_…` in kubernetes `pkg/apis/*/v1/defaults.go` (1.28 - 1.38).
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from ...api.applied_fields import FieldTree, item_key
from ...api.objects import mapping, mappings

DEFAULTS = {
    "attachRequired": True,
    "completionMode": "NonIndexed",
    "podManagementPolicy": "OrderedReady",
    "preemptionPolicy": "PreemptLowerPriority",
    "protocol": "TCP",
    "reclaimPolicy": "Delete",
    "volumeBindingMode": "Immediate",
    "volumeLifecycleModes": ["Persistent"],
    "volumeMode": "Filesystem",
}
# Fields whose zero value is a setting. For the others, it asks for the default.
POINTERS = frozenset(["allowPrivilegeEscalation", "attachRequired", "automountServiceAccountToken"]).union(
    ["backoffLimitPerIndex", "completions", "enableServiceLinks", "fsGroup", "optional", "privileged"],
    ["readOnlyRootFilesystem", "runAsGroup", "runAsNonRoot", "runAsUser", "storageClassName"],
)
# Only a manifest sets these fields, so they count as applied in an object without a record.
ALWAYS_APPLIED: FieldTree = {
    **{name: {} for name in ("binaryData", "data", "immutable", "nodeTopology", "parameters", "preemptionPolicy")},
    **{name: {} for name in ("reclaimPolicy", "volumeBindingMode")},
    "spec": {
        **{name: {} for name in ("completionMode", "podFailurePolicy", "podManagementPolicy", "scopes")},
        **{name: {} for name in ("serviceName", "successPolicy", "volumeClaimTemplates", "volumeMode")},
    },
}
_RESTORED_VALUES = {
    **DEFAULTS,
    "completions": 1,
    "defaultMode": 0o644,
    "dnsPolicy": "ClusterFirst",
    "enableServiceLinks": True,
    "restartPolicy": "Always",
    "revisionHistoryLimit": 10,
    "schedulerName": "default-scheduler",
    "serviceAccountName": "default",
    "terminationGracePeriodSeconds": 30,
}
# The API server may restore these fields with the value that they had.
_RESTORED = frozenset(["allocationMode", "apiGroup", "apiVersion", "cachingMode", "count", "divisor"]).union(
    ["expirationSeconds", "failureThreshold", "fsGroupPolicy", "fsType", "healthCheckNodePort", "hostPort"],
    ["imagePullPolicy", "iscsiInterface", "keyring", "kind", "maxExpirationSeconds", "operator", "optional"],
    ["path", "periodSeconds", "podCIDR", "podCIDRs", "pool", "pullPolicy", "resizePolicy", "scheme"],
    ["serviceAccount", "status", "storageMode", "successThreshold", "terminationMessagePath"],
    ["terminationMessagePolicy", "timeoutSeconds", "type", "user"],
)
# Helm owns these even if they were empty, and admission may have filled them.
_ALWAYS_PRESENT = ("metadata", "resources", "securityContext")
_MAPS = ("annotations", "data", "labels", "matchLabels", "nodeSelector", "parameters", "volumeAttributes")

Path = tuple[str, ...]
"""Field names. The item of a list is its key in brackets."""


def removed_fields(new: Any, old: Any, applied: FieldTree, path: Path = ()) -> Iterator[Path]:
    """Yield the applied fields that `new` omits, unless a default may restore their value in `old`."""
    if isinstance(old, list):
        new, old = ({item_key(each): each for each in mappings(side)} for side in (new, old))
        for key in filter(old.__contains__, applied):
            item = (*path, f"[{key}]")
            yield from removed_fields(new[key], old[key], applied[key], item) if key in new else [item]
        return
    new, old = mapping(new), mapping(old)
    for name in filter(old.__contains__, applied):
        if not (path and path[-1] in _MAPS) and _is_restored(name, old[name], new):
            continue
        if applied[name]:
            yield from removed_fields(new.get(name), old[name], applied[name], (*path, name))
        elif name not in new and name not in _ALWAYS_PRESENT:
            yield (*path, name)


def _is_restored(name: str, value: Any, siblings: Any) -> bool:
    if name == "requests" and "limits" in siblings:  # the default in a Pod
        return True
    if (name, value) == ("protocol", "HTTP1"):  # the default of `httpGet` in a Pod
        return True
    if name == "serviceAccountName" and siblings.get("serviceAccount"):
        return True
    return not (value or name in POINTERS) or name in _RESTORED or value == _RESTORED_VALUES.get(name)
