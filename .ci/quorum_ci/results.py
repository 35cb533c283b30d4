"""molecule/results.md, which has one row for each scenario: its last whole run on committed files."""

from __future__ import annotations

import subprocess
import time
from pathlib import Path

from quorum_ci.sequence import Progress

RESULTS = "molecule/results.md"


def clean_commit(checkout: Path) -> str | None:
    """Return the short hash of HEAD, or None if a file other than the results differs from it."""
    git = ["git", "-C", str(checkout)]
    changes = subprocess.run([*git, "status", "--porcelain", "--", f":!{RESULTS}"], capture_output=True, check=False)
    if changes.returncode or changes.stdout:
        return None
    return subprocess.check_output([*git, "rev-parse", "--short=8", "HEAD"], text=True).strip()


def record(checkout: Path, progress: Progress, result: str, commit: str) -> None:
    """Add or replace the row of the scenario. The table ends the file, and stays sorted."""
    path = checkout / RESULTS
    lines = path.read_text().splitlines()
    text = [line for line in lines if not line.startswith("| `")]
    others = [line for line in lines if line.startswith("| `") and not line.startswith(f"| `{progress.scenario}` ")]
    versions = "; ".join(f"{program} {', '.join(found)}" for program, found in sorted(progress.versions.items()))
    minutes = round(progress.seconds / 60)
    cells = (f"`{progress.scenario}`", result, commit, time.strftime("%Y-%m-%d"), versions, progress.runs, minutes)
    row = f"| {' | '.join(map(str, cells))} |"
    path.write_text("\n".join([*text, *sorted([*others, row])]) + "\n")
