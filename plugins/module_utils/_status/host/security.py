# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the security settings of the running API server and of etcd."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from typing import Optional

from ..._kubeadm.host.control_plane import component_processes
from ..._kubeadm.host.documents import parse_document
from ..._kubeadm.host.kubectl import local_api_server
from ..._kubeadm.paths import STACKED_ETCD_MANIFEST
from ..._linux.host import Host
from ..._linux.installation import STATE_DIR
from ..._linux.processes import Process, read_process
from ..._settings.manifests import command_of, normalized_command
from ..health import ETCD_POD, ETCD_SERVICE

# A request must get the same answer from each server. None of these values is a secret.
_SHARED_FLAGS = (
    *("anonymous-auth", "api-audiences", "authorization-mode", "service-account-issuer"),
    *("disable-admission-plugins", "enable-admission-plugins"),
    *("feature-gates", "runtime-config", "service-cluster-ip-range", "service-node-port-range"),
)
# etcd's op-guide/configuration.md, 3.6. A metrics listener serves no keys.
_ETCD_LISTENERS = ("listen-client-urls", "listen-client-http-urls", "listen-peer-urls")


def component_process(host: Host, name: str) -> Optional[Process]:
    """Return the process of a component of the control plane, or None if none runs here."""
    pids = component_processes(host, name) if local_api_server(host) else set()
    return read_process(host, min(pids)) if pids else None


def api_server_flags(host: Host) -> tuple[tuple[str, ...], ...]:
    """Return the name and the values of each flag that all API servers must share; nothing if none runs here."""
    process = component_process(host, "kube-apiserver")
    if process is None:
        return ()
    flags = [word[2:].partition("=") for word in process.argv if word.startswith("--")]
    return tuple((name, ",".join(value for flag, _equals, value in flags if flag == name)) for name in _SHARED_FLAGS)


def etcd_exposure(host: Host, service: Optional[Process]) -> tuple[str, ...]:
    """Return where the local member lacks TLS or client certificates, and what it lacks; nothing if it has both.

    `service` is the process of etcd.service, which counts only if the role has started it.
    """
    commands: dict[str, Sequence[str]] = {}
    if service and host.exists(f"{STATE_DIR}/etcd.taken"):
        commands[ETCD_SERVICE] = service.argv
    if manifest := host.read(STACKED_ETCD_MANIFEST):
        with suppress(AttributeError, LookupError, TypeError):  # Another check reports a damaged manifest.
            commands[STACKED_ETCD_MANIFEST] = command_of(parse_document(host, manifest))
        if process := component_process(host, "etcd"):
            commands[ETCD_POD] = process.argv
    for place, command in commands.items():
        if found := _etcd_weaknesses(command):
            return place, " and ".join(found)
    return ()


def _etcd_weaknesses(command: Sequence[str]) -> list[str]:
    words = normalized_command("--" + word.lstrip("-") if word.startswith("-") else word for word in command)
    flags = dict(word[2:].partition("=")[::2] for word in words if word.startswith("--"))
    if "config-file" in flags or "listen-client-urls" not in flags:  # The settings are elsewhere, and so unknown.
        return []
    urls = [url.strip() for name in _ETCD_LISTENERS for url in flags.get(name, "").split(",")]
    found = [f"listens without TLS on {url}" for url in urls if url.lower().startswith("http://")]
    for prefix in ("", "peer-"):
        if flags.get(f"{prefix}client-cert-auth", "false").lower() in ("0", "f", "false"):
            found.append(f"lacks --{prefix}client-cert-auth=true")
        elif not flags.get(f"{prefix}trusted-ca-file"):
            found.append(f"lacks --{prefix}trusted-ca-file")
    return found
