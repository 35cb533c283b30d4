# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The objects that each release can expect from the others, such as the Namespaces and CRDs of the infrastructure."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Sequence

from ....module_utils._kube.api.objects import Object, mapping, mappings
from ....module_utils._kube.api.scopes import CLUSTER_SCOPED
from ....module_utils._kube.api.workloads import api_group
from ....module_utils._kube.scheduling.cluster.snapshot import in_namespace
from ....module_utils._kube.validation.custom.catalog import CRD
from ....module_utils._kube.validation.objects.served_apis import is_built_in_group
from ..releases.files import identity
from ..releases.model import Build

# What a release may expect another one to provide, besides custom resources.
_SHARED_KINDS = frozenset(
    [
        *("ClusterRole", "ConfigMap", CRD, "IngressClass", "Namespace", "PriorityClass", "Role", "RuntimeClass"),
        *("Secret", "Service", "ServiceAccount", "ServiceCIDR", "StorageClass"),
    ]
)
Identity = tuple[str, str, str]


class Providers:
    """Indexes the objects of all builds. A release is identified by its index in `builds`.

    Without a cluster, a missing object is no error, so only the CRDs matter.
    """

    def __init__(self, builds: Sequence[Build], has_cluster: bool) -> None:
        self._builds = builds
        self._words = [set(re.findall(r"\w+", build.release.name)) for build in builds]  # such as "staging"
        self._environments = [build.release.environment for build in builds]
        self._own: list[set[Identity]] = []
        self._owners: dict[Identity, list[int]] = defaultdict(list)
        self._shared: dict[Identity, dict[int, Object]] = defaultdict(dict)
        for index, build in enumerate(builds):
            values = _objects(build, has_cluster)
            self._own.append(set(map(identity, values)))
            for key in self._own[index]:
                self._owners[key].append(index)
            if build.release.create_namespace and has_cluster:
                values.append({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": build.release.namespace}})
            for value in values:
                if value["kind"] in _SHARED_KINDS or not is_built_in_group(api_group(value)):
                    self._shared[identity(value)].setdefault(index, _without_addresses(value))

        self._ambiguous = {key for key, definitions in self._shared.items() if key[0] == CRD and _differ(definitions)}

    def beside(self, index: int) -> list[Object]:
        """Return the objects of the other releases. Its own environment counts first, then the most similar name."""
        if not self._builds[index].documents.documents:
            return []
        excluded = self._alternatives(index) | {index}
        environment, found = self._environments[index], []
        for key, definitions in self._shared.items():
            candidates = [other for other in definitions if other not in excluded]
            near = {other: definitions[other] for other in candidates if self._environments[other] == environment}
            # Two versions of a CRD accept different objects, and it is unknown which one the cluster gets.
            if key in self._ambiguous and (not near or _differ(near)):
                continue
            if candidates and key not in self._own[index]:
                closest = max(near or candidates, key=lambda other: len(self._words[index] & self._words[other]))
                found.append(definitions[closest])
        return found

    def _alternatives(self, index: int) -> set[int]:
        """Return the releases that define one of the same objects, and therefore go to another cluster."""
        alternatives = set()
        for key in self._own[index]:
            if key[0] not in (CRD, "Namespace"):
                alternatives.update(self._owners[key])
        return alternatives


def _differ(definitions: dict[int, Object]) -> bool:
    first, *others = definitions.values()
    return any(other.get("spec") != first.get("spec") for other in others)


def _objects(build: Build, has_cluster: bool) -> list[Object]:
    values = []
    for document in build.documents.documents:
        value = document.value
        if has_cluster or value["kind"] == CRD:
            values.append(value if value["kind"] in CLUSTER_SCOPED else in_namespace(value, build.release.namespace))
    return values


def _without_addresses(value: Object) -> Object:
    """Remove the addresses and node ports of a Service. Releases for different clusters do not compete for them."""
    if value["kind"] != "Service":
        return value
    spec = {}
    for name, setting in mapping(value.get("spec")).items():
        is_address = name.startswith("clusterIP") and setting not in ("None", ["None"])
        if not is_address:
            spec[name] = setting
    ports = [dict(port) for port in mappings(spec.get("ports"))]
    for port in ports:
        port.pop("nodePort", None)
    return {**value, "spec": {**spec, "ports": ports}}
