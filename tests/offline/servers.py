# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A real registry with TLS and a login, a web server and containerd, all on loopback."""

from __future__ import annotations

import os
import socket
import subprocess
import threading
import time
from contextlib import contextmanager
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import yaml
from ansible_collections.quorum.kube.plugins.module_utils._downloads.host.artifacts import host_platform
from ansible_collections.quorum.kube.tests.kubernetes.ports import reserved_port

ASSETS = {Path(path).name.rpartition("-v")[0]: Path(path) for path in os.environ["OFFLINE_ASSETS"].split(":")}
VERSIONS = {name: path.name.rpartition("-v")[2] for name, path in ASSETS.items()}
ARCH = host_platform().architecture
USERNAME, PASSWORD = "puller", 's3cret"pass:wörd'
HTPASSWD = "puller:$2y$04$FYNl9dWK.ZSGlCkIoI4m2.ysXCzI50/3a7fAbEsg3THGvZ0a.C8t2\n"


def run(*argv, **options):
    result = subprocess.run(list(map(str, argv)), input="", capture_output=True, text=True, check=False, **options)
    assert result.returncode == 0, result.stdout + result.stderr
    return result.stdout


def kubeadm_images(version=VERSIONS["kubernetes"]):
    return run(ASSETS["kubernetes"] / "kubeadm", "config", "images", "list", f"--kubernetes-version=v{version}").split()


METRICS_SERVER = "registry.k8s.io/metrics-server/metrics-server:v0.9.2"


@contextmanager
def service(argv, log, family, address):
    """Run a server until the block ends, which starts once the server listens."""
    with log.open("w") as file, subprocess.Popen(argv, stdout=file, stderr=file) as process:
        try:
            deadline = time.monotonic() + 60
            while True:
                with socket.socket(family) as client:
                    if client.connect_ex(address) == 0:
                        break
                assert process.poll() is None, log.read_text()
                assert time.monotonic() < deadline, log.read_text()
                time.sleep(0.05)
            yield
        finally:
            process.kill()


@contextmanager
def registry(directory, archives):
    """Serve the archive of each image, without the registry in its name. Yield HOST:PORT; the CA is ca.crt."""
    address = "127.0.0.1"
    cert, key, logins = directory / "ca.crt", directory / "key.pem", directory / "htpasswd"
    request = ["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes"]
    run(*request, "-subj", "/CN=test", "-addext", f"subjectAltName=IP:{address}", "-keyout", key, "-out", cert)
    logins.write_text(HTPASSWD)
    with reserved_port() as port:
        config = {
            "version": 0.1,
            "storage": {"filesystem": {"rootdirectory": str(directory / "data")}},
            "http": {"addr": f"{address}:{port}", "tls": {"certificate": str(cert), "key": str(key)}},
            "auth": {"htpasswd": {"realm": "test", "path": str(logins)}},
        }
        (directory / "config.yml").write_text(yaml.safe_dump(config))
        argv = [os.environ["DOCKER_REGISTRY"], "serve", directory / "config.yml"]
        with service(argv, directory / "log", socket.AF_INET, (address, port)):
            for image, archive in archives.items():
                login = [f"--dest-creds={USERNAME}:{PASSWORD}", f"--dest-cert-dir={directory}"]
                dest = f"docker://{address}:{port}/{image.partition('/')[2]}"
                source = f"oci-archive:{archive}"
                run("skopeo", "copy", "--all", *login, f"--digestfile={directory}/digest", source, dest)
            yield f"{address}:{port}"


@contextmanager
def web_server(directory):
    """Serve a directory, and yield its URL."""
    with ThreadingHTTPServer(("127.0.0.1", 0), partial(SimpleHTTPRequestHandler, directory=directory)) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield f"http://127.0.0.1:{server.server_port}"
        finally:
            server.shutdown()


@contextmanager
def containerd(directory, hosts_dir):
    """Run containerd with its CRI plugin, and yield its socket. The log has the debug level."""
    address = directory / "sock"
    (directory / "config.toml").write_text(f"""
        version = 3
        root = "{directory}/root"
        state = "{directory}/state"
        disabled_plugins = ["io.containerd.nri.v1.nri", "io.containerd.internal.v1.opt"]
        grpc.address = "{address}"
        debug.level = "debug"
        plugins."io.containerd.cri.v1.images" = {{snapshotter = "native", registry.config_path = "{hosts_dir}"}}
        plugins."io.containerd.cri.v1.runtime".cni.conf_dir = "{directory}/cni"
        [[plugins."io.containerd.transfer.v1.local".unpack_config]]
        platform = "linux"
        snapshotter = "native"
    """)
    argv = [ASSETS["containerd"] / "containerd", "--config", directory / "config.toml"]
    with service(argv, directory / "log", socket.AF_UNIX, str(address)):
        yield address
