# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Build the objects of an add-on. This needs no cluster."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any, NamedTuple

from ....module_utils._base.errors import InputError, Problem
from ....module_utils._input.manifests import load
from ....module_utils._kube.api.documents import DEFINITION, Document, Documents
from ....module_utils._kube.api.objects import Object, field_at, mapping, text
from ....module_utils._kube.api.versions import parse_feature_gates
from ..._gate.releases.helm import Capabilities
from ..._gate.request import kustomize
from ..._gate.request.findings import unreadable_finding
from ..inventory.images import container_images
from ..inventory.variables.addons import Addon, local_path
from .helm import LocalChart, fetch_chart

ENFORCE = "pod-security.kubernetes.io/enforce"


class BuiltAddon(NamedTuple):
    """The objects of an add-on. `digest` changes with its input, but not with the random values of a chart."""

    addon: Addon
    documents: list[Document]
    digest: str
    chart: LocalChart | None = None


@contextmanager
def build_addon(addon: Addon, version: str, crds: Iterable[Object] = ()) -> Iterator[BuiltAddon]:
    """Yield the add-on for a Kubernetes version, or raise `InputError`. Its chart exists until the block ends."""
    if not addon.chart:
        documents = _documents(_load_manifests(addon))
        if addon.checksum:
            _verify_checksum(addon, _canonical(documents))
        documents = with_namespace(addon, documents)
        yield BuiltAddon(addon, documents, _digest(addon, [each.value for each in documents]))
        return
    with TemporaryDirectory(prefix="quorum-kube-addon-") as scratch:
        chart = fetch_chart(addon, scratch)
        if addon.checksum:
            _verify_checksum(addon, Path(chart.path).read_bytes())
        rendered = chart.render(Capabilities.of(parse_feature_gates(version, None), crds))
        digest = _digest(addon, [chart.digest(), addon.values, addon.pod_security, addon.network, version])
        yield BuiltAddon(addon, with_namespace(addon, _documents(rendered)), digest, chart)


def with_namespace(addon: Addon, documents: Sequence[Document]) -> list[Document]:
    """Add the add-on's Namespace and the Pod Security levels. The pods of a network need access to their host."""
    defined = {field_at(each.value, "metadata.name") for each in documents if each.value["kind"] == "Namespace"}
    namespace = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": addon.namespace}}
    added = [Document(namespace, DEFINITION, 1, None)] if addon.namespace and addon.namespace not in defined else []

    def labeled(value: Object) -> Object:
        metadata = mapping(value.get("metadata"))
        name, labels = metadata.get("name"), mapping(metadata.get("labels"))
        level = addon.pod_security if name == addon.namespace else ""
        if addon.network and not level and ENFORCE not in labels and name not in ("default", "kube-system"):
            level = "privileged"
        return {**value, "metadata": {**metadata, "labels": {**labels, ENFORCE: level}}} if level else value

    return [
        each._replace(value=labeled(each.value)) if each.value["kind"] == "Namespace" else each
        for each in (*added, *documents)
    ]


def addon_images(addons: Iterable[Addon], versions: Sequence[str]) -> list[str]:
    """Return the images of all containers, with the registry and the tag that containerd assumes."""
    images: set[str] = set()
    for addon in addons:
        if addon.is_named:
            images.update(*map(addon.named_images, versions))
        elif addon.is_present:
            for version in versions if addon.chart else versions[:1]:
                with build_addon(addon, version) as built:
                    for document in built.documents:
                        images.update(container_images(document.value))
    return sorted(images)


def _load_manifests(addon: Addon) -> Documents:
    loaded = load([local_path(each) for each in addon.src], list(addon.definition) or None)
    found = kustomize.find_kustomizations(loaded)
    return kustomize.build(loaded, found) if found else loaded


def _documents(loaded: Documents) -> list[Document]:
    """An add-on without objects would delete all that it had before."""
    findings = map(unreadable_finding, loaded.unreadable)
    problems = [Problem(each.object.file, each.message, "a Kubernetes object") for each in findings]
    unnamed = (each for each in loaded.documents if not text(field_at(each.value, "metadata.name")))
    problems += (Problem(each.file, f"a {each.value['kind']} without a name", "metadata.name") for each in unnamed)
    if problems or not loaded.documents:
        raise InputError(problems or [Problem("the manifests", "no object", "at least one, or state: absent")])
    return loaded.documents


def _canonical(documents: Sequence[Document]) -> bytes:
    """Return the objects of `src` in a form that depends neither on their files nor on their order and format.

    Inventories have checksums of this form, so it must never change.
    """
    objects = [document.value for document in documents if document.file != DEFINITION]
    with_string_keys = json.loads(json.dumps(objects, default=str))
    return "\n".join(sorted(json.dumps(value, sort_keys=True) for value in with_string_keys)).encode()


def _verify_checksum(addon: Addon, content: bytes) -> None:
    found = f"sha256:{hashlib.sha256(content).hexdigest()}"
    if found != addon.checksum:
        expected = f"{addon.checksum}; review the source before you change checksum"
        raise InputError([Problem(f"the checksum of {addon.name}", found, expected)])


def _digest(addon: Addon, content: Any) -> str:
    return hashlib.sha256(json.dumps([addon.namespace, content], default=str).encode()).hexdigest()
