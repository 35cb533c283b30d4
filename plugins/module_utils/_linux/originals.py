# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module originals: keep what a role replaces, and bring it back when the role is removed.

A role's record has each path that it may write, whether the host had a file there, and the state of the service.
A host that has the role's own files but no record is from before the records: only what has a copy was there before.
"""

from __future__ import annotations

import filecmp
import json
import os
from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple, Optional

from .._base.data import Params, Result
from .._base.errors import InputError, Problem
from . import remove_files
from .binaries import altered_binaries, is_recorded, record_path
from .host import Host
from .installation import COPY_SUFFIX, STATE_DIR, originals_record
from .managed_units import UNIT_DIR
from .services import Service
from .spared import copy_exactly


class Role(NamedTuple):
    """The paths that a role shares with other installations of its service, and `marks`, which only it writes.

    `service_files` has those that the service writes, with the text by which they begin.
    """

    service: str
    marks: Sequence[str]
    files: Sequence[str] = ()
    unpackaged_files: Sequence[str] = ()
    service_files: Mapping[str, str] = {}


def _programs(*names: str) -> list[str]:
    return [f"/usr/local/bin/{name}" for name in names]


ROLES = {
    "container_runtime": Role(
        "containerd",
        [f"{UNIT_DIR}/containerd.service.d/quorum-kube.conf", f"{STATE_DIR}/container_runtime/packages/containerd*"],
        ["/etc/containerd/config.toml"],
        [f"{UNIT_DIR}/containerd.service", *_programs("containerd", "containerd-shim-runc-v2", "ctr")],
    ),
    # The removal of a member deletes initial.env, but leaves the binaries.
    "etcd": Role(
        "etcd",
        ["/etc/etcd/initial.env", "/etc/etcd/pki/health.crt", f"{STATE_DIR}/etcd.installed", record_path("etcd")],
        [f"{UNIT_DIR}/etcd.service"],
    ),
    "haproxy": Role(
        "haproxy",
        [f"{UNIT_DIR}/haproxy.service.d/quorum-kube.conf", f"{STATE_DIR}/haproxy.installed"],
        ["/etc/haproxy/haproxy.cfg"],
    ),
    "keepalived": Role(
        "keepalived",
        ["/usr/libexec/keepalived/check_balancer", f"{STATE_DIR}/keepalived.installed"],
        ["/etc/keepalived/keepalived.conf"],
    ),
    "kubeadm": Role(
        "kubelet",
        [f"{UNIT_DIR}/kubelet.service.d/20-quorum-kube.conf", f"{STATE_DIR}/kubeadm-packages"],
        [],
        [
            *(f"{UNIT_DIR}/kubelet.service", f"{UNIT_DIR}/kubelet.service.d/10-kubeadm.conf"),
            *_programs("kubeadm", "kubectl", "kubelet"),
        ],
        # kubernetes 1.34, pkg/kubelet/nodeshutdown/systemd/inhibit_linux.go
        {"/etc/systemd/logind.conf.d/99-kubelet.conf": "# Kubelet logind override"},
    ),
}


def role_paths(role: str, unpackaged: bool = False, programs: Sequence[str] = ()) -> list[str]:
    """Return the paths that a role replaces. `programs` are the unpackaged ones that its variables select."""
    return [*ROLES[role].files, *([*ROLES[role].unpackaged_files, *programs] if unpackaged else ())]


def is_managed(host: Host, role: str) -> bool:
    """Return whether the role has begun to change the host."""
    fingerprint = f"{STATE_DIR}/{ROLES[role].service}.taken"
    return any(map(host.glob, [originals_record(role), fingerprint, *ROLES[role].marks]))


def had_service(host: Host, role: str) -> bool:
    """Return whether the host is known to have had the service before the role."""
    return bool(_read_record(host, role).get("service"))


def foreign_files(host: Host, role: str, paths: Sequence[str]) -> list[str]:
    """Return the paths at which the host has a file of its own, of which `keep` would make a copy."""
    paths = _unrecorded(host, role, paths)
    return [path for path in paths if _exists(host, path) and not (_has_copy(host, path) or is_recorded(host, path))]


def changed_by_owner(host: Host) -> list[str]:
    """Return the paths of the roles that have a file which neither a role nor its service has written."""
    beginnings = {path: text for role in ROLES.values() for path, text in role.service_files.items()}
    written = [
        path for path, text in beginnings.items() if _exists(host, path) and not host.read(path).startswith(text)
    ]
    return [*altered_binaries(host), *written]


def keep(host: Host, role: str, paths: Sequence[str]) -> Result:
    """Copy the host's own files, and then record the paths as the role's."""
    is_first = not is_managed(host, role)
    if is_first:  # Later, the service may have written them.
        paths = [*paths, *ROLES[role].service_files]
    new, foreign = _unrecorded(host, role, paths), foreign_files(host, role, paths)
    if (new or is_first) and not host.check_mode:
        record = _read_record(host, role) or {"paths": {}, "service": _service_state(host, role)}
        for path in foreign:
            copy_exactly(host, path, path + COPY_SUFFIX)
        record["paths"].update({path: _has_copy(host, path) for path in new})
        host.write(originals_record(role), json.dumps(record))
    lines = "".join(f"{path}{COPY_SUFFIX}\n" for path in foreign)
    return {"changed": bool(new) or is_first, "originals": foreign, "diff": {"before": "", "after": lines}}


def restore(host: Host, role: str, paths: Sequence[str], params: Params) -> Result:
    """Replace each of the role's files with its original, or remove it. The record goes last, for a repeated run."""
    record = _read_record(host, role) or {"paths": {path: _has_copy(host, path) for path in paths}, "service": None}
    # The record has these, too, because a repeated run no longer finds the checksums.
    changed = set(changed_by_owner(host)) & {*record["paths"], *params["files"]}
    owners = record["owners"] = sorted({*record.get("owners", ()), *changed})
    originals = [path for path, has_original in record["paths"].items() if has_original and path not in owners]
    files = [path for path in (*record["paths"], *params["files"]) if path not in (*originals, *owners)]
    files += [record_path(path) for path in (*originals, *owners) if is_recorded(host, path)]
    files += [path for pattern in params["patterns"] for path in host.glob(pattern)]
    service, state = Service(host, ROLES[role].service), record["service"]
    if not host.check_mode:
        host.write(originals_record(role), json.dumps(record))
        # The unit can be gone with its package. A plain stop would also stop a docker.service that requires containerd.
        host.run(["systemctl", "stop", "--job-mode=ignore-dependencies", service.name])
        service.systemctl(["reset-failed"])
        # A package that is removed but not purged keeps the links of its unit.
        if (state or originals) and service.show().loaded:
            service.systemctl(["disable"])
        for path in originals:
            if _has_copy(host, path):
                os.replace(host.path(path + COPY_SUFFIX), host.path(path))
    for path in (path for path in owners if _has_copy(host, path)):
        if _is_same(host, path, path + COPY_SUFFIX):
            files.append(path + COPY_SUFFIX)
        else:  # Under its name, the next installation would take the copy for that of the new file.
            host.warn(f"{path} stays, because no role has written it; the previous file is {path}{COPY_SUFFIX}.old")
            if not host.check_mode:
                os.replace(host.path(path + COPY_SUFFIX), host.path(f"{path}{COPY_SUFFIX}.old"))
    result = remove_files.work(host, {**params, "files": files})
    if not host.check_mode:
        host.run(["systemctl", "daemon-reload"], check=True)
        if service.show().loaded:
            _restore_service(service, state or {"enabled": params["start"], "active": params["start"]})
            if originals and not (state or params["start"]):
                host.warn(f"{service.name} has its previous files, and is stopped; start it if it ran before")
        remove_files.work(host, {"files": [originals_record(role)], "directories": [STATE_DIR]})
    return {**result, "changed": True, "originals": originals}


def work(host: Host, params: Params) -> Result:
    role, paths = params["role"], role_paths(params["role"], params["unpackaged"], params["programs"])
    return keep(host, role, paths) if params["state"] == "kept" else restore(host, role, paths, params)


def _read_record(host: Host, role: str) -> dict[str, Any]:
    path = originals_record(role)
    try:
        return dict(json.loads(host.read(path))) if host.exists(path) else {}
    except (TypeError, ValueError) as error:
        raise InputError([Problem(path, str(error), "JSON; delete the file, and repeat the run")]) from error


def _unrecorded(host: Host, role: str, paths: Sequence[str]) -> list[str]:
    if record := _read_record(host, role):
        return [path for path in paths if path not in record["paths"]]
    return [] if is_managed(host, role) else list(paths)


def _exists(host: Host, path: str) -> bool:
    return os.path.lexists(host.path(path))


def _has_copy(host: Host, path: str) -> bool:
    return _exists(host, path + COPY_SUFFIX)


def _is_same(host: Host, path: str, other: str) -> bool:
    return host.exists(path) and host.exists(other) and filecmp.cmp(host.path(path), host.path(other), shallow=False)


def _service_state(host: Host, role: str) -> Optional[dict[str, bool]]:
    """Return None without a unit. A kubelet that runs belongs to an adopted node, and has no cluster after a reset."""
    unit = Service(host, ROLES[role].service).show(check=True)
    is_active = unit.active in ("active", "reloading") and role != "kubeadm"
    return {"enabled": unit.enabled, "active": is_active} if unit.loaded else None


def _restore_service(service: Service, state: dict[str, bool]) -> None:
    verbs = [verb for verb, key in (("enable", "enabled"), ("start", "active")) if state[key]]
    if error := service.systemctl(verbs):
        expected = f"the service as it was before; see journalctl --unit={service.name}, and repeat the run"
        raise InputError([Problem(service.name, error, expected)])
