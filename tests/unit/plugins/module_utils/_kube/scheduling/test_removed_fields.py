# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whether an apply starts a rollout, if the manifest only lacks something, or is that of an earlier revision."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.apply_methods import CLIENT_SIDE, MANIFEST
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.stored_object import after_apply
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.workloads import pod_templates
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.cluster.snapshot import Snapshot
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.cluster.updates import Updates

SELECTOR = {"nodeSelector": {"disk": "ssd", "zone": "a"}}


def pod_spec(image="web:1", **fields):
    return {"containers": [{"name": "web", "image": image}], **fields}


def deployment(spec, managers=(), **status):
    fields = {"f:spec": {"f:template": {"f:spec": {"f:nodeSelector": {}}}}}
    metadata = {"name": "web", "managedFields": [{"manager": name, "fieldsV1": fields} for name in managers]}
    template = {"replicas": 2, "template": {"spec": spec}}
    if CLIENT_SIDE.manager in managers:
        metadata["annotations"] = {"kubectl.kubernetes.io/last-applied-configuration": json.dumps({"spec": template})}
    return {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": metadata, "spec": template, "status": status}


def pod(spec, revision="a", ready="True"):
    return {
        "kind": "Pod",
        "metadata": {"labels": {"pod-template-hash": revision}},
        "spec": {**spec, "nodeName": "n1"},
        "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": ready}]},
    }


def changes_pods(spec, stored, pods, method=MANIFEST):
    manifest, snapshot = after_apply(deployment(spec), stored, method)[0], Snapshot([stored])
    (template,) = pod_templates(manifest)
    snapshot.replaced[template.key] = pods
    return Updates(snapshot, [manifest], "default", method).changes_pods(template)


@pytest.mark.parametrize(
    ("expected", "fields", "method", "managers"),
    [
        pytest.param(True, {}, MANIFEST, [MANIFEST.manager], id="its own field"),
        pytest.param(False, {}, MANIFEST, [MANIFEST.manager, "other"], id="another manager keeps it"),
        pytest.param(False, {}, MANIFEST, [], id="a webhook has added it"),
        pytest.param(True, {}, CLIENT_SIDE, [CLIENT_SIDE.manager, "other"], id="a patch ignores other managers"),
        pytest.param(True, {"nodeSelector": {"disk": "ssd"}}, MANIFEST, ["other"], id="one key"),
        pytest.param(True, {"nodeSelector": None}, MANIFEST, ["other"], id="null"),
        pytest.param(False, SELECTOR, MANIFEST, [MANIFEST.manager], id="no edit"),
    ],
)
def test_a_removed_field_is_a_change(expected, fields, method, managers):
    stored = pod_spec(**SELECTOR)

    assert expected == changes_pods(pod_spec(**fields), deployment(stored, managers), [pod(stored)] * 2, method)


@pytest.mark.parametrize(
    ("expected", "pods"),
    [
        pytest.param(False, [pod(pod_spec())] * 2, id="all are ready"),
        pytest.param(True, [pod(pod_spec()), pod(pod_spec(), ready="False")], id="one is not ready"),
        pytest.param(True, [pod(pod_spec()), pod(pod_spec(), "b")], id="two revisions look alike"),
        pytest.param(True, [pod(pod_spec())], id="too few"),
    ],
)
def test_the_way_back_needs_enough_ready_pods(expected, pods):
    stored = deployment(pod_spec("web:2"), observedGeneration=2)

    assert expected == changes_pods(pod_spec(), stored, [*pods, pod(pod_spec("web:2"), "new", "False")])
