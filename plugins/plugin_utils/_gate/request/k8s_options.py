# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What to write in place of the options of kubernetes.core.k8s (6.2) that `manifest` does not have."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from ....module_utils._base.errors import Problem
from ....module_utils._kube.api.objects import items, text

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
    "template": """definition: "{{ lookup('ansible.builtin.template', FILE) }}\"""",
}


def k8s_problems(arguments: Mapping[str, Any]) -> Iterator[Problem]:
    """Yield a problem for each argument of a task that works only with kubernetes.core.k8s."""
    for name in arguments:
        if name in INSTEAD:
            yield Problem(name, "only kubernetes.core.k8s has this option", INSTEAD[name])
    if arguments.get("state") == "patched":
        yield Problem("state", "only kubernetes.core.k8s has patched", _KEEP)
    sources = items(arguments.get("src")) or [arguments.get("src")]
    if any(text(source).startswith(("ftp://", "http://", "https://")) for source in sources):
        yield Problem("src", "only kubernetes.core.k8s reads a URL", _URL)
