# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What to write in place of the options of kubernetes.core.k8s and helm (6.2) that `manifest` does not have."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from ....module_utils._base.errors import Problem
from ....module_utils._kube.api.objects import items, mappings, text

_WHOLE_OBJECTS = (
    "whole objects in definition or src, also to delete them; or create_namespace; or else keep kubernetes.core.k8s"
)
_NOTHING = "a task without it, because manifest always validates, and always applies server-side"
_KEEP = "a whole release, which is applied as it is written; for this task, keep kubernetes.core.k8s"
_URL = """definition: "{{ lookup('ansible.builtin.url', URL, split_lines=false) }}\""""
INSTEAD = {
    **dict.fromkeys(("api", "api_version", "generate_name", "inline", "kind", "name", "version"), _WHOLE_OBJECTS),
    **dict.fromkeys(("apply", "validate"), _NOTHING),
    **dict.fromkeys(("all", "append_hash", "continue_on_error", "delete_all", "force", "hidden_fields"), _KEEP),
    **dict.fromkeys(("label_selectors", "merge_type", "wait_condition"), _KEEP),
}
_PULL = "chart, with a local chart; download a remote chart first, with kubernetes.core.helm_pull"
_INSTALLS = "a task without it, because manifest only checks the chart; keep it in the task of kubernetes.core.helm"
INSTEAD_OF_HELM = {
    **dict.fromkeys(("chart_ref", "chart_repo_url", "chart_version", "update_repo_cache"), _PULL),
    **dict.fromkeys(("insecure_skip_tls_verify", "plain_http", "skip_tls_certs_check"), _PULL),
    **dict.fromkeys(("dep_up", "dependency_update"), "fetch: true"),
    **dict.fromkeys(("release_values", "values_files"), "values, which takes a mapping, or files and then mappings"),
    **dict.fromkeys(("atomic", "cleanup_on_fail", "disable_hook", "history_max", "post_renderer", "purge"), _INSTALLS),
    **dict.fromkeys(("replace", "reset_then_reuse_values", "reset_values", "reuse_values", "skip_crds"), _INSTALLS),
    **dict.fromkeys(("force", "skip_schema_validation", "take_ownership", "timeout", "wait_for_jobs"), _INSTALLS),
    "binary_path": "a task without it, and helm in the controller's PATH",
    "force_conflicts": "server_side_apply: {force_conflicts: true}",
    "kube_context": "context",
    "kubeconfig_path": "kubeconfig",
    "name": "release_name",
    "release_namespace": "namespace",
    "release_state": "state: gated",
}


def k8s_problems(arguments: Mapping[str, Any]) -> Iterator[Problem]:
    """Yield a problem for each argument of a task that works only with kubernetes.core."""
    has_chart = "chart" in arguments or "chart_ref" in arguments  # Both modules have `name` and `force`.
    for name in arguments:
        if name in INSTEAD_OF_HELM and (has_chart or name not in INSTEAD):
            yield Problem(name, "only kubernetes.core.helm has this option", INSTEAD_OF_HELM[name])
        elif name in INSTEAD:
            yield Problem(name, "only kubernetes.core.k8s has this option", INSTEAD[name])
    if any(mappings(arguments.get("set_values"))):
        yield Problem("set_values", "only kubernetes.core.helm takes mappings here", "strings such as image.tag=1.2")
    if arguments.get("state") == "patched":
        yield Problem("state", "only kubernetes.core.k8s has patched", _KEEP)
    sources = items(arguments.get("src")) or [arguments.get("src")]
    if any(text(source).startswith(("ftp://", "http://", "https://")) for source in sources):
        yield Problem("src", "only kubernetes.core.k8s reads a URL", _URL)
