# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Issue the certificates of a node with kubeadm. Nothing here needs the API.

kubeadm overwrites files in place, so a full disk would destroy them. It therefore works in a temporary directory.
"""

from __future__ import annotations

import base64
import json
import os
import re
from collections.abc import Mapping
from contextlib import ExitStack

from ..._base.errors import InputError, Problem
from ..._base.x509 import client_certificate
from ..._kubeadm.config import FIRST_V1BETA4, for_kubeadm
from ..._kubeadm.paths import KUBELET_CLIENT, KUBELET_CONF, PKI
from ..._kubeadm.versions import is_before
from ..._linux.host import Host
from ..._net.host.https import tls_context
from ..certificate import YEAR
from ..expiry import CONTROL_PLANE, ETCD_CLIENT, KUBELET_SERVING
from ..renewal import DEFAULT_ALGORITHM, Settings

_CAS = (f"{PKI}/ca.crt", f"{PKI}/front-proxy-ca.crt", f"{PKI}/etcd/ca.crt")
_CONFIG = "/kubeadm.yaml"


def key_path(path: str) -> str:
    """Return the file with the key of a certificate. A kubeconfig or .pem file contains its own."""
    return re.sub(r"\.crt$", ".key", path)


def ca_paths(host: Host) -> list[str]:
    """Return the certificates of the CAs that sign on a control plane node."""
    return list(_CAS if host.exists(f"{PKI}/etcd/server.crt") else _CAS[:2])


def control_plane_paths(host: Host) -> list[str]:
    """Return the files of CONTROL_PLANE that exist, except one from the CA of an external etcd."""
    has_etcd_ca = _CAS[2] in ca_paths(host)
    return [path for path in CONTROL_PLANE if host.exists(path) and (has_etcd_ca or path != ETCD_CLIENT)]


def lacks_key(host: Host, path: str) -> bool:
    """Return whether the key beside a .crt file is missing or another one, as after a power loss during a renewal."""
    try:
        if path.endswith(".crt"):
            tls_context(None, host.path(path), host.path(key_path(path)))
    except OSError:
        return True
    return False


def renew_control_plane(host: Host, settings: Settings) -> None:
    """Replace the keys and certificates of CONTROL_PLANE that exist. Subjects and SANs stay."""
    paths = control_plane_paths(host)
    root = _stage(host, [*paths, *ca_paths(host), *map(key_path, ca_paths(host))])
    _kubeadm(host, root, settings, "certs", "renew", "all")
    # kubeadm embeds only the first CA, but during a rotation a kubeconfig must trust all of ca.crt (kubeadm#2027).
    bundle = base64.b64encode(host.read(_CAS[0]).encode()).decode()
    embedded = re.compile(r"(?<=certificate-authority-data: )\S+")
    files = (file for path in paths for file in (key_path(path), path))
    _install(host, {file: embedded.sub(bundle, host.read(root + file)) for file in files})


def renew_kubelet_serving(host: Host, settings: Settings) -> None:
    """Replace the self-signed certificate with one of the same kind: for the node's name, from a discarded CA.

    The kubelet itself creates one only when it starts, which can make its pods unready for a moment
    (kubernetes/kubernetes#100277). Hosts need not have openssl, but kubeadm's phases for etcd do just this.
    """
    root = f"{host.tmpdir()}/kubelet"
    for phase in ("etcd-ca", "etcd-server"):
        _kubeadm(host, root, settings._replace(validity_seconds=YEAR), "init", "phase", "certs", phase)
    key, leaf, ca = (host.read(f"{root}{PKI}/etcd/{name}") for name in ("server.key", "server.crt", "ca.crt"))
    _install(host, {key_path(KUBELET_SERVING): key, KUBELET_SERVING: leaf + ca})


def sign_kubelet_client(host: Host, settings: Settings) -> str:
    """Return a client certificate and its key in PEM for the kubelet of `settings`, valid for a year."""
    root = _stage(host, [_CAS[0], key_path(_CAS[0])])
    subject = (f"--client-name=system:node:{settings.node_name}", "--org=system:nodes")
    kubeconfig = _kubeadm(host, root, settings, "kubeconfig", "user", *subject)
    return client_certificate(kubeconfig) + client_certificate(kubeconfig, "key")


def install_kubelet_client(host: Host, pem: str) -> None:
    """Store it behind a link, or the kubelet cannot rotate it (client-go util/certificate, updateSymlink, 1.37)."""
    path = KUBELET_CLIENT.replace("current", "recovered")
    host.write(path, pem, 0o600)
    host.remove(KUBELET_CLIENT)
    os.symlink(host.path(path), host.path(KUBELET_CLIENT))
    # The kubelet rotates only that file, and does not start once a certificate in its kubeconfig has expired
    # (kubernetes/kubeadm#1753). kubeadm's own phase kubelet-finalize makes the same edit.
    if client_certificate(kubeconfig := host.read(KUBELET_CONF)):
        embedded = re.compile(r"client-(certificate|key)-data: \S+")
        _install(host, {KUBELET_CONF: embedded.sub(rf"client-\1: {KUBELET_CLIENT}", kubeconfig)})


def _stage(host: Host, paths: list[str]) -> str:
    root = f"{host.tmpdir()}/control-plane"
    for path in paths:
        host.write(root + path, host.read(path), 0o600)
    return root


def _kubeadm(host: Host, root: str, settings: Settings, *args: str) -> str:
    """Run kubeadm with `root` as its root directory, and with every value that it would otherwise look up."""
    node = {
        "kind": "InitConfiguration",
        "localAPIEndpoint": {"advertiseAddress": settings.address},
        "nodeRegistration": {"name": settings.node_name, "criSocket": "unix:///unused"},
    }
    version = host.run(["kubeadm", "version", "--output=short"], check=True).stdout.strip()
    cluster = {"kind": "ClusterConfiguration", "kubernetesVersion": version}
    if not is_before(version, FIRST_V1BETA4):
        cluster["certificateValidityPeriod"] = f"{settings.validity_seconds:.0f}s"
        cluster["encryptionAlgorithm"] = settings.algorithm
    elif (settings.validity_seconds, settings.algorithm) != (YEAR, DEFAULT_ALGORITHM):
        found = f"certificateValidityPeriod or encryptionAlgorithm, which kubeadm {version} lacks"
        raise InputError([Problem("kubeadm_cluster_configuration", found, "neither before Kubernetes 1.31")])
    host.write(root + _CONFIG, "\n---\n".join(map(json.dumps, for_kubeadm([node, cluster]))))
    argv = ["kubeadm", *args, f"--rootfs={host.path(root)}", f"--config={_CONFIG}"]
    return host.run(argv, timeout=300, check=True).stdout


def _install(host: Host, files: Mapping[str, str]) -> None:
    """Replace the files, but only after all are on disk. They keep their owner and mode."""
    with ExitStack() as stack:
        for path, text in files.items():
            file = stack.enter_context(host.open_atomic(path, 0o600))
            if host.exists(path):
                old = os.stat(host.path(path))
                os.fchown(file.fileno(), old.st_uid, old.st_gid)
                os.fchmod(file.fileno(), old.st_mode & 0o777)
            file.write(text.encode())
            file.flush()
            os.fsync(file.fileno())
