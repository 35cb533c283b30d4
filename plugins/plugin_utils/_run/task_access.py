# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Give an action that runs no module the cluster that its task names, also through its `environment`."""

from __future__ import annotations

import os
from collections.abc import Iterator, Mapping
from contextlib import ExitStack, contextmanager, suppress
from typing import TYPE_CHECKING, Any, NamedTuple

from ansible.errors import AnsibleError
from ansible.plugins.action import ActionBase

from ...module_utils._base.errors import InputError, Problem
from ...module_utils._kube.api.objects import mapping
from ...module_utils._kube_api.access import ClusterAccess
from ...module_utils._kube_api.path_options import require_path
from ...module_utils._kube_api.proxies import client_options
from .task_paths import TaskPaths

if TYPE_CHECKING:
    from ...module_utils._kube_api.client import Client

_NAME_IT = "kubeconfig or host in this task, or K8S_AUTH_KUBECONFIG in its environment"
_OR_NONE = "; or live: false, to check without a cluster"
_SELECTORS = {"context", "host", "kubeconfig"}
_CORE_DEFAULTS = ("group/ansible.builtin.k8s", "group/kubernetes.core.", "kubernetes.core.")


class TaskCluster(NamedTuple):
    """The way to a task's cluster. `proxy` is the URL of the SSH tunnel, if any."""

    client: Client
    access: ClusterAccess
    proxy: str


@contextmanager
def task_cluster(
    action: ActionBase,
    task_vars: Mapping[str, Any],
    params: Mapping[str, Any],
    variables: Mapping[str, str] | None = None,
) -> Iterator[TaskCluster]:
    """Open vault, the tunnel and the task's one client, or raise InputError. `variables` are its `environment`."""
    from ...module_utils._kube_api.kube_api import connect  # An offline check saves this slow import.

    with ExitStack() as stack:
        files = stack.enter_context(_decrypted_files(action, params, variables or {}))
        proxy = ""
        if task_vars.get("groups", {}).get("kube_control_plane"):  # The tunnel imports all rules of the inventory.
            from .tunnel.route import api_proxy

            proxy = stack.enter_context(api_proxy(action, task_vars, {**params, **files}))
        access = ClusterAccess.from_params({**params, **files, **client_options(proxy)})
        client = stack.enter_context(connect(access))
        yield TaskCluster(client, access._replace(client=client), proxy)


@contextmanager
def task_environment(action: ActionBase) -> Iterator[dict[str, str]]:
    """Yield the variables of the task's `environment`, which this process has during the block."""
    given: dict[str, Any] = {}
    action._compute_environment_string(given)
    variables = {str(name): str(value) for name, value in given.items()}
    previous = {name: os.environ[name] for name in variables if name in os.environ}
    os.environ.update(variables)
    try:
        yield variables
    finally:
        for name in variables:
            del os.environ[name]
        os.environ.update(previous)


def task_means_a_cluster(action: ActionBase, variables: Mapping[str, str]) -> bool:
    """Return whether the task's `environment` or the defaults of kubernetes.core select a cluster, not the shell."""
    names = ["KUBECONFIG", *(f"K8S_AUTH_{name.upper()}" for name in _SELECTORS)]
    return any(map(variables.get, names)) or any(_core_selectors(action))


def ambiguous_cluster(action: ActionBase, params: Mapping[str, Any], variables: Mapping[str, str]) -> Iterator[Problem]:
    """Yield a problem if the task names no cluster, and the play may mean another one than the controller's default."""
    named = {name for name in _SELECTORS if params[name] or variables.get(f"K8S_AUTH_{name.upper()}")}
    if "host" in named or "kubeconfig" in named or variables.get("KUBECONFIG"):
        return
    expected = _NAME_IT + (_OR_NONE if params["state"] == "gated" and params["dry_run"] != "server" else "")
    if action._connection.become:
        yield Problem("become", "the gate runs as the user of Ansible, not with the other user's kubeconfig", expected)
    for target, selectors in _core_selectors(action):
        if found := selectors - named:
            yield Problem("module_defaults", f"{max(found)} is set for {target}, but not for this module", expected)


def _core_selectors(action: ActionBase) -> Iterator[tuple[str, set[str]]]:
    """Yield each entry of `module_defaults` that selects a cluster for kubernetes.core, with the options that do."""
    defaults = {target: options for entry in action._task.module_defaults or () for target, options in entry.items()}
    for target, options in defaults.items():
        if target.startswith(_CORE_DEFAULTS) and (selectors := _names_set(action, options) & _SELECTORS):
            yield target, selectors


def _names_set(action: ActionBase, options: Any) -> set[str]:
    """Return the options in an entry of `module_defaults` that are not omitted."""
    with suppress(AnsibleError):  # A later task may define the variable.
        options = action._templar.template(options)
    return set(mapping(options))


@contextmanager
def _decrypted_files(
    action: ActionBase, params: Mapping[str, Any], variables: Mapping[str, str]
) -> Iterator[dict[str, Any]]:
    """Yield the options for access that name files. Files of ansible-vault are decrypted during the block.

    Raise InputError if that fails. A kubeconfig stays a file, because `api_proxy` opens no tunnel for a mapping.
    """

    def decrypted(option: str, path: str) -> str:
        file = os.path.abspath(os.path.expanduser(path))
        if not os.path.isfile(file):
            return path
        try:
            real = str(action._loader.get_real_file(file))
        except AnsibleError as error:
            raise InputError([Problem(option, f"{path}: {error}", "a readable file, or its vault password")]) from None
        if real == file:
            return path
        copies.callback(action._loader.cleanup_tmp_file, real)
        return real

    paths = TaskPaths(action._task.get_search_path(), action._loader.get_basedir())
    with ExitStack() as copies:
        files = {
            name: decrypted(name, params[name]) for name in ("ca_cert", "client_cert", "client_key") if params.get(name)
        }
        of_task = params["kubeconfig"] or variables.get("K8S_AUTH_KUBECONFIG") or variables.get("KUBECONFIG")
        kubeconfig = of_task or os.getenv("K8S_AUTH_KUBECONFIG")
        if kubeconfig and isinstance(kubeconfig, str):
            require_path("kubeconfig", kubeconfig)
            parts = (decrypted("kubeconfig", paths.input(part)) for part in kubeconfig.split(os.pathsep))
            files["kubeconfig"] = os.pathsep.join(parts)
        yield files
