#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: kubeadm_info
short_description: What a host has of a cluster, and what is to be done with it
author:
  - The quorum.kube authors (@quorum-kube)
description:
  - Tells in one call whether the host is blank, half made, a member of the cluster or somebody else's, which programs
    it has, which control planes serve, and what follows from that.
  - Only the first of O(control_plane) is told to make a cluster, and only while no other one nor the endpoint answers.
  - Needs nothing on the host but Python, and changes nothing. Waits until M(quorum.kube.kubeadm) has ended there,
    if a run that was killed has left it at work.
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.info_module
options:
  name:
    description: The host's name among its nodes.
    type: str
    required: true
  control_plane:
    description: The hosts with an API server, the first of them first.
    type: list
    elements: dict
    required: true
    suboptions:
      name:
        description: The host's name.
        type: str
        required: true
      address:
        description: Its address.
        type: str
        required: true
  api_port:
    description: The port of the API servers.
    type: int
    default: 6443
  endpoint:
    description: The name or address under which all hosts reach the API.
    type: str
    required: true
  endpoint_port:
    description: Its port.
    type: int
    default: 6443
  bin_dir:
    description: Where the programs are.
    type: path
    default: /usr/local/bin
  version:
    description: The release that the host is to have; then RV(problems) tells why it must not.
    type: str
  wait:
    description: Seconds to wait for another control plane, on a host that can only join.
    type: int
    default: 0
"""

EXAMPLES = r"""
- name: See what is to be done with this host
  quorum.kube.kubeadm_info:
    name: "{{ inventory_hostname }}"
    control_plane:
      - {name: master-1, address: 172.19.170.183}
    endpoint: api.k8s.example.com
    endpoint_port: 8443
  register: host
"""

RETURN = r"""
action:
  description: V(nothing), V(init), V(join), V(wait) for a control plane that serves, or V(refuse).
  returned: success
  type: str
  sample: join
stage:
  description: V(blank), V(half), V(member) or V(foreign).
  returned: success
  type: str
  sample: blank
text:
  description: Why.
  returned: success
  type: str
  sample: joins
through:
  description: The control plane through which the host joins, or that serves beside it; empty without one.
  returned: success
  type: str
  sample: master-1
serving:
  description: The control planes whose API server is ready, and the endpoint with an empty name.
  returned: success
  type: list
  elements: dict
  sample: [{name: master-1, version: v1.37.2, authority: "sha256:0f…"}]
programs:
  description: The versions of the programs on the host; empty where there is none.
  returned: success
  type: dict
  sample: {kubeadm: 1.37.2, kubelet: 1.37.2, kubectl: 1.37.2}
certificate_names:
  description: The names and addresses in the certificate of the host's own API server.
  returned: success
  type: list
  elements: str
  sample: [api.k8s.example.com, master-1, 172.19.170.183]
kernel:
  description:
    - The kernel's release and machine, whether the system is of Debian's family, whether it forwards, whether bridges
      ask netfilter (null without the module), and whether it swaps.
  returned: success
  type: dict
  sample:
    release: 6.1.0-18-amd64
    machine: x86_64
    debian: true
    forwarding: true
    bridge_netfilter: null
    swap: false
nftables:
  description: Whether the program nft is there, which writes the rules of the routed network.
  returned: success
  type: bool
  sample: true
problems:
  description: Why the host must not be given the programs of O(version).
  returned: success
  type: list
  elements: str
"""

import os
import re
from typing import Any

from ..module_utils._cluster.next_step import WAIT, next_step
from ..module_utils._cluster.versions import parse_release, skew_problems
from ..module_utils._cluster.x509 import alternative_names
from ..module_utils._host.cluster_state import SERVING_CERTIFICATE, found_at_rest, serving
from ..module_utils._host.host import Host
from ..module_utils._kube.api.errors import InputError, Problem
from ..module_utils._module import Params, Result, run

PROGRAMS = {"kubeadm": ["version", "-o", "short"], "kubelet": ["--version"], "kubectl": ["version", "--client"]}

ARGUMENT_SPEC = {
    "name": {"type": "str", "required": True},
    "control_plane": {
        "type": "list",
        "elements": "dict",
        "required": True,
        "options": {"name": {"type": "str", "required": True}, "address": {"type": "str", "required": True}},
    },
    "api_port": {"type": "int", "default": 6443},
    "endpoint": {"type": "str", "required": True},
    "endpoint_port": {"type": "int", "default": 6443},
    "bin_dir": {"type": "path", "default": "/usr/local/bin"},
    "version": {"type": "str"},
    "wait": {"type": "int", "default": 0},
}


def version_of(host: Host, params: Params, program: str, arguments: list[str]) -> str:
    """The version that a program tells of itself; empty when it is not there."""
    path = os.path.join(params["bin_dir"], program)
    if not host.which(path):
        return ""
    dummy, out, dummy = host.run([path, *arguments])
    match = re.search(r"v(\d+\.\d+\.\d+\S*)", out)
    return match.group(1) if match else ""


def kernel(host: Host) -> dict[str, Any]:
    bridge = host.read("/proc/sys/net/bridge/bridge-nf-call-iptables").strip()
    return {
        "release": os.uname().release,
        "machine": os.uname().machine,
        "debian": host.exists("/etc/debian_version"),
        "forwarding": host.read("/proc/sys/net/ipv4/ip_forward").strip() == "1",
        "bridge_netfilter": bridge == "1" if bridge else None,
        "swap": len(host.read("/proc/swaps").splitlines()) > 1,
    }


def work(host: Host, params: Params) -> Result:
    names = [one["name"] for one in params["control_plane"]]
    if not names:
        raise InputError([Problem("control_plane", "nothing", "at least one host")])
    end = host.clock.monotonic() + params["wait"]
    while True:
        state = found_at_rest(host)
        answering = serving(params["control_plane"], params["api_port"], params["endpoint"], params["endpoint_port"])
        step = next_step(params["name"], names, state, answering)
        if step.action != WAIT or host.clock.monotonic() >= end:
            break
        host.clock.sleep(1)
    programs = {name: version_of(host, params, name, arguments) for name, arguments in PROGRAMS.items()}
    certificate = host.read(SERVING_CERTIFICATE)
    return {
        **step._asdict(),
        "serving": [one._asdict() for one in answering],
        "programs": programs,
        "certificate_names": alternative_names(certificate) if certificate else [],
        "kernel": kernel(host),
        "nftables": host.which("/usr/sbin/nft") is not None,
        "problems": problems(params, names, programs["kubelet"], answering),
    }


def problems(params: Params, names: list[str], kubelet: str, answering: list[Any]) -> list[str]:
    wanted = parse_release(params["version"] or "")
    if wanted is None:
        return []
    version = answering[0].version if answering else ""
    return [str(problem) for problem in skew_problems(wanted, kubelet, version, params["name"] in names)]


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
