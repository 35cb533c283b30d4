# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lets the real modules on the controller of simulated hosts reuse their bytecode, as the hosts of the lab do."""

from __future__ import annotations

import os

with open(os.path.join(os.path.dirname(__file__), "../../../../molecule/lab/guest/bytecode.py"), "rb") as source:
    bytecode = {}
    exec(source.read(), bytecode)
bytecode["FOLDER"] = os.environ["QUORUM_ANSIBLE_CACHE"]
