# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The options for access to a cluster. They repeat those of kubernetes.core, which this file does not import."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple, Optional

from .api_reader import ApiReader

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


class ClusterAccess(NamedTuple):
    """How to reach a cluster: the keyword arguments of kubernetes.core's client, or a `reader` that replaces it."""

    client_options: Mapping[str, Any]
    reader: Optional[ApiReader] = None

    @classmethod
    def from_params(cls, params: Mapping[str, Any]) -> ClusterAccess:
        """Return the options of `ACCESS_ARGUMENT_SPEC` among a module's parameters."""
        return cls({name: params.get(name) for name in ACCESS_ARGUMENT_SPEC})

    @property
    def is_set(self) -> bool:
        """Whether the task sets any of the options."""
        return any(value is not None for value in self.client_options.values())

    def secrets(self) -> set[str]:
        """Return the values of an inline kubeconfig that must not be logged."""
        return set(_secrets(self.client_options["kubeconfig"]))


def _secrets(value: Any) -> Iterator[str]:
    if isinstance(value, Mapping):
        for name, entry in value.items():
            if name in _SECRET_FIELDS and isinstance(entry, str) and entry:
                yield entry
            yield from _secrets(entry)
    if isinstance(value, list):
        for entry in value:
            yield from _secrets(entry)
