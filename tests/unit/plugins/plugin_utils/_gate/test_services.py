# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a loss or a drain does to services and data. tests/kubernetes/test_pasts.py compares it with the controllers."""

from __future__ import annotations

import copy
import json
import random

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.snapshot_fields import prune_object, snapshot_header
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.simulation import queue
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.cli import command
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.reports.capacity import answers as styled_answers
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.reports.capacity import page_entry, verdict
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.gated import run_default
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.test_capacity import (
    CLAIM,
    HOSTNAME,
    ZONE,
    nodes,
    volume,
)
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.why.test_misplaced import rule
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.why.test_why import (
    budget,
    container,
    node,
    workload,
)

UNREADY = {"phase": "Running", "conditions": [{"type": "Ready", "status": "False"}]}
IGNORES_EVICTIONS = {"rules": [{"action": "Ignore", "onPodConditions": [{"type": "DisruptionTarget"}]}]}
QUOTA = {"kind": "ResourceQuota", "metadata": {"name": "late"}, "spec": {"hard": {"limits.memory": "16Gi"}}}
ZONES = [node(name, "4", **{ZONE: zone}) for name, zone in zip("abc", "xxy", strict=True)]
DEAD = {"taints": [{"key": "node.kubernetes.io/unreachable", "effect": each} for each in ("NoSchedule", "NoExecute")]}


def check(objects, definition=None, **options):
    saved = [*map(prune_object, objects)]
    return run_default(definition=definition, cluster_objects=saved, snapshot_complete=True, **options)


def row(objects, name="a", **options):
    return next(each for each in check(objects, survive=1, **options).capacity.nodes if each.name == name)


def removal(objects, name="a"):
    found = row(objects, name)
    return ": ".join(filter(None, (found.can_go, found.reason)))


def drain(objects, **options):
    return [f"{each.severity} {each.rule}" for each in check(objects, drain=["a"], **options).findings]


def job(on, status=None, **spec):
    stored, *pods = workload("train", on, kind="Job")
    return [{**stored, "apiVersion": "batch/v1", "spec": {**stored["spec"], **spec}, "status": status or {}}, *pods]


def writer(path="/data", mount=None, kind="Deployment", **source):
    mounts = [{"name": "data", "mountPath": "/data", **(mount or {})}]
    volumes = [{"name": "data", "hostPath": {"path": path, **source}}]
    return workload("db", "a", kind=kind, volumes=volumes, containers=[container(volumeMounts=mounts)])


def webhook(on, **fields):
    rules = [{"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["pods"]}]
    client = {"service": {"namespace": "default", "name": "guard"}}
    hook = {"name": "guard.example.com", "failurePolicy": "Fail", "rules": rules, "clientConfig": client, **fields}
    return [
        *workload("guard", on),
        {"kind": "Service", "metadata": {"name": "guard"}, "spec": {"selector": {"app": "guard"}}},
        {"kind": "ValidatingWebhookConfiguration", "metadata": {"name": "guard"}, "webhooks": [hook]},
    ]


def with_unready_first_pod(objects):
    stored, first, *others = objects
    return [stored, {**first, "status": UNREADY}, *others]


def disk():
    stored, claim = volume()
    spec = {"csi": {"driver": "disk.example.com", "volumeHandle": "1"}, "accessModes": ["ReadWriteOnce"]}
    return [{**stored, "spec": {**spec, "claimRef": stored["spec"]["claimRef"]}}, claim]


def apart(app):
    term = {"topologyKey": ZONE, "labelSelector": {"matchLabels": {"app": app}}}
    return {"affinity": {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}}


SPARES_ITSELF = {"objectSelector": {"matchExpressions": [{"key": "app", "operator": "NotIn", "values": ["guard"]}]}}
UNTIL = "until you delete the Node"
LOSSES = {
    "a StatefulSet": (workload("db", "a", kind="StatefulSet"), "yes", f"default/db is down {UNTIL}"),
    "one of its replicas": (workload("db", "ab", kind="StatefulSet"), "yes", f"default/db keeps 1 of 2 {UNTIL}"),
    "a toleration without an end": (
        workload("web", "a", tolerations=[{"operator": "Exists"}]),
        "yes",
        f"default/web is down {UNTIL}",
    ),
    "an attached disk": ([*disk(), *workload("db", "a", volumes=CLAIM)], "yes", f"default/db is down {UNTIL}"),
    "a pod that keeps its zone": (workload("web", "ac", **apart("web")), "yes", f"default/web keeps 1 of 2 {UNTIL}"),
    "all replicas": (workload("dns", "aa"), "yes", "default/dns loses all its replicas for minutes"),
    "one of two replicas": (workload("dns", "ab"), "yes", "all pods get a node"),
    "an unready predecessor": (
        with_unready_first_pod(workload("db", "ba", kind="StatefulSet")),
        "no",
        "default/db stays down: an earlier pod is not ready",
    ),
    "a Job without retries": (job("a", backoffLimit=0), "no", "the Job default/train fails"),
    "a Job with retries": (job("a"), "yes", "all pods get a node"),
    "a Job with too few": (job("aa", backoffLimit=1), "no", "the Job default/train fails"),
    "a Job that ignores evictions": (
        job("a", backoffLimit=0, podFailurePolicy=IGNORES_EVICTIONS),
        "yes",
        f"the Job default/train waits {UNTIL}",
    ),
    "a later quota": ([*workload("web", "a"), QUOTA], "no", "default/web stays down: admission rejects a new pod"),
    "a later quota and a Job": ([*job("a"), QUOTA], "no", "the Job default/train waits: admission rejects a new pod"),
    "a webhook's only pod": (
        [*webhook("a"), *workload("web", "ab")],
        "no",
        "default/guard stays down: a webhook is down; default/web keeps 1 of 2: a webhook is down",
    ),
    "a webhook with two": ([*webhook("ab"), *workload("web", "a")], "yes", "all pods get a node"),
    "one that spares itself": ([*webhook("a", **SPARES_ITSELF), *workload("web", "a")], "yes", "all pods get a node"),
    "one that is ignored": (webhook("a", failurePolicy="Ignore"), "yes", "all pods get a node"),
    "a hostPath": (writer(), "yes", "default/db starts without its data"),
    "many workloads": (
        [each for name in "wxyz" for each in workload(name, "a", "100m", kind="StatefulSet")],
        "yes",
        f"default/w, default/x, default/y and default/z are down {UNTIL}",
    ),
    "several effects": (
        [
            *(each for name in ("api", "web") for each in workload(name, "aa", "100m")),
            *workload("cache", "abc", "100m", kind="StatefulSet"),
            *workload("queue", "ab", "100m", kind="StatefulSet"),
            *(each for name in "abcde" for each in workload(name, "a", "100m", nodeSelector={HOSTNAME: "a"})),
            *workload("shop-db", "a", "100m", kind="StatefulSet", nodeSelector={HOSTNAME: "a"}),
        ],
        "no",
        (
            "default/shop-db, default/a, default/b, default/c and 2 more stay down; "
            "default/api and default/web lose all their replicas for minutes; "
            f"default/queue (1 of 2) and default/cache (2 of 3) keep only some replicas {UNTIL}"
        ),
    ),
}


@pytest.mark.parametrize("spare_nodes", [0, 30], ids=["simulated", "with headroom"])
@pytest.mark.parametrize(("objects", "survives", "text"), LOSSES.values(), ids=LOSSES)
def test_what_a_loss_does_to_a_service(objects, survives, text, spare_nodes):
    found = row([*ZONES, *(node(f"n{number}", "4", **{ZONE: "x"}) for number in range(spare_nodes)), *objects])

    assert (survives, text) == (found.survives, found.if_it_fails)


def test_a_pod_that_only_waits_for_the_deletion_is_no_finding_but_a_typed_reason():
    report = check([*nodes("abc"), *workload("db", "a", kind="StatefulSet")], survive=1).as_dict()
    loss = report["survival"][0]

    assert ([], True, []) == (report["findings"], loss["survives"], loss["unplaced"])
    assert [("db-0", "waits-for-node-deletion")] == [(each["pod"], each["reason"]) for each in loss["fates"]]
    assert [("db", 1, 0)] == [
        (each["name"], each["replicas"], each["kept"]) for each in report["capacity"]["nodes"][0]["services"]
    ]


def test_a_replica_on_a_dead_node_does_not_serve():
    objects = [*nodes("ab"), {**node("x"), "spec": DEAD}, *workload("db", "ax", kind="StatefulSet")]

    assert f"default/db is down {UNTIL}" == row(objects).if_it_fails


def test_only_the_row_of_a_dead_node_names_the_pods_that_wait_there():
    objects = [*nodes("ab"), {**node("x"), "spec": DEAD}, *workload("db", "x", kind="StatefulSet")]

    rows = [each.if_it_fails for each in check(objects, survive=1).capacity.nodes]

    assert ["all pods get a node", "all pods get a node", f"it is down; default/db is down {UNTIL}"] == rows


def test_the_closing_line_describes_one_loss():
    sets = {"one": "a", "two": "b", "three": "b"}
    objects = [each for name, on in sets.items() for each in workload(name, on, kind="StatefulSet")]

    table = check([*nodes("abcd"), *objects], survive=1).capacity

    assert f"survives the loss of any node, but at worst, if b fails, 2 services would be down {UNTIL}" == verdict(
        table
    )
    assert ["b", "a", "c", "d"] == [each["name"] for each in page_entry(table)["nodes"]]


@pytest.mark.parametrize(
    ("on", "ending"),
    [
        ("", f"if a fails, default/db would be down {UNTIL}, and default/db would start without data"),
        (
            "b",
            f"if b fails, 2 services would be down {UNTIL}; after another failure, default/db would start without data",
        ),
    ],
    ids=["the worst loss", "another loss"],
)
def test_the_closing_line_mentions_lost_data(on, ending):
    others = [each for name in ("one", "two") if on for each in workload(name, on, kind="StatefulSet")]

    text = verdict(check([*nodes("abcd"), *writer(kind="StatefulSet"), *others], survive=1).capacity)

    assert ending == text[text.index("if ") :]


def test_a_budget_does_not_hide_the_pods_whose_successors_admission_rejects():
    objects = [*nodes("abc"), *workload("web", "aaa"), budget("web", maxUnavailable=1), QUOTA]

    assert "no: admission would reject a successor of 3 pods" == removal(objects)


def test_a_service_that_is_down_looks_worse_than_one_that_loses_a_replica():
    objects = [*nodes("abcd"), *workload("one", "a", kind="StatefulSet"), *workload("two", "bc", kind="StatefulSet")]

    styles = [styled_answers(each)[0][1] for each in check(objects, survive=1).capacity.nodes]

    assert ["error", "warning", "warning", "good"] == styles


ERROR, DATA = ["error drain-loses-pod"], ["warning drain-loses-data"]
LEAVES_DATA = "no: default/db-0 would start without the data in a hostPath"
DRAINS = {
    "a Job without retries": (job("a", backoffLimit=0), ERROR, "no: evicting default/train-0 would end a Job"),
    "one that has used them": (job("a", {"failed": 6}), ERROR, "no: evicting default/train-0 would end a Job"),
    "one that needs its last retry": (
        job("a", backoffLimit=1),
        [],
        "no: default/train-0 would depend on b, and not be replaced if it fails",
    ),
    "one that ignores evictions": (job("a", backoffLimit=0, podFailurePolicy=IGNORES_EVICTIONS), [], "yes"),
    "a later quota": ([*workload("web", "a"), QUOTA], ERROR, "no: admission would reject a successor of default/web-0"),
    "a webhook": (webhook("aa"), ERROR, "no: a webhook would be down, so nothing would replace 2 pods"),
    "a hostPath": (writer(), DATA, "no: default/db-0 would start without the data in a hostPath"),
    "a hostPath volume": (
        [*volume(), *workload("db", "a", volumes=CLAIM)],
        DATA,
        "no: default/db-0 would start without the data in a hostPath",
    ),
    "one without a record of the mounts": (
        workload("db", "a", volumes=[{"name": "data", "hostPath": {"path": "/data"}}]),
        ["note drain-loses-data"],
        "unknown: default/db-0 may keep data in a hostPath",
    ),
    "a read-only mount": (writer(mount={"readOnly": True}), [], "yes"),
    "a system path": (writer("/var/log/app/"), [], "yes"),
    "a volume of Docker": (writer("/var/lib/docker/volumes/db/_data"), DATA, LEAVES_DATA),
    "a web root": (writer("/usr/share/nginx/html"), DATA, LEAVES_DATA),
    "a finished pod": (
        [writer()[0], {**writer()[1], "status": {"phase": "Succeeded"}}],
        [],
        "no: a finished pod has written to a hostPath",
    ),
    "a released volume": ([{**volume("a")[0], "status": {"phase": "Released"}}], [], "no: a local volume"),
    "a webhook that is down already": (
        [*webhook(""), *workload("web", "a")],
        ERROR,
        "no: a webhook would be down, so nothing would replace default/web-0",
    ),
    "a socket": (writer("/srv/agent", type="Socket"), [], "yes"),
    "a DaemonSet": (writer(kind="DaemonSet"), [], "yes"),
    "an emptyDir": (workload("web", "a", volumes=[{"name": "cache", "emptyDir": {}}]), [], "yes"),
}


@pytest.mark.parametrize(("objects", "findings", "answer"), DRAINS.values(), ids=DRAINS)
def test_what_a_drain_does_to_a_service(objects, findings, answer):
    objects = [*nodes("abc"), *objects]

    assert (findings, answer) == (drain(objects), removal(objects))


def test_a_pod_that_returns_to_its_data_leaves_none_behind():
    stored, pod = writer()
    pinned = {**pod, "spec": {**pod["spec"], "nodeSelector": {HOSTNAME: "a"}}}

    assert ["warning drain-pod-waits"] == drain([*nodes("abc"), stored, pinned])


@pytest.mark.parametrize(("removes", "expected"), [(False, []), (True, ["error drain-loses-data"])])
def test_only_a_removal_loses_a_local_volume_without_a_pod(removes, expected):
    assert expected == drain([*nodes("abc"), *volume("a")], drain_remove=removes)


def test_a_spread_does_not_count_a_deleted_node():
    selector = {"matchLabels": {"app": "web"}}
    spread = {"maxSkew": 1, "topologyKey": HOSTNAME, "whenUnsatisfiable": "DoNotSchedule", "labelSelector": selector}
    objects = [*nodes("abc"), *workload("web", "abc", topologySpreadConstraints=[spread])]

    (affected,) = check(objects, drain=["a"], drain_remove=True).as_dict()["drain"]["affected"]

    assert ("web-0", "waits", "waits-for-node-deletion") == (affected["pod"], affected["outcome"], affected["reason"])


def idle(kind, **spec):
    template = {"spec": {"containers": [container()], "nodeSelector": {"gpu": "yes"}}}
    own = {"jobTemplate": {"spec": {"template": template}}} if kind == "CronJob" else {"template": template}
    return {"kind": kind, "metadata": {"name": "train"}, "spec": {**own, **spec}}


@pytest.mark.parametrize(
    ("stored", "gpus", "answer"),
    [
        (idle("CronJob"), "a", "no: the next pod of default/train would get no node"),
        (idle("Deployment", replicas=0), "a", "no: the next pod of default/train would get no node"),
        (idle("CronJob", suspend=True), "a", "yes"),
        (idle("CronJob"), "ab", "yes"),
        (idle("CronJob"), "", "yes"),
    ],
    ids=["a CronJob", "scaled to zero", "suspended", "another node", "no node today"],
)
def test_a_workload_without_pods_keeps_a_node(stored, gpus, answer):
    objects = [node(name, gpu="yes" if name in gpus else "no") for name in "abc"]

    assert answer == removal([*objects, stored])


def test_the_check_of_a_removal_names_a_workload_without_pods_and_blames_no_other_node():
    objects = [node("a", gpu="yes"), *nodes("bcd"), idle("CronJob")]

    result = check(objects, survive=1, drain=["a"], drain_remove=True)

    assert ["after the removal of a, its next pod would get no node"] == [each.message for each in result.findings]
    assert ["yes"] * 3 == [each.can_go for each in result.capacity.nodes]


@pytest.mark.parametrize(("limits", "unplaced"), [({}, ["web"]), ({"memory": "1Gi"}, [])], ids=["same", "corrected"])
def test_a_later_quota_rejects_the_next_pod_unless_the_release_corrects_the_template(limits, unplaced):
    running = workload("web", "a")
    manifest = copy.deepcopy(running[0])
    if limits:
        manifest["spec"]["template"]["spec"]["containers"][0]["resources"]["limits"] = limits

    losses = check([*nodes("abc"), *running, QUOTA], [manifest], survive=1).survival

    assert 1 == sum(loss.displaced for loss in losses)
    assert unplaced == [pod.name for loss in losses for pod in loss.unplaced]


@pytest.mark.parametrize("name", ["api", "zapi"], ids=["before web", "after web"])
def test_a_loss_that_depends_on_the_order_is_a_warning_with_any_names(name):
    objects = [*nodes("abc"), *workload("b", "b"), *workload("c", "c", "2500m"), *workload("web", "a")]

    result = check([*objects, *workload(name, "a", "2500m")], survive=1)

    found, finding = result.capacity.nodes[0], result.findings[0]
    assert ("no", True, f"tight: default/{name}-0 may get no node") == (found.survives, found.tight, found.if_it_fails)
    assert ("warning", "loss-not-survived", "a") == (finding.severity, finding.rule, finding.object.name)
    assert "if the pods restart in an unlucky order" in finding.message


def test_a_node_is_not_offered_if_the_rest_is_tight():
    objects = [*nodes("abcd"), *workload("b", "b"), *workload("c", "c", "2500m"), *workload("web", "a")]

    table = check([*objects, *workload("api", "a", "2500m")], survive=1).capacity

    reason = "tight: default/api-0 may get no node if a then fails"
    assert (reason, []) == (table.nodes[3].reason, table.removable)
    assert f"no, {reason}" == styled_answers(table.nodes[3])[1][0]


def test_an_important_pod_that_comes_late_may_preempt_one_that_cannot_move():
    ssd = {"nodeSelector": {"disk": "ssd"}}
    cluster = [node("a", "4", disk="ssd"), node("b", "8", disk="ssd"), node("c", "1")]
    stuck = [*volume("b"), *workload("db", "b", "4", volumes=CLAIM, priority=-1)[1:]]
    pods = [*workload("api", "a", "3500m", priority=1, **ssd)[1:], *workload("web", "a", "1")]

    found = row([*cluster, *stuck, *pods])

    assert ("no", "tight: default/db-0 may get no node") == (found.survives, found.if_it_fails)


def test_a_large_pod_with_other_options_may_take_the_room_of_important_ones():
    ssd = {"nodeSelector": {"disk": "ssd"}, "preemptionPolicy": "Never"}
    cluster = [node("a", "4", disk="ssd"), node("c", "2"), node("b", "2", disk="ssd")]
    pods = [*workload("one", "a", "700m", **ssd)[1:], *workload("two", "a", "700m", priority=1, **ssd)[1:]]

    found = row([*cluster, *pods, *workload("large", "a", "1500m"), *workload("half", "a", "500m")])

    assert ("no", True) == (found.survives, found.tight)


def shared_gpu(on):
    amounts = {"cpu": "1", "nvidia.com/gpumem": "3000"}
    return workload("llm", on, containers=[{**container(), "resources": {"requests": amounts, "limits": amounts}}])


def test_a_resource_that_no_node_lists_is_unknown_if_a_pod_runs_with_it():
    assert ["note unknown"] == drain([*nodes("abc"), *shared_gpu("a")])


@pytest.mark.parametrize(("is_ignored", "expected"), [(True, "unknown"), (False, "no")])
def test_a_resource_of_an_extender_is_unknown(is_ignored, expected):
    extender = {
        "urlPrefix": "https://hami",
        "managedResources": [{"name": "nvidia.com/gpumem", "ignoredByScheduler": is_ignored}],
    }
    config = {
        "apiVersion": "kubescheduler.config.k8s.io/v1",
        "kind": "KubeSchedulerConfiguration",
        "extenders": [extender],
    }

    result = check(nodes("ab"), shared_gpu("a")[:1], scheduler_config=config)

    assert [expected] == [each.schedulable for each in result.workloads[0].placements]


def run(tmp_path, capsys, text, *arguments):
    (tmp_path / "cluster.json").write_text(text)
    code = command.run(["--snapshot", str(tmp_path / "cluster.json"), "--survive", "1", *arguments])
    return code, "".join(capsys.readouterr())


def as_text(objects):
    return "\n".join(map(json.dumps, objects))


def test_the_table_cuts_no_sentence_and_no_name(tmp_path, capsys, monkeypatch):
    monkeypatch.setenv("COLUMNS", "80")
    names = [f"ip-192-0-2-{number}.eu-central-1.compute.internal" for number in (11, 42)]

    _code, output = run(
        tmp_path, capsys, as_text([*nodes(names), *workload("kube-prometheus-stack-grafana", names[:1])])
    )

    assert "…" not in output
    assert f"default/kube-prometheus-stack-grafana-0 would depend on {names[1]}, and" in " ".join(output.split())


@pytest.mark.parametrize(("header", "says"), [([], True), ([snapshot_header(["Node", "Pod"], "1.34.3")], False)])
def test_the_table_says_what_it_has_counted_of_a_foreign_snapshot(tmp_path, capsys, header, says):
    _code, output = run(tmp_path, capsys, as_text([*header, *nodes("ab"), *workload("dns", "ab")]))

    assert says == ("That counts 2 pods of 1 namespace" in output)


def test_an_unreadable_snapshot_gets_no_table(tmp_path, capsys):
    code, output = run(tmp_path, capsys, as_text([*nodes("ab"), *workload("dns", "ab")]) + "\n==== START logs ====\n{")

    assert (2, False) == (code, "if it fails" in output)


def test_a_quota_without_the_list_of_limit_ranges_makes_the_table_incomplete(tmp_path, capsys):
    code, output = run(tmp_path, capsys, as_text([*nodes("ab"), *workload("web", "a"), QUOTA]))

    assert (3, True) == (code, "without the list of LimitRanges" in " ".join(output.split()))


def test_forbidden_budgets_make_the_table_incomplete(tmp_path, capsys):
    header = snapshot_header(["Node", "Pod"], "1.34.3", forbidden=["PodDisruptionBudget"])

    code, output = run(tmp_path, capsys, as_text([header, *nodes("ab"), *workload("dns", "ab")]))

    assert (3, True) == (code, "you may not list poddisruptionbudgets" in output)


@pytest.mark.parametrize("resource", ["cpu", "memory"])
def test_many_nodes_are_no_headroom_if_each_has_room_for_only_one_pod(resource):
    def sized(name, on, amount):
        amounts = {"cpu": "1m", "memory": "1Mi", resource: amount}
        return workload(name, on, containers=[{**container(), "resources": {"requests": amounts}}])

    names = [f"n{number}" for number in range(12)]
    small, large = {"cpu": ("100m", "3900m"), "memory": ("100Mi", "2950Mi")}[resource]

    found = row([*nodes(["a", *names]), *sized("full", names, large), *sized("web", "a" * 20, small)])

    assert ("no", 8) == (found.survives, len(found.stranded))


def beside_a_dead_node(objects, strategy=None, terminates=True, changes=True):
    """Return the errors of a release of the first object, whose first pod is on the dead node `a`."""
    stored, stuck, *others = objects
    stuck = {**stuck, "status": UNREADY}
    if terminates:
        stuck["metadata"] = {**stuck["metadata"], "deletionTimestamp": "2027-01-01T00:00:00Z"}
    release = json.loads(json.dumps({**stored, "spec": {**stored["spec"], **(strategy or {})}}))
    if release["kind"] == "DaemonSet":
        del release["spec"]["replicas"]
    if changes:
        release["spec"]["template"]["spec"]["containers"][0]["image"] = "i:2"
    result = check([{**ZONES[0], "spec": DEAD}, *ZONES[1:], stored, stuck, *others], [release])
    assert all(each.fix for each in result.findings)
    return [f"{each.rule}: {each.message}" for each in result.findings if each.is_blocking]


RECREATE, CANNOT_STOP = {"strategy": {"type": "Recreate"}}, "cannot stop on the unreachable node a"


@pytest.mark.parametrize("terminates", [True, False], ids=["terminating", "about to be evicted"])
@pytest.mark.parametrize(
    ("objects", "strategy"),
    [
        (workload("web", "ab"), RECREATE),
        (workload("web", "ab", tolerations=[{"operator": "Exists"}]), RECREATE),
        (workload("web", "ab", kind="StatefulSet"), {}),
        (workload("web", "ab", kind="StatefulSet"), {"podManagementPolicy": "Parallel"}),
        (workload("web", "abc", kind="DaemonSet"), {}),
        ([*workload("web", "a", volumes=CLAIM), *disk()], {}),
    ],
    ids=["Recreate", "a toleration", "OrderedReady", "Parallel", "a DaemonSet", "an attached disk"],
)
def test_a_release_that_waits_for_a_pod_on_a_dead_node_is_rejected(objects, strategy, terminates):
    objects = [{**objects[0], "spec": {**objects[0]["spec"], **strategy}}, *objects[1:]]

    (error,) = beside_a_dead_node(objects, terminates=terminates)

    assert error.startswith("rollout-stuck: ")
    assert error.endswith(f"its pod web-0 {CANNOT_STOP}")


@pytest.mark.parametrize("terminates", [True, False], ids=["terminating", "deleted by the rollout"])
def test_a_pod_on_a_dead_node_keeps_a_new_one_out_of_its_zone(terminates):
    forever = [{"key": "node.kubernetes.io/unreachable", "operator": "Exists", "effect": "NoExecute"}]
    one_down = {"strategy": {"rollingUpdate": {"maxSurge": 0, "maxUnavailable": 1}}}

    (error,) = beside_a_dead_node(workload("web", "ac", tolerations=forever, **apart("web")), one_down, terminates)

    assert "anti-affinity" in error


@pytest.mark.parametrize(("strategy", "changes"), [({}, True), (RECREATE, False)], ids=["rolling", "unchanged"])
def test_a_release_that_needs_no_dead_node_is_accepted(strategy, changes):
    assert [] == beside_a_dead_node(workload("web", "ab"), strategy, changes=changes)


@pytest.mark.parametrize(("replicas", "errors"), [(1, 0), (2, 0), (3, 1)])
def test_an_unchanged_stateful_set_waits_for_its_pod_on_a_dead_node_only_to_scale_up(replicas, errors):
    stored, first, second = workload("web", "ba", kind="StatefulSet")

    assert errors == len(beside_a_dead_node([stored, second, first], {"replicas": replicas}, changes=False))


def test_a_deleted_pod_keeps_its_room_until_it_has_stopped():
    """So the new pod gets the other node, although the node of the old one will be emptier."""
    stored, pod = workload("web", "a", "3")
    release = json.loads(json.dumps(stored))
    release["spec"]["strategy"] = {"rollingUpdate": {"maxSurge": 0, "maxUnavailable": 1}}
    release["spec"]["template"]["spec"]["containers"][0]["image"] = "i:2"

    result = check([*nodes("ab"), stored, pod, *workload("other", "b", "500m")], [release])

    assert ["b"] == list(result.workloads[0].forecast.nodes)


def test_a_pending_pod_takes_the_room_that_a_release_frees():
    stored, pod = workload("web", "a", "3")
    release = json.loads(json.dumps({**stored, "spec": {**stored["spec"], **RECREATE}}))
    release["spec"]["template"]["spec"]["containers"][0]["image"] = "i:2"

    result = check([*nodes("a"), stored, pod, *workload("rival", [""], "3")], [release])

    assert "rejected" == result.status


def generated(seed, rename=str):
    """Return a rather full cluster of Deployments, with the rules that people use."""
    rng, free = random.Random(seed), dict.fromkeys("abcde", 4000)
    objects = [node(name, "4", disk="ssd" if name < "d" else "hdd") for name in free]
    for number in range(rng.randint(5, 9)):
        app, size = rename(f"w{number}"), rng.choice((250, 500, 1000, 1500, 2500))
        fields = rng.choice(({}, {}, {"nodeSelector": {"disk": "ssd"}}, rule("podAntiAffinity", app)))
        names = [name for name in "abcde"[: 3 if "nodeSelector" in fields else 5] if free[name] >= size]
        on = rng.sample(names, min(len(names), rng.randint(1, 2)))
        for name in on:
            free[name] -= size
        objects += workload(app, on, f"{size}m", **fields) if on else []
    return objects


@pytest.mark.parametrize("seed", range(25))
def test_a_drain_and_a_loss_strand_the_same_pods_without_budgets_and_spreads(seed, monkeypatch):
    monkeypatch.setattr(queue, "_arrival", lambda *_shape: 0)  # A drain evicts in the order of the names.
    objects = generated(seed)

    for loss in check(objects, survive=1).survival:
        (drained,) = check(objects, drain=loss.lost, drain_remove=True).drain.drains

        in_the_same_order = loss.by_order[0] if loss.is_tight else loss.unplaced
        assert {pod.pod for pod in in_the_same_order} == {pod.name for pod in drained.affected}


@pytest.mark.parametrize("seed", range(25))
def test_renaming_workloads_turns_no_yes_into_a_no(seed):
    def plain_answers(rename):
        rows = check(generated(seed, rename), survive=1).capacity.nodes
        return [None if each.tight else each.survives for each in rows]

    letters = random.Random(seed).sample("ijklmnopq", 9)
    names = (str, lambda app: f"w{9 - int(app[1])}", lambda app: letters[int(app[1])])

    for answers in zip(*map(plain_answers, names), strict=True):
        assert not {"yes", "no"} <= set(answers)


def test_a_budget_stops_a_drain_but_no_loss():
    objects = [*nodes("abc"), *workload("web", "a"), budget("web", minAvailable=1)]

    assert (["error drain-blocked"], "yes") == (drain(objects), row(objects).survives)
