# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The checks that show whether a cluster still does its job after a setting has changed. See docs/settings.md."""

from __future__ import annotations

CHECKS_BY_COMPONENT = {
    "kube-apiserver": ("token", "permissions", "apis", "new-pod", "new-service"),
    "kube-controller-manager": ("new-service",),
    "kube-proxy": ("new-service",),
    "kube-scheduler": (),
    "kubelet": ("dns",),
}
CHECKS = tuple(sorted({name for names in CHECKS_BY_COMPONENT.values() for name in names}))
"""The values of `kube_verify_ignore`."""
