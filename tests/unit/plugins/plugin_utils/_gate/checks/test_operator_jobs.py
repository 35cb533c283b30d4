# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The kinds for training and serving get their pods checked, and a job starts only with all that it needs."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.reports import text
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.gated import run_default
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.training import (
    GPU,
    custom,
    gpu_node,
    gpu_nodes,
    job_set,
    leader_set,
    pytorch,
    ray_spec,
    replicated,
    running,
    template,
    volcano,
)

LIKE = f"like g1 (8 {GPU}, 64 CPUs and 256Gi allocatable)"
VOLCANO = running("volcano-scheduler", "g1", "ReplicaSet/volcano-scheduler", gpus=0)


def check(release, cluster=None, **params):
    release = release if isinstance(release, list) else [release]
    return run_default(definition=release, cluster_objects=cluster or [*gpu_nodes(3), VOLCANO], **params)


def problems(release, cluster=None, **params):
    """Return the errors and warnings, without the cause of the first pod."""
    findings = check(release, cluster, **params).findings
    return [f"{each.severity}: {each.message.split('; train-')[0]}" for each in findings if each.severity != "note"]


def kubeflow(kind, field, **roles):
    specs = {name: {**spec, "template": template()} for name, spec in roles.items()}
    return custom("kubeflow.org/v1", kind, **{field: specs})


@pytest.mark.parametrize(
    ("manifest", "counts"),
    [
        (pytorch(3), [1, 3]),
        (kubeflow("TFJob", "tfReplicaSpecs", PS={"replicas": 2}, Worker={}), [2, 1]),
        (kubeflow("MPIJob", "mpiReplicaSpecs", Launcher={}, Worker={}), [1, 0]),
        (kubeflow("XGBoostJob", "xgbReplicaSpecs", Worker={"replicas": 2}), [2]),
        (kubeflow("PaddleJob", "paddleReplicaSpecs", Worker={"replicas": 2}), [2]),
        (kubeflow("JAXJob", "jaxReplicaSpecs", Worker={"replicas": 2}), [2]),
        (volcano(None), [0]),
        (job_set(replicated("a", 2, 2), replicated("b", None, None)), [4, 1]),
        (leader_set(2, 3), [6]),
        (leader_set(2, 3, leaderTemplate=template()), [2, 4]),
        (leader_set(2, None, leaderTemplate=template()), [2]),
        (custom("ray.io/v1", "RayCluster", **ray_spec()), [1, 0]),
        (custom("ray.io/v1", "RayCluster", **ray_spec(replicas=1, minReplicas=2, numOfHosts=2)), [1, 4]),
        (custom("ray.io/v1", "RayCluster", **ray_spec(replicas=9, maxReplicas=3)), [1, 3]),
        (custom("ray.io/v1", "RayCluster", **ray_spec(replicas=9, suspend=True)), [1, 0]),
        (
            custom("ray.io/v1", "RayJob", rayClusterSpec=ray_spec(replicas=2), submitterPodTemplate=template(0)),
            [1, 2, 1],
        ),
        (custom("ray.io/v1", "RayJob", rayClusterSpec=ray_spec(replicas=2), clusterSelector={"a": "b"}), []),
        (custom("ray.io/v1", "RayService", rayClusterConfig=ray_spec(replicas=2)), [1, 2]),
    ],
)
def test_each_kind_has_the_counts_and_defaults_of_its_project(manifest, counts):
    assert counts == [each.template.replicas for each in check(manifest).workloads]
    assert [] == problems(manifest)


@pytest.mark.parametrize("mode", ["sequence", "each"])
@pytest.mark.parametrize("manifest", [pytorch(7), volcano(8), job_set(replicated("a", 2, 2), replicated("b", 1, 4))])
def test_a_job_that_is_too_large_gets_one_error_and_the_node_to_buy(manifest, mode):
    findings = [each for each in check(manifest, mode=mode).findings if each.severity != "note"]

    assert ["error: 6 of 8 pods fit, and the job needs all 8 at once"] == problems(manifest, mode=mode)
    assert findings[0].fix.endswith(f"add 1 node {LIKE}")


def test_the_table_has_the_nodes_of_each_template():
    lines = text.render_brief(check(pytorch(5), gpu_nodes(3))).splitlines()

    assert [
        "PyTorchJob default/train (master)  Guaranteed  yes    g1",
        "PyTorchJob default/train (worker)  Guaranteed  yes    g1, g2 (2 pods), g3 (2 pods)",
    ] == lines[1:3]


@pytest.mark.parametrize(
    ("manifest", "expected"),
    [
        (volcano(8, minAvailable=6), "warning: at most 6 of 8 pods fit, and the job needs 6 to start"),
        (volcano(8, minAvailable=7), "error: 6 of 8 pods fit, and the job needs 7 at once"),
        (pytorch(7, elasticPolicy={"minReplicas": 5}), "warning: 6 of 8 pods fit, and the job needs 6 to start"),
        (pytorch(7, elasticPolicy={"minReplicas": 6}), "error: 6 of 8 pods fit, and the job needs 7 at once"),
        (
            pytorch(7, runPolicy={"schedulingPolicy": {"minAvailable": 2}}),
            "warning: 6 of 8 pods fit, and the job needs 2 to start",
        ),
        (
            pytorch(5, leader=16, elasticPolicy={"minReplicas": 1}),
            "error: 5 of 6 pods fit, but not those that the job needs to start",
        ),
        (leader_set(2, 4), "error: 6 of 8 pods run"),
        (custom("ray.io/v1", "RayCluster", **ray_spec(replicas=7)), "error: 6 of 7 pods run"),
        (custom("ray.io/v1", "RayService", rayClusterConfig=ray_spec(replicas=7)), "error: 6 of 7 pods run"),
    ],
)
def test_the_number_that_a_job_needs_to_start_decides(manifest, expected):
    assert [expected] == problems(manifest)


SHORT = "5 of 6 pods fit, and the job needs all 6 at once"
WAITS = f"warning: {SHORT}; it waits for pods that will end: default/other"


@pytest.mark.parametrize("manifest", [pytorch(5), volcano(6)])
@pytest.mark.parametrize(
    ("other", "expected"),
    [
        (running("other", "g1", "Job/nightly"), WAITS),
        (running("other", "g1", "TFJob/old"), WAITS),
        (running("other", "g1", "Workflow/old", restartPolicy="Never"), WAITS),
        (running("other", "g1", "RayCluster/old-x7k2p", labels={"ray.io/cluster": "old-x7k2p"}), WAITS),
        (running("other", "g1", "RayCluster/a-serve", labels={"ray.io/cluster": "a-serve"}), f"error: {SHORT}"),
        (running("other", "g1", "ReplicaSet/chat"), f"error: {SHORT}"),
    ],
)
def test_a_job_only_waits_behind_pods_that_end(manifest, other, expected):
    assert [expected] == problems(manifest, [*gpu_nodes(3), VOLCANO, other])


def test_the_first_number_of_nodes_ends_the_error_and_a_larger_one_the_wait():
    cluster = [*gpu_nodes(3), running("a", "g1", "Job/a", gpus=8), running("b", "g2", "Job/b", gpus=8)]
    (finding,) = [each for each in check(pytorch(7), cluster).findings if each.severity == "error"]

    assert finding.fix.endswith(f"add 1 node {LIKE}; with 3 nodes, no pod waits")


def test_the_second_job_of_a_release_waits_for_the_first():
    (warning,) = problems([pytorch(3, name="first"), pytorch(3)])

    assert warning.startswith("warning: 2 of 4 pods fit, and the job needs all 4 at once; it waits for pods that will")


def test_a_job_for_a_queue_is_an_error_only_if_it_never_fits():
    cluster = [*gpu_nodes(3, taint="gpu"), running("chat", "g1", "ReplicaSet/chat")]
    labeled = pytorch(5)
    labeled["metadata"]["labels"] = {"kueue.x-k8s.io/queue-name": "team"}
    waits = "warning: 0 of 6 pods fit, and the job needs all 6 at once; it stays suspended until its queue finds room"

    assert [waits] == problems(pytorch(5, runPolicy={"suspend": True}), cluster) == problems(labeled, cluster)
    assert problems(pytorch(6, runPolicy={"suspend": True}), cluster)[0].startswith("error: 0 of 7")
    assert [] == problems(pytorch(5, runPolicy={"suspend": True}))


def test_a_job_that_fits_only_in_another_order_is_a_warning():
    (warning,) = problems(job_set(replicated("small", 1, 2), replicated("large", 1, 1, template(8))), gpu_nodes(2))

    assert warning.endswith("they fit only if the scheduler takes the largest first")


@pytest.mark.parametrize(("status", "errors"), [("Complete", 0), ("Ready", 1)])
def test_jobs_of_a_set_that_follow_each_other_share_their_room(status, errors):
    second = replicated("second", 1, 6, dependsOn=[{"name": "first", "status": status}])

    assert errors == len(problems(job_set(replicated("first", 1, 6), second)))


@pytest.mark.parametrize(
    ("manifest", "owner", "labels"),
    [
        (pytorch(5), "PyTorchJob/train", {}),
        (volcano(6), "Job/train", {"volcano.sh/task-spec": "worker"}),
        (job_set(replicated("a", 2, 3)), "Job/train-a-0", {"jobset.sigs.k8s.io/jobset-name": "train"}),
        (
            leader_set(2, 3, leaderTemplate=template()),
            "StatefulSet/train-0",
            {"leaderworkerset.sigs.k8s.io/name": "train"},
        ),
        (
            custom("ray.io/v1", "RayJob", rayClusterSpec=ray_spec(replicas=6)),
            "RayCluster/train-x7k2p",
            {"ray.io/node-type": "worker", "ray.io/group": "gpu"},
        ),
        (
            custom("ray.io/v1", "RayService", rayClusterConfig=ray_spec(replicas=6)),
            "RayCluster/train-x7k2p",
            {"ray.io/node-type": "worker", "ray.io/group": "gpu"},
        ),
    ],
)
def test_running_pods_count_once_and_keep_their_cordoned_nodes(manifest, owner, labels):
    nodes = [*gpu_nodes(3, taint="maintenance"), gpu_node("cpu", 0)]
    cluster = [*nodes, VOLCANO, *(running(f"p{n}", f"g{n // 2 + 1}", owner, labels=labels) for n in range(6))]
    tolerant = template(1, tolerations=[{"operator": "Exists"}])
    other = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "other"}, **tolerant}

    assert [] == problems(manifest, cluster)
    assert ["other"] == [each.object.name for each in check([manifest, other], cluster).findings if each.is_blocking]


def test_a_finished_job_needs_no_room():
    done = running("train-master-0", "g1", "PyTorchJob/train", phase="Succeeded")

    assert [] == problems(pytorch(5), [gpu_node("g1"), done, running("chat", "g1", "ReplicaSet/chat", gpus=8)])


def test_a_fix_changes_all_templates_that_need_it():
    (finding,) = [each for each in check(pytorch(3), gpu_nodes(3, taint="gpu")).findings if each.is_blocking]

    assert "tolerate gpu:NoSchedule" == finding.fix


def test_the_fix_names_the_pod_whose_move_frees_a_node():
    pods = [running(f"chat-{n}", f"g{n}", "ReplicaSet/chat", gpus=2) for n in (1, 2)]
    (finding,) = [each for each in check(pytorch(0, 8), [*gpu_nodes(2), *pods]).findings if each.is_blocking]

    assert finding.fix.startswith("move default/chat-")


def test_what_an_operator_fills_in_is_no_error():
    pod, claims = template(), [{"metadata": {"name": "data"}}]
    pod["spec"]["containers"][0]["volumeMounts"] = [{"name": "data", "mountPath": "/data"}]
    rule = {"type": "object", "required": ["name", "action"], "x-kubernetes-preserve-unknown-fields": True}
    schema = {"type": "array", "items": rule}
    for name in ("rules", "failurePolicy", "spec"):
        schema = {"type": "object", "properties": {name: schema}, "x-kubernetes-preserve-unknown-fields": True}
    versions = [{"name": "v1alpha2", "served": True, "storage": True, "schema": {"openAPIV3Schema": schema}}]
    crd = custom("apiextensions.k8s.io/v1", "CustomResourceDefinition", "jobsets.jobset.x-k8s.io", versions=versions)
    crd["spec"].update(group="jobset.x-k8s.io", scope="Namespaced", names={"kind": "JobSet", "plural": "jobsets"})
    jobs = job_set(
        replicated("a", 1, 1, pod), volumeClaimPolicies=[{"templates": claims}], failurePolicy={"rules": [{}]}
    )

    assert [] == problems(leader_set(1, 1, pod, volumeClaimTemplates=claims))
    assert ['error: Not found: "data"'] == problems(leader_set(1, 1, pod))
    assert ["spec.failurePolicy.rules[0].action"] == [
        each.field for each in check(jobs, [*gpu_nodes(1), crd]).findings if each.is_blocking
    ]


@pytest.mark.parametrize(("hard", "expected"), [(12, ["error"]), (16, [])])
def test_a_quota_must_hold_all_pods_of_a_job(hard, expected):
    quota = custom("v1", "ResourceQuota", hard={f"requests.{GPU}": str(hard)})

    assert expected == [each.severity for each in check([quota, pytorch(3)]).findings if each.rule == "quota-exceeded"]


def plain_job(pod):
    return custom("batch/v1", "Job", template={"spec": {**pod["spec"], "restartPolicy": "Never"}})


def shared(pod):
    pod["spec"]["containers"][0]["resources"]["limits"]["nvidia.com/gpumem"] = "3000"
    return pod


@pytest.mark.parametrize("kind", [plain_job, lambda pod: volcano(1, pod)])
@pytest.mark.parametrize(
    ("pod", "outcome"),
    [
        (template(16), "no"),
        (template(nodeSelector={"pool": "none"}), "no"),
        (template(nodeSelector={"kubernetes.io/hostname": "tainted"}), "no"),
        (template(), "unknown"),
        (template(cpus=100), "no"),
        (template(cpus=64), "unknown"),
        (shared(template()), "unknown"),
    ],
)
def test_only_selectors_taints_sizes_and_whole_devices_bind_another_scheduler(kind, pod, outcome):
    manifest = kind({"spec": {**pod["spec"], "schedulerName": "volcano"}})
    result = check(manifest, [*gpu_nodes(1), gpu_node("tainted", taint="x"), VOLCANO])

    assert (outcome, outcome == "no") == (result.workloads[0].placements[0].schedulable, result.has_errors)


@pytest.mark.parametrize(("small", "has_errors"), [(2, False), (3, True)])
def test_another_scheduler_may_pack_the_tasks_of_a_job(small, has_errors):
    tasks = [{"replicas": small, "template": template(4)}, {"replicas": 1, "template": template(8)}]

    assert has_errors == check(volcano(0, tasks=tasks), [*gpu_nodes(2), VOLCANO]).has_errors


def test_another_scheduler_may_preempt_a_lower_priority():
    low = running("low", "g1", "ReplicaSet/low", gpus=8, priority=-5, cpus=1)

    assert [] == problems(volcano(2, template(cpus=64)), [gpu_node("g1"), VOLCANO, low])


TRAINER = custom("example.com/v1", "Trainer", workers=[{"replicas": 8, "template": template()}])


def test_the_path_of_an_unknown_pod_template_checks_its_pods():
    assert ["error: 6 of 8 pods run"] == problems(TRAINER, pod_template_paths={"Trainer": "spec.workers[*].template"})


def test_the_running_pods_of_an_unknown_kind_keep_their_room():
    assert check([TRAINER, leader_set(1, 1)], [gpu_node("g1"), running("p", "g1", "Trainer/train", gpus=8)]).has_errors


@pytest.mark.parametrize("value", [None, "text", 3, [], [3], {"a": 3}, {"spec": 3}, {"metadata": {"labels": 3}}])
def test_a_value_of_the_wrong_type_causes_no_crash(value):
    release = [
        custom("kubeflow.org/v1", "PyTorchJob", pytorchReplicaSpecs={"Worker": {"template": value}, "Master": value}),
        volcano(value, value, priorityClassName=value),
        job_set(value, replicated("a", value, 1, value, dependsOn=value)),
        leader_set(1, value, {"spec": {"volumes": value}}, volumeClaimTemplates=value),
        custom("ray.io/v1", "RayJob", rayClusterSpec=value, submitterPodTemplate=value),
    ]

    assert "rejected" == check(release).status


def test_a_failed_device_is_repaired_before_a_node_is_bought():
    (finding,) = check(plain_job(template(8)), [gpu_node("g1", healthy=7)]).findings

    assert finding.fix.startswith(f"repair the {GPU} of g1, which offers 7 of 8")
    assert finding.fix.endswith(f"add 1 node {LIKE}")


def test_a_pod_without_devices_gets_no_gpu_node_to_buy():
    (finding,) = [
        each
        for each in check(leader_set(1, 4, template(0, cpus=60)), [*gpu_nodes(2), gpu_node("plain", 0)]).findings
        if each.is_blocking
    ]

    assert finding.fix.endswith("add 1 node like plain (64 CPUs and 256Gi allocatable)")


def test_no_new_node_is_advised_for_a_local_volume():
    rule = {"key": "kubernetes.io/hostname", "operator": "In", "values": ["g1"]}
    affinity = {"required": {"nodeSelectorTerms": [{"matchExpressions": [rule]}]}}
    volume = custom("v1", "PersistentVolume", "pv", local={"path": "/data"}, nodeAffinity=affinity)
    claim = custom("v1", "PersistentVolumeClaim", "data", volumeName="pv")
    claim["metadata"]["annotations"] = {"pv.kubernetes.io/bind-completed": "yes"}
    pod = template(8, volumes=[{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}])
    bare = {**running("bare", "g1", "", gpus=8), "metadata": {"name": "bare", "namespace": "default"}}
    (finding,) = check(plain_job(pod), [*gpu_nodes(2), volume, claim, bare]).findings

    assert "remove default/bare from g1; a new node does not help, because the volume of data is local" == finding.fix


def test_a_daemon_set_that_selects_no_node_runs_on_none():
    labels = {"app": "plugin"}
    pod = {"metadata": {"labels": labels}, **template(0, nodeSelector={"nvidia.com/gpu.present": "true"})}
    result = check(custom("apps/v1", "DaemonSet", selector={"matchLabels": labels}, template=pod))

    assert "DaemonSet default/train  Guaranteed  yes    no node" in text.render_brief(result).splitlines()


def test_a_cluster_without_gpus_may_only_lack_the_device_plugin():
    (finding,) = [each for each in check(pytorch(2), [gpu_node("g1", 0)]).findings if each.is_blocking]

    assert finding.fix.startswith(f"install or repair the device plugin for {GPU}")


@pytest.mark.parametrize(("gpus", "rule"), [(16, "unschedulable"), (8, "waiting")])
def test_a_scheduler_configuration_does_not_hide_a_pod_that_no_scheduler_can_place(gpus, rule):
    config = {"apiVersion": "kubescheduler.config.k8s.io/v1", "kind": "KubeSchedulerConfiguration"}
    result = check(plain_job(template(gpus, schedulerName="volcano")), scheduler_config=config)

    assert [rule] == [each.rule for each in result.findings]
