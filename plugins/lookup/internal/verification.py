# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The lookup `verification`."""

from __future__ import annotations

DOCUMENTATION = r"""
name: verification
short_description: "Internal: decide what a run checks before and after its changes"
description:
  - Reads C(__run), C(__topology), C(__site), C(__before), C(__effects_before) and the group C(__changed).
  - The result changes during a run. Unlike an action, a lookup costs no task each time that a play asks.
options:
  has_dns: {type: bool, default: true, description: Whether kubeadm installs CoreDNS.}
  required: {type: list, elements: str, description: The checks that each node must pass without a baseline.}
  shows_status: {type: bool, default: false, description: Whether the run ends with the status without a baseline.}
author: The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Show the checks that the node must pass
  ansible.builtin.debug:
    msg: "{{ lookup('quorum.kube.internal.verification').required_at_end }}"
"""

RETURN = r"""
_raw: {type: list, elements: dict, description: One element with the fields of C(Verification).}
"""

from typing import Any

from ansible.plugins.lookup import LookupBase

from ...plugin_utils._cluster.status.verification import Before, Run, changes_of, plan_verification


class LookupModule(LookupBase):
    def run(self, terms: list[str], variables: dict[str, Any] | None = None, **kwargs: Any) -> list[dict[str, Any]]:
        variables = variables or {}
        cluster, before = variables["__topology"], variables.get("__before", {})
        run = Run(
            playbook=variables["__run"]["holder"]["playbook"],
            uses_kubeadm=cluster["bootstrap"] == "kubeadm",
            has_ca=bool(variables["__run"]["expected"]["ca_cert_hash"]),
            has_pod_network=cluster["network"] != "none" or bool(cluster["network_addons"]),
            check_mode=variables["ansible_check_mode"],
            has_limit="ansible_limit" in variables,
            has_tags=list(variables["ansible_run_tags"]) != ["all"] or bool(variables["ansible_skip_tags"]),
            changes=changes_of(variables),
            before=Before(*(before[name] for name in Before._fields)) if "baseline" in before else None,
            passing=variables.get("__effects_before", {}).get("passing"),
            **kwargs,
        )
        return [plan_verification(run)._asdict()]
