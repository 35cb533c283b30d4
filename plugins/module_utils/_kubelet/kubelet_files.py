# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare the kubelet's config.yaml with what kubeadm writes, and find what overrides it or the managed drop-in.

The kubelet reads config.yaml, then its drop-ins by name, then its flags (cmd/kubelet/app/server.go, 1.34).
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from posixpath import dirname
from typing import Any

from .._kubeadm.fields import Change, Document, Fields, Path, changes, flatten, value_text
from .._kubeadm.paths import CA_CERT, KUBELET_CONFIG, KUBELET_DROP_IN, MANIFESTS
from .kubelet_settings import flag_name

# The flag and kubeadm's value of each field that decides who can run code on a node
# (cmd/kubeadm/app/componentconfigs/kubelet.go, 1.34). They hold whatever the ConfigMap kubelet-config says.
_ACCESS: Mapping[Path, tuple[str, Any]] = {
    ("authentication", "anonymous", "enabled"): ("anonymous-auth", False),
    ("authentication", "webhook", "enabled"): ("authentication-token-webhook", True),
    ("authentication", "x509", "clientCAFile"): ("client-ca-file", CA_CERT),
    ("authorization", "mode"): ("authorization-mode", "Webhook"),
    ("readOnlyPort",): ("read-only-port", 0),
    ("rotateCertificates",): ("rotate-certificates", True),
    ("staticPodPath",): ("pod-manifest-path", MANIFESTS),
    ("staticPodURL",): ("manifest-url", ""),
}
_FLAGS = {
    **{path: flag for path, (flag, _value) in _ACCESS.items()},
    ("podPidsLimit",): "pod-max-pids",
    ("serverTLSBootstrap",): "rotate-server-certificates",
}
_FILE_FLAGS = {"config": KUBELET_CONFIG, "config-dir": dirname(KUBELET_DROP_IN)}
# The security settings of a new cluster. An older one can lack them.
_HARDENING = (("podPidsLimit",), ("serverTLSBootstrap",), ("tlsCipherSuites",))
# Another value can be intended, as for NodeLocal DNSCache.
_NEEDED = (("clusterDNS",), ("clusterDomain",))
_SET_FOR_EACH_NODE = (("containerRuntimeEndpoint",), ("resolvConf",))
_EMPTY: tuple[Any, ...] = (None, False, "", "0", "0s", [])


def required_fields(shared: Document, drop_in: Document) -> dict[Path, Any]:
    """Return the security settings and the managed drop-in. `shared` is the ConfigMap kubelet-config, or empty."""
    hardening: Fields = {path: value for path, value in flatten(shared).items() if path in _HARDENING}
    fields = {**{path: value for path, (_flag, value) in _ACCESS.items()}, **hardening, **flatten(drop_in)}
    return {path: value for path, value in fields.items() if path not in (("apiVersion",), ("kind",))}


def config_changes(config: Document, shared: Document, drop_in: Document) -> tuple[list[Change], list[Change]]:
    """Return the changes that repair config.yaml, and the edits by hand that stay."""
    current, written = flatten(config), flatten(shared)
    needed: Fields = {path: written[path] for path in _NEEDED if path in written and not current.get(path)}
    required = {**needed, **required_fields(shared, {})}
    repairs = _differences(current, required, required.keys() - flatten(drop_in).keys())
    others = {*current, *written} - {*required, *_SET_FOR_EACH_NODE}
    return repairs, _differences(current, written, others) if shared else []


def lost_edits(config: Document, shared: Document) -> list[str]:
    """Return the fields of config.yaml that get another value when kubeadm writes it from the ConfigMap `shared`."""
    current = flatten(config)
    return [change.name for change in _differences(current, flatten(shared), current.keys() - set(_SET_FOR_EACH_NODE))]


def weakened_fields(shared: Document, drop_in: Document) -> list[str]:
    """Return the security settings that a node would lose with the ConfigMap kubelet-config."""
    return [change.name for change in config_changes(shared, {}, drop_in)[0]] if shared else []


def overridden_by_drop_in(path: str, document: Document, shared: Document, drop_in: Document) -> list[str]:
    """Return the required fields to which another file in the drop-in directory gives another value."""
    fields, required = flatten(document), required_fields(shared, drop_in)
    loses = flatten(drop_in).keys() if path < KUBELET_DROP_IN else set()
    return [change.name for change in _differences(fields, required, (fields.keys() & required.keys()) - loses)]


def overriding_flags(flags: Mapping[str, str], required: Fields) -> Iterator[str]:
    """Yield each flag that gives a required field another value, or selects other files."""
    for name, path in _FILE_FLAGS.items():
        if flags.get(name, path).rstrip("/") != path:
            yield f"--{name}={flags[name]}"
    found = {}
    for field, value in required.items():
        name = _FLAGS.get(field) or flag_name(field[0])
        if name in flags and _overrides(flags[name], field, value):
            found[name] = f"--{name}={flags[name]}".rstrip("=")
    yield from found.values()


def _overrides(text: str, field: Path, value: Any) -> bool:
    if field[0] == "featureGates":  # The only mapping that the kubelet merges with its flag.
        gates = dict(gate.partition("=")[::2] for gate in text.split(","))
        return gates.get(field[1], value_text(value)).lower() != value_text(value)
    if isinstance(value, bool):
        return (text.lower() in ("", "1", "t", "true")) != value
    wanted = ",".join(map(str, value)) if isinstance(value, list) else value_text(value)
    return bool(changes({field: text}, {field: wanted}, [field]))


def _differences(current: Fields, desired: Fields, paths: set[Path]) -> list[Change]:
    """kubeadm writes some fields that are not set as 0s, and omits others."""
    found = changes(current, desired, paths)
    return [change for change in found if change.old not in _EMPTY or change.new not in _EMPTY]
