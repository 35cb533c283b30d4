# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The gate checks the pod that the real controllers create through a real webhook, and raises no false alarm."""

from __future__ import annotations

import copy
import itertools
import json
import random
import sys
import time

import pytest
import yaml
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.addons.checks import AddonError
from ansible_collections.quorum.kube.tests.kubernetes import test_addons, totals
from ansible_collections.quorum.kube.tests.kubernetes.client import collection_path
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import ControlPlane, must
from ansible_collections.quorum.kube.tests.kubernetes.tasks import Tasks
from ansible_collections.quorum.kube.tests.kubernetes.test_applying import COMMAND, workload
from ansible_collections.quorum.kube.tests.kubernetes.test_manifest import condition_of, rules_of
from ansible_collections.quorum.kube.tests.kubernetes.test_manifest_edits import HOSTNAME, REQUIRED, Deployer, node
from ansible_collections.quorum.kube.tests.kubernetes.webhook import CONFIGURATIONS, LABEL, NAME, serve

ADMISSION, RBAC = "admissionregistration.k8s.io/v1", "rbac.authorization.k8s.io/v1"
NODES = {"n1": "4", "n2": "1", "tainted": "4"}
SMALL = {"cpu": "10m", "memory": "16Mi"}
GUARANTEED = {"requests": SMALL, "limits": SMALL}
DENIED = f'the API server denies its pods: admission webhook "{NAME}" denied the request: no tag latest'
NOT_ASKED = "the API server was not asked about its pods: "
KINDS = ("Deployment", "StatefulSet", "DaemonSet", "Job", "CronJob", "ReplicaSet", "ReplicationController")
PODS = {"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["pods"]}
NUMBERS = itertools.count()


def eventually(read):
    deadline = time.monotonic() + 60
    while not (value := read()):
        assert time.monotonic() < deadline, "the control plane does not act"
        time.sleep(0.05)
    return value


def manifest(kind, name, version="v1", **fields):
    return {"apiVersion": version, "kind": kind, "metadata": {"name": name}, **fields}


def app(kind="Deployment", name="web", pod=None, image="web:1", resources=GUARANTEED, **spec):
    value = workload(kind, name, spec, pod, image=image, resources=resources)
    if kind == "ReplicationController":
        value.update(apiVersion="v1", spec={"template": value["spec"]["template"]})
    elif kind == "Pod":
        value = manifest("Pod", name, spec=value["spec"]["template"]["spec"])
    elif kind in ("CronJob", "Job"):
        job = {"template": value["spec"]["template"], **spec}
        job["template"]["spec"]["restartPolicy"] = "Never"
        cron = {"schedule": "0 0 1 1 *", "jobTemplate": {"spec": job}}
        value.update(apiVersion="batch/v1", spec=job if kind == "Job" else cron)
    return copy.deepcopy(value)


def for_pods(behavior):
    return lambda value, _request: behavior(value["spec"]) if value["kind"] == "Pod" else None


@for_pods
def deny_latest(spec):
    return "no tag latest" if spec["containers"][0]["image"].endswith(":latest") else None


@for_pods
def inject(spec):
    spec["initContainers"] = [{"name": "mesh", "image": "mesh:latest"}]


def messages(result, rule):
    return [finding["message"] for finding in result["findings"] if finding["rule"] == rule]


def classes(result):
    return [pod["qos_class"] for pod in result["pods"]]


class Space:
    """A new namespace, in which a webhook is known to be in effect."""

    def __init__(self, cluster, webhook, webhook_name=NAME):
        self.cluster, self.client, self.webhook, self.name = cluster, cluster.client, webhook, f"s{next(NUMBERS)}"
        self.manifest = manifest("Namespace", self.name)
        self.manifest["metadata"]["labels"] = {LABEL: webhook_name}
        must(self.client.create(self.manifest))
        eventually(lambda: self.probe().accepted and webhook.requests_in(self.name))

    @property
    def requests(self):
        return [each for each in self.webhook.requests_in(self.name) if each.get("name") != "probe"]

    def behave(self, behavior):
        self.webhook.behaviors[self.name] = behavior

    def own(self, value):
        return {**value, "metadata": {**value["metadata"], "namespace": self.name}}

    def probe(self, **options):
        return self.client.create(self.own(app("Pod", "probe", **options)), dry_run=True)

    def deploy(self, *objects, **options):
        values = ["findings", "pods", "placements"]
        return self.cluster.deploy(list(objects), namespace=self.name, return_values=values, **options)

    def command(self, *objects, flags=("--dry-run=server",)):
        command = [sys.executable, "-m", COMMAND, "-f", "-", "-n", self.name, "-o", "json", *flags]
        done = self.cluster.run(command, *objects, check=False)
        assert done.stdout, done.stderr
        return json.loads(done.stdout)

    def has(self, value):
        return self.client.get(self.own(value)).accepted

    def pods(self, count=1):
        return eventually(lambda: len(pods := self.client.list("Pod", namespace=self.name)) >= count and pods)

    def user(self, *rules):
        """Return the options for a ServiceAccount that may read all, write Deployments, and has these rules."""
        name, must_create = f"deployer-{self.name}", lambda path, value: must(self.client.request("POST", path, value))
        account = self.own(manifest("ServiceAccount", name))
        must(self.client.create(account))
        rules += ({"apiGroups": ["*"], "resources": ["*"], "verbs": ["get", "list"]},)
        rules += ({"apiGroups": ["apps"], "resources": ["deployments"], "verbs": ["*"]},)
        must_create(f"/apis/{RBAC}/clusterroles", manifest("ClusterRole", name, RBAC, rules=rules))
        role = {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": name}
        subjects = [{"kind": "ServiceAccount", "name": name, "namespace": self.name}]
        binding = manifest("ClusterRoleBinding", name, RBAC, roleRef=role, subjects=subjects)
        must_create(f"/apis/{RBAC}/clusterrolebindings", binding)
        token = must_create(f"{collection_path(account)}/{name}/token", {"spec": {}})["status"]["token"]
        review = {"user": f"system:serviceaccount:{self.name}:{name}", "resourceAttributes": {"verb": "get"}}
        path = "/apis/authorization.k8s.io/v1/subjectaccessreviews"
        eventually(lambda: must_create(path, {"spec": review})["status"]["allowed"])
        return {"api_key": token}

    def policy(self, expression):
        """Return a ValidatingAdmissionPolicy for the pods of this namespace, and its binding."""
        spec = {"matchConstraints": {"resourceRules": [PODS]}, "validations": [{"expression": expression}]}
        selector = {"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": self.name}}}
        bound = {"policyName": self.name, "validationActions": ["Deny"], "matchResources": selector}
        kind = "ValidatingAdmissionPolicy"
        return [
            manifest(kind, self.name, ADMISSION, spec=spec),
            manifest(f"{kind}Binding", self.name, ADMISSION, spec=bound),
        ]

    def close(self):
        """Free the nodes. No garbage collector runs, and the webhook keeps the controllers from replacing pods."""
        self.behave(lambda _value, _request: "closed")
        for kind in KINDS:
            self.client.request("DELETE", collection_path(self.own(app(kind))), {"propagationPolicy": "Background"})
        for pod in self.client.list("Pod", namespace=self.name):
            self.client.delete(pod)


@pytest.fixture(scope="module")
def plane(binaries):
    with ControlPlane(binaries, admission_off="TaintNodesByCondition") as running:
        controllers = ("daemonset", "deployment", "job", "replicaset", "replicationcontroller", "statefulset")
        running.start_controllers(*controllers, "serviceaccount")
        for name, cpu in NODES.items():
            must(running.client.create(node(name, cpu)))
        yield running


@pytest.fixture(scope="module")
def cluster(plane, tmp_path_factory):
    with Tasks() as tasks:
        yield Deployer(plane, tmp_path_factory.mktemp("kubectl"), tasks)


@pytest.fixture(scope="module")
def webhook(plane, tmp_path_factory):
    with serve(tmp_path_factory.mktemp("webhook")) as running:
        must(plane.client.request("POST", CONFIGURATIONS, running.configuration()))
        yield running


@pytest.fixture
def spaces(cluster, webhook):
    """Return a function that creates a namespace. With fields, it gets a webhook of its own."""
    opened = []

    def create(**fields):
        name = f"w{next(NUMBERS)}.example.com" if fields else NAME
        if fields:
            assert cluster.deploy([webhook.configuration(name, **fields)])["passed"]
        opened.append(Space(cluster, webhook, name))
        return opened[-1]

    yield create
    for space in opened:
        space.close()


@pytest.fixture
def space(spaces):
    return spaces()


def random_resources(rng):
    amounts = {"cpu": rng.choice(["100m", "700m", "1500m"]), "memory": "64Mi"}
    return rng.choice([{}, {"requests": amounts}, {"limits": amounts}, {"requests": amounts, "limits": amounts}])


def random_behavior(rng):
    """Return a webhook for pods, and whether it denies them."""
    sidecar = {"name": "proxy", "image": "proxy:1", "resources": random_resources(rng)}
    init = {"name": "init", "image": "init:1", "resources": random_resources(rng)}
    init.update(rng.choice([{}, {"restartPolicy": "Always"}]))
    resources, selector = random_resources(rng), rng.choice([{"rack": "1"}, {HOSTNAME: "tainted"}, {"os": "a"}])
    excluded = {"key": HOSTNAME, "operator": "NotIn", "values": [rng.choice(list(NODES))]}

    def exclude_node(spec):
        required = spec.setdefault("affinity", {}).setdefault("nodeAffinity", {}).setdefault(REQUIRED, {})
        for term in required.setdefault("nodeSelectorTerms", [{}]):
            term.setdefault("matchExpressions", []).append(excluded)

    steps = [
        lambda spec: spec["containers"][0].update(resources=resources),
        lambda spec: spec["containers"].insert(0, sidecar),
        lambda spec: spec.setdefault("initContainers", []).insert(0, init),
        lambda spec: spec.setdefault("nodeSelector", {}).update(selector),
        lambda spec: spec["tolerations"].append({"key": "special", "operator": "Exists"}),
        exclude_node,
    ]
    chosen, denies = [step for step in steps if rng.random() < 0.4], rng.random() < 0.15

    def behavior(spec):
        for step in chosen:
            step(spec)
        return "not today" if denies else None

    return for_pods(behavior), denies


def random_workload(rng):
    pod = rng.choice(
        [{}, {}, {"nodeSelector": {"os": "a"}}, {"tolerations": [{"key": "special", "operator": "Exists"}]}]
    )
    if rng.random() < 0.3:
        pod["initContainers"] = [{"name": "setup", "image": "setup:1", "resources": random_resources(rng)}]
    if rng.random() < 0.3:
        term = {"matchExpressions": [{"key": HOSTNAME, "operator": "NotIn", "values": [rng.choice(list(NODES))]}]}
        pod["affinity"] = {"nodeAffinity": {REQUIRED: {"nodeSelectorTerms": [term]}}}
    kind = rng.choice([kind for kind in KINDS if kind != "CronJob"])
    return app(kind, pod=pod, resources=random_resources(rng))


def scheduled(client, pods):
    """Return the nodes that the real scheduler gives these pods."""

    def decided(pod):
        now = must(client.get(pod))
        return now if "nodeName" in now["spec"] or condition_of(now) else None

    specs = [eventually(lambda pod=pod: decided(pod))["spec"] for pod in pods]
    return sorted(spec["nodeName"] for spec in specs if "nodeName" in spec)


def feasible_nodes(space, pod):
    """Offer the scheduler one copy of a pod for each node, in a namespace without the webhook."""
    space.close()
    copies = []
    for name in NODES:
        spec = {key: copy.deepcopy(value) for key, value in pod["spec"].items() if key != "nodeName"}
        required = spec.setdefault("affinity", {}).setdefault("nodeAffinity", {}).setdefault(REQUIRED, {})
        for term in required.setdefault("nodeSelectorTerms", [{}]):
            term["matchFields"] = [{"key": "metadata.name", "operator": "In", "values": [name]}]
        copies.append(must(space.client.create(manifest("Pod", f"{space.name}-{name}", spec=spec))))
    nodes = scheduled(space.client, copies)
    for each in copies:
        space.client.delete(each)
    return nodes


def created_pods(space, value):
    if value["kind"] != "DaemonSet":
        return space.pods()
    status = eventually(
        lambda: (now := must(space.client.get(space.own(value)))["status"]).get("observedGeneration") and now
    )
    return space.pods(status["desiredNumberScheduled"])


def test_class_and_nodes_are_those_of_the_pod_that_the_controller_creates(spaces, seed, count):
    """CI checks 5 releases, and `--pods 1000` checks 100."""
    only_denials, numbers = {"findings": {"*": "note", "admission-denied": "error"}}, range(seed, seed + count // 10)
    for number in numbers:
        rng, space = random.Random(number), spaces()
        value, (behavior, denies) = random_workload(rng), random_behavior(rng)
        space.behave(behavior)

        result = space.deploy(value, policy=only_denials)

        assert (not denies, not denies) == (result["passed"], space.has(value)), (number, result["findings"])
        if not denies:
            pods = created_pods(space, value)
            nodes = scheduled(space.client, pods) if value["kind"] == "DaemonSet" else feasible_nodes(space, pods[0])
            predicted = sorted(name for each in result["placements"] for name in each["feasible"])
            real = [pods[0]["status"]["qosClass"]], len(pods), nodes
            assert real == (classes(result), len(result["placements"]), predicted), f"--seed {number}"
        space.close()
    totals.count("releases with a webhook", len(numbers), 0)


def test_a_note_names_an_added_container_and_no_lint_rule_complains(space):
    space.behave(inject)
    kinds = (*KINDS, "Pod")

    result = space.deploy(*(app(kind, kind.lower()) for kind in kinds), check=True)

    assert ["Burstable"] * len(kinds) == classes(result)
    note = "pod-changed", "admission adds the init container mesh; the pods are Burstable"
    assert [note] * len(kinds) == [(each["rule"], each["message"]) for each in result["findings"]]


def test_an_unchanged_release_gets_the_same_note_about_its_added_container(space):
    space.behave(inject)
    first = space.deploy(app())
    scheduled(space.client, space.pods())

    second = space.deploy(app())

    assert [["pod-changed"]] * 2 == [[each["rule"] for each in result["findings"]] for result in (first, second)]


def test_a_dry_run_does_not_advise_a_dry_run(space):
    volumes = [{"name": "settings", "configMap": {"name": "settings"}}]
    release = manifest("ServiceAccount", "new"), app(pod={"serviceAccountName": "new", "volumes": volumes})

    report = space.command(*release)

    fixes = [each["fix"] for each in report["findings"] if each["rule"] == "admission-not-checked"]
    assert ["after the apply, check that the pods are created"] == fixes
    assert "without the live cluster" not in space.deploy(*release, check=True)["msg"]


def test_a_pod_that_admission_leaves_alone_gets_no_finding(space):
    term = {"topologyKey": HOSTNAME, "labelSelector": {"matchLabels": {"app": "web"}}}
    term["matchLabelKeys"] = ["pod-template-hash"]
    pod = {
        "affinity": {"podAntiAffinity": {REQUIRED: [term]}},
        "topologySpreadConstraints": [{**term, "maxSkew": 1, "whenUnsatisfiable": "ScheduleAnyway"}],
        "tolerations": [{"key": "special", "operator": "Exists", "value": ""}],
        "nodeSelector": {},
    }
    no_defaults = {"rules": [{"name": "plain", "deny": "length(pod.spec.tolerations) > `1` || pod.spec.priority"}]}

    result = space.deploy(app(pod=pod, resources={"limits": {"cpu": 0.5, "memory": "1024Mi"}}), policy=no_defaults)

    assert ([], ["Guaranteed"]) == (result["findings"], classes(result))


def test_a_denied_pod_stops_the_release_before_recreate_deletes_the_old_one(space):
    space.behave(deny_latest)
    assert space.deploy(app(strategy={"type": "Recreate"}))["passed"]
    scheduled(space.client, space.pods())
    settings = manifest("ConfigMap", "settings")

    result = space.deploy(settings, app(image="web:latest", strategy={"type": "Recreate"}))

    assert (["admission-denied"], [DENIED]) == (rules_of(result), messages(result, "admission-denied"))
    assert (False, ["web:1"]) == (
        space.has(settings),
        [each["spec"]["containers"][0]["image"] for each in space.pods()],
    )


def test_a_denial_is_a_warning_while_the_workload_needs_no_new_pod(space):
    assert space.deploy(app(image="web:latest"))["passed"]
    scheduled(space.client, space.pods())
    space.behave(deny_latest)

    result = space.deploy(app(image="web:latest"), app(name="idle", image="web:latest", replicas=0))

    assert result["passed"]
    assert [f"as soon as it needs a new pod: {DENIED}", DENIED] == messages(result, "admission-denied")


def test_the_command_sends_pods_only_in_a_server_side_dry_run(space):
    space.behave(lambda value, request: inject(value, request) or deny_latest(value, request))
    release = app(), app("Job", "job", image="web:latest")

    assert ("accepted", []) == (space.command(*release, flags=["--live"])["status"], space.requests)
    report = space.command(*release)

    assert (["Burstable", "Guaranteed"], [DENIED]) == (classes(report), messages(report, "admission-denied"))
    assert ("rejected", []) == (report["status"], messages(report, "admission-not-checked"))


def test_a_placeholder_is_not_the_image_that_the_webhook_will_get(space):
    space.behave(for_pods(lambda _spec: "an unknown registry"))

    result = space.deploy(app(image="${REGISTRY}/web:1"), state="gated", dry_run="server")

    assert [] == rules_of(result)
    assert [f"{NOT_ASKED}it denies them with a placeholder, whose value is unknown"] == messages(result, "not-asked")


def test_an_add_on_with_a_denied_pod_is_rejected(space, plane, tmp_path):
    space.behave(deny_latest)
    (tmp_path / "agent.yml").write_text(yaml.safe_dump(app("DaemonSet", image="web:latest")))

    with pytest.raises(AddonError, match=DENIED):
        test_addons.run(
            plane, {"name": "agent", "namespace": space.name, "src": str(tmp_path / "agent.yml")}, timeout=5
        )

    assert not space.has(app("DaemonSet"))


def test_the_pod_comes_from_the_template_that_a_webhook_has_changed(space):
    def pin(value, _request):
        if value["kind"] == "Deployment":
            value["spec"]["template"]["spec"]["nodeSelector"] = {"rack": "1"}

    space.behave(pin)

    result = space.deploy(app())

    assert ["admission changes nodeSelector; the pods are Guaranteed"] == messages(result, "pod-changed")
    assert [["n1"]] == [each["feasible"] for each in result["placements"]]


def test_the_policy_and_the_quota_count_an_added_container(space):
    proxy = {"name": "proxy", "image": "proxy:latest", "resources": {"requests": {"cpu": "200m"}}}
    space.behave(for_pods(lambda spec: spec["containers"].insert(0, proxy)))
    quota = manifest("ResourceQuota", "cpu", spec={"hard": {"requests.cpu": "300m"}})
    rules = [
        {"name": "class", "require": {"qos": "Guaranteed"}},
        {"name": "tags", "require": {"images": {"tagged": True}}},
    ]

    result = space.deploy(quota, app(replicas=2), policy={"rules": rules})

    assert ["policy/class", "policy/tags", "quota-exceeded"] == sorted(rules_of(result))
    paths = {each["rule"]: each["field"] for each in result["findings"]}
    assert "spec.template.spec.containers" == paths["policy/tags"]


def test_a_rollout_has_no_room_for_its_added_container(space):
    pinned = {"nodeSelector": {HOSTNAME: "n2"}}
    proxy = {"name": "proxy", "image": "proxy:1", "resources": {"requests": {"cpu": "600m"}}}
    assert space.deploy(app(pod=pinned, resources={"requests": {"cpu": "300m"}}))["passed"]
    scheduled(space.client, space.pods())
    space.behave(for_pods(lambda spec: spec["containers"].append(proxy)))

    result = space.deploy(app(pod=pinned, image="web:2", resources={"requests": {"cpu": "300m"}}))

    assert ["rollout-stuck"] == rules_of(result)


def test_a_webhook_that_corrects_a_pod_ends_the_error_of_a_policy(space):
    assert space.deploy(*space.policy("has(object.spec.nodeSelector)"))["passed"]
    eventually(lambda: not space.probe().accepted)
    denied = space.deploy(app())
    space.behave(for_pods(lambda spec: spec.update(nodeSelector={"os": "a"})))

    (message,) = messages(denied, "admission-denied")
    assert message.startswith(f"the API server denies its pods: ValidatingAdmissionPolicy '{space.name}' with binding")
    assert ["pod-changed"] == [each["rule"] for each in space.deploy(app())["findings"]]


def test_a_pod_has_its_owner_its_controller_and_an_unused_name(space):
    assert space.deploy(app("StatefulSet", "statefulset"))["passed"]
    space.pods()
    space.webhook.requests.clear()
    space.behave(inject)

    result = space.deploy(*(app(kind, kind.lower(), image="web:2") for kind in KINDS), check=True)

    sent = [each for each in space.requests if each["dryRun"] and each["kind"]["kind"] == "Pod"]
    assert [
        ("ReplicaSet", "replicaset-controller", ""),
        ("StatefulSet", "statefulset-controller", "statefulset-1"),
        ("DaemonSet", "daemon-set-controller", ""),
        ("Job", "job-controller", ""),
        ("Job", "job-controller", ""),
        ("ReplicaSet", "replicaset-controller", ""),
        ("ReplicationController", "replication-controller", ""),
    ] == [
        (
            each["object"]["metadata"]["ownerReferences"][0]["kind"],
            each["userInfo"]["username"].removeprefix("system:serviceaccount:kube-system:"),
            each.get("name", ""),
        )
        for each in sent
    ]
    assert ["Burstable"] * len(KINDS) == classes(result)


def test_a_denial_for_the_user_says_so_and_can_be_waived(space):
    user = space.user({"apiGroups": [""], "resources": ["pods"], "verbs": ["create"]})
    space.behave(lambda value, request: "deployer" in request["userInfo"]["username"] and deny_latest(value, request))
    value = app(image="web:latest")

    as_user = "The pod was sent as you, not as its controller, and a policy can treat the two differently"
    assert [f"{DENIED}. {as_user}"] == messages(space.deploy(value, **user), "admission-denied")
    assert [] == space.deploy(value, check=True)["findings"]
    waiver = [{"rules": ["admission-denied"], "reason": "only users are denied", "until": "2999-01-01"}]
    value["metadata"]["annotations"] = {"quorum.kube/waive": json.dumps(waiver)}
    assert space.deploy(value, **user)["passed"]
    assert space.pods()


def test_a_user_who_may_not_create_pods_applies_the_release(space):
    space.behave(inject)

    result = space.deploy(app(), **space.user())

    assert (True, ["Guaranteed"]) == (result["passed"], classes(result))
    assert [f"{NOT_ASKED}you may not create pods in the namespace"] == messages(result, "not-asked")


def test_a_full_quota_leaves_the_decision_to_the_simulation(space):
    assert space.deploy(app(strategy={"type": "Recreate"}))["passed"]
    scheduled(space.client, space.pods())
    amounts = {"pods": "1"}
    quota = space.own(manifest("ResourceQuota", "one", spec={"hard": amounts}))
    full = {
        **must(space.client.request("POST", collection_path(quota), quota)),
        "status": {"hard": amounts, "used": amounts},
    }
    must(space.client.request("PUT", f"{collection_path(quota)}/one/status", full))
    eventually(lambda: "exceeded quota" in space.probe().message)

    result = space.deploy(app(image="web:2", strategy={"type": "Recreate"}))

    assert result["passed"]
    reason = "the ResourceQuota one admits no extra pod, although a rollout may free its share"
    assert [f"{NOT_ASKED}{reason}"] == messages(result, "not-asked")


def limit_range(cpu):
    return manifest("LimitRange", "sizes", spec={"limits": [{"type": "Container", "min": {"cpu": cpu}}]})


@pytest.mark.parametrize("kind", ["Namespace", "ServiceAccount", "PriorityClass", "RuntimeClass", "LimitRange"])
def test_the_old_state_does_not_block_a_release_that_changes_it(space, kind):
    name = space.name
    changed, pod = {
        "Namespace": (manifest("Namespace", name) | {"metadata": {"name": name, "labels": {"tier": "free"}}}, {}),
        "ServiceAccount": (manifest(kind, name), {"serviceAccountName": name}),
        "PriorityClass": (manifest(kind, name, "scheduling.k8s.io/v1", value=1), {"priorityClassName": name}),
        "RuntimeClass": (manifest(kind, name, "node.k8s.io/v1", handler="vm"), {"runtimeClassName": name}),
        "LimitRange": (limit_range("1m"), {}),
    }[kind]
    space.behave(deny_latest)

    result = space.deploy(changed, app(pod=pod, image="web:latest"))

    assert result["passed"]
    reason = f"the release creates or changes the {kind} {changed['metadata']['name']}"
    assert [f"{NOT_ASKED}{reason}"] == messages(result, "not-asked")
    assert eventually(lambda: "no tag latest" in space.probe(pod=pod, image="web:latest").message)
    assert [DENIED] == messages(space.deploy(changed, app(pod=pod, image="new:latest")), "admission-denied")


def test_the_version_of_a_chart_in_a_service_account_is_no_change(space):
    def account(version):
        return {**manifest("ServiceAccount", ""), "metadata": {"name": "web", "labels": {"helm.sh/chart": version}}}

    space.behave(deny_latest)
    must(space.client.create(space.own(account("web-1"))))

    report = space.command(account("web-2"), app(pod={"serviceAccountName": "web"}, image="web:latest"))

    assert [DENIED] == messages(report, "admission-denied")


def test_a_release_may_relax_the_policy_that_denies_its_pod(space):
    strict = space.policy("false")
    assert space.deploy(*strict)["passed"]
    eventually(lambda: not space.probe().accepted)
    assert ["admission-denied"] == rules_of(space.deploy(*strict, app()))

    result = space.deploy(*space.policy("true"), app())

    assert result["passed"]
    reason = f"it denies them today, but the release creates or changes the ValidatingAdmissionPolicy {space.name}"
    assert [f"{NOT_ASKED}{reason}"] == messages(result, "not-asked")


@pytest.mark.parametrize("kind", ["MutatingWebhookConfiguration", "ValidatingWebhookConfiguration"])
def test_a_release_may_change_the_webhook_that_denies_its_pod(cluster, webhook, kind):
    name = f"{kind.lower()}.example.com"
    strict = {**webhook.configuration(name), "kind": kind}
    assert cluster.deploy([strict])["passed"]
    space = Space(cluster, webhook, name)
    space.behave(deny_latest)
    assert ["admission-denied"] == rules_of(space.deploy(strict, app(image="web:latest")))
    relaxed = {**webhook.configuration(name, objectSelector={"matchLabels": {"checked": "yes"}}), "kind": kind}

    result = space.deploy(relaxed, app(image="web:latest"), check=True)

    assert result["passed"]
    assert messages(result, "not-asked")[0].endswith(f"the release creates or changes the {kind} {name}")


def test_what_a_webhook_adds_for_the_program_is_not_returned(space):
    secret = "hunter2"

    def add_secrets(value, _request):
        if value["kind"] == "Pod":
            probe = {"httpGet": {"port": 80, "httpHeaders": [{"name": "Authorization", "value": secret}]}}
            fields = {"env": [{"name": "TOKEN", "value": secret}], "args": [secret], "readinessProbe": probe}
            value["metadata"]["annotations"] = {"token": secret}
            value["spec"]["containers"][0].update(fields)
            value["spec"]["containers"].append({"name": "agent", "image": "agent:1", **fields})
            value["spec"]["volumes"].append({"name": "v", "csi": {"driver": "a.b", "volumeAttributes": {"a": secret}}})

    space.behave(add_secrets)
    quotes_the_pod = {"rules": [{"name": "wrong-type", "deny": "abs(pod)"}]}

    result = space.deploy(app(), policy=quotes_the_pod)

    assert "agent:1" in messages(result, "policy/wrong-type")[0]
    assert secret not in json.dumps(result)


def hang(space):
    space.behave(lambda _value, _request: space.webhook.released.wait() and None)


def test_a_webhook_that_never_answers_is_asked_twice(spaces):
    space = spaces(timeoutSeconds=1)
    hang(space)
    objects = [manifest("ConfigMap", f"c{number}") for number in range(30)]

    result = space.deploy(*objects, app(), manifest("Secret", "unmatched"))

    assert 2 == len(space.requests)
    assert ["refused"] * 31 == rules_of(result)


def test_a_webhook_for_pods_that_never_answers_is_asked_twice(spaces):
    space = spaces(timeoutSeconds=1, rules=[PODS])
    hang(space)

    result = space.deploy(*(app(name=f"web{number}") for number in range(5)))

    assert 2 == len(space.requests)
    assert ["admission-denied"] * 5 == rules_of(result)


def test_a_silent_webhook_that_the_server_ignores_gets_two_pods(spaces):
    space = spaces(timeoutSeconds=1, failurePolicy="Ignore", rules=[PODS])
    hang(space)

    result = space.deploy(*(app(name=f"web{number}") for number in range(5)), check=True)

    assert (True, 2) == (result["passed"], len(space.requests))
    assert [True] * 3 == [each.endswith("has timed out twice") for each in messages(result, "not-asked")]
