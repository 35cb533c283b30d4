# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read and change encryption at rest, the audit log and Pod Security on a control plane node."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Callable, Mapping, Sequence
from contextlib import nullcontext, suppress
from functools import partial
from typing import Any, Optional, Protocol

from ..._base.errors import InputError, Problem
from ..._kube.validation.pod_security.default_level import DEFAULT_LEVEL_LABEL, EXEMPT_NAMESPACE
from ..._kubeadm.config import Config
from ..._kubeadm.host import control_plane
from ..._kubeadm.host.documents import parse_yaml
from ..._kubeadm.host.kubectl import WAIT_SECONDS, get_raw, kubectl, local_api_server
from ..._kubeadm.host.listing import TOO_DEEP, TOO_LARGE, list_items, list_names
from ..._kubeadm.host.rollback import rollback_on_error
from ..._kubeadm.paths import manifest_path
from ..._kubeadm.static_pods import API_SERVER
from ..._linux.host import Host
from .. import security
from ..plan import ServerState
from ..security import AUDIT_LOG, DIRECTORY, ENCRYPTION, FILES, POD_SECURITY, Keys, Settings
from .admission_policies import set_tenant_policies

# Each exists from before a change until its effect is complete.
RESTART_MARKER = f"{DIRECTORY}/restart-due"
REWRITE_MARKER = f"{DIRECTORY}/rewrite-due"

_MANIFEST = manifest_path(API_SERVER)
_LEVELS = {security.admission_file(level): level for level in (security.BASELINE, security.RESTRICTED)}
_BATCH = 200
_LIST_SECONDS = 600


class Measurement(Protocol):
    """What this file needs of `Effects`. An import would pack all checks into each module that only reads."""

    def verify(self) -> None:
        """Raise InputError if something has stopped working."""


def secure_new_cluster(host: Host, config: Config, requested: Mapping[str, Any]) -> list[dict[str, Any]]:
    """Write the files for `kubeadm init`, and return its configuration. The key of an interrupted init stays."""
    documents = security.with_cis_defaults(config)
    for document in documents:
        if document["kind"] == "ClusterConfiguration":
            settings, keys = security.new_cluster_settings(requested, document), stored_keys(host)
            if settings.read_keys is not None:
                keys = {**{key: security.new_key() for key in settings.read_keys}, **keys}
                settings = settings._replace(read_keys=sorted(keys))
            _write_files(host, settings, keys)
            document.update(security.cluster_with_features(document, settings.features))
    return documents


def stored_keys(host: Host) -> dict[int, str]:
    """Return the keys in the managed file."""
    parsed = security.parse_encryption_file(host.read(FILES[ENCRYPTION]))
    return parsed[0] if parsed else {}


def read_state(host: Host, node_name: str) -> Optional[ServerState]:
    """Return the state of a control plane node, or None if the host has no API server."""
    if not (local := local_api_server(host)):
        return None
    flags = security.pod_flags(parse_yaml(host, host.read(_MANIFEST)))
    configured, nodes = None, []
    if ready := not control_plane.api_error(host, *local, "kubernetes"):
        with suppress(OSError):
            selector = "--selector=node-role.kubernetes.io/control-plane"
            nodes = list_names(partial(kubectl, host), "nodes", selector)
            configured = security.configured_flags(control_plane.cluster_configuration(host))
    enabled, admission = security.enabled_features(flags), host.read(FILES[POD_SECURITY])
    encryption = security.parse_encryption_file(host.read(FILES[ENCRYPTION]))
    edited = {ENCRYPTION: encryption is None, POD_SECURITY: admission not in ("", *_LEVELS)}
    own = {*security.user_features(flags), *security.user_features(configured or {}), *filter(edited.get, edited)}
    keys, write_key = encryption or ({}, security.NO_KEY)
    return ServerState(
        node_name=node_name,
        ready=ready,
        enabled=enabled,
        user_features=sorted(own),
        key_checksums={str(version): hashlib.sha256(key.encode()).hexdigest()[:16] for version, key in keys.items()},
        write_key=write_key,
        level=_LEVELS.get(admission, ""),
        needs_restart=host.exists(RESTART_MARKER) or not all(host.read(FILES[feature]) for feature in enabled),
        needs_rewrite=host.exists(REWRITE_MARKER),
        configured=None if configured is None else security.enabled_features(configured),
        control_plane=nodes,
    )


def update_server(
    host: Host,
    settings: Settings,
    keys: Keys,
    api_servers: Sequence[Mapping[str, str]],
    measure: Callable[[], Measurement],
) -> None:
    """Restart the API server with the settings, once all others are ready. Raise InputError unless it does its job.

    The audit log and Pod Security are then rolled back. Encryption is not: a Secret may already have the new key.
    """
    stored, write_key = security.parse_encryption_file(host.read(FILES[ENCRYPTION])) or ({}, security.NO_KEY)
    if settings.read_keys and not stored.items() <= {key: keys.get(key) for key in settings.read_keys}.items():
        raise InputError([Problem(FILES[ENCRYPTION], "changed during the run", "no other run; repeat this one")])
    if lacking := sorted(set(settings.read_keys or ()) - keys.keys()):
        expected = "the keys of all control plane nodes; repeat the run"
        raise InputError([Problem("keys", f"version {lacking[0]} is missing", expected)])
    wait_for_other_servers(host, api_servers)
    saved, was_due = {path: host.read(path) for path in (*FILES.values(), _MANIFEST)}, host.exists(RESTART_MARKER)
    pod = parse_yaml(host, saved[_MANIFEST])
    manifest = control_plane.restarted_manifest(
        host, saved[_MANIFEST], security.spec_with_features(pod, settings.features)
    )
    old = control_plane.component_processes(host, API_SERVER)
    was_encrypting = ENCRYPTION in security.enabled_features(security.pod_flags(pod))
    new_keys = security.files(settings, keys).get(FILES[ENCRYPTION], saved[FILES[ENCRYPTION]])
    can_roll_back = new_keys == saved[FILES[ENCRYPTION]] and settings.features.get(ENCRYPTION) in (None, was_encrypting)
    effects = measure() if can_roll_back else None

    def roll_back() -> None:
        failed = control_plane.component_processes(host, API_SERVER) - old
        for path, text in saved.items():
            if text:
                host.write(path, text, 0o600)
        control_plane.wait_for_component(host, API_SERVER, failed)
        if not was_due:
            host.remove(RESTART_MARKER)

    host.write(RESTART_MARKER, "", 0o600)
    if settings.read_keys and settings.write_key != write_key:
        host.write(REWRITE_MARKER, "", 0o600)
    with rollback_on_error(roll_back) if can_roll_back else nullcontext():
        _write_files(host, settings, keys)
        host.write(_MANIFEST, manifest, 0o600)
        control_plane.wait_for_component(host, API_SERVER, old)
        if effects:
            effects.verify()
    host.remove(RESTART_MARKER)
    if record_default_level(host):
        set_tenant_policies(host, None, default_level(host))


def default_level(host: Host) -> str:
    """Return the managed Pod Security level of this API server, or "" if it has none."""
    path = FILES[POD_SECURITY]
    return _LEVELS.get(host.read(path), "") if f"={path}" in host.read(_MANIFEST) else ""


def record_default_level(host: Host) -> bool:
    """Label kube-system with the managed Pod Security level of this API server. Return whether the label changes."""
    level = default_level(host)
    namespace = get_raw(host, f"/api/v1/namespaces/{EXEMPT_NAMESPACE}", seconds=WAIT_SECONDS)
    if namespace["metadata"]["labels"].get(DEFAULT_LEVEL_LABEL, "") == level:
        return False
    change = f"{DEFAULT_LEVEL_LABEL}={level}" if level else f"{DEFAULT_LEVEL_LABEL}-"
    try:
        if not host.check_mode:
            kubectl(host, "label", "namespace", EXEMPT_NAMESPACE, "--overwrite", change)
    except OSError as error:  # A webhook that is down must not stop the repair of the cluster.
        host.warn(f"cannot record the default Pod Security level for the gate: {error.strerror}")
        return False
    return True


def update_configuration(host: Host, settings: Settings) -> None:
    """Store the flags in kubeadm-config, from where joins and upgrades take them."""
    cluster = security.cluster_with_features(control_plane.cluster_configuration(host), settings.features)
    control_plane.patch_cluster_configuration(host, {"apiServer": cluster["apiServer"]})


def rewrite_secrets(host: Host) -> int:
    """Store each Secret with the current write key, and return their number.

    An empty patch does that (k8s.io/apiserver pkg/storage/etcd3, GuaranteedUpdate), and cannot undo another change.
    """
    items = [
        {"apiVersion": "v1", "kind": "Secret", "metadata": {"namespace": namespace, "name": name}}
        for namespace, name in _secret_names(host)
    ]
    for start in range(0, len(items), _BATCH):
        batch = json.dumps({"apiVersion": "v1", "kind": "List", "items": items[start : start + _BATCH]})
        try:
            kubectl(host, "patch", "--filename=-", "--type=merge", "--patch={}", stdin=batch, timeout=_LIST_SECONDS)
        except OSError as error:
            if TOO_LARGE in str(error):  # A tenant can pad its own Secret to the limit of etcd.
                host.warn("a Secret is too large for etcd to store it again, so it keeps its previous key, or none")
            lines = [line for line in str(error.strerror).splitlines() if TOO_LARGE not in line]
            if errors := [line for line in lines if not line.startswith(("Error from server (NotFound)", "Warning:"))]:
                expected = "an API that accepts updates; fix that and repeat the run"
                raise InputError([Problem("Secrets", "; ".join(errors[:3]), expected)]) from error
    return len(items)


def _secret_names(host: Host) -> list[tuple[str, str]]:
    """Return the namespace and name of each Secret. The table comes first, because it has no data."""
    run = partial(kubectl, host, timeout=_LIST_SECONDS)
    try:
        table = run("get", "secrets", "--all-namespaces", "--no-headers")
    except OSError as error:
        if TOO_DEEP not in str(error):
            raise
        secrets = list_items(run, "secrets", "--all-namespaces")
        return [(secret["metadata"]["namespace"], secret["metadata"]["name"]) for secret in secrets]
    rows = map(str.split, table.split("\n"))  # `splitlines` would also split at U+2028, which a `type` can contain.
    return [(row[0], row[1]) for row in rows if len(row) > 1]


def _write_files(host: Host, settings: Settings, keys: Keys) -> None:
    """Files of disabled features stay: a node that joins may still get their flags. So does an edited audit policy."""
    for path, text in security.files(settings, keys).items():
        if path != FILES[AUDIT_LOG] or not host.read(path):
            host.write(path, text, 0o600)


def wait_for_other_servers(host: Host, api_servers: Sequence[Mapping[str, str]]) -> None:
    """Raise InputError unless this API server can restart without being the second that is out of service."""
    local = local_api_server(host) or ("", 0)
    others = {server["name"]: server["address"] for server in api_servers if server["address"] != local[0]}

    def errors() -> str:
        found = {name: control_plane.api_error(host, others[name], local[1], "kubernetes") for name in others}
        return "; ".join(f"{name}: {error}" for name, error in found.items() if error)

    # To restart an API server that is out of service costs nothing, and may repair it.
    if not control_plane.api_error(host, *local, "kubernetes"):
        control_plane.require_before_step(host, "the other API servers", "that all are ready", errors)
