# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The name of the ClusterRole and its binding, which exist while the built-in network enforces NetworkPolicy."""

from __future__ import annotations

POLICY_ROLE = "quorum-kube:network-policy"
