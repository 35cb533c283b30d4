# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Select a cluster as kubectl does, and get its credentials. The command and the modules share this.

Source: client-go 0.37, `tools/clientcmd/loader.go` and `plugin/pkg/client/auth/exec/exec.go`.
"""

from __future__ import annotations

import base64
import json
import os
import ssl
import subprocess
import tempfile
from collections.abc import Mapping
from pathlib import Path
from typing import Any, NamedTuple
from urllib.parse import SplitResult, quote, urlsplit

from .._base.errors import InputError, Problem
from .._kube.api.objects import Object, items, mapping, mappings, text
from .path_options import require_path

SERVICE_ACCOUNT = Path("/var/run/secrets/kubernetes.io/serviceaccount")
_EXEC_EXTENSION = "client.authentication.k8s.io/exec"
_PARTIAL_CHAIN = 0x80000  # ssl.VERIFY_X509_PARTIAL_CHAIN of Python 3.10


class Entry(NamedTuple):
    """A cluster, context or user. Its paths are relative to the `directory` of its file."""

    fields: Object
    directory: Path

    def text(self, name: str) -> str:
        """Return a field, or "" if it is not set."""
        return text(self.fields.get(name))

    def content(self, name: str) -> bytes:
        """Return the data of `NAME-data`, or of the file `NAME`. Raise OSError or ValueError if it is unreadable."""
        if data := self.text(f"{name}-data"):
            return base64.b64decode(data)
        return (self.directory / self.text(name)).read_bytes() if self.text(name) else b""


class Context(NamedTuple):
    """A context with the entries that it refers to."""

    name: str
    namespace: str
    cluster: Entry
    user: Entry

    @property
    def url(self) -> SplitResult:
        """The URL of the API server."""
        server = self.cluster.text("server").rstrip("/")
        return urlsplit(server if "://" in server else f"https://{server}")

    def impersonation(self) -> list[tuple[str, str]]:
        """Return the headers with which the user acts as another one."""
        user, names = self.user, {"as": "Impersonate-User", "as-uid": "Impersonate-Uid"}
        headers = [(header, user.text(field)) for field, header in names.items() if user.text(field)]
        headers += (("Impersonate-Group", str(group)) for group in items(user.fields.get("as-groups")))
        for key, values in mapping(user.fields.get("as-user-extra")).items():
            headers += ((f"Impersonate-Extra-{quote(key, safe='')}", str(value)) for value in items(values))
        return headers

    def tls(self, pem: bytes) -> ssl.SSLContext:
        """Return the TLS settings with a client certificate and its key. Raise OSError or ValueError."""
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        tls.verify_flags |= _PARTIAL_CHAIN  # Like Go, trust an intermediate CA without its root.
        if ca_cert := self.cluster.content("certificate-authority"):
            tls.load_verify_locations(cadata=ca_cert.decode("ascii", "ignore"))
        elif self.cluster.fields.get("insecure-skip-tls-verify") is True:
            tls.check_hostname, tls.verify_mode = False, ssl.CERT_NONE
        else:
            tls.load_default_certs()
        if pem:
            with tempfile.NamedTemporaryFile(buffering=0) as file:  # Mode 0600. `ssl` loads keys only from files.
                file.write(pem)
                tls.load_cert_chain(file.name, password="")
        return tls


class LegacyLoginError(Exception):
    """The user has only an `auth-provider` or a `username`."""


class Credentials(NamedTuple):
    """A bearer token, and a client certificate with its key in PEM format. Each may be empty."""

    token: str
    pem: bytes


def kubeconfig_paths(kubeconfig: str | None) -> str:
    """Return the given paths, or else those that kubectl reads."""
    paths = kubeconfig or os.environ.get("KUBECONFIG") or "~/.kube/config"
    require_path("kubeconfig" if kubeconfig else "KUBECONFIG", paths)
    return paths


def read_context(kubeconfig: str | Mapping[str, Any] | None, name: str | None) -> Context:
    """Return the named or the current context, or raise `InputError`. Among several files, the first entry wins.

    A pod without any kubeconfig gets its own cluster.
    """
    if isinstance(kubeconfig, Mapping):
        return _select([Entry(kubeconfig, Path())], name, "the kubeconfig")
    paths = kubeconfig_paths(kubeconfig)
    files = [_read(Path(path)) for path in map(os.path.expanduser, paths.split(os.pathsep)) if os.path.exists(path)]
    if files:
        return _select(files, name, paths)
    found, expected = f"{paths} does not exist", "the path of a kubeconfig"
    if kubeconfig:
        raise InputError([Problem("kubeconfig", found, expected)])
    if not os.environ.get("KUBECONFIG"):
        if not name and (own := _pod_context()):
            return own
        found = f"is not set, and {found}"
    raise InputError([Problem("KUBECONFIG", found, f"{expected}, there or in --kubeconfig")])


def _pod_context() -> Context | None:
    host, port = os.environ.get("KUBERNETES_SERVICE_HOST"), os.environ.get("KUBERNETES_SERVICE_PORT")
    if not (host and port and (SERVICE_ACCOUNT / "token").exists()):
        return None
    server = f"https://[{host}]:{port}" if ":" in host else f"https://{host}:{port}"
    cluster = Entry({"server": server, "certificate-authority": "ca.crt"}, SERVICE_ACCOUNT)
    user = Entry({"tokenFile": "token", "namespace": "namespace"}, SERVICE_ACCOUNT)
    return Context("in-cluster", user.content("namespace").decode().strip(), cluster, user)


def _select(files: list[Entry], name: str | None, source: str) -> Context:
    def find(kind: str, wanted: str) -> Entry:
        entries = {
            text(each.get("name")): Entry(mapping(each.get(kind)), file.directory)
            for file in reversed(files)
            for each in mappings(file.fields.get(f"{kind}s"))
        }
        if wanted not in entries:
            found = f'{source} has no {kind} "{wanted}"' if wanted else f"{source} selects no {kind}"
            raise InputError([Problem("context", found, " or ".join(sorted(entries)) or f"a {kind}")])
        return entries[wanted]

    name = name or next(filter(None, (file.text("current-context") for file in files)), "")
    context = find("context", name)
    user = find("user", context.text("user")) if context.text("user") else Entry({}, Path())
    return Context(name, context.text("namespace"), find("cluster", context.text("cluster")), user)


def credentials_of(context: Context) -> Credentials:
    """Return the user's credentials, if necessary from the credential plugin. Raise OSError or ValueError."""
    user = context.user
    token = user.content("tokenFile").decode() or user.text("token")
    pem = [user.content("client-certificate"), user.content("client-key")]
    if not (token or any(pem)):
        if user.fields.get("exec"):
            status = _run_plugin(mapping(user.fields["exec"]), context)
            token = text(status.get("token"))
            pem = [text(status.get(key)).encode() for key in ("clientCertificateData", "clientKeyData")]
        elif user.fields.get("auth-provider") or user.text("username"):
            raise LegacyLoginError
    if not token.strip().isprintable():  # The HTTP client would show it in its error.
        raise ValueError("the token contains control characters")
    return Credentials(token.strip(), b"\n".join(pem).strip())


def _read(path: Path) -> Entry:
    import yaml  # A module without a live cluster works without it.

    try:
        document = yaml.load(path.read_bytes(), getattr(yaml, "CSafeLoader", yaml.SafeLoader))  # noqa: S506
    except yaml.YAMLError as error:  # Its text quotes the file, which has credentials.
        mark = getattr(error, "problem_mark", None)
        place = f"{path}:{mark.line + 1}" if mark else str(path)
        raise InputError([Problem(place, "invalid YAML", "a kubeconfig")]) from None
    return Entry(mapping(document), path.absolute().parent)


def _run_plugin(plugin: Object, context: Context) -> Object:
    """Return the status of the plugin's ExecCredential. The plugin may prompt on the terminal."""
    interactive = plugin.get("interactiveMode") != "Never" and os.isatty(0)
    cluster = {"cluster": _cluster_info(context.cluster)} if plugin.get("provideClusterInfo") else {}
    spec = {"interactive": interactive, **cluster}
    request = {"apiVersion": plugin.get("apiVersion"), "kind": "ExecCredential", "spec": spec}
    variables = {text(each.get("name")): text(each.get("value")) for each in mappings(plugin.get("env"))}
    command = text(plugin.get("command"))
    try:
        output = subprocess.check_output(  # noqa: S603  # pylint: disable=ansible-bad-function
            [context.user.directory / command if os.sep in command else command, *map(str, items(plugin.get("args")))],
            env={**os.environ, **variables, "KUBERNETES_EXEC_INFO": json.dumps(request)},
            stdin=None if interactive else subprocess.DEVNULL,
        )
        return mapping(json.loads(output)["status"])
    except subprocess.CalledProcessError as error:  # Its text has the arguments, which may be secret.
        reason = f"fails with exit code {error.returncode}"
    except OSError as error:
        reason = f"cannot start: {error.strerror}. {text(plugin.get('installHint'))}".strip()
    except (KeyError, TypeError, ValueError):
        reason = "prints no ExecCredential"
    raise ValueError(f"the credential plugin {command} {reason}")


def _cluster_info(cluster: Entry) -> Object:
    extensions = {text(each.get("name")): each.get("extension") for each in mappings(cluster.fields.get("extensions"))}
    return {
        **{key: value for key, value in cluster.fields.items() if key not in ("certificate-authority", "extensions")},
        "certificate-authority-data": base64.b64encode(cluster.content("certificate-authority")).decode(),
        "config": extensions.get(_EXEC_EXTENSION),
    }
