# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The `kube_*` variables, each with its parser, its default and its class of change.

Run `make defaults` after you edit this file.
"""

from __future__ import annotations

from collections import ChainMap
from collections.abc import Callable, Mapping, Sequence
from functools import partial
from typing import Any, NamedTuple

from .....module_utils._base.change_classes import LATER, RUN, ChangeClass, in_place, never, restart
from .....module_utils._base.errors import InputError
from .....module_utils._base.minors import DEFAULT
from .....module_utils._base.unmanaged import PARTS
from .....module_utils._container_runtime.fixed_settings import CONTAINERD_RESTART
from .....module_utils._data_dir.mounts import CHANGE as DATA_DIR_CHANGE
from .....module_utils._downloads.mirrors import parse_mirrors, parse_proxy
from .....module_utils._downloads.releases import PLATFORMS
from .....module_utils._kubeadm.field_classes import CLUSTER_FIELDS, KUBELET_RESTART, NEW_CLUSTER, REJOIN, SUBNET
from .....module_utils._kubeadm.versions import SUPPORTED
from .....module_utils._security.tenant_policies import TENANT_POLICIES
from .....module_utils._verification.checks import CHECKS, STATUS_GROUPS
from ..findings import PreflightFinding, invalid_value
from ..hostvars import Unresolved
from .addons import parse_addons
from .hooks import parse_hooks
from .kubelet import extra_flags, serving_names
from .parsers import (
    InvalidValueError,
    alternative_names,
    batch,
    boolean,
    ca_cert,
    cidrs,
    claim_patterns,
    claims,
    configuration,
    directory,
    dns_name,
    domain,
    drain_force,
    duration,
    environment,
    factor,
    image_digests,
    integer,
    ip_address,
    ip_addresses,
    no_proxy,
    one_of,
    patch_version,
    plain_directory,
    raw,
    resource_list,
    retention,
    secret,
    serial,
    some_of,
    string,
    string_list,
    string_map,
    taints,
)


class Variable(NamedTuple):
    """The definition of a variable. Unless it is `per_host`, all hosts must have the same value.

    `meaning` is Markdown, as is `default_text`, which describes a default that depends on something else.
    Each of `roles` gets a cluster-wide `kube_NAME` as `ROLE_NAME`.
    `change` says what an edit does to a running cluster. A test fails without it.
    """

    meaning: str
    parse: Callable[[Any], Any]
    default: Any = None
    per_host: bool = False
    default_text: str = ""
    roles: Sequence[str] = ()
    change: ChangeClass | None = None


_run_option = partial(Variable, change=ChangeClass(RUN))
"""Defines a variable that no host keeps, such as a time limit or a confirmation."""

_ADDRESS = never(
    "the node, its certificates and its etcd member have this address",
    f"{REJOIN}; for the only node, see docs/nodes.md",
)
_NAME = never("the node and its certificates have this name", REJOIN)
_API_SERVER = CLUSTER_FIELDS.of(["apiServer", "extraArgs"])
_SCHEDULER = CLUSTER_FIELDS.of(["scheduler", "extraArgs"])
_ENCRYPTION = restart("kube-apiserver", "one node at a time, and then all Secrets are rewritten")
_ENDPOINT = restart("the kubelets and kube-proxy", "one node at a time, while both endpoints serve")
_POD_NETWORK = in_place("pods on two nodes are disconnected until both have changed")

HOST_PROPERTIES: Mapping[str, ChangeClass] = {
    "its name in the inventory": _NAME,
    "its address: `ansible_host`, unless `kube_node_ip` is set": _ADDRESS,
    "whether it is a control plane node, a worker node, or neither": never(
        "kubeadm neither promotes nor demotes a node", REJOIN
    ),
    "whether a control plane node is also in `kube_node`": in_place(),
    "whether it is in `kube_load_balancer`": in_place("haproxy and keepalived reload"),
    "whether it is in `etcd`": restart("kube-apiserver if it gets other members", "only `etcd_remove` removes one"),
}
"""What the inventory says about a host without a variable."""

SECTIONS: Mapping[str, dict[str, Variable]] = {
    "The API endpoint": {
        "kube_cluster_name": Variable(
            "name of the cluster, used for its keys, files and VRRP router ID",
            dns_name,
            "kubernetes",
            roles=["etcd", "keepalived", "kubeadm", "ssh_trust"],
            change=never("the hosts have recorded it, and their keys and certificates have it", NEW_CLUSTER),
        ),
        "kube_domain": Variable("DNS domain of the hosts", domain, "", roles=["hosts"], change=in_place()),
        "kube_ha_mode": Variable(
            "`keepalived` for a virtual IP (private cloud), `external` for an existing load balancer (public cloud), "
            "`none` for [one node or an endpoint of your own](endpoint.md#an-unmanaged-endpoint)",
            one_of("keepalived", "external", "none"),
            "keepalived",
            default_text="`keepalived`; `none` with one control plane node and no `kube_ha_*` variable",
            change=_ENDPOINT,
        ),
        "kube_ha_address": Variable(
            "IPv4 or IPv6 address of the API endpoint",
            ip_address,
            default_text="required; in the mode `none`, that of the first control plane node",
            change=_ENDPOINT,
        ),
        "kube_ha_name": Variable(
            "DNS name of the API endpoint",
            dns_name,
            "",
            default_text="required; in the mode `none`, the nodes use the address",
            change=_ENDPOINT,
        ),
        "kube_ha_port": Variable(
            "port of the API endpoint",
            integer(1, 65535),
            default_text="8443 where haproxy shares hosts with kube-apiserver, else 6443",
            change=_ENDPOINT,
        ),
        "kube_cert_sans": Variable(
            "more names and addresses for the [certificates of the API servers](settings.md)",
            alternative_names,
            [],
            roles=["kubeadm"],
            change=CLUSTER_FIELDS.of(["apiServer", "certSANs"]),
        ),
        "kube_ha_vrid": Variable(
            "VRRP router ID, 1 to 255",
            integer(1, 255),
            default_text="from the cluster's name and the address",
            change=in_place("keepalived reloads"),
        ),
        "kube_ha_address_only": Variable(
            "whether [haproxy](endpoint.md#the-virtual-ip) binds only the virtual IP (VIP)",
            boolean,
            False,
            change=in_place("haproxy reloads"),
        ),
        "kube_load_balancer_serial": _run_option(
            "number or percentage of load balancers to update at a time", serial, default_text="all at once"
        ),
        "kube_external_lb_method": Variable(
            "[hairpin workaround](guides/public-cloud.md#choose-a-method)",
            one_of("local_proxy", "local_address", "redirect", "hosts_name"),
            "local_proxy",
            change=_ENDPOINT,
        ),
        "kube_external_lb_proxy_address": Variable(
            "address of the local haproxy with `local_proxy`", string, "127.0.64.43", change=_ENDPOINT
        ),
        "kube_external_lb_proxy_port": Variable(
            "port of the local haproxy if the host's API server uses the endpoint's port",
            integer(1, 65535),
            8443,
            change=in_place("haproxy reloads"),
        ),
    },
    "The cluster": {
        "kube_bootstrap": Variable(
            "`kubeadm` [creates the cluster](guides/requirements.md#special-cases); with `none`, you do",
            one_of("kubeadm", "none"),
            "kubeadm",
            change=in_place("with `none`, the cluster keeps running, and `site` applies none of its settings"),
        ),
        "kube_version": Variable(
            f"Kubernetes patch version {SUPPORTED}, in quotes, or [from 1.29](upgrade.md#start-from-an-old-version)"
            " for an adopted cluster; also selects the rules of the gate",
            patch_version,
            DEFAULT,
            roles=["kubeadm"],
            change=never("`site` installs no other version on a node", "run quorum.kube.upgrade"),
        ),
        "kube_network": Variable(
            "[pod network](pod_network.md): `vxlan`, `routed`, or `none` if you install one",
            one_of("vxlan", "routed", "none"),
            "",
            default_text="`vxlan`; `none` with an add-on that has `network: true`",
            roles=["kubeadm"],
            change=_POD_NETWORK,
        ),
        "kube_vxlan_port": Variable(
            "UDP port of `vxlan`", integer(1, 65535), 4789, roles=["kubeadm"], change=_POD_NETWORK
        ),
        "kube_network_policy": Variable(
            "whether `vxlan` or `routed` [enforces NetworkPolicy](pod_network.md)",
            boolean,
            True,
            roles=["kubeadm"],
            change=in_place(),
        ),
        "kube_addons": Variable(
            "[add-ons by name, manifests and charts](addons.md) to install", parse_addons, [], change=in_place()
        ),
        "kube_metrics_server": Variable(
            "whether [metrics-server](settings.md#metrics-server) runs, for `kubectl top` and autoscalers",
            boolean,
            True,
            roles=["kubeadm"],
            change=in_place(),
        ),
        "kube_scheduler_config": Variable(
            "KubeSchedulerConfiguration that [the cluster runs and the gate simulates](settings.md#the-scheduler)",
            configuration("KubeSchedulerConfiguration"),
            {},
            roles=["kubeadm"],
            change=_SCHEDULER,
        ),
        "kube_pod_subnet": Variable(
            "CIDR of pods, or one of each family with a comma for dual stack",
            cidrs,
            cidrs("10.244.0.0/16"),
            roles=["kubeadm"],
            change=SUBNET,
        ),
        "kube_service_subnet": Variable(
            "CIDR of Services, with the families of `kube_pod_subnet` in the same order",
            cidrs,
            cidrs("10.96.0.0/16"),
            roles=["kubeadm"],
            change=SUBNET,
        ),
        "kube_admin_kubeconfig": Variable(
            "path of the admin kubeconfig on the controller",
            string,
            "",
            default_text="`.kube/CLUSTER.conf` beside the inventory",
            change=in_place(),
        ),
        "kube_source": Variable(
            "source of binaries: `urls`, `local` or `packages`",
            one_of("urls", "local", "packages"),
            "urls",
            roles=["container_runtime", "etcd", "kubeadm"],
            change=never("a node can switch only between urls and local", NEW_CLUSTER),
        ),
        "kube_source_dir": _run_option(
            "directory of the binaries with `local`; [`bundle`](mirrors.md) fills it",
            directory,
            "",
        ),
        "kube_source_platform": _run_option(
            "[part of the bundle](mirrors.md#serve-several-architectures) to use, such as `arm64` or `amd64-static`",
            one_of(*PLATFORMS),
            "",
            per_host=True,
            default_text="the platform of the machine that runs `bundle`",
        ),
        "kube_source_remote": _run_option(
            "whether that directory is on the hosts instead of the controller",
            boolean,
            False,
            roles=["container_runtime", "etcd", "kubeadm"],
        ),
    },
    "Mirrors, proxies and slow links": {
        "kube_mirrors": Variable(
            "`daocloud`, `daocloud-workloads`, a mapping of upstream hosts to URLs, or a list of these",
            parse_mirrors,
            [],
            per_host=True,
            change=in_place(),
        ),
        "kube_mirror_ca": Variable(
            "CA of the mirrors, as a file on the controller or as PEM text",
            ca_cert,
            "",
            per_host=True,
            change=in_place(),
        ),
        "kube_mirror_allow_http": Variable(
            "accept `http://` for mirrors and checksum files, although the network can then forge what is not pinned",
            boolean,
            False,
            per_host=True,
            change=ChangeClass(RUN),
        ),
        "kube_image_digests": Variable(
            "`sha256:DIGEST` for each `REGISTRY/NAME:TAG`, so that no mirror can choose that image",
            image_digests,
            {},
            change=ChangeClass(LATER, "new nodes, upgrades, bundles, and metrics-server"),
        ),
        "kube_http_proxy": Variable(
            "proxy of downloads, package managers and containerd",
            parse_proxy,
            parse_proxy(""),
            per_host=True,
            default_text="none",
            change=CONTAINERD_RESTART,
        ),
        "kube_no_proxy": Variable(
            "more names, domains and subnets to reach without the proxy",
            no_proxy,
            [],
            roles=["container_runtime"],
            change=CONTAINERD_RESTART,
        ),
        "kube_timeout_factor": _run_option("multiplies every wait, from 1 to 100", factor, 1.0, per_host=True),
    },
    "Security": {
        "kube_encryption_at_rest": Variable(
            "whether Secrets are encrypted in etcd", boolean, default_text="`true`", change=_ENCRYPTION
        ),
        "kube_encryption_key_version": Variable(
            "raise it to rotate the encryption key", integer(1, 1000000), default_text="`1`", change=_ENCRYPTION
        ),
        "kube_audit_log": Variable(
            "whether each API server writes `/var/log/kube-audit/audit.log`",
            boolean,
            default_text="`true`",
            change=_API_SERVER,
        ),
        "kube_authentication_config": Variable(
            "AuthenticationConfiguration with which people [log in through OIDC](settings.md#log-in-with-oidc)",
            configuration("AuthenticationConfiguration"),
            {},
            roles=["kubeadm"],
            change=_API_SERVER,
        ),
        "kube_pod_security": Variable(
            "Pod Security level of namespaces without the label `pod-security.kubernetes.io/enforce`: `privileged`, "
            "`baseline` or `restricted`",
            one_of("privileged", "baseline", "restricted"),
            default_text="`baseline`",
            change=_API_SERVER,
        ),
        "kube_tenant_policies": Variable(
            "[admission policies for tenants](security.md#tenants): `external-ips`, `control-plane` and "
            "`priority-classes`",
            some_of(*TENANT_POLICIES),
            default_text="`[external-ips, control-plane]`",
            change=in_place("existing Services and pods stay"),
        ),
    },
    "etcd": {
        "kube_etcd": Variable(
            "`external` (managed by the role etcd) or `stacked` (managed by kubeadm)",
            one_of("external", "stacked"),
            "external",
            change=never("nothing moves the data to the other kind", NEW_CLUSTER),
        ),
        "kube_etcd_serial": _run_option(
            "number or percentage of [members](etcd.md) to set up at a time", serial, default_text="all at once"
        ),
        "kube_etcd_rebuild": _run_option(
            "member that `etcd` [rebuilds from the others](etcd.md#rebuild-a-member)", string, ""
        ),
        "kube_etcd_remove": _run_option("members that `etcd_remove` removes, by name, peer URL or ID", string_list, []),
    },
    "Hosts and nodes": {
        "kube_node_ip": Variable(
            "address for cluster traffic, or one of each family with a comma, the primary one first",
            ip_addresses,
            per_host=True,
            default_text="`ansible_host`",
            change=_ADDRESS,
        ),
        "kube_firewall": Variable(
            "with `check`, preflight shows the commands for a [firewall](systems.md#firewalls); "
            "`manage` adds the cluster's rules to ufw and firewalld",
            one_of("check", "manage"),
            "check",
            change=in_place("with `check`, the rules stay until `reset`"),
        ),
        "kube_swap": Variable(
            "`disable` turns [swap](settings.md#swap) off, `allow` lets the kubelet accept it",
            one_of("disable", "allow"),
            "",
            per_host=True,
            default_text="`disable`",
            change=KUBELET_RESTART,
        ),
        "kube_data_dir": Variable(
            "directory on [another disk](systems.md#data-disks) for the data of containerd, the kubelet and etcd",
            plain_directory,
            "",
            per_host=True,
            change=DATA_DIR_CHANGE,
        ),
        "kube_kubelet_extra_flags": Variable(
            "[flags of the kubelet](settings.md#flags), such as `{cloud-provider: external}`",
            extra_flags,
            {},
            per_host=True,
            change=restart("the kubelet", "only a new Node takes `cloud-provider` and `provider-id`"),
        ),
        "kube_kubelet_sans": Variable(
            "more names and addresses that the kubelet may have in its certificate, for a "
            "[cloud controller](guides/public-cloud.md#run-a-cloud-controller)",
            serving_names,
            [],
            per_host=True,
            change=in_place("an issued certificate stays valid"),
        ),
        "kube_node_name": Variable(
            "name of the node", dns_name, per_host=True, default_text="the name in the inventory", change=_NAME
        ),
        "kube_node_labels": Variable(
            "[labels](guides/placing-pods.md) of the node", string_map, {}, per_host=True, change=in_place()
        ),
        "kube_node_annotations": Variable("annotations of the node", string_map, {}, per_host=True, change=in_place()),
        "kube_node_taints": Variable("taints of the node", taints, [], per_host=True, change=in_place()),
        "kube_control_plane_schedulable": Variable(
            "whether a control plane node runs workloads",
            boolean,
            per_host=True,
            default_text="whether the host is in `kube_node` as well, or is the only node",
            change=in_place(),
        ),
        "kube_node_capacity": _run_option(
            "capacity for the filter [`inventory_nodes`](gate_in_ansible.md#size-a-cluster-before-it-exists)",
            resource_list,
            per_host=True,
            default_text="from facts",
        ),
        "kube_node_allocatable": _run_option(
            "allocatable resources for that filter", resource_list, per_host=True, default_text="from facts"
        ),
        "kube_add_node": _run_option(
            "names of the worker nodes that `add_node` sets up; set it only for one run",
            string_list,
            [],
        ),
        "kube_remove_node": _run_option(
            "names of the hosts that `remove_node` removes; set it only for one run", string_list, []
        ),
        "kube_remove_node_dead": _run_option("confirms that the unreachable ones among them are off", boolean, False),
        "kube_maintenance_packages": _run_option("whether `maintenance` updates the packages", boolean, True),
        "kube_maintenance_reboot": _run_option(
            "`if_required`, `always` or `never`", one_of("if_required", "always", "never"), "if_required"
        ),
        "kube_rebalance": _run_option(
            "the namespaces and workloads (`NAMESPACE/KIND/NAME`) whose pods `rebalance` helps",
            string_list,
            [],
        ),
        "kube_rebalance_only_replica": _run_option(
            "whether it may move the only ready pod of a workload, which is down meanwhile", boolean, False
        ),
    },
    "Rolling changes": {
        "kube_batch": _run_option(
            "worker nodes at once in a [rolling change](maintenance.md#batches): a number or a percentage", batch, "1"
        ),
        "kube_hooks": _run_option(
            "[task files](maintenance.md#run-hooks) for each node of a rolling change: `before_drain`, "
            "`before_uncordon` and `after_uncordon`",
            parse_hooks,
            {},
        ),
        "kube_drain_timeout_seconds": _run_option(
            "time limit of a [drain](maintenance.md#drains) in `upgrade`, `maintenance`, `remove_node` and `site`"
            ", and of a move in `rebalance`",
            integer(1, 86400),
            600,
            roles=["kubeadm"],
        ),
        "kube_drain_force": _run_option(
            "whether such a drain then deletes the pods, and a failed "
            "[rehearsal](maintenance.md#the-rehearsal) only warns; "
            "or the [namespaces and workloads](maintenance.md#limit-the-force) for which that applies",
            drain_force,
            False,
            roles=["kubeadm"],
        ),
    },
    "Certificates": {
        "kube_certificate_renew_before_days": Variable(
            "how long before its expiry a run [renews a certificate](certificates.md#check-and-renew)",
            integer(1, 36500),
            90,
            roles=["kubeadm"],
            change=in_place(),
        ),
        "kube_certificate_renew_all": _run_option(
            "also renew those that are not due; set it only for one run", boolean, False
        ),
        "kube_certificate_timer": Variable(
            "whether each control plane node also renews its certificates by itself",
            boolean,
            True,
            roles=["kubeadm"],
            change=in_place(),
        ),
    },
    "Status": {
        "kube_status_fail_on": _run_option(
            "`problem`, `warning` or `never`: when [`status`](monitoring.md) exits with code 2",
            one_of("never", "problem", "warning"),
            "",
            default_text="`problem`; for other playbooks, `never`",
        ),
        "kube_status_json": _run_option("file on the controller to which `status` writes its result", string, ""),
    },
    "Monitoring": {
        "kube_expose_metrics": Variable(
            "whether the hosts serve [metrics](monitoring.md) on their addresses",
            boolean,
            False,
            roles=["kubeadm"],
            change=restart("kube-controller-manager and kube-scheduler", "one node at a time"),
        ),
        "kube_metrics_token": Variable(
            "bearer token with which Prometheus reads them; at least 20 characters",
            secret(20),
            "",
            per_host=True,
            default_text="required by `kube_expose_metrics`",
            change=restart("the service that serves the metrics"),
        ),
    },
    "A kubeconfig for one person": {
        "kube_user": _run_option(
            "name for which `kubeconfig` issues a certificate", string, "", default_text="required"
        ),
        "kube_user_groups": _run_option("groups in that certificate", string_list, []),
        "kube_user_valid_hours": _run_option("its validity, at most 720 hours", integer(1, 720), 24),
        "kube_user_kubeconfig": _run_option(
            "file to write on the controller",
            string,
            "",
            default_text="`CLUSTER-USER.conf` beside the admin kubeconfig",
        ),
    },
    "An adopted cluster": {
        "kube_discover_dir": _run_option(
            "new directory on the controller to which `discover` writes the inventory",
            string,
            "inventory",
        ),
        "kube_unmanaged": Variable(
            "the [parts that no run writes to](guides/existing-cluster.md#manage-another-part); remove one to "
            "have `site` manage it",
            some_of(*PARTS),
            [],
            change=in_place("`site` first shows what it changes in a part that becomes managed"),
        ),
        "kube_adopted": Variable(
            "whether the host was a node before the adoption, so that its containerd, kubelet and `/etc/hosts` can "
            "be unmanaged",
            boolean,
            False,
            per_host=True,
            change=in_place("with `false`, `site` manages these three parts on the host"),
        ),
    },
    "Upgrades": {
        "kube_upgrade_via": _run_option(
            'patch versions for the minor versions in between, such as `["1.35.6"]`',
            lambda value: list(map(patch_version, string_list(value))),
            [],
            default_text="tested versions",
        ),
    },
    "The gate and snapshots": {
        "kube_gate_src": _run_option(
            "files, directories or globs to check; if set, `site` ends with the gate",
            string_list,
            default_text="required by `gate`",
        ),
        "kube_gate_kustomize": _run_option(
            "whether to [build the kustomizations](gate_in_ansible.md#check-a-kustomization) in `kube_gate_src`",
            boolean,
            False,
        ),
        "kube_gate_fetch": _run_option(
            "whether to [download the remote sources](gitops.md#download-remote-sources) of a check", boolean, False
        ),
        "kube_gate_allowed_hosts": _run_option(
            "the only hosts from which to download them", string_list, default_text="any"
        ),
        "kube_gate_snapshot": _run_option("cluster snapshot to check against", string_list),
        "kube_gate_kubeconfig": _run_option("live cluster to check against if there is no snapshot", raw),
        "kube_gate_context": _run_option("context in that kubeconfig", string),
        "kube_gate_policy": _run_option("[policy](policy.md) file", raw),
        "kube_gate_policy_test": _run_option("whether to run the policy's test cases too", boolean, False),
        "kube_gate_report": _run_option("[reports](ci.md#write-reports) to write", raw),
        "kube_gate_namespace": _run_option("namespace of objects without one", dns_name, "default"),
        "kube_gate_rollout": _run_option(
            "whether to also simulate the next rollout of new workloads; [running ones](gate_coverage.md) are "
            "always simulated",
            boolean,
            False,
        ),
        "kube_gate_survive": _run_option("number of node losses to survive", integer(1, 1000)),
        "kube_gate_state": _run_option(
            "`gated` only checks, `present` also applies, `absent` deletes",
            one_of("gated", "present", "absent"),
            "gated",
        ),
        "kube_snapshot_path": _run_option(
            "file to write the [snapshot](kubectl-gate.md#save-a-cluster-snapshot) to",
            string,
            default_text="required by `snapshot`",
        ),
        "kube_snapshot_kubeconfig": _run_option("cluster to save", raw, default_text="from the environment"),
        "kube_snapshot_context": _run_option("context in that kubeconfig", string, default_text="from the environment"),
    },
    "The failover test": {
        "kube_failover_test_hard": _run_option(
            "kill keepalived and haproxy instead of stopping keepalived", boolean, False
        ),
        "kube_failover_test_limit_seconds": _run_option("maximum downtime", duration, 1.0),
        "kube_failover_test_seconds": _run_option("duration of the measurement, at least 8", integer(8, 3600), 12),
        "kube_failover_test_client": _run_option(
            "host that runs the client", string, default_text="a worker, or a load balancer without the VIP"
        ),
    },
    "Backups": {
        "kube_backup_dir": _run_option(
            "directory on the controller to which [`backup`](backup.md) writes",
            string,
            "",
            default_text="`.backup` next to the inventory",
        ),
        "kube_backup_new_password": _run_option(
            "whether `backup` accepts a password that does not open the newest backup; pass it with `-e` for one run",
            boolean,
            False,
        ),
        "kube_backup_vault_id": _run_option(
            "ID of the vault password that encrypts a backup",
            string,
            "",
            default_text="the only vault password of the run",
        ),
        "kube_backup_repository": Variable(
            "restic repository to which the control plane nodes send [scheduled backups](backup.md#schedule-backups)",
            secret(0),
            "",
            per_host=True,
            change=in_place(),
        ),
        "kube_backup_repository_password": Variable(
            "password that encrypts it; at least 12 characters",
            secret(12),
            "",
            per_host=True,
            default_text="required by `kube_backup_repository`",
            change=in_place(),
        ),
        "kube_backup_repository_env": Variable(
            "environment of restic, such as the credentials of the storage",
            environment,
            {},
            per_host=True,
            change=in_place(),
        ),
        "kube_backup_keep": Variable(
            "how many backups stay in the repository: `last`, `hourly`, `daily`, `weekly`, `monthly`, `yearly`",
            retention,
            {"last": 12, "daily": 7, "weekly": 4, "monthly": 6},
            default_text="`{last: 12, daily: 7, weekly: 4, monthly: 6}`",
            change=in_place(),
        ),
        "kube_backup_append_only": Variable(
            "whether the nodes [only add to the repository](backup_protection.md#keep-the-nodes-from-deleting-backups),"
            " and `backup_prune` deletes the expired backups",
            boolean,
            False,
            change=in_place(),
        ),
        "kube_volume_repository": Variable(
            "below it, a worker node has a restic repository for its [local-path volumes](volume_backup.md)",
            secret(0),
            "",
            per_host=True,
            default_text="none; a control plane node uses `kube_backup_repository` instead, if that is set",
            change=in_place(),
        ),
        "kube_volume_repository_env": Variable(
            "environment of restic for it; a worker node needs another login than the cluster's",
            environment,
            {},
            per_host=True,
            default_text="none; with `kube_backup_repository`, a control plane node uses the login for that",
            change=in_place(),
        ),
        "kube_volume_backup_exclude": Variable(
            "the claims that no node sends, as patterns such as `monitoring/*`", claim_patterns, [], change=in_place()
        ),
        "kube_restore_claims": _run_option(
            "the claims (`NAMESPACE/CLAIM`) whose files `volume_restore` [replaces](volume_backup.md#restore-volumes)",
            claims,
            [],
        ),
        "kube_restore_paths": _run_option(
            "files and directories that a restore may write besides [the usual ones](restore.md#what-a-restore-writes)",
            string_list,
            [],
        ),
        "kube_restore_from": _run_option(
            "`repository`, `repository:ID`, or, except for `volume_restore`, a backup file on the controller",
            string,
            "",
            default_text="required by `restore`; else the newest in `kube_backup_dir`",
        ),
    },
    "The checks of a run": {
        "kube_preflight_ignore": _run_option("[checks to ignore](checks.md#ignore-a-check)", string_list, []),
        "kube_replace_unmanaged": _run_option(
            "the roles that may [replace a running, unmanaged service](checks.md#an-unmanaged-service)"
            ": `container_runtime`, `haproxy`, `keepalived`",
            some_of("container_runtime", "haproxy", "keepalived"),
            [],
        ),
        "kube_verify_ignore": _run_option(
            "the [checks after a change](checks.md#checks-after-a-change) that may fail; set it for one run",
            some_of(*sorted({*CHECKS, *STATUS_GROUPS})),
            [],
            roles=["container_runtime", "kubeadm"],
        ),
        "kube_survey": _run_option(
            "whether `site` first finds the roles without work, and [skips them](settings.md#what-a-change-costs)",
            boolean,
            True,
        ),
        "kube_break_lock": _run_option("takes the [lock](team.md#the-lock) from the run that holds it", boolean, False),
        "kube_confirm": _run_option(
            "`PLAYBOOK:CLUSTER` confirms a run that removes or replaces data, or that rescues another tool's cluster",
            str,
            "",
        ),
        "kube_reset_images": _run_option("whether to also remove the container images", boolean, False),
    },
}
"""The variables by subject. docs/variables.md has these headings, unless docs/playbooks.md has all their variables."""
VARIABLES = dict(sorted(ChainMap(*SECTIONS.values()).items()))


def parse_variable(host: str, variables: Mapping[str, Any], name: str, findings: list[PreflightFinding]) -> Any:
    """Return the parsed value or the default. If the value is invalid, add a finding and return None."""
    if name not in variables:
        return VARIABLES[name].default
    try:
        if isinstance(variables[name], Unresolved):
            raise InvalidValueError(variables[name].reason, "a value that depends only on the inventory")
        return VARIABLES[name].parse(variables[name])
    except InvalidValueError as error:
        findings.append(invalid_value(host, name, *error.args))
    except InputError as error:
        findings += (invalid_value(host, name, problem.found, problem.expected) for problem in error.problems)
    return None
