# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The trials of a release share the results for the objects that a fix does not touch."""

from __future__ import annotations

from ansible_collections.quorum.kube.plugins.module_utils._kube.api.workloads import pod_templates
from ansible_collections.quorum.kube.plugins.module_utils._kube.resources.limit_ranges import parse_limit_range
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.checks.validation import Validation
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.request.request import read_request
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.gated import options

POD = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web"}, "spec": {"containers": [{"name": "web"}]}}
DEFAULTS = {"metadata": {"name": "l"}, "spec": {"limits": [{"type": "Container", "defaultRequest": {"cpu": "1"}}]}}


def test_the_qos_of_an_unchanged_object_follows_a_changed_limit_range():
    request = read_request(options(definition=[POD]))
    validation = Validation(request)
    (owner,), _usable = validation.of(request.manifests.documents.documents)
    (template,) = pod_templates(POD)

    classes = [validation.qos_of(owner, template, ranges).qos_class for ranges in ([], [parse_limit_range(DEFAULTS)])]

    assert ["BestEffort", "Burstable"] == classes
