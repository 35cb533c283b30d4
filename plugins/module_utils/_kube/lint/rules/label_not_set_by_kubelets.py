# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A required node label under kubernetes.io or k8s.io that a kubelet may not set on its node.

Source: Kubernetes pkg/kubelet/apis/well_known_labels.go and plugin/pkg/admission/noderestriction.
"""

from __future__ import annotations

from ...api.findings import STYLE
from ...api.objects import text
from ..framework.context import CheckContext
from ..framework.objects import indexed
from ..framework.rule import RELEASE, Diagnostic, Diagnostics, Rule
from ..support.deprecated_labels import DEPRECATED_LABELS

# Kubelets, cloud controllers or kubeadm set these labels.
WELL_KNOWN = (
    "kubernetes.io/arch",
    "kubernetes.io/hostname",
    "kubernetes.io/os",
    "node-role.kubernetes.io/control-plane",
    "topology.kubernetes.io/region",
    "topology.kubernetes.io/zone",
)
# Kubelets may use the first two domains. The last one is chosen because they may not.
EXEMPT_DOMAINS = (".kubelet.kubernetes.io", ".node.kubernetes.io", ".node-restriction.kubernetes.io")


def check(context: CheckContext) -> Diagnostics:
    for workload in context.workloads_with("affinity", "nodeSelector"):
        keys = {workload.field(f"nodeSelector[{key}]"): key for key in workload.pod_info.node_selector}
        for term in workload.node_terms():
            for path, expression in indexed(term.value, "matchExpressions", term.field):
                if term.required and expression.get("operator") in ("In", "Exists", "Gt", "Lt"):
                    keys[f"{path}.key"] = text(expression.get("key"))
        for field, key in keys.items():
            if _is_restricted(key) and not (context.cluster and context.cluster.having(key)):
                message = f"kubelets may not set the label {key}, so nodes lack it until an administrator adds it"
                fix = "label the nodes through the API, for example with kubectl label"
                yield Diagnostic(workload, STYLE, field, message, fix)


def _is_restricted(key: str) -> bool:
    domain = "." + key.partition("/")[0]
    exempt = key in WELL_KNOWN or key in DEPRECATED_LABELS or domain.endswith(EXEMPT_DOMAINS)
    return "/" in key and domain.endswith((".kubernetes.io", ".k8s.io")) and not exempt


RULE = Rule("label-not-set-by-kubelets", scope=RELEASE, check=check)
