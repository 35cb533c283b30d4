# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The restic repository in which each node keeps its volumes.

The cluster's password opens its keys, and its login can delete all backups. So a worker node gets neither.
Each function takes the variables of all hosts by their names, either as `hostvars` or parsed.
"""

from __future__ import annotations

import hashlib
import re
from collections.abc import Mapping, Sequence
from functools import cache
from typing import Any
from urllib.parse import unquote

from ....module_utils._backup.repository import Repository
from ....module_utils._backup.volumes import is_excluded
from ..._values.plain import plain

Variables = Mapping[str, Mapping[str, Any]]
URL, ENV = "kube_volume_repository", "kube_volume_repository_env"
CLUSTER_URL, CLUSTER_ENV = "kube_backup_repository", "kube_backup_repository_env"
PASSWORD = "kube_backup_repository_password"  # noqa: S105
SEPARATE_LOGIN = "another login for the worker nodes, which cannot reach the backups of the cluster"
# The variables of restic and rclone that hold a login, unlike a region, a proxy or the path of a CA.
_LOGIN = re.compile(r".*(KEY|KEY_ID|PASS|PASSWORD|SAS|SECRET|TOKEN)")
_URL_PASSWORD = re.compile(r"://[^/:]*:([^/]+)@")


def storage(variables: Variables, control_plane: Sequence[str], host: str) -> Repository:
    """Return the place above a host's repository, and the password from which its own is derived.

    The URL is empty if the host has none. A control plane node can be in `kube_node`, and so have the workers' place.
    """
    own = variables[host]
    url, env = own.get(URL), own.get(ENV)
    if host in control_plane and own.get(CLUSTER_URL):
        url, env = own.get(CLUSTER_URL), own.get(CLUSTER_ENV)
    elif host in control_plane:
        env = env or own.get(CLUSTER_ENV)
    password = own.get(PASSWORD) or (control_plane and variables[control_plane[0]].get(PASSWORD))
    return Repository(plain(url or ""), plain(password or ""), plain(env or {}))


def has_repository(topology: Mapping[str, Any]) -> bool:
    """Return whether any host of a `TopologyFact` sends a backup. Only then does a user expect volumes to be saved."""
    return bool(topology["backup_senders"] or topology["volume_senders"])


def unsaved_claims(topology: Mapping[str, Any], other_claims: Sequence[str]) -> list[str]:
    """Return those claims of hand-made volumes of which the user must hear that no backup has them."""
    if not has_repository(topology):
        return []
    return [claim for claim in other_claims if not is_excluded(claim, topology["volume_backup_exclude"])]


def repository_name(node_name: str) -> str:
    """Return the last part of a node's URL, which is also the salt of its password."""
    return f"volumes-{node_name}"


def node_repository(above: Repository, node_name: str) -> Repository:
    """Return the repository of a node in its `storage`."""
    name = repository_name(node_name)
    separator = ":" if re.fullmatch(r"b2:[^:]+", above.url) else "/"  # A path of B2 follows the bucket.
    return Repository(f"{above.url.rstrip('/')}{separator}{name}", _derive(above.password, name), above.env)


@cache
def _derive(password: str, salt: str) -> str:
    """A node can try passwords against its own, so the function is slow. docs/volume_backup.md has it for people.

    The cost is one of those in OWASP's Password Storage Cheat Sheet. A change would lock users out of their backups.
    """
    return hashlib.scrypt(password.encode(), salt=salt.encode(), n=2**15, r=8, p=3, maxmem=2**26, dklen=32).hex()


def shared_login(variables: Variables, control_plane: Sequence[str], host: str) -> str:
    """Return the variable that would give a worker node the cluster's login or password, or ""."""
    if host in control_plane:
        return ""
    own = storage(variables, control_plane, host)
    secrets = {own.password}
    for name in control_plane:
        cluster = variables[name]
        secrets |= _logins(plain(cluster.get(CLUSTER_URL) or ""), plain(cluster.get(CLUSTER_ENV) or {}))
    if secrets & _logins(own.url, {}):
        return URL
    return ENV if secrets & _logins("", own.env) else ""


def _logins(url: str, env: Mapping[str, str]) -> set[str]:
    in_url = map(unquote, _URL_PASSWORD.findall(url))
    return {*in_url, *(value for name, value in env.items() if value and _LOGIN.fullmatch(name))}
