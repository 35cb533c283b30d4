# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The built-in kinds that the real kube-apiserver can create, from its OpenAPI document."""

from __future__ import annotations

from typing import Any, NamedTuple

from ansible_collections.quorum.kube.tests.kubernetes.client import Client, Response

Schema = dict[str, Any]


class Resource(NamedTuple):
    """The URL path of a collection, with `{namespace}` if it is namespaced, and the schema of its objects."""

    path: str
    schema: Schema


class Discovery:
    """`resources` are keyed by API version and kind, and `types` by their full name."""

    def __init__(self, client: Client) -> None:
        self._client = client
        document = client.request("GET", "/openapi/v2").body
        self.types: dict[str, Schema] = document["definitions"]
        self.resources: dict[tuple[str, str], Resource] = {}
        for path, methods in document["paths"].items():
            if "post" in methods and "{name}" not in path:
                key, schema = (
                    methods["post"]["x-kubernetes-group-version-kind"],
                    methods["post"]["responses"]["200"]["schema"],
                )
                if schema["$ref"].startswith("#/definitions/io.k8s."):  # other tests add CRDs
                    self.resources[f"{key['group']}/{key['version']}".lstrip("/"), key["kind"]] = Resource(path, schema)

    def resolve(self, schema: Schema) -> Schema:
        return self.types[schema["$ref"].rpartition("/")[2]] if "$ref" in schema else schema

    def dry_run(self, manifest: dict[str, Any]) -> Response:
        """Try to create an object. Unknown fields cause warnings."""
        metadata = manifest.get("metadata")
        namespace = (isinstance(metadata, dict) and metadata.get("namespace")) or "default"
        path = self.resources[manifest["apiVersion"], manifest["kind"]].path.format(namespace=namespace)
        return self._client.request("POST", path, manifest, dryRun="All", fieldValidation="Warn")
