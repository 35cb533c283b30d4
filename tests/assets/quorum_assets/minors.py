"""The roles' table of Kubernetes versions. As a script, it prints the version from which `operate` upgrades."""

from __future__ import annotations

import sys
from pathlib import Path

TABLE = Path(__file__).resolve().parents[3] / "plugins/module_utils/_base/minors.py"
_FACTS = {"__name__": __name__}
exec(TABLE.read_text(encoding="utf-8"), _FACTS)  # Ansible's import hook breaks runpy for this path.
DEFAULT = f"v{_FACTS['DEFAULT']}"
MINORS = {minor: facts for (_major, minor), facts in _FACTS["MINORS"].items()}
metrics_server_version = _FACTS["metrics_server_version"]
VERSION = r"\d+\.\d+\.\d+(?:-(?:alpha|beta|rc)\.\d+)?"


def minor(version: str) -> int:
    """Return 34 of `v1.34.3`."""
    return int(version.split(".")[1])


if __name__ == "__main__":
    if not (previous := MINORS.get(minor(sys.argv[1]) - 1)):
        sys.exit(f"no supported minor version precedes Kubernetes {sys.argv[1]}")
    print(previous.kubernetes)
