# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measure the downtime of the API endpoint when hosts die, restart, reload or are overloaded.

Runs against a lab on which quorum.kube.load_balancer has been run, with API servers behind it. The lab's own variables,
QUORUM_LAB_NAME and so on, name it. QUORUM_BENCH_ROUNDS is the number of kills, twice that of the reboots;
QUORUM_BENCH_UNREADY the seconds that an API server is not ready after a reboot, and that none is ready at all.

    molecule/lab/lab up && molecule/lab/lab apiservers
    ansible-playbook -i examples/private-cloud/inventory -i molecule/lab/inventory quorum.kube.load_balancer
    make bench NAME=failover && molecule/lab/lab down
"""

from __future__ import annotations

import os
import sys

from printed_seconds import run_within_limits

LIMITS = {
    "active host killed": 0.5,
    "keepalived stopped": 0.3,
    "haproxy and keepalived reloaded": 0.3,
    "hosts rebooted": 0.3,
    "all API servers unready": 1.0,
    "one API server killed": 0.3,
    # haproxy gives a silent server 0.1 s, and the client gives up 0.15 s after its first packet.
    "one API server silent": 0.3,
    "haproxy stopped": 4.0,
    "active host unplugged": 2.0,
    "open connection reset": 5.0,
    "two active hosts at once": 0.2,
}

if __name__ == "__main__":
    sizes = os.environ.get("QUORUM_BENCH_ROUNDS", "20"), os.environ.get("QUORUM_BENCH_UNREADY", "60")
    sys.exit(not run_within_limits([sys.executable, "molecule/default/failover/faults.py", *sizes], LIMITS))
