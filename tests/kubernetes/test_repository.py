# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Backups from a control plane node to a repository and back, with the real restic, etcd, kubeadm and API server."""

from __future__ import annotations

import base64
import hashlib
import http.server
import json
import os
import re
import shutil
import socket
import subprocess
import time
import urllib.error
import urllib.request
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
import yaml
from ansible_collections.quorum.kube.plugins.module_utils._backup.backup import Backup
from ansible_collections.quorum.kube.plugins.module_utils._backup.host import upload, upload_state
from ansible_collections.quorum.kube.plugins.module_utils._backup.repository import Repository, tags
from ansible_collections.quorum.kube.plugins.module_utils._base.errors import InputError
from ansible_collections.quorum.kube.plugins.module_utils._identity.host.identity import IDENTITY
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.host import configuration
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.host.cluster_state import SHARED_CERTS
from ansible_collections.quorum.kube.plugins.module_utils._kubeadm.paths import API_MANIFEST, PKI
from ansible_collections.quorum.kube.plugins.modules.internal import backup_repository
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.backup import etcd_ca, prune
from ansible_collections.quorum.kube.plugins.plugin_utils._cluster.backup import repository as reader
from ansible_collections.quorum.kube.tests.playbooks.test_backup import CA, STUB, Project
from ansible_collections.quorum.kube.tests.unit.plugins.certificates import shared_keys
from ansible_collections.quorum.kube.tests.unit.plugins.fake_host import FakeHost

pytestmark = pytest.mark.skipif(not shutil.which("restic"), reason="restic is not installed")
MAPS = "/api/v1/namespaces/kube-system/configmaps"
PASSWORD, KEY_FILE = "correct horse battery", f"{PKI}/encryption.yaml"
KEYS = shared_keys()
RESTORED = "20270102T030405Z"
SITE = {"kube_cluster_name": "example", "kube_ha_address": "10.77.0.100", "kube_ha_name": "api.example.com"}


def commands_of(page, words):
    """Return the block of shell commands that has these words."""
    blocks = re.findall(r"(?s)```sh\n(.*?)```", (Path(__file__).parents[2] / page).read_text(encoding="utf-8"))
    return next(block for block in blocks if words in block)


def new_certificate(directory):
    request = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=etcd -keyout key -out crt"
    argv = [*request.split(), "-addext", "subjectAltName=IP:127.0.0.1"]
    subprocess.run(argv, cwd=directory, check=True, capture_output=True)
    return (directory / "crt").read_text(), (directory / "key").read_text()


@pytest.fixture(scope="module", name="etcd")
def etcd_with_client_certificates(binaries, tmp_path_factory, module_port):
    """Yield its URL, and the certificate and key that are its CA, server and client."""
    directory, url = tmp_path_factory.mktemp("etcd"), f"https://127.0.0.1:{module_port}"
    pems = new_certificate(directory)
    flags = [f"--listen-client-urls={url}", f"--advertise-client-urls={url}", "--listen-peer-urls=unix://peer:1"]
    flags += ["--cert-file=crt", "--key-file=key", "--trusted-ca-file=crt", "--client-cert-auth", "--unsafe-no-fsync"]
    put = [binaries.etcd.with_name("etcdctl"), f"--endpoints={url}", "--cacert=crt", "--cert=crt", "--key=key"]
    with subprocess.Popen([binaries.etcd, *flags], cwd=directory, stderr=subprocess.DEVNULL) as process:
        try:
            argv = [*put, "--dial-timeout=90s", "--command-timeout=90s", "put", "key"]
            subprocess.run(argv, input=b"x" * 1_200_000, cwd=directory, check=True, capture_output=True)
            yield url, *pems
        finally:
            process.kill()


@pytest.fixture(name="new_node")
def node_factory(binaries, control_plane, etcd, tmp_path):
    """Its etcd is on other hosts, of which the first is down."""
    (url, certificate, key), client = etcd, control_plane.client
    files = {"caFile": f"{PKI}/ca.crt", "certFile": "/etcd/client.crt", "keyFile": "/etcd/client.key"}
    cluster = {
        "apiVersion": "kubeadm.k8s.io/v1beta4",
        "kind": "ClusterConfiguration",
        "kubernetesVersion": f"v{control_plane.version}",
        "networking": {"podSubnet": "10.244.0.0/16", "serviceSubnet": "10.96.0.0/16"},
        "etcd": {"external": {"endpoints": ["https://127.0.0.1:1", url], **files, "caFile": "/etcd/client.crt"}},
        "apiServer": {"extraArgs": [{"name": "encryption-provider-config", "value": KEY_FILE}]},
    }
    kubelet = {"apiVersion": "kubelet.config.k8s.io/v1beta1", "kind": "KubeletConfiguration"}
    data = {"kubeadm-config": {"ClusterConfiguration": cluster}, "kubelet-config": {"kubelet": kubelet}}
    for name, values in data.items():
        texts = {field: json.dumps(value) for field, value in values.items()}
        client.request("POST", MAPS, {"metadata": {"name": name}, "data": texts})
    access = f"--kubeconfig={control_plane.write_kubeconfig()} --server={client.address} --cache-dir=cache"

    def create(name, keys=KEYS, **options):
        node, directory = FakeHost(tmp_path / name), binaries.kube_apiserver.parent
        node.clock = time
        node.add_script("kubectl", f'exec {directory}/kubectl "$@" {access}')
        node.add_script("kubeadm", f'exec {directory}/kubeadm "$@"')
        node.add_script("systemctl", "echo ActiveState=active")
        node.add_real_binary("restic")
        node.add_real_binary("systemd-analyze")
        texts = {f"{PKI}/{path}": text for path, text in keys.items()}
        for path, text in {**texts, "/etcd/client.crt": certificate, "/etcd/client.key": key}.items():
            node.write(path, text, 0o600)
        node.write(API_MANIFEST, "kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint: 10.0.0.1:6443")
        node.write(API_MANIFEST, configuration.generate_manifests(node, "n", cluster)["kube-apiserver"])
        settings = {"cluster_name": "example", "bootstrap": "kubeadm", "pod_subnet": "10.244.0.0/16"}
        options = {"url": str(tmp_path / "repository"), "password": PASSWORD, "keep": {"last": 2}, **options}
        assert node.run_module(backup_repository, cluster=settings, **options)["due"]
        node.run_module(backup_repository, cluster=settings, upload=True, **options)
        return node

    yield create
    for name in data:
        client.request("DELETE", f"{MAPS}/{name}")


def test_three_nodes_share_a_repository_from_which_the_controller_reads(binaries, new_node, tmp_path, monkeypatch):
    nodes = [new_node(name) for name in ("m1", "m2", "m3")]
    repository = Repository(str(tmp_path / "repository"), PASSWORD, {})

    def listing():
        argv = ["restic", "--no-cache", "snapshots", "--json"]
        return json.loads(subprocess.check_output(argv, env={**repository.environment(), "PATH": "/usr/bin:/bin"}))

    with ThreadPoolExecutor() as pool:
        assert ["", "", ""] == list(pool.map(upload.run, nodes))

    assert 3 == len(listing())
    monkeypatch.setattr(upload, "FRESH_SECONDS", 0)
    assert ("", 2) == (upload.run(nodes[0]), len(listing()))
    assert [("", False)] * 3 == [(upload_state.upload_health(n).problem, n.exists(upload.SCRATCH)) for n in nodes]
    newest, _reason = reader.find(repository, "example", "")
    backup, files, _etcd_ca = reader.read(repository, newest)
    saved = {file.path.removeprefix(f"{PKI}/"): base64.b64decode(file.content) for file in files}
    keys = {name for name in SHARED_CERTS if not name.startswith("etcd/")}
    assert ({*keys, "encryption.yaml"}, KEYS["encryption.yaml"].encode()) == (set(saved), saved["encryption.yaml"])
    assert ("external", "10.96.0.0/16") == (backup.settings["etcd_mode"], backup.settings["service_subnet"])
    (tmp_path / "etcd.db").write_bytes(b"".join(reader.snapshot_chunks(repository, newest, backup.snapshot_bytes)))
    restore = [binaries.etcd.with_name("etcdutl"), "snapshot", "restore", "etcd.db", "--data-dir=restored"]
    subprocess.run(restore, cwd=tmp_path, check=True, capture_output=True)
    with pytest.raises(InputError, match="a damaged etcd snapshot"):
        list(reader.snapshot_chunks(repository, newest, backup.snapshot_bytes + 1))

    site = {**SITE, "kube_backup_repository": repository.url, "kube_backup_repository_password": PASSWORD}
    hosts = {"m1": {**site, "ansible_host": "10.77.0.1"}}
    (tmp_path / "hosts.yml").write_text(yaml.safe_dump({"kube_control_plane": {"hosts": hosts}}))
    argv = ["ansible-playbook", "-vvv", "-ihosts.yml", "quorum.kube.backup_verify", "-ekube_restore_from=repository"]
    output = subprocess.run(argv, cwd=tmp_path, input="", capture_output=True, text=True, check=False).stdout
    assert (True, False) == (f"{backup.name}: Kubernetes" in output, PASSWORD in output), output[-3000:]
    assert "; it has no encrypted Secret" in output

    # A new cluster with the same name expires no backup of the old one, and is not restored in its place.
    assert "" == upload.run(new_node("new", keys=shared_keys(), keep={"last": 1}))
    assert 3 == len(listing())
    with pytest.raises(InputError, match=f"backups of 2 clusters named example.*repository:{newest[:8]}"):
        reader.find(repository, "example", "")
    assert newest == reader.find(repository, "example", newest[:8])[0]

    wrong = new_node("wrong", password="another password")
    assert "the repository: wrong password or no key found" == upload_state.upload_health(wrong).problem
    with pytest.raises(InputError, match="wrong password"):
        reader.find(repository._replace(password="another password"), "example", "")


@pytest.fixture(name="senders")
def original_and_restored_cluster(new_node, tmp_path, monkeypatch):
    """A node of each, and their repository. Each cluster keeps two."""
    monkeypatch.setattr(upload, "FRESH_SECONDS", 0)
    original, restored = new_node("original"), new_node("restored")
    restored.write(IDENTITY, json.dumps({"name": "example", "restored": RESTORED}))
    return original, restored, Repository(str(tmp_path / "repository"), PASSWORD, {})


def test_a_practice_restore_neither_expires_nor_replaces_the_backups_of_the_original(senders):
    original, copy, repository = senders

    assert [""] * 6 == [upload.run(node) for node in (original, copy, original, copy, copy, copy)]

    snapshots = reader.listing(repository, "cluster=example")
    assert ["", RESTORED, "", RESTORED, RESTORED] == [snapshot.restored for snapshot in snapshots]
    assert RESTORED == reader.read(repository, snapshots[-1].id).backup.restored


def test_a_restore_refuses_two_senders_until_the_backups_of_the_copy_are_deleted(senders):
    original, copy, repository = senders
    assert [""] * 3 == [upload.run(node) for node in (copy, original, copy)]
    *_earlier, of_original, of_copy = reader.listing(repository, "cluster=example")

    choices = f"repository:{of_original.id[:8]} .* of the original, and repository:{of_copy.id[:8]} .*={RESTORED}"
    with pytest.raises(InputError, match=choices):
        reader.find(repository, "example", "")
    assert of_original.id == reader.find(repository, "example", of_original.id[:8])[0]

    script = commands_of("docs/restore.md", "restic forget").replace("20270105T044210Z", RESTORED)
    subprocess.run(["bash", "-ec", script], env={**os.environ, **repository.environment()}, check=True)
    assert of_original.id == reader.find(repository, "example", "")[0]


def test_the_backups_from_before_a_real_restore_age_out(senders):
    original, restored, repository = senders
    assert [""] * 3 == [upload.run(node) for node in (original, original, restored)]
    last_before, first_after = reader.listing(repository, "cluster=example")

    chosen, reason = reader.find(repository, "example", "")
    assert (first_after.id, True) == (chosen, f"from before that is repository:{last_before.id[:8]}" in reason)

    assert "" == upload.run(restored)
    assert [RESTORED] * 2 == [snapshot.restored for snapshot in reader.listing(repository, "cluster=example")]


@pytest.fixture(name="append_only_url")
def append_only_server(tmp_path, port):
    """It serves the directory `repository`, through which the controller has full access."""
    if not shutil.which("rclone"):
        pytest.skip("rclone is not installed")
    argv = ["rclone", "serve", "restic", "--append-only", "--cache-objects=false", f"--addr=127.0.0.1:{port}"]
    with subprocess.Popen([*argv, "--config=", tmp_path / "repository"], stderr=subprocess.DEVNULL) as process:
        try:
            for _attempt in range(600):
                with socket.socket() as client:
                    if client.connect_ex(("127.0.0.1", port)) == 0:
                        break
                time.sleep(0.1)
            yield f"http://127.0.0.1:{port}/"
        finally:
            process.kill()


def test_a_node_cannot_destroy_the_backups_on_an_append_only_server(new_node, append_only_url, tmp_path, monkeypatch):
    monkeypatch.setattr(upload, "FRESH_SECONDS", 0)
    served = Repository(f"rest:{append_only_url}", PASSWORD, {})
    direct = served._replace(url=str(tmp_path / "repository"))
    node = new_node("m1", url=served.url, append_only=True, keep={"last": 1})
    site = {**SITE, "kube_backup_repository": served.url, "kube_backup_repository_password": PASSWORD}
    hosts = {"m1": {**site, "ansible_host": "10.77.0.1", "kube_backup_keep": {"last": 1, "yearly": 2}}}
    (tmp_path / "hosts.yml").write_text(yaml.safe_dump({"kube_control_plane": {"hosts": hosts}}))

    def ids():
        return [snapshot.id for snapshot in reader.listing(served, "cluster=example")]

    def plant(date):
        tag = f"--tag={tags('example', backup.ca_cert_hash)}"
        reader.run_locked(served, "backup", tag, f"--time={date}", str(tmp_path / "hosts.yml"))

    def prune_directly(check_mode=False):
        return prune.prune(direct, "example", {"last": 1}, record, check_mode)

    assert ["", ""] == [upload.run(node), upload.run(node)]
    first, second = ids()
    backup, record = reader.read(served, second).backup, tmp_path / ".backup/example-repository.json"
    with pytest.raises(urllib.error.HTTPError, match="403") as refused:
        urllib.request.urlopen(urllib.request.Request(f"{append_only_url}snapshots/{first}", method="DELETE"))
    refused.value.close()

    # A date in the future is a problem, but backups continue, and a restore skips it.
    plant("2099-01-01 00:00:00")
    assert "dated in the future: 1" in upload.run(node)
    *real, future = ids()
    assert (3, real[2]) == (len(real), reader.find(served, "example", "")[0])
    with pytest.raises(InputError, match="dated in the future: 1"):
        prune_directly()
    reader.run_locked(direct, "forget", future)

    # The controller deletes nothing that it has just seen, and nothing in check mode.
    assert ([], 3, 3, []) == prune_directly()
    record.write_text(json.dumps(dict.fromkeys(json.loads(record.read_text()), time.time() - 8 * 86400)))
    assert (2, real) == (len(prune_directly(check_mode=True).deleted), ids())

    # A backup that claims to be the first of the year does not displace the real one.
    plant(f"{reader.listing(served, 'cluster=example')[0].date[:4]}-01-01 00:00:00")
    argv = ["ansible-playbook", "-ihosts.yml", "quorum.kube.backup_prune", f"-ekube_backup_repository={direct.url}"]
    output = subprocess.run(argv, cwd=tmp_path, input="", capture_output=True, text=True, check=False).stdout
    assert (True, [first, real[2]]) == (f"deleted {second[:8]}" in output, ids()[1:]), output[-3000:]
    assert backup.snapshot_bytes == len(b"".join(reader.snapshot_chunks(served, real[2], backup.snapshot_bytes)))

    # A node can add a damaged file, which stops each restore until it is deleted on the server.
    damaged = b"damaged" * 30
    name = f"index/{hashlib.sha256(damaged).hexdigest()}"
    urllib.request.urlopen(urllib.request.Request(append_only_url + name, damaged)).close()
    with pytest.raises(InputError):
        reader.read(direct, real[2])
    (tmp_path / "repository" / name).unlink()
    assert backup.ca_cert_hash == reader.read(direct, real[2]).backup.ca_cert_hash


def test_the_playbook_backup_adds_the_etcd_ca_to_the_backups_of_the_nodes(new_node, tmp_path):
    assert "" == upload.run(new_node("m1"))
    source, project = Repository(str(tmp_path / "repository"), PASSWORD, {}), Project(tmp_path / "project")
    project.set_cluster(ca_cert_hash=reader.read(source, "latest").backup.ca_cert_hash)
    project.replace("modules/internal/backup_upload.py", STUB % ("", {"is_sent": True}))  # The node has sent it above.
    variables = {"kube_backup_repository": source.url, "kube_backup_repository_password": PASSWORD}
    (project.directory / "repository.yml").write_text(yaml.safe_dump(variables))
    secret = (project.directory / CA / "ca.key").read_text().splitlines()[1]

    output = project.play("quorum.kube.backup -vvv -e@repository.yml")
    project.sh(f"mv {CA} lost; rm -r inventory/.backup")
    output += project.play("quorum.kube.etcd_restore_ca -vvv -e@repository.yml -ekube_restore_from=repository")

    project.sh(f"cmp lost/ca.crt {CA}/ca.crt; cmp lost/ca.key {CA}/ca.key")
    assert (True, False, False) == ("because it has the newest date" in output, secret in output, PASSWORD in output)


def test_a_node_can_neither_read_nor_replace_the_etcd_ca(tmp_path):
    source = Repository(str(tmp_path / "repository"), PASSWORD, {})
    backup = Backup("20250101T000000Z", {"cluster_name": "example"}, "sha256:ab", {}, {}, [], {}, "3.6.5", 7, 36)
    old, new, secret = {"ca.key": "the old key"}, {"ca.key": "the new key"}, ("default", b"of the controller")
    reader.run_locked(source, "init")
    etcd_ca.save(source, backup, old, secret)
    etcd_ca.save(source, backup._replace(time="20250102T000000Z"), new, secret)

    tag = "etcd-ca-of=example-ab"
    sealed = reader.small_file(source, reader.listing(source, tag)[0].id, "etcd-ca.vault")
    for content in (sealed, json.dumps({"cluster": "sha256:ab", "time": "3", "etcd_ca": old}).encode()):
        (tmp_path / "planted").write_bytes(content)
        with open(tmp_path / "planted", "rb") as file:
            reader.run_locked(source, "backup", "--stdin", "--stdin-filename=etcd-ca.vault", f"--tag={tag}", stdin=file)

    assert (True, new) == (sealed.startswith(b"$ANSIBLE_VAULT"), etcd_ca.load(source, backup, [secret[1]]))
    assert {} == etcd_ca.load(source, backup._replace(ca_cert_hash="ab"), [secret[1]])  # another CA with the same tag

    # The vault of one cluster is worthless under the tag of another one.
    with open(tmp_path / "planted", "w+b") as file:
        file.write(sealed)
        file.seek(0)
        options = ("--stdin", "--stdin-filename=etcd-ca.vault", "--tag=etcd-ca-of=other-ab")
        reader.run_locked(source, "backup", *options, stdin=file)
    assert {} == etcd_ca.load(source, backup._replace(settings={"cluster_name": "other"}), [secret[1]])


def open_on_a_node(repository, tmp_path):
    node = FakeHost(tmp_path / "node")
    node.add_real_binary("restic")
    upload.Restic(node, repository).probe()


def open_on_the_controller(repository, _tmp_path):
    reader.listing(repository, "cluster=example")


@pytest.mark.parametrize("open_repository", [open_on_a_node, open_on_the_controller])
@pytest.mark.parametrize(
    "endpoint", ["cos.ap-guangzhou.myqcloud.com", "obs.cn-north-4.myhuaweicloud.com", "oss-cn-hangzhou.aliyuncs.com"]
)
def test_the_bucket_is_in_the_host_name_where_the_storage_needs_that(endpoint, open_repository, tmp_path):
    """restic sends its requests to a proxy on loopback, which refuses them."""
    hosts = set()

    class Proxy(http.server.BaseHTTPRequestHandler):
        def do_HEAD(self):
            hosts.add(self.headers["Host"])
            self.send_error(403)

        def do_GET(self):
            self.do_HEAD()

    with http.server.HTTPServer(("127.0.0.1", 0), Proxy) as proxy, ThreadPoolExecutor() as pool:
        pool.submit(proxy.serve_forever, 0.05)
        env = {"HTTP_PROXY": f"http://127.0.0.1:{proxy.server_port}"}
        env.update(AWS_ACCESS_KEY_ID="id", AWS_SECRET_ACCESS_KEY="key")
        try:
            with pytest.raises((InputError, OSError)):
                open_repository(Repository(f"s3:http://{endpoint}/bucket-125/example", PASSWORD, env), tmp_path)
        finally:
            proxy.shutdown()

    assert {f"bucket-125.{endpoint}"} == hosts


@pytest.mark.parametrize(("listens", "expected"), [(True, "timed out"), (False, "connection refused|timed out")])
def test_a_repository_that_hangs_or_is_down_is_a_warning_without_credentials(new_node, monkeypatch, listens, expected):
    monkeypatch.setattr(upload, "PROBE_SECONDS", 3)
    with socket.socket() as server:
        server.bind(("127.0.0.1", 0))
        if listens:
            server.listen()
        node = new_node("m1", url=f"rest:http://user:hidden@127.0.0.1:{server.getsockname()[1]}/")
        error = upload.run(node)

    assert any(text in error for text in expected.split("|")), error
    assert (None, error) == upload_state.upload_health(node)
    assert (1, False) == (len(node.warnings), "hidden" in error + node.warnings[0])
