# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The namespaces of a pod network that become privileged."""

from __future__ import annotations

from ansible_collections.quorum.kube.plugins.filter.internal.unlabeled_namespaces import unlabeled_namespaces

DOCUMENTS = """
---
{kind: Namespace, metadata: {name: cilium}}
---
{kind: Namespace, metadata: {name: default}}
---
{kind: Namespace, metadata: {name: chosen, labels: {pod-security.kubernetes.io/enforce: restricted}}}
---
{kind: DaemonSet, metadata: {name: agent, namespace: other}}
---
"""
LIST = "{kind: List, items: [{kind: Namespace, metadata: {name: calico, labels: null}}]}"


def test_only_namespaces_of_the_manifests_without_a_level_are_listed():
    assert ["calico", "cilium"] == unlabeled_namespaces([DOCUMENTS, LIST])
