# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The configuration files that the inventory gives to the components of the control plane."""

from __future__ import annotations

import json
from typing import NamedTuple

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
CONFIG_FILES = {"kube-scheduler": SCHEDULER}
