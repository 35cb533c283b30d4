# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What kube_expose_metrics serves, and to whom."""

from __future__ import annotations

import copy
import hashlib
import hmac
from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

PORT = 10280


class Gauge(NamedTuple):
    """A metric `quorum_kube_NAME`. `values` has the value for each label `path`; "" means no label."""

    name: str
    help: str
    values: Mapping[str, float]


def exposition(gauges: Sequence[Gauge]) -> str:
    """Return the gauges that have a value, in the text format 0.0.4 of Prometheus."""
    lines = []
    for gauge in (gauge for gauge in gauges if gauge.values):
        name = f"quorum_kube_{gauge.name}"
        lines += [f"# HELP {name} {gauge.help}", f"# TYPE {name} gauge"]
        for path, value in gauge.values.items():
            escaped = path.replace("\\", "\\\\").replace('"', '\\"').replace("\n", "\\n")
            lines.append(f'{name}{{path="{escaped}"}} {value:.0f}' if path else f"{name} {value:.0f}")
    return "".join(f"{line}\n" for line in lines)


def token_checksum(token: str) -> str:
    """Return what a host gets instead of the token. The role host_metrics computes the same on the controller."""
    return hashlib.sha256(token.encode()).hexdigest()


def is_authorized(header: str, checksum: str) -> bool:
    """Return whether the header Authorization has the bearer token (RFC 6750, section 2.1)."""
    scheme, _space, token = header.partition(" ")
    return scheme.lower() == "bearer" and hmac.compare_digest(token_checksum(token), checksum)


def with_exposed_components(cluster: Mapping[str, Any]) -> dict[str, Any]:
    """Return a ClusterConfiguration whose controller manager and scheduler listen on all addresses, IPv6 included.

    All nodes share the flag, and kubeadm then points the probes to the node's address (cmd/kubeadm/app/util/staticpod,
    1.34). A component that already has the flag keeps it.
    """
    result = copy.deepcopy(dict(cluster))
    for component in ("controllerManager", "scheduler"):
        section = result[component] = result.get(component) or {}
        flags = (section.get("extraArgs") or []) if isinstance(section, dict) else None
        # The validation of the settings reports other types.
        if isinstance(flags, list) and not any(isinstance(f, dict) and f.get("name") == "bind-address" for f in flags):
            section["extraArgs"] = [*flags, {"name": "bind-address", "value": "0.0.0.0"}]  # noqa: S104
    return result
