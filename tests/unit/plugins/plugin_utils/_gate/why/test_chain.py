# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""From an Ingress, a route or a Service to the pods, and the other objects that are no workloads."""

from __future__ import annotations

import json

import pytest
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.operators import GATEWAY_API
from ansible_collections.quorum.kube.plugins.module_utils._kube.api.versions import parse_feature_gates
from ansible_collections.quorum.kube.plugins.module_utils._kube.lint.engine import RULES
from ansible_collections.quorum.kube.plugins.module_utils._kube.scheduling.cluster.snapshot import Snapshot
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.addons.named import Site, resolve
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.inventory.variables.addons import parse_addons
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.why.answers import SCREEN_LINES
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.why.links import findings
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.why.records import Records
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.why.targets import SAVED_KINDS, explain
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.why.test_audit import deleted, job, problems
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.why.test_causes import (
    CLOCK,
    CRASHING,
    DISK,
    VOLUMES,
    claim,
    created,
    first,
)
from ansible_collections.quorum.kube.tests.unit.plugins.plugin_utils._gate.why.test_why import (
    NOW,
    A,
    B,
    entries,
    event,
    killed,
    workload,
)

APPLICATION = "whether the application listens on that port, and not only on localhost"
ADDRESS = {"loadBalancer": {"ingress": [{"ip": "192.0.2.1"}]}}
APP = {"name": "app", "image": "i", "ports": [{"name": "http", "containerPort": 8080}]}
WEB, CRASHED = workload("web", "ab", containers=[APP]), workload("web", "ab", containers=[APP], status=CRASHING)
CHART = {"app.kubernetes.io/name": "edge", "app.kubernetes.io/instance": "edge"}


def stored(kind, name, status=None, metadata=None, **spec):
    document = {"kind": kind, "metadata": {"name": name, **(metadata or {})}, "spec": spec, "status": status or {}}
    return {"apiVersion": f"{GATEWAY_API}/v1", **document} if kind.startswith(("Gateway", "HTTP")) else document


def service(name="web", app="web", target=8080, **fields):
    spec = {"selector": {"app": app}, "ports": [{"port": 80, "targetPort": target}], **fields}
    return stored("Service", name, **spec)


def ingress(backend="web", port=80, name="shop", **fields):
    spec = {"ingressClassName": "edge", "defaultBackend": {"service": {"name": backend, "port": {"number": port}}}}
    return stored("Ingress", name, **{**spec, **fields})


def condition(name, status="False", reason="Reason", message=""):
    return {"conditions": [{"type": name, "status": status, "reason": reason, "message": message}]}


def route(backend="web", gateway="main", accepted="True", **reference):
    parents = [{"parentRef": {"name": "main"}, **condition("Accepted", accepted)}] if accepted else []
    rules = [{"backendRefs": [{"name": backend, "port": 80, **reference}]}]
    return stored("HTTPRoute", "shop", {"parents": parents}, parentRefs=[{"name": gateway}], rules=rules)


def autoscaler(name="web", target="web", status=None):
    reference = {"apiVersion": "apps/v1", "kind": "Deployment", "name": target}
    metrics = [{"type": "Resource", "resource": {"name": "cpu", "target": {"averageUtilization": 50}}}]
    return stored("HorizontalPodAutoscaler", name, status, scaleTargetRef=reference, maxReplicas=3, metrics=metrics)


def policy(**spec):
    return stored("NetworkPolicy", "lock", podSelector={}, **spec)


CLASS = stored("IngressClass", "edge", metadata={"labels": CHART}, controller="example.com/edge")
GATEWAY = stored("Gateway", "main", listeners=[{"name": "http", "port": 80, "protocol": "HTTP"}])
SITE = [*WEB, service(), CLASS]
CONTROLLER = [*workload("edge", "a", containers=[APP]), service("edge", "edge", metadata={"labels": CHART})]
NONE_FOUND = ", if its controller runs (none was found)"
METRICS_API = stored(
    "APIService",
    "v1beta1.metrics.k8s.io",
    condition("Available"),
    service={"namespace": "default", "name": "web", "port": 80},
)
NO_METRICS = condition("ScalingActive", message="the server could not find the resource (get pods.metrics.k8s.io)")
STUCK = condition("NamespaceFinalizersRemaining", "True", message="example.com/drain in 1 resource instances")
OWNED = {"ownerReferences": [{"apiVersion": "example.com/v1", "kind": "Database", "name": "db"}]}
# What to ask about, the topic in the answer and in the audit, words of the first line, and the objects.
BROKEN = {
    "a selector": ("svc/web", "no-endpoints", "no pod matches app=wbe", [*WEB, service(app="wbe")]),
    "a named port": ("svc/web", "broken-link", "port named www", [*WEB, service(target="www")]),
    "a load balancer": ("svc/web", "no-address", "no external address", [*WEB, service(type="LoadBalancer")]),
    "a backend": ("ing/shop", "broken-link", "Service default/wbe does not exist", [*SITE, ingress("wbe")]),
    "the port of a backend": ("ing/shop", "broken-link", "has no port 8080", [*SITE, ingress(port=8080)]),
    "a class": ("ing/shop", "broken-link", "IngressClass nginx", [*SITE, ingress(ingressClassName="nginx")]),
    "no controller": ("ing/shop", "broken-link", "no IngressClass", [*WEB, service(), ingress(ingressClassName=None)]),
    "the Service of an Ingress": ("ing/shop", "no-endpoints", "app=x", [*WEB, service(app="x"), CLASS, ingress()]),
    "an operator's Service that an Ingress needs": (
        "ing/shop",
        "no-endpoints",
        "app=x",
        [service(app="x", metadata=OWNED), *WEB, CLASS, ingress()],
    ),
    "the address of the controller": (
        "ing/shop",
        "no-address",
        "no external address",
        [*SITE, ingress(), service("edge", type="LoadBalancer", metadata={"labels": CHART})],
    ),
    "the Service of a StatefulSet": (
        "svc/web",
        "no-endpoints",
        "app=x",
        [service(app="x", clusterIP="None"), stored("StatefulSet", "db", serviceName="web", replicas=0), *WEB],
    ),
    "a route's backend": ("httproute/shop", "broken-link", "wbe does not exist", [*SITE, GATEWAY, route("wbe")]),
    "a route's Gateway": ("httproutes/shop", "broken-link", "mian does not", [*SITE, GATEWAY, route(gateway="mian")]),
    "a rejected route": ("httproute/shop", "condition", "Accepted is False", [*SITE, GATEWAY, route(accepted="False")]),
    "an ignored route": ("httproute/shop", "condition", "no controller", [*SITE, GATEWAY, route(accepted="")]),
    "a Gateway": (
        "gtw/main",
        "condition",
        "Programmed is False",
        [*WEB, {**GATEWAY, "status": condition("Programmed")}],
    ),
    "an autoscaler's target": ("hpa/web", "broken-link", "no target", [*WEB, autoscaler(target="wbe")]),
    "an autoscaler's requests": ("hpa/web", "broken-link", "missing request for cpu", [*WEB, autoscaler()]),
    "metrics": ("hpa/web", "condition", "pods.metrics", [*workload("web", "ab"), autoscaler(status=NO_METRICS)]),
    "a claim": ("pvc/data", "claim", "no storage class", [*WEB, claim()]),
    "a claim in use": (
        "pvc/data",
        "terminating",
        "the pod db-0 still uses it",
        [deleted(DISK[0]), DISK[1], *workload("db", "a", volumes=VOLUMES)],
    ),
    "a namespace": ("ns/old", "terminating", "example.com/drain", [*WEB, deleted(stored("Namespace", "old", STUCK))]),
}
PATRONI = workload("db", "a", kind="StatefulSet")
PATRONI[1]["metadata"]["labels"]["role"] = "primary"
INJECTED = workload("web", "ab", containers=[{"name": "app", "image": "i"}])[:2] + WEB[2:]
HARMLESS = {
    "a working site": ("ing/shop", [*SITE, ingress()]),
    "a working route": ("httproute/shop", [*SITE, GATEWAY, route()]),
    "a Service without a selector": ("svc/web", [*WEB, service(selector=None)]),
    "an alias": ("svc/web", [*WEB, service(app="x", type="ExternalName", externalName="example.com")]),
    "a workload that is scaled to 0": ("svc/db", [*WEB, *workload("db", ""), service("db", "db")]),
    "an operator's Service": ("svc/web", [*WEB, service(app="x", metadata=OWNED)]),
    "a headless Service for monitoring": ("svc/web", [*WEB, service(app="x", clusterIP="None")]),
    "a role that no pod has now": ("svc/web", [*PATRONI, service(selector={"app": "db", "role": "replica"})]),
    "a port that no container declares": ("svc/web", [*WEB, service(target=9090)]),
    "the port of a container that only the newer pod has got": ("svc/web", [*INJECTED, service(target="http")]),
    "a new load balancer": ("svc/web", [*WEB, *created([service(type="LoadBalancer")], NOW)]),
    "a served Ingress without its class": ("ing/shop", [*WEB, service(), ingress(status=ADDRESS)]),
    "an Ingress without a class": ("ing/shop", [*SITE, ingress(ingressClassName=None)]),
    "a new route": ("httproute/shop", [*SITE, GATEWAY, *created([route(accepted="")], NOW)]),
    "a new Gateway": ("gtw/main", [*WEB, *created([{**GATEWAY, "status": condition("Programmed")}], NOW)]),
    "a namespace that was just deleted": ("ns/old", [*WEB, deleted(stored("Namespace", "old", STUCK), NOW)]),
    "an autoscaler that is turned off": (
        "hpa/web",
        [
            *workload("web", ""),
            *workload("db", "a"),
            autoscaler(status=condition("ScalingActive", reason="ScalingDisabled")),
        ],
    ),
    "a suspended CronJob": ("cj/x", [*WEB, stored("CronJob", "x", suspend=True)]),
}


@pytest.fixture
def why(why):
    """Ask about a cluster with two nodes, of which the snapshot has all kinds."""
    return lambda objects, *arguments: why([A, B, CLOCK, *objects], *arguments, kinds=[*SAVED_KINDS, "PodMetrics"])


@pytest.mark.parametrize(("target", "topic", "words", "objects"), BROKEN.values(), ids=BROKEN)
def test_the_first_line_names_the_broken_link(why, target, topic, words, objects):
    entry = first(why, objects, target)

    assert (topic, True) == (entry["topic"], entry["problem"])
    assert words in entry["summary"]


@pytest.mark.parametrize(("_target", "topic", "_words", "objects"), BROKEN.values(), ids=BROKEN)
def test_the_audit_has_it_once(why, _target, topic, _words, objects):
    assert [topic] == problems(why, objects)


@pytest.mark.parametrize(("target", "objects"), HARMLESS.values(), ids=HARMLESS)
def test_what_works_or_is_deliberate_is_no_problem(why, target, objects):
    assert [] == entries(why, objects) == problems(why, objects, target)


def test_a_chain_that_ends_at_the_pods(why):
    assert (
        1,
        """\
Service default/web: it has no ready pod of Deployment web

Pod default/web-0: container app exited with code 1
  fix: read its log
       kubectl --namespace=default logs pod/web-0 --container=app
""",
    ) == why([*CRASHED, service(), CLASS, ingress(status=ADDRESS)], "ingress/shop")


def test_a_chain_goes_on_to_the_claim(why):
    objects = [*workload("web", [""], volumes=VOLUMES), claim(), service()]

    assert "its claim data has no volume" in entries(why, objects, "svc/web")[1]["summary"]


def test_if_all_links_hold_the_answer_names_them_and_what_is_left(why, monkeypatch):
    monkeypatch.setenv("COLUMNS", "400")
    objects = [
        *SITE,
        *CONTROLLER,
        ingress(tls=[{"secretName": "shop-tls"}], status=ADDRESS),
        policy(ingress=[{"from": [{"podSelector": {}}]}]),
    ]

    assert (
        0,
        f"""\
Ingress default/shop: all links hold: Ingress shop (address 192.0.2.1), Service web (port 80 to 8080, 2 of 2 pods \
ready), Deployment web, IngressClass edge, Service edge (port 80 to 8080, 1 of 1 pod ready), Deployment edge
  The NetworkPolicy lock limits connections to the pods of web: check that it allows the client and port.
  The NetworkPolicy lock limits connections to the pods of edge: check that it allows the client and port.

Not checked: the Secret shop-tls with the certificate; {APPLICATION}
    kubectl get --raw=/api/v1/namespaces/default/services/web:80/proxy/
    kubectl --namespace=default get secret/shop-tls
    kubectl --namespace=default logs service/edge --tail=50
""",
    ) == why(objects, "ingress/shop")


@pytest.mark.parametrize(
    ("target", "name", "objects"),
    [
        ("ing/shop", "Ingress default/shop", [ingress(status=ADDRESS)]),
        ("ing/shop", "Ingress default/shop", [*CONTROLLER, ingress(ingressClassName=None)]),
        ("httproute/shop", "Gateway default/main", [GATEWAY, route()]),
    ],
    ids=["no Service has the labels of the class", "no class", "a Gateway"],
)
def test_a_controller_that_was_not_found_is_not_checked(why, target, name, objects):
    output = why([*SITE, *objects], target)[1]

    assert f"Not checked: the controller of {name}, which was not found" in output
    assert "all links hold" not in output


@pytest.mark.parametrize(
    ("objects", "fixes"),
    [
        (
            [ingress()],
            [f"check that a controller for that class runs, or set spec.ingressClassName to other{NONE_FOUND}"],
        ),
        ([ingress(status=ADDRESS)], []),
        ([*CONTROLLER, ingress()], []),
    ],
    ids=["neither an address nor a controller", "an address", "a controller"],
)
def test_a_class_that_nothing_serves_is_a_hint(why, objects, fixes):
    found = entries(why, [*SITE, stored("IngressClass", "other"), *objects], "ing/shop")

    assert fixes == [entry["fix"] for entry in found if entry["topic"] == "hint"]


def test_the_advice_to_change_a_class_that_nothing_serves_names_what_is_lost(why):
    traefik = stored("IngressClass", "traefik", controller="traefik.io/ingress-controller")
    protected = ingress(metadata={"annotations": {"nginx.ingress.kubernetes.io/auth-type": "basic"}})

    assert "opens the site to all clients" in first(why, [*SITE, traefik, protected], "ing/shop")["fix"]


def test_the_links_show_that_an_ingress_has_no_address(why):
    assert "Ingress shop (no address)" in why([*SITE, *CONTROLLER, ingress()], "ing/shop")[1]


def test_a_missing_class_gets_those_that_exist(why):
    fix = first(why, [*SITE, stored("IngressClass", "other"), ingress(ingressClassName="nginx")], "ing/shop")["fix"]

    assert [
        "set spec.ingressClassName to edge",
        "set spec.ingressClassName to other",
        "install an ingress controller with the class nginx",
    ] == fix.split(", or ")


@pytest.mark.parametrize(("target", "port"), [("ing/shop", 81), ("svc/web", 80)])
def test_the_request_goes_to_one_tcp_port_that_is_in_use(why, target, port):
    ports = [{"port": 53, "protocol": "UDP"}, {"port": 80, "targetPort": 8080}, {"port": 81, "targetPort": 8080}]

    answer = json.loads(why([*WEB, service(ports=ports), CLASS, ingress(port=81)], target, "-ojson")[1])

    assert [f"kubectl get --raw=/api/v1/namespaces/default/services/web:{port}/proxy/"] == answer["commands"]


BLOCKED_SITE = [*SITE, ingress(status=ADDRESS), policy()]


@pytest.mark.parametrize(
    ("objects", "start"),
    [
        (BLOCKED_SITE, "hint  Ingress default/shop: unless another policy allows them"),
        ([*WEB, service(target=9090)], "hint  Service default/web: the Service forwards to 9090/TCP"),
    ],
    ids=["an Ingress", "a Service"],
)
def test_the_audit_of_a_namespace_shows_hints(why, objects, start):
    assert why(objects, "-n", "default")[1].startswith(start)


def test_a_hint_in_the_audit_counts_as_no_problem(why):
    code, output = why(BLOCKED_SITE, "-n", "default")

    assert (0, "0 problems and 1 hint") == (code, output.splitlines()[-1].partition(" in ")[0])


@pytest.mark.parametrize("arguments", [(), ("-n", "other")], ids=["the cluster", "another namespace"])
def test_no_other_audit_has_the_hints(why, arguments):
    assert [] == entries(why, [*SITE, ingress(), policy(), stored("Namespace", "other")], *arguments)


SUCCEEDED = {"phase": "Succeeded"}


def test_a_service_whose_only_pod_has_completed(why):
    pod = stored("Pod", "web", SUCCEEDED, {"labels": {"app": "web"}}, nodeName="a", containers=[APP])

    entry = first(why, [pod, service()], "svc/web")

    assert "each pod that matches app=web has ended, so it has no endpoints: web (Succeeded)" == entry["summary"]


def test_a_service_whose_job_has_completed(why):
    _workload, pod = workload("web", "a", kind="Job", status=SUCCEEDED, containers=[APP])
    done = job("web", "Complete", template=_workload["spec"]["template"])

    assert ["The pod web-0 (Succeeded) has ended."] == first(why, [done, pod, service()], "svc/web")["details"]


METALLB = stored("CustomResourceDefinition", "ipaddresspools.metallb.io")
REFUSAL = event("Service/web", "AllocationFailed", 'Failed to allocate IP for "default/web": no available IPs')


@pytest.mark.parametrize("evidence", [REFUSAL, METALLB], ids=["a refusal", "its event has expired"])
@pytest.mark.parametrize(
    ("field", "fields"),
    [
        ("spec.loadBalancerIP", {"loadBalancerIP": "192.0.2.24"}),
        *(
            (f"the annotation {name}", {"metadata": {"annotations": {name: "x"}}})
            for name in ("metallb.io/loadBalancerIPs", "metallb.io/address-pool", "metallb.universe.tf/address-pool")
        ),
    ],
)
def test_the_fix_names_the_field_that_asks_for_an_address(why, evidence, field, fields):
    fix = first(why, [*WEB, evidence, service(type="LoadBalancer", **fields)], "svc/web")["fix"]

    assert fix.startswith(f"correct or remove {field}, or give MetalLB")


@pytest.mark.parametrize("fields", [{}, {"loadBalancerClass": "metallb"}])
def test_a_load_balancer_that_has_refused_runs(why, fields):
    fix = first(why, [*WEB, METALLB, REFUSAL, service(type="LoadBalancer", **fields)], "svc/web")["fix"]

    assert "give MetalLB an IPAddressPool with a free address for it" == fix


def test_a_refusal_is_a_problem_at_once(why):
    assert ["no-address"] == problems(why, [*WEB, REFUSAL, *created([service(type="LoadBalancer")], NOW)])


@pytest.mark.parametrize("class_name", ["traefik", "nginx"])
def test_an_ingress_leads_to_the_pods_of_the_addon_traefik(why, class_name):
    objects = resolve(parse_addons([{"name": "traefik", "values": {"nginx": True}}])[0], Site()).definition
    for each in objects:
        if each["kind"] in ("DaemonSet", "Service"):
            each["metadata"]["namespace"] = "traefik"
    pod = workload("traefik", "a", kind="DaemonSet", status=CRASHING)[1]
    template = next(each for each in objects if each["kind"] == "DaemonSet")["spec"]["template"]
    pod["metadata"].update(template["metadata"], namespace="traefik")
    pod["spec"].update(template["spec"])

    output = why([*WEB, service(), ingress(ingressClassName=class_name), *objects, pod], "ingress/shop")[1]

    assert output.startswith("Service traefik/traefik: it has no ready pod of DaemonSet traefik"), output


def test_one_failed_pod_among_ready_ones_hides_no_policy(why):
    objects = [*WEB[:2], CRASHED[2], service(), policy()]

    assert "The NetworkPolicy lock allows no connection to the pods of web" in why(objects, "svc/web")[1]


def test_a_pod_learns_of_a_policy_that_blocks_dns(why):
    assert "cannot resolve names" in why([*WEB, policy(policyTypes=["Egress"])], "web-0")[1]


def test_a_port_that_a_dropped_field_could_name_is_a_hint(why):
    entry = first(why, [*WEB, service(target=9090)], "svc/web")

    assert entry["summary"].startswith("hint: the Service forwards to 9090/TCP")


def test_a_port_that_an_ingress_does_not_use_does_not_break_it(why):
    ports = [{"port": 80, "targetPort": "http"}, {"port": 81, "targetPort": "admin"}]

    assert [] == problems(why, [*WEB, service(ports=ports), CLASS, ingress()], "ing/shop")


def test_a_workload_that_is_scaled_to_0_is_the_answer(why):
    found = entries(why, [*WEB, *workload("db", ""), service("db", "db")], "svc/db")

    assert ["it has no ready pod of Deployment db", "it is scaled to 0"] == [entry["summary"] for entry in found]


@pytest.mark.parametrize(("target", "site"), [("ing/shop", [CLASS, ingress()]), ("httproute/shop", [GATEWAY, route()])])
def test_a_site_whose_workload_is_scaled_to_0_is_down(why, target, site):
    objects = [*workload("db", "a"), *workload("web", "", containers=[APP]), service(), *site]

    assert ["no-endpoints"] == problems(why, objects, target)
    assert [] == problems(why, objects)


def test_an_ingress_in_the_wrong_namespace(why):
    fix = entries(why, [*SITE, ingress(metadata={"namespace": "edge"})], "ing/shop", "-n", "edge")[0]["fix"]

    assert fix.startswith("an Ingress reaches only Services of its own namespace: move it to default")


def test_an_ingress_without_a_class_learns_the_classes(why):
    fix = first(why, [*SITE, ingress(ingressClassName=None)], "ing/shop")["fix"]

    assert f"set spec.ingressClassName to edge{NONE_FOUND}" == fix


@pytest.mark.parametrize("name", [None, "other"])
def test_a_hint_names_the_class_that_has_a_controller(why, name):
    def hints(name):
        classes = [stored("IngressClass", "other"), stored("IngressClass", "third")]
        found = entries(why, [*SITE, *CONTROLLER, *classes, ingress(ingressClassName=name)], "ing/shop")
        return [entry["fix"].rpartition(", or ")[2] for entry in found if entry["topic"] == "hint"]

    assert (["set spec.ingressClassName to edge"], []) == (hints(name), hints("edge"))


@pytest.mark.parametrize(
    ("others", "fields", "words"),
    [
        ([], {}, "install MetalLB"),
        ([stored("CustomResourceDefinition", "ipaddresspools.metallb.io")], {}, "give MetalLB an IPAddressPool"),
        ([service("other", status=ADDRESS)], {}, "has a free address"),
        ([], {"loadBalancerClass": "example.com/lb"}, "the loadBalancerClass example.com/lb"),
        ([], {"ports": [{"port": 80, "nodePort": 30080}]}, "the node port 30080"),
    ],
)
def test_the_fix_for_a_missing_address_fits_the_cluster(why, others, fields, words):
    assert words in first(why, [*WEB, *others, service(type="LoadBalancer", **fields)], "svc/web")["fix"]


@pytest.mark.parametrize("kind", [kind for kind in SAVED_KINDS if kind not in ("Namespace", "Node", "Pod")])
def test_each_kind_of_a_snapshot_shows_its_warnings(why, kind):
    objects = [*WEB, stored(kind, "x", suspend=kind == "Job"), event(f"{kind}/x", "Odd", "a warning")]

    assert "Event Odd: a warning" in why(objects, f"{kind.lower()}/x")[1]


def test_a_namespace_gets_its_audit(why):
    assert why(CRASHED, "-n", "default") == why(CRASHED, "namespace/default")


WEBHOOK = stored("ValidatingWebhookConfiguration", "policy")
WEBHOOK["webhooks"] = [{"name": "w.example.com", "clientConfig": {"service": {"namespace": "default", "name": "gone"}}}]
REJECTION = event("Deployment/db", "FailedCreate", 'failed calling webhook "w.example.com"')
ONE_CAUSE = {
    "pods behind a Service": (["failing"], [*CRASHED, service(), CLASS, ingress()]),
    "two Ingresses without their Service": (["broken-link"], [*SITE, ingress("x"), ingress("x", name="other")]),
    "two load balancers": (["no-address"], [*WEB, *(service(name, type="LoadBalancer") for name in "xy")]),
    "a claim and its pod": (["pending"], [*workload("db", [""], volumes=VOLUMES), claim()]),
    "the pods of an APIService": (["failing"], [*CRASHED, service(), METRICS_API]),
    "an autoscaler and the metrics API": (
        ["condition"],
        [*WEB, service(), METRICS_API, *workload("db", "a"), autoscaler("db", "db", NO_METRICS)],
    ),
    "a webhook": (["broken-link"], [*WEB, WEBHOOK]),
    "a webhook that has rejected pods": (["missing-pods"], [*WEB, WEBHOOK, workload("db", "a")[0], REJECTION]),
    "a namespace and its content": (
        ["terminating"],
        [*WEB, deleted(stored("Namespace", "old")), deleted(service(metadata={"namespace": "old"}))],
    ),
}


@pytest.mark.parametrize(("topics", "objects"), ONE_CAUSE.values(), ids=ONE_CAUSE)
def test_the_audit_has_one_entry_for_one_cause(why, topics, objects):
    assert topics == problems(why, objects)


def test_the_audit_of_a_namespace_omits_the_others(why):
    objects = [*WEB, service(app="x", metadata={"namespace": "other"}), deleted(stored("Namespace", "old"))]

    assert [] == problems(why, objects, "-n", "default")


def test_a_full_screen_has_some_of_each_topic(why, monkeypatch):
    monkeypatch.setenv("COLUMNS", "80")
    objects = [item for number in range(40) for item in workload(f"w{number}", [""], "9")]
    objects += [*CRASHED, service(app="x"), ingress("y"), claim(), job("x", "Failed"), CLASS]
    objects += [*workload("oom", "a", "0", status=killed()), service("lb", type="LoadBalancer")]
    objects += [
        deleted(stored("Namespace", "old", STUCK)),
        {**GATEWAY, "status": condition("Accepted", message="x " * 300)},
    ]

    lines = why(objects)[1].splitlines()

    assert len(lines) <= SCREEN_LINES
    assert set(problems(why, objects)) <= {line.partition(" ")[0] for line in lines}


def test_a_snapshot_has_the_backends_of_a_route_but_no_header(why, tmp_path):
    filters = [{"requestHeaderModifier": {"set": [{"name": "Authorization", "value": "hunter2"}]}}]
    document = route("wbe", filters=filters)
    document["spec"]["rules"][0]["filters"] = filters

    assert ["broken-link"] == problems(why, [*SITE, GATEWAY, document])
    assert "hunter2" not in (tmp_path / "cluster.json").read_text()


def test_a_tenant_is_not_alarmed_by_what_is_in_another_namespace():
    document = route("api", namespace="other")
    document["spec"]["parentRefs"] = [{"name": "main", "namespace": "other"}]
    records = Records(Snapshot([*SITE, GATEWAY, document]), parse_feature_gates(None, None), namespace="default")

    answer = explain(records, "httproute/shop", "default")

    assert (False, ["Service other/api", "Gateway other/main"]) == (answer.has_problems, answer.not_read)


def test_each_selected_rule_exists():
    assert set() == {*findings.BREAKING, *findings.LINK_HINTS, *findings.TEMPLATE_HINTS} - {rule.id for rule in RULES}


@pytest.mark.parametrize(
    "junk", [None, 5, "x", [5], {"x": [{}]}, [{"name": {}, "type": [], "port": []}]], ids=json.dumps
)
def test_a_malformed_object_is_no_crash(why, junk):
    spec = ("listeners", "parentRefs", "podSelector", "ports", "rules", "scaleTargetRef", "selector", "tls", "type")
    status = dict.fromkeys(("conditions", "listeners", "loadBalancer", "parents", "phase"), junk)
    kinds = ("Gateway", "HTTPRoute", "HorizontalPodAutoscaler", "Ingress", "NetworkPolicy", "Service")
    objects = [*WEB, *(stored(kind, "x", status, **dict.fromkeys(spec, junk)) for kind in kinds)]

    assert {why(objects, *target)[0] for target in [(), *([f"{kind}/x"] for kind in kinds)]} <= {0, 1}
