# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare the seconds that a scenario prints, as `[NAME: 0.4 s]`, with their limits."""

from __future__ import annotations

import re
import subprocess
from collections.abc import Mapping, Sequence
from pathlib import Path

FIGURE = re.compile(r"\[([\w -]+): ([\d.]+) s\]")


def run_within_limits(command: Sequence[object], limits: Mapping[str, float]) -> bool:
    """Run the command, then print its worst figures. `limits` has seconds by the start of a name.

    Return False if the command fails, a figure exceeds its limit, or a limit has no figure.
    """
    worst: dict[str, float] = {}
    root = Path(__file__).resolve().parents[2]
    with subprocess.Popen(list(map(str, command)), cwd=root, stdout=subprocess.PIPE, text=True) as process:
        for line in process.stdout or ():
            print(line, end="", flush=True)
            for name, seconds in FIGURE.findall(line):
                worst[name] = max(worst.get(name, 0), float(seconds))
    problems = [f"{start}: not measured" for start in limits if not any(name.startswith(start) for name in worst)]
    for name, seconds in worst.items():
        limit = next((limit for start, limit in limits.items() if name.startswith(start)), None)
        print(f"{name:<52} {seconds:7.2f} s" + ("" if limit is None else f"  limit {limit} s"))
        if limit is not None and seconds > limit:
            problems.append(f"{name}: too long")
    print(*problems, sep="\n")
    return not problems and not process.returncode
