# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keep a worker from posing as the stacked etcd that a new control plane node joins.

kubeadm reads the URLs of etcd from an annotation of pods, and any node can create such a mirror pod. If the first URL
has no TLS, kubeadm verifies nothing (kubernetes/kubernetes cmd/kubeadm/app/util/etcd, NewFromCluster, 1.34).
"""

from __future__ import annotations

import re

from ..._base.errors import InputError, Problem
from ..._base.host.timeouts import scaled
from ..._kubeadm.host.kubectl import WAIT_SECONDS, get_raw
from ..._linux.host import Host
from ..._security.host.admission_policies import enforce_policy

POLICY_NAME = "quorum-kube-etcd-urls"
ANNOTATION = "kubeadm.kubernetes.io/etcd.advertise-client-urls"
_URLS = "https://[^,]+(,https://[^,]+)*"
_PODS = "/api/v1/namespaces/kube-system/pods?labelSelector=component%3Detcd,tier%3Dcontrol-plane"
_LOAD_SECONDS = 5  # An API server loads new policies once per second.
_POLICY = {
    "matchConstraints": {
        "namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "kube-system"}},
        "objectSelector": {"matchLabels": {"component": "etcd", "tier": "control-plane"}},
        "resourceRules": [
            {
                "apiGroups": [""],
                "apiVersions": ["v1"],
                "operations": ["CREATE", "UPDATE"],
                "resources": ["pods", "pods/status"],  # An update of the status can change annotations.
            }
        ],
    },
    "validations": [
        {
            "expression": f"!has(object.metadata.annotations) || !('{ANNOTATION}' in object.metadata.annotations)"
            f" || object.metadata.annotations['{ANNOTATION}'].matches('^{_URLS}$')",
            "message": "the URLs of etcd must start with https://",
        }
    ],
}


def require_tls_urls(host: Host, may_enforce: bool = True) -> None:
    """Make the API reject such pods, which could appear during the join. Raise InputError if one exists already."""
    if may_enforce:
        enforce_policy(host, POLICY_NAME, _POLICY)
        host.clock.sleep(scaled(_LOAD_SECONDS))
    for pod in get_raw(host, _PODS, seconds=WAIT_SECONDS)["items"]:
        urls = pod["metadata"].get("annotations", {}).get(ANNOTATION)
        if urls is not None and not re.fullmatch(_URLS, urls):
            place = f"pod kube-system/{pod['metadata']['name']} on {pod['spec'].get('nodeName')}"
            expected = "https://; that node may be compromised, see docs/compromise.md"
            raise InputError([Problem(place, f"the etcd URL {urls[:60]!r}", expected)])
