# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Where the collection is installed."""

from __future__ import annotations

from pathlib import Path

COLLECTION_DIR = Path(__file__).resolve().parents[3]
# Messages name a page by its relative path, such as docs/upgrade.md.
DOCS_NOTE = f"docs/ and examples/ are in {COLLECTION_DIR}"
