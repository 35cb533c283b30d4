# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The configuration files that the inventory gives to the components of the control plane."""

from __future__ import annotations

import json
import re
from collections.abc import Collection, Iterator
from typing import NamedTuple

from .._base.errors import Problem
from .._kube.api.objects import mapping, mappings, text
from .._kubeadm.config import deep_merge
from .._kubeadm.fields import Document
from .._kubeadm.paths import KUBERNETES_DIR
from .._security.security import DIRECTORY


class ConfigFile(NamedTuple):
    """`flag` names `path`, and `defaults` are the fields that the variable need not have."""

    variable: str
    flag: str
    path: str
    defaults: Document
    volume: str = ""  # unless kubeadm mounts the path

    def text(self, config: Document) -> str:
        """Return the content of the file."""
        return json.dumps(deep_merge(self.defaults, config), indent=2, sort_keys=True) + "\n"

    @property
    def section(self) -> Document:
        """What the component needs in the ClusterConfiguration."""
        volume = {"hostPath": self.path, "mountPath": self.path, "readOnly": True, "pathType": "File"}
        volumes = [{"name": self.volume, **volume}] if self.volume else []
        return {"extraArgs": [{"name": self.flag, "value": self.path}], "extraVolumes": volumes}


SCHEDULER = ConfigFile(
    "kube_scheduler_config",
    "config",
    f"{DIRECTORY}/scheduler.yaml",
    {
        "apiVersion": "kubescheduler.config.k8s.io/v1",
        "kind": "KubeSchedulerConfiguration",
        # With a file, kube-scheduler ignores its flag for this (cmd/kube-scheduler/app/options, 1.34).
        "clientConnection": {"kubeconfig": f"{KUBERNETES_DIR}/scheduler.conf"},
    },
    "quorum-kube-scheduler",
)
AUTHENTICATION = ConfigFile(
    "kube_authentication_config",
    "authentication-config",
    f"{DIRECTORY}/authentication.yaml",
    # Kubernetes 1.33 lacks v1, which has the same fields.
    {"apiVersion": "apiserver.config.k8s.io/v1beta1", "kind": "AuthenticationConfiguration"},
)
CONFIG_FILES = {"kube-apiserver": AUTHENTICATION, "kube-scheduler": SCHEDULER}

# The probes of the kubelet and the load balancers, the version check of the role, and the discovery of a join.
ANONYMOUS_PATHS = (
    "/healthz",
    "/livez",
    "/readyz",
    "/version",
    "/api/v1/namespaces/kube-public/configmaps/cluster-info",
)


def without_secrets(content: str) -> str:
    """Return the content of a file without the private keys of the scheduler's extenders."""
    return re.sub(r'("keyData": )"[^"]*"', r'\1"(secret)"', content)


def profile_problems(config: Document) -> Iterator[Problem]:
    """Yield a problem if a valid KubeSchedulerConfiguration leaves the pods without a scheduler."""
    names = [text(profile.get("schedulerName")) for profile in mappings(config.get("profiles"))]
    if any(names) and "default-scheduler" not in names:
        expected = "one with that schedulerName, or pods that name no scheduler stay Pending, such as CoreDNS"
        yield Problem(f"{SCHEDULER.variable}: profiles", "no profile default-scheduler", expected)


def authentication_problems(config: Document, flags: Collection[str]) -> Iterator[Problem]:
    """Yield what would break health checks and joins, or contradicts flags of the API server."""
    anonymous = mapping(config.get("anonymous"))
    allowed = {text(condition.get("path")) for condition in mappings(anonymous.get("conditions"))}
    lacking = [path for path in ANONYMOUS_PATHS if not anonymous.get("enabled") or (allowed and path not in allowed)]
    if config.get("anonymous") is not None and lacking:
        expected = (
            "enabled: true, and no conditions or one for each of these, because health checks and joins need them"
        )
        yield Problem(f"{AUTHENTICATION.variable}: anonymous", f"no access to {', '.join(lacking)}", expected)
    if not config:
        return
    # kubernetes/kubernetes pkg/kubeapiserver/options/authentication.go, 1.34
    for flag in sorted(flags):
        if flag.startswith("oidc-") or (flag == "anonymous-auth" and anonymous):
            yield Problem(AUTHENTICATION.variable, f"the API servers also have --{flag}", "only one of both")
