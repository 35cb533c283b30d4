# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The API does not expose the default Pod Security level, so the role kubeadm records it in a label of kube-system."""

from __future__ import annotations

EXEMPT_NAMESPACE = "kube-system"
DEFAULT_LEVEL_LABEL = "pod-security.quorum.kube/default"
