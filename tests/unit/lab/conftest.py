"""Adds the lab and the asset scripts to the import path, because they are not part of the collection."""

import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
sys.path[:0] = [str(ROOT / name) for name in (".ci", "molecule/lab", "molecule/default/steps", "tests/assets")]
