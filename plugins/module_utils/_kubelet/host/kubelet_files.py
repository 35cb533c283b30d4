# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read all sources of the kubelet's settings, and compare them with each other and with its process."""

from __future__ import annotations

import json
import os
from collections.abc import Iterator
from functools import cached_property

from ..._kubeadm.drift import KEPT, OVERRIDE, RESTORED, Drift
from ..._kubeadm.fields import Change, Document, value_text, with_changes
from ..._kubeadm.host.documents import as_yaml, parse_document
from ..._kubeadm.host.kubectl import run_kubectl
from ..._kubeadm.paths import KUBELET_CONF, KUBELET_CONFIG, KUBELET_DROP_IN
from ..._linux.binaries import runs_replaced_binary
from ..._linux.host import Host
from ..._linux.processes import Process, find_host_processes, is_newer_than
from ..._linux.sockets import listening
from ..._linux.unit_files import long_flags, unit_files
from ..._net.host.https import HttpClient, tls_context
from ..kubelet_files import config_changes, overridden_by_drop_in, overriding_flags, required_fields, weakened_fields

_DIRECTORY = os.path.dirname(KUBELET_DROP_IN)
_PORT, _HEALTH_PORT = 10250, 10248


def is_kubelet_open() -> bool:
    """Return whether the kubelet lists its pods without a login. Then it also runs commands in them."""
    try:
        return HttpClient("localhost", _PORT, tls_context()).probe("/pods", timeout=5)[0] == 200
    except OSError:
        return False


class KubeletFiles:
    """Reads each part when it is first needed. `drop_in` is what the managed drop-in has, or is about to get."""

    def __init__(self, host: Host, drop_in: Document) -> None:
        self._host, self._drop_in = host, drop_in

    @cached_property
    def _config(self) -> Document:
        config = parse_document(self._host, self._host.read(KUBELET_CONFIG))
        return config if "kind" in config else {}

    @cached_property
    def _shared(self) -> Document:
        """What kubeadm writes into config.yaml; empty without an API."""
        if not self._config:
            return {}
        path = "/api/v1/namespaces/kube-system/configmaps/kubelet-config"
        result = run_kubectl(self._host, KUBELET_CONF, ["get", f"--raw={path}", "--request-timeout=5s"], timeout=10)
        return parse_document(self._host, json.loads(result.stdout or "{}").get("data", {}).get("kubelet", ""))

    @cached_property
    def _changes(self) -> tuple[list[Change], list[Change]]:
        return config_changes(self._config, self._shared, self._drop_in) if self._config else ([], [])

    @property
    def repairs(self) -> list[Change]:
        """The changes that config.yaml needs. A lost file is not among them, because kubeadm writes it again."""
        return self._changes[0]

    @property
    def repaired_config(self) -> Document:
        """config.yaml with the repairs."""
        return with_changes(self._config, self.repairs)

    def repair(self) -> None:
        """Write the repairs into config.yaml."""
        text = as_yaml(self._host, json.dumps(self.repaired_config))
        self._host.write(KUBELET_CONFIG, text, 0o600)

    @cached_property
    def _other_drop_ins(self) -> list[str]:
        paths = self._host.glob(f"{_DIRECTORY}/*.conf") + self._host.glob(f"{_DIRECTORY}/*/*.conf")
        return [path for path in paths if path != KUBELET_DROP_IN]

    @cached_property
    def overrides(self) -> dict[str, list[str]]:
        """The flags and fields that defeat the managed drop-in or a security setting, by the file that has them."""
        host, required = self._host, required_fields(self._shared, self._drop_in)
        found = {path: list(overriding_flags(long_flags(text), required)) for path, text in self._unit_files.items()}
        for path in self._other_drop_ins:
            found[path] = overridden_by_drop_in(
                path, parse_document(host, host.read(path)), self._shared, self._drop_in
            )
        return {path: names for path, names in found.items() if names}

    @cached_property
    def _unit_files(self) -> dict[str, str]:
        return unit_files(self._host, "kubelet")

    def outdated_process(self) -> str:
        """Return how the running kubelet differs from its files, or "". A restart should end that."""
        processes = find_host_processes(self._host, "kubelet")
        return next((reason for process in processes[:1] for reason in self._reasons(process)), "")

    def _reasons(self, process: Process) -> Iterator[str]:
        host, flags = self._host, long_flags(" ".join(process.argv))
        required = required_fields(self._shared, self._drop_in)
        for flag in overriding_flags(flags, required):
            yield f"runs with {flag}"
        if "config-dir" not in flags and host.exists(KUBELET_DROP_IN):
            yield f"does not read {_DIRECTORY}"
        if runs_replaced_binary(host, process.pid):
            yield "runs from a binary that has been replaced"
        # A file that is moved back has its old time, so also ask the process.
        if not required["authentication", "anonymous", "enabled"] and is_kubelet_open():
            yield "answers without a login"
        if not required["readOnlyPort",] and (ports := self._other_ports(process)):
            yield f"listens on the read-only port {ports[0]}"
        # An edit by hand may keep the kubelet from starting, so its author decides when to try it.
        if not self._changes[1] and is_newer_than(host, KUBELET_CONFIG, process):
            yield f"has started before {KUBELET_CONFIG} changed"
        if not self._other_drop_ins and self._has_lost_a_drop_in(process):
            yield f"has started before a file was removed from {_DIRECTORY}"

    def _other_ports(self, process: Process) -> list[int]:
        settings = {"port": _PORT, "healthzPort": _HEALTH_PORT, **self._config, **self._drop_in}
        known = {settings["port"], settings["healthzPort"], *map(int, filter(str.isdecimal, process.flags.values()))}
        return [
            socket["port"]
            for socket in listening(self._host)
            if (socket["pid"], socket["protocol"]) == (process.pid, "tcp") and socket["port"] not in known
        ]

    def _has_lost_a_drop_in(self, process: Process) -> bool:
        """The directory also changes with the managed drop-in, which does not always need a restart."""
        if not (self._host.exists(KUBELET_DROP_IN) and is_newer_than(self._host, _DIRECTORY, process)):
            return False
        return os.path.getmtime(self._host.path(_DIRECTORY)) > os.path.getctime(self._host.path(KUBELET_DROP_IN)) + 1

    def drift(self) -> Iterator[Drift]:
        """Yield all differences."""
        if repairs := ", ".join(f"{change.name}: {value_text(change.old)}" for change in self.repairs):
            yield Drift(RESTORED, KUBELET_CONFIG, f"has {repairs}")
        if edits := ", ".join(change.name for change in self._changes[1]):
            yield Drift(KEPT, KUBELET_CONFIG, f"differs in {edits}")
        if weakened := ", ".join(weakened_fields(self._shared, self._drop_in)):
            yield Drift(OVERRIDE, "ConfigMap kubelet-config", f"weakens {weakened} at the next join or upgrade")
        for path, names in self.overrides.items():
            yield Drift(OVERRIDE, path, f"overrides the kubelet's settings with {', '.join(names)}")
        for path in self._other_drop_ins:
            if path not in self.overrides:
                yield Drift(KEPT, path, "adds to the kubelet's settings")
        if not (repairs or self.overrides) and (reason := self.outdated_process()):
            yield Drift(RESTORED, "the kubelet", reason)
