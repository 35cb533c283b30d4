# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A required key that its ConfigMap or Secret does not have.

Source: Kubernetes pkg/kubelet/kubelet_pods.go makeEnvironmentVariables, pkg/volume/{configmap,secret} (1.28 - 1.38).
"""

from __future__ import annotations

import posixpath
from collections.abc import Iterator

from ...api.edits import Edit, either
from ...api.findings import FRAGILE, IMPOSSIBLE
from ...api.objects import mapping, mappings, text
from ..framework.context import CheckContext
from ..framework.objects import InputObject, Object, Workload, indexed
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.configuration import DATA_FIELDS, Reference, required_references
from ..support.messages import did_you_mean, first_and_more, similar_name

TOKEN_KEYS = ("ca.crt", "namespace", "token")  # The token controller adds them.
ITEM_ERRORS = {
    "ConfigMap": "configmap references non-existent config key",
    "Secret": "references non-existent secret key",
}


def check(context: CheckContext) -> Diagnostics:
    # If the manifests contain an object several times, a key of any version counts.
    versions: dict[tuple[str, str, str], list[Object]] = {}
    for kind in ITEM_ERRORS:
        for obj in context.of_kind(kind, ""):
            versions.setdefault((kind, obj.namespace, obj.name), []).append(obj.value)
        for key, value in context.existing(kind).items():
            if any(map(value.get, DATA_FIELDS)):
                versions.setdefault((kind, *key), [value])
    if versions:
        for workload in context.workloads:
            yield from _check_workload(workload, versions)
    yield from _check_live(context, versions)
    yield from _check_cluster(context, versions)
    yield from _check_generated(context, versions)


def _check_workload(workload: Workload, versions: dict[tuple[str, str, str], list[Object]]) -> Diagnostics:
    empty_secrets: dict[str, Diagnostic] = {}
    for reference in required_references(workload):
        values = versions.get((reference.kind, workload.namespace, reference.name), [])
        if values:
            for diagnostic in _check_reference(workload, reference, values):
                if _is_placeholder(reference, values):  # Like a missing Secret, it is only a note.
                    message = f"Secret {reference.name} is empty, so the pod starts only after another tool fills it"
                    note = diagnostic._replace(certainty=FRAGILE, message=message, note=True)
                    empty_secrets.setdefault(reference.name, note)
                else:
                    yield diagnostic
        yield from _check_sub_paths(workload, reference, values)
    yield from empty_secrets.values()


def _check_live(context: CheckContext, versions: dict[tuple[str, str, str], list[Object]]) -> Diagnostics:
    """Check the keys of the objects that only the live cluster has. It is no error if the apply may add the key."""
    by_creator: dict[str, dict[tuple[str, str, str], list[Object]]] = {}
    for key, lookup in context.lookups.items():
        if lookup.stored and key not in versions:
            by_creator.setdefault(lookup.creator, {})[key] = [lookup.stored]
    for creator, stored in by_creator.items():
        for workload in context.workloads:
            for diagnostic in _check_workload(workload, stored):
                if creator and diagnostic.certainty == IMPOSSIBLE:
                    message = f"unless {creator} adds the key, {diagnostic.message}"
                    yield diagnostic._replace(certainty=FRAGILE, message=message)
                else:
                    yield diagnostic


def _check_generated(context: CheckContext, versions: dict[tuple[str, str, str], list[Object]]) -> Diagnostics:
    """Another version of the operator may write more keys, so this is a warning."""
    if not context.creators.keys:
        return
    for workload in context.workloads:
        for reference in (each for each in required_references(workload) if each.kind == "Secret"):
            creator, keys = context.creators.keys.get((workload.namespace, reference.name), (None, None))
            if keys is None or ("Secret", workload.namespace, reference.name) in versions:
                continue
            for path, key, _error in _required_keys(workload, reference):
                if key and key not in keys:
                    cause = f"{creator} writes no key {key} to Secret {reference.name}"
                    message = f"{cause}; without it, the pod never starts (its keys: {', '.join(sorted(keys))})"
                    yield Diagnostic(workload, FRAGILE, f"{path}.key", message, "use one of these keys, or add it")


def _is_placeholder(reference: Reference, values: list[Object]) -> bool:
    return reference.kind == "Secret" and not any(value.get(name) for value in values for name in DATA_FIELDS)


def _check_cluster(context: CheckContext, versions: dict[tuple[str, str, str], list[Object]]) -> Diagnostics:
    """Report the keys that the manifests lack, and that workloads outside the release require."""
    users: dict[tuple[InputObject, str], dict[str, None]] = {}
    for workload in context.kept_workloads({obj.namespace for kind in ITEM_ERRORS for obj in context.of_kind(kind)}):
        for reference in required_references(workload):
            identity = reference.kind, workload.namespace, reference.name
            if (obj := context.by_identity.get(("", *identity))) and not _is_placeholder(reference, versions[identity]):
                keys = {name for value in versions[identity] for name in _keys(value, bool(reference.volume))}
                for _path, key, _error in _required_keys(workload, reference):
                    if key and key not in keys:
                        users.setdefault((obj, key), {})[str(workload)] = None
    for (obj, key), names in users.items():
        message = f"without the key {key}, {first_and_more(sorted(names))} in the cluster cannot start again"
        yield Diagnostic(obj, FRAGILE, "data", message, "keep the key until no workload requires it")


def _check_reference(workload: Workload, reference: Reference, values: list[Object]) -> Diagnostics:
    for path, key, error in _required_keys(workload, reference):
        keys = {name for value in values for name in _keys(value, with_binary=bool(reference.volume))}
        if key and key not in keys:
            message = f"the pod never starts: {error}{did_you_mean(similar_name(key, sorted(keys)))}"
            optional = Edit("set optional: true", {f"{reference.path}.optional": True})
            fix = either(f"add the key to {reference.kind} {reference.name}, correct it", optional)
            yield Diagnostic(workload, IMPOSSIBLE, f"{path}.key", message, fix)


def _check_sub_paths(workload: Workload, reference: Reference, values: list[Object]) -> Diagnostics:
    """The kubelet creates a missing subPath as a directory (kubelet_pods.go makeMounts)."""
    files = {name for value in values for name in _keys(value, with_binary=True)}
    if not (files and reference.volume) or ".projected." in reference.path:  # Another source may have the file.
        return
    files = {_top(text(item.get("path"))) for item in mappings(reference.value.get("items"))} or files
    mounts = (use for path, each in workload.containers for use in indexed(each, "volumeMounts", path))
    for path, mount in mounts:
        name = _top(text(mount.get("subPath")))
        if mount.get("name") == reference.volume and name not in (*files, "", ".", "..data"):
            message = (
                f"volume {reference.volume} has no file {name}{did_you_mean(similar_name(name, sorted(files)))}, "
                "so the container gets an empty directory, or does not start if its image has a file there"
            )
            fix = f"correct subPath, or add the key to {reference.kind} {reference.name}"
            yield Diagnostic(workload, FRAGILE, f"{path}.subPath", message, fix)


def _top(path: str) -> str:
    return posixpath.normpath(path).partition("/")[0]


def _required_keys(workload: Workload, reference: Reference) -> Iterator[tuple[str, str, str]]:
    mounts = (mount for _path, each in workload.containers for mount in mappings(each.get("volumeMounts")))
    if not reference.volume:
        key, owner = text(reference.value.get("key")), f"{reference.kind} {workload.namespace}/{reference.name}"
        yield reference.path, key, f"CreateContainerConfigError: couldn't find key {key} in {owner}"
    elif any(mount.get("name") == reference.volume for mount in mounts):  # The kubelet skips unused volumes.
        for path, item in indexed(reference.value, "items", reference.path):
            key = text(item.get("key"))
            yield path, key, f"FailedMount: {ITEM_ERRORS[reference.kind]}: {key}"


def _keys(value: Object, with_binary: bool) -> Iterator[str]:
    for field in DATA_FIELDS:
        if with_binary or field != "binaryData":
            yield from map(str, mapping(value.get(field)))
    if value.get("type") == "kubernetes.io/service-account-token":
        yield from TOKEN_KEYS


RULE = Rule("configuration-key-missing", scope=RELEASE, check=check)
