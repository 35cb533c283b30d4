# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares texts with the files in tests/playbooks/golden. `QUORUM_KUBE_GOLDEN=write` rewrites these."""

from __future__ import annotations

import difflib
import os
import shutil
from pathlib import Path

GOLDEN = Path(__file__).resolve().parents[1] / "golden"
ADVICE = 'If you intend this, run QUORUM_KUBE_GOLDEN=write make playbooks ARGS="-m golden", and review the diff.'


def differences(name, texts):
    """Return how `texts`, by their paths below GOLDEN, differ from the file or directory `name`; "" if they do not."""
    top = GOLDEN / name
    if os.environ.get("QUORUM_KUBE_GOLDEN") == "write":
        shutil.rmtree(top, ignore_errors=True)
        for path, text in texts.items():
            (GOLDEN / path).parent.mkdir(parents=True, exist_ok=True)
            (GOLDEN / path).write_text(text, encoding="utf-8")
    saved = {
        str(path.relative_to(GOLDEN)): path.read_text("utf-8") for path in (top, *top.rglob("*")) if path.is_file()
    }
    lines = []
    for path in sorted({*saved, *texts}):
        old, new = (side.get(path, "(no such file)\n").splitlines(keepends=True) for side in (saved, texts))
        lines += difflib.unified_diff(old, new, f"golden/{path}", "now")
    return "".join([*lines, "\n", ADVICE]) if lines else ""
