# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An object of Flux or Argo CD, with the means to follow its references."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from .....module_utils._input.yaml_text import parse_yaml
from .....module_utils._kube.api.documents import Document
from .....module_utils._kube.api.findings import ERROR, Subject
from .....module_utils._kube.api.objects import Object, mapping, text
from ..files import is_below
from ..model import CONFIGURATION_FILE, NAME_THE_VARIABLES, Release, Source, Unavailable
from ..repository import Repository

LIST_AS_OWN = f"if it gets them, add it to own_sources in {CONFIGURATION_FILE}"
_IN_CLUSTER = ("https://kubernetes.default.svc", "in-cluster")


class Declaration:
    """An object that may declare releases. `siblings` are the objects of its own release, then of its environment.

    `gap` is set once the files of this checkout have stood in for a Git source that may have other ones.
    """

    def __init__(self, document: Document, siblings: Sequence[Document], repository: Repository) -> None:
        self.document, self.siblings, self.repository = document, siblings, repository
        self.spec = mapping(document.value.get("spec"))
        self.subject = Subject.from_object(document.value, document.source)
        self.gap: Unavailable | None = None

    def beside(self, document: Document) -> Declaration:
        """Return the declaration of another object with the same siblings."""
        return Declaration(document, self.siblings, self.repository)

    def find(self, reference: Object) -> Object:
        """Return the object that a reference with `kind` and `name` means, or nothing if it is unknown."""
        kind, name = text(reference.get("kind")), text(reference.get("name"))
        namespace = text(reference.get("namespace")) or self.subject.namespace
        return self.repository.find((kind, namespace, name), self.document, self.siblings) or {}

    def locate(self, path: str, url: str, branch: str = "", is_own: bool = False, pin: str = "") -> str | Unavailable:
        """Return what a path in a Git repository is here or in the cache, as `Repository.locate` does."""
        repository, revision = self.repository, pin or branch
        is_listed = repository.is_listed_as_own(url, revision)
        is_own = is_own or is_listed
        found = repository.locate(path, url, self.document, "" if is_own else branch, is_own, pin)
        if is_listed or isinstance(found, Unavailable) or is_below(found, repository.cache.directory):
            return found
        if other := repository.other_source(url, revision, self.document):
            reason = f"only the files of this checkout are checked, but its source is another: {other}"
            self.gap = Unavailable(reason, LIST_AS_OWN)
        return found

    def release(self, source: Source, **settings: Any) -> Release:
        """Return a release of this object. If its path is excluded, that is the reason why it is not checked."""
        is_remote = is_below(source.path, self.repository.cache.directory)
        path = self.repository.name_of(source.path) if source.path else ""
        name = f"{self.subject.title} ({path})" if path else self.subject.title
        if path and not is_remote and self.repository.selection.is_excluded(source.path):
            source = Unavailable.excluded(path)
        return Release(
            name, self.subject, source, is_declared=True, gap=self.gap, destination=self._cluster, **settings
        )

    @property
    def _cluster(self) -> str:
        """What names the cluster to which the object deploys, or "" for the one in which it is itself."""
        if kubeconfig := self.spec.get("kubeConfig"):
            return f"{self.subject.namespace} {kubeconfig}"
        destination = mapping(self.spec.get("destination"))
        cluster = text(destination.get("server") or destination.get("name")).removesuffix("/")
        return "" if cluster in _IN_CLUSTER else cluster


def parse_values(content: object, origin: str) -> tuple[Object, Unavailable | None]:
    """Return the values in a field with YAML text, and the fault if it has no mapping. `origin` names the field.

    Flux and Argo CD do not install a chart with such values, so its defaults must not be checked in their place.
    """
    documents = parse_yaml(text(content).encode(errors="replace"), allows_duplicates=True)
    found = [document for document in documents if document.value or document.message]
    first = found[0] if found else None
    if len(found) > 1 and not found[0].message:  # Helm 3 reads the first, and Helm 4 all.
        return {}, Unavailable(f"{origin} has several documents", "merge them")
    if first is None or isinstance(first.value, dict):
        return mapping(first and first.value), None
    if "${" in text(content):  # It may be valid once Flux has replaced the variable.
        return {}, Unavailable(f"its values are unreadable without their variables: {origin}", NAME_THE_VARIABLES)
    fault = f"is not valid YAML in its line {first.line}: {first.message}" if first.message else "is not a mapping"
    return {}, Unavailable(f"{origin} {fault}", "correct these values", ERROR)
