#!/usr/bin/python
# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: endpoint_downtime
short_description: The longest time without an answer that a client of an endpoint sees
description:
  - Opens new TLS connections to one endpoint, one after the other, asks a path on each, and tells the longest time
    between two answers. Any HTTP answer counts, also one that says that the API server is busy.
  - Meant to run with C(async) while something is done to the hosts behind the endpoint.
options:
  host:
    description: Address or name of the endpoint.
    type: str
    required: true
  port:
    description: Port of the endpoint.
    type: int
    required: true
  fallback_ports:
    description: Ports that are tried in turn when O(port) does not answer, for a change of the port itself.
    type: list
    elements: int
    default: []
  ca_cert:
    description: File with the authority that the certificate is verified against. Without it nothing is verified.
    type: path
  server_name:
    description: Name that the certificate must have.
    type: str
    default: kubernetes
  path:
    description: Path that is asked with HTTP GET.
    type: str
    default: /readyz
  seconds:
    description: How long to go on.
    type: float
    default: 10
  stop_file:
    description: A file where the module runs. The module ends early, with its result, once that file exists.
    type: path
  timeout:
    description: Seconds for one connection from its first packet to the first line of the answer.
    type: float
    default: 0.15
  interval:
    description: Seconds between the end of one attempt and the start of the next one.
    type: float
    default: 0.02
notes:
  - A gap cannot be told more exactly than one interval and one timeout together.
extends_documentation_fragment:
  - quorum.kube.attributes
  - quorum.kube.attributes.info_module
author:
  - The quorum.kube authors (@quorum-kube)
"""

EXAMPLES = r"""
- name: Watch the endpoint for 20 seconds while the play goes on
  quorum.kube.endpoint_downtime:
    host: 172.19.170.100
    port: 8443
    seconds: 20
  delegate_to: localhost
  async: 60
  poll: 0
  register: watch
"""

RETURN = r"""
downtime:
  description: Longest time between two answers, in seconds. Start and end of the watch count like answers.
  returned: always
  type: float
  sample: 0.64
at:
  description: When the longest gap began, in seconds since the start.
  returned: always
  type: float
  sample: 5.02
connections:
  description: Number of connections.
  returned: always
  type: int
  sample: 310
failed_count:
  description: Number of connections without an answer.
  returned: always
  type: int
  sample: 4
answers:
  description: Number of answers by their HTTP code.
  returned: always
  type: dict
  sample: {"200": 306}
errors:
  description: Number of failures by their text.
  returned: always
  type: dict
  sample: {"timed out": 4}
"""

from collections import Counter
from typing import Callable

from ..module_utils._clients.http import HttpClient, tls_context
from ..module_utils._host.host import Clock, Host
from ..module_utils._kube.api.errors import InputError
from ..module_utils._module import Params, Result, run
from ..module_utils._net.downtime import Gap, longest
from ..module_utils._net.parameters import PORTS, out_of_range

RANGES = {"port": PORTS, "seconds": (0.1, 86400), "timeout": (0.01, 60), "interval": (0, 60)}


ARGUMENT_SPEC = {
    "host": {"type": "str", "required": True},
    "port": {"type": "int", "required": True},
    "fallback_ports": {"type": "list", "elements": "int", "default": []},
    "ca_cert": {"type": "path"},
    "server_name": {"type": "str", "default": "kubernetes"},
    "path": {"type": "str", "default": "/readyz"},
    "seconds": {"type": "float", "default": 10},
    "stop_file": {"type": "path"},
    "timeout": {"type": "float", "default": 0.15},
    "interval": {"type": "float", "default": 0.02},
}


class Watch:
    """Counts attempts on an endpoint and remembers when there was an answer."""

    def __init__(self, clock: Clock, endpoints: list[HttpClient], path: str, timeout: float, interval: float) -> None:
        self.clock = clock
        self.path = path
        self.timeout = timeout
        self.endpoints = endpoints
        self.interval = interval
        self.answered: list[float] = []
        self.answers: Counter[str] = Counter()
        self.errors: Counter[str] = Counter()

    def attempt(self) -> None:
        """One connection; on failure the next endpoint of the list is the first to be tried from then on."""
        try:
            status, dummy = self.endpoints[0].probe(self.path, self.timeout)
            if status is None:
                raise ConnectionError("closed without an answer")
            self.answers[str(status)] += 1
            self.answered.append(self.clock.monotonic())
        except OSError as error:
            self.errors[error.strerror or str(error) or type(error).__name__] += 1
            self.endpoints.append(self.endpoints.pop(0))

    def run(self, go_on: Callable[[], bool]) -> Gap:
        """Attempts as long as it may go on; the longest gap of that time."""
        start = self.clock.monotonic()
        while go_on():
            self.attempt()
            self.clock.sleep(self.interval)
        return longest(start, self.answered, self.clock.monotonic())


def ports_of(params: Params) -> list[int]:
    """The ports in the order in which they are tried; raises InputError with every number that cannot be meant."""
    more = {f"fallback_ports[{number}]": port for number, port in enumerate(params["fallback_ports"])}
    problems = out_of_range({**params, **more}, {**RANGES, **dict.fromkeys(more, PORTS)})
    if problems:
        raise InputError(problems)
    return [params["port"], *more.values()]


def work(host: Host, params: Params) -> Result:
    ports = ports_of(params)
    tls = tls_context(host.path(params["ca_cert"]) if params["ca_cert"] else None)
    clients = [HttpClient(params["host"], port, tls, params["server_name"]) for port in ports]
    watch = Watch(host.clock, clients, params["path"], params["timeout"], params["interval"])
    end, until = host.clock.monotonic() + params["seconds"], params["stop_file"]
    gap = watch.run(lambda: host.clock.monotonic() < end and not (until and host.exists(until)))
    failed = sum(watch.errors.values())
    return {
        "downtime": round(gap.seconds, 3),
        "at": round(gap.at, 3),
        "connections": failed + len(watch.answered),
        "failed_count": failed,
        "answers": dict(watch.answers),
        "errors": dict(watch.errors),
    }


def main() -> None:
    run(work, ARGUMENT_SPEC)


if __name__ == "__main__":
    main()
