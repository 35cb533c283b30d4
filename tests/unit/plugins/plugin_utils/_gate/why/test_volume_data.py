# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A volume whose directory is missing, and a claim that is deleted while a pod uses it."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.why.test_causes import (
    CLOCK,
    VOLUMES,
    claim,
    volume,
)
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.why.test_why import (
    LONG_AGO,
    NOW,
    A,
    entries,
    event,
    workload,
)

PATH = "/opt/local-path-provisioner/disk_default_data"
MESSAGE = f'MountVolume.NewMounter initialization failed for volume "disk" : path "{PATH}" does not exist'
NO_DIRECTORY = event("Pod/db-0", "FailedMount", MESSAGE, lastTimestamp=LONG_AGO)
MISSING = f"it cannot start, because the directory of its claim data is missing on a: {PATH}"
TARGETS = [[], ["pvc/data"], ["statefulset/db"], ["db-0"]]


def status(phase="Running", **container):
    conditions = [{"type": "Ready", "status": "False"}]
    return {"phase": phase, "conditions": conditions, "containerStatuses": [{"name": "app", **container}]}


NEW = status("Pending", ready=False, state={"waiting": {"reason": "ContainerCreating"}})
RESTORED = status(ready=False, state={"waiting": {"reason": "ContainerCreating"}})
REBOOTED = status(state={"terminated": {"reason": "Unknown", "exitCode": 255}})
STARTING = status(ready=False, state={"running": {}})


def database(pod_status=None, storage_class="local-path", policy="Delete"):
    return [
        claim(volumeName="disk", storageClassName=storage_class),
        volume(persistentVolumeReclaimPolicy=policy),
        *workload("db", "a", kind="StatefulSet", status=pod_status, volumes=VOLUMES),
        A,
        CLOCK,
    ]


def just_deleted(objects, *kinds):
    for document in objects:
        if document["kind"] in ("PersistentVolumeClaim", *kinds):
            document["metadata"]["deletionTimestamp"] = NOW
    return objects


@pytest.mark.parametrize("target", TARGETS, ids=str)
@pytest.mark.parametrize("pod_status", [NEW, RESTORED, REBOOTED], ids=["new", "restored", "rebooted"])
def test_a_missing_directory_is_the_cause_whatever_the_status_says(why, pod_status, target):
    assert entries(why, [*database(pod_status), NO_DIRECTORY], *target)[0]["summary"].endswith(MISSING)


def test_any_failed_mount_explains_a_pod_that_is_set_up_again(why):
    objects = [*database(RESTORED), event("Pod/db-0", "FailedMount", "mount.nfs: Connection timed out")]

    assert entries(why, objects, "db-0")[0]["summary"].startswith("it does not start on a (FailedMount)")


@pytest.mark.parametrize("sees_volume", [True, False], ids=["an administrator", "a user of one namespace"])
@pytest.mark.parametrize(
    ("storage_class", "provisioner", "is_saved"),
    [("fast", "rancher.io/local-path", True), ("local-path", "other", False)],
)
def test_only_a_volume_of_local_path_can_be_restored(why, storage_class, provisioner, is_saved, sees_volume):
    own_claim, own_volume, *objects = database(NEW, storage_class)
    if sees_volume:
        own_volume["metadata"]["annotations"] = {"pv.kubernetes.io/provisioned-by": provisioner}
        objects.append(own_volume)
    else:
        own_claim["metadata"]["annotations"]["volume.kubernetes.io/storage-provisioner"] = provisioner

    fix = entries(why, [own_claim, *objects, NO_DIRECTORY], "db-0")[0]["fix"]

    assert is_saved == ("quorum.kube.volume_restore" in fix)


@pytest.mark.parametrize("pod_status", [None, STARTING], ids=["ready", "starting"])
def test_the_old_event_of_a_pod_that_runs_again_is_not_the_cause(why, pod_status):
    assert "directory" not in entries(why, [*database(pod_status), NO_DIRECTORY], "db-0")[0]["summary"]


def test_a_later_event_of_a_container_shows_that_the_directory_is_back(why):
    crash = event("Pod/db-0", "BackOff", lastTimestamp=NOW)
    crash["involvedObject"]["fieldPath"] = "spec.containers{app}"
    crashed = status(state={"terminated": {"reason": "Error", "exitCode": 1}})

    assert "failing" == entries(why, [*database(crashed), NO_DIRECTORY, crash], "db-0")[0]["topic"]


@pytest.mark.parametrize("target", TARGETS, ids=str)
def test_the_loss_of_the_data_of_a_deleted_claim_comes_first(why, target):
    first = entries(why, just_deleted(database(STARTING)), *target)[0]

    assert first["summary"].startswith("its data will be deleted as soon as no pod uses it, because")
    assert first["problem"]
    assert [
        """kubectl patch persistentvolume/disk --patch '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'"""
    ] == first["commands"]


@pytest.mark.parametrize("target", TARGETS, ids=str)
def test_a_deleted_claim_whose_volume_is_retained_only_terminates(why, target):
    assert "terminating" == entries(why, just_deleted(database(policy="Retain")), *target)[0]["topic"]


def test_whoever_cannot_read_the_volume_is_warned_too(why):
    objects = [each for each in just_deleted(database()) if each["kind"] != "PersistentVolume"]

    assert "if its volume has the usual reclaim policy Delete" in entries(why, objects, "pvc/data")[0]["summary"]


@pytest.mark.parametrize("target", [[], ["statefulset/db"]], ids=str)
def test_a_claim_that_is_deleted_together_with_its_pod_is_no_problem(why, target):
    assert "data-loss" not in [entry["topic"] for entry in entries(why, just_deleted(database(), "Pod"), *target)]
