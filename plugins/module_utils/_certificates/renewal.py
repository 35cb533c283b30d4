# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The settings of a node's certificate renewal, and the schedule of its timer."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any, NamedTuple

from .._base.errors import InputError, Problem
from .._kubeadm.paths import KUBELET_CLIENT
from .certificate import YEAR, Certificate
from .expiry import is_due, renewal_window

OPTIONS = {
    "node_name": {"type": "str", "required": True},
    "address": {"type": "str", "required": True},
    "before_days": {"type": "int", "default": 90},
    "cluster_configuration": {"type": "dict", "default": {}},
}
DEFAULT_ALGORITHM = "RSA-2048"

_DURATION_PART = r"(\d+(?:\.\d+)?)([hms])"
_UNIT_SECONDS = {"h": 3600, "m": 60, "s": 1}
_TIMER_SLOTS = 8
_MAX_TIMER_DAYS = 240  # Close to a year, each run would renew everything.


class Settings(NamedTuple):
    """When a node renews its certificates, and what the new ones are like."""

    node_name: str
    address: str
    before_days: float
    validity_seconds: float = YEAR
    algorithm: str = DEFAULT_ALGORITHM
    renew_all: bool = False

    def selects(self, certificate: Certificate) -> bool:
        """Return whether to renew a certificate. A working kubelet renews its client certificate by itself."""
        return is_due(certificate, self.before_days) or (self.renew_all and certificate.path != KUBELET_CLIENT)


def duration_seconds(text: str) -> float:
    """Return the length of a duration such as 8760h0m0s, or 0 if the text is none."""
    if not re.fullmatch(f"({_DURATION_PART})+", text):
        return 0
    return sum(float(number) * _UNIT_SECONDS[unit] for number, unit in re.findall(_DURATION_PART, text))


def parse_settings(options: Mapping[str, Any]) -> Settings:
    """Parse OPTIONS. Raise InputError if the ClusterConfiguration has an invalid certificateValidityPeriod."""
    settings = Settings(options["node_name"], options["address"], options["before_days"])
    cluster = options["cluster_configuration"]
    period = str(cluster.get("certificateValidityPeriod") or f"{YEAR}s")
    seconds = duration_seconds(period)
    if not seconds:
        place = "kubeadm_cluster_configuration: certificateValidityPeriod"
        raise InputError([Problem(place, repr(period), "a duration such as 8760h or 30m")])
    return settings._replace(
        validity_seconds=seconds, algorithm=cluster.get("encryptionAlgorithm") or settings.algorithm
    )


def timer_settings(settings: Settings) -> Settings:
    """Return the settings of the timer, which renews 10 to 45 % earlier than status reports a certificate.

    The day depends only on the node's name, so other nodes never change it. Consecutive names get different days.
    """
    slot = sum(settings.node_name.encode()) % _TIMER_SLOTS
    return settings._replace(before_days=min(settings.before_days * (110 + 5 * slot) / 100, _MAX_TIMER_DAYS))


def timer_interval(settings: Settings) -> int:
    """Return the seconds between two runs, so that even a short validity leaves many attempts."""
    return round(min(max(renewal_window(settings.before_days, settings.validity_seconds) / 20, 5), 600))
