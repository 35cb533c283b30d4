# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the settings and the health of the kubelet and the static pods. This needs no API."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping

from ..._linux.host import Host
from ..._net.host.https import HttpClient, tls_context
from ..paths import KUBELET_CONFIG, MANIFESTS
from ..static_pods import Component, parse_flags
from ..stopped import STOPPED_MANIFESTS

_KUBELET_FILE = r"""^ *"?(clientCAFile|resolvConf|tlsCertFile|tlsPrivateKeyFile)"?: *["']?([^\s"',]*)"""
_COMPONENTS = (
    ("kube-apiserver", 6443, "/readyz"),
    ("kube-controller-manager", 10257, "/healthz"),
    ("kube-scheduler", 10259, "/healthz"),
)


def components(host: Host) -> Iterator[Component]:
    """Probe each control plane component that has a manifest. This works while the API is down."""
    for name, default_port, path in _COMPONENTS:
        if host.exists(f"{MANIFESTS}/{name}.yaml"):
            flags = manifest_flags(host, name)
            address = flags.get("advertise-address") or flags.get("bind-address", "localhost")
            yield _probe(name, address, flags.get("secure-port", str(default_port)), path)


def manifest_flags(host: Host, component: str) -> dict[str, str]:
    """Return the flags of a static pod, without their dashes; none if it has no manifest."""
    return dict(parse_flags(host.read(f"{MANIFESTS}/{component}.yaml")))


def kubelet_setting(host: Host, key: str) -> str:
    """Return a top-level value of the kubelet's configuration, or the first entry of a list; "" if it is unset."""
    text = "\n".join(map(host.read, (KUBELET_CONFIG, *host.glob("/etc/quorum.kube/kubelet.conf.d/*.conf"))))
    values: list[str] = re.findall(rf"""^{key}:\s+(?:- )?["']?([\w.:-]+)""", text, re.MULTILINE)
    return values[-1] if values else ""


def kubelet_paths(host: Host, flags: Mapping[str, str]) -> dict[str, str]:
    """Return the settings that name a file, such as `resolvConf`, of a kubelet that runs with these flags."""
    drop_ins = host.glob(f"{flags.get('config-dir') or '/etc/quorum.kube/kubelet.conf.d'}/*.conf")
    text = "\n".join(map(host.read, (flags.get("config") or KUBELET_CONFIG, *drop_ins)))
    paths = dict(re.findall(_KUBELET_FILE, text, re.MULTILINE))
    if "resolv-conf" in flags:
        paths["resolvConf"] = flags["resolv-conf"]
    return paths


def has_signed_kubelet(host: Host) -> bool:
    """Return whether the kubelet requests its serving certificate from the cluster."""
    return kubelet_setting(host, "serverTLSBootstrap") == "true"


def _probe(name: str, address: str, port: str, path: str) -> Component:
    try:
        status, body = HttpClient(address, int(port), tls_context()).request(path, timeout=5)
    except (OSError, ValueError) as error:
        text = f"port {port}: {getattr(error, 'strerror', None) or error}"
        return Component(name, text, is_closed=isinstance(error, ConnectionRefusedError))
    failed = ", ".join(re.findall(r"^\[-\](\S+)", body.decode(errors="replace"), re.MULTILINE))
    # A server that rejects anonymous requests reveals only that it runs.
    if status in (200, 401, 403):
        return Component(name, "")
    return Component(name, f"{path} returns {status}" + (f" for {failed}" if failed else ""))


def control_plane_stopped(host: Host) -> bool:
    """Return whether a playbook has moved static pod manifests aside and not restored them."""
    return bool(host.glob(f"{STOPPED_MANIFESTS}/*.yaml"))
