# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The controller reaches the real API server only through a bastion, with the real ssh and sshd.

One sshd plays the bastion and the nodes. Only its mount namespace knows the names of the nodes, and their user.
"""

from __future__ import annotations

import json
import os
import secrets
import select
import shutil
import signal
import socket
import socketserver
import subprocess
import threading
import time
from contextlib import closing, suppress
from pathlib import Path
from types import SimpleNamespace
from urllib.parse import urlsplit

import pytest
import yaml
from ansible import constants
from ansible.playbook.play_context import PlayContext
from ansible_collections.quorum.kube.plugins.action.internal import status
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._kube_api.access import ClusterAccess
from ansible_collections.quorum.kube.plugins.module_utils._kube_api.kube_api import (
    cluster_version,
    connect,
    kubectl_access,
)
from ansible_collections.quorum.kube.plugins.module_utils._kube_api.proxies import client_options, open_connection
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.config import kubeconfig
from ansible_collections.quorum.kube.plugins.modules.internal import volumes_info
from ansible_collections.quorum.kube.plugins.plugin_utils._run.tunnel import route
from ansible_collections.quorum.kube.tests.kubernetes.control_plane import ControlPlane, must
from ansible_collections.quorum.kube.tests.kubernetes.faults import node
from ansible_collections.quorum.kube.tests.unit.plugins.fake_host import FakeHost

pytestmark = pytest.mark.skipif(
    "OPENSSH_SERVER" not in os.environ or os.geteuid() != 0, reason="needs root, and the sshd of make kubernetes"
)

FETCH = Path(__file__).resolve().parents[1] / "assets" / "fetch"
ENDPOINT = "kubernetes.default"  # The API server's certificate has this name, and the controller cannot resolve it.
NETWORK = f"127.54.{os.getpid() % 256}"
PASSWORD = secrets.token_hex(16)
ACTION = SimpleNamespace(_play_context=PlayContext(), _task=SimpleNamespace(remote_user=None))
NAMESPACE = """
mount -t tmpfs none /run && mkdir /run/sshd && mount --bind passwd /etc/passwd && mount --bind hosts /etc/hosts || exit
if [ -d "$OPENSSH_SERVER/usr/lib/openssh" ]; then mount --bind "$OPENSSH_SERVER/usr/lib/openssh" /usr/lib/openssh; fi
exec "$OPENSSH_SERVER/usr/sbin/sshd" -D -E "$PWD/sshd.log" -f "$PWD/sshd_config"
"""


def eventually(condition):
    deadline = time.monotonic() + 60
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.05)


def is_open(address, port):
    with socket.socket() as probe:
        return probe.connect_ex((address, port)) == 0


def relays(*filters):
    """Return the IDs of the ssh processes and the scripts on the nodes that carry a connection."""
    argv = ["pgrep", *filters, "--full", "quorum.kube: connected"]
    return subprocess.run(argv, capture_output=True, check=False).stdout.split()


@pytest.fixture(scope="module")
def directory(tmp_path_factory):
    return tmp_path_factory.mktemp("bastion")


@pytest.fixture(scope="module")
def plane(binaries, directory):
    """The API server also listens on port 6443 of the node `ready`."""

    def forward(client, _address, _server):
        url = urlsplit(running.client.address)
        with suppress(OSError), socket.create_connection((url.hostname, url.port)) as server:
            while data := (source := select.select([client, server], [], [])[0][0]).recv(65536):
                (server if source is client else client).sendall(data)

    request = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=ca -keyout ca.key"
    subprocess.run([*request.split(), "-out", "ca.crt"], cwd=directory, check=True, capture_output=True)
    with (
        ControlPlane(binaries, scheduler=False, client_ca=directory / "ca.crt") as running,
        socketserver.ThreadingTCPServer((f"{NETWORK}.3", 6443), forward) as listener,
    ):
        listener.daemon_threads = True
        threading.Thread(target=listener.serve_forever, daemon=True).start()
        must(running.client.create(node("one", "4", "east")))
        yield running
        listener.shutdown()


@pytest.fixture(scope="module")
def sshd(directory, module_port):
    """Yield the port. The nodes allow no forwarding, and their login shell prints a greeting."""
    port = module_port
    for name in ("host", "user"):
        subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", directory / name], check=True)
    hashed = subprocess.check_output(["openssl", "passwd", "-6", "-stdin"], input=PASSWORD, text=True).strip()
    files = {
        "passwd": [f"deploy:{hashed}:0:0::{directory}:/bin/bash", "sshd:*:99:99::/run/sshd:/bin/false"],
        "hosts": [f"{NETWORK}.1 down.test", f"{NETWORK}.2 no-api.test", f"{NETWORK}.3 ready.test {ENDPOINT}"],
        ".bashrc": ["printf 'Welcome\\nto this host'"],
        "sshd_config": [
            *(f"ListenAddress {address}:{port}" for address in ("127.0.0.1", f"{NETWORK}.2", f"{NETWORK}.3")),
            *(f"HostKey {directory}/host", f"AuthorizedKeysFile {directory}/user.pub", "PidFile none"),
            "Subsystem sftp internal-sftp",
            *("PermitRootLogin yes", "StrictModes no", f"Match LocalAddress {NETWORK}.0/24", "DisableForwarding yes"),
        ],
        "known_hosts": [f"* {(directory / 'host.pub').read_text()}"],
        "ssh_config": [
            *(f"UserKnownHostsFile {directory}/known_hosts", "Host bastion", "HostName 127.0.0.1", f"Port {port}"),
            *("User deploy", f"IdentityFile {directory}/user"),
        ],
    }
    for name, lines in files.items():
        (directory / name).write_text("\n".join(lines) + "\n")
    # Its sessions end with it, and so do the connections that Ansible keeps open.
    argv = ["unshare", "--mount", "--pid", "--kill-child", "sh", "-c", NAMESPACE]
    with subprocess.Popen(argv, cwd=directory) as server:
        try:
            eventually(lambda: server.poll() is not None or is_open("127.0.0.1", port))
            assert server.poll() is None, (directory / "sshd.log").read_text()
            yield port
        finally:
            server.kill()


@pytest.fixture
def hosts(sshd, directory):
    settings = {
        "ansible_port": sshd,
        "ansible_user": "deploy",
        "ansible_ssh_private_key_file": f"{directory}/user",
        "ansible_ssh_common_args": f"-F {directory}/ssh_config -o ProxyJump=bastion",
        "kube_ha_name": ENDPOINT,
    }
    return {name: {"ansible_host": f"{name}.test", **settings} for name in ("down", "no-api", "ready")}


@pytest.fixture
def admin(plane, tmp_path):
    """Return a function that writes a kubeconfig, and returns its path."""

    def write(server=f"https://{ENDPOINT}:8443", **cluster):
        ca = (plane.kubeconfig.parent / "apiserver/apiserver.crt").read_text()
        config = kubeconfig("example", server, "admin", ca, "", "")
        config["users"][0]["user"] = json.loads(plane.write_kubeconfig().read_text())["users"][0]["user"]
        config["clusters"][0]["cluster"].update(cluster)
        (tmp_path / "admin.conf").write_text(yaml.safe_dump(config))
        return str(tmp_path / "admin.conf")

    return write


@pytest.fixture
def variables(hosts, tmp_path, monkeypatch):
    """The task variables of a new run."""
    monkeypatch.setattr(constants, "DEFAULT_LOCAL_TMP", str(tmp_path))
    return {"groups": {"all": list(hosts), "kube_control_plane": list(hosts)}, "hostvars": hosts}


def version_through_proxy(variables, path):
    with route.api_proxy(ACTION, variables, {"kubeconfig": path}) as proxy:
        assert proxy
        with connect(ClusterAccess.from_params({"kubeconfig": path, **client_options(proxy)})) as client:
            return cluster_version(client)


def test_status_reads_the_addons_or_says_why_not(variables, admin):
    endpoint = {"mode": "external", "address": ENDPOINT, "port": 8443}
    cluster = {**endpoint, "kubeconfig": admin(), "addons": [{"name": "a", "state": "present"}]}

    health = status.ActionModule._addon_health(ACTION, cluster, variables)
    assert ["the add-on a is not installed; run quorum.kube.addons"] == [str(fault) for fault in health.problems]

    (warning,) = status.ActionModule._addon_health(ACTION, cluster, {**variables, "ansible_limit": "!ready"}).warnings
    assert warning.startswith(f"the add-ons were not checked: the API endpoint {ENDPOINT}:8443: no connection")


def test_the_error_has_the_reason_of_each_node_that_the_limit_allows(variables, admin):
    with pytest.raises(InputError) as error:
        version_through_proxy({**variables, "ansible_limit": "all:!ready"}, admin())

    assert "(down: " in str(error.value)
    assert "; no-api: its API server does not respond: [Errno 111] Connection refused)" in str(error.value)


def test_a_silent_endpoint_and_a_dead_node_delay_only_the_first_task(plane, variables, admin, monkeypatch):
    monkeypatch.setattr(route, "CONNECT_SECONDS", 0.2)
    with socket.create_server(("127.0.0.1", 0)) as silent:
        path = admin(f"https://127.0.0.1:{silent.getsockname()[1]}")
        variables["__topology"] = {"kubeconfig": path}
        assert plane.version == version_through_proxy(variables, path)
        silent.accept()[0].close()
        variables["hostvars"]["down"]["ansible_python_interpreter"] = ["a connection to this host would raise"]

        assert plane.version == version_through_proxy(variables, path)
        assert [] == select.select([silent], [], [], 0)[0]


def test_a_login_with_a_password_works(plane, variables, admin, tmp_path, monkeypatch):
    monkeypatch.setattr("sys.argv", ["ansible-playbook"])  # Ansible looks for its askpass program beside this one.
    host = variables["hostvars"]["ready"]
    host.update(ansible_ssh_private_key_file="/dev/null", ansible_password=PASSWORD)
    host["ansible_control_path"] = f"%(directory)s/{secrets.token_hex(4)}"

    assert plane.version == version_through_proxy(variables, admin())


def test_the_certificate_must_have_the_name_of_the_endpoint(variables, admin):
    path = admin("https://other.test:8443")

    with pytest.raises(InputError, match=r"hostname 'other\.test' doesn't match"):
        version_through_proxy({**variables, "__topology": {"kubeconfig": path}}, path)


@pytest.mark.parametrize(
    "case", ["a route", "another cluster", "proxy-url", "the option proxy", "HTTPS_PROXY", "no ssh"]
)
def test_no_tunnel_is_opened_with(plane, variables, admin, monkeypatch, case):
    access = {"kubeconfig": admin()}
    if case == "a route":
        variables["__topology"] = {"kubeconfig": admin(plane.client.address)}
    elif case == "another cluster":
        admin("https://other.test:8443")
    elif case == "proxy-url":
        admin(**{"proxy-url": "http://proxy.test"})
    elif case == "the option proxy":
        access["proxy"] = "http://proxy.test"
    elif case == "HTTPS_PROXY":
        monkeypatch.setenv("https_proxy", "http://proxy.test")
    else:
        for host in variables["hostvars"].values():
            host["ansible_connection"] = "local"

    with route.api_proxy(ACTION, variables, access) as proxy:
        assert "" == proxy


@pytest.mark.parametrize("login", ["", "tunnel:guess@"])
def test_another_user_of_the_controller_cannot_use_the_port(variables, admin, login):
    with route.api_proxy(ACTION, variables, {"kubeconfig": admin()}) as proxy, pytest.raises(OSError, match="407"):
        open_connection(ENDPOINT, 8443, 60, f"http://{login}127.0.0.1:{urlsplit(proxy).port}")


def test_the_end_of_a_task_closes_the_port_and_idle_connections(variables, admin):
    with route.api_proxy(ACTION, variables, {"kubeconfig": admin()}) as proxy:
        idle = open_connection(ENDPOINT, 8443, 60, proxy)
        assert relays(f"--parent={os.getpid()}")

    with idle:
        assert not is_open("127.0.0.1", urlsplit(proxy).port)
        assert [] == relays(f"--parent={os.getpid()}")
        eventually(lambda: not relays())


@pytest.mark.filterwarnings("ignore:This process .* is multi-threaded")
def test_a_killed_task_leaves_no_process(variables, admin):
    path = admin()
    if (task := os.fork()) == 0:
        try:
            tunnel = route.api_proxy(ACTION, variables, {"kubeconfig": path})
            with tunnel as proxy, open_connection(ENDPOINT, 8443, 60, proxy):
                os.kill(os.getpid(), signal.SIGKILL)
        finally:
            os._exit(1)

    assert -signal.SIGKILL == os.waitstatus_to_exitcode(os.waitpid(task, 0)[1])
    eventually(lambda: not relays())


def test_kubectl_and_the_gate_use_the_socks_proxy_of_ssh(binaries, plane, sshd, admin, directory, tmp_path, port):
    kubectl = [binaries.kube_apiserver.with_name("kubectl"), f"--kubeconfig={admin(f'https://{ENDPOINT}:6443')}"]
    subprocess.run([*kubectl, "config", "set-cluster", "example", f"--proxy-url=socks5://127.0.0.1:{port}"], check=True)

    def list_nodes():
        with connect(kubectl_access(str(tmp_path / "admin.conf"), None)) as client, closing(client), client.polling():
            return client.get("/api/v1/nodes", {})

    with subprocess.Popen(["ssh", "-F", directory / "ssh_config", "-N", "-D", f"127.0.0.1:{port}", "bastion"]) as ssh:
        try:
            eventually(lambda: is_open("127.0.0.1", port))
            assert b"ok" == subprocess.check_output([*kubectl, "get", "--raw=/readyz"])
            assert "NodeList" == list_nodes()["kind"]
            subprocess.run(
                [*kubectl, "config", "set-cluster", "example", "--server=https://down.test:6443"], check=True
            )
            with pytest.raises(InputError, match="Connection closed unexpectedly"):
                list_nodes()
        finally:
            ssh.kill()  # It can miss a SIGTERM while it closes a channel.


def test_each_task_that_calls_the_api_works_through_the_first_node_that_is_ready(
    plane, hosts, admin, directory, tmp_path
):
    flags = (f"--cluster-signing-cert-file={directory}/ca.crt", f"--cluster-signing-key-file={directory}/ca.key")
    plane.start_controllers("csrsigning", flags=flags)
    config_map = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "from-gate", "namespace": "default"}}
    (tmp_path / "chart/templates").mkdir(parents=True)
    (tmp_path / "chart/Chart.yaml").write_text("{apiVersion: v2, name: app, version: 1.0.0}")
    (tmp_path / "chart/templates/a.yaml").write_text(json.dumps({**config_map, "metadata": {"name": "from-helm"}}))
    addons = {"addons": [{"name": "app", "chart": str(tmp_path / "chart")}], "kubernetes_version": plane.version}
    calls = [
        ("node_labels", {"name": "one", "owner": "test", "labels": {"through": "ssh"}}),
        ("snapshot", {"path": str(tmp_path / "snapshot.json")}),
        ("schedule_info", {"definition": config_map}),
        ("manifest", {"definition": config_map, "state": "present"}),
        ("internal.addons", addons),
        ("internal.addons", addons),  # Only now does Helm read its release.
        ("internal.user_kubeconfig", {"cluster_name": "example", "user": "bob", "valid_hours": 1}),
    ]
    tasks = [{f"quorum.kube.{name}": {**options, "kubeconfig": admin()}} for name, options in calls]
    (tmp_path / "password").write_text("secret")
    vault = ["ansible-vault", "encrypt", "--vault-password-file=password", "--output=encrypted.conf", admin()]
    subprocess.run(vault, cwd=tmp_path, input=b"", capture_output=True, check=True)
    tasks.append(
        {"quorum.kube.manifest": {"definition": config_map, "state": "present", "kubeconfig": "encrypted.conf"}}
    )
    tasks[0].update(register="labels", until="labels is not changed", delay=0)  # Each attempt has its own tunnel.
    (tmp_path / "play.yml").write_text(json.dumps([{"hosts": "localhost", "gather_facts": False, "tasks": tasks}]))
    (tmp_path / "hosts.json").write_text(json.dumps({"kube_control_plane": {"hosts": hosts}}))
    helm = subprocess.check_output([FETCH, "helm"], text=True).strip()
    environment = {**os.environ, "PATH": os.pathsep.join([helm, os.environ["PATH"]]), "NO_PROXY": ENDPOINT}

    argv = ["ansible-playbook", "-ihosts.json", "--vault-password-file=password", "play.yml"]
    ran = subprocess.run(argv, cwd=tmp_path, env=environment, input="", capture_output=True, text=True, check=False)

    assert 0 == ran.returncode, ran.stdout[-3000:] + ran.stderr
    assert 1 == ran.stdout.count("so it uses SSH to the API of ready.")
    assert "ssh" == must(plane.client.request("GET", "/api/v1/nodes/one"))["metadata"]["labels"]["through"]
    config_maps = must(plane.client.request("GET", "/api/v1/configmaps"))["items"]
    assert {"from-gate", "from-helm"} <= {each["metadata"]["name"] for each in config_maps}
    assert f"https://{ENDPOINT}:8443" in (tmp_path / "example-bob.conf").read_text()
    eventually(lambda: not relays())


@pytest.mark.parametrize(
    ("key", "known_hosts", "expected"),
    [
        ("user", "known_hosts", ""),
        ("host", "known_hosts", "Permission denied"),
        ("user", "none", "Host key verification"),
    ],
)
def test_the_plan_of_a_restore_learns_whether_a_node_can_use_its_sftp_server(
    sshd, directory, tmp_path, key, known_hosts, expected
):
    host = FakeHost(tmp_path)
    options = f"-F /dev/null -oIdentitiesOnly=yes -i {directory / key} -oUserKnownHostsFile={directory / known_hosts}"
    host.add_script("ssh", f'exec {shutil.which("ssh")} {options} "$@"')

    error = host.run_module(volumes_info, sftp_url=f"sftp://deploy@127.0.0.1:{sshd}//srv")["login_error"]

    assert (bool(expected), True) == (bool(error), expected in error), error
