# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Turn the options of access into a connection pool of urllib3, and send one request. No credential stays on disk."""

from __future__ import annotations

import os
import re
import tempfile
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from functools import cached_property
from pathlib import Path
from typing import Any, NamedTuple
from urllib.parse import urlsplit

from .._base.errors import InputError, Problem
from .._kube.api.urls import without_credentials
from .api_reader import cluster_error
from .kubeconfig import Context, Entry, LegacyLoginError, credentials_of, kubeconfig_paths, read_context
from .proxies import is_excepted, proxy_from_environment, proxy_login

try:
    import urllib3

    HAS_LIBRARY = True
except ImportError:
    HAS_LIBRARY = False

JSON = "application/json"
_MAX_IDLE_CONNECTIONS = 64
_VAULT_HEADER = b"$ANSIBLE_VAULT;"
_FILES = {"ca_cert": "certificate-authority", "client_cert": "client-certificate", "client_key": "client-key"}


class UnreachableError(InputError):
    """A request has got no response. Unless it `was_sent`, it has had no effect."""

    def __init__(self, server: str, cause: Exception) -> None:
        # urllib3 also blames the proxy for a connection that breaks later.
        ends_at_proxy = isinstance(cause, urllib3.exceptions.ProxyError) and not isinstance(
            cause.args[-1], ConnectionError
        )
        self.was_sent = not (ends_at_proxy or isinstance(cause, urllib3.exceptions.ConnectTimeoutError))
        found = f"no response from {server}: " + re.sub(r"<urllib3\S* object at \w+>[:,] ", "", str(cause))
        super().__init__([Problem("the live cluster", found, "a running API server")])


class Request(NamedTuple):
    """An HTTP request. `target` is its path and query. With a `limit`, only so many bytes of the response are read."""

    method: str
    target: str
    body: bytes | None = None
    content_type: str = JSON
    accept: str = JSON
    limit: int | None = None
    user: str = ""  # to impersonate

    @property
    def path(self) -> str:
        return self.target.partition("?")[0]


class Reply(NamedTuple):
    """An HTTP response with any status."""

    status: int
    reason: str
    headers: Any
    body: bytes


@contextmanager
def as_input_error() -> Iterator[None]:
    """Convert OSError and ValueError in the block."""
    try:
        yield
    except InputError:
        raise
    except (OSError, ValueError) as error:
        raise cluster_error(str(error)) from None


def check_access(options: Mapping[str, Any]) -> None:
    """Raise InputError if the library or the kubeconfig file is missing, or if that is encrypted."""
    problems = []
    if not HAS_LIBRARY:
        problems.append(_missing("live", "urllib3"))
    kubeconfig = options["kubeconfig"]
    paths = kubeconfig.split(os.pathsep) if isinstance(kubeconfig, str) and kubeconfig else []
    if paths and not any(os.path.exists(os.path.expanduser(path)) for path in paths):
        problems.append(Problem("kubeconfig", f"{kubeconfig} does not exist", "the path of a kubeconfig"))
    expected = "a plain file on the module's host, or the content: \"{{ lookup('file', PATH) | from_yaml }}\""
    encrypted = filter(_is_encrypted, paths)
    problems += [Problem("kubeconfig", f"{path} is encrypted with ansible-vault", expected) for path in encrypted]
    if problems:
        raise InputError(problems)


def _missing(place: str, library: str) -> Problem:
    found = f"the Python library {library} is missing on the host that connects to the cluster"
    return Problem(place, found, f"it to be installed: pip install {library}")


def _is_encrypted(path: str) -> bool:
    path = os.path.expanduser(path)
    if not (os.path.isfile(path) and os.access(path, os.R_OK)):  # A pipe can be read only once.
        return False
    with open(path, "rb") as file:
        return file.read(len(_VAULT_HEADER)) == _VAULT_HEADER


class Transport:
    """The cluster that the options select, with their login and proxy. Its methods raise InputError."""

    def __init__(self, options: Mapping[str, Any]) -> None:
        self._options = options
        self._pool: Any = None
        self._process = 0  # that has opened the pool. A forked one must not use its connections.

    @cached_property
    def context(self) -> Context:
        """The context of the kubeconfig, with the options in it."""
        with as_input_error():
            check_access(self._options)
            return _context(self._options)

    @cached_property
    def server(self) -> str:
        """The URL of the API server."""
        with as_input_error():
            return without_credentials(self.context.url.geturl())

    @as_input_error()
    def send(self, request: Request, connect_seconds: float, read_seconds: float) -> Reply:
        """Send a request once. Raise UnreachableError if there is no response."""
        if self._pool is None or self._process != os.getpid():
            self.log_in()
        headers = self._headers.copy()
        headers["Accept"], headers["Content-Type"] = request.accept, request.content_type
        if request.user:
            headers["Impersonate-User"] = request.user
        try:
            # For a write, `request` of urllib3 1.26 would merge the repeated header Impersonate-Group.
            response = self._pool.request_encode_url(
                request.method,
                self._prefix + request.target,
                body=request.body,
                headers=headers,
                timeout=urllib3.Timeout(connect=connect_seconds, read=read_seconds),
                retries=False,
                redirect=False,
                assert_same_host=False,
                preload_content=False,
            )
            body = response.read(request.limit, decode_content=False)
        except urllib3.exceptions.HTTPError as error:
            if isinstance(error, urllib3.exceptions.SSLError) and isinstance(error.args[0], ValueError):
                raise cluster_error(f"{self.server}: {error}") from None  # a wrong certificate
            raise UnreachableError(self.server, error) from None
        if request.limit:
            response.close()
        return Reply(response.status, response.reason, response.headers, body)

    def close(self) -> None:
        """Close the connections."""
        if self._pool is not None:
            self._pool.close()
            self._pool = None

    @as_input_error()
    def log_in(self) -> None:
        """Get the credentials. Like kubectl, use none without TLS."""
        authorization, pem = ("", b"") if self.context.url.scheme == "http" else self._credentials()
        # The manager of a request without one comes from the User-Agent.
        headers = [*self.context.impersonation(), ("User-Agent", "quorum.kube")]
        if authorization:
            headers.append(("Authorization", authorization))
        # The type that can repeat a header, such as Impersonate-Group, has no public name in urllib3 1.26.
        self._headers = urllib3.HTTPResponse(headers=headers).headers  # type: ignore[arg-type]
        tls = self.context.tls(pem)
        tls.check_hostname = False  # urllib3 then checks it. Version 1.26 does not pass an IP address on to `ssl`.
        name = self.context.cluster.text("tls-server-name") or None
        manager = self._pool_manager(
            ssl_context=tls, cert_reqs=tls.verify_mode, server_hostname=name, maxsize=_MAX_IDLE_CONNECTIONS
        )
        self._pool, self._process = manager.connection_from_url(self.server), os.getpid()
        is_forwarded = isinstance(manager, urllib3.ProxyManager) and self.context.url.scheme == "http"
        self._prefix = self.server if is_forwarded else self.context.url.path
        urllib3.disable_warnings(urllib3.exceptions.InsecureRequestWarning)  # That is an explicit choice.

    def _credentials(self) -> tuple[str, bytes]:
        """Return the header Authorization, and the client certificate with its key."""
        user = self.context.user
        try:
            token, pem = credentials_of(self.context)
        except LegacyLoginError:
            if not user.text("username"):
                return self._provider_login(), b""
            login = f"{user.text('username')}:{user.text('password')}"
            return urllib3.make_headers(basic_auth=login)["authorization"], b""
        return token and f"Bearer {token}", pem

    def _provider_login(self) -> str:
        """Return the header Authorization. Only the library kubernetes can refresh the token of an `auth-provider`."""
        try:
            from kubernetes.client import Configuration
            from kubernetes.config.kube_config import ConfigException, KubeConfigLoader, KubeConfigMerger
        except ImportError:
            raise InputError([_missing("auth-provider", "kubernetes")]) from None
        kubeconfig, save, settings = self._options["kubeconfig"], None, Configuration()
        with tempfile.TemporaryDirectory() as directory:
            try:
                if not isinstance(kubeconfig, Mapping):
                    files = KubeConfigMerger(kubeconfig_paths(kubeconfig))
                    kubeconfig, save = files.config, files.save_changes if self._options["persist_config"] else None
                loader = KubeConfigLoader(
                    kubeconfig,
                    self.context.name,
                    config_base_path=None,
                    config_persister=save,
                    temp_file_path=directory,
                )
                loader.load_and_set(settings)
            except ConfigException as error:
                raise ValueError(str(error)) from None
        return str(next(iter(settings.api_key.values()), ""))

    def _pool_manager(self, **settings: Any) -> Any:
        options, url = self._options, self.context.url
        if options["proxy"]:
            proxy = "" if is_excepted(url, options["no_proxy"]) else options["proxy"]
        else:
            proxy = self.context.cluster.text("proxy-url") or proxy_from_environment(url, options["no_proxy"])
        if not proxy:
            return urllib3.PoolManager(**settings)
        try:
            address = urlsplit(proxy if "://" in proxy else f"http://{proxy}")
            if address.scheme.startswith("socks"):
                from urllib3.contrib.socks import SOCKSProxyManager

                # As with kubectl, the proxy resolves the name.
                return SOCKSProxyManager(address.geturl().replace("socks5:", "socks5h:", 1), **settings)
            headers = {name: value for name, value in (options["proxy_headers"] or {}).items() if value}
            if address.username:
                headers.setdefault("proxy_basic_auth", proxy_login(address))
            return urllib3.ProxyManager(address.geturl(), proxy_headers=urllib3.make_headers(**headers), **settings)
        except ImportError:
            raise InputError([_missing("proxy", "PySocks")]) from None
        except ValueError:  # Its text can have the password.
            raise InputError([Problem("proxy", "an invalid URL", "http://, https:// or socks5://HOST:PORT")]) from None


def _context(options: Mapping[str, Any]) -> Context:
    """Return the context of the kubeconfig, in which the options replace their fields."""
    has_password = options["username"] and options["password"]
    if options["host"] and (options["api_key"] or has_password or (options["client_cert"] and options["client_key"])):
        context = Context("host", "", Entry({}, Path()), Entry({}, Path()))
    else:
        context = read_context(options["kubeconfig"] or None, options["context"])
    cluster, user = dict(context.cluster.fields), dict(context.user.fields)
    for option, field in _FILES.items():
        if options[option]:
            fields = cluster if option == "ca_cert" else user
            fields.update({field: os.path.abspath(os.path.expanduser(options[option])), f"{field}-data": None})
    if options["host"]:
        cluster["server"] = options["host"]
    if options["validate_certs"] is not None:
        cluster["insecure-skip-tls-verify"] = not options["validate_certs"]
    if cluster.get("insecure-skip-tls-verify") is True:
        cluster.update({"certificate-authority": None, "certificate-authority-data": None})
    if options["api_key"]:
        user.update(token=options["api_key"], tokenFile=None)
    if has_password:
        user.update(username=options["username"], password=options["password"])
    if options["impersonate_user"] or options["impersonate_groups"]:
        user.update({"as": options["impersonate_user"], "as-groups": options["impersonate_groups"]})
    return context._replace(cluster=context.cluster._replace(fields=cluster), user=context.user._replace(fields=user))
