#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module `host_info`."""

from __future__ import annotations

DOCUMENTATION = r"""
module: host_info
short_description: "Internal: get the network, system and clock data of a host"
author:
  - The quorum.kube authors (@quorum-kube)
description:
  - Returns the data that M(quorum.kube.internal.preflight) checks. Needs only Python on the host.
  - First waits until cloud-init has finished, because it changes the host.
  - Optionally probes the network for the owners of addresses, for VRRP routers and for open TCP ports.
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.info_module
  - quorum.kube.attributes.internal
  - quorum.kube.downloads
options:
  roles: {type: dict, default: {}, description: "Internal: the variables of the roles whose rules to apply."}
  login_user: {type: str, default: root, description: "Internal: the user as whom Ansible logs in."}
  sources: {type: dict, default: {}, description: "Internal: the archives, images and packages that the host needs."}
  firewall: {type: dict, default: {}, description: "Internal: what the firewalls of the host must accept."}
  neighbors:
    description: IP addresses to look up with ARP or Neighbor Discovery. Addresses in other subnets are skipped.
    type: list
    elements: str
    default: []
  vrrp_seconds:
    description: Seconds to listen for multicast and unicast VRRP advertisements. V(0) disables listening.
    type: float
    default: 0
  vrrp_router:
    description: The cluster's VRRP router. If the host already runs it, its time replaces O(vrrp_seconds).
    type: dict
    suboptions:
      vrid: {type: int, required: true, description: Router ID.}
      address: {type: str, required: true, description: Virtual IP.}
      seconds: {type: float, required: true, description: Seconds to listen.}
  connect:
    description: TCP ports to test.
    type: list
    elements: dict
    default: []
    suboptions:
      address: {type: str, required: true, description: IPv4 or IPv6 address.}
      port: {type: int, required: true, description: Port number.}
  connect_seconds:
    description: Connection timeout in seconds.
    type: float
    default: 1.5
  api_endpoint:
    description: API endpoint to compare the host with, as for M(quorum.kube.internal.kubeadm_endpoint).
    type: dict
notes:
  - O(neighbors), O(vrrp_seconds), RV(sshd) and the processes of other users require root.
seealso:
  - module: quorum.kube.internal.preflight
"""

EXAMPLES = r"""
- name: Get the interfaces, sockets and clock
  quorum.kube.internal.host_info:
  register: probe

- name: Get the owner of an address and the VRRP routers
  quorum.kube.internal.host_info:
    neighbors: [172.19.170.100]
    vrrp_seconds: 3
  become: true
  register: network
"""

RETURN = r"""
record: {type: dict, returned: success, description: "Internal: the cluster that an earlier run has recorded."}
roles: {type: dict, returned: success, description: "Internal: what each of O(roles) would reject."}
sources: {type: dict, returned: success, description: "Internal: what the host lacks of O(sources), and cannot get."}
firewall: {type: dict, returned: success, description: "Internal: what the firewalls lack of O(firewall)."}
cloud_init_error: {type: str, returned: success, description: What cloud-init still does after 10 minutes.}
certificates: {type: list, elements: dict, returned: success, description: C(path) and C(seconds_left) of each.}
disconnected: {type: list, elements: str, returned: success, description: Addresses of O(connect) where even SSH fails.}
keepalived_stands_by: {type: bool, returned: success, description: Whether keepalived certainly does not claim the VIP.}
pipelining: {type: bool, returned: always, description: Whether Ansible runs modules without writing them to files.}
swap_at_boot: {type: list, elements: str, returned: success, description: What enables swap at the next boot.}
swap_excess_bytes: {type: int, returned: success, description: Used swap that the available memory cannot take.}
hostname:
  description: Hostname.
  returned: success
  type: str
  sample: master-1
os:
  description: Distribution, from os-release.
  returned: success
  type: dict
  sample: {id: debian, version: "12", name: "Debian GNU/Linux 12 (bookworm)", family: debian}
python:
  description: Version of the Python that ran the module.
  returned: success
  type: str
  sample: 3.11.2
service_python:
  description: Python for the services that the roles install. Empty if the host has none that they can run.
  returned: success
  type: str
  sample: /usr/bin/python3
versions:
  description: Versions of the kernel and systemd, and of haproxy, keepalived and nftables if they are installed.
  returned: success
  type: dict
  sample: {Linux: 6.1.0-18-amd64, systemd: "252", nftables: 1.0.6}
memory_bytes:
  description: Total memory.
  returned: success
  type: int
  sample: 4105146368
processors:
  description: Number of usable processors.
  returned: success
  type: int
  sample: 2
swap:
  description: Whether swap is enabled.
  returned: success
  type: bool
  sample: false
fapolicyd:
  description: Whether fapolicyd is active or enabled, and not permissive.
  returned: success
  type: bool
  sample: false
fips:
  description: Whether the kernel is in FIPS mode.
  returned: success
  type: bool
  sample: false
needrestart:
  description: Whether needrestart is installed.
  returned: success
  type: bool
  sample: false
nftables_flush:
  description: Whether nftables.service is enabled and its configuration flushes all tables.
  returned: success
  type: bool
  sample: false
nftables_lacks_fib:
  description: Whether C(nft) is installed and the kernel rejects its C(fib) expression.
  returned: success
  type: bool
  sample: false
cgroup:
  description: Mounted cgroup version, V(v1), V(v2), V(hybrid) or empty.
  returned: success
  type: str
  sample: v2
cgroup_controllers:
  description: Controllers of cgroup v2. Empty with V(v1) and V(hybrid).
  returned: success
  type: list
  elements: str
  sample: [cpuset, cpu, io, memory, hugetlb, pids]
clock:
  description: Unix time at which the module started and ended, and whether the clock is synchronized (null if unknown).
  returned: success
  type: dict
  sample: {started: 1796047200.25, ended: 1796047203.75, synchronized: true}
controller_clock:
  description: Unix time on the Ansible controller before and after the module ran.
  returned: success
  type: dict
  sample: {started: 1796047200.05, ended: 1796047203.95}
interfaces:
  description: Network interfaces, in the kernel's order.
  returned: success
  type: list
  elements: dict
  sample:
    - name: eth0
      index: 2
      mac: 0a:1b:2c:3d:4e:5f
      mtu: 1500
      kind: veth
      up: true
      running: true
      loopback: false
      addresses: [{address: 172.19.170.183, prefix: 24, family: ipv4, secondary: false, preferred: true}]
listening:
  description: Listening TCP and unconnected UDP sockets. C(process) and C(pid) are empty if they are not visible.
  returned: success
  type: list
  elements: dict
  sample: [{protocol: tcp, address: "0.0.0.0", port: 22, process: sshd, pid: 412}]
resolution:
  description: Addresses of the hostname and of C(localhost). Null if the lookup times out.
  returned: success
  type: dict
  sample: {hostname: [172.19.170.183], localhost: [127.0.0.1, "::1"]}
installed_roles:
  description: Load balancer roles of this collection that are installed on the host.
  returned: success
  type: list
  elements: str
  sample: [haproxy, keepalived]
endpoint:
  description: How the host differs from O(api_endpoint), and what its load balancer serves. Null without that option.
  returned: success
  type: dict
sshd:
  description: Effective sshd settings for root. Null if they cannot be read.
  returned: success
  type: dict
  sample: {permit_root_login: "no", pubkey_authentication: true, ports: [22], allow_users: [], deny_users: []}
identity: {type: dict, returned: success, description: The cluster to which the host belongs.}
restoring: {type: bool, returned: success, description: Whether a restore of the cluster is incomplete.}
control_plane_stopped:
  description: Whether C(/etc/kubernetes/quorum.kube.stopped) contains static pod manifests.
  returned: success
  type: bool
manage_etc_hosts:
  description: Value of cloud-init's C(manage_etc_hosts), or null.
  returned: success
  type: str
  sample: localhost
neighbors:
  description: For each of O(neighbors), the probed interface and the MAC addresses that replied.
  returned: success
  type: list
  elements: dict
  sample: [{address: 172.19.170.100, interface: eth0, local: false, macs: ["0a:1b:2c:3d:4e:5f"]}]
vrrp:
  description: Last advertisement of each VRRP router.
  returned: success
  type: list
  elements: dict
  sample: [{source: 172.19.170.9, vrid: 51, version: 2, priority: 150, addresses: [172.19.170.90], interface: eth0}]
connections:
  description: Result for each of O(connect), V(open), V(refused), V(timeout) or V(unreachable).
  returned: success
  type: list
  elements: dict
  sample: [{address: 172.19.170.100, port: 8443, result: open}]
"""


from ...module_utils._downloads.mirrors import DOWNLOADS_OPTION
from ...module_utils._module import run
from ...module_utils._preflight.host.info import work

ROUTER = {
    "vrid": {"type": "int", "required": True},
    "address": {"type": "str", "required": True},
    "seconds": {"type": "float", "required": True},
}
TARGET = {"address": {"type": "str", "required": True}, "port": {"type": "int", "required": True}}

ARGUMENT_SPEC = {
    "roles": {"type": "dict", "default": {}},
    "login_user": {"type": "str", "default": "root"},
    "sources": {"type": "dict", "default": {}},
    "firewall": {"type": "dict", "default": {}},
    "neighbors": {"type": "list", "elements": "str", "default": []},
    "vrrp_seconds": {"type": "float", "default": 0},
    "vrrp_router": {"type": "dict", "options": ROUTER},
    "connect": {"type": "list", "elements": "dict", "default": [], "options": TARGET},
    "connect_seconds": {"type": "float", "default": 1.5},
    "api_endpoint": {"type": "dict"},
    "downloads": DOWNLOADS_OPTION,
}


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
