# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The fix fits the message and the state of the cluster, and the answer says no more than it has to."""

from __future__ import annotations

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import parse_feature_gates
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.cluster.snapshot import Snapshot
from ansible_collections.quorum.kube.plugins.module_utils._kube_api.client import MAX_TEXT
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.why.answers import as_text
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.why.audit import audit
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.why.logs import LINES, MAX_LOGS, with_logs
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.why.records import Records
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.why.targets import explain
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.why.test_audit import (
    UNREADY,
    attempt,
    job,
)
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.why.test_causes import (
    CLOCK,
    CRASHING,
    VOLUMES,
    claim,
    created,
    first,
    restarted,
    volume,
)
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.why.test_chain import service, stored
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.why.test_why import (
    LONG_AGO,
    NOW,
    WEB,
    A,
    B,
    entries,
    event,
    killed,
    node,
    plans,
    workload,
)

APPLICATION = "whether the application listens on that port, and not only on localhost"
PULL = 'failed to pull and unpack image "r.example/app:1": failed to resolve image: '
NO_SECRET = 'secret "web-admission" not found'
MANAGED = stored("ValidatingAdmissionPolicy", "x", metadata={"labels": {"app.kubernetes.io/managed-by": "quorum.kube"}})


def waiting(reason, message=""):
    state = {"waiting": {"reason": reason, "message": message}}
    return {"phase": "Pending", "containerStatuses": [{"name": "app", "state": state}]}


def ended(**terminated):
    return {**UNREADY, "containerStatuses": [{"name": "app", "state": {"terminated": terminated}}]}


@pytest.mark.parametrize(
    ("reason", "message", "words"),
    [
        ("ErrImagePull", PULL + "dial tcp 192.0.2.7:443: i/o timeout", "a registry mirror or an HTTP proxy"),
        ("ErrImagePull", PULL + "dial tcp: lookup r.example: no such host", "correct the name of the registry"),
        ("ErrImagePull", PULL + "tls: x509: certificate signed by unknown authority", "trust its CA"),
        (
            "ErrImagePull",
            PULL + 'failed to do request: destination policy: Get "https://oss.example/blob": dial tcp 100.64.0.7:443:'
            " callscreen: blocked 100.64.0.7 port 443 (shared): class not permitted",
            "enforce_destination_policy = false",
        ),
        ("ErrImagePull", PULL + "429 Too Many Requests", "limits pulls"),
        ("ImagePullBackOff", PULL + "pull access denied, repository does not exist", "add imagePullSecrets"),
        ("ErrImagePull", "no match for platform in manifest: not found", "CPU architecture"),
        ("ErrImagePull", PULL + "r.example/timeout:1: not found", "correct the name or tag of the image, or push"),
        ("ErrImagePull", "something new", "correct the name or tag of the image; if they are right"),
        ("CreateContainerConfigError", "container has runAsNonRoot and image will run as root", "runAsUser"),
        ("CreateContainerConfigError", NO_SECRET, "in the pod's own namespace"),
        ("CreateContainerConfigError", "couldn't find key url in Secret default/db", "add that key"),
        ("RunContainerError", 'exec: "ls -l": executable file not found in $PATH', "without arguments"),
    ],
)
def test_the_fix_fits_the_message_of_a_container(why, reason, message, words):
    assert words in first(why, [A, *workload("web", "a", status=waiting(reason, message))], "web-0")["fix"]


@pytest.mark.parametrize(
    ("message", "words"),
    [
        ("hostPath type check failed: /data is not a directory", "create that path on the node"),
        ("bad option; you might need a /sbin/mount.<type> helper program", "nfs-common"),
        ('volume "kube-api-access-a1b2c" : write ca.crt: no space left on device', "raise the memory limit"),
    ],
)
def test_the_fix_fits_the_message_of_a_mount(why, message, words):
    objects = [A, *workload("web", "a", status={"phase": "Pending"}), event("Pod/web-0", "FailedMount", message)]

    assert words in first(why, objects, "web-0")["fix"]


def test_the_last_words_of_an_application_select_no_fix(why):
    objects = [A, *workload("web", "a", status=ended(exitCode=1, message=NO_SECRET)), job("init", "Failed")]

    assert "read its log" == first(why, objects, "web-0")["fix"]


@pytest.mark.parametrize(("others", "is_named"), [([], False), ([MANAGED], True)])
def test_only_a_managed_cluster_has_kube_mirrors(why, others, is_named):
    objects = [A, *others, *workload("web", "a", status=waiting("ErrImagePull", "dial tcp: i/o timeout"))]

    assert is_named == ("kube_mirrors" in first(why, objects, "web-0")["fix"])


@pytest.mark.parametrize(
    ("status", "is_named"),
    [
        (waiting("ImagePullBackOff"), True),
        (waiting("CreateContainerConfigError", NO_SECRET), False),
        ({"phase": "Running"}, False),
    ],
    ids=["stuck", "lacks the same Secret", "runs"],
)
def test_a_missing_secret_leads_to_a_stuck_job(why, status, is_named):
    objects = [A, *workload("web", "a", status=waiting("CreateContainerConfigError", NO_SECRET))]
    objects += [job("create"), workload("create", "a", "0", kind="Job", status=status)[1]]

    assert is_named == ("the Job create" in first(why, objects, "web-0")["fix"])


@pytest.mark.parametrize(("policy", "is_advised"), [("OnFailure", True), ("Never", False)])
def test_a_failed_job_without_pods_has_no_log_to_read(why, policy, is_advised):
    fix = first(why, [A, *WEB[:2], job("x", "Failed", template={"spec": {"restartPolicy": policy}})], "job/x")["fix"]

    assert (is_advised, False) == ("restartPolicy: Never" in fix, "read the log" in fix)


@pytest.mark.parametrize(("time", "is_named"), [(LONG_AGO, True), (NOW, False)])
def test_a_cron_job_names_the_job_that_forbids_the_next_one(why, time, is_named):
    cron_job = stored("CronJob", "x", {"active": [{"name": "x-1"}]}, schedule="@hourly", concurrencyPolicy="Forbid")
    objects = [A, CLOCK, cron_job, *created([job("x-1", owner="x")], time), workload("x-1", "a", kind="Job")[1]]

    assert is_named == ("no Job while x-1 runs" in first(why, objects, "cj/x")["summary"])


def test_a_volume_that_an_earlier_claim_has_released(why):
    released = volume(claimRef={"namespace": "default", "name": "data", "uid": "old"})

    entry = first(why, [A, claim(), released, *workload("new", [""], volumes=VOLUMES)], "new-0")

    assert "to use its data again, remove the uid from spec.claimRef of the volume disk" == entry["fix"]


def test_a_request_that_fits_only_the_capacity(why):
    small = node("a")
    small["status"]["allocatable"]["memory"] = "3000001Ki"
    objects = [
        small,
        *workload("new", [""], containers=[{"name": "app", "resources": {"limits": {"memory": "3500M"}}}]),
    ]

    assert [
        "a: memory: 409Mi short (2929Mi of 2929Mi free)",
        "Container app sets no request for memory, so its limit counts as one.",
        "a has 4Gi memory, but its kubelet reserves 1167Mi for the system.",
    ] == first(why, objects, "new-0")["details"]


@pytest.mark.parametrize(("avoided", "fix"), [("new", "run 2 replicas"), ("web", "")])
def test_replicas_that_avoid_each_other_can_be_fewer(why, avoided, fix):
    term = {"labelSelector": {"matchLabels": {"app": avoided}}, "topologyKey": "kubernetes.io/hostname"}
    affinity = {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}
    objects = [A, B, *WEB, *workload("new", ["", "a", "b"], affinity=affinity)]

    assert fix == first(why, objects, "new-0")["fix"]


def denying(expression):
    rule = {"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["pods"]}
    validations = [{"expression": expression, "message": "not here"}]
    policy = stored(
        "ValidatingAdmissionPolicy", "p", matchConstraints={"resourceRules": [rule]}, validations=validations
    )
    binding = stored("ValidatingAdmissionPolicyBinding", "b", policyName="p", validationActions=["Deny"])
    return [node("a", taint="gpu"), policy, binding, *workload("new", [""])]


def test_a_plan_that_admission_rejects_is_not_confirmed(why):
    (entry,) = entries(
        why, denying("!has(object.spec.tolerations) || object.spec.tolerations.all(t, t.key != 'gpu')"), "new-0"
    )

    assert "toleration" not in [plan["kind"] for plan in entry["plans"]]
    assert entry["details"][-1].endswith("ValidatingAdmissionPolicy 'p' with binding 'b' denies the pods: not here.")


def test_a_plan_names_a_policy_that_cannot_be_evaluated(why):
    notes = plans(why, denying("request.userInfo.username == 'admin'"))["toleration"]["notes"]

    assert "Warning: ValidatingAdmissionPolicy p was not evaluated: it reads request.userInfo.username." == notes[0]


@pytest.mark.parametrize("cpu", ["1", "500m"])
def test_a_pod_learns_which_container_costs_it_the_class_guaranteed(why, cpu):
    containers = [{"name": "db", "resources": {"limits": {"cpu": cpu, "memory": "1Gi"}}}, {"name": "shipper"}]

    code, output = why([A, *workload("db", "a", containers=containers)], "db-0")

    assert (0, True) == (code, 'container "shipper" does not, so the pod is Burstable' in output)


def test_a_pod_that_does_not_start_gets_only_the_errors_of_the_rules(why):
    containers = [{"name": "app", "resources": {"limits": {"memory": "256m"}}}]

    _status, hint = entries(
        why, [A, *workload("web", "a", status={"phase": "Pending"}, containers=containers)], "web-0"
    )

    assert "use the unit Mi or Gi" == hint["fix"]


@pytest.mark.parametrize("target", ["web-0", "deploy/web", "node/a", "svc/web"])
def test_a_healthy_object_takes_at_most_three_lines_apart_from_commands(why, target):
    code, output = why([A, B, *WEB, service()], target)

    assert (0, True) == (code, output.count("\n") - output.count("\n    kubectl ") <= 3)


@pytest.mark.parametrize(
    ("objects", "arguments", "lacking"),
    [
        (WEB, [], "the snapshot has no workloads or PodDisruptionBudgets or memory usage"),
        (WEB, ["web-0"], ""),
        (WEB, ["web-0", "-v"], "the snapshot has no memory usage"),
        (workload("web", "a", status=CRASHING), ["web-0"], ""),
        ([*WEB, *workload("new", [""], "2")], ["new-0"], "the snapshot has no PodDisruptionBudgets"),
        ([*WEB, service()], ["svc/web"], f"{APPLICATION}; the snapshot has no networkpolicies"),
    ],
)
def test_not_checked_names_only_what_could_change_the_answer(why, objects, arguments, lacking):
    pods = [document for document in objects if document["kind"] != "Deployment"]

    output = why([A, B, *pods], *arguments, kinds=[])[1].replace("(not checked", "\nNot checked")

    assert lacking == output.partition("Not checked: ")[2].partition("\n    kubectl ")[0].rstrip(").\n")


class StatusError(Exception):
    status, reason = 403, "Forbidden"


def logged(objects, target, log="one\n\ttwo\n"):
    """Return the text of a live answer, and the queries for logs."""
    queries = []

    def get_text(_path, query):
        queries.append((query["container"], query["previous"]))
        if isinstance(log, Exception):
            raise log
        return log

    records = Records(Snapshot([CLOCK, *objects]), parse_feature_gates(None, None), namespace="default")
    answer = explain(records, target, "default") if target else audit(records, "default")
    return as_text(with_logs(answer, get_text, StatusError)), queries


INIT = {"phase": "Pending", "initContainerStatuses": [{"name": "wait", "ready": False, "state": {"running": {}}}]}


@pytest.mark.parametrize(
    ("status", "queries"),
    [
        (CRASHING, [("app", "false")]),
        (restarted(6), [("app", "true")]),
        (killed(), [("app", "true")]),
        (INIT, [("wait", "false")]),
        (ended(exitCode=128, reason="StartError"), []),
        (waiting("ImagePullBackOff"), []),
        (restarted(6, LONG_AGO), []),
    ],
    ids=["crashed", "runs again", "OOM kill", "init container", "never ran", "no image", "long ago"],
)
def test_which_log_is_read(status, queries):
    assert queries == logged(workload("web", "a", status=status), "deploy/web")[1]


def test_a_job_that_failed_long_ago_has_the_log_of_its_last_pod():
    assert "  The log of app ends with:\n  | one\n  |     two\n" in logged([job("x", "Failed"), attempt()], "job/x")[0]


def test_the_audit_reads_no_log():
    assert [] == logged(workload("web", "a", status=CRASHING), "")[1]


def test_a_chain_reads_only_a_few_logs():
    pods = [workload(f"w{number}", "a", status=CRASHING)[1] for number in range(9)]

    assert MAX_LOGS == len(logged([*pods, service(selector={"pod-template-hash": "h"})], "svc/web")[1])


def test_a_hostile_log_reaches_no_terminal():
    log = "\x1b[2J\r::error::\x9b" * 999 + "".join(f"\n::error::{'x' * number}\n" for number in range(99))

    text = logged(workload("web", "a", status=CRASHING), "web-0", log)[0]

    assert (True, False) == (text.replace("\n", "").isprintable(), " ::error" in text)
    assert LINES == text.count("\n  | ")


@pytest.mark.parametrize(("error", "cause"), [(StatusError(), "403 Forbidden"), (InputError([]), "no response")])
def test_a_log_that_cannot_be_read_leaves_the_answer(error, cause):
    text = logged(workload("web", "a", status=CRASHING), "web-0", error)[0]

    assert text.endswith(f"--container=app\n\nNot checked: cannot read the log of web-0: {cause}\n")


@pytest.mark.parametrize(("containers", "is_advised"), [(["migrate", "proxy"], True), (["migrate"], False)])
def test_a_job_with_a_second_container_may_miss_its_deadline_because_of_it(why, containers, is_advised):
    late = job("x", "Failed", template={"spec": {"containers": [{"name": name} for name in containers]}})
    late["status"]["conditions"][0]["reason"] = "DeadlineExceeded"

    assert is_advised == ("only when migrate and proxy have exited" in first(why, [A, *WEB[:2], late], "job/x")["fix"])


@pytest.mark.parametrize(
    ("name", "mode", "expected"),
    [
        ("disk1", "ReadWriteOnce", "set volumeName to disk, which is not bound; or add the volume"),
        ("disk1", "ReadWriteMany", "to disk, which is not bound, and set accessModes: [ReadWriteOnce] in the claim"),
        ("archive", "ReadWriteOnce", "correct or remove volumeName, or add the volume"),
    ],
)
def test_a_claim_that_names_no_volume_gets_a_similar_one(why, name, mode, expected):
    unbound = {**claim(volumeName=name, accessModes=[mode]), "metadata": {"name": "data"}}

    assert expected in first(why, [A, unbound, volume()], "pvc/data")["fix"]


def partly_finished(time=LONG_AGO, kind="Job", policy="Never"):
    """Return a pod whose container `report` has completed beside a proxy."""
    done = {"terminated": {"exitCode": 0, "reason": "Completed", "finishedAt": time}}
    statuses = [
        {"name": "proxy", "ready": True, "restartCount": 0, "state": {"running": {"startedAt": LONG_AGO}}},
        {"name": "report", "ready": False, "restartCount": 0, "state": done},
    ]
    spec = {"containers": [{"name": "report"}, {"name": "proxy"}], "restartPolicy": policy}
    return [A, CLOCK, workload("x", "a", kind=kind, status={**UNREADY, "containerStatuses": statuses}, **spec)[1]]


def test_a_finished_container_leads_to_the_one_that_still_runs(why):
    advice = "move it to initContainers with restartPolicy: Always"

    entry = first(why, partly_finished(), "x-0")

    assert (
        "container report has exited with code 0, but the pod does not end while proxy still runs",
        f"if proxy is still working, wait; if it never exits, as a proxy, {advice}",
    ) == (entry["summary"], entry["fix"])


@pytest.mark.parametrize(
    ("fields", "is_problem"),
    [({}, True), ({"time": NOW}, False), ({"kind": "TaskRun"}, False)],
    ids=["long ago", "just now", "the steps of an operator"],
)
def test_when_a_finished_container_is_a_problem(why, fields, is_problem):
    assert is_problem == first(why, partly_finished(**fields), "x-0")["problem"]


def test_a_container_that_will_restart_needs_no_sidecar(why):
    entry = first(why, partly_finished(NOW, "Deployment", "Always"), "x-0")

    assert ("container report has exited with code 0", "") == (entry["summary"], entry["fix"])


def storage_class(provisioner):
    fields = {"provisioner": provisioner, "volumeBindingMode": "WaitForFirstConsumer"}
    return {"kind": "StorageClass", "metadata": {"name": "local"}, **fields}


def waiting_claim(selected_node="", **spec):
    annotations = {"volume.kubernetes.io/selected-node": selected_node} if selected_node else {}
    return {**claim(storageClassName="local", **spec), "metadata": {"name": "data", "annotations": annotations}}


LOCAL_PATH = storage_class("rancher.io/local-path")
REFUSED = event(
    "PersistentVolumeClaim/data", "ProvisioningFailed", 'failed to provision volume with StorageClass "local"'
)


@pytest.mark.parametrize(
    ("objects", "start"),
    [
        ([waiting_claim("a")], "check that the provisioner rancher.io/local-path runs"),
        ([waiting_claim("a"), REFUSED], "correct what the provisioner reports"),
        ([waiting_claim("a", accessModes=["ReadWriteMany"]), REFUSED], "create the claim again, and set storageClass"),
    ],
    ids=["no answer", "a refusal", "a refused access mode"],
)
def test_a_provisioner_that_has_answered_runs(why, objects, start):
    pods = workload("web", [""], volumes=VOLUMES)

    assert first(why, [A, LOCAL_PATH, *objects, *pods], "web-0")["fix"].startswith(start)


@pytest.mark.parametrize(
    ("objects", "start"),
    [
        ([waiting_claim()], "replace nodeName with nodeSelector: {kubernetes.io/hostname: a}"),
        ([waiting_claim("a"), REFUSED], "correct what the provisioner reports"),
    ],
    ids=["it waits for the scheduler", "it is refused"],
)
def test_a_pod_with_a_node_name_learns_why_its_claim_is_not_bound(why, objects, start):
    pods = workload("web", "a", status={"phase": "Pending"}, volumes=VOLUMES)
    mount = event("Pod/web-0", "FailedMount", "error processing PVC default/data: PVC is not bound")

    assert first(why, [A, LOCAL_PATH, *objects, *pods, mount], "web-0")["fix"].startswith(start)


def test_a_new_pod_with_a_node_name_may_wait_for_its_new_claim(why):
    objects = created([waiting_claim("a"), *workload("web", "a", status={"phase": "Pending"}, volumes=VOLUMES)], NOW)

    assert "starting" == first(why, [A, CLOCK, LOCAL_PATH, *objects], "web-0")["topic"]


def local_volume(on, name="disk"):
    term = {"matchExpressions": [{"key": "kubernetes.io/hostname", "operator": "In", "values": [on]}]}
    own = volume(storageClassName="local", nodeAffinity={"required": {"nodeSelectorTerms": [term]}})
    return {**own, "metadata": {"name": name}}


@pytest.mark.parametrize(
    ("objects", "is_named"),
    [
        ([claim(volumeName="disk", storageClassName="local")], True),
        ([waiting_claim()], True),
        ([waiting_claim(), local_volume("a", "other")], False),
    ],
    ids=["bound", "not bound", "another volume fits"],
)
def test_the_absent_node_of_a_volume_is_named(why, objects, is_named):
    objects = [A, storage_class("kubernetes.io/no-provisioner"), local_volume("your-node"), *objects]

    assert is_named == ("does not exist: kubernetes.io/hostname in (your-node)" in why(objects, "pvc/data")[1])


def quoted(log):
    """Return the lines that the answer quotes of a log."""
    text = logged(workload("web", "a", status=CRASHING), "web-0", log)[0]
    return [line.removeprefix("  | ") for line in text.splitlines() if line.startswith("  | ")]


CALLS = [f"call{letter}" for letter in "abcdefghijkl"]
JAVA = "".join(f"\tat org.example.Pool.{name}(Pool.java:12) ~[pool.jar:1.0]\n" for name in CALLS)
STACKS = {
    "Java": f"{JAVA}\t... 31 common frames omitted\n",
    "Node.js": "".join(f"    at /app/{name}.js:3:9\n" for name in CALLS),
    "Python": "".join(f'  File "/app/main.py", line 3, in {name}\n    {name}()\n    ^^^^\n' for name in CALLS),
    "Go": "".join(f"main.{name}(0x1)\n\t/src/{name}.go:12 +0x1d\n" for name in CALLS),
}


@pytest.mark.parametrize("frames", STACKS.values(), ids=STACKS)
def test_the_quoted_log_has_no_stack_frames(frames):
    assert ["no bean", "Caused by: refused"] == quoted(f"no bean\n{frames}Caused by: refused\n{frames}")


def test_the_quoted_log_has_only_the_last_turn_of_a_loop():
    loop = "".join(f"03:00:{second} attempt {second}\n03:00:{second} refused\n" for second in range(10, 40))

    assert ["no password", "03:00:39 attempt 39", "03:00:39 refused"] == quoted(f"no password\n{loop}")


def test_a_short_log_is_quoted_completely():
    lines = ["step 1", "step 2", "  at main (app.js:1)"]

    assert lines == quoted("\n".join(lines))


def test_a_log_that_has_only_frames_is_not_called_empty():
    assert LINES == len(quoted(JAVA))


def test_the_answer_says_that_it_omits_lines():
    text = logged(workload("web", "a", status=CRASHING), "web-0", f"refused\n{JAVA}")[0]

    assert "The log of app, without stack frames and repetitions, ends with:" in text


def test_a_response_that_may_lack_the_end_of_the_log_is_not_quoted():
    def get_text(_path, query):
        return "the end" if query["tailLines"] == LINES else "x" * (MAX_TEXT // 4)

    records = Records(Snapshot(workload("web", "a", status=CRASHING)), parse_feature_gates(None, None))

    assert "  | the end\n" in as_text(with_logs(explain(records, "web-0", "default"), get_text, StatusError))
