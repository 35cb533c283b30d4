# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Connect to the Kubernetes API through kubernetes.core, and list objects.

The rest of the collection works without kubernetes.core, so the import is optional. It is also slow.
"""

from __future__ import annotations

import contextlib
import json
import os
import re
import threading
from collections.abc import Iterator, Mapping
from typing import Any
from urllib.parse import unquote, urlsplit

from .._base.api_json import parse_response
from .._base.errors import InputError, Problem
from .._kube.api.urls import without_credentials
from .access import ClusterAccess
from .api_reader import ApiReader, LiveObjects, cluster_error

try:
    from ansible_collections.kubernetes.core.plugins.module_utils.k8s.client import get_api_client
except ImportError:
    get_api_client = None

try:
    import kubernetes
    import urllib3

    HAS_LIBRARY = True
    ApiError: Any = kubernetes.client.ApiException
    TransportError: Any = urllib3.exceptions.HTTPError
except ImportError:
    HAS_LIBRARY = False
    ApiError, TransportError = LookupError, ConnectionError  # placeholders: `connect` fails first

_ESCAPES = re.compile(r"\\\\|(?P<pair>\\ud[89ab]..\\ud[c-f]..)")
_VAULT_HEADER = b"$ANSIBLE_VAULT;"
_DISCOVERY = threading.Lock()  # kubernetes.core gives all connections of a process the same list of kinds.


def check_access(access: ClusterAccess) -> None:
    """Raise InputError if a library or the kubeconfig file is missing, or if that is encrypted."""
    problems = []
    missing = "is missing on the host that runs the module"
    if get_api_client is None:
        expected = "it to be installed: ansible-galaxy collection install kubernetes.core"
        problems.append(Problem("live", f"the collection kubernetes.core {missing}", expected))
    if not HAS_LIBRARY:
        expected = "it to be installed: pip install kubernetes"
        problems.append(Problem("live", f"the Python library kubernetes {missing}", expected))
    kubeconfig = access.client_options["kubeconfig"]
    paths = kubeconfig.split(os.pathsep) if isinstance(kubeconfig, str) and kubeconfig else []
    if paths and not any(os.path.exists(os.path.expanduser(path)) for path in paths):
        problems.append(Problem("kubeconfig", f"{kubeconfig} does not exist", "the path of a kubeconfig"))
    files = kubeconfig or os.getenv("K8S_AUTH_KUBECONFIG")
    if isinstance(files, str):
        expected = "a plain file on the module's host, or the content: \"{{ lookup('file', PATH) | from_yaml }}\""
        encrypted = filter(_is_encrypted, files.split(os.pathsep))
        problems += [Problem("kubeconfig", f"{path} is encrypted with ansible-vault", expected) for path in encrypted]
    if problems:
        raise InputError(problems)


def _is_encrypted(path: str) -> bool:
    path = os.path.expanduser(path)
    if not (os.path.isfile(path) and os.access(path, os.R_OK)):  # A pipe can be read only once.
        return False
    with open(path, "rb") as file:
        return file.read(len(_VAULT_HEADER)) == _VAULT_HEADER


def confined_client(**options: Any) -> Any:
    """Return a client of kubernetes.core whose requests stay in their API. Any other request raises ValueError.

    A worker can serve an aggregated API or a kubelet's data. The client would follow its redirects, use the names of
    its resources as format strings, and put them and the names of its objects into paths (kubernetes.dynamic, 37.0).
    """
    with _DISCOVERY:
        # The library keeps the last kubeconfig as a default, so the next host of a loop would get its credentials.
        kubernetes.client.Configuration.set_default(None)
        client = get_api_client(**options)
    pool = client.client.client.rest_client.pool_manager

    def request(method: str, url: str, **settings: Any) -> Any:
        if ".." in unquote(urlsplit(url).path).split("/"):
            raise ValueError(f"the URL {url!r} leaves its API")
        if method == "PATCH" and isinstance(settings.get("body"), str):
            settings["body"] = _without_surrogates(settings["body"]).encode()
        return type(pool).request(pool, method, url, redirect=False, **settings)

    def resource(kind: str, api_version: str) -> Any:
        with _DISCOVERY:
            found = type(client).resource(client, kind, api_version)
        if not re.fullmatch(r"[\w.-]+", str(found.name)):
            raise ValueError(f"the API {api_version} has the invalid resource name {found.name!r}")
        return found

    pool.request, client.resource = request, resource
    # The client's file with the server's kinds never expires, so it would outlast an upgrade or a reset.
    with _DISCOVERY:
        client.client.resources.invalidate_cache()
    return client


def _without_surrogates(body: str) -> str:
    """The API server reads an apply as YAML, which lacks the pair of escapes that JSON has for an emoji."""
    return _ESCAPES.sub(lambda match: json.loads(f'"{match[0]}"') if match["pair"] else match[0], body)


@contextlib.contextmanager
def connect(access: ClusterAccess) -> Iterator[Any]:
    """Yield the client of kubernetes.core, and convert connection and API errors in the block to InputError."""
    check_access(access)
    urllib3.disable_warnings(urllib3.exceptions.InsecureRequestWarning)  # validate_certs: false is an explicit choice
    try:
        yield confined_client(**access.client_options)
    except InputError:
        raise
    except ApiError as error:
        raise cluster_error(f"the API server returns {error.status} {error.reason}") from None
    except (kubernetes.config.ConfigException, TransportError, OSError, ValueError) as error:
        raise cluster_error(str(error)) from None
    except Exception as error:
        if type(error).__name__ == "CoreException":  # its module differs between versions of kubernetes.core
            raise cluster_error(str(error)) from None
        raise


def server_url(access: ClusterAccess) -> str:
    """Return the URL of the API server that the options select, or raise InputError."""
    with connect(access) as client:
        return without_credentials(str(client.configuration.host))


def cluster_version(client: Any) -> str:
    """Return the Kubernetes version of the API server."""
    return reader_of(client).version()


def reader_of(client: Any) -> ApiReader:
    """Return a reader that uses the client of kubernetes.core."""

    def get(path: str, query: Mapping[str, Any]) -> Any:
        response = client.client.request("get", path, serialize=False, query_params=list(query.items()))
        return parse_response(response.data)

    return ApiReader(get, ApiError)


def live_objects(access: ClusterAccess) -> LiveObjects:
    """Return the objects of a cluster snapshot, or raise InputError."""
    with connect(access) as client:
        return reader_of(client).live_objects()


def list_objects(
    client: Any, version: str, kind: str, namespace: str = "", field_selector: str = "", label_selector: str = ""
) -> list[dict[str, Any]]:
    """Return the objects of a kind, or none if it is not served."""
    try:
        resource = client.resource(kind, version)
    except kubernetes.dynamic.exceptions.ResourceNotFoundError:
        return []
    selectors = {"fieldSelector": field_selector, "labelSelector": label_selector}
    selector = {name: value for name, value in selectors.items() if value}
    pages = reader_of(client).pages(resource.path(namespace=namespace), selector)
    return [{"apiVersion": version, "kind": kind, **item} for page in pages for item in page]
