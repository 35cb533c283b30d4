# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Where the playbooks of etcd leave the manifests of a control plane that they have stopped."""

from __future__ import annotations

from .paths import KUBERNETES_DIR, MANIFESTS

STOPPED_MANIFESTS = f"{KUBERNETES_DIR}/quorum.kube.stopped"
STOPPED_FIX = f"repeat the interrupted etcd_restore or etcd_rotate_ca, or move them to {MANIFESTS}"
