# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The pod templates of the kinds for training and serving, with their counts and what their operators fill in.

Sources: the API types, defaults and controllers of Kubeflow's training operator 1.9 (`kubeflow.org/v1`), JobSet
(`v1alpha2`), LeaderWorkerSet (`v1`), KubeRay (`ray.io/v1`) and Volcano (`batch/v1alpha1`).
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from .objects import Object, field_at, fields_at, int_or_default, mapping, mappings, text
from .workloads import PodGroup, Role, job_pods

KUBEFLOW_NAME, JOB_SET_NAME = "training.kubeflow.org/job-name", "jobset.sigs.k8s.io/jobset-name"
LEADER_SET_NAME, RAY_CLUSTER = "leaderworkerset.sigs.k8s.io/name", "ray.io/cluster"
_QUEUE = "kueue.x-k8s.io/queue-name"  # Kueue suspends a job with this label when it is created.
_EXCLUSIVE = "exclusive-topology"  # With such an annotation, a webhook gives each group of pods an affinity of its own.


# The integers that the functions below read, as patterns of `CustomKind.counts`.
JOB_SET_COUNTS = (
    "spec.replicatedJobs[].replicas",
    "spec.replicatedJobs[].template.spec.completions",
    "spec.replicatedJobs[].template.spec.parallelism",
)
LEADER_SET_COUNTS = ("spec.leaderWorkerTemplate.size", "spec.replicas")
VOLCANO_COUNTS = (
    "spec.minAvailable",
    "spec.tasks[].minAvailable",
    "spec.tasks[].partitionPolicy.minPartitions",
    "spec.tasks[].partitionPolicy.partitionSize",
    "spec.tasks[].replicas",
)


def kubeflow_counts(field: str) -> tuple[str, ...]:
    """Return the patterns of the integers in a job whose replica specs are in `field`."""
    elastic = ("spec.elasticPolicy.maxReplicas", "spec.elasticPolicy.minReplicas")
    return (f"spec.{field}.*.replicas", *elastic, "spec.runPolicy.schedulingPolicy.minAvailable")


def ray_counts(path: str) -> tuple[str, ...]:
    """Return the patterns of the integers in the spec of a RayCluster at `path`."""
    names = ("maxReplicas", "minReplicas", "numOfHosts", "replicas")
    return tuple(f"{path}.workerGroupSpecs[].{name}" for name in names)


def kubeflow_job(field: str, job: Object) -> PodGroup:
    """`field` has the replica specs. An elastic job starts with the lowest number of workers."""
    roles, policy = [], mapping(field_at(job, "spec.runPolicy"))
    elastic = mapping(field_at(job, "spec.elasticPolicy"))
    for key, entry in mapping(field_at(job, f"spec.{field}")).items():
        name, spec = str(key).lower(), mapping(entry)
        replicas = fewest = _count(spec, "replicas", 0 if (job["kind"], name) == ("MPIJob", "worker") else 1)
        if name == "worker":
            fewest = min(replicas, _count(elastic, "minReplicas", _count(elastic, "maxReplicas", replicas)))
        restarts = spec.get("restartPolicy") if spec.get("restartPolicy") in ("Always", "OnFailure") else "Never"
        path, selector = f"spec.{field}.{key}.template", {"training.kubeflow.org/replica-type": name}
        roles.append(Role(name, path, spec.get("template"), replicas, fewest, selector, {"restartPolicy": restarts}))
    group = PodGroup(roles, {KUBEFLOW_NAME: _name(job)}, is_batch=True, is_queued=_is_queued(job, policy))
    return _with_minimum(group, _count(mapping(policy.get("schedulingPolicy")), "minAvailable", 0))


def volcano_job(job: Object) -> PodGroup:
    """A task without `replicas` has no pod."""
    spec, roles = mapping(job.get("spec")), []
    filled = {"schedulerName": text(spec.get("schedulerName")) or "volcano"}
    if priority_class := text(spec.get("priorityClassName")):
        filled["priorityClassName"] = priority_class
    for index, (path, task) in enumerate(_entries(job, "spec.tasks[]")):
        name, replicas = text(task.get("name")) or f"default{index}", _count(task, "replicas", 0)
        partitions = mapping(task.get("partitionPolicy"))
        fewest = _count(partitions, "minPartitions", 0) * _count(partitions, "partitionSize", 0) or replicas
        fewest, selector = min(replicas, _count(task, "minAvailable", fewest)), {"volcano.sh/task-spec": name}
        roles.append(Role(name, f"{path}.template", task.get("template"), replicas, fewest, selector, filled))
    group = PodGroup(roles, {"volcano.sh/job-name": _name(job)}, is_batch=True, is_queued=_is_queued(job, {}))
    return _with_minimum(group, _count(spec, "minAvailable", 0))


def job_set(job: Object) -> PodGroup:
    """All Jobs run at once, unless one depends on the completion of another."""
    claims = (claim for _path, claim in _entries(job, "spec.volumeClaimPolicies[].templates[]"))
    filled, roles, annotated = {"restartPolicy": "OnFailure", "volumes": _volumes(claims)}, list[Role](), [job]
    for path, entry in _entries(job, "spec.replicatedJobs[]"):
        name, spec = text(entry.get("name")), mapping(field_at(entry, "template.spec"))
        replicas = _count(entry, "replicas", 1) * job_pods({**spec, "suspend": False})
        selector = {"jobset.sigs.k8s.io/replicatedjob-name": name}
        role = Role(name, f"{path}.template.spec.template", spec.get("template"), replicas, replicas, selector, filled)
        follows = {
            text(each.get("name")): each.get("status") == "Complete" for each in mappings(entry.get("dependsOn"))
        }
        inherited = (awaited for earlier in roles if earlier.name in follows for awaited in earlier.awaits)
        roles.append(role._replace(awaits=frozenset(filter(follows.get, follows)).union(inherited)))
        annotated.append(mapping(entry.get("template")))
    is_queued = _is_queued(job, mapping(job.get("spec")))
    return PodGroup(roles, {JOB_SET_NAME: _name(job)}, True, is_queued, ignored=_exclusive_topology(annotated))


def leader_worker_set(manifest: Object) -> PodGroup:
    """`size` includes the leader, which has the template of the workers unless it has its own."""
    path = "spec.leaderWorkerTemplate"
    spec, groups = mapping(field_at(manifest, path)), _count(mapping(manifest.get("spec")), "replicas", 1)
    filled = {"volumes": _volumes(mappings(spec.get("volumeClaimTemplates")))}
    roles, workers = [], groups * _count(spec, "size", 1)
    if leader := spec.get("leaderTemplate"):
        selector = {"leaderworkerset.sigs.k8s.io/worker-index": "0"}
        roles.append(Role("leader", f"{path}.leaderTemplate", leader, groups, groups, selector, filled))
        workers = max(workers - groups, 0)
    if workers or not leader:
        roles.append(Role("worker", f"{path}.workerTemplate", spec.get("workerTemplate"), workers, workers, {}, filled))
    return PodGroup(roles, {LEADER_SET_NAME: _name(manifest)}, ignored=_exclusive_topology([manifest]))


def ray_cluster(manifest: Object) -> PodGroup:
    """It runs until it is deleted."""
    labels = {RAY_CLUSTER: _name(manifest), "ray.io/is-ray-node": "yes"}
    is_queued = _is_queued(manifest, mapping(manifest.get("spec")))
    return PodGroup(list(_ray_roles(manifest, "spec")), labels, is_queued=is_queued)


def ray_job(job: Object) -> PodGroup:
    """The submitter starts when all pods of the cluster run. With `clusterSelector`, that cluster exists."""
    spec = mapping(job.get("spec"))
    roles = [] if spec.get("clusterSelector") else list(_ray_roles(job, "spec.rayClusterSpec"))
    if spec.get("submissionMode") in (None, "K8sJobMode"):
        selector, template = {"batch.kubernetes.io/job-name": _name(job)}, spec.get("submitterPodTemplate")
        filled = _ray_token(job, "spec.rayClusterSpec")
        roles.append(Role("submitter", "spec.submitterPodTemplate", template, 1, 1, selector, filled))
    return PodGroup(roles, {}, is_batch=True, is_queued=_is_queued(job, spec))


def ray_service(service: Object) -> PodGroup:
    """Its cluster has a generated name, and runs until the service is deleted."""
    roles = list(_ray_roles(service, "spec.rayClusterConfig"))
    return PodGroup(roles, {"ray.io/is-ray-node": "yes"}, is_queued=_is_queued(service, {}))


def _ray_token(manifest: Object, path: str) -> Object:
    """With the authentication of Kubernetes, KubeRay adds a volume with a token to each pod."""
    has_token = field_at(manifest, f"{path}.authOptions.enableK8sTokenAuth") is True
    return {"volumes": [{"name": "ray-token", "emptyDir": {}}]} if has_token else {}


def _ray_roles(manifest: Object, path: str) -> Iterator[Role]:
    head, filled = f"{path}.headGroupSpec.template", _ray_token(manifest, path)
    yield Role("head", head, field_at(manifest, head), 1, 1, {"ray.io/node-type": "head"}, filled)
    for place, group in _entries(manifest, f"{path}.workerGroupSpecs[]"):
        name, count = text(group.get("groupName")), max(_count(group, "replicas", 0), _count(group, "minReplicas", 0))
        count = min(count, _count(group, "maxReplicas", count)) * _count(group, "numOfHosts", 1)
        count = 0 if group.get("suspend") is True else count
        selector = {"ray.io/group": name, "ray.io/node-type": "worker"}
        yield Role(name, f"{place}.template", group.get("template"), count, count, selector, filled)


def _with_minimum(group: PodGroup, minimum: int) -> PodGroup:
    """Below the sum of the roles' own minimums, any pods count (Volcano's JobInfo.CheckTaskValid)."""
    if 0 < minimum < sum(role.fewest for role in group.roles):
        group = group._replace(roles=[role._replace(fewest=0) for role in group.roles])
    return group._replace(minimum=minimum)


def _volumes(claims: Iterable[Object]) -> list[Object]:
    """Return stand-ins for the volumes of claim templates, so that their mounts are valid."""
    return [{"name": _name(claim), "emptyDir": {}} for claim in claims]


def _exclusive_topology(objects: Iterable[Object]) -> str:
    keys = (text(key) for each in objects for key in mapping(field_at(each, "metadata.annotations")))
    return next((key for key in keys if key.endswith(_EXCLUSIVE)), "")


def _is_queued(manifest: Object, settings: Object) -> bool:
    return settings.get("suspend") is True or _QUEUE in mapping(field_at(manifest, "metadata.labels"))


def _entries(manifest: Object, pattern: str) -> Iterator[tuple[str, Object]]:
    return ((path, mapping(entry)) for path, entry in fields_at(manifest, "", pattern))


def _count(settings: Object, name: str, default: int) -> int:
    return max(int_or_default(settings.get(name), default), 0)


def _name(manifest: Object) -> str:
    return text(field_at(manifest, "metadata.name"))
