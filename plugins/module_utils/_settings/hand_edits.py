# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide which edits of a static pod or of kubeadm-config a run undoes.

It restores what is missing, the values that kubeadm itself chooses, and the security settings. Other additions stay,
and so does another value for a flag that only tunes a component.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator
from typing import Any, Optional

from .._kubeadm.fields import Change, Fields, Path
from .._security.security import HARDENING_FLAGS

# What a flag's values must not match (CIS Kubernetes Benchmark 1.12, 1.2 to 1.4, and the flags' reference, 1.34).
_ANY, _FALSE, _TRUE = "", "(?i)(^|,)(0|f|false)$", "(?i)(^|,)(|1|t|true)$"
_WEAK_VALUES = {
    "authentication-skip-lookup": _TRUE,
    "authorization-always-allow-paths": r"\*",
    "authorization-config": _ANY,  # It replaces authorization-mode.
    "authorization-mode": "AlwaysAllow|ABAC|^(?!.*Node)|^(?!.*RBAC)",
    "disable-admission-plugins": "Certificate|NamespaceLifecycle|NodeRestriction|PodSecurity|ServiceAccount|Admission",
    "enable-admission-plugins": "^(?!.*NodeRestriction)",
    "profiling": _TRUE,
    "service-account-extend-token-expiration": _TRUE,
    "service-account-lookup": _FALSE,
    "tls-min-version": "VersionTLS1[01]",
    "token-auth-file": _ANY,
    "use-service-account-credentials": _FALSE,
}
# These can have more values than kubeadm gives them.
_LISTS = (
    "authorization-mode",
    "controllers",
    "enable-admission-plugins",
    "kubelet-preferred-address-types",
    "service-account-issuer",
    "service-account-key-file",
)
# Other steps change these, because more than the manifest depends on them.
_CHANGED_ELSEWHERE = ("advertise-address", "etcd-servers", "secure-port")


def weakened_fields(cluster: Fields) -> Iterator[Path]:
    """Yield the flags of a ClusterConfiguration that turn a protection off."""
    return (path for path, entries in cluster.items() if path[1:2] == ("extraArgs",) and _is_weak(path[-1], entries))


def repair(change: Change, tunable: Collection[Path]) -> Optional[Change]:
    """Return what undoes a difference between a static pod (`old`) and kubeadm's (`new`); None if it stays.

    `tunable` are the flags, variables and volumes that come from the ClusterConfiguration.
    """
    name = change.path[1]
    if change.old is None:
        return change
    if change.path[0] == "extraArgs" and _is_weak(name, change.old):
        if name == "enable-admission-plugins" and change.new:
            plugins = dict.fromkeys(filter(None, [*_values(change.new), *_values(change.old)]))
            return change._replace(new=[{"name": name, "value": ",".join(plugins)}])
        return change
    if change.new is None or name in _CHANGED_ELSEWHERE:
        return None
    if name in _LISTS and set(_values(change.new)) <= set(_values(change.old)):
        return None
    return change if change.path not in tunable or name in HARDENING_FLAGS else None


def _values(entries: Any) -> list[str]:
    return [value for entry in entries for value in str(entry.get("value", "")).split(",")]


def _is_weak(name: str, entries: Any) -> bool:
    return name in _WEAK_VALUES and bool(re.search(_WEAK_VALUES[name], ",".join(_values(entries))))
