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
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator

from ....module_utils._kube.api.objects import Object, field_at
from ..releases.files import identity
from ..releases.model import CONFIGURATION_FILE, Hidden, Unavailable
from ..releases.values import leaves

DATA_KINDS = ("ConfigMap", "Secret")


class Secrets:
    """Knows the ConfigMaps and Secrets that the releases deploy, and the custom resources of kinds like VaultSecret."""

    def __init__(self, objects: Iterable[Object], reviewed: Collection[str]) -> None:
        self._reviewed = reviewed
        self._named: dict[str, list[Object]] = defaultdict(list)
        self._mentioning: dict[str, list[Object]] = defaultdict(list)  # Each operator has its own field for the name.
        for value in objects:
            kind, _namespace, name = identity(value)
            if kind in DATA_KINDS or "Secret" in kind:
                self._named[name].append(value)
            if kind not in DATA_KINDS and "Secret" in kind:
                for word in {leaf.value for leaf in leaves(value)}:
                    self._mentioning[word].append(value)

    def unreviewed(self, origins: Iterable[Hidden]) -> Iterator[Unavailable]:
        """Yield one reason if the repository decides about some hidden values, with the entries that settle it."""
        entries = set()
        for origin in origins:
            if origin.choice:
                entries.add(_entry("valuesFrom" if origin.kind else "helmfile", origin.name, origin))
            for value in self._makers(origin):
                content = {**value, "metadata": field_at(value, "metadata.annotations")}  # These can ask for a copy.
                entries.add(_entry(value["kind"], identity(value)[2], content))
        if new := sorted(entries.difference(self._reviewed)):
            names = ", ".join(dict.fromkeys(entry.rpartition("@")[0] for entry in new))
            fix = f"review that, and add to reviewed_secrets in {CONFIGURATION_FILE}: {', '.join(new)}"
            yield Unavailable(f"the repository sets the values for which it has stand-ins: {names}", fix)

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


def _entry(kind: str, name: str, content: object) -> str:
    digest = hashlib.sha256(json.dumps(content, sort_keys=True, default=str).encode()).hexdigest()
    return f"{kind}/{name}@{digest[:40]}"
