# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The fields that a cluster snapshot keeps."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.snapshot_fields import (
    header_kinds,
    prune_object,
    snapshot_header,
)
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.cluster.snapshot import Snapshot

POD = {
    "apiVersion": "v1",
    "kind": "Pod",
    "metadata": {
        "name": "p",
        "namespace": "shop",
        "labels": {"app": "web"},
        "ownerReferences": [{"kind": "ReplicaSet"}],
        "resourceVersion": "7",
        "managedFields": [{}],
        "annotations": {
            "kubernetes.io/config.mirror": "x",
            "scheduling.k8s.io/group-name": "g",
            "kubectl.kubernetes.io/last-applied-configuration": "the password again",
            "vault.example/token": "hunter2",
            "plain": "hunter2",
        },
    },
    "spec": {
        "nodeName": "n",
        "containers": [
            {
                "name": "c",
                "image": "i",
                "command": ["run", "--password=hunter2"],
                "args": ["hunter2"],
                "env": [{"name": "PASSWORD", "value": "hunter2"}],
                "envFrom": [{"secretRef": {"name": "s"}}],
                "livenessProbe": {"httpGet": {"httpHeaders": [{"name": "Authorization", "value": "hunter2"}]}},
                "lifecycle": {"preStop": {"exec": {"command": ["hunter2"]}}},
                "resources": {"requests": {"cpu": "1"}},
                "ports": [{"containerPort": 80, "hostPort": 80}],
                "volumeMounts": [{"name": "token", "mountPath": "/var/run/secrets"}],
            }
        ],
        "volumes": [
            {"name": "token", "projected": {"sources": []}},
            {"name": "data", "persistentVolumeClaim": {"claimName": "data"}},
        ],
    },
    "status": {
        "phase": "Running",
        "podIP": "10.0.0.1",
        "message": "hunter2",
        "conditions": [{"type": "Ready", "status": "False", "reason": "r", "message": "hunter2"}],
        "containerStatuses": [
            {"name": "c", "ready": True, "lastState": {"terminated": {"message": "hunter2"}}, "resources": {}}
        ],
    },
}


def test_a_pod_keeps_scheduling_fields_and_no_secrets():
    assert {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {
            "name": "p",
            "namespace": "shop",
            "labels": {"app": "web"},
            "ownerReferences": [{"kind": "ReplicaSet"}],
            "annotations": {"kubernetes.io/config.mirror": "x"},
        },
        "spec": {
            "nodeName": "n",
            "containers": [
                {
                    "name": "c",
                    "image": "i",
                    "resources": {"requests": {"cpu": "1"}},
                    "ports": [{"containerPort": 80, "hostPort": 80}],
                }
            ],
            "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}],
        },
        "status": {
            "phase": "Running",
            "conditions": [{"type": "Ready", "status": "False", "reason": "r"}],
            "containerStatuses": [{"name": "c", "ready": True, "resources": {}}],
        },
    } == prune_object(POD)


def test_a_node_keeps_its_resources_and_drops_volatile_status():
    amounts = {"cpu": "1"}
    node = {
        "kind": "Node",
        "metadata": {"name": "n", "resourceVersion": "1"},
        "spec": {"taints": []},
        "status": {"allocatable": amounts, "conditions": [{"lastHeartbeatTime": "now"}], "nodeInfo": {}, "images": []},
    }

    assert {
        "kind": "Node",
        "metadata": {"name": "n"},
        "spec": {"taints": []},
        "status": {"allocatable": amounts, "images": []},
    } == prune_object(node)


def test_other_objects_lose_only_server_managed_metadata():
    service = {"kind": "Service", "metadata": {"name": "s", "uid": "u", "resourceVersion": "1"}, "spec": {"ports": []}}

    assert {**service, "metadata": {"name": "s", "uid": "u"}} == prune_object(service)


def test_the_kinds_of_a_snapshot_are_known_even_where_there_is_no_object():
    snapshot = Snapshot(
        [{"kind": "Node", "metadata": {"name": "n"}}, snapshot_header(["Node", "PersistentVolume"], "1.37.2")]
    )

    assert [True, True, False] == [snapshot.is_complete(kind) for kind in ("Node", "PersistentVolume", "StorageClass")]
    assert [] == snapshot.of("ClusterSnapshot")


def test_a_malformed_header_lists_no_kinds():
    assert ["Node"] == list(header_kinds({**snapshot_header([], ""), "kinds": ["Node", 7]}))
    assert [] == list(header_kinds({**snapshot_header([], ""), "kinds": "Node"}))
    assert [] == list(header_kinds({"kind": "List", "kinds": ["Node"]}))


@pytest.mark.parametrize("kind", ["CronJob", "DaemonSet", "Deployment", "Job", "ReplicaSet", "StatefulSet"])
def test_a_workload_keeps_its_template_without_secrets(kind):
    spec = {"template": {"metadata": POD["metadata"], "spec": POD["spec"]}}

    saved = str(prune_object({"kind": kind, "spec": {"jobTemplate": {"spec": spec}} if kind == "CronJob" else spec}))

    assert (True, False) == ("'hostPort': 80" in saved, "hunter2" in saved)


def test_a_crd_loses_descriptions_but_no_field_or_default_of_that_name():
    kept = {"properties": {"description": {"type": "string"}}, "default": {"description": "none"}}
    crd = {"kind": "CustomResourceDefinition", "spec": {"versions": [{"schema": {**kept, "description": "long"}}]}}

    assert {"versions": [{"schema": kept}]} == prune_object(crd)["spec"]


def test_a_pod_without_an_owner_keeps_its_fields_but_no_secrets():
    tolerations = [{"key": "team", "value": "db"}]

    saved = prune_object({**POD, "metadata": {}, "spec": {**POD["spec"], "tolerations": tolerations}})

    assert "hunter2" not in str(saved)
    assert POD["spec"]["containers"][0].keys() == saved["spec"]["containers"][0].keys()
    assert tolerations == saved["spec"]["tolerations"]


def test_a_recorded_command_line_is_dropped():
    annotations = {"kubernetes.io/change-cause": "kubectl set env deployment/web PASSWORD=hunter2 --record"}

    assert "hunter2" not in str(prune_object({"kind": "Deployment", "metadata": {"annotations": annotations}}))


CSI = {"csi": {"driver": "smb", "volumeAttributes": {"password": "hunter2"}}}
FLEX = {"flexVolume": {"driver": "smb", "options": {"password": "hunter2"}}}
LOGIN = "https://me:hunter2@example.com"
VOLUMES = {"volumes": [CSI, FLEX, {"gitRepo": {"repository": LOGIN}}]}

CLAIM = {"metadata": {"annotations": {"backup.example/key": "hunter2"}}}


@pytest.mark.parametrize(
    "value",
    [
        {"kind": "PersistentVolume", "spec": {"mountOptions": ["password=hunter2"], **CSI, **FLEX}},
        {"kind": "StorageClass", "parameters": {"key": "hunter2"}, "mountOptions": ["password=hunter2"]},
        {"kind": "VolumeAttributesClass", "parameters": {"key": "hunter2"}},
        {"kind": "VolumeAttachment", "spec": {"source": {"inlineVolumeSpec": CSI}}},
        {"kind": "VolumeAttachment", "status": {"attachmentMetadata": {"key": "hunter2"}}},
        {"kind": "Deployment", "spec": {"template": {"spec": VOLUMES}}},
        {"kind": "Pod", "metadata": POD["metadata"], "spec": VOLUMES},
        {"kind": "StatefulSet", "spec": {"volumeClaimTemplates": [CLAIM]}},
        {"kind": "ResourceClaimTemplate", "spec": CLAIM},
        {
            "kind": "DaemonSet",
            "spec": {"template": {"spec": {"volumes": [{"ephemeral": {"volumeClaimTemplate": CLAIM}}]}}},
        },
        {"kind": "Node", "status": {"conditions": [{"type": "Ready", "status": "False", "message": "hunter2"}]}},
        {"kind": "Ingress", "metadata": {"annotations": {"nginx.ingress.kubernetes.io/auth-url": LOGIN}}},
        {"kind": "Ingress", "metadata": {"annotations": {"alb.ingress.kubernetes.io/conditions.a": "hunter2"}}},
        {"kind": "Service", "metadata": {"annotations": {"service.beta.kubernetes.io/key": "hunter2"}}},
    ],
    ids=lambda value: value["kind"],
)
def test_a_snapshot_has_no_inline_credentials(value):
    assert "hunter2" not in str(prune_object(value))


def test_a_claim_template_keeps_the_annotation_that_names_its_class():
    claim = {"metadata": {"annotations": {"volume.beta.kubernetes.io/storage-class": "fast"}}}

    saved = prune_object({"kind": "StatefulSet", "spec": {"volumeClaimTemplates": [claim]}})

    assert [claim] == saved["spec"]["volumeClaimTemplates"]
