# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the secrets that an author can change, although `.kubectl-gate.yaml` has stand-ins for them.

A stand-in says that the cluster has harmless values under a name. But anybody can add a Secret of that name to the
repository, also with the public key of SOPS or as an ExternalSecret. The gate cannot read these, so it trusts only a
content whose digest the configuration lists.
"""

from __future__ import annotations

import hashlib
import json
import os
from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping

from ....module_utils._kube.api.documents import Document
from ....module_utils._kube.api.objects import Object, field_at
from ..releases.files import identity
from ..releases.model import CONFIGURATION_FILE, Hidden, Unavailable
from ..releases.values import leaves

DATA_KINDS = ("ConfigMap", "Secret")


class Secrets:
    """Knows the ConfigMaps and Secrets that the releases deploy, and the custom resources of kinds like VaultSecret."""

    def __init__(self, documents: Iterable[Document], reviewed: Collection[str]) -> None:
        self._reviewed = reviewed
        self._named: dict[str, list[Object]] = defaultdict(list)
        self._mentioning: dict[str, list[Object]] = defaultdict(list)  # Each operator has its own field for the name.
        self._files: dict[int, str] = {}  # by the ID of an object
        for value, file, *_place in documents:
            kind, _namespace, name = identity(value)
            if kind in DATA_KINDS or "Secret" in kind:
                self._named[name].append(value)
                self._files[id(value)] = file
            if kind not in DATA_KINDS and "Secret" in kind:
                for word in {leaf.value for leaf in leaves(value)}:
                    self._mentioning[word].append(value)

    def unreviewed(self, origins: Iterable[Hidden], field: str, file: str) -> dict[str, str]:
        """Return the missing entries for what the repository decides about hidden values, each with its file.

        The `field` of a declaration in a `file` names the `origins`.
        """
        entries = {}
        for origin in origins:
            if origin.choice:
                entries[_entry(field if origin.kind else "helmfile", origin.name, origin)] = file
            for value in self._makers(origin):
                content = {**value, "metadata": field_at(value, "metadata.annotations")}  # These can ask for a copy.
                entries[_entry(value["kind"], identity(value)[2], content)] = self._files[id(value)]
        return {entry: os.path.normpath(entries[entry]) for entry in sorted(entries) if entry not in self._reviewed}

    def _makers(self, origin: Hidden) -> Iterable[Object]:
        """Return the objects that may fill a Secret, and those that they name, such as a template or a store."""
        if not origin.kind:
            return []
        pending = list(self._mentioning[origin.name])
        for value in self._named[origin.name]:
            kind, namespace, _name = identity(value, origin.namespace)
            if kind == origin.kind and origin.namespace in ("", namespace):
                pending.append(value)
        found: dict[int, Object] = {}
        while pending:
            value = pending.pop()
            if id(value) not in found and value["kind"] not in DATA_KINDS:
                names = {leaf.value for leaf in leaves(value.get("spec")) if leaf.keys[-1:] == ("name",)}
                pending += (other for name in names for other in self._named[name])
            found[id(value)] = value
        return found.values()


def review_of(entries: Mapping[str, str]) -> Unavailable:
    """Return the reason for a release that needs some entries, which come with their files."""
    names = ", ".join(dict.fromkeys(entry.rpartition("@")[0] for entry in entries))
    listed = ", ".join(f"{entry} ({file})" for entry, file in entries.items())
    fix = f"review the file, and add to reviewed_secrets in {CONFIGURATION_FILE}: {listed}"
    return Unavailable(f"the repository sets the values for which it has stand-ins: {names}", fix)


def _entry(kind: str, name: str, content: object) -> str:
    digest = hashlib.sha256(json.dumps(content, sort_keys=True, default=str).encode()).hexdigest()
    return f"{kind}/{name}@{digest[:40]}"
