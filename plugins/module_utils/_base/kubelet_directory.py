# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What kubeadm and the kubelet create in the kubelet's directory.

Sources, in kubernetes 1.38: pkg/kubelet/kubeletconfig/defaults.go, and the state files of the kubelet's managers.
"""

from __future__ import annotations

KUBELET_DIR = "/var/lib/kubelet"
_ENTRIES = (
    *("checkpoints", "device-plugins", "image_manager", "pki", "plugin-containers", "plugins", "plugins_registry"),
    *("pod-resources", "pods", "pods-api", "config.yaml", "instance-config.yaml", "kubeadm-flags.env"),
)


def is_of_kubelet(name: str) -> bool:
    """Return whether an entry of that directory belongs to the node, unlike a registry login in config.json."""
    return name in _ENTRIES or name.endswith("_state")
