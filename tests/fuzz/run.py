# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fuzz the gate with odd values in manifests, clusters and usage: each input must be accepted or rejected cleanly.

`run COUNT [FIRST_SEED]` checks one input per seed on all CPUs. An exception or a timeout is reported with its seed and,
for a single object, with a minimal example. `run 1 SEED` reproduces it.
"""

from __future__ import annotations

import argparse
import json
import os
import resource
import signal
import sys
import time
import traceback
from collections import Counter
from concurrent.futures import ProcessPoolExecutor
from typing import NamedTuple

from ansible_collections.quorum.kube.tests.fuzz.subjects import Subject, subject_of
from ansible_collections.quorum.kube.tests.kubernetes.shrinking import smallest

STEPS = 20
MAX_MIB = 1024
MAX_SECONDS = 10
SHOWN = 5


class Failure(NamedTuple):
    seed: int
    subject: str
    text: str


class BatchResult(NamedTuple):
    """The result of a range of seeds. `slowest` has the CPU seconds and the seed of the slowest input."""

    checked: Counter[str]
    rejected: int
    failures: list[Failure]
    peak_mib: int
    slowest: tuple[float, int]


def run_batch(seeds: range) -> BatchResult:
    """Check all seeds, and continue after failures."""
    checked: Counter[str] = Counter()
    rejected, failures, slowest = 0, [], (0.0, seeds.start)
    signal.signal(signal.SIGVTALRM, _out_of_time)
    for seed in seeds:
        subject, started = subject_of(seed), time.process_time()
        checked[subject.name] += 1
        signal.setitimer(signal.ITIMER_VIRTUAL, MAX_SECONDS)
        try:
            rejected += subject.run(seed)
        except Exception:
            failures.append(Failure(seed, subject.name, traceback.format_exc(limit=-6)))
        slowest = max(slowest, (time.process_time() - started, seed))
    signal.setitimer(signal.ITIMER_VIRTUAL, 0)
    return BatchResult(checked, rejected, failures, resource.getrusage(resource.RUSAGE_SELF).ru_maxrss // 1024, slowest)


def _out_of_time(_signal: int, _frame: object) -> None:
    raise TimeoutError(f"no result within {MAX_SECONDS} s of CPU time")


def smallest_failing(subject: Subject, seed: int) -> str:
    """Return the smallest object that still raises as JSON, or an empty string if the input is not one object."""
    if subject.generate is None or subject.check is None:
        return ""
    check = subject.check

    def raises(value: dict[str, object]) -> bool:
        try:
            check(value, seed)
        except Exception:
            return True
        return False

    return json.dumps(smallest(subject.generate(seed), raises), default=repr)[:2000]


def main(count: int, first: int) -> int:
    started = time.monotonic()
    bounds = [first + count * step // STEPS for step in range(STEPS + 1)]
    batches = [range(*each) for each in zip(bounds, bounds[1:]) if each[0] < each[1]]
    checked: Counter[str] = Counter()
    rejected, peak, slowest, failures = 0, 0, (0.0, first), list[Failure]()
    workers = min(os.cpu_count() or 1, len(batches))
    print(f"{count} inputs from seed {first} in {workers} processes", flush=True)
    with ProcessPoolExecutor(workers) as pool:
        for batch in pool.map(run_batch, batches):
            checked, rejected, peak = checked + batch.checked, rejected + batch.rejected, max(peak, batch.peak_mib)
            slowest, failures = max(slowest, batch.slowest), failures + batch.failures
            done, elapsed = checked.total(), time.monotonic() - started
            print(
                f"  {done:>9,} of {count:,} after {elapsed:4.0f} s: {rejected:,} rejected, {len(failures)} raised, "
                f"{peak} MiB at most, {done / elapsed:,.0f} a second",
                flush=True,
            )
    counts = ", ".join(f"{number:,} for {name}" for name, number in sorted(checked.items()))
    print(f"{counts}; the slowest took {slowest[0]:.2f} s (seed {slowest[1]}, {subject_of(slowest[1]).name})")
    for failure in failures[:SHOWN]:
        example = smallest_failing(subject_of(failure.seed), failure.seed)
        print(f"seed {failure.seed} ({failure.subject}) raises; reproduce with: make fuzz N=1 SEED={failure.seed}")
        print(f"{example}\n{failure.text}" if example else failure.text)
    if peak > MAX_MIB:
        print(f"a process took {peak} MiB (expected at most {MAX_MIB})")
    return 1 if failures or peak > MAX_MIB else 0


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("count", type=int)
    parser.add_argument("first_seed", type=int, nargs="?", default=1)
    arguments = parser.parse_args()
    sys.exit(main(arguments.count, arguments.first_seed))
