# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`kubectl gate why` from the Ingress to the log, with the real API server, its RBAC, and the real controllers.

No kubelet runs here. The test writes the status of the pods, and the API server gets the logs from `Kubelet`.
"""

from __future__ import annotations

import json
import ssl
import subprocess
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest
import yaml
from ansible_collections.quorum.kube.plugins.module_utils._security.tenant_policies import (
    CONTROL_PLANE,
    object_name,
    tenant_policy,
)
from ansible_collections.quorum.kube.plugins.plugin_utils._gate.cli import command
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import HOST, must
from ansible_collections.quorum.kube.tests.kubernetes.crowded import wait_for
from ansible_collections.quorum.kube.tests.kubernetes.reader import reader_token, wait_for_permission
from ansible_collections.quorum.kube.tests.kubernetes.shared_plane import blank_plane
from ansible_collections.quorum.kube.tests.kubernetes.test_live import node
from ansible_collections.quorum.kube.tests.unit.plugins.tls_server import tls_server

APPLICATION = "whether the application listens on that port, and not only on localhost"
CONTROLLERS = "clusterrole-aggregation deployment horizontalpodautoscaling namespace persistentvolume-binder replicaset"
ROLE = "node-role.kubernetes.io/control-plane"
LAST_LINE = "FATAL: password battery-staple is wrong"
SCHEMA = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
OBJECTS = """
- {apiVersion: v1, kind: Namespace, metadata: {name: shop}}
- {apiVersion: v1, kind: Namespace, metadata: {name: old}}
- {apiVersion: v1, kind: ConfigMap, metadata: {name: queue, namespace: old, finalizers: [example.com/drain]}}
- {apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: edge}, spec: {controller: example.com/edge}}
- {apiVersion: v1, kind: ServiceAccount, metadata: {name: tenant, namespace: shop}}
- apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata: {name: tenant, namespace: shop}
  roleRef: {kind: ClusterRole, name: view}
  subjects: [{kind: ServiceAccount, name: tenant}]
- apiVersion: autoscaling/v2
  kind: HorizontalPodAutoscaler
  metadata: {name: web, namespace: shop}
  spec: {maxReplicas: 3, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: webs}}
"""
ACME_SITE = """
- {apiVersion: v1, kind: Namespace, metadata: {name: acme}}
- {apiVersion: v1, kind: ServiceAccount, metadata: {name: proxy, namespace: acme}}
- apiVersion: networking.k8s.io/v1
  kind: IngressClass
  metadata:
    name: proxy
    labels: &chart {app.kubernetes.io/name: proxy, app.kubernetes.io/instance: proxy}
    annotations: {quorum.kube/acme: "true"}
  spec: {controller: example.com/proxy}
- apiVersion: v1
  kind: Service
  metadata: &proxy {name: proxy, namespace: acme, labels: *chart}
  spec: {selector: *chart, ports: [{port: 443}]}
- apiVersion: v1
  kind: Pod
  metadata: *proxy
  spec:
    nodeName: worker
    serviceAccountName: proxy
    containers: [{name: proxy, image: "proxy:1", ports: [{containerPort: 443, hostPort: 443}]}]
- apiVersion: networking.k8s.io/v1
  kind: Ingress
  metadata: {name: site, namespace: acme}
  spec: {ingressClassName: proxy, rules: [{host: a.example.com}]}
"""


class Kubelet(BaseHTTPRequestHandler):
    """Responds to each request with one log, and records its path."""

    def do_GET(self):
        self.server.paths.append(self.path)
        self.send_response(200)
        self.end_headers()
        self.wfile.write(f"\x1b[2Jstarting\n{LAST_LINE}\n".encode())

    def log_message(self, *_arguments):
        pass


@pytest.fixture(scope="module")
def kubelet(tmp_path_factory):
    directory = tmp_path_factory.mktemp("kubelet")
    issue = "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=kubelet -keyout key -out crt"
    subprocess.run(issue.split(), cwd=directory, check=True, capture_output=True)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(directory / "crt", directory / "key")
    with ThreadingHTTPServer((HOST, 0), Kubelet) as server:
        server.socket, server.paths = context.wrap_socket(server.socket, server_side=True), []
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield server
        server.shutdown()


def kubectl(plane, *arguments, objects=()):
    words = [plane.binaries.kube_apiserver.with_name("kubectl"), f"--kubeconfig={plane.kubeconfig}", *arguments]
    manifests = "".join(map(json.dumps, objects))
    subprocess.run([*words, f"--cache-dir={plane.kubeconfig.parent}"], input=manifests, text=True, check=True)


def deployment(name, **spec):
    containers = [{"name": "app", "image": "app:1", "ports": [{"name": "http", "containerPort": 8080}]}]
    template = {"metadata": {"labels": {"app": name}}, "spec": {"containers": containers, **spec}}
    own = {"selector": {"matchLabels": {"app": name}}, "template": template}
    return {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": name}, "spec": own}


def site(name):
    """Return a Deployment, its Service, its Ingress and its HTTPRoute."""
    service = {"selector": {"app": name}, "ports": [{"port": 80, "targetPort": "http"}]}
    ingress = {"ingressClassName": "edge", "defaultBackend": {"service": {"name": name, "port": {"number": 80}}}}
    ingress["tls"] = [{"secretName": "certificate"}]
    route = {"rules": [{"backendRefs": [{"name": name, "port": 80}], "matches": [{"headers": [{"value": LAST_LINE}]}]}]}
    kinds = ("v1", "Service", service), ("networking.k8s.io/v1", "Ingress", ingress)
    kinds += (("gateway.networking.k8s.io/v1", "HTTPRoute", route),)
    others = [{"apiVersion": api, "kind": kind, "metadata": {"name": name}, "spec": spec} for api, kind, spec in kinds]
    return [deployment(name, nodeName="worker"), *others]


def routes():
    """Return the CRD of HTTPRoutes, and a role that adds them to `view`."""
    group, names = "gateway.networking.k8s.io", {"kind": "HTTPRoute", "plural": "httproutes"}
    versions = [{"name": "v1", "served": True, "storage": True, "schema": SCHEMA}]
    crd = {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition"}
    crd["metadata"] = {"name": f"httproutes.{group}", "annotations": {"api-approved.kubernetes.io": "unapproved"}}
    crd["spec"] = {"group": group, "scope": "Namespaced", "names": names, "versions": versions}
    role = {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRole"}
    role["metadata"] = {"name": "routes", "labels": {"rbac.authorization.k8s.io/aggregate-to-view": "true"}}
    return [crd, {**role, "rules": [{"apiGroups": [group], "resources": ["httproutes"], "verbs": ["list"]}]}]


def set_status(plane, app, is_ready, **container):
    (pod,) = wait_for(lambda: plane.client.list("Pod", namespace="shop", labelSelector=f"app={app}"), "the pod")
    status = {"name": "app", "image": "app:1", "imageID": "", "ready": is_ready, "restartCount": 0, **container}
    conditions = [{"type": "Ready", "status": str(is_ready)}]
    pod["status"].update(phase="Running", conditions=conditions, containerStatuses=[status])
    must(plane.client.replace(pod, "status"))


@pytest.fixture(scope="module")
def plane(binaries, kubelet):
    with blank_plane(binaries, scheduler=False) as running:
        running.start_controllers(*CONTROLLERS.split())
        worker, control_plane = node("worker", "4"), node("cp", "4", taints=[{"key": ROLE, "effect": "NoSchedule"}])
        worker["status"]["addresses"] = [{"type": "InternalIP", "address": HOST}]
        worker["status"]["daemonEndpoints"] = {"kubeletEndpoint": {"Port": kubelet.server_port}}
        control_plane["metadata"]["labels"] = {ROLE: ""}
        kubectl(running, "create", "-f-", objects=[worker, control_plane, *routes(), *yaml.safe_load(OBJECTS)])
        kubectl(running, "wait", "crd", "--all", "--for=condition=Established")
        kubectl(running, "create", "-nshop", "-f-", objects=[*site("web"), *site("api")])
        set_status(running, "web", is_ready=True, state={"running": {}})
        crash = {"state": {"waiting": {"reason": "CrashLoopBackOff"}}, "lastState": {"terminated": {"exitCode": 1}}}
        set_status(running, "api", is_ready=False, restartCount=4, **crash)
        yield running


@pytest.fixture(scope="module")
def users(plane):
    """The flag for each user. The tenant has the role `view` in the namespace shop."""
    user = "system:serviceaccount:shop:tenant"
    wait_for_permission(plane.client, user, "list", "pods", namespace="shop")
    token = must(plane.client.request("POST", "/api/v1/namespaces/shop/serviceaccounts/tenant/token", {}))
    files = {"admin": plane.kubeconfig}
    for name, own in (("tenant", token["status"]["token"]), ("reader", reader_token(plane.client))):
        files[name] = plane.write_kubeconfig(own).rename(plane.kubeconfig.with_name(name))
    return {name: f"--kubeconfig={path}" for name, path in files.items()}


@pytest.fixture
def why(users, kubelet, capsys, monkeypatch):
    """Return a function that asks as a user in the namespace shop, and returns the lines of the answer."""
    monkeypatch.setenv("COLUMNS", "400")
    kubelet.paths.clear()

    def run(user, *arguments):
        capsys.readouterr()
        command.run(["why", "-nshop", users[user], *arguments])
        return "".join(capsys.readouterr()).splitlines()

    return run


@pytest.mark.parametrize("target", ["ing/api", "httproute/api", "svc/api"])
@pytest.mark.parametrize("user", ["admin", "tenant"])
def test_the_chain_ends_at_the_log(why, user, target):
    lines = why(user, target)

    assert "Service shop/api: it has no ready pod of Deployment api" == lines[0]
    assert ["  The log of app ends with:", "  | \\x1b[2Jstarting", f"  | {LAST_LINE}"] == lines[3:6]


def test_the_api_server_asks_the_kubelet_for_the_last_lines_of_one_container(why, kubelet):
    why("admin", "deploy/api")

    assert ["app?tailLines=300"] == [path.rpartition("/")[2] for path in kubelet.paths]


@pytest.mark.parametrize("arguments", [(), ("-v", "-ojson"), ("ns/shop",), ("ing/api", "--no-logs"), ("ing/web",)])
def test_no_log_is_read(why, kubelet, arguments):
    why("admin", *arguments)

    assert [] == kubelet.paths


def test_a_snapshot_has_no_log_and_no_header_of_a_route(users, tmp_path):
    assert 0 == command.run(["snapshot", str(tmp_path / "cluster.json"), "--with-messages", users["admin"]])
    assert LAST_LINE not in (tmp_path / "cluster.json").read_text()


def test_the_documented_role_may_not_read_logs(why):
    last = why("reader", "httproute/api")[-1]

    assert (True, True) == (last.startswith("Not checked: cannot read the log of"), last.endswith("403 Forbidden"))


def test_a_working_site_names_the_links(why, users):
    links = (
        "Ingress web (no address), Service web (port 80 to http, 1 of 1 pod ready), Deployment web, IngressClass edge"
    )

    hint = "it has no address, and no controller of its class edge was found, so perhaps none serves it"
    controller = "the controller of Ingress shop/web, which was not found"

    assert [
        f"Ingress shop/web: hint: {hint}",
        "  fix: check that a controller for that class runs",
        "",
        f"Ingress shop/web: the checked links hold: {links}",
        "",
        f"Not checked: {controller}; the Secret certificate with the certificate; {APPLICATION}",
        f"    kubectl {users['reader']} get --raw=/api/v1/namespaces/shop/services/web:80/proxy/",
        f"    kubectl {users['reader']} --namespace=shop get secret/certificate",
    ] == why("reader", "ing/web")


def test_a_tenant_learns_which_link_it_may_not_check(why):
    assert why("tenant", "ing/web")[-3].startswith("Not checked: cannot list ingressclasses: 403 Forbidden; ")


@pytest.mark.parametrize("user", ["admin", "tenant"])
def test_the_audit_has_each_cause_once(why, user):
    entries = json.loads("".join(why(user, "-ojson")))["entries"]

    problems = [(entry["topic"], entry["name"]) for entry in entries if entry["problem"]]

    assert [("failing", "api"), ("broken-link", "web")] == problems


def test_an_autoscaler_gets_the_rule_and_the_words_of_its_controller(why):
    lines = wait_for(lambda: [line for line in why("tenant", "hpa/web") if "AbleToScale" in line], "the controller")

    assert 'did you mean "web"' in why("tenant", "hpa/web")[0]
    assert '"webs" not found' in lines[0]


@pytest.fixture(scope="module")
def acme_site(plane):
    """An Ingress without an address in the namespace acme. Its controller has ACME, and a hostPort on loopback."""
    kubectl(plane, "create", "-f-", objects=yaml.safe_load(ACME_SITE))
    status = {"phase": "Running", "hostIP": HOST, "hostIPs": [{"ip": HOST}]}
    kubectl(plane, "patch", "-nacme", "pod/proxy", "--subresource=status", "-p", json.dumps({"status": status}))


@pytest.fixture
def controller(acme_site, tmp_path):
    with tls_server(tmp_path) as server:
        server.serve("a.example.com", "a.example.com", year=2020)
        yield server


def test_the_documented_role_finds_an_expired_certificate_on_the_node_of_the_controller(why, controller):
    summary = f"the certificate that {HOST} serves for a.example.com expired on 2020-01-01 at 00:00 UTC"

    assert f"Ingress acme/site: {summary}" == why("reader", "ing/site", "-nacme")[0]


@pytest.mark.parametrize("arguments", [(), ("ns/acme",), ("svc/proxy",), ("ing/site", "--no-handshakes")])
def test_no_handshake_is_made(why, controller, arguments):
    why("admin", "-nacme", *arguments)

    assert [] == controller.names


def test_a_namespace_names_the_finalizer_that_its_controller_reports(plane, why):
    kubectl(plane, "delete", "namespace", "old", "--wait=false")

    wait_for(lambda: "example.com/drain" in why("reader", "ns/old")[0], "the finalizer in the first line")


def test_a_toleration_that_the_policy_of_the_collection_denies_is_not_confirmed(plane, why):
    spec, binding = tenant_policy(CONTROL_PLANE, "baseline")
    common = {"apiVersion": "admissionregistration.k8s.io/v1", "metadata": {"name": object_name(CONTROL_PLANE)}}
    binding = {**binding, "policyName": object_name(CONTROL_PLANE), "validationActions": ["Deny"]}
    policy = [{**common, "kind": "ValidatingAdmissionPolicy", "spec": spec}]
    policy.append({**common, "kind": "ValidatingAdmissionPolicyBinding", "spec": binding})
    kubectl(plane, "create", "-f-", objects=[deployment("console", nodeSelector={ROLE: ""})])
    wait_for(lambda: plane.client.list("Pod", namespace="default"), "the pod")
    assert "Confirmed" in "".join(why("reader", "deploy/console", "-ndefault"))

    kubectl(plane, "create", "-f-", objects=policy)
    answer = "".join(why("reader", "deploy/console", "-ndefault"))

    assert "Confirmed" not in answer
    assert f"label admission.quorum.kube/{CONTROL_PLANE}=allow" in answer
