# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Queries get kubectl's results without starting it, and the modules of each run start it only a few times."""

from __future__ import annotations

import base64
import json
import re
import socket

import pytest
import yaml
from ansible_collections.quorum.kube.plugins.module_utils._base.host.timeouts import FACTOR
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm import queries
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.config import with_server
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.host import (
    configuration,
    control_plane,
    documents,
    kubectl,
)
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.host.direct import direct_output
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.node_defaults import KUBELET_TYPE
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import (
    ADMIN_CONF,
    API_MANIFEST,
    CA_CERT,
    KUBELET_CONF,
    KUBELET_CONFIG,
    KUBELET_DROP_IN,
    PKI,
    manifest_path,
)
from ansible_collections.quorum.kube.plugins.modules.internal import (
    control_plane_settings_info,
    health_info,
    kubeadm_objects,
    kubelet_certificates,
)
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import HOST, SERVICE_SUBNET, ControlPlane, must
from ansible_collections.quorum.kube.tests.kubernetes.faults import node
from ansible_collections.quorum.kube.tests.kubernetes.test_settings import MAPS, NODE
from ansible_collections.quorum.kube.tests.unit.plugins.fake_host import FakeHost

GET = "get --namespace=kube-system --output=json"
DRY_RUN = f"create --raw={MAPS}?dryRun=All --filename=-"
BODY = '{"metadata": {"name": "new"}}'
OBJECTS = {"policy_nodes": ["m1"], "timeout": 1}


def encoded(text):
    return base64.b64encode(text.encode()).decode()


@pytest.fixture(scope="module")
def prepared(binaries, tmp_path_factory):
    """A control plane node with the files of the real kubeadm, and with its add-ons."""
    root, directory = tmp_path_factory.mktemp("node"), binaries.kube_apiserver.parent
    host = FakeHost(root)
    host.add_script("kubectl", f'config=.${{1#*=}}; shift; exec {directory}/kubectl --kubeconfig="$config" "$@"')
    host.add_script("kubeadm", f'exec {directory}/kubeadm "$@"')
    host.add_script("systemctl")
    for path in ("/dev/null", "/proc/net/tcp", "/etc/quorum.kube/pods.conflist"):
        host.write(path, "")
    host.write(API_MANIFEST, NODE)
    host.write(KUBELET_CONFIG, yaml.dump({**KUBELET_TYPE, "maxPods": 1}))
    host.write(KUBELET_DROP_IN, yaml.dump({**KUBELET_TYPE, "maxPods": 2}))
    cluster = {
        "apiVersion": "kubeadm.k8s.io/v1beta4",
        "kind": "ClusterConfiguration",
        "kubernetesVersion": host.run(["kubeadm", "version", "--output=short"]).stdout.strip(),
        "networking": {"serviceSubnet": SERVICE_SUBNET},
    }
    for name, text in configuration.generate_manifests(host, "m1", cluster).items():
        host.write(manifest_path(name), f"# differs from a generated one\n{text}")
    config = [configuration.node_configuration(host, "m1"), {**cluster, "certificatesDir": host.path(PKI)}]
    for phase in ("certs ca", "certs apiserver", "kubeconfig super-admin --kubeconfig-dir=."):
        host.run(["kubeadm", "init", "phase", *phase.split(), configuration.config_flag(host, config)], check=True)
    with (
        ControlPlane(binaries, scheduler=False, client_ca=host.file(CA_CERT)) as plane,
        pytest.MonkeyPatch.context() as patch,
    ):
        # kubeadm does not advertise a loopback address.
        patch.setattr(kubectl, "local_api_server", lambda _host: (HOST, int(plane.client.address.rpartition(":")[2])))
        patch.setattr(control_plane, "api_error", lambda *_args: "")
        ca = plane.kubeconfig.with_name("apiserver").joinpath("apiserver.crt").read_text()
        text = with_server(host.read("/super-admin.conf"), plane.client.address)
        for path in (ADMIN_CONF, KUBELET_CONF):
            host.write(path, re.sub(r"(?<=certificate-authority-data: )\S+", encoded(ca), text))
        for name, key, value in (
            ("kubeadm-config", "ClusterConfiguration", cluster),
            ("kubelet-config", "kubelet", dict(KUBELET_TYPE)),
        ):
            must(plane.client.request("POST", MAPS, {"metadata": {"name": name}, "data": {key: yaml.dump(value)}}))
        must(plane.client.create(node("m1", "4", "east")))
        assert host.run_module(kubeadm_objects, **OBJECTS)["changed"]
        yield root


@pytest.fixture
def host(prepared, monkeypatch):
    monkeypatch.setenv(FACTOR, "10")  # kubectl would repeat a slow request.
    documents._CONVERTED.clear()
    fresh = FakeHost(prepared)
    fresh.remove("/calls")
    return fresh


def starts(host):
    return [call for call in host.calls if call.startswith("kubectl ")]


def real(host, command):
    return host.run(["kubectl", f"--kubeconfig={ADMIN_CONF}", "--cache-dir=cache", *command.split()], stdin=BODY)


def stable(output):
    """Parse JSON without the values that differ between two requests."""
    return output and json.loads(re.sub(r'"(uid|resourceVersion|\w*[tT]ime\w*)": ?"[^"]*"', r'"\1": ""', output))


@pytest.mark.parametrize(
    "command",
    [
        "get --raw=/version --request-timeout=5s",
        DRY_RUN,
        "get services,nodes --all-namespaces --output=json",
        "get services --output=json",
        f"{GET} daemonsets --selector=k8s-app=kube-proxy",
        f"{GET} configmaps --field-selector=metadata.name!=coredns",
        f"{GET} pods",
        f"{GET} pods --ignore-not-found",
        f"{GET} configmap coredns",
        f"{GET} ClusterRole,ClusterRoleBinding system:coredns",
        f"{GET} --ignore-not-found DaemonSet/kube-proxy",
        f"{GET} --ignore-not-found daemonset/missing",
        f"{GET} --ignore-not-found daemonset/missing namespace/default",
        f"{GET} --ignore-not-found daemonset/missing service/missing",
    ],
)
def test_a_query_has_the_output_of_kubectl(host, command):
    assert stable(real(host, command).stdout) == stable(direct_output(host, ADMIN_CONF, command.split(), BODY))


def test_each_type_that_the_server_has_is_listed_as_by_kubectl(host):
    served = {name.partition(".")[0] for name in real(host, "api-resources --output=name").stdout.split()}
    types = [name for name in queries.APIS if name.partition(".")[0] in served]
    command = f"{GET} {','.join(types)}"

    assert stable(real(host, command).stdout) == stable(direct_output(host, ADMIN_CONF, command.split()))


@pytest.mark.parametrize(
    "command",
    [
        f"{GET} configmap/missing",
        f"{GET} configmap/coredns --ignore-not-found --as=stranger",
        f"{DRY_RUN} --as=stranger",
        f"get --raw=/api --server=https://{HOST}:1",
    ],
)
def test_a_failure_has_the_error_of_kubectl(host, command):
    assert real(host, command) == kubectl.run_kubectl(host, ADMIN_CONF, command.split(), stdin=BODY)


def test_kubectl_reads_a_list_of_several_pages(host, monkeypatch):
    monkeypatch.setattr(queries, "_PAGE_SIZE", 1)

    assert direct_output(host, ADMIN_CONF, f"{GET} configmaps".split()) is None


def test_kubectl_waits_for_a_silent_server(host, monkeypatch):
    monkeypatch.delenv(FACTOR)
    with socket.create_server((HOST, 0)) as server:
        args = ["get", "--raw=/api", f"--server=https://{HOST}:{server.getsockname()[1]}"]

        assert direct_output(host, ADMIN_CONF, args) is None


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("    server:", "    proxy-url: http://proxy\n    server:"),
        ("current-context: ", "current-context: other"),
        ("\n- name: ", "\n- name: other"),
        (r"\Z", "    as: stranger\n"),
        ("key-data: ", "key-data: !"),
        ("https:", "http:"),
        ("server: .*", r"\g<0>/prefix"),
        ("certificate-authority-data: .*", "certificate-authority-data: OTHER_CA"),
    ],
)
def test_kubectl_reads_an_edited_kubeconfig(host, old, new):
    host.write("/edited", re.sub(old, new.replace("OTHER_CA", encoded(host.read(CA_CERT))), host.read(ADMIN_CONF)))

    assert direct_output(host, "/edited", ["get", "--raw=/api"]) is None


def test_a_kubelet_logs_in_with_its_rotated_certificate(host):
    embedded, text = re.compile(r"(client-\w+)-data: (.*)"), host.read(ADMIN_CONF)
    host.write("/current.pem", "".join(base64.b64decode(data).decode() for _name, data in embedded.findall(text)))
    host.write("/edited", embedded.sub(r"\1: /current.pem", text))

    assert direct_output(host, "/edited", ["get", f"--raw={MAPS}"])


POD = "apiVersion: v1\nkind: Pod\n"


@pytest.mark.parametrize(
    "text",
    [
        f"---\n{POD}",
        f"{POD}a: |+\n  b\n\n",
        f"{POD}---\n{POD}",
        f"{POD}a: 'open",
        "a: b\n",
        "# empty\n",
        json.dumps(KUBELET_TYPE),
        f"{POD}---\napiVersion: v1\nkind: EndOfText\n---\n{POD}",
    ],
)
def test_a_text_means_the_same_alone_and_among_others(host, text):
    def meaning():
        return documents.is_damaged(host, text), [documents.parse_document(host, each) for each in (text, POD)]

    alone = meaning()
    documents._CONVERTED.clear()
    documents.convert_together(host, [text, POD])

    assert alone == meaning()


def test_the_parts_of_a_survey_share_a_conversion(host, prepared):
    for part in (host, FakeHost(prepared)):
        documents.parse_yaml(part, POD)

    assert 1 == len(starts(host))


@pytest.mark.parametrize(
    ("module", "options", "count"),
    [
        (health_info, {"address": HOST, "name": HOST, "port": 1, "service_subnet": "127.0.0.0/24"}, 8),
        (control_plane_settings_info, {"node_name": "m1", "requested": {}}, 3),
        (kubeadm_objects, OBJECTS, 5),
        (kubelet_certificates, {"nodes": [{"node_name": "m1", "address": "10.0.0.1"}]}, 0),
    ],
)
def test_a_module_of_each_run_starts_kubectl_rarely(host, module, options, count):
    result = host.run_module(module, check_mode=True, **options)

    assert not result.get("failed"), result
    assert count == len(starts(host)), "\n".join(starts(host))
