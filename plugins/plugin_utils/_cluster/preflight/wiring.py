# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The role variables that the playbooks set in playbooks/vars. These outrank the inventory."""

from __future__ import annotations

import re
from collections.abc import Mapping
from functools import cache

from ansible.module_utils.common.yaml import yaml_load

from ..._values.collection import COLLECTION_DIR
from ..inventory.variables.definitions import VARIABLES

_VARS_DIR = COLLECTION_DIR / "playbooks/vars"
# What to set instead, unless the value is simply one kube_* variable.
_SOURCES = {
    **{
        f"{role}_replace_unmanaged": "kube_replace_unmanaged" for role in ("container_runtime", "haproxy", "keepalived")
    },
    **{f"{role}_source_dir": "kube_source_dir" for role in ("container_runtime", "etcd", "kubeadm")},
    "container_runtime_cluster_size": "container_runtime_kernel_settings",
    "container_runtime_default_sandbox_image": "container_runtime_sandbox_image",
    "container_runtime_ipv6": "kube_pod_subnet",
    "container_runtime_remove_images": "kube_reset_images",
    "etcd_allow_even_members": "kube_preflight_ignore: [even-members]",
    "etcd_members": "the group etcd",
    "etcd_remove": "kube_etcd_remove",
    "etcd_stacked": "kube_etcd",
    "external_lb_backends": "the group kube_control_plane",
    "haproxy_backends": "the group kube_control_plane",
    "haproxy_bind_addresses": "kube_ha_address_only",
    "haproxy_load_balancers": "the group kube_load_balancer",
    "keepalived_hosts": "the group kube_load_balancer",
    "kubeadm_address": "kube_node_ip",
    "kubeadm_api_url": "kube_ha_address and kube_ha_port",
    "kubeadm_before_uncordon": "kube_hooks",
    "kubeadm_control_plane": "the group kube_control_plane",
    "kubeadm_etcd_endpoints": "kube_etcd and the group etcd",
    "kubeadm_kubeconfig": "kube_admin_kubeconfig",
    "kubeadm_node_name": "kube_node_name",
    "kubeadm_node_sans": "kube_cert_sans",
    "kubeadm_schedulable": "kube_control_plane_schedulable",
    "kubeadm_second_address": "kube_node_ip",
    "kubeadm_security": "kube_audit_log, kube_encryption_at_rest, kube_pod_security or kube_tenant_policies",
    "kubeadm_unmanaged": "kube_unmanaged",
    "node_labels_disruptions": "kube_drain_force",
    "node_labels_kubeconfig": "kube_admin_kubeconfig",
    "node_labels_nodes": "kube_node_labels, kube_node_annotations or kube_node_taints",
    "offline_bundle_cluster_configuration": "kubeadm_cluster_configuration",
    "offline_bundle_dir": "kube_source_dir",
    "offline_bundle_versions": "kube_version and kube_upgrade_via",
}


@cache
def overridden_variables() -> Mapping[str, str]:
    """Return each role variable that has no effect in the inventory, with what to set instead, or ""."""
    overridden = {}
    for path in _VARS_DIR.glob("*.yml"):
        for name, value in yaml_load(path.read_text(encoding="utf-8")).items():
            if name.startswith(path.stem) and f"hostvars[inventory_hostname].{name}" not in str(value):
                overridden[name] = _SOURCES.get(name) or _setting(str(value))
    return overridden


def _setting(template: str) -> str:
    match = re.match(r"\{\{ (?:__topology\.|kube_)(\w+)", template)
    names = (f"kube_{match[1]}", f"kube_ha_{match[1]}") if match else ()
    return next((name for name in names if name in VARIABLES), "")
