"""Where the checkout and its scenarios are."""

from __future__ import annotations

from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
MOLECULE = ROOT / "molecule"


def scenario_names() -> list[str]:
    return sorted(path.parent.name for path in MOLECULE.glob("*/molecule.yml"))
