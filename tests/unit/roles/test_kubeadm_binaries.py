# Copyright: (c) 2026, The quorum.kube authors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which binaries the role kubeadm installs."""

from __future__ import annotations

from pathlib import Path

from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar

VARIABLES = Path(__file__).resolve().parents[3] / "roles/kubeadm/vars/main.yml"


def test_a_kubelet_keeps_its_patch_version_when_it_becomes_managed():
    state = {"binaries": {"kubeadm": "1.34.3", "kubelet": "1.34.5", "kubectl": ""}, "kept_binaries": ["kubelet"]}
    variables = DataLoader().load_from_file(str(VARIABLES), trusted_as_template=True)
    variables.update(kubeadm_state=state, kubeadm_version="1.34.3", kubeadm_unmanaged=[])

    assert ["kubectl"] == Templar(variables=variables).template(variables["__kubeadm_missing_binaries"])
