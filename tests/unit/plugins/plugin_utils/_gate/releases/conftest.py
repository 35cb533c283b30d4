# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""These tests run `kubectl-gate`, too."""

from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.cli.conftest import kubectl_gate

__all__ = ["kubectl_gate"]
