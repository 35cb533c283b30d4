# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Connect to the Kubernetes API, and list objects. The import of urllib3 is optional, and slow."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import closing, contextmanager, nullcontext
from http import HTTPStatus
from typing import Any

from .._base.errors import InputError
from .access import ACCESS_ARGUMENT_SPEC, ClusterAccess, with_variables
from .api_reader import ApiReader, ListForbiddenError, LiveObjects, StatusError, cluster_error
from .client import Client

_WITHOUT_RIGHTS = "a user who may list all nodes and pods; or else snapshot, or for manifest, live: false"


@contextmanager
def connect(access: ClusterAccess) -> Iterator[Client]:
    """Yield the task's client, or a new one. Convert a StatusError in the block to InputError."""
    own = nullcontext(access.client) if access.client else closing(Client(with_variables(access.client_options)))
    with own as client:
        try:
            yield client
        except StatusError as error:
            raise cluster_error(f"the API server returns {error}") from None


def kubectl_access(kubeconfig: str | None, context: str | None) -> ClusterAccess:
    """Return the access of the command. Like kubectl, it ignores the variables `K8S_AUTH_*`."""
    options = {**dict.fromkeys(ACCESS_ARGUMENT_SPEC), "kubeconfig": kubeconfig, "context": context}
    return ClusterAccess(options, Client(options))


def cluster_version(client: Client) -> str:
    """Return the Kubernetes version of the API server."""
    return reader_of(client).version()


def reader_of(client: Client) -> ApiReader:
    """Return a reader of lists."""
    return ApiReader(client.get)


def live_objects(access: ClusterAccess) -> LiveObjects:
    """Return the objects of a cluster snapshot, or raise InputError."""
    with connect(access) as client:
        try:
            return reader_of(client).live_objects()
        except ListForbiddenError as error:
            raise InputError([error.problems[0]._replace(expected=_WITHOUT_RIGHTS)]) from None


def list_objects(
    client: Client, version: str, kind: str, namespace: str = "", field_selector: str = "", label_selector: str = ""
) -> list[dict[str, Any]]:
    """Return the objects of a kind, or none if it is not served. Raise InputError."""
    selectors = {"fieldSelector": field_selector, "labelSelector": label_selector}
    try:
        if (resource := client.resource(version, kind)) is None:
            return []
        pages = reader_of(client).pages(
            resource.path(namespace), {key: each for key, each in selectors.items() if each}
        )
        return [{"apiVersion": version, "kind": kind, **item} for page in pages for item in page]
    except StatusError as error:
        if error.status == HTTPStatus.NOT_FOUND:  # Its CRD has gone.
            return []
        raise cluster_error(f"cannot list the kind {kind}: {error}") from None
