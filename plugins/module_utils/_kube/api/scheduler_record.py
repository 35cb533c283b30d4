# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The API does not expose the scheduler's profiles, so the role kubeadm records them on the namespace kube-system."""

from __future__ import annotations

import json

from .objects import Object

NAMESPACE = "kube-system"
ANNOTATION = "scheduler.quorum.kube/config"


def scheduler_record(config: Object) -> str:
    """Return the value of the annotation; empty without a configuration. Other fields can have credentials."""
    fields = {name: config[name] for name in ("percentageOfNodesToScore", "profiles") if name in config}
    return json.dumps(fields, sort_keys=True) if config else ""
