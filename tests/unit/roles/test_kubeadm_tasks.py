# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

from pathlib import Path

import yaml

TASKS = Path(__file__).resolve().parents[3] / "roles/kubeadm/tasks"


def test_the_reset_of_an_incomplete_join_gets_the_cri_socket():
    tasks = yaml.safe_load((TASKS / "join_with_credentials.yml").read_text(encoding="utf-8"))[0]["block"]
    joins = [task["quorum.kube.kubeadm"] for task in tasks if "quorum.kube.kubeadm" in task]

    assert ["{{ kubeadm_cri_socket }}"] == [options.get("cri_socket") for options in joins]
