# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The options for access to a cluster. They are those of kubernetes.core, as are their variables."""

from __future__ import annotations

import os
from collections.abc import Iterator, Mapping
from typing import TYPE_CHECKING, Any, NamedTuple, Optional

from .path_options import CONTENT, require_path

if TYPE_CHECKING:
    from .client import Client

ACCESS_ARGUMENT_SPEC: dict[str, dict[str, Any]] = {
    "kubeconfig": {"type": "raw"},
    "context": {"type": "str"},
    "host": {"type": "str"},
    "api_key": {"type": "str", "no_log": True},
    "username": {"type": "str"},
    "password": {"type": "str", "no_log": True},
    "validate_certs": {"type": "bool", "aliases": ["verify_ssl"]},
    "ca_cert": {"type": "path", "aliases": ["ssl_ca_cert"]},
    "client_cert": {"type": "path", "aliases": ["cert_file"]},
    "client_key": {"type": "path", "aliases": ["key_file"], "no_log": False},
    "proxy": {"type": "str"},
    "no_proxy": {"type": "str"},
    "proxy_headers": {
        "type": "dict",
        "options": {
            "proxy_basic_auth": {"type": "str", "no_log": True},
            "basic_auth": {"type": "str", "no_log": True},
            "user_agent": {"type": "str"},
        },
    },
    "persist_config": {"type": "bool"},
    "impersonate_user": {"type": "str"},
    "impersonate_groups": {"type": "list", "elements": "str"},
}

_SECRET_FIELDS = frozenset(
    ["token", "password", "client-key-data", "access-token", "refresh-token", "id-token", "client-secret"]
)
_PATHS = ("kubeconfig", "ca_cert", "client_cert", "client_key")


class ClusterAccess(NamedTuple):
    """How to reach a cluster: the options, and the `client` of the task or the command once it has one."""

    client_options: Mapping[str, Any]
    client: Optional[Client] = None

    @classmethod
    def from_params(cls, params: Mapping[str, Any]) -> ClusterAccess:
        """Return the options of `ACCESS_ARGUMENT_SPEC` among a module's parameters."""
        return cls({name: params.get(name) for name in ACCESS_ARGUMENT_SPEC})

    @property
    def is_set(self) -> bool:
        """Whether the task sets any of the options."""
        return any(value is not None for value in self.client_options.values())

    def secrets(self) -> set[str]:
        """Return what must not be logged: the credentials of an inline kubeconfig, and content in place of a path."""
        values = [self.client_options[name] for name in _PATHS]
        return set(_secrets(values))


def with_variables(options: Mapping[str, Any]) -> dict[str, Any]:
    """Return the options of access, with the variable `K8S_AUTH_NAME` in place of each that is not set.

    Raise InputError for content in place of a path.
    """
    merged: dict[str, Any] = {}
    for name, spec in ACCESS_ARGUMENT_SPEC.items():
        variables = (os.getenv(f"K8S_AUTH_{each.upper()}") for each in (name, *spec.get("aliases", ())))
        value = next(filter(None, variables), None)
        if options.get(name) is not None:
            merged[name] = options[name]
        elif spec["type"] == "dict":
            merged[name] = {key: os.getenv(f"K8S_AUTH_{name}_{key}".upper()) for key in spec["options"]}
        elif value and spec["type"] == "bool":
            merged[name] = value.lower() not in ("0", "false", "no")
        elif value and spec["type"] == "list":
            merged[name] = list(filter(None, value.split(",")))
        else:
            merged[name] = value
        if name in _PATHS and merged[name] and not isinstance(merged[name], Mapping):
            require_path(name, merged[name])
    return merged


def _secrets(value: Any) -> Iterator[str]:
    if isinstance(value, Mapping):
        for name, entry in value.items():
            if name in _SECRET_FIELDS and isinstance(entry, str) and entry:
                yield entry
            yield from _secrets(entry)
    if isinstance(value, list):
        for entry in value:
            if isinstance(entry, str) and CONTENT.search(entry):
                yield entry
            yield from _secrets(entry)
