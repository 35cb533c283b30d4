# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the interruptions that the scenarios print against their limits in seconds.

Runs against a lab of its own, one scenario at a time. The machine must be idle. QUORUM_BENCH_SCENARIOS selects some:

    QUORUM_BENCH_SCENARIOS="operate etcd" make bench NAME=downtime
"""

from __future__ import annotations

import os
import sys

from printed_seconds import run_within_limits

UNDER_LOAD = {"API downtime during": 1.0, "web downtime": 2.0}
LIMITS = {
    "operate": UNDER_LOAD,
    "faults": {
        **UNDER_LOAD,
        "API downtime without": 5.0,
        "slowest DNS lookup": 4.9,  # A lookup that needs a retry takes 5 s.
        "failing Service requests": 30.0,
        "kube-proxy delay": 17.0,  # With its defaults, kube-proxy stays on a dead connection for 30 to 45 s.
    },
    "etcd": {"write downtime": 1.5},
    "default": {"downtime during the port change": 0.3, "keepalived and haproxy killed": 2.0},
    "smoke": {"API downtime": 1.0},
}


def main() -> int:
    names = os.environ.get("QUORUM_BENCH_SCENARIOS", "").split() or list(LIMITS)
    if unknown := [name for name in names if name not in LIMITS]:
        sys.exit(f"QUORUM_BENCH_SCENARIOS: {', '.join(unknown)} (expected some of {', '.join(LIMITS)})")
    failed = [name for name in names if not run_within_limits([".ci/scenarios", name], LIMITS[name])]
    if failed:
        print(f"failed: {', '.join(failed)}")
    return bool(failed)


if __name__ == "__main__":
    sys.exit(main())
